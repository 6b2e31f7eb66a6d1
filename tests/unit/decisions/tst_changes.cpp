// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "model/planning/changes/destinations.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

/// `m` over `a` and `b`, `a` over `a1` and `a2`, `b` over `b1`; all have applied 100 transactions.
void grow(FleetBuilder &fleet)
{
    fleet.master(m).gtids(upTo(100));
    for (const QString &name : {a, b})
        fleet.replica(name).gtids(upTo(100), upTo(100));
    for (const QString &name : {u"a1"_s, u"a2"_s})
        fleet.replica(name, a).gtids(upTo(100), upTo(100));
    fleet.replica(u"b1"_s, b).gtids(upTo(100), upTo(100));
}

void withoutGtid(FleetBuilder &fleet)
{
    for (const QString &name : {m, a, b, u"a1"_s, u"a2"_s, u"b1"_s})
        fleet.find(name).noGtid(1000, 1000);
}

/// `relocate a1 b` as an order; `relocate-replicas a b /1:/` with a pattern.
ChangeOrder ordered(const QString &words)
{
    QStringList parts = words.split(u' ');
    ChangeOrder order{parts.takeFirst(), keyOf(parts.takeFirst())};
    for (const QString &part : std::as_const(parts)) {
        if (part.startsWith(u'/'))
            order.pattern = part.sliced(1, part.size() - 2);
        else
            order.destination = keyOf(part);
    }
    return order;
}

Result<Plan> planOf(const FleetBuilder &fleet, const QString &words, const Policy &policy = {})
{
    return planChange(snapshotOf(fleet), ordered(words), policy);
}

/// `a1 a>b, a2 a>b`: each moved server with its old and its new master.
QString movesOf(const Plan &plan)
{
    QStringList moves;
    for (const Move &move : plan.moves)
        moves << u"%1 %2>%3"_s.arg(move.server.host, move.from.host, move.to.host);
    return moves.join(u", "_s);
}

QString namesOf(const QList<InstanceKey> &keys)
{
    QStringList names;
    for (const InstanceKey &key : keys)
        names << key.host;
    names.sort();
    return names.join(u' ');
}

} // namespace

class TstChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyCommandHasAPlanner()
    {
        FleetBuilder fleet;
        grow(fleet);
        for (const ChangeCommand &command : changeCommands()) {
            const QString name = QString::fromLatin1(command.name);
            const Result<Plan> plan = planOf(fleet, name + u" a1 b"_s);
            const bool isPlanned = plan.ok() || !plan.error().message.endsWith(u"changes no topology"_s);
            QVERIFY2(isPlanned || name == kUndoCommand, command.name); // which planUndo() plans
        }
    }

    void serversThatGoBelowAReplicaThatHasSkippedGetItsTag()
    {
        const auto firstStage = [](const QString &skipped, const QString &words) {
            FleetBuilder fleet;
            grow(fleet);
            fleet.find(skipped).server().marks.tags.insert(u"baton-skipped"_s, u"anna"_s);
            const Result<Plan> plan = planOf(fleet, words);
            return plan.ok() ? stagesOf(*plan).first() : QString(plan.error().message);
        };
        QCOMPARE(firstStage(b, u"relocate a1 b"_s), u"Remember it: put-tag a1"_s);
        QCOMPARE(firstStage(b, u"relocate a b"_s), u"Remember it: put-tag a, put-tag a1, put-tag a2"_s);
        QCOMPARE(firstStage(m, u"relocate a1 m"_s), u"Stop IO threads: stop-receiver a1"_s);
        QCOMPARE(firstStage(b, u"repoint b1"_s), u"Move: point-to b1 -> b"_s);
    }

    void byGtidInThreeStages()
    {
        FleetBuilder fleet;
        grow(fleet);
        const Result<Plan> plan = planOf(fleet, u"relocate a1 b"_s);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan),
                 (QStringList{u"Stop IO threads: stop-receiver a1"_s,
                              u"Wait for the new source: await-received a1 -> b"_s, u"Move: point-to a1 -> b"_s}));
        QCOMPARE(plan->stages.first().steps.first().text, kWholeTransactions);
        QCOMPARE(plan->summary, u"Move a1:3306 from a:3306 below b:3306."_s);
        QCOMPARE(toString(plan->method), u"gtid"_s);
        QCOMPARE(plan->otherMethods.size(), 3);
        QCOMPARE(plan->order.toString(), u"relocate -i a1:3306 -d b:3306"_s);
        QCOMPARE(namesOf(changedBy(*plan)), u"a1"_s);
        QCOMPARE(namesOf(plan->stays), u"b m"_s);
    }

    void byCoordinatesBothAreBroughtToOnePlace()
    {
        FleetBuilder fleet;
        grow(fleet);
        withoutGtid(fleet);
        const Result<Plan> below = planOf(fleet, u"relocate a b"_s);
        QVERIFY(below.ok());
        QCOMPARE(stagesOf(*below),
                 (QStringList{u"Stop both: stop-replication a, stop-replication b"_s,
                              u"Wait until both are at the same position: align a -> b, align b -> a"_s,
                              u"Move below: point-to a -> b"_s, u"Start again: start-replication b"_s}));
        QCOMPARE(namesOf(changedBy(*below)), u"a b"_s);
        const Result<Plan> up = planOf(fleet, u"move-up a1"_s);
        QVERIFY(up.ok());
        QCOMPARE(stagesOf(*up),
                 (QStringList{u"Stop its master's replication: stop-replication a"_s,
                              u"Wait until both are at the same position: align a1 -> a"_s,
                              u"Move up: point-to a1 -> m"_s, u"Start again: start-replication a"_s}));
    }

    void binlogServersAreRegroupedBelowTheOneThatHasMost()
    {
        FleetBuilder fleet;
        grow(fleet);
        withoutGtid(fleet);
        const Result<Plan> none = planOf(fleet, u"regroup-replicas-bls a"_s);
        QVERIFY(!none.ok() && none.error().message.contains(u"fewer than two binlog servers"_s));
        for (const auto &[name, position] : {std::pair(u"a1"_s, 700), std::pair(u"a2"_s, 900)}) {
            fleet.find(name).with([position = position](Server &s) {
                s.instance.version = ServerVersion::parse(u"2.5.0-maxscale"_s);
                s.instance.replication.read = {u"binlog.000001"_s, position};
            });
        }
        const Result<Plan> plan = planOf(fleet, u"regroup-replicas-bls a"_s);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->order.destination, keyOf(u"a2"_s));
        QCOMPARE(toString(plan->method), u"same-log"_s);
        QCOMPARE(plan->moves, (QList<Move>{{keyOf(u"a1"_s), keyOf(u"a"_s), keyOf(u"a2"_s)}}));
        fleet.find(u"a2"_s).fails();
        refuses(planOf(fleet, u"regroup-replicas-bls a"_s), u"fewer than two binlog servers"_s);
    }

    void whoStandsIsNotChosenToLeadTheOthers()
    {
        FleetBuilder fleet;
        grow(fleet);
        fleet.find(u"a1"_s).with([](Server &s) {
            s.instance.replication.sqlThread = ThreadState::Stopped;
            s.instance.replication.retrievedGtid = upTo(200);
        });
        const Result<Plan> plan = planOf(fleet, u"regroup-replicas a"_s);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(movesOf(*plan), u"a1 a>a2"_s);
    }

    void places_data()
    {
        QTest::addColumn<QString>("words");
        QTest::addColumn<bool>("gtid");
        QTest::addColumn<QString>("moves");
        const auto row = [](const char *words, const char *moves, const char *byCoordinates = nullptr) {
            QTest::newRow(words) << QString::fromLatin1(words) << true << QString::fromLatin1(moves);
            QTest::addRow("%s, by coordinates", words)
                << QString::fromLatin1(words) << false << QString::fromLatin1(byCoordinates ? byCoordinates : moves);
        };
        row("relocate a1 b", "a1 a>b", "a1 a>m, a1 m>b");
        row("relocate a1 b1", "a1 a>b1", "a1 a>m, a1 m>b, a1 b>b1");
        row("relocate a1 m", "a1 a>m");
        row("relocate a1 a", "a1 a>a");
        row("relocate-replicas a b", "a1 a>b, a2 a>b", "a1 a>m, a1 m>b, a2 a>m, a2 m>b");
        row("relocate-replicas a b /2:/", "a2 a>b", "a2 a>m, a2 m>b");
        row("move-equivalent a1 a2", "a1 a>a2");
        row("move-up a1", "a1 a>m");
        row("move-up-replicas a", "a1 a>m, a2 a>m");
        row("move-below a1 a2", "a1 a>a2");
        row("repoint a1", "a1 a>a");
        row("repoint a1 b", "a1 a>b");
        row("repoint-replicas a", "a1 a>a, a2 a>a");
        row("take-siblings a", "b m>a");
        row("take-master a1", "a1 a>m, a m>a1");
        row("make-co-master a", "m >a");
        row("make-local-master a1", "a1 a>m, a2 a>a1", "a1 a>m, a2 a>m, a2 m>a1");
        row("regroup-replicas a", "a2 a>a1");
        row("regroup-replicas a a2", "a1 a>a2");
        row("repoint-replicas a b", "a1 a>b, a2 a>b");
    }
    void places()
    {
        QFETCH(QString, words);
        QFETCH(bool, gtid);
        FleetBuilder fleet;
        grow(fleet);
        if (!gtid)
            withoutGtid(fleet);
        const Result<Plan> plan = planOf(fleet, words);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QTEST(movesOf(*plan), "moves");
        // What is planned can be stored and read.
        const Result<Plan> read = planFromJson(toJson(*plan));
        QVERIFY(read.ok());
        QCOMPARE(read->hash(), plan->hash());
        QCOMPARE(read->moves, plan->moves);
        QCOMPARE(read->order, plan->order);
        QCOMPARE(read->stays, plan->stays);
    }

    void obstacles_data()
    {
        QTest::addColumn<Untidy>("untidy");
        QTest::addColumn<QString>("words");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *name, const char *words, const char *says, const Untidy &untidy) {
            QTest::newRow(name) << untidy << QString::fromLatin1(words) << QString::fromUtf8(says);
        };
        const Untidy tidy = [](FleetBuilder &) {};
        const auto change = [](const char *name, const std::function<void(Server &)> &what) -> Untidy {
            return [name = QString::fromLatin1(name), what](FleetBuilder &fleet) { fleet.find(name).with(what); };
        };
        row("a stranger", "relocate x a", "`baton discover x:3306`", tidy);
        row("below a stranger", "relocate a1 x", "`baton discover x:3306`", tidy);
        row("below itself", "relocate a1 a1", "cannot replicate from itself", tidy);
        row("a master", "relocate m a", "has no master", tidy);
        row("a ring", "relocate a a1", "that would be a replication loop", tidy);
        row("up from the top", "move-up a", "no tier above", tidy);
        row("co-masters already", "make-co-master a", "instance a:3306 is already co master of m:3306",
            change("m", [](Server &s) { s.instance.replication.master = keyOf(a); }));
        row("co-master of a replica", "make-co-master a1", "can have one master only", tidy);
        row("two writers", "make-co-master a", "accepts writes",
            change("a", [](Server &s) { s.instance.readOnly = false; }));
        row("not siblings", "move-below a1 b1", "are not siblings", tidy);
        row("up to another place", "move-up a1 b",
            "move-up goes to m:3306, not to b:3306; for that: `baton relocate a1:3306 --to b:3306`", tidy);
        row("nobody, to a stranger", "relocate-replicas a1 x", "`baton discover x:3306`", tidy);
        row("a bad pattern", "relocate-replicas a b /(/", "not a regular expression", tidy);
        row("without a destination", "relocate a1", "needs a destination", tidy);
        row("not detached", "reattach-replica-master-host a1", "is not detached", tidy);
        row("a dead replica", "relocate a1 b", "a1:3306 does not respond: error 2003",
            [](FleetBuilder &fleet) { fleet.find(u"a1"_s).fails(); });
        row("a dead destination", "relocate a1 b", "b:3306 does not respond",
            [](FleetBuilder &fleet) { fleet.find(b).fails(); });
        row("a destination that has stopped with an error", "relocate a1 b",
            "has broken replication; fix that first: purged (1236)", [](FleetBuilder &fleet) {
                fleet.find(b).threads(ThreadState::Stopped, ThreadState::Running).ioError(1236, u"purged"_s);
            });
        row("no binary log", "relocate a1 b", "has no binary log",
            change("b", [](Server &s) { s.instance.logBin = false; }));
        row("no log_replica_updates", "relocate a1 b", "log_replica_updates",
            change("b", [](Server &s) { s.instance.logReplicaUpdates = false; }));
        row("an older version", "relocate a1 b", "runs 8.0, older than 8.4", change("a1", [](Server &s) {
                s.instance.version = ServerVersion::parse(u"8.0.36"_s, u"MySQL Community Server"_s);
            }));
        row("two masters in one tree", "relocate a1 b",
            "has everything that b:3306 has already, by its channel \"up\" (m:3306)", change("a1", [](Server &s) {
                Replication up;
                up.channel = u"up"_s;
                up.master = keyOf(m);
                s.instance.otherChannels = {up};
            }));
        row("a group's secondary", "relocate a1 b", "secondary of a replication group", change("a1", [](Server &s) {
                s.instance.group.name = u"g"_s;
                s.instance.group.memberState = u"ONLINE"_s;
                s.instance.group.memberRole = u"SECONDARY"_s;
            }));
        row("purged", "relocate a1 b", "has purged 20 transactions that a1:3306 has not applied",
            [](FleetBuilder &fleet) {
                fleet.find(u"a1"_s).gtids(upTo(30), upTo(40));
                fleet.find(b).with([](Server &s) { s.instance.gtidPurged = upTo(50); });
            });
        row("logs that were not shown", "relocate a1 b", "b:3306 did not show its binary logs in time",
            [](FleetBuilder &fleet) {
                for (const QString &host : {m, a, b})
                    fleet.find(host).mariaDb(u"0-1-50"_s, u"0-1-50"_s);
                fleet.find(u"a1"_s).mariaDb(u"0-1-30"_s, u"0-1-30"_s);
                fleet.find(b).with([](Server &s) { s.instance.logsUnseen = true; });
            });
        row("GTID off below", "relocate a1 b", "gtid: b:3306 has gtid_mode OFF",
            change("b", [](Server &s) { s.instance.gtidMode = u"OFF"_s; }));
        row("by coordinates, delayed", "relocate a1 m", "delayed by 3600 s on purpose", [](FleetBuilder &fleet) {
            withoutGtid(fleet);
            fleet.find(u"a1"_s).with([](Server &s) { s.instance.replication.sqlDelay = 3600; });
        });
        row("by coordinates, stopped", "relocate a1 m", "replication does not run on a:3306", [](FleetBuilder &fleet) {
            withoutGtid(fleet);
            fleet.find(a).threads(ThreadState::Running, ThreadState::Stopped);
        });
        row("by coordinates, below one that is behind", "relocate a b", "b:3306 is 3600 s behind",
            [](FleetBuilder &fleet) {
                withoutGtid(fleet);
                fleet.find(b).with([](Server &s) { s.instance.replication.secondsBehindMaster = 3600; });
            });
        row("by coordinates, from a dead master", "relocate a1 m", "coordinates: a:3306 does not respond",
            [](FleetBuilder &fleet) {
                withoutGtid(fleet);
                fleet.find(a).fails();
            });
        row("by coordinates, halfway", "relocate a1 b", "a1:3306 cannot continue below b:3306",
            [](FleetBuilder &fleet) {
                withoutGtid(fleet);
                fleet.find(b).threads(ThreadState::Running, ThreadState::Stopped);
            });
        row("regrouped below one that stands", "regroup-replicas a", "replication does not run on",
            [](FleetBuilder &fleet) {
                for (const QString &name : {u"a1"_s, u"a2"_s})
                    fleet.find(name).gtids(upTo(50), upTo(100)).threads(ThreadState::Running, ThreadState::Stopped);
            });
        row("back below its own replica", "reattach-replica-master-host a", "that would be a replication loop",
            change("a", [](Server &s) {
                s.instance.replication.master = {u"//a1"_s, 3306};
            }));
        row("a delayed one with a relay log is not detached", "detach-replica-master-host a1", "which would be lost",
            [](FleetBuilder &fleet) {
                fleet.find(a).fails();
                fleet.find(u"a1"_s).gtids(upTo(50), upTo(100)).with([](Server &s) {
                    s.instance.replication.sqlDelay = 3600;
                });
            });
    }
    void obstacles()
    {
        QFETCH(Untidy, untidy);
        QFETCH(QString, words);
        QFETCH(QString, says);
        FleetBuilder fleet;
        grow(fleet);
        untidy(fleet);
        refuses(planOf(fleet, words), says);
    }

    void nobodyToMoveIsNoFailure_data()
    {
        QTest::addColumn<QString>("words");
        QTest::addColumn<QString>("says");
        QTest::newRow("no replicas") << u"relocate-replicas a1 b"_s << u"Nothing to do: a1:3306 has no replicas."_s;
        QTest::newRow("up") << u"move-up-replicas a1"_s << u"Nothing to do: a1:3306 has no replicas."_s;
        QTest::newRow("none that matches")
            << u"relocate-replicas a b /x/"_s << u"Nothing to do: a:3306 has no replica that matches x."_s;
        QTest::newRow("no siblings") << u"take-siblings b1"_s << u"Nothing to do: b:3306 has no other replicas."_s;
        QTest::newRow("one alone") << u"regroup-replicas b"_s << u"Nothing to do: b:3306 has no other replicas."_s;
    }
    void nobodyToMoveIsNoFailure()
    {
        QFETCH(QString, words);
        QFETCH(QString, says);
        FleetBuilder fleet;
        grow(fleet);
        const Result<Plan> plan = planOf(fleet, words);
        QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
        QCOMPARE(plan->summary, says);
        QVERIFY(plan->stages.isEmpty() && plan->order.destination.isValid());
    }

    void upMayBeSaidWithThePlace()
    {
        FleetBuilder fleet;
        grow(fleet);
        QCOMPARE(movesOf(planOf(fleet, u"move-up a1 m"_s).valueOr({})), u"a1 a>m"_s);
        QCOMPARE(movesOf(planOf(fleet, u"move-up-replicas a m"_s).valueOr({})), u"a1 a>m, a2 a>m"_s);
    }

    void aDelayedReplicaIsMovedByGtidWithItsRelayLogFetchedAgain()
    {
        FleetBuilder fleet;
        grow(fleet);
        fleet.find(u"a1"_s).gtids(upTo(50), upTo(100)).with([](Server &s) { s.instance.replication.sqlDelay = 3600; });
        const Result<Plan> plan = planOf(fleet, u"relocate a1 b"_s);
        QVERIFY(plan.ok());
        QCOMPARE(plan->stages.at(1).steps.first().text, upTo(100));
    }

    void byPseudoGtidWhereItIsAskedForOrLeadsFarther()
    {
        FleetBuilder fleet;
        grow(fleet);
        withoutGtid(fleet);
        refuses(planOf(fleet, u"match a1 b"_s), u"PseudoGTIDPattern is not set"_s);
        Policy policy;
        policy.pseudoGtid = PseudoGtidRules::make(u"asc:"_s, true, {}).value();
        const Result<Plan> asked = planOf(fleet, u"match a1 b"_s, policy);
        QVERIFY(asked.ok());
        QCOMPARE(stagesOf(*asked), (QStringList{u"Stop replication: stop-replication a1"_s, u"Move: match a1 -> b"_s}));
        const Result<Plan> near = planOf(fleet, u"relocate a b"_s, policy);
        QVERIFY(near.ok());
        QCOMPARE(toString(near->method), u"coordinates"_s);
        for (const QString &name : {u"a1"_s, b})
            fleet.find(name).with([](Server &s) { s.instance.usingPseudoGtid = true; });
        const Result<Plan> far = planOf(fleet, u"relocate a1 b"_s, policy);
        QVERIFY(far.ok());
        QCOMPARE(toString(far->method), u"pseudo-gtid"_s);
        fleet.find(b).with([](Server &s) { s.instance.otherChannels = {Replication()}; });
        refuses(planOf(fleet, u"match a1 b"_s, policy), u"holds what its other masters wrote, too"_s);
        fleet.find(u"a1"_s).with([](Server &s) { s.instance.replication.gtidUse = GtidUse::MySql; });
        refuses(planOf(fleet, u"match a1 b"_s, policy), u"replicates by GTID, which this method would switch off"_s);
    }

    /// Transactions that it applies after its position was read would be applied a second time.
    void itStandsBeforeItsPlaceIsRead()
    {
        FleetBuilder fleet;
        grow(fleet);
        withoutGtid(fleet);
        const Result<Plan> plan = planOf(fleet, u"repoint a1 b"_s);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan),
                 (QStringList{u"Stop replication: stop-replication a1"_s, u"Move: point-to a1 -> b"_s}));
        const Result<Plan> again = planOf(fleet, u"repoint a1"_s);
        QVERIFY(again.ok());
        QCOMPARE(stagesOf(*again), (QStringList{u"Move: point-to a1 -> a"_s}));
    }

    void whatSomebodyStoppedStaysStopped()
    {
        FleetBuilder fleet;
        grow(fleet);
        fleet.find(u"a1"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        const Result<Plan> moved = planOf(fleet, u"relocate a1 b"_s);
        QVERIFY(moved.ok());
        QCOMPARE(moved->stages.last().steps.first().starts, Threads::None);
        const Result<Plan> again = planOf(fleet, u"repoint a1"_s);
        QVERIFY(again.ok());
        QCOMPARE(again->stages.last().steps.first().starts, Threads::Both);
    }

    void whoCannotBeMovedIsLeftAndNamed()
    {
        FleetBuilder fleet;
        grow(fleet);
        fleet.find(u"a1"_s).fails();
        const Result<Plan> plan = planOf(fleet, u"relocate-replicas a b"_s);
        QVERIFY(plan.ok());
        QCOMPARE(movesOf(*plan), u"a2 a>b"_s);
        QVERIFY2(plan->warnings.join(u" ").contains(u"left where it is: a1:3306 does not respond"_s),
                 qPrintable(plan->warnings.join(u" ")));
        QCOMPARE(plan->stages.first().steps.first().onFailure, OnFailure::LeaveTarget);
    }

    void errantTransactionsOfTheNewMasterAreTold()
    {
        FleetBuilder fleet;
        grow(fleet);
        fleet.find(b).with([](Server &s) { s.instance.gtidErrant = upTo(3, ServerBuilder::uuid(3)); });
        const Result<Plan> plan = planOf(fleet, u"relocate a1 b"_s);
        QVERIFY(plan.ok());
        QVERIFY(plan->warnings.join(u" ").contains(u"has transactions of its own"_s));
    }

    void whatADetachedReplicaHasReceivedIsNotLost()
    {
        FleetBuilder fleet;
        grow(fleet);
        const auto detached = [&] { return stagesOf(planOf(fleet, u"detach-replica-master-host a1"_s).valueOr({})); };
        QCOMPARE(detached().at(1), u"Make sure that nothing is lost: await-received a1 -> a"_s);
        withoutGtid(fleet);
        QCOMPARE(detached().at(1), u"Apply what it has received: drain a1"_s);
    }

    void undoGoesTheSameWayBack_data()
    {
        QTest::addColumn<QString>("words");
        QTest::addColumn<QString>("moves");
        QTest::newRow("one") << u"relocate a1 b"_s << u"a1 b>a"_s;
        QTest::newRow("several") << u"relocate-replicas a b"_s << u"a2 b>a, a1 b>a"_s;
        QTest::newRow("swapped") << u"take-master a1"_s << u"a a1>m, a1 m>a"_s;
        QTest::newRow("co-masters") << u"make-co-master a"_s << u"m a>"_s;
        QTest::newRow("detached") << u"detach-replica-master-host a1"_s << u"a1 //a>a"_s;
    }
    void undoGoesTheSameWayBack()
    {
        QFETCH(QString, words);
        FleetBuilder fleet;
        grow(fleet);
        const Result<Plan> done = planOf(fleet, words);
        QVERIFY(done.ok());
        const ChangeOrder undo{kUndoCommand.toString(), keyOf(u"a1"_s)};
        refuses(planUndo(snapshotOf(fleet), *done, undo, {}), u"cannot be rolled back"_s);
        for (const Move &move : done->moves)
            fleet.find(move.server.host).with([&](Server &s) { s.instance.replication.master = move.to; });
        const Result<Plan> back = planUndo(snapshotOf(fleet), *done, undo, {});
        QVERIFY2(back.ok(), qPrintable(back.ok() ? QString() : QString(back.error().message)));
        QTEST(movesOf(*back), "moves");
    }

    /// `a` has taken writes since `m` ceased to replicate from it.
    void aPairIsNotMadeAgainWhereWritesWouldBeMissing()
    {
        FleetBuilder fleet;
        grow(fleet);
        withoutGtid(fleet);
        Plan parted;
        parted.moves = {{keyOf(m), keyOf(a), {}}};
        const ChangeOrder undo{kUndoCommand.toString(), keyOf(m)};
        QCOMPARE(movesOf(planUndo(snapshotOf(fleet), parted, undo, {}).valueOr({})), u"m >a"_s);
        fleet.find(a).with([](Server &s) { s.instance.readOnly = false; });
        refuses(planUndo(snapshotOf(fleet), parted, undo, {}),
                u"nothing shows where m:3306 would continue below a:3306"_s);
    }

    void destinationsTellTheMethodOrTheObstacle()
    {
        FleetBuilder fleet;
        grow(fleet);
        fleet.find(b).with([](Server &s) { s.instance.logBin = false; });
        QStringList places;
        for (const PossibleMaster &place : destinationsOf(snapshotOf(fleet), keyOf(a), false, {}))
            places << u"%1: %2%3"_s.arg(place.key.host, toString(place.method), place.why);
        QCOMPARE(
            places,
            (QStringList{
                u"a1: a1:3306 replicates from a:3306, directly or through others: that would be a replication loop"_s,
                u"a2: a2:3306 replicates from a:3306, directly or through others: that would be a replication loop"_s,
                u"b: b:3306 has no binary log"_s, u"b1: gtid"_s, u"m: take-over"_s}));
        for (const PossibleMaster &place : destinationsOf(snapshotOf(fleet), keyOf(a), true, {})) {
            if (place.key == keyOf(m))
                QCOMPARE(place.order.toString(), u"relocate-replicas -i a:3306 -d m:3306"_s);
        }
    }
};

BATON_TEST(TstChanges)

#include "tst_changes.moc"
