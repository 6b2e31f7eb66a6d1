// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/api/echoedge.h"
#include "tests/unit/api/rawclient.h"

#include <QLocalSocket>
#include <QTemporaryDir>

using namespace baton;
using namespace baton::test;

class TstEdge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void answersAndKeepsTheConnection()
    {
        EchoEdge echo;
        RawClient client(echo.edge.port());
        for (int i = 0; i < 3; ++i) {
            const RawAnswer answer = client.get("/x");
            QCOMPARE(answer.status, 200);
            QCOMPARE(answer.body, "GET /x ");
            QVERIFY(answer.field("Date").endsWith("GMT"));
            QVERIFY(answer.field("Connection").isNull());
        }
        QCOMPARE(echo.edge.connections(), 1);
    }

    void answersHeadWithoutABody()
    {
        EchoEdge echo;
        RawClient client(echo.edge.port());
        const RawAnswer answer = client.ask("HEAD /x HTTP/1.1\r\nHost: a\r\n\r\n");
        QCOMPARE(answer.status, 200);
        QCOMPARE(answer.field("Content-Length"), "8");
        QCOMPARE(client.get("/y").body, "GET /y "); // nothing of a body stood between
    }

    void closesWhenAskedTo_data()
    {
        QTest::addColumn<QByteArray>("request");
        QTest::newRow("1.0") << QByteArray("GET /x HTTP/1.0\r\n\r\n");
        QTest::newRow("close") << QByteArray("GET /x HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
    }
    void closesWhenAskedTo()
    {
        QFETCH(QByteArray, request);
        EchoEdge echo;
        RawClient client(echo.edge.port());
        const RawAnswer answer = client.ask(request);
        QCOMPARE(answer.body, "GET /x ");
        QCOMPARE(answer.field("Connection"), "close");
        QVERIFY(client.closed());
    }

    void keepsA10ConnectionThatAsksForIt()
    {
        EchoEdge echo;
        RawClient client(echo.edge.port());
        const QByteArray request = "GET /x HTTP/1.0\r\nConnection: keep-alive\r\n\r\n";
        QCOMPARE(client.ask(request).field("Connection"), "keep-alive");
        QCOMPARE(client.ask(request).status, 200);
    }

    void keepsTheOrderOfPipelinedRequests()
    {
        EchoEdge echo;
        RawClient client(echo.edge.port());
        client.send("GET /later HTTP/1.1\r\nHost: a\r\n\r\nGET /2 HTTP/1.1\r\nHost: a\r\n\r\n"
                    "POST /3 HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nhiGET /4 HTTP/1.1\r\nHost: a\r\n\r\n");
        QVERIFY(RawClient::spin([&] { return echo.kept.size() == 1; }));
        QCOMPARE(client.rest(), "");
        echo.kept[0].answer({200, "text/plain", "first", {}});
        QCOMPARE(client.receive().body, "first");
        QCOMPARE(client.receive().body, "GET /2 ");
        QCOMPARE(client.receive().body, "POST /3 hi");
        QCOMPARE(client.receive().body, "GET /4 ");
    }

    void largeAnswersStayWholeAndInOrder()
    {
        EchoEdge echo;
        RawClient client(echo.edge.port());
        const QByteArray large = QByteArray(3 << 20, 'l') + "end";
        client.send("GET /later HTTP/1.1\r\nHost: a\r\n\r\nHEAD /later HTTP/1.1\r\nHost: a\r\n\r\n"
                    "GET /later HTTP/1.1\r\nHost: a\r\n\r\nGET /4 HTTP/1.1\r\nHost: a\r\n\r\n");
        for (size_t asked = 1; asked <= 3; ++asked) {
            QVERIFY(RawClient::spin([&] { return echo.kept.size() == asked; }));
            echo.kept.back().answer({200, "text/plain", large, {}});
        }
        QVERIFY(client.receive().body == large);
        QCOMPARE(client.receive(true).field("Content-Length"), QByteArray::number(large.size()));
        QVERIFY(client.receive().body == large);
        QCOMPARE(client.receive().body, "GET /4 ");
    }

    void readsBodiesInPieces()
    {
        EchoEdge echo;
        RawClient client(echo.edge.port());
        client.send("POST /x HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n3\r\na");
        QVERIFY(!RawClient::spin([&] { return echo.requests > 0; }, 50));
        client.send("bc\r\n0\r\n\r\n");
        QCOMPARE(client.receive().body, "POST /x abc");
    }

    void invitesABodyThatWaits()
    {
        EchoEdge echo;
        RawClient client(echo.edge.port());
        client.send("POST /x HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n");
        QCOMPARE(client.receive().status, 100);
        QCOMPARE(client.ask("hi").body, "POST /x hi");
    }

    /// Whatever passes the checks reaches the handler as it came, though Qt HTTP Server reads it too; and the next request
    /// is the next request.
    void handsOnWhatIsUnusual_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("fields");
        QTest::addColumn<QByteArray>("echo");
        const QByteArray host = "Host: a\r\n";
        QTest::newRow("encoded slash") << QByteArray("POST /a%2Fb%zz") << host << QByteArray("POST /a%2Fb%zz hi");
        QTest::newRow("two slashes") << QByteArray("POST //a//b") << host << QByteArray("POST //a//b hi");
        QTest::newRow("hash") << QByteArray("POST /a#b") << host << QByteArray("POST /a#b hi");
        QTest::newRow("bytes") << QByteArray("POST /\xff\xfe[") << host << QByteArray("POST /\xff\xfe[ hi");
        QTest::newRow("another server's address")
            << QByteArray("POST http://[:x@/a") << host << QByteArray("POST /a hi");
        QTest::newRow("star") << QByteArray("OPTIONS *") << host << QByteArray("OPTIONS * hi");
        QTest::newRow("GET with a body") << QByteArray("GET /a") << host << QByteArray("GET /a hi");
        QTest::newRow("unknown method") << QByteArray("BREW /a") << host << QByteArray("BREW /a hi");
        QTest::newRow("CONNECT") << QByteArray("CONNECT /a") << host << QByteArray("CONNECT /a hi");
        QTest::newRow("no host") << QByteArray("POST /a") << QByteArray("Host:\r\n") << QByteArray("POST /a hi");
        QTest::newRow("bad host") << QByteArray("POST /a") << QByteArray("Host: [:x@\xff\r\n")
                                  << QByteArray("POST /a hi");
        QTest::newRow("long field") << QByteArray("POST /a") << host + "Cookie: " + QByteArray(15000, 'c') + "\r\n"
                                    << QByteArray("POST /a hi");
        QByteArray many = host;
        for (int i = 0; i < 98; ++i)
            many += "F!#$%&'*+-.^_`|~" + QByteArray::number(i) + ":\r\n";
        QTest::newRow("many fields") << QByteArray("POST /a") << many << QByteArray("POST /a hi");
        QTest::newRow("another protocol")
            << QByteArray("POST /a") << host + "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"
            << QByteArray("POST /a hi");
        QTest::newRow("half an upgrade") << QByteArray("POST /a") << host + "Upgrade: websocket\r\n"
                                         << QByteArray("POST /a hi");
    }
    void handsOnWhatIsUnusual()
    {
        QFETCH(QByteArray, line);
        QFETCH(QByteArray, fields);
        EchoEdge echo;
        RawClient client(echo.edge.port());
        for (int i = 0; i < 2; ++i) {
            const RawAnswer answer = client.ask(line + " HTTP/1.1\r\n" + fields + "Content-Length: 2\r\n\r\nhi");
            QCOMPARE(answer.status, 200);
            QTEST(answer.body, "echo");
        }
    }

    void refusesBadRequestsAndCloses_data()
    {
        QTest::addColumn<QByteArray>("request");
        QTest::addColumn<int>("status");
        QTest::newRow("bad length") << QByteArray(
            "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: x\r\n\r\nGET /smuggled HTTP/1.1\r\nHost: a\r\n\r\n")
                                    << 400;
        QTest::newRow("giant URL") << "GET /" + QByteArray(10 << 20, 'a') + " HTTP/1.1\r\nHost: a\r\n\r\n" << 414;
        QTest::newRow("giant header") << "GET / HTTP/1.1\r\nHost: a\r\nX: " + QByteArray(1 << 20, 'a') << 431;
        QTest::newRow("giant body") << "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2000000\r\n\r\n"
                + QByteArray(2000000, 'a')
                                    << 413;
        QTest::newRow("bad chunk") << QByteArray(
            "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n")
                                   << 400;
    }
    void refusesBadRequestsAndCloses()
    {
        QFETCH(QByteArray, request);
        EchoEdge echo;
        RawClient client(echo.edge.port());
        client.send(request);
        const RawAnswer answer = client.receive();
        QTEST(answer.status, "status");
        QCOMPARE(answer.field("Connection"), "close");
        QVERIFY(client.closed());
        QCOMPARE(echo.requests, 0);
    }

    void saysWhoseFaultATakenPortIs()
    {
        EchoEdge first;
        HttpEdge second(
            {}, [](const HttpRequest &, const Responder &) {},
            [](const HttpRequest &, const UpgradeVerdict &verdict) { verdict(std::nullopt); },
            [](std::unique_ptr<QWebSocket>) {});
        const Status status = second.listen(QHostAddress(QHostAddress::LocalHost), first.edge.port());
        QVERIFY(!status.ok());
        QCOMPARE(status.error().code, ErrorCode::Conflict);
        QVERIFY(status.error().message.contains(QString::number(first.edge.port())));
        QVERIFY(status.error().message.contains(QStringLiteral("another program")));
    }

    void tellsReadersBehindASocketFileApart()
    {
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("baton.sock"));
        std::vector<std::unique_ptr<QWebSocket>> sockets;
        HttpEdge edge(
            {}, [](const HttpRequest &, const Responder &) {},
            [](const HttpRequest &, const UpgradeVerdict &verdict) { verdict(std::nullopt); },
            [&sockets](std::unique_ptr<QWebSocket> socket) { sockets.push_back(std::move(socket)); });
        QVERIFY(edge.listenOnFile(path).ok());
        QLocalSocket first, second;
        for (QLocalSocket *client : {&first, &second}) {
            client->connectToServer(path);
            client->write("GET /feed HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                          "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n");
            client->flush();
        }
        QVERIFY(RawClient::spin([&sockets] { return sockets.size() == 2; }));
        sockets.erase(sockets.begin());
        QVERIFY(RawClient::spin([&first] { return first.state() == QLocalSocket::UnconnectedState; }));
        sockets.front()->sendTextMessage(QStringLiteral("still here"));
        QVERIFY(RawClient::spin([&second] { return second.peek(4096).contains("still here"); }));
    }

    void mayEndBeforeItsLastConnectionIsDeleted()
    {
        {
            EchoEdge echo;
            RawClient client(echo.edge.port());
            QCOMPARE(client.get("/x").status, 200);
            echo.edge.stop();
        }
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    void finishesAnswersWhenItStops()
    {
        EchoEdge echo;
        RawClient idle(echo.edge.port());
        RawClient waiting(echo.edge.port());
        waiting.send("GET /later HTTP/1.1\r\nHost: a\r\n\r\n");
        QVERIFY(RawClient::spin([&] { return echo.kept.size() == 1 && echo.edge.connections() == 2; }));
        echo.edge.stop();
        QVERIFY(idle.closed());
        echo.kept[0].answer({200, {}, "done", {}});
        const RawAnswer answer = waiting.receive();
        QCOMPARE(answer.body, "done");
        QCOMPARE(answer.field("Connection"), "close");
    }
};

BATON_TEST(TstEdge)
#include "tst_edge.moc"
