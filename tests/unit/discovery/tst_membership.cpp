// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/serverrecord.h"
#include "model/membership/memberidentity.h"
#include "model/membership/relatives.h"
#include "model/planning/failover/restartingreplicas.h"
#include "model/planning/repair/repairneeds.h"
#include "model/planning/singlemaster.h"
#include "model/topology/restoredservers.h"
#include "model/topology/skippedtransactions.h"
#include "tests/support/testmain.h"
#include "tests/unit/discovery/recordedfleet.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The rules of resources/docs/developers/clusters.md, one event at a time.
class TstMembership : public QObject
{
    Q_OBJECT

    using F = RecordedFleet;

    static inline const InstanceKey a = F::key("a"), b = F::key("b"), c = F::key("c");

    static void stopIo(Instance &one) { one.replication.ioThread = ThreadState::Stopped; }
    static void promoteB(F &f) { f.probe("b", {F::reset, F::writable}), f.probe("c", {F::below("b")}); }
    static void reinstall(F &f, const char *name)
    {
        f.restart(name, {F::reset, F::writable, F::wipe, F::ids(9, 9), f.write(9, 5)});
    }
    static void planB(F &f) { f.store(withPromotion(f.record("a"), u"plan"_s, b, false, f.wall())); }
    static void tag(F &f, const InstanceKey &server, QStringView name, const QString &value = {})
    {
        f.marks.marks[server].tags.insert(name.toString(), value);
        f.state.setMarks(f.marks);
    }
    static void addD(F &f, const char *source, int writer)
    {
        f.state.put(ServerBuilder(u"d"_s, 4).server());
        f.probe("d", {F::below(source), f.write(writer, 5)});
    }
    static void rediscoverC(F &f, const InstanceKey &source)
    {
        Server server = *f.find("c");
        server.observation.formerCluster.clear(), server.instance.replication.master = source;
        f.state.remove(c), f.state.put(server);
    }
    /// The state, the master, and the members that have become masters.
    static QString verdict(F &f)
    {
        const QStringList states{u"recorded"_s, u"changed"_s, u"in doubt"_s, u"two masters"_s};
        const CurrentMaster current = f.current();
        QString text = states.at(int(current.state)) + u": "_s + current.master.host;
        for (const InstanceKey &key : current.promoted)
            text += u", "_s + key.host;
        return text;
    }
    /// What is stored of a member, without its ids and the values of times and flags.
    static QString entry(const ClusterRecord &record, const InstanceKey &server)
    {
        const QJsonObject json = toJson(record).value(u"members")[server.toString()].toObject();
        QStringList parts;
        for (const QString &name : json.keys()) {
            if (name != u"serverId" && name != u"uuid")
                parts << (json[name].isString() ? name + u'=' + json[name].toString() : name);
        }
        return json.isEmpty() ? u"no member"_s : parts.join(u' ');
    }
    static QString codeOf(const Status &status) { return status.ok() ? QString() : status.error().reason.code(); }

private Q_SLOTS:
    void aReplicaThatKeepsItsSourceIsPromotedInPartOnceItGainsReplicas()
    {
        F f, alwaysWritable;
        alwaysWritable.probe("b", {F::writable}), alwaysWritable.keep();
        for (F *one : {&f, &alwaysWritable}) {
            one->fail("a"), one->probe("b", {F::writable, stopIo});
            QCOMPARE(verdict(*one), u"recorded: a");
            one->probe("c", {F::below("b")});
        }
        QCOMPARE(verdict(alwaysWritable), u"recorded: a");
        QCOMPARE(verdict(f), u"in doubt: a, b");
        QCOMPARE(f.current().doubt, MasterDoubt::Unfinished);
        QCOMPARE(codeOf(checkIsMaster(f.tree("a"), *f.find("a"))), u"other-master");
    }

    void aPromotedReplicaThatRestartsReadOnlyIsKnownByItsWrites()
    {
        F f;
        f.probe("a", {F::readOnly}), f.restart("b", {F::reset});
        QCOMPARE(verdict(f), u"recorded: a");
        QCOMPARE(masterLeftBy(f.tree("b")), a);
        QCOMPARE(codeOf(checkIsMaster(f.tree("b"), *f.find("b"))), u"not-the-master");
        f.probe("b", {f.write(2, 1)});
        QCOMPARE(verdict(f), u"in doubt: a, b");
        QCOMPARE(codeOf(checkIsMaster(f.tree("a"), *f.find("a"))), u"may-be-promoted");
    }

    void aWritableServerWithoutASourceIsNotAlwaysAMaster()
    {
        const auto after = [](void (*events)(F &)) {
            F f;
            f.fail("a"), f.fail("c"), f.probe("b", {F::reset, F::writable}), events(f);
            return verdict(f);
        };
        QCOMPARE(after([](F &) {}), u"changed: a, b");
        QCOMPARE(after([](F &f) { f.probe("b", {F::wipe}); }), u"recorded: a");
        QCOMPARE(after([](F &f) { tag(f, b, kSkippedTag, kUnfinishedRebuild.toString()); }), u"recorded: a");
        QCOMPARE(after([](F &f) { f.probe("b", {[](Instance &one) { one.group.name = u"g"_s; }}); }), u"recorded: a");
        QCOMPARE(after([](F &f) { f.fail("b"), f.probe("a"); }), u"recorded: a");
    }

    void theOldSourceOfACandidateRaisesNoDoubtWhileItIsReadOnlyOrDueToBeReset()
    {
        F f;
        f.probe("a", {F::readOnly}), planB(f), f.probe("b"), f.probe("a");
        QCOMPARE(verdict(f), u"recorded: b");
        f.probe("a", {F::writable});
        QCOMPARE(verdict(f), u"changed: b, a");
        f.marks.marks[b].record = SharedRecord(ServerRecord{.repair = PendingRepair{.source = InstanceKey()}});
        f.state.setMarks(f.marks);
        QCOMPARE(verdict(f), u"recorded: b");
    }

    void aServerCountsIfTheReadOnlyMasterReplicatesFromIt()
    {
        F f;
        f.probe("b", {F::reset}), f.probe("a", {F::below("b")});
        QCOMPARE(verdict(f), u"changed: a, b");
        QCOMPARE(codeOf(checkIsMaster(f.tree("b"), *f.find("b"))), u"");
        tag(f, b, kLostTag);
        QCOMPARE(verdict(f), u"recorded: a");
    }

    void theRecordFollowsTheWriterOfCoMasters()
    {
        F f;
        f.probe("a", {F::below("b")});
        QCOMPARE(verdict(f), u"in doubt: a, b"); // b may have been reset since its last response
        f.probe("b");
        QCOMPARE(verdict(f), u"recorded: a");
        f.probe("b", {F::writable}), f.keep();
        QCOMPARE(f.record("a").master, b);
        QCOMPARE(entry(f.record("a"), a), u"replicating");
    }

    void aStrangerInPlaceOfTheMasterIsLeftAloneUntilAPersonNamesIt()
    {
        F f;
        const ClusterRecord before = f.record("a");
        reinstall(f, "a"), f.probe("c", {stopIo}), f.keep();
        QVERIFY(f.record("a") == before);
        QCOMPARE(f.current().doubt, MasterDoubt::Stranger);
        QCOMPARE(codeOf(checkMayActOn(f.tree("b"), *f.find("b"))), u"stranger");
        f.probe("b", {F::writable});
        QVERIFY(!updateAfterNaming(f.tree("b"), *f.find("b"), f.wall()));
        const RecordUpdate named = updateAfterNaming(f.tree("a"), *f.find("a"), f.wall()).value_or(RecordUpdate());
        QCOMPARE(named.kind, RecordUpdate::Kind::Redeployment);
        QCOMPARE(named.after->gtidSources, QStringList{ServerBuilder::uuid(9)});
    }

    void aMemberIsDescribedAsItWasWhenTheMasterLastTookWrites()
    {
        const auto after = [](void (*events)(F &)) {
            F f;
            events(f), f.keep();
            return entry(f.record("a"), c);
        };
        QCOMPARE(after([](F &f) { f.probe("c", {F::below("b")}); }), u"replicating source=b:3306");
        QCOMPARE(after([](F &f) { f.probe("c", {stopIo}); }), u"");
        QCOMPARE(after([](F &f) { f.fail("c"); }), u"");
        QCOMPARE(after([](F &f) { f.probe("c", {F::reset}); }), u"readOnlyAt source= standing=detached");
        QCOMPARE(after([](F &f) { f.probe("c", {F::reset}), f.keep(), f.probe("c", {F::below("a")}); }),
                 u"replicating");
        QCOMPARE(after([](F &f) { f.probe("a", {F::readOnly}), f.probe("c", {F::reset}); }), u"replicating");
        QCOMPARE(after([](F &f) { f.fail("a"), f.probe("c", {F::reset, F::writable}); }), u"promoted replicating");
        QCOMPARE(after([](F &f) {
                     f.fail("a"), f.probe("c", {F::reset, F::writable}), f.keep(), f.fail("c"), f.probe("a");
                 }),
                 u"standing=detached");
    }

    void aReplicaThatHasOnlyJustFailedStillVotes()
    {
        F f;
        f.fail("c"), f.probe("a");
        QVERIFY(recordUpdates(*f.fleet(), f.wall()).isEmpty());
    }

    void anOldMasterStaysOneUntilItReplicates()
    {
        F f;
        f.fail("a"), promoteB(f), f.keep(), f.restart("a", {F::readOnly}), f.keep();
        QCOMPARE(entry(f.record("b"), a), u"formerMaster readOnlyAt source= standing=old-master");
        f.probe("a", {F::below("b")}), f.keep();
        QCOMPARE(entry(f.record("b"), a), u"formerMaster replicating");
    }

    void newIdsAreStoredOnlyForServersWithTheClustersData()
    {
        F f;
        f.restart("a", {F::ids(11, 0), f.write(0, 1)}), f.restart("b", {F::ids(12, 12)}), reinstall(f, "c"), f.keep();
        const ClusterRecord record = f.record("a");
        QCOMPARE((QList{record.members[a].serverId, record.members[b].serverId, record.members[c].serverId}),
                 (QList{11U, 12U, 3U}));
        QCOMPARE(record.gtidSources, (QStringList{ServerBuilder::uuid(0), ServerBuilder::uuid(1)}));
    }

    void aMemberKeepsItsEntryUnderANewName()
    {
        for (const InstanceKey &renamed : {a, c}) {
            F f;
            const InstanceKey former = F::key("former");
            ClusterRecord expected = f.record("a");
            expected.members[renamed].wasMaster = true;
            ClusterRecord stored = expected;
            stored.members.insert(former, stored.members.take(renamed));
            stored.master = renamed == a ? former : a;
            f.store(stored);
            FleetSnapshot fleet = *f.fleet();
            fleet.addresses.insert(former, renamed);
            QVERIFY(updatesOf(fleet.records.value(stored.id), fleet, f.wall()).value(0).after == expected);
        }
    }

    void theCandidateOfAFailedPlanIsAdoptedOnceItIsWritable()
    {
        F f;
        f.fail("a"), planB(f);
        ClusterRecord record = f.record("a");
        record.predecessor = a;
        f.store(record), f.probe("b", {F::reset}), f.probe("c", {F::below("b")}), f.keep();
        QCOMPARE(f.record("b").predecessor, a);
        QVERIFY(withoutPromotion(record, a).plan.isEmpty() && withMaster(record, c, f.wall()).plan.isEmpty());
        f.probe("b", {F::writable}), f.keep();
        record = f.record("b");
        QVERIFY(record.isAdopted && record.plan.isEmpty() && !record.predecessor.isValid());
    }

    void aSplitBrainStaysOneWhileTheMasterIsDown()
    {
        F f;
        addD(f, "a", 1), promoteB(f);
        QCOMPARE(updatedRecords(*f.fleet(), f.wall()).size(), 1); // the master has not taken writes beside it yet
        f.keep();
        QCOMPARE(f.record("b").splitFrom, f.record("a").id);
        f.fail("a"), f.keep();
        QCOMPARE(f.marks.records.size(), 2);
        f.probe("d", {F::below("b")}), f.keep();
        QCOMPARE(f.record("a").members.keys(), QList{a});
    }

    void aStrangerGetsARecordOnlyForReplicasOfItsOwn()
    {
        F f;
        reinstall(f, "b"), f.probe("c", {F::below("b")}), f.keep();
        QCOMPARE(f.marks.records.size(), 1);
        addD(f, "b", 9), f.keep();
        QCOMPARE(f.record("b").master, b);
        QCOMPARE(f.record("b").splitFrom, u"");
    }

    void aFirstRecordHasTheServersThatHaveLeftTheTree()
    {
        const auto imported = [](void (*events)(F &)) {
            F f;
            f.probe("c", {F::reset}), events(f);
            f.marks.records.clear(), f.state.setMarks(f.marks);
            return entry(**updatedRecords(*f.fleet(), f.wall()).cbegin(), c);
        };
        QCOMPARE(imported([](F &) {}), u"source="); // it may have been promoted
        QCOMPARE(imported([](F &f) { tag(f, c, kLostTag); }), u"source= standing=detached");
        QCOMPARE(imported([](F &f) { f.marks.clusterAlias.insert(c.toString(), u"reports"_s); }), u"no member");
        QCOMPARE(imported([](F &f) { rediscoverC(f, {}); }), u"no member");
        QCOMPARE(imported([](F &f) { rediscoverC(f, {u"//a"_s, 3306}); }), u"source=");
        const QString oldMaster = u"formerMaster source= standing=old-master"_s;
        QCOMPARE(imported([](F &f) { rediscoverC(f, {}), f.marks.formerNames[a.toString()] = {c.toString()}; }),
                 oldMaster);
        QCOMPARE(imported([](F &f) { rediscoverC(f, {}), tag(f, c, kUnverifiedTag, a.toString()); }), oldMaster);
    }

    void aSecondMasterIsNotReportedAsAServerOfTheFirst()
    {
        F f;
        f.probe("b", {F::reset, F::writable}), f.probe("c", {F::reset});
        QCOMPARE(verdict(f), u"two masters: a, b");
        QCOMPARE(serversApart(*f.fleet(), f.fleet()->clusterOf(a)), QList{f.find("c")});
        QCOMPARE(otherWriterBeside(*f.fleet(), a), b);
        QVERIFY(!masterLeftBy(f.tree("a")).isValid() && !masterLeftBy(f.tree("b")).isValid());
        QVERIFY(!updateAfterNaming(f.tree("b"), *f.find("b"), f.wall()));
    }

    void serversAreAskedBeforeAPromotionIfTheyHaveLeftSinceTheLastWrites()
    {
        F f;
        f.probe("b", {F::reset}), f.keep(), f.fail("a"), f.probe("c", {F::reset});
        QVERIFY(peersOf(f.tree("a"), a) == QList{Peer{c}});
        f.fail("c");
        QVERIFY(peersOf(f.tree("a"), a).isEmpty());
    }

    void aReplacedMasterIsAnotherWriterWhileItRespondsAsWritable()
    {
        F f;
        f.marks.formerNames[b.toString()] = {a.toString()};
        f.fail("a"), planB(f), promoteB(f), tag(f, a, kLostTag);
        QVERIFY(otherWriters(f.tree("b")).isEmpty());
        f.restart("a");
        QCOMPARE(otherWriters(f.tree("b")), QList{a});
        f.probe("a", {F::readOnly});
        QVERIFY(otherWriters(f.tree("b")).isEmpty());
    }

    void withoutGtidsAServerIsKnownByItsIds()
    {
        const Server server = ServerBuilder(u"b"_s, 2).noGtid(4, 4).server();
        ClusterRecord record{.members = {{b, {.serverId = 2}}}};
        QCOMPARE(identify(record, server), Identity::Member);
        record.members[b].serverId = 9;
        QCOMPARE(identify(record, server), Identity::Stranger);
        record.gtidSources = {ServerBuilder::uuid(1)}, record.members[b].uuid = ServerBuilder::uuid(2);
        QCOMPARE(identify(record, server), Identity::Member);
    }

    void underAPolicyARestartNeedsAMajorityAndAWritableReplicaAReason()
    {
        F f;
        f.marks.marks[a].record = SharedRecord(ServerRecord{.durability = DurabilityRecord()});
        f.state.setMarks(f.marks), f.probe("c", {F::writable}), f.fail("b"), f.restart("a");
        const auto writers = [&f] {
            return codeOf(checkNoReplicaTakesWrites(f.tree("a"), *f.find("a"), *f.find("b")));
        };
        QCOMPARE(writers(), u"writable-replica");
        f.marks.marks[c].downtime = Downtime{u"anna"_s, u"backup"_s, {}, f.wall() + 1h};
        f.state.setMarks(f.marks);
        QCOMPARE(writers(), u"");
        QCOMPARE(codeOf(checkMajority(f.tree("a"), *f.find("a"))), u"");
        f.fail("c");
        QCOMPARE(codeOf(checkMajority(f.tree("a"), *f.find("a"))), u"no-majority");
    }

    void withoutAutomaticRejoinsOnlyAReplicaThatMissedTheFailoverIsMoved()
    {
        F f;
        Policy policy;
        policy.rejoinOldMaster = false;
        f.marks.formerNames[b.toString()] = {a.toString()};
        f.fail("a"), planB(f), f.probe("b", {F::reset, F::writable}), tag(f, a, kLostTag);
        QVERIFY(repairNeedsOf(*f.fleet(), *f.find("c"), policy).isEmpty());
        tag(f, c, kMissedFailoverTag, a.toString());
        QVERIFY(repairNeedsOf(*f.fleet(), *f.find("c"), policy) == (QList{RepairNeed{RepairKind::Move, b, true}}));
    }
};

BATON_TEST(TstMembership)
#include "tst_membership.moc"
