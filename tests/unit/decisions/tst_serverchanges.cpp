// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

const QString kErrant = upTo(2, ServerBuilder::uuid(3));

/// `m` lives, over `a` and `b`.
void live(FleetBuilder &fleet)
{
    fleet.master(m).gtids(upTo(100)).with([](Server &s) {
        s.instance.binlog = {u"binlog.000007"_s, 500};
        s.instance.gtidMode = u"ON"_s;
    });
    for (const QString &name : {a, b})
        fleet.replica(name).gtids(upTo(100), upTo(100)).with([](Server &s) {
            s.instance.gtidMode = u"ON"_s;
            s.instance.replication.executed = {u"binlog.000007"_s, 400};
        });
}

Result<Plan> planned(const Untidy &make, const QString &command, const QString &of, const QString &value)
{
    FleetBuilder fleet;
    live(fleet);
    make(fleet);
    ChangeOrder order{command, keyOf(of)};
    order.value = value;
    return planChange(snapshotOf(fleet), order, Policy());
}

Untidy with(const QString &name, const std::function<void(Server &)> &change)
{
    return [name, change](FleetBuilder &fleet) { fleet.find(name).with(change); };
}

void stopByError(Server &s)
{
    s.instance.replication.sqlThread = ThreadState::Stopped;
    s.instance.replication.lastSqlErrno = 1062;
}

void fenced(Server &server)
{
    server.marks.tags.insert(kFenceTag.toString(), u"jane"_s);
    server.instance.readOnly = true;
}

} // namespace

class TstServerChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void steps_data()
    {
        QTest::addColumn<Untidy>("make");
        QTest::addColumn<QString>("of");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("steps");
        const auto row = [](
                             const char *command, const QString &of, const QString &steps, const QString &value = {},
                             const Untidy &make = [](FleetBuilder &) {}) {
            QTest::newRow(command) << make << of << value << steps;
        };
        row("start-replica", a, u"start-replication a"_s);
        row("stop-replica", a, u"stop-replication a"_s);
        row("stop-replica-nice", a, u"stop-receiver a, drain a, stop-replication a"_s);
        row("restart-replica", a, u"stop-replication a, start-replication a"_s);
        row("reset-replica", a, u"stop-receiver a, drain a, reset-replication a"_s);
        row("skip-query", a, u"put-tag a, skip-transaction a, start-replication a"_s, {}, with(a, stopByError));
        row("disable-gtid", a,
            u"stop-receiver a, drain a, stop-replication a, change-gtid-use a, start-replication a"_s);
        row("delay-replication", a, u"stop-replication a, set-delay a, start-replication a"_s, u"600"_s);
        row("gtid-errant-reset-master", a, u"stop-replication a, erase-errant a, start-replication a"_s, {},
            with(a, [](Server &s) { s.instance.gtidErrant = kErrant; }));
        row("gtid-errant-inject-empty", a, u"inject-empty m"_s, {},
            with(a, [](Server &s) { s.instance.gtidErrant = kErrant; }));
        row("flush-binary-logs", m, u"flush-logs m"_s);
        row("purge-binary-logs", m, u"purge-logs m"_s, u"latest"_s);
        row("set-read-only", m, u"set-read-only m"_s);
        row("set-writeable", a, u"set-writeable a"_s);
        row("disable-semi-sync-replica", a, u"change-semi-sync a"_s, {},
            with(a, [](Server &s) { s.instance.semiSync.available = true; }));
        row("kill-query", m, u"end-statement m"_s, u"12"_s);
        row("kill-session", m, u"end-session m"_s, u"12"_s);
        row("fence", m, u"put-tag m, end-writing m"_s);
        row("unfence", m, u"delete-tag m, set-writeable m"_s, {}, with(m, fenced));
    }
    void steps()
    {
        QFETCH(Untidy, make);
        QFETCH(QString, of);
        QFETCH(QString, value);
        QFETCH(QString, steps);
        const Result<Plan> plan = planned(make, QString::fromLatin1(QTest::currentDataTag()), of, value);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QStringList done;
        for (const QString &stage : stagesOf(*plan))
            done << stage.section(u": "_s, 1);
        QCOMPARE(done.join(u", "_s), steps);
        QVERIFY2(plan->summary.contains(keyOf(of).toString()) && !plan->summary.contains(u'%'),
                 qPrintable(plan->summary));
        QVERIFY(plan->moves.isEmpty());
        const Result<Plan> stored = planFromJson(toJson(*plan));
        QVERIFY(stored.ok());
        QCOMPARE(stored->order, plan->order);
        QCOMPARE(stored->hash(), plan->hash());
    }

    void refuses_data()
    {
        QTest::addColumn<Untidy>("make");
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("of");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("says");
        const Untidy nothing = [](FleetBuilder &) {};
        const auto row = [&](const QString &command, const QString &of, const QString &says, const Untidy &make,
                             const QString &value = {}) {
            QTest::addRow("%s: %s", qPrintable(command), qPrintable(says)) << make << command << of << value << says;
        };
        row(u"stop-replica"_s, m, u"m:3306 is not a replica"_s, nothing);
        row(u"skip-query"_s, a, u"there is nothing to skip"_s, nothing);
        row(u"stop-replica-nice"_s, a, u"delayed by 60 s on purpose"_s, [](FleetBuilder &fleet) {
            fleet.find(a).gtids(upTo(50), upTo(100)).with([](Server &s) { s.instance.replication.sqlDelay = 60; });
        });
        row(u"delay-replication"_s, a, u"needs a delay"_s, nothing);
        row(u"kill-query"_s, m, u"needs the number of a session"_s, nothing, u"x"_s);
        row(u"gtid-errant-reset-master"_s, a, u"gtid-errant-reset-master will not operate on a:3306"_s, nothing);
        row(u"gtid-errant-reset-master"_s, m, u"gtid-errant-reset-master will not operate on m:3306: it has replicas"_s,
            with(m, [](Server &s) { s.instance.gtidErrant = kErrant; }));
        row(u"purge-binary-logs"_s, m,
            u"a replica may need what is before binlog.000007: b:3306 has applied it up to binlog.000006:4"_s,
            with(b,
                 [](Server &s) {
                     s.instance.replication.executed = {u"binlog.000006"_s, 4};
                 }),
            u"latest"_s);
        row(u"purge-binary-logs"_s, m, u"a replica may need what is before binlog.000007"_s,
            with(b,
                 [](Server &s) {
                     s.instance.replication.executed = {u"binlog.000006"_s, 4};
                 }),
            u"7d"_s);
        row(u"purge-binary-logs"_s, m, u"an age of binary logs is 1h or more"_s, nothing, u"59m"_s);
        for (const char *file : {"nope", "binlog.000008"})
            row(u"purge-binary-logs"_s, m,
                u"m:3306 has no binary log %1; its newest is binlog.000007"_s.arg(QLatin1String(file)), nothing,
                QString::fromLatin1(file));
        row(u"flush-binary-logs"_s, m, u"m:3306 writes to binlog.000007 now"_s, nothing, u"binlog.000003"_s);
        row(u"enable-semi-sync-master"_s, m, u"has no semi-sync"_s, nothing);
        row(u"set-writeable"_s, a, u"a:3306 was replaced in a recovery, and two masters would accept writes"_s,
            with(a, [](Server &s) {
                s.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
            }));
        row(u"stop-replica-nice"_s, a, u"a:3306 cannot apply what it has received: "_s,
            [](FleetBuilder &fleet) { fleet.find(a).gtids(upTo(50), upTo(100)).with(stopByError); });
        row(u"start-replica"_s, a, u"do not start a thread there"_s, [](FleetBuilder &fleet) {
            fleet.find(m).fails();
            fleet.find(a).mariaDb(u"0-1-50"_s, u"0-1-100"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        });
        row(u"start-replica"_s, a,
            u"its master is unreachable and cannot send it again; START SLAVE SQL_THREAD there applies it"_s,
            [](FleetBuilder &fleet) {
                fleet.find(m).fails();
                fleet.find(a).mariaDb(u"0-1-50"_s, u"0-1-100"_s).with([](Server &s) {
                    s.instance.replication.sqlThread = ThreadState::Stopped;
                });
            });
        const Untidy cannotGetItAgain = [](FleetBuilder &fleet) {
            fleet.find(m).fails();
            fleet.find(a).gtids(upTo(50), upTo(100)).with(stopByError);
        };
        for (const QString &command : {u"skip-query"_s, u"delay-replication"_s})
            row(command, a, u"has received what it has not applied, and its master is unreachable"_s, cannotGetItAgain,
                u"0"_s);
        row(u"flush-binary-logs"_s, m, u"name that one or a later one"_s, nothing, u"mysql-bin.000012"_s);
        row(u"force-master-failover"_s, a, u"a:3306 is not the master of its cluster; to replace m:3306"_s, nothing);
        row(u"set-read-only"_s, m, u"does not respond"_s, [](FleetBuilder &fleet) { fleet.find(m).fails(); });
    }
    void refuses()
    {
        QFETCH(Untidy, make);
        QFETCH(QString, command);
        QFETCH(QString, of);
        QFETCH(QString, value);
        QFETCH(QString, says);
        scenario::refuses(planned(make, command, of, value), says);
    }

    void skippingTagsTheServersBelowButNotACoMaster()
    {
        const Untidy chain = [](FleetBuilder &fleet) {
            fleet.find(a).with(stopByError);
            fleet.find(m).below(a);
            fleet.replica(u"c"_s, a);
            fleet.replica(u"d"_s, u"c"_s);
        };
        const Result<Plan> plan = planned(chain, u"skip-query"_s, a, {});
        QVERIFY(plan.ok());
        QStringList tagged;
        for (const Step &step : plan->stages.first().steps)
            tagged << step.target.host;
        QCOMPARE(tagged, (QStringList{a, u"c"_s, u"d"_s}));
    }

    void skippingLosesAnUnknownAmount()
    {
        const Untidy broken = [](FleetBuilder &fleet) { fleet.find(a).with(stopByError); };
        const Result<Plan> plan = planned(broken, u"skip-query"_s, a, {});
        QVERIFY(plan.ok());
        QVERIFY(plan->unknownLoss.value_or(QString()).contains(u"skipped transaction"));
    }

    void theLastStepSaysWhatWasAskedFor_data()
    {
        QTest::addColumn<Untidy>("make");
        QTest::addColumn<QString>("of");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("text");
        const Untidy tidy = [](FleetBuilder &) {};
        const auto available = [](Server &s) { s.instance.semiSync.available = true; };
        QTest::newRow("start-replica") << tidy << a << QString() << kUntilItApplies;
        QTest::newRow("disable-gtid") << tidy << a << QString() << u"off"_s;
        QTest::newRow("kill-query") << tidy << m << u"12"_s << u"12"_s;
        QTest::newRow("kill-session") << tidy << m << u"12"_s << u"12"_s;
        QTest::newRow("flush-binary-logs") << tidy << m << u"binlog.000009"_s << u"binlog.000009"_s;
        QTest::newRow("purge-binary-logs") << tidy << m << u"binlog.000005"_s << u"binlog.000005"_s;
        QTest::newRow("purge-binary-logs by age") << tidy << m << u"7d"_s << u"7d"_s;
        QTest::newRow("enable-semi-sync-master") << with(m, available) << m << QString() << u"master on"_s;
        QTest::newRow("disable-semi-sync-replica") << with(a, available) << a << QString() << u"replica off"_s;
        QTest::newRow("gtid-errant-reset-master")
            << with(a, [](Server &s) { s.instance.gtidErrant = kErrant; }) << a << QString() << kErrant;
    }
    void theLastStepSaysWhatWasAskedFor()
    {
        QFETCH(Untidy, make);
        QFETCH(QString, of);
        QFETCH(QString, value);
        const QString command = QString::fromLatin1(QTest::currentDataTag()).section(u' ', 0, 0);
        const Result<Plan> plan = planned(make, command, of, value);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QString last;
        for (const Stage &stage : plan->stages) {
            for (const Step &step : stage.steps)
                last = step.text.isEmpty() ? last : step.text;
        }
        QTEST(last, "text");
    }

    void whatSomebodyHadStoppedIsNotStarted()
    {
        const auto stopped = [](FleetBuilder &fleet) {
            fleet.find(a).threads(ThreadState::Stopped, ThreadState::Stopped);
        };
        const Result<Plan> plan = planned(stopped, u"delay-replication"_s, a, u"600"_s);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan).last(), u"Change its replication settings: set-delay a"_s);
    }

    void whoIsNeededToAcknowledgeIsNotStoppedWithoutAWarning()
    {
        const auto warnings = [](int clients) {
            const auto acknowledges = [clients](FleetBuilder &fleet) {
                fleet.find(m).with([clients](Server &s) {
                    s.instance.semiSync.masterEnabled = true;
                    s.instance.semiSync.clients = clients;
                });
                fleet.find(a).with([](Server &s) { s.instance.semiSync.replicaEnabled = true; });
            };
            return planned(acknowledges, u"stop-replica"_s, a, {}).valueOr({}).warnings;
        };
        QCOMPARE(
            warnings(1),
            QStringList{
                u"commits on m:3306 will wait, because too few semi-sync replicas are left (needed: 1, left: 0)"_s});
        QCOMPARE(warnings(2), QStringList());
    }

    /// `a` was the master before `m`.
    void aFormerMasterTakesNoWritesBesideItsSuccessor_data()
    {
        QTest::addColumn<Untidy>("make");
        QTest::addColumn<bool>("refused");
        QTest::newRow("beside it") << Untidy([](FleetBuilder &) {}) << true;
        QTest::newRow("in its place") << with(m, [](Server &s) { s.instance.readOnly = true; }) << false;
        QTest::newRow("as a cluster of its own") << with(a, [](Server &s) { s.instance.replication = {}; }) << false;
        QTest::newRow("as one of two masters")
            << with(m, [](Server &s) { s.instance.replication.master = keyOf(a); }) << false;
    }
    void aFormerMasterTakesNoWritesBesideItsSuccessor()
    {
        QFETCH(Untidy, make);
        QFETCH(bool, refused);
        FleetBuilder fleet;
        live(fleet);
        make(fleet);
        FleetSnapshot snapshot = snapshotOf(fleet);
        Cluster cluster = fleet.cluster();
        cluster.formerNames = {keyOf(a).toString()};
        snapshot.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
        const Result<Plan> plan = planChange(snapshot, {u"set-writeable"_s, keyOf(a)}, Policy());
        if (refused)
            scenario::refuses(plan, u"switch over to it: `baton graceful-master-takeover-auto m:3306 --to a:3306`"_s);
        QCOMPARE(plan.ok(), !refused);
    }

    void whileItsSuccessorIsDeadThatIsReplacedInstead()
    {
        FleetBuilder fleet;
        live(fleet);
        fleet.find(m).fails();
        FleetSnapshot snapshot = snapshotOf(fleet);
        Cluster cluster = fleet.cluster();
        cluster.formerNames = {keyOf(a).toString()};
        snapshot.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
        scenario::refuses(planChange(snapshot, {u"set-writeable"_s, keyOf(a)}, Policy()),
                          u"To replace m:3306: `baton recover m:3306`"_s);
    }

    /// The snapshot is a moment old: the cluster still has the name of `a`, which follows `m` by now.
    void norDoesItJustAfterTheSwitch()
    {
        FleetBuilder fleet;
        live(fleet);
        FleetSnapshot snapshot = snapshotOf(fleet);
        for (ServerPtr &server : snapshot.servers) {
            Server old = *server;
            old.clusterName = keyOf(a).toString();
            server = std::make_shared<const Server>(std::move(old));
        }
        scenario::refuses(planChange(snapshot, {u"set-writeable"_s, keyOf(a)}, Policy()),
                          u"a:3306 was the master before m:3306"_s);
        QVERIFY(planChange(snapshot, {u"set-writeable"_s, keyOf(b)}, Policy()).ok());
    }

    void whatAPersonDecidesByIsInTheHash()
    {
        const auto hashOf = [](const QString &seconds) {
            return planned([](FleetBuilder &) {}, u"delay-replication"_s, a, seconds)->hash();
        };
        QVERIFY(hashOf(u"60"_s) != hashOf(u"600"_s));
        const Plan plan = planned([](FleetBuilder &) {}, u"stop-replica"_s, a, {}).valueOr({});
        Plan starting = plan, ofAChannel = plan;
        starting.stages.first().steps.first().starts = Threads::None;
        ofAChannel.stages.first().steps.first().channel = u"side"_s;
        QVERIFY(starting.hash() != plan.hash());
        QVERIFY(ofAChannel.hash() != plan.hash());
    }

    void aMasterWithoutWritesIsSaidToBeThat()
    {
        const Result<Plan> plan = planned([](FleetBuilder &) {}, u"set-read-only"_s, m, {});
        QVERIFY(plan.ok());
        QCOMPARE(plan->outage, kUntilEnded);
        const Result<Plan> two = planned([](FleetBuilder &) {}, u"set-writeable"_s, a, {});
        QVERIFY(two->warnings.join(u" ").contains(u"its master m:3306 accepts writes as well"_s));
    }

    void theOrderIsACommandThatDoesTheSame()
    {
        ChangeOrder order{u"delay-replication"_s, keyOf(a)};
        order.value = u"600"_s;
        QCOMPARE(order.toString(), u"delay-replication -i a:3306 -duration 600s"_s);
    }
};

BATON_TEST(TstServerChanges)

#include "tst_serverchanges.moc"
