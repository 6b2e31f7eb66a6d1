// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/orderedrecovery.h"
#include "model/planning/switchover/hooksnotundone.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/memoryshop.h"
#include "tests/unit/usecases/town.h"

#include <future>
#include <sys/stat.h>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What happens to servers while hooks run: those of a planned switch do between the closing of the old master and the promotion.
class TstSwitchHooks : public QObject
{
    Q_OBJECT

    /// Makes a change with a hook in that list. It waits until `event` has happened, and ends with that exit code. Returns what is wrong.
    static QString makeWhile(Town &town, const QString &list, const std::function<void()> &event, int exitCode,
                             const std::function<QString()> &change)
    {
        const QString begun = town.store.folder.filePath(u"begun"_s), done = town.store.folder.filePath(u"done"_s);
        for (const QString &pipe : {begun, done}) {
            if (::mkfifo(qPrintable(pipe), 0600) != 0)
                return u"no pipe"_s;
        }
        HookSettings settings;
        settings.lists[list] = {u"echo > %1; read x < %2; exit %3"_s.arg(begun, done, QString::number(exitCode))};
        town.hooks.reconfigure(settings);
        const std::future<void> other = std::async(std::launch::async, [&] {
            QFile first(begun), last(done);
            if (!first.open(QIODevice::ReadOnly))
                return;
            (void)first.readAll();
            event();
            if (last.open(QIODevice::WriteOnly))
                (void)last.write("\n");
        });
        return change();
    }
    /// Switches from `a` to `b`.
    static QString switchWhile(Town &town, const std::function<void()> &event, int exitCode = 0)
    {
        return makeWhile(town, u"PreFailoverProcesses"_s, event, exitCode,
                         [&town] { return town.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    /// By a script that keeps masters open, perhaps.
    void aMasterThatWasOpenedAgainIsNotReplaced()
    {
        Town town;
        town.servers.write(u"a"_s, 3);
        const QString wrong = switchWhile(town, [&] {
            town.servers.with(u"a"_s, [](MemoryServer &a) {
                a.variables[u"read_only"_s] = a.variables[u"super_read_only"_s] = u"OFF"_s;
                a.commit();
            });
        });
        QVERIFY2(wrong.contains(u"a:3306 accepts writes again since PreFailoverProcesses ran"), qPrintable(wrong));
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
        QCOMPARE(town.servers.state(u"b"_s).executed.count(), 4);
    }

    /// By a hook itself, or by an account that ignores read_only.
    void whatIsWrittenMeanwhileReachesTheSuccessor()
    {
        Town town;
        town.servers.write(u"a"_s, 3);
        const QString wrong = switchWhile(town, [&] {
            town.servers.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
            town.servers.with(u"a"_s, [](MemoryServer &a) { a.commit(); });
        });
        QCOMPARE(wrong, QString());
        QCOMPARE(town.servers.picture(), u"a<b b* c<b"_s);
        QCOMPARE(town.servers.state(u"b"_s).executed.count(), 4);
    }

    /// Taking the switch back would leave no master at all.
    void aHookThatFailsWithItsMasterStopsNothing()
    {
        for (const bool dies : {false, true}) {
            Town town;
            town.servers.write(u"a"_s, 3);
            const QString wrong = switchWhile(
                town,
                [&] {
                    if (dies)
                        town.servers.kill(u"a"_s);
                },
                1);
            QVERIFY2(dies || wrong.contains(u"PreFailoverProcesses"), qPrintable(wrong));
            QCOMPARE(town.servers.picture(), dies ? u"b* c<b"_s : u"a* b<a c<a"_s);
        }
    }

    /// Baton closes replaced masters even to SUPER, and the hook may load a dump.
    void aHookThatCopiesAServerAnewMayWriteToIt()
    {
        Town town;
        town.add(u"old"_s, {});
        town.servers.write(u"a"_s, 3);
        const auto close = [](MemoryServer &old) {
            old.variables[u"read_only"_s] = u"ON"_s;
            if (!old.isMariaDb())
                old.variables[u"super_read_only"_s] = u"ON"_s;
        };
        town.servers.with(u"old"_s, close);
        town.lookAround();
        Policy policy = Town::policy();
        policy.hasHooksToRebuild = true;
        town.changes.reconfigure(policy);
        bool mayWrite = false;
        const auto copy = [&] {
            const MemoryServer donor = town.servers.state(u"b"_s);
            town.servers.with(u"old"_s, [&](MemoryServer &old) {
                mayWrite = !old.isOn(u"super_read_only"_s);
                old.log = donor.log;
                old.executed = donor.executed;
                old.applied = donor.applied;
            });
        };
        const QString wrong = makeWhile(town, u"RebuildOldMasterProcesses"_s, copy, 0,
                                        [&] { return town.make(u"rebuild"_s, u"old"_s, u"b"_s); });
        QCOMPARE(wrong, QString());
        QVERIFY(mayWrite);
        QCOMPARE(town.servers.picture(), u"a* b<a c<a old<a"_s);
    }

    /// Whoever is on call hears of it by this hook, unless the command was asked to run none.
    void aFailoverByHandThatFailsIsTold()
    {
        for (const QString &command : {u"force-master-failover"_s, kRecoverLiteCommand.toString()}) {
            Town town;
            const QString told = town.store.folder.filePath(u"told"_s);
            HookSettings settings;
            settings.lists[u"PostUnsuccessfulFailoverProcesses"_s] = {u"echo > "_s + told};
            town.hooks.reconfigure(settings);
            town.servers.write(u"a"_s, 3);
            town.servers.kill(u"a"_s);
            for (const QString &host : {u"b"_s, u"c"_s})
                town.servers.with(host, [](MemoryServer &replica) { replica.isForbidden = true; });
            QVERIFY(!town.make(command, u"a"_s).isEmpty());
            QCOMPARE(QFile::exists(told), command != kRecoverLiteCommand);
        }
    }

    void aSwitchThatFailsIsToldUnlessItWasRefusedAtFirst()
    {
        for (const QString &refusing : {u"PreGracefulTakeoverProcesses"_s, u"PreFailoverProcesses"_s}) {
            Town town;
            const QString told = town.store.folder.filePath(u"told"_s);
            HookSettings settings;
            settings.lists[refusing] = {u"exit 1"_s};
            settings.lists[u"PostUnsuccessfulFailoverProcesses"_s] = {u"echo > "_s + told};
            town.hooks.reconfigure(settings);
            QVERIFY(town.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s).contains(refusing));
            QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
            QCOMPARE(QFile::exists(told), refusing == u"PreFailoverProcesses");
        }
    }

    void aRollbackNamesTheHooksThatHaveRun_data()
    {
        QTest::addColumn<QStringList>("first");
        QTest::addColumn<QStringList>("second");
        QTest::addColumn<QString>("lists");
        const QStringList none, runs{u"true"_s}, refuses{u"exit 1"_s};
        QTest::newRow("the first hook refuses") << refuses << none << QString();
        QTest::newRow("the first of the later ones") << none << refuses << QString();
        QTest::newRow("the second hook") << runs + refuses << none << u"PreGracefulTakeoverProcesses"_s;
        QTest::newRow("the last hook") << runs << runs + refuses
                                       << u"PreGracefulTakeoverProcesses PreFailoverProcesses"_s;
    }
    void aRollbackNamesTheHooksThatHaveRun()
    {
        QFETCH(QStringList, first);
        QFETCH(QStringList, second);
        QFETCH(QString, lists);
        Town town;
        town.hooks.reconfigure({{{u"PreGracefulTakeoverProcesses"_s, first}, {u"PreFailoverProcesses"_s, second}}});
        const ChangeEnd end = town.changes.carryOut({u"graceful-master-takeover-auto"_s, {u"a"_s, 3306}});
        QCOMPARE(hooksNotUndoneIn(end.recovery.errors).join(u' '), lists);
        QCOMPARE(end.status.error().message.endsWith(u"Everything was rolled back"), lists.isEmpty());
    }

    void hooksOfARolledBackSwitchoverAreAProblemUntilAcknowledged_data()
    {
        QTest::addColumn<bool>("isKilled");
        QTest::newRow("the candidate dies") << false;
        QTest::newRow("Baton dies") << true;
    }
    void hooksOfARolledBackSwitchoverAreAProblemUntilAcknowledged()
    {
        QFETCH(bool, isKilled);
        Settings settings = MemorySite::settings();
        settings.preGracefulTakeoverProcesses = {u"restart c"_s};
        MemoryShop shop(settings);
        shop.site.hookStarts = [&](const MemorySite::HookRun &) {
            isKilled ? shop.service->kill() : shop.world.servers.kill(u"b"_s);
        };
        const auto switchOver = [&shop] {
            return shop.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s);
        };
        const auto problems = [&shop] {
            VirtualTime::pass(60s);
            const QList<Assessment> all = shop.service->real.assessments.all();
            QStringList codes;
            for (const ClusterProblem &problem : all.first().problems)
                codes << problem.what.code();
            return codes.join(u' ');
        };
        QVERIFY(!switchOver().isEmpty());
        if (isKilled)
            shop.restartBaton();
        else
            shop.world.servers.start(u"b"_s);
        QCOMPARE(problems(), u"hooks-not-undone"_s);
        QCOMPARE(shop.world.servers.picture(), u"a* b<a c<a"_s);
        shop.world.servers.refuse(u"SELECT trx_mysql_thread_id"_s, 1);
        QVERIFY(!switchOver().isEmpty());
        QCOMPARE(shop.site.hookRuns.size(), 1);
        QCOMPARE(problems(), u"hooks-not-undone"_s);
        AckScope scope;
        scope.clusterAlias = u"shop"_s;
        QCOMPARE(shop.marking().acknowledge(u"dba"_s, scope, u"checked"_s).valueOr(0), 1);
        QCOMPARE(problems(), QString());
    }

    void aHookThatFailsAfterASwitchoverIsAProblemUntilAcknowledged()
    {
        Settings settings = MemorySite::settings();
        settings.postGracefulTakeoverProcesses = {u"restart c"_s};
        MemoryShop shop(settings);
        shop.site.hookEnds = [](const MemorySite::HookRun &) { return 1; };
        const auto problems = [&shop] {
            VirtualTime::pass(60s);
            return shop.service->real.assessments.all().first().problems;
        };
        const ChangeEnd end =
            shop.service->changes.carryOut({u"graceful-master-takeover-auto"_s, {u"a"_s, 3306}, {u"b"_s, 3306}});
        QVERIFY2(end.remarks.join(u' ').contains(u"A hook failed"), qPrintable(end.plan.summary));
        QCOMPARE(shop.world.servers.picture(), u"a<b b* c<b"_s);
        QCOMPARE(problems().value(0, {ClusterState::Ok, {}}).what.code(), u"hook-failed");
        AckScope scope;
        scope.clusterAlias = u"shop"_s;
        QCOMPARE(shop.marking().acknowledge(u"dba"_s, scope, u"checked"_s).valueOr(0), 1);
        QVERIFY(problems().isEmpty());
    }

    /// It may have transactions that no replica has, and can be asked for them now.
    void aMasterThatAnswersAgainIsNotReplacedByForce()
    {
        Town town;
        town.servers.write(u"a"_s, 3);
        town.servers.kill(u"a"_s);
        const QString wrong = makeWhile(
            town, u"PreFailoverProcesses"_s, [&] { town.servers.start(u"a"_s); }, 0,
            [&] { return town.make(u"force-master-failover"_s, u"a"_s); });
        QVERIFY2(wrong.contains(u"a:3306 responds"), qPrintable(wrong));
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
    }
};

BATON_TEST(TstSwitchHooks)
#include "tst_switchhooks.moc"
