// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/feed/address.h"
#include "app/feed/feedclient.h"
#include "tests/support/testmain.h"
#include "tests/unit/app/messages.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QUrlQuery>
#include <QWebSocket>
#include <QWebSocketServer>

using namespace baton;
using namespace baton::test;
using namespace baton::ui;

/// A service's feed as a test wants it.
class FeedTwin : public QObject
{
public:
    FeedTwin() : server(QString(), QWebSocketServer::NonSecureMode)
    {
        listen();
        connect(&server, &QWebSocketServer::newConnection, this, [this] {
            sockets.emplace_back(server.nextPendingConnection());
            asked << sockets.back()->request();
        });
    }
    void listen(quint16 port = 0)
    {
        QVERIFY(server.listen(QHostAddress::LocalHost, port));
        address = QStringLiteral("127.0.0.1:%1").arg(server.serverPort());
    }
    void say(const QByteArray &message) { sockets.back()->sendTextMessage(QString::fromUtf8(message)); }
    QString since(int connection) const { return QUrlQuery(asked[connection].url()).queryItemValue(words("since")); }

    QWebSocketServer server;
    std::vector<std::unique_ptr<QWebSocket>> sockets;
    QList<QNetworkRequest> asked;
    QString address;
};

class TstFeedClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void addresses_data();
    void addresses();
    void readsAndResumes();
    void readsAgainAfterAGap();
    void signsIn();
    void silenceIsALoss();
    void waitsLongerEachTime();
    void closeCodes_data();
    void closeCodes();
    void refusals_data();
    void refusals();
    void otherProtocol();

private:
    struct Reader {
        explicit Reader(const QString &address, FeedTiming timing = quick(), const QString &user = {})
            : client(
                {*feedUrl(address), user, words("s3cret")},
                [this](const QByteArray &message) { return applyMessage(state, message, kNow); },
                [this] { return state.sequenceText(); }, timing)
        {
            QObject::connect(&client, &Feed::live, [this] { ++lives; });
            QObject::connect(&client, &Feed::heard, [this] { ++signs; });
            QObject::connect(&client, &Feed::lost, [this](SessionError::Value error, const QString &detail, int retry) {
                errors << error;
                details << detail;
                retries << retry;
            });
            client.start();
        }
        static FeedTiming quick()
        {
            using namespace std::chrono_literals;
            return {20ms, 200ms, 50ms, 2000ms, 2000ms};
        }
        FleetState state;
        int lives = 0, signs = 0;
        QList<SessionError::Value> errors;
        QStringList details;
        QList<int> retries;
        FeedClient client;
    };
};

void TstFeedClient::addresses_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QString>("url");
    QTest::newRow("host") << "db-mgr"
                          << "ws://db-mgr:3000/api/v2/feed";
    QTest::newRow("blanks") << "  db-mgr \n"
                            << "ws://db-mgr:3000/api/v2/feed";
    QTest::newRow("port") << "db-mgr:3333"
                          << "ws://db-mgr:3333/api/v2/feed";
    QTest::newRow("v6") << "[::1]:3000"
                        << "ws://[::1]:3000/api/v2/feed";
    QTest::newRow("http") << "http://db-mgr"
                          << "ws://db-mgr:3000/api/v2/feed";
    QTest::newRow("https, prefix") << "https://ops.example:443/baton/"
                                   << "wss://ops.example:443/baton/api/v2/feed";
    QTest::newRow("a page of it") << "http://ops:3000/web/clusters"
                                  << "ws://ops:3000/api/v2/feed";
    QTest::newRow("a name with password") << "http://me:secret@ops"
                                          << "ws://ops:3000/api/v2/feed";
    QTest::newRow("nothing") << ""
                             << "";
    QTest::newRow("two words") << "my host"
                               << "";
    QTest::newRow("a port that is none") << "host:99999"
                                         << "";
    QTest::newRow("another scheme") << "ftp://host"
                                    << "";
    QTest::newRow("no host") << "http://:3000"
                             << "";
}

void TstFeedClient::addresses()
{
    QFETCH(QString, typed);
    QFETCH(QString, url);
    const auto found = feedUrl(typed);
    QCOMPARE(found.ok() ? found->toString() : QString(), url);
    if (!found.ok())
        QVERIFY(found.error().message.contains(u"address"));
}

void TstFeedClient::readsAndResumes()
{
    FeedTwin twin;
    Reader reader(twin.address);
    QTRY_COMPARE(twin.asked.size(), 1);
    QCOMPARE(twin.since(0), QString());
    twin.say("{\"type\":\"hello\",\"protocol\":1}");
    twin.say(smallFleet());
    twin.say(serverChange(1, serverJson(words("a"), words("m"), words("m"))));
    QTRY_COMPARE(reader.state.sequenceText(), words("1:1"));
    QCOMPARE(reader.lives, 2); // hello alone is none
    twin.sockets.back()->abort();
    QTRY_COMPARE(twin.asked.size(), 2);
    QCOMPARE(reader.errors, QList{SessionError::Lost});
    QCOMPARE(twin.since(1), words("1:1"));
    twin.say("{\"type\":\"resumed\",\"since\":\"1:1\",\"seq\":\"1:1\"}");
    twin.say(serverChange(2, serverJson(words("a"), words("m"), words("m"))));
    QTRY_COMPARE(reader.state.sequenceText(), words("1:2"));
    QCOMPARE(reader.lives, 4);
}

void TstFeedClient::readsAgainAfterAGap()
{
    FeedTwin twin;
    Reader reader(twin.address);
    QTRY_COMPARE(twin.asked.size(), 1);
    twin.say(smallFleet());
    twin.say(serverChange(5, serverJson(words("a"), words("m"), words("m"))));
    QTRY_COMPARE(twin.asked.size(), 2);
    QCOMPARE(twin.since(1), QString()); // everything anew
    QCOMPARE(reader.errors.size(), 0);
    twin.say(snapshotOf({}, 1, 5));
    QTRY_COMPARE(reader.state.sequenceText(), words("1:5"));
}

void TstFeedClient::signsIn()
{
    FeedTwin twin;
    Reader reader(twin.address, Reader::quick(), QStringLiteral("jörg"));
    QTRY_COMPARE(twin.asked.size(), 1);
    QCOMPARE(twin.asked[0].rawHeader("Authorization"), "Basic " + QStringLiteral("jörg:s3cret").toUtf8().toBase64());
}

void TstFeedClient::silenceIsALoss()
{
    using namespace std::chrono_literals;
    FeedTwin twin;
    Reader lively(twin.address);
    QTRY_VERIFY(lively.signs >= 3); // answers to its own pings
    QVERIFY(lively.errors.isEmpty());
    // A server that takes the connection and never says a word.
    QTcpServer dumb;
    QVERIFY(dumb.listen(QHostAddress::LocalHost));
    FeedTiming timing = Reader::quick();
    timing.connectWithin = 100ms;
    Reader reader(QStringLiteral("127.0.0.1:%1").arg(dumb.serverPort()), timing);
    QTRY_VERIFY(reader.errors.size() >= 2);
    QCOMPARE(reader.errors[0], SessionError::Timeout);
}

void TstFeedClient::waitsLongerEachTime()
{
    FeedTwin twin;
    const QString address = twin.address;
    twin.server.close();
    Reader reader(address);
    QTRY_VERIFY(reader.retries.size() >= 5);
    QCOMPARE(reader.retries.mid(0, 5), (QList<int>{20, 40, 80, 160, 200}));
    QCOMPARE(reader.errors[0], SessionError::Refused);
    twin.listen(quint16(address.section(u':', 1).toUInt()));
    QTRY_COMPARE(twin.asked.size(), 1);
    twin.say(smallFleet());
    QTRY_COMPARE(reader.lives, 1);
    twin.sockets.back()->abort();
    QTRY_COMPARE(reader.errors.last(), SessionError::Lost);
    QCOMPARE(reader.retries.last(), 20); // from the beginning
}

void TstFeedClient::closeCodes_data()
{
    QTest::addColumn<int>("code");
    QTest::addColumn<int>("error");
    QTest::newRow("the service stops") << 1001 << int(SessionError::Stopped);
    QTest::newRow("no place, as Qt hears it") << 1013 << int(SessionError::TooMany);
    QTest::newRow("an ordinary end") << 1000 << int(SessionError::Lost);
}

void TstFeedClient::closeCodes()
{
    QFETCH(int, code);
    QFETCH(int, error);
    FeedTwin twin;
    Reader reader(twin.address);
    QTRY_COMPARE(twin.asked.size(), 1);
    twin.say(smallFleet());
    QTRY_COMPARE(reader.lives, 1);
    twin.sockets.back()->close(QWebSocketProtocol::CloseCode(code), words("because"));
    QTRY_VERIFY(!reader.errors.isEmpty());
    QCOMPARE(int(reader.errors[0]), error);
}

void TstFeedClient::refusals_data()
{
    QTest::addColumn<QByteArray>("answer");
    QTest::addColumn<int>("error");
    QTest::addColumn<bool>("triesAgain");
    const auto http = [](const char *status) {
        return QByteArray("HTTP/1.1 ") + status + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
    };
    QTest::newRow("401") << http("401 Unauthorized") << int(SessionError::NotAuthorized) << false;
    QTest::newRow("401 with a challenge") << http("401 Unauthorized\r\nWWW-Authenticate: Basic realm=\"Baton\"")
                                          << int(SessionError::NotAuthorized) << false;
    QTest::newRow("403") << http("403 Forbidden") << int(SessionError::Forbidden) << false;
    QTest::newRow("404") << http("404 Not Found") << int(SessionError::NotBaton) << false;
    QTest::newRow("200") << http("200 OK") << int(SessionError::NotBaton) << false;
    QTest::newRow("503") << http("503 Busy") << int(SessionError::TooMany) << true;
    QTest::newRow("no HTTP at all") << QByteArray("220 mail.example ESMTP\r\n\r\n") << int(SessionError::NotBaton)
                                    << false;
}

void TstFeedClient::refusals()
{
    QFETCH(QByteArray, answer);
    QFETCH(int, error);
    QFETCH(bool, triesAgain);
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    connect(&server, &QTcpServer::newConnection, this, [&] {
        QTcpSocket *socket = server.nextPendingConnection();
        connect(socket, &QTcpSocket::readyRead, socket, [=] {
            socket->readAll();
            socket->write(answer);
            socket->disconnectFromHost();
        });
    });
    Reader reader(QStringLiteral("127.0.0.1:%1").arg(server.serverPort()));
    QTRY_VERIFY(!reader.errors.isEmpty());
    QCOMPARE(int(reader.errors[0]), error);
    QCOMPARE(reader.retries[0] >= 0, triesAgain);
    QVERIFY(!reader.details[0].isEmpty());
    QVERIFY2(!reader.details[0].contains(u"::"), qPrintable(reader.details[0]));
}

void TstFeedClient::otherProtocol()
{
    FeedTwin twin;
    Reader reader(twin.address);
    QTRY_COMPARE(twin.asked.size(), 1);
    twin.say("{\"type\":\"hello\",\"protocol\":9}");
    QTRY_COMPARE(reader.errors, QList{SessionError::Protocol});
    QCOMPARE(reader.retries[0], -1);
    QVERIFY(reader.details[0].contains(u'9'));
}

BATON_TEST(TstFeedClient)
#include "tst_feedclient.moc"
