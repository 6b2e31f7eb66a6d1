// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/switchover/heldtraffic.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// -1 if the plan has no such step.
qsizetype stageWith(const Plan &plan, StepKind kind)
{
    const auto found = std::find_if(plan.stages.cbegin(), plan.stages.cend(), [kind](const Stage &stage) {
        return std::any_of(stage.steps.cbegin(), stage.steps.cend(),
                           [kind](const Step &step) { return step.kind == kind; });
    });
    return found == plan.stages.cend() ? -1 : found - plan.stages.cbegin();
}

bool isProxyOf(const ProxyUse &proxy, const QString &alias)
{
    return proxy.alias.isEmpty() || proxy.alias == alias;
}

QString publishedNameOf(const Plan &plan)
{
    return plan.clusterAlias.isEmpty() ? plan.clusterName : plan.clusterAlias;
}

Step holdStep(const Plan &plan, const QStringList &proxies, const Policy &policy)
{
    Step step;
    step.kind = StepKind::HoldTraffic;
    step.target = plan.oldMaster;
    step.budget = policy.holdDrainTimeout;
    step.text = policy.holdKillsSessions ? kKillsSessions.toString() : QString();
    step.why = (policy.holdKillsSessions
                    ? Phrase(u"Clients wait at %1. Sessions that are still open after %2 are killed.")
                    : Phrase(u"Clients wait at %1. Sessions that are still open after %2 cause a rollback."))
                   .arg(proxies.join(u", "), toHumanText(step.budget));
    return step;
}

Step releaseStep(const Plan &plan)
{
    Step step;
    step.kind = StepKind::ReleaseTraffic;
    step.target = plan.successor;
    step.why = QStringLiteral("The waiting clients continue on the new master.");
    step.onFailure = OnFailure::Continue;
    return step;
}

} // namespace

Plan withHeldTraffic(Plan plan, const QStringList &proxies, const Policy &policy)
{
    const qsizetype stop = stageWith(plan, StepKind::SetReadOnly);
    const qsizetype promotion = stageWith(plan, StepKind::SetWriteable);
    if (!plan.isSwitch() || stop < 0 || promotion < stop)
        return plan;
    const QString alias = publishedNameOf(plan);
    if (const QStringList missing = missingForHold(alias, policy); !missing.isEmpty())
        plan.warn(u"proxy-does-not-hold",
                  QStringLiteral("clients will get errors at a proxy that does not hold traffic; set %1"),
                  {missing.join(u", ")});
    if (proxies.isEmpty()) {
        if (std::any_of(policy.proxies.cbegin(), policy.proxies.cend(),
                        [&](const ProxyUse &proxy) { return isProxyOf(proxy, alias) && proxy.missingKeys.isEmpty(); }))
            plan.warn(u"traffic-not-held",
                      QStringLiteral("traffic will not be held: only the leader can do that, for a master that "
                                     "it has published. Send the command to it with --api"));
        return plan;
    }
    if (policy.hasHooksBeforeFailover)
        plan.warn(u"hooks-in-hold",
                  QStringLiteral("PreFailoverProcesses run while traffic is held; after %1 they are killed, and "
                                 "the switchover is rolled back"),
                  {toHumanText(kLongestHold)});
    plan.stages.insert(promotion + 1, Stage{u"Release traffic"_s, {releaseStep(plan)}});
    plan.stages.insert(stop, Stage{u"Hold traffic"_s, {holdStep(plan, proxies, policy)}});
    int id = 0;
    for (Stage &stage : plan.stages) {
        for (Step &step : stage.steps)
            step.id = ++id;
    }
    return plan;
}

bool holdsTraffic(const Plan &plan)
{
    return stageWith(plan, StepKind::HoldTraffic) >= 0;
}

Phrases drainWarnings(const ProxyFacts &proxy)
{
    if (!proxy.error.isEmpty())
        return {Phrase(u"traffic may not be held at %1: %2").arg(proxy.name, proxy.error)};
    Phrases warnings;
    if (proxy.neverMultiplexes)
        warnings << Phrase(u"no session in %1 will release its connection, because mysql-multiplexing is off")
                        .arg(proxy.name);
    else if (proxy.keepsAfterInsert)
        warnings
            << Phrase(
                   u"sessions in %1 that have just inserted an AUTO_INCREMENT value keep their connection, because of "
                   "mysql-auto_increment_delay_multiplex (with 0 they release it, but only a plain SELECT LAST_INSERT_ID() "
                   "then returns the right id)")
                   .arg(proxy.name);
    if (!proxy.lasting.isEmpty()) {
        constexpr qsizetype kShown = 3;
        const qsizetype more = proxy.lasting.size() - kShown;
        warnings << (proxy.endsLasting
                         ? Phrase(u"these connections through %1 will be ended between transactions: %2")
                         : Phrase(u"these sessions in %1 keep their connection, and may not finish in time: %2"))
                        .arg(proxy.name,
                             Phrase(proxy.lasting.mid(0, kShown).join(u"; "))
                                 .then(more > 0 ? Phrase(u"and %1 more").arg(more) : Phrase()));
    }
    return warnings;
}

QStringList missingForHold(const QString &alias, const Policy &policy)
{
    QStringList keys;
    for (const ProxyUse &proxy : policy.proxies) {
        if (isProxyOf(proxy, alias))
            keys << proxy.missingKeys;
    }
    keys.removeDuplicates();
    return keys;
}

} // namespace baton
