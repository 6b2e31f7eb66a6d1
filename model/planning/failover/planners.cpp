// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/planners.h"

#include "model/planning/failover/deadintermediate.h"
#include "model/planning/failover/masterrepair.h"
#include "model/topology/fedmasters.h"
#include "model/topology/groups.h"

#include <array>

namespace baton {

namespace {

using Code = AnalysisCode;
constexpr std::array kPlanners{
    Planner{kDeadMasterKind, u"recover-dead-master", Code::DeadMaster, true, planDeadMaster},
    Planner{kDeadCoMasterKind, u"recover-dead-co-master", Code::DeadCoMaster, true, planDeadMaster},
    Planner{kDeadIntermediateKind, u"recover-dead-intermediate-master", Code::DeadIntermediateMaster, false,
            planDeadIntermediate},
    Planner{kDeadMemberKind, u"recover-dead-replication-group-member-with-replicas",
            Code::DeadReplicationGroupMemberWithReplicas, false, planDeadIntermediate},
    Planner{kSemiSyncKind, u"recover-semi-sync", Code::LockedSemiSyncMaster, false, planSemiSync},
    Planner{kNonWriteableKind, u"recover-non-writeable-master", Code::NoWriteableMasterStructureWarning, false,
            planNonWriteableMaster},
};

QStringView kindFor(AnalysisCode code)
{
    switch (code) {
    case Code::DeadMaster:
    case Code::DeadMasterAndSomeReplicas:
    case Code::UnwritableMaster: return kDeadMasterKind;
    case Code::DeadCoMaster:
    case Code::DeadCoMasterAndSomeReplicas: return kDeadCoMasterKind;
    case Code::DeadIntermediateMaster:
    case Code::DeadIntermediateMasterWithSingleReplica:
    case Code::DeadIntermediateMasterWithSingleReplicaFailingToConnect:
    case Code::DeadIntermediateMasterAndSomeReplicas:
    case Code::AllIntermediateMasterReplicasFailingToConnectOrDead: return kDeadIntermediateKind;
    case Code::DeadReplicationGroupMemberWithReplicas: return kDeadMemberKind;
    case Code::LockedSemiSyncMaster:
    case Code::MasterWithTooManySemiSyncReplicas: return kSemiSyncKind;
    case Code::NoWriteableMasterStructureWarning: return kNonWriteableKind;
    default: return {};
    }
}

} // namespace

const Planner *plannerOf(QStringView kind)
{
    const auto row = std::find_if(kPlanners.begin(), kPlanners.end(),
                                  [kind](const Planner &planner) { return planner.kind == kind; });
    return row == kPlanners.end() ? nullptr : &*row;
}

const Planner *recoveryPlanner(AnalysisCode code)
{
    return plannerOf(kindFor(code));
}

const Planner &plannerForDeathOf(const Cluster &cluster, const Server &server)
{
    // When a whole group is gone, an operator may promote one of its replicas.
    if (server.instance.belongsToGroup() && isGroupReachable(cluster, server.instance))
        return *plannerOf(kDeadMemberKind);
    if (coMasterOf(cluster, server))
        return *plannerOf(kDeadCoMasterKind);
    const bool isMaster = !server.instance.isReplica() || isExternallyFedMaster(cluster, server);
    return *plannerOf(isMaster ? kDeadMasterKind : kDeadIntermediateKind);
}

QString recoveryScope(AnalysisCode code, const InstanceKey &server, const QString &clusterName)
{
    const Planner *planner = recoveryPlanner(code);
    return !planner || planner->replacesMaster ? clusterName
                                               : QStringLiteral("%1 %2").arg(planner->kind, server.toString());
}

} // namespace baton
