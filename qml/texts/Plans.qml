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
        const other = Session.titleOf(change.otherKey)
        switch (change.verb) {
        case "relocate": return qsTr("%1 becomes a replica of %2").arg(server).arg(other)
        case "relocate-replicas": return qsTr("The replicas of %1 become replicas of %2").arg(server).arg(other)
        case "make-co-master": return qsTr("%1 and its master replicate from each other").arg(server)
        case "graceful-master-takeover-auto": return qsTr("%1 becomes the master in place of %2").arg(other).arg(server)
        case "force-master-takeover": return qsTr("%1 becomes the master in place of %2, whatever state that one is in").arg(other).arg(server)
        case "force-master-failover": return qsTr("%1 is replaced, whatever state it is in").arg(server)
        case "undo": return qsTr("The last change of %1 is taken back").arg(server)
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
        case "master": return qsTr("Replace the master by force")
        default: return qsTr("Semi-sync")
        }
    }
    function act(verb) {
        switch (verb) {
        case "start-replica": return qsTr("Start")
        case "stop-replica": return qsTr("Stop")
        case "stop-replica-nice": return qsTr("Apply all, then stop")
        case "restart-replica": return qsTr("Restart")
        case "skip-query": return qsTr("Skip the failed transaction")
        case "enable-gtid": return qsTr("Use GTID")
        case "disable-gtid": return qsTr("Use coordinates")
        case "reset-replica": return qsTr("Forget the master")
        case "rejoin": return qsTr("Rejoin as replica")
        case "rebuild": return qsTr("Rebuild")
        case "delay-replication": return qsTr("Delay")
        case "set-read-only": return qsTr("Read-only")
        case "set-writeable": return qsTr("Allow writes")
        case "fence": return qsTr("Fence the cluster")
        case "unfence": return qsTr("End the fence")
        case "flush-binary-logs": return qsTr("Begin a new one")
        case "purge-binary-logs": return qsTr("Delete old ones")
        case "gtid-errant-inject-empty": return qsTr("Write them empty on the master")
        case "gtid-errant-reset-master": return qsTr("Erase them from its logs")
        case "enable-semi-sync-master": return qsTr("Wait for replicas")
        case "disable-semi-sync-master": return qsTr("Do not wait")
        case "enable-semi-sync-replica": return qsTr("Acknowledge")
        case "disable-semi-sync-replica": return qsTr("Do not acknowledge")
        case "kill-query": return qsTr("End its statement")
        case "kill-session": return qsTr("End it")
        case "force-master-failover": return qsTr("By the best replica")
        case "force-master-takeover": return qsTr("By this replica")
        default: return ""
        }
    }
    /// What dropping a server onto another does.
    function drop(verb, onto, method) {
        if (verb === "make-co-master")
            return qsTr("co-master of %1").arg(onto)
        if (method === "take-over")
            return qsTr("master in place of %1").arg(onto)
        const how = methodName(method)
        const text = (verb === "relocate-replicas" ? qsTr("below %1, all together") : qsTr("below %1")).arg(onto)
        return how === "" ? text : text + " · " + how
    }
    function methodName(word) {
        switch (word) {
        case "gtid": return "GTID"
        case "pseudo-gtid": return "Pseudo-GTID"
        case "coordinates": return qsTr("coordinates")
        case "co-master": return qsTr("co-masters")
        case "same-log": return qsTr("the same binary log")
        default: return word
        }
    }
    function step(kind, targetKey, otherKey) {
        const target = Session.titleOf(targetKey)
        const other = Session.titleOf(otherKey)
        switch (kind) {
        case "run-hooks": return qsTr("Run hooks")
        case "stop-receiver": return qsTr("Stop the receiver of %1").arg(target)
        case "drain": return qsTr("Let %1 apply what it has received").arg(target)
        case "fetch": return qsTr("Let %1 fetch from %2 what it lacks").arg(target).arg(other)
        case "fetch-from-logs": return qsTr("Give %1 what the logs of %2 hold").arg(target).arg(other)
        case "fence":
        case "set-read-only": return qsTr("Make %1 read-only").arg(target)
        case "stop-replication": return qsTr("Stop the replication of %1").arg(target)
        case "reset-replication": return qsTr("Let %1 forget its master").arg(target)
        case "enable-semi-sync": return qsTr("Let %1 wait for acknowledgements").arg(target)
        case "set-writeable": return qsTr("Let %1 take writes").arg(target)
        case "end-writing": return qsTr("Make %1 read-only, and end the sessions that are in the way").arg(target)
        case "skip-transaction": return qsTr("Let %1 leave out what it stopped at").arg(target)
        case "change-gtid-use": return qsTr("Change how %1 finds its place").arg(target)
        case "erase-errant": return qsTr("Begin the binary logs of %1 anew").arg(target)
        case "inject-empty": return qsTr("Write empty transactions on %1").arg(target)
        case "purge-logs": return qsTr("Delete binary logs of %1").arg(target)
        case "set-delay": return qsTr("Set the delay of %1").arg(target)
        case "change-semi-sync": return qsTr("Change semi-sync on %1").arg(target)
        case "end-statement": return qsTr("End a statement on %1").arg(target)
        case "end-session": return qsTr("End a session on %1").arg(target)
        case "release-commits": return qsTr("Release the commits that wait on %1").arg(target)
        case "put-tag": return qsTr("Mark %1").arg(target)
        case "delete-tag": return qsTr("Remove the mark of %1").arg(target)
        case "await-writers": return qsTr("Wait for open work on %1").arg(target)
        case "flush-logs": return qsTr("Begin a new binary log on %1").arg(target)
        case "clone": return qsTr("Replace all data of %1 by those of %2").arg(target).arg(other)
        case "await-copy": return qsTr("See that %1 has nothing of its own").arg(target)
        case "match":
        case "attach":
        case "point-to": return qsTr("Let %1 replicate from %2").arg(target).arg(other)
        case "start-replication": return qsTr("Start the replication of %1").arg(target)
        case "await-received": return qsTr("Wait until %1 has what %2 has received").arg(other).arg(target)
        case "align": return other === "" ? qsTr("Bring %1 to the place of its new master").arg(target)
                                          : qsTr("Bring %1 to the place of %2").arg(target).arg(other)
        case "reattach-master-host": return qsTr("Attach %1 to its master again").arg(target)
        case "detach-master-host": return qsTr("Detach %1 from its master").arg(target)
        case "begin-downtime": return qsTr("Begin a downtime of %1").arg(target)
        case "end-downtime": return qsTr("End the downtime of %1").arg(target)
        case "rename-cluster": return qsTr("Let the cluster's name follow its master")
        case "checkpoint": return qsTr("Ask all servers again, and plan the rest anew")
        default: return [kind, target, other].filter(word => word !== "").join(" ")
        }
    }
    /// The StepProgress of a step's `state` in the API.
    function progressOf(word) { return StepProgress[word.charAt(0).toUpperCase() + word.slice(1)] ?? StepProgress.Unknown }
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
        case StepProgress.Undone: return qsTr("taken back")
        case StepProgress.Skipped: return qsTr("skipped")
        case StepProgress.Unknown: return qsTr("result unknown")
        default: return ""
        }
    }
    /// Why the service refused or did not answer; in its own words where it gave some.
    function refusal(value, message) {
        switch (value) {
        case Refusal.NotAllowed: return qsTr("The service takes no changes here: your user may only read, or the service is read-only. Who may write is set there: HTTPAuthUser, PowerAuthUsers, PowerAuthGroups, ReadOnly.")
        case Refusal.LeaderElsewhere: return qsTr("This node does not lead. Connect to %1.").arg(Session.leaderName)
        case Refusal.NotReached: return message === "" ? qsTr("The service could not be asked.")
                                                       : qsTr("The service could not be asked: %1").arg(message)
        default: return Phrases.said(message)
        }
    }
}
