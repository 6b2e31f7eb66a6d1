// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/verbs/remedyrunner.h"

#include "server/core/clock.h"

namespace baton::verbs {

using namespace Qt::StringLiterals;

static Status checkNotInterrupted()
{
    return isInterrupted() ? Error{ErrorCode::Conflict, u"Interrupted."_s} : Status(Done{});
}

/// A remedy is a line for people to paste. A channel's name in it can contain semicolons, and has its quotes doubled.
static QString lastStatementOf(const QString &line)
{
    qsizetype end = line.lastIndexOf(u"; ");
    while (end > 0 && line.first(end).count(u'\'') % 2 != 0)
        end = line.lastIndexOf(u"; ", end - 1);
    return end < 0 ? line : line.mid(end + 2);
}

RemedyRunner::RemedyRunner(const Call &call, Settings settings, ClusterPtr cluster, Duration observation)
    : m_call(call)
    , m_settings(std::move(settings))
    , m_cluster(std::move(cluster))
    , m_observation(observation)
{
}

Result<ResultSet> RemedyRunner::query(const InstanceKey &server, const QString &sql) const
{
    const Answer answer = m_call.ports.connect(m_settings, server)->ask(sql);
    return answer.error ? Result<ResultSet>(*answer.error) : answer.sets.value(0);
}

Result<qint64> RemedyRunner::statusValue(const InstanceKey &server, const QString &pattern) const
{
    BATON_TRY(rows, query(server, u"SHOW GLOBAL STATUS LIKE '%1'"_s.arg(pattern)));
    return rows.text(u"Value").toLongLong();
}

Status RemedyRunner::execute(const InstanceKey &server, const QStringList &lines) const
{
    for (const QString &line : lines) {
        BATON_CHECK(checkNotInterrupted());
        m_call.say(u"%1: %2"_s.arg(server.toString(), line));
        if (const Result<ResultSet> done = query(server, line); !done) {
            // The last statement of such a line undoes its first.
            if (line.startsWith(u"STOP ") || line.startsWith(u"SET GLOBAL super_read_only=OFF"))
                (void)query(server, lastStatementOf(line));
            return done.error();
        }
    }
    return Done{};
}

Status RemedyRunner::await(const QString &what, const std::function<Result<bool>()> &isDone) const
{
    for (bool isSaid = false;; m_call.ports.sleep(200ms, {})) {
        BATON_CHECK(checkNotInterrupted());
        BATON_TRY(done, isDone());
        if (done)
            return Done{};
        if (!std::exchange(isSaid, true))
            m_call.say(u"Waiting %1."_s.arg(what));
    }
}

/// The counters include the warnings since an earlier run, so that a nightly job is found too.
Status RemedyRunner::watchForViolations(const InstanceKey &master) const
{
    const QString table = u"performance_schema.events_errors_summary_global_by_error"_s, name = master.toString();
    const QString count =
        u"SELECT SUM(SUM_ERROR_RAISED) AS raised FROM %1 WHERE ERROR_NAME LIKE '%GTID_UNSAFE%' AND EXISTS (SELECT 1 FROM "
        "performance_schema.setup_instruments WHERE NAME = 'error' AND ENABLED = 'YES')"_s.arg(table);
    const Mono end = m_call.ports.clock.now() + m_observation;
    return await(
        u"%1 for statements that violate GTID consistency"_s.arg(toHumanText(m_observation)), [&]() -> Result<bool> {
            const QString raised = query(master, count).valueOr({}).text(u"raised");
            if (raised.isEmpty())
                return Error{
                    ErrorCode::Conflict,
                    u"%1 does not count violations of GTID consistency, but now writes them to its error log. If "
                    "that shows none under the usual load, run there: SET GLOBAL enforce_gtid_consistency=ON;"_s.arg(
                        name)};
            if (raised != u"0")
                return Error{
                    ErrorCode::Conflict,
                    u"Statements on %1 violate GTID consistency, and would fail with GTID; see its error log. "
                    "Change them in the application, and then run there: TRUNCATE TABLE %2;"_s.arg(name, table)};
            return m_call.ports.clock.now() >= end;
        });
}

/// From the top down, until no transaction without a GTID is on its way.
Status RemedyRunner::awaitReplicas(const InstanceKey &source) const
{
    QList<InstanceKey> sources{source};
    for (qsizetype next = 0; next < sources.size(); ++next) {
        const InstanceKey key = sources[next];
        BATON_CHECK(await(u"for the transactions without a GTID on "_s + key.toString(), [&]() -> Result<bool> {
            BATON_TRY(open, statusValue(key, u"Ongoing_anonymous_transaction_count"_s));
            return open == 0;
        }));
        BATON_TRY(written, m_call.ports.probe(m_settings, key));
        for (const ServerPtr &replica : m_cluster->replicasOf(key)) {
            BATON_CHECK(await(u"for %1 to catch up"_s.arg(replica->key().toString()), [&]() -> Result<bool> {
                BATON_TRY(now, m_call.ports.probe(m_settings, replica->key()));
                if (!now.instance.replicaRunning())
                    return Error{ErrorCode::Conflict, u"%1 has stopped replicating."_s.arg(now.key().toString())};
                return now.instance.replication.executed >= written.instance.binlog;
            }));
            if (!sources.contains(replica->key()))
                sources << replica->key();
        }
    }
    return Done{};
}

Status RemedyRunner::runStep(const Cure::Step &step, const InstanceKey &server) const
{
    switch (step.stage) {
    case CureStage::AwaitViolations: return watchForViolations(server);
    case CureStage::AwaitAnonymous: return awaitReplicas(m_cluster->master()->key());
    case CureStage::AwaitAcknowledgements:
        return await(u"for the semi-sync replicas of "_s + server.toString(), [&]() -> Result<bool> {
            BATON_TRY(clients, statusValue(server, u"Rpl_semi_sync_%_clients"_s));
            return clients >= std::max(1, m_cluster->find(server)->instance.semiSync.waitForReplicaCount);
        });
    default: break;
    }
    BATON_TRY(present, m_call.ports.probe(m_settings, server));
    if (present.instance.isReplica() != m_cluster->find(server)->instance.isReplica())
        return Error{ErrorCode::Conflict, u"%1 has changed its role meanwhile."_s.arg(server.toString())};
    BATON_CHECK(execute(server, step.lines));
    if (!step.lines.join(u' ').contains(u"STOP ") || !m_cluster->find(server)->instance.replicaRunning())
        return Done{};
    // The next replica must not be stopped before this one is back, or commits could wait.
    const Mono end = m_call.ports.clock.now() + 30s;
    return await(u"for %1 to replicate again"_s.arg(server.toString()), [&]() -> Result<bool> {
        m_call.ports.sleep(500ms, {}); // an IO thread shows as running before the source refuses it
        BATON_TRY(now, m_call.ports.probe(m_settings, server));
        if (m_call.ports.clock.now() > end)
            return Error{ErrorCode::Timeout,
                         u"%1 does not replicate; its replica status has the error."_s.arg(server.toString())};
        return now.instance.replicaRunning();
    });
}

Status RemedyRunner::run(const Cure &cure) const
{
    QMap<std::pair<CureStage, bool>, QList<std::pair<Cure::Step, InstanceKey>>> ordered;
    for (const Cure::Step &step : cure.steps) {
        for (const InstanceKey &server : step.servers)
            ordered[{step.stage, server == m_cluster->master()->key()}].append({step, server});
    }
    for (const auto &group : std::as_const(ordered)) {
        for (const auto &[step, server] : group)
            BATON_CHECK(runStep(step, server));
    }
    return Done{};
}

} // namespace baton::verbs
