// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/eventmover.h"

#include "model/topology/fleetquestions.h"
#include "server/core/log.h"
#include "server/plans/serverclaims.h"
#include "server/steps/writes/disabledevents.h"
#include "server/store/tables/keyvaluetable.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace baton {

namespace {

constexpr Duration kForEvents = 5s;
constexpr Duration kNextLook = 1min;
constexpr Duration kAfterRefusedClaim = 1s;

// The keys of a note about a server.
const QString kOn = QStringLiteral("on");               // the events that were on
const QString kSuccessor = QStringLiteral("successor"); // the server that has them now
const QString kSilent = QStringLiteral("silent");       // they were switched off here

/// The events that are on. Those that endEvents() has switched off count, too: the master may be handing over at this moment.
QJsonArray titlesOf(const QList<ScheduledEvent> &events)
{
    QJsonArray titles;
    for (const ScheduledEvent &event : events) {
        if (event.isOn || event.isResting)
            titles << event.title();
    }
    return titles;
}

/// Switches on the events in `wanted`, and returns all events as they are then.
Result<QList<ScheduledEvent>> wake(ServerJob &job, const QJsonArray &wanted)
{
    BATON_TRY(events, scheduledEvents(job.link));
    QStringList woken;
    Status done = Done{}; // an event that Baton may not alter does not keep the others off
    for (ScheduledEvent &event : events) {
        if (event.isOn || !wanted.contains(event.title()))
            continue;
        const Status enabled = switchOn(job.link, event);
        event.isOn = enabled.ok();
        if (enabled.ok())
            woken << event.title();
        else
            done = enabled;
    }
    if (!woken.isEmpty())
        logInfo(QStringLiteral("Scheduled events that were enabled on the old master are enabled on %1: %2")
                    .arg(job.instance.key.toString(), woken.join(QStringLiteral(", "))));
    BATON_CHECK(done);
    return events;
}

Claim eventClaim(const InstanceKey &server)
{
    return {server, ClaimKind::EventMove, QStringLiteral("MoveEventsToNewMaster")};
}

} // namespace

EventMover::EventMover(const Clock &clock, WorkerPool &work, std::function<FleetPtr()> fleet, Database &database,
                       DecisionLog &decisions, const QString &nodeHost, const JobSettings &settings)
    : m_clock(clock)
    , m_work(work)
    , m_fleet(std::move(fleet))
    , m_database(database)
    , m_decisions(decisions)
    , m_nodeHost(nodeHost)
    , m_context(std::make_shared<const JobContext>(clock, work, settings))
    , m_masters(clock, kMostAtOnce, "events")
    , m_formers(clock, kMostAtOnce, "old-events")
{
}

void EventMover::reconfigure(const JobSettings &settings)
{
    m_context.set(std::make_shared<const JobContext>(m_clock, m_work, settings));
    m_masters.forgetPauses();
    m_formers.forgetPauses();
}

void EventMover::tick(const Admit &admit)
{
    const std::shared_ptr<const JobContext> context = m_context.get();
    if (!context->on)
        return;
    const FleetPtr fleet = m_fleet();
    for (const ClusterPtr &cluster : std::as_const(fleet->clusters)) {
        const ServerPtr master = cluster->master();
        // After a switchover there and back, neither must wait for the end of a pause from its earlier role.
        for (const ServerPtr &server : cluster->servers)
            (server == master && isInOffice(*server) ? m_formers : m_masters).isWell(server->key());
        const bool isAlone = cluster->servers.size() < 2 && cluster->formerNames.isEmpty();
        if (!master || !isInOffice(*master) || isAlone || !admit(AutoAction::EventMove, master->key()))
            continue;
        // A new master can be seen before its predecessor is recorded.
        if (const std::lock_guard lock(m_mutex); m_formerNames.value(master->key()) != cluster->formerNames)
            m_masters.isWell(master->key());
        m_masters.begin(master->key(), [this, context, key = master->key(), before = cluster->formerNames] {
            {
                const std::lock_guard lock(m_mutex);
                m_formerNames.insert(key, before);
            }
            return seeTo(*context, key, before);
        });
        for (const QString &name : cluster->formerNames) {
            const ServerPtr former = fleet->find(InstanceKey::parse(name).valueOr({}));
            if (former && former->observation.contact == Contact::Answered && former->instance.readOnly)
                m_formers.begin(former->key(), [this, context, key = former->key()] { return silence(*context, key); });
        }
    }
}

QJsonObject EventMover::noteOn(const QString &server) const
{
    const auto text = KeyValueTable(m_database).value(kEventsUnder.toString() + server);
    return text.ok() && *text ? QJsonDocument::fromJson((*text)->toUtf8()).object() : QJsonObject();
}

Status EventMover::note(const QString &server, const QJsonObject &what) const
{
    const QString text = QString::fromUtf8(QJsonDocument(what).toJson(QJsonDocument::Compact));
    const Outcome noted = m_decisions.submit(
        decision::putKeyValues(m_nodeHost, m_clock.wall(), {{kEventsUnder.toString() + server, text}}));
    return noted.applied() ? Status(Done{}) : Status(Error{ErrorCode::Storage, noted.message, 0});
}

/// Switches on what was on at the former master, and notes what is on now. `before`: the former masters of the cluster, the latest first.
Attempts::End EventMover::seeTo(const JobContext &context, const InstanceKey &master, const QStringList &before) const
{
    const QString name = master.toString();
    const auto heirless = std::find_if(before.cbegin(), before.cend(), [this](const QString &former) {
        const QJsonObject left = noteOn(former);
        return left.contains(kOn) && !left.contains(kSuccessor);
    });
    QJsonObject inherited = heirless == before.cend() ? QJsonObject() : noteOn(*heirless);
    const QJsonArray wanted = inherited.value(kOn).toArray();
    Result<QJsonArray> on = QJsonArray();
    // Merely reading the events needs no claim.
    const QList<Claim> claims = wanted.isEmpty() ? QList<Claim>() : QList{eventClaim(master)};
    const Status claimed = ServerClaims(m_database, m_clock).whileHolding(claims, [&]() -> Status {
        on = context.jobs.with<QJsonArray>(master, kForEvents, [wanted](ServerJob &job) -> Result<QJsonArray> {
            BATON_TRY(events, wake(job, wanted));
            return titlesOf(events);
        });
        return Done{};
    });
    if (!claimed.ok())
        return {kAfterRefusedClaim};
    if (!on.ok())
        return {kNextLook,
                QStringLiteral("MoveEventsToNewMaster: the scheduled events of %1 cannot be read or switched on: %2")
                    .arg(name, on.error().message)};
    const QJsonObject now{{kOn, *on}};
    Status noted = noteOn(name) == now ? Status(Done{}) : note(name, now);
    if (noted.ok() && !inherited.isEmpty()) {
        inherited.insert(kSuccessor, name);
        noted = note(*heirless, inherited);
    }
    return {kNextLook, noted.ok() ? Phrase() : noted.error().message};
}

/// Switches the events of a former master off: they are still on there, and would run beside those of its successor.
Attempts::End EventMover::silence(const JobContext &context, const InstanceKey &former) const
{
    const QString name = former.toString();
    QJsonObject left = noteOn(name);
    if (!left.contains(kOn) || left.contains(kSilent))
        return {kNextLook};
    if (!left.contains(kSuccessor)) // the successor takes them over in a moment
        return {kNextLook / 10};
    Status done = Done{};
    const Status claimed = ServerClaims(m_database, m_clock).whileHolding({eventClaim(former)}, [&]() -> Status {
        done = context.jobs.with<Done>(former, kForEvents, [](ServerJob &job) -> Result<Done> {
            BATON_CHECK(job.look());
            return endEvents(job);
        });
        return Done{};
    });
    if (!claimed.ok())
        return {kAfterRefusedClaim};
    if (done.ok()) {
        left.insert(kSilent, true);
        done = note(name, left);
    }
    return {kNextLook,
            done.ok() ? QString()
                      : QStringLiteral("MoveEventsToNewMaster: the scheduled events of %1 cannot be switched off: %2")
                            .arg(name, done.error().message)};
}

} // namespace baton
