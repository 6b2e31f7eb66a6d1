// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/usecases/ports.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"

#include <QScopeGuard>
#include <atomic>
#include <mutex>
#include <thread>
#include <vector>

namespace baton::test {

/// The server `dbN:PORT`, N being the port's last digit: a MariaDB that answered just now, below `masterPort` unless that is 0.
inline std::shared_ptr<Server> makeServer(const Clock &clock, int port, int masterPort = 0)
{
    const auto nameAt = [](int at) { return QStringLiteral("db%1:%2").arg(at % 10).arg(at); };
    ServerBuilder built(nameAt(port), port);
    if (masterPort != 0)
        built.below(nameAt(masterPort)).with([](Server &server) {
            server.instance.lagSeconds = server.instance.replication.secondsBehindMaster = 0;
        });
    Server &server = built.mariaDb({}).server();
    server.clusterName = nameAt(masterPort != 0 ? masterPort : port);
    Observation &seen = server.observation;
    seen.lastSent = seen.lastAnswered = seen.lastComplete = clock.now();
    seen.lastSeenWall = seen.lastCheckedWall = seen.lastAttemptedWall = clock.wall();
    return std::make_shared<Server>(server);
}

/// A fleet that the test puts together.
struct FleetTwin final : FleetView {
    FleetPtr snapshot = std::make_shared<FleetSnapshot>();
    QList<FindingView> views;
    QList<Readiness> ready;

    QList<Readiness> readiness() const override { return ready; }
    FleetPtr fleet() const override { return snapshot; }
    QList<FindingView> findings(const QString &cluster) const override
    {
        QList<FindingView> list;
        for (const FindingView &view : views) {
            if (cluster.isEmpty() || view.finding.facts.clusterName == cluster)
                list.append(view);
        }
        return list;
    }
    /// Publishes a new snapshot with these servers added, clustered by their clusterName.
    void put(const QList<ServerPtr> &servers, const QString &alias = {})
    {
        auto next = std::make_shared<FleetSnapshot>(*snapshot);
        next->version++;
        QHash<QString, std::shared_ptr<Cluster>> clusters;
        for (const ServerPtr &server : servers)
            next->servers.insert(server->key(), server);
        QList<ServerPtr> all = next->servers.values();
        std::sort(all.begin(), all.end(), [](const ServerPtr &a, const ServerPtr &b) { return a->key() < b->key(); });
        for (const ServerPtr &server : all) {
            auto &cluster = clusters[server->clusterName];
            if (!cluster) {
                cluster = std::make_shared<Cluster>();
                cluster->name = server->clusterName;
                const ClusterPtr before = snapshot->clusters.value(server->clusterName);
                cluster->alias = !alias.isEmpty() ? alias : before ? before->alias : cluster->name;
            }
            cluster->servers.append(server);
        }
        next->clusters.clear();
        for (const auto &cluster : clusters)
            next->clusters.insert(cluster->name, cluster);
        snapshot = next;
    }
};

/// What is wrong with the server dbN:330N of the cluster db1:3301.
inline FindingView findingOf(int port, bool actionable, Gate gate)
{
    FindingView view;
    view.finding.facts.key = {QStringLiteral("db%1").arg(port % 10), port};
    view.finding.facts.clusterName = QStringLiteral("db1:3301");
    view.finding.actionable = actionable;
    view.finding.description = QStringLiteral("It is ill.");
    view.gate.gate = gate;
    view.gate.why = QStringLiteral("Because.");
    return view;
}

/// Answers from a thread of its own, as the real one may.
struct DiscoveryTwin final : Discovery {
    std::function<Result<ServerPtr>(const InstanceKey &)> answer;
    std::vector<std::thread> threads;
    ~DiscoveryTwin() override { join(); }
    void join()
    {
        for (std::thread &thread : threads)
            thread.join();
        threads.clear();
    }
    void discover(const InstanceKey &key, std::function<void(Result<ServerPtr>)> done) override
    {
        threads.emplace_back([result = answer(key), done = std::move(done)] { done(result); });
    }
};

/// Recoveries in memory; with `failure` every question fails.
struct HistoryTwin final : RecoveryHistory {
    QList<Recovery> recoveries;
    QList<RecoveryAuditLine> lines;
    QList<StepRecord> steps;
    std::optional<Plan> plan;
    std::optional<Error> failure;
    RecoveryFilter asked;
    std::atomic<int> lists = 0; ///< how many times list() has returned
    std::mutex mutex;

    Result<QList<Recovery>> list(const RecoveryFilter &filter) override
    {
        const auto count = qScopeGuard([this] { ++lists; }); // when the answer has been copied
        const std::lock_guard lock(mutex);
        asked = filter;
        if (failure)
            return *failure;
        if (filter.uid.isEmpty())
            return recoveries;
        QList<Recovery> found;
        for (const Recovery &each : recoveries) {
            if (each.uid == filter.uid)
                found.append(each);
        }
        return found;
    }
    Result<QList<RecoveryAuditLine>> auditLines(const QString &) override
    {
        const std::lock_guard lock(mutex);
        if (failure)
            return *failure;
        return lines;
    }
    Result<RecoveryDossier> dossier(const QString &uid) override
    {
        const std::lock_guard lock(mutex);
        if (recoveries.isEmpty() || recoveries.first().uid != uid)
            return Error{ErrorCode::NotFound, QStringLiteral("No recovery has the uid %1.").arg(uid)};
        return RecoveryDossier{recoveries.first(), plan, steps, lines};
    }
};

struct ReloadTwin final : ConfigurationReload {
    QStringList asked;
    Result<QStringList> answer = QStringList{QStringLiteral("/etc/orchestrator.conf.json")};
    void reload(const QString &extraFile, std::function<void(const Result<QStringList> &)> done) override
    {
        asked.append(extraFile);
        done(answer);
    }
};

struct NodeTwin final : NodeView {
    NodeFacts facts{true,
                    {},
                    QStringLiteral("node1"),
                    QString(64, u'a'),
                    true,
                    QStringLiteral("node1"),
                    QString(64, u'a'),
                    {},
                    {},
                    QStringLiteral("0.1.0"),
                    QStringLiteral("/tmp/baton.sqlite3"),
                    {},
                    false,
                    false,
                    {}};
    NodeFacts node() const override { return facts; }
};

} // namespace baton::test
