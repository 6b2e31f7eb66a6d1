// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/identity.h"

#include <QJsonObject>

namespace baton {

/// The IP address at which a server last responded, and what it said of itself there. The JSON is a stored format.
struct LastSeen {
    QString address; ///< empty for a server that is known by an IP address
    ServerIdentity identity;

    static LastSeen of(const Server &server);
    static LastSeen fromJson(const QJsonObject &json);
    QJsonObject toJson() const;
    void applyTo(Server &server) const;
    bool operator==(const LastSeen &) const = default;
};

/// When the server started, by Baton's clock and to a second.
Wall lastStartOf(const Server &server);

/// Somebody has made `master` a replica of `source`, which has not responded since. Its last response makes them look like co-masters.
bool isInUnprovenRing(const Server &master, const ServerPtr &source);

} // namespace baton
