// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/plan/plan.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace baton;
using namespace baton::test;

namespace {

Plan sample()
{
    Plan plan;
    plan.kind = QStringLiteral("dead-master");
    plan.clusterName = QStringLiteral("m:3306");
    plan.oldMaster = keyOf(QStringLiteral("m"));
    plan.successor = {QStringLiteral("::1"), 3307};
    plan.summary = QStringLiteral("summary");
    Step move{3,      StepKind::PointTo,    keyOf(QStringLiteral("b")), plan.successor, {}, {}, QStringLiteral("why"),
              1500ms, OnFailure::LoseTarget};
    Step downtime{4,  StepKind::BeginDowntime, plan.oldMaster, {}, {}, QStringLiteral("lost-in-recovery"), {},
                  5s, OnFailure::Continue};
    Step hooks{5, StepKind::RunHooks, {}, {}, QStringLiteral("PostFailoverProcesses"), {}, {}, 60s, OnFailure::Abort};
    plan.stages = {{QStringLiteral("Move"), {move, downtime}, true, false},
                   {QStringLiteral("Hooks"), {hooks}, false, true}};
    plan.replicas = {{keyOf(QStringLiteral("b")), ReplicaFate::Lost, 2, QStringLiteral("late"), 7}};
    plan.knownLoss = 9;
    plan.warnings = {QStringLiteral("careful")};
    return plan;
}

using Change = void (*)(Plan &);

} // namespace

Q_DECLARE_METATYPE(Change)

class TstPlanJson : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void roundTrip()
    {
        const QByteArray text = QJsonDocument(toJson(sample())).toJson();
        const Result<Plan> plan = planFromJson(QJsonDocument::fromJson(text).object());
        QVERIFY(plan.ok());
        QCOMPARE(QJsonDocument(toJson(*plan)).toJson(), text);
        QCOMPARE(plan->hash(), sample().hash());
        QCOMPARE(plan->successor, sample().successor);
        QCOMPARE(plan->stages.at(0).steps.at(0).budget, Duration(1500ms));
        QCOMPARE(plan->stages.at(1).steps.at(0).target, InstanceKey{});
        QVERIFY(plan->stages.at(0).pointOfNoReturn && plan->stages.at(1).forecast);
    }

    void aPortWithoutAHostIsNoServer()
    {
        QJsonObject json = toJson(sample());
        json[QStringLiteral("failed")] = QJsonObject{{QStringLiteral("port"), 3306}};
        const Plan plan = planFromJson(json).value();
        QCOMPARE(plan.oldMaster, InstanceKey{});
        QCOMPARE(planFromJson(toJson(plan)).value().hash(), plan.hash());
    }

    void everyWordIsReadBack()
    {
        for (int kind = 0; kind <= int(StepKind::Checkpoint); ++kind) {
            Plan plan = sample();
            plan.stages[0].steps[0].kind = StepKind(kind);
            QVERIFY(!toString(StepKind(kind)).isEmpty());
            QCOMPARE(toString(planFromJson(toJson(plan))->stages[0].steps[0].kind), toString(StepKind(kind)));
        }
        for (int fate = 0; fate <= int(ReplicaFate::Left); ++fate) {
            Plan plan = sample();
            plan.replicas[0].fate = ReplicaFate(fate);
            QCOMPARE(toString(planFromJson(toJson(plan))->replicas[0].fate), toString(ReplicaFate(fate)));
        }
    }

    void othersPlansAreRefused()
    {
        QJsonObject json = toJson(sample());
        json[QStringLiteral("version")] = 2;
        QCOMPARE(planFromJson(json).error().code, ErrorCode::InvalidArgument);
        json = toJson(sample());
        QJsonArray stages = json[QStringLiteral("stages")].toArray();
        QJsonObject stage = stages[0].toObject();
        stage[QStringLiteral("steps")] = QJsonArray{QJsonObject{{QStringLiteral("kind"), QStringLiteral("explode")}}};
        stages[0] = stage;
        json[QStringLiteral("stages")] = stages;
        QVERIFY(planFromJson(json).error().message.contains(QStringLiteral("unknown step \"explode\"")));
        QVERIFY(!planFromJson({}).ok());
    }

    void theHashFollowsTheDecision_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<bool>("differs");
        const auto row = [](const char *name, bool differs, Change change) {
            QTest::newRow(name) << change << differs;
        };
        row("nothing", false, [](Plan &) {});
        row("summary", false, [](Plan &p) { p.summary = QStringLiteral("other words"); });
        row("warning", false, [](Plan &p) { p.warnings.clear(); });
        row("step's why", false, [](Plan &p) { p.stages[0].steps[0].why = QStringLiteral("because"); });
        row("replica's why", false, [](Plan &p) { p.replicas[0].why.clear(); });
        row("title", false, [](Plan &p) { p.stages[0].title = QStringLiteral("Go"); });
        row("kind", true, [](Plan &p) { p.kind = QStringLiteral("relocate"); });
        row("failed", true, [](Plan &p) { p.oldMaster.port = 1; });
        row("successor", true, [](Plan &p) { p.successor.host = QStringLiteral("x"); });
        row("step's kind", true, [](Plan &p) { p.stages[0].steps[0].kind = StepKind::Drain; });
        row("step's target", true, [](Plan &p) { p.stages[0].steps[0].target.port = 1; });
        row("step's other server", true, [](Plan &p) { p.stages[0].steps[0].other = {}; });
        row("hooks", true, [](Plan &p) { p.stages[1].steps[0].hooks = QStringLiteral("x"); });
        row("what a failure does", true, [](Plan &p) { p.stages[0].steps[0].onFailure = OnFailure::Abort; });
        row("a step less", true, [](Plan &p) { p.stages[0].steps.removeLast(); });
        row("order", true, [](Plan &p) { p.stages[0].steps.swapItemsAt(0, 1); });
        row("point of no return", true, [](Plan &p) { p.stages[0].pointOfNoReturn = false; });
        row("fate", true, [](Plan &p) { p.replicas[0].fate = ReplicaFate::Reattached; });
        row("unknown loss", true, [](Plan &p) { p.unknownLoss = QStringLiteral("no semi-sync"); });
        row("loss", true, [](Plan &p) { p.knownLoss = 0; });
    }
    void theHashFollowsTheDecision()
    {
        QFETCH(Change, change);
        QFETCH(bool, differs);
        Plan plan = sample();
        change(plan);
        QCOMPARE(plan.hash() != sample().hash(), differs);
    }
};

BATON_TEST(TstPlanJson)
#include "tst_planjson.moc"
