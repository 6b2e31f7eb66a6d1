// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/discovery/queries/customqueries.h"

#include <QRegularExpression>

namespace baton {

/// Where a server's metadata comes from.
struct MetadataRules {
    CustomQueries queries; ///< which of them are configured; answers are in CustomQueryResults
    QRegularExpression dataCenter;
    QRegularExpression region;
    QRegularExpression physicalEnvironment;
    QMap<QString, QString> clusterNameToAlias;
    bool hasCredentialsQuery = false; ///< ReplicationCredentialsQuery is set
    bool bindsDataCenter = false;     ///< PreventCrossDataCenterMasterFailover: warns of servers without one
    bool bindsRegion = false;         ///< PreventCrossRegionMasterFailover
};

/// Fills in what the server does not say by itself. A query's answer wins over a pattern; where a query is configured, the known value
/// stays until there is a new one. `clusterName` is the one it had; `master` may be null; `override` is the alias that a person gave the
/// cluster, or empty.
void applyMetadata(const MetadataRules &rules, const CustomQueryResults &results, const ServerPtr &master,
                   const QString &clusterName, const QString &override, Server &server);

} // namespace baton
