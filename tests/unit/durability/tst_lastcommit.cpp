// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/lastcommit.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"

#include <QJsonArray>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstLastCommit : public QObject
{
    Q_OBJECT

    using C = ProtectedCluster;

    /// The reason against a failover after that change, with `+` if a second master is possible.
    static QString after(const std::function<void(C &)> &change)
    {
        C fixture;
        change(fixture);
        fixture.lose("m");
        const Cluster cluster = fixture.cluster();
        const LastCommit last = lastCommitOf(cluster, *cluster.find(keyOf(u"m"_s)));
        return last.doubt.isEmpty() ? QString()
                                    : last.risk.rule.toString() + (last.allowsSecondMaster ? u"+"_s : QString());
    }

private Q_SLOTS:
    void theRecordMustSayProtected()
    {
        QCOMPARE(after([](C &) {}), u"");
        QCOMPARE(after([](C &c) { c.record.phase = DurabilityPhase::Alone; }), u"alone+");
        QCOMPARE(after([](C &c) { c.record.phase = DurabilityPhase::Unconfirmed; }), u"unconfirmed+");
        QCOMPARE(after([](C &c) { c.record.successor = keyOf(u"a"_s); }), u"replaced+");
    }

    void aNewerResponseOfTheMasterCanContradictTheRecord()
    {
        QCOMPARE(after([](C &c) { c.instance("m").semiSync.masterEnabled = false; }), u"unacknowledged+");
        QCOMPARE(after([](C &c) { c.instance("m").semiSync.masterStatus = false; }), u"unacknowledged+");
        QCOMPARE(after([](C &c) { c.instance("m").semiSync.masterTimeoutMs = kLosslessTimeoutMs; }),
                 u"unacknowledged+");
        QCOMPARE(after([](C &c) { c.instance("m").semiSync.isAfterSync = false; }), u"unacknowledged+");
        QCOMPARE(after([](C &c) { c.instance("m").semiSync.waitsWithoutReplicas = false; }), u"unacknowledged+");
        QCOMPARE(after([](C &c) { c.instance("m").commits.unacknowledged = 1; }), u"unacknowledged+");
        QCOMPARE(after([](C &c) { c.instance("m").semiSync.clients = 3; }), u"unknown-client+");
        QCOMPARE(after([](C &c) { c.instance("m").semiSync.clients = 3, c.record.confirmed = Wall(101s); }), u"");
        QCOMPARE(after([](C &c) { c.instance("m").semiSync = {}, c.instance("m").readOnly = true; }), u"");
    }

    void theBinaryLogTellsAShortRunFromTheNext()
    {
        const auto confirmEarly = [](C &c) {
            c.instance("b").uptimeSeconds = 1;
            c.instance("b").binlog = {u"bin.000007"_s, 4};
            c.entry("b") = confirmedEntry(c.instance("b"));
            c.record = durabilityRecordFrom(toJson(c.record));
            QCOMPARE(toJson(c.record)[u"replicas"].toArray().last()[u"startedAt"], 0); // as earlier versions read it
        };
        QCOMPARE(after(confirmEarly), u"");
        QCOMPARE(after([&](C &c) { confirmEarly(c), c.instance("b").binlog.file = u"bin.000008"_s; }),
                 u"relay-log-lost");
    }

    void everyRecordedReplicaMustHaveKeptItsRelayLog()
    {
        QCOMPARE(after([](C &c) { c.lose("b"); }), u"replica-unreachable+");
        QCOMPARE(after([](C &c) { c.record.replicas.insert(keyOf(u"forgotten"_s), {9, 1}); }), u"replica-unreachable+");
        QCOMPARE(after([](C &c) { c.instance("b").startedAt += 1; }), u"");
        QCOMPARE(after([](C &c) { c.instance("b").startedAt += 3; }), u"relay-log-lost");
        QCOMPARE(after([](C &c) { c.instance("b").startedAt += 3, c.instance("b").crashSafety.keepsRelayLog = true; }),
                 u"");
        QCOMPARE(after([](C &c) { c.entry("b").startedAt = 0, c.instance("b").crashSafety.keepsRelayLog = true; }),
                 u"relay-log-lost");
        QCOMPARE(after([](C &c) { c.instance("b").serverId = 9; }), u"relay-log-lost");
        QCOMPARE(after([](C &c) { c.server("b").observation.discardedGtids = C::upTo(11); }), u"relay-log-lost");
        QCOMPARE(after([](C &c) { c.instance("b").replication.master = keyOf(u"a"_s); }), u"relay-log-lost");
        QCOMPARE(
            after([](C &c) { c.instance("b").replication.master = keyOf(u"a"_s), c.entry("b").mayHaveMoved = true; }),
            u"");
    }

    void whatBatonSeesCountsWhileThePlanOfThePromotionIsOpen()
    {
        const auto promote = [](C &c) { c.record.masterStartedAt = 0, c.entry("b").mayHaveMoved = true; };
        QCOMPARE(after(promote), u"");
        QCOMPARE(after([&](C &c) { promote(c), c.instance("m").semiSync.masterEnabled = false; }), u"unacknowledged+");
        QCOMPARE(after([&](C &c) { promote(c), c.server("b").observation.discardedGtids = C::upTo(5); }), u"");
        QCOMPARE(after([&](C &c) { promote(c), c.server("b").observation.discardedGtids = C::upTo(11); }),
                 u"relay-log-lost");
    }

    void aReplicaOutsideTheRecordCountsIfItResponds()
    {
        const auto leave = [](C &c) { c.record.replicas.remove(keyOf(u"b"_s)); };
        QCOMPARE(after(leave), u"");
        QCOMPARE(after([&](C &c) { leave(c), c.server("b").observation.discardedGtids = C::upTo(11); }),
                 u"relay-log-lost");
        QCOMPARE(after([&](C &c) { leave(c), c.lose("b"), c.instance("m").semiSync.clients = 1; }), u"");
    }

    void theNewMasterNeedsWhatIsRequiredAndWhatAnyHolderHas()
    {
        QCOMPARE(after([](C &c) { c.record.required = C::upTo(11); }), u"replicas-behind");
        QCOMPARE(after([](C &c) { c.instance("b").replication.retrievedGtid = u"?"_s; }), u"no-gtid");
        C fixture;
        fixture.instance("b").replication.retrievedGtid = C::upTo(12);
        const Cluster cluster = fixture.cluster();
        QCOMPARE(toGtidText(lastCommitOf(cluster, *cluster.find(keyOf(u"m"_s))).needed), C::upTo(12));
    }

    void aRecordSurvivesItsJson()
    {
        DurabilityRecord record = C().record;
        record.policy = DurabilityPolicy::Strict;
        record.acrossDataCenters = record.replicas.first().mayHaveMoved = true;
        record.successor = keyOf(u"a"_s);
        record.confirmed = Wall(7s);
        record.unacknowledgedCommits = record.revision = 8;
        record.formerSettings = {true, 10'000, 2, false, true};
        record.formerReplicas = {{keyOf(u"a"_s), true}, {keyOf(u"b"_s), false}};
        QVERIFY(durabilityRecordFrom(toJson(record)) == record);
        QCOMPARE(durabilityRecordFrom({{u"phase"_s, u"newer"_s}}).phase, DurabilityPhase::Unconfirmed);
    }
};

BATON_TEST(TstLastCommit)
#include "tst_lastcommit.moc"
