// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/distantsession.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/drainsite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

constexpr Duration kRoundTrip = 80ms;

void moveBatonAway(DrainSite &site)
{
    site.world.equip = [near = site.world.equip](Environment &environment, const KilledFlag &killed) {
        near(environment, killed);
        environment.connect = [direct = environment.connect](const InstanceKey &key, const LinkOptions &options) {
            return std::make_unique<DistantSession>(direct(key, options), kRoundTrip);
        };
    };
}

} // namespace

/// How many requests in turn Baton sends while writes are down, under `lossless`. `./dev bench distance --statements` shows them.
class TstRoundTrips : public QObject
{
    Q_OBJECT

    using Event = std::function<void(DrainSite &)>;

    /// From the end of writes on e1, which `begin` causes, until another server is writable. Then `afterwards` runs.
    qint64 roundTripsOf(const Event &begin, Duration toRaftMajority = {}, const Event &afterwards = {})
    {
        std::atomic<Mono> stopped = kNever, resumed = kNever;
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Lossless, moveBatonAway);
        site.servers.write(u"e1"_s, 3);
        VirtualTime::pass(20s);
        site.world.group->roundTrip = toRaftMajority;
        site.servers.observe(this, [&](const MemoryServer &one) {
            const bool isWritable = one.runs && !one.isOn(u"read_only"_s);
            if (one.key.host == u"e1" && !isWritable && stopped.load() == kNever)
                stopped = site.world.clock.now();
            if (one.key.host != u"e1" && isWritable && resumed.load() == kNever)
                resumed = site.world.clock.now();
        });
        begin(site);
        const bool hasResumed = site.service->until([&] { return resumed.load() != kNever; });
        site.servers.observe(this, {});
        if (afterwards)
            afterwards(site);
        return hasResumed ? (resumed.load() - stopped.load()) / kRoundTrip : -1;
    }

    static void switchOver(DrainSite &site)
    {
        QCOMPARE(site.service->make(u"graceful-master-takeover-auto"_s, u"e1"_s, u"e2"_s), QString());
    }

    static void killMaster(DrainSite &site) { site.servers.kill(u"e1"_s); }

    static void killMasterOfSlowReplica(DrainSite &site)
    {
        site.servers.with(u"e3"_s, [](MemoryServer &e3) { e3.handshake = 25 * kRoundTrip; });
        killMaster(site);
    }

    static Recovery endedRecovery(DrainSite &site)
    {
        site.service->until([&site] { return site.service->recorded().value(0).end != Wall(); });
        return site.service->recorded().value(0);
    }

    static bool isMariaDb() { return flavorOfRun() == Flavor::MariaDB; }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aSwitchover()
    {
        QCOMPARE(roundTripsOf(switchOver), isMariaDb() ? 9 : 8);
        QCOMPARE(roundTripsOf(switchOver, kRoundTrip), isMariaDb() ? 13 : 12);
    }

    void aFailover()
    {
        QCOMPARE(roundTripsOf(killMaster), isMariaDb() ? 18 : 17);
        QCOMPARE(roundTripsOf(killMaster, kRoundTrip), isMariaDb() ? 31 : 30);
    }

    void thePromotionDoesNotWaitForAHandshakeButTheRecoveryDoes()
    {
        BATON_ONLY_IF(isMariaDb(), "the servers in memory tell a login from a handshake only as MariaDB");
        const auto checkEnd = [](DrainSite &site) {
            const Recovery recovery = endedRecovery(site);
            QVERIFY(recovery.successful && recovery.lostReplicas.isEmpty());
            site.servers.with(
                u"e3"_s, [](const MemoryServer &e3) { QCOMPARE(e3.link.receiver, MemoryServer::Thread::Running); });
        };
        QCOMPARE(roundTripsOf(killMasterOfSlowReplica, {}, checkEnd), roundTripsOf(killMaster));
    }

    void theOutageOfTwoServersLastsUntilTheOldMasterAcknowledges()
    {
        DrainSite site(u"e1 e2"_s);
        site.servers.with(u"e1"_s, [](MemoryServer &e1) { e1.handshake = 2s; });
        const LogLines log(LogLevel::Info);
        switchOver(site);
        QCOMPARE(log.with(u"Nobody could write for 2"_s), 1);
    }

    void aReplicaThatDiesOnceItIsRepointedDoesNotStopTheFailover()
    {
        const auto killBoth = [](DrainSite &site) {
            site.servers.with(u"e3"_s, [](MemoryServer &e3) { e3.handshake = 25 * kRoundTrip; });
            killMaster(site);
            QVERIFY(site.service->until([&] { return site.servers.state(u"e3"_s).link.source.host == u"e2"; }));
            site.servers.kill(u"e3"_s);
        };
        roundTripsOf(killBoth, {}, [](DrainSite &site) {
            const Recovery recovery = endedRecovery(site);
            QVERIFY(recovery.successful);
            QCOMPARE(recovery.lostReplicas, (QList<InstanceKey>{{u"e3"_s, 3306}}));
        });
    }

    void aReplicaThatDiesInItsHandshakeIsLostAndRejoinsLater()
    {
        BATON_ONLY_IF(isMariaDb(), "the servers in memory tell a login from a handshake only as MariaDB");
        roundTripsOf(killMasterOfSlowReplica, {}, [](DrainSite &site) {
            site.servers.kill(u"e3"_s);
            const Recovery recovery = endedRecovery(site);
            QVERIFY(recovery.successful);
            QCOMPARE(recovery.lostReplicas, (QList<InstanceKey>{{u"e3"_s, 3306}}));
            site.servers.start(u"e3"_s);
            QVERIFY(site.service->becomesQuiet().contains(u"e3<e2"));
        });
    }
};

BATON_TEST(TstRoundTrips)
#include "tst_roundtrips.moc"
