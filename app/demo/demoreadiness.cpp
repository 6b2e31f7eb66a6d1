// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demomessages.h"
#include "app/demo/demomoves.h"
#include "model/assessment/assess.h"
#include "model/assessment/preview.h"
#include "model/durability/serverrecord.h"
#include "model/readiness/clusterstatement.h"

namespace baton {

/// Adds what a leader would know of the clusters that have a durability policy.
static DemoFleet withDurabilityRecords(DemoFleet fleet)
{
    for (const DemoFleet::Group &group : std::as_const(fleet.groups)) {
        if (!group.isLossless)
            continue;
        Server &master = fleet.servers[InstanceKey::fromString(group.name).valueOr({})];
        const QString gtids = master.instance.version.isMariaDb()
            ? QStringLiteral("0-1-100")
            : master.instance.serverUuid + QStringLiteral(":1-100");
        DurabilityRecord record{.phase = DurabilityPhase::Protected, .confirmed = master.observation.lastSeenWall};
        for (Server &server : fleet.servers) {
            Instance &instance = server.instance;
            instance.startedAt = 1;
            if (server.clusterName == group.name)
                instance.gtidExecuted = instance.replication.retrievedGtid = gtids;
            if (instance.replication.master == master.key() && instance.semiSync.replicaEnabled)
                record.replicas.insert(server.key(), {.serverId = instance.serverId, .startedAt = 1});
        }
        if (record.replicas.isEmpty())
            record.phase = DurabilityPhase::Alone;
        master.instance.crashSafety.syncsBinlog = master.instance.crashSafety.flushesLog = true;
        master.marks.record = SharedRecord(ServerRecord{record});
    }
    return fleet;
}

FleetSnapshot demoLeaderSnapshot(const DemoFleet &fleet)
{
    FleetSnapshot snapshot = demoSnapshot(withDurabilityRecords(fleet));
    snapshot.clusters.removeIf([](const auto &one) { return one.value()->servers.isEmpty(); });
    return snapshot;
}

Policy demoPolicy()
{
    Policy policy;
    policy.recoverMasterFilters << QStringLiteral("*");
    return policy;
}

QList<Assessment> demoAssessments(const DemoFleet &fleet, const Plan &running,
                                  const QHash<QString, QList<ClusterProblem>> &drainProblems, Mono now)
{
    FleetFacts facts =
        fleetFactsOf(std::make_shared<const FleetSnapshot>(demoLeaderSnapshot(fleet)), demoPolicy(), now);
    facts.drainProblems = drainProblems;
    QList<Assessment> all;
    for (const Explanation &told : explainFleet(facts)) {
        OpenItems items;
        if (told.cluster->find(running.oldMaster) || told.cluster->find(running.successor))
            items.plans.append({running});
        all << assess(told, items);
    }
    return all;
}

QJsonObject demoPreview(const DemoFleet &fleet, const Plan &plan, Mono now)
{
    return previewJson(plan, demoLeaderSnapshot(fleet), demoPolicy(), now);
}

QList<QJsonObject> demoReadiness(const DemoFleet &fleet, Mono now)
{
    const auto milliseconds = [](Duration duration) {
        return qint64(std::chrono::floor<std::chrono::milliseconds>(duration).count());
    };
    const FleetSnapshot snapshot = demoLeaderSnapshot(fleet);
    QList<QJsonObject> list;
    for (const DemoFleet::Group &group : fleet.groups) {
        const ClusterPtr cluster = snapshot.clusters.value(group.name);
        const auto told = cluster ? readinessOf(*cluster, GateContext(), demoPolicy(), now) : std::nullopt;
        if (!told)
            continue;
        QJsonArray blockers;
        for (const GateVerdict &blocker : told->blockers)
            blockers << QJsonObject{{QStringLiteral("gate"), toString(blocker.gate)},
                                    {QStringLiteral("why"), blocker.why},
                                    {QStringLiteral("remedy"), blocker.remedy},
                                    {QStringLiteral("whyPhrase"), phraseJson(blocker.why)},
                                    {QStringLiteral("remedyPhrase"), phraseJson(blocker.remedy)}};
        const QJsonValue successor =
            told->successor.isValid() ? QJsonValue(DemoMessages::key(told->successor)) : QJsonValue();
        list << QJsonObject{{QStringLiteral("cluster"), group.name},
                            {QStringLiteral("ready"), told->ready()},
                            {QStringLiteral("successor"), successor},
                            {QStringLiteral("expectedOutageMs"), milliseconds(told->expected)},
                            {QStringLiteral("worstOutageMs"), milliseconds(told->worst)},
                            {QStringLiteral("protection"), toJson(told->protection)},
                            {QStringLiteral("statement"), clusterStatement(*told)},
                            {QStringLiteral("blockers"), blockers}};
    }
    return list;
}

} // namespace baton
