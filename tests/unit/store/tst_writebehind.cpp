// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/instancetable.h"
#include "server/store/writebehind.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <future>

using namespace baton;
using namespace baton::test;

namespace {

ServerPtr seen(const char *host, Wall when)
{
    auto server = std::make_shared<Server>();
    server->instance.key = key(host);
    server->everSeen = true;
    server->observation.contact = Contact::Answered;
    server->observation.lastSeenWall = server->observation.lastCheckedWall = when;
    return server;
}

/// Runs after everything that was posted before it.
void waitForJobs(WriteBehind &writer)
{
    std::promise<void> done;
    if (writer.post([&] { done.set_value(); }))
        done.get_future().wait();
}

} // namespace

class TstWriteBehind : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void stopWritesWhatIsPending();
    void theNewestValueOfEachServerIsWrittenOnce();
    void aTickWritesWithoutBeingAsked();
    void aLargeFleetWritesMerePositionsLessOften();
    void aCallerMayWaitForTheWrite();
    void aRoundCountsOnlyIfEverythingIsStored();
    void aCallerWaitsNoLongerThanItWants();
    void whatFailsIsKeptAndReported();
    void theForgottenAreNotWritten();
    void jobsRunInOrderOnOneThread();
};

void TstWriteBehind::stopWritesWhatIsPending()
{
    TempStore store;
    WriteBehind writer(store.db(), 1h);
    writer.observe({seen("db1", at(0)), seen("db2", at(0))});
    QCOMPARE(writer.state().pending, size_t(2));
    writer.stop();
    writer.stop();
    QCOMPARE(writer.state().pending, size_t(0));
    QCOMPARE(InstanceTable(store.db()).keys()->size(), 2);
    QVERIFY(!writer.post([] {}));
}

void TstWriteBehind::theNewestValueOfEachServerIsWrittenOnce()
{
    TempStore store;
    WriteBehind writer(store.db(), 1h);
    for (int i = 0; i < 100; ++i)
        writer.observe({seen("db1", at(i)), seen("db2", at(i))});
    QCOMPARE(writer.state().pending, size_t(2));
    writer.stop();
    QCOMPARE(writer.state().written, quint64(2));
    QCOMPARE(writer.state().transactions, quint64(1));
    QCOMPARE(store.value(QStringLiteral("select last_seen from database_instance limit 1")),
             QStringLiteral("2026-03-01 12:01:39"));
}

void TstWriteBehind::aLargeFleetWritesMerePositionsLessOften()
{
    TempStore store;
    WriteBehind writer(store.db(), 1h);
    const auto rowsWritten = [&writer](const QList<ServerPtr> &servers) {
        const quint64 before = writer.state().written;
        writer.observe(servers);
        return writer.awaitWritten(1min) ? int(writer.state().written - before) : -1;
    };
    const auto later = [](
                           Duration by, const std::function<void(Server &)> &change = [](Server &) {}) {
        Server server = *seen("db1", at(0) + by);
        server.instance.uptimeSeconds = by / 1ms;
        change(server);
        return QList<ServerPtr>{std::make_shared<const Server>(server)};
    };
    QCOMPARE(rowsWritten(later(0ms)), 1);
    QCOMPARE(rowsWritten(later(1ms)), 1);
    QList<ServerPtr> others;
    for (int i = 1; i < 2000; ++i)
        others << seen(qPrintable(QStringLiteral("other%1").arg(i)), at(0));
    QCOMPARE(rowsWritten(others), 1999);
    QCOMPARE(rowsWritten(later(500ms)), 0);
    QCOMPARE(rowsWritten(later(600ms, [](Server &one) { one.instance.commits = {1, 2, 3}; })), 0);
    QCOMPARE(rowsWritten(later(700ms, [](Server &one) { ++one.instance.startedAt; })), 0);
    QCOMPARE(rowsWritten(later(1001ms)), 1);
    QCOMPARE(rowsWritten(later(1002ms, [](Server &one) { one.observation.contact = Contact::Hanging; })), 1);
    QCOMPARE(rowsWritten(later(1003ms)), 1);
    QCOMPARE(rowsWritten(later(1004ms, [](Server &one) { one.instance.readOnly = !one.instance.readOnly; })), 1);
}

void TstWriteBehind::aTickWritesWithoutBeingAsked()
{
    TempStore store;
    WriteBehind writer(store.db(), 1ms);
    writer.observe({seen("db1", at(0))});
    QTRY_COMPARE(writer.state().written, quint64(1));
    QVERIFY(writer.state().available);
}

void TstWriteBehind::aCallerMayWaitForTheWrite()
{
    TempStore store;
    WriteBehind writer(store.db(), 1h);
    writer.observe({seen("db1", at(0))});
    QVERIFY(writer.awaitWritten(1min));
    QCOMPARE(InstanceTable(store.db()).keys()->size(), 1);
    VERIFY_OK(store.db().write(QStringLiteral("alter table database_instance rename to away")));
    writer.observe({seen("db2", at(1))});
    QVERIFY(!writer.awaitWritten(1min));
    QCOMPARE(writer.state().pending, size_t(1));
    VERIFY_OK(store.db().write(QStringLiteral("alter table away rename to database_instance")));
    writer.stop();
    QVERIFY(!writer.awaitWritten(1min));
}

void TstWriteBehind::aRoundCountsOnlyIfEverythingIsStored()
{
    TempStore store;
    Metrics metrics;
    WriteBehind writer(store.db(), 1h);
    writer.measure(metrics);
    QVERIFY(writer.awaitWritten(1min));
    QCOMPARE(metrics.rounds.store.load(), 1);
    writer.observe({seen("db1", at(0))});
    QVERIFY(writer.awaitWritten(1min));
    QCOMPARE(metrics.rounds.store.load(), 2);
    VERIFY_OK(store.db().write(QStringLiteral("alter table database_instance rename to away")));
    writer.observe({seen("db2", at(1))});
    QVERIFY(!writer.awaitWritten(1min));
    QCOMPARE(metrics.rounds.store.load(), 2);
    VERIFY_OK(store.db().write(QStringLiteral("alter table away rename to database_instance")));
}

void TstWriteBehind::aCallerWaitsNoLongerThanItWants()
{
    TempStore store;
    Mailbox<bool> goOn;
    WriteBehind writer(store.db(), 1h);
    writer.post([&goOn] { goOn.take(); });
    writer.observe({seen("db1", at(0))});
    const bool isWritten = writer.awaitWritten(1ms);
    goOn.close();
    QVERIFY(!isWritten);
    waitForJobs(writer);
    QCOMPARE(InstanceTable(store.db()).keys()->size(), 1);
}

void TstWriteBehind::whatFailsIsKeptAndReported()
{
    TempStore store;
    VERIFY_OK(store.db().write(QStringLiteral("alter table database_instance rename to away")));
    std::mutex mutex;
    QList<bool> reports;
    WriteBehind writer(store.db(), 1ms, [&](const StoreState &state) {
        const std::lock_guard lock(mutex);
        reports.append(state.available);
    });
    writer.observe({seen("db1", at(0))});
    QTRY_VERIFY(!writer.state().available);
    QVERIFY(writer.state().lastError.contains(store.db().name()));
    QCOMPARE(writer.state().pending, size_t(1));
    writer.observe({seen("db1", at(9))}); // newer than what failed
    VERIFY_OK(store.db().write(QStringLiteral("alter table away rename to database_instance")));
    writer.stop();
    QVERIFY(writer.state().available);
    QCOMPARE(store.value(QStringLiteral("select last_seen from database_instance")),
             QStringLiteral("2026-03-01 12:00:09"));
    const std::lock_guard lock(mutex);
    QCOMPARE(reports, (QList<bool>{false, true}));
}

void TstWriteBehind::theForgottenAreNotWritten()
{
    TempStore store;
    WriteBehind writer(store.db(), 1ms);
    writer.observe({seen("db1", at(0))});
    QTRY_COMPARE(writer.state().written, quint64(1));
    // Another process forgets the server: a late observation does not bring it back …
    VERIFY_OK(InstanceTable(store.db()).forget(key("db1")));
    writer.observe({seen("db1", at(1))});
    QTRY_COMPARE(writer.state().written, quint64(2));
    QCOMPARE(InstanceTable(store.db()).keys()->size(), 0);
    // … but once it was dropped here, discovering it anew does.
    writer.drop({key("db1")});
    writer.observe({seen("db1", at(2))});
    QTRY_COMPARE(writer.state().written, quint64(3));
    QCOMPARE(InstanceTable(store.db()).keys()->size(), 1);
}

void TstWriteBehind::jobsRunInOrderOnOneThread()
{
    TempStore store;
    WriteBehind writer(store.db(), 1h);
    QList<int> order;
    std::thread::id thread;
    for (int i = 0; i < 20; ++i) {
        QVERIFY(writer.post([&, i] {
            order.append(i);
            thread = std::this_thread::get_id();
        }));
    }
    waitForJobs(writer);
    QCOMPARE(order.size(), 20);
    QVERIFY(std::is_sorted(order.cbegin(), order.cend()));
    QVERIFY(thread != std::this_thread::get_id());
}

BATON_TEST_IN_VIRTUAL_TIME(TstWriteBehind)
#include "tst_writebehind.moc"
