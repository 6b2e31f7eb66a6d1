// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// Translates the service's coded reasons (`whySaid`, `remedySaid` of the feed); codes that are unknown here keep the
/// service's English text.
QtObject {
    /// Texts about plans have no codes, so they are looked up by their English sentences.
    function said(english) { return brief(Languages.current === "en" ? english : Languages.said(english)) }
    /// With the 84 characters of a recovery's uid cut down to a few.
    function brief(words) { return words.replace(/\b\d{15,}:([0-9a-f]{6})[0-9a-f]{58}\b/g, "$1…") }
    /// A line of a recovery's log. That of a step has the form `kind server: result (duration)`.
    function logged(line) {
        const step = /^((?:apply relay log|[a-z-]+)(?: \S+)?): (.*) (\([^()]*\))$/.exec(line)
        return step === null ? said(line) : step[1] + ": " + said(step[2]) + " " + step[3]
    }
    function of(phrases, english) {
        const parts = phrases.map(phrase => text(phrase.code, phrase.args))
        return brief(parts.length === 0 || parts.includes(undefined) ? said(english) : parts.join(Languages.current.startsWith("zh") ? "" : " "))
    }
    /// A text of an assessment or a preview, translated by its code; empty for none.
    function verdict(wording) {
        const words = !wording || Languages.current === "en" ? wording?.code : Languages.verdict(wording.code)
        return words === wording?.code ? brief(wording?.text ?? "")
            : words.replace(/%(\d)/g, (place, number) => of(number === "1" ? Array.from(wording.said ?? []) : [], wording.args[number - 1] ?? ""))
    }
    /// Undefined for a code that is not known.
    function text(code, args) {
        const words = gate(code) ?? remedy(code) ?? evidence(code)
        // Not arg(): a server's own text may contain %1.
        return words === undefined ? undefined : words.replace(/%(\d)/g, (place, number) => said(args[number - 1] ?? ""))
    }
    function gate(code) {
        switch (code) {
        case "no-recovery": return qsTr("There is no automatic recovery for %1 on %2.")
        case "make-read-only": return qsTr("%1 is an old master. Baton keeps trying to make it read-only.")
        case "opened-again": return qsTr("The old master %1 was made writable again manually. Baton does not change that.")
        case "may-be-meant": return qsTr("%1 may be writable on purpose, so Baton does not change it.")
        case "not-chosen": return qsTr("Baton does not know whether %1 should be writable.")
        case "in-downtime": return qsTr("%1 is in downtime until %2.")
        case "replicas-in-downtime": return qsTr("All %1 replicas of %2 are in downtime.")
        case "in-maintenance": return qsTr("%1 is in maintenance.")
        case "not-leader": return qsTr("This node is not the leader. Only the leader runs recoveries.")
        case "no-quorum": return qsTr("The raft nodes have no quorum: %1.")
        case "backend-away": return qsTr("The backend is unavailable, so the recovery could not be recorded.")
        case "not-fenced": return qsTr("The backend is unavailable, so Baton does not make %1 read-only.")
        case "disabled": return qsTr("Automatic failover is disabled for all clusters (disable-global-recoveries).")
        case "not-named": return qsTr("%1 does not match the cluster %2 (alias %3).")
        case "nobody-asked": return qsTr("No replica has been probed yet to confirm that %1 is down.")
        case "not-standing": return qsTr("The master has been down for %1; FailureConfirmationMilliseconds requires %2.")
        case "replica-restarts": return qsTr("%1 is being restarted, and may be the only replica with the last acknowledged commits. Baton waits %2 more for it.")
        case "site-closes": return qsTr("A raft node is unreachable and may be in the same network partition as %1. FenceMasterOnIsolation gives it %2 to make that master read-only.")
        case "no-witness-left": return qsTr("No replica can confirm that %1 is down: they are in downtime, stopped or unreachable.")
        case "settling": return qsTr("The problem has lasted %1; Baton intervenes after %2.")
        case "not-set": return qsTr("%1 is not set.")
        case "locked": return qsTr("A session has locked the tables of %1. A failover would not help.")
        case "unacknowledged": return qsTr("No semi-sync replica acknowledges the commits of %1, so they may be on no replica.")
        case "recovery-running": return qsTr("A recovery of %1 is running.")
        case "recovered-lately": return qsTr("Recovery %1 blocks the next failover of the cluster %2 for %3 (RecoveryPeriodBlockSeconds).")
        case "noop": return qsTr("Baton runs with --noop: the plan is recorded and nothing is changed.")
        case "noop-test": return qsTr("Baton runs with --noop: it would restart the IO thread of %1 to test the master. The plan is recorded and nothing is changed.")
        }
    }
    function remedy(code) {
        switch (code) {
        case "set-it": return qsTr("Set %1 to true.")
        case "set-seconds": return qsTr("Set a time limit in %1, or fail over manually: recover -i %2")
        case "start-acknowledging": return qsTr("Start or add a replica that can acknowledge.")
        case "start-one-of": return qsTr("Start replication on one of %1.")
        case "verify-restored": return qsTr("First make sure that no other server was promoted, because the records were restored.")
        case "semi-sync-off": return qsTr("In an emergency, disable semi-sync on the master. A failover can then lose commits.")
        case "goes-alone": return qsTr("The leader lets the master commit alone after a few seconds. Without a leader, first make sure that no other server was promoted, then disable semi-sync on the master; a failover can then lose commits.")
        case "leave-strict": return qsTr("In an emergency, set Durability to lossless and reload. The master then commits alone, and is not replaced until a replica has caught up.")
        case "end-downtime": return qsTr("End the downtime, or force the recovery.")
        case "end-maintenance": return qsTr("End the maintenance, or force the recovery.")
        case "restore-quorum": return qsTr("The other nodes may have promoted another server, so rule that out before you release commits or make a server writable. Start the other raft nodes, or fix the network to them.")
        case "restore-backend": return qsTr("Restore the backend database.")
        case "enable": return qsTr("Run enable-global-recoveries, or force the recovery.")
        case "paused": return qsTr("%1 has paused automatic failover (%2).")
        case "paused-until": return qsTr("%1 has paused automatic failover until %3 UTC (%2).")
        case "braked": return qsTr("The failover brake engaged at %1 UTC, because %2 masters failed within a short time.")
        case "resume": return qsTr("Run resume-failover -alias %1, or force the recovery.")
        case "release-brake": return qsTr("Check the network, then run release-failover-brake -alias %1, or -alias '*' for all clusters.")
        case "name-it": return qsTr("Add the cluster to %1, or recover it once: recover -i %2")
        case "acknowledge": return qsTr("Acknowledge that recovery, or force this one.")
        case "stop-waiting": return qsTr("Set rpl_semi_sync_master_enabled (rpl_semi_sync_source_enabled) to 0 there; a master needs it, a replica does not.")
        case "office": return qsTr("Make it read-only. It lacks the new master's writes, so rejoin it before you switch back.")
        case "switch-back": return qsTr("To make it the master again, run a switchover: graceful-master-takeover-auto -i %1 -d %1")
        case "close-it": return qsTr("Run set-read-only -i %1. If it should be writable, a downtime silences this problem.")
        case "close-master": return qsTr("Run set-read-only -i %1. A downtime silences this problem, but also prevents a failover of %1.")
        case "take-back": return qsTr("rejoin -i %1 makes it a replica of the new master. To keep it standalone, run forget -i %1 or begin a downtime.")
        case "may-be-stalled": return qsTr("%1 may only be stalled; Baton waits %2 more (%3).")
        case "group-decides": return qsTr("%1 belongs to a group, which elects its own primaries.")
        case "choose-master": return qsTr("Make one of them read-only (set-read-only); if they are separate on purpose, give each cluster its own alias.")
        case "rejoin-replica": return qsTr("rejoin -i %1 moves it to the new master.")
        case "allow-writes": return qsTr("set-writeable -i %1 makes it writable. After a fence, use unfence instead.")
        case "clear-the-way": return qsTr("Stop the server with kill -9, because KILL or a shutdown can report waiting commits as successful.")
        case "let-in": return qsTr("Restore Baton's access to the server.")
        case "end-lock": return qsTr("SHOW PROCESSLIST on %1 shows which session holds the lock, such as a backup, FLUSH TABLES WITH READ LOCK or an old dump thread. Kill it, or wait.")
        case "restore-connection": return qsTr("Restore the connection between Baton and %1.")
        case "check-network": return qsTr("Check Baton's own network first.")
        case "end-a-downtime": return qsTr("End the downtime of a replica, or force the failover.")
        case "check-name": return qsTr("Check the host name and Baton's privileges.")
        case "start-replication": return qsTr("Start its replication, restore Baton's access, or put it into downtime.")
        case "make-sure": return qsTr("Make sure that the master is dead, then force the failover.")
        }
    }
    function evidence(code) {
        switch (code) {
        case "in-the-way": return qsTr("%1 is not read-only yet; blocked by: %2")
        case "answers": return qsTr("%1 is reachable.")
        case "refuses": return qsTr("%1 is up, but refuses Baton: %2")
        case "waits": return qsTr("%1 is up: it responds on a new connection, but a query is blocked: %2")
        case "trying-anew": return qsTr("Trying a new connection to %1.")
        case "not-asked": return qsTr("%1 has not been probed yet.")
        case "ask-again": return qsTr("%1 must be probed again.")
        case "void": return qsTr("The last probe of %1 predates Baton's start, suspension or clock jump %2 ago.")
        case "not-known": return qsTr("%1 is not known in the cluster %2.")
        case "lives": return qsTr("%1 is up, but Baton cannot reach it: %2")
        case "no-replicas": return qsTr("%1 has no replicas to confirm a failure.")
        case "no-witness": return qsTr("None of the %1 replicas of %2 is reachable.")
        case "witnesses-in-downtime": return qsTr("All %1 reachable replicas of %2 are in downtime.")
        case "never-answered": return qsTr("Baton has never reached %1, so it cannot confirm a failure.")
        case "yet-to-be-heard": return qsTr("%1 of %2 replicas of %3 have not responded yet: %4")
        case "all-testify": return qsTr("None of the %1 probed replicas can reach %2: %3")
        case "cannot-testify": return qsTr("%1 cannot tell whether %2 is down.")
        case "cannot-know": return qsTr("Not counted (inconclusive): %1")
        case "ask-after-test": return qsTr("An IO thread was restarted and did not connect; %1 must be probed again.")
        case "tested": return qsTr("%1; none of the other %2 probed replicas receives anything from the master.")
        case "some-say-gone": return qsTr("%1 of %2 probed replicas report that %3 is down; the others: %4")
        case "test-later": return qsTr("The next IO thread can be restarted as a test in %1.")
        case "no-test": return qsTr("No IO thread can be restarted as a test.")
        }
    }
}
