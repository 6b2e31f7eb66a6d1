// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/instancejson.h"
#include "tests/support/testmain.h"
#include "tests/unit/model/goldenfile.h"
#include "tests/unit/model/healthyservers.h"

#include <QJsonDocument>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

static WireContext context(TimeForm form = TimeForm::Sqlite)
{
    WireContext context;
    context.now = kNow;
    context.wall = kNowWall;
    context.timeForm = form;
    return context;
}

/// A replica with nothing left at its default.
static Server everything()
{
    Server server = replica("db2", "db1");
    Instance &instance = server.instance;
    instance.alias = u"shop <2> & co"_s;
    instance.uptimeSeconds = 86400;
    instance.serverId = 4294967295;
    instance.version = ServerVersion::parse(u"8.0.36-28"_s, u"Percona Server"_s);
    instance.versionComment = u"Percona Server"_s;
    instance.binlogRowImage = u"FULL"_s;
    instance.binlog = {u"bin.000007"_s, 9'000'000'000};
    instance.gtidExecuted = u"uuid-db1:1-9"_s;
    instance.gtidPurged = u"uuid-db1:1-3"_s;
    instance.gtidErrant = u"uuid-db2:1"_s;
    instance.usingPseudoGtid = true;
    Replication &link = instance.replication;
    link.ioThread = ThreadState::Other;
    link.relayLog = {u"relay.000003"_s, 77};
    link.lastIoError = u"error connecting to master \"db1\"\n"_s;
    link.lastSqlError = u"é"_s;
    link.secondsBehindMaster = 12;
    link.sqlDelay = 5;
    link.hasFilters = link.hasCredentials = link.usesTls = true;
    instance.lagSeconds = 13;
    instance.replicas = {key("db4"), key("db3", 3307), key("db3", 999)};
    instance.suggestedClusterAlias = u"shop"_s;
    instance.dataCenter = u"dc1"_s;
    instance.region = u"eu"_s;
    instance.physicalEnvironment = u"prod"_s;
    instance.replicationCredentialsAvailable = true;
    instance.semiSync = {true, 7, true, true, true, true, std::numeric_limits<quint64>::max() >> 1, 2, 3};
    instance.group = {u"grp"_s, true, u"RECOVERING"_s, u"SECONDARY"_s, {key("db9"), key("db1")}, key("db1"), {}};
    server.clusterName = u"db1:3306"_s;
    server.depth = 1;
    server.isCoMaster = true;
    server.ancestryUuid = u"uuid-db1,uuid-db2"_s;
    server.marks.promotionRule = PromotionRule::Prefer;
    server.marks.downtime = Downtime{u"ann"_s, u"disk"_s, kNowWall - 90s, kNowWall + 600s};
    server.observation.latency = 1234us;
    return server;
}

class TstInstanceJson : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void fieldsAreTheContractsInItsOrder()
    {
        const QStringList contract = QString::fromUtf8(dataFile(u"instance.fields"_s)).split(u'\n', Qt::SkipEmptyParts);
        QCOMPARE(contract.size(), 87);
        QCOMPARE(fieldNames(toJson(everything(), context())), contract);
        QCOMPARE(fieldNames(toJson(Server(), context())), contract);
    }

    void replicaWithEverything() { QVERIFY(isGolden(toJson(everything(), context()), u"instance-replica.json"_s)); }

    void mariaDbMaster()
    {
        Server master = server("db1");
        master.instance.version = ServerVersion::parse(u"10.11.6-MariaDB-0+deb12u1-log"_s);
        master.instance.serverUuid.clear();
        master.instance.gtidMode.clear();
        master.instance.gtidExecuted = u"0-1-100"_s;
        master.clusterName = u"db1:3306"_s;
        QVERIFY(isGolden(toJson(master, context(TimeForm::MySql)), u"instance-mariadb-master.json"_s));
    }

    void theNameToReplicateFromIsTold()
    {
        Server master = server("db1");
        master.marks.virtualName = u"vip.example.com"_s;
        QVERIFY(toJson(master, context()).contains(R"("UnresolvedHostname":"vip.example.com")"));
    }

    void neverSeen()
    {
        Server unseen;
        unseen.instance.key = key("db1");
        QVERIFY(isGolden(toJson(unseen, context()), u"instance-unseen.json"_s));
    }

    void mariaDbReplicasReportNoMasterUuid()
    {
        Server maria = replica("db2", "db1");
        maria.instance.replication.masterUuid.clear();
        QVERIFY(toJson(maria, context()).contains("\"MasterUUID\":\"No\""));
        QVERIFY(toJson(server("db1"), context()).contains("\"MasterUUID\":\"\""));
    }

    void detachedCoordinates()
    {
        Server detached = replica("db2", "//db1");
        detached.instance.replication.executed.file = u"//bin.000001"_s;
        const QByteArray json = toJson(detached, context());
        QVERIFY(json.contains("\"IsDetached\":true"));
        QVERIFY(json.contains("\"IsDetachedMaster\":true"));
        QVERIFY(!toJson(replica("db2", "db1"), context()).contains("\"IsDetached\":true"));
    }

    void whatIsReadIsWrittenAgain()
    {
        for (const Server &original : {everything(), server("db1"), replica("db3", "db1")}) {
            const QByteArray json = toJson(original, context());
            const auto read = serverFromJson(QJsonDocument::fromJson(json).object());
            QVERIFY(read.ok());
            QCOMPARE(toJson(*read, context()), json);
        }
    }

    void anInvalidCheckStaysInvalid()
    {
        for (const Duration silence : {Duration(0), Duration(3s)}) {
            Server dead = server("db1");
            dead.observation.contact = Contact::Unreachable;
            dead.observation.lastSeenWall = kNowWall - silence;
            const QByteArray json = toJson(dead, context());
            const Server read = serverFromJson(QJsonDocument::fromJson(json).object()).value();
            QVERIFY(json.contains("\"IsLastCheckValid\":false"));
            QVERIFY(toJson(read, context()).contains("\"IsLastCheckValid\":false"));
        }
    }

    void whatIsNoInstanceIsRefused()
    {
        QVERIFY(!serverFromJson({}).ok());
        QVERIFY(!serverFromJson({{u"Key"_s, u"db1:3306"_s}}).ok());
        const auto bare = serverFromJson({{u"Key"_s, QJsonObject{{u"Hostname"_s, u"db1"_s}, {u"Port"_s, 3306}}},
                                          {u"ReplicationIOThreadState"_s, 99},
                                          {u"PromotionRule"_s, 5}});
        QVERIFY(bare.ok());
        QCOMPARE(bare->key(), key("db1"));
        QVERIFY(!bare->everSeen);
        QVERIFY(bare->marks.promotionRule == PromotionRule::Neutral);
        QVERIFY(bare->instance.replication.ioThread == ThreadState::Other);
        QVERIFY(bare->instance.replication.sqlThread == ThreadState::None);
    }
};

BATON_TEST(TstInstanceJson)
#include "tst_instancejson.moc"
