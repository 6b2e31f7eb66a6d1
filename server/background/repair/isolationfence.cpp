// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/isolationfence.h"

#include "model/readiness/readiness.h"
#include "model/topology/fleetquestions.h"
#include "server/core/log.h"
#include "server/core/syncedfile.h"
#include "server/mysql/servererror.h"
#include "server/steps/writes/endwriting.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace baton {

using namespace Qt::StringLiterals;

static constexpr int kClosingsAtOnce = 64;
static constexpr int kClosingSeconds = 10;
/// A greeting has room for so many; the others follow when these are dealt with.
static constexpr qsizetype kMostAnnounced = 30;

static bool isCutOff(const RaftStatus &raft, Mono now)
{
    return !raft.noQuorum.isEmpty() && raft.voters.size() > 1 && now - raft.majorityHeard > kUnheardFor;
}

/// A user lock on the master tells a leader that gets no greeting from this node what the greeting would.
static QString lockNameOf(const ClosedMaster &closed)
{
    return u"'baton-isolation:%1:%2'"_s.arg(closed.written, closed.others);
}

IsolationFence::IsolationFence(Parts parts, const Policy &policy)
    : m_parts(std::move(parts))
    , m_policy(std::make_shared<const Policy>(policy))
    , m_attempts(m_parts.clock, kClosingsAtOnce, "isolation")
{
    QFile file(m_parts.file);
    if (m_parts.file.isEmpty() || !file.open(QIODevice::ReadOnly))
        return;
    for (const ClosedMaster &one : closedMastersFrom(QJsonDocument::fromJson(file.readAll())[u"masters"].toArray()))
        m_closed.insert(one.key, {one});
}

void IsolationFence::tick(const FleetPtr &fleet, Mono, Mono now)
{
    const auto raft = m_parts.raft();
    if (m_policy.get()->fenceOnIsolation && isCutOff(*raft, now)) {
        closeEndangered(*fleet, now);
    } else {
        m_endangeredSince.clear();
        const std::lock_guard lock(m_mutex);
        m_closedSinceCutOff.clear();
    }
    announce(*fleet);
    if (raft->isLeader())
        reopenUnreplaced(*fleet, *raft);
}

bool IsolationFence::admits(AutoAction action, const FleetSnapshot &fleet, const InstanceKey &master) const
{
    return !blockersOf(action, blockersAt(conditionOf(m_parts.node(), m_policy.get()->noop), fleet, master));
}

void IsolationFence::closeEndangered(const FleetSnapshot &fleet, Mono now)
{
    const auto policy = m_policy.get();
    QList<InstanceKey> watched;
    QHash<InstanceKey, Mono> endangered;
    for (const ClusterPtr &cluster : fleet.clusters) {
        const ServerPtr master = cluster->master();
        if (!master)
            continue;
        watched << master->key();
        for (const ServerPtr &replica : cluster->replicasOf(master->key()))
            watched << replica->key();
        const QList<InstanceKey> witnesses = lostWitnesses(*cluster, master->key(), now);
        if (witnesses.isEmpty())
            continue;
        const Mono since = endangered[master->key()] = m_endangeredSince.value(master->key(), now);
        if (now - since >= kCutOffFor && master->observation.valid() && !master->instance.readOnly
            && !isMeantWriteable(*master, witnesses.size()) && hasAutomaticFailover(*cluster, *policy)
            && admits(AutoAction::IsolationFencing, fleet, master->key()))
            m_attempts.begin(master->key(), [this, cluster, witnesses] { return close(*cluster, witnesses); });
    }
    m_endangeredSince = endangered;
    if (now < m_nextProbes)
        return;
    m_nextProbes = now + kUnheardFor / 3;
    m_parts.probeSoon(watched);
}

/// A master that this node has closed was opened by an operator, or by a leader that reaches it. That holds until it is restarted, or the cut
/// widens.
bool IsolationFence::isMeantWriteable(const Server &master, qsizetype lostWitnesses) const
{
    const std::lock_guard lock(m_mutex);
    const auto closed = m_closedSinceCutOff.constFind(master.key());
    return closed != m_closedSinceCutOff.cend() && !hasStartedSince(master, closed->at)
        && lostWitnesses <= closed->lostWitnesses;
}

Attempts::End IsolationFence::close(const Cluster &cluster, const QList<InstanceKey> &witnesses)
{
    const ServerPtr master = cluster.master();
    const InstanceKey &key = master->key();
    const auto connect = [&] { return m_parts.connect(key, kClosingSeconds + 5); };
    const std::shared_ptr<Session> link = connect();
    // One that another node or an operator has closed is not this node's to open.
    if (saysReadOnly(*link))
        return {};
    const Result<WritingEnded> ended =
        endWriting(*link, master->instance, connect(), {m_policy.get()->useSuperReadOnly, kClosingSeconds},
                   [](const QString &) {});
    if (ended.ok() || isConnectionError(ended.error().native)) { // then perhaps only the answer was lost
        const bool isSeen = ended.ok() && ended->instance.readOnly;
        const ClosedMaster closed{key, m_parts.clock.wall(), isSeen ? digestOfWrites(ended->instance) : QString(),
                                  digestOfOthers(cluster, key)};
        if (isSeen)
            (void)link->execute(u"DO GET_LOCK(%1, 0)"_s.arg(lockNameOf(closed)));
        const std::lock_guard lock(m_mutex);
        m_closed.insert(key, {closed, m_parts.clock.now(), link});
        if (ended.ok())
            m_closedSinceCutOff.insert(key, {m_parts.clock.now(), witnesses.size()});
    }
    if (!ended.ok())
        return {250ms,
                u"Two servers may accept writes: this node is cut off from the raft majority, and cannot make %1 "
                "read-only: %2"_s.arg(key.toString(), ended.error().message)};
    logError(u"FenceMasterOnIsolation: this node is cut off from the raft majority, which may replace the master %1 "
             "since its replica %2 is out of reach or has lost it. %1 is %3. Unless it is replaced, it accepts writes "
             "again when the leader reaches it."_s.arg(key.toString(), witnesses.first().toString(), ended->text));
    return {Duration::zero(), save().trouble};
}

/// Forgets the masters that have been dealt with, and tells the other nodes of the rest.
void IsolationFence::announce(const FleetSnapshot &fleet)
{
    QList<ClosedMaster> waiting;
    const std::lock_guard lock(m_mutex);
    for (const InstanceKey &key : m_closed.keys()) {
        Closed &closed = m_closed[key];
        const ServerPtr server = fleet.find(key);
        const bool isForgotten = !server && !fleet.servers.isEmpty(); // at the start the fleet is empty for a moment
        const bool isSeenSince = server && server->observation.valid() && server->observation.lastComplete > closed.at;
        if (isForgotten || (isSeenSince && !awaitsReopening(*server))) {
            m_closed.remove(key);
            m_isSaved = false;
            continue;
        }
        if (isSeenSince && closed.master.written.isEmpty()) {
            closed.master.written = digestOfWrites(server->instance);
            m_isSaved = false;
        }
        if (server && server->observation.valid() && !closed.master.written.isEmpty()
            && waiting.size() < kMostAnnounced)
            waiting << closed.master;
    }
    m_parts.announce(waiting);
    if (!m_isSaved)
        m_attempts.begin({}, [this] { return save(); });
}

Attempts::End IsolationFence::save()
{
    const std::lock_guard saving(m_saving);
    QList<ClosedMaster> masters;
    {
        const std::lock_guard lock(m_mutex);
        for (const Closed &closed : std::as_const(m_closed))
            masters << closed.master;
        m_isSaved = true;
    }
    const Status saved =
        writeSynced(m_parts.file, QJsonDocument(QJsonObject{{u"masters"_s, toJson(masters)}}).toJson());
    if (saved.ok())
        return {};
    const std::lock_guard lock(m_mutex);
    m_isSaved = false;
    return {10s,
            u"RaftDataDir: %1 cannot be written: %2. After a restart of this node, masters that it has made read-only "
            "need set-writeable."_s.arg(m_parts.file, saved.error().message)};
}

void IsolationFence::reopenUnreplaced(const FleetSnapshot &fleet, const RaftStatus &raft)
{
    for (const Greeting &node : raft.answering) {
        for (const ClosedMaster &closed : node.closedMasters) {
            const ServerPtr master = fleet.find(closed.key);
            const ClusterPtr cluster = fleet.clusterOf(closed.key);
            if (master && cluster && master->observation.valid() && awaitsReopening(*master)
                && admits(AutoAction::IsolationUnfencing, fleet, closed.key))
                m_attempts.begin(closed.key, [this, closed, cluster] { return reopen(closed, *cluster); });
        }
    }
    if (!m_policy.get()->fenceOnIsolation)
        return;
    for (const ClusterPtr &cluster : fleet.clusters) {
        const ServerPtr master = cluster->master();
        if (master && master->observation.valid() && master->observation.closing.seen != kNever
            && awaitsReopening(*master) && admits(AutoAction::IsolationUnfencing, fleet, master->key()))
            m_attempts.begin(master->key(), [this, cluster] { return reopenIfLocked(*cluster); });
    }
}

Attempts::End IsolationFence::reopenIfLocked(const Cluster &cluster)
{
    const ServerPtr master = cluster.master();
    const Wall seen = m_parts.clock.wall() - (m_parts.clock.now() - master->observation.closing.seen);
    const ClosedMaster closed{master->key(), seen - m_policy.get()->instancePoll, digestOfWrites(master->instance),
                              digestOfOthers(cluster, master->key())};
    const Answer answer = m_parts.connect(closed.key, kClosingSeconds)
                              ->ask(u"SELECT IS_USED_LOCK(%1) IS NOT NULL AS held"_s.arg(lockNameOf(closed)));
    return !answer.sets.isEmpty() && answer.sets.first().flag(u"held") ? reopen(closed, cluster) : Attempts::End{2s};
}

Attempts::End IsolationFence::reopen(const ClosedMaster &closed, const Cluster &cluster)
{
    constexpr Duration kPause = 2s;
    if (m_parts.standsReplaced(closed.key))
        return {kPause};
    const QString name = closed.key.toString();
    if (const Status opened = setWriteable(closed, cluster); !opened.ok())
        return {kPause,
                u"FenceMasterOnIsolation: %1 stays read-only: %2. If it is the master: `baton set-writeable %1`"_s.arg(
                    name, opened.error().message)};
    logWarning(
        u"FenceMasterOnIsolation: %1 accepts writes again, since no other server has taken over from it."_s.arg(name));
    return {kPause};
}

Status IsolationFence::setWriteable(const ClosedMaster &closed, const Cluster &cluster)
{
    BATON_TRY(byHand, m_parts.closedByHand(closed.key));
    const QString why = byHand && *byHand >= closed.at - kFenceWait ? u"an operator has asked for that, too"_s
                                                                    : whyStaysClosed(closed, cluster);
    return why.isEmpty() ? m_parts.setWriteable(closed.key) : Status(Error{ErrorCode::Conflict, why});
}

} // namespace baton
