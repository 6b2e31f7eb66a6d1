// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/discovery.h"
#include "tests/support/answeringservice.h"
#include "tests/support/testmain.h"
#include "tests/unit/app/messages.h"
#include "tests/unit/app/testconsole.h"

using namespace baton;
using namespace baton::test;
using namespace baton::ui;

class TstDiscovery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void answers_data();
    void answers();
    void asksForWhatWasTyped();
    void nobodyToAsk();

private:
    Discovery &discovery() { return *qobject_cast<Discovery *>(m_object.get()); }

    std::unique_ptr<TestConsole> m_console;
    std::unique_ptr<QObject> m_object;
};

void TstDiscovery::init()
{
    m_object.reset();
    m_console.reset();
    m_console = std::make_unique<TestConsole>();
    m_object = m_console->make("Discovery {}");
}

void TstDiscovery::answers_data()
{
    QTest::addColumn<QByteArray>("status");
    QTest::addColumn<QByteArray>("answer");
    QTest::addColumn<int>("state");
    QTest::addColumn<QString>("detail");
    QTest::newRow("found") << QByteArray("200 OK")
                           << QByteArray(R"({"Code":"OK","Message":"Instance discovered: db1:3306","Details":{}})")
                           << int(DiscoveryState::Found) << words("Instance discovered: db1:3306");
    QTest::newRow("not reached") << QByteArray("500 Internal Server Error")
                                 << QByteArray(R"x({"Code":"ERROR","Message":"db1:3306: Can't connect (2003)"})x")
                                 << int(DiscoveryState::Failed) << words("db1:3306: Can't connect (2003)");
    QTest::newRow("read-only") << QByteArray("500 Internal Server Error")
                               << QByteArray(R"({"Code":"ERROR","Message":"Unauthorized"})")
                               << int(DiscoveryState::NotAllowed) << words("Unauthorized");
    QTest::newRow("no user") << QByteArray("401 Unauthorized") << QByteArray("Unauthorized")
                             << int(DiscoveryState::NotAllowed) << QString();
    QTest::newRow("not Baton") << QByteArray("404 Not Found") << QByteArray("404 page not found")
                               << int(DiscoveryState::Failed) << words("HTTP 404, but the response is not from Baton");
}

void TstDiscovery::answers()
{
    QFETCH(QByteArray, status);
    QFETCH(QByteArray, answer);
    AnsweringService service;
    service.status = status;
    service.answer = answer;
    m_console->session.connectTo(service.address(words("/dba")), {}, {});
    service.request.clear();
    discovery().ask(words("db1"));
    QCOMPARE(discovery().state(), int(DiscoveryState::Asking));
    QTRY_VERIFY(discovery().state() != DiscoveryState::Asking);
    QTEST(discovery().state(), "state");
    QTEST(discovery().detail(), "detail");
    QCOMPARE(discovery().key(), words("db1:3306"));
}

void TstDiscovery::asksForWhatWasTyped()
{
    AnsweringService service;
    service.answer = R"({"Code":"OK","Message":""})";
    m_console->session.connectTo(service.address(words("/dba")), words("ann"), words("s3cret"));
    QTRY_VERIFY(service.request.contains("\r\n\r\n")); // the feed's
    service.request.clear();
    discovery().ask(words(" db1.example.com:3307 "));
    QTRY_COMPARE(discovery().state(), int(DiscoveryState::Found));
    QVERIFY2(service.request.contains("POST /dba/api/discover/db1.example.com/3307 HTTP/1.1"),
             service.request.constData());
    QCOMPARE(service.asked().last().headers.value("authorization"), "Basic " + QByteArray("ann:s3cret").toBase64());
}

void TstDiscovery::nobodyToAsk()
{
    discovery().ask(words("a b:c"));
    QCOMPARE(discovery().state(), int(DiscoveryState::BadKey));
    QVERIFY(!discovery().detail().isEmpty());
    discovery().ask(words("db1"));
    QCOMPARE(discovery().state(), int(DiscoveryState::NotReached));
    m_console->session.tryDemo();
    discovery().ask(words("db1"));
    QCOMPARE(discovery().state(), int(DiscoveryState::Demo));
    m_console->session.connectTo(words("127.0.0.1:1"), {}, {});
    discovery().ask(words("db1"));
    QTRY_COMPARE(discovery().state(), int(DiscoveryState::NotReached));
    QVERIFY(!discovery().detail().isEmpty());
}

BATON_TEST(TstDiscovery)
#include "tst_discovery.moc"
