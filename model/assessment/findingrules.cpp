// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The problems that come from the analysis, and the failures of a master that it has no finding for.
#include "model/assessment/problemrules.h"
#include "model/planning/singlemaster.h"
#include "model/topology/drainedservers.h"

#include <algorithm>

namespace baton::rules {

using namespace Qt::StringLiterals;

namespace {

ClusterState severityOf(const Finding &finding)
{
    const Facts &facts = finding.facts;
    const bool writesFail = (facts.isMaster && (!facts.lastCheckValid || facts.isReadOnly))
        || finding.code == AnalysisCode::LockedSemiSyncMaster || finding.code == AnalysisCode::UnwritableMaster;
    const bool needsRecovery = finding.actionable && !finding.skippableDueToDowntime;
    return writesFail || needsRecovery || finding.code == AnalysisCode::TwoWriteableMasters ? ClusterState::Failed
                                                                                            : ClusterState::Warning;
}

Phrase structureWording(StructureCode code, const Facts &facts)
{
    const QString name = facts.key.toString();
    switch (code) {
    case StructureCode::StatementAndMixedLoggingReplicas:
    case StructureCode::StatementAndRowLoggingReplicas:
    case StructureCode::MixedAndRowLoggingReplicas: return {u"binlog-formats", {name}};
    case StructureCode::MultipleMajorVersionsLoggingReplicas: return {u"versions", {name}};
    case StructureCode::NoLoggingReplicas: return {u"no-logging-replica", {name}};
    case StructureCode::DifferentGtidModes: return {u"gtid-modes", {name}};
    case StructureCode::ErrantGtid: return {u"errant-replica", {name}};
    case StructureCode::NoFailoverSupport: return {u"no-gtid", {name}};
    case StructureCode::NoWriteableMaster: return {u"master-read-only", {name}};
    case StructureCode::NotEnoughValidSemiSyncReplicas: return {u"semi-sync-timed-out", {name}};
    case StructureCode::IncompleteReplica: return {u"incomplete-replica", {name, facts.incompleteReplicas.join(u", ")}};
    case StructureCode::SharedClusterAlias: return {u"alias-taken", {name, facts.aliasHolder}};
    }
    Q_UNREACHABLE();
}

void addStructure(const Explanation &told, const Finding &finding, Found &found)
{
    QString previous;
    for (const StructureCode code : finding.structure) {
        const Phrase what = structureWording(code, finding.facts);
        const bool isAtReplica = code == StructureCode::ErrantGtid && told.ofCluster; // see addMembers()
        const bool isUnfounded = code == StructureCode::NoFailoverSupport && finding.facts.countValidReplicas == 0;
        if (isAtReplica || isUnfounded || std::exchange(previous, what.code()) == what.code())
            continue;
        const ClusterState severity =
            code == StructureCode::NoWriteableMaster ? severityOf(finding) : ClusterState::Warning;
        (code == StructureCode::NotEnoughValidSemiSyncReplicas ? found.withoutReplicas : found.independent)
            .append({severity, what, {finding.key()}, {u"ask-doctor"}});
    }
}

ClusterProblem readOnlyMasterProblem(const InstanceKey &key)
{
    return {ClusterState::Failed,
            {u"master-read-only", {key.toString()}},
            {key},
            {u"check-no-other-master"},
            {},
            AdvisedCommand{u"set-writeable"_s, key},
            {u"may-add-master"}};
}

ClusterProblem noWriterProblem(const Cluster &cluster, const Finding &finding)
{
    const InstanceKey &key = finding.key();
    const ServerPtr master = cluster.find(key);
    if (const Status current = master ? checkIsMaster(cluster, *master) : Done{}; !current.ok())
        return {ClusterState::Failed,
                {u"master-read-only", {key.toString()}},
                {key},
                remedyAction(current.error().message)};
    if (master && isFenced(master->marks))
        return {ClusterState::Failed, {u"fenced", {finding.description}}, {key}, {u"check-no-other-master"}};
    return readOnlyMasterProblem(key);
}

ClusterProblem findingProblem(const Cluster &cluster, const FindingView &view)
{
    const Finding &finding = view.finding;
    const InstanceKey &key = finding.key(), &other = finding.facts.otherMaster;
    ClusterProblem problem{
        severityOf(finding), {u"analysis", {key.toString(), finding.description, toString(finding.code)}}, {key}};
    problem.isTolerated = finding.replicasDowntimed || finding.onlyTold;
    if (finding.code == AnalysisCode::NoWriteableMasterStructureWarning && !finding.facts.nobodyWrites)
        problem.what = {u"master-read-only", {key.toString()}};
    if (view.gate.gate == Gate::NotActionable)
        problem.action = remedyAction(view.gate.remedy);
    if (finding.code == AnalysisCode::UnwritableMaster && finding.facts.writeTrouble.hindrance == WriteHindrance::Lock)
        problem.action = remedyAction({u"end-lock", {key.toString()}}); // whatever else would block a recovery
    if (finding.code == AnalysisCode::LockedSemiSyncMaster)
        problem.action = orUndrain(cluster, problem.action);
    if (!finding.facts.lastCheckValid && !finding.actionable && problem.action.code().isEmpty())
        problem.action = {u"start-server", {key.toString()}};
    const bool isWritableReplica = finding.code == AnalysisCode::TwoWriteableMasters
        ? finding.facts.hasHandedOver
        : finding.code == AnalysisCode::WriteableReplica && finding.facts.writtenSince.isEmpty();
    if (isWritableReplica && finding.facts.countReplicas == 0) {
        problem.action = {u"check-not-promoted"};
        problem.commands = {{u"set-read-only"_s, key}};
    }
    if (finding.code == AnalysisCode::WriteableReplica && !finding.facts.writtenSince.isEmpty())
        return {ClusterState::Warning,
                {u"old-master-written", {key.toString(), finding.facts.writtenSince}},
                {key},
                {u"copy-rows"},
                {},
                AdvisedCommand{u"rebuild"_s, key},
                {u"deletes-data"}};
    if (finding.code == AnalysisCode::TwoWriteableMasters && other.isValid()) {
        problem.what = {u"split-brain", problem.what.args()};
        problem.isTolerated = false;
        problem.servers << other;
        // Only a person knows which of the two the applications use.
        problem.action = {u"choose-master",
                          {key.toString(), QString::number(finding.facts.countReplicas),
                           shellLine({u"set-read-only"_s, key}), shellLine({u"set-read-only"_s, other})}};
    }
    return problem;
}

bool saysThatNoReplicaWorks(AnalysisCode code)
{
    return code == AnalysisCode::MasterSingleReplicaNotReplicating || code == AnalysisCode::MasterSingleReplicaDead
        || code == AnalysisCode::AllMasterReplicasNotReplicating
        || code == AnalysisCode::AllMasterReplicasNotReplicatingOrDead;
}

/// Whether it only says that servers are down or stopped which a drain has called safe to switch off.
bool isOnlyOfDrainedServers(const Cluster &cluster, const Finding &finding)
{
    const ServerPtr server = cluster.find(finding.key());
    const QList<ServerPtr> replicas = cluster.replicasOf(finding.key());
    if (!server || replicas.isEmpty()
        || !std::ranges::all_of(replicas, [](const ServerPtr &one) { return isExcusedByDrain(*one); }))
        return false;
    return server->observation.valid()
        ? finding.replicasDowntimed
        : isExcusedByDrain(*server) && (!finding.actionable || finding.replicasDowntimed);
}

/// The analysis is silent about a master without replicas, and about ignored hosts.
void addUnreportedFailure(const Explanation &told, const Server &master, Found &found)
{
    const InstanceKey &key = master.key();
    const auto isReported = [&key](const ClusterProblem &one) {
        return one.severity == ClusterState::Failed && one.servers.contains(key);
    };
    if (std::ranges::any_of(found.independent, isReported))
        return;
    if (master.observation.contact == Contact::Never && master.observation.errorText.isEmpty()) {
        found.independent.prepend({ClusterState::NotReady, {u"not-probed", {key.toString()}}, {key}, {u"wait"}});
    } else if (!master.observation.valid()) {
        found.independent.prepend(
            {ClusterState::Failed,
             {master.observation.contact == Contact::Alive ? QStringView(u"cannot-probe") : u"server-down",
              {key.toString()}},
             {key},
             startAction(master)});
    } else if (told.readiness && told.readiness->nobodyWrites && master.instance.readOnly) {
        found.independent.prepend(readOnlyMasterProblem(key));
    } else if (told.protection && told.protection->commitsWait) {
        const bool isStrict =
            told.protection->policy == DurabilityPolicy::Strict && told.protection->reason != u"restored";
        const Phrase remedy =
            isStrict ? Phrase(u"start-acknowledging").then({u"leave-strict"}) : told.protection->remedy;
        found.independent.prepend(
            {ClusterState::Failed, {u"commits-wait"}, {key}, orUndrain(*told.cluster, remedyAction(remedy))});
    }
}

} // namespace

Phrase orUndrain(const Cluster &cluster, const Phrase &action)
{
    for (const ServerPtr &replica : cluster.replicasOf(cluster.master()->key())) {
        if (isInDrain(*replica))
            return {u"undrain-replica", {replica->key().toString()}};
    }
    return action;
}

void addFindings(const Explanation &told, Found &found)
{
    for (const FindingView &view : told.findings) {
        const Finding &finding = view.finding;
        if (isOnlyOfDrainedServers(*told.cluster, finding))
            continue;
        if (finding.code == AnalysisCode::NoProblem && finding.facts.nobodyWrites)
            found.independent << noWriterProblem(*told.cluster, finding);
        else if (finding.code == AnalysisCode::NoProblem)
            addStructure(told, finding, found);
        else if (saysThatNoReplicaWorks(finding.code) && !finding.facts.isReadOnly)
            found.withoutReplicas << findingProblem(*told.cluster, view);
        else if (saysThatNoReplicaWorks(finding.code) && finding.facts.nobodyWrites)
            found.independent << readOnlyMasterProblem(finding.key()); // the replicas have problems of their own
        else if (finding.code != AnalysisCode::FirstTierReplicaFailingToConnectToMaster
                 || told.server->observation.valid())
            found.independent << findingProblem(*told.cluster, view);
    }
    if (const ServerPtr master = told.cluster->master(); master && (told.ofCluster || told.server == master))
        addUnreportedFailure(told, *master, found);
}

} // namespace baton::rules
