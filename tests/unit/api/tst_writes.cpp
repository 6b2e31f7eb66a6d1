// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

using namespace baton;
using namespace baton::test;

class TstWrites : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void discoversOnAnotherThread()
    {
        ServiceFixture fixture;
        fixture.discovery.answer = [&](const InstanceKey &key) -> Result<ServerPtr> {
            if (key.host == u"dead")
                return Error{ErrorCode::Unreachable, QStringLiteral("dead:3306 did not respond.")};
            return ServerPtr(makeServer(fixture.clock, 3304));
        };
        const QJsonValue found = fixture.json("/api/discover/db4/3304");
        QCOMPARE(found[u"Code"].toString(), QStringLiteral("OK"));
        QCOMPARE(found[u"Message"].toString(), QStringLiteral("Instance discovered: db4:3304"));
        QCOMPARE(found[u"Details"][u"Key"][u"Port"].toInt(), 3304);
        const RawAnswer dead = fixture.get("/api/discover/dead/3306");
        QCOMPARE(dead.status, 500);
        QCOMPARE(dead.body, R"({"Code":"ERROR","Message":"dead:3306 did not respond.","Details":null})");
        QCOMPARE(fixture.ask("POST /api/discover/db4/3304").status, 200);
        QCOMPARE(fixture.get("/api/async-discover/dead/3306").status, 200);
    }

    void survivesClientsThatLeaveDuringADiscovery()
    {
        ServiceFixture fixture;
        fixture.discovery.answer = [&](const InstanceKey &) { return ServerPtr(makeServer(fixture.clock, 3304)); };
        for (int i = 0; i < 1000; ++i) {
            RawClient client(fixture.service->port());
            client.send("GET /api/discover/db4/3304 HTTP/1.1\r\nHost: a\r\n\r\n");
            QVERIFY(RawClient::spin([&] { return !fixture.discovery.threads.empty(); }));
            client.abort();
            fixture.discovery.join();
        }
        QCOMPARE(fixture.get("/api/_ping").body, "\"OK\"");
    }

    void answersOtherPathsAndMethodsAsUpstream()
    {
        ServiceFixture fixture;
        for (const QByteArray line : {"GET /nothing", "GET /api/topology%2Fmain", "POST /api/clusters",
                                      "DELETE /api/clusters", "OPTIONS *", "PUT /api/discover/db1/3301"}) {
            const RawAnswer answer = fixture.ask(line);
            QCOMPARE(answer.status, 404);
            QCOMPARE(answer.field("Content-Type"), "text/plain; charset=utf-8");
            QCOMPARE(answer.body, "404 page not found");
        }
        QCOMPARE(fixture.ask("HEAD /api/clusters").status, 200);
    }

    /// DNS rebinding: the owner of any name can point it to this machine, and a page under that name is then same-site.
    void browsersMustUseAnOwnName()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.ownNames = {QStringLiteral("db-mgr")}; });
        fixture.discovery.answer = [&](const InstanceKey &) { return ServerPtr(makeServer(fixture.clock, 3304)); };
        const QByteArray own = "Origin: http://baton:3000\r\n"; // the host name that the fixture sends
        QCOMPARE(fixture.ask("POST /api/discover/db4/3304", own).status, 403);
        QCOMPARE(fixture.ask("POST /api/discover/db4/3304", "User-Agent: Mozilla/5.0 (X11)\r\nAccept-Language: de\r\n")
                     .status,
                 403);
        QCOMPARE(fixture.ask("POST /api/discover/db4/3304", "User-Agent: curl/7.88\r\n").status, 200);
        QCOMPARE(fixture.ask("POST /api/discover/db4/3304", "User-Agent: Mozilla/5.0\r\n").status, 200); // the console
        QCOMPARE(fixture.ask("GET /api/clusters", own).status, 200);
    }

    void guardsWrites_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QByteArray>("fields");
        QTest::addColumn<int>("mode"); // 0 open, 1 RequirePostForWrites, 2 ReadOnly, 3 not permitted
        QTest::addColumn<int>("status");
        const auto row = [](const char *name, const char *method, const char *fields, int mode, int status) {
            QTest::newRow(name) << QByteArray(method) << QByteArray(fields) << mode << status;
        };
        row("tool", "GET", "", 0, 200);
        row("own page", "POST", "Origin: http://baton:3000\r\nSec-Fetch-Site: same-origin\r\n", 0, 200);
        row("typed by hand", "GET", "Sec-Fetch-Site: none\r\n", 0, 200);
        row("other site", "GET", "Sec-Fetch-Site: cross-site\r\n", 0, 403);
        row("sibling site", "GET", "Sec-Fetch-Site: same-site\r\n", 0, 403);
        row("other origin", "POST", "Origin: http://evil\r\n", 0, 403);
        row("other port", "POST", "Origin: http://baton:8080\r\n", 0, 403);
        row("sandboxed page", "POST", "Origin: null\r\n", 0, 403);
        row("a picture in another page", "GET", "Referer: http://evil/page\r\n", 0, 403);
        row("a link in an own page", "GET", "Referer: http://baton:3000/page\r\n", 0, 200);
        row("HEAD", "HEAD", "", 0, 405);
        row("GET where POST is required", "GET", "", 1, 405);
        row("POST where it is required", "POST", "", 1, 200);
        row("read only", "POST", "", 2, 500);
        row("not permitted", "POST", "", 3, 500);
    }
    void guardsWrites()
    {
        QFETCH(QByteArray, method);
        QFETCH(QByteArray, fields);
        QFETCH(int, mode);
        ServiceFixture fixture([mode](HttpOptions &options) {
            options.requirePostForWrites = mode == 1;
            options.readOnly = mode == 2;
            if (mode == 3) {
                options.access.method = AccessMethod::Proxy;
                options.access.powerUsers = {QStringLiteral("ann")};
            }
        });
        int discovered = 0;
        fixture.discovery.answer = [&](const InstanceKey &) {
            ++discovered;
            return ServerPtr(makeServer(fixture.clock, 3304));
        };
        const RawAnswer answer = fixture.ask(method + " /api/discover/db4/3304", fields);
        QTEST(answer.status, "status");
        QCOMPARE(discovered, answer.status == 200 ? 1 : 0);
        QCOMPARE(fixture.ask("GET /api/clusters", fields).status, 200); // reading is not writing
    }
};

BATON_TEST(TstWrites)
#include "tst_writes.moc"
