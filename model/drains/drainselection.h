// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QRegularExpression>
#include <QSet>

namespace baton {

/// What an operator is going to switch off.
struct DrainSelection {
    enum class Kind { Server, Host, DataCenter };
    Kind kind = Kind::Server;
    QString name;
    bool operator==(const DrainSelection &) const = default;
};

/// `server`, `host` or `data-center`: the stored word, and the name of the API's parameter.
QString toString(DrainSelection::Kind kind);
/// `db1:3306`, `host db1` or `data centre east`
QString titleOf(const DrainSelection &selection);
/// What follows `baton drain` or `baton undrain` in a shell.
QString shellArguments(const DrainSelection &selection);

/// A machine on which a node of Baton, or its backend, runs.
struct BatonHost {
    QStringList names; ///< the first is shown
    QString member{};  ///< its name in the raft group
    bool responds = true;
    bool leads = false;
    QString dataCenter{}; ///< empty if it is unknown
};

struct BatonHosts {
    QList<BatonHost> nodes{};
    std::optional<BatonHost> backend{}; ///< a MySQL backend that the nodes share
    bool isRaft = false;
    bool allKnowDrains = true;
};

/// Adds to each host the names and the data centre of the servers that run there. Without any, `dataCenterPattern` places it.
BatonHosts withPlaces(BatonHosts hosts, const FleetSnapshot &fleet, const QRegularExpression &dataCenterPattern);

/// The selection with the name that Baton knows. An error if it matches nothing, or several hosts.
Result<DrainSelection> resolveSelection(const DrainSelection &typed, const FleetSnapshot &fleet,
                                        const BatonHosts &baton);

QSet<InstanceKey> selectedServers(const DrainSelection &selection, const FleetSnapshot &fleet);
bool isSelected(const DrainSelection &selection, const BatonHost &host);

} // namespace baton
