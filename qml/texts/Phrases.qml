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
        const step = /^([a-z-]+ \S+): (.*) (\([^()]*\))$/.exec(line)
        return step === null ? said(line) : step[1] + ": " + said(step[2]) + " " + step[3]
    }
    function of(phrases, english) {
        const parts = phrases.map(phrase => text(phrase.code, phrase.args))
        return brief(parts.length === 0 || parts.includes(undefined) ? said(english) : parts.join(Languages.current.startsWith("zh") ? "" : " "))
    }
    /// The obstacle to a cluster's next failover, and its remedy.
    function blocker(told) {
        return [of(told.whySaid ?? [], said(told.why)), of(told.remedySaid ?? [], said(told.remedy ?? ""))].filter(part => part !== "").join(" ")
    }
    /// Undefined for a code that is not known.
    function text(code, args) {
        const words = gate(code) ?? remedy(code) ?? evidence(code)
        // Not arg(): a server's own text may contain %1.
        return words === undefined ? undefined : words.replace(/%(\d)/g, (place, number) => args[number - 1] ?? "")
    }
    function gate(code) {
        switch (code) {
        case "no-recovery": return qsTr("There is no recovery for %1 on %2.")
        case "make-read-only": return qsTr("%1 was replaced: Baton makes it read-only, and tries until it holds.")
        case "opened-again": return qsTr("%1 was replaced, and somebody made it writable again: Baton leaves it so.")
        case "may-be-meant": return qsTr("%1 may take writes on purpose, so Baton leaves it so.")
        case "not-chosen": return qsTr("Baton does not know whether %1 is to take writes.")
        case "in-downtime": return qsTr("%1 is in downtime until %2.")
        case "replicas-in-downtime": return qsTr("All %1 replicas of %2 are in downtime.")
        case "in-maintenance": return qsTr("%1 is in maintenance.")
        case "not-leader": return qsTr("This node does not lead; the leader recovers.")
        case "no-quorum": return qsTr("The raft nodes have no quorum: %1.")
        case "backend-away": return qsTr("The backend does not answer, so the recovery could not be recorded.")
        case "disabled": return qsTr("Recoveries are switched off for all clusters (disable-global-recoveries).")
        case "not-named": return qsTr("%1 does not name the cluster %2 (alias %3).")
        case "nobody-asked": return qsTr("No replica has been asked yet whether %1 is down.")
        case "not-standing": return qsTr("The master has been found dead for %1; FailureConfirmationMilliseconds asks for %2.")
        case "site-closes": return qsTr("A raft node does not answer, and may be cut off together with %1; FenceMasterOnIsolation gives it %2 to make that read-only.")
        case "no-witness-left": return qsTr("No replica could tell whether %1 is down: they are in downtime, stopped or away.")
        case "settling": return qsTr("This has been so for %1; Baton acts when it stays so for %2.")
        case "not-set": return qsTr("%1 is not set.")
        case "locked": return qsTr("A session has locked the tables of %1, and no other master would change that.")
        case "unacknowledged": return qsTr("No replica acknowledges what %1 commits, so none is known to have it.")
        case "recovery-running": return qsTr("A recovery of %1 is running.")
        case "recovered-lately": return qsTr("Recovery %1 blocks another one of the cluster %2 for %3 (RecoveryPeriodBlockSeconds).")
        case "noop": return qsTr("Baton runs with --noop: the plan is recorded and nothing is changed.")
        case "noop-test": return qsTr("Baton runs with --noop: it would restart the receiver of %1 to learn whether the master is dead; the plan is recorded and nothing is changed.")
        }
    }
    function remedy(code) {
        switch (code) {
        case "set-it": return qsTr("Set %1 to true.")
        case "set-seconds": return qsTr("Set %1 to how long that may last, or replace the master yourself: recover -i %2")
        case "start-acknowledging": return qsTr("Start replicas that acknowledge, or switch semi-sync off on the master.")
        case "end-downtime": return qsTr("End the downtime, or force the recovery.")
        case "end-maintenance": return qsTr("End the maintenance, or force the recovery.")
        case "restore-quorum": return qsTr("Start the other raft nodes, or mend the network to them.")
        case "restore-backend": return qsTr("Restore the backend database.")
        case "enable": return qsTr("Run enable-global-recoveries, or force the recovery.")
        case "name-it": return qsTr("Add the cluster or \"*\" to %1, or force the recovery.")
        case "acknowledge": return qsTr("Acknowledge that recovery, or force this one.")
        case "stop-waiting": return qsTr("Set rpl_semi_sync_master_enabled (rpl_semi_sync_source_enabled) to 0 there; a master needs it, a replica does not.")
        case "office": return qsTr("If it is to be the master again, make its successor read-only and end its downtime.")
        case "switch-back": return qsTr("If it is to be the master again, switch to it: graceful-master-takeover-auto -i %1 -d %1")
        case "close-it": return qsTr("set-read-only -i %1 ends that; if it is on purpose, a downtime silences this.")
        case "close-master": return qsTr("set-read-only -i %1 ends that; a downtime silences this, but then Baton does not recover when %1 dies.")
        case "take-back": return qsTr("rejoin -i %1 lets it follow its successor; if it is to stay alone, forget it (forget -i %1), or a downtime silences this.")
        case "may-be-stalled": return qsTr("%1 may only be stalled; Baton waits %2 more (%3).")
        case "group-decides": return qsTr("%1 belongs to a group, which chooses its writable servers itself.")
        case "choose-master": return qsTr("Make one of them read-only (set-read-only); if they are separate on purpose, give each cluster its own alias.")
        case "rejoin-replica": return qsTr("rejoin -i %1 moves it to the new master.")
        case "allow-writes": return qsTr("set-writeable -i %1 lets it take writes.")
        case "clear-the-way": return qsTr("End what is in the way, or stop the server.")
        case "let-in": return qsTr("Let Baton in again.")
        case "end-lock": return qsTr("SHOW PROCESSLIST on %1 tells which session holds the lock, such as a backup, FLUSH TABLES WITH READ LOCK or an old dump thread: end it, or wait.")
        case "restore-connection": return qsTr("Restore the connection between Baton and %1.")
        case "check-network": return qsTr("Check Baton's own network first.")
        case "end-a-downtime": return qsTr("End the downtime of a replica, or force the failover.")
        case "check-name": return qsTr("Check the name and the grants under which Baton knows it.")
        case "start-replication": return qsTr("Start its replication (or let Baton in), or put it into downtime.")
        case "make-sure": return qsTr("Make sure that the master is dead, then force the failover.")
        }
    }
    function evidence(code) {
        switch (code) {
        case "in-the-way": return qsTr("%1 is not read-only yet; in the way: %2")
        case "answers": return qsTr("%1 answers.")
        case "refuses": return qsTr("%1 is up, but refuses Baton: %2")
        case "waits": return qsTr("%1 is up: it answers over a new connection, but keeps a question waiting: %2")
        case "trying-anew": return qsTr("A new connection to %1 is being tried.")
        case "not-asked": return qsTr("%1 has not been asked yet.")
        case "ask-again": return qsTr("%1 has to be asked again.")
        case "void": return qsTr("What is known of %1 is older than Baton's start, suspension or clock jump %2 ago.")
        case "not-known": return qsTr("%1 is not known in the cluster %2.")
        case "lives": return qsTr("%1 does not answer Baton, but is up: %2")
        case "no-replicas": return qsTr("%1 has no replicas that could tell whether it is down.")
        case "no-witness": return qsTr("None of the %1 replicas of %2 answers Baton.")
        case "witnesses-in-downtime": return qsTr("All %1 replicas of %2 that answer are in downtime.")
        case "never-answered": return qsTr("%1 has never answered Baton, so its silence proves nothing.")
        case "yet-to-be-heard": return qsTr("%1 of %2 replicas of %3 have not answered yet: %4")
        case "all-testify": return qsTr("All %1 replicas asked cannot reach %2: %3")
        case "cannot-testify": return qsTr("%1 cannot tell whether %2 is down.")
        case "cannot-know": return qsTr("Not counted, because they cannot tell: %1")
        case "ask-after-test": return qsTr("A receiver was restarted and did not connect; %1 must be asked again.")
        case "tested": return qsTr("%1; none of the other %2 replicas asked receives anything from the master.")
        case "some-say-gone": return qsTr("%1 of %2 replicas asked report that %3 is down; the others: %4")
        case "test-later": return qsTr("The next receiver may be restarted as a test in %1.")
        case "no-test": return qsTr("No receiver may be restarted as a test.")
        }
    }
}
