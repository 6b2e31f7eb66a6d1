// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/serverchanges.h"
#include "model/topology/skippedtransactions.h"

namespace baton {

/// Such a server must neither replicate nor take writes.
inline Status checkIsNotPartlyRebuilt(const Server &server)
{
    if (!isPartlyRebuilt(server))
        return Done{};
    return cannotPlan(u"skipped",
                      QStringLiteral("%2. Repeat it: `baton rebuild %1`; or, if you know that the server has all data: "
                                     "`baton untag %1 --tag baton-skipped`"),
                      {server.key().toString(), skippedText(server)});
}

/// The server and those below it. In a ring, that ends before the server's own source.
inline QList<InstanceKey> withServersBelow(const FleetSnapshot &fleet, const Server &server)
{
    const InstanceKey source = fleet.keyOf(server.instance.replication.master);
    QList<InstanceKey> keys{server.key()};
    for (qsizetype next = 0; next < keys.size(); ++next) {
        for (const ServerPtr &replica : fleet.replicasOf(keys.at(next))) {
            if (replica->key() != source && !keys.contains(replica->key()))
                keys << replica->key();
        }
    }
    return keys;
}

/// For a server that gets its data from `source`.
inline QString inheritedTagValue(const Server &source)
{
    return isPartlyRebuilt(source) ? QString() : source.marks.tags.value(kSkippedTag.toString());
}

inline void putSkippedTag(PlanWriter &stages, const InstanceKey &key, const QString &value)
{
    stages
        .step(StepKind::PutTag, key,
              QStringLiteral("A failover avoids it until it is rebuilt, or you remove this tag."), OnFailure::Abort)
        .text = QStringLiteral("%1=%2").arg(kSkippedTag, value);
}

/// The servers below do not get the skipped transaction either.
inline void tagAsSkipped(const Change &change)
{
    change.writer.stages().stage(QStringLiteral("Remember it"));
    for (const InstanceKey &key : withServersBelow(change.fleet, *change.server))
        putSkippedTag(change.writer.stages(), key, change.order.by);
}

/// Before `moved` go below `source`, which does not pass on what it has skipped. Nothing records which transaction that was, so even a
/// replica that seems to keep up is tagged. The data of a master, or of the server that becomes it, is complete by definition.
inline void inheritSkippedTag(ChangeWriter &writer, const QList<ServerPtr> &moved, const Server &source)
{
    if (!hasSkipped(source) || !source.instance.isReplica() || writer.plan().successor == source.key())
        return;
    const FleetSnapshot &fleet = writer.fleet();
    writer.stages().stage(QStringLiteral("Remember it"));
    for (const ServerPtr &server : moved) {
        if (fleet.keyOf(server->instance.replication.master) == source.key())
            continue;
        for (const InstanceKey &key : withServersBelow(fleet, *server)) {
            if (hasSkipped(*fleet.find(key)))
                continue;
            putSkippedTag(writer.stages(), key, inheritedTagValue(source));
            writer.plan().warn(u"gets-skipped-tag", QStringLiteral("%1 gets the tag baton-skipped, because %2"),
                               {key.toString(), skippedText(source)});
        }
    }
}

} // namespace baton
