// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/certificates.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/echoedge.h"
#include "tests/unit/api/rawclient.h"

#include <QSignalSpy>

using namespace baton;
using namespace baton::test;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// An echoing edge with TLS that keeps the messages about clients that it refused.
struct TlsEcho : EchoEdge {
    explicit TlsEcho(EdgeLimits limits = {}, const TlsFiles &files = tlsFiles()) : EchoEdge(limits) { secure(files); }
    void secure(const TlsFiles &files)
    {
        const TlsReading reading = readTlsFiles(files, QDateTime::currentDateTimeUtc());
        if (!reading.good())
            qFatal("%s", qPrintable(reading.problems.first().text));
        edge.secure(reading.configuration,
                    [this](const QHostAddress &peer, const QString &why) { told << peer.toString() + u": "_s + why; });
    }
    quint16 port() const { return edge.port(); }
    bool empty()
    {
        return RawClient::spin([this] { return edge.connections() == 0; });
    }
    QStringList told;
};

class TstTlsEdge : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void answersAndKeepsTheConnection()
    {
        TlsEcho echo;
        RawClient client(echo.port(), clientTls());
        QVERIFY2(client.connected(), qPrintable(client.socket().errorString()));
        for (int i = 0; i < 3; ++i)
            QCOMPARE(client.get("/x").body, "GET /x ");
        QCOMPARE(echo.edge.connections(), 1);
        QVERIFY(echo.certificate == nullptr);
        const RawAnswer last = client.ask("GET /x HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
        QCOMPARE(last.body, "GET /x ");
        QVERIFY(client.closed(1000)); // at once: nothing more is awaited
        QCOMPARE(client.socket().error(), QAbstractSocket::RemoteHostClosedError);
        QVERIFY(echo.empty());
    }

    void largeBodiesArriveWhole()
    {
        TlsEcho echo;
        RawClient client(echo.port(), clientTls());
        for (const int size : {1, 65536, 81920, 1'000'000}) {
            const QByteArray body(size, 'b');
            const RawAnswer answer = client.ask(
                "POST /x HTTP/1.1\r\nHost: a\r\nContent-Length: " + QByteArray::number(size) + "\r\n\r\n" + body);
            QCOMPARE(answer.body.size(), body.size() + 8);
        }
    }

    void refusesWhatIsTooLarge()
    {
        TlsEcho echo;
        RawClient client(echo.port(), clientTls());
        client.send("POST /x HTTP/1.1\r\nHost: a\r\nContent-Length: 2000000\r\n\r\n" + QByteArray(2'000'000, 'b'));
        QCOMPARE(client.receive().status, 413);
        QVERIFY(client.closed());
        QVERIFY(echo.empty());
    }

    void tellsPlainHttpWhatToDo()
    {
        TlsEcho echo;
        RawClient client(echo.port());
        const RawAnswer answer = client.get("/x");
        QCOMPARE(answer.status, 400);
        QVERIFY2(answer.body.contains("https://"), answer.body.constData());
        QVERIFY(client.closed());
        QVERIFY(echo.empty());
        QCOMPARE(echo.requests, 0);
    }

    void theSilentHoldNoPlace_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("not a word") << QByteArray();
        QTest::newRow("half a hello") << QByteArray("\x16\x03\x01\x02\x00\x01", 6);
    }
    void theSilentHoldNoPlace()
    {
        QFETCH(QByteArray, bytes);
        EdgeLimits limits;
        limits.secureWithin = 80ms;
        TlsEcho echo(limits);
        RawClient client(echo.port());
        client.send(bytes);
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 1; }));
        QVERIFY(client.closed());
        QVERIFY(echo.empty());
        QCOMPARE(echo.told, QStringList{u"127.0.0.1: no encryption was agreed on within 0.08 s"_s});
    }

    void onlyWhoSpokeIsTold()
    {
        TlsEcho echo;
        {
            RawClient balancer(echo.port());
            QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 1; }));
            balancer.abort();
        }
        QVERIFY(echo.empty());
        QCOMPARE(echo.told, QStringList());
        RawClient confused(echo.port());
        confused.send(QByteArray("\x16rubbish that is no handshake at all"));
        QVERIFY(confused.closed());
        QVERIFY(echo.empty());
        QCOMPARE(echo.told.size(), 1);
        QSslConfiguration distrusts = clientTls();
        distrusts.setCaCertificates({});
        const RawClient stranger(echo.port(), distrusts);
        QVERIFY(!stranger.connected());
        QVERIFY(echo.empty());
    }

    void theFullTakeNobody()
    {
        EdgeLimits limits;
        limits.maxConnections = 1;
        TlsEcho echo(limits);
        RawClient silent(echo.port());
        QVERIFY(RawClient::spin([&] { return echo.edge.connections() == 1; }));
        RawClient busy(echo.port(), clientTls()); // the silent connection is closed for this one
        busy.send("GET /later HTTP/1.1\r\nHost: a\r\n\r\n");
        QVERIFY(RawClient::spin([&] { return echo.kept.size() == 1; }));
        QVERIFY(silent.closed());
        {
            const RawClient other(echo.port(), clientTls());
            QVERIFY(!other.connected());
        }
        busy.abort();
        QVERIFY(echo.empty());
        RawClient next(echo.port(), clientTls());
        QCOMPARE(next.get("/x").status, 200);
    }

    void cutsOffAReaderThatTakesNothing()
    {
        EdgeLimits limits;
        limits.sendProgressWithin = 200ms;
        TlsEcho echo(limits);
        RawClient reader(echo.port(), clientTls());
        reader.send("GET /later HTTP/1.1\r\nHost: a\r\n\r\n");
        QVERIFY(RawClient::spin([&] { return echo.kept.size() == 1; }));
        reader.socket().setReadBufferSize(1);
        makeNarrow(reader.socket());
        echo.kept[0].answer({200, {}, QByteArray(1 << 20, 'x'), {}});
        QVERIFY(echo.empty());
    }

    void certificatesAreSeen_data()
    {
        QTest::addColumn<QString>("shows");
        QTest::addColumn<QStringList>("units");
        QTest::addColumn<QString>("trouble"); // part of it; empty: believed
        QTest::newRow("two units") << u"dba"_s << QStringList{u"dba"_s, u"ops"_s} << QString();
        QTest::newRow("another unit") << u"web"_s << QStringList{u"web"_s} << QString();
        QTest::newRow("no unit") << u"none"_s << QStringList() << QString();
        QTest::newRow("of another authority") << u"forged"_s << QStringList{u"dba"_s} << u"issuer"_s;
        QTest::newRow("expired") << u"late"_s << QStringList{u"dba"_s} << u"expired"_s;
    }
    void certificatesAreSeen()
    {
        QFETCH(QString, shows);
        QFETCH(QStringList, units);
        QFETCH(QString, trouble);
        TlsEcho echo;
        RawClient client(echo.port(), clientTls(shows));
        QCOMPARE(client.get("/x").status, 200);
        QVERIFY(echo.certificate != nullptr);
        QStringList seen = echo.certificate->units;
        seen.sort();
        QCOMPARE(seen, units);
        QCOMPARE(echo.certificate->subject, u"client "_s + shows);
        QCOMPARE(echo.certificate->trouble.isEmpty(), trouble.isEmpty());
        QVERIFY2(echo.certificate->trouble.contains(trouble), qPrintable(echo.certificate->trouble));
    }

    /// OpenSSL does not verify the certificate of a resumed session again, so the first verdict has to last.
    void aForgedCertificateStaysForgedWhenItComesAgain()
    {
        TlsEcho echo;
        QSslConfiguration tls = clientTls(u"forged"_s);
        tls.setSslOption(QSsl::SslOptionDisableSessionPersistence, false);
        for (int i = 0; i < 3; ++i) {
            RawClient client(echo.port(), tls);
            QCOMPARE(client.get("/x").status, 200);
            QVERIFY(echo.certificate != nullptr && !echo.certificate->trouble.isEmpty());
            tls.setSessionTicket(client.socket().sslConfiguration().sessionTicket());
        }
    }

    void unaskedCertificatesAreNotLookedAt()
    {
        TlsEcho echo({}, tlsFiles(u"server.pem"_s, {}));
        RawClient client(echo.port(), clientTls(u"dba"_s));
        QCOMPARE(client.get("/x").status, 200);
        QVERIFY(echo.certificate == nullptr);
    }

    void aNewCertificateIsForNewConnections()
    {
        TlsEcho echo;
        const auto serial = [](RawClient &client) { return client.socket().peerCertificate().serialNumber(); };
        RawClient before(echo.port(), clientTls());
        echo.secure(tlsFiles(u"renewed.pem"_s));
        RawClient after(echo.port(), clientTls());
        QCOMPARE(before.get("/x").status, 200);
        QCOMPARE(after.get("/x").status, 200);
        QCOMPARE(serial(before), QSslCertificate::fromPath(certificateFile(u"server.pem"_s))[0].serialNumber());
        QCOMPARE(serial(after), QSslCertificate::fromPath(certificateFile(u"renewed.pem"_s))[0].serialNumber());
    }

    void finishesAnswersWhenItStops()
    {
        TlsEcho echo;
        RawClient silent(echo.port());
        RawClient waiting(echo.port(), clientTls());
        waiting.send("GET /later HTTP/1.1\r\nHost: a\r\n\r\n");
        QVERIFY(RawClient::spin([&] { return echo.kept.size() == 1 && echo.edge.connections() == 2; }));
        echo.edge.stop();
        QVERIFY(silent.closed());
        echo.kept[0].answer({200, {}, "done", {}});
        QCOMPARE(waiting.receive().body, "done");
        QVERIFY(waiting.closed());
        QCOMPARE(echo.told, QStringList());
    }

    void handsWebSocketsOver()
    {
        TlsEcho echo;
        QWebSocket client;
        client.setSslConfiguration(clientTls());
        QSignalSpy connected(&client, &QWebSocket::connected);
        QSignalSpy text(&client, &QWebSocket::textMessageReceived);
        client.open(QUrl(u"wss://127.0.0.1:%1/feed"_s.arg(echo.port())));
        QVERIFY2(connected.wait(test::kHangLimitMs), qPrintable(client.errorString()));
        QVERIFY(RawClient::spin([&] { return echo.sockets.size() == 1; }));
        echo.sockets[0]->sendTextMessage(u"hi"_s);
        QVERIFY(text.wait(test::kHangLimitMs));
        QCOMPARE(text[0][0].toString(), u"hi"_s);
    }
};

BATON_TEST(TstTlsEdge)
#include "tst_tlsedge.moc"
