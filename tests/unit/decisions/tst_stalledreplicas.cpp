// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/planning/failover/orderedrecovery.h"
#include "model/publishing/notices.h"
#include "model/topology/serverstatus.h"
#include "model/topology/stalledreplicas.h"
#include "tests/unit/decisions/planscenario.h"
#include "tests/unit/decisions/story.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

class TstStalledReplicas : public QObject
{
    Q_OBJECT

    static Coordinates position(qint64 offset) { return {u"bin.000001"_s, offset}; }

    /// At 15 s, `m` has been writing all the time, and `a` has stood at position 1000 since the start.
    static Stall stallWith(const std::function<void(Server &master, Server &replica)> &edit)
    {
        FleetBuilder fleet;
        Server &master = fleet.master(m).gtids(upTo(130)).server();
        master.instance.binlog = position(4000);
        master.observation.writtenBefore = {at(5s), upTo(110), position(2000)};
        master.observation.written = {at(10s), upTo(120), position(3000)};
        Server &replica = fleet.replica(a).gtids(upTo(100), upTo(100)).server();
        replica.instance.replication.masterUuid = master.instance.serverUuid;
        replica.observation.readUnchangedSince = at(0s);
        replica.observation.lastComplete = at(15s);
        edit(master, replica);
        const Cluster cluster = fleet.cluster();
        return newStall(replica, replica, [&cluster](const InstanceKey &key) { return cluster.find(key); });
    }

    static void fillDisk(Server &server) { server.instance.replication.stall = Stall::DiskFull; }

private Q_SLOTS:
    void theLikelyCauseIsFound()
    {
        QCOMPARE(stallWith([](Server &, Server &) {}), Stall::Unknown);
        QCOMPARE(
            stallWith([](Server &, Server &one) { one.instance.replication.ioThreadWaits = Stall::RelayLogLimit; }),
            Stall::RelayLogLimit);
        QCOMPARE(stallWith([](Server &, Server &one) { one.instance.replication.masterUuid = ServerBuilder::uuid(9); }),
                 Stall::OtherServer);
        QCOMPARE(stallWith([](Server &, Server &one) { one.instance.replication.read = position(4000); }),
                 Stall::Discarding);
        QCOMPARE(stallWith([](Server &, Server &one) {
                     one.instance.replication.read = position(9000);
                     one.instance.gtidExecuted = upTo(600);
                 }),
                 Stall::Unknown);
    }

    void theseAreNotStalled()
    {
        using Edit = std::function<void(Server &, Server &)>;
        const std::map<std::string, Edit> cases{
            {"idle master", [](Server &master, Server &) { master.instance.binlog = position(2000); }},
            {"unreachable master", [](Server &master, Server &) { master.observation.contact = Contact::Hanging; }},
            {"large transaction", [](Server &, Server &one) { one.observation.readUnchangedSince = at(15s); }},
            {"delayed, with a full relay log",
             [](Server &, Server &one) {
                 one.instance.replication.sqlDelay = 3600;
                 one.instance.replication.ioThreadWaits = Stall::RelayLogLimit;
             }},
            {"received and not applied",
             [](Server &, Server &one) {
                 one.instance.replication.read = position(4000);
                 one.instance.replication.retrievedGtid = upTo(130);
             }},
            {"source without log_slave_updates", [](Server &master, Server &one) {
                 master.instance.replication = one.instance.replication;
                 master.instance.replication.master = keyOf(c);
                 master.instance.logReplicaUpdates = false;
             }}};
        for (const auto &[name, edit] : cases)
            QVERIFY2(stallWith(edit) == Stall::None, name.c_str());
    }

    void aStallLastsUntilThereIsProgress()
    {
        Instance before = ServerBuilder(a, 2).below(m).server().instance;
        before.replication.stall = Stall::Unknown;
        Instance now = before;
        QCOMPARE(remainingStall(before, now), Stall::Unknown);
        now.replication.read = position(1001);
        QCOMPARE(remainingStall(before, now), Stall::None);
        now.replication.ioThreadWaits = Stall::DiskFull;
        QCOMPARE(remainingStall(before, now), Stall::DiskFull);
    }

    void aSharedServerIdCountsUntilItIsChanged()
    {
        const auto describe = [](Server &server) {
            server.instance.reportedHost = server.key().host;
            server.instance.listenPort = 3306;
            server.instance.dataDirectory = u"/data"_s;
        };
        FleetBuilder fleet;
        fleet.master(m).with(describe);
        fleet.replica(a);
        Server &replica = fleet.replica(b, a).with(describe).server();
        const Cluster cluster = fleet.cluster();
        const FindServer find = [&cluster](const InstanceKey &key) { return cluster.find(key); };
        QCOMPARE(newStall(replica, replica, find), Stall::None);
        replica.instance.serverId = 1;
        QCOMPARE(newStall(replica, replica, find), Stall::SameServerId);

        replica.instance.replication.stall = Stall::SameServerId;
        Instance moved = replica.instance;
        moved.replication.masterGiven = keyOf(c);
        QCOMPARE(remainingStall(replica.instance, moved), Stall::SameServerId);
        moved.serverId = 3;
        QCOMPARE(remainingStall(replica.instance, moved), Stall::None);
    }

    void itDoesNotPreventTheFailover()
    {
        Story story(2);
        fillDisk(story.server(u"r1"_s));
        story.at(5000).fails(m).shows(u"r1"_s, ThreadState::Running).shows(u"r2"_s, ThreadState::Running);
        story.at(5100).shows(u"r1"_s, ThreadState::Running).shows(u"r2"_s, ThreadState::Other, 2003).look();
        QCOMPARE(toString(story.last().verdict), toString(EvidenceVerdict::MasterDead));
        const Cluster cluster = story.cluster();
        QVERIFY(looksDead(test::snapshotOf(cluster), *cluster.master()).ok());
    }

    void itIsNeitherCandidateNorReader()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(a).rule(PromotionRule::Prefer).with(fillDisk);
        const Cluster cluster = fleet.cluster();
        const Candidate last = rankCandidates(cluster, keyOf(m), Policy()).last();
        QVERIFY(!last.eligible);
        QCOMPARE(last.why, u"a:3306 receives nothing from m:3306, because its IO thread waits for disk space"_s);
        QCOMPARE(troubleOfReader(cluster, *last.server, 10), u"not-replicating"_s);
        QCOMPARE(problemsOf(last.server->instance, Policy(), {true, true, true, {}}),
                 QStringList{u"not_replicating"_s});
    }

    void aStoppedSecondChannelIsAProblem()
    {
        Instance replica = ServerBuilder(a, 2).below(m).server().instance;
        replica.otherChannels = {replica.replication};
        QCOMPARE(problemsOf(replica, Policy(), {true, true, true, {}}), QStringList());
        replica.otherChannels.first().sqlThread = ThreadState::Stopped;
        QCOMPARE(problemsOf(replica, Policy(), {true, true, true, {}}), QStringList{u"not_replicating"_s});
    }
};

BATON_TEST(TstStalledReplicas)
#include "tst_stalledreplicas.moc"
