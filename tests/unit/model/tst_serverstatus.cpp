// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/serverstatus.h"
#include "tests/support/testmain.h"
#include "tests/unit/model/healthyservers.h"

using namespace baton;
using namespace baton::test;

class TstServerStatus : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void freshness_data()
    {
        QTest::addColumn<int>("contact");
        QTest::addColumn<int>("age");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *title, Contact contact, int age, const char *expected) {
            QTest::newRow(title) << int(contact) << age << QString::fromLatin1(expected);
        };
        row("fresh", Contact::Answered, 3, "valid upToDate recent");
        row("on the edge of up to date", Contact::Answered, 5, "valid upToDate recent");
        row("no longer up to date", Contact::Answered, 6, "valid recent");
        row("on the edge of recent", Contact::Answered, 25, "valid recent");
        row("old", Contact::Answered, 26, "valid");
        row("unreachable", Contact::Unreachable, 3, "upToDate recent");
        row("hanging", Contact::Hanging, 3, "upToDate recent");
        row("alive without an answer", Contact::Alive, 3, "upToDate recent");
    }

    void freshness()
    {
        QFETCH(int, contact);
        QFETCH(int, age);
        Observation observation = server("db1").observation;
        observation.contact = Contact(contact);
        const auto later = std::chrono::seconds(age);
        QTEST(words(freshnessOf(observation, {}, kChecked + later, kCheckedWall + later)), "expected");
    }

    void onlyFromTheStore_data()
    {
        QTest::addColumn<int>("seenBeforeCheck");
        QTest::addColumn<int>("age");
        QTest::addColumn<QString>("expected");
        QTest::newRow("fresh") << 0 << 3 << QStringLiteral("valid upToDate recent");
        QTest::newRow("old") << 0 << 26 << QStringLiteral("valid");
        QTest::newRow("last check failed") << 4 << 3 << QStringLiteral("upToDate recent");
    }

    void onlyFromTheStore()
    {
        QFETCH(int, seenBeforeCheck);
        QFETCH(int, age);
        Observation observation;
        observation.lastCheckedWall = kCheckedWall;
        observation.lastSeenWall = kCheckedWall - std::chrono::seconds(seenBeforeCheck);
        const Freshness found = freshnessOf(observation, {}, kNow, kCheckedWall + std::chrono::seconds(age));
        QTEST(words(found), "expected");
        QCOMPARE(found.secondsSinceLastSeen, std::optional<qint64>(age + seenBeforeCheck));
    }

    void neverSeen()
    {
        Observation observation;
        QCOMPARE(words(freshnessOf(observation, {}, kNow, kNowWall)), QString());
        observation.lastCheckedWall = kCheckedWall;
        const Freshness tried = freshnessOf(observation, {}, kNow, kNowWall);
        QCOMPARE(words(tried), QStringLiteral("upToDate recent"));
        QVERIFY(!tried.secondsSinceLastSeen);
    }

    void theFractionOfASecondDoesNotCount()
    {
        const Observation observation = server("db1").observation;
        QVERIFY(freshnessOf(observation, {}, kChecked + 5999ms, kNowWall).upToDate);
        QVERIFY(!freshnessOf(observation, {}, kChecked + 6000ms, kNowWall).upToDate);
    }

    void maintenanceLag()
    {
        Instance instance = replica("db2", "db1").instance;
        const auto reasonable = [&](std::optional<qint64> behind, qint64 delay) {
            instance.replication.secondsBehindMaster = behind;
            instance.replication.sqlDelay = delay;
            return hasReasonableMaintenanceLag(instance, {});
        };
        QVERIFY(reasonable(20, 0));
        QVERIFY(!reasonable(21, 0));
        QVERIFY(reasonable(std::nullopt, 0));
        QVERIFY(reasonable(620, 600));
        QVERIFY(!reasonable(621, 600));
        QVERIFY(reasonable(580, 600));
        QVERIFY(!reasonable(579, 600));
    }

    void problems_data()
    {
        QTest::addColumn<QString>("what");
        QTest::addColumn<QString>("expected");
        for (const auto &[what, expected] :
             {std::pair{"healthy", ""},
              {"invalid", "last_check_invalid"},
              {"old", "not_recently_checked"},
              {"stopped", "not_replicating"},
              {"lagging", "replication_lag"},
              {"delayed as told", ""},
              {"delayed too much", "replication_lag"},
              {"unknown lag", ""},
              {"errant", "errant_gtid"},
              {"recovering", "group_replication_member_not_online"},
              {"offline", "group_replication_member_not_online"},
              {"all", "last_check_invalid,errant_gtid,group_replication_member_not_online"}})
            QTest::newRow(what) << QString::fromLatin1(what) << QString::fromLatin1(expected);
    }

    void problems()
    {
        QFETCH(QString, what);
        Instance instance = replica("db2", "db1").instance;
        const bool all = what == u"all";
        Freshness freshness{what != u"invalid" && !all, true, what != u"old", 3};
        if (what == u"stopped" || all)
            instance.replication.sqlThread = ThreadState::Stopped;
        if (what.startsWith(u"delayed"))
            instance.replication.sqlDelay = 600;
        instance.lagSeconds = what == u"lagging" ? 11
            : what == u"delayed as told"         ? 610
            : what == u"delayed too much"        ? 611
                                                 : 0;
        if (what == u"unknown lag")
            instance.lagSeconds.reset();
        if (what == u"errant" || all)
            instance.gtidErrant = QStringLiteral("uuid:1");
        if (what == u"recovering" || what == u"offline" || all) {
            instance.group.name = QStringLiteral("grp");
            instance.group.memberState = what.toUpper();
        }
        QTEST(problemsOf(instance, {}, freshness).join(u','), "expected");
    }

    void aMasterHasNoThreadsToMiss()
    {
        QVERIFY(problemsOf(server("db1").instance, {}, {true, true, true, 0}).isEmpty());
    }

private:
    static QString words(const Freshness &freshness)
    {
        QStringList words;
        if (freshness.valid)
            words << QStringLiteral("valid");
        if (freshness.upToDate)
            words << QStringLiteral("upToDate");
        if (freshness.recentlyChecked)
            words << QStringLiteral("recent");
        return words.join(u' ');
    }
};

BATON_TEST(TstServerStatus)
#include "tst_serverstatus.moc"
