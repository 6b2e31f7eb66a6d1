// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/usecases/town.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Masters that people replace, and what hooks are told of it.
class TstTakeoversInMemory : public QObject
{
    Q_OBJECT

    /// Lets the hooks of that list write a line.
    static void hook(Town &town, HookSettings &settings, const QString &list, const QString &line)
    {
        settings.lists[list] = {u"echo %1 >> %2"_s.arg(line, told(town))};
        town.hooks.reconfigure(settings);
    }
    static QString told(const Town &town) { return town.store.folder.filePath(u"told"_s); }
    static QString heard(const Town &town)
    {
        QFile file(told(town));
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).simplified() : QString();
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    /// `c` does not receive, for a reason of its own. The old master must not take writes when it is back.
    void aDeadMasterIsReplaced()
    {
        Town town;
        town.servers.write(u"a"_s, 3);
        town.servers.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, false); });
        town.lookAround();
        town.servers.kill(u"a"_s);
        QCOMPARE(town.make(u"force-master-failover"_s, u"a"_s), QString());
        QCOMPARE(town.servers.picture(), u"b* (c<b)"_s);
        QCOMPARE(town.demoted, QStringList{u"a"_s});
        QVERIFY(town.promoted.contains(u"b"_s));
    }

    /// At the checkpoint all receivers stand without an error, because the plan has stopped them while the master hangs.
    void aReplicaThatWasStoppedBeforeComesLast()
    {
        Town town;
        town.servers.write(u"a"_s, 3);
        town.servers.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, false); });
        town.lookAround();
        town.servers.with(u"a"_s, [](MemoryServer &a) { a.hangs = true; });
        QCOMPARE(town.make(u"force-master-failover"_s, u"a"_s), QString());
        town.servers.kill(u"a"_s);
        QCOMPARE(town.servers.picture(), u"(b<c) c*"_s);
    }

    /// Somebody stops the SQL thread of the planned candidate just after the failover has begun.
    void theConfirmedCandidateIsPromotedAndTheResultNamesTheRealOne()
    {
        for (const bool confirms : {true, false}) {
            Town town;
            town.servers.write(u"a"_s, 3);
            town.lookAround();
            town.servers.kill(u"a"_s);
            const ChangeOrder order{u"force-master-failover"_s, {u"a"_s, 3306}};
            const Plan plan = town.changes.preview(order).valueOr({});
            QCOMPARE(plan.successor.host, u"b"_s);
            town.events.onEvent = [&town](const Event &event) {
                if (std::holds_alternative<event::ChangeBegun>(event))
                    town.servers.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
            };
            const ChangeEnd end = town.changes.carryOut(order, confirms ? plan.hash() : QString());
            QCOMPARE(town.servers.picture(), confirms ? u"b* c<b"_s : u"(b<c) c*"_s);
            QCOMPARE(end.plan.successor.host, confirms ? u"b"_s : u"c"_s);
        }
    }

    /// It may have transactions that no replica has.
    void aMasterThatAnswersAgainIsNotReplaced()
    {
        Town town;
        town.servers.write(u"a"_s, 3);
        town.servers.kill(u"a"_s);
        town.events.onEvent = [&town](const Event &event) {
            if (std::holds_alternative<event::ChangeBegun>(event))
                town.servers.start(u"a"_s);
        };
        const QString wrong = town.make(u"force-master-failover"_s, u"a"_s);
        QVERIFY2(wrong.contains(u"a:3306 responds"), qPrintable(wrong));
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
    }

    void hooksRunUnlessTheCommandWantsNone_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<bool>("fails");
        QTest::addColumn<QString>("heard");
        QTest::newRow("done") << u"recover"_s << false << u"done"_s;
        QTest::newRow("failed") << u"recover"_s << true << u"failed"_s;
        QTest::newRow("without hooks") << u"recover-lite"_s << false << QString();
        QTest::newRow("failed without hooks") << u"recover-lite"_s << true << QString();
    }
    void hooksRunUnlessTheCommandWantsNone()
    {
        QFETCH(QString, command);
        QFETCH(bool, fails);
        Town town;
        HookSettings settings;
        hook(town, settings, u"PostMasterFailoverProcesses"_s, u"done"_s);
        hook(town, settings, u"PostUnsuccessfulFailoverProcesses"_s, u"failed"_s);
        town.servers.write(u"a"_s, 3);
        town.servers.kill(u"a"_s);
        for (const QString &host : {u"b"_s, u"c"_s})
            town.servers.with(host, [fails](MemoryServer &replica) { replica.isForbidden = fails; });
        QCOMPARE(town.make(command, u"a"_s).isEmpty(), !fails);
        QTEST(heard(town), "heard");
    }

    /// Clients are not served, although a server was promoted.
    void aNewMasterWhoseCommitsHangIsNoSuccess()
    {
        Town town;
        town.servers.write(u"a"_s, 3);
        town.servers.with(u"b"_s, [](MemoryServer &b) { b.awaitReplicas(); });
        for (const QString &host : {u"a"_s, u"c"_s})
            town.servers.kill(host);
        const ChangeEnd end = town.changes.carryOut({u"force-master-failover"_s, {u"a"_s, 3306}});
        QCOMPARE(town.servers.picture(), u"b*"_s);
        QVERIFY(end.recovery.successful && !end.status.ok());
        QVERIFY2(hasHangingCommits(end.recovery), qPrintable(end.errors.join(u'\n')));
    }

    /// The successor has them off, as a replica.
    void aSwitchTellsOfEventsThatAreOff()
    {
        Town town;
        town.servers.with(u"a"_s, [](MemoryServer &a) { a.events = {{u"shop.tidy"_s, {}}}; });
        town.servers.with(u"b"_s, [](MemoryServer &b) {
            b.events = {{u"shop.tidy"_s, {u"SLAVESIDE_DISABLED"_s, {}, false}}};
        });
        QCOMPARE(town.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
        QVERIFY(town.promoted.contains(u"b"_s));
        QCOMPARE(
            town.store.value(u"select count(*) > 0 from topology_recovery_steps where message like '%shop.tidy%'"_s),
            u"1"_s);
    }

    void hooksAreToldWhichServersSwapped()
    {
        Town town;
        town.add(u"d"_s, u"b"_s);
        HookSettings settings;
        hook(town, settings, u"PostTakeMasterProcesses"_s, u"$1 $2"_s);
        QCOMPARE(town.make(u"take-master"_s, u"d"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<d c<a d<a"_s);
        QCOMPARE(heard(town), u"d:3306 b:3306"_s);
    }

    /// Baton closes replaced masters even to SUPER, and the hook may load a dump.
    void hooksThatCopyAServerKnowFromWhichOne()
    {
        Town town;
        town.add(u"old"_s, {});
        town.servers.write(u"a"_s, 3);
        const MemoryServer master = town.servers.state(u"a"_s);
        town.servers.with(u"old"_s, [&master](MemoryServer &old) {
            old.log = master.log;
            old.executed = master.executed;
            old.applied = master.lastLogged();
            old.variables[u"read_only"_s] = u"ON"_s;
            if (!old.isMariaDb())
                old.variables[u"super_read_only"_s] = u"ON"_s;
        });
        town.lookAround();
        Policy policy = Town::policy();
        policy.hasHooksToRebuild = true;
        town.changes.reconfigure(policy);
        HookSettings settings;
        hook(town, settings, u"RebuildOldMasterProcesses"_s, u"$ORC_FAILED_HOST $ORC_DONOR_HOST"_s);
        bool mayWrite = false;
        town.events.onEvent = [&](const Event &event) {
            const auto *told = std::get_if<event::RecoveryStep>(&event);
            if (told && told->step.step.kind == StepKind::RunHooks)
                mayWrite = !town.servers.state(u"old"_s).isOn(u"super_read_only"_s);
        };
        QCOMPARE(town.make(u"rebuild"_s, u"old"_s, u"b"_s), QString());
        QCOMPARE(heard(town), u"old b"_s);
        QVERIFY(mayWrite);
        QCOMPARE(town.servers.picture(), u"a* b<a c<a old<a"_s);
    }
};

BATON_TEST(TstTakeoversInMemory)
#include "tst_takeoversinmemory.moc"
