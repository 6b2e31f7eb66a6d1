// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/socketfile.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

#include <QLocalSocket>
#include <QTemporaryDir>
#include <atomic>
#include <future>
#include <grp.h>
#include <pwd.h>
#include <unistd.h>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

static QByteArray basic(const QByteArray &pair)
{
    return "Authorization: Basic " + pair.toBase64() + "\r\n";
}

/// A service with authentication method `method`; user dba with password s3cret.
static std::unique_ptr<ServiceFixture> guarded(AccessMethod method,
                                               const std::function<void(HttpOptions &)> &change = {})
{
    auto fixture = std::make_unique<ServiceFixture>([&](HttpOptions &options) {
        options.access.method = method;
        options.access.user = QStringLiteral("dba");
        options.access.password = QStringLiteral("s3cret");
        options.access.userHeader = QStringLiteral("X-User");
        options.access.powerUsers = {QStringLiteral("ann")};
        options.access.powerGroups = {QStringLiteral("wheel")};
        options.access.isInGroups = [](const QString &user, const QStringList &groups) {
            return user == u"bob" && groups == QStringList{QStringLiteral("wheel")};
        };
        options.access.tokenIsValid = [](const QString &open, const QString &secret) -> Result<bool> {
            if (open == u"broken")
                return Error{ErrorCode::Storage, QStringLiteral("The backend is unavailable.")};
            return open == u"pub" && secret == u"sec:ret";
        };
        if (change)
            change(options);
    });
    fixture->discovery.answer = [clock = &fixture->clock](const InstanceKey &) -> Result<ServerPtr> {
        return ServerPtr(makeServer(*clock, 3304));
    };
    return fixture;
}

class TstAccess : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void judges_data()
    {
        QTest::addColumn<int>("method");
        QTest::addColumn<QByteArray>("fields");
        QTest::addColumn<int>("read");
        QTest::addColumn<int>("write");
        const auto row = [](const char *name, AccessMethod method, const QByteArray &fields, int read, int write) {
            QTest::newRow(name) << int(method) << fields << read << write;
        };
        using enum AccessMethod;
        row("open", Open, "", 200, 200);
        row("basic: nobody", Basic, "", 401, 401);
        row("basic: right", Basic, basic("dba:s3cret"), 200, 200);
        row("basic: scheme in capitals", Basic, basic("dba:s3cret").replace("Basic", "BASIC"), 200, 200);
        row("basic: wrong password", Basic, basic("dba:s3cre"), 401, 401);
        row("basic: wrong user", Basic, basic("dbb:s3cret"), 401, 401);
        row("basic: no colon", Basic, basic("dba"), 401, 401);
        row("basic: only a colon", Basic, basic(":"), 401, 401);
        row("basic: no base64", Basic, "Authorization: Basic %%%\r\n", 401, 401);
        row("basic: other scheme", Basic, "Authorization: Bearer dba:s3cret\r\n", 401, 401);
        row("basic: readonly is nobody", Basic, basic("readonly:x"), 401, 401);
        row("multi: user", Multi, basic("dba:s3cret"), 200, 200);
        row("multi: readonly", Multi, basic("readonly:anything"), 200, 500);
        row("multi: readonly without password", Multi, basic("readonly:"), 200, 500);
        row("multi: stranger", Multi, basic("eve:x"), 401, 401);
        row("proxy: nobody", Proxy, "", 200, 500);
        row("proxy: power user", Proxy, "X-User: ann\r\n", 200, 200);
        row("proxy: header in another case", Proxy, "x-uSER: ann\r\n", 200, 200);
        row("proxy: user in a group", Proxy, "X-User: bob\r\n", 200, 200);
        row("proxy: other user", Proxy, "X-User: eve\r\n", 200, 500);
        row("proxy: a second header", Proxy, "X-User: ann\r\nX-User: eve\r\n", 200, 500);
        row("token: none", Token, "", 200, 500);
        row("token: right", Token, "Cookie: a=b; access-token=pub:sec:ret; c=d\r\n", 200, 200);
        row("token: wrong", Token, "Cookie: access-token=pub:sec\r\n", 200, 500);
        row("token: no colon", Token, "Cookie: access-token=pub\r\n", 200, 500);
        row("token: empty", Token, "Cookie: access-token=:\r\n", 200, 500);
        row("token: nobody knows", Token, "Cookie: access-token=broken:x\r\n", 200, 500);
    }
    void judges()
    {
        QFETCH(int, method);
        QFETCH(QByteArray, fields);
        const auto fixture = guarded(AccessMethod(method));
        QTEST(fixture->ask("GET /api/clusters", fields).status, "read");
        const RawAnswer write = fixture->ask("GET /api/discover/db4/3304", fields);
        QTEST(write.status, "write");
        if (write.status == 500 && !fields.contains("broken"))
            QCOMPARE(write.body, R"({"Code":"ERROR","Message":"Unauthorized","Details":null})");
        QCOMPARE(fixture->discovery.threads.size(), size_t(write.status == 200 ? 1 : 0));
    }

    void onlyListedAddressesAreServed()
    {
        const auto fixture = guarded(AccessMethod::Proxy,
                                     [](HttpOptions &options) { options.access.allowedAddresses = {u"127.0.0.2"_s}; });
        for (const char *request : {"GET /api/clusters", "GET /api/discover/db4/3304"})
            QCOMPARE(fixture->ask(request, "X-User: ann\r\nX-Forwarded-For: 127.0.0.2\r\n").status, 403);
        AccessOptions options;
        AccessGuard guard(options, fixture->clock);
        options.allowedAddresses = {u"10.0.0.0/24"_s, u"::1"_s};
        guard.reconfigure(options);
        const auto accepts = [&guard](const QString &address) {
            HttpRequest request;
            request.peer = QHostAddress(address);
            bool isCaller = false;
            guard.identify(request, [&isCaller](const auto &who) { isCaller = std::holds_alternative<Caller>(who); });
            return isCaller;
        };
        QVERIFY(accepts(u"10.0.0.7"_s) && accepts(u"::ffff:10.0.0.7"_s) && accepts(u"::1"_s));
        QVERIFY(!accepts(u"10.0.1.7"_s) && !accepts(u"::2"_s) && !accepts({}));
    }

    void anUnprotectedProxySetupIsWarnedOf()
    {
        const LogLines log;
        guarded(AccessMethod::Proxy, [](HttpOptions &options) { options.access.allowedAddresses = {u"::1"_s}; });
        QCOMPARE(log.all(), QStringList());
        guarded(AccessMethod::Proxy, [](HttpOptions &options) { options.access.powerUsers = {u"*"_s}; });
        QCOMPARE(log.all().filter(u"without the X-User header"_s).size(), 1);
        QCOMPARE(log.all().filter(u"HTTPAllowedAddresses"_s).size(), 1);
    }

    void hookCommandsAreHiddenFromReaders()
    {
        const auto fixture = guarded(AccessMethod::Multi);
        fixture->history.recoveries = {fixture->recovery()};
        for (const QString &line : {u"PreFailoverProcesses: running: vip\n-p hush"_s, u"output: hush"_s,
                                    u"PostFailoverProcesses: done after 3 ms: vip hush"_s,
                                    u"PreFailoverProcesses: failed after 3 ms: exit code 7: vip hush"_s,
                                    u"run-hooks: PreFailoverProcesses: ended after 60 s: vip hush"_s,
                                    u"Running PreFailoverProcesses hook 1 of 2: vip hush"_s, u"promoted: db2"_s})
            fixture->history.lines.append({1, u"17:abc"_s, fixture->clock.wall(), line});
        for (const char *request : {"GET /api/audit-recovery-steps/17:abc", "GET /api/v2/recovery/17:abc"}) {
            QCOMPARE(fixture->ask(request, basic("dba:s3cret")).body.count("hush"), 6);
            const QByteArray shown = fixture->ask(request, basic("readonly:")).body;
            QVERIFY2(!shown.contains("hush"), shown.constData());
            QVERIFY2(shown.contains("exit code 7: ***") && shown.contains("promoted: db2"), shown.constData());
        }
    }

    /// Permission to write does not extend to foreign pages in the user's browser.
    void sitesWriteNothing_data()
    {
        QTest::addColumn<int>("method");
        QTest::addColumn<QByteArray>("credentials");
        QTest::addColumn<bool>("isNamed");
        QTest::newRow("open") << int(AccessMethod::Open) << QByteArray() << false;
        QTest::newRow("basic") << int(AccessMethod::Basic) << basic("dba:s3cret") << true;
        QTest::newRow("multi") << int(AccessMethod::Multi) << basic("dba:s3cret") << true;
        QTest::newRow("proxy") << int(AccessMethod::Proxy) << QByteArray("X-User: ann\r\n") << true;
        QTest::newRow("proxy for everybody") << int(AccessMethod::Proxy) << QByteArray() << false;
        QTest::newRow("token") << int(AccessMethod::Token) << QByteArray("Cookie: access-token=pub:sec:ret\r\n")
                               << true;
    }
    void sitesWriteNothing()
    {
        QFETCH(int, method);
        QFETCH(QByteArray, credentials);
        QFETCH(bool, isNamed);
        const auto fixture = guarded(AccessMethod(method), [&credentials, isNamed](HttpOptions &options) {
            if (!isNamed)
                options.ownNames = {QStringLiteral("db-mgr")};
            if (credentials.isEmpty())
                options.access.powerUsers = {QStringLiteral("*")};
        });
        const auto write = [&](const QByteArray &host, const QByteArray &fields) {
            RawClient client(fixture->service->port());
            return client
                .ask("GET /api/discover/db4/3304 HTTP/1.1\r\nHost: " + host + "\r\n" + credentials + fields + "\r\n")
                .status;
        };
        const QByteArray browser = "User-Agent: Mozilla/5.0 (X11; Linux x86_64)\r\nAccept-Language: de\r\n";
        for (const QByteArray host : {"db-mgr:3000", "127.0.0.1:3000", "[::1]:3000", "localhost"}) {
            QCOMPARE(write(host, browser), 200);
            QCOMPARE(write(host, browser + "Referer: http://" + host + "/web/clusters\r\n"), 200);
            QCOMPARE(write(host, browser + "Referer: http://evil.example/\r\n"), 403);
            QCOMPARE(write(host, "Referer: http://evil.example/" + host + "\r\n"), 403);
        }
        // DNS rebinding: a foreign name leads to this machine. With a login that is harmless, because browsers keep logins by name.
        QCOMPARE(write("evil.example", browser + "Referer: http://evil.example/\r\n"), isNamed ? 200 : 403);
        QCOMPARE(write("evil.example", browser), isNamed ? 200 : 403);
        QCOMPARE(write("baton.example", {}), 200);
        QCOMPARE(write("baton.example", "User-Agent: Mozilla/5.0 (Windows NT; de-DE) WindowsPowerShell/5.1\r\n"), 200);
        // Behind a proxy the service has another name; the browser tells that the request is same-origin.
        QCOMPARE(
            write("127.0.0.1:3000", browser + "Sec-Fetch-Site: same-origin\r\nReferer: https://baton.example/x\r\n"),
            200);
    }

    void asksStrangersForTheirNameAsUpstream()
    {
        const auto fixture = guarded(AccessMethod::Basic);
        for (const QByteArray path : {"/api/clusters", "/api/_ping", "/api/status", "/web/clusters", "/nothing"}) {
            const RawAnswer answer = fixture->get(path);
            QCOMPARE(answer.status, 401);
            QCOMPARE(answer.field("Content-Type"), "text/plain; charset=utf-8");
            QCOMPARE(answer.field("WWW-Authenticate"), "Basic realm=\"Authorization Required\"");
            QCOMPARE(answer.body, "Not Authorized");
        }
    }

    void everybodyIsAPowerUserByDefault()
    {
        const auto fixture = guarded(AccessMethod::Proxy,
                                     [](HttpOptions &options) { options.access.powerUsers = {QStringLiteral("*")}; });
        QCOMPARE(fixture->ask("POST /api/discover/db4/3304").status, 200);
    }

    void takesOverNewPowerUsers()
    {
        const auto fixture = guarded(AccessMethod::Proxy);
        QCOMPARE(fixture->ask("POST /api/discover/db4/3304", "X-User: eve\r\n").status, 500);
        HttpOptions changed;
        changed.access.userHeader = QStringLiteral("X-Login");
        changed.access.powerUsers = {QStringLiteral("eve")};
        fixture->service->reconfigure(changed);
        QCOMPARE(fixture->ask("POST /api/discover/db4/3304", "X-User: eve\r\n").status, 500);
        QCOMPARE(fixture->ask("POST /api/discover/db4/3304", "X-Login: eve\r\n").status, 200);
        changed.readOnly = true;
        fixture->service->reconfigure(changed);
        QCOMPARE(fixture->ask("POST /api/discover/db4/3304", "X-Login: eve\r\n").status, 500);
    }

    /// While the backend checks a token in another thread, other requests are answered.
    void doesNotWaitForTheBackend()
    {
        std::atomic<bool> asked = false;
        std::promise<void> release;
        const auto fixture = guarded(AccessMethod::Token, [&](HttpOptions &options) {
            options.access.tokenIsValid = [&](const QString &, const QString &) -> Result<bool> {
                asked = true;
                return release.get_future().wait_for(test::kHangLimit) == std::future_status::ready;
            };
        });
        RawClient writer(fixture->service->port());
        writer.send("POST /api/discover/db4/3304 HTTP/1.1\r\nHost: a\r\nCookie: access-token=pub:sec\r\n\r\n");
        QVERIFY(RawClient::spin([&] { return asked.load(); }));
        QCOMPARE(fixture->get("/api/_ping").body, "\"OK\"");
        QVERIFY(writer.rest().isEmpty());
        release.set_value();
        QCOMPARE(writer.receive().status, 200);
    }

    void slowsDownGuessing()
    {
        const auto fixture = guarded(AccessMethod::Basic);
        for (int i = 0; i < FailureLimit::kBurst; ++i)
            QCOMPARE(fixture->ask("GET /api/clusters", basic("dba:" + QByteArray::number(i))).status, 401);
        const RawAnswer late = fixture->ask("GET /api/clusters", basic("dba:s3cret"));
        QCOMPARE(late.status, 429);
        QCOMPARE(late.field("Retry-After"), "3");
        QCOMPARE(fixture->get("/api/clusters").status, 401); // not an attempt
        fixture->clock.pass(FailureLimit::kEvery);
        QCOMPARE(fixture->ask("GET /api/clusters", basic("dba:s3cret")).status, 200);
    }

    /// A script that still uses the old password.
    void anOldPasswordShutsNobodyElseOut()
    {
        HandClock clock;
        FailureLimit limit(clock);
        const QHostAddress peer(QStringLiteral("10.0.0.1"));
        for (int i = 0; i < 10 * FailureLimit::kBurst; ++i)
            limit.failed(peer, u"dba"_s, "dba:last year's");
        QVERIFY(limit.allows(peer, u"dba"_s));
    }

    /// Many wrong passwords for another name from the same address, as behind a proxy.
    void otherNamesAreNotShutOut()
    {
        HandClock clock;
        FailureLimit limit(clock);
        const QHostAddress peer(QStringLiteral("10.0.0.1"));
        for (int i = 0; i < 10 * FailureLimit::kBurst; ++i)
            limit.failed(peer, u"script"_s, QByteArray::number(i));
        QVERIFY(!limit.allows(peer, u"script"_s));
        int open = 0;
        for (const QString &name : {u"dba"_s, u"ann"_s, u"bob"_s, u"eve"_s, u"root"_s})
            open += limit.allows(peer, name) ? 1 : 0;
        QVERIFY(open >= 3); // two of them may fall into the same group as the script
    }

    void remembersFewPeers()
    {
        HandClock clock;
        FailureLimit limit(clock);
        const QHostAddress peer(QStringLiteral("10.0.0.1"));
        for (int i = 0; i < FailureLimit::kBurst; ++i) {
            QVERIFY(limit.allows(peer, u"dba"_s));
            limit.failed(peer, u"dba"_s, QByteArray::number(i));
        }
        QVERIFY(!limit.allows(peer, u"dba"_s));
        QVERIFY(!limit.allows(QHostAddress(QStringLiteral("::ffff:10.0.0.1")), u"dba"_s)); // the same one
        QVERIFY(limit.allows(QHostAddress(QStringLiteral("10.0.0.2")), u"dba"_s));
        clock.pass(1ms);
        for (quint32 i = 0; i < FailureLimit::kMaxPeers + 10; ++i)
            limit.failed(QHostAddress(0x0b000000 + i), u"dba"_s, "x");
        QCOMPARE(limit.peers(), FailureLimit::kMaxPeers);
        QVERIFY(limit.allows(peer, u"dba"_s)); // forgotten, being the oldest
        const QHostAddress neighbour(QStringLiteral("2001:db8::1"));
        for (int i = 0; i < FailureLimit::kBurst; ++i)
            limit.failed(QHostAddress(QStringLiteral("2001:db8::%1").arg(i + 2, 0, 16)), u"dba"_s,
                         QByteArray::number(i));
        QVERIFY(!limit.allows(neighbour, u"dba"_s));
    }

    void asksTheSystemForGroups()
    {
        const passwd *self = ::getpwuid(::getuid());
        QVERIFY(self != nullptr);
        const group *own = ::getgrgid(self->pw_gid);
        QVERIFY(own != nullptr);
        const QString user = QString::fromLocal8Bit(self->pw_name);
        const QString name = QString::fromLocal8Bit(own->gr_name);
        QVERIFY(isInSystemGroups(user, {QStringLiteral("no-such-group"), name}));
        QVERIFY(!isInSystemGroups(user, {QStringLiteral("no-such-group")}));
        QVERIFY(!isInSystemGroups(QStringLiteral("no-such-user"), {name}));
    }

    void refusesToStartWithoutSense_data()
    {
        QTest::addColumn<AccessOptions>("options");
        QTest::addColumn<QString>("named");
        AccessOptions options;
        options.method = AccessMethod::OAuth;
        QTest::newRow("oauth") << options << QStringLiteral("oauth");
        options.method = AccessMethod::Multi;
        QTest::newRow("no user") << options << QStringLiteral("HTTPAuthUser");
        options.user = QStringLiteral("a:b");
        QTest::newRow("colon") << options << QStringLiteral("colon");
        options.method = AccessMethod::Proxy;
        options.userHeader = QStringLiteral(" ");
        QTest::newRow("no header") << options << QStringLiteral("AuthUserHeader");
    }
    void refusesToStartWithoutSense()
    {
        QFETCH(AccessOptions, options);
        QFETCH(QString, named);
        const Status status = checkAccess(options);
        QVERIFY(!status.ok());
        QVERIFY2(status.error().message.contains(named), qPrintable(status.error().message));
        QVERIFY(!parseAccessMethod(QStringLiteral("ldap")));
        QCOMPARE(parseAccessMethod(QStringLiteral("PROXY")).value(), AccessMethod::Proxy);
    }

    void listensOnASocketFile()
    {
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("baton.sock"));
        {
            ServiceFixture fixture([&path](HttpOptions &options) { options.listenSocket = path; });
            QCOMPARE(fixture.service->port(), quint16(0));
            QLocalSocket client;
            client.connectToServer(path);
            QVERIFY(client.waitForConnected(test::kHangLimitMs));
            client.write("GET /api/clusters HTTP/1.1\r\nHost: a\r\n\r\n");
            QByteArray answer;
            RawClient::spin([&] { return (answer += client.readAll()).contains("db1:3301"); });
            QVERIFY2(answer.startsWith("HTTP/1.1 200 OK\r\n"), answer.constData());
            QCOMPARE(QFile::permissions(path) & (QFile::ReadOther | QFile::WriteOther), QFile::Permissions());
            HttpOptions second;
            second.listenSocket = path;
            HttpService other(HttpPorts{fixture.fleet, fixture.discovery, fixture.history, fixture.node, fixture.clock,
                                        fixture.policy, fixture.store.marking},
                              second);
            QVERIFY(other.listen().error().message.contains(QStringLiteral("another program")));
        }
        QVERIFY(!QFile::exists(path));
        QFile plain(path);
        QVERIFY(plain.open(QIODevice::WriteOnly));
        plain.close();
        QVERIFY(!listenOnSocketFile(path));
        QVERIFY(plain.remove());
        const Result<int> left = listenOnSocketFile(path);
        QVERIFY(left.ok());
        ::close(left.value()); // as a process that was killed leaves it
        const Result<int> next = listenOnSocketFile(path);
        QVERIFY(next.ok());
        ::close(next.value());
    }
};

BATON_TEST(TstAccess)
#include "tst_access.moc"
