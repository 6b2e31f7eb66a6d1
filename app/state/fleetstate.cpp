// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/fleetstate.h"

#include "app/state/facts.h"

namespace baton {

QByteArray ui::camelCase(const QString &word)
{
    QByteArray camel;
    bool upper = true;
    for (const QChar c : word) {
        if (c == u'-') {
            upper = true;
            continue;
        }
        camel += upper ? c.toUpper().toLatin1() : c.toLatin1();
        upper = false;
    }
    return camel;
}

constexpr QStringView kNoWriterCode = u"NoWriteableMasterStructureWarning";

QString KnownFinding::mainCode() const
{
    if (!onlyStructure())
        return code;
    return codes.contains(kNoWriterCode) ? kNoWriterCode.toString() : codes.section(u',', 0, 0);
}

bool FleetState::isInSwitchover(const InstanceKey &key) const
{
    // Of another process's switchover only the record is known: a recovery from DeadMaster, although that master responds.
    const bool isRecorded = std::any_of(recoveries.cbegin(), recoveries.cend(), [&](const KnownRecovery &recovery) {
        if (recovery.state != ui::RecoveryState::Running || recovery.plannedSteps > 0 || recovery.code != u"DeadMaster")
            return false;
        const KnownServerPtr master = find(recovery.failedKey);
        return master && master->key() == key && master->contact == Contact::Answered;
    });
    return isRecorded || std::any_of(operations.cbegin(), operations.cend(), [&key](const KnownOperation &operation) {
               if (operation.ended || !operation.plan.isSwitch)
                   return false;
               const QList<PlannedStep> steps = operation.plan.steps();
               return std::any_of(steps.cbegin(), steps.cend(),
                                  [name = key.toString()](const PlannedStep &step) { return step.target == name; });
           });
}

QList<KnownFinding> FleetState::findingsOf(const InstanceKey &key) const
{
    QList<KnownFinding> list = findings.values(key);
    list.removeIf([&](const KnownFinding &one) { return one.mainCode() == kNoWriterCode && isInSwitchover(key); });
    std::sort(list.begin(), list.end(), [](const KnownFinding &a, const KnownFinding &b) {
        return std::pair(precedenceOf(b), a.code) < std::pair(precedenceOf(a), b.code);
    });
    return list;
}

QString FleetState::sequenceText() const
{
    return complete ? QStringLiteral("%1:%2").arg(epoch).arg(sequence) : QString();
}

KnownServerPtr FleetState::find(const QString &key) const
{
    const auto parsed = InstanceKey::fromString(key);
    return parsed.ok() ? find(*parsed) : nullptr;
}

QString FleetState::clusterOf(const KnownServer &known) const
{
    return folded.value(known.key(), known.server.clusterName);
}

KnownVerdict FleetState::verdictOf(const KnownServer &known) const
{
    const QMap<QString, KnownVerdict> byCluster = verdicts.value(known.key());
    if (byCluster.isEmpty())
        return {};
    KnownVerdict worst = byCluster.value(clusterOf(known), byCluster.first());
    for (const KnownVerdict &verdict : byCluster) {
        if (verdict.severity > worst.severity)
            worst = verdict;
    }
    return worst;
}

QString FleetState::aliasOf(const QString &cluster) const
{
    const QString alias = clusters.value(cluster).alias;
    // Without an alias from an operator, the backend stores the name of the first master as one, which is wrong after a failover.
    const bool isServer = alias.contains(u':') && find(alias);
    if (!alias.isEmpty() && alias != cluster && !isServer)
        return alias;
    // The service tells the alias of a cluster a moment after its new master.
    for (const KnownRecovery &recovery : recoveries) {
        const KnownServerPtr successor =
            recovery.state == ui::RecoveryState::Running ? find(recovery.plannedSuccessor) : nullptr;
        if (successor && successor->server.clusterName == cluster && !recovery.clusterAlias.contains(u':')
            && !recovery.clusterAlias.isEmpty())
            return recovery.clusterAlias;
    }
    return cluster;
}

bool Changes::any() const
{
    return everything || findings || recoveries || operations || node || !servers.isEmpty() || !clusters.isEmpty();
}

void Changes::merge(const Changes &other)
{
    everything |= other.everything;
    findings |= other.findings;
    recoveries |= other.recoveries;
    operations |= other.operations;
    node |= other.node;
    servers |= other.servers;
    clusters |= other.clusters;
}

int urgencyOf(const QJsonObject &problem)
{
    const QString severity = problem[u"severity"].toString();
    return severity == u"failed" ? 3 : severity == u"not-ready" ? 2 : 1;
}

QList<QJsonObject> FleetState::problemsOf(const QString &cluster) const
{
    QList<QJsonObject> problems = assessments.value(cluster).problems;
    // While its master is being replaced, a cluster is two trees, which have that plan in common.
    for (const InstanceKey &key : folded.keys(cluster)) {
        for (const QJsonObject &problem : assessments.value(key.toString()).problems) {
            if (std::ranges::none_of(problems,
                                     [&problem](const QJsonObject &one) { return one[u"text"] == problem[u"text"]; }))
                problems << problem;
        }
    }
    std::ranges::stable_sort(problems, std::greater(), urgencyOf);
    return problems;
}

} // namespace baton
