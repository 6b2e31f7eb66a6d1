// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/clusternaming.h"
#include "server/cli/init/clustersearch.h"
#include "server/cli/init/configfiles.h"
#include "server/cli/init/configtext.h"
#include "server/cli/init/initcommand.h"
#include "server/cli/init/missinggrants.h"
#include "server/mysql/grants.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTemporaryDir>

using namespace baton;
using namespace Qt::StringLiterals;

class TstInit : public QObject
{
    Q_OBJECT

    QMap<InstanceKey, Instance> m_servers;
    const init::ReadServer m_read = [this](const InstanceKey &key) -> Result<Instance> {
        if (!m_servers.contains(key))
            return Error{ErrorCode::Unreachable, u"unreachable"_s};
        return m_servers.value(key);
    };

    static InstanceKey at(const char *address) { return *InstanceKey::parse(QString::fromLatin1(address)); }

    Instance &add(const char *address, const char *master = nullptr)
    {
        Instance &server = m_servers[at(address)];
        server.key = at(address);
        server.reportedHost = server.dataDirectory = server.key.host;
        server.listenPort = server.key.port;
        server.readOnly = master != nullptr;
        server.replication.master = master ? at(master) : InstanceKey{};
        server.replication.gtidUse = GtidUse::MySql;
        return server;
    }

    QString masterOf(const char *address)
    {
        const Result<Instance> master = init::findWritableMaster(m_servers.value(at(address)), m_read);
        return master ? master->key.host : QString(master.error().message);
    }

    static QString oddText(QRandomGenerator &random)
    {
        const QStringList parts = u"a| |\"|'|\\|#|;|=|%1|%2|$|{|[|.*|é|密|😀"_s.split(u'|');
        QString text;
        for (int left = random.bounded(1, 9); left > 0; --left)
            text += parts.at(random.bounded(parts.size()));
        return text;
    }

private Q_SLOTS:
    void cleanup() { m_servers.clear(); }

    void choosesOnlyAWritableMaster()
    {
        add("c", "b");
        add("b", "a").readOnly = false;
        QVERIFY(masterOf("c").endsWith(u"its master a:3306: unreachable"));
        add("a");
        QCOMPARE(masterOf("c"), u"a"_s);
        add("a:3307", "127.0.0.1");
        QCOMPARE(masterOf("a:3307"), u"a"_s);
        Group &group = add("secondary").group;
        group.name = u"g"_s;
        group.primary = at("a");
        QCOMPARE(masterOf("secondary"), u"a"_s);
        add("a").readOnly = true;
        QVERIFY(masterOf("c").contains(u"a:3306 is read-only"));
        add("a", "b"); // co-masters
        add("c", "a").readOnly = false;
        QCOMPARE(masterOf("c"), u"b"_s);
    }

    void leavesOutWrongGuessesAndOtherClusters()
    {
        Instance &master = add("a");
        master.replicas = {at("b:1"), at("b:2"), at("c:1"), at("c:2")};
        master.binlogReaders = 2;
        add("b:1", "a");
        add("c:2", "a");
        add("b:2", "other");
        add("other");
        const init::FoundCluster found = init::findCluster({at("b:1")}, m_read);
        QCOMPARE(found.addresses, QList({at("b:1"), at("a"), at("c:2")}));
        QVERIFY(found.failures.isEmpty());
        m_servers.remove(at("c:2"));
        QVERIFY(init::findCluster({at("a")}, m_read).failures.contains(at("c:2")));
    }

    void prefersAnAddressThatReplicasCanUse()
    {
        add("a").replicas = {at("b")};
        add("b", "a");
        m_servers.insert(at("127.0.0.1"), m_servers.value(at("a")))->key = at("127.0.0.1");
        const init::FoundCluster found = init::findCluster({at("127.0.0.1")}, m_read);
        QCOMPARE(found.servers.size(), 2);
        QCOMPARE(found.servers.first().key, at("a"));
    }

    void theServiceReadsWhatWasWritten()
    {
        QRandomGenerator random(1);
        for (int round = 0; round < 100; ++round) {
            const QTemporaryDir directory;
            const init::ConfigFile config = *init::openConfig(directory.filePath(u"c.json"_s));
            const Credentials login{oddText(random), oddText(random), {}};
            const QList keys{at("db.1"), at("[fd00::1]:3307")};
            const init::ClusterSetup cluster{oddText(random), keys, keys, round % 2 == 0, config.credentialsPath()};
            const QString text = init::withCluster(config.content, cluster)->text;
            QVERIFY(init::saveCredentials(config, config.credentialsPath(), *init::credentialsText(login))
                    && init::saveConfig(config, text));
            const Result<Settings> read = loadSettings({config.path}, {});
            QVERIFY2(read, qPrintable(text));
            QCOMPARE(read->mySqlTopologyUser, login.user);
            QVERIFY(read->mySqlTopologyForbidClearTextPassword);
            QCOMPARE(read->mySqlTopologyPassword, login.password);
            QCOMPARE(*InstanceKey::parse(read->discoverySeeds.last()), keys.last());
            QCOMPARE(aliasByPattern(read->clusterNameToAlias, keys.last().toString()), cluster.alias);
            QCOMPARE(aliasByPattern(read->clusterNameToAlias, u"dbx1:3306"_s), QString());
            QCOMPARE(clusterMatches(read->recoverMasterClusterFilters, u"x"_s, cluster.alias, {}),
                     cluster.autoFailover);
            QCOMPARE(init::withCluster(text.toUtf8(), {cluster.alias, keys, keys, cluster.autoFailover, {}})->changes,
                     QStringList());
        }
    }

    void aPolicyIsSetForItsClusterAlone()
    {
        init::ClusterSetup cluster{u"shop"_s, {at("db1")}, {at("db1")}, false, {}};
        QVERIFY(!init::withCluster("{}", cluster)->text.contains(u"Durability"));
        cluster.durability = DurabilityPolicy::Strict;
        const QString text = init::withCluster("{\"Durability\": \"lossless\"}", cluster)->text;
        QVERIFY2(text.simplified().contains(u"{ \"*\": \"lossless\", \"alias=shop\": \"strict\" }"), qPrintable(text));
        QCOMPARE(init::withCluster(text.toUtf8(), cluster)->changes, QStringList());
    }

    void onlyAClusterWithAutomaticFailoverGetsTheKeysForRepairs()
    {
        Cluster shop;
        shop.alias = u"shop"_s;
        Policy policy;
        policy.recoverMasterFilters = policy.recoverIntermediateMasterFilters = {u"alias=blog"_s};
        QVERIFY(init::selfRepairKeys(shop, policy).isEmpty());

        policy.recoverMasterFilters << u"alias=shop"_s;
        const QByteArray keys = QJsonDocument(init::selfRepairKeys(shop, policy)).toJson(QJsonDocument::Compact);
        QCOMPARE(
            keys,
            "{\"RecoverIntermediateMasterClusterFilters\":[\"alias=blog\",\"alias=shop\"],\"RejoinOldMaster\":true}");
        const QString switchedOff = init::withCluster(keys, {shop.alias, {at("a")}, {at("a")}, false, {}})->text;
        QVERIFY2(switchedOff.contains(u"alias=blog") && !switchedOff.contains(u"alias=shop"), qPrintable(switchedOff));

        policy.rejoinOldMaster = true;
        policy.recoverIntermediateMasterFilters = {u"*"_s};
        QVERIFY(init::selfRepairKeys(shop, policy).isEmpty());
    }

    void keepsOtherKeysAndClusters()
    {
        const QByteArray before =
            "{\"X\": [1.50, null], // mine\n\"discoveryseeds\": [\"old\"], \"HTTPAuthPassword\": \"secret\","
            "\"RecoverMasterClusterFilters\": [\"alias=old\", \"alias=new\"]}";
        const init::ConfigChange change = *init::withCluster(before, {u"new"_s, {at("a")}, {at("a")}, false, {}});
        for (const QString &kept :
             {u"[1.50, null]"_s, u"\"discoveryseeds\": [\"old\", \"a:3306\"]"_s, u"secret"_s, u"[\"alias=old\"]"_s})
            QVERIFY2(change.text.contains(kept), qPrintable(change.text));
        QCOMPARE(change.changes.size(), 4);
        QCOMPARE(change.changes.last(), u"\"RequireSavedTransactions\": true"_s);
        QVERIFY(change.dropsComments);
    }

    void overwritesNothingThatItHasNotSeen()
    {
        const QTemporaryDir directory;
        const init::ConfigFile absent = *init::openConfig(directory.filePath(u"c.json"_s));
        QVERIFY(init::saveConfig(absent, u"{}"_s));
        QVERIFY(!init::saveConfig(absent, u"{ }"_s));
        const init::ConfigFile present = *init::openConfig(absent.path);
        QVERIFY(init::saveConfig(present, u"{ }"_s));
        QVERIFY(!init::saveConfig(present, u"{  }"_s));
        QVERIFY(init::saveCredentials(present, present.credentialsPath(), u"first"_s));
        QVERIFY(!init::saveCredentials(present, present.credentialsPath(), u"second"_s));
        QCOMPARE(QDir(directory.path()).entryList(QDir::Files).size(), 3);
    }

    void refusesPasswordsThatTheServiceWouldMisread()
    {
        for (const QString &password : {QString(), u"a\nb"_s, u"a\r"_s, u"a${B}c"_s})
            QVERIFY(!init::credentialsText({u"baton"_s, password, {}}));
    }

    void findsExactlyTheMissingGrants()
    {
        QRandomGenerator random(1);
        for (const QString &text : u"10.11.6-MariaDB 5.6.24 5.7.20 8.0.33 8.4.2 9.7.0"_s.split(u' ')) {
            const ServerVersion version = ServerVersion::parse(text);
            const QString printed = *grantText(init::grantFlavorOf(version), u"b"_s, u"%"_s, u"p"_s);
            for (int round = 0; round < 20; ++round) {
                QStringList held, missing;
                for (const QString &line : printed.split(u'\n').filter(QRegularExpression(u"^GRANT"_s)))
                    (random.bounded(2) == 0 ? held : missing) << line.chopped(1);
                QCOMPARE(init::missingGrants(held, version, u"b@%"_s), missing);
            }
            QVERIFY(init::missingGrants({u"GRANT ALL PRIVILEGES ON *.* TO b"_s}, version, u"b@%"_s).isEmpty());
            QVERIFY(init::missingGrants({u"GRANT SELECT ON `mysql`.* TO b"_s}, version, u"b@%"_s)
                        .filter(u"mysql.user")
                        .isEmpty());
        }
    }

    void refusesWrongFlagsBeforeConnecting()
    {
        const test::HandClock clock;
        for (const QString &flags :
             u"-dry-run|-noop|-auto-failover on|-durability on|-alias a/b|-user=|-host a@b|-d x|word"_s.split(u'|')) {
            QString printed;
            QTextStream stream(&printed);
            QCOMPARE(runBaton(u"init -i a -yes %1"_s.arg(flags).split(u' '), {stream, stream}, {{}, {}, {}, clock}),
                     kExitUsage);
            QVERIFY2(printed.contains(u"baton help init"), qPrintable(printed));
        }
    }

    void thePagesAddressFollowsTheListener()
    {
        Settings settings;
        settings.listenAddress = u"[::1]:81"_s;
        settings.useSsl = true;
        settings.urlPrefix = u"/b"_s;
        QCOMPARE(init::pageAddress(settings), u"https://[::1]:81/b/web/clusters"_s);
    }
};

BATON_TEST(TstInit)
#include "tst_init.moc"
