// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/recovery.h"

#include <algorithm>

namespace baton {

/// hasHangingCommits() recognises the error by this text.
static QString beginningOfHanging(const InstanceKey &successor)
{
    return QStringLiteral("%1 is the master now, but its commits wait for ").arg(successor.toString());
}

QString hangingCommits(const InstanceKey &successor, int wanted, int given)
{
    return beginningOfHanging(successor)
        + QStringLiteral(
              "more semi-sync replicas (needed: %1, connected: %2). Start a replica. Without a durability policy, you can also "
              "let another one acknowledge "
              "(`baton enable-semi-sync-replica REPLICA`), or let no commit wait (`baton disable-semi-sync-master %3`)")
              .arg(QString::number(wanted), QString::number(given), successor.toString());
}

bool hasHangingCommits(const Recovery &recovery)
{
    return std::any_of(recovery.errors.cbegin(), recovery.errors.cend(), [&recovery](const QString &error) {
        return error.startsWith(beginningOfHanging(recovery.successor));
    });
}

bool didForGood(const StepRecord &step)
{
    return step.state == StepState::Done
        && (step.step.kind == StepKind::SkipTransaction || step.step.kind == StepKind::EndStatement
            || step.step.kind == StepKind::EndSession);
}

Threads threadsToStart(const Step &step, const QList<StepRecord> &done)
{
    if (step.kind != StepKind::PointTo && step.kind != StepKind::Match)
        return step.starts;
    const auto first = std::find_if(done.cbegin(), done.cend(), [&step](const StepRecord &one) {
        return one.step.target == step.target && one.step.channel == step.channel && !one.prior.isEmpty();
    });
    const QJsonObject ran = first == done.cend() ? QJsonObject() : first->prior;
    const bool both = step.starts == Threads::Both;
    const bool receives = both || step.starts == Threads::Receiver || ran.value(u"receiver").toBool();
    const bool applies = both || step.starts == Threads::Applier || ran.value(u"applier").toBool();
    if (receives)
        return applies ? Threads::Both : Threads::Receiver;
    return applies ? Threads::Applier : Threads::None;
}

QString toString(StepState state)
{
    switch (state) {
    case StepState::Planned: return QStringLiteral("planned");
    case StepState::Started: return QStringLiteral("started");
    case StepState::Done: return QStringLiteral("done");
    case StepState::Failed: return QStringLiteral("failed");
    case StepState::Undone: return QStringLiteral("undone");
    case StepState::Skipped: return QStringLiteral("skipped");
    }
    return QStringLiteral("planned");
}

Coordinates placeOfPromotion(const QList<StepRecord> &steps, const InstanceKey &successor)
{
    Coordinates place;
    for (const StepRecord &record : steps) {
        if (record.step.kind != StepKind::SetWriteable || record.step.target != successor)
            continue;
        // An earlier attempt that seemed to fail may have made it writeable.
        const bool wasClosed = record.prior.value(u"readOnly").toBool();
        if (wasClosed || (place.isEmpty() && record.state == StepState::Done))
            place = Coordinates::parse(record.prior.value(u"binlog").toString()).valueOr({});
    }
    return place;
}

} // namespace baton
