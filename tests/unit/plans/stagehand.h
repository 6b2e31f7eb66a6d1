// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/recovery/recoverydelegate.h"
#include "tests/support/eventlog.h"
#include "tests/support/handclock.h"
#include "tests/unit/store/tempstore.h"

namespace baton::test {

/// A decision log that notes, before each decision, what is recorded about the step that makes it.
class WatchingLog final : public DecisionLog
{
public:
    WatchingLog(Database &database, PlanTable &plans) : m_log(database), m_plans(plans) {}
    Outcome submit(const Decision &decision) override
    {
        const auto steps = m_plans.steps(QStringLiteral("1:a"));
        if (decision.kind == DecisionKind::BeginDowntime && steps.ok() && !steps->isEmpty())
            m_seen.append(toString(steps->last().step.kind) + u' ' + toString(steps->last().state));
        return m_log.submit(decision);
    }
    const QStringList &seen() const { return m_seen; }

private:
    StoreDecisionLog m_log;
    PlanTable &m_plans;
    QStringList m_seen;
};

/// Links that are never opened.
inline LinkOptions nobody()
{
    LinkOptions link;
    link.user = QStringLiteral("nobody");
    link.connectTimeoutSeconds = 1;
    link.readTimeoutSeconds = 1;
    return link;
}

/// Executes plans whose steps are hooks and Baton's own records, on a real store in a folder of its own. A hook of the list X
/// appends "X" to a file.
struct Stagehand {
    TempStore store;
    HandClock clock;
    WorkerPool pool{4};
    ServerJobs jobs;
    PlanTable plans;
    WatchingLog decisions{store.db(), plans};
    EventLog events;
    HookSettings hooks;
    Policy policy;
    Finding finding;
    Recovery recovery = test::recovery("1:a", key("m"), "m:3306", at(0));
    FailoverQuestions questions;
    int passed = 0;    ///< how often the point of no return was reported
    int takenBack = 0; ///< how often that report was withdrawn
    std::optional<HookRunner> hookRunner;
    std::optional<RecoveryDelegate> delegate;
    std::optional<PlanRunner> runner;

    explicit Stagehand(const std::optional<PlanOwner> &owner = std::nullopt,
                       const ServerJobs::Connect &connect = ServerJobs::connectLink)
        : jobs(clock, pool, nobody(), connect)
        , plans(store.db(), owner)
    {
        for (const char *list : {"A", "B", "C", "D"})
            hook(list, QStringLiteral("echo %1 >> %2").arg(QString::fromLatin1(list), out()));
        hook("Veto", QStringLiteral("exit 7"));
        questions.stillStands = [] { return Status(Done{}); };
        questions.passingNoReturn = [this] { ++passed; };
        questions.notPassed = [this] { ++takenBack; };
        questions.planAgain = [](const Lessons &) -> Result<Plan> {
            return Error{ErrorCode::Internal, QStringLiteral("not asked"), 0};
        };
    }
    void hook(const char *list, const QString &decision) { hooks.lists[QString::fromLatin1(list)] = {decision}; }
    QString out() const { return store.folder.filePath(QStringLiteral("out")); }
    /// Which hooks ran, in order: `A B`.
    QString ran() const
    {
        QFile file(out());
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).simplified() : QString();
    }

    PlanRunner &make()
    {
        hookRunner.emplace(hooks);
        recovery.successor = {};
        delegate.emplace(recovery, finding, *hookRunner, decisions, clock, questions);
        runner.emplace(PlanRecords{plans, decisions, events, clock, QStringLiteral("node1")}, jobs, policy, *delegate);
        return *runner;
    }
    Execution execute(const Plan &plan)
    {
        if (const Status saved = plans.savePlan(recovery.uid, plan, clock.wall()); !saved.ok())
            throw std::runtime_error(saved.error().message.toStdString());
        return make().execute(recovery.uid, plan);
    }
    /// The recorded steps: `run-hooks done, begin-downtime failed`.
    QString steps()
    {
        QStringList texts;
        for (const StepRecord &record : plans.steps(recovery.uid).valueOr({}))
            texts.append(toString(record.step.kind) + u' ' + toString(record.state));
        return texts.join(QStringLiteral(", "));
    }
    /// What the last recorded step came to.
    QString outcome()
    {
        const auto records = plans.steps(recovery.uid).valueOr({});
        return records.isEmpty() ? QString() : records.last().outcome;
    }
    QString auditLines()
    {
        return store.value(QStringLiteral("select group_concat(message, '|') from topology_recovery_steps"));
    }
};

inline Step step(int id, StepKind kind, OnFailure onFailure = OnFailure::Abort)
{
    Step step;
    step.id = id;
    step.kind = kind;
    step.onFailure = onFailure;
    return step;
}
inline Step hooksStep(int id, const char *list, OnFailure onFailure = OnFailure::Abort)
{
    Step one = step(id, StepKind::RunHooks, onFailure);
    one.hooks = QString::fromLatin1(list);
    return one;
}
inline Step downtimeStep(int id, const char *target, OnFailure onFailure = OnFailure::Abort)
{
    Step one = step(id, StepKind::BeginDowntime, onFailure);
    one.target = key(target);
    one.text = kLostInRecovery.toString();
    return one;
}
inline Stage stage(const QList<Step> &steps, bool pointOfNoReturn = false)
{
    Stage one;
    one.steps = steps;
    one.pointOfNoReturn = pointOfNoReturn;
    return one;
}
/// A plan that makes r1 the successor of m. r1's address refuses connections, so its position is not read.
inline Plan planOf(const QList<Stage> &stages)
{
    Plan plan;
    plan.kind = QStringLiteral("test");
    plan.clusterName = QStringLiteral("m:3306");
    plan.oldMaster = key("m");
    plan.successor = key("127.0.0.1", 1);
    plan.summary = QStringLiteral("promote r1");
    plan.stages = stages;
    return plan;
}

} // namespace baton::test
