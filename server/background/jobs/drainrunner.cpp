// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/jobs/drainrunner.h"

#include "model/drains/draintags.h"
#include "model/topology/drainedservers.h"
#include "server/usecases/marking.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A new leader first probes the servers and publishes the masters, without which a switchover would hold no traffic.
constexpr Duration kDrainsWaitForLeader = 5s;
constexpr Duration kRefusalLasts = 10s;
constexpr QStringView kByDrain = u"Baton (drain)";

/// Those whose verdict may be about to change, and all before a drain is called safe.
QList<InstanceKey> serversToProbe(const QList<DrainStatus> &drains, const FleetSnapshot &fleet)
{
    QList<InstanceKey> keys;
    for (const DrainStatus &status : drains) {
        for (const DrainedCluster &part : status.drain.ended == Wall{} ? status.clusters : QList<DrainedCluster>()) {
            const bool isWatched = status.state == DrainState::Working
                && (status.isReady || (part.state == DrainState::Working && part.why.code() != u"drain-queued"));
            const ClusterPtr cluster = isWatched ? fleet.clusters.value(part.name) : nullptr;
            for (const ServerPtr &server : cluster ? cluster->servers : QList<ServerPtr>())
                keys << server->key();
        }
    }
    return keys;
}

} // namespace

void DrainRunner::noteLeaderChange()
{
    m_parts.book.follow(false);
    m_leadsSince = m_parts.clock.now();
}

void DrainRunner::tick(bool leads)
{
    m_parts.book.follow(leads);
    QList<DrainStatus> open = m_parts.book.held();
    open.removeIf([](const DrainStatus &one) { return one.drain.ended != Wall{}; });
    m_parts.tellPublisher(open);
    if (!leads || m_parts.clock.now() - m_leadsSince.load() < kDrainsWaitForLeader)
        return;
    const FleetPtr fleet = m_parts.fleet();
    const bool hasWork = !open.isEmpty()
        || std::any_of(fleet->servers.cbegin(), fleet->servers.cend(),
                       [](const ServerPtr &one) { return hasDrainTags(*one); });
    if (!hasWork || m_isInRound.exchange(true))
        return;
    m_pool.post([this] {
        if (!m_isStopping)
            runRound();
        m_isInRound = false;
    });
}

void DrainRunner::addOwnKnowledge(DrainView &view)
{
    const std::lock_guard lock(m_mutex);
    m_refusals.removeIf([now = m_parts.clock.now()](const auto &one) { return one.value().until < now; });
    for (const auto &[key, refusal] : m_refusals.asKeyValueRange())
        view.refusals.insert(key, refusal.why);
}

/// A failure ends the round, and the next one begins anew. BackendSync reports a backend that is down.
void DrainRunner::runRound()
{
    // Read before the fleet, so that the fleet shows the result of each action that has ended.
    std::unique_lock lock(m_mutex);
    const QSet<InstanceKey> busy = m_busy;
    lock.unlock();
    m_parts.lookAgain(serversToProbe(m_parts.book.held(), *m_parts.fleet()));
    const FleetPtr fleet = m_parts.fleet();
    const auto rules = m_parts.rules();
    DrainView view{.fleet = *fleet,
                   .rules = *rules,
                   .now = std::chrono::floor<std::chrono::milliseconds>(m_parts.clock.wall()),
                   .busy = busy};
    addOwnKnowledge(view);
    if (!m_parts.complete(view))
        return;
    QList<DrainAction> actions = restoringActions(view);
    const Status stored = m_parts.book.update([&](QList<DrainStatus> &drains) {
        view.drains = storedPartsOf(drains);
        for (DrainStatus &status : drains) {
            if (!status.drain.isInForce()) {
                status = status.drain.ended == Wall{} ? nextUndrainRound(status, view) : status;
                continue;
            }
            const DrainRound round = nextDrainRound(status, view);
            status = round.status;
            actions << round.actions;
            for (const DrainAction &action : round.actions) // another drain may have the same cluster
                view.busy << action.order.server;
        }
    });
    if (!stored || !storeTags())
        return;
    for (const DrainAction &action : std::as_const(actions))
        begin(action);
}

Status DrainRunner::storeTags()
{
    BATON_TRY(drains, m_parts.book.list());
    const QList<TagChange> changes = drainTagChanges(drains, *m_parts.fleet(), m_parts.rules()->policy);
    for (const auto &[server, tag, value] : changes) {
        const Wall now = m_parts.clock.wall();
        const Outcome outcome = m_parts.decisions.submit(
            value.isEmpty() ? decision::deleteTag(m_parts.nodeHost, now, server, tag.toString())
                            : decision::putTag(m_parts.nodeHost, now, server, tag.toString(), value));
        if (!outcome.applied())
            return Error{ErrorCode::Storage, outcome.message};
    }
    if (!changes.isEmpty())
        m_parts.showTags();
    return Done{};
}

void DrainRunner::begin(const DrainAction &action)
{
    const InstanceKey key = action.order.server;
    const std::lock_guard lock(m_mutex);
    if (m_busy.contains(key))
        return;
    m_busy << key;
    m_pool.post([this, action, key] {
        const Status done = m_isStopping ? Status(Done{}) : carryOut(action);
        const std::lock_guard ended(m_mutex);
        m_busy.remove(key);
        if (!done && done.error().code != ErrorCode::Storage)
            m_refusals.insert(key, {done.error().message, m_parts.clock.now() + kRefusalLasts});
    });
}

Status DrainRunner::carryOut(const DrainAction &action)
{
    using enum DrainAction::Kind;
    if (action.kind == HandOver)
        return m_parts.handOver(action.member);
    const ServerPtr server = m_parts.fleet()->find(action.order.server);
    if (!server)
        return Done{};
    if (action.kind == Move)
        return move(action);
    return action.kind == StopAcknowledging ? stopAcknowledging(server->key()) : restoreSemiSync(server->key());
}

/// An error is a refusal, after which nothing has changed.
Status DrainRunner::move(const DrainAction &action)
{
    const ChangeOrder &order = action.order;
    BATON_TRY(plan, m_parts.changes.preview(order));
    // A failover may have come first, and the order would then move its new master.
    if (plan.isSwitch() && plan.oldMaster != order.server)
        return Done{};
    for (const QString &warning : plan.warnings) {
        if (plan.warningReasons.value(warning).code() == u"no-replication-account")
            return Error{ErrorCode::Conflict, warning};
    }
    const ChangeEnd end = m_parts.changes.carryOut(order, plan.hash(), {});
    if (end.status || end.outdated || m_isStopping)
        return Done{};
    if (end.plan.stages.isEmpty())
        return end.status;
    return m_parts.book.update([&](QList<DrainStatus> &drains) {
        for (DrainStatus &status : drains) {
            if (status.drain.id == action.drain && status.drain.stop.isEmpty())
                status.drain.stop = u"This has failed: %1 %2."_s.arg(plan.summary, end.status.error().message);
        }
    });
}

Status DrainRunner::stopAcknowledging(const InstanceKey &key)
{
    BATON_CHECK(m_parts.marking.putTag(kByDrain.toString(), key, {kWasAcknowledgingTag.toString(), u"1"_s, true}));
    return m_parts.changes.carryOut(automaticOrder(Orderer::Baton, u"disable-semi-sync-replica"_s, key), {}, {}).status;
}

Status DrainRunner::restoreSemiSync(const InstanceKey &key)
{
    const Status enabled =
        m_parts.changes.carryOut(automaticOrder(Orderer::Baton, u"enable-semi-sync-replica"_s, key), {}, {}).status;
    if (!enabled && enabled.error().reason.code() != u"semi-sync-managed") // a policy has begun since
        return enabled.error();
    BATON_CHECK(m_parts.marking.untag(kByDrain.toString(), key, {kWasAcknowledgingTag.toString(), {}}));
    return Done{};
}

} // namespace baton
