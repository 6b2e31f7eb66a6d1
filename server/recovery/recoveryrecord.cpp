// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/recoveryrecord.h"

#include "model/planning/failover/planners.h"
#include "server/core/log.h"
#include "server/store/recoveries/recoverytable.h"

#include <QCryptographicHash>
#include <QRandomGenerator>
#include <algorithm>

namespace baton {

QString newRecoveryUid(Wall now)
{
    std::array<quint32, 8> noise{};
    QRandomGenerator::system()->generate(noise.begin(), noise.end());
    const QByteArray bytes(reinterpret_cast<const char *>(noise.data()), sizeof noise);
    return QStringLiteral("%1:%2").arg(
        QString::number(std::chrono::nanoseconds(now.time_since_epoch()).count()),
        QString::fromLatin1(QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex()));
}

Finding findingOf(const Recovery &recovery, const InstanceKey &failed)
{
    Finding finding;
    finding.code = recovery.code;
    finding.facts.key = failed;
    const RecoveryClass kind = recoveryClassOf(recovery.code);
    finding.facts.isCoMaster =
        recovery.code == AnalysisCode::DeadCoMaster || recovery.code == AnalysisCode::DeadCoMasterAndSomeReplicas;
    finding.facts.isGroupMember = kind == RecoveryClass::GroupMember;
    finding.facts.isMaster =
        kind != RecoveryClass::IntermediateMaster && !finding.facts.isGroupMember && !finding.facts.isCoMaster;
    finding.facts.clusterName = recovery.clusterName;
    finding.facts.clusterAlias = recovery.clusterAlias;
    finding.facts.replicas = recovery.replicas;
    finding.facts.countReplicas = recovery.countReplicas;
    return finding;
}

void takeClusterFacts(Facts &facts, const Plan &plan, const Policy &policy)
{
    facts.clusterName = plan.clusterName;
    facts.clusterAlias = plan.clusterAlias;
    facts.clusterDomain = plan.clusterDomain.isEmpty() ? plan.clusterName : plan.clusterDomain;
    const auto matches = [&plan](const QStringList &filters) {
        return clusterMatches(filters, plan.clusterName, plan.clusterAlias, plan.formerClusterNames);
    };
    facts.hasAutomatedMasterRecovery = matches(policy.recoverMasterFilters);
    facts.hasAutomatedIntermediateMasterRecovery = matches(policy.recoverIntermediateMasterFilters);
}

QStringList lastResponseNote(const Facts &facts)
{
    return facts.lastResponse == Wall{} ? QStringList()
                                        : QStringList{kLastResponseNote + toIsoText(facts.lastResponse)};
}

QList<InstanceKey> lostIn(const Execution &execution)
{
    QList<InstanceKey> lost = execution.lost;
    // A replica that is left below a dead server gets no new writes.
    const Planner *planner = plannerOf(execution.plan.kind);
    const bool losesWhoIsLeft = planner && !planner->replacesMaster;
    for (const ReplicaAccount &account : execution.plan.replicas) {
        const bool isLost = (account.fate == ReplicaFate::Lost && execution.pastNoReturn)
            || (losesWhoIsLeft && (account.fate == ReplicaFate::Left || execution.left.contains(account.key)));
        if (isLost && !lost.contains(account.key))
            lost.append(account.key);
    }
    return lost;
}

Recovery concluded(Recovery recovery, const Execution &execution, Wall end)
{
    recovery.successful = execution.successful;
    if (execution.successful)
        recovery.takeSuccessorOf(execution.plan);
    recovery.successorBinlog = execution.successorBinlog;
    recovery.errors = execution.errors;
    recovery.end = end;
    recovery.lostReplicas = lostIn(execution);
    for (const ReplicaAccount &account : execution.plan.replicas)
        recovery.participating.append(account.key);
    return recovery;
}

/// Whether the plan leaves the old master without a master, because it cannot follow its
/// successor (an older version, say). A co-master follows the other one anyway.
static bool isLeftAlone(const Plan &plan)
{
    if (std::any_of(plan.moves.cbegin(), plan.moves.cend(),
                    [&plan](const Move &move) { return move.server == plan.oldMaster; }))
        return false;
    return std::any_of(plan.stages.cbegin(), plan.stages.cend(), [&plan](const Stage &stage) {
        return std::any_of(stage.steps.cbegin(), stage.steps.cend(), [&plan](const Step &step) {
            return step.kind == StepKind::ResetReplication && step.target == plan.successor;
        });
    });
}

static Decision lostMark(const InstanceKey &server, const Policy &policy, const QString &nodeHost, Wall now)
{
    const Downtime lost{policy.lostDowntimeOwner, kLostInRecovery.toString(), now, now + policy.lostDowntime};
    return decision::beginDowntime(nodeHost, now, server, lost);
}

void markLost(const InstanceKey &server, const Policy &policy, const QString &nodeHost, DecisionLog &decisions,
              Wall now)
{
    const Outcome outcome = decisions.submit(lostMark(server, policy, nodeHost, now));
    if (!outcome.applied())
        logError(QStringLiteral("Cannot mark %1 as lost: %2").arg(server.toString(), outcome.message));
}

QList<Decision> marksBeforeEnd(const Execution &execution, const Policy &policy, const QString &nodeHost, Wall now)
{
    QList<Decision> marks = execution.unstored;
    const InstanceKey &master = execution.plan.oldMaster;
    const bool isAlone = execution.lost.contains(master) || isLeftAlone(execution.plan);
    if (execution.plan.isSwitch() && execution.successful && isAlone)
        marks << lostMark(master, policy, nodeHost, now);
    return marks;
}

Outcome submitInOrder(DecisionLog &log, const QList<Decision> &decisions)
{
    Outcome last;
    for (const Decision &decision : decisions) {
        last = log.submit(decision);
        if (last.state == Outcome::State::Unknown)
            break;
    }
    return last;
}

PlanState stateAfter(const Execution &execution)
{
    if (execution.successful)
        return PlanState::Done;
    return execution.undone ? PlanState::Undone : PlanState::Failed;
}

decision::RecoveryEnding endingOf(const Execution &execution)
{
    decision::RecoveryEnding ending;
    ending.plan = stateAfter(execution);
    if (execution.plan.isSwitch())
        ending.acknowledgement = Recovery::kPlanned.toString();
    else if (!execution.successful && !execution.pastNoReturn)
        ending.acknowledgement = execution.undone ? QStringLiteral("nothing was changed: everything was rolled back")
                                                  : QStringLiteral("no replica was promoted");
    return ending;
}

void logRecovery(const QString &uid, const QString &message)
{
    logInfo(QStringLiteral("Recovery %1: %2").arg(uid.section(u':', 0, 0), message));
}

void noteInRecovery(const QString &uid, const QString &message, const QString &nodeHost, DecisionLog &decisions,
                    Wall now)
{
    logRecovery(uid, message);
    const Status posted = decisions.post(decision::writeRecoveryStep(nodeHost, {0, uid, now, message}));
    if (!posted.ok())
        logError(QStringLiteral("Cannot record \"%1\": %2").arg(message, posted.error().message));
}

} // namespace baton
