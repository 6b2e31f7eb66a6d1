// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/destinations.h"
#include "app/session/plannedchange.h"
#include "tests/support/answeringservice.h"
#include "tests/support/testmain.h"
#include "tests/unit/app/messages.h"
#include "tests/unit/app/testconsole.h"

using namespace baton;
using namespace baton::test;
using namespace baton::ui;

namespace {

QJsonObject plannedStep(int id, const char *kind, const QString &target, const QString &other = {})
{
    const auto key = [](const QString &host) {
        return host.isEmpty() ? QJsonValue() : QJsonObject{{words("host"), host}, {words("port"), 3306}};
    };
    return {{words("id"), id},
            {words("kind"), words(kind)},
            {words("target"), key(target)},
            {words("other"), key(other)},
            {words("why"), words("because")},
            {words("budgetMicroseconds"), 5000000}};
}

/// Moves `c` below `below`.
QJsonObject planJson(const char *hash, const QString &below, QJsonObject more = {})
{
    const QJsonObject stop{{words("steps"), QJsonArray{plannedStep(1, "stop-replication", words("c"))}}};
    const QJsonObject point{{words("pointOfNoReturn"), true},
                            {words("steps"), QJsonArray{plannedStep(2, "point-to", words("c"), below)}}};
    more.insert(words("hash"), words(hash));
    more.insert(words("clusterName"), words("m:3306"));
    more.insert(words("summary"), words("c moves"));
    more.insert(words("command"), words("relocate -i c:3306 -d a:3306"));
    more.insert(words("stages"), QJsonArray{stop, point});
    more.insert(words("moves"), QJsonArray{QJsonObject{}});
    return more;
}

QByteArray answerJson(const char *code, const char *message, const QJsonValue &details = {})
{
    return json({{words("Code"), words(code)}, {words("Message"), words(message)}, {words("Details"), details}});
}

} // namespace

/// A change by hand against a service whose answers the test sets; the feed's messages come from the test, too.
class TstPlannedChange : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void whereAServerCanGo();
    void whoCannotBeAsked();
    void aPlanIsShown();
    void writesStopOnlyForWhoTypesTheName();
    void runsStepByStepAndCanBeTakenBack();
    void aPlanThatIsOutOfDate();
    void refusals_data();
    void refusals();
    void aFailureTellsWhatWasTakenBack();
    void aSwitchTellsWhoCouldTakeOverAndHowLongItTook();
    void whatIsLeftUndoneIsShown();
    void anAnswerThatNeverComes();
    void anotherNodeDoesNotTellHowItEnded();

private:
    template<typename Type>
    Type &make(const char *name)
    {
        m_object = m_console->make(QByteArray(name) + " {}");
        return *qobject_cast<Type *>(m_object.get());
    }
    PlannedChange &planned(const QJsonObject &plan)
    {
        auto &change = make<PlannedChange>("PlannedChange");
        say("200 OK", answerJson("OK", "c moves", plan));
        change.preview(m_operation);
        [&] { QTRY_COMPARE(change.state(), int(ChangeState::Ready)); }();
        return change;
    }
    void say(const char *status, const QByteArray &answer)
    {
        m_service->status = status;
        m_service->answer = answer;
        m_service->request.clear();
    }
    void tell(const char *kind, const QJsonObject &members)
    {
        m_console->store.take(changeOf(++m_number, kind, members));
        m_console->store.flush();
    }
    void begins(const QString &uid, const QJsonObject &plan)
    {
        tell("plan-begun", {{words("uid"), uid}, {words("plan"), plan}});
    }
    static int progress(const PlannedChange &change, int step)
    {
        return change.steps().value(step).toMap()[words("progress")].toInt();
    }

    const QStringList m_operation{words("relocate"), words("c"), words("3306"), words("a"), words("3306")};
    int m_number = 0;
    std::unique_ptr<AnsweringService> m_service;
    std::unique_ptr<TestConsole> m_console;
    std::unique_ptr<QObject> m_object;
};

void TstPlannedChange::init()
{
    m_object.reset();
    m_console.reset();
    m_console = std::make_unique<TestConsole>();
    m_service = std::make_unique<AnsweringService>();
    m_console->session.connectTo(m_service->address(), {}, {});
    QTRY_VERIFY(m_service->request.contains("\r\n\r\n")); // the feed's
    m_console->store.take(smallFleet());
    m_console->store.flush();
    m_number = 0;
}

void TstPlannedChange::whereAServerCanGo()
{
    auto &places = make<Destinations>("Destinations");
    say("200 OK", R"([{"key":{"Hostname":"a","Port":3306},"possible":true,"method":"gtid","why":"",
                       "operation":["relocate","c","3306","a","3306"]},
                      {"key":{"Hostname":"m","Port":3306},"possible":false,"method":"","why":"no binary log","operation":[]}])");
    places.ask(words("c:3306"), true);
    QVERIFY(places.asking());
    QTRY_VERIFY(!places.asking());
    QVERIFY2(m_service->request.startsWith("GET /api/v2/destinations/c/3306?replicas=1 "),
             m_service->request.constData());
    QCOMPARE(places.possible(), QStringList{words("a:3306")});
    QCOMPARE(places.operationTo(words("a:3306")), m_operation);
    QCOMPARE(places.operationTo(words("m:3306")), QStringList());
    QCOMPARE(places.at(words("m:3306")).toMap()[words("why")].toString(), words("no binary log"));
    QVERIFY(places.at(words("x:3306")).isNull());
    places.reset();
    QVERIFY(places.possible().isEmpty() && places.key().isEmpty());
}

void TstPlannedChange::whoCannotBeAsked()
{
    auto &places = make<Destinations>("Destinations");
    say("401 Unauthorized", "Unauthorized");
    places.ask(words("c:3306"));
    QTRY_COMPARE(places.refusal(), int(Refusal::NotAllowed));
    say("404 Not Found", "404 page not found"); // a service that does not know the question
    places.ask(words("c:3306"));
    QTRY_COMPARE(places.refusal(), int(Refusal::Said));
    QVERIFY(!places.message().isEmpty());
    m_console->session.disconnectNow();
    places.ask(words("c:3306"));
    QCOMPARE(places.refusal(), int(Refusal::NotReached));
}

void TstPlannedChange::aPlanIsShown()
{
    const QJsonArray others{QJsonObject{{words("method"), words("coordinates")}, {words("why"), words("slow")}}};
    PlannedChange &change =
        planned(planJson("x", words("a"), {{words("method"), words("gtid")}, {words("otherMethods"), others}}));
    QVERIFY2(m_service->request.startsWith("POST /api/relocate/c/3306/a/3306?plan=1 "), m_service->request.constData());
    QCOMPARE(change.verb(), words("relocate"));
    QCOMPARE(change.serverKey(), words("c:3306"));
    QCOMPARE(change.otherKey(), words("a:3306"));
    QCOMPARE(change.command(), words("baton -c relocate -i c:3306 -d a:3306"));
    QCOMPARE(change.otherMethods().size(), 1);
    QVERIFY(change.outageMs().isNull());
    QCOMPARE(change.nameToType(), QString());
    QCOMPARE(change.steps().size(), 2);
    const QVariantMap last = change.steps().constLast().toMap();
    QCOMPARE(last[words("target")].toString(), words("c:3306"));
    QCOMPARE(last[words("other")].toString(), words("a:3306"));
    QCOMPARE(last[words("budgetMs")].toInt(), 5000);
    QVERIFY(last[words("noReturn")].toBool());
    QVERIFY(!change.steps().constFirst().toMap()[words("noReturn")].toBool());
    change.close();
    QVERIFY(!change.isOpen());
    QCOMPARE(change.steps().size(), 0);
}

void TstPlannedChange::writesStopOnlyForWhoTypesTheName()
{
    PlannedChange &change = planned(planJson("x", words("a"), {{words("outageMicroseconds"), 300000}}));
    QCOMPARE(change.outageMs().toInt(), 300);
    QCOMPARE(change.nameToType(), words("m:3306"));
    m_service->request.clear();
    change.confirm();
    change.confirm(words("m"));
    QCOMPARE(change.state(), int(ChangeState::Ready));
    QCOMPARE(m_service->request, QByteArray());
    change.confirm(words(" m:3306 "));
    QCOMPARE(change.state(), int(ChangeState::Running));
}

void TstPlannedChange::runsStepByStepAndCanBeTakenBack()
{
    const QJsonObject plan = planJson("x", words("a"));
    begins(words("before"), plan); // the same change was made earlier
    PlannedChange &change = planned(plan);
    m_service->silent = true;
    m_service->request.clear();
    change.confirm();
    QTRY_VERIFY(m_service->request.contains("\r\n\r\n"));
    QVERIFY2(m_service->request.startsWith("POST /api/relocate/c/3306/a/3306?confirm=x "),
             m_service->request.constData());
    change.close();
    change.preview(m_operation);
    QCOMPARE(change.state(), int(ChangeState::Running)); // it cannot be put away
    QCOMPARE(progress(change, 0), int(StepProgress::Planned));
    begins(words("now"), plan);
    const auto step = [&](int id, const char *kind, const char *state) {
        tell("recovery-step",
             {{words("step"),
               QJsonObject{{words("recoveryUid"), words("now")},
                           {words("id"), id},
                           {words("kind"), words(kind)},
                           {words("target"), keyJson(words("c"))},
                           {words("state"), words(state)}}}});
    };
    step(1, "stop-replication", "started");
    QTRY_COMPARE(progress(change, 0), int(StepProgress::Started));
    step(1, "stop-replication", "done");
    step(2, "point-to", "started");
    QTRY_COMPARE(progress(change, 1), int(StepProgress::Started));
    QCOMPARE(progress(change, 0), int(StepProgress::Done));

    // The answer may come before the feed's last message. The undo is asked for then, and again after every change.
    m_service->answer = answerJson("OK", "moved", planJson("y", words("b")));
    m_service->speakUp();
    QTRY_COMPARE(change.state(), int(ChangeState::Done));
    QCOMPARE(progress(change, 1), int(StepProgress::Unknown));
    step(2, "point-to", "done");
    QTRY_COMPARE(progress(change, 1), int(StepProgress::Done));
    QTRY_VERIFY(change.undoable());
    QVERIFY(m_service->request.contains("POST /api/undo/c/3306?plan=1 "));
    say("409 Conflict", answerJson("ERROR", "c was moved since"));
    m_console->store.take(serverChange(++m_number, serverJson(words("c"), words("m"), words("m"))));
    QTRY_VERIFY(!change.undoable());
    QCOMPARE(change.undoWhy(), words("c was moved since"));
    say("200 OK", answerJson("OK", "back", planJson("z", words("b"))));
    change.undo();
    QTRY_COMPARE(change.state(), int(ChangeState::Ready));
    QCOMPARE(change.verb(), words("undo"));
}

void TstPlannedChange::aPlanThatIsOutOfDate()
{
    PlannedChange &change = planned(planJson("x", words("a")));
    say("409 Conflict", answerJson("ERROR", "a is gone", planJson("y", words("b"))));
    change.confirm();
    QTRY_COMPARE(change.state(), int(ChangeState::Changed));
    QCOMPARE(change.message(), words("a is gone"));
    QCOMPARE(change.formerSummary(), words("c moves"));
    QCOMPARE(change.differences().size(), 1);
    QCOMPARE(change.differences().constFirst().toMap()[words("other")].toString(), words("a:3306"));
    QVERIFY(!change.steps().constFirst().toMap()[words("isNew")].toBool());
    QVERIFY(change.steps().constLast().toMap()[words("isNew")].toBool());
    say("200 OK", answerJson("OK", "moved"));
    change.confirm();
    QTRY_COMPARE(change.state(), int(ChangeState::Done));
    QVERIFY2(m_service->request.contains("?confirm=y "), m_service->request.constData());
}

void TstPlannedChange::refusals_data()
{
    QTest::addColumn<QByteArray>("status");
    QTest::addColumn<QByteArray>("answer");
    QTest::addColumn<int>("refusal");
    QTest::newRow("said") << QByteArray("409 Conflict") << answerJson("ERROR", "a has no binary log")
                          << int(Refusal::Said);
    QTest::newRow("read-only") << QByteArray("500 Internal Server Error") << answerJson("ERROR", "Unauthorized")
                               << int(Refusal::NotAllowed);
    QTest::newRow("not the leader") << QByteArray("404 Not Found") << QByteArray(R"("Not leader")")
                                    << int(Refusal::LeaderElsewhere);
}

/// Whether the plan or its confirmation is refused, nothing has been changed.
void TstPlannedChange::refusals()
{
    QFETCH(QByteArray, status);
    QFETCH(QByteArray, answer);
    PlannedChange &change = planned(planJson("x", words("a")));
    say(status.constData(), answer);
    change.confirm();
    QTRY_COMPARE(change.state(), int(ChangeState::Refused));
    QTEST(change.refusal(), "refusal");
    change.preview(m_operation);
    QCOMPARE(change.state(), int(ChangeState::Planning));
    QTRY_COMPARE(change.state(), int(ChangeState::Refused));
    QTEST(change.refusal(), "refusal");
    QVERIFY(!change.isConfirmable());
}

void TstPlannedChange::aFailureTellsWhatWasTakenBack()
{
    const QJsonObject plan = planJson("x", words("a"));
    PlannedChange &change = planned(plan);
    say("500 Internal Server Error", answerJson("ERROR", "a refused; all taken back"));
    change.confirm();
    QTRY_COMPARE(change.state(), int(ChangeState::Refused));
    begins(words("now"), plan); // the feed's message comes after the answer
    QTRY_COMPARE(change.state(), int(ChangeState::Failed));
    tell("plan-ended",
         {{words("uid"), words("now")}, {words("undone"), true}, {words("errors"), QJsonArray{words("a refused")}}});
    QTRY_VERIFY(change.undone());
    QCOMPARE(change.errors(), QStringList{words("a refused")});
    QCOMPARE(change.message(), words("a refused; all taken back"));
}

void TstPlannedChange::aSwitchTellsWhoCouldTakeOverAndHowLongItTook()
{
    const auto server = [](const char *host) {
        return QJsonObject{{words("host"), words(host)}, {words("port"), 3306}};
    };
    const auto replica = [&](const char *host, int rank, const char *why) {
        return QJsonObject{{words("key"), server(host)}, {words("rank"), rank}, {words("why"), words(why)}};
    };
    const QJsonObject plan =
        planJson("x", words("a"),
                 {{words("successor"), server("b")},
                  {words("replicas"), QJsonArray{replica("a", 0, "must not"), replica("b", 1, "has all")}}});
    PlannedChange &change = planned(plan);
    QCOMPARE(change.candidates().size(), 2);
    const QVariantMap best = change.candidates().constFirst().toMap();
    QCOMPARE(best[words("key")].toString(), words("b:3306"));
    QVERIFY(best[words("chosen")].toBool());
    QVERIFY(change.measuredOutageMs().isNull());
    change.confirm(change.nameToType());
    begins(words("now"), plan);
    const auto step = [&](int id, const char *kind, const char *started, const char *ended) {
        tell("recovery-step",
             {{words("step"),
               QJsonObject{{words("recoveryUid"), words("now")},
                           {words("id"), id},
                           {words("kind"), words(kind)},
                           {words("target"), QJsonObject{{words("Hostname"), words("b")}, {words("Port"), 3306}}},
                           {words("state"), words("done")},
                           {words("startedAt"), words(started)},
                           {words("endedAt"), words(ended)}}}});
    };
    step(1, "set-read-only", "2026-01-01T00:00:00.100Z", "2026-01-01T00:00:00.101Z");
    step(2, "set-writeable", "2026-01-01T00:00:00.110Z", "2026-01-01T00:00:00.116Z");
    QTRY_COMPARE(change.measuredOutageMs().toInt(), 16);
}

void TstPlannedChange::whatIsLeftUndoneIsShown()
{
    PlannedChange &change = planned(planJson("x", words("a")));
    say("200 OK\r\nWarning: 199 - \"2 sessions were killed.\"", answerJson("OK", "c moved", {}));
    change.confirm();
    QTRY_COMPARE(change.state(), int(ChangeState::Done));
    QCOMPARE(change.remarks(), words("2 sessions were killed."));
}

void TstPlannedChange::anAnswerThatNeverComes()
{
    const QJsonObject plan = planJson("x", words("a"));
    PlannedChange &change = planned(plan);
    m_service->hangsUp = true;
    change.confirm();
    QTRY_COMPARE(change.state(), int(ChangeState::Unsure));
    begins(words("now"), plan);
    QTRY_COMPARE(change.state(), int(ChangeState::Running));
    tell("plan-ended", {{words("uid"), words("now")}, {words("successful"), true}});
    QTRY_COMPARE(change.state(), int(ChangeState::Done));
    m_console->session.disconnectNow();
    QTRY_VERIFY(!change.isOpen());
}

void TstPlannedChange::anotherNodeDoesNotTellHowItEnded()
{
    const QJsonObject plan = planJson("x", words("a"));
    PlannedChange &change = planned(plan);
    m_service->hangsUp = true;
    change.confirm();
    QTRY_COMPARE(change.state(), int(ChangeState::Unsure));
    begins(words("now"), plan);
    QTRY_COMPARE(change.state(), int(ChangeState::Running));
    m_console->store.take(smallFleet());
    QTRY_COMPARE(change.state(), int(ChangeState::Unsure));
    change.close();
    QVERIFY(!change.isOpen());
}

BATON_TEST(TstPlannedChange)
#include "tst_plannedchange.moc"
