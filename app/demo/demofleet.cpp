// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demofleet.h"

namespace baton {

DemoFleet::Group *DemoFleet::groupOf(const QString &alias)
{
    for (Group &group : groups) {
        if (group.alias == alias)
            return &group;
    }
    return nullptr;
}

namespace {

class Maker
{
public:
    Maker(Mono now, Wall wall) : m_now(now), m_wall(wall) {}

    void cluster(const QString &alias, const QString &master, const QString &version);
    Server &replica(const QString &host, const QString &master, qint64 lag = 0);
    Server &put(const QString &host);
    DemoFleet take() { return std::move(m_fleet); }

    void shop();
    void billing();
    void crm();
    void analytics();
    void sessions();
    void archive();

private:
    DemoFleet m_fleet;
    QString m_name, m_version, m_domain;
    quint32 m_serverId = 100;
    const Mono m_now;
    const Wall m_wall;
};

Server &Maker::put(const QString &host)
{
    const InstanceKey key = DemoFleet::keyOf(host + m_domain);
    Server &server = m_fleet.servers[key];
    Instance &instance = server.instance;
    instance.key = key;
    instance.alias = host;
    instance.serverId = ++m_serverId;
    const bool mariaDb = m_version.contains(u"MariaDB");
    if (!mariaDb)
        instance.serverUuid = QStringLiteral("3e11fa47-71ca-11e1-9e33-%1").arg(m_serverId, 12, 10, QChar(u'0'));
    instance.version = ServerVersion::parse(
        m_version, mariaDb ? QStringLiteral("MariaDB Server") : QStringLiteral("MySQL Community Server - GPL"));
    instance.versionComment =
        mariaDb ? QStringLiteral("MariaDB Server") : QStringLiteral("MySQL Community Server - GPL");
    instance.uptimeSeconds = 86400 * 41 + m_serverId * 977;
    instance.binlogFormat = QStringLiteral("ROW");
    instance.binlogRowImage = QStringLiteral("FULL");
    instance.logBin = instance.logReplicaUpdates = true;
    instance.binlog = {QStringLiteral("binlog.000142"), 48213377};
    instance.gtidMode = mariaDb ? QString() : QStringLiteral("ON");
    instance.dataCenter = m_serverId % 3 == 0 ? QStringLiteral("fra") : QStringLiteral("ams");
    server.clusterName = m_name;
    server.everSeen = true;
    Observation &seen = server.observation;
    seen.contact = Contact::Answered;
    seen.lastSent = seen.lastAnswered = seen.lastComplete = m_now;
    seen.lastSeenWall = seen.lastCheckedWall = seen.lastAttemptedWall = m_wall;
    seen.latency = 600us + Duration(m_serverId * 37 % 900);
    return server;
}

void Maker::cluster(const QString &alias, const QString &master, const QString &version)
{
    m_version = version;
    m_domain = QStringLiteral(".%1.example").arg(alias.section(u'-', 0, 0));
    m_name = DemoFleet::keyOf(master + m_domain).toString();
    m_fleet.groups << DemoFleet::Group{alias, alias + QStringLiteral(".db.example"), m_name};
    put(master);
}

Server &Maker::replica(const QString &host, const QString &master, qint64 lag)
{
    Server &server = put(host);
    const Server &above = m_fleet.at(master + m_domain);
    server.depth = above.depth + 1;
    Instance &instance = server.instance;
    instance.readOnly = instance.superReadOnly = true;
    instance.lagSeconds = lag;
    Replication &link = instance.replication;
    link.master = above.key();
    link.masterUuid = above.instance.serverUuid;
    link.ioThread = link.sqlThread = ThreadState::Running;
    link.read = link.executed = above.instance.binlog;
    link.relayLog = {QStringLiteral("relay.000007"), 913};
    link.secondsBehindMaster = lag;
    link.gtidUse = instance.version.isMariaDb() ? GtidUse::MariaDb : GtidUse::MySql;
    link.hasCredentials = true;
    m_fleet.at(master + m_domain).instance.replicas << instance.key;
    return server;
}

void Maker::shop()
{
    cluster(QStringLiteral("shop-main"), QStringLiteral("db-03"), QStringLiteral("8.4.3"));
    SemiSync &master = put(QStringLiteral("db-03")).instance.semiSync;
    master.available = master.masterEnabled = master.masterStatus = true;
    master.waitForReplicaCount = 1;
    master.clients = 2;
    m_fleet.groups.last().isLossless = true;
    for (const auto *host : {u"db-07", u"db-09", u"db-11", u"db-12", u"db-14", u"db-15"}) {
        Server &server = replica(QString::fromUtf16(host), QStringLiteral("db-03"));
        const bool semiSync = server.instance.alias == u"db-07" || server.instance.alias == u"db-09";
        server.instance.semiSync.available = true;
        server.instance.semiSync.replicaEnabled = server.instance.semiSync.replicaStatus = semiSync;
        server.instance.semiSync.priority = semiSync ? 1 : 0;
    }
    m_fleet.at(QStringLiteral("db-07.shop.example")).marks.promotionRule = PromotionRule::Prefer;
    for (const auto *host : {u"db-21", u"db-22", u"db-23"})
        replica(QString::fromUtf16(host), QStringLiteral("db-09"));
    for (const auto *host : {u"db-31", u"db-32"})
        replica(QString::fromUtf16(host), QStringLiteral("db-14"));
    Server &delayed = replica(QStringLiteral("db-40-delayed"), QStringLiteral("db-03"), 3600);
    delayed.instance.replication.sqlDelay = 3600;
    delayed.marks.promotionRule = PromotionRule::MustNot;
}

void Maker::billing()
{
    cluster(QStringLiteral("billing"), QStringLiteral("bill-01"), QStringLiteral("8.0.40"));
    replica(QStringLiteral("bill-02"), QStringLiteral("bill-01"));
    replica(QStringLiteral("bill-03"), QStringLiteral("bill-01"), 341);
    Instance &broken = replica(QStringLiteral("bill-04"), QStringLiteral("bill-01")).instance;
    broken.replication.ioThread = ThreadState::Stopped;
    broken.replication.lastIoErrno = 1236;
    broken.replication.lastIoError = QStringLiteral(
        "Got fatal error 1236 from source when reading data from binary log: 'Could not find first log file name in "
        "binary log index file'");
    broken.lagSeconds.reset();
    Observation &gone = replica(QStringLiteral("bill-05"), QStringLiteral("bill-01")).observation;
    gone.contact = Contact::Unreachable;
    gone.lastAnswered = m_now - 754s;
    gone.lastSeenWall = m_wall - 754s;
    gone.failingSince = m_now - 753s;
    gone.errorNumber = 2003;
    gone.errorText = QStringLiteral("Can't connect to server on 'bill-05.billing.example' (111)");
    replica(QStringLiteral("bill-06"), QStringLiteral("bill-01")).instance.gtidErrant =
        QStringLiteral("3e11fa47-71ca-11e1-9e33-000000000666:1-3");
    Server &resting = replica(QStringLiteral("bill-07"), QStringLiteral("bill-02"));
    resting.instance.replication.sqlThread = resting.instance.replication.ioThread = ThreadState::Stopped;
    resting.instance.lagSeconds.reset();
    resting.marks.downtime =
        Downtime{QStringLiteral("ines"), QStringLiteral("new disks"), m_wall - 1200s, m_wall + 6900s};
    replica(QStringLiteral("bill-08"), QStringLiteral("bill-02"), 2);
}

void Maker::crm()
{
    cluster(QStringLiteral("crm"), QStringLiteral("crm-a"), QStringLiteral("10.11.9-MariaDB-log"));
    Server &b = replica(QStringLiteral("crm-b"), QStringLiteral("crm-a"));
    Server &a = m_fleet.at(QStringLiteral("crm-a.crm.example"));
    a.isCoMaster = b.isCoMaster = true;
    b.depth = 0;
    a.instance.replication = b.instance.replication;
    a.instance.replication.master = b.key();
    a.instance.lagSeconds = 0;
    b.instance.replicas << a.key();
    for (const auto *host : {u"crm-r1", u"crm-r2", u"crm-r3"})
        replica(QString::fromUtf16(host), QStringLiteral("crm-a"));
    for (const auto *host : {u"crm-r4", u"crm-r5"})
        replica(QString::fromUtf16(host), QStringLiteral("crm-b"));
}

void Maker::analytics()
{
    cluster(QStringLiteral("analytics"), QStringLiteral("ana-001"), QStringLiteral("8.0.36"));
    for (int i = 2; i <= 66; ++i) {
        const qint64 lag = i == 17 ? 48 : i == 44 ? 96 : i % 5 == 0 ? 1 : 0;
        replica(QStringLiteral("ana-%1").arg(i, 3, 10, QChar(u'0')), QStringLiteral("ana-001"), lag);
    }
}

void Maker::sessions()
{
    cluster(QStringLiteral("sessions"), QStringLiteral("ses-1"), QStringLiteral("11.4.4-MariaDB"));
    m_fleet.groups.last().isLossless = true;
    SemiSync &master = m_fleet.at(QStringLiteral("ses-1.sessions.example")).instance.semiSync;
    master.available = master.masterEnabled = master.masterStatus = master.replicaEnabled = true;
    for (const auto *host : {u"ses-2", u"ses-3"}) {
        SemiSync &semiSync = replica(QString::fromUtf16(host), QStringLiteral("ses-1")).instance.semiSync;
        semiSync.available = semiSync.replicaEnabled = semiSync.replicaStatus = true;
    }
    replica(QStringLiteral("ses-4"), QStringLiteral("ses-2"));
}

void Maker::archive()
{
    cluster(QStringLiteral("archive"), QStringLiteral("arc-1"), QStringLiteral("5.7.44-log"));
    replica(QStringLiteral("arc-2"), QStringLiteral("arc-1")).marks.inMaintenance = true;
}

} // namespace

DemoFleet makeDemoFleet(Mono now, Wall wall)
{
    Maker maker(now, wall);
    maker.shop();
    maker.billing();
    maker.crm();
    maker.analytics();
    maker.sessions();
    maker.archive();
    return maker.take();
}

} // namespace baton
