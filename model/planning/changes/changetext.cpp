// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changetext.h"

#include "model/planning/changes/rebuilding.h"
namespace baton {

static QString describeLoss(qint64 known, const Phrase &whyUnknown)
{
    if (whyUnknown.isEmpty())
        return known == 0 ? QStringLiteral("none") : QString::number(known);
    return known == 0 ? QStringLiteral("unknown (%1)").arg(whyUnknown)
                      : QStringLiteral("at least %1 (%2)").arg(QString::number(known), whyUnknown);
}

QString stepTitle(const QString &kind)
{
    return kind == toString(StepKind::Drain) ? QStringLiteral("apply relay log") : kind;
}

QString describePlan(const Plan &plan, const QString &command, const QStringList &afterwards)
{
    QStringList lines{plan.summary};
    if (plan.method != MoveMethod::None) {
        lines << QStringLiteral("Method: %1").arg(toString(plan.method));
        for (const MethodNotChosen &other : plan.otherMethods)
            lines << QStringLiteral("  not %1: %2").arg(toString(other.method), other.why);
    }
    int number = 0;
    for (const Stage &stage : plan.stages) {
        lines << (stage.pointOfNoReturn ? QStringLiteral("%1 (from here on nothing is rolled back)").arg(stage.title)
                                        : stage.title);
        for (const Step &step : stage.steps) {
            const QString target = step.target.isValid() ? step.target.toString() : step.hooks;
            const bool isDonor = step.kind == StepKind::Clone || step.hooks == kRebuildHooks;
            const QString other = step.other.isValid()
                ? (isDonor ? QStringLiteral(" from ") : QStringLiteral(" → ")) + step.other.toString()
                : QString();
            const QString action =
                QStringLiteral("%1 %2%3").arg(stepTitle(toString(step.kind)), target, other).trimmed();
            lines << QStringLiteral("  %1. %2: %3").arg(QString::number(++number), action, step.why);
        }
    }
    if (plan.unknownLoss)
        lines << QStringLiteral("Transactions lost: %1").arg(describeLoss(plan.knownLoss, *plan.unknownLoss));
    for (const QString &warning : plan.warnings)
        lines << QStringLiteral("Note: %1").arg(warning);
    lines << afterwards;
    // Scripts take the command from this line, so its words stay.
    lines << QStringLiteral("To have exactly this done: %1").arg(command);
    return lines.join(u'\n');
}

} // namespace baton
