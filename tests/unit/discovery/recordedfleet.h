// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/currentmaster.h"
#include "model/membership/recordupdates.h"
#include "server/discovery/fleetstate.h"
#include "tests/support/fleetbuilder.h"

namespace baton::test {

/// The master `a` and its replicas `b` and `c`, placed as the watch does it, and with the records that a leader would store.
class RecordedFleet
{
public:
    using Change = std::function<void(Instance &)>;

    explicit RecordedFleet(bool isMariaDb = false) : m_isMariaDb(isMariaDb)
    {
        int number = 0;
        for (const char16_t *name : {u"a", u"b", u"c"}) {
            ServerBuilder server(QString::fromUtf16(name), ++number);
            if (number > 1)
                server.below(QStringLiteral("a"));
            if (isMariaDb)
                server.mariaDb({});
            m_started.insert(server.server().key(), wall() - 1h);
            write(1, 10)(server.server().instance);
            respond(server.server());
        }
        keep();
    }

    /// It has these transactions of the server with that number.
    Change write(int writer, int count) const
    {
        return [=, isMariaDb = m_isMariaDb](Instance &one) {
            const QString own =
                isMariaDb ? QStringLiteral("0-%1-").arg(writer) : ServerBuilder::uuid(writer) + QStringLiteral(":1-");
            QStringList parts = one.gtidExecuted.split(u',', Qt::SkipEmptyParts);
            parts = isMariaDb ? one.gtidBinlogState.split(u',', Qt::SkipEmptyParts) : parts;
            parts.removeIf([&own](const QString &part) { return part.startsWith(own); });
            parts << own + QString::number(count);
            one.gtidExecuted = isMariaDb ? parts.last() : parts.join(u',');
            one.gtidBinlogState = isMariaDb ? parts.join(u',') : QString();
        };
    }
    static Change below(const char *source)
    {
        return [source](Instance &one) {
            one.replication = ServerBuilder({}, 0).below(QLatin1StringView(source)).server().instance.replication;
            one.readOnly = true;
        };
    }
    static void reset(Instance &one) { one.replication = {}; }
    static void writable(Instance &one) { one.readOnly = false; }
    static void readOnly(Instance &one) { one.readOnly = true; }
    static void wipe(Instance &one) { one.gtidExecuted = one.gtidBinlogState = QString(); }
    static Change ids(int serverId, int uuid)
    {
        return [=](Instance &one) {
            one.serverId = quint32(serverId);
            one.serverUuid = one.version.isMariaDb() ? QString() : ServerBuilder::uuid(uuid);
        };
    }

    /// The server responds, a second after the last event.
    void probe(const char *name, std::initializer_list<Change> changes = {})
    {
        Server server = *find(name);
        for (const Change &change : changes)
            change(server.instance);
        respond(server);
    }
    void restart(const char *name, std::initializer_list<Change> changes = {})
    {
        m_started.insert(key(name), wall() + 500ms);
        probe(name, changes);
    }
    void fail(const char *name)
    {
        m_now += 1s;
        Server server = *find(name);
        server.observation.contact = Contact::Unreachable;
        server.observation.failingSince = server.observation.lastSent = at(m_now);
        state.put(server);
    }
    /// The leader works, and probes the servers that respond, until it has nothing more to store.
    void keep()
    {
        constexpr int kMostRounds = 8;
        for (int round = 0; round < kMostRounds; ++round) {
            const FleetPtr before = fleet();
            for (const ServerPtr &server : before->servers) {
                if (server->observation.valid())
                    respond(*server);
            }
            marks.records = updatedRecords(*fleet(), wall());
            state.setMarks(marks);
        }
    }
    void store(const ClusterRecord &record)
    {
        marks.records.insert(record.id, std::make_shared<const ClusterRecord>(record));
        state.setMarks(marks);
    }

    static InstanceKey key(const char *name) { return keyOf(QLatin1StringView(name)); }
    Wall wall() const { return Wall(1'800'000'000s) + m_now; }
    FleetPtr fleet() { return m_fleet = state.commit().fleet; }
    ServerPtr find(const char *name) { return fleet()->find(key(name)); }
    Cluster tree(const char *name) { return *fleet()->clusterOf(key(name)); }
    ClusterRecord record(const char *name) { return tree(name).record ? *tree(name).record : ClusterRecord(); }
    CurrentMaster current(const char *name = "a") { return currentMaster(tree(name)); }

    FleetState state;
    FleetMarks marks;

private:
    void respond(Server server)
    {
        m_now += 1s;
        Observation &seen = server.observation;
        seen.contact = Contact::Answered;
        seen.failingSince = kNever;
        seen.lastSent = seen.lastAnswered = seen.lastComplete = at(m_now);
        seen.lastSeenWall = wall();
        server.instance.uptimeSeconds = (wall() - m_started.value(server.key())) / 1s;
        server.instance.startedAt = m_started.value(server.key()).time_since_epoch() / 1s;
        state.put(std::move(server));
    }

    const bool m_isMariaDb;
    Duration m_now{};
    QHash<InstanceKey, Wall> m_started;
    FleetPtr m_fleet; ///< keeps the result of fleet() alive for a loop
};

} // namespace baton::test
