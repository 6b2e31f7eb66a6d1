// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/fleetchangepublisher.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

using ServerChange = void (*)(Server &);
Q_DECLARE_METATYPE(ServerChange)

/// What makes a change that a person would see.
class TstVisibleChange : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void differs_data()
    {
        QTest::addColumn<ServerChange>("change");
        QTest::addColumn<bool>("visible");
        visible();
        invisible();
    }
    void differs()
    {
        QFETCH(ServerChange, change);
        ServerBuilder builder(QStringLiteral("r"), 2);
        const Server before = builder.below(QStringLiteral("m")).server();
        Server after = before;
        change(after);
        QTEST(visiblyDiffers(before, after), "visible");
        QTEST(visiblyDiffers(after, before), "visible");
        QVERIFY(!visiblyDiffers(after, after));
    }

private:
    static void row(const char *name, bool visible, ServerChange change) { QTest::newRow(name) << change << visible; }
    static void visible()
    {
        row("it does not respond any more", true, [](Server &s) { s.observation.contact = Contact::Hanging; });
        row("it fails otherwise", true, [](Server &s) { s.observation.errorNumber = 2003; });
        row("another version", true,
            [](Server &s) { s.instance.version = ServerVersion::parse(QStringLiteral("9.7.0")); });
        row("another master", true, [](Server &s) { s.instance.replication.master = keyOf(QStringLiteral("n")); });
        row("the receiver stopped", true, [](Server &s) { s.instance.replication.ioThread = ThreadState::Stopped; });
        row("the applier stopped", true, [](Server &s) { s.instance.replication.sqlThread = ThreadState::Stopped; });
        row("a receiver error", true, [](Server &s) { s.instance.replication.lastIoErrno = 2003; });
        row("a receiver error's text", true,
            [](Server &s) { s.instance.replication.lastIoError = QStringLiteral("x"); });
        row("an applier error", true, [](Server &s) { s.instance.replication.lastSqlErrno = 1062; });
        row("an applier error's text", true,
            [](Server &s) { s.instance.replication.lastSqlError = QStringLiteral("x"); });
        row("GTID off", true, [](Server &s) { s.instance.replication.gtidUse = GtidUse::None; });
        row("another data centre", true, [](Server &s) { s.instance.dataCenter = QStringLiteral("north"); });
        row("a delay", true, [](Server &s) { s.instance.replication.sqlDelay = 3600; });
        row("writeable", true, [](Server &s) { s.instance.readOnly = false; });
        row("another channel's receiver", true, [](Server &s) {
            s.instance.otherChannels = {Replication{}};
            s.instance.otherChannels.first().ioThread = ThreadState::Stopped;
        });
        row("its state in a group", true, [](Server &s) { s.instance.group.memberState = QStringLiteral("ERROR"); });
        row("the group's primary", true, [](Server &s) { s.instance.group.primary = {QStringLiteral("db9"), 1}; });
        row("super_read_only", true, [](Server &s) { s.instance.superReadOnly = true; });
        row("lag", true, [](Server &s) { s.instance.lagSeconds = 3; });
        row("errant transactions", true, [](Server &s) { s.instance.gtidErrant = QStringLiteral("a:1"); });
        row("a missing grant", true, [](Server &s) { s.instance.refused = {QStringLiteral("x")}; });
        row("no binary log", true, [](Server &s) { s.instance.logBin = false; });
        row("another binary log format", true, [](Server &s) { s.instance.binlogFormat = QStringLiteral("MIXED"); });
        row("a replica of its own", true, [](Server &s) { s.instance.replicas = {keyOf(QStringLiteral("x"))}; });
        row("another cluster", true, [](Server &s) { s.clusterName = QStringLiteral("n:3306"); });
        row("deeper in the tree", true, [](Server &s) { ++s.depth; });
        row("a co-master", true, [](Server &s) { s.isCoMaster = true; });
        row("semi-sync as master", true, [](Server &s) { s.instance.semiSync.masterEnabled = true; });
        row("semi-sync active as master", true, [](Server &s) { s.instance.semiSync.masterStatus = true; });
        row("semi-sync as replica", true, [](Server &s) { s.instance.semiSync.replicaEnabled = true; });
        row("semi-sync active as replica", true, [](Server &s) { s.instance.semiSync.replicaStatus = true; });
        row("a semi-sync client", true, [](Server &s) { ++s.instance.semiSync.clients; });
        row("downtime", true, [](Server &s) { s.marks.downtime = Downtime{}; });
        row("a longer downtime", true, [](Server &s) { s.marks.downtime = Downtime{{}, {}, {}, Wall(5s)}; });
        row("maintenance", true, [](Server &s) { s.marks.inMaintenance = true; });
        row("a tag", true, [](Server &s) { s.marks.tags.insert(QStringLiteral("role"), {}); });
        row("a promotion rule", true, [](Server &s) { s.marks.promotionRule = PromotionRule::MustNot; });
    }
    static void invisible()
    {
        row("nothing", false, [](Server &) {});
        row("asked again", false, [](Server &s) {
            Observation &seen = s.observation;
            seen.lastSent = seen.lastAnswered = seen.lastComplete = at(9s);
            seen.latency = 3ms;
            seen.lastSeenWall = seen.lastCheckedWall = seen.lastAttemptedWall = Wall(9s);
        });
        row("positions moved", false, [](Server &s) {
            s.instance.binlog.position = 9;
            s.instance.replication.read.position = s.instance.replication.executed.position = 9;
            s.instance.gtidExecuted = QStringLiteral("a:1-9");
        });
        row("a second of uptime", false, [](Server &s) { ++s.instance.uptimeSeconds; });
        row("a heartbeat", false, [](Server &s) { ++s.instance.replication.receivedHeartbeats; });
    }
};

BATON_TEST(TstVisibleChange)

#include "tst_visiblechange.moc"
