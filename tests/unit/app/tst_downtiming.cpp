// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/downtiming.h"
#include "app/state/span.h"
#include "tests/support/answeringservice.h"
#include "tests/support/testmain.h"
#include "tests/unit/app/messages.h"
#include "tests/unit/app/testconsole.h"

#include <QSignalSpy>

using namespace baton;
using namespace baton::test;
using namespace baton::ui;

class TstDowntiming : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void asksForEachServer();
    void whoWasRefusedIsAskedAgain();
    void whoMayOnlyRead();
    void nobodyToAsk();
    void endsThoseThatRest();
    void manyServers();
    void remembersWhoAndWhy();

private:
    Downtiming &downtiming() { return *qobject_cast<Downtiming *>(m_object.get()); }
    /// Connects to the service, and shows `a`, `b`, `c` and `m` as if its feed had told them.
    void connectTo(const AnsweringService &service, const QByteArray &fleet = smallFleet());
    QVariantMap refusal(int at) { return downtiming().refusals().value(at).toMap(); }

    std::unique_ptr<TestConsole> m_console;
    std::unique_ptr<QObject> m_object;
};

static const QByteArray kYes = R"({"Code":"OK","Message":""})";

void TstDowntiming::init()
{
    m_object.reset();
    m_console.reset();
    m_console = std::make_unique<TestConsole>();
    m_object = m_console->make("Downtiming {}");
}

void TstDowntiming::connectTo(const AnsweringService &service, const QByteArray &fleet)
{
    m_console->session.connectTo(service.address(words("/dba")), {}, {});
    m_console->store.take(fleet);
    m_console->store.flush();
}

void TstDowntiming::asksForEachServer()
{
    AnsweringService service;
    service.answer = kYes;
    connectTo(service);
    const QSignalSpy done(&downtiming(), &Downtiming::allDone);
    downtiming().setKeys({words("a:3306"), words("b:3306"), words("no key:x")});
    QCOMPARE(downtiming().keys().size(), 2);
    downtiming().begin(words(" ann "), words("disks 1/2 & 50 %"), words("2h"));
    QVERIFY(downtiming().asking());
    QCOMPARE(downtiming().doneCount(), 0);
    QTRY_COMPARE(done.size(), 1);
    QCOMPARE(downtiming().doneCount(), 2);
    QVERIFY(!downtiming().asking());
    for (const char *host : {"a", "b"}) {
        const QByteArray path =
            QByteArray("POST /dba/api/begin-downtime/") + host + "/3306/ann/disks%201%2F2%20%26%2050%20%25/7200s ";
        QVERIFY2(service.request.contains(path), service.request.constData());
    }
    downtiming().begin(words("ann"), words("disks"), words("soon"));
    QVERIFY(!downtiming().asking());
}

void TstDowntiming::whoWasRefusedIsAskedAgain()
{
    AnsweringService service;
    service.answer = kYes;
    service.others = {{"/b/3306", R"({"Code":"ERROR","Message":"the backend is unavailable"})"}};
    connectTo(service);
    const QSignalSpy done(&downtiming(), &Downtiming::allDone);
    downtiming().setKeys({words("a:3306"), words("b:3306"), words("c:3306")});
    downtiming().begin(words("ann"), words("disks"), words("30m"));
    QTRY_VERIFY(!downtiming().asking());
    QCOMPARE(downtiming().doneCount(), 2);
    QCOMPARE(downtiming().refusals().size(), 1);
    QCOMPARE(refusal(0)[words("reason")].toInt(), int(Refusal::Said));
    QCOMPARE(refusal(0)[words("detail")].toString(), words("the backend is unavailable"));
    QCOMPARE(refusal(0)[words("titles")].toStringList(), QStringList{words("b")});
    QCOMPARE(done.size(), 0);

    service.others.clear();
    service.request.clear();
    downtiming().retry();
    QTRY_COMPARE(done.size(), 1);
    QCOMPARE(service.request.count("POST "), 1);
    QVERIFY(service.request.contains("/begin-downtime/b/3306/ann/disks/"));
    QVERIFY(downtiming().refusals().isEmpty());
    QCOMPARE(downtiming().doneCount(), 3);
}

void TstDowntiming::whoMayOnlyRead()
{
    AnsweringService service;
    service.status = "500 Internal Server Error";
    service.answer = R"({"Code":"ERROR","Message":"Unauthorized"})";
    connectTo(service);
    downtiming().setKeys({words("a:3306"), words("b:3306")});
    downtiming().begin(words("ann"), words("disks"), words("30m"));
    QTRY_VERIFY(!downtiming().asking());
    QCOMPARE(downtiming().refusals().size(), 1);
    QCOMPARE(refusal(0)[words("reason")].toInt(), int(Refusal::NotAllowed));
    QCOMPARE(refusal(0)[words("titles")].toStringList().size(), 2);
}

void TstDowntiming::nobodyToAsk()
{
    downtiming().setKeys({words("a:3306")});
    downtiming().begin(words("ann"), words("disks"), words("30m"));
    QCOMPARE(refusal(0)[words("reason")].toInt(), int(Refusal::NotReached));
    m_console->session.tryDemo();
    downtiming().retry();
    QTRY_VERIFY(!downtiming().asking());
    QCOMPARE(downtiming().refusals().size(), 1);
    m_console->session.connectTo(words("127.0.0.1:1"), {}, {});
    downtiming().retry();
    QTRY_VERIFY(!downtiming().asking());
    QCOMPARE(refusal(0)[words("reason")].toInt(), int(Refusal::NotReached));
    QVERIFY(!refusal(0)[words("detail")].toString().isEmpty());
}

void TstDowntiming::endsThoseThatRest()
{
    AnsweringService service;
    service.answer = kYes;
    const QString m = words("m");
    const auto resting = [&m](const char *host, const char *end) {
        return serverJson(words(host), m, m,
                          {{words("IsDowntimed"), true},
                           {words("DowntimeOwner"), words("ines")},
                           {words("DowntimeReason"), words("disks")},
                           {words("DowntimeEndTimestamp"), words(end)}});
    };
    connectTo(service,
              snapshotOf({serverJson(m, {}, m), resting("a", "2026-01-01T01:00:00Z"),
                          resting("b", "2038-01-17T00:00:00Z"), serverJson(words("c"), m, m)}));
    downtiming().setKeys({words("a:3306"), words("b:3306"), words("c:3306")});
    QCOMPARE(downtiming().present().size(), 2);
    const QVariantMap first = downtiming().present().constFirst().toMap();
    QCOMPARE(first[words("title")].toString(), words("a"));
    QCOMPARE(first[words("owner")].toString(), words("ines"));
    QCOMPARE(first[words("reason")].toString(), words("disks"));
    QVERIFY(!first[words("endMs")].isNull());
    QVERIFY2(downtiming().present().constLast().toMap()[words("endMs")].isNull(), "it has no end");

    const QSignalSpy done(&downtiming(), &Downtiming::allDone);
    downtiming().end();
    QTRY_COMPARE(done.size(), 1);
    QCOMPARE(service.request.count("POST "), 2);
    QVERIFY(service.request.contains("POST /dba/api/end-downtime/a/3306 "));
    QVERIFY(service.request.contains("POST /dba/api/end-downtime/b/3306 "));
}

void TstDowntiming::manyServers()
{
    AnsweringService service;
    service.answer = kYes;
    connectTo(service);
    QStringList keys;
    for (int i = 0; i < 50; ++i)
        keys << QStringLiteral("db%1:3306").arg(i);
    const QSignalSpy done(&downtiming(), &Downtiming::allDone);
    downtiming().setKeys(keys);
    downtiming().begin(words("ann"), words("disks"), words("open"));
    QTRY_COMPARE(done.size(), 1);
    QCOMPARE(downtiming().doneCount(), 50);
    QCOMPARE(service.request.count("POST "), 50);
}

void TstDowntiming::remembersWhoAndWhy()
{
    qputenv("USER", "maria");
    Preferences &preferences = m_console->preferences;
    QCOMPARE(preferences.owner(), words("maria"));
    preferences.setOwner(words("ann"));
    for (const char *reason : {"one", "two", "three", "two", "four", "five"})
        preferences.noteReason(words(reason));
    const Preferences next(m_console->settings);
    QCOMPARE(next.owner(), words("ann"));
    QCOMPARE(next.reasons(), (QStringList{words("five"), words("four"), words("two"), words("three")}));
}

BATON_TEST(TstDowntiming)
#include "tst_downtiming.moc"
