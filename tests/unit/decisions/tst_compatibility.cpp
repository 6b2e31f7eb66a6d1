// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/deadmaster.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

namespace {

using Change = void (*)(Instance &x, Instance &y, Policy &policy);

} // namespace

Q_DECLARE_METATYPE(Change)

class TstCompatibility : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void conditions_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *name, Change change, const QString &says = {}) {
            QTest::newRow(name) << change << says;
        };
        row("siblings", [](Instance &, Instance &, Policy &) {});
        row(
            "itself", [](Instance &x, Instance &y, Policy &) { y.key = x.key; }, QStringLiteral("itself"));
        row(
            "no binary log", [](Instance &, Instance &y, Policy &) { y.logBin = false; },
            QStringLiteral("y:3306 has no binary log"));
        row(
            "replica that does not log updates", [](Instance &, Instance &y, Policy &) { y.logReplicaUpdates = false; },
            QStringLiteral("log_replica_updates"));
        row("a master need not",
            [](Instance &, Instance &y, Policy &) { y.logReplicaUpdates = false, y.replication.master = {}; });
        row(
            "older replica",
            [](Instance &x, Instance &, Policy &) { x.version = ServerVersion::parse(QStringLiteral("8.0.36")); },
            QStringLiteral("x:3306 runs 8.0, older than 8.4"));
        row("10 is above 9", [](Instance &x, Instance &y, Policy &) {
            x.version = ServerVersion::parse(QStringLiteral("10.0.1"));
            y.version = ServerVersion::parse(QStringLiteral("9.7.0"));
        });
        row("newer replica",
            [](Instance &x, Instance &, Policy &) { x.version = ServerVersion::parse(QStringLiteral("9.7.0")); });
        row(
            "ROW into MIXED", [](Instance &x, Instance &, Policy &) { x.binlogFormat = QStringLiteral("MIXED"); },
            QStringLiteral("logs MIXED and cannot take ROW"));
        row("MIXED into ROW", [](Instance &, Instance &y, Policy &) { y.binlogFormat = QStringLiteral("MIXED"); });
        row(
            "MIXED into STATEMENT",
            [](Instance &x, Instance &y, Policy &) {
                x.binlogFormat = QStringLiteral("STATEMENT"), y.binlogFormat = QStringLiteral("MIXED");
            },
            QStringLiteral("cannot take MIXED"));
        row("format of who does not log it", [](Instance &x, Instance &, Policy &) {
            x.binlogFormat = QStringLiteral("STATEMENT"), x.logReplicaUpdates = false;
        });
        row(
            "filters",
            [](Instance &, Instance &y, Policy &policy) {
                y.replication.hasFilters = policy.verifyReplicationFilters = true;
            },
            QStringLiteral("VerifyReplicationFilters"));
        row("filters not verified", [](Instance &, Instance &y, Policy &) { y.replication.hasFilters = true; });
        row(
            "same server_id", [](Instance &x, Instance &y, Policy &) { y.serverId = x.serverId; },
            QStringLiteral("server_id 2"));
        row(
            "same server_uuid", [](Instance &x, Instance &y, Policy &) { y.serverUuid = x.serverUuid; },
            QStringLiteral("server_uuid"));
        row("no server_uuid at all",
            [](Instance &x, Instance &y, Policy &) { y.serverUuid = x.serverUuid = QString(); });
        row(
            "delayed master", [](Instance &, Instance &y, Policy &) { y.replication.sqlDelay = 21; },
            QStringLiteral("delayed by 21 s"));
        row("reasonably delayed master", [](Instance &, Instance &y, Policy &) { y.replication.sqlDelay = 20; });
        row("both delayed",
            [](Instance &x, Instance &y, Policy &) { x.replication.sqlDelay = y.replication.sqlDelay = 3600; });
    }
    void conditions()
    {
        QFETCH(Change, change);
        QFETCH(QString, says);
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        Server x = fleet.replica(QStringLiteral("x")).server();
        Server y = fleet.replica(QStringLiteral("y")).server();
        Policy policy;
        change(x.instance, y.instance, policy);
        const Status can = canReplicateFrom(x, y, policy);
        QCOMPARE(can.ok(), says.isEmpty());
        if (!can.ok())
            QVERIFY2(can.error().message.contains(says), qPrintable(can.error().message));
    }
};

BATON_TEST(TstCompatibility)
#include "tst_compatibility.moc"
