// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/verbs/verb.h"
#include "tests/unit/cli/drillsite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// `baton drill` with stand-ins for the service, the servers and the proxy.
class TstDrill : public QObject
{
    Q_OBJECT

    using Site = DrillSite;
    using Change = std::function<void(Site &)>;
    struct Case {
        QString text; ///< a part of the error
        Change change;
        QString words = u"--yes"_s;
        int exitCode = kExitFatal;
    };

    static void checkRefusals(const QList<Case> &cases)
    {
        for (const auto &[text, change, words, exitCode] : cases) {
            Site site;
            if (change)
                change(site);
            const int code = site.run(words);
            QVERIFY2(site.err.contains(text), qPrintable(text + u" is not in: "_s + site.err));
            QCOMPARE(code, exitCode);
            QCOMPARE(site.done, QStringList());
        }
    }
    /// `done`: all changes, in their order.
    static void checkFails(Site &site, const QString &error, const QStringList &done, const QString &words = u"--yes"_s)
    {
        const int code = site.run(words);
        QVERIFY2(site.err.contains(u"The drill has failed: "_s + error),
                 qPrintable(error + u" is not in: "_s + site.err));
        QCOMPARE(code, kExitFatal);
        QCOMPARE(changesOf(site), done);
        QVERIFY(!site.out.contains(u"has passed"));
        QVERIFY(Site::read(u"drill-shop.txt"_s).contains(u"The drill has failed: "_s + error));
    }
    /// Without the time at which the tag ends.
    static QStringList changesOf(const Site &site)
    {
        return QStringList(site.done).replaceInStrings(QRegularExpression(u"=\\d+$"_s), QString());
    }
    /// The columns ROUND, LOST and RESULT.
    static QString resultsOf(const Site &site)
    {
        QStringList results;
        for (const QString &line : site.out.split(u'\n').filter(QRegularExpression(u"  (passed|FAILED)$"_s)))
            results << line.section(u"  "_s, 0, 0) + u' ' + line.simplified().section(u' ', -2);
        return results.join(u", ");
    }
    static void loseARow(Site &site) { site.rows.remove(u"10"_s); }

    static inline const QString kSwitch = u"graceful-master-takeover-auto/shop"_s,
                                kFailover = u"force-master-failover/shop"_s;
    static inline const QStringList kFirstRound{u"create table"_s, kSwitch};
    static inline const QStringList kToThirdRound =
        kFirstRound + QStringList{kSwitch + u"/a"_s, u"tag/a?tag=baton-drill"_s};
    static inline const QStringList kCleanUp{u"ack-recovery/3?comment=baton-drill"_s, u"untag/a?tag=baton-drill"_s};
    static QStringList withThirdRound(const QStringList &changes) { return kToThirdRound + changes + kCleanUp; }
    static QStringList withHooks(const QStringList &changes)
    {
        return QStringList{u"try fail a"_s, u"try restore a"_s} + changes;
    }

private Q_SLOTS:
    void refusesAWrongRequest()
    {
        checkRefusals({
            {u"--timeout is a time"_s, {}, u"--yes --timeout soon"_s, kExitUsage},
            {u"Give --address"_s, [](Site &s) { s.client = u"--user app"_s; }, u"--yes"_s, kExitUsage},
            {u"Give --address"_s, [](Site &s) { s.client.remove(u"--user app"_s); }, u"--yes"_s, kExitUsage},
            {u"does not begin: denied."_s, {}, u"--yes --user other"_s},
            {u"Nothing was changed. Add --yes"_s, {}, {}, verbs::kExitNotConfirmed},
            {u"shop is not marked for drills"_s, [](Site &s) { s.configure(R"("DrillClusters": ["shop2"])"); }},
            {u"Set both DrillFail"_s, [](Site &s) { s.configure(R"("DrillFailProcesses": ["true"])"); }},
        });
    }

    void doesNotBeginUnlessAllIsWell()
    {
        const auto block = [](Site &s) {
            s.readiness[u"ready"] = false;
            s.readiness[u"blockers"] = QJsonArray{QJsonObject{{u"why"_s, u"paused"_s}}};
        };
        const auto breakSample = [](Site &s) {
            s.useHooks();
            Site::write(u"fail"_s, "echo no ssh; exit 3");
        };
        checkRefusals({
            {u"can fail over has the alias shop"_s, [](Site &s) { s.readiness[u"alias"] = u"shop2"_s; }},
            {u"The drill does not begin: the cluster is not ready: paused."_s, block},
            {u"the master a:3306 is read-only"_s, [](Site &s) { s.writable.clear(); }},
            {u"c:3306 is writable beside the master"_s, [](Site &s) { s.writable << u"c"_s; }},
            {u"c:3306 does not replicate"_s, [](Site &s) { s.replicating.remove(u"c"_s); }},
            {u"c is down"_s, [](Site &s) { s.down << u"c"_s; }},
            {u"app can write on a read-only server"_s, [](Site &s) { s.grants = u"GRANT SUPER ON *.* TO app"_s; }},
            {u"does not lead to the master a:3306: it leads to c:3306"_s, [](Site &s) { s.route = u"c"_s; }},
            {u"does not lead to the master a:3306: error 2006"_s, [](Site &s) { s.hidesLocks = true; }},
            {u"other clients write to a:3306"_s, [](Site &s) { s.hasOtherWriters = true; }},
            {u"a hook has failed: DrillFailProcesses: exit code 3 (hook 1) no ssh"_s, breakSample},
        });
    }

    void passesOnlyOnceTheClusterIsReadyAgain()
    {
        Site site;
        site.after[u"rejoin/"_s] = [&site] {
            site.readiness[u"ready"] = false;
            site.readiness[u"blockers"] = QJsonArray{QJsonObject{{u"why"_s, u"a:3306 is catching up"_s}}};
        };
        QCOMPARE(site.run(), kExitFatal);
        QVERIFY2(site.err.contains(u"The drill has failed: the cluster is not ready: a:3306 is catching up"),
                 qPrintable(site.err));
    }

    void aDryRunSaysWhatIsAtStake()
    {
        Site site;
        QCOMPARE(site.run(u"--dry-run --yes"_s), kExitDone);
        COMPARE_TEXT(
            site.out,
            u"The drill writes to baton_drill.baton_drill through proxy.invalid:3306, and interrupts the writes of shop three times:\n"
            "1. Switch over from a:3306 to a replica.\n"
            "2. Switch back.\n"
            "3. Force a failover from a:3306. Without DrillFailProcesses, the detection of a failure is not tested.\n"
            "a:3306 then rejoins as a replica. If it has transactions of its own, it is rebuilt, which replaces its data.\n"
            "If those transactions cannot be saved first, they are deleted unsaved.\n"_s);
        const auto check = [](const QString &rule) {
            return QJsonObject{
                {u"rule"_s, rule}, {u"consequence"_s, rule + u" is bad."_s}, {u"remedy"_s, u"Fix it."_s}};
        };
        site.readiness[u"checks"] = QJsonArray{check(u"gtid"_s), check(u"binlog-program"_s)};
        site.hasOtherWriters = true;
        QCOMPARE(site.run(u"--dry-run --allow-writers"_s), kExitDone);
        QVERIFY(site.out.endsWith(u"saved first, it stays detached.\nWarning: binlog-program is bad. Fix it.\n"));
        site.version = u"10.11.19-MariaDB"_s;
        site.readiness[u"mayLoseWrites"] = true;
        QCOMPARE(site.run(u"--dry-run --allow-writers"_s), kExitDone);
        QVERIFY(site.out.contains(
            u"RebuildOldMasterProcesses is not set.\nWarning: the cluster has no lossless semi-sync"));
        QCOMPARE(site.done, QStringList());
    }

    void doesNotTryHooksThatMightIgnoreTheTrial()
    {
        Site site;
        site.configure(R"("DrillFailProcesses": ["touch ran"], "DrillRestoreProcesses": ["touch ran"])");
        QCOMPARE(site.run(u"--dry-run --json"_s), kExitDone);
        QCOMPARE(site.json().value(u"detectionTested"), QJsonValue(true));
        QVERIFY(!QFile::exists(u"ran"_s));
    }

    void passesThreeRoundsWithHooksAndLeavesAReport()
    {
        Site site;
        site.useHooks();
        site.after[u"create table"_s] = [&site] { site.writesResume = site.clock.now() + 5s; }; // belongs to no round
        QCOMPARE(site.run(), kExitDone);
        QCOMPARE(changesOf(site), withHooks(withThirdRound({u"fail a"_s, u"restore a"_s, u"rejoin/a"_s})));
        const QString table = u"ROUND        MASTER  OUTAGE  ROWS  LOST  RESULT\n"
                              "switchover   b:3306  320 ms  50    0     passed\n"
                              "switch back  a:3306  120 ms  100   0     passed\n"
                              "failure      b:3306  920 ms  175   0     passed\n"_s;
        COMPARE_TEXT(
            site.out.mid(site.out.indexOf(u"Ctrl+C")),
            u"Ctrl+C ends the drill after the current round.\nRound 1: switchover\nRound 2: switch back\nRound 3: failure\n"_s
                + table + u"The report is in drill-shop.txt.\nThe drill has passed.\n"_s);
        COMPARE_TEXT(Site::read(u"drill-shop.txt"_s),
                     u"# Drill\n\n```text\n%1The drill has passed.\n```\n\n"_s.arg(table));
        QVERIFY(site.err.startsWith(u"baton report: ")); // why the rest is missing: there is no backend
    }

    void forcesAFailoverWithoutHooksAndSaysSo()
    {
        Site site;
        QCOMPARE(site.run(u"--yes --json"_s), kExitDone);
        QCOMPARE(changesOf(site), withThirdRound({kFailover, u"rejoin/a"_s}));
        QVERIFY(site.err.endsWith(u"The drill has passed. The detection of a failure was not tested.\n"));
        const QJsonValue json = site.json();
        QCOMPARE(json[u"detectionTested"], QJsonValue(false));
        QCOMPARE(json[u"report"].toString(), u"drill-shop.txt"_s);
        QCOMPARE(
            QJsonDocument(json[u"rounds"][2].toObject()).toJson(QJsonDocument::Compact),
            R"({"acknowledged":175,"lost":0,"master":"b:3306","outageMs":520,"passed":true,"round":"forced failover"})");
    }

    void passesAlthoughTheReportCannotBeWritten()
    {
        Site site;
        QVERIFY(QDir().mkdir(u"drill-shop.txt"_s));
        QCOMPARE(site.run(), kExitDone);
        QVERIFY(site.err.contains(u"Warning: drill-shop.txt cannot be written: "));
        QVERIFY(!site.out.contains(u"The report is in"));
    }

    void takesNoEarlierRecoveryForItsOwn()
    {
        Site site;
        site.addRecovery(u"c"_s, true);
        site.steps[u"u1"_s] = {u"PostFailoverProcesses: failed after 1 s: exit code 1: page"_s};
        QCOMPARE(site.run(), kExitDone);
        QCOMPARE(site.done.filter(u"ack-"_s), QStringList{u"ack-recovery/4?comment=baton-drill"_s});
    }

    void stopsAtTheFirstCheckThatFails()
    {
        const auto logs = [](const QString &line) { return [line](Site &s) { s.steps[u"u1"_s] = {line}; }; };
        const QList<Case> cases{
            {u"the new master b:3306 lacks 1 of the acknowledged rows"_s, loseARow},
            {u"a:3306 is writable beside the master"_s, [](Site &s) { s.writable << u"a"_s; }},
            {u"c:3306 does not replicate"_s, [](Site &s) { s.replicating.remove(u"c"_s); }},
            {u"proxy.invalid:3306 does not lead to the master b:3306"_s, [](Site &s) { s.route = u"a"_s; }},
            {u"the client cannot write: read-only"_s, [](Site &s) { s.writesResume = Mono::max(); }},
            {u"a hook is still running"_s, logs(u"PostFailoverProcesses: running: page secret"_s)},
            {u"a hook has failed: PostFailoverProcesses: failed after 1 s: exit code 1\n"_s,
             logs(u"PostFailoverProcesses: failed after 1 s: exit code 1: page secret"_s)},
        };
        for (const Case &one : cases) {
            Site site;
            site.after[kSwitch] = [&] { one.change(site); };
            checkFails(site, one.text, kFirstRound);
            QCOMPARE(resultsOf(site),
                     one.text.contains(u"lacks") ? u"switchover 1 FAILED"_s : u"switchover - FAILED"_s);
        }
    }

    void beginsNoFurtherRoundAfterAnInterruptOrASurprise()
    {
        const QList<Case> cases{
            {u"it was interrupted. The cluster is whole, and its master is b:3306"_s,
             [](Site &) { (void)std::raise(SIGINT); }},
            {u"the cluster is not protected again: no replica acknowledges"_s,
             [](Site &s) { s.setProtection(u"degraded"_s); }},
            {u"the master is no longer b:3306"_s, [](Site &s) { s.master = u"c"_s; }},
        };
        for (const Case &one : cases) {
            Site site;
            site.after[kSwitch] = [&] { one.change(site); };
            checkFails(site, one.text, kFirstRound);
            QCOMPARE(resultsOf(site), u"switchover 0 passed"_s);
        }
    }

    void ordersNoSwitchoverWhosePlanIsRefused()
    {
        Site site;
        site.refuse(kSwitch + u"/a?plan"_s);
        checkFails(site, kSwitch + u"/a?plan is refused"_s, kFirstRound);
        QCOMPARE(resultsOf(site), u"switchover 0 passed, switch back - FAILED"_s);
    }

    void saysEveryHalfMinuteWhatItWaitsFor()
    {
        Site site;
        site.after[kSwitch] = [&site] { site.replicating.remove(u"c"_s); };
        checkFails(site, u"c:3306 does not replicate"_s, kFirstRound, u"--yes --timeout 45s"_s);
        QCOMPARE(site.out.count(u"\n  Waiting, because c:3306 does not replicate."), 2);
    }

    void anInterruptLeavesNoServerDown()
    {
        Site site;
        site.useHooks();
        site.after[u"fail a"_s] = [] { (void)std::raise(SIGTERM); };
        QCOMPARE(site.run(), kExitDone);
        QCOMPARE(changesOf(site), withHooks(withThirdRound({u"fail a"_s, u"restore a"_s, u"rejoin/a"_s})));
    }

    void bringsTheMasterBackIfNoneReplacesIt()
    {
        Site site;
        site.useHooks();
        site.after[u"tag/"_s] = [&site] { site.promotes = false; };
        site.after[u"fail a"_s] = [&site] { site.clock.stride(10s); };
        site.after[u"restore a"_s] = [&site] { site.writable.clear(); };
        checkFails(site,
                   u"the master has not been replaced (failover is paused).\nAlso, the master a:3306 is read-only"_s,
                   withHooks(withThirdRound({u"fail a"_s, u"restore a"_s})));
    }

    void cleansUpAfterAHookThatFails()
    {
        Site site;
        site.useHooks();
        site.after[u"tag/"_s] = [] { Site::write(u"restore"_s, "echo restore a >>hooks; echo no unit; exit 5"); };
        checkFails(site, u"a hook has failed: DrillRestoreProcesses: exit code 5 (hook 1) no unit\n"_s,
                   withHooks(withThirdRound({u"fail a"_s, u"restore a"_s, u"rejoin/a"_s})));
    }

    void failsIfRowsVanishAfterTheRejoin()
    {
        Site site;
        site.after[u"rejoin/"_s] = [&site] { loseARow(site); };
        checkFails(site, u"the new master b:3306 lacks 1 "_s, withThirdRound({kFailover, u"rejoin/a"_s}));
    }

    void reportsEachCleanUpThatFails()
    {
        Site site;
        site.refuse(u"ack-recovery"_s);
        site.refuse(u"untag"_s);
        checkFails(site, u"ack-recovery is refused.\nAlso, untag is refused"_s,
                   kToThirdRound + QStringList{kFailover, u"rejoin/a"_s});
    }

    void leavesTheRejoinToAServiceThatIsQuicker()
    {
        Site site;
        site.after[kFailover] = [&site] { site.replicating << u"a"_s; };
        QCOMPARE(site.run(), kExitDone);
        QCOMPARE(changesOf(site), withThirdRound({kFailover}));
    }

    void rebuildsAnOldMasterThatCannotRejoin()
    {
        for (const bool isProtected : {true, false}) {
            Site site;
            site.refuse(u"rejoin"_s, u"needs-rebuild"_s);
            site.setProtection(isProtected ? u"protected"_s : u"unmanaged"_s);
            site.deletesUnsaved = isProtected;
            QCOMPARE(site.run(), kExitDone);
            QCOMPARE(changesOf(site), withThirdRound({kFailover, u"rebuild/a?confirm=h"_s}));
            QVERIFY(site.out.contains(u"\n  Copy b to a.\n") && !site.err.contains(u"Warning"));
        }
    }

    void rebuildsNoServerThatMayHaveTheOnlyCopyOfRows()
    {
        const QString back = u"the old master a:3306 is not back as a replica: "_s;
        const QString kept = back + u"it has transactions of its own, and is not rebuilt. If it cannot rejoin, "_s;
        const QString advice = u"run: baton rebuild a:3306\n"_s;
        const QList<Case> cases{
            {u"the new master b:3306 lacks 1 of the acknowledged rows.\nAlso, "_s + kept + advice,
             [](Site &s) { s.after[kFailover] = [&s] { loseARow(s); }; }},
            {u"c is down.\nAlso, "_s + kept + advice, [](Site &s) { s.after[kFailover] = [&s] { s.down << u"c"_s; }; }},
            {kept + advice, [](Site &s) { s.setProtection(u"unmanaged"_s); }},
            {kept + advice, [](Site &) {}, u"--yes --allow-writers"_s},
            {kept + u"set RebuildOldMasterProcesses, and "_s + advice, [](Site &s) { s.version = u"8.0.16"_s; }},
            {back + u"rejoin is refused"_s, [](Site &s) { s.refuse(u"rejoin"_s, u"busy"_s); }},
        };
        for (const Case &one : cases) {
            Site site;
            site.refuse(u"rejoin"_s, u"needs-rebuild"_s);
            site.deletesUnsaved = true;
            one.change(site);
            checkFails(site, one.text, withThirdRound({kFailover}), one.words);
            QVERIFY(resultsOf(site).endsWith(u"FAILED"));
        }
    }

    void triesARebuildOnlyOnce()
    {
        Site site;
        site.refuse(u"rejoin"_s, u"needs-rebuild"_s);
        site.refuse(u"rebuild/a?confirm"_s);
        checkFails(site, u"the old master a:3306 is not back as a replica"_s, withThirdRound({kFailover}));
        QCOMPARE(site.err.count(u"Warning: rebuild/a?confirm is refused\n"), 1);
    }
};

BATON_TEST(TstDrill)
#include "tst_drill.moc"
