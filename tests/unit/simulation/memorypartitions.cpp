// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// MemoryLife's partitions. Clients write on both sides.
#include "tests/support/fleetbuilder.h"
#include "tests/unit/simulation/memorylife.h"

#include <QScopedValueRollback>

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

/// The raft node on the far side of a partition, of which only FenceMasterOnIsolation runs. When the partition ends, it leads.
class FarNode
{
public:
    FarNode(MemoryService &leader, const Policy &policy, const ClusterPtr &cluster)
        : m_leader(leader)
        , m_cluster(*cluster)
        , m_fence(parts(), policy)
    {
        m_status.noQuorum = u"no other node responds"_s;
        m_status.voters = {u"a"_s, u"b"_s, u"c"_s};
        m_status.majorityHeard = leader.clock.now();
        leader.monitor.askNodesBy([](Mono) { return kNever; });
    }
    ~FarNode() { m_fence.stop(); }
    Q_DISABLE_COPY_MOVE(FarNode)

    void endPartition()
    {
        m_status = {};
        m_status.role = RaftStatus::Role::Leader;
        m_status.answering = {Greeting()};
        m_leader.monitor.askNodesBy({});
    }

    void tick()
    {
        const Mono now = m_leader.clock.now();
        if (m_status.isLeader())
            return m_fence.tick(m_leader.watch.fleet(), kNever, now);
        for (ServerPtr &known : m_cluster.servers) {
            const MemoryServer real = m_leader.servers.state(known->key().host);
            if (!real.isFar)
                continue;
            Server server = *known;
            server.observation.lastAnswered = now;
            server.instance.readOnly = real.isOn(u"read_only"_s);
            known = std::make_shared<const Server>(std::move(server));
        }
        m_fence.tick(std::make_shared<const FleetSnapshot>(snapshotOf(m_cluster)), kNever, now);
    }

private:
    IsolationFence::Parts parts()
    {
        return {m_leader.clock,
                m_folder.filePath(u"closed.json"_s),
                [this] { return std::make_shared<const RaftStatus>(m_status); },
                [this](const QList<ClosedMaster> &closed) {
                    for (Greeting &own : m_status.answering)
                        own.closedMasters = closed;
                },
                [](const QList<InstanceKey> &) {},
                [this] { return m_leader.real.backendSync.node(); },
                [this](const InstanceKey &key, int seconds) {
                    return std::make_unique<MemoryClient>(m_leader.servers, key,
                                                          MemoryOrigin{.isFar = !m_status.isLeader()}, 2s,
                                                          std::chrono::seconds(seconds));
                },
                [this](const InstanceKey &key) { return m_leader.recoverer.standsReplaced(key); },
                [this](const InstanceKey &key) { return m_leader.plans.closedByHand(key); },
                [this](const InstanceKey &key) {
                    return m_leader.changes.carryOut(automaticOrder(Orderer::Baton, u"set-writeable"_s, key)).status;
                }};
    }

    MemoryService &m_leader;
    Cluster m_cluster; ///< as this node sees it
    RaftStatus m_status;
    QTemporaryDir m_folder;
    IsolationFence m_fence;
};

} // namespace

/// The master alone or with one replica, one replica, or all. Without a policy, only FenceMasterOnIsolation promises anything.
QStringList MemoryLife::possiblePartitions(const MemoryLife &life, const Seen &seen)
{
    const QStringList followers = seen.followers();
    if (followers.isEmpty() || !(life.hasPolicy() || life.m_policy.fenceOnIsolation))
        return {};
    QStringList sides{seen.master, followers.join(u'+')};
    for (const QString &follower : followers.size() > 1 ? followers : QStringList())
        sides << follower << seen.master + u'+' + follower;
    return sides;
}

/// `far`: the servers that Baton and the others cannot reach for 30 s, such as `a+b`.
QString MemoryLife::partition(const QString &far, const QString & /*other*/)
{
    awaitReadiness();
    const auto separate = [&](bool is) {
        for (const QString &host : far.split(u'+')) {
            m_outside << host;
            m_world.servers.with(host, [is](MemoryServer &one) { one.isFar = is; });
        }
    };
    std::optional<FarNode> node;
    if (const ClusterPtr cluster = m_service->watch.fleet()->clusterOf({m_lastMaster, 3306});
        cluster && m_policy.fenceOnIsolation)
        node.emplace(*m_service, m_policy, cluster);
    const auto passSeconds = [&](int seconds) {
        constexpr int kTicks = 4;
        for (int tick = 0; tick < seconds * kTicks; ++tick) {
            if (node)
                node->tick();
            VirtualTime::pass(1000ms / kTicks);
        }
    };
    const QScopedValueRollback isFenced(m_rules.isFarSideFenced, node.has_value());
    separate(true);
    passSeconds(30);
    separate(false);
    if (node) {
        node->endPartition();
        passSeconds(10);
    }
    return {};
}

/// From that statement on, Baton reaches no server for 20 or 60 s. A plan fails there, and so does a part of its rollback, or all.
QString MemoryLife::isolateBaton(const QString &statement, const QString & /*other*/)
{
    m_world.servers.cutOffBatonAt(statement.toInt(), statement.toInt() % 2 == 0 ? 60s : 20s);
    return {};
}

/// A server returns over a slow link, where an IO thread takes 8 s to connect. That lasts until the next act.
QString MemoryLife::slowHandshake(const QString &server, const QString & /*other*/)
{
    m_world.servers.with(server, [](MemoryServer &one) { one.handshake = 8s; });
    return boot(server, {});
}

} // namespace baton::test
