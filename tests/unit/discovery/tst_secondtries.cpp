// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/names/oneserver.h"
#include "server/discovery/probes/probing.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

using Then = ScriptedServer::Then;
using Visits = QList<ScriptedServer::Visit>;
Q_DECLARE_METATYPE(Visits)

namespace {

constexpr ScriptedServer::Visit kAnswersAll{ScriptedServer::kAll};
constexpr ScriptedServer::Visit kEndsAfterOne{1, Then::HangsUp};
constexpr ScriptedServer::Visit kTurnedAway{0, Then::Waits, false, true};

LinkOptions waitingLong()
{
    LinkOptions options;
    options.readTimeoutSeconds = 20;
    return options;
}

/// No session of this server waits for anything.
ScriptedServer::Row idleAnswer(const QByteArray &statement)
{
    return statement.contains("PROCESSLIST WHERE ID") ? ScriptedServer::Row() : ScriptedServer::Row{{"server_id", "7"}};
}

/// For a server that was probed before, but not over this connection.
ProbeOrder orderTo(const ScriptedServer &server)
{
    ProbeOrder order;
    order.key = server.key();
    order.channel = std::make_shared<ProbeChannel>(*socketNetwork({}), order.key, waitingLong(), ProbeQuestions{});
    order.begun = std::make_shared<std::atomic<Duration::rep>>(0);
    order.isNeeded = std::make_shared<std::atomic<bool>>(false);
    Server known;
    known.instance.key = order.key;
    known.instance.version = ServerVersion::parse(u"8.4.6"_s);
    order.before = std::make_shared<const Server>(known);
    order.channel->memory.version = known.instance.version;
    return order;
}

ProbeDone askAlone(ProbeOrder &order)
{
    ProbeDone done = askOne(order, SystemClock(), [](const DiagnosisNote &) {});
    order.channel = done.channel;
    return done;
}

ProbeDone askAmongOthers(ProbeOrder &order)
{
    ProbeDone done;
    askTogether(
        {order}, SystemClock(), [&](std::vector<ProbeDone> all) { done = std::move(all.front()); },
        [&](ProbeOrder alone) { done = askAlone(alone); });
    order.channel = done.channel;
    return done;
}

} // namespace

/// What a probe does when its connection breaks, and what further connections are for.
class TstSecondTries : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// Firewalls and restarts break connections to servers that are well.
    void aServerWhoseConnectionBrokeIsAskedOverANewOne_data()
    {
        QTest::addColumn<Visits>("visits");
        QTest::addColumn<bool>("together");
        for (const bool together : {false, true}) {
            const QByteArray manner = together ? ", asked together" : ", asked alone";
            QTest::newRow(QByteArray("once" + manner).constData()) << Visits{kEndsAfterOne, kAnswersAll} << together;
            QTest::newRow(QByteArray("again while it is asked what it waits for" + manner).constData())
                << Visits{kEndsAfterOne, kEndsAfterOne, kAnswersAll} << together;
        }
    }
    void aServerWhoseConnectionBrokeIsAskedOverANewOne()
    {
        QFETCH(Visits, visits);
        QFETCH(bool, together);
        const ScriptedServer server(visits, idleAnswer);
        ProbeOrder order = orderTo(server);
        QVERIFY(askAlone(order).result.complete);
        order.lossNoticed = at(5s);
        const ProbeDone done = together ? askAmongOthers(order) : askAlone(order);
        QVERIFY2(done.result.complete && !done.result.waits,
                 qPrintable(done.result.error ? QString(done.result.error->message) : QString()));
        QCOMPARE(done.result.instance.serverId, 7U);
        QVERIFY(done.times.lossNoticed == at(5s));
        QCOMPARE(done.channel->unanswered, 0U);
        QCOMPARE(server.visits(), visits.size());
    }

    void aServerThatWentLeavesNoQuestionBehind()
    {
        ScriptedServer server({kAnswersAll}, idleAnswer);
        ProbeOrder order = orderTo(server);
        QVERIFY(askAlone(order).result.complete);
        server.hangUp();
        const ProbeDone done = askAlone(order);
        QVERIFY(!done.result.answered && !done.result.waits && done.result.error);
        QVERIFY2(done.channel->unanswered == 0, "the next probe begins anew");
    }

    /// Its host has no thread or no memory left for another connection. To replace it would be a mistake.
    void aMasterThatTakesNoNewConnectionsLives()
    {
        const ScriptedServer server({kEndsAfterOne, kAnswersAll, kTurnedAway}, idleAnswer);
        ProbeOrder order = orderTo(server);
        order.hasReplicas = true;
        QVERIFY(askAlone(order).result.complete);
        const ProbeDone done = askAlone(order);
        QVERIFY(done.result.error && done.result.waits && !done.result.answered);
        QVERIFY2(done.result.error->message.contains(u"refuses new connections"),
                 qPrintable(done.result.error->message));
    }

    void onlyServersWithReplicasGetASecondConnection()
    {
        for (const bool hasReplicas : {false, true}) {
            const ScriptedServer server({kAnswersAll}, idleAnswer);
            ProbeOrder order = orderTo(server);
            order.hasReplicas = hasReplicas;
            for (int probes = 0; probes < 2; ++probes)
                QVERIFY(askAlone(order).result.complete);
            QCOMPARE(server.visits(), hasReplicas ? 2 : 1);
        }
    }

    void aSecondConnectionThatIsRefusedIsTriedEveryTenSeconds()
    {
        const ScriptedServer server({{0, Then::Waits, true}});
        SpareLink spare(*socketNetwork({}), server.key(), waitingLong());
        for (const auto &[moment, visits] :
             {std::pair(0s, 1), std::pair(9s, 1), std::pair(10s, 2), std::pair(11s, 2)}) {
            spare.keepOpen(at(moment));
            QCOMPARE(server.visits(), visits);
        }
    }

    void aServerThatHangsAfterTheSecondLoginDoesNotBlockItsProbe()
    {
        for (const int answers : {0, 1}) {
            const ScriptedServer server({ScriptedServer::Visit{.answers = answers, .countsAll = true}});
            LinkOptions options;
            options.readTimeoutSeconds = 86'400; // beyond the test's own limit
            SpareLink spare(*socketNetwork({}), server.key(), options);
            spare.keepOpen(at(0s));
            QCOMPARE(server.visits(), 1);
            QVERIFY(spare.isWanted(at(10s)));
        }
    }

    void aSecondConnectionThatEndsIsNoAnswer()
    {
        const ScriptedServer server({{0, Then::HangsUp}});
        SpareLink spare(*socketNetwork({}), server.key(), waitingLong());
        spare.keepOpen(at(0s));
        QVERIFY(!spare.answers());
        const ScriptedServer well({kAnswersAll});
        SpareLink open(*socketNetwork({}), well.key(), waitingLong());
        QVERIFY2(!open.answers(), "there is none yet");
        open.keepOpen(at(0s));
        QVERIFY(open.answers() && open.answers());
    }

    void whatTheLagQueryBrings_data()
    {
        QTest::addColumn<QByteArray>("says");
        QTest::addColumn<int>("kind");
        QTest::addColumn<int>("seconds"); // -1: none
        QTest::newRow("a number") << QByteArray("42.4") << int(LagAnswer::Kind::Answered) << 42;
        QTest::newRow("no row") << QByteArray() << int(LagAnswer::Kind::Answered) << -1;
        QTest::newRow("a word") << QByteArray("soon") << int(LagAnswer::Kind::Failed) << -1;
    }
    void whatTheLagQueryBrings()
    {
        QFETCH(QByteArray, says);
        const ScriptedServer server({kAnswersAll}, [says](const QByteArray &statement) {
            if (statement.trimmed() != "SELECT lag")
                return idleAnswer(statement);
            return says.isEmpty() ? ScriptedServer::Row() : ScriptedServer::Row{{"x", says}};
        });
        ProbeOrder order = orderTo(server);
        QVERIFY(askAlone(order).result.complete);
        order.lag = u"SELECT lag"_s;
        const ProbeDone done = askAlone(order);
        QVERIFY(done.result.complete);
        QTEST(int(done.lag.kind), "kind");
        QTEST(int(done.lag.seconds.value_or(-1)), "seconds");
    }

    /// Clones say the same of themselves, so a lock shows whether two addresses lead to one server.
    void twoAddressesOfOneServer_data()
    {
        QTest::addColumn<QByteArray>("held");
        QTest::addColumn<QByteArray>("holder");
        QTest::addColumn<QString>("found");
        QTest::newRow("the same") << QByteArray("1") << QByteArray("11") << u"same"_s;
        QTest::newRow("another, where nothing has the lock") << QByteArray("1") << QByteArray() << u"different"_s;
        QTest::newRow("no lock was given") << QByteArray("0") << QByteArray("11") << u"gives no lock"_s;
    }
    void twoAddressesOfOneServer()
    {
        QFETCH(QByteArray, held);
        QFETCH(QByteArray, holder);
        QFETCH(QString, found);
        const ScriptedServer one({kAnswersAll}, [&](const QByteArray &) {
            return ScriptedServer::Row{{"held", held}, {"holder", "11"}};
        });
        const ScriptedServer other({kAnswersAll}, [&](const QByteArray &) {
            return ScriptedServer::Row{{"holder", holder}};
        });
        const Result<bool> same = isOneServer(
            one.key(), other.key(), [](const InstanceKey &key) { return std::make_unique<Link>(key, waitingLong()); });
        const QString text = !same.ok() ? QString(same.error().message) : *same ? u"same"_s : u"different"_s;
        QVERIFY2(text.endsWith(found), qPrintable(text));
    }
};

BATON_TEST(TstSecondTries)
#include "tst_secondtries.moc"
