// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/semisyncsettings.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The statements with which a durability policy is kept.
class TstSemiSyncSettings : public QObject
{
    Q_OBJECT

    /// What is set on a MySQL that has the policy's settings but for `change`, without `SET GLOBAL rpl_semi_sync_source_`.
    static QString setAfter(const std::function<void(SemiSync &)> &change,
                            const SemiSyncSettings &wanted = kPolicySemiSync)
    {
        auto session = std::make_unique<ScriptedSession>();
        const ScriptedSession &script = session->then({});
        ServerJob job({u"a"_s, 3306}, std::move(session));
        job.instance.version = ServerVersion::parse(u"8.4.3"_s);
        SemiSync &now = job.instance.semiSync;
        now.sourceWords = now.masterEnabled = now.masterStatus = now.isAfterSync = now.waitsWithoutReplicas = true;
        now.masterTimeoutMs = kPolicySemiSync.timeoutMs;
        now.waitForReplicaCount = 1;
        change(now);
        return setSemiSync(job, wanted).ok() ? script.asked().join(u"; ").remove(u"SET GLOBAL rpl_semi_sync_source_"_s)
                                             : u"failed"_s;
    }

    static ResultSet lockResponse(bool isTaken)
    {
        return oneRow({{u"is_taken"_s, QString::number(int(isTaken))}, {u"holder"_s, u"77"_s}});
    }

private Q_SLOTS:
    void onlyWhatDiffersIsSetAndSemiSyncIsEnabledLast()
    {
        QCOMPARE(setAfter([](SemiSync &) {}), QString());
        QCOMPARE(setAfter([](SemiSync &one) { one.masterTimeoutMs = 1; }), u"timeout = 4294967295"_s);
        QCOMPARE(setAfter([](SemiSync &one) { one.masterStatus = false; }), u"enabled = OFF; enabled = ON"_s);
        QCOMPARE(setAfter([](SemiSync &one) {
                     one.masterEnabled = one.isAfterSync = one.waitsWithoutReplicas = false;
                     one.waitForReplicaCount = 2;
                 }),
                 u"wait_point = AFTER_SYNC; wait_no_replica = ON; wait_for_replica_count = 1; enabled = ON"_s);
        QCOMPARE(setAfter([](SemiSync &) {}, {false, 10, 1, false, false}),
                 u"enabled = OFF; timeout = 10; wait_point = AFTER_COMMIT; wait_no_replica = OFF"_s);
    }

    void theSessionThatHoldsTheLockIsEnded()
    {
        for (const bool ends : {true, false}) {
            auto session = std::make_unique<ScriptedSession>();
            const ScriptedSession &script = session->then({lockResponse(false)}).then({}).then({lockResponse(ends)});
            PermittedSession link(std::move(session));
            QCOMPARE(link.beginExclusive().ok(), ends);
            QCOMPARE(script.asked().value(1), u"KILL 77"_s);
        }
    }

    void nothingIsSentOnAnotherConnectionThanThatOfTheLock()
    {
        auto session = std::make_unique<ScriptedSession>();
        ScriptedSession &script = session->then({lockResponse(true)}).then({}).then({});
        PermittedSession link(std::move(session));
        QVERIFY(link.beginExclusive().ok() && link.execute(u"DO 1"_s).ok());
        script.reconnect();
        QVERIFY(!link.execute(u"DO 2"_s).ok());
        link.endExclusive();
        link.continueExclusive(std::nullopt);
        QVERIFY(!link.execute(u"DO 3"_s).ok());
        QCOMPARE(script.asked().last(), u"DO 1"_s);
    }

    void aMasterWaitsForAcknowledgementsBeforeItIsWritable()
    {
        for (const bool needsSemiSync : {true, false}) {
            ServerStage stage(Flavor::MySQL);
            stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.variables[u"read_only"_s] = u"ON"_s; });
            stage.options.guard = [needsSemiSync](const Instance &) -> Result<bool> { return needsSemiSync; };
            bool wasAlone = false;
            stage.fleet.observe(this, [&wasAlone](const MemoryServer &one) {
                wasAlone |= !one.isOn(u"read_only"_s) && !one.awaitsReplicas();
            });
            QVERIFY(stage.run(StepKind::SetWriteable, u"a"_s).status.ok());
            QCOMPARE(wasAlone, !needsSemiSync);
            QVERIFY(stage.heard(u"a"_s).first().contains(u"GET_LOCK('baton-change'"));
        }
    }

    void aCandidateThatIsWritableAlreadyGetsSemiSyncToo()
    {
        ServerStage stage(Flavor::MySQL);
        stage.options.guard = [](const Instance &) -> Result<bool> { return true; };
        QVERIFY(stage.run(StepKind::SetWriteable, u"a"_s).status.ok());
        QVERIFY(stage.waits(u"a"_s));
    }

    void noStepSwitchesSemiSyncOffOnAPromotedServer()
    {
        for (const auto applier : {MemoryServer::Thread::Stopped, MemoryServer::Thread::Running}) {
            ServerStage stage(Flavor::MySQL);
            stage.options.guard = [](const Instance &) -> Result<bool> { return true; };
            QVERIFY(stage.run(StepKind::SetWriteable, u"b"_s).status.ok());
            stage.fleet.with(u"b"_s, [applier](MemoryServer &b) { b.link.applier = applier, b.link.delay = 3600; });
            stage.fleet.write(u"a"_s, 2);
            QVERIFY(stage.run(StepKind::ResetReplication, u"b"_s).status.ok());
            QCOMPARE(stage.heard(u"b"_s).filter(u"_enabled = OFF"_s), QStringList());
        }
    }

    void aDumpThreadIsFoundByItsAddressOrByExclusion()
    {
        const auto replicaAt = [](const QString &host, const QString &address) {
            Server server = ServerBuilder(host, 2).server();
            server.observation.address = address;
            server.instance.replication.user = u"repl"_s;
            return std::make_shared<const Server>(server);
        };
        const auto killed = [](const ServerPtr &replica, const QList<ServerPtr> &others) {
            ServerStage stage(Flavor::MySQL);
            const auto end = [&](ServerJob &job) { return endDumpThreads(job, {u"b"_s, 3306}, replica, others); };
            const QString ofB = QString::number(stage.fleet.state(u"b"_s).link.dumpThread);
            return stage.jobs.with<Done>({u"a"_s, 3306}, 20s, end).ok()
                ? stage.heard(u"a"_s).filter(u"KILL"_s).join(u' ').replace(ofB, u"b"_s)
                : u"failed"_s;
        };
        const QString ofB = u"KILL b"_s;
        QCOMPARE(killed(replicaAt(u"b"_s, u"10.0.0.2"_s), {}), ofB);
        const ServerPtr c = replicaAt(u"c"_s, u"10.0.0.3"_s);
        QCOMPARE(killed(replicaAt(u"other"_s, u"10.9.9.9"_s), {c}), ofB);
        // The stream of a forgotten replica cannot be told from that of another program.
        QCOMPARE(killed(nullptr, {c}), QString());
    }
};

BATON_TEST(TstSemiSyncSettings)
#include "tst_semisyncsettings.moc"
