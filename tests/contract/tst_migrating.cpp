// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/schema/schematables.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <barrier>
#include <thread>

using namespace baton;
using namespace baton::test;

namespace {

/// One part of a migration that stays done when the process dies after it (on a server, where every change of the
/// schema commits by itself).
using Deed = std::function<Status(Database &)>;

Deed statement(const QString &sql)
{
    return [sql](Database &database) -> Status {
        BATON_CHECK(database.write(sql));
        return Done{};
    };
}

void addTables(QList<Deed> &deeds, const QList<OwnTable> &tables)
{
    for (const OwnTable &table : tables)
        deeds.append([table](Database &database) { return ensureTables(database, {table}); });
}

void addRecord(QList<Deed> &deeds, int version)
{
    deeds.append(statement(
        QStringLiteral("insert into baton_schema (version, what, applied_at) values (%1, 'x', 0)").arg(version)));
}

/// The statements that upstream's tables still need.
QStringList missing(Database &database)
{
    QStringList all;
    for (const UpstreamTable &table : upstreamTables(database.engine())) {
        const auto statements = missingOf(database, table);
        if (!statements.ok())
            throw std::runtime_error(statements.error().message.toStdString());
        all += *statements;
    }
    return all;
}

/// Everything that the migrations do on an empty backend, in their order.
QList<Deed> deedsOf(Database &empty)
{
    QList<Deed> deeds;
    addTables(deeds, versionTables());
    for (const QString &sql : missing(empty))
        deeds.append(statement(sql));
    deeds.append(statement(QStringLiteral("insert into active_node (anchor, hostname, token, last_seen_active) values "
                                          "(1, '', '', '1971-01-01 00:00:00')")));
    addRecord(deeds, 1);
    addTables(deeds, planTables());
    addRecord(deeds, 2);
    addTables(deeds, orderTables());
    deeds.append(statement(QStringLiteral("insert into baton_order (anchor) values (1)")));
    addRecord(deeds, 3);
    deeds.append(statement(QStringLiteral("drop table baton_event")));
    addRecord(deeds, 4);
    addTables(deeds, ownerTables());
    addRecord(deeds, 5);
    addRecord(deeds, 6);
    if (empty.engine() == Engine::MySql) {
        for (const QString &sql : wideningStatements())
            deeds.append(statement(sql));
    }
    addRecord(deeds, 7);
    addTables(deeds, topologyTables());
    addRecord(deeds, 8);
    return deeds;
}

void verifyComplete(Database &database)
{
    QCOMPARE(schemaVersion(database).valueOr(0), migrations().last().version);
    QCOMPARE(missing(database), QStringList());
    for (const auto &tables : {versionTables(), planTables(), orderTables(), ownerTables(), topologyTables()}) {
        for (const OwnTable &table : tables)
            QCOMPARE(tableExists(database, QString::fromLatin1(table.name)).valueOr(false),
                     qstrcmp(table.name, "baton_event") != 0);
    }
    for (const char *sql : {"select count(*) from active_node", "select count(*) from baton_order",
                            "select count(distinct version) = max(version) and count(*) = max(version) from "
                            "baton_schema"}) {
        qint64 value = 0;
        VERIFY_OK(database.read(QString::fromLatin1(sql), {}, [&](const Row &row) { value = row.number(0); }));
        QCOMPARE(value, 1);
    }
}

} // namespace

/// Migrations finish, wherever one was killed, and also while other processes migrate.
class TstMigrating : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void whatIsLeftIsWhatWasNotDone();
    void aKilledMigrationIsFinished();
    void severalMigrateAtOnce();
};

void TstMigrating::whatIsLeftIsWhatWasNotDone()
{
    TestBackend backend;
    const auto database = backend.connect();
    QStringList left = missing(*database);
    QVERIFY(left.size() > 40);
    while (!left.isEmpty()) {
        VERIFY_OK(database->write(left.takeFirst()));
        QCOMPARE(missing(*database), left);
    }
}

void TstMigrating::aKilledMigrationIsFinished()
{
    QList<Deed> deeds;
    int stride = 0;
    {
        TestBackend backend;
        deeds = deedsOf(*backend.connect());
        stride = backend.isSqlite() ? 7 : 17; // a server takes seconds for each
    }
    QVERIFY(deeds.size() > 50);
    for (qsizetype killedAfter = deeds.size() - 1; killedAfter > 0; killedAfter -= stride) {
        TestBackend backend;
        const auto database = backend.connect();
        for (const Deed &deed : deeds.first(killedAfter))
            VERIFY_OK(deed(*database));
        VERIFY_OK(migrate(*database));
        verifyComplete(*database);
    }
}

void TstMigrating::severalMigrateAtOnce()
{
    TestBackend backend;
    constexpr int kProcesses = 3;
    std::barrier begin(kProcesses);
    std::array<Status, kProcesses> ends{Done{}, Done{}, Done{}};
    std::vector<std::thread> processes;
    for (Status &end : ends) {
        processes.emplace_back([&] {
            const auto database = backend.connect();
            begin.arrive_and_wait();
            end = migrate(*database);
        });
    }
    for (std::thread &one : processes)
        one.join();
    for (const Status &end : ends)
        VERIFY_OK(end);
    verifyComplete(*backend.connect());
}

BATON_TEST(TstMigrating)
#include "tst_migrating.moc"
