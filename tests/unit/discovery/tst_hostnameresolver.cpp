// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/discovery/names.h"

#include <QTest>

using namespace baton;
using namespace baton::test;

class TstHostnameResolver : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void methods_data()
    {
        QTest::addColumn<QString>("word");
        QTest::addColumn<int>("lookup");
        QTest::addColumn<int>("naming");
        const auto row = [](const char *word, LookupMethod lookup, ServerNaming naming) {
            QTest::newRow(word) << QString::fromLatin1(word) << int(lookup) << int(naming);
        };
        row("none", LookupMethod::None, ServerNaming::Given);
        row("default", LookupMethod::Default, ServerNaming::Hostname);
        row("CName", LookupMethod::Cname, ServerNaming::Given);
        row("ip", LookupMethod::Ip, ServerNaming::Given);
        row("hostname", LookupMethod::Default, ServerNaming::Hostname);
        row("@@hostname", LookupMethod::Default, ServerNaming::Hostname);
        row("report_host", LookupMethod::Default, ServerNaming::ReportHost);
        row("@@report_host", LookupMethod::Default, ServerNaming::ReportHost);
        row("", LookupMethod::Default, ServerNaming::Given);
    }
    void methods()
    {
        QFETCH(QString, word);
        QTEST(int(parseLookupMethod(word)), "lookup");
        QTEST(int(parseServerNaming(word)), "naming");
    }

    void withoutAMethodNamesStayAsTheyAre()
    {
        NameFixture f(looking(LookupMethod::Default));
        f.say(kA.host, kB.host);
        QCOMPARE(f.resolved(kA), kA);
        QCOMPARE(f.asked.load(), 0);
    }

    void aNameIsLookedUpOnceAndAgainAfterItExpired()
    {
        NameFixture f(looking(LookupMethod::Cname));
        f.say(kA.host, kB.host);
        QCOMPARE(f.resolved(kA), kB);
        QCOMPARE(f.resolved(kA), kB);
        QCOMPARE(f.asked.load(), 1);
        f.clock.pass(std::chrono::minutes(61));
        f.say(kA.host, QStringLiteral("c"));
        QCOMPARE(f.book->resolve(kA).key, kB); // the old name until the new one is known
        QTRY_COMPARE(f.book->resolve(kA).key.host, QStringLiteral("c"));
        QCOMPARE(f.asked.load(), 2);
    }

    void aFailingLookupRenamesNobodyAndIsRepeatedAfterAMinute()
    {
        NameFixture f(looking(LookupMethod::Cname));
        QCOMPARE(f.resolved(kA), kA);
        f.say(kA.host, kB.host);
        QCOMPARE(f.resolved(kA), kA);
        QCOMPARE(f.asked.load(), 1);
        f.clock.pass(61s);
        QCOMPARE(f.book->resolve(kA).key, kA);
        QTRY_COMPARE(f.book->resolve(kA).key, kB);
        f.clock.pass(std::chrono::minutes(61));
        {
            const std::lock_guard lock(f.mutex);
            f.names.clear();
        }
        QCOMPARE(f.book->resolve(kA).key, kB);
        f.book->stop(); // waits for the lookup
        QCOMPARE(f.asked.load(), 3);
        QCOMPARE(f.book->resolve(kA).key, kB);
    }

    void aRejectedNameIsNotTaken()
    {
        NameOptions options = looking(LookupMethod::Cname);
        options.rejectPattern = QStringLiteral("^b");
        NameFixture f(options);
        f.say(kA.host, kB.host);
        QCOMPARE(f.resolved(kA), kA);
    }

    void detachedHostsAreLeftAlone()
    {
        NameFixture f(looking(LookupMethod::Cname));
        const InstanceKey detached{QStringLiteral("//a"), 3306};
        QCOMPARE(f.resolved(detached), detached);
        QCOMPARE(f.asked.load(), 0);
    }

    void whoeverCanWaitIsToldTheError_data()
    {
        QTest::addColumn<QString>("host");
        QTest::addColumn<int>("code");
        QTest::newRow("unknown") << QStringLiteral("nowhere") << int(ErrorCode::Unreachable);
        QTest::newRow("empty") << QString() << int(ErrorCode::InvalidArgument);
        QTest::newRow("two") << QStringLiteral("a,b") << int(ErrorCode::InvalidArgument);
    }
    void whoeverCanWaitIsToldTheError()
    {
        QFETCH(QString, host);
        NameFixture f(looking(LookupMethod::Ip));
        const auto found = f.book->resolveNow({host, 3306});
        QVERIFY(!found.ok());
        QTEST(int(found.error().code), "code");
    }

    void aServerThatCallsItselfOtherwiseIsThatServer()
    {
        NameFixture f(looking(LookupMethod::Default, ServerNaming::Hostname));
        f.say(kB.host, QStringLiteral("10.0.0.2"));
        const auto own = f.ownName(kA, kB.host);
        QCOMPARE(int(own.adoption), int(HostnameResolver::Adoption::Yes));
        QCOMPARE(own.key, kB);
        QCOMPARE(f.book->resolve(kA).key, kB);
        QCOMPARE(int(f.ownName(kB, kB.host).adoption), int(HostnameResolver::Adoption::Same));
        const QList<ResolvedName> learned = f.book->takeLearned();
        const ResolvedName byHost{kA.host, kB.host, f.clock.wall()};
        QCOMPARE(learned.size(), 2); // one row for orchestrator, one with the port for Baton
        QVERIFY(learned.contains(byHost) && learned.contains(ledName(kA, kB, f.clock.wall())));
        QVERIFY(f.book->takeLearned().isEmpty());
    }

    void aNameThatLeadsNowhereIsNotTaken()
    {
        NameFixture f(looking(LookupMethod::Default, ServerNaming::Hostname));
        const auto own = f.ownName(kA, QStringLiteral("container-7"));
        QCOMPARE(int(own.adoption), int(HostnameResolver::Adoption::Refused));
        QCOMPARE(own.trouble,
                 QStringLiteral("a:3306 calls itself container-7:3306, but container-7 is not known; it "
                                "stays a:3306"));
        QCOMPARE(f.book->resolve(kA).key, kA);
    }

    void reportHostMustBeThere()
    {
        NameFixture f(looking(LookupMethod::Default, ServerNaming::ReportHost));
        f.say(kB.host, QStringLiteral("10.0.0.2"));
        QVERIFY(f.ownName(kA, kB.host).trouble.contains(u"@@report_host"));
        QCOMPARE(f.ownName(kA, {}, kB.host).key, kB);
    }

    void serversOfOneHostMayHaveDifferentNames()
    {
        NameFixture f(looking(LookupMethod::Default, ServerNaming::ReportHost));
        f.say(kB.host, QStringLiteral("10.0.0.2"));
        f.say(QStringLiteral("c"), QStringLiteral("10.0.0.3"));
        const InstanceKey second{kA.host, 3307}, third{kA.host, 3308};
        QCOMPARE(f.ownName(kA, {}, kB.host).key, kB);
        QCOMPARE(f.book->resolve(third).key, third); // that server has not been probed yet
        QCOMPARE(f.ownName(second, {}, QStringLiteral("c")).key.host, QStringLiteral("c"));
        QCOMPARE(f.book->resolve(kA).key, kB);
    }

    /// On a plain Debian the machine's own name resolves to 127.0.1.1.
    void aNameIsBelievedWhenThatServerAnswersThere()
    {
        const auto settled = [](const Result<bool> &same) {
            NameFixture f(looking(LookupMethod::Default, ServerNaming::Hostname),
                          [same](const InstanceKey &, const InstanceKey &) { return same; });
            f.say(kB.host, QStringLiteral("127.0.1.1"));
            return f.ownName(kA, kB.host);
        };
        QCOMPARE(settled(true).key, kB);
        QCOMPARE(settled(false).trouble,
                 QStringLiteral("a:3306 calls itself b:3306, but another server responds there; it stays a:3306"));
        const auto refused = settled(Error{ErrorCode::Unreachable, QStringLiteral("connection refused"), 2003});
        QCOMPARE(refused.key, kA);
        QCOMPARE(
            refused.trouble,
            QStringLiteral("a:3306 calls itself b:3306, but it does not respond there (connection refused); it stays "
                           "a:3306"));
    }

    void addressesLeadToOneServer()
    {
        NameFixture f(looking(LookupMethod::Default));
        const InstanceKey c{QStringLiteral("::1"), 33062};
        f.book->lead(kA, kB);
        f.book->lead(kB, c); // it has a better name
        QCOMPARE(f.book->resolve(kA).key, c);
        QVERIFY(!f.book->resolve(kA).due);
        f.clock.pass(61s);
        QVERIFY(f.book->resolve(kA).due);
        QVERIFY(!f.book->resolve(kA).due); // only one caller has to look it up
        const QList<ResolvedName> rows = f.book->takeLearned();
        NameFixture next(looking(LookupMethod::Default));
        next.book->load(rows);
        QCOMPARE(next.book->led(), f.book->led());
        f.book->mislead(kA);
        QCOMPARE(f.book->led(), (QHash<InstanceKey, InstanceKey>{{kB, c}}));
    }

    void theCacheIsShownFilledAndForgotten()
    {
        NameFixture f(looking(LookupMethod::Cname, ServerNaming::Hostname));
        f.book->load({{QStringLiteral("x"), QStringLiteral("y"), f.clock.wall()},
                      {QStringLiteral("old"), QStringLiteral("z"), f.clock.wall() - std::chrono::hours(2)}});
        QCOMPARE(f.book->resolve({QStringLiteral("x"), 1}).key.host, QStringLiteral("y"));
        const auto cache = f.book->cache();
        QCOMPARE(cache.size(), 1);
        QCOMPARE(cache.first().resolved, QStringLiteral("y"));
        QCOMPARE(cache.first().expires, f.clock.wall() + std::chrono::minutes(60));
        f.book->reset();
        QVERIFY(f.book->cache().isEmpty());
    }

    void whatWasAskedForBeforeAResetIsForgottenToo()
    {
        NameFixture f(looking(LookupMethod::Cname));
        f.say(kA.host, kB.host);
        std::unique_lock answer(f.mutex);
        QCOMPARE(f.book->resolve(kA).key, kA);
        QTRY_COMPARE(f.asked.load(), 1);
        f.book->reset();
        answer.unlock();
        f.book->stop(); // waits for the lookup
        QCOMPARE(f.book->cache().size(), 0);
    }

    void theMachinesResolverKnowsItself()
    {
        const auto found = lookUpAddresses(QStringLiteral("localhost"));
        QVERIFY(found.ok());
        QVERIFY(found->ipv4 == u"127.0.0.1" || found->ipv6 == u"::1");
        const auto unknown = lookUpName(LookupMethod::Ip, QStringLiteral("no-such-host.invalid"));
        QVERIFY(!unknown.ok());
        QVERIFY(unknown.error().message.contains(u"no-such-host.invalid"));
        QVERIFY(isIpAddress(QStringLiteral("::1")) && isIpAddress(QStringLiteral("10.1.2.3")));
        QVERIFY(!isIpAddress(QStringLiteral("db1")));
    }
};

BATON_TEST(TstHostnameResolver)
#include "tst_hostnameresolver.moc"
