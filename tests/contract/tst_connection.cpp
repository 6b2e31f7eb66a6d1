// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/core/log.h"
#include "tests/contract/subject.h"
#include "tests/support/testmain.h"

#include <QElapsedTimer>
#include <future>
#include <latch>
#include <thread>

using namespace baton;
using namespace baton::test;
using namespace std::chrono_literals;

namespace {

const QString kPut = QStringLiteral("insert into kv_store (store_key, store_value, last_updated) values (?, ?, "
                                    "'2026-03-01 12:00:00')");
const QString kAdd = QStringLiteral("update kv_store set store_value = store_value + 1 where store_key = ?");

Status put(Database &database, const char *key)
{
    BATON_CHECK(database.write(kPut, {QString::fromLatin1(key), QStringLiteral("0")}));
    return Done{};
}

/// Ends all other connections to the store's database, which looks like a restart of the server.
void cutAll(TempStore &store)
{
    const auto other = store.backend.connect();
    QList<qint64> ids;
    VERIFY_OK(other->read(
        QStringLiteral("select id from information_schema.processlist where db = database() and id <> connection_id()"),
        {}, [&](const Row &row) { ids.append(row.number(0)); }));
    // One of them may be the connection that sends KILL: then the statement is repeated over a new one.
    for (const qint64 id : std::as_const(ids)) {
        const QString kill = QStringLiteral("kill %1").arg(id);
        if (!other->write(kill).ok())
            (void)other->write(kill);
    }
}

} // namespace

/// What each engine guarantees beyond its statements: order, repetition, reconnecting, and clear errors.
class TstConnectionContract : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void writersOfTwoNodesGoOneAfterTheOther();
    void aDeadlockIsTriedAgain();
    void aTableIsChangedAsSoonAsNobodyReadsIt();
    void aLostConnectionIsReplaced();
    void aTransactionDoesNotOutliveItsConnection();
    void whoIsSuspendedAmidATransactionHoldsUpNobody();
    void whatIsWrongIsSaidWithItsRemedy();
    void aValueThatDoesNotFitIsRejected();
};

void TstConnectionContract::writersOfTwoNodesGoOneAfterTheOther()
{
    TempStore store;
    VERIFY_OK(put(store.db(), "counter"));
    constexpr int kTimes = 15;
    std::atomic<int> failures = 0;
    const auto node = [&] {
        const auto database = store.backend.connect();
        for (int i = 0; i < kTimes; ++i) {
            const Status done = database->transaction([&]() -> Status {
                int value = 0;
                BATON_CHECK(
                    database->read(QStringLiteral("select store_value from kv_store where store_key = 'counter'"), {},
                                   [&](const Row &row) { value = row.text(0).toInt(); }));
                BATON_CHECK(
                    database->write(QStringLiteral("update kv_store set store_value = ? where store_key = 'counter'"),
                                    {QString::number(value + 1)}));
                return Done{};
            });
            failures += done.ok() ? 0 : 1;
        }
    };
    std::thread first(node);
    std::thread second(node);
    first.join();
    second.join();
    QCOMPARE(failures.load(), 0);
    QCOMPARE(store.value(QStringLiteral("select store_value from kv_store")), QString::number(2 * kTimes));
}

void TstConnectionContract::aDeadlockIsTriedAgain()
{
    TempStore store;
    BATON_ONLY_IF(!store.backend.isSqlite(), "SQLite has one writer at a time");
    VERIFY_OK(put(store.db(), "a"));
    VERIFY_OK(put(store.db(), "b"));
    std::latch bothHoldOne(2);
    std::atomic<int> attempts = 0;
    std::atomic<int> failures = 0;
    const auto node = [&](const QString &one, const QString &other) {
        const auto database = store.backend.connect();
        bool isFirst = true;
        const Status done = database->batch([&]() -> Status {
            ++attempts;
            BATON_CHECK(database->write(kAdd, {one}));
            if (std::exchange(isFirst, false))
                bothHoldOne.arrive_and_wait();
            BATON_CHECK(database->write(kAdd, {other}));
            return Done{};
        });
        failures += done.ok() ? 0 : 1;
    };
    std::thread first(node, QStringLiteral("a"), QStringLiteral("b"));
    std::thread second(node, QStringLiteral("b"), QStringLiteral("a"));
    first.join();
    second.join();
    QCOMPARE(failures.load(), 0);
    QVERIFY(attempts > 2); // one of them lost and came again
    QCOMPARE(store.value(QStringLiteral("select sum(store_value) from kv_store")), QStringLiteral("4"));
}

void TstConnectionContract::aTableIsChangedAsSoonAsNobodyReadsIt()
{
    TempStore store;
    const auto reader = store.backend.connect();
    const auto other = store.backend.connect();
    const auto alter = [&store] {
        return store.db().alter(QStringLiteral("alter table kv_store add column more int"));
    };
    std::atomic<bool> waits = false;
    setLogLevel(LogLevel::Warning);
    setLogSink([&](LogLevel, const QString &text) {
        if (text.contains(u"alter table kv_store waits"))
            waits = true;
    });
    std::future<Status> altered;
    const Status read = reader->snapshot([&]() -> Status {
        BATON_CHECK(reader->read(QStringLiteral("select count(*) from kv_store"), {}, [](const Row &) {}));
        if (store.backend.isSqlite()) // whose readers do not keep a table from being changed
            return Done{};
        altered = std::async(std::launch::async, alter);
        while (!waits && altered.wait_for(1ms) != std::future_status::ready) {
        }
        return put(*other, "others go on");
    });
    const Status done = altered.valid() ? altered.get() : alter();
    setLogSink({});
    setLogLevel(LogLevel::Error);
    VERIFY_OK(read);
    VERIFY_OK(done);
    QCOMPARE(waits, !store.backend.isSqlite());
    QVERIFY(store.columns(QStringLiteral("kv_store")).contains(u"more"));
}

void TstConnectionContract::aLostConnectionIsReplaced()
{
    TempStore store;
    BATON_ONLY_IF(!store.backend.isSqlite(), "a file has no connection to lose");
    VERIFY_OK(put(store.db(), "before"));
    QCOMPARE(store.db().read(QStringLiteral("select 1"), {}, [](const Row &) {}).valueOr(0), 1);
    cutAll(store);
    QTRY_VERIFY(store.db().write(QStringLiteral("update kv_store set store_value = 1")).ok());
    VERIFY_OK(put(store.db(), "after"));
    QCOMPARE(store.db().read(QStringLiteral("select 1 from kv_store"), {}, [](const Row &) {}).valueOr(0), 2);
}

void TstConnectionContract::aTransactionDoesNotOutliveItsConnection()
{
    TempStore store;
    BATON_ONLY_IF(!store.backend.isSqlite(), "a file has no connection to lose");
    Status second = Done{};
    const Status done = store.db().transaction([&]() -> Status {
        BATON_CHECK(put(store.db(), "first"));
        cutAll(store);
        // The server ends the connection with some delay.
        QElapsedTimer waited;
        waited.start();
        while (second.ok() && waited.elapsed() < test::kHangLimitMs) {
            if (const auto written = store.db().write(QStringLiteral("update kv_store set store_value = 2"));
                !written.ok())
                second = written.error();
        }
        return Done{}; // a body that ignores the error changes nothing
    });
    QVERIFY(!second.ok() && !done.ok());
    QCOMPARE(int(done.error().code), int(ErrorCode::Storage));
    QCOMPARE(store.db().read(QStringLiteral("select 1 from kv_store"), {}, [](const Row &) {}).valueOr(-1), 0);
    VERIFY_OK(store.db().transaction([&] { return put(store.db(), "third"); }));
}

void TstConnectionContract::whoIsSuspendedAmidATransactionHoldsUpNobody()
{
    TempStore store;
    BATON_ONLY_IF(!store.backend.isSqlite(),
                  "the nodes of a shared file are on one machine, and its locks are their processes'");
    std::latch began(1);
    std::latch wakesUp(1);
    Status late = Done{};
    std::thread suspended([&] {
        const auto database = store.backend.connect();
        late = database->transaction([&]() -> Status {
            BATON_CHECK(put(*database, "suspended"));
            began.count_down();
            wakesUp.wait();
            return put(*database, "late");
        });
    });
    began.wait();
    const Status done = store.db().transaction([&] { return put(store.db(), "awake"); });
    wakesUp.count_down();
    suspended.join();
    VERIFY_OK(done);
    QVERIFY(!late.ok());
    QCOMPARE(store.value(QStringLiteral("select group_concat(store_key) from kv_store")), QStringLiteral("awake"));
}

void TstConnectionContract::whatIsWrongIsSaidWithItsRemedy()
{
    TestBackend backend;
    BATON_ONLY_IF(!backend.isSqlite(), "tests/unit/store/tst_database.cpp has SQLite's");
    const auto error = [&](const std::function<void(BackendAddress &)> &change, bool mayCreate = true) {
        BackendAddress address = backend.address();
        change(address);
        const auto opened = Database::connect(address, mayCreate);
        return opened.ok() ? QString() : QString(opened.error().message);
    };
    const QString refused = error([](BackendAddress &a) { a.port = 1; });
    QVERIFY2(refused.contains(u"127.0.0.1:1/") && refused.contains(u"MySQLOrchestratorPort"), qPrintable(refused));
    const QString denied = error([](BackendAddress &a) { a.password = QStringLiteral("wrong"); });
    QVERIFY2(denied.contains(u"does not let user") && !denied.contains(u"'wrong'"), qPrintable(denied));
    const QString missing = error([](BackendAddress &) {}, false);
    QVERIFY2(missing.contains(u"CREATE DATABASE"), qPrintable(missing));
    VERIFY_OK(Database::connect(backend.address())); // created
    VERIFY_OK(Database::connect(backend.address(), false));
}

void TstConnectionContract::aValueThatDoesNotFitIsRejected()
{
    Subject s(QStringLiteral("store"));
    BATON_ONLY_IF(!s.store->backend.isSqlite(), "SQLite keeps texts of any length");
    const Decision tooLong =
        decision::beginDowntime(kMe, at(0), kDb1, {QString(200, u'x'), QStringLiteral("why"), at(0), at(60)});
    const Outcome outcome = s.log->submit(tooLong);
    QCOMPARE(int(outcome.state), int(Outcome::State::Rejected));
    QVERIFY2(outcome.message.contains(u"owner"), qPrintable(outcome.message));
    QVERIFY(s.holds(at(1)).marks.isEmpty());
}

BATON_TEST(TstConnectionContract)
#include "tst_connection.moc"
