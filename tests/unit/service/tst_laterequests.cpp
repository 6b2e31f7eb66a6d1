// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/policysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// Calls a function just before it sends a statement.
class AnnouncingSession final : public Session
{
public:
    AnnouncingSession(std::unique_ptr<Session> session, std::function<void(const QString &)> announce)
        : m_session(std::move(session))
        , m_announce(std::move(announce))
    {
    }
    Answer ask(const QString &statements) override { return m_session->ask(statements); }
    Status execute(const QString &statement) override
    {
        m_announce(statement);
        return m_session->execute(statement);
    }
    std::optional<std::chrono::steady_clock::time_point> opened() const override { return m_session->opened(); }
    Status open() override { return m_session->open(); }
    void leaseAfterPause() override { m_session->leaseAfterPause(); }
    void close() override { m_session->close(); }
    bool isReachable(Duration patience) override { return m_session->isReachable(patience); }
    std::function<void()> canceller() const override { return m_session->canceller(); }

private:
    const std::unique_ptr<Session> m_session;
    const std::function<void(const QString &)> m_announce;
};

} // namespace

/// A request that Baton has given up does not take effect later, although the cluster has no policy.
class TstLateRequests : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(qEnvironmentVariableIsSet("BATON_LIFE") ? LogLevel::Info : LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void aPromotionMakesNoSecondWriter_data()
    {
        QTest::addColumn<bool>("restarts");
        QTest::newRow("the same process") << false;
        QTest::newRow("the next process") << true;
    }
    void aPromotionMakesNoSecondWriter()
    {
        QFETCH(bool, restarts);
        std::atomic<bool> isCut = false;
        PolicySite site(DurabilityPolicy::Unmanaged);
        site.policy.rejoinOldMaster = false;
        site.world.equip = [&](Environment &environment, const KilledFlag &) {
            environment.connect = [&, direct = environment.connect](const InstanceKey &key,
                                                                    const LinkOptions &options) {
                return std::make_unique<AnnouncingSession>(direct(key, options), [&, key](const QString &statement) {
                    if (statement.endsWith(u"read_only = OFF") && key.host == u"b" && !isCut.exchange(true))
                        site.set(key.host, &MemoryServer::isCutFromBaton, true);
                });
            };
        };
        site.start(DurabilityPolicy::Unmanaged);
        VirtualTime::pass(15s);
        site.servers.deliverLate(10s);
        site.servers.kill(u"a"_s);
        QVERIFY(site.service->until([&] { return site.service->recorded().value(0).successful; }));
        QVERIFY(isCut && !site.servers.picture().contains(u"c*"));
        if (restarts)
            site.start(DurabilityPolicy::Unmanaged);
        VirtualTime::pass(5s);
        site.set(u"b"_s, &MemoryServer::isCutFromBaton, false);
        VirtualTime::pass(30s);
        QCOMPARE(site.servers.mostWriters(), 1);
        QCOMPARE(site.servers.picture(), u"b* c<b"_s);
    }

    void aStopThatOutlastsItsStepIsRepaired()
    {
        PolicySite site(DurabilityPolicy::Unmanaged);
        VirtualTime::pass(10s);
        site.servers.with(u"c"_s, [](MemoryServer &c) {
            c.lag = 50s;
            c.isInLongStatement = true;
        });
        QCOMPARE(site.servers.write(u"a"_s), 1);
        QVERIFY(!site.service->make(u"restart-replica"_s, u"c"_s).isEmpty());
        QVERIFY(site.servers.state(u"c"_s).link.isStopping());
        VirtualTime::pass(2min);
        QCOMPARE(site.servers.picture(), u"a* b<a c<a"_s);
    }
};

BATON_TEST(TstLateRequests)
#include "tst_laterequests.moc"
