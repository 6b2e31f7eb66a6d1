// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/isolationfence.h"
#include "tests/support/bothflavors.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/loglines.h"
#include "tests/support/memoryfleet.h"
#include "tests/support/testmain.h"

#include <QTemporaryDir>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// One of three raft nodes beside the master `m`, whose replica `r` is at another site.
struct Site {
    Site()
    {
        servers.add(u"m"_s);
        servers.add(u"r"_s, u"m"_s);
        servers.write(u"m"_s);
        policy.recoverMasterFilters = {u"*"_s};
        policy.fenceOnIsolation = true;
        raft.voters = {u"a"_s, u"b"_s, u"c"_s};
    }
    /// A new process.
    void start()
    {
        fence.reset();
        fence = std::make_unique<IsolationFence>(
            IsolationFence::Parts{clock, folder.filePath(u"closed.json"_s),
                                  [this] { return std::make_shared<const RaftStatus>(raft); },
                                  [this](const QList<ClosedMaster> &masters) { announced = masters; },
                                  [this](const QList<InstanceKey> &keys) { probed = keys; },
                                  [this] {
                                      NodeFacts node;
                                      node.healthy = true;
                                      node.isLeader = raft.isLeader();
                                      return node;
                                  },
                                  [this](const InstanceKey &key, int) { return servers.connect(key); },
                                  [this](const InstanceKey &) {
                                      ++looksAtRecords;
                                      return isReplaced.load();
                                  },
                                  [this](const InstanceKey &) { return Result<std::optional<Wall>>(closedByHand); },
                                  [this](const InstanceKey &) -> Status {
                                      open();
                                      return Done{};
                                  }},
            policy);
    }
    void cutOff()
    {
        raft.noQuorum = u"alone"_s;
        raft.role = RaftStatus::Role::Follower;
        replicaAnswered = raft.majorityHeard = clock.now();
    }
    void rejoinAndLead()
    {
        raft.noQuorum.clear();
        raft.role = RaftStatus::Role::Leader;
        replicaAnswered.reset();
    }
    void open()
    {
        servers.with(u"m"_s, [](MemoryServer &server) {
            server.variables[u"read_only"_s] = server.variables[u"super_read_only"_s] = u"OFF"_s;
        });
    }
    bool isClosed() { return servers.state(u"m"_s).isOn(u"read_only"_s); }
    /// A quarter of a second passes, in which the master is probed.
    void tick()
    {
        clock.pass(250ms);
        const Mono now = clock.now();
        ServerJob job(keyOf(u"m"_s), servers.connect(keyOf(u"m"_s)));
        if (!job.look().ok())
            throw std::runtime_error("the master does not respond");
        FleetBuilder fleet;
        fleet.master(u"m"_s).with([&](Server &server) {
            server.instance = job.instance;
            server.instance.uptimeSeconds = std::chrono::ceil<std::chrono::seconds>(now - started).count();
            server.observation.lastAnswered = server.observation.lastComplete = now;
        });
        fleet.replica(u"r"_s).with(
            [&](Server &server) { server.observation.lastAnswered = replicaAnswered.value_or(now); });
        if (isCutWider)
            fleet.replica(u"s"_s).server().observation.lastAnswered = kNever;
        raft.answering = {Greeting{}};
        raft.answering.first().closedMasters = announced;
        fence->tick(std::make_shared<const FleetSnapshot>(snapshotOf(fleet.cluster())), kNever, now);
    }
    /// Lets that time pass, and waits for what it has begun. The fence does nothing afterwards.
    bool isClosedAfter(Duration time)
    {
        for (const Mono end = clock.now() + time; clock.now() < end;)
            tick();
        fence->stop();
        return isClosed();
    }

    const LogLines log;
    HandClock clock;
    MemoryFleet servers{flavorOfRun()};
    QTemporaryDir folder;
    Policy policy;
    RaftStatus raft;
    Mono started = clock.now() - 1h;     ///< the master
    std::optional<Mono> replicaAnswered; ///< nothing: just now
    bool isCutWider = false;             ///< a second replica is lost
    std::optional<Wall> closedByHand;
    std::atomic<bool> isReplaced{false};
    std::atomic<int> looksAtRecords{0};
    QList<ClosedMaster> announced;
    QList<InstanceKey> probed;
    std::unique_ptr<IsolationFence> fence;
};

} // namespace

class TstIsolationFence : public QObject
{
    Q_OBJECT

    std::unique_ptr<Site> m_site;

    /// Ticks until the condition holds.
    bool comes(const std::function<bool()> &holds)
    {
        return test::waitUntil([&] {
            m_site->tick();
            return holds();
        });
    }
    void closeByIsolation()
    {
        m_site->start();
        m_site->cutOff();
        QVERIFY(comes([this] { return m_site->announced.size() == 1; }));
        QVERIFY(m_site->isClosed());
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }
    void init() { m_site = std::make_unique<Site>(); }
    void cleanup() { m_site.reset(); }

    void theMasterIsClosedWellBeforeTheMajorityPromotes()
    {
        m_site->start();
        m_site->cutOff();
        QVERIFY(m_site->isClosedAfter(kFenceWait - 2s));
        QCOMPARE(m_site->probed, (QList{keyOf(u"m"_s), keyOf(u"r"_s)}));
        QCOMPARE(m_site->log.with(u"its replica r:3306 is out of reach"_s), 1);
    }
    void aShortLossDoesNothing()
    {
        m_site->start();
        for (int losses = 0; losses < 3; ++losses) {
            m_site->cutOff();
            for (const Mono end = m_site->clock.now() + kUnheardFor + kCutOffFor; m_site->clock.now() < end;)
                m_site->tick();
            m_site->rejoinAndLead();
            m_site->tick();
        }
        QVERIFY(!m_site->isClosedAfter(1min));
    }
    void itIsLeftOpen_data()
    {
        QTest::addColumn<QString>("why");
        for (const char *why : {"the setting is off", "its replicas are in reach", "the majority answers",
                                "there is a quorum", "the group is not founded"})
            QTest::newRow(why) << QString::fromLatin1(why);
    }
    void itIsLeftOpen()
    {
        QFETCH(QString, why);
        m_site->policy.fenceOnIsolation = why != u"the setting is off";
        m_site->start();
        m_site->cutOff();
        if (why == u"its replicas are in reach")
            m_site->replicaAnswered.reset();
        if (why == u"the majority answers")
            m_site->raft.majorityHeard += 1h;
        if (why == u"there is a quorum")
            m_site->raft.noQuorum.clear();
        if (why == u"the group is not founded")
            m_site->raft.voters.clear();
        QVERIFY(!m_site->isClosedAfter(1min));
    }
    void theLeaderOpensItAgainAlsoAfterARestartOfTheNodeThatClosedIt()
    {
        closeByIsolation();
        m_site->fence->stop();
        m_site->start();
        m_site->announced.clear();
        m_site->rejoinAndLead();
        QVERIFY(comes([this] { return !m_site->isClosed(); }));
        m_site->tick();
        QVERIFY(m_site->announced.isEmpty());
    }
    void oneThatWasReplacedStaysClosed()
    {
        closeByIsolation();
        m_site->isReplaced = true;
        m_site->rejoinAndLead();
        QVERIFY(comes([this] { return m_site->looksAtRecords > 0; }));
        QVERIFY(m_site->isClosedAfter(1min));
    }
    void aFollowerOpensNothing()
    {
        closeByIsolation();
        m_site->rejoinAndLead();
        m_site->raft.role = RaftStatus::Role::Follower;
        QVERIFY(m_site->isClosedAfter(1min));
    }
    void oneThatAnOperatorHasOpenedStaysOpen()
    {
        closeByIsolation();
        m_site->open();
        QVERIFY(!m_site->isClosedAfter(1min));
        QVERIFY(m_site->announced.isEmpty());
    }
    void oneThatWasOpenedIsClosedAgainWhenTheCutWidens()
    {
        closeByIsolation();
        m_site->open();
        m_site->isCutWider = true;
        QVERIFY(comes([this] { return m_site->isClosed(); }));
    }
    void oneThatAnOperatorHasClosedTooStaysClosed()
    {
        closeByIsolation();
        m_site->closedByHand = m_site->clock.wall();
        m_site->rejoinAndLead();
        QVERIFY(
            comes([this] { return m_site->isClosed() && m_site->log.with(u"an operator has asked for that"_s) == 1; }));
    }
    void oneIsOpenedAgainThoughTheAnswerToItsClosingWasLost()
    {
        m_site->servers.loseAnswer(u"SET SESSION lock_wait_timeout"_s, true);
        closeByIsolation();
        m_site->rejoinAndLead();
        QVERIFY(comes([this] { return !m_site->isClosed(); }));
    }
    void oneThatHasStartedWriteableIsClosedAgain()
    {
        closeByIsolation();
        m_site->clock.pass(10s);
        m_site->started = m_site->clock.now();
        m_site->open();
        QVERIFY(comes([this] { return m_site->isClosed(); }));
    }
    void oneThatHasWrittenSinceIsNotOpenedAgain()
    {
        closeByIsolation();
        m_site->fence->stop();
        m_site->open();
        m_site->servers.write(u"m"_s);
        m_site->servers.with(u"m"_s, [](MemoryServer &server) { server.variables[u"read_only"_s] = u"ON"_s; });
        m_site->start();
        m_site->rejoinAndLead();
        QVERIFY(comes([this] { return m_site->isClosed() && m_site->log.with(u"it has written since"_s) == 1; }));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstIsolationFence)
#include "tst_isolationfence.moc"
