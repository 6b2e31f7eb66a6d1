// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientcommands.h"

#include "model/api/changecommands.h"
#include "server/client/clientprinters.h"

#include <algorithm>

namespace baton {

namespace {

/// The path of a change: `{c}` where it may name a cluster, `{d?}` where it may end before the destination.
QByteArray pathOf(const ChangeRoute &route)
{
    const auto count = [&route](std::string_view part) {
        return size_t(std::count_if(route.paths.begin(), route.paths.end(),
                                    [part](std::string_view path) { return path.find(part) != path.npos; }));
    };
    const std::string_view main = route.paths.front(); // `/api/NAME/:host/:port`
    QByteArray path = QByteArray(main.data(), qsizetype(main.size())).split('/').at(2);
    path += count(":clusterHint") > 0 ? "/{c}" : "/{i}";
    if (const size_t withDestination = count("Host/:"); withDestination > 0)
        path += withDestination == route.paths.size() ? "/{d}" : "/{d?}";
    for (const auto &[parameter, place] : {std::pair(":logFile", "/{n}"), {":seconds", "/{S}"}, {":process", "/{k}"}}) {
        if (count(parameter) > 0)
            path += place;
    }
    for (const QueryParameter &one : route.query) {
        if (one.name == "pattern" || one.name == "below")
            path += (path.contains('?') ? '&' : '?') + QByteArray(one.name == "below" ? "below={D?}" : "pattern={p?}");
    }
    return path;
}

ClientPrinter printerOf(ChangeRoute::Answer answer)
{
    switch (answer) {
    case ChangeRoute::Answer::Server:
    case ChangeRoute::Answer::Destination: return clientprint::key;
    case ChangeRoute::Answer::Place: return clientprint::belowMaster;
    case ChangeRoute::Answer::Moved: return clientprint::keys;
    case ChangeRoute::Answer::Recovery: return clientprint::successor;
    case ChangeRoute::Answer::Value: return clientprint::text;
    }
    return clientprint::nothing;
}

ClientCommand change(const ChangeCommand &command)
{
    return {command.name, pathOf(command.route), printerOf(command.route.answer), command.summary};
}

/// A change at its place in help, and with the words that it has there when they are not those of `baton help`.
ClientCommand change(const char *name, const char *prints = nullptr)
{
    ClientCommand row = change(*changeCommand(QString::fromLatin1(name)));
    row.prints = prints ? prints : row.prints;
    return row;
}

/// Puts the changes that have no row before `undo`.
QList<ClientCommand> withAllChanges(QList<ClientCommand> rows)
{
    const auto isNamed = [](const char *name) {
        return [name = QByteArrayView(name)](const ClientCommand &row) { return name == row.name; };
    };
    for (const ChangeCommand &command : changeCommands()) {
        const bool isOffered = *command.section && !command.route.paths.empty();
        if (isOffered && std::none_of(rows.cbegin(), rows.cend(), isNamed(command.name)))
            rows.insert(std::find_if(rows.cbegin(), rows.cend(), isNamed("undo")), change(command));
    }
    return rows;
}

} // namespace

const QList<ClientCommand> &clientCommands()
{
    namespace p = clientprint;
    // Rows read as a table.
    // clang-format off
    static const QList<ClientCommand> commands = withAllChanges({
        {"api", "", p::text, "The raw response of the endpoint -P"},
        {"which-api", "", p::text, "The endpoint that is used"},
        {"discover", "discover/{i}", p::key, "Probe a server and start monitoring it"},
        {"async-discover", "async-discover/{i}", p::asked, "The same, without waiting"},
        {"forget", "forget/{i}", p::nothing, "Stop monitoring a server"},
        {"forget-cluster", "forget-cluster/{c}", p::nothing, "Stop monitoring a cluster"},
        {"topology", "topology/{c}", p::text, "Draw a cluster's replication tree"},
        {"topology-tabulated", "topology-tabulated/{c}", p::text, "Draw the replication tree in columns"},
        {"topology-tags", "topology-tags/{c}", p::text, "Draw the replication tree with tags"},
        {"snapshot-topologies", "snapshot-topologies", p::text, "Take a snapshot of all topologies"},
        {"clusters", "clusters-info", p::clusterNames, "Names of all clusters"},
        {"clusters-alias", "clusters-info", p::clusterAliases, "name,alias of all clusters"},
        {"search", "search?s={I}", p::keys, "Search servers for the text in -i"},
        {"instance", "instance/{i}", p::key, "The full name of a known server"},
        {"which-instance", "instance/{i}", p::key, "The same"},
        {"instance-status", "topology/{i}", p::status, "A server's state in one line"},
        {"which-master", "instance/{i}", p::masterKey, "The master of a replica"},
        {"which-replicas", "instance-replicas/{i}", p::keys, "The replicas of a server"},
        {"which-broken-replicas", "instance-replicas/{i}", p::brokenKeys, "Those that stopped with an error"},
        {"which-cluster-instances", "cluster/{c}", p::keys, "A cluster's servers"},
        {"which-cluster", "cluster-info/{c}", p::clusterName, "The name of a cluster"},
        {"which-cluster-alias", "cluster-info/{c}", p::clusterAlias, "A cluster's alias"},
        {"which-cluster-master", "master/{c}", p::key, "A cluster's master"},
        {"which-cluster-domain", "cluster-info/{c}", p::clusterDomain, "A cluster's domain name"},
        {"all-clusters-masters", "masters", p::keys, "The writable master of each cluster"},
        {"all-instances", "all-instances", p::keys, "All known servers"},
        {"find", "all-instances#{p}", p::matchingKeys, "Servers whose host:port matches -pattern, a regular expression"},
        {"bulk-instances", "bulk-instances", p::keys, "The same, faster"},
        {"bulk-promotion-rules", "bulk-promotion-rules", p::promotionRules, "All registered promotion rules"},
        {"which-cluster-osc-replicas", "cluster-osc-replicas/{c}", p::keys, "Replicas whose lag should throttle a schema change"},
        {"which-cluster-osc-running-replicas", "cluster-osc-replicas/{c}", p::runningKeys, "Those of them that replicate"},
        {"downtimed", "downtimed/{c?}", p::keys, "Servers in downtime"},
        {"which-downtimed-instances", "downtimed/{c?}", p::keys, "The same"},
        {"which-lost-in-recovery", "downtimed", p::lostKeys, "Those that a recovery lost"},
        {"dominant-dc", "masters", p::dominantDataCenter, "The data centre with most masters"},
        {"submit-masters-to-kv-stores", "submit-masters-to-kv-stores/{a?}", p::keyValues, "Write masters to the key-value stores"},
        change("relocate"),
        change("relocate-replicas", "Move a server's replicas below another"),
        change("match", "The same by Pseudo-GTID"),
        change("match-up", "One tier up by Pseudo-GTID"),
        change("match-up-replicas", "All replicas one tier up by Pseudo-GTID; prints the new master"),
        change("match-replicas", "All replicas below another server by Pseudo-GTID; prints that one"),
        change("move-up", "One tier up"),
        change("move-below", "Below a sibling"),
        change("move-equivalent", "Same as relocate"),
        change("move-up-replicas", "All replicas one tier up"),
        change("make-co-master", "Form a pair with its master"),
        change("take-master", "Swap places with its master"),
        change("move-gtid", "Below another server by GTID"),
        change("move-replicas-gtid", "All replicas below another server by GTID; prints that one"),
        change("repoint", "Set the master, keep the position"),
        change("repoint-replicas", "The same for all replicas"),
        change("take-siblings", "Move its siblings below a replica"),
        change("regroup-replicas"),
        change("regroup-replicas-gtid", "The same by GTID only"),
        change("regroup-replicas-pgtid", "The same by Pseudo-GTID only"),
        change("regroup-replicas-bls", "The same for binlog servers"),
        change("rejoin", "Rejoin an old master as a replica"),
        change("undo", "Roll back the last move of a server or its replicas"),
        {"tags", "tags/{i}", p::lines, "name=value of a server's tags"},
        {"tag-value", "tag-value/{i}?tag={t}", p::text, "The value of a tag"},
        {"tag", "tag/{i}?tag={t}", p::key, "Add a tag"},
        {"untag", "untag/{i}?tag={t}", p::keys, "Remove a tag"},
        {"untag-all", "untag-all?tag={t}", p::keys, "Remove name=value everywhere"},
        {"tagged", "tagged?tag={t}", p::keys, "Servers that have these tags"},
        {"submit-pool-instances", "submit-pool-instances/{l}?instances={I}", p::text, "Replace the members of a pool"},
        {"which-heuristic-cluster-pool-instances", "heuristic-cluster-pool-instances/{c}/{l?}", p::keys, "Pooled servers of a cluster"},
        {"begin-downtime", "begin-downtime/{i}/{o}/{r}/{u}", p::key, "Begin a downtime"},
        {"end-downtime", "end-downtime/{i}", p::key, "End a downtime"},
        {"begin-maintenance", "begin-maintenance/{i}/{o}/{r}", p::key, "Lock a server"},
        {"end-maintenance", "end-maintenance/{i}", p::key, "Release a maintenance lock"},
        {"in-maintenance", "in-maintenance/{i}", p::textIfAny, "Print the server if it is in maintenance"},
        {"register-candidate", "register-candidate/{i}/{R}", p::key, "Set a promotion rule"},
        {"register-hostname-unresolve", "register-hostname-unresolve/{i}/{H}", p::key, "Give a host a virtual name"},
        {"deregister-hostname-unresolve", "deregister-hostname-unresolve/{i}", p::key, "Remove a host's virtual name"},
        {"resolve", "resolve/{i}", p::key, "The canonical name of a server that accepts connections"},
        {"reset-hostname-resolve-cache", "reset-hostname-resolve-cache", p::nothing, "Clear the host name cache"},
        change("stop-replica"),
        change("stop-replica-nice", "Stop replication once the relay log is applied"),
        change("start-replica"),
        change("restart-replica", "Stop and start replication"),
        change("reset-replica", "RESET REPLICA ALL"),
        {"detach-replica", "detach-replica/{i}", p::key, "Break replication reversibly"},
        {"reattach-replica", "reattach-replica/{i}", p::key, "Reattach a detached replica"},
        change("detach-replica-master-host", "Break replication reversibly"),
        change("reattach-replica-master-host"),
        change("skip-query", "Skip the failed transaction and start the SQL thread"),
        change("enable-gtid"),
        change("disable-gtid"),
        change("kill-query", "KILL QUERY"),
        change("kill-session", "KILL a client session"),
        {"which-gtid-errant", "instance/{i}", p::errant, "A replica's errant transactions"},
        {"locate-gtid-errant", "locate-gtid-errant/{i}", p::lines, "The binlogs that contain errant transactions"},
        change("gtid-errant-reset-master", "Remove errant GTIDs with RESET MASTER (deletes all binlogs)"),
        change("gtid-errant-inject-empty", "Inject empty transactions on the master for errant GTIDs"),
        change("enable-semi-sync-master", "Semi-sync, master's side, on"),
        change("disable-semi-sync-master", "Semi-sync, master's side, off"),
        change("enable-semi-sync-replica", "Semi-sync, replica's side, on"),
        change("disable-semi-sync-replica", "Semi-sync, replica's side, off"),
        {"restart-replica-statements", "restart-replica-statements/{i}?q={q?}", p::json, "Statements around -q, as JSON"},
        change("delay-replication", "Delay a replica by -S seconds"),
        {"can-replicate-from", "can-replicate-from/{i}/{d}", p::textIfAny, "Whether -i could replicate from -d"},
        {"can-replicate-from-gtid", "can-replicate-from-gtid/{i}/{d}", p::textIfAny, "The same by GTID"},
        {"is-replicating", "instance/{i}", p::keyIfRunning, "Print the replica if its IO and SQL threads run"},
        {"is-replication-stopped", "instance/{i}", p::keyIfStopped, "Print the replica if its IO and SQL threads are stopped"},
        change("set-read-only", "read_only on"),
        change("set-writeable", "read_only off"),
        change("flush-binary-logs", "Rotate binary logs"),
        change("purge-binary-logs", "Purge binary logs up to -n"),
        {"last-pseudo-gtid", "last-pseudo-gtid/{i}", p::text, "The newest Pseudo-GTID entry"},
        {"recover", "recover/{i}/{d?}", p::key, "Fail over a dead master, even if transactions are lost"},
        {"recover-lite", "recover-lite/{i}/{d?}", p::key, "Like recover, without hooks"},
        change("make-master"),
        change("graceful-master-takeover", "Switchover to -d"),
        change("graceful-master-takeover-auto", "Switchover to -d or the best replica"),
        change("force-master-failover", "Force a failover"),
        change("force-master-takeover", "Force a failover to -d"),
        {"rolling-restart", "rolling-restart/{c}/{d?}?at={T?}&window={W?}&switch-back={B?}", p::told, "Restart or upgrade all servers of a cluster, and show the progress"},
        {"schedule-switchover", "schedule-switchover/{c}/{d?}?at={T}&window={W?}", p::told, "graceful-master-takeover-auto at the time -at"},
        {"jobs", "v2/jobs/{c?}", p::jobLines, "Rolling restarts and scheduled switchovers"},
        {"job", "v2/job/{J}", p::told, "The tasks of -job, and its progress while it runs"},
        {"pause-job", "pause-job/{J}", p::jobLines, "Pause a rolling restart when the current server is back"},
        {"resume-job", "resume-job/{J}", p::told, "Resume it, and show the progress"},
        {"abort-job", "abort-job/{J}", p::jobLines, "Cancel a scheduled job, or end a rolling restart when the current server is back"},
        {"ack-cluster-recoveries", "ack-recovery/cluster/{c}?comment={r}", p::text, "Acknowledge a cluster's recoveries"},
        {"ack-instance-recoveries", "ack-recovery/instance/{i}?comment={r}", p::key, "Acknowledge a server's recoveries"},
        {"ack-all-recoveries", "ack-all-recoveries?comment={r}", p::text, "Acknowledge everything"},
        {"disable-global-recoveries", "disable-global-recoveries", p::text, "Automatic recoveries off"},
        {"enable-global-recoveries", "enable-global-recoveries", p::text, "Automatic recoveries on"},
        {"check-global-recoveries", "check-global-recoveries", p::text, "Whether automatic recovery is disabled"},
        {"pause-failover", "pause-failover/{c}?reason={r}&owner={o?}&duration={U?}", p::told, "Pause automatic recovery for one cluster"},
        {"resume-failover", "resume-failover/{c}", p::told, "End the pause"},
        {"failover-pauses", "v2/failover-pauses", p::toldOfEach, "The paused clusters"},
        {"failover-brake", "v2/failover-brake", p::told, "Whether the failover brake is engaged"},
        {"release-failover-brake", "release-failover-brake/{a}", p::told, "Release it for some clusters, or with '*' for all"},
        {"replication-analysis", "replication-analysis", p::analysis, "Current replication problems"},
        {"readiness", "v2/readiness/{c?}", p::toldOfEach, "Failover readiness: candidate, expected outage and blockers", p::allReady},
        {"history", "v2/history/{a}|v2/history/instance/{i}", p::happenings, "What was done to a server, or with -a in a cluster"},
        {"explain", "v2/explain/{a}|v2/explain/instance/{i}", p::told, "Why a server, or with -a a cluster, is or is not being recovered"},
        {"raft-leader", "raft-leader", p::text, "The raft leader"},
        {"raft-leader-hostname", "status", p::raftLeaderHost, "The host name of the raft leader"},
        {"raft-health", "raft-health", p::text, "Whether this node is in the quorum"},
        {"raft-elect-leader", "raft-yield-hint/{H}", p::text, "Yield to another node"},
    });
    // clang-format on
    return commands;
}

const ClientCommand *findClientCommand(const QString &name)
{
    for (const ClientCommand &command : clientCommands()) {
        if (name == QLatin1StringView(command.name))
            return &command;
    }
    return nullptr;
}

} // namespace baton
