// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/background/repair/durabilitykeeper.h"
#include "tests/support/admitting.h"
#include "tests/support/bothflavors.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/loglines.h"
#include "tests/support/memorywatch.h"
#include "tests/support/virtualtime.h"
#include "tests/unit/store/serverrecords.h"

namespace baton::test {

/// A DurabilityKeeper, and nothing else of the service, with the master a and its replicas b and c in memory.
class KeptCluster
{
public:
    /// Is called before each request of the keeper, and may respond in place of the server.
    using Interposer = std::function<std::optional<Answer>(const QString &host, const QString &statement)>;

    KeptCluster()
    {
        servers.add(QStringLiteral("a"));
        servers.add(QStringLiteral("b"), QStringLiteral("a"));
        servers.add(QStringLiteral("c"), QStringLiteral("a"));
        servers.write(QStringLiteral("a"));
        watch.emplace(clock, servers, QStringLiteral("a b c").split(u' '));
        watch->readMarks([this] { return marks(); });
        const JobSettings settings{true, {}, [this](const InstanceKey &server, const LinkOptions &) {
                                       return std::make_unique<Interposed>(*this, server);
                                   }};
        keeper.emplace(DurabilityKeeper::Parts{clock, m_pool, *watch, plans, m_decisions, QStringLiteral("node"),
                                               [] { return true; }, [] { return true; }, [this] { watch->round(); }},
                       settings, Policy());
        VirtualTime::pass(1min);
    }
    /// With that policy in effect, and nothing in `changes`.
    explicit KeptCluster(DurabilityPolicy wanted) : KeptCluster()
    {
        configure(wanted);
        run(5s);
        changes.clear();
    }
    ~KeptCluster()
    {
        m_isEnding = true;
        keeper->stop();
        m_pool.stop();
    }
    Q_DISABLE_COPY_MOVE(KeptCluster)

    void configure(DurabilityPolicy wanted)
    {
        Policy policy;
        policy.durability.byFilter = {{QStringLiteral("*"), wanted}};
        keeper->reconfigure(policy);
    }

    void run(Duration time)
    {
        for (const Mono end = clock.now() + time; clock.now() < end; VirtualTime::pass(250ms)) {
            watch->round();
            keeper->tick(admit);
        }
    }

    ServerRecord record(const char *host) { return recordIn(store.db(), key(host)).value_or(ServerRecord()); }
    void changeRecord(const char *host, const std::function<void(ServerRecord &)> &change)
    {
        ServerRecord changed = record(host);
        change(changed);
        (void)storeRecord(store.db(), key(host), changed);
    }
    /// The phase and the replicas of a's record.
    QString recorded()
    {
        const std::optional<DurabilityRecord> durability = record("a").durability;
        QString text = durability ? toJson(*durability)[u"phase"].toString() : QStringLiteral("none");
        for (const InstanceKey &replica : durability.value_or(DurabilityRecord()).replicas.keys())
            text += u' ' + replica.host;
        return text;
    }
    Instance instance(const char *host)
    {
        watch->round();
        return watch->fleet()->find(key(host))->instance;
    }
    void set(const char *host, bool MemoryServer::*flag, bool value = true)
    {
        servers.with(QString::fromLatin1(host), [=](MemoryServer &server) { server.*flag = value; });
    }
    /// As an operator would.
    bool execute(const char *host, const QString &statement)
    {
        return servers.connect(key(host))->execute(statement).ok();
    }

    /// Stores an open plan with one step on that server. With `oldMaster`, the step promotes it.
    void openPlan(const char *host, const char *oldMaster = nullptr)
    {
        Plan plan;
        plan.kind = QStringLiteral("dead-master");
        Step &step = plan.stages.emplaceBack().steps.emplaceBack();
        step.kind = oldMaster ? StepKind::SetWriteable : StepKind::FlushLogs;
        step.target = key(host);
        if (oldMaster) {
            plan.oldMaster = key(oldMaster);
            plan.successor = step.target;
        }
        (void)plans.savePlan(QString::number(m_plansClosed), plan, clock.wall(), PlanState::Open, Holding::Nothing);
    }
    void closePlan() { (void)plans.closePlan(QString::number(m_plansClosed++), PlanState::Done, clock.wall()); }

    HandClock clock;
    VirtualTime virtualTime{1, [this](Duration passed) { clock.pass(passed); }};
    LogLines log{LogLevel::Info};
    MemoryFleet servers{flavorOfRun(), &clock};
    TempStore store;
    PlanTable plans{store.db()};
    FleetMarks otherMarks;
    std::optional<MemoryWatch> watch;
    Admit admit = admitAll;
    Interposer interposer;
    int requests = 0;
    int reconnects = 0;  ///< with each, all of the keeper's connections are new ones
    QStringList changes; ///< `host: statement`, also those that the interposer has refused
    std::optional<DurabilityKeeper> keeper;

private:
    class Interposed final : public Session
    {
    public:
        Interposed(KeptCluster &cluster, const InstanceKey &server)
            : m_cluster(cluster)
            , m_host(server.host)
            , m_session(cluster.servers.connect(server))
        {
        }
        Answer ask(const QString &statements) override
        {
            ++m_cluster.requests;
            VirtualTime::pass(1ms);
            const std::optional<Answer> answer =
                m_cluster.interposer && !m_cluster.m_isEnding ? m_cluster.interposer(m_host, statements) : std::nullopt;
            return answer ? *answer : m_session->ask(statements);
        }
        Status execute(const QString &statement) override
        {
            m_cluster.changes << m_host + QStringLiteral(": ") + statement;
            const Answer answer = ask(statement);
            return answer.error ? Status(*answer.error) : Status(Done{});
        }
        std::optional<std::chrono::steady_clock::time_point> opened() const override
        {
            const auto since = m_session->opened();
            return since ? std::optional(*since + m_cluster.reconnects * 1s) : since;
        }

    private:
        KeptCluster &m_cluster;
        const QString m_host;
        const std::unique_ptr<Session> m_session;
    };

    FleetMarks marks()
    {
        FleetMarks all = otherMarks;
        const QHash<InstanceKey, ServerRecord> records = ServerRecordTable(store.db()).readAll().valueOr({});
        for (const auto &[server, one] : records.asKeyValueRange())
            all.marks[server].record = SharedRecord(one);
        return all;
    }

    StoreDecisionLog m_decisions{store.db()};
    WorkerPool m_pool{8};
    std::atomic<bool> m_isEnding = false; ///< the variables that the interposer has captured may be gone
    int m_plansClosed = 0;
};

} // namespace baton::test
