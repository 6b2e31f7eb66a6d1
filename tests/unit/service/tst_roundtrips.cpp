// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/drainsite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

constexpr Duration kRoundTrip = 80ms;

/// Each request takes one round trip. Connecting, probing and a replica's handshake take no time here.
class DistantSession final : public Session
{
public:
    explicit DistantSession(std::unique_ptr<Session> session) : m_session(std::move(session)) {}
    Answer ask(const QString &statements) override
    {
        VirtualTime::pass(kRoundTrip);
        return m_session->ask(statements);
    }
    Status execute(const QString &statement) override
    {
        VirtualTime::pass(kRoundTrip);
        return m_session->execute(statement);
    }
    std::optional<std::chrono::steady_clock::time_point> opened() const override { return m_session->opened(); }
    bool isReachable(Duration patience) override { return m_session->isReachable(patience); }

private:
    const std::unique_ptr<Session> m_session;
};

void moveBatonAway(DrainSite &site)
{
    site.world.equip = [near = site.world.equip](Environment &environment, const KilledFlag &killed) {
        near(environment, killed);
        environment.connect = [direct = environment.connect](const InstanceKey &key, const LinkOptions &options) {
            return std::make_unique<DistantSession>(direct(key, options));
        };
    };
}

} // namespace

/// How many requests in turn Baton sends while writes are down, under `lossless`. `./dev bench distance --statements` shows them.
class TstRoundTrips : public QObject
{
    Q_OBJECT

    /// From the end of writes on e1, which `begin` causes, until another server is writable.
    qint64 roundTripsOf(const std::function<void(DrainSite &)> &begin)
    {
        std::atomic<Mono> stopped = kNever, resumed = kNever;
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Lossless, moveBatonAway);
        site.servers.write(u"e1"_s, 3);
        VirtualTime::pass(20s);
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
        return hasResumed ? (resumed.load() - stopped.load()) / kRoundTrip : -1;
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aSwitchover()
    {
        const auto switchOver = [](DrainSite &site) {
            QCOMPARE(site.service->make(u"graceful-master-takeover-auto"_s, u"e1"_s, u"e2"_s), QString());
        };
        QCOMPARE(roundTripsOf(switchOver), flavorOfRun() == Flavor::MySQL ? 8 : 12);
    }

    void aFailover()
    {
        QCOMPARE(roundTripsOf([](DrainSite &site) { site.servers.kill(u"e1"_s); }),
                 flavorOfRun() == Flavor::MySQL ? 19 : 21);
    }
};

BATON_TEST(TstRoundTrips)
#include "tst_roundtrips.moc"
