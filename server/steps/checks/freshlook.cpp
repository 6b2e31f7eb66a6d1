// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/checks/freshlook.h"

#include "model/gtid/errantgtids.h"
#include "model/gtid/transactions.h"
#include "model/planning/topologywalk.h"
#include "model/topology/multisource.h"
#include "server/mysql/probe/filterreader.h"

#include <future>

namespace baton {

namespace {

constexpr Duration kLookBudget = 1s;
/// For a server that answered lately: it may only be busy, and a person waits for the plan.
constexpr Duration kBusyBudget = 5s;
constexpr Duration kLogsBudget = 500ms; ///< the server may wait for a lock; without an answer its logs are unknown

/// Also knows a virtual name that the service has not looked up yet.
InstanceKey keyBehind(const FleetSnapshot &fleet, const InstanceKey &given)
{
    QList<InstanceKey> named;
    if (given.isValid() && !fleet.find(given)) {
        for (const ServerPtr &server : fleet.servers) {
            if (server->marks.virtualName == given.host && server->key().port == given.port)
                named << server->key();
        }
    }
    return named.size() == 1 ? named.first() : fleet.keyOf(given);
}

/// Gives the master the name by which the fleet knows it: the replica may use another one.
void nameMaster(const FleetSnapshot &fleet, const Instance &before, Instance &fresh)
{
    Replication &link = fresh.replication;
    const Replication &was = before.replication;
    const InstanceKey given = link.masterGiven.host.isEmpty() ? link.master : link.masterGiven;
    link.master = given == was.masterGiven && !given.host.isEmpty() ? was.master : keyBehind(fleet, given);
}

Result<Look> ask(ServerJobs &jobs, const Server &server, Extent extent, Duration budget)
{
    return jobs.with<Look>(server.key(), budget,
                           [&clock = jobs.clock(), server, extent](ServerJob &job) -> Result<Look> {
                               Look seen;
                               seen.times.sent = clock.now();
                               job.memory.extent = extent;
                               job.memory.introduced.reset(); // `server` may be from before a restart
                               seen.result = probe(job.link, job.memory, server.instance);
                               seen.times.done = clock.now();
                               seen.times.wall = clock.wall();
                               if (seen.result.answered)
                                   job.instance = seen.result.instance;
                               return seen;
                           });
}

Result<LogCoverage> askForLogs(ServerJobs &jobs, const InstanceKey &server, Duration budget)
{
    const auto read = [](ServerJob &job) -> Result<LogCoverage> { return readLogCoverage(job.link, job.instance); };
    return jobs.with<LogCoverage>(server, budget, read);
}

/// For a MariaDB; MySQL has told it as gtid_purged.
void addLogStart(ServerJobs &jobs, Instance &instance)
{
    // Commits that wait for an acknowledgement hold the lock that the question needs, and only a new replica may release them.
    const bool commitsMayWait = instance.semiSync.masterStatus && !instance.readOnly;
    const Result<LogCoverage> logs = askForLogs(jobs, instance.key, commitsMayWait ? kLogsBudget : kBusyBudget);
    instance.gtidLogStart = logs.valueOr({}).start;
    instance.logsUnseen = !logs.ok() && !commitsMayWait;
}

Server askedNow(ServerJobs &jobs, const FleetSnapshot &fleet, const ServerPtr &before)
{
    const Mono sent = jobs.clock().now();
    const Result<Look> look =
        ask(jobs, *before, Extent::Whole, before->observation.valid() ? kBusyBudget : kLookBudget);
    if (!look.ok())
        return afterMissedDeadline(*before, sent, jobs.clock().now());
    Server after = afterProbe(*before, look->result, look->times);
    after.observation.roundTrip = jobs.roundTripTo(before->key()); // this look has had to connect first
    nameMaster(fleet, before->instance, after.instance);
    if (look->result.complete && after.instance.version.isMariaDb())
        addLogStart(jobs, after.instance);
    return after;
}

Result<Look> askForLogsToo(ServerJobs &jobs, const Server &server)
{
    // With heartbeats, which tell whether its master lives.
    Result<Look> look = ask(jobs, server, Extent::Witness, kLookBudget);
    if (!look.ok() || !look->result.complete)
        return look;
    Look complete = *look;
    complete.logs = askForLogs(jobs, server.key(), kLogsBudget).valueOr({});
    return complete;
}

} // namespace

std::vector<Result<Look>> lookAtLogsToo(ServerJobs &jobs, const QList<ServerPtr> &servers)
{
    std::vector<std::future<Result<Look>>> asked;
    for (const ServerPtr &server : servers)
        asked.push_back(std::async(std::launch::async, [&jobs, server] { return askForLogsToo(jobs, *server); }));
    std::vector<Result<Look>> looks;
    for (std::future<Result<Look>> &one : asked)
        looks.push_back(one.get());
    return looks;
}

Server seenWhole(const Server &before, const Result<Look> &look, Mono now)
{
    if (!look.ok() || !look->result.complete)
        return afterMissedDeadline(before, now - kLookBudget, now);
    Server after = afterProbe(before, look->result, look->times);
    after.instance = remembering(seenThrough(after.instance, before.instance.replication.channel), before.instance);
    after.instance.gtidLogStart = look->logs.start;
    after.instance.logsInPart = look->logs.inPart;
    return after;
}

/// Compares the new answers of replicas and their masters: in the fleet's own state this may be one poll old.
static void findErrant(const FleetSnapshot &before, Mono began, const QSet<InstanceKey> &keys, FleetSnapshot &fleet)
{
    for (const InstanceKey &key : keys) {
        const ServerPtr seen = fleet.find(key);
        const ServerPtr master = fleet.find(seen->instance.replication.master);
        if (!master || !keys.contains(master->key()) || !seen->observation.valid())
            continue;
        Server then = *before.find(key);
        then.observation.lastComplete = began;
        Server after = *seen;
        after.instance.gtidErrant = errantGtids(then, after, *master);
        fleet.servers.insert(key, std::make_shared<const Server>(std::move(after)));
    }
}

/// For the masters of replicas with filters.
static void addConfiguredFilters(ServerJobs &jobs, const QSet<InstanceKey> &keys, FleetSnapshot &fleet)
{
    QSet<InstanceKey> masters;
    for (const InstanceKey &key : keys) {
        if (const Replication &link = fleet.find(key)->instance.replication;
            link.hasFilters && keys.contains(link.master))
            masters.insert(link.master);
    }
    for (const InstanceKey &key : std::as_const(masters)) {
        Server master = *fleet.find(key);
        if (!master.observation.valid())
            continue;
        using Filters = std::optional<QString>;
        const auto read = [version = master.instance.version](ServerJob &job) -> Result<Filters> {
            return readConfiguredFilters(job.link, version);
        };
        master.instance.configuredFilters = jobs.with<Filters>(key, kLookBudget, read).valueOr(std::nullopt);
        fleet.servers.insert(key, std::make_shared<const Server>(std::move(master)));
    }
}

void lookAt(ServerJobs &jobs, QList<InstanceKey> keys, FleetSnapshot &fleet, QSet<InstanceKey> &asked)
{
    const FleetSnapshot before = fleet;
    const Mono began = jobs.clock().now();
    while (!keys.isEmpty()) {
        std::vector<std::future<Server>> answers;
        for (const InstanceKey &key : std::as_const(keys)) {
            const ServerPtr known = fleet.find(key);
            if (!known || asked.contains(known->key()))
                continue;
            asked.insert(known->key());
            answers.push_back(
                std::async(std::launch::async, [&jobs, &fleet, known] { return askedNow(jobs, fleet, known); }));
        }
        std::vector<Server> servers;
        for (std::future<Server> &answer : answers)
            servers.push_back(answer.get());
        keys.clear();
        for (Server &server : servers) {
            keys << fleet.keyOf(server.instance.replication.master);
            const InstanceKey key = server.key();
            fleet.servers.insert(key, std::make_shared<const Server>(std::move(server)));
        }
    }
    findErrant(before, began, asked, fleet);
    addConfiguredFilters(jobs, asked, fleet);
    placeAttachedLately(fleet, asked);
}

} // namespace baton
