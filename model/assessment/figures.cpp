// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The four figures of a cluster. They repeat in a few words what its problems say, and judge nothing anew.
#include "model/assessment/problemrules.h"

#include <algorithm>

namespace baton::rules {

using namespace Qt::StringLiterals;

namespace {

const ClusterProblem *problemAmong(const Assessment &assessment, const QList<QStringView> &codes)
{
    for (const QList<ClusterProblem> *problems : {&assessment.problems, &assessment.effects}) {
        const auto found = std::ranges::find_if(
            *problems, [&codes](const ClusterProblem &one) { return codes.contains(one.what.code()); });
        if (found != problems->cend())
            return &*found;
    }
    return nullptr;
}

const ClusterProblem *changeOfMaster(const Assessment &assessment)
{
    return problemAmong(assessment, {u"failover-running", u"switchover-running"});
}

Figure writesFigure(const Explanation &told, const Assessment &assessment)
{
    const ServerPtr master = told.cluster->master();
    if (problemAmong(assessment, {u"split-brain", u"old-master-writable", u"old-master-commits-wait"}))
        return {ClusterState::Failed, {u"writes-split"}};
    if (const ClusterProblem *change = changeOfMaster(assessment))
        return {change->severity, {u"writes-moving", change->what.args().mid(1)}};
    const ServerVerdict verdict = assessment.servers.value(assessment.master);
    if (verdict.label.code() == u"is-unprobed" || verdict.label.code() == u"is-unreadable"
        || problemAmong(assessment, {u"replaced-by-hand", u"promotion-unfinished"}))
        return {verdict.state, {u"figure-unknown"}};
    if (!master || !master->observation.valid())
        return {master ? verdict.state : ClusterState::Failed, {u"writes-fail"}};
    if (verdict.label.code() == u"is-waiting")
        return {verdict.state, {u"is-waiting"}};
    if (verdict.label.code() == u"is-unwritable" || master->instance.offlineMode)
        return {verdict.state, {u"writes-fail"}};
    if (master->instance.readOnly)
        return {verdict.label.code() == u"is-read-only" ? verdict.state : std::nullopt, {u"is-read-only"}};
    return {ClusterState::Ok, {u"writes-accepted", {master->key().toString()}}};
}

Figure protectionFigure(const Explanation &told, const Assessment &assessment)
{
    const ServerPtr master = told.cluster->master();
    if (master && master->instance.belongsToGroup())
        return {{}, {u"left-to-group"}};
    if (!told.protection || !master || !master->observation.valid() || changeOfMaster(assessment))
        return {{}, {u"figure-unknown"}};
    const Protection &protection = *told.protection;
    if (protection.state == ProtectionState::Protected)
        return {ClusterState::Ok, {u"protection-on", {toString(protection.policy)}}};
    if (!protection.isWanted())
        return {{}, {u"protection-unwanted"}};
    const ClusterProblem *problem = problemAmong(assessment, {u"not-protected"});
    return {problem ? problem->severity : ClusterState::Warning,
            {protection.state == ProtectionState::Alone ? QStringView(u"protection-alone") : u"protection-off"}};
}

/// Beyond a configured delay. Servers in a downtime or a drain do not count.
Figure lagFigure(const Explanation &told, const Assessment &assessment)
{
    std::optional<qint64> worst;
    for (const ServerPtr &server : told.cluster->servers) {
        const Instance &instance = server->instance;
        if (server->observation.valid() && instance.isReplicating() && instance.lagSeconds
            && !told.silenced.contains(server->key()))
            worst = std::max(worst.value_or(0), *instance.lagSeconds - qint64(instance.replication.sqlDelay));
    }
    if (!worst || !told.cluster->master() || !told.cluster->master()->observation.valid())
        return {{}, {u"figure-unknown"}};
    return {problemAmong(assessment, {u"lag"}) ? ClusterState::Warning : ClusterState::Ok,
            {u"lag-seconds", {QString::number(*worst)}}};
}

Figure nextMasterFigure(const Explanation &told, const Assessment &assessment)
{
    if (const ClusterProblem *change = changeOfMaster(assessment))
        return {{}, {u"next-server", change->what.args().mid(1)}};
    if (const ServerPtr master = told.cluster->master(); master && master->instance.belongsToGroup())
        return {{}, {u"left-to-group"}};
    const auto isUndecided = [](const FindingView &view) {
        return view.gate.gate == Gate::EvidenceLacking && view.finding.evidence.verdict == EvidenceVerdict::Gathering;
    };
    if (!told.readiness || (told.readiness->ready() && std::ranges::any_of(told.findings, isUndecided)))
        return {{}, {u"figure-unknown"}};
    if (told.readiness->ready() && !problemAmong(assessment, {u"failover-blocked", u"recovery-blocked"}))
        return {ClusterState::Ok, {u"next-server", {told.readiness->successor.toString()}}};
    return {ClusterState::NotReady, {u"next-none"}};
}

} // namespace

QMap<QStringView, Figure> figuresOf(const Explanation &told, const Assessment &assessment)
{
    return {{u"writes", writesFigure(told, assessment)},
            {u"protection", protectionFigure(told, assessment)},
            {u"lag", lagFigure(told, assessment)},
            {u"nextMaster", nextMasterFigure(told, assessment)}};
}

} // namespace baton::rules
