// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/failover/deadmaster.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

/// Dead masters to plan for, and plans as a person reads them.
namespace baton::test::scenario {

inline const QString u = ServerBuilder::uuid(1);
inline const QString m = QStringLiteral("m");
inline const QString a = QStringLiteral("a");
inline const QString b = QStringLiteral("b");
inline const QString c = QStringLiteral("c");

inline QString upTo(int last, const QString &uuid = u)
{
    return QStringLiteral("%1:1-%2").arg(uuid).arg(last);
}

/// Master `m` and three equal replicas.
inline void build(FleetBuilder &fleet)
{
    fleet.master(m).fails().gtids(upTo(100));
    for (const QString &name : {a, b, c})
        fleet.replica(name).gtids(upTo(100), upTo(100));
}

/// The plan as a person reads it, one line per stage: `Promote!: set-writeable a` (`!` no return, `?` forecast).
inline QStringList stagesOf(const Plan &plan)
{
    QStringList lines;
    for (const Stage &stage : plan.stages) {
        QStringList steps;
        for (const Step &step : stage.steps) {
            QString text = toString(step.kind);
            for (const QString &word : {step.hooks, step.target.host})
                text += word.isEmpty() ? QString() : u' ' + word;
            if (!step.other.host.isEmpty())
                text += QStringLiteral(" -> ") + step.other.host;
            steps << text;
        }
        lines << stage.title + (stage.pointOfNoReturn ? QStringLiteral("!") : QString())
                + (stage.forecast ? QStringLiteral("?") : QString()) + QStringLiteral(": ")
                + steps.join(QStringLiteral(", "));
    }
    return lines;
}

/// `a promoted, b reattached, c lost`.
inline QString fatesOf(const Plan &plan)
{
    QStringList fates;
    for (const ReplicaAccount &replica : plan.replicas)
        fates << replica.key.host + u' ' + toString(replica.fate);
    return fates.join(QStringLiteral(", "));
}

inline Result<Plan> planned(const FleetBuilder &fleet, const Policy &policy = {},
                            PlanPhase phase = PlanPhase::AfterCheckpoint, const QString &mustPromote = {})
{
    FailoverTerms terms;
    if (!mustPromote.isEmpty())
        terms.successor = keyOf(mustPromote);
    return planDeadMaster(fleet.cluster(), keyOf(m), policy, phase, terms);
}

inline FleetSnapshot snapshotOf(const FleetBuilder &fleet)
{
    return test::snapshotOf(fleet.cluster());
}

/// What makes a tidy fleet another one; a column of tests.
using Untidy = std::function<void(FleetBuilder &)>;

/// The plan was refused, in these words.
inline void refuses(const Result<Plan> &plan, const QString &says)
{
    QVERIFY2(!plan.ok(), "a plan was made");
    QVERIFY2(plan.error().message.contains(says), qPrintable(plan.error().message));
}

} // namespace baton::test::scenario
