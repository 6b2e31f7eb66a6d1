// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/serverchanges.h"
#include "model/topology/skippedtransactions.h"

namespace baton {

/// The servers below do not get the skipped transaction either. In a ring, that ends before the server's own source.
inline void tagAsSkipped(const Change &change)
{
    const InstanceKey source = change.fleet.keyOf(change.server->instance.replication.master);
    change.writer.stages().stage(QStringLiteral("Remember it"));
    for (QList<InstanceKey> left{change.server->key()}; !left.isEmpty();) {
        const InstanceKey key = left.takeFirst();
        change.writer.stages()
            .step(StepKind::PutTag, key,
                  QStringLiteral("A failover avoids it until it is rebuilt, or you remove this tag."), OnFailure::Abort)
            .text = QStringLiteral("%1=%2").arg(kSkippedTag, change.order.by);
        for (const ServerPtr &replica : change.fleet.replicasOf(key)) {
            if (replica->key() != source && replica->key() != change.server->key())
                left << replica->key();
        }
    }
}

} // namespace baton
