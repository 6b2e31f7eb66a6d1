// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QMap>

namespace baton {

/// The first alias of ClusterNameToAlias (in the order of its patterns) whose pattern matches the cluster's name anywhere;
/// empty for none.
QString aliasByPattern(const QMap<QString, QString> &clusterNameToAlias, const QString &clusterName);

/// A change of master does not rename a cluster, even if a pattern gives the new master another alias. Returns the alias that is stored
/// for one of `members`, if a pattern still gives it to one of them; otherwise nothing. `stored` is by cluster name.
QString aliasToKeep(const QList<InstanceKey> &members, const QHash<QString, QString> &stored,
                    const QMap<QString, QString> &clusterNameToAlias);

/// The alias of each cluster (cluster name → alias), as its servers suggest it. Suggestions of servers that were lost in a recovery do
/// not count, nor does one by which a former master would take back the alias that its successor's cluster has now. Of several
/// suggestions that of an answering server wins, then of a writeable one, then of the one with more replicas. No two clusters get the
/// same alias. Without a suggestion the alias is the cluster's name.
QHash<QString, QString> suggestedAliases(const FleetSnapshot &fleet);

} // namespace baton
