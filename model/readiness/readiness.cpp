// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness/readiness.h"

#include "model/analysis/analyzer.h"
#include "model/analysis/isolation.h"
#include "model/durability/eligibility.h"
#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "model/membership/clusterrecord.h"
#include "model/planning/completehistory.h"
#include "model/planning/singlemaster.h"
#include "model/readiness/clusterstatement.h"
#include "model/topology/roundtrips.h"
#include "model/topology/skippedtransactions.h"

#include <algorithm>

namespace baton {

namespace {

// How long it takes to notice a death and a hang: as `./dev bench failover` measures it, with a margin.
constexpr Duration kNoticed = 200ms;
constexpr Duration kHangNoticed = 5s;

/// Between sites the round trips count, and with semi-sync also those of a replica's handshake. Rounded, so that it does not change with
/// each probe.
Duration timeOfFailover(const Cluster &cluster, const Server &master)
{
    constexpr int kRoundTrips = 17, kWithHandshake = 37;
    const QList<ServerPtr> replicas = cluster.replicasOf(master.key());
    const bool hasHandshake = master.instance.semiSync.masterEnabled && replicas.size() > 1;
    const Duration time = (hasHandshake ? kWithHandshake : kRoundTrips) * longestRoundTrip(replicas);
    return std::max(kNoticed, time / kNoticed * kNoticed);
}

constexpr QStringView kWorstIsUnknown =
    u"the worst case is unknown, because the candidate %1 lags and must apply its relay log";

/// The finding of the master's death, with full proof that has stood long enough.
Finding deathOf(const Cluster &cluster, const Server &master, const Policy &policy, Mono now)
{
    Finding finding;
    finding.facts = countFacts(cluster, master, policy);
    finding.facts.lastCheckValid = finding.facts.isSilent = false;
    finding.code = master.isCoMaster ? AnalysisCode::DeadCoMaster : AnalysisCode::DeadMaster;
    finding.actionable = true;
    finding.skippableDueToDowntime = finding.facts.isDowntimed;
    finding.skippableDueToMaintenance = finding.facts.inMaintenance;
    finding.evidence.verdict = EvidenceVerdict::MasterDead;
    finding.evidence.standingSince = now - std::max(policy.failureConfirmation, kFenceWait);
    return finding;
}

/// How long the steps may take until a server takes writes again.
Duration longestUntilPromotion(const Plan &plan, const Policy &policy)
{
    Duration whole = Duration::zero();
    for (const Stage &stage : plan.stages) {
        Duration longest = Duration::zero();
        for (const Step &step : stage.steps) {
            if (step.kind != StepKind::RunHooks || policy.hasHooksBeforeFailover)
                longest = std::max(longest, step.budget);
        }
        whole += longest;
        if (stage.pointOfNoReturn)
            break;
    }
    return whole;
}

bool isDelayedAndAcknowledges(const ServerPtr &replica)
{
    return replica->instance.replication.sqlDelay > 0 && replica->instance.semiSync.replicaStatus;
}

GateVerdict nobodyCan(const Phrase &why, const Phrase &remedy = {})
{
    return {Gate::NoCandidate, why, remedy};
}

/// The newest attempt to replace a master that is dead, if it failed and no other one runs. Attempts that ended before the master was
/// last seen (records have whole seconds) concern an earlier failure.
std::optional<GateVerdict> lastFailure(const Server &master, const QList<Recovery> &attempts)
{
    const Wall seen = master.observation.lastSeenWall;
    const auto newest = std::find_if(attempts.cbegin(), attempts.cend(), [&](const Recovery &one) {
        return one.oldMaster == master.key() && (one.end == Wall{} || one.end + 1s >= seen);
    });
    if (master.observation.valid() || newest == attempts.cend() || newest->end == Wall{} || newest->successful)
        return std::nullopt;
    const QString why = newest->errors.isEmpty() ? QStringLiteral("no reason is recorded") : newest->errors.join(u"; ");
    return nobodyCan(Phrase(u"the last attempt failed at %1 UTC: %2").arg(toSqlText(newest->end), why),
                     Phrase(u"fix that; `baton recover %1` tries again at once").arg(master.key().toString()));
}

void noteOutage(Readiness &readiness, const Cluster &cluster, const Server &master, const QList<Recovery> &attempts)
{
    if (master.observation.valid())
        return;
    // The topology shows a new master a moment after its failover has ended.
    const auto isReplacing = [&](const Recovery &one) {
        const bool isNew = one.successful && one.end + 1s >= master.observation.lastSeenWall;
        return one.oldMaster == master.key() && (one.end == Wall{} || (isNew && cluster.find(one.successor)));
    };
    readiness.isFailingOver = std::ranges::any_of(attempts, isReplacing);
    readiness.isMasterDown = !readiness.isFailingOver;
    readiness.warnings << (readiness.isFailingOver ? kFailoverRuns : kMasterIsDown).toString();
}

/// Replicas are probed less often than their master, and a failover would ask them again. Until then, one that is connected counts as
/// having what the record requires. And one that was down may be the client that the master has gained; if it is not, DurabilityKeeper
/// ends the protection.
Cluster withoutProbeDelays(Cluster cluster)
{
    const ServerPtr master = cluster.master();
    const DurabilityRecord *record = master && master->observation.valid() ? durabilityOf(*master) : nullptr;
    if (!record || record->phase != DurabilityPhase::Protected)
        return cluster;
    const QList<ServerPtr> replicas = cluster.replicasOf(master->key());
    Server changed = *master;
    const auto mayBeBack = [record](const ServerPtr &one) {
        return !one->observation.valid() && !record->replicas.contains(one->key());
    };
    if (int &clients = changed.instance.semiSync.clients;
        clients - record->replicas.size() <= std::ranges::count_if(replicas, mayBeBack))
        clients = std::min(clients, int(record->replicas.size()));
    if (std::ranges::any_of(replicas,
                            [](const ServerPtr &one) { return isAcknowledging(*one) && !one->instance.isStalled(); })) {
        ServerRecord stored = *master->marks.record;
        stored.durability = *record;
        stored.durability->required.clear();
        changed.marks.record = SharedRecord(stored);
    }
    cluster.servers[cluster.servers.indexOf(master)] = std::make_shared<const Server>(std::move(changed));
    return cluster;
}

/// What a failover could lose, and whether the master takes writes now.
Readiness stateOfMaster(const Cluster &cluster, const Server &master, const Policy &policy)
{
    Readiness readiness;
    readiness.clusterName = cluster.name;
    readiness.clusterAlias = cluster.alias;
    readiness.master = master.key();
    readiness.protection = protectionOf(cluster, master, policy);
    const LossReason loss = lastCommitOf(cluster, master).risk;
    readiness.whyMayLose = loss.text;
    readiness.lossRule = loss.rule;
    readiness.mayLose = !readiness.whyMayLose.isEmpty();
    readiness.silentWait = readiness.mayLose ? policy.silentMasterWait : policy.silentLosslessMasterWait;
    // It has to apply its whole relay log within the failover's time limit.
    if (!readiness.mayLose && std::ranges::any_of(cluster.replicasOf(master.key()), isDelayedAndAcknowledges)) {
        readiness.mayLose = true;
        readiness.whyMayLose = QStringLiteral("a delayed replica acknowledges");
    }
    for (const ServerPtr &replica : cluster.replicasOf(master.key())) {
        if (hasSkipped(*replica))
            readiness.warnings << skippedText(*replica);
    }
    readiness.nobodyWrites = countFacts(cluster, master, policy).nobodyWrites && checkIsMaster(cluster, master).ok();
    readiness.lacksTransactions = readiness.nobodyWrites && !checkHasSentTransactions(cluster, master).ok();
    return readiness;
}

QString noWriterText(const Readiness &readiness)
{
    if (!readiness.nobodyWrites)
        return {};
    if (readiness.protection.reason == u"restored") // its remedy has a condition
        return QStringLiteral(" %1 is read-only.").arg(readiness.master.toString());
    return (readiness.lacksTransactions
                ? QStringLiteral(
                    " No server is writable now: %1 is read-only, and has lost transactions that a replica "
                    "has; baton doctor -i %1 says how to keep them.")
                : QStringLiteral(" No server is writable now: %1 is read-only; `baton set-writeable %1` ends that."))
        .arg(readiness.master.toString());
}

QString lossText(const Readiness &readiness)
{
    const QString state = stateText(readiness.protection);
    if (readiness.mayLose)
        return QStringLiteral("%1: the last writes may be lost (%2)").arg(state, readiness.whyMayLose);
    return readiness.protection.policy == DurabilityPolicy::Unmanaged
        ? state + QStringLiteral(": semi-sync covers only a single failure")
        : state;
}

} // namespace

bool isHandingOver(const Cluster &cluster, Wall now)
{
    constexpr Duration kLongest = 3s;
    const ClusterRecord *record = cluster.record.get();
    if (!record || record->plan.isEmpty() || now - record->changed > kLongest)
        return false;
    const auto responds = [&cluster](const InstanceKey &key) {
        const ServerPtr server = findMember(cluster, key);
        return server && server->observation.valid();
    };
    for (const auto &[key, member] : record->members.asKeyValueRange()) {
        if (member.standing == MemberStanding::OldMaster && member.wasReplicating)
            return responds(key) && responds(record->master);
    }
    return false;
}

std::optional<Readiness> readinessOf(const Cluster &known, const GateContext &context, const Policy &policy, Mono now,
                                     const Rehearsal &rehearsal, const QList<Recovery> &attempts)
{
    const Cluster cluster = withoutProbeDelays(asRecorded(known));
    const ServerPtr master = cluster.master();
    if (!master || master->instance.group.isMember() || isLostInRecovery(master->marks))
        return std::nullopt;
    Readiness readiness = stateOfMaster(cluster, *master, policy);
    noteOutage(readiness, cluster, *master, attempts);
    if (const DurabilityRecord *record = durabilityOf(*master); record && record->successor.isValid()) {
        readiness.nobodyWrites = false; // the advice for that would interfere
        readiness.blockers << nobodyCan(Phrase(u"%1 is taking over, or has done so").arg(record->successor.toString()));
        return readiness;
    }
    const Finding death = deathOf(cluster, *master, policy, now);
    readiness.blockers = obstaclesTo(death, context, policy, now);
    if (!death.facts.everSeen)
        readiness.blockers << GateVerdict{
            Gate::EvidenceLacking, {u"never-answered", {master->key().toString()}}, {u"check-name"}};
    for (const Phrase &why : rehearsal.hooks)
        readiness.blockers << nobodyCan(why);
    if (const auto failure = lastFailure(*master, attempts))
        readiness.blockers << *failure;
    const auto [plan, problems] = forecastFailover(cluster, master, policy, rehearsal);
    readiness.problems = problems;
    for (const ServerProblem &problem : problems) {
        if (problem.isBlocker())
            readiness.blockers << problem.verdict;
        else
            readiness.warnings << problem.verdict.why;
    }
    if (!plan.ok())
        return readiness;
    readiness.successor = plan->successor;
    const ServerPtr successor = cluster.find(plan->successor);
    const auto behind = std::chrono::seconds(successor ? successor->instance.lagSeconds.value_or(0) : 0);
    const Duration longestWait =
        std::max(policy.failureConfirmation, policy.fenceOnIsolation ? kFenceWait : Duration::zero());
    const bool isNodeAway = policy.fenceOnIsolation && context.nodesHeard < now - 2 * kUnheardFor;
    if (isNodeAway)
        readiness.warnings << QStringLiteral(
            "a raft node does not respond, so the failover waits for it (FenceMasterOnIsolation)");
    const Duration failover = timeOfFailover(cluster, *master);
    readiness.expected = failover + (isNodeAway ? longestWait : policy.failureConfirmation) + behind;
    readiness.worst = kHangNoticed + std::max(longestWait, readiness.silentWait) + longestUntilPromotion(*plan, policy);
    readiness.isWorstUnknown = behind > 1s; // one second is rounding
    if (readiness.isWorstUnknown)
        readiness.warnings << Phrase(kWorstIsUnknown).arg(plan->successor.toString());
    return readiness;
}

void adoptProtection(Readiness &readiness, const Protection &leaders)
{
    readiness.protection = leaders;
    if (!leaders.blocksFailover || readiness.mayLose)
        return;
    readiness.mayLose = true;
    readiness.whyMayLose = leaders.why;
    readiness.successor = {};
    readiness.expected = readiness.worst = Duration::zero();
    readiness.blockers << refusedByPlanner(
        cannotPlan(u"unproven", QStringLiteral("%2"), {toString(leaders.policy), leaders.why}));
}

bool hasAutomaticFailover(const Cluster &cluster, const Policy &policy)
{
    const ServerPtr master = cluster.master();
    if (!master || master->instance.belongsToGroup())
        return false;
    const Facts facts = countFacts(cluster, *master, policy);
    return clusterMatches(policy.recoverMasterFilters, facts.clusterName, facts.clusterAlias, facts.formerClusterNames);
}

QStringList accountsNeededAt(const Cluster &cluster, const Server &replica)
{
    QStringList accounts;
    for (const ServerPtr &sibling : cluster.replicasOf(replica.instance.replication.master)) {
        if (const QString user = sibling->instance.replication.user; sibling->key() != replica.key() && !user.isEmpty())
            accounts << user;
    }
    accounts.removeDuplicates();
    return accounts;
}

QString toText(const Readiness &readiness)
{
    const QString cluster = readiness.clusterAlias.isEmpty() ? readiness.clusterName : readiness.clusterAlias;
    const QString master = readiness.master.toString();
    const QString now = noWriterText(readiness);
    if (!readiness.ready()) {
        Phrases reasons;
        for (const GateVerdict &blocker : readiness.blockers)
            reasons << (blocker.remedy.isEmpty() ? blocker.why : Phrase(u"%1 (%2)").arg(blocker.why, blocker.remedy));
        return QStringLiteral("%1: no replica would take over from %2: %3.")
                   .arg(cluster, master, reasons.join(QStringLiteral("; ")))
            + now;
    }
    QStringList beside = readiness.warnings;
    if (readiness.silentWait > Duration::zero())
        beside.prepend(QStringLiteral("an unresponsive master gets %1").arg(toHumanText(readiness.silentWait)));
    beside.prepend(lossText(readiness));
    beside.prepend(
        QStringLiteral("%1: %2 would take over from %3 in about %4%5")
            .arg(cluster, readiness.successor.toString(), master, toHumanText(readiness.expected),
                 readiness.isWorstUnknown ? QString() : QStringLiteral(", at worst ") + toHumanText(readiness.worst)));
    return beside.join(QStringLiteral("; ")) + u'.' + now;
}

bool saysTheSame(const Readiness &a, const Readiness &b)
{
    const auto isSame = [](const GateVerdict &one, const GateVerdict &other) {
        const bool countsDown =
            !one.why.namedClauses().isEmpty() && (one.gate == Gate::AntiFlapping || one.gate == Gate::Confirming);
        return one.gate == other.gate && (countsDown ? one.why.code() == other.why.code() : one.why == other.why);
    };
    return a.master == b.master && a.successor == b.successor && a.mayLose == b.mayLose && a.whyMayLose == b.whyMayLose
        && a.silentWait == b.silentWait && a.nobodyWrites == b.nobodyWrites && a.clusterAlias == b.clusterAlias
        && a.warnings == b.warnings && a.checks == b.checks && a.protection == b.protection
        && a.lacksTransactions == b.lacksTransactions
        && std::equal(a.blockers.cbegin(), a.blockers.cend(), b.blockers.cbegin(), b.blockers.cend(), isSame);
}

} // namespace baton
