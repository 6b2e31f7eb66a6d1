// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/audittrail.h"

#include "model/planning/failover/planners.h"
#include "server/recovery/recoverer.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/tables/audittable.h"

namespace baton {

namespace {

/// So many plans, and as many lines of the audit, are searched.
constexpr int kMostSearched = 5000;

AuditedAct actOf(const RecordedPlan &recorded)
{
    const Plan &plan = recorded.plan;
    const Planner *planner = plannerOf(plan.kind);
    AuditedAct act{recorded.at,
                   plan.isByHand() ? plan.order.command
                       : planner   ? planner->auditType.toString()
                                   : plan.kind,
                   plan.isByHand() ? plan.order.server : plan.oldMaster,
                   plan.clusterName,
                   plan.summary,
                   plan.order.by,
                   plan.order.from,
                   toString(recorded.state)};
    for (const InstanceKey &key : changedBy(plan)) {
        if (key != act.server)
            act.others << key.toString();
    }
    return act;
}

bool hasWords(const AuditedAct &act, const QStringList &words)
{
    const QString all =
        (QStringList{act.what, act.server.toString(), act.clusterName, act.text, act.by, act.from, act.outcome}
         + act.others)
            .join(u'\n');
    return std::all_of(words.cbegin(), words.cend(),
                       [&all](const QString &word) { return all.contains(word, Qt::CaseInsensitive); });
}

} // namespace

Result<AuditTrail> auditTrail(Database &database, const QString &search, qsizetype most)
{
    BATON_TRY(plans, PlanTable(database).newest(kMostSearched, kReceiverTestKind));
    BATON_TRY(lines, AuditTable(database).newest(kMostSearched));
    AuditTrail trail{
        {}, database.auditOutputs()->backend, plans.size() < kMostSearched && lines.size() < kMostSearched};
    QHash<std::pair<QString, InstanceKey>, Wall> firstPlanned;
    for (const RecordedPlan &plan : std::as_const(plans)) {
        trail.acts << actOf(plan);
        firstPlanned.insert({trail.acts.last().what, trail.acts.last().server}, plan.at);
    }
    for (const AuditEntry &line : std::as_const(lines)) {
        // The end of a plan has a line too, with whole seconds.
        if (line.at + 1s < firstPlanned.value({line.type, line.key}, Wall::max()))
            trail.acts << AuditedAct{line.at, line.type, line.key, line.clusterName, line.message.simplified()};
    }
    const QStringList words = search.simplified().split(u' ', Qt::SkipEmptyParts);
    trail.acts.removeIf([&words](const AuditedAct &act) { return !hasWords(act, words); });
    std::stable_sort(trail.acts.begin(), trail.acts.end(),
                     [](const AuditedAct &a, const AuditedAct &b) { return a.at > b.at; });
    trail.isWhole = trail.isWhole && trail.acts.size() <= most;
    trail.acts.resize(std::min(trail.acts.size(), most));
    return trail;
}

} // namespace baton
