// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/applicationroute.h"
#include "server/publishing/proxysql.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/stilltime.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"
#include "tests/unit/publishing/outcomes.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Baton's logins at ApplicationAddresses and at ProxySQL's admin port.
class TstProxyLogins : public QObject
{
    Q_OBJECT

    static ScriptedServer::Visit welcome() { return {ScriptedServer::kAll}; }
    static ScriptedServer::Visit denial() { return {0, ScriptedServer::Then::Waits, true}; }

    /// Leads to these servers in turn, and then stays at the last one.
    static ScriptedServer::Answers leadingTo(QList<QByteArray> servers)
    {
        return [servers = std::move(servers)](const QByteArray &statement) mutable {
            if (!statement.contains("SELECT"))
                return ScriptedServer::Row();
            return ScriptedServer::Row{{"identity", servers.size() > 1 ? servers.takeFirst() : servers.first()}};
        };
    }
    static std::unique_ptr<Destination> routeAt(const InstanceKey &address)
    {
        return applicationRoute({u"shop"_s, u"vip"_s, u"app"_s, address}, {}).open();
    }
    static QString troubleOf(Destination &route, const QString &master, const QString &cluster = u"shop"_s)
    {
        PublishedMaster entry{cluster, {master, 3306}};
        entry.masterIdentity = master;
        return troubleIn(route.checkTraffic(entry));
    }

    /// Its hostgroup 10 has the server 10.0.0.1.
    static ScriptedServer::Row adminTables(const QByteArray &statement)
    {
        if (!statement.endsWith("mysql_servers"))
            return {};
        return {{"hostgroup_id", "10"}, {"hostname", "10.0.0.1"}, {"port", "3306"}, {"status", "ONLINE"}};
    }
    static ProxySqlOptions optionsFor(const ScriptedServer &admin)
    {
        return {admin.key(), u"radmin"_s, {}, {{u"shop"_s, 10}}};
    }
    static PublishedMaster entryOf(const QString &name, const QString &host)
    {
        PublishedMaster entry{name, {host, 3306}};
        entry.memberNames = {entry.master};
        return entry;
    }
    const PublishedMaster m_shop = entryOf(u"shop"_s, u"10.0.0.1"_s);

private Q_SLOTS:
    void anAddressBelongsToItsHostOnlyIfThereIsAnotherOne()
    {
        Settings settings;
        const auto hostAmong = [&settings](const QString &addresses) {
            settings.applicationAddresses = {{u"shop"_s, addresses}};
            return applicationRoute(applicationAddresses(settings).first(), settings).host;
        };
        QCOMPARE(hostAmong(u"app@p1:4306"_s), QString());
        QCOMPARE(hostAmong(u"app@p1:4306,app@p2:4306"_s), u"p1"_s);
    }

    void anAddressIsCheckedEveryFewSecondsAndAtOnceForANewMaster()
    {
        BATON_NEEDS_TIME_JUMPS();
        const ScriptedServer address({welcome()}, leadingTo({"a", "b"}));
        const StillTime time;
        const auto route = routeAt(address.key());
        QCOMPARE(troubleOf(*route, u"b"_s, u"blog"_s) + troubleOf(*route, {}), QString());
        for (const QString &trouble : {QString(), u"it leads to b instead of a:3306"_s}) {
            QCOMPARE(troubleOf(*route, u"a"_s), trouble);
            QCOMPARE(troubleOf(*route, u"a"_s), trouble);
            StillTime::pass(5s);
        }
        QCOMPARE(troubleOf(*route, u"b"_s), QString());
        QCOMPARE(address.users(), QStringList(3, u"app"_s));
    }

    void anAddressGetsASecondToReachANewMaster()
    {
        const ScriptedServer address({welcome()}, leadingTo({"a", "b"}));
        const StillTime time;
        const QDeadlineTimer second(1s, Qt::PreciseTimer);
        QCOMPARE(troubleOf(*routeAt(address.key()), u"b"_s), QString());
        QVERIFY(second.hasExpired());
    }

    void aRefusedLoginIsRepeatedWithTlsAndReportedInTheServersWords()
    {
        const ScriptedServer address({denial()});
        const StillTime time;
        QCOMPARE(troubleOf(*routeAt(address.key()), u"a"_s),
                 u"Baton's test connection as app fails: %1: Access denied"_s.arg(address.key().toString()));
        QCOMPARE(address.visits(), 4);
    }

    void abortedHandshakesStayFarBelowTheServersLimit()
    {
        BATON_NEEDS_TIME_JUMPS();
        const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const auto route = routeAt({u"127.0.0.1"_s, listenAnywhere(listener)});
        std::atomic<int> handshakes = 0;
        std::thread server([&] {
            for (int client = 0; (client = ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC)) >= 0; ::close(client)) {
                ++handshakes;
                FakeServer::send(client, FakeServer::packet(0, FakeServer::greeting()));
                FakeServer::received(client);
            }
        });
        const StillTime time;
        QString trouble;
        for (int hour = 0; hour < 7 * 24; ++hour) {
            trouble = troubleOf(*route, u"a"_s);
            StillTime::pass(1h);
        }
        ::shutdown(listener, SHUT_RDWR);
        server.join();
        ::close(listener);
        QCOMPARE(handshakes.load(), 9);
        QVERIFY2(trouble.endsWith(u"so that the server does not block the proxy's host"), qPrintable(trouble));
    }

    void anAddressIsNotTriedWhileTheMasterIsUnavailable()
    {
        const ScriptedServer address({denial()});
        PublishedMaster entry = m_shop;
        entry.masterIdentity = u"a"_s;
        entry.isMasterUnavailable = true;
        QVERIFY(routeAt(address.key())->checkTraffic(entry).ok());
        QCOMPARE(address.visits(), 0);
    }

    void aHandshakeIsCompletedEvenIfTheServerOffersNoTls()
    {
        const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        ServerLogin login;
        login.host = u"127.0.0.1"_s;
        login.port = listenAnywhere(listener);
        std::thread server([listener] {
            for (int client = 0; (client = ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC)) >= 0; ::close(client)) {
                FakeServer::send(client, FakeServer::packet(0, FakeServer::greeting()));
                FakeServer::received(client);
                FakeServer::send(client, FakeServer::packet(2, "\xff\x57\x0c#HY000Insecure transport"_ba));
            }
        });
        ServerConnection connection;
        const QString trouble = troubleIn(askAsApplication(connection, login, {}, {}));
        ::shutdown(listener, SHUT_RDWR);
        server.join();
        ::close(listener);
        QVERIFY2(trouble.endsWith(u"Insecure transport"), qPrintable(trouble));
    }

    void theAdminConnectionIsKeptAndOpenedAgainWhenItBreaks()
    {
        const ScriptedServer admin({{0, ScriptedServer::Then::HangsUp}, welcome()}, adminTables);
        const auto proxy = proxySqlDestination(optionsFor(admin)).open();
        const Status lost = proxy->checkRoute({}, m_shop);
        QVERIFY(!lost.ok() && isAway(lost.error()));
        QCOMPARE(troubleIn(proxy->checkRoute({}, m_shop)), QString());
        QCOMPARE(admin.users(), QStringList(2, u"radmin"_s));
    }

    void aFailedAdminLoginNamesTheKeysToCheck()
    {
        const ScriptedServer admin({denial()});
        ProxySqlOptions options = optionsFor(admin);
        const auto advice = [&] {
            return troubleIn(proxySqlDestination(options).open()->checkRoute({}, m_shop)).section(u"; "_s, 1);
        };
        QCOMPARE(advice(), u"check ProxySQLAdminUser and its password"_s);
        options.tls = ServerTls();
        QCOMPARE(advice(), u"check ProxySQLAdminUseTLS, ProxySQLAdminSSLCAFile and ProxySQLAdminSSLSkipVerify"_s);
    }

    void aSingleHostgroupHoldsTheTrafficOfTheClusterThatIsFoundInIt()
    {
        const ScriptedServer admin({welcome()}, adminTables);
        ProxySqlOptions options{admin.key(), u"radmin"_s, {}, {}, 10};
        const DestinationSpec spec = proxySqlDestination(options);
        QVERIFY(!spec.holds(u"shop"_s) && spec.serves(u"blog"_s));
        for (const PublishedMaster &entry : {m_shop, entryOf(u"blog"_s, u"10.0.0.9"_s)})
            QCOMPARE(troubleIn(spec.open()->deliver({}, entry)), QString());
        QVERIFY(spec.holds(u"shop"_s) && !spec.holds(u"blog"_s) && !spec.serves(u"blog"_s));
        options.holdsTraffic = false;
        QVERIFY(!proxySqlDestination(options).holds);
    }
};

BATON_TEST(TstProxyLogins)
#include "tst_proxylogins.moc"
