// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drainforecast.h"

// What becomes of an operator's request to drain.

namespace baton {

/// The ordered drain with what it would do in each cluster, and with the consents that it gets if it is confirmed. It takes the place of
/// one in `all` with the same selection and owner. `ordered` has no id and no servers.
DrainStatus previewDrain(Drain ordered, const QList<Drain> &all, const FleetSnapshot &fleet, const Policy &policy,
                         const BatonHosts &baton);

/// A note on each other drain in force that has some of its servers.
Phrases overlappingDrains(const Drain &drain, const QList<Drain> &all, const FleetSnapshot &fleet);
/// What names that drain after `baton drain` or `baton undrain`, whoever runs the command.
QString shellArguments(const Drain &drain);

/// The clusters of that preview that lose their protection or their last candidate, and for which no drain has a consent yet.
QStringList clustersLackingConsent(const DrainStatus &preview, const QList<Drain> &all);

/// The same for previews that move the same masters, and leave the same clusters unprotected.
QString hashOf(const DrainStatus &preview);

/// Whether one of these drains may leave the cluster of these servers unprotected.
bool hasConsent(const QList<InstanceKey> &servers, const QList<Drain> &all);

} // namespace baton
