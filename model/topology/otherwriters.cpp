// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/otherwriters.h"

namespace baton {

QList<ServerPtr> writableOldMasters(const FleetSnapshot &fleet, const Cluster &cluster)
{
    QList<ServerPtr> found;
    for (const QString &name : cluster.formerNames) {
        const ServerPtr old = fleet.find(InstanceKey::parse(name).valueOr({}));
        if (old && !cluster.find(old->key()) && isLostInRecovery(old->marks) && !old->instance.readOnly)
            found << old;
    }
    return found;
}

QList<InstanceKey> otherWriters(const FleetSnapshot &fleet, const Cluster &cluster)
{
    QList<InstanceKey> keys;
    for (const ServerPtr &old : writableOldMasters(fleet, cluster)) {
        if (old->observation.valid())
            keys << old->key();
    }
    for (const OtherMaster &other : cluster.otherMasters) {
        if (other.isWritable && !other.isNamedApart)
            keys << other.key;
    }
    return keys;
}

} // namespace baton
