// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/decisions/decisions.h"
#include "tests/support/testmain.h"
#include "tests/unit/usecases/town.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Whole changes, from the order to the servers, without any real one.
class TstChangesInMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aSwitchLeavesOneWriterAndEverybodyBelowIt()
    {
        Town town;
        QCOMPARE(town.servers.write(u"a"_s, 10), 10);
        QCOMPARE(town.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
        QCOMPARE(town.servers.picture(), u"a<b b* c<b"_s);
        QCOMPARE(town.servers.write(u"a"_s), 0);
        QCOMPARE(town.servers.write(u"b"_s, 5), 5);
        town.servers.with(u"a"_s, [](const MemoryServer &a) { QCOMPARE(a.executed.count(), 15); });
    }

    void anOldMasterMissesNothingThatItsSuccessorWroteEarlier_data()
    {
        QTest::addColumn<QString>("master");
        QTest::addColumn<QString>("picture");
        QTest::newRow("below its successor") << "b"
                                             << "a<b b* c<b";
        QTest::newRow("below a later master") << "c"
                                              << "a<c b<c c*";
    }
    /// Its successor could not attach it, and got something that it wrote late.
    void anOldMasterMissesNothingThatItsSuccessorWroteEarlier()
    {
        QFETCH(QString, master);
        QFETCH(QString, picture);
        Town town;
        Policy untold;
        untold.credentialsQuery = u"SELECT '' AS user, '' AS password"_s;
        town.changes.reconfigure(untold);
        QCOMPARE(town.servers.write(u"a"_s, 10), 10);
        (void)town.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s);
        QCOMPARE(town.servers.picture(), u"a b* c<b"_s);
        const auto marks = DecisionTable(town.store.db()).readAll(town.clock.wall()).valueOr({}).marks;
        QVERIFY2(isLostInRecovery(marks.value({u"a"_s, 3306})), "it could be promoted");
        QCOMPARE(town.servers.write(u"b"_s), 1);
        QString late;
        town.servers.with(u"a"_s, [&late](MemoryServer &a) {
            a.commit();
            late = a.log.last();
        });
        town.servers.with(u"b"_s, [&late](MemoryServer &b) { b.commitReplicated(late); });
        QCOMPARE(town.servers.write(u"b"_s), 1);
        town.changes.reconfigure(Town::policy());
        if (master != u"b")
            QCOMPARE(town.make(u"graceful-master-takeover-auto"_s, u"b"_s, master), QString());
        QCOMPARE(town.make(u"rejoin"_s, u"a"_s, master), QString());
        QCOMPARE(town.servers.picture(), picture);
        for (const QString &host : {u"a"_s, u"b"_s, u"c"_s})
            town.servers.with(host, [](const MemoryServer &one) { QCOMPARE(one.executed.count(), 13); });
    }

    /// It was stopped for a backup, perhaps.
    void aStoppedReplicaIsMovedAndStaysStopped()
    {
        Town town;
        town.servers.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, true); });
        town.lookAround();
        QCOMPARE(town.make(u"relocate"_s, u"c"_s, u"b"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a (c<b)"_s);
    }

    /// The answer, asked for again, and `undo` know which ones did not move.
    void whatAMoveHadToLeaveIsRemembered()
    {
        Town town;
        town.servers.add(u"d"_s, u"a"_s);
        town.hosts << u"d"_s;
        town.lookAround();
        const auto forbid = [&town](bool is) {
            town.servers.with(u"d"_s, [is](MemoryServer &d) { d.isForbidden = is; });
        };
        const ChangeOrder order{u"relocate-replicas"_s, {u"a"_s, 3306}, {u"b"_s, 3306}};
        const ChangeRequest request{order.toString(), u"x1"_s};
        forbid(true);
        const ChangeEnd end = town.changes.carryOut(order, {}, request);
        QCOMPARE(town.servers.picture(), u"a* b<a c<b d<a"_s);
        QCOMPARE(end.moved, (QList<InstanceKey>{{u"c"_s, 3306}}));
        const ChangeEnd again = town.changes.carryOut(order, {}, request);
        QVERIFY(again.repeated);
        QCOMPARE(again.moved, end.moved);
        QVERIFY2(again.errors.join(u' ').contains(u"d:3306"), qPrintable(again.errors.join(u'\n')));
        forbid(false);
        QCOMPARE(town.make(u"undo"_s, u"c"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a c<a d<a"_s);
    }

    /// One that failed later does not count. What was done shows at once.
    void aMoveIsTakenBack()
    {
        Town town;
        QCOMPARE(town.make(u"relocate"_s, u"c"_s, u"b"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a c<b"_s);
        QCOMPARE(town.known.get()->find({u"c"_s, 3306})->instance.replication.master.host, u"b"_s);
        town.servers.with(u"c"_s, [](MemoryServer &c) { c.isForbidden = true; });
        QVERIFY(!town.make(u"relocate"_s, u"c"_s, u"a"_s).isEmpty());
        town.servers.with(u"c"_s, [](MemoryServer &c) { c.isForbidden = false; });
        QCOMPARE(town.make(u"undo"_s, u"c"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
    }

    /// Each of them is tried, and stays where it was.
    void aMoveOfWhoeverRefusesIsNoSuccess()
    {
        Town town;
        town.add(u"d"_s, u"b"_s);
        town.servers.refuse(u"CHANGE"_s, 20);
        const ChangeOrder order{u"relocate-replicas"_s, {u"b"_s, 3306}, {u"c"_s, 3306}};
        for (const bool isRepeated : {false, true}) {
            const ChangeEnd end = town.changes.carryOut(order, {}, {order.toString(), u"x1"_s});
            QCOMPARE(end.repeated, isRepeated);
            QVERIFY(!end.status.ok() && end.moved.isEmpty());
            const QString wrong = end.status.error().message;
            QVERIFY2(isRepeated || wrong.contains(u"no replica could be moved"), qPrintable(wrong));
        }
        QCOMPARE(town.servers.picture(), u"a* b<a c<a d<b"_s);
    }

    void aServerThatIsBeingRecoveredHandsNothingOver()
    {
        Town town;
        const Recovery open = recovery("1:a", {u"a"_s, 3306}, "a:3306", town.clock.wall());
        QVERIFY(town.decisions.submit(decision::writeRecovery(u"node1"_s, open, {Duration::zero(), true}, std::nullopt))
                    .applied());
        const QString wrong = town.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s);
        QVERIFY2(wrong.contains(u"has not ended"), qPrintable(wrong));
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
    }

    /// An account that may write to a read-only server would go on writing to the old master.
    void aSwitchWarnsOfAccountsThatIgnoreReadOnly()
    {
        Town town;
        town.servers.with(u"a"_s, [](MemoryServer &a) { a.clients = {{8, u"admin"_s}}; });
        const Result<Plan> plan =
            town.changes.preview({u"graceful-master-takeover-auto"_s, {u"a"_s, 3306}, {u"b"_s, 3306}});
        QVERIFY(plan.ok());
        QCOMPARE(plan->warnings.join(u" ").contains(u"admin"), flavorOfRun() == Flavor::MariaDB);
    }

    void aReplicaThatStopsAgainIsNamedWithItsError()
    {
        Town town;
        town.servers.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry '7'"_s; });
        town.servers.write(u"a"_s, 2);
        town.lookAround();
        const QString wrong = town.make(u"start-replica"_s, u"b"_s);
        QVERIFY2(wrong.contains(u"the SQL thread of b:3306 has stopped again: ")
                     && wrong.contains(u"`baton skip-query b:3306`"),
                 qPrintable(wrong));
    }

    /// Its client may have lost the answer. Without an id it may as well be a new attempt.
    void aRequestThatFailedIsRepeatedOnlyWithoutAnId()
    {
        Town town;
        const auto forbid = [&town](bool is) {
            town.servers.with(u"c"_s, [is](MemoryServer &c) { c.isForbidden = is; });
        };
        const ChangeOrder order{u"relocate"_s, {u"c"_s, 3306}, {u"b"_s, 3306}};
        for (const QString &id : {u"x1"_s, QString()}) {
            const ChangeRequest request{order.toString(), id};
            forbid(true);
            QVERIFY(!town.changes.carryOut(order, {}, request).status.ok());
            forbid(false);
            const ChangeEnd again = town.changes.carryOut(order, {}, request);
            QCOMPARE(again.repeated, !id.isEmpty());
            QCOMPARE(again.moved.isEmpty(), !id.isEmpty());
            QCOMPARE(again.status.ok(), id.isEmpty());
            QCOMPARE(town.servers.picture(), id.isEmpty() ? u"a* b<a c<b"_s : u"a* b<a c<a"_s);
        }
    }

    void aRebuildWhoseTrialFailsChangesNothing()
    {
        Town town;
        Policy policy = Town::policy();
        policy.hasHooksToRebuild = true;
        town.changes.reconfigure(policy);
        QFile hook(town.store.folder.filePath(u"hook"_s));
        QVERIFY(hook.open(QIODevice::WriteOnly)
                && hook.write("#!/bin/sh\necho no key for $BATON_TRIAL_SERVERS; exit 3") > 0
                && hook.setPermissions(hook.permissions() | QFile::ExeOwner));
        hook.close();
        town.hooks.reconfigure({{{u"RebuildOldMasterProcesses"_s, {hook.fileName()}}}});
        QCOMPARE(town.make(u"detach-replica-master-host"_s, u"c"_s), QString());
        const auto tags = [&town] {
            return town.store.value(u"select count(*) from database_instance_tags"_s).toInt();
        };
        const auto before = std::pair(town.servers.changes(), tags());
        const QString refusal = town.make(u"rebuild"_s, u"c"_s, u"b"_s);
        QVERIFY2(refusal.startsWith(u"c:3306 is unchanged, because the trial of RebuildOldMasterProcesses has failed")
                     && refusal.endsWith(u"\nno key for c:3306 b:3306"),
                 qPrintable(refusal));
        QCOMPARE(std::pair(town.servers.changes(), tags()), before);
    }

    /// Somebody works on it, and a change would be refused.
    void aPlanWarnsOfMaintenance()
    {
        Town town;
        FleetSnapshot fleet = *town.known.get();
        Server locked = *fleet.find({u"c"_s, 3306});
        locked.marks.inMaintenance = true;
        fleet.servers.insert(locked.key(), std::make_shared<const Server>(locked));
        town.known.set(std::make_shared<const FleetSnapshot>(fleet));
        const Result<Plan> plan = town.changes.preview({u"relocate"_s, {u"c"_s, 3306}, {u"b"_s, 3306}});
        QVERIFY(plan.ok() && plan->warnings.join(u" ").contains(u"`baton end-maintenance c:3306`"));
    }

    /// Another tool moves `c` after the plan was made, and before it is carried out.
    void whatWasConfirmedIsDoneOrNothing()
    {
        Town town;
        town.add(u"d"_s, u"b"_s);
        const ChangeOrder order{u"move-up-replicas"_s, {u"b"_s, 3306}};
        const Result<Plan> seen = town.changes.preview(order);
        QVERIFY(seen.ok());
        int plans = 0;
        town.beforePlan = [&] {
            if (++plans == 2)
                town.servers.with(u"c"_s, [](MemoryServer &c) { c.link.source = {u"b"_s, 3306}; });
        };
        QVERIFY(town.changes.carryOut(order, seen->hash(), {order.toString(), u"x1"_s}).outdated);
        QVERIFY(town.plans.unfinished().valueOr({}).isEmpty());
        QCOMPARE(town.servers.picture(), u"a* b<a c<b d<b"_s);
        town.lookAround(); // nothing is left that would keep others from these servers
        QCOMPARE(town.make(u"move-up-replicas"_s, u"b"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a c<a d<a"_s);
    }

    void aConfirmedMoveIsRefusedIfTheReplicaWasMovedMeanwhile()
    {
        Town town;
        town.add(u"d"_s, u"a"_s);
        const ChangeOrder order{u"relocate"_s, {u"d"_s, 3306}, {u"b"_s, 3306}};
        const Result<Plan> seen = town.changes.preview(order);
        QVERIFY(seen.ok());
        QCOMPARE(town.make(u"relocate"_s, u"d"_s, u"c"_s), QString());
        ChangeEnd end = town.changes.carryOut(order, seen->hash(), {});
        QVERIFY(end.outdated);
        QCOMPARE(town.servers.picture(), u"a* b<a c<a d<c"_s);
        end.plan.moves.clear(); // as an earlier client computes the hash
        QVERIFY(town.changes.carryOut(order, end.plan.hash(), {}).status.ok());
    }

    /// Its successor cannot apply what it has received: everything is as before.
    void aSwitchThatFailsChangesNothing()
    {
        Town town;
        town.servers.with(u"b"_s, [](MemoryServer &b) { b.locksTables = true; });
        town.servers.write(u"a"_s, 3);
        const QString error = town.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s);
        QVERIFY2(!error.isEmpty(), qPrintable(town.servers.picture()));
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
        QCOMPARE(town.servers.write(u"a"_s), 1);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstChangesInMemory)
#include "tst_changesinmemory.moc"
