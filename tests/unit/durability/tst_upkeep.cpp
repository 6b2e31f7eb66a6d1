// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/connectionlimit.h"
#include "model/durability/eligibility.h"
#include "model/durability/upkeep.h"
#include "model/planning/claims.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstUpkeep : public QObject
{
    Q_OBJECT

    struct C : ProtectedCluster {
        QSet<quint32> connected{2, 3};
        QSet<InstanceKey> busy{}, disconnected{};
        Mono lastTransfer = kNever, lastHelp = kNever;
        bool mayEnd = true, isForgotten = false, isBeforePromotion = false;

        void stopAcknowledging(const char *name)
        {
            instance(name).semiSync.replicaEnabled = instance(name).semiSync.replicaStatus = false;
            --instance("m").semiSync.clients;
        }
        void drop(const char *name)
        {
            lose(name);
            connected.remove(instance(name).serverId);
            --instance("m").semiSync.clients;
        }
        void stall(Duration time) { server("m").observation.unacknowledgedSince = at(-time); }
        void configure(DurabilityPolicy wanted, bool isAcross)
        {
            policy.durability = {{{u"*"_s, wanted}}, isAcross ? QStringList{u"*"_s} : QStringList()};
            record.settingsDigest = policy.durability.digest();
            record.policy = wanted;
            record.acrossDataCenters = isAcross;
            instance("m").dataCenter = instance("a").dataCenter = u"east"_s;
            instance("b").dataCenter = u"west"_s;
        }
    };

    static DurabilityStep stepAfter(const std::function<void(C &)> &change)
    {
        C c;
        change(c);
        const Cluster cluster = c.cluster();
        return nextDurabilityStep({.cluster = cluster,
                                   .master = *cluster.find(keyOf(u"m"_s)),
                                   .policy = c.policy,
                                   .now = at(0s),
                                   .connected = c.connected,
                                   .busy = c.busy,
                                   .triedLately = c.disconnected,
                                   .reconnecting = c.disconnected,
                                   .lastHelp = c.lastHelp,
                                   .lastTransfer = c.lastTransfer,
                                   .mayEnd = c.mayEnd,
                                   .isForgotten = c.isForgotten,
                                   .isBeforePromotion = c.isBeforePromotion});
    }

    /// The action and its replica, then the phase and the replicas of the record. `?` marks one that may have lost its relay log.
    static QString after(const std::function<void(C &)> &change)
    {
        const DurabilityStep step = stepAfter(change);
        const QStringList actions = u"none look store alone on enable disable release disconnect restore"_s.split(u' ');
        QString text = (actions.at(int(step.action)) + u' ' + step.replica.host).trimmed();
        if (!step.record)
            return text;
        text += u": "_s + toJson(*step.record)[u"phase"].toString();
        for (const auto &[key, entry] : step.record->replicas.asKeyValueRange())
            text += u' ' + key.host + (entry.startedAt == 0 ? u"?"_s : QString());
        return text;
    }

private Q_SLOTS:
    void onlyDistanceLengthensTheWaitForReplicas()
    {
        C c;
        const auto patience = [&c] {
            return patienceForReplicas(c.server("m"), c.cluster().replicasOf(keyOf(u"m"_s)), c.policy);
        };
        c.server("a").observation.roundTrip = 400ms;
        QCOMPARE(patience(), 3s);
        c.server("a").observation.shortestRoundTrip = 80ms;
        QCOMPARE(patience(), 5s);
    }

    void theConnectionLimitRisesInStepsAndIsRestoredUnlessSomebodyHasChangedIt()
    {
        const auto next = [](int present, std::optional<RaisedLimit> recorded, bool isNeeded) {
            C c;
            c.stall(2s);
            Server &master = c.server("m");
            master.instance.maxConnections = present;
            master.instance.isAtConnectionLimit = true;
            master.marks.record = SharedRecord(ServerRecord{.connectionLimit = recorded});
            const std::optional<LimitChange> change = nextLimitChange(master, isNeeded);
            return change ? u"%1 %2"_s.arg(change->maxConnections).arg(change->record.value_or(RaisedLimit()).former)
                          : QString();
        };
        QCOMPARE(next(151, {}, false), u"");
        QCOMPARE(next(151, {}, true), u"651 151");
        QCOMPARE(next(651, RaisedLimit{151, 651}, true), u"1151 151");
        QCOMPARE(next(2151, RaisedLimit{151, 2151}, true), u"");
        QCOMPARE(next(651, RaisedLimit{151, 1151}, false), u"151 151");
        QCOMPARE(next(151, RaisedLimit{151, 651}, false), u"0 0");
        QCOMPARE(next(900, RaisedLimit{151, 651}, false), u"0 0");
        QCOMPARE(next(333, RaisedLimit{151, 651}, false), u"0 0");
    }

    void aReplicaLeavesWhenTheMasterNoLongerListsItAndAnotherHasEverything()
    {
        QCOMPARE(after([](C &) {}), u"none");
        QCOMPARE(after([](C &c) { c.drop("b"); }), u"store: protected a");
        QCOMPARE(after([](C &c) { c.lose("b"); }), u"disconnect b");
        QCOMPARE(after([](C &c) { c.drop("b"), c.disconnected << keyOf(u"b"_s); }), u"none");
        QCOMPARE(after([](C &c) { c.drop("b"), c.busy << keyOf(u"b"_s); }), u"none");
        QCOMPARE(after([](C &c) { c.drop("b"), c.server("b").observation.failingSince = at(-1s); }), u"none");
        QCOMPARE(after([](C &c) { c.drop("b"), c.instance("a").gtidExecuted = C::upTo(9); }), u"look");
        QCOMPARE(after([](C &c) { c.drop("b"), c.instance("m").binlog.position = 2000; }), u"look");
        QCOMPARE(after([](C &c) { c.drop("b"), c.server("a").observation.lastComplete = at(-1s); }), u"none");
    }

    void aReplicaIsRecordedBeforeItAcknowledges()
    {
        const auto leave = [](C &c) { c.record.replicas.remove(keyOf(u"b"_s)); };
        QCOMPARE(after(leave), u"store: protected a b");
        QCOMPARE(after([&](C &c) { leave(c), c.instance("m").gtidExecuted = C::upTo(11); }), u"store: protected a b?");
        QCOMPARE(after([&](C &c) { leave(c), c.stopAcknowledging("b"); }), u"enable b: protected a b");
        QCOMPARE(after([&](C &c) { leave(c), c.stopAcknowledging("b"), c.instance("b").replication.sqlDelay = 60; }),
                 u"none");
        QCOMPARE(after([&](C &c) { leave(c), c.stopAcknowledging("b"), c.server("b").marks.inMaintenance = true; }),
                 u"none");
    }

    void aReplicaWithAStoppedSqlThreadReturnsOnlyIfItIsNeeded()
    {
        const auto stop = [](C &c) {
            c.record.replicas.remove(keyOf(u"b"_s));
            c.stopAcknowledging("b");
            c.instance("b").replication.sqlThread = ThreadState::Stopped;
        };
        QCOMPARE(after(stop), u"none");
        QCOMPARE(after([&](C &c) { stop(c), c.drop("a"); }), u"enable b: protected a b");
    }

    void aLostRelayLogIsRecordedUntilAReplicaHasCaughtUp()
    {
        QCOMPARE(after([](C &c) { c.server("b").observation.discardedGtids = C::upTo(11); }), u"store: protected a b?");
        QCOMPARE(after([](C &c) { c.entry("b").startedAt = 0; }), u"store: protected a b");
        QCOMPARE(after([](C &c) { c.entry("b").startedAt = 0, c.instance("b").uptimeSeconds = 2; }),
                 u"store: protected a b");
    }

    void anUnfitReplicaStopsAcknowledging()
    {
        QCOMPARE(after([](C &c) { c.instance("b").logReplicaUpdates = false; }), u"disable b: protected a b");
        QCOMPARE(after([](C &c) { c.instance("b").lagSeconds = 100; }), u"disable b: protected a b");
        QCOMPARE(after([](C &c) { c.server("b").marks.tags.insert(claimTag(ClaimKind::Restart), u"job 1"_s); }),
                 u"disable b: protected a b");
        QCOMPARE(after([](C &c) { c.instance("a").lagSeconds = c.instance("b").lagSeconds = 100; }), u"none");
        const auto filter = [](C &c, const char *name) { c.server(name).observation.past.filtersBinlog = true; };
        QCOMPARE(after([&](C &c) { filter(c, "b"); }), u"disable b: protected a b");
        QCOMPARE(after([&](C &c) { filter(c, "a"), filter(c, "b"); }), u"none");
        QCOMPARE(after([](C &c) { c.policy.hasSemiSyncPriorities = true, c.instance("a").semiSync.priority = 1; }),
                 u"disable b: protected a b");
        QCOMPARE(after([](C &c) { c.configure(DurabilityPolicy::Lossless, true); }), u"disable a: protected a b");
    }

    void theMasterGoesOnAloneOnlyUnderLossless()
    {
        QCOMPARE(after([](C &c) { c.stall(2s); }), u"look");
        QCOMPARE(after([](C &c) { c.stall(3s); }), u"alone: alone a b");
        QCOMPARE(after([](C &c) { c.stall(3s), c.server("a").observation.readUnchangedSince = at(-1s); }), u"look");
        QCOMPARE(after([](C &c) { c.stall(3s), c.instance("m").commits.waiting = 1; }), u"release");
        QCOMPARE(after([](C &c) { c.stall(1min), c.configure(DurabilityPolicy::Strict, false); }), u"look");
        QCOMPARE(after([](C &c) { c.stall(1min), c.record.successor = keyOf(u"a"_s); }), u"none");
    }

    void aRequestThatIsNotAcknowledgedDoesNotDelayGoingOnAlone()
    {
        QCOMPARE(after([](C &c) { c.stall(4s), c.instance("m").commits.waiting = 1; }), u"alone: alone a b");
    }

    void aReplicaThatReceivesALargeEventHasNotFailed()
    {
        QCOMPARE(after([](C &c) { c.stall(1min), c.lastTransfer = at(-1s); }), u"look");
        QCOMPARE(after([](C &c) { c.stall(1min), c.lastTransfer = at(-2s); }), u"alone: alone a b");
        QCOMPARE(after([](C &c) { c.stall(9s), c.policy.durability.aloneAfter = 10s; }), u"look");
    }

    void aDistantReplicaGetsTimeForItsHandshake()
    {
        QCOMPARE(after([](C &c) {
                     c.stall(7s), c.server("a").observation.shortestRoundTrip = 200ms,
                                  c.instance("m").commits.waiting = 0;
                 }),
                 u"look");
        QCOMPARE(after([](C &c) {
                     c.stall(7s), c.server("m").observation.shortestRoundTrip = 200ms,
                                  c.instance("m").commits.waiting = 0;
                 }),
                 u"look");
        QCOMPARE(after([](C &c) { c.stall(10s), c.server("a").observation.shortestRoundTrip = 200ms; }),
                 u"alone: alone a b");
    }

    void aStrictMasterWithoutReplicasTakesNoThread()
    {
        QCOMPARE(after([](C &c) {
                     c.configure(DurabilityPolicy::Strict, false);
                     c.drop("a"), c.drop("b"), c.stall(1min);
                     c.disconnected << keyOf(u"a"_s) << keyOf(u"b"_s);
                 }),
                 u"none");
    }

    void beforeAPromotionOnlyWaitingCommitsAreAttendedTo()
    {
        QCOMPARE(after([](C &c) { c.isBeforePromotion = true, c.drop("b"); }), u"none");
        QCOMPARE(after([](C &c) { c.isBeforePromotion = true, c.stall(3s); }), u"alone: alone a b");
        QCOMPARE(after([](C &c) { c.isBeforePromotion = true, c.stall(3s), c.record.successor = keyOf(u"a"_s); }),
                 u"none");
    }

    void aPolicyEndsWhenAllNodesAgreeOrItsClusterIsForgotten()
    {
        QCOMPARE(after([](C &c) { c.policy.durability = {}, c.mayEnd = false; }), u"none");
        QCOMPARE(after([](C &c) { c.policy.durability = {}, c.mayEnd = false, c.stall(3s); }), u"alone: alone a b");
        QCOMPARE(after([](C &c) { c.policy.durability = {}; }), u"store: ending a b");
        QCOMPARE(after([](C &c) { c.isForgotten = true, c.mayEnd = false; }), u"store: ending a b");
    }

    /// The last response of a promoted replica still names the old master as its source.
    void aPolicyEndsForCoMastersOnlyWhenBothHaveRespondedAsSuch()
    {
        const auto attachToReplica = [](C &c, Duration sinceItsResponse) {
            c.server("m").isCoMaster = c.instance("m").readOnly = true;
            c.instance("m").replication.master = keyOf(u"a"_s);
            c.server("m").observation.roleSince = c.server("a").observation.lastComplete + sinceItsResponse;
        };
        QCOMPARE(after([&](C &c) { attachToReplica(c, 1s); }), u"none");
        QCOMPARE(after([&](C &c) { attachToReplica(c, -1s); }), u"store: ending a b");
    }

    void aLocalReplicaTakesOverOnlyUnderLossless()
    {
        const auto loseRemote = [](C &c, DurabilityPolicy policy) {
            c.configure(policy, true);
            c.record.replicas.remove(keyOf(u"a"_s));
            c.stopAcknowledging("a");
            c.drop("b");
            c.disconnected << keyOf(u"b"_s);
            c.stall(3s);
        };
        QCOMPARE(after([&](C &c) { loseRemote(c, DurabilityPolicy::Lossless); }), u"enable a: protected a b");
        QCOMPARE(after([&](C &c) { loseRemote(c, DurabilityPolicy::Strict); }), u"none");
        QCOMPARE(after([&](C &c) {
                     loseRemote(c, DurabilityPolicy::Lossless), c.server("m").observation.unacknowledgedSince = kNever;
                 }),
                 u"none");
    }

    void protectionEndsWithAnyDoubtAndReturnsInOrder()
    {
        QCOMPARE(after([](C &c) { c.instance("m").semiSync.masterEnabled = false; }), u"store: unconfirmed a b");
        QCOMPARE(after([](C &c) { c.instance("m").commits.unacknowledged = 1; }), u"store: unconfirmed a b");
        QCOMPARE(after([](C &c) { c.instance("m").semiSync.clients = 3; }), u"store: unconfirmed a b");
        const auto alone = [](C &c) { c.record.phase = DurabilityPhase::Alone; };
        QCOMPARE(after([&](C &c) { alone(c), c.instance("m").semiSync.masterEnabled = false; }), u"on");
        QCOMPARE(after([&](C &c) { alone(c), c.instance("m").gtidExecuted = C::upTo(11); }), u"look");
        QCOMPARE(after([&](C &c) { alone(c), c.instance("m").semiSync.clients = 3; }), u"none");
        QCOMPARE(after(alone), u"store: protected a b");
    }

    void aRestoredRecordHelpsNoMasterThatDoesNotCommitByItself()
    {
        const auto restore = [](C &c) { c.record.isRestored = true, c.record.phase = DurabilityPhase::Unconfirmed; };
        const auto stall = [&](C &c) { restore(c), c.stopAcknowledging("a"), c.drop("b"), c.stall(1min); };
        QCOMPARE(after(restore), u"store: unconfirmed a b");
        QCOMPARE(after([&](C &c) { restore(c), c.instance("m").readOnly = true; }), u"none");
        QCOMPARE(after(stall), u"none");
        QCOMPARE(after([&](C &c) { stall(c), c.instance("m").semiSync.masterEnabled = false; }),
                 u"store: unconfirmed a b");
        QCOMPARE(after([&](C &c) { stall(c), c.policy.durability = {}; }), u"store: ending a b");
    }

    void onlyAChangeOfTheKeyEndsThePolicy()
    {
        const auto useFilter = [](C &c) {
            c.policy.durability.byFilter = {{u"alias=other"_s, DurabilityPolicy::Lossless}};
        };
        QCOMPARE(after(useFilter), u"store: ending a b");
        QCOMPARE(after([&](C &c) { useFilter(c), c.record.settingsDigest = c.policy.durability.digest(); }), u"none");
        QCOMPARE(after([](C &c) { c.record.phase = DurabilityPhase::Ending; }), u"restore");
    }

    void aReplicaThatWasJustEnabledGetsASecondBeforeTheMasterGoesOnAlone()
    {
        QCOMPARE(after([](C &c) { c.stall(3500ms), c.lastHelp = at(-100ms); }), u"look");
        QCOMPARE(after([](C &c) { c.stall(4s), c.lastHelp = at(-100ms); }), u"alone: alone a b");
    }

    void aStrictMariaDbIsHelpedToSendItsBinaryLog()
    {
        const auto stall = [](C &c) {
            c.configure(DurabilityPolicy::Strict, false), c.stall(1min);
            c.instance("m").commits.waiting = 1, c.instance("m").binlog.position = 2000;
        };
        QCOMPARE(after(stall), u"look");
        QCOMPARE(after([&](C &c) { stall(c), c.builder.find(u"m"_s).mariaDb(u"0-1-10"_s); }), u"release");
    }

    void aMasterWithoutSemiSyncOrReplicasIsRecordedAsAlone()
    {
        QCOMPARE(after([](C &c) {
                     c.drop("a"), c.drop("b"), c.instance("m").semiSync.masterEnabled = false;
                     c.record.phase = DurabilityPhase::Unconfirmed;
                 }),
                 u"alone: alone a b");
    }

    void aReplicaThatLagsLeavesOnceABetterOneHasCaughtUp()
    {
        QCOMPARE(after([](C &c) { c.instance("b").lagSeconds = 100, c.instance("m").binlog.position = 2000; }),
                 u"look");
    }

    void aConfirmationAccountsForEarlierCommitsWithoutAnAcknowledgement()
    {
        const DurabilityStep step = stepAfter(
            [](C &c) { c.record.phase = DurabilityPhase::Alone, c.instance("m").commits.unacknowledged = 7; });
        QCOMPARE(step.record->unacknowledgedCommits, 7);
    }

    void aChangeToStrictEndsThePhaseAlone()
    {
        QCOMPARE(after([](C &c) {
                     c.record.phase = DurabilityPhase::Alone;
                     c.policy.durability.byFilter = {{u"*"_s, DurabilityPolicy::Strict}};
                 }),
                 u"store: unconfirmed a b");
    }

    void aMariaDbThatWouldDiscardItsRelayLogStillCountsUntilItsIoThreadHasStopped()
    {
        QCOMPARE(after([](C &c) {
                     c.builder.find(u"b"_s)
                         .mariaDb(u"0-1-9"_s, u"0-1-10"_s)
                         .threads(ThreadState::Running, ThreadState::Stopped);
                     c.instance("b").replication.sqlDelay = 60, c.busy << keyOf(u"a"_s), c.entry("a").startedAt = 0;
                 }),
                 u"disable b: protected a? b");
    }

    void aReplicaThatIsDownIsNotChangedAndWobblingUptimesStoreNothing()
    {
        QCOMPARE(after([](C &c) {
                     c.drop("b"), c.server("b").observation.failingSince = at(-1s), c.instance("b").logBin = false;
                 }),
                 u"none");
        QCOMPARE(after([](C &c) { c.instance("b").startedAt += 1; }), u"none");
    }

    void onlyAChangeOfTheAcknowledgingReplicasIsLogged()
    {
        QCOMPARE(stepAfter([](C &c) { c.drop("b"); }).why, u"Commits on m:3306 wait for one of these replicas: a:3306");
        QCOMPARE(stepAfter([](C &c) { c.entry("b").startedAt = 0; }).why, u"");
    }

    void aReachableReplicaThatLeavesIsCheckedUnderItsLock()
    {
        const auto disabled = [](const std::function<void(C &)> &change) { return stepAfter(change).disabled; };
        QCOMPARE(disabled([](C &c) { c.stopAcknowledging("b"); }), QList{keyOf(u"b"_s)});
        QVERIFY(disabled([](C &c) { c.drop("b"); }).isEmpty());
    }

    void aRestartOfTheMasterIsRecordedOnlyOnceItIsWritable()
    {
        const auto restart = [](C &c) { c.instance("m").startedAt += 100; };
        QCOMPARE(stepAfter(restart).record->masterStartedAt, C::kStartedAt + 100);
        const auto readOnly = [&](C &c) { restart(c), c.instance("m").readOnly = true; };
        QCOMPARE(after(readOnly), u"none");
        QCOMPARE(stepAfter([&](C &c) { readOnly(c), c.drop("b"); }).record->masterStartedAt, C::kStartedAt);
    }

    void aFilterThatNamesTheClusterWinsAndThenTheStrictest()
    {
        using enum DurabilityPolicy;
        const auto chosen = [](const QMap<QString, DurabilityPolicy> &byFilter) {
            C c;
            c.policy.durability.byFilter = byFilter;
            return configuredDurability(c.cluster(), c.policy).policy;
        };
        QVERIFY(chosen({{u"*"_s, Strict}, {u"alias=main"_s, Unmanaged}}) == Unmanaged);
        QVERIFY(chosen({{u"alias=main"_s, Strict}, {u"alias~=ma"_s, Lossless}}) == Strict);
        QVERIFY(chosen({{u"*"_s, Lossless}, {u"alias=other"_s, Strict}}) == Lossless);
    }
};

BATON_TEST(TstUpkeep)
#include "tst_upkeep.moc"
