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
        {"api", "", p::text, "The answer to -P, as it is"},
        {"which-api", "", p::text, "The endpoint that is used"},
        {"discover", "discover/{i}", p::key, "Ask a server and keep it under watch"},
        {"async-discover", "async-discover/{i}", p::asked, "The same, without waiting"},
        {"forget", "forget/{i}", p::nothing, "Stop watching a server"},
        {"forget-cluster", "forget-cluster/{c}", p::nothing, "Stop watching a cluster's servers"},
        {"topology", "topology/{c}", p::text, "Draw a cluster's replication tree"},
        {"topology-tabulated", "topology-tabulated/{c}", p::text, "Draw it in columns"},
        {"topology-tags", "topology-tags/{c}", p::text, "Draw it with tags"},
        {"snapshot-topologies", "snapshot-topologies", p::text, "Record all topologies as they are now"},
        {"clusters", "clusters-info", p::clusterNames, "Names of all clusters"},
        {"clusters-alias", "clusters-info", p::clusterAliases, "name,alias of all clusters"},
        {"search", "search?s={I}", p::keys, "Servers in whose description -i stands"},
        {"instance", "instance/{i}", p::key, "The full name of a known server"},
        {"which-instance", "instance/{i}", p::key, "The same"},
        {"instance-status", "topology/{i}", p::status, "A server's state in one line"},
        {"which-master", "instance/{i}", p::masterKey, "The master of a replica"},
        {"which-replicas", "instance-replicas/{i}", p::keys, "The replicas of a server"},
        {"which-broken-replicas", "instance-replicas/{i}", p::brokenKeys, "Those that stopped with an error"},
        {"which-cluster-instances", "cluster/{c}", p::keys, "A cluster's servers"},
        {"which-cluster", "cluster-info/{c}", p::clusterName, "The name of a cluster"},
        {"which-cluster-alias", "cluster-info/{c}", p::clusterAlias, "Its alias"},
        {"which-cluster-master", "master/{c}", p::key, "Its master"},
        {"which-cluster-domain", "cluster-info/{c}", p::clusterDomain, "Its domain name"},
        {"all-clusters-masters", "masters", p::keys, "The writable master of each cluster"},
        {"all-instances", "all-instances", p::keys, "All known servers"},
        {"find", "all-instances#{p}", p::matchingKeys, "Servers whose host:port matches -pattern, a regular expression"},
        {"bulk-instances", "bulk-instances", p::keys, "The same, faster"},
        {"bulk-promotion-rules", "bulk-promotion-rules", p::promotionRules, "All promotion rules that people have registered"},
        {"which-cluster-osc-replicas", "cluster-osc-replicas/{c}", p::keys, "Replicas whose lag should hold back a schema change"},
        {"which-cluster-osc-running-replicas", "cluster-osc-replicas/{c}", p::runningKeys, "Those of them that replicate"},
        {"downtimed", "downtimed/{c?}", p::keys, "Servers in downtime"},
        {"which-downtimed-instances", "downtimed/{c?}", p::keys, "The same"},
        {"which-lost-in-recovery", "downtimed", p::lostKeys, "Those that a recovery lost"},
        {"dominant-dc", "masters", p::dominantDataCenter, "The data centre with most masters"},
        {"submit-masters-to-kv-stores", "submit-masters-to-kv-stores/{a?}", p::keyValues, "Write masters to the key-value stores"},
        change("relocate"),
        change("relocate-replicas", "Put a server's replicas below another"),
        change("match", "The same by Pseudo-GTID"),
        change("match-up", "One tier up by Pseudo-GTID"),
        change("match-up-replicas", "All replicas one tier up by Pseudo-GTID; prints the new master"),
        change("match-replicas", "All replicas below another server by Pseudo-GTID; prints that one"),
        change("move-up", "One tier up"),
        change("move-below", "Below a sibling"),
        change("move-equivalent", "By recorded coordinates"),
        change("move-up-replicas", "All replicas one tier up"),
        change("make-co-master", "Form a pair with its master"),
        change("take-master", "Swap places with its master"),
        change("move-gtid", "Below another server by GTID"),
        change("move-replicas-gtid", "All replicas below another server by GTID; prints that one"),
        change("repoint", "Set the master, keep the position"),
        change("repoint-replicas", "The same for all replicas"),
        change("take-siblings", "Put its siblings below a replica"),
        change("regroup-replicas"),
        change("regroup-replicas-gtid", "The same by GTID only"),
        change("regroup-replicas-pgtid", "The same by Pseudo-GTID only"),
        change("regroup-replicas-bls", "The same for binlog servers"),
        change("rejoin", "Let a master that was replaced follow its successor"),
        change("undo", "Take back the last change of a server's place"),
        {"tags", "tags/{i}", p::lines, "name=value of a server's tags"},
        {"tag-value", "tag-value/{i}?tag={t}", p::text, "The value of a tag"},
        {"tag", "tag/{i}?tag={t}", p::key, "Add a tag"},
        {"untag", "untag/{i}?tag={t}", p::keys, "Remove a tag"},
        {"untag-all", "untag-all?tag={t}", p::keys, "Remove name=value everywhere"},
        {"tagged", "tagged?tag={t}", p::keys, "Servers that have these tags"},
        {"submit-pool-instances", "submit-pool-instances/{l}?instances={I}", p::text, "Replace the members of a pool"},
        {"which-heuristic-cluster-pool-instances", "heuristic-cluster-pool-instances/{c}/{l?}", p::keys, "Pooled servers of a cluster"},
        {"begin-downtime", "begin-downtime/{i}/{o}/{r}/{u}", p::key, "Begin a downtime"},
        {"end-downtime", "end-downtime/{i}", p::key, "End it"},
        {"begin-maintenance", "begin-maintenance/{i}/{o}/{r}", p::key, "Lock a server"},
        {"end-maintenance", "end-maintenance/{i}", p::key, "Unlock it"},
        {"in-maintenance", "in-maintenance/{i}", p::textIfAny, "Its name if it is locked"},
        {"register-candidate", "register-candidate/{i}/{R}", p::key, "Set a promotion rule"},
        {"register-hostname-unresolve", "register-hostname-unresolve/{i}/{H}", p::key, "Give a host a virtual name"},
        {"deregister-hostname-unresolve", "deregister-hostname-unresolve/{i}", p::key, "Take it away"},
        {"resolve", "resolve/{i}", p::key, "The canonical name of a server that accepts connections"},
        {"reset-hostname-resolve-cache", "reset-hostname-resolve-cache", p::nothing, "Forget what host names were resolved to"},
        change("stop-replica"),
        change("stop-replica-nice", "Stop it when all is applied"),
        change("start-replica"),
        change("restart-replica", "Stop and start it"),
        change("reset-replica", "Forget the master"),
        {"detach-replica", "detach-replica/{i}", p::key, "Break replication reversibly"},
        {"reattach-replica", "reattach-replica/{i}", p::key, "Undo that"},
        change("detach-replica-master-host", "Break replication reversibly"),
        change("reattach-replica-master-host"),
        change("skip-query", "Skip one failing event"),
        change("enable-gtid"),
        change("disable-gtid"),
        change("kill-query", "End the statement of -session"),
        change("kill-session", "End the client's session -session"),
        {"which-gtid-errant", "instance/{i}", p::errant, "Transactions that a replica executed on its own"},
        {"locate-gtid-errant", "locate-gtid-errant/{i}", p::lines, "The binary logs that hold them"},
        change("gtid-errant-reset-master", "Erase them with a reset of the binary logs"),
        change("gtid-errant-inject-empty", "Inject them empty on the master"),
        change("enable-semi-sync-master", "Semi-sync, master's side, on"),
        change("disable-semi-sync-master", "Semi-sync, master's side, off"),
        change("enable-semi-sync-replica", "Semi-sync, replica's side, on"),
        change("disable-semi-sync-replica", "Semi-sync, replica's side, off"),
        {"restart-replica-statements", "restart-replica-statements/{i}?q={q?}", p::json, "Statements around -q, as JSON"},
        change("delay-replication", "Delay a replica by -S seconds"),
        {"can-replicate-from", "can-replicate-from/{i}/{d}", p::textIfAny, "Whether -i could replicate from -d"},
        {"can-replicate-from-gtid", "can-replicate-from-gtid/{i}/{d}", p::textIfAny, "The same by GTID"},
        {"is-replicating", "instance/{i}", p::keyIfRunning, "Its name if both threads run"},
        {"is-replication-stopped", "instance/{i}", p::keyIfStopped, "Its name if both threads are stopped"},
        change("set-read-only", "read_only on"),
        change("set-writeable", "read_only off"),
        change("flush-binary-logs", "Rotate binary logs"),
        change("purge-binary-logs", "Purge binary logs up to -n"),
        {"last-pseudo-gtid", "last-pseudo-gtid/{i}", p::text, "The newest Pseudo-GTID entry"},
        {"recover", "recover/{i}/{d?}", p::key, "Recover a dead master now, although something may be missing"},
        {"recover-lite", "recover-lite/{i}/{d?}", p::key, "The same without hooks"},
        change("make-master"),
        change("graceful-master-takeover", "Planned switch to -d"),
        change("graceful-master-takeover-auto", "Planned switch"),
        change("force-master-failover", "Fail over without a problem"),
        change("force-master-takeover", "Fail over to -d"),
        {"ack-cluster-recoveries", "ack-recovery/cluster/{c}?comment={r}", p::text, "Acknowledge a cluster's recoveries"},
        {"ack-instance-recoveries", "ack-recovery/instance/{i}?comment={r}", p::key, "Acknowledge a server's recoveries"},
        {"ack-all-recoveries", "ack-all-recoveries?comment={r}", p::text, "Acknowledge everything"},
        {"disable-global-recoveries", "disable-global-recoveries", p::text, "Automatic recoveries off"},
        {"enable-global-recoveries", "enable-global-recoveries", p::text, "Automatic recoveries on"},
        {"check-global-recoveries", "check-global-recoveries", p::text, "Whether they are"},
        {"replication-analysis", "replication-analysis", p::analysis, "What is wrong, and where"},
        {"readiness", "v2/readiness/{c?}", p::toldOfEach, "Which replica would take over if a master died now, and what keeps Baton from it", p::allReady},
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
