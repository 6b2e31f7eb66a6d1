// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "model/topology/policy.h"
#include "tests/support/fleetbuilder.h"

namespace baton::test {

/// The master m, and its replicas a and b, which acknowledge and have its ten transactions.
struct ProtectedCluster {
    static constexpr qint64 kStartedAt = 5000;

    static QString upTo(int last) { return QStringLiteral("%1:1-%2").arg(ServerBuilder::uuid(1)).arg(last); }

    ProtectedCluster()
    {
        policy.durability.byFilter = {{QStringLiteral("*"), DurabilityPolicy::Lossless}};
        record.settingsDigest = policy.durability.digest();
        record.phase = DurabilityPhase::Protected;
        record.required = upTo(5);
        record.masterStartedAt = kStartedAt;
        builder.master(QStringLiteral("m"));
        for (const char *name : {"a", "b"})
            record.replicas.insert(keyOf(QString::fromLatin1(name)),
                                   {builder.replica(QString::fromLatin1(name)).server().instance.serverId, kStartedAt});
        for (const char *name : {"m", "a", "b"}) {
            Instance &one = instance(name);
            one.gtidExecuted = upTo(10);
            one.startedAt = kStartedAt;
            one.uptimeSeconds = 1000;
            one.semiSync = {.available = true, .replicaEnabled = true, .replicaStatus = one.readOnly};
            server(name).observation.lastSeenWall = Wall(100s);
        }
        instance("m").semiSync = {.available = true,
                                  .masterEnabled = true,
                                  .masterStatus = true,
                                  .masterTimeoutMs = kPolicySemiSync.timeoutMs,
                                  .waitForReplicaCount = 1,
                                  .clients = 2,
                                  .waitsAfterSync = true,
                                  .isAfterSync = true,
                                  .waitsWithoutReplicas = true};
    }

    Server &server(const char *name) { return builder.find(QString::fromLatin1(name)).server(); }
    Instance &instance(const char *name) { return server(name).instance; }
    AckReplica &entry(const char *name) { return record.replicas[server(name).key()]; }

    /// It has not responded for a minute.
    void lose(const char *name)
    {
        builder.find(QString::fromLatin1(name)).fails();
        server(name).observation.lastComplete = server(name).observation.failingSince = at(-1min);
    }

    Cluster cluster()
    {
        ServerRecord stored;
        stored.durability = record;
        server("m").marks.record = SharedRecord(stored);
        return builder.cluster();
    }

    FleetBuilder builder;
    DurabilityRecord record;
    Policy policy;
};

} // namespace baton::test
