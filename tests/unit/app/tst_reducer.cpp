// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/facts.h"
#include "app/state/statewriter.h"
#include "tests/support/testmain.h"
#include "tests/unit/app/messages.h"

using namespace baton;
using namespace baton::test;

class TstReducer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void snapshotIsRead();
    void aSummaryIsCompletedExceptWhereTheFeedIsNewer();
    void messagesInOrder_data();
    void messagesInOrder();
    void changesNameWhatTheyTouch();
    void findingOpensAndCloses();
    void recoveryIsFollowed();
    void lostServerIsShownWithItsSuccessor();
    void timesAreThisMachines();
    void marksOfPeople();
    void changesByHandAreFollowed();
    void theSwitchOfAllRecoveries();

private:
    static FleetState small()
    {
        FleetState state;
        applyMessage(state, smallFleet(), kNow);
        return state;
    }
};

void TstReducer::snapshotIsRead()
{
    FleetState state = small();
    QVERIFY(state.complete);
    QCOMPARE(state.sequenceText(), words("1:0"));
    QCOMPARE(state.servers.size(), 4);
    QCOMPARE(state.members.value(words("m:3306")).size(), 4);
    QCOMPARE(state.find(words("c:3306"))->server.instance.replication.master.host, words("b"));
    // Another one replaces all of it.
    const Applied again = applyMessage(state, snapshotOf({serverJson(words("x"), {}, words("x"))}, 2, 9), kNow);
    QCOMPARE(again.reading, Reading::Applied);
    QVERIFY(again.changes.everything);
    QCOMPARE(state.sequenceText(), words("2:9"));
    QCOMPARE(state.servers.size(), 1);
    QCOMPARE(state.members.keys(), QStringList{words("x:3306")});
}

void TstReducer::aSummaryIsCompletedExceptWhereTheFeedIsNewer()
{
    const QString m = words("m"), a = words("a"), cluster = words("m:3306");
    const QJsonArray healthy{QJsonArray{m, 3306, QString(), 0, QJsonValue(), QString(), QString(), cluster},
                             QJsonArray{a, 3306, m, 3306, 2, QString(), QString(), cluster}};
    FleetState state;
    applyMessage(state, snapshotOf({}, 1, 0, {{words("healthy"), healthy}}), kNow);
    const ClusterSummary summary = summaryOf(state, cluster);
    QVERIFY(summary.severity == ui::Severity::Ok && summary.masterKey == cluster && summary.worstLagSeconds == 2);

    const auto withVersion = [&](const QString &host, const QString &master, const char *version) {
        return serverJson(host, master, m, {{words("Version"), words(version)}});
    };
    applyMessage(state, serverChange(1, withVersion(a, m, "8.4.2")), kNow);
    StateWriter(state, kNow)
        .takeDetails({{words("instances"), QJsonArray{withVersion(m, {}, "8.0.1"), withVersion(a, m, "8.0.1")}}});
    QCOMPARE(state.find(cluster)->server.instance.version.text(), words("8.0.1"));
    QCOMPARE(state.find(words("a:3306"))->server.instance.version.text(), words("8.4.2"));
}

/// Messages after the small fleet's snapshot (1:0), how each is read, and the number that counts as received afterwards.
void TstReducer::messagesInOrder_data()
{
    QTest::addColumn<QByteArray>("message");
    QTest::addColumn<int>("reading");
    QTest::addColumn<QString>("sequence");
    const auto row = [](const char *name, const QByteArray &message, Reading reading, const char *sequence) {
        QTest::newRow(name) << message << int(reading) << words(sequence);
    };
    const QJsonObject a = serverJson(words("a"), words("m"), words("m"));
    row("the next", serverChange(1, a), Reading::Applied, "1:1");
    row("known already", serverChange(0, a), Reading::Ignored, "1:0");
    row("one is missing", serverChange(2, a), Reading::Gap, "1:0");
    row("another run of the service", changeOf(1, "instance-changed", {{words("server"), a}}, 2), Reading::Gap, "1:0");
    row("a kind of the future", changeOf(1, "moon-risen", {}), Reading::Ignored, "1:1");
    row("nothing at all", "", Reading::Malformed, "1:0");
    row("half a message", smallFleet().left(80), Reading::Malformed, "1:0");
    row("a list", "[1,2]", Reading::Malformed, "1:0");
    row("a text", "\"x\"", Reading::Malformed, "1:0");
    row("no type", "{}", Reading::Ignored, "1:0");
    row("a type of the future", "{\"type\":\"song\"}", Reading::Ignored, "1:0");
    row("no number", "{\"type\":\"change\",\"kind\":\"instance-changed\"}", Reading::Malformed, "1:0");
    row("a number that is none", "{\"type\":\"change\",\"seq\":\"1:x\"}", Reading::Malformed, "1:0");
    row("a negative number", "{\"type\":\"change\",\"seq\":\"1:-1\"}", Reading::Malformed, "1:0");
    row("a number of another type", "{\"type\":\"change\",\"seq\":1}", Reading::Malformed, "1:0");
    row("a snapshot without a number", "{\"type\":\"snapshot\",\"instances\":[]}", Reading::Malformed, "1:0");
    row("an instance without a key", changeOf(1, "instance-changed", {{words("server"), QJsonObject()}}),
        Reading::Malformed, "1:1");
    row("an instance that is a number", changeOf(1, "instance-changed", {{words("server"), 7}}), Reading::Malformed,
        "1:1");
    row("a removal without a key", changeOf(1, "instance-removed", {}), Reading::Malformed, "1:1");
    row("a cluster without a name", changeOf(1, "cluster-changed", {}), Reading::Malformed, "1:1");
    row("a finding about nobody", changeOf(1, "finding-opened", {}), Reading::Malformed, "1:1");
    row("a step of an unknown recovery", changeOf(1, "recovery-step", {}), Reading::Malformed, "1:1");
    row("a recovery without a uid", changeOf(1, "recovery-begun", {}), Reading::Malformed, "1:1");
    row("marks of an unknown server", changeOf(1, "marks-changed", {{words("key"), keyJson(words("z"))}}),
        Reading::Ignored, "1:1");
    row("hello", "{\"type\":\"hello\",\"protocol\":1}", Reading::Greeted, "1:0");
    row("hello in another protocol", "{\"type\":\"hello\",\"protocol\":2}", Reading::Unsupported, "1:0");
    row("resumed", "{\"type\":\"resumed\",\"seq\":\"1:0\"}", Reading::Ignored, "1:0");
}

void TstReducer::messagesInOrder()
{
    QFETCH(QByteArray, message);
    QFETCH(int, reading);
    QFETCH(QString, sequence);
    FleetState state = small();
    const Applied applied = applyMessage(state, message, kNow);
    QCOMPARE(int(applied.reading), reading);
    QCOMPARE(state.sequenceText(), sequence);
    QCOMPARE(state.servers.size(), 4); // whatever it was, the fleet is as it was
    if (applied.reading != Reading::Applied)
        QVERIFY(!applied.changes.any());
    if (applied.reading == Reading::Gap || applied.reading == Reading::Malformed)
        QVERIFY(!applied.why.isEmpty());
}

void TstReducer::changesNameWhatTheyTouch()
{
    FleetState state = small();
    // `c` goes to a cluster of its own.
    Applied applied = applyMessage(state, serverChange(1, serverJson(words("c"), {}, words("c"))), kNow);
    QCOMPARE(applied.changes.clusters, (QSet<QString>{words("m:3306"), words("c:3306")}));
    QCOMPARE(applied.changes.servers.size(), 1);
    QCOMPARE(state.members.value(words("m:3306")).size(), 3);
    applied = applyMessage(state, changeOf(2, "instance-removed", {{words("key"), keyJson(words("c"))}}), kNow);
    QCOMPARE(applied.changes.clusters, QSet<QString>{words("c:3306")});
    QVERIFY(!state.members.contains(words("c:3306")));
    QCOMPARE(state.servers.size(), 3);
}

void TstReducer::findingOpensAndCloses()
{
    FleetState state = small();
    const QJsonObject finding{
        {words("analysis"),
         QJsonObject{{words("AnalyzedInstanceKey"), keyJson(words("m"))},
                     {words("ClusterDetails"), QJsonObject{{words("ClusterName"), words("m:3306")}}},
                     {words("Analysis"), words("DeadMaster")},
                     {words("IsActionableRecovery"), true}}},
        {words("evidence"),
         QJsonObject{{words("verdict"), words("master-dead")},
                     {words("lostAgoMs"), 1500},
                     {words("standingMs"), QJsonValue()},
                     {words("witnesses"),
                      QJsonArray{QJsonObject{{words("key"), keyJson(words("a"))},
                                             {words("testimony"), words("master-dead")},
                                             {words("ageMs"), 20}}}},
                     {words("gate"), QJsonObject{{words("gate"), words("anti-flapping")}}}}},
    };
    const Applied opened = applyMessage(state, changeOf(1, "finding-opened", {{words("finding"), finding}}), kNow);
    QVERIFY(opened.changes.findings && opened.changes.touches(words("m:3306")));
    const KnownFinding known = state.findings.value({words("m"), 3306});
    QCOMPARE(known.code, words("DeadMaster"));
    QCOMPARE(known.lost, MaybeMs(kNow - 1500));
    QCOMPARE(known.standing, MaybeMs());
    QCOMPARE(known.gate, ui::Gate::AntiFlapping);
    QCOMPARE(known.witnesses.size(), 1);
    QCOMPARE(known.witnesses[0].testimony, ui::Testimony::MasterDead);
    QCOMPARE(known.witnesses[0].heard, kNow - 20);
    const Applied closed =
        applyMessage(state, changeOf(2, "finding-closed", {{words("key"), keyJson(words("m"))}}), kNow);
    QVERIFY(closed.changes.touches(words("m:3306")));
    QVERIFY(state.findings.isEmpty());
}

static QJsonObject recoveryJson(const QJsonObject &more)
{
    QJsonObject recovery{{words("UID"), words("u1")},
                         {words("AnalysisEntry"),
                          QJsonObject{{words("AnalyzedInstanceKey"), keyJson(words("m"))},
                                      {words("Analysis"), words("DeadMaster")},
                                      {words("ClusterDetails"), QJsonObject{{words("ClusterName"), words("m:3306")}}}}},
                         {words("AllErrors"), QJsonArray{QString()}},
                         {words("RecoveryStartTimestamp"), words("2026-01-01 00:00:00")}};
    for (auto it = more.begin(); it != more.end(); ++it)
        recovery[it.key()] = it.value();
    return recovery;
}

static QJsonObject ended()
{
    return recoveryJson({{words("IsSuccessful"), true},
                         {words("SuccessorKey"), keyJson(words("b"))},
                         {words("RecoveryEndTimestamp"), words("2026-01-01 00:00:02")}});
}

void TstReducer::recoveryIsFollowed()
{
    FleetState state = small();
    const QJsonObject plan{{words("summary"), words("b takes over")},
                           {words("stages"), QJsonArray{QJsonObject{{words("steps"), QJsonArray{1, 2, 3}}}}}};
    applyMessage(state, changeOf(1, "recovery-begun", {{words("recovery"), recoveryJson({})}, {words("plan"), plan}}),
                 kNow);
    QCOMPARE(state.recoveries.size(), 1);
    QCOMPARE(state.recoveries[0].state, ui::RecoveryState::Running);
    QCOMPARE(state.recoveries[0].plannedSteps, 3);
    QVERIFY(state.recoveries[0].errors.isEmpty());
    for (const char *word : {"started", "done"}) {
        const QJsonObject step{{words("recoveryUid"), words("u1")}, {words("id"), 1}, {words("state"), words(word)}};
        QCOMPARE(applyMessage(state, changeOf(int(state.sequence) + 1, "recovery-step", {{words("step"), step}}), kNow)
                     .reading,
                 Reading::Applied);
    }
    QCOMPARE(state.recoveries[0].steps.size(), 1);
    QCOMPARE(state.recoveries[0].steps[0].state, words("done"));
    applyMessage(state, changeOf(4, "recovery-ended", {{words("recovery"), ended()}}), kNow);
    QCOMPARE(state.recoveries.size(), 1);
    QCOMPARE(state.recoveries[0].state, ui::RecoveryState::Succeeded);
    QCOMPARE(state.recoveries[0].successorKey, words("b:3306"));
    QCOMPARE(state.recoveries[0].plannedSteps, 3); // the plan is not told again
    QCOMPARE(*state.recoveries[0].ended - *state.recoveries[0].started, 2000);
}

void TstReducer::lostServerIsShownWithItsSuccessor()
{
    FleetState state = small();
    int number = 0;
    applyMessage(state, changeOf(++number, "recovery-ended", {{words("recovery"), ended()}}), kNow);
    for (const char *host : {"a", "b", "c"}) {
        const QString master = words(host) == u"b" ? QString() : words("b");
        applyMessage(state, serverChange(++number, serverJson(words(host), master, words("b"))), kNow);
    }
    QCOMPARE(state.members.value(words("m:3306")).size(), 1);
    const QJsonObject downtime{{words("reason"), words("lost-in-recovery")},
                               {words("end"), words("2026-01-02T00:00:00Z")}};
    const Applied marked = applyMessage(
        state,
        changeOf(++number, "downtime-changed", {{words("key"), keyJson(words("m"))}, {words("downtime"), downtime}}),
        kNow);
    QCOMPARE(marked.changes.clusters, (QSet<QString>{words("m:3306"), words("b:3306")}));
    QCOMPARE(state.members.keys(), QStringList{words("b:3306")});
    QCOMPARE(state.members.value(words("b:3306")).size(), 4);
    QCOMPARE(state.clusterOf(*state.find(words("m:3306"))), words("b:3306"));
    // Without the mark it is shown in its own cluster again.
    applyMessage(state,
                 changeOf(++number, "downtime-changed",
                          {{words("key"), keyJson(words("m"))}, {words("downtime"), QJsonValue()}}),
                 kNow);
    QCOMPARE(state.members.size(), 2);
    QCOMPARE(state.clusterOf(*state.find(words("m:3306"))), words("m:3306"));
}

void TstReducer::timesAreThisMachines()
{
    FleetState state = small(); // the service's clock is one second behind ours
    QCOMPARE(state.clockAhead, 1000);
    QCOMPARE(state.find(words("a:3306"))->answered, MaybeMs(kNow - 100));
    const QJsonObject gone = serverJson(words("a"), words("m"), words("m"),
                                        {{words("contact"), words("unreachable")}, {words("failingForMs"), 400}});
    applyMessage(state, serverChange(1, gone), kNow + 5000);
    QCOMPARE(state.find(words("a:3306"))->failingSince, MaybeMs(kNow + 4600));
    const QJsonObject downtime{{words("end"), words("2026-01-01T00:01:00.500Z")}};
    applyMessage(state,
                 changeOf(2, "downtime-changed", {{words("key"), keyJson(words("a"))}, {words("downtime"), downtime}}),
                 kNow);
    QCOMPARE(state.find(words("a:3306"))->downtimeEnd, MaybeMs(kNow + 60500));
}

void TstReducer::theSwitchOfAllRecoveries()
{
    FleetState state = small();
    const auto decided = [&state](int number, const char *type) {
        const QJsonObject audit{{words("type"), words(type)}};
        return applyMessage(state, changeOf(number, "audit", {{words("audit"), audit}}), kNow).changes.node;
    };
    QVERIFY(decided(1, "disable-global-recoveries"));
    QVERIFY(state.node.recoveriesDisabled);
    QVERIFY(!decided(2, "begin-downtime"));
    QVERIFY(state.node.recoveriesDisabled);
    QVERIFY(decided(3, "enable-global-recoveries"));
    QVERIFY(!state.node.recoveriesDisabled);
}

void TstReducer::marksOfPeople()
{
    FleetState state = small();
    const QJsonObject marks{
        {words("downtime"), QJsonObject{{words("owner"), words("ann")}, {words("reason"), words("disk")}}},
        {words("inMaintenance"), true},
        {words("promotionRule"), words("must_not")}};
    applyMessage(state, changeOf(1, "marks-changed", {{words("key"), keyJson(words("a"))}, {words("marks"), marks}}),
                 kNow);
    const Marks known = state.find(words("a:3306"))->server.marks;
    QCOMPARE(known.downtime->owner, words("ann"));
    QVERIFY(known.inMaintenance);
    QVERIFY(known.promotionRule == PromotionRule::MustNot);
}

void TstReducer::changesByHandAreFollowed()
{
    FleetState state = small();
    const auto plan = [](const char *hash) {
        const QJsonObject target{{words("host"), words("c")}, {words("port"), 3306}};
        const QJsonObject step{{words("id"), 1}, {words("kind"), words("point-to")}, {words("target"), target}};
        return QJsonObject{{words("hash"), words(hash)},
                           {words("stages"), QJsonArray{QJsonObject{{words("steps"), QJsonArray{step}}}}}};
    };
    const auto tell = [&](int number, const char *kind, const QJsonObject &members) {
        return applyMessage(state, changeOf(number, kind, members), kNow);
    };
    const QString uid = words("7:ab");
    const Applied begun =
        tell(1, "plan-begun", {{words("uid"), uid}, {words("by"), words("ann")}, {words("plan"), plan("x")}});
    QCOMPARE(begun.reading, Reading::Applied);
    QVERIFY(begun.changes.operations);
    QVERIFY(!begun.changes.recoveries);
    QCOMPARE(state.operations.size(), 1);
    QCOMPARE(state.operations[0].by, words("ann"));
    QCOMPARE(state.operations[0].plan.steps().value(0).target, words("c:3306"));
    const auto step = [&](const char *how) {
        return QJsonObject{
            {words("step"), QJsonObject{{words("recoveryUid"), uid}, {words("id"), 1}, {words("state"), words(how)}}}};
    };
    QVERIFY(tell(2, "recovery-step", step("started")).changes.operations);
    tell(3, "recovery-step", step("done"));
    QCOMPARE(state.operations[0].steps.size(), 1);
    QCOMPARE(state.operations[0].steps[0].state, words("done"));
    // A checkpoint makes the plan again: it is still the requested change.
    tell(4, "recovery-planned", {{words("uid"), uid}, {words("plan"), plan("y")}});
    QCOMPARE(state.operations[0].plan.hash, words("y"));
    QCOMPARE(state.operations[0].askedFor, words("x"));
    QVERIFY(!state.operations[0].ended);
    tell(5, "plan-ended",
         {{words("uid"), uid},
          {words("successful"), false},
          {words("undone"), true},
          {words("errors"), QJsonArray{words("no")}}});
    QVERIFY(state.operations[0].ended && state.operations[0].undone && !state.operations[0].successful);
    QCOMPARE(state.operations[0].errors, QStringList{words("no")});
    QVERIFY(state.recoveries.isEmpty());
    QCOMPARE(tell(6, "plan-begun", {}).reading, Reading::Malformed);
}

BATON_TEST(TstReducer)
#include "tst_reducer.moc"
