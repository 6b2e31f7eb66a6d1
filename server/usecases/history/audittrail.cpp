// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/history/audittrail.h"

#include "model/planning/failover/planners.h"
#include "server/recovery/recoverer.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/tables/audittable.h"

namespace baton {

namespace {

/// So many plans, and as many lines of the audit, are searched.
constexpr int kMostSearched = 5000;

AuditedAct actOf(const Plan &plan, Wall at)
{
    const Planner *planner = plannerOf(plan.kind);
    AuditedAct act{at,
                   plan.isByHand() ? plan.order.command
                       : planner   ? planner->auditType.toString()
                                   : plan.kind,
                   plan.isByHand() ? plan.order.server : plan.oldMaster,
                   plan.clusterName,
                   plan.summary,
                   plan.order.by,
                   plan.order.from};
    act.isChange = plan.isByHand();
    for (const InstanceKey &key : changedBy(plan)) {
        if (key != act.server)
            act.others << key.toString();
    }
    return act;
}

bool hasWords(const AuditedAct &act, const QStringList &words)
{
    if (words.isEmpty())
        return true;
    const QString all =
        (QStringList{act.what, act.server.toString(), act.clusterName, act.text, act.by, act.from, act.outcome}
         + act.others)
            .join(u'\n');
    return std::all_of(words.cbegin(), words.cend(),
                       [&all](const QString &word) { return all.contains(word, Qt::CaseInsensitive); });
}

} // namespace

PlannedActs::PlannedActs(Database &database) : m_database(database), m_cache(2 * kMostSearched) {}

Status PlannedActs::load(const QList<RecordedPlan> &recorded)
{
    QStringList missing;
    for (const RecordedPlan &one : recorded) {
        if (!m_cache.object({one.uid, one.revision})) // unlike contains(), this protects it from eviction
            missing << one.uid;
    }
    if (missing.isEmpty())
        return Done{};
    BATON_TRY(plans, PlanTable(m_database).plans(missing));
    for (const RecordedPlan &one : recorded) {
        if (const auto plan = plans.constFind(one.uid); plan != plans.cend())
            m_cache.insert({one.uid, one.revision}, new AuditedAct(actOf(*plan, one.at))); // the cache owns it
    }
    return Done{};
}

Result<bool> PlannedActs::visit(const std::function<bool(const AuditedAct &)> &take)
{
    constexpr qsizetype kLoadedAtOnce = 50;
    BATON_TRY(recorded, PlanTable(m_database).newest(kMostSearched, kReceiverTestKind));
    const std::lock_guard lock(m_mutex);
    for (qsizetype index = 0; index < recorded.size(); ++index) {
        if (index % kLoadedAtOnce == 0)
            BATON_CHECK(load(recorded.mid(index, kLoadedAtOnce)));
        const RecordedPlan &one = recorded.at(index);
        AuditedAct *act = m_cache.object({one.uid, one.revision});
        if (!act)
            continue;
        act->outcome =
            one.state == PlanState::Done && one.hasFailedMove ? QStringLiteral("partly done") : toString(one.state);
        if (!take(*act))
            return false;
    }
    return recorded.size() < kMostSearched;
}

Result<AuditTrail> auditTrail(Database &database, PlannedActs &planned, const QString &search, qsizetype most)
{
    const QStringList words = search.simplified().split(u' ', Qt::SkipEmptyParts);
    AuditTrail trail{{}, database.auditOutputs()->backend};
    QHash<std::pair<QString, InstanceKey>, Wall> firstPlanned;
    BATON_TRY(sawAllPlans, planned.visit([&](const AuditedAct &act) {
        firstPlanned.insert({act.what, act.server}, act.at);
        if (hasWords(act, words))
            trail.acts << act;
        return trail.acts.size() <= most;
    }));
    BATON_TRY(lines, AuditTable(database).newest(kMostSearched));
    trail.isWhole = sawAllPlans && lines.size() < kMostSearched;
    for (const AuditEntry &line : std::as_const(lines)) {
        // The end of a plan has a line too, with whole seconds.
        if (line.at + 1s >= firstPlanned.value({line.type, line.key}, Wall::max()))
            continue;
        const AuditedAct act{line.at, line.type, line.key, line.clusterName, line.message.simplified()};
        if (hasWords(act, words))
            trail.acts << act;
    }
    std::stable_sort(trail.acts.begin(), trail.acts.end(),
                     [](const AuditedAct &a, const AuditedAct &b) { return a.at > b.at; });
    trail.isWhole = trail.isWhole && trail.acts.size() <= most;
    trail.acts.resize(std::min(trail.acts.size(), most));
    return trail;
}

} // namespace baton
