// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/settings.h"
#include "server/store/purgebatch.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/retention.h"
#include "server/store/tables/topologytable.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstRetention : public QObject
{
    Q_OBJECT

    static int rowsOf(TempStore &store, const QString &table)
    {
        return store.value(u"select count(*) from "_s + table).toInt();
    }

private Q_SLOTS:

    void aBacklogGoesInBatches_data()
    {
        QTest::addColumn<QString>("row"); // its binds: a unique text, and a time
        QTest::newRow("audit") << u"(message, audit_timestamp, audit_type, hostname, port) values (?, ?, '', '', 0)"_s;
        QTest::newRow("node_health_history")
            << u"(token, first_seen_active, hostname, extra_info, command) values (?, ?, '', '', '')"_s;
        QTest::newRow("agent_seed_state")
            << u"(state_action, state_timestamp, agent_seed_id, error_message) values (?, ?, 1, '')"_s;
        QTest::newRow("topology_recovery_steps") << u"(recovery_uid, audit_at, message) values (?, ?, '')"_s;
        QTest::newRow("database_instance_maintenance")
            << u"(hostname, end_timestamp, port, owner, reason, processing_node_hostname, processing_node_token, "
               "explicitly_bounded) values (?, ?, 0, '', '', '', '', 0)"_s;
        QTest::newRow("baton_command")
            << u"(uuid, at, kind, originator, state, message, result) values (?, ?, '', '', '', '', '')"_s;
        QTest::newRow("baton_plan") << u"(recovery_uid, created_at, revision, version, kind, hash, json, state) "
                                       "values (?, ?, 1, 1, '', '', '', 'done')"_s;
    }
    void aBacklogGoesInBatches()
    {
        QFETCH(const QString, row);
        const QString table = QString::fromLatin1(QTest::currentDataTag());
        TempStore store;
        const HandClock clock;
        QList<Binds> rows;
        for (int age = 0; age < 2 * kPurgeBatch + 10; ++age) {
            const Wall time = clock.wall() - 72h - age * 1s;
            rows.append(
                {QString::number(age), table.startsWith(u"baton") ? QVariant(toMicroseconds(time)) : sqlTime(time)});
        }
        VERIFY_OK(store.db().batch([&] { return store.db().writeEach(u"insert into %1 %2"_s.arg(table, row), rows); }));
        Settings settings;
        settings.auditPurgeDays = 3;
        Retention retention(store.db(), clock, retentionRules(settings));
        for (int tick = 0; tick < 20; ++tick) {
            const int before = rowsOf(store, table);
            retention.tick();
            QVERIFY(before - rowsOf(store, table) <= kPurgeBatch);
        }
        QCOMPARE(rowsOf(store, table), 1);
    }

    void plansExpireUnlessOneRunsOrTheyKeepAServerReadOnly()
    {
        TempStore store;
        const HandClock clock;
        PlanTable plans(store.db());
        int order = 0;
        for (const QString &uid : {u"earlier"_s, u"latest"_s}) {
            VERIFY_OK(plans.savePlan(uid, {}, clock.wall() - 200h, PlanState::Done));
            VERIFY_OK(store.db().write(
                u"insert into baton_step (recovery_uid, kind, started_at, revision, step_id, stage, "
                "target, state, outcome, prior, step) values (?, ?, ?, 1, 1, 1, 'a:1', 'done', '', '', '')"_s,
                {uid, toString(StepKind::SetReadOnly), ++order}));
        }
        VERIFY_OK(plans.savePlan(u"running"_s, {}, clock.wall()));
        Retention retention(store.db(), clock, {});
        retention.tick();
        QCOMPARE(plans.newest(10, u"none"_s).valueOr({}).size(), 3);
        VERIFY_OK(plans.closePlan(u"running"_s, PlanState::Done, clock.wall()));
        retention.tick();
        QCOMPARE(plans.plans({u"earlier"_s, u"latest"_s}).valueOr({}).keys(), QStringList{u"latest"_s});
    }

    void snapshotsExpireOnlyWithTheirKey()
    {
        TempStore store;
        HandClock clock;
        const QString table = u"database_instance_topology_history"_s;
        for (const int days : {29, 31}) {
            const qint64 time = (clock.wall() - days * 24h).time_since_epoch() / 1s;
            VERIFY_OK(
                store.db().write(u"insert into %1 (snapshot_unix_timestamp, hostname, port, master_host, "
                                 "master_port, cluster_name, version) values (?, 'a', 1, '', 0, '', '')"_s.arg(table),
                                 {time}));
        }
        Settings settings;
        Retention retention(store.db(), clock, retentionRules(settings));
        retention.tick();
        QCOMPARE(rowsOf(store, table), 2);
        settings.snapshotTopologiesPurgeDays = 30;
        retention.reconfigure(retentionRules(settings));
        clock.pass(1h);
        retention.tick();
        QCOMPARE(rowsOf(store, table), 1);
    }

    void topologyChangesGoInBatches()
    {
        TempStore store;
        TopologyTable table(store.db());
        QList<TopologyChange> changes;
        for (int second = 0; second < 2 * kPurgeBatch; ++second)
            changes.append({key("a"), at(second), {}, u"a"_s});
        VERIFY_OK(table.add(changes));
        QVERIFY(table.purge(at(5000)).valueOr(false));
        QVERIFY(!table.purge(at(5000)).valueOr(true));
        QCOMPARE(rowsOf(store, u"baton_topology"_s), 1);
    }
};

BATON_TEST(TstRetention)
#include "tst_retention.moc"
