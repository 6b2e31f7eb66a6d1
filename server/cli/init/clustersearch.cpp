// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/init/clustersearch.h"

#include "model/topology/identity.h"

namespace baton::init {

using namespace Qt::StringLiterals;

/// Where a server gets its writes from; no host for a master.
static InstanceKey upstreamOf(const Instance &server)
{
    if (!server.isReplica())
        return server.isMaster() ? InstanceKey{} : server.group.primary;
    const InstanceKey &master = server.replication.master;
    // A replica's 127.0.0.1 is its own machine, not this one.
    return isLoopback(master.host) && !isLoopback(server.key.host) ? InstanceKey{server.key.host, master.port} : master;
}

static qsizetype placeOf(const Instance &server, const QList<Instance> &among)
{
    return std::find_if(among.cbegin(), among.cend(),
                        [&server](const Instance &other) {
                            return other.key == server.key
                                || (identityOf(server) != 0 && identityOf(server) == identityOf(other));
                        })
        - among.cbegin();
}

Result<Instance> findWritableMaster(const Instance &start, const ReadServer &read)
{
    QList<Instance> chain{start};
    qsizetype top = 0; // the master, or the first of the co-masters
    while (!upstreamOf(chain.last()).host.isEmpty()) {
        const InstanceKey key = upstreamOf(chain.last());
        const Result<Instance> next = read(key);
        if (!next)
            return next.error().within(u"%1 is a replica, so the account must be created on its master %2"_s.arg(
                chain.last().key.toString(), key.toString()));
        top = placeOf(*next, chain);
        if (top < chain.size())
            break;
        chain << *next;
    }
    for (const Instance &master : chain.mid(top)) {
        if (!master.readOnly)
            return master;
    }
    return Error{
        ErrorCode::Conflict,
        u"The master %1 is read-only, so it may have been replaced. Name the current master, or run SET GLOBAL read_only=0 on this one."_s
            .arg(chain.at(top).key.toString())};
}

/// Without report_host, each replica's host is tried with each replica's port. Once a master's replicas are all found, the other
/// combinations are no failures.
static void dropWrongGuesses(FoundCluster &found)
{
    for (const Instance &master : std::as_const(found.servers)) {
        const auto reached =
            std::count_if(found.servers.cbegin(), found.servers.cend(),
                          [&master](const Instance &one) { return master.replicas.contains(one.key); });
        if (reached < std::max(1, master.binlogReaders))
            continue;
        for (const InstanceKey &guess : master.replicas)
            found.failures.remove(guess);
    }
}

/// Such a guess can also lead to a server of another cluster on the same host.
static bool isReplicaIn(const FoundCluster &found, const Instance &server, const ReadServer &read)
{
    if (!server.isReplica())
        return false;
    if (found.addresses.contains(upstreamOf(server)))
        return true;
    const Result<Instance> master = read(upstreamOf(server));
    return !master || placeOf(*master, found.servers) < found.servers.size();
}

FoundCluster findCluster(const QList<InstanceKey> &starts, const ReadServer &read)
{
    FoundCluster found;
    QList<InstanceKey> queue, certain = starts;
    const auto add = [](QList<InstanceKey> &list, const QList<InstanceKey> &keys) {
        for (const InstanceKey &key : keys) {
            if (key.isValid() && !list.contains(key))
                list << key;
        }
    };
    add(queue, starts);
    for (qsizetype next = 0; next < queue.size(); ++next) {
        const Result<Instance> server = read(queue.at(next));
        if (!server) {
            found.failures.insert(queue.at(next), server.error());
            continue;
        }
        if (!certain.contains(queue.at(next)) && !isReplicaIn(found, *server, read))
            continue;
        add(found.addresses, {queue.at(next), server->key});
        add(certain, QList{upstreamOf(*server)} + server->group.members);
        add(queue, certain + server->replicas);
        const qsizetype place = placeOf(*server, found.servers);
        if (place == found.servers.size())
            found.servers << *server;
        else if (isLoopback(found.servers.at(place).key.host) && !isLoopback(server->key.host))
            found.servers[place] = *server;
    }
    dropWrongGuesses(found);
    return found;
}

} // namespace baton::init
