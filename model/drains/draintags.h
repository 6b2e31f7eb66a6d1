// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drain.h"
#include "model/topology/policy.h"

namespace baton {

/// The drain has switched off the replica side of semi-sync here, which Baton does not manage in this cluster.
constexpr QStringView kWasAcknowledgingTag = u"baton-was-acknowledging";

struct TagChange {
    InstanceKey server;
    QStringView tag;
    QString value; ///< empty: the tag is removed
    bool operator==(const TagChange &) const = default;
};

/// What makes the tags of drainedservers.h agree with these drains. It also removes those that no drain explains, as after a restore.
QList<TagChange> drainTagChanges(const QList<DrainStatus> &drains, const FleetSnapshot &fleet, const Policy &policy);

/// Whether it has a tag that the leader must attend to even without a drain.
bool hasDrainTags(const Server &server);

} // namespace baton
