// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/plannedswitch.h"

#include "model/gtid/divergence.h"
#include "model/gtid/transactions.h"
#include "model/planning/plan/planwriter.h"
#include "model/planning/switchover/heldtraffic.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/writes/handover.h"

#include <thread>

namespace baton {

namespace {

constexpr Duration kOneLook = 1s;

std::optional<Step> lastStepWith(const Plan &plan, const std::function<bool(const Step &)> &matches)
{
    std::optional<Step> last;
    for (const Stage &stage : plan.stages) {
        for (const Step &step : stage.steps) {
            if (matches(step))
                last = step;
        }
    }
    return last;
}

Step lastCatchUp(const Plan &plan)
{
    const auto catchesUp = [&plan](const Step &step) {
        return step.kind == StepKind::Align && step.target == plan.successor && step.other == plan.oldMaster;
    };
    return lastStepWith(plan, catchesUp).value_or(Step());
}

bool isHookBeforeOutage(const Step &step)
{
    return step.hooks == u"PreGracefulTakeoverProcesses" || step.hooks == u"OnFailureDetectionProcesses";
}

/// Once hooks have prepared for the switchover, a refusal can leave applications without a master, which is worse than a killed session.
/// An operator who wants a rollback instead says so with HoldTrafficTimeoutAction.
bool mayKillAfterHooks(const Plan &plan)
{
    return lastStepWith(plan, [](const Step &one) { return one.hooks == u"PreGracefulTakeoverProcesses"; })
        && !lastStepWith(
               plan, [](const Step &one) { return one.kind == StepKind::HoldTraffic && one.text != kKillsSessions; });
}

ServerPtr asServer(const Instance &instance)
{
    Server server;
    server.instance = instance;
    return std::make_shared<const Server>(std::move(server));
}

/// The server's present state; null when it does not answer.
ServerPtr asNow(ServerJobs &jobs, const InstanceKey &key)
{
    const auto now = jobs.with<ServerPtr>(key, kOneLook, [](ServerJob &job) -> Result<ServerPtr> {
        BATON_CHECK(job.look());
        return asServer(job.instance);
    });
    return now.valueOr(nullptr);
}

/// The sessions that were ended on an old master, and its state when no client could write there any more.
struct TurnedAway {
    QStringList sessions;
    ServerPtr master;
};

} // namespace

PlannedSwitch::PlannedSwitch(const TakeoverRecord &record, const Plan &plan, ServerJobs &jobs, const HookRunner &hooks,
                             DecisionLog &decisions, const Clock &clock,
                             std::function<void(const InstanceKey &)> promoted, std::function<bool()> isEnding,
                             TrafficControl *traffic, std::function<bool()> isMasterLost)
    : m_jobs(jobs)
    , m_clock(clock)
    , m_master(record.recovery().oldMaster)
    , m_successor(plan.successor)
    , m_isMasterLost(std::move(isMasterLost))
    , m_plan(plan)
    , m_told(record.recovery(), record.finding(), hooks, decisions, clock,
             {{}, {}, {}, {}, {}, std::move(promoted), std::move(isEnding)}, record.command())
{
    m_told.choose(plan);
    if (traffic)
        m_hold = std::make_unique<TrafficHold>(*traffic, jobs, m_master, [this](const QString &text) { note(text); });
}

StepOutcome PlannedSwitch::holdTraffic(const Step &step)
{
    return m_hold ? m_hold->hold(step) : PlanDelegate::holdTraffic(step);
}

StepOutcome PlannedSwitch::releaseTraffic(const InstanceKey &master)
{
    m_heldTooLong = timeLeft() == Duration::zero() && master == m_master;
    return m_hold ? m_hold->release(master) : PlanDelegate::releaseTraffic(master);
}

QString PlannedSwitch::endHold()
{
    if (m_hold)
        m_remarks << m_hold->remarks();
    m_hold.reset();
    return m_heldTooLong
        ? QStringLiteral(
              "traffic can be held for only %1. Move slow PreFailoverProcesses to PreGracefulTakeoverProcesses, "
              "or turn off ProxySQLHoldTraffic and HAProxyHoldTraffic")
              .arg(toHumanText(kLongestHold))
        : QString();
}

Result<bool> PlannedSwitch::masterWrites()
{
    return m_jobs.with<bool>(m_master, kOneLook, [](ServerJob &job) -> Result<bool> {
        BATON_CHECK(job.look());
        return !job.instance.readOnly;
    });
}

Status PlannedSwitch::stillStands()
{
    BATON_CHECK(checkMaster());
    // Without the old master there is nothing to roll back to.
    if (timeLeft() == Duration::zero() && masterWrites().ok())
        return Error{ErrorCode::Timeout, QStringLiteral("no time is left for the promotion")};
    endWritersOfMaster();
    return Done{};
}

/// The last thing before the promotion, so that a switchover that is refused ends no session.
void PlannedSwitch::endWritersOfMaster()
{
    const auto end = [](ServerJob &job) -> Result<QStringList> { return endHeldWriters(job); };
    m_endedWriters = m_jobs.with<QStringList>(m_master, kOneLook, end).valueOr({});
    if (!m_endedWriters.isEmpty())
        note(QStringLiteral("Before the promotion, Baton ended sessions on %1 that ignore read_only: %2")
                 .arg(m_master.toString(), nameSessions(m_endedWriters)));
}

Status PlannedSwitch::checkMaster()
{
    if (!m_hooked)
        return Done{};
    const Result<bool> writes = masterWrites();
    if (!writes.ok()) // the successor lacks nothing of a server that is gone
        return Done{};
    if (!*writes)
        return catchUpAgain();
    return Error{ErrorCode::Conflict,
                 QStringLiteral("%1 accepts writes again since PreFailoverProcesses ran").arg(m_master.toString()), 0};
}

/// For a step that only waits, and so needs no record.
Status PlannedSwitch::runAgain(const Step &step)
{
    return runStep(m_jobs, step, {Policy(), [](const QJsonObject &) { return Status(Done{}); }}).status;
}

/// The plan has checked the master before its hooks, and clients have gone on since.
Status PlannedSwitch::objectionTo(const Step &step)
{
    const std::optional<Step> hooks = lastStepWith(m_plan, isHookBeforeOutage);
    const std::optional<Step> wait =
        lastStepWith(m_plan, [](const Step &one) { return one.kind == StepKind::AwaitWriters; });
    if (!hooks || !wait || step.id != hooks->id)
        return Done{};
    Status free = runAgain(*wait);
    if (!free.ok() && free.error().reason.code() == u"blocked-by-session" && mayKillAfterHooks(m_plan)
        && endSessionsInTheWay())
        free = runAgain(*wait);
    BATON_CHECK(free);
    Step catchUp = lastCatchUp(m_plan);
    catchUp.text = kThatFar;
    return runAgain(catchUp);
}

/// Returns whether it has ended any.
bool PlannedSwitch::endSessionsInTheWay()
{
    const auto end = [](ServerJob &job) -> Result<QStringList> {
        BATON_TRY(writers, writersInTheWay(job.link, job.instance.version));
        for (const qint64 id : std::as_const(writers.killable))
            BATON_CHECK(endClientSession(job.link, id));
        return writers.killable.isEmpty() ? QStringList() : writers.texts;
    };
    const QStringList ended = m_jobs.with<QStringList>(m_master, kChangeBudget, end).valueOr({});
    if (ended.isEmpty())
        return false;
    m_remarks << QStringLiteral("Baton ended work on %1 that had begun while the hooks ran: %2")
                     .arg(m_master.toString(), nameSessions(ended));
    note(m_remarks.last());
    return true;
}

/// Lets the successor catch up once more: accounts that ignore read_only could write while hooks ran, and a hook may use one.
Status PlannedSwitch::catchUpAgain()
{
    constexpr Duration kHold = 2s;
    const Status held = m_jobs.with<Done>(m_master, kHold, [](ServerJob &job) { return holdWriters(job); });
    Step catchUp = lastCatchUp(m_plan);
    catchUp.budget = std::min(catchUp.budget, timeLeft().value_or(catchUp.budget));
    const Status caughtUp = held.ok() ? runAgain(catchUp) : held;
    return caughtUp.ok() || !masterWrites().ok() ? Status(Done{}) : caughtUp;
}

void PlannedSwitch::promotedAt(const Coordinates &binlog)
{
    m_told.promotedAt(binlog);
    constexpr Duration kBudget = 5s;
    const auto away = m_jobs.with<TurnedAway>(
        m_master, kBudget, [&clock = m_clock, ended = m_endedWriters](ServerJob &job) -> Result<TurnedAway> {
            if (!job.holdsWriters)
                return TurnedAway{};
            const Status looked = job.look();
            BATON_TRY(sessions, turnWritersAway(job, clock, ended));
            return TurnedAway{sessions, looked.ok() ? asServer(job.instance) : nullptr};
        });
    if (!away.ok())
        return note(QStringLiteral("Whether somebody goes on writing to %1 is not known: %2")
                        .arg(m_master.toString(), away.error().message));
    m_handedOver = away->master;
    if (away->sessions.isEmpty())
        return;
    m_remarks << QStringLiteral("Baton ended sessions that could go on writing to the read-only %2, %1 in all: %3")
                     .arg(QString::number(away->sessions.size()), m_master.toString(),
                          away->sessions.mid(0, 3).join(QStringLiteral(", ")));
    note(m_remarks.last());
}

QString PlannedSwitch::ownOfMaster()
{
    // The old master is asked first, because it replicates from the new one. With semi-sync it may have
    // a transaction before the new master has committed it, so only a difference that lasts counts.
    const ServerPtr master = asNow(m_jobs, m_master);
    // On MariaDB the state at the handover is needed, too, because the logs also tell of times before the successor was built.
    if (!master || (master->instance.version.isMariaDb() && !m_handedOver))
        return {};
    std::optional<Divergence> own;
    constexpr int kLooks = 10;
    for (int looks = 0; looks < kLooks; ++looks) {
        QList<ServerPtr> others{asNow(m_jobs, m_successor)};
        if (m_handedOver)
            others << m_handedOver;
        own = others.first() ? divergenceFrom(others, master->instance) : std::nullopt;
        if (!own || own->count == 0)
            return {};
        std::this_thread::sleep_for(50ms);
    }
    return QStringLiteral("%1 has %2 that %3 lacks: %4. Somebody wrote there who may ignore read_only. "
                          "Rebuild it when these writes are no longer needed: `baton rebuild %1`")
        .arg(m_master.toString(), transactionsText(own->count), m_successor.toString(), own->gtids);
}

Status PlannedSwitch::runHooks(const Step &step)
{
    const bool emergency = step.hooks == u"PreFailoverProcesses";
    m_hooked = m_hooked || emergency;
    // Unlock the tables first: a hook that writes there would wait for its own end.
    if (emergency)
        (void)m_jobs.with<Done>(m_master, kOneLook, [](ServerJob &job) { return freeWriters(job); });
    HookPatience patience;
    if (const std::optional<Duration> left = timeLeft())
        patience.limit = std::chrono::ceil<std::chrono::milliseconds>(*left);
    const bool isBeforeSwitchover = step.hooks == u"PreGracefulTakeoverProcesses";
    if (isBeforeSwitchover)
        patience.whyStop = [this] {
            return m_isMasterLost()
                ? QStringLiteral("the master %1 does not respond, or has restarted").arg(m_master.toString())
                : QString();
        };
    const Status ran = m_told.runHooksWithin(step, patience, step.onFailure == OnFailure::Abort ? nullptr : &m_remarks);
    if (ran.ok() || !isBeforeSwitchover) // their refusal keeps the switch from beginning
        m_hasToldHooks = true;
    if (ran.ok() || !emergency || masterWrites().ok())
        return ran;
    note(QStringLiteral("Continuing although a hook failed, because %1 does not respond since: %2")
             .arg(m_master.toString(), ran.error().message));
    return Done{};
}

} // namespace baton
