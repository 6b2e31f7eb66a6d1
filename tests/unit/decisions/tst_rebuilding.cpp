// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/serverrecord.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/topology/skippedtransactions.h"
#include "tests/unit/decisions/replacedmaster.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// `m` was replaced by `a`, which `b` and `c` follow, and is back with three transactions that no other server has.
class TstRebuilding : public QObject
{
    Q_OBJECT

    static FleetSnapshot fleet(const Untidy &change, const Untidy &changeNow)
    {
        const auto runs = [](const QString &version) {
            return [version](Server &s) { s.instance.version = ServerVersion::parse(version, u"Community"_s); };
        };
        FleetBuilder former;
        former.master(m).gtids(upTo(103)).with(runs(u"9.7.1"_s)).with([](Server &s) { s.instance.readOnly = true; });
        FleetBuilder now;
        addSuccessor(now).with(runs(u"9.7.0"_s));
        for (const QString &name : {b, c})
            now.replica(name).gtids(upTo(100), upTo(100)).with(runs(u"9.7.0"_s));
        change(former);
        changeNow(now);
        return snapshotOf(former, now);
    }
    static void none(FleetBuilder &) {}
    static Untidy with(const QString &name, const std::function<void(Server &)> &change)
    {
        return [name, change](FleetBuilder &servers) { servers.find(name).with(change); };
    }
    static Result<Plan> planned(const Untidy &change, const Untidy &changeNow = none, const QString &donor = {},
                                const Policy &policy = {})
    {
        return planChange(fleet(change, changeNow),
                          {kRebuildCommand.toString(), keyOf(m), donor.isEmpty() ? InstanceKey{} : keyOf(donor)},
                          policy);
    }
    static QString donorOf(const Result<Plan> &plan)
    {
        return plan.ok() ? plan->stages.first().steps.first().other.host : QString(plan.error().message);
    }
    /// A MariaDB's gtid_slave_pos and gtid_binlog_state. The last entry of the two is its position.
    static Untidy mariaDb(const QString &name, const QString &applied, const QString &logged,
                          const QString &logStart = {})
    {
        return [=](FleetBuilder &servers) {
            servers.find(name).mariaDb(logged.isEmpty() ? applied : logged.section(u',', -1)).with([&](Server &s) {
                s.instance.gtidReplicaPos = applied;
                s.instance.gtidBinlogState = logged;
                s.instance.gtidLogStart = logStart;
            });
        };
    }

private Q_SLOTS:
    void whatBatonMayDoByItself_data()
    {
        QTest::addColumn<Untidy>("former");
        QTest::addColumn<Untidy>("now");
        QTest::addColumn<bool>("rejoins");
        QTest::addColumn<bool>("rebuilds");
        const auto row = [](const char *name, const Untidy &former, const Untidy &now, bool rejoins, bool rebuilds) {
            QTest::newRow(name) << former << now << rejoins << rebuilds;
        };
        const auto has = [](const QString &gtids) {
            return with(m, [gtids](Server &s) { s.instance.gtidExecuted = gtids; });
        };
        row("errant transactions", none, none, false, true);
        row("nothing of its own", has(upTo(100)), none, true, false);
        row("no GTIDs",
            with(m,
                 [](Server &s) {
                     s.instance.gtidMode = u"OFF"_s;
                     s.instance.gtidExecuted.clear();
                 }),
            none, false, false);
        row("it was wiped", has({}), none, false, true);
        row("purged logs", has(upTo(90)), with(a, [](Server &s) { s.instance.gtidPurged = upTo(95); }), false, true);
        const Untidy seeded = mariaDb(a, u"0-1-28"_s, {});
        const Untidy written = mariaDb(a, u"0-1-28"_s, u"0-7-30"_s);
        row("both were seeded from a dump", mariaDb(m, u"0-1-28"_s, {}), seeded, true, false);
        row("it wrote what was dumped", mariaDb(m, {}, u"0-1-28"_s), seeded, true, false);
        row("the successor has written since", mariaDb(m, {}, u"0-1-28"_s), written, true, false);
        row("it wrote after the dump", mariaDb(m, {}, u"0-1-29"_s), written, false, true);
        row("it was seeded and wrote", mariaDb(m, u"0-1-28"_s, u"0-2-29"_s), seeded, false, true);
        row("it was seeded from a later dump", mariaDb(m, u"0-1-29"_s, {}), seeded, false, true);
        row("it was seeded from an earlier dump", mariaDb(m, u"0-1-20"_s, {}), seeded, false, true);
        row("a dump does not name earlier writers", mariaDb(m, {}, u"0-5-9,0-1-28"_s), written, false, false);
        row("the successor has no position", mariaDb(m, {}, u"0-1-28"_s), mariaDb(a, {}, {}), false, false);
        row("purged logs on MariaDB", mariaDb(m, {}, u"0-1-20"_s), mariaDb(a, u"0-1-28"_s, u"0-1-28"_s, u"0-1-25"_s),
            false, true);
    }
    void whatBatonMayDoByItself()
    {
        QFETCH(Untidy, former);
        QFETCH(Untidy, now);
        Policy policy;
        policy.hasHooksToRebuild = true;
        const auto isPlanned = [&](QStringView command, Orderer orderer) {
            return planChange(fleet(former, now),
                              {.command = command.toString(), .server = keyOf(m), .orderer = orderer}, policy)
                .ok();
        };
        QTEST(isPlanned(kRejoinCommand, Orderer::RejoinOldMaster), "rejoins");
        QTEST(isPlanned(kRebuildCommand, Orderer::RejoinOldMaster), "rebuilds");
        QVERIFY(isPlanned(kRebuildCommand, Orderer::Person));
    }

    void itIsCopiedFromAReplicaOfItsSuccessorAndFollowsThatOne()
    {
        const Result<Plan> plan = planned(none);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan),
                 (QStringList{u"Copy the data!: clone m -> b"_s, u"Verify the copy: await-copy m -> a, delete-tag m"_s,
                              u"Attach as a replica: attach m -> a"_s, u"End its downtime: end-downtime m"_s}));
        QCOMPARE(plan->summary, u"Rebuild m:3306 from b:3306, and let it replicate from a:3306."_s);
        QCOMPARE(plan->warnings,
                 (QStringList{u"the rebuild deletes 3 transactions that only m:3306 has: %1:101-103"_s.arg(u)}));
        QCOMPARE(plan->knownLoss, 3);
        QVERIFY(!changedBy(*plan).contains(keyOf(a)));
        QVERIFY(!changedBy(*plan).contains(keyOf(b)));
    }

    /// The clone deletes its account.
    void aBrokenReplicaIsNotAskedForTheReplicationAccount()
    {
        FleetBuilder servers;
        servers.master(m).gtids(upTo(100));
        servers.replica(a).gtids(upTo(100), upTo(100)).with([](Server &s) { s.instance.gtidErrant = u"x:1"_s; });
        Policy byHooks;
        byHooks.hasHooksToRebuild = true;
        const Result<Plan> plan = planChange(snapshotOf(servers), {kRebuildCommand.toString(), keyOf(a)}, byHooks);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        const Step &attach = plan->stages.at(plan->stages.size() - 2).steps.first();
        QVERIFY(attach.kind == StepKind::Attach);
        QCOMPARE(attach.by.host, m);
    }

    void aServerWithHalfACopyIsNotReattached()
    {
        const Untidy halfCopied = with(m, [](Server &s) {
            s.instance.replication.master = {u"//"_s + a, 3306};
            s.marks.tags.insert(kSkippedTag.toString(), kUnfinishedRebuild.toString());
        });
        refuses(planChange(fleet(halfCopied, none), {u"reattach-replica-master-host"_s, keyOf(m)}, Policy()),
                u"its rebuild has not finished. Repeat it: `baton rebuild m:3306`"_s);
    }

    void aCopyGetsTheTagOfItsDonorWithItsValue()
    {
        const Untidy tagged = with(b, [](Server &s) { s.marks.tags.insert(u"baton-skipped"_s, u"empty-tables"_s); });
        const Result<Plan> plan = planned(none, tagged, b);
        QVERIFY(plan.ok());
        QStringList tags;
        for (const Stage &stage : plan->stages) {
            for (const Step &step : stage.steps) {
                if (step.kind == StepKind::PutTag)
                    tags << step.text;
            }
        }
        QCOMPARE(tags, QStringList{u"baton-skipped=empty-tables"_s});
    }

    void noCloneBeginsFromADonorWhoseCommitsWaitForIt()
    {
        const auto waits = [](std::optional<DurabilityPolicy> policy, int clients) {
            return with(a, [=](Server &s) {
                SemiSync &semiSync = s.instance.semiSync;
                semiSync.masterEnabled = semiSync.masterStatus = true;
                semiSync.waitForReplicaCount = 1;
                semiSync.clients = clients;
                if (policy)
                    s.marks.record = SharedRecord({DurabilityRecord{*policy}});
            });
        };
        const Untidy strict = waits(DurabilityPolicy::Strict, 0);
        QVERIFY(donorOf(planned(none, strict, a)).contains(u"Set Durability to lossless and reload, rebuild m:3306"));
        QCOMPARE(donorOf(planned(none, strict, b)), b);
        QCOMPARE(donorOf(planned(none, waits(DurabilityPolicy::Strict, 1), a)), a);
        QCOMPARE(donorOf(planned(none, waits(DurabilityPolicy::Lossless, 0), a)), a);
        QVERIFY(planned(none, waits({}, 0), a)->warnings.last().contains(u"until its semi-sync timeout"));
        Policy byHooks;
        byHooks.hasHooksToRebuild = true;
        QVERIFY(planned(none, strict, a, byHooks)->warnings.last().contains(u"Set Durability to lossless"));
    }

    /// The binary logs from which it could go on may have been purged everywhere.
    void oneThatHasNothingMoreIsCopiedAllTheSame()
    {
        const Result<Plan> plan = planned([](FleetBuilder &former) { former.find(m).gtids(upTo(100)); });
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->knownLoss, 0);
        QCOMPARE(plan->warnings,
                 QStringList{u"m:3306 has no transaction that a:3306 lacks. Unless its rows differ, or the binary "
                             "logs that it needs are gone, a rejoin is enough: `baton rejoin m:3306 --to a:3306`"_s});
    }

    void whereThereAreHooksTheyDoIt()
    {
        Policy policy;
        policy.hasHooksToRebuild = true;
        const auto old = [](Server &s) { s.instance.version = ServerVersion::parse(u"5.7.44"_s, u"Community"_s); };
        const Result<Plan> plan = planned(with(m, old), with(a, old), {}, policy);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan).first(), u"Copy the data!: run-hooks RebuildOldMasterProcesses m -> b"_s);
        QCOMPARE(plan->stages.first().steps.first().text, u"%1:101-103"_s.arg(u));
        QCOMPARE(plan->stages.first().steps.first().budget, kCopyBudget);
    }

    void whoGivesTheCopy_data()
    {
        QTest::addColumn<Untidy>("now");
        QTest::addColumn<QString>("named");
        QTest::addColumn<QString>("donor");
        const auto row = [](const char *name, const Untidy &now, const QString &named, const QString &donor) {
            QTest::newRow(name) << now << named << donor;
        };
        row("the one that is named", none, c, c);
        row("the master, if that is named", none, a, a);
        row("one that does not lag", with(b, [](Server &s) { s.instance.lagSeconds = 60; }), {}, c);
        row("one that is not in downtime", with(b, [](Server &s) { s.marks.downtime = Downtime{}; }), {}, c);
        row("one without errant transactions", with(b, [](Server &s) { s.instance.gtidErrant = u"x:1"_s; }), {}, c);
        row(
            "one that replicates",
            [](FleetBuilder &now) { now.find(b).threads(ThreadState::Running, ThreadState::Stopped); }, {}, c);
        row("one that is not delayed", with(b, [](Server &s) { s.instance.replication.sqlDelay = 3600; }), {}, c);
        row("one that has all of the data", with(b, [](Server &s) { s.instance.replication.hasFilters = true; }), {},
            c);
        row("a near one", with(b, [](Server &s) { s.instance.dataCenter = u"far"_s; }), {}, c);
        row(
            "the master, if nobody else can",
            [](FleetBuilder &now) {
                now.find(b).fails();
                now.find(c).with(
                    [](Server &s) { s.instance.version = ServerVersion::parse(u"9.6.0"_s, u"Community"_s); });
            },
            {}, a);
    }
    void whoGivesTheCopy()
    {
        QFETCH(Untidy, now);
        QFETCH(QString, named);
        QFETCH(QString, donor);
        QCOMPARE(donorOf(planned(none, now, named)), donor);
    }

    void refused_data()
    {
        QTest::addColumn<Untidy>("change");
        QTest::addColumn<QString>("donor");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *name, const Untidy &change, const QString &donor, const QString &says) {
            QTest::newRow(name) << change << donor << says;
        };
        row("it accepts writes", with(m, [](Server &s) { s.instance.readOnly = false; }), {},
            u"m:3306 accepts writes"_s);
        row("it replicates", with(m, [](Server &s) { s.instance.replication.master = keyOf(a); }), {},
            u"m:3306 replicates from a:3306"_s);
        row(
            "it has replicas", [](FleetBuilder &former) { former.replica(u"d"_s); }, {},
            u"m:3306 has replicas, d:3306 among them"_s);
        row(
            "it is away", [](FleetBuilder &former) { former.find(m).fails(); }, {}, u"m:3306 does not respond"_s);
        row("a member of a group",
            with(m,
                 [](Server &s) {
                     s.instance.group.name = u"g"_s;
                     s.instance.group.memberState = u"ONLINE"_s;
                 }),
            {}, u"which copies its members itself"_s);
        row("itself", none, m, u"m:3306"_s);
        row("a stranger", none, u"nobody"_s, u"nobody:3306"_s);
    }
    void refused()
    {
        QFETCH(Untidy, change);
        QFETCH(QString, donor);
        QFETCH(QString, says);
        refuses(planned(change, none, donor), says);
    }

    void whoseVersionsGoTogether_data()
    {
        QTest::addColumn<QString>("server");
        QTest::addColumn<QString>("donor");
        QTest::addColumn<QString>("says");
        const auto row = [](const QString &server, const QString &donor, const QString &says = {}) {
            QTest::newRow(qPrintable(donor + u" to "_s + server)) << server << donor << says;
        };
        row(u"9.7.4"_s, u"9.7.0"_s);
        row(u"8.0.37"_s, u"8.0.42"_s);
        row(u"8.0.17"_s, u"8.0.17"_s);
        row(u"8.0.36"_s, u"8.0.37"_s, u"before 8.0.37 the same release"_s);
        row(u"8.4.0"_s, u"8.0.42"_s, u"a copy needs the same series"_s);
        row(u"8.0.16"_s, u"8.0.16"_s, u"Set RebuildOldMasterProcesses"_s);
        row(u"10.11.6-MariaDB"_s, u"10.11.6-MariaDB"_s, u"Set RebuildOldMasterProcesses"_s);
    }
    void whoseVersionsGoTogether()
    {
        QFETCH(QString, server);
        QFETCH(QString, donor);
        QFETCH(QString, says);
        const auto runs = [](const QString &name, const QString &version) {
            Instance instance;
            instance.key = keyOf(name);
            instance.gtidMode = u"ON"_s;
            instance.version = ServerVersion::parse(version, u"Community"_s);
            return instance;
        };
        const Status may = canClone(runs(m, server), runs(a, donor));
        QCOMPARE(may.ok(), says.isEmpty());
        QVERIFY2(may.ok() || may.error().message.contains(says),
                 qPrintable(may.ok() ? QString() : QString(may.error().message)));
    }

    void nobodyIsCopiedToFollowADeadMaster()
    {
        refuses(planned(none, [](FleetBuilder &now) { now.find(a).fails(); }), u"a:3306 does not respond"_s);
    }

    /// Its configuration may say so, and then what it applies would wait for replicas that it no longer has.
    void afterItsRestartItIsNoSemiSyncMaster()
    {
        const Result<Plan> plan = planned(with(m, [](Server &s) { s.instance.semiSync.available = true; }));
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QVERIFY(stagesOf(*plan).contains(u"Disable semi-sync as master: change-semi-sync m -> a"_s));
    }

    void whoWasNeverReplacedNeedsADonor()
    {
        FleetBuilder alone;
        alone.master(m).gtids(upTo(100)).with([](Server &s) { s.instance.readOnly = true; });
        refuses(planChange(snapshotOf(alone), {kRebuildCommand.toString(), keyOf(m)}, Policy()),
                u"no server is known to have taken over from m:3306; name the server to be copied"_s);
    }
};

BATON_TEST(TstRebuilding)
#include "tst_rebuilding.moc"
