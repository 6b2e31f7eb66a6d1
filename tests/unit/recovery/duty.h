// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/recovery/recoverer.h"
#include "server/store/tables/nodetable.h"
#include "tests/support/bothflavors.h"
#include "tests/support/countedsession.h"
#include "tests/support/eventlog.h"
#include "tests/support/handclock.h"
#include "tests/support/memorywatch.h"
#include "tests/unit/store/tempstore.h"

namespace baton::test {

/// Does not record the next so many ends of recoveries, as if the backend were away.
class ForgetfulLog final : public DecisionLog
{
public:
    explicit ForgetfulLog(Database &database) : m_log(database) {}
    Outcome submit(const Decision &decision) override
    {
        if (decision.kind == DecisionKind::ResolveRecovery && ends > 0 && ends-- > 0)
            return {Outcome::State::Unknown, QStringLiteral("the backend is unavailable"), {}};
        return m_log.submit(decision);
    }
    int ends = 0;

private:
    StoreDecisionLog m_log;
};

/// A node that leads, on a real store. Its servers live in memory: `b` replicates from `a`, and `c` from `a` or from `b`. There may be a
/// `d`, too, with or without a master.
struct Duty {
    TempStore store;
    HandClock clock; ///< each look at it takes a moment, so that nothing is waited for long
    MemoryFleet servers{flavorOfRun()};
    MemoryWatch watch;
    WorkerPool pool{4};
    HookRunner hooks{HookSettings{}};
    PlanTable plans{store.db(), PlanOwner{QStringLiteral("node1"), QStringLiteral("token1")}};
    PlanClaims claims;
    RecoveryTable recoveries{store.db()};
    AuditTable audit{store.db()};
    ForgetfulLog decisions{store.db()};
    EventLog events;
    std::atomic<int> replicaConnections{0}; ///< opened by the recoverer, to others than `a`
    Recoverer recoverer{{clock,
                         watch,
                         pool,
                         {},
                         Policy(),
                         hooks,
                         plans,
                         claims,
                         recoveries,
                         audit,
                         decisions,
                         events,
                         QStringLiteral("node1"),
                         QStringLiteral("token1"),
                         [this](const InstanceKey &key, const LinkOptions &) -> std::unique_ptr<Session> {
                             if (key.host == u"a")
                                 return servers.connect(key);
                             return std::make_unique<CountedSession>(servers.connect(key), replicaConnections);
                         }}};
    HookSettings told;
    QStringList demoted; ///< the servers that are to be kept from taking writes; `not a`: that one may after all
    std::function<void(const InstanceKey &, bool)> onDemoted{};

    explicit Duty(const QString &masterOfC = QStringLiteral("a"),
                  const std::optional<QString> &masterOfD = std::nullopt)
        : watch(clock, servers,
                QStringList{QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c"), QStringLiteral("d")}.mid(
                    0, masterOfD ? 4 : 3))
    {
        clock.stride(1ms);
        servers.add(QStringLiteral("a"));
        servers.add(QStringLiteral("b"), QStringLiteral("a"));
        servers.add(QStringLiteral("c"), masterOfC);
        if (masterOfD)
            servers.add(QStringLiteral("d"), *masterOfD);
        servers.write(QStringLiteral("a"), 3);
        watch.round();
    }
    ~Duty() { pool.stop(); }
    Duty(const Duty &) = delete;
    Duty &operator=(const Duty &) = delete;

    void kill(const QString &host)
    {
        servers.kill(host);
        watch.round();
    }
    /// The hooks of that list append their text to a file, and end with that code.
    void hook(const QString &list, const QString &text, int exitCode = 0)
    {
        told.lists[list] = {QStringLiteral("echo %1 >> %2; exit %3").arg(text, out(), QString::number(exitCode))};
        hooks.reconfigure(told);
    }
    QString out() const { return store.folder.filePath(QStringLiteral("out")); }
    /// What the hooks wrote, in order.
    QString ran() const
    {
        QFile file(out());
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).simplified() : QString();
    }
    ServerPtr server(const char *host) const { return watch.fleet()->find(key(host)); }
    FindingView found(AnalysisCode code, const char *host) const
    {
        FindingView view;
        view.finding.code = code;
        view.finding.facts.key = key(host);
        view.finding.facts.clusterName = recoverer.clusterOf(key(host))->name;
        view.finding.facts.lastCheckValid = server(host)->observation.valid();
        return view;
    }
    RecoveryEnd recover(AnalysisCode code, const char *host, const std::optional<RecoveryOrder> &order = std::nullopt)
    {
        return recover(code, host, recoverer.clusterOf(key(host)), clock.now(), order);
    }
    RecoveryEnd recover(AnalysisCode code, const char *host, const ClusterPtr &judged, Mono admitted,
                        const std::optional<RecoveryOrder> &order = std::nullopt)
    {
        if (!NodeTable(store.db())
                 .attemptElection(QStringLiteral("node1"), QStringLiteral("token1"), clock.wall())
                 .valueOr(false))
            throw std::runtime_error("node1 does not lead");
        const auto note = [this](const InstanceKey &master, bool is) {
            demoted << (is ? master.host : QStringLiteral("not ") + master.host);
            if (onDemoted)
                onDemoted(master, is);
        };
        return recoverer.recover(found(code, host), judged, admitted, note, order);
    }
    /// Calls that when a step of this kind has come to that state.
    void when(StepKind kind, StepState state, const std::function<void()> &happens)
    {
        events.onEvent = [=](const Event &event) {
            const auto *one = std::get_if<event::RecoveryStep>(&event);
            if (one && one->step.step.kind == kind && one->step.state == state)
                happens();
        };
    }
    QString planState() { return store.value(QStringLiteral("select state from baton_plan order by created_at desc")); }
};

} // namespace baton::test
