// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainround.h"
#include "model/topology/drainedservers.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

/// The master `m` with three replicas, and a drain of one of their hosts.
struct DrainedHost {
    FleetBuilder fleet;
    Drain drain;
    BatonHosts baton{.nodes = {{.names = {u"elsewhere"_s}, .leads = true}}};
    FailoverBrake brake;

    explicit DrainedHost(const QString &host) : drain{.id = 1, .selection = {DrainSelection::Kind::Host, host}}
    {
        fleet.master(m).gtids(upTo(100));
        for (const QString &name : {a, b, c})
            fleet.replica(name).gtids(upTo(100), upTo(100));
        fleet.find(host).server().marks.tags.insert(kDrainTag.toString(), toString(DrainPhase::Draining));
        drain.servers[keyOf(host)].mayMove = host == m;
    }
    /// The first of them leads.
    void runRaftOn(const QStringList &hosts)
    {
        baton = {.isRaft = true};
        for (const QString &host : hosts)
            baton.nodes.append({.names = {host}, .member = host + u":10008"_s, .leads = host == hosts.first()});
    }
    void makeGroup()
    {
        for (const QString &name : {m, a, b, c}) {
            Instance &instance = fleet.find(name).server().instance;
            instance.replication = {};
            instance.group.name = u"g"_s;
            instance.group.memberState = u"ONLINE"_s;
        }
    }
    DrainRound round() const
    {
        const FleetSnapshot snapshot = snapshotOf(fleet);
        const JobRules rules;
        return nextDrainRound({drain}, {snapshot, rules, Wall(1'800'000'000s), {drain}, baton, brake});
    }
    /// `ready`, or the codes of what it waits for.
    QString outcome() const
    {
        const DrainStatus status = round().status;
        return status.isReady ? u"ready"_s
                              : u"%1 %2"_s.arg(status.why.code(), status.clusters.value(0).why.code()).trimmed();
    }
};

} // namespace

/// What a drain decides about groups, the brake and Baton's own hosts.
class TstDrainRounds : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theBrakeStopsADrainAlsoAfterItsRelease()
    {
        DrainedHost host(m);
        QCOMPARE(host.round().actions.size(), 1);
        host.brake.since = Wall(1s);
        QVERIFY(host.round().actions.isEmpty());
        host.drain = host.round().status.drain;
        host.brake = {};
        QVERIFY(host.round().actions.isEmpty());
        QCOMPARE(host.outcome(), u"drain-stopped drain-queued"_s);
    }

    void aGroupKeepsItsWriterAndItsMajority()
    {
        DrainedHost writer(m), member(a);
        writer.makeGroup();
        member.makeGroup();
        QCOMPARE(writer.outcome(), u"drain-group-writer"_s);
        QCOMPARE(member.outcome(), u"ready"_s);
        member.fleet.find(b).server().marks.tags.insert(kDrainTag.toString(), toString(DrainPhase::Safe));
        QCOMPARE(member.outcome(), u"drain-group-quorum"_s);
    }

    void batonKeepsItsBackendAndItsLastNode()
    {
        DrainedHost host(a);
        QCOMPARE(host.outcome(), u"ready"_s);
        host.baton.backend = BatonHost{{a}};
        QCOMPARE(host.outcome(), u"drain-backend"_s);
        host.baton = {.nodes = {{.names = {a}, .leads = true}}};
        QCOMPARE(host.outcome(), u"drain-last-node"_s);
    }

    void nothingIsSafeBesideAnOldNode()
    {
        DrainedHost host(a);
        host.baton.allKnowDrains = false;
        QCOMPARE(host.outcome(), u"drain-old-node"_s);
    }

    void raftKeepsItsQuorum()
    {
        DrainedHost host(a);
        host.runRaftOn({m, a, b});
        QCOMPARE(host.outcome(), u"ready"_s);
        host.baton.nodes.last().responds = false;
        QCOMPARE(host.outcome(), u"drain-quorum"_s);
    }

    void theLeaderHandsOverToANodeThatStays()
    {
        DrainedHost host(a);
        host.runRaftOn({a, b, c, m, u"elsewhere"_s});
        host.baton.nodes[1].responds = false;
        QCOMPARE(host.outcome(), u"drain-leader"_s);
        QCOMPARE(host.round().actions.value(0).member, u"c:10008"_s);
    }
};

BATON_TEST(TstDrainRounds)
#include "tst_drainrounds.moc"
