// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/coordinatestable.h"
#include "server/store/tables/instancetable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

namespace {

/// A store with one replica, as orchestrator or another version of Baton may have written it.
struct StoredReplica {
    StoredReplica()
    {
        auto server = std::make_shared<Server>();
        server->instance.key = key("db2");
        server->instance.binlog = {QStringLiteral("bin.000007"), 900};
        server->instance.replication.master = key("db1");
        server->instance.replication.ioThread = ThreadState::Other;
        server->instance.replication.sqlThread = ThreadState::Running;
        server->everSeen = true;
        server->observation.lastSeenWall = server->observation.lastCheckedWall = at(5);
        if (!table.saveAll({server}).ok())
            qFatal("the row cannot be made");
    }
    Server read()
    {
        const auto all = table.loadAll();
        return all.ok() && all->size() == 1 ? all->first() : Server{};
    }
    /// The states of receiver and applier.
    static QString threads(const Instance &instance)
    {
        return QStringLiteral("%1 %2").arg(int(instance.replication.ioThread)).arg(int(instance.replication.sqlThread));
    }

    TempStore store;
    InstanceTable table{store.db()};
};

} // namespace

class TstStoredRows : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// Rows that came from versions without thread states hold 0 there.
    void threadsRunByTheirFlags()
    {
        StoredReplica row;
        QCOMPARE(row.threads(row.read().instance), QStringLiteral("2 1"));
        const auto set = [&row](const char *columns) {
            return row.store.db().write(QStringLiteral("update database_instance set ") + QLatin1String(columns));
        };
        VERIFY_OK(set("slave_io_running = 1, slave_sql_running = 0"));
        QCOMPARE(row.threads(row.read().instance), QStringLiteral("1 0"));
        QCOMPARE(row.threads(*row.table.withThreadStates(row.read().instance)), QStringLiteral("2 1"));
        VERIFY_OK(set("replication_io_thread_state = 0, replication_sql_thread_state = 0, slave_sql_running = 1"));
        QCOMPARE(row.threads(row.read().instance), QStringLiteral("1 1"));
    }

    void aLockIsKnownWhileTheLogStandsStill()
    {
        StoredReplica row;
        CoordinatesTable locks(row.store.db());
        QVERIFY(row.read().observation.semiSyncStuckWall == Wall{});
        VERIFY_OK(locks.replaceStuck({{key("db2"), {QStringLiteral("bin.000007"), 900}, at(1)}}));
        QVERIFY(row.read().observation.semiSyncStuckWall == at(1));
        VERIFY_OK(locks.replaceStuck({{key("db2"), {QStringLiteral("bin.000007"), 899}, at(1)}}));
        QVERIFY(row.read().observation.semiSyncStuckWall == Wall{});
    }
};

BATON_TEST(TstStoredRows)
#include "tst_storedrows.moc"
