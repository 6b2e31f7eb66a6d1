// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/clock.h"
#include "server/ha/raftforcing.h"
#include "server/ha/raftleadership.h"
#include "server/store/decisions/decisionlog.h"
#include "tests/support/testmain.h"
#include "tests/support/virtualtime.h"
#include "tests/unit/store/serverrecords.h"

#include <QDir>
#include <QRandomGenerator>
#include <sys/syscall.h>
#include <unistd.h>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// Long, because a busy machine may cause elections at any time; they are waited out.

#ifdef BATON_IS_SANITIZED
constexpr qsizetype kNoiseWords = 2'500;
#else
constexpr qsizetype kNoiseWords = 250'000;
#endif

class SkewedClock final : public Clock
{
public:
    Mono now() const override { return m_system.now(); }
    Wall wall() const override { return m_system.wall() + ahead; }
    Duration ahead{};

private:
    SystemClock m_system;
};

/// A node with the real library, disk and sockets. The test's thread stands in for the store's.
struct GroupNode {
    TempStore store;
    SkewedClock machine;
    SharedClock clock{machine};
    RaftOptions options;
    std::unique_ptr<RaftLeadership> raft;

    void start()
    {
        static int starts = 0;
        Node self;
        self.host = options.advertise;
        self.token = QString::number(++starts);
        raft = std::make_unique<RaftLeadership>(options, store.db(), clock, machine, self, [] {});
        if (const Status started = raft->start(); !started.ok())
            throw std::runtime_error(started.error().message.toStdString());
    }
    int tags() { return store.value(u"select count(*) from database_instance_tags"_s).toInt(); }
};

/// Three nodes, each on a loopback address of this test's own.
struct Trio {
    std::array<GroupNode, 3> nodes;

    Trio()
    {
        const quint32 net = QRandomGenerator::system()->bounded(1u << 8, 250u << 8);
        QStringList names;
        for (GroupNode &node : nodes) {
            node.options.bind = {u"127.%1.%2.%3"_s.arg(net >> 8).arg(net & 255).arg(names.size() + 1), 9008};
            node.options.advertise = node.options.bind.toString();
            node.options.dataDir = node.store.folder.path();
            node.options.trailingEntries = 2;
            names << node.options.advertise;
        }
        for (GroupNode &node : nodes)
            node.options.nodes = names;
    }
    void start()
    {
        for (GroupNode &node : nodes)
            node.start();
    }
    /// Gives each node its tick; the one that leads, if any.
    GroupNode *tick()
    {
        GroupNode *leader = nullptr;
        for (GroupNode &node : nodes) {
            if (node.raft && node.raft->renew().ok() && node.raft->leads())
                leader = &node;
        }
        return leader;
    }
    /// Ticks until the condition holds, or returns false.
    bool await(const std::function<bool(GroupNode &leader)> &condition)
    {
        return test::waitUntil([&] {
            GroupNode *leader = tick();
            return leader && condition(*leader);
        });
    }
    bool awaitAllVoting()
    {
        return await([](GroupNode &leader) { return leader.raft->status()->voters.size() == 3; });
    }
    bool tag(int number)
    {
        const Decision tag = decision::putTag(u"test"_s, at(0), key("db1"), QString::number(number), {});
        return await([&tag](GroupNode &leader) { return StoreDecisionLog(leader.store.db()).submit(tag).applied(); });
    }
    bool awaitRecordEverywhere(const ServerRecord &record)
    {
        const auto hasIt = [&record](GroupNode &node) { return recordIn(node.store.db(), key("db1")) == record; };
        return await([&](GroupNode &) { return std::ranges::all_of(nodes, hasIt); });
    }
    bool store(const ServerRecord &record)
    {
        return await([&record](GroupNode &leader) { return storeRecord(leader.store.db(), key("db1"), record).ok(); })
            && awaitRecordEverywhere(record);
    }
    bool awaitTagsEverywhere(int count)
    {
        return await([&](GroupNode &) {
            return std::all_of(nodes.begin(), nodes.end(), [count](GroupNode &node) { return node.tags() == count; });
        });
    }
};

} // namespace

class TstRaftGroup : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (::syscall(SYS_io_setup, 0, nullptr) != 0 && errno == ENOSYS)
            QSKIP("libraft needs the kernel's asynchronous I/O, which qemu-user lacks");
    }

    void aNodeThatJoinsAfterTheLogWasCutGetsASnapshot()
    {
        Trio trio;
        trio.start();
        QVERIFY(trio.awaitAllVoting() && trio.tag(0));
        GroupNode &away = trio.nodes[0];
        away.raft.reset();
        QVERIFY(QDir(away.options.dataDir + u"/baton-raft"_s).removeRecursively());
        for (int number = 1; number < 10; ++number)
            QVERIFY(trio.tag(number));
        for (GroupNode *node : {&trio.nodes[1], &trio.nodes[2]})
            QVERIFY(trio.await([node](GroupNode &) { return node->tags() == 10 && node->raft->takeSnapshot().ok(); }));
        QVERIFY(trio.tag(10));
        away.start();
        QVERIFY(trio.awaitTagsEverywhere(11));
        QVERIFY2(trio.await([&away](GroupNode &) { return away.raft->status()->snapshotIndex > 0; }),
                 "it got entries instead");
    }

    /// Its tables are one entry, larger than a segment of the library's log. Under a sanitizer it is small: there a busy machine takes
    /// longer for such an entry than raft waits.
    void aGroupBeginsWithALargeStore()
    {
        Trio trio;
        QRandomGenerator random(20261225);
        for (int row = 0; row < 10; ++row) {
            QList<quint32> noise(kNoiseWords);
            random.fillRange(noise.data(), noise.size());
            const QByteArray bytes(reinterpret_cast<const char *>(noise.constData()), noise.size() * 4);
            VERIFY_OK(trio.nodes[1].store.db().write(
                u"insert into topology_recovery_steps (recovery_uid, message) values ('u', ?)"_s,
                {QString::fromLatin1(bytes.toBase64())}));
        }
        trio.start();
        QVERIFY(trio.awaitAllVoting() && trio.tag(0) && trio.awaitTagsEverywhere(1));
        for (GroupNode &node : trio.nodes)
            QCOMPARE(node.store.value(u"select count(*) from topology_recovery_steps"_s), u"10"_s);
    }

    void everyNodeRejectsTheChangeOfAnOutdatedRecord()
    {
        Trio trio;
        trio.start();
        QVERIFY(trio.awaitAllVoting() && trio.store(fullRecord()));
        QVERIFY(trio.await([](GroupNode &leader) {
            StoreDecisionLog log(leader.store.db());
            const Status late =
                changeRecords(log, u"test"_s, at(1), {{{key("db1")}, fullRecord(DurabilityPhase::Alone)}});
            return !late.ok() && late.error().code == ErrorCode::Conflict;
        }));
        QVERIFY(trio.tag(0) && trio.awaitTagsEverywhere(1) && trio.awaitRecordEverywhere(fullRecord()));
    }

    void recordsSurviveARestartAndAreUnconfirmedInAForcedGroup()
    {
        Trio trio;
        trio.start();
        QVERIFY(trio.awaitAllVoting() && trio.store(fullRecord()));
        for (GroupNode &node : trio.nodes)
            node.raft.reset();
        trio.start();
        QVERIFY(trio.tag(0) && trio.awaitTagsEverywhere(1) && trio.awaitRecordEverywhere(fullRecord()));
        for (GroupNode &node : trio.nodes)
            node.raft.reset();
        GroupNode &survivor = trio.nodes[0];
        VERIFY_OK(forceNewGroup(survivor.options, *survivor.store.backend.connect()));
        for (const GroupNode *lost : {&trio.nodes[1], &trio.nodes[2]})
            QVERIFY(QDir(lost->options.dataDir + u"/baton-raft"_s).removeRecursively());
        trio.start();
        QVERIFY(trio.awaitRecordEverywhere(fullRecord(DurabilityPhase::Unconfirmed, true)));
    }

    void anEarlierVersionAndAnUnreachableNodeLackRecords()
    {
        Trio trio;
        trio.start();
        QVERIFY(trio.awaitAllVoting());
        const auto awaitWithout = [&trio](const QStringList &names) {
            return trio.await([&](GroupNode &) { return trio.nodes[0].raft->state().nodesWithoutRecords == names; });
        };
        const NodeReport current{.settings = {{u"Durability"_s, u"digest"_s}}};
        trio.nodes[1].raft->report(current);
        QVERIFY(awaitWithout({trio.nodes[2].options.advertise}));
        trio.nodes[2].raft->report(current);
        QVERIFY(awaitWithout({}));
        trio.nodes[1].raft.reset();
        QVERIFY(awaitWithout({trio.nodes[1].options.advertise}));
    }

    void aPeerCanBeRemovedAsSoonAsItIsAdded()
    {
        Trio trio;
        trio.start();
        QVERIFY(trio.awaitAllVoting());
        QStringList errors;
        int rounds = 0;
        QVERIFY(trio.await([&](GroupNode &leader) {
            const QString peer = trio.nodes[&leader == &trio.nodes[0] ? 1 : 0].options.advertise;
            if (!leader.raft->addPeer(peer).ok())
                return false;
            if (const auto removed = leader.raft->removePeer(peer); !removed.ok())
                errors << removed.error().message;
            return ++rounds == 5;
        }));
        QCOMPARE(errors.filter(u"in progress"), QStringList());
    }

    void aClockThatIsWrongByTenMinutesIsOutvoted()
    {
        Trio trio;
        trio.nodes[0].machine.ahead = 10min;
        trio.start();
        QVERIFY(trio.await([&trio](GroupNode &) {
            return std::chrono::abs(trio.nodes[0].clock.ahead() + 10min) < 3s
                && std::chrono::abs(trio.nodes[1].clock.ahead()) < 3s;
        }));
    }

    void aPlanGoesOnOnlyAtTheLeaderWhichTakesItOverAtOnce()
    {
        Trio trio;
        trio.start();
        QVERIFY(trio.awaitAllVoting());
        const auto plansOf = [](GroupNode &node) {
            const Node self = node.raft->status()->answering.first().process;
            return PlanTable(node.store.db(), PlanOwner{self.host, self.token});
        };
        GroupNode *former = nullptr;
        QVERIFY(trio.await([&](GroupNode &leader) {
            former = &leader;
            (void)plansOf(leader).savePlan(u"u1"_s, {}, leader.clock.wall());
            return plansOf(leader).claimPlan(u"u1"_s).valueOr(false) && plansOf(leader).stillOurs(u"u1"_s).ok();
        }));
        PlanTable left = plansOf(*former);
        for (GroupNode &node : trio.nodes) {
            if (&node != former)
                QVERIFY(plansOf(node).stillOurs(u"u1"_s).error().code == ErrorCode::Forbidden);
        }
        former->raft->stop();
        QVERIFY(left.stillOurs(u"u1"_s).error().code == ErrorCode::Forbidden);
        qsizetype unfinished = 0;
        QVERIFY(trio.await([&](GroupNode &leader) {
            unfinished = plansOf(leader).unfinished().valueOr({}).size();
            return true;
        }));
        QCOMPARE(unfinished, 1);
    }
};

BATON_TEST(TstRaftGroup)
#include "tst_raftgroup.moc"
