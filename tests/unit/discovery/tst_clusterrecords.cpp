// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/admission.h"
#include "model/analysis/analyzer.h"
#include "model/assessment/assess.h"
#include "model/assessment/explaining.h"
#include "model/drains/drainforecast.h"
#include "model/gtid/divergence.h"
#include "model/membership/memberidentity.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/singlemaster.h"
#include "model/topology/drainedservers.h"
#include "tests/support/testmain.h"
#include "tests/unit/discovery/recordedfleet.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstClusterRecords : public QObject
{
    Q_OBJECT

    using F = RecordedFleet;

    static void addFlavors()
    {
        QTest::addColumn<bool>("isMariaDb");
        QTest::newRow("MySQL") << false;
        QTest::newRow("MariaDB") << true;
    }

    static void promoteB(F &f)
    {
        f.probe("b", {F::reset, F::writable});
        f.probe("c", {F::below("b")});
    }

    static QString refusalOfFailover(F &f, const char *failed)
    {
        const Result<Plan> plan = planDeadMaster(f.tree(failed), F::key(failed), Policy(), PlanPhase::Whole, {});
        return plan.ok() ? QString() : plan.error().reason.code();
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aPromotionBySqlIsAdopted()
    {
        QFETCH_GLOBAL(const bool, isMariaDb);
        F f(isMariaDb);
        const ClusterRecord before = f.record("a");
        QCOMPARE(before.members.size(), 3);
        f.fail("a");
        promoteB(f);
        f.probe("c", {f.write(2, 12)}); // from b, after b's last probe
        QCOMPARE(f.current().state, MasterState::Changed);
        f.keep();
        const ClusterRecord after = f.record("b");
        QCOMPARE(after.id, before.id);
        QCOMPARE(after.master, F::key("b"));
        QCOMPARE(after.epoch, before.epoch + 1);
        QCOMPARE(after.members[F::key("a")].standing, MemberStanding::OldMaster);
        QCOMPARE(f.current().state, MasterState::Recorded);
    }

    void whatIsMissingForAnAdoptionIsNamed()
    {
        QFETCH_GLOBAL(const bool, isMariaDb);
        const auto doubtAfter = [isMariaDb](const std::function<void(F &)> &events) {
            F f(isMariaDb);
            events(f);
            const bool isBlocked = blockersAt({}, *f.fleet(), F::key("c")).testFlag(Blocker::MasterInDoubt);
            return isBlocked && f.current().state == MasterState::InDoubt ? f.current().doubt : MasterDoubt::None;
        };
        const auto promoteOnly = [](F &f) {
            f.fail("a");
            f.probe("b", {F::reset, F::writable});
        };
        QCOMPARE(doubtAfter(promoteOnly), MasterDoubt::ReplicaRemains);
        QCOMPARE(doubtAfter([&](F &f) { promoteOnly(f), f.fail("b"); }), MasterDoubt::Unreachable);
        QCOMPARE(doubtAfter([&](F &f) {
                     promoteOnly(f), f.probe("c", {F::reset, F::writable});
                 }),
                 MasterDoubt::SecondCandidate);
        QCOMPARE(doubtAfter([&](F &f) {
                     promoteOnly(f), f.probe("c", {f.write(1, 11), F::below("b")});
                 }),
                 MasterDoubt::LacksTransactions);
        QCOMPARE(doubtAfter([&](F &f) { promoteB(f), f.probe("a"), f.fail("a"); }), MasterDoubt::MasterMayWrite);
    }

    void aPersonEndsTheDoubt()
    {
        F f;
        f.fail("a");
        f.probe("b", {F::reset, F::writable});
        f.keep();
        const Policy policy;
        const FleetPtr fleet = f.fleet();
        const Explanation told = explainCluster(fleet->clusterOf(F::key("a")), fleetFactsOf(fleet, policy, at(1h)));
        const ClusterProblem problem = assess(told, OpenItems()).problems.value(0, {ClusterState::Ok, {}});
        QVERIFY(problem.severity == ClusterState::Failed);
        QCOMPARE(problem.commands.size(), 1);
        QCOMPARE(shellLine(problem.commands.first()), u"baton set-writeable b:3306"_s);
        QVERIFY(!updateAfterNaming(f.tree("c"), *f.find("c"), f.wall()));
        const std::optional<RecordUpdate> update = updateAfterNaming(f.tree("b"), *f.find("b"), f.wall());
        QVERIFY(update && update->after);
        f.store(update->after.value_or(ClusterRecord()));
        QCOMPARE(f.current().state, MasterState::Recorded);
        QCOMPARE(f.current().master, F::key("b"));
    }

    void aNewLeaderKnowsOfAPromotedServerThatIsDown()
    {
        F f;
        f.fail("a");
        f.probe("b", {F::reset, F::writable});
        f.keep();
        F next;
        next.marks.records.clear();
        next.store(f.record("a"));
        next.fail("b");
        next.restart("a", {F::readOnly});
        QCOMPARE(next.current().state, MasterState::InDoubt);
    }

    void whatWasApartWhileTheMasterTookWritesDoesNotCount()
    {
        QFETCH_GLOBAL(const bool, isMariaDb);
        F f(isMariaDb);
        f.probe("b", {F::writable, f.write(2, 11), [](Instance &one) { one.replication.master.host.prepend(u"//"); }});
        f.keep();
        f.fail("a");
        QCOMPARE(f.current().state, MasterState::Recorded);
        QCOMPARE(refusalOfFailover(f, "a"), QString());
    }

    void aServerThatWasResetLongAgoCountsOnlyIfAPersonMakesItWritable()
    {
        F restarted, promoted;
        for (F *f : {&restarted, &promoted}) {
            f->probe("b", {F::reset});
            f->keep();
            f->fail("a");
        }
        restarted.restart("b", {F::writable});
        promoted.probe("b", {F::writable});
        QCOMPARE(restarted.current().state, MasterState::Recorded);
        QCOMPARE(promoted.current().state, MasterState::InDoubt);
    }

    void noServerIsPromotedBesideASplitBrain()
    {
        QFETCH_GLOBAL(const bool, isMariaDb);
        F f(isMariaDb);
        f.probe("b", {F::reset, F::writable, f.write(2, 11)});
        f.keep();
        QCOMPARE(f.current().state, MasterState::TwoMasters);
        f.fail("a");
        QCOMPARE(refusalOfFailover(f, "a"), u"other-master"_s);
    }

    void aFailoverDoesNotIgnoreAResetReplicaWithMoreRows()
    {
        QFETCH_GLOBAL(const bool, isMariaDb);
        F f(isMariaDb);
        f.fail("a");
        f.probe("b", {F::reset});
        QCOMPARE(refusalOfFailover(f, "a"), QString());
        f.probe("b", {f.write(1, 11)});
        QCOMPARE(refusalOfFailover(f, "a"), u"detached-has-more"_s);
    }

    void anOldMasterThatStartsWritableIsNoCandidate()
    {
        F f;
        f.fail("a");
        f.store(withPromotion(f.record("a"), u"plan"_s, F::key("b"), false, f.wall()));
        promoteB(f);
        f.keep();
        f.fail("b");
        f.restart("a");
        QCOMPARE(f.current().state, MasterState::Recorded);
        f.probe("c", {F::below("a")});
        QCOMPARE(f.current().state, MasterState::Changed);
    }

    void aRestartedOldMasterIsAskedWhoHasMadeItWritable()
    {
        F f;
        f.probe("a", {F::readOnly});
        f.store(withPromotion(f.record("a"), u"plan"_s, F::key("b"), false, f.wall()));
        f.probe("b", {F::reset, F::writable});
        f.probe("c", {F::below("b")});
        f.fail("b");
        f.fail("c");
        const auto ask = [&f](bool wasMadeWritable) {
            f.store(
                withRestartedMembers(f.record("a"), {f.find("a")}, [=](const Server &) { return wasMadeWritable; }));
            return f.current();
        };
        f.probe("a", {F::writable});
        QVERIFY2(ask(true).isSettled(), "without a restart, Baton itself may have made it writable");
        f.restart("a");
        QVERIFY(ask(false).isSettled());
        QVERIFY(ask(true).mayHavePassedTo(F::key("a")));
    }

    void anOldMasterWithMoreRowsIsNotRebuiltBeforeTheNewOneTakesWrites()
    {
        QFETCH_GLOBAL(const bool, isMariaDb);
        F f(isMariaDb);
        f.probe("a", {F::readOnly});
        f.store(withPromotion(f.record("a"), u"plan"_s, F::key("b"), true, f.wall()));
        f.probe("b", {F::reset});
        f.probe("c", {F::below("b")});
        f.probe("a", {f.write(1, 12)});
        const auto refusal = [&f] {
            Policy policy;
            policy.hasHooksToRebuild = true;
            const ChangeOrder order =
                automaticOrder(Orderer::RejoinOldMaster, kRebuildCommand.toString(), F::key("a"), F::key("b"));
            const Result<Plan> plan = planChange(*f.fleet(), order, policy);
            return plan.ok() ? QString() : plan.error().reason.code();
        };
        QCOMPARE(refusal(), u"detached-has-more"_s);
        f.probe("b", {F::writable});
        QCOMPARE(refusal(), QString());
    }

    void aMasterDoesNotReplaceTheSourceOfItsOldChangeMaster()
    {
        const InstanceKey source = F::key("gone");
        for (const auto &[member, isPromoted] :
             {std::pair(ClusterMember{.source = source, .wasWritable = true}, false), std::pair(ClusterMember{}, false),
              std::pair(ClusterMember{.source = source}, true)}) {
            F f;
            Server gone;
            gone.instance.key = source;
            gone.observation.contact = Contact::Unreachable;
            gone.observation.failingSince = at(1s);
            f.state.put(gone);
            ClusterRecord record = withMaster(f.record("a"), gone.key(), f.wall());
            record.hasTakenWrites = false;
            record.members[F::key("a")] = member;
            f.store(record);
            f.probe("a", {[](Instance &one) { one.replication.masterGiven = F::key("gone"); }});
            QCOMPARE(f.current().state, isPromoted ? MasterState::Changed : MasterState::Recorded);
            f.fail("a");
            QCOMPARE(checkIsMaster(f.tree("a"), *f.find("a")).ok(), !isPromoted);
        }
    }

    void aCandidateThatRestartsBelowItsDonorStaysTheMaster()
    {
        F f;
        f.fail("a");
        f.probe("c", {[](Instance &one) { one.replication.ioThread = ThreadState::Stopped; }});
        f.probe("b", {F::below("c")});
        f.store(withPromotion(f.record("a"), u"plan"_s, F::key("b"), false, f.wall()));
        f.restart("b");
        f.probe("c");
        QCOMPARE(f.current().state, MasterState::Recorded);
        f.probe("c", {F::reset, F::writable});
        QVERIFY(f.current("b").mayHavePassedTo(F::key("c")));
    }

    void aCandidateThatRestartsBelowItsDeadDonorStaysTheMaster()
    {
        const auto stateWith = [](const char *donor, ThreadState ioThread) {
            F f;
            f.fail("a");
            f.probe("b", {F::below("c")});
            ClusterRecord record = withPromotion(f.record("a"), u"plan"_s, F::key("b"), false, f.wall());
            record.donor = F::key(donor);
            f.store(clusterRecordFrom(toJson(record)));
            f.fail("c");
            f.restart("b", {[ioThread](Instance &one) { one.replication.ioThread = ioThread; }});
            return f.current("b").state;
        };
        QCOMPARE(stateWith("c", ThreadState::Other), MasterState::Recorded);
        QCOMPARE(stateWith("c", ThreadState::Running), MasterState::InDoubt);
        QCOMPARE(stateWith("d", ThreadState::Other), MasterState::InDoubt);
    }

    void aCandidateThatWasAttachedJustBeforeStaysTheMaster()
    {
        F f;
        f.probe("b", {F::reset});
        f.keep();
        f.probe("b", {F::below("a")});
        f.fail("a");
        f.store(withPromotion(f.record("a"), u"plan"_s, F::key("b"), false, f.wall()));
        f.restart("b", {[](Instance &one) { one.replication.ioThread = ThreadState::Other; }});
        QCOMPARE(f.current().state, MasterState::Recorded);
    }

    void aDrainKeepsTheAliasOfItsClusterDuringTheSwitchover()
    {
        F f;
        f.marks.clusterAlias.insert(u"a:3306"_s, u"shop"_s);
        f.probe("a", {F::readOnly});
        f.store(withPromotion(f.record("a"), u"plan"_s, F::key("b"), true, f.wall()));
        promoteB(f);
        const QList<ConcernedCluster> concerned = concernedClusters({.name = u"a:3306"_s}, *f.fleet());
        QCOMPARE(concerned.size(), 1);
        QCOMPARE(concerned.first().cluster->name, u"b:3306"_s);
        QCOMPARE(concerned.first().cluster->alias, u"shop"_s);
    }

    void aRollbackKeepsEarlierRepairsInForce()
    {
        F f;
        const ClusterRecord before = f.record("a");
        const ClusterRecord first = withPromotion(before, u"plan"_s, F::key("b"), true, f.wall());
        const ClusterRecord second = withPromotion(first, u"plan"_s, F::key("c"), true, f.wall());
        const ClusterRecord after = withoutPromotion(second, F::key("a"));
        QVERIFY(first.masterEpoch > before.epoch && after.epoch > second.epoch);
        QCOMPARE(after.masterEpoch, before.masterEpoch);
        QCOMPARE(after.master, before.master);
    }

    void aServerWithoutTheClustersDataIsNoMaster()
    {
        QFETCH_GLOBAL(const bool, isMariaDb);
        F f(isMariaDb);
        const auto identity = [&f] { return identify(f.tree("c"), *f.find("c")); };
        f.restart("c", {F::ids(3, 33)});
        QCOMPARE(identity(), Identity::Member);
        f.restart("c", {F::reset, F::writable, F::wipe});
        QCOMPARE(identity(), Identity::Empty);
        QVERIFY(f.tree("a").otherMasters.isEmpty());
        f.probe("c", {F::ids(1, 34), f.write(isMariaDb ? 1 : 34, 500)});
        QCOMPARE(identity(), Identity::Stranger);
        f.keep();
        QVERIFY(blockersOf(AutoAction::Rebuild, blockersAt({}, *f.fleet(), F::key("c"))));
        QVERIFY(f.tree("a").otherMasters.isEmpty());
        QCOMPARE(serversApart(*f.fleet(), f.fleet()->clusterOf(F::key("a"))).size(), 1);
        f.fail("a");
        QCOMPARE(f.current().state, MasterState::Recorded);
    }

    void aClusterThatIsDeployedAgainGetsANewRecord()
    {
        QFETCH_GLOBAL(const bool, isMariaDb);
        F f(isMariaDb);
        f.fail("a");
        promoteB(f);
        f.probe("b", {f.write(2, 12)});
        f.keep();
        const QString id = f.record("b").id;
        const F::Change history = f.write(isMariaDb ? 1 : 11, 3);
        f.restart("a", {F::wipe, F::ids(1, 11), history});
        f.restart("b", {F::wipe, F::ids(2, 12), history, F::below("a")});
        f.restart("c", {F::wipe, F::ids(3, 13), history, F::below("a")});
        f.keep();
        QVERIFY(f.record("a").id != id);
        QCOMPARE(f.record("a").master, F::key("a"));
        QCOMPARE(f.marks.records.size(), 1);
    }

    void aPartWithReplicasGetsItsOwnRecord()
    {
        F f;
        f.state.put(
            ServerBuilder(u"d"_s, 4).below(u"a"_s).with([&](Server &d) { f.write(1, 10)(d.instance); }).server());
        promoteB(f);
        f.keep();
        QCOMPARE(f.record("b").members.keys(), (QList{F::key("b"), F::key("c")}));
        QCOMPARE(f.record("a").members.keys(), (QList{F::key("a"), F::key("d")}));
        QCOMPARE(countFacts(f.tree("a"), *f.find("a"), Policy()).otherMaster, F::key("b"));
        f.marks.clusterAlias.insert(u"b:3306"_s, u"reports"_s);
        f.keep();
        QVERIFY(f.tree("a").otherMasters.isEmpty());
        f.fail("a");
        QCOMPARE(refusalOfFailover(f, "a"), QString());
    }

    void aMasterThatIsMadeReadOnlyLastIsStillReplaced()
    {
        F f;
        promoteB(f);
        f.keep();
        QCOMPARE(f.current().state, MasterState::TwoMasters);
        f.probe("a", {F::readOnly});
        QCOMPARE(f.current().state, MasterState::Changed);
    }

    void aReplicaThatRemainsDoesNotKeepAClusterSplit()
    {
        F f;
        f.state.put(
            ServerBuilder(u"d"_s, 4).below(u"a"_s).with([&](Server &d) { f.write(1, 10)(d.instance); }).server());
        promoteB(f);
        f.keep();
        QCOMPARE(f.marks.records.size(), 2);
        f.probe("a", {F::readOnly});
        f.keep();
        QCOMPARE(f.marks.records.size(), 1);
        QCOMPARE(f.current().doubt, MasterDoubt::ReplicaRemains);
        f.fail("d");
        f.keep();
        QCOMPARE(f.record("a").master, F::key("b"));
    }

    void aMasterThatIsFoundLaterReplacesNobody()
    {
        F f;
        const Server master = *f.find("a");
        f.probe("c", {F::below("b")});
        f.state.remove(F::key("a"));
        f.keep();
        QCOMPARE(f.record("b").master, F::key("b"));
        f.state.put(master);
        f.keep();
        QCOMPARE(f.record("b").master, F::key("a"));
        QVERIFY(!isFormerMaster(f.record("b"), F::key("b")));
    }

    void aForgottenServerIsAMemberOnlyOnceItReplicates()
    {
        F f;
        f.probe("c", {F::reset, F::writable});
        f.keep();
        Server forgotten = *f.find("c");
        forgotten.observation.formerCluster.clear();
        f.state.remove(F::key("c"));
        f.keep();
        f.state.put(forgotten);
        f.keep();
        QVERIFY(!f.tree("c").record && f.tree("a").otherMasters.isEmpty());
        f.probe("c", {F::below("a")});
        f.keep();
        QVERIFY(f.record("a").members.contains(F::key("c")));
    }

    void aMajorityCountsWhoWasReplicating()
    {
        const auto missingAfter = [](const std::function<void(F &)> &earlier, const std::function<void(F &)> &later) {
            F f;
            earlier(f);
            f.keep();
            f.fail("a");
            later(f);
            f.restart("a", {F::readOnly});
            return missingForMajority(f.tree("a")).size();
        };
        const auto nothing = [](F &) {};
        const auto failB = [](F &f) { f.fail("b"); };
        const auto drainC = [](F &f) { f.marks.marks[F::key("c")].tags.insert(kDrainTag.toString(), u"safe"_s); };
        QCOMPARE(missingAfter(nothing, failB), 0);
        QCOMPARE(missingAfter(nothing, [](F &f) { f.fail("b"), f.fail("c"); }), 2);
        QCOMPARE(missingAfter(nothing, [](F &f) { f.fail("b"), f.probe("c", {F::below("b")}); }), 1);
        QCOMPARE(missingAfter(drainC, failB), 1);
        QCOMPARE(missingAfter([](F &f) { f.fail("b"), f.fail("c"); }, nothing), 0);
    }

    void aReplicaFromADumpHasTheTransactionsOfEarlierMasters()
    {
        F f(true);
        f.probe("a", {F::below("b")});
        promoteB(f);
        for (const char *name : {"b", "a"})
            f.probe(name, {f.write(2, 20)});
        f.probe("c", {F::wipe, f.write(2, 20)});
        f.keep();
        const auto onlyOnA = [&f] { return divergenceFrom({f.find("c")}, f.find("a")->instance)->gtids; };
        QCOMPARE(onlyOnA(), u"");
        QCOMPARE(clusterRecordFrom(toJson(f.record("b"))), f.record("b"));
        f.probe("a", {f.write(1, 21)});
        QCOMPARE(onlyOnA(), u"0-1-21");
        f.probe("a", {f.write(1, 10)});
        f.probe("c", {F::wipe, f.write(2, 5)}); // an older copy
        QVERIFY(onlyOnA().contains(u"0-1-10"));
    }

    void aPauseCoversAllTrees()
    {
        F f;
        f.marks.marks[F::key("a")].failoverPause = FailoverPause{u"anna"_s, u"work"_s, {}, {}};
        f.keep();
        f.probe("b", {F::reset});
        QVERIFY(f.tree("b").failoverPause());
    }

    /// After any events, the leader comes to an end, no server has two records, and the stored form loses nothing.
    void recordsSettleAfterAnyEvents()
    {
        QFETCH_GLOBAL(const bool, isMariaDb);
        constexpr std::array kNames{"a", "b", "c"};
        for (quint32 seed = 1; seed <= 60; ++seed) {
            QRandomGenerator random(seed);
            F f(isMariaDb);
            for (int step = 0; step < 12; ++step) {
                const int one = random.bounded(3), other = (one + 1 + random.bounded(2)) % 3;
                const std::array<F::Change, 6> changes{F::reset,
                                                       F::writable,
                                                       F::readOnly,
                                                       F::wipe,
                                                       F::below(kNames.at(other)),
                                                       f.write(one + 1, 20 + step)};
                if (random.bounded(5) == 0)
                    f.fail(kNames.at(one));
                else
                    f.probe(kNames.at(one), {changes.at(random.bounded(6)), changes.at(random.bounded(6))});
                f.keep();
                const QByteArray where = "seed " + QByteArray::number(seed) + ", step " + QByteArray::number(step);
                QVERIFY2(recordUpdates(*f.fleet(), f.wall()).isEmpty(), where.constData());
                QList<InstanceKey> members;
                for (const ClusterRecordPtr &record : std::as_const(f.marks.records)) {
                    QVERIFY2(clusterRecordFrom(toJson(*record)) == *record, where.constData());
                    members << record->members.keys();
                }
                QVERIFY2(QSet(members.cbegin(), members.cend()).size() == members.size(), where.constData());
            }
        }
    }
};

BATON_TEST(TstClusterRecords)
#include "tst_clusterrecords.moc"
