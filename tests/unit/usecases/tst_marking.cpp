// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/marking.h"

#include "server/config/settings.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/schema/schema.h"
#include "server/store/tables/instancetable.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/memorydecisionlog.h"
#include "tests/support/memorykeyvalues.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <QTemporaryDir>

using namespace baton;
using namespace baton::test;

namespace {

const QString kMe = QStringLiteral("me");
const InstanceKey kDb1{QStringLiteral("db1"), 3306};

struct Bench {
    QTemporaryDir folder;
    std::unique_ptr<Database> database = opened(folder.filePath(QStringLiteral("s.sqlite3")));
    StoreDecisionLog log{*database};
    HandClock clock;
    QStringList told;
    Marking marking{*database, log, clock, {}, [this](const Decision &decision, const AuditEntry &entry) {
                        told.append(toString(decision.kind) + u'|' + entry.message);
                    }};
    const MarkBook &book = marking.book();

    QString one(const char *sql) const
    {
        QString value;
        (void)database->read(QString::fromLatin1(sql), {}, [&value](const Row &row) { value = row.text(0); });
        return value;
    }
    static std::unique_ptr<Database> opened(const QString &file)
    {
        auto database = Database::open(file);
        if (!database.ok() || !migrate(**database).ok())
            qFatal("cannot make a store");
        return std::move(database).value();
    }
};

/// db1 (writable) and db2 below it, in cluster db1:3306 alias `shop`.
FleetSnapshot fleet(const QString &domain = {})
{
    auto cluster = std::make_shared<Cluster>();
    cluster->name = kDb1.toString();
    cluster->alias = QStringLiteral("shop");
    cluster->domain = domain;
    FleetSnapshot fleet;
    for (ServerBuilder builder : {ServerBuilder(QStringLiteral("db1"), 1),
                                  ServerBuilder(QStringLiteral("db2"), 2).below(QStringLiteral("db1"))}) {
        Server server = builder.server();
        server.clusterName = cluster->name;
        const ServerPtr kept = std::make_shared<const Server>(server);
        cluster->servers.append(kept);
        fleet.servers.insert(kept->key(), kept);
    }
    fleet.clusters.insert(cluster->name, cluster);
    return fleet;
}

} // namespace

class TstMarking : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aDowntimeWithoutDurationLastsTenMinutes()
    {
        Bench b;
        QVERIFY(b.marking.beginDowntime(kMe, kDb1, QStringLiteral("ops"), QStringLiteral("disk"), 0s).ok());
        QCOMPARE(b.one("select end_timestamp from database_instance_downtime"), QStringLiteral("2026-03-01 12:10:00"));
        QCOMPARE(
            b.told,
            QStringList{QStringLiteral("begin-downtime|owner: ops, reason: disk, until: 2026-03-01 12:10:00, by: me")});
        QCOMPARE(*b.marking.endDowntime(kMe, kDb1), true);
        QCOMPARE(*b.marking.endDowntime(kMe, kDb1), false);
    }

    /// Orchestrator's manual advises 240000h for boxes that are always noisy.
    void aDowntimeForGoodLastsAsLongAsABackendCanStore()
    {
        Bench b;
        QVERIFY(b.marking.beginDowntime(kMe, kDb1, kMe, kMe, std::chrono::hours(240'000)).ok());
        QCOMPARE(b.one("select end_timestamp from database_instance_downtime"), QStringLiteral("2038-01-18 00:00:00"));
    }

    void whatNoBackendCanStoreIsRefused()
    {
        Bench b;
        const QString long_(129, u'x');
        QCOMPARE(b.marking.beginDowntime(kMe, kDb1, kMe, kMe, -1s).error().code, ErrorCode::InvalidArgument);
        QCOMPARE(b.marking.beginDowntime(kMe, {}, kMe, kMe, 1s).error().code, ErrorCode::InvalidArgument);
        QCOMPARE(b.marking.putTag(kMe, kDb1, {long_, {}, false, false}).error().code, ErrorCode::InvalidArgument);
        QCOMPARE(b.marking.acknowledge(kMe, {true, 0, {}, {}, {}, {}}, QStringLiteral(" ")).error().code,
                 ErrorCode::InvalidArgument);
        QCOMPARE(b.marking.forget(kMe, kDb1).error().code, ErrorCode::NotFound);
        QVERIFY(b.told.isEmpty());
        QCOMPARE(b.one("select count(*) from audit"), QStringLiteral("0"));
    }

    /// Each of these would be stored, and mean something else than what was asked for.
    void whatMeansNothingIsRefused()
    {
        Bench b;
        const QString role = QStringLiteral("role");
        const Tag without{role, QStringLiteral("backup"), true, true}, bare{role, {}, false, false};
        QVERIFY(b.marking.putTag(kMe, kDb1, {role, QStringLiteral("backup"), true, false}).ok());
        QCOMPARE(b.marking.registerCandidate(kMe, kDb1, PromotionRule::Must).error().code, ErrorCode::InvalidArgument);
        QCOMPARE(b.marking.setVirtualName(kMe, kDb1, QStringLiteral("a vip")).error().code, ErrorCode::InvalidArgument);
        QCOMPARE(b.marking.untag(kMe, kDb1, without).error().code, ErrorCode::InvalidArgument);
        QCOMPARE(b.marking.untagAll(kMe, without).error().code, ErrorCode::InvalidArgument);
        QCOMPARE(b.marking.untagAll(kMe, bare).error().code, ErrorCode::InvalidArgument);
        QCOMPARE(b.one("select count(*) from database_instance_tags"), QStringLiteral("1"));
        QCOMPARE(b.one("select count(*) from audit"), QStringLiteral("1"));
    }

    /// People look for it by the cluster.
    void theAuditNamesTheClusterOfAServer()
    {
        Bench b;
        VERIFY_OK(InstanceTable(*b.database).saveAll(fleet().servers.values()));
        VERIFY_OK(b.marking.beginDowntime(kMe, kDb1, kMe, kMe, 1min));
        QCOMPARE(b.one("select cluster_name from audit"), kDb1.toString());
    }

    void serversWithoutATagAreFoundToo()
    {
        Bench b;
        VERIFY_OK(InstanceTable(*b.database).saveAll(fleet().servers.values()));
        VERIFY_OK(b.marking.putTag(kMe, kDb1, {QStringLiteral("role"), {}, true, false}));
        const auto found = [&b](const char *query) {
            QStringList hosts;
            const auto keys = b.book.tagged(TagQuery::parse(QString::fromLatin1(query)).valueOr({}));
            for (const InstanceKey &key : keys.valueOr({}))
                hosts << key.host;
            return hosts.join(u' ');
        };
        QCOMPARE(found("role"), QStringLiteral("db1"));
        QCOMPARE(found("~role"), QStringLiteral("db2"));
    }

    void whetherRecoveriesAreDisabledIsKnown()
    {
        Bench b;
        QCOMPARE(*b.book.globalRecoveriesDisabled(), false);
        VERIFY_OK(b.marking.disableGlobalRecoveries(kMe));
        QCOMPARE(*b.book.globalRecoveriesDisabled(), true);
        VERIFY_OK(b.marking.enableGlobalRecoveries(kMe));
        QCOMPARE(*b.book.globalRecoveriesDisabled(), false);
    }

    /// A failover renames a cluster; what people call it stays.
    void recoveriesUnderAFormerNameAreAcknowledgedWithTheOthers()
    {
        Bench b;
        RecoveryTable recoveries(*b.database);
        for (const char *name : {"db1:3306", "db2:3306", "else:3306"}) {
            Recovery recovery;
            recovery.uid = QString::fromLatin1(name);
            recovery.code = AnalysisCode::DeadMaster;
            recovery.oldMaster = InstanceKey::parse(QString::fromLatin1(name)).value();
            recovery.start = recovery.end = b.clock.wall();
            recovery.clusterName = QString::fromLatin1(name);
            recovery.clusterAlias = name[0] == 'd' ? QStringLiteral("shop") : QStringLiteral("else");
            QVERIFY(recoveries.registerRecovery(recovery, {}).ok());
        }
        AckScope scope;
        scope.clusterName = QStringLiteral("db2:3306");
        scope.clusterAlias = QStringLiteral("shop");
        QCOMPARE(*b.marking.acknowledge(kMe, scope, QStringLiteral("seen")), 2);
        QCOMPARE(b.one("select group_concat(cluster_name) from topology_recovery where acknowledged = 0"),
                 QStringLiteral("else:3306"));
    }

    void aTagWithAnotherValueStays()
    {
        Bench b;
        QVERIFY(b.marking.putTag(kMe, kDb1, {QStringLiteral("role"), QStringLiteral("backup"), true, false}).ok());
        QCOMPARE(b.marking.untag(kMe, kDb1, {QStringLiteral("role"), QStringLiteral("reports"), true, false})->size(),
                 0);
        QCOMPARE(b.one("select tag_value from database_instance_tags"), QStringLiteral("backup"));
        QCOMPARE(b.marking.untag(kMe, kDb1, {QStringLiteral("role"), QStringLiteral("backup"), true, false})->size(),
                 1);
        QCOMPARE(b.one("select count(*) from database_instance_tags"), QStringLiteral("0"));
    }

    void aLockIsExclusiveAndItsIdEndsIt()
    {
        Bench b;
        const auto id = b.marking.beginMaintenance(kMe, kDb1, kMe, QStringLiteral("move"), 1min);
        QVERIFY(id.ok());
        const auto second = b.marking.beginMaintenance(kMe, kDb1, kMe, QStringLiteral("again"), 1min);
        QCOMPARE(second.error().code, ErrorCode::Conflict);
        QVERIFY(second.error().message.contains(QStringLiteral("db1:3306"))
                && second.error().message.contains(QStringLiteral("again")));
        QCOMPARE(*b.book.inMaintenance(kDb1), true);
        QCOMPARE(b.book.maintenance()->first().reason, QStringLiteral("move"));
        b.clock.pass(61s);
        QCOMPARE(*b.book.inMaintenance(kDb1), false);
        QCOMPARE(*b.marking.endMaintenance(kMe, *id), true);
        QVERIFY(b.book.maintenance()->isEmpty());
    }

    void poolsExpireAndRulesAreDeleted()
    {
        Bench b;
        QVERIFY(b.marking.registerCandidate(kMe, kDb1, PromotionRule::PreferNot).ok());
        QVERIFY(b.marking.submitPool(kMe, QStringLiteral("p"), QStringLiteral("db1"), fleet()).ok());
        b.clock.pass(1h);
        QCOMPARE(b.book.candidates()->size(), 1);
        QCOMPARE(b.book.pooled(fleet(), {}, {})->size(), 1);
        b.clock.pass(1s);
        QCOMPARE(b.book.candidates()->size(), 1); // by the active node
        QCOMPARE(b.book.pooled(fleet(), {}, {})->size(), 0);
        MarkingPolicy longer;
        longer.poolExpiry = 2h;
        b.marking.reconfigure(longer);
        QCOMPARE(b.book.pooled(fleet(), {}, {})->size(), 1);
    }

    void aPoolTakesExactNames()
    {
        Bench b;
        const auto submit = [&b](const QString &text, const FleetSnapshot &fleet) {
            return b.marking.submitPool(kMe, QStringLiteral("p"), text, fleet);
        };
        const auto members = submit(QStringLiteral("db2, db1:3306,db2,,x:3306"), fleet());
        QVERIFY(members.ok());
        QStringList names;
        for (const InstanceKey &member : *members)
            names.append(member.toString());
        QCOMPARE(names.join(u' '), QStringLiteral("db2:3306 db1:3306 x:3306"));
        QCOMPARE(b.book.pooled(fleet(), QStringLiteral("other:1"), {})->size(), 0);
        QCOMPARE(b.book.reachablePooled(fleet(), kDb1.toString(), QStringLiteral("p"))->size(), 2);
        FleetSnapshot partly = fleet();
        Server away = *partly.find(kDb1);
        away.observation.contact = Contact::Unreachable;
        partly.servers.insert(kDb1, std::make_shared<const Server>(away));
        QCOMPARE(b.book.reachablePooled(partly, kDb1.toString(), QStringLiteral("p"))->size(), 1);
        QVERIFY(submit(QStringLiteral("b2"), fleet()).error().message.contains(u"did you mean db2:3306"));
        FleetSnapshot more = fleet();
        const InstanceKey whole{QStringLiteral("etl.example.com"), 3306}, address{QStringLiteral("127.0.0.11"), 3306};
        more.servers.insert(whole, more.servers.value(kDb1));
        more.servers.insert(address, more.servers.value(kDb1));
        QCOMPARE(submit(QStringLiteral("etl"), more)->first(), whole);
        more.servers.insert({QStringLiteral("far.example.com"), 3307}, more.servers.value(kDb1)); // another port
        QCOMPARE(submit(QStringLiteral("far"), more)->first(), keyOf(QStringLiteral("far")));
        QCOMPARE(submit(QStringLiteral("127.0.0.1"), more)->first().host, QStringLiteral("127.0.0.1"));
    }

    void aDomainsWriterIsItsOnlyWritableMaster()
    {
        Bench b;
        const QString domain = QStringLiteral("db.example");
        const ClusterPtr cluster = fleet(domain).clusters.value(kDb1.toString());
        QCOMPARE(b.book.domainWriter(*cluster).error().code, ErrorCode::NotFound);
        QCOMPARE(b.marking.recordDomainWriter(kMe, *cluster)->toString(), kDb1.toString());
        QCOMPARE(b.book.domainWriter(*cluster)->toString(), kDb1.toString());
        QCOMPARE(b.book.attributesNamed(domain)->first().host, QStringLiteral("*"));
        const ClusterPtr nameless = fleet().clusters.value(kDb1.toString());
        QCOMPARE(b.marking.recordDomainWriter(kMe, *nameless).error().code, ErrorCode::NotFound);
    }

    /// Clients would be sent to a server that refuses what they write.
    void aMasterThatTakesNoWritesIsToldToNobody()
    {
        Bench b;
        Cluster cluster = *fleet(QStringLiteral("db.example")).clusters.value(kDb1.toString());
        const auto entries = [&] {
            return b.marking.submitMasters(kMe, {std::make_shared<const Cluster>(cluster)}).valueOr({}).size();
        };
        QVERIFY(entries() > 0);
        Server closed = *cluster.find(kDb1);
        closed.instance.readOnly = true;
        cluster.servers.first() = std::make_shared<const Server>(closed);
        QCOMPARE(entries(), 0);
        QCOMPARE(b.marking.recordDomainWriter(kMe, cluster).error().code, ErrorCode::NotFound);
    }

    /// A cron job may submit in the middle of a failover.
    void anOlderAnswerDoesNotChangeThePublishedMaster()
    {
        MemoryKeyValues store;
        Bench b;
        MarkingPolicy policy;
        policy.destinations = {store.destination()};
        b.marking.reconfigure(policy);
        const auto submitted = [&](const QString &master, Duration age) {
            FleetBuilder servers;
            servers.master(master).server().observation.lastSeenWall = b.clock.wall() - age;
            const bool done = b.marking.submitMasters(kMe, {std::make_shared<const Cluster>(servers.cluster())}).ok();
            b.clock.pass(10s);
            return done ? store.value(QStringLiteral("mysql/master/main/hostname")) : QString();
        };
        QCOMPARE(submitted(QStringLiteral("new"), 0s), QStringLiteral("new"));
        QCOMPARE(submitted(QStringLiteral("old"), 11s), QString());
        QCOMPARE(store.value(QStringLiteral("mysql/master/main/hostname")), QStringLiteral("new"));
        QCOMPARE(submitted(QStringLiteral("next"), 1s), QStringLiteral("next"));
        store.isAway = true;
        QCOMPARE(submitted(QStringLiteral("next"), 1s), QString());
    }

    /// Each of two masters has some of the writes; and a replica whose master is unknown is none.
    void whereItIsNotClearWhoWritesNothingIsTold()
    {
        Bench b;
        Cluster two = *fleet(QStringLiteral("db.example")).clusters.value(kDb1.toString());
        for (ServerPtr &server : two.servers) {
            Server changed = *server;
            changed.isCoMaster = true;
            changed.instance.readOnly = false;
            server = std::make_shared<const Server>(changed);
        }
        QCOMPARE(b.marking.recordDomainWriter(kMe, two).error().code, ErrorCode::NotFound);
        Cluster headless = two;
        headless.servers.removeFirst();
        Server replica = *headless.servers.first();
        replica.isCoMaster = false;
        headless.servers.first() = std::make_shared<const Server>(replica);
        QVERIFY(b.marking.submitMasters(kMe, {std::make_shared<const Cluster>(headless)}).valueOr({{}}).isEmpty());
    }

    void aTokenIsHandedOutOnce()
    {
        Bench b;
        int count = 0;
        const auto random = [&count] { return QStringLiteral("token%1").arg(++count); };
        QCOMPARE(*b.marking.makeAccessToken(kMe, random), QStringLiteral("token1"));
        QCOMPARE(*b.book.accessTokenIsValid(QStringLiteral("token1"), QStringLiteral("token2")), false);
        QCOMPARE(*b.marking.acquireAccessToken(kMe, QStringLiteral("token1"), random), QStringLiteral("token3"));
        QCOMPARE(b.marking.acquireAccessToken(kMe, QStringLiteral("token1"), random).error().code,
                 ErrorCode::Forbidden);
        QCOMPARE(*b.book.accessTokenIsValid(QStringLiteral("token1"), QStringLiteral("token3")), true);
        QCOMPARE(*b.book.accessTokenIsValid(QStringLiteral("token1"), QStringLiteral("token2")), false);
        b.clock.pass(25h);
        QCOMPARE(*b.book.accessTokenIsValid(QStringLiteral("token1"), QStringLiteral("token3")), false);
        QCOMPARE(b.one("select count(*) from baton_command where result like '%token2%' or message like '%token2%'"),
                 QStringLiteral("0"));
        QCOMPARE(b.one("select count(*) from audit where message like '%token%'"), QStringLiteral("0"));
    }

    void aDecisionThatIsInDoubtIsSubmittedAgain()
    {
        Bench b;
        MemoryDecisionLog doubtful;
        Marking marking(*b.database, doubtful, b.clock, {});
        doubtful.failNext(1);
        QVERIFY(marking.disableGlobalRecoveries(kMe).ok());
        doubtful.failNext(2);
        QCOMPARE(marking.enableGlobalRecoveries(kMe).error().code, ErrorCode::Storage);
    }

    void settingsDecideHowLong()
    {
        Settings settings;
        settings.instancePoolExpiryMinutes = 7;
        settings.kvClusterMasterPrefix = QStringLiteral("x");
        const MarkingPolicy policy = markingPolicy(settings);
        QVERIFY(policy.poolExpiry == 7min && policy.candidateExpiry == 60min);
        QVERIFY(policy.tokenUse == 60s && policy.tokenExpiry == 24h);
        QCOMPARE(policy.keyValuePrefix, QStringLiteral("x/"));
    }
};

BATON_TEST(TstMarking)
#include "tst_marking.moc"
