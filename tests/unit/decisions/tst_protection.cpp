// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/serverrecord.h"
#include "model/readiness/clusterstatement.h"
#include "model/readiness/readiness.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <QJsonDocument>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// A protected master `m`, for which `a` and `b` acknowledge.
struct ProtectedShop {
    static constexpr qint64 kStarted = 1000;
    FleetBuilder fleet;
    Policy policy;
    std::optional<DurabilityRecord> record{std::in_place};

    ProtectedShop()
    {
        policy.recoverMasterFilters = {u"*"_s};
        policy.durability.byFilter.insert(u"*"_s, DurabilityPolicy::Lossless);
        fleet.master(u"m"_s);
        fleet.replica(u"a"_s);
        fleet.replica(u"b"_s);
        for (const char host : {'m', 'a', 'b'}) {
            SemiSync &semiSync = is(host).semiSync;
            semiSync.available = semiSync.waitsAfterSync = true;
            semiSync.masterEnabled = semiSync.masterStatus = host == 'm';
            semiSync.replicaEnabled = semiSync.replicaStatus = host != 'm';
            semiSync.masterTimeoutMs = kPolicySemiSync.timeoutMs;
            is(host).startedAt = kStarted;
            if (host != 'm')
                record->replicas.insert(is(host).key, {is(host).serverId, kStarted});
        }
        record->phase = DurabilityPhase::Protected;
    }
    ServerBuilder &server(char host) { return fleet.find(QString(QLatin1Char(host))); }
    Instance &is(char host) { return server(host).server().instance; }
    Readiness readiness()
    {
        server('m').server().marks.record = SharedRecord({record});
        GateContext context;
        context.isLeader = true;
        return readinessOf(fleet.cluster(), context, policy, at(0s)).value_or(Readiness());
    }
    QString lines() { return protectionLines(readiness().protection).join(u'\n'); }
    void runs(const QString &mariaDb)
    {
        for (const char host : {'m', 'a', 'b'}) {
            server(host).mariaDb(u"0-1-100"_s);
            is(host).version = ServerVersion::parse(mariaDb);
        }
    }
    void forgetStarts() { is('m').startedAt = is('a').startedAt = is('b').startedAt = 0; }
};

struct ProtectionCase {
    const char *state;
    bool blocksFailover;
    void (*cause)(ProtectedShop &);
};

// clang-format off
constexpr auto kProtectionCases = std::to_array<ProtectionCase>({
    {"protected (lossless)", false, [](ProtectedShop &) {}},
    {"alone (lossless)", true, [](ProtectedShop &s) { s.record->phase = DurabilityPhase::Alone; }},
    {"not protected (unconfirmed)", true, [](ProtectedShop &s) { s.record->phase = DurabilityPhase::Unconfirmed; }},
    {"not protected (replica-unreachable)", true, [](ProtectedShop &s) { s.server('a').fails(); }},
    {"not protected (relay-log-lost)", true, [](ProtectedShop &s) { s.is('a').startedAt += 100; }},
    {"not protected (starts-writable)", true, [](ProtectedShop &s) { s.server('m').server().observation.past.startsWritable = true; }},
    {"protected (lossless)", false, [](ProtectedShop &s) { s.is('m').binlog.file = u"bin.999989"_s; }},
    {"not protected (binlog-number)", true, [](ProtectedShop &s) { s.is('m').binlog.file = u"bin.999990"_s; }},
    {"not protected (binlog-number)", true, [](ProtectedShop &s) { s.is('m').binlog.file = u"bin.1200000"_s; }},
    {"protected (lossless)", false, [](ProtectedShop &s) { s.is('m').binlog.file = u"bin.1200000"_s; s.server('m').server().observation.past.semiSyncOffAtDigits = 7; }},
    {"not protected (not-durable)", false, [](ProtectedShop &s) { s.is('m').crashSafety.syncsBinlog = false; }},
    {"not protected (truncates-binlog)", false, [](ProtectedShop &s) { s.is('m').crashSafety.truncatesBinlog = true; }},
    {"not protected (truncates-binlog)", false, [](ProtectedShop &s) { s.runs(u"10.11.8-MariaDB"_s); }},
    {"protected (lossless)", false, [](ProtectedShop &s) { s.runs(u"10.11.8-MariaDB"_s); s.server('m').server().observation.past.startsWithoutReplicaSide = true; }},
    {"protected (lossless)", false, [](ProtectedShop &s) { s.runs(u"10.11.9-MariaDB"_s); }},
    {"not protected (no-replica)", false, [](ProtectedShop &s) { s.is('a').semiSync.replicaStatus = s.is('b').semiSync.replicaStatus = false; }},
    {"not protected (no-replica)", false, [](ProtectedShop &s) { s.is('a').replication.lastSqlErrno = s.is('b').replication.lastSqlErrno = 1062; }},
    {"not protected (filtered)", false, [](ProtectedShop &s) { s.server('a').server().observation.past.filtersBinlog = true; }},
    {"not protected (filtered)", false, [](ProtectedShop &s) { s.is('a').skipsMarkedEvents = true; }},
    {"not protected (restored)", true, [](ProtectedShop &s) { s.record->isRestored = true; }},
    {"not protected (unknown-client)", true, [](ProtectedShop &s) { s.record->phase = DurabilityPhase::Unconfirmed; s.is('m').semiSync.clients = 3; }},
    {"not protected (not-begun)", false, [](ProtectedShop &s) { s.record.reset(); }},
    {"not protected (unsupported)", false, [](ProtectedShop &s) { s.record.reset(); s.policy.applyPromotion = false; }},
    {"not protected (unmanaged)", false, [](ProtectedShop &s) { s.record.reset(); s.policy.durability = {}; }},
});
// clang-format on

} // namespace

class TstProtection : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void duringAFailoverNothingIsAdvised()
    {
        ProtectedShop shop;
        shop.record->successor = shop.is('a').key;
        shop.is('m').readOnly = true;
        QCOMPARE(toText(shop.readiness()).section(u": "_s, 2), u"a:3306 is taking over, or has done so."_s);
    }

    void theStatementPromisesNoLossOnlyWhileProtected()
    {
        for (const ProtectionCase &one : kProtectionCases) {
            ProtectedShop shop;
            one.cause(shop);
            const QJsonObject statement = clusterStatement(shop.readiness());
            const bool isProtected = QByteArray(one.state).startsWith("protected");
            QVERIFY2((statement[u"outcome"] == u"lossless"_s) == isProtected, one.state);
            QVERIFY2((statement[u"level"] == u"ok"_s) == isProtected, one.state);
            QVERIFY2(!one.blocksFailover || statement[u"outcome"] == u"blocked"_s, one.state);
            QVERIFY2(!QJsonDocument(statement).toJson().contains("baton recover"), one.state);
        }
    }

    void eachStateHasItsReason()
    {
        for (const ProtectionCase &one : kProtectionCases) {
            ProtectedShop shop;
            one.cause(shop);
            const Readiness told = shop.readiness();
            QCOMPARE(stateText(told.protection), QString::fromLatin1(one.state));
            QVERIFY2(told.protection.blocksFailover == one.blocksFailover, one.state);
            QVERIFY2(told.ready() != one.blocksFailover, qPrintable(toText(told)));
            QVERIFY2(protectionFrom(toJson(told.protection)) == told.protection, one.state);
            QCOMPARE(shop.lines().contains(u"writes stop until"), one.blocksFailover);
        }
    }

    void aSecondMasterEndsTheProtection()
    {
        ProtectedShop shop;
        QVERIFY(shop.readiness().protection.reason.isEmpty());
        Cluster cluster = shop.fleet.cluster();
        cluster.otherMasters << keyOf(u"x"_s);
        QCOMPARE(protectionOf(cluster, *cluster.master(), shop.policy).reason, u"split-brain"_s);
    }

    void onlyAPolicyRulesOutAReplicaThatSkipsMarkedEvents()
    {
        ProtectedShop shop;
        shop.is('a').skipsMarkedEvents = true;
        QCOMPARE(shop.readiness().successor.host, u"b"_s);
        shop.record.reset();
        QCOMPARE(shop.readiness().successor.host, u"a"_s);
    }

    void onlyAPolicyPromisesThatNothingIsLost()
    {
        ProtectedShop shop;
        QVERIFY(toText(shop.readiness()).endsWith(u"; protected (lossless)."));
        shop.record.reset();
        shop.policy.durability = {};
        QVERIFY(toText(shop.readiness()).endsWith(u"(unmanaged): semi-sync covers only a single failure."));
        QVERIFY(!shop.readiness().mayLose);
        QVERIFY(shop.lines().contains(u"together with a replica"));
    }

    void theLossOfTheLastReplicaDependsOnThePolicy()
    {
        ProtectedShop shop;
        QVERIFY(shop.lines().contains(u"another one acknowledges"));
        shop.is('b').replication.ioThread = ThreadState::Stopped;
        QVERIFY(shop.lines().contains(u"the master commits alone"));
        shop.record->policy = DurabilityPolicy::Strict;
        QVERIFY(shop.lines().endsWith(u"fails, commits wait."));
    }

    void aDataCenterIsSurvivedIfNoReplicaThereCanAcknowledge()
    {
        ProtectedShop shop;
        QVERIFY(shop.readiness().protection.ifDataCenterFails.isEmpty());
        shop.is('m').dataCenter = shop.is('a').dataCenter = u"east"_s;
        shop.is('b').dataCenter = u"west"_s;
        QVERIFY(shop.lines().contains(u"east is lost, writes stop"));
        shop.record->replicas.remove(shop.is('a').key);
        QVERIFY(!shop.readiness().protection.survivesDataCenter);
        shop.is('a').semiSync.replicaEnabled = shop.is('a').semiSync.replicaStatus = false;
        QVERIFY(shop.lines().contains(u"east is lost, a failover loses nothing"));
    }

    void rowsOfTheBackendShowTheLeadersResult()
    {
        ProtectedShop shop;
        shop.is('a').startedAt += 100;
        const Protection leaders = shop.readiness().protection;
        shop.forgetStarts();
        shop.record->required = ServerBuilder::uuid(1) + u":1-900"_s;
        Readiness told = shop.readiness();
        QVERIFY2(told.ready() && told.protection.state == ProtectionState::Protected, qPrintable(toText(told)));
        QCOMPARE(withoutLeader(told.protection).reason, u"no-leader"_s);
        adoptProtection(told, leaders);
        QVERIFY(!told.ready() && told.mayLose && told.protection == leaders);
    }

    void commitsWaitIfTwoProbesFindThemUnacknowledged()
    {
        ProtectedShop shop;
        shop.is('m').commits.waiting = 3;
        shop.server('m').server().observation.unacknowledgedSince = at(0s);
        QVERIFY(!shop.readiness().protection.commitsWait);
        shop.server('m').server().observation.lastAnswered = at(2s);
        QVERIFY(shop.readiness().protection.commitsWait);
        shop.record->policy = DurabilityPolicy::Strict;
        QVERIFY(shop.lines().startsWith(u"  Commits wait: start")
                && shop.lines().contains(u"set Durability to lossless"));
        shop.record->isRestored = true;
        QVERIFY(shop.lines().startsWith(u"  Commits wait.") && !shop.lines().contains(u"set Durability"));
    }

    void aMasterThatLacksTransactionsIsNotToBeMadeWritable()
    {
        ProtectedShop shop;
        shop.is('m').readOnly = true;
        QVERIFY(toText(shop.readiness()).contains(u"set-writeable"));
        shop.is('m').gtidExecuted = shop.is('m').serverUuid + u":1-5"_s;
        shop.is('a').gtidExecuted = shop.is('m').serverUuid + u":1-8"_s;
        const QString text = toText(shop.readiness());
        QVERIFY2(text.contains(u"has lost transactions") && !text.contains(u"set-writeable"), qPrintable(text));
    }
};

BATON_TEST(TstProtection)
#include "tst_protection.moc"
