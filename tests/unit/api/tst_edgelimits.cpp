// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/process.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/echoedge.h"
#include "tests/unit/api/rawclient.h"

#include <QScopeGuard>
#include <QSignalSpy>
#include <QTimer>
#include <atomic>
#include <list>
#include <sys/resource.h>
#include <thread>

using namespace baton;
using namespace baton::test;
using namespace std::chrono_literals;

class TstEdgeLimits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cutsOffTheSlow_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<int>("status"); // 0: closed without a word
        QTest::newRow("header") << QByteArray("GET / HTTP/1.1\r\nHos") << 408;
        QTest::newRow("body") << QByteArray("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nab") << 408;
        QTest::newRow("forgotten answer") << QByteArray("GET /later HTTP/1.1\r\nHost: a\r\n\r\n") << 504;
        QTest::newRow("silent") << QByteArray() << 0;
    }
    void cutsOffTheSlow()
    {
        QFETCH(QByteArray, bytes);
        EdgeLimits limits;
        limits.headerWithin = limits.bodyWithin = limits.answerWithin = limits.idleClose = 80ms;
        EchoEdge echo(limits);
        RawClient client(echo.edge.port());
        client.send(bytes);
        QTEST(client.receive().status, "status");
        QVERIFY(client.closed());
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 0; }));
        for (const Responder &late : echo.kept)
            late.answer({200, {}, "too late", {}});
    }

    void cutsOffAReaderThatTakesNothing()
    {
        EdgeLimits limits;
        limits.sendProgressWithin = 100ms;
        EchoEdge echo(limits);
        QTcpSocket reader;
        reader.setReadBufferSize(1);
        reader.connectToHost(QHostAddress(QHostAddress::LocalHost), echo.edge.port());
        reader.write("GET /later HTTP/1.1\r\nHost: a\r\n\r\n");
        QVERIFY(RawClient::spin([&] { return echo.kept.size() == 1; }));
        makeNarrow(reader);
        echo.kept[0].answer({200, {}, QByteArray(1 << 20, 'x'), {}});
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 0; }));
    }

    void turnsAwayWhenFull()
    {
        EdgeLimits limits;
        limits.maxConnections = 2;
        EchoEdge echo(limits);
        RawClient one(echo.edge.port());
        RawClient two(echo.edge.port());
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 2; }));
        for (RawClient *busy : {&one, &two})
            busy->send("GET /later HTTP/1.1\r\nHost: a\r\n\r\n");
        QVERIFY(RawClient::spin([&] { return echo.kept.size() == 2; }));
        {
            RawClient three(echo.edge.port());
            QCOMPARE(three.receive().status, 503);
            QVERIFY(three.closed());
        }
        one.abort();
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 1; }));
        RawClient four(echo.edge.port());
        QCOMPARE(four.get("/x").status, 200);
    }

    /// Idle connections must not keep a health check from its answer.
    void idleClientsGoWhenFull()
    {
        EdgeLimits limits;
        limits.maxConnections = 2;
        EchoEdge echo(limits);
        RawClient first(echo.edge.port());
        QCOMPARE(first.get("/x").status, 200);
        RawClient silent(echo.edge.port());
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 2; }));
        RawClient health(echo.edge.port());
        QCOMPARE(health.get("/x").status, 200);
        QVERIFY(first.closed());
    }

    /// A connection with half a request counts as idle since that request began.
    void halfRequestsGiveWay()
    {
        EdgeLimits limits;
        limits.maxConnections = 2;
        EchoEdge echo(limits);
        RawClient half(echo.edge.port()), later(echo.edge.port());
        half.send("GET /x HTTP/1.1\r\nHo");
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 2; }));
        RawClient body(echo.edge.port());
        body.send("POST /x HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nab");
        QVERIFY(RawClient::spin([&] { return !half.connected() || !later.connected(); }));
        for (int i = 0; i < 5; ++i) {
            RawClient health(echo.edge.port());
            QCOMPARE(health.get("/x").status, 200);
        }
    }

    /// Clients that reconnect as soon as they are closed are accepted a few at a time, so that others get their turn.
    void returningClientsLeaveOthersTheirTurn()
    {
        EdgeLimits limits;
        limits.maxConnections = 8;
        EchoEdge echo(limits);
        std::atomic<bool> ended = false;
        std::vector<std::thread> pool;
        for (int i = 0; i < 12; ++i)
            pool.emplace_back([&ended, port = echo.edge.port()] {
                while (!ended) {
                    QTcpSocket socket;
                    socket.connectToHost(QHostAddress::LocalHost, port);
                    while (!ended && socket.state() != QAbstractSocket::UnconnectedState)
                        socket.waitForDisconnected(50);
                }
            });
        int turns = 0;
        QTimer turn;
        connect(&turn, &QTimer::timeout, [&turns] { ++turns; });
        turn.start(10);
        const bool turned = RawClient::spin([&turns] { return turns >= 20; });
        int status = 0;
        for (int tries = 0; tries < 200 && status != 200;
             ++tries) { // with so few connections the next client may push this one out before its request
            RawClient health(echo.edge.port());
            status = health.get("/x").status;
        }
        ended = true;
        for (std::thread &one : pool)
            one.join();
        QVERIFY(turned);
        QCOMPARE(status, 200);
    }

    /// Idle connections are closed when file descriptors run short.
    void idleClientsGoWhenFilesRunOut()
    {
        rlimit usual{};
        QCOMPARE(::getrlimit(RLIMIT_NOFILE, &usual), 0);
        rlimit few = usual;
        few.rlim_cur = rlim_t(fileLimit() - filesLeft() + 40);
        QCOMPARE(::setrlimit(RLIMIT_NOFILE, &few), 0);
        const auto restored = qScopeGuard([&] { ::setrlimit(RLIMIT_NOFILE, &usual); });
        EdgeLimits limits;
        limits.spareFiles = 8;
        EchoEdge echo(limits);
        std::list<RawClient> clients; // each takes two descriptors, as both ends are in this process
        for (int i = 0; i < 16; ++i) {
            clients.emplace_back(echo.edge.port());
            QCOMPARE(clients.back().get("/x").status, 200);
        }
        QVERIFY(clients.front().closed());
        QVERIFY(clients.back().connected());
        QVERIFY(filesLeft() >= 4);
    }

    /// What crashed Qt HTTP Server 6.4: clients that leave before their answer is found.
    void survivesClientsThatLeaveBeforeTheirAnswer()
    {
        EchoEdge echo;
        for (int i = 0; i < 1000; ++i) {
            RawClient client(echo.edge.port());
            client.send("GET /later HTTP/1.1\r\nHost: a\r\n\r\nGET /next HTTP/1.1\r\nHost: a\r\n\r\n");
            QVERIFY(RawClient::spin([&] { return echo.kept.size() == size_t(i + 1); }));
            client.abort();
            if (i % 2 == 0) // half are answered before the edge can have noticed
                echo.kept.back().answer({200, {}, "gone?", {}});
        }
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 0; }));
        std::thread([kept = std::move(echo.kept)]() mutable { kept.clear(); }).join(); // rights die anywhere
        RawClient client(echo.edge.port());
        QCOMPARE(client.get("/x").status, 200);
    }

    void handsAuthorisedWebSocketsOver()
    {
        EchoEdge echo;
        QWebSocket client;
        QSignalSpy connected(&client, &QWebSocket::connected);
        QSignalSpy text(&client, &QWebSocket::textMessageReceived);
        client.open(QUrl(QStringLiteral("ws://127.0.0.1:%1/feed").arg(echo.edge.port())));
        QVERIFY(connected.wait(test::kHangLimitMs));
        QVERIFY(RawClient::spin([&] { return echo.sockets.size() == 1; }));
        QCOMPARE(echo.edge.connections(), 0);
        echo.sockets[0]->sendTextMessage(QStringLiteral("hi"));
        QVERIFY(text.wait(test::kHangLimitMs));
        QCOMPARE(text[0][0].toString(), QStringLiteral("hi"));
    }

    void refusesBadHandshakes_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("version");
        QTest::addColumn<int>("status");
        const QByteArray good = QByteArray(16, 'k').toBase64();
        QTest::newRow("stranger") << QByteArray("/other") << good << QByteArray("13") << 403;
        QTest::newRow("short key") << QByteArray("/feed") << QByteArray("abc") << QByteArray("13") << 400;
        QTest::newRow("old version") << QByteArray("/feed") << good << QByteArray("8") << 426;
    }
    void refusesBadHandshakes()
    {
        QFETCH(QByteArray, path);
        QFETCH(QByteArray, key);
        QFETCH(QByteArray, version);
        EchoEdge echo;
        RawClient client(echo.edge.port());
        const RawAnswer answer = client.ask("GET " + path
                                            + " HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                                              "Sec-WebSocket-Key: "
                                            + key + "\r\nSec-WebSocket-Version: " + version + "\r\n\r\n");
        QTEST(answer.status, "status");
        QVERIFY(client.closed());
        QVERIFY(echo.sockets.empty());
    }

    void survivesHandshakesThatBreakOff()
    {
        EchoEdge echo;
        for (int i = 0; i < 50; ++i) {
            RawClient client(echo.edge.port());
            client.send(
                "GET /feed HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: "
                + QByteArray(16, 'k').toBase64() + "\r\nSec-WebSocket-Version: 13\r\n\r\n");
            client.abort();
        }
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 0; }));
        RawClient client(echo.edge.port());
        QCOMPARE(client.get("/x").status, 200);
    }
};

BATON_TEST(TstEdgeLimits)
#include "tst_edgelimits.moc"
