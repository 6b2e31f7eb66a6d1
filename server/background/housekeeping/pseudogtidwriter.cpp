// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/pseudogtidwriter.h"

#include <QRandomGenerator>

namespace baton {

namespace {

constexpr Duration kEvery = 5s;
constexpr Duration kPause = 60s; ///< after a refusal

/// In orchestrator's form, so that entries of both are found by the same patterns. Later ones are greater as texts.
QString entryFor(const Server &master, Wall now)
{
    const auto hex = [](quint64 number, int width) {
        return QStringLiteral("%1").arg(number, width, 16, QLatin1Char('0'));
    };
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch()).count();
    return QStringLiteral("drop view if exists `_pseudo_gtid_`.`_asc:%1:%2:%3`")
        .arg(hex(quint64(seconds), 8), hex(quint64(master.instance.serverId) & 0xffffffffU, 8),
             hex(QRandomGenerator::system()->generate64(), 16));
}

/// Whether entries are written there: to a master in office only, because on a replaced one they would be errant transactions.
bool takesEntries(const Cluster &cluster, const Server &master)
{
    return cluster.servers.size() > 1 && master.observation.contact == Contact::Answered && !master.instance.readOnly
        && !master.instance.isReplica() && !isLostInRecovery(master.marks) && master.instance.logBin;
}

} // namespace

PseudoGtidWriter::PseudoGtidWriter(const Clock &clock, WorkerPool &work, std::function<FleetPtr()> fleet,
                                   const JobSettings &settings)
    : m_clock(clock)
    , m_work(work)
    , m_fleet(std::move(fleet))
    , m_context(std::make_shared<const JobContext>(clock, work, settings))
    , m_attempts(clock, kMostAtOnce, "pseudo-gtid")
{
}

void PseudoGtidWriter::reconfigure(const JobSettings &settings)
{
    m_context.set(std::make_shared<const JobContext>(m_clock, m_work, settings));
    m_attempts.forgetPauses();
}

void PseudoGtidWriter::tick(const Admit &admit)
{
    const std::shared_ptr<const JobContext> context = m_context.get();
    if (!context->on)
        return;
    const FleetPtr fleet = m_fleet();
    for (const ClusterPtr &cluster : std::as_const(fleet->clusters)) {
        const ServerPtr master = cluster->master();
        if (master && takesEntries(*cluster, *master) && admit(AutoAction::PseudoGtid, master->key()))
            m_attempts.begin(master->key(), [this, context, master] { return write(*context, *master); });
    }
}

Attempts::End PseudoGtidWriter::write(const JobContext &context, const Server &master) const
{
    constexpr Duration kBudget = 2s;
    const Result<Done> written =
        context.jobs.with<Done>(master.key(), kBudget, [entry = entryFor(master, m_clock.wall())](ServerJob &job) {
            return job.link.execute(entry);
        });
    if (written.ok())
        return {kEvery};
    return {kPause,
            QStringLiteral("No Pseudo-GTID entry was written to %1: %2")
                .arg(master.key().toString(), written.error().message)};
}

} // namespace baton
