// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assessment.h"
#include "model/jobs/job.h"
#include "model/json/clusterjson.h"
#include "model/planning/plan/plan.h"
#include "tests/support/timejumps.h"
#include "tests/unit/cli/verbsharness.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The verbs that change a cluster, except drains.
class TstVerbsChanges : public QObject
{
    Q_OBJECT

    static constexpr auto kNewMaster = R"({"Hostname": "db2", "Port": 3306})";

    static Step step(StepKind kind, const QString &target)
    {
        Step step;
        step.kind = kind;
        step.target = keyOf(target);
        step.why = u"it must"_s;
        return step;
    }
    /// With the hash `shown`.
    static QJsonObject switchover()
    {
        Plan plan;
        plan.summary = u"Switch over to db2:3306."_s;
        plan.order = {u"graceful-master-takeover-auto"_s, keyOf(u"db1"_s)};
        plan.successor = keyOf(u"db2"_s);
        plan.method = MoveMethod::Gtid;
        plan.otherMethods = {{MoveMethod::PseudoGtid, u"it is off"_s}};
        plan.stages = {{u"Promote"_s, {step(StepKind::SetWriteable, u"db2"_s)}}};
        plan.warnings = {u"db3 lags"_s};
        plan.outage = 2s;
        QJsonObject json = toJson(plan);
        json[u"hash"] = u"shown"_s;
        json[u"afterwards"] = toJson(Assessment{{{ClusterState::Warning, {u"server-down", {u"db4"_s}}}}});
        return json;
    }
    static QByteArray rebuild(const QJsonValue &deletesUnsaved, const QString &warning = u"db1 restarts"_s)
    {
        Plan plan;
        plan.warnings = {warning};
        QJsonObject json = toJson(plan);
        json[u"hash"] = u"shown"_s;
        json.insert(u"deletesUnsaved", deletesUnsaved);
        return VerbSite::success(json);
    }
    /// Without `unknownLoss` the plan says nothing about a loss.
    static QByteArray recovery(int knownLoss, const char *unknownLoss, const char *hash = "shown",
                               const char *successor = "db2")
    {
        Plan plan;
        plan.summary = u"Promote db2:3306."_s;
        plan.successor = keyOf(QString::fromUtf8(successor));
        plan.knownLoss = knownLoss;
        if (unknownLoss)
            plan.unknownLoss = QString::fromUtf8(unknownLoss);
        QJsonObject json = toJson(plan);
        json[u"hash"] = QString::fromUtf8(hash);
        return VerbSite::success(json);
    }
    static QJsonObject job(qint64 id, JobState state, const QStringList &leftUndone = {})
    {
        Job job;
        job.id = id;
        job.order.cluster = u"shop"_s;
        job.state = state;
        job.leftUndone = leftUndone;
        QJsonObject json = publicJson(job);
        json[u"hash"] = u"shown"_s;
        return json;
    }
    static QByteArray switched(const Phrase &reason, const QString &message = u"Switched."_s)
    {
        return okResponse(message, R"({"SuccessorKey": )" + QByteArray(kNewMaster) + '}', reason);
    }

    /// A service that agrees to each change of the cluster shop, whose master db1 is dead.
    struct Shop : VerbSite {
        Shop()
        {
            knows("db1 db2 db3");
            auto &responses = service.others;
            responses["master/shop"] = bytes(instance(ServerBuilder(u"db1"_s, 1).fails().server()));
            responses["v2/explain/shop"] = R"({"cluster": )" + toJson(ClusterInfo{u"db1:3306"_s, u"shop"_s, {}}) + '}';
            responses["-failover/shop"] = success(u"the pause"_s);
            onRequest = [this](const QString &path) {
                service.answer = path.endsWith(u"plan=1") ? planFor(path) : resultFor(path);
            };
        }
        static QByteArray planFor(const QString &path)
        {
            if (path.contains(u"rolling-restart"))
                return success(job(0, JobState::Scheduled));
            if (path.contains(u"takeover"))
                return success(switchover());
            return path.contains(u"recover") ? recovery(0, "") : rebuild(false);
        }
        static QByteArray resultFor(const QString &path)
        {
            if (path.contains(u"rolling-restart"))
                return success(job(7, JobState::Done));
            if (path.contains(u"takeover"))
                return switched({u"done"});
            return path.contains(u"recover") ? success(parsed(kNewMaster)) : success(QJsonObject());
        }
    };

    static void addFailoverColumns()
    {
        QTest::addColumn<bool>("isUp");
        QTest::addColumn<QByteArray>("proven");    // the response to accept-loss=0
        QTest::addColumn<QByteArray>("accepting"); // and without that
        QTest::addColumn<QString>("flags");
        QTest::addColumn<int>("exit");
        QTest::addColumn<QString>("change");
        QTest::addColumn<QString>("err");
    }
    static void checkFailover()
    {
        QFETCH(bool, isUp);
        QFETCH(QByteArray, proven);
        QFETCH(QByteArray, accepting);
        QFETCH(QString, flags);
        Shop site;
        if (isUp)
            site.on("master/shop", VerbSite::bytes(VerbSite::instance(ServerBuilder(u"db1"_s, 1).server())));
        site.on("recover/db1/3306?accept-loss=0&plan=1", proven);
        site.on("recover/db1/3306?plan=1", accepting);
        const VerbResult result = site.run(u"failover shop --yes "_s + flags);
        QTEST(site.changes(), "change");
        QTEST(result.err, "err");
        QTEST(result.exit, "exit");
    }

private Q_SLOTS:
    void initTestCase() { BATON_NEEDS_TIME_JUMPS(); }

    void aChangeIsSentOnlyWithConsent_data()
    {
        QTest::addColumn<QString>("change");
        QTest::addColumn<QString>("lastLine");
        const char *promoted = "Done. The master is now db2:3306.", *done = "Job 7, rolling-restart of shop: done";
        QTest::newRow("switchover shop") << "graceful-master-takeover-auto/shop/db2/3306?confirm=shown" << promoted;
        QTest::newRow("switchover shop --to db3 --allow-unprotected")
            << "graceful-master-takeover-auto/shop/db3/3306?confirm=shown&allow-unprotected=1" << promoted;
        QTest::newRow("failover shop") << "recover/db1/3306?confirm=shown&accept-loss=0" << promoted;
        QTest::newRow("failover shop --to db3") << "recover/db1/3306/db3/3306?confirm=shown&accept-loss=0" << promoted;
        QTest::newRow("rejoin db1") << "rejoin/db1/3306?confirm=shown"
                                    << "Done.";
        QTest::newRow("rebuild db1 --from db3") << "rebuild/db1/3306/db3/3306?confirm=shown"
                                                << "Done.";
        QTest::newRow("restart shop") << "rolling-restart/shop?confirm=shown" << done;
        QTest::newRow("restart shop --to db2 --switch-back --except master,db3 --expect-version 8.4 --at +2h")
            << "rolling-restart/shop/db2/3306?at=%2B2h&switch-back=1&except=master%2Cdb3%3A3306&expect-version=8.4"
               "&confirm=shown"
            << done;
        QTest::newRow("restart shop --allow-unprotected")
            << "rolling-restart/shop?confirm=shown&allow-unprotected=1" << done;
        QTest::newRow("pause shop") << "pause-failover/shop?reason=no%20reason%20given&owner=anna"
                                    << "Made.";
        QTest::newRow("pause shop --reason audit --duration 2h")
            << "pause-failover/shop?reason=audit&owner=anna&duration=2h"
            << "Made.";
        QTest::newRow("resume shop") << "resume-failover/shop"
                                     << "Made.";
    }
    void aChangeIsSentOnlyWithConsent()
    {
        const QString command = QString::fromUtf8(QTest::currentDataTag());
        Shop site;
        const VerbResult unconfirmed = site.run(command);
        QCOMPARE(unconfirmed.err, u"Nothing was changed. Add --yes to go on.\n");
        QCOMPARE(unconfirmed.exit, 4);
        QCOMPARE(site.run(command + u" --dry-run --yes"_s).exit, 0);
        QCOMPARE(site.changes(), u"");
        const VerbResult confirmed = site.run(command + u" --yes"_s);
        QTEST(site.changes(), "change");
        QTEST(confirmed.out.section(u'\n', -2, -2), "lastLine");
        QCOMPARE(confirmed.err, u"");
        QCOMPARE(confirmed.exit, 0);
    }

    void onlyAYesOnATerminalIsConsent_data()
    {
        QTest::addColumn<bool>("isTerminal");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("err");
        QTest::newRow("yes") << true << "y\n"
                             << "";
        QTest::newRow("no") << true << "no\n"
                            << "Nothing was changed.\n";
        QTest::newRow("Enter") << true << "\n"
                               << "Nothing was changed.\n";
        QTest::newRow("yes in a pipe") << false << "yes\n"
                                       << "Nothing was changed. Add --yes to go on.\n";
    }
    void onlyAYesOnATerminalIsConsent()
    {
        QFETCH(bool, isTerminal);
        QFETCH(QString, typed);
        QFETCH(QString, err);
        Shop site;
        site.columns = isTerminal ? 80 : 0;
        site.typed = typed.toUtf8();
        const VerbResult result = site.run(u"switchover shop"_s);
        QCOMPARE(result.err, err);
        QCOMPARE(result.exit, err.isEmpty() ? 0 : 4);
        QCOMPARE(site.changes().isEmpty(), !err.isEmpty());
        QCOMPARE(result.out.contains(u"Go on? (yes/no) [no]: "), isTerminal);
    }

    void aChangeShowsItsOutcomeAndADryRunAlsoItsSteps()
    {
        Shop site;
        const QString summary = u"Switch over to db2:3306.\n"_s;
        const QString outcome = u"Note: db3 lags\nWrites stop for about 2 s.\nAfterwards: db4 does not respond.\n"_s;
        QCOMPARE(site.run(u"switchover shop"_s).out, summary + outcome);
        QCOMPARE(site.run(u"switchover shop --dry-run"_s).out,
                 summary + u"Method: gtid\nPromote\n  1. set-writeable db2:3306: it must\n"_s + outcome);
        QCOMPARE(site.run(u"failover shop"_s).out, u"Promote db2:3306.\nTransactions lost: none\n");
        QCOMPARE(site.run(u"restart shop"_s).out, u"Plan for a rolling restart of shop\n");
        QCOMPARE(site.run(u"pause shop"_s).out, u"Baton will not replace a dead master of shop until baton resume.\n");
        QCOMPARE(site.run(u"pause shop --duration 2h"_s).out,
                 u"Baton will not replace a dead master of shop for 2h.\n");
        site.on("v2/explain/shop",
                R"({"cluster": {"ClusterAlias": "shop"}, "findings": [{"analysis": {"Description": "It is dead"}}]})");
        QCOMPARE(site.run(u"resume shop"_s).out,
                 u"The pause of shop ends, so that Baton may replace a dead master there.\nNote: It is dead\n");
    }

    void theEndOfAChangeIsReported_data()
    {
        QTest::addColumn<QByteArray>("response");
        QTest::addColumn<int>("exit");
        QTest::addColumn<QString>("said");
        const char *partly = "The change was made only in part. baton explain says what is left to do.\n";
        QTest::newRow("only new notes") << switched({u"done"_s, {u"db3 lags"_s, u"try baton rejoin db4:3306"_s}}) << 0
                                        << "Done. The master is now db2:3306.\nNote: try baton rejoin db4:3306\n";
        QTest::newRow("in part") << switched({u"partly-done"}) << 1 << partly;
        QTest::newRow("in part, by version 0.10.0") << switched({}, u"But: db3 (partly done)"_s) << 1 << partly;
        QTest::newRow("refused") << VerbSite::refusal("The plan has changed.") << 1 << "The plan has changed.\n";
    }
    void theEndOfAChangeIsReported()
    {
        QFETCH(QByteArray, response);
        Shop site;
        site.service.others["confirm="] = response;
        const VerbResult result = site.run(u"switchover shop --yes"_s);
        QTEST(result.out.section(u'\n', 4) + result.err, "said");
        QTEST(result.exit, "exit");
    }

    void withoutAPlanNothingIsChanged_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QByteArray>("response");
        QTest::addColumn<QString>("err");
        QTest::newRow("refused") << "rebuild db1" << VerbSite::refusal("No donor.") << "No donor.\n";
        QTest::newRow("no hash") << "restart shop" << VerbSite::success(QJsonObject())
                                 << "The service has returned something other than a plan.\n";
    }
    void withoutAPlanNothingIsChanged()
    {
        QFETCH(QString, command);
        QFETCH(QByteArray, response);
        Shop site;
        site.service.others["plan=1"] = response;
        const VerbResult result = site.run(command + u" --yes"_s);
        QTEST(result.err, "err");
        QCOMPARE(result.exit, 1);
        QCOMPARE(site.changes(), u"");
    }

    void aRebuildDeletesUnsavedTransactionsOnlyWithForce()
    {
        for (const QByteArray &plan : {rebuild(true), rebuild(QJsonValue::Undefined, u"They CANNOT be saved"_s)}) {
            Shop site;
            site.service.others["plan=1"] = plan;
            const VerbResult refused = site.run(u"rebuild db1 --yes"_s);
            QCOMPARE(refused.err, u"Nothing was changed. To delete those transactions unsaved, add --force.\n");
            QCOMPARE(refused.exit, 4);
            QCOMPARE(site.run(u"rebuild db1 --dry-run"_s).exit, 0);
            QCOMPARE(site.run(u"rebuild db1 --force"_s).exit, 4);
            QCOMPARE(site.changes(), u"");
            QCOMPARE(site.run(u"rebuild db1 --force --yes"_s).exit, 0);
            QCOMPARE(site.changes(), u"rebuild/db1/3306?confirm=shown&force=true");
        }
    }

    void aFailoverRisksALossOnlyWithItsFlag_data()
    {
        addFailoverColumns();
        const QByteArray safe = recovery(0, ""), loses = recovery(3, ""), mayLose = recovery(0, "no semi-sync");
        const QByteArray unproven = VerbSite::refusal("No proof.");
        const QString risk =
            u"Rows may be lost, or there may be two masters. Bring db1:3306 back, or make sure that it "
            "is down and add --accept-loss.\n"_s;
        const QString refused = u"Nothing was changed. "_s + risk, warned = u"Warning: "_s + risk;
        const char *flag = "--accept-loss", *accepted = "recover/db1/3306?confirm=shown";
        const char *checked = "recover/db1/3306?confirm=shown&accept-loss=0";
        QTest::newRow("a known loss") << false << loses << loses << "" << 4 << "" << refused;
        QTest::newRow("an unknown loss") << false << mayLose << mayLose << "" << 4 << "" << refused;
        QTest::newRow("no proof") << false << unproven << safe << "" << 4 << "" << refused;
        QTest::newRow("a dry run") << false << unproven << loses << "--dry-run" << 0 << "" << warned;
        QTest::newRow("a known loss, accepted") << false << loses << loses << flag << 0 << accepted << "";
        QTest::newRow("no proof, accepted") << false << unproven << mayLose << flag << 0 << accepted << "";
        QTest::newRow("a needless flag") << false << safe << safe << flag << 0 << checked << "";
        QTest::newRow("the flag would change the plan")
            << false << mayLose << recovery(3, "", "other") << flag << 0 << checked << "";
        QTest::newRow("no plan") << false << unproven << VerbSite::refusal("No replica.") << flag << 1 << ""
                                 << "No replica.\n";
    }
    void aFailoverRisksALossOnlyWithItsFlag() { checkFailover(); }

    void aFailoverLeavesAHealthyMasterAlone_data()
    {
        addFailoverColumns();
        const auto addRow = [](const char *name, const QByteArray &plan) -> QTestData & {
            return QTest::newRow(name) << true << plan << plan << "--accept-loss";
        };
        const char *up =
            "The master db1:3306 is up. To replace it, use baton switchover; baton explain shows any problem.\n";
        addRow("no plan", VerbSite::refusal("Nothing to recover.")) << 1 << "" << up;
        addRow("a plan that keeps it", recovery(0, "", "shown", "db1")) << 1 << "" << up;
        addRow("a plan for another problem", recovery(0, nullptr)) << 1 << "" << up;
        addRow("it responds, but must be replaced", recovery(0, ""))
            << 0 << "recover/db1/3306?confirm=shown&accept-loss=0"
            << "";
    }
    void aFailoverLeavesAHealthyMasterAlone() { checkFailover(); }

    void aRestartIsFollowedToItsEnd()
    {
        Shop site;
        site.service.others["confirm="] = VerbSite::success(job(7, JobState::Running));
        site.on("v2/job/7", VerbSite::bytes(job(7, JobState::Running)));
        site.on("v2/job/7", VerbSite::bytes(job(7, JobState::Done, {u"db3 has not moved"_s})));
        const VerbResult result = site.run(u"restart shop --yes"_s);
        QCOMPARE(result.out.section(u'\n', 1),
                 u"Job 7, rolling-restart of shop: running\nJob 7, rolling-restart of shop: partly done\n");
        QCOMPARE(
            result.err,
            u"Warning: db3 has not moved\nThe job was done only in part. baton explain says what is left to do.\n");
        QCOMPARE(result.exit, 1);
        QCOMPARE(site.run(u"restart shop --yes --json"_s).json()[u"warnings"], QJsonArray{u"db3 has not moved"_s});
    }

    void aLongChangeNamesItsStepLessAndLessOften()
    {
        Shop site;
        site.on("v2/plan/shown", R"([{"steps": [{"kind": "make-read-only", "state": "done"},
            {"kind": "drain", "state": "started", "target": {"host": "db2", "port": 3306}}]}])");
        site.on("v2/plan/shown", "[]");
        site.service.others["plan=1"] = VerbSite::success(switchover());
        site.service.others["confirm="] = switched({u"done"});
        site.onRequest = [](const QString &path) {
            for (int turn = 0; turn < 3 && path.contains(u"confirm="); ++turn) {
                StillTime::pass(4s);
                QCoreApplication::processEvents();
            }
        };
        QCOMPARE(
            site.run(u"switchover shop --yes"_s).out.section(u'\n', 4),
            u"After 4 s: apply relay log db2:3306\nAfter 12 s: still running\nDone. The master is now db2:3306.\n");
    }

    void aCloneSaysThatItsServerHasToBeStarted()
    {
        Shop site;
        site.on("v2/plan/shown",
                R"([{"steps": [{"kind": "clone", "state": "started", "target": {"host": "db3", "port": 3306}}]}])");
        site.on("instance/db3/3306", R"({"IsLastCheckValid": true})");
        site.on("instance/db3/3306", R"({"IsLastCheckValid": false})");
        site.service.others["plan=1"] = VerbSite::success(switchover());
        site.service.others["confirm="] = switched({u"done"});
        site.onRequest = [](const QString &path) {
            for (int turn = 0; turn < 3 && path.contains(u"confirm="); ++turn) {
                StillTime::pass(4s);
                QCoreApplication::processEvents();
            }
        };
        const QStringList lines = site.run(u"rebuild db3:3306 --yes"_s).out.split(u'\n').filter(u"After "_s);
        QCOMPARE(lines.size(), 2);
        QVERIFY(lines.first().endsWith(u" db3:3306"));
        QVERIFY(lines.last().endsWith(u" db3:3306. It is down; if nothing restarts it after the copy, start it."));
    }

    void aPauseNeedsAValidDurationAndAlwaysHasAnOwner()
    {
        Shop site;
        const VerbResult result = site.run(u"pause shop --duration soon --yes"_s);
        QVERIFY(result.err.startsWith(u"--duration: "));
        QCOMPARE(result.exit, 2);
        QCOMPARE(site.changes(), u"");
        site.set("SUDO_USER", {});
        site.set("USER", {});
        QCOMPARE(site.run(u"pause shop --yes"_s).exit, 0);
        QVERIFY(site.changes().contains(u"&owner="));
    }

    void scriptsGetOneObjectWithThePlanAndTheResult()
    {
        Shop site;
        const QJsonObject result{{u"SuccessorKey"_s, VerbSite::parsed(kNewMaster)}};
        QCOMPARE(site.run(u"switchover shop --yes --json"_s).json(),
                 QJsonObject({{u"plan"_s, switchover()},
                              {u"result"_s, result},
                              {u"message"_s, u"Switched."_s},
                              {u"exitCode"_s, 0}}));
        QCOMPARE(site.run(u"switchover shop --json"_s).json(),
                 QJsonObject({{u"plan"_s, switchover()},
                              {u"error"_s, u"Nothing was changed. Add --yes to go on."_s},
                              {u"exitCode"_s, 4}}));
        QCOMPARE(
            site.run(u"restart shop --yes --json"_s).json(),
            QJsonObject(
                {{u"plan"_s, job(0, JobState::Scheduled)}, {u"result"_s, job(7, JobState::Done)}, {u"exitCode"_s, 0}}));
        QCOMPARE(site.run(u"pause shop --yes --json"_s).json(),
                 QJsonObject({{u"result"_s, u"the pause"_s}, {u"exitCode"_s, 0}}));
    }
};

BATON_TEST(TstVerbsChanges)
#include "tst_verbschanges.moc"
