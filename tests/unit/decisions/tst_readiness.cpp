// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness/clusterstatement.h"
#include "model/readiness/readiness.h"
#include "model/topology/readonlyrights.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

/// All inputs of the judgement; at first everything is as it should be.
struct Day {
    FleetBuilder fleet;
    GateContext context;
    Policy policy;
    Rehearsal rehearsal;
    QList<Recovery> attempts;

    Day()
    {
        build(fleet);
        fleet.find(m).with([](Server &one) { one.observation = ServerBuilder(u"any"_s, 1).server().observation; });
        policy.recoverMasterFilters = {u"*"_s};
    }
    std::optional<Readiness> readiness() const
    {
        return readinessOf(fleet.cluster(), context, policy, at(60s), rehearsal, attempts);
    }
};

using Change = void (*)(Day &);

} // namespace

Q_DECLARE_METATYPE(Change)

class TstReadiness : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theEstimateGrowsWithTheDistance()
    {
        Day day;
        day.fleet.find(b).server().observation.roundTrip = 80ms;
        QCOMPARE(day.readiness()->expected, Duration(1200ms));
    }

    void whoWouldTakeOver()
    {
        Day day;
        day.fleet.find(b).rule(PromotionRule::Prefer);
        const auto told = day.readiness();
        QVERIFY(told && told->ready());
        QCOMPARE(told->successor, keyOf(b));
        QCOMPARE(told->expected, Duration(200ms));
        QVERIFY(told->worst > 10s);
        QVERIFY2(toText(*told).startsWith(u"main: b:3306 would take over from m:3306 in about 200 ms, at worst "_s),
                 qPrintable(toText(*told)));
    }

    void theStatementHasEveryBlockerAndTheRisk()
    {
        Day day;
        QCOMPARE(clusterStatement(day.readiness().value()).value(u"outcome"), u"may-lose"_s);
        day.context.globallyDisabled = true;
        day.policy.recoverMasterFilters.clear();
        const QJsonValue lines = clusterStatement(day.readiness().value()).value(u"lines");
        QCOMPARE(lines[1][u"text"], u"If m:3306 fails, Baton does not replace it."_s);
        QCOMPARE(lines[2][u"gate"], toString(Gate::GloballyDisabled));
        QCOMPARE(lines[3][u"gate"], toString(Gate::FilteredOut));
        QCOMPARE(lines[4][u"text"], u"semi-sync is off"_s);
    }

    void aLongerDowntimeIsNews()
    {
        Day day;
        std::optional<Downtime> &downtime = day.fleet.find(m).server().marks.downtime;
        downtime.emplace().end = Wall(1h);
        const Readiness before = day.readiness().value();
        downtime->end += 1h;
        QVERIFY(!saysTheSame(before, day.readiness().value()));
    }

    void theStatementFollowsAFailure()
    {
        Day day;
        const auto outcome = [&day] { return clusterStatement(day.readiness().value()).value(u"outcome"); };
        day.fleet.find(m).fails();
        QCOMPARE(outcome(), u"down"_s);
        day.context.globallyDisabled = true;
        QCOMPARE(outcome(), u"down-blocked"_s);
        day.attempts.emplaceBack().oldMaster = keyOf(m);
        QCOMPARE(outcome(), u"replacing"_s);
    }

    void aReplicaWithBinlogFiltersWouldNotTakeOver()
    {
        Day day;
        day.fleet.find(b).rule(PromotionRule::Prefer);
        day.fleet.find(b).server().observation.past.filtersBinlog = true;
        QVERIFY(day.readiness()->successor != keyOf(b));
    }

    void theWorstCaseOfALaggingCandidateIsUnknown()
    {
        Day day;
        for (const ServerPtr &replica : day.fleet.cluster().replicasOf(keyOf(m)))
            day.fleet.find(replica->key().host).with([](Server &one) { one.instance.lagSeconds = 30; });
        const QString text = toText(day.readiness().value_or(Readiness()));
        QVERIFY2(text.contains(u"the worst case is unknown") && !text.contains(u"at worst"), qPrintable(text));
    }

    void aSessionThatBlocksAReplicaIsNamed()
    {
        Day day;
        day.rehearsal.servers[keyOf(b)].lockHolders = u"session 7"_s;
        const Readiness told = day.readiness().value_or(Readiness());
        QVERIFY(told.ready());
        QCOMPARE(QStringList(told.warnings).filter(u"it is held by session 7"_s).size(), 1);
    }

    /// As after `forget` of a dead master: its replicas still name it.
    void aMasterThatNeverRespondedIsNotReplaced()
    {
        Day day;
        day.fleet.find(m).with([](Server &one) {
            one.everSeen = false;
            one.observation = {};
        });
        QVERIFY(!day.readiness()->ready());
        QVERIFY(toText(*day.readiness()).contains(u"m:3306 has never responded"_s));
    }

    void thatNobodyWritesNowIsSaidToo()
    {
        Day day;
        QVERIFY(!toText(*day.readiness()).contains(u"No server is writable"_s));
        day.fleet.find(m).with([](Server &one) { one.instance.readOnly = true; });
        QVERIFY(toText(*day.readiness()).endsWith(u"m:3306 is read-only; `baton set-writeable m:3306` ends that."_s));
    }

    /// Servers are probed at different moments: a few missing transactions must not change the named successor every second.
    void whoKeepsUpCountsAsEqual()
    {
        Day day;
        day.fleet.find(a).gtids(upTo(90), upTo(91));
        QCOMPARE(day.readiness()->successor, keyOf(a));
        day.fleet.find(a).with([](Server &one) { one.instance.lagSeconds = 600; });
        QCOMPARE(day.readiness()->successor, keyOf(b));
    }

    void whoStandsStillIsNotNamed()
    {
        Day day;
        day.fleet.find(m).mariaDb(u"0-1-700"_s);
        for (const QString &name : {a, b, c})
            day.fleet.find(name).mariaDb(u"0-1-690"_s, u"0-1-690"_s);
        day.fleet.find(a).mariaDb(u"0-1-20"_s, u"0-1-20"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        QCOMPARE(day.readiness()->successor, keyOf(b));
    }

    void whatWouldKeepBatonFromIt_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QStringList>("says");
        const auto row = [](const char *name, Change change, const QStringList &says) {
            QTest::newRow(name) << change << says;
        };
        row("a filter", [](Day &day) { day.policy.recoverMasterFilters.clear(); },
            {u"RecoverMasterClusterFilters does not name"_s});
        row("a downtime and the switch, both",
            [](Day &day) {
                day.fleet.find(m).downtimed();
                day.context.globallyDisabled = true;
            },
            {u"m:3306 is in downtime"_s, u"disabled globally"_s});
        row("an earlier recovery",
            [](Day &day) {
                day.context.blockingUid = u"1:a"_s;
                day.context.blockLeft = 30min;
            },
            {u"recovery 1:a blocks another one"_s});
        row("nobody who may",
            [](Day &day) {
                for (const QString &name : {a, b, c})
                    day.fleet.find(name).rule(PromotionRule::MustNot);
            },
            {u"no replica of m:3306 can take over"_s});
        row("nobody who could tell",
            [](Day &day) {
                for (const QString &name : {a, b, c})
                    day.fleet.find(name).downtimed();
            },
            {u"no replica could confirm whether m:3306 is down"_s});
        row("a fence",
            [](Day &day) {
                day.fleet.find(m).with([](Server &one) { one.marks.tags.insert(kFenceTag.toString(), {}); });
            },
            {u"the cluster is fenced"_s});
        row("a hook that cannot run", [](Day &day) { day.rehearsal.hooks << u"PreFailoverProcesses would fail"_s; },
            {u"PreFailoverProcesses would fail"_s});
        row("an account without the rights",
            [](Day &day) {
                day.rehearsal.servers[keyOf(a)].missingRights << u"GRANT READ_ONLY ADMIN ON *.* TO 'b'@'%'"_s;
            },
            {u"lacks privileges to promote a:3306"_s});
        row("a password that holds no longer",
            [](Day &day) {
                for (const QString &name : {a, b, c})
                    day.rehearsal.servers[keyOf(name)].refusal = u"access denied"_s;
            },
            {u"a:3306 refuses new connections: access denied"_s, u"b:3306 refuses"_s, u"c:3306 refuses"_s,
             u"no replica of m:3306 can take over"_s});
        row("a master that is dead, and the last attempt failed",
            [](Day &day) {
                day.fleet.find(m).fails();
                Recovery failed;
                failed.oldMaster = keyOf(m);
                failed.end = Wall(60s);
                failed.errors = QStringList{u"a hook said no"_s};
                Recovery former = failed;
                former.errors = QStringList{u"something else"_s};
                day.attempts = {failed, former};
            },
            {u"the last attempt failed at 1970-01-01 00:01:00 UTC: a hook said no"_s});
    }
    void whatWouldKeepBatonFromIt()
    {
        QFETCH(Change, change);
        QFETCH(QStringList, says);
        Day day;
        change(day);
        const auto told = day.readiness();
        QVERIFY(told && !told->ready());
        QCOMPARE(told->blockers.size(), says.size());
        for (qsizetype i = 0; i < says.size(); ++i)
            QVERIFY2(told->blockers.at(i).why.contains(says.at(i)), qPrintable(told->blockers.at(i).why));
    }

    void whoRefusesNewConnectionsIsPassedOver()
    {
        Day day;
        day.rehearsal.servers[keyOf(a)].refusal = u"access denied"_s;
        const auto told = day.readiness();
        QVERIFY(told->ready());
        QCOMPARE(told->successor, keyOf(b));
        QVERIFY2(toText(*told).contains(u"; a:3306 refuses new connections: access denied"_s),
                 qPrintable(toText(*told)));
    }

    void replicasMustBeAbleToLogInToTheNewMaster()
    {
        Day day;
        day.fleet.find(b).with([](Server &one) { one.instance.replication.user = u"repl"_s; });
        const Cluster cluster = day.fleet.cluster();
        QCOMPARE(accountsNeededAt(cluster, *cluster.find(keyOf(a))), QStringList{u"repl"_s});
        QVERIFY2(accountsNeededAt(cluster, *cluster.find(keyOf(b))).isEmpty(), "it will not log in to itself");
        day.rehearsal.servers[keyOf(a)].missingAccounts << u"repl"_s;
        const auto told = day.readiness();
        QVERIFY(told->ready() && told->warnings.first().contains(u"it has no account 'repl'"));
    }

    void whoCouldWriteToAReplacedMasterIsNamed()
    {
        Day day;
        day.rehearsal.servers[keyOf(m)].ignoringReadOnly << u"'app'@'%'"_s;
        const auto told = day.readiness();
        QVERIFY(told->ready() && told->warnings.first().contains(u"REVOKE SUPER ON *.* FROM 'app'@'%'"_s));
    }

    void theAccountOfASessionIsTheOneWithTheMostExactHost()
    {
        const QList<AccountRights> accounts{{u"app"_s, u"%"_s, true},
                                            {u"app"_s, u"10.0.%"_s, false},
                                            {u"app"_s, u"10.0.0.3"_s, true},
                                            {u"x_y"_s, u"192.168.0.0/255.255.0.0"_s, true}};
        const auto hostFor = [&accounts](const QString &user, const QString &host) {
            const AccountRights *account = accountOf({user, host}, accounts);
            return account ? account->host : QString();
        };
        QCOMPARE(hostFor(u"app"_s, u"10.0.0.3:4711"_s), u"10.0.0.3"_s);
        QCOMPARE(hostFor(u"app"_s, u"10.0.0.4:4711"_s), u"10.0.%"_s);
        QCOMPARE(hostFor(u"app"_s, u"localhost"_s), u"%"_s);
        QCOMPARE(hostFor(u"x_y"_s, u"192.168.0.1:1"_s), u"192.168.0.0/255.255.0.0"_s);
        QCOMPARE(hostFor(u"dba"_s, u"localhost"_s), QString());
    }

    /// Earlier attempts do not matter: the master was replaced, or is back.
    void aLivingMasterHasNoFailedAttempt()
    {
        Day day;
        Recovery failed;
        failed.oldMaster = keyOf(m);
        failed.end = Wall(60s);
        day.attempts = {failed};
        QVERIFY(day.readiness()->ready());
    }

    void withSemiSyncTheLastWritesAreOnAReplica()
    {
        Day day;
        QVERIFY(day.readiness()->mayLose);
        day.fleet.find(m).with([](Server &one) {
            SemiSync &semiSync = one.instance.semiSync;
            semiSync.masterEnabled = semiSync.masterStatus = true;
            semiSync.waitForReplicaCount = semiSync.clients = 1;
        });
        SemiSync &semiSync = day.fleet.find(m).server().instance.semiSync;
        QVERIFY(toText(*day.readiness()).contains(u"timeout is less than an hour"));
        semiSync.masterTimeoutMs = 3'600'000;
        QVERIFY(toText(*day.readiness()).contains(u"AFTER_SYNC"));
        semiSync.waitsAfterSync = true;
        QVERIFY(toText(*day.readiness()).contains(u"replica is not reachable"));
        QCOMPARE(day.readiness()->silentWait, 8s);
        day.fleet.find(a).server().instance.semiSync.replicaEnabled = true;
        QVERIFY(!day.readiness()->mayLose);
        QCOMPARE(day.readiness()->silentWait, 0s);
        day.fleet.find(b).fails().server().instance.semiSync.replicaEnabled = true;
        QVERIFY(day.readiness()->mayLose);
    }

    void secondsThatPassAreNoNews()
    {
        Day day;
        day.context.blockingUid = u"1:a"_s;
        day.context.blockLeft = 30min;
        const Readiness before = *day.readiness();
        day.context.blockLeft = 29min;
        QVERIFY(saysTheSame(before, *day.readiness()));
        day.context.blockingUid.clear();
        QVERIFY(!saysTheSame(before, *day.readiness()));
    }

    void whatIsLeftOfAReplacedOneIsNoCluster()
    {
        Day day;
        day.fleet.find(m).with([](Server &one) {
            one.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
        });
        QVERIFY(!day.readiness());
    }

    void noLossAllowedAndTheLastWritesAreOnWhoIsAway()
    {
        Day day;
        day.policy.mostLostTransactions = 0;
        day.fleet.find(m).with([](Server &one) { one.instance.semiSync.masterEnabled = true; });
        QVERIFY(day.readiness()->ready());
        day.fleet.find(c).fails().with([](Server &one) { one.instance.semiSync.replicaEnabled = true; });
        QVERIFY(!day.readiness()->ready());
    }

    void aGroupElectsItsOwn()
    {
        Day day;
        day.fleet.find(m).with([](Server &one) {
            one.instance.group.name = u"g"_s;
            one.instance.group.memberState = u"ONLINE"_s;
        });
        QVERIFY(!day.readiness());
    }
};

BATON_TEST(TstReadiness)
#include "tst_readiness.moc"
