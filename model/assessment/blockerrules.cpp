// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The problems that stop a recovery, now or at the master's next failure, or that make it lose writes.
#include "model/assessment/problemrules.h"
#include "model/durability/lastcommit.h"
#include "model/durability/sharedplaces.h"
#include "model/gtid/transactions.h"
#include "model/readiness/clusterstatement.h"
#include "model/text/quotedtext.h"
#include "model/topology/skippedtransactions.h"

#include <algorithm>

namespace baton::rules {

using namespace Qt::StringLiterals;

namespace {

/// A recovery of one server.
struct Blocked {
    const Cluster &cluster;
    ServerPtr server;
    bool isNeededNow;
    std::optional<BlockingRecovery> blocking;
    bool isActionable = false; ///< the analysis has found a failure that a recovery is for
};

Phrase withCause(const Phrase &blocker, const Phrase &cause)
{
    return {blocker.code(), {cause, blocker.args().last()}};
}

void adviseOnRefusal(const Blocked &recovery, const Phrase &reason, ClusterProblem &problem)
{
    static const QStringList kOfLoss{u"unproven"_s,          u"would-lose"_s, u"above-loss-limit"_s, u"holders-down"_s,
                                     u"holders-restarted"_s, u"lost-gtids"_s, u"strands-replicas"_s};
    const bool mayAccept = kOfLoss.contains(reason.code());
    if (mayAccept || reason.code() == u"writable-replica")
        problem.what = withCause(problem.what, reason);
    if (reason.code() == u"writable-replica") {
        problem.action = {u"check-not-promoted"};
        problem.servers << InstanceKey::fromString(reason.args().value(0)).valueOr({});
        problem.commands = {{u"set-read-only"_s, problem.servers.last()}};
        return;
    }
    if (recovery.server->observation.valid()) {
        problem.action = recovery.isNeededNow ? Phrase{u"fix-first"} : Phrase{u"fix-in-time"};
        return;
    }
    const bool hasRemedy = reason.code() == u"unproven" && reason.args().size() > 2;
    problem.action = hasRemedy ? remedyAction(reason.args().at(2)) : startAction(*recovery.server);
    if (mayAccept) {
        problem.riskyCommand = AdvisedCommand{u"failover"_s, {}, titleOf(recovery.cluster), {{u"accept-loss"_s, {}}}};
        problem.price = {u"may-lose-rows", {recovery.server->key().toString()}};
    }
}

QList<AdvisedCommand> commandsToLift(const Blocked &recovery, Gate gate, bool isDeadMaster)
{
    const ServerPtr &server = recovery.server;
    const QString cluster = titleOf(recovery.cluster);
    QList<AdvisedCommand> commands;
    switch (gate) {
    case Gate::Downtimed:
        for (const ServerPtr &one :
             server->marks.downtime ? QList{server} : recovery.cluster.replicasOf(server->key())) {
            if (one->marks.downtime)
                commands.append({u"end-downtime"_s, one->key()});
        }
        return commands;
    case Gate::InMaintenance: return {{u"end-maintenance"_s, server->key()}};
    case Gate::GloballyDisabled: return {{u"enable-global-recoveries"_s}};
    case Gate::Paused: return {{u"resume"_s, {}, cluster}};
    case Gate::Braked: return {{u"release-failover-brake"_s, {}, cluster}};
    case Gate::FilteredOut:
        return isDeadMaster && recovery.isActionable ? QList{AdvisedCommand{u"failover"_s, {}, cluster}} : commands;
    case Gate::AntiFlapping: return recovery.blocking ? QList{acknowledgeCommand(recovery.cluster)} : commands;
    default: return commands;
    }
}

QStringView blockerCode(const Blocked &recovery, Gate gate)
{
    if (gate == Gate::BackendUnavailable)
        return u"backend-unavailable";
    if (gate == Gate::Confirming || gate == Gate::RecoveryInProgress)
        return u"recovery-pending";
    return recovery.isNeededNow ? QStringView(u"recovery-blocked") : u"failover-blocked";
}

ClusterProblem blockerProblem(const Blocked &recovery, const GateState &gate)
{
    const bool isDeadMaster = recovery.server == recovery.cluster.master() && !recovery.server->observation.valid();
    ClusterProblem problem{recovery.isNeededNow ? ClusterState::Failed : ClusterState::NotReady,
                           {blockerCode(recovery, gate.gate), {gate.why, toString(gate.gate)}},
                           {recovery.server->key()}};
    problem.commands = commandsToLift(recovery, gate.gate, isDeadMaster);
    switch (gate.gate) {
    case Gate::Braked: problem.action = {u"check-network"}; break;
    case Gate::ShadowMode: problem.action = {u"leave-shadow-mode"}; break;
    case Gate::NoCandidate: adviseOnRefusal(recovery, gate.reason, problem); break;
    case Gate::AntiFlapping:
        problem.action = recovery.blocking ? Phrase{u"check-failovers"} : Phrase{u"fix-and-wait"};
        if (recovery.blocking)
            problem.what = withCause(problem.what, {u"recent-failovers", {toHumanText(recovery.blocking->left)}});
        break;
    case Gate::Confirming:
    case Gate::RecoveryInProgress: problem.action = {u"wait"}; break;
    default:
        if (problem.commands.isEmpty())
            problem.action =
                gate.remedy.isEmpty() && isDeadMaster ? startAction(*recovery.server) : remedyAction(gate.remedy);
    }
    if (gate.gate == Gate::EvidenceLacking && !recovery.isNeededNow && problem.action.code().isEmpty())
        problem.action = {u"restore-replica"};
    return problem;
}

/// To lift a blocker of a dead master is to start its failover. If that can lose rows, it is the second choice.
ClusterProblem withPriceOfFailover(ClusterProblem problem, const Server &master, const Result<Plan> &failover)
{
    if (problem.commands.isEmpty())
        return problem;
    AdvisedCommand command = problem.commands.first();
    const bool isOrder = command.name == u"failover";
    if (!(failover ? mayLoseRows(*failover) : isOrder))
        return problem;
    problem.price = {u"failover-may-lose"};
    if (isOrder) {
        command.options.insert(u"accept-loss"_s, {});
        problem.price = {u"may-lose-rows", {master.key().toString()}};
    }
    if (failover && failover->knownLoss > 0)
        problem.price = {u"failover-loses", {transactionsText(failover->knownLoss)}};
    problem.commands.clear();
    problem.riskyCommand = command;
    if (problem.action.code().isEmpty())
        problem.action = startAction(master);
    return problem;
}

/// For a master, and for another server that needs a recovery. Returns the kinds of the master's blockers.
QList<Gate> addClosedGates(const Explanation &told, const OpenItems &history, Found &found)
{
    const bool isMaster = told.server == told.cluster->master();
    const bool needsRecovery = std::ranges::any_of(told.findings, [&](const FindingView &view) {
        const Finding &finding = view.finding;
        return finding.actionable && finding.key() == told.server->key()
            && (isMaster || !finding.skippableDueToDowntime);
    });
    if (!needsRecovery && (!isMaster || told.server->instance.belongsToGroup()))
        return {};
    const Blocked recovery{*told.cluster, told.server, needsRecovery || !told.server->observation.valid(),
                           history.blocking, needsRecovery};
    QList<GateState> closed = gatesWithRecord(told, history);
    closed.removeIf([](const GateState &gate) { return gate.open || gate.gate == Gate::NotActionable; });
    found.namesBackend = std::ranges::count(closed, Gate::BackendUnavailable, &GateState::gate) > 0;
    QList<Gate> kinds;
    for (const GateState &gate : std::as_const(closed)) {
        kinds << gate.gate;
        const bool isMoot = told.isLedByOtherNode || (found.namesBackend && !told.lacksQuorum);
        if (gate.gate == Gate::NotLeader && isMoot)
            continue;
        const ClusterProblem problem = blockerProblem(recovery, gate);
        found.independent << (told.failover ? withPriceOfFailover(problem, *told.server, *told.failover) : problem);
    }
    return isMaster ? kinds : QList<Gate>();
}

void addProtection(const Explanation &told, const InstanceKey &master, Found &found)
{
    const Protection &protection = told.readiness->protection;
    const bool isSplit = protection.reason == u"split-brain";
    const auto isWritable = [](const Explanation::Stray &old) { return !old.server->instance.readOnly; };
    const auto namesSplit = [](const ClusterProblem &one) { return one.what.code() == u"split-brain"; };
    const bool hasOwnProblem = isSplit
        ? std::ranges::any_of(told.oldMasters, isWritable) || std::ranges::any_of(found.independent, namesSplit)
        : protection.reason == u"skipped" && told.ofCluster;
    if (protection.state == ProtectionState::Protected || !(protection.isWanted() || isSplit))
        return;
    ClusterProblem problem{isSplit ? ClusterState::Failed : ClusterState::Warning,
                           {u"not-protected", {stateText(protection), protection.why, protection.reason}},
                           {master},
                           remedyAction(protection.remedy)};
    if (protection.blocksFailover) {
        problem.severity = std::min(problem.severity, ClusterState::NotReady);
        problem.consequences.append({u"failover-unproven"});
    }
    static const QStringList ofSettings{u"not-begun"_s, u"unsupported"_s, u"starts-writable"_s, u"not-durable"_s,
                                        u"truncates-binlog"_s};
    if (ofSettings.contains(protection.reason) && !protection.remedy.isEmpty())
        problem.action = {u"prepare", {toSentence(problem.action), shellWord(titleOf(*told.cluster))}};
    const bool needsReplica = protection.reason == u"alone" || protection.reason == u"no-replica"
        || protection.reason == u"replica-unreachable";
    if (needsReplica)
        problem.action = orUndrain(*told.cluster, problem.action);
    (hasOwnProblem ? found.effects : needsReplica ? found.withoutReplicas : found.independent) << problem;
}

void addSharedPlaces(const Cluster &cluster, const Server &master, Found &found)
{
    constexpr std::array<QStringView, 3> kCodes{u"shares-host", u"shares-environment", u"shares-data-center"};
    for (const SharedPlace &place : sharedPlacesOf(cluster, master, durabilityOf(master))) {
        if (place.isRuledOut)
            found.independent.append({ClusterState::Warning,
                                      {kCodes.at(size_t(place.kind)), {place.name, serverNames(place.replicas)}},
                                      {master.key()},
                                      {u"acknowledge-elsewhere"}});
    }
}

/// Null for a blocker or a warning that does not lie in the servers.
const ServerProblem *originOf(const Readiness &readiness, const Phrase &why)
{
    const auto found = std::ranges::find_if(readiness.problems, [&why](const ServerProblem &one) {
        return one.verdict.why.code() == why.code() && one.verdict.why.args() == why.args();
    });
    return why.code().isEmpty() || found == readiness.problems.cend() ? nullptr : &*found;
}

void addForecast(const Blocked &failover, const Explanation &told, const QList<Gate> &reported, Found &found)
{
    const Readiness &readiness = *told.readiness;
    for (const GateVerdict &blocker : readiness.blockers) {
        const ServerProblem *origin = originOf(readiness, blocker.why);
        const bool lacksCandidate = origin && origin->rule == u"no-candidate";
        if (reported.contains(blocker.gate) || (lacksCandidate && readiness.protection.blocksFailover))
            continue;
        ClusterProblem problem = blockerProblem(failover, closedGate(blocker));
        problem.isTolerated = !readiness.protection.isWanted();
        const InstanceKey writer = InstanceKey::fromString(blocker.reason.args().value(0)).valueOr({});
        const auto isWriter = [&writer](const Explanation::Stray &old) { return old.server->key() == writer; };
        if (blocker.reason.code() == u"other-master" && std::ranges::any_of(told.oldMasters, isWriter))
            found.effects << problem; // that old master's own problem has the advice
        else
            (lacksCandidate ? found.withoutReplicas : found.independent) << problem;
    }
}

void addRisks(const Explanation &told, Found &found)
{
    const Readiness &readiness = *told.readiness;
    Phrases elsewhere{kMasterIsDown, kFailoverRuns}, risks = readiness.warnings;
    for (const ServerPtr &server : told.ofCluster ? told.cluster->servers : QList<ServerPtr>()) {
        if (hasSkipped(*server))
            elsewhere << skippedText(*server);
    }
    if (readiness.mayLose && readiness.protection.state == ProtectionState::Protected)
        risks << readiness.whyMayLose;
    for (const Phrase &risk : std::as_const(risks)) {
        const ServerProblem *origin = originOf(readiness, risk);
        if (!elsewhere.contains(risk))
            found.independent.append({ClusterState::Warning,
                                      {u"failover-risk", {risk, origin ? origin->rule.toString() : QString()}},
                                      {origin ? origin->server : readiness.master},
                                      origin ? Phrase{u"ask-doctor"} : Phrase()});
    }
}

} // namespace

void addBlockers(const Explanation &told, const OpenItems &history, Found &found)
{
    const ServerPtr master = told.cluster->master();
    const QList<Gate> reported = addClosedGates(told, history, found);
    if (!told.readiness || !master || !master->observation.valid())
        return; // once the master has failed, the forecast is of no use
    addProtection(told, master->key(), found);
    addSharedPlaces(*told.cluster, *master, found);
    addForecast({*told.cluster, master, false, history.blocking}, told, reported, found);
    addRisks(told, found);
}

} // namespace baton::rules
