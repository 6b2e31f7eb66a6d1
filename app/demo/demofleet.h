// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/wire.h"
#include "model/topology/fleet.h"

#include <QMap>

namespace baton {

/// The made-up servers of the demonstration, as a service would know them. What happens to them: DemoScript.
struct DemoFleet {
    struct Group {
        QString alias, domain;
        QString name;            ///< of the cluster at present
        bool isLossless = false; ///< its durability policy
    };
    QMap<InstanceKey, Server> servers;
    QList<Group> groups;

    Server &at(const QString &host) { return servers[keyOf(host)]; }
    static InstanceKey keyOf(const QString &host) { return {host, 3306}; }
    Group *groupOf(const QString &alias);
};

/// Several clusters, each with something to see: a healthy one with a delayed replica, one with every kind of trouble,
/// co-masters, one with more than sixty replicas, a server under maintenance.
DemoFleet makeDemoFleet(Mono now, Wall wall);

/// The cluster on which the failover is played.
constexpr QStringView kDemoStage = u"shop-main";

} // namespace baton
