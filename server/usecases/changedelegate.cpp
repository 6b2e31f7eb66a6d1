// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/changedelegate.h"

#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/topology/skippedtransactions.h"
#include "server/recovery/recoveryrecord.h"
#include "server/steps/rebuild/savingtransactions.h"

namespace baton {

using namespace Qt::StringLiterals;

Policy withRebuildMethod(Policy policy, const HookRunner &hooks, const ServerPtr &server)
{
    if (server && hooks.hasHooks(kRebuildHooks.toString()) && !hooks.rebuilds(server->instance.version))
        policy.hasHooksToRebuild = false;
    return policy;
}

static bool savesTransactions(const Plan &plan, const Policy &policy)
{
    return plan.order.command == kRebuildCommand && !plan.moves.isEmpty()
        && !policy.savedTransactionsDirectory.isEmpty();
}

void addSavingForecast(const ChangeParts &parts, ServerJobs &jobs, Plan &plan, const Policy &policy)
{
    if (!savesTransactions(plan, policy))
        return;
    const Move &move = plan.moves.last();
    const Result<bool> hasAny = checkSaving(jobs, move.server, move.to, policy);
    plan.deletesUnsaved = !hasAny.ok();
    if (!hasAny.ok())
        plan.warn(u"cannot-save", u"the transactions that only %1 has CANNOT be saved: %2"_s,
                  {move.server.toString(), hasAny.error().message});
    else if (*hasAny)
        plan.warn(u"saves-first", u"the transactions that only %1 has will first be saved in %2 on %3"_s,
                  {move.server.toString(), policy.savedTransactionsDirectory, parts.nodeHost});
}

Status tryRebuildHooks(const HookRunner &hooks, const Plan &plan, const QString &nodeHost,
                       const std::atomic<bool> &stopping)
{
    for (const Stage &stage : plan.stages) {
        const auto copy = std::ranges::find(stage.steps, kRebuildHooks, &Step::hooks);
        if (copy == stage.steps.end())
            continue;
        QString output;
        const HookPatience patience{{}, [&stopping] { return stopping ? u"Baton is being stopped"_s : QString(); }};
        if (const Status tried = hooks.tryRebuild({copy->target, copy->other}, patience, output); !tried.ok()) {
            const bool showsOutput = plan.order.orderer == Orderer::Person && !output.isEmpty();
            return Error{
                ErrorCode::Conflict,
                u"%1 is unchanged, because the trial of %2 has failed on %3: %4. To repeat the trial, run there: "
                "sudo baton hooks --try %2%5"_s.arg(copy->target.toString(), kRebuildHooks, nodeHost,
                                                    tried.error().message,
                                                    showsOutput ? u"\nThe hook's output:\n"_s + output : QString())};
        }
    }
    return Done{};
}

/// False if the check has found what the preview reports, too, and what the next attempt would meet again: no GTIDs, purged binlogs, or
/// no program that can read them.
static bool isSavable(const Result<bool> &checked)
{
    return checked.ok() || (checked.error().code != ErrorCode::Refused && checked.error().code != ErrorCode::NotFound);
}

static Error refusalToRebuild(const InstanceKey &server, const Error &why, bool isAutomatic)
{
    const QString remedy = isAutomatic ? u"RequireSavedTransactions is on; to rebuild it all the same"_s
                                       : u"Fix that, or delete them unsaved"_s;
    return {ErrorCode::Conflict,
            u"the transactions that only %1 has cannot be saved: %2. %3: baton rebuild %1 --force"_s.arg(
                server.toString(), why.message, remedy)};
}

Status ChangeDelegate::stillStands()
{
    if (m_plan.order.command != kRebuildCommand)
        return Done{};
    BATON_CHECK(saveOwnTransactions());
    return tagAsUnfinished();
}

Status ChangeDelegate::saveOwnTransactions()
{
    if (!savesTransactions(m_plan, m_policy))
        return Done{};
    const Move &move = m_plan.moves.last();
    const QString server = move.server.toString();
    const bool isRequired = m_policy.requireSavedTransactions && m_plan.order.orderer != Orderer::Person;
    const Result<bool> checked = checkSaving(m_jobs, move.server, move.to, m_policy);
    // If all are required, a part of them is not saved: each attempt would leave a file.
    const Result<SavedTransactions> saved = checked.ok() || !isRequired
        ? saveTransactions(m_jobs, move.server, move.to, m_policy, [this] { return isEnding(); })
        : Result<SavedTransactions>(checked.error());
    if (isEnding())
        return Error{ErrorCode::Conflict, u"Baton is being stopped"_s};
    if (saved.ok() && saved->file.isEmpty())
        return Done{};
    const bool isExpected = m_plan.order.orderer == Orderer::Person && !m_plan.order.force && isSavable(checked);
    if (!saved.ok() && (isRequired || isExpected))
        return refusalToRebuild(move.server, saved.error(), isRequired);
    if (!saved.ok())
        m_savingResult = u"The transactions that only %1 had were NOT saved: %2."_s.arg(server, saved.error().message);
    else if (saved->purged.isEmpty())
        m_savingResult = u"The transactions that only %1 had, %2 in all, are saved in %3 on %4."_s.arg(
            server, QString::number(saved->count), saved->file, m_parts.nodeHost);
    else
        m_savingResult =
            u"Of the transactions that only %1 had, %2 are saved in %3 on %4. These were NOT saved, because "
            "their binlogs were purged: %5."_s.arg(server, QString::number(saved->count), saved->file, m_parts.nodeHost,
                                                   saved->purged);
    note(m_savingResult);
    if (saved.ok())
        noteInFailover(saved->file);
    if (m_parts.tell)
        m_parts.tell({u"transactions.saved"_s,
                      m_parts.clock.wall(),
                      {{u"cluster"_s, m_plan.clusterAlias.isEmpty() ? m_plan.clusterName : m_plan.clusterAlias},
                       {u"server"_s, server},
                       {u"file"_s, saved.ok() ? QJsonValue(saved->file) : QJsonValue()},
                       {u"summary"_s, m_savingResult}}});
    return Done{};
}

/// The failover that has replaced the server has lost these transactions, so its record says where they are.
void ChangeDelegate::noteInFailover(const QString &file)
{
    if (const QString uid = m_parts.plans.promotionOver(m_plan.order.server).valueOr({}).recoveryUid; !uid.isEmpty())
        noteInRecovery(uid, u"%1%2 on %3"_s.arg(kSavedTransactionsNote, file, m_parts.nodeHost), m_parts.nodeHost,
                       m_parts.decisions, m_parts.clock.wall());
}

/// A copy can fail half way, or outlive this process, so the tag is stored first.
Status ChangeDelegate::tagAsUnfinished()
{
    if (const ServerPtr server = m_parts.fleet()->find(m_plan.order.server); server && hasSkipped(*server))
        m_formerTag = server->marks.tags.value(kSkippedTag.toString());
    const Outcome tagged = storeTag(kUnfinishedRebuild.toString());
    m_hasTagged = tagged.applied();
    if (!m_hasTagged)
        return Error{ErrorCode::Refused, u"not begun, because the backend cannot record it: "_s + tagged.message};
    return Done{};
}

Outcome ChangeDelegate::storeTag(const std::optional<QString> &value)
{
    const QString tag = kSkippedTag.toString();
    const InstanceKey &server = m_plan.order.server;
    const Wall now = m_parts.clock.wall();
    return m_parts.decisions.submit(value ? decision::putTag(m_parts.nodeHost, now, server, tag, *value)
                                          : decision::deleteTag(m_parts.nodeHost, now, server, tag, std::nullopt));
}

void ChangeDelegate::restoreTag(const Execution &execution)
{
    if (!m_hasTagged || execution.pastNoReturn || execution.handedOver)
        return;
    if (const Outcome restored = storeTag(m_formerTag); !restored.applied())
        note(u"%1 has its data as before, but keeps the tag %2: %3"_s.arg(m_plan.order.server.toString(), kSkippedTag,
                                                                          restored.message));
}

/// A failover must know that the server has left its cluster for the copy, and that it is back: a clone starts as a replica.
void ChangeDelegate::reached(const Execution &execution)
{
    if (m_plan.order.command == kRebuildCommand && execution.pastNoReturn)
        m_parts.lookAgain({m_plan.order.server});
}

Status ChangeDelegate::runHooks(const Step &step)
{
    const auto tell = [this](const QString &message) { note(message); };
    const Move &last = m_plan.moves.last();
    if (step.hooks == kRebuildHooks)
        return rebuild(step, last.to, tell);
    m_parts.hooks.runAfterTakeMaster(last.to, last.server, tell);
    return Done{};
}

/// Baton turns super_read_only on at a replaced master; hooks may load data by SQL. A server that is down needs nothing.
void ChangeDelegate::letHooksWrite(const InstanceKey &server)
{
    constexpr Duration kBudget = 3s;
    if (!m_policy.useSuperReadOnly)
        (void)m_jobs.with<Done>(server, kBudget, [](ServerJob &job) -> Result<Done> {
            BATON_CHECK(job.look());
            return job.instance.superReadOnly ? job.link.execute(u"SET GLOBAL super_read_only = 0"_s) : Status(Done{});
        });
}

static bool isReplacedBetween(const ServerPtr &before, const ServerPtr &now)
{
    return before && now
        && (isLostInRecovery(now->marks) || (now->instance.isReplica() && !before->instance.isReplica()));
}

Status ChangeDelegate::rebuild(const Step &step, const InstanceKey &successor, const HookRunner::Note &tell)
{
    const FleetPtr fleet = m_parts.fleet();
    m_parts.claims.noteRebuildHooks(m_uid, false);
    Status done = runRebuildHooks(step, successor, tell);
    // The plan removes the tag, too, but only once it has verified the copy.
    if (done.ok() && !m_formerTag)
        (void)storeTag(std::nullopt);
    if (done.ok() && isReplacedBetween(fleet->find(successor), m_parts.fleet()->find(successor)))
        done = Error{
            ErrorCode::Conflict,
            u"the hooks have succeeded, but %1 was replaced meanwhile. Unless RejoinOldMaster does it: `baton rejoin %2`"_s
                .arg(successor.toString(), step.target.toString())};
    m_parts.claims.noteRebuildHooks(m_uid, done.ok() ? std::optional(true) : std::nullopt);
    return done;
}

Status ChangeDelegate::runRebuildHooks(const Step &step, const InstanceKey &successor, const HookRunner::Note &tell)
{
    letHooksWrite(step.target);
    HookFacts facts;
    facts.finding.facts.key = step.target;
    facts.finding.facts.isMaster = true;
    takeClusterFacts(facts.finding.facts, m_plan, m_policy);
    facts.recovery.successor = successor;
    if (const ServerPtr master = m_parts.fleet()->find(successor))
        facts.recovery.successorAlias = master->instance.alias;
    facts.command = m_plan.order.command;
    facts.nodeHost = m_parts.nodeHost;
    facts.donor = step.other;
    facts.ownTransactions = step.text;
    const HookPatience patience{std::chrono::duration_cast<std::chrono::seconds>(step.budget),
                                [this] { return isEnding() ? u"Baton is being stopped"_s : QString(); }};
    QString output;
    const Status done = m_parts.hooks.run(step.hooks, facts, true, tell, patience, &output);
    if (done.ok())
        return Done{};
    m_failedHookOutput = output;
    // A hook that failed may have changed the server before.
    return Error{ErrorCode::Conflict, done.error().message, done.error().native};
}

Status ChangeDelegate::withHookOutput(const Status &result) const
{
    if (result.ok() || m_failedHookOutput.isEmpty() || m_plan.order.orderer != Orderer::Person)
        return result;
    Error error = result.error();
    error.message = error.message + u"\nThe hook's output:\n"_s + m_failedHookOutput;
    return error;
}

} // namespace baton
