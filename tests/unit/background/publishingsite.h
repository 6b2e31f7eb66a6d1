// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/decisions/decisionlog.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/unit/store/tempstore.h"

namespace baton::test {

/// A backend, and the clusters `main`, in which `b` and `c` replicate from `a` at first, and `blog`, which has only `x`.
struct PublishingSite : DecisionLog {
    HandClock clock;
    TempStore backend;
    int submitted = 0;
    bool hasQuorum = true;
    FleetBuilder servers;
    QString alias = QStringLiteral("main"), blogMaster = QStringLiteral("x");
    QStringList formerNames;

    PublishingSite() { arrange(QStringLiteral("abc")); }
    /// One letter for each server, the master first.
    void arrange(const QString &hosts)
    {
        servers = {};
        servers.master(hosts.left(1));
        for (const QChar host : hosts.mid(1))
            servers.replica(host);
    }
    Server &server(char host) { return servers.find(QChar::fromLatin1(host)).server(); }
    static InstanceKey db(char host) { return keyOf(QChar::fromLatin1(host)); }

    /// All servers have just been probed.
    FleetSnapshot probe() const
    {
        FleetBuilder other;
        other.master(blogMaster);
        Cluster main = servers.cluster(), blog = other.cluster();
        main.alias = alias;
        main.formerNames = formerNames;
        blog.alias = QStringLiteral("blog");
        FleetSnapshot fleet;
        for (Cluster *cluster : {&main, &blog}) {
            for (ServerPtr &one : cluster->servers) {
                Server probed = *one;
                probed.observation.lastSent = probed.observation.lastComplete = clock.now();
                one = std::make_shared<const Server>(probed);
                fleet.servers.insert(one->key(), one);
            }
            fleet.clusters.insert(cluster->name, std::make_shared<const Cluster>(*cluster));
        }
        return fleet;
    }
    /// Runs the function while that table cannot be read.
    void without(const QString &table, const std::function<void()> &function)
    {
        const QString rename = QStringLiteral("alter table %1 rename to %2"), hidden = QStringLiteral("hidden");
        QVERIFY(backend.db().write(rename.arg(table, hidden)).ok());
        function();
        QVERIFY(backend.db().write(rename.arg(hidden, table)).ok());
    }
    Outcome submit(const Decision &decision) override
    {
        ++submitted;
        if (!hasQuorum)
            return {Outcome::State::Unknown, QStringLiteral("no quorum"), {}};
        return StoreDecisionLog(backend.db()).submit(decision);
    }
};

} // namespace baton::test
