// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// Texts for changes of the topology: the request, the steps, and refusals. Whatever has no text here keeps the service's.
QtObject {
    /// The change in one sentence.
    function sentence(change) {
        const server = Session.titleOf(change.serverKey)
        const other = Session.titleOf(change.otherKey || (Array.from(change.candidates ?? []).find(one => one.chosen)?.key ?? ""))
        switch (change.verb) {
        case "relocate": return qsTr("%1 becomes a replica of %2").arg(server).arg(other)
        case "relocate-replicas": return qsTr("The replicas of %1 become replicas of %2").arg(server).arg(other)
        case "rejoin": return qsTr("%1 rejoins as a replica").arg(server)
        case "make-co-master": return qsTr("%1 and its master replicate from each other").arg(server)
        case "graceful-master-takeover-auto": return qsTr("Switchover from %2 to %1").arg(other).arg(server)
        case "force-master-takeover": return qsTr("Force failover from %2 to %1").arg(other).arg(server)
        case "force-master-failover": return qsTr("Force failover of %1").arg(server)
        case "undo": return qsTr("Undo the last change of %1").arg(server)
        default: return act(change.verb) === "" ? Phrases.said(change.summary)
                                                : qsTr("%1 · %2: %3").arg(server).arg(actGroup(groupOf(change.verb))).arg(act(change.verb))
        }
    }
    /// The changes of one server that keep it where it is, in groups. Without texts, so that a change of language rebuilds nothing.
    readonly property var acts: [
        { name: "replication", verbs: ["start-replica", "stop-replica", "stop-replica-nice", "restart-replica", "skip-query",
                                       "enable-gtid", "disable-gtid", "reset-replica", "rejoin",
                                       "rebuild"] },
        { name: "writes", verbs: ["set-read-only", "set-writeable", "fence", "unfence"] },
        { name: "logs", verbs: ["flush-binary-logs", "purge-binary-logs"] },
        { name: "errant", verbs: ["gtid-errant-inject-empty", "gtid-errant-reset-master"] },
        { name: "semiSync", verbs: ["enable-semi-sync-master", "disable-semi-sync-master", "enable-semi-sync-replica",
                                    "disable-semi-sync-replica"] },
        { name: "master", verbs: ["force-master-failover", "force-master-takeover"] }
    ]
    function groupOf(verb) { return acts.find(group => group.verbs.includes(verb))?.name ?? (verb.startsWith("kill-") ? "session" : "replication") }
    function actGroup(name) {
        switch (name) {
        case "replication": return qsTr("Replication")
        case "session": return qsTr("Session")
        case "writes": return qsTr("Writes")
        case "logs": return qsTr("Binary logs")
        case "errant": return qsTr("Errant transactions")
        case "master": return qsTr("Failover")
        default: return qsTr("Semi-sync")
        }
    }
    function act(verb) {
        switch (verb) {
        case "start-replica": return qsTr("Start")
        case "stop-replica": return qsTr("Stop")
        case "stop-replica-nice": return qsTr("Apply relay log, then stop")
        case "restart-replica": return qsTr("Restart")
        case "skip-query": return qsTr("Skip the failed transaction")
        case "enable-gtid": return qsTr("Use GTID")
        case "disable-gtid": return qsTr("Use binlog positions")
        case "reset-replica": return qsTr("RESET REPLICA ALL")
        case "rejoin": return qsTr("Rejoin as replica")
        case "rebuild": return qsTr("Rebuild")
        case "delay-replication": return qsTr("Set delay")
        case "set-read-only": return qsTr("Make read-only")
        case "set-writeable": return qsTr("Make writable")
        case "fence": return qsTr("Fence the cluster")
        case "unfence": return qsTr("Unfence the cluster")
        case "flush-binary-logs": return qsTr("Flush binlogs")
        case "purge-binary-logs": return qsTr("Purge binlogs")
        case "gtid-errant-inject-empty": return qsTr("Inject empty transactions")
        case "gtid-errant-reset-master": return qsTr("RESET MASTER (deletes all binlogs)")
        case "enable-semi-sync-master": return qsTr("Enable as master")
        case "disable-semi-sync-master": return qsTr("Disable as master")
        case "enable-semi-sync-replica": return qsTr("Enable as replica")
        case "disable-semi-sync-replica": return qsTr("Disable as replica")
        case "kill-query": return qsTr("KILL QUERY")
        case "kill-session": return qsTr("KILL")
        case "force-master-failover": return qsTr("Force failover")
        case "force-master-takeover": return qsTr("Force failover to this replica")
        default: return ""
        }
    }
    /// What the service says of a dangerous change, and what is to be typed.
    function question(danger) { return Format.unbroken(Statements.joined([Phrases.said(danger), qsTr("Type %1 to confirm.").arg(danger.name)])) }
    /// The label of the button that confirms a dangerous change: its statement, where it has a single one. Empty for other changes.
    function danger(verb) {
        switch (verb) {
        case "gtid-errant-reset-master": return "RESET MASTER"
        case "purge-binary-logs": return "PURGE BINARY LOGS"
        case "skip-query": return qsTr("Skip transaction")
        case "rebuild": return qsTr("Rebuild (deletes data)")
        case "force-master-failover":
        case "force-master-takeover": return qsTr("Force failover")
        case "reset-replica":
        case "kill-query":
        case "kill-session": return act(verb)
        default: return ""
        }
    }
    /// What dropping a server onto another does.
    function drop(verb, onto, method) {
        if (verb === "make-co-master")
            return qsTr("co-master of %1").arg(onto)
        if (method === "take-over")
            return qsTr("switchover: replaces %1").arg(onto)
        const how = methodName(method)
        const text = (verb === "relocate-replicas" ? qsTr("all replicate from %1") : qsTr("replica of %1")).arg(onto)
        return how === "" ? text : text + " · " + how
    }
    function methodName(word) {
        switch (word) {
        case "gtid": return "GTID"
        case "pseudo-gtid": return "Pseudo-GTID"
        case "coordinates": return qsTr("binlog position")
        case "co-master": return qsTr("co-masters")
        case "same-log": return qsTr("same binlog")
        default: return word
        }
    }
    function step(kind, targetKey, otherKey) {
        const target = Session.titleOf(targetKey)
        const other = Session.titleOf(otherKey)
        switch (kind) {
        case "run-hooks": return qsTr("Run hooks")
        case "stop-receiver": return qsTr("Stop the IO thread of %1").arg(target)
        case "drain": return qsTr("Apply the relay log on %1").arg(target)
        case "fetch": return qsTr("Fetch missing transactions from %2 to %1").arg(target).arg(other)
        case "fetch-from-logs": return qsTr("Apply the binlogs of %2 on %1").arg(target).arg(other)
        case "fence":
        case "set-read-only": return qsTr("Make %1 read-only").arg(target)
        case "stop-replication": return qsTr("Stop replication on %1").arg(target)
        case "reset-replication": return qsTr("RESET REPLICA ALL on %1").arg(target)
        case "enable-semi-sync": return qsTr("Enable semi-sync on %1").arg(target)
        case "set-writeable": return qsTr("Make %1 writable").arg(target)
        case "end-writing": return qsTr("Make %1 read-only and KILL blocking sessions").arg(target)
        case "skip-transaction": return qsTr("Skip the failed transaction on %1").arg(target)
        case "change-gtid-use": return qsTr("Switch %1 between GTID and binlog positions").arg(target)
        case "erase-errant": return qsTr("RESET MASTER on %1 (deletes all binlogs)").arg(target)
        case "inject-empty": return qsTr("Inject empty transactions on %1").arg(target)
        case "purge-logs": return qsTr("PURGE BINARY LOGS on %1").arg(target)
        case "set-delay": return qsTr("Set the SQL delay of %1").arg(target)
        case "change-semi-sync": return qsTr("Change semi-sync on %1").arg(target)
        case "end-statement": return qsTr("KILL QUERY on %1").arg(target)
        case "end-session": return qsTr("KILL a session on %1").arg(target)
        case "release-commits": return qsTr("Release the waiting commits on %1").arg(target)
        case "put-tag": return qsTr("Tag %1").arg(target)
        case "delete-tag": return qsTr("Untag %1").arg(target)
        case "await-writers": return qsTr("Wait for open transactions on %1").arg(target)
        case "hold-traffic": return qsTr("Hold the traffic for %1 at the proxies").arg(target)
        case "release-traffic": return qsTr("Release the traffic to %1").arg(target)
        case "flush-logs": return qsTr("Flush binlogs on %1").arg(target)
        case "clone": return qsTr("Clone %2 to %1 (replaces all its data)").arg(target).arg(other)
        case "await-copy": return qsTr("Check %1 for errant transactions").arg(target)
        case "match":
        case "attach":
        case "point-to": return qsTr("Point %1 to %2").arg(target).arg(other)
        case "start-replication": return qsTr("Start replication on %1").arg(target)
        case "await-received": return qsTr("Wait until %1 has all transactions that %2 received").arg(other).arg(target)
        case "align": return other === "" ? qsTr("Wait for %1 to catch up").arg(target)
                                          : qsTr("Wait for %1 to catch up with %2").arg(target).arg(other)
        case "reattach-master-host": return qsTr("Reattach %1 to its master").arg(target)
        case "detach-master-host": return qsTr("Detach %1 from its master").arg(target)
        case "begin-downtime": return qsTr("Begin downtime for %1").arg(target)
        case "end-downtime": return qsTr("End downtime for %1").arg(target)
        case "rename-cluster": return qsTr("Move the cluster alias to the new master")
        case "record-acknowledgers": return qsTr("Record which replicas acknowledge for %1").arg(target)
        case "checkpoint": return qsTr("Probe all servers and update the plan")
        default: return [kind, target, other].filter(word => word !== "").join(" ")
        }
    }
    /// The StepProgress of a step's `state` in the API.
    function progressOf(word) { return StepProgress[word.charAt(0).toUpperCase() + word.slice(1)] ?? StepProgress.Unknown }
    /// A failover tries to make the old master read-only in case it is still up. Not reaching it is the usual result.
    function expectedFailure() { return qsTr("not possible on the failed master") }
    function progressIcon(value) {
        switch (value) {
        case StepProgress.Started: return "recovery"
        case StepProgress.Done: return "ok"
        case StepProgress.Failed: return "notReplicating"
        case StepProgress.Undone: return "undo"
        case StepProgress.Skipped: return "minus"
        case StepProgress.Unknown: return "unknown"
        default: return ""
        }
    }
    function progress(value) {
        switch (value) {
        case StepProgress.Started: return qsTr("running")
        case StepProgress.Done: return qsTr("done")
        case StepProgress.Failed: return qsTr("failed")
        case StepProgress.Undone: return qsTr("rolled back")
        case StepProgress.Skipped: return qsTr("skipped")
        case StepProgress.Unknown: return qsTr("result unknown")
        default: return ""
        }
    }
    /// Why the service refused or did not answer; in its own words where it gave some.
    function refusal(value, message) {
        switch (value) {
        case Refusal.NotAllowed: return qsTr("Permission denied: your user or the service is read-only. See the settings HTTPAuthUser, PowerAuthUsers, PowerAuthGroups and ReadOnly.")
        case Refusal.LeaderElsewhere: return qsTr("This node is not the leader. Connect to %1.").arg(Session.leaderName)
        case Refusal.NotReached: return message === "" ? qsTr("The service is unreachable.")
                                                       : qsTr("The service is unreachable: %1").arg(Phrases.said(message))
        default: return Phrases.said(message)
        }
    }
}
