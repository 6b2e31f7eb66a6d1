// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "model/planning/failover/deadintermediate.h"
#include "model/planning/failover/orderedrecovery.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

const QString i = u"i"_s; ///< the intermediate master that dies
const QString s = u"s"_s; ///< its sibling
const QString x = u"x"_s;
const QString y = u"y"_s;

/// `m`, below it `i` and `s`, below `i` its replicas `x` and `y`.
void tree(FleetBuilder &fleet)
{
    fleet.master(m).gtids(upTo(100));
    for (const QString &name : {i, s})
        fleet.replica(name).gtids(upTo(100), upTo(100));
    for (const QString &name : {x, y})
        fleet.replica(name, i).gtids(upTo(100), upTo(100)).threads(ThreadState::Other, ThreadState::Running);
    fleet.find(i).fails();
}

Result<Plan> planned(const Untidy &change, PlanPhase phase = PlanPhase::AfterCheckpoint, const QString &to = {})
{
    FleetBuilder fleet;
    tree(fleet);
    change(fleet);
    FailoverTerms terms;
    if (!to.isEmpty())
        terms.successor = keyOf(to);
    return planDeadIntermediate(fleet.cluster(), keyOf(i), Policy(), phase, terms);
}

/// `x below s, y below m`; those that stay are left out.
QString placesOf(const Result<Plan> &plan)
{
    if (!plan.ok())
        return plan.error().message;
    QStringList places;
    for (const Move &move : plan->moves)
        places << QStringLiteral("%1 below %2").arg(move.server.host, move.to.host);
    return places.join(u", "_s);
}

Untidy with(const QString &name, const std::function<void(Server &)> &change)
{
    return [=](FleetBuilder &fleet) { fleet.find(name).with(change); };
}

/// Without GTID its position in another master's log is unknown.
void byCoordinates(FleetBuilder &fleet, const QString &name)
{
    fleet.find(name).noGtid(1000, 1000);
}

/// All on MariaDB, where `x` and `y` replicate by coordinates.
void onMariaDb(FleetBuilder &fleet)
{
    for (const QString &name : {m, i, s, x, y})
        fleet.find(name).mariaDb(u"0-1-100"_s);
    for (const QString &name : {x, y})
        fleet.find(name).with([](Server &one) {
            one.instance.replication.gtidUse = GtidUse::None;
            one.instance.replication.usingGtid = u"No"_s;
        });
}

} // namespace

class TstDeadIntermediate : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aSiblingThatHasSkippedIsTheLastChoice()
    {
        const Untidy skipped = with(s, [](Server &one) { one.marks.tags.insert(u"baton-skipped"_s, {}); });
        QCOMPARE(placesOf(planned(skipped)), u"x below m, y below m"_s);
        QCOMPARE(stagesOf(*planned(skipped, PlanPhase::AfterCheckpoint, s)).first(),
                 u"Remember it: put-tag x, put-tag y"_s);
    }

    void aPlan()
    {
        const Result<Plan> plan = planned([](FleetBuilder &) {}, PlanPhase::Whole);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan),
                 (QStringList{u"Pre-failover hooks: run-hooks PreFailoverProcesses"_s, u"Check again: checkpoint"_s,
                              u"Stop IO threads?: stop-receiver x, stop-receiver y"_s,
                              u"Wait for the new source?: await-received x -> s, await-received y -> s"_s,
                              u"Move?: point-to x -> s, point-to y -> s"_s,
                              u"Post-failover hooks!?: run-hooks PostIntermediateMasterFailoverProcesses"_s,
                              u"Final hooks?: run-hooks PostFailoverProcesses"_s}));
        QCOMPARE(plan->successor, keyOf(s));
        QCOMPARE(plan->summary,
                 u"Give the replicas of i:3306 other masters: 2 below s:3306; left where they are: 0."_s);
        QVERIFY(!plan->isChange());
    }

    void whereTheyGo_data()
    {
        QTest::addColumn<Untidy>("change");
        QTest::addColumn<QString>("places");
        const auto row = [](const char *name, const Untidy &change, const QString &places) {
            QTest::newRow(name) << change << places;
        };
        row(
            "below a sibling", [](FleetBuilder &) {}, u"x below s, y below s"_s);
        row("a sibling in another data centre comes after the master",
            with(s, [](Server &one) { one.instance.dataCenter = u"far"_s; }), u"x below m, y below m"_s);
        row(
            "in the data centre of the dead one",
            [](FleetBuilder &fleet) {
                fleet.find(i).with([](Server &one) { one.instance.dataCenter = u"far"_s; });
                fleet.find(s).with([](Server &one) { one.instance.dataCenter = u"far"_s; });
            },
            u"x below s, y below s"_s);
        row("a sibling that must not be promoted",
            with(s, [](Server &one) { one.marks.promotionRule = PromotionRule::MustNot; }), u"x below m, y below m"_s);
        row("a sibling that lags", with(s, [](Server &one) { one.instance.lagSeconds = 3600; }),
            u"x below m, y below m"_s);
        row(
            "a sibling in downtime", [](FleetBuilder &fleet) { fleet.find(s).downtimed(); }, u"x below m, y below m"_s);
        row("a sibling without a log of what it replicates",
            with(s, [](Server &one) { one.instance.logReplicaUpdates = false; }), u"x below m, y below m"_s);
        row(
            "a dead sibling", [](FleetBuilder &fleet) { fleet.find(s).fails(); }, u"x below m, y below m"_s);
        row("each where it can", with(x, [](Server &one) { one.instance.version = ServerVersion::parse(u"8.0.36"_s); }),
            u"y below s"_s);
        row(
            "one that is away stays", [](FleetBuilder &fleet) { fleet.find(y).fails(); }, u"x below s"_s);
        row(
            "one by coordinates stays", [](FleetBuilder &fleet) { byCoordinates(fleet, y); }, u"x below s"_s);
        row(
            "one by coordinates that has GTIDs",
            [](FleetBuilder &fleet) { fleet.find(y).noGtid(1000, 1000).server().instance.gtidMode = u"ON"_s; },
            u"x below s, y below s"_s);
        row("by coordinates on MariaDB", onMariaDb, u"x below s, y below s"_s);
        row(
            "by coordinates on MariaDB, after writes of its own",
            [](FleetBuilder &fleet) {
                onMariaDb(fleet);
                fleet.find(y).with([](Server &one) {
                    one.instance.gtidExecuted = QStringLiteral("0-%1-100").arg(one.instance.serverId);
                });
            },
            u"x below s"_s);
        row(
            "logs that only its sibling has",
            [](FleetBuilder &fleet) {
                fleet.find(x).gtids(upTo(100), upTo(100));
                fleet.find(y).gtids(upTo(50), upTo(50));
                for (const QString &name : {m, s})
                    fleet.find(name).with([](Server &one) { one.instance.gtidPurged = upTo(80); });
            },
            u"x below s, y below x"_s);
        row(
            "logs that only its sibling has, among those of another master",
            [](FleetBuilder &fleet) {
                fleet.find(x).with([](Server &one) {
                    Replication side;
                    side.channel = u"side"_s;
                    side.master = keyOf(u"elsewhere"_s);
                    one.instance.otherChannels = {side};
                });
                fleet.find(y).gtids(upTo(50), upTo(50));
                for (const QString &name : {m, s})
                    fleet.find(name).with([](Server &one) { one.instance.gtidPurged = upTo(80); });
            },
            u"x below s"_s);
    }
    void whereTheyGo()
    {
        QFETCH(Untidy, change);
        QTEST(placesOf(planned(change)), "places");
    }

    /// From a dead master it would never come.
    void theRestOfATransactionIsNotWaitedFor()
    {
        const Result<Plan> plan = planned([](FleetBuilder &) {});
        QVERIFY(plan.ok());
        QCOMPARE(plan->stages.first().steps.first().text, QString());
    }

    void whatCameByCoordinatesIsAppliedFirst()
    {
        const Result<Plan> plan = planned(onMariaDb);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan).mid(0, 4),
                 (QStringList{u"Stop IO threads: stop-receiver x, stop-receiver y"_s,
                              u"Apply what it has received: drain x, drain y"_s,
                              u"Wait for the new source: await-received x -> s, await-received y -> s"_s,
                              u"Move: point-to x -> s, point-to y -> s"_s}));
    }

    void whoStaysIsNamed()
    {
        const Result<Plan> plan = planned([](FleetBuilder &fleet) { byCoordinates(fleet, y); });
        QVERIFY(plan.ok());
        QCOMPARE(fatesOf(*plan), u"x reattached, y left"_s);
        QVERIFY2(plan->warnings.join(u" ").contains(u"left where it is: y:3306 cannot continue below"_s),
                 qPrintable(plan->warnings.join(u" ")));
    }

    void belowWhomAPersonNames()
    {
        QCOMPARE(placesOf(planned([](FleetBuilder &) {}, PlanPhase::AfterCheckpoint, m)), u"x below m, y below m"_s);
    }

    void nobodyCanTakeThem()
    {
        const Untidy alone = [](FleetBuilder &fleet) {
            for (const QString &name : {x, y})
                byCoordinates(fleet, name);
        };
        refuses(planned(alone), u"no replica of i:3306 can be given another master: x:3306 cannot continue below"_s);
    }

    /// The intermediate master answers Baton, while some of its replicas cannot connect to it.
    void whoIsConnectedAgainStays()
    {
        const Untidy half = [](FleetBuilder &fleet) {
            fleet.find(i).with([](Server &one) { one.observation = fleetObservation(); });
            fleet.find(x).threads(ThreadState::Running, ThreadState::Running);
        };
        QCOMPARE(placesOf(planned(half)), u"y below s"_s);
        const Untidy whole = [&](FleetBuilder &fleet) {
            half(fleet);
            fleet.find(y).threads(ThreadState::Running, ThreadState::Running);
        };
        refuses(planned(whole), u"i:3306 has no replicas that need another master"_s);
    }

    void replicasOfAGroupMemberGoBelowAnother()
    {
        const Untidy group = [](FleetBuilder &fleet) {
            for (const QString &name : {i, s})
                fleet.find(name).with([](Server &one) {
                    one.instance.replication = {};
                    one.instance.group.name = u"g"_s;
                    one.instance.group.memberState = u"ONLINE"_s;
                });
        };
        const Result<Plan> plan = planned(group);
        QCOMPARE(placesOf(plan), u"x below s, y below s"_s);
        QCOMPARE(plan->kind, kDeadMemberKind.toString());
    }

    void recoverByHandMovesThemToo()
    {
        FleetBuilder fleet;
        tree(fleet);
        const Result<Plan> plan = planChange(snapshotOf(fleet), {kRecoverCommand.toString(), keyOf(i), {}}, Policy());
        QCOMPARE(placesOf(plan), u"x below s, y below s"_s);
        QVERIFY(plan->isByHand() && !plan->isSwitch());
        refuses(planChange(snapshotOf(fleet), {u"make-master"_s, keyOf(x), {}}, Policy()),
                u"i:3306 replicates from m:3306; this recovery is for masters"_s);
    }

private:
    static Observation fleetObservation() { return ServerBuilder(u"any"_s, 1).server().observation; }
};

BATON_TEST(TstDeadIntermediate)
#include "tst_deadintermediate.moc"
