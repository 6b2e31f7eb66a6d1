// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/checkups.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/recoveries.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// A lone master, which reports as sync_binlog ten times the number of its reads.
struct Ward {
    HandClock clock;
    Recoveries store;
    FleetBuilder fleet;
    ServerBuilder &master = fleet.master(u"m"_s);
    std::atomic<int> reads{0};
    Checkups checkups{store.db(), clock, [this](const InstanceKey &) { return session(); }, {}, {}};

    std::unique_ptr<Session> session()
    {
        auto scripted = std::make_unique<ScriptedSession>();
        scripted->then({oneRow({{u"Variable_name"_s, u"sync_binlog"_s}, {u"Value"_s, QString::number(++reads * 10)}})});
        return scripted;
    }
    bool says(const QString &words, bool probes = true)
    {
        checkups.tick(snapshotOf(fleet.cluster()), probes);
        return checkLines(checkups.of(fleet.cluster())).join(u' ').contains(words);
    }
};

} // namespace

class TstCheckups : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsEachMinuteAndAfterARestart()
    {
        Ward ward;
        QTRY_VERIFY(ward.says(u"sync_binlog=10"_s));
        ward.clock.pass(60s);
        QTRY_VERIFY(ward.says(u"sync_binlog=20"_s));
        ward.master.server().observation.lastComplete += 10s; // with the same uptime
        QTRY_VERIFY(ward.says(u"sync_binlog=30"_s));
        ward.checkups.stop();
        QCOMPARE(ward.reads.load(), 3);
    }

    void keepsOutOfAFailover()
    {
        Ward ward;
        ward.master.fails().server().observation.failingSince = ward.clock.now();
        QVERIFY(ward.says(u"unreachable"_s));
        QCOMPARE(ward.reads.load(), 0);
    }

    void aFollowerShowsTheStoredResultsAndALeaderRemovesOldOnes()
    {
        Ward ward;
        const QList<Check> many(1000, {u"gtid"_s, CheckSeverity::Info, {keyOf(u"m"_s)}, u"stored"_s, u"r"_s});
        QVERIFY(storeAssessment(ward.store.db(), u"m:3306"_s, {.checks = many}, ward.clock.wall()).ok());
        QVERIFY(storeAssessment(ward.store.db(), u"gône:3306"_s, {.checks = many.first(1)}, ward.clock.wall()).ok());
        QVERIFY(ward.says(u"stored"_s, false) && ward.says(u"872 more results"_s, false));
        QCOMPARE(ward.reads.load(), 0);
        QVERIFY(!ward.says(u"stored"_s));
        QCOMPARE(ward.checkups.results().keys(), QStringList{u"m:3306"_s});
    }
};

BATON_TEST(TstCheckups)
#include "tst_checkups.moc"
