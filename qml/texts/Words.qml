// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// Texts for states, marks and measures: the same word for the same thing everywhere.
QtObject {
    function page(name) {
        switch (name) {
        case "clusters": return qsTr("Clusters")
        case "topology": return qsTr("Topology")
        case "problems": return qsTr("Problems")
        case "recoveries": return qsTr("Recoveries")
        case "audit": return qsTr("Audit")
        case "jobs": return qsTr("Jobs")
        default: return qsTr("Nodes")
        }
    }
    /// Who signs a downtime or an acknowledgement: the signed-in user, else the name that was used last.
    function owner() { return Session.user !== "" && !Session.isDemo ? Session.user : Preferences.owner }
    /// A service without authentication calls every user "orchestrator".
    function actor(by) { return by.replace(/^orchestrator(?=$| \(job )/, qsTr("an operator")) }
    /// The alias of a server's cluster. Reading the clock makes a binding follow it, because a failover moves the alias.
    function clusterOf(key) { return key !== "" && Session.nowMs > 0 ? Session.aliasOf(Session.clusterOf(key)) : "" }
    function readOnly() { return qsTr("Your user or the service is read-only.") }
    /// The reason of a recovery: its analysis code, unless an operator asked for it.
    function occasion(recovery) { return recovery.planned ? qsTr("Switchover") : recovery.code }
    function isTopRole(value) { return value === ServerRole.Master || value === ServerRole.CoMaster || value === ServerRole.GroupPrimary }
    function role(value) {
        switch (value) {
        case ServerRole.Master: return qsTr("master")
        case ServerRole.CoMaster: return qsTr("co-master")
        case ServerRole.Intermediate: return qsTr("intermediate master")
        case ServerRole.Orphan: return qsTr("orphan")
        case ServerRole.GroupPrimary: return qsTr("group primary")
        case ServerRole.GroupSecondary: return qsTr("group secondary")
        default: return qsTr("replica")
        }
    }
    function state(value) {
        switch (value) {
        case ServerState.Ok: return qsTr("OK")
        case ServerState.Lagging: return qsTr("lagging")
        case ServerState.Offline: return qsTr("offline")
        case ServerState.Connecting: return qsTr("connecting")
        case ServerState.NotReplicating: return qsTr("replication stopped")
        case ServerState.Unreachable: return qsTr("unreachable")
        case ServerState.Hanging: return qsTr("unresponsive")
        case ServerState.Refusing: return qsTr("login refused")
        default: return qsTr("never seen")
        }
    }
    /// A server's state, which names the replication thread if only one is stopped.
    function status(server) {
        if (server.state !== ServerState.NotReplicating || server.ioStopped === server.sqlStopped)
            return state(server.state)
        return server.sqlStopped ? qsTr("SQL thread stopped") : qsTr("IO thread stopped")
    }
    /// As state(), but empty where all is well.
    function stateAside(value) { return value === ServerState.Ok ? "" : state(value) }
    /// The number shown at the end of a server: that of its error, else the lag.
    function measure(server) {
        const gone = server.state === ServerState.Unreachable || server.state === ServerState.Hanging
        return server.errorNumber > 0 ? server.errorNumber.toString() : gone || server.lagSeconds === null ? "" : Format.lag(server.lagSeconds)
    }
    /// The icon of a state; none for OK.
    function stateIcon(value) {
        switch (value) {
        case ServerState.Ok: return ""
        case ServerState.Lagging: return "lagging"
        case ServerState.Connecting: return "connecting"
        case ServerState.NotReplicating: return "notReplicating"
        case ServerState.Unreachable: return "unreachable"
        case ServerState.Hanging: return "hanging"
        case ServerState.Offline:
        case ServerState.Refusing: return "refusing"
        default: return "unknown"
        }
    }
    function severityName(value) {
        return value >= Severity.Critical ? "critical" : value === Severity.Warning ? "warning" : ""
    }
    function severityInk(value, tokens) {
        return value >= Severity.Critical ? tokens.critical : value === Severity.Warning ? tokens.warning : tokens.muted
    }
    function severityGround(value, tokens) {
        return value >= Severity.Critical ? tokens.criticalGround : value === Severity.Warning ? tokens.warningGround : tokens.surface
    }
    function severityIcon(value) {
        return value >= Severity.Critical ? "problem" : value === Severity.Warning ? "lagging"
             : value === Severity.Notice ? "note" : ""
    }
    /// Why something may be wrong though no server has a problem; empty when all is well.
    function doubt() {
        return Session.state !== SessionState.Live ? qsTr("Connection to Baton lost")
             : !Session.nodeHealthy || Session.failedNodes.length > 0 ? qsTr("Baton is unhealthy")
             : Session.recoveriesDisabled ? qsTr("Failover is disabled globally")
            : ServiceState.pausedJobs.length > 0 ? qsTr("A maintenance job is paused")
            : Session.lacksAssessment ? qsTr("Not assessed") : ""
    }
    function problem(value) {
        switch (value) {
        case Problem.LastCheckInvalid: return qsTr("last probe failed")
        case Problem.NotRecentlyChecked: return qsTr("not probed recently")
        case Problem.NotReplicating: return qsTr("replication stopped")
        case Problem.ReplicationLag: return qsTr("replication lag")
        case Problem.ErrantGtid: return qsTr("errant transactions")
        case Problem.OfflineMode: return qsTr("offline")
        default: return qsTr("group member is not online")
        }
    }
    function gate(value) {
        switch (value) {
        case Gate.Open: return qsTr("Recovery can start")
        case Gate.Downtimed: return qsTr("Blocked: in downtime")
        case Gate.InMaintenance: return qsTr("Blocked: in maintenance")
        case Gate.NotLeader: return qsTr("Blocked: this node is not the leader")
        case Gate.BackendUnavailable: return qsTr("Blocked: backend unavailable")
        case Gate.GloballyDisabled: return qsTr("Failover is disabled globally")
        case Gate.Paused: return qsTr("Automatic failover is paused")
        case Gate.FailoverBrake: return qsTr("The failover brake is engaged")
        case Gate.FilteredOut: return qsTr("Automatic failover is off")
        case Gate.EvidenceLacking: return qsTr("Blocked: failure not confirmed")
        case Gate.Confirming: return qsTr("Confirming the failure")
        case Gate.RecoveryInProgress: return qsTr("A recovery is running")
        case Gate.AntiFlapping: return qsTr("Blocked: recent recovery (anti-flapping)")
        case Gate.NoCandidate: return qsTr("Blocked: no candidate")
        case Gate.ShadowMode: return qsTr("Shadow mode: the plan is only recorded")
        case Gate.Other: return qsTr("Blocked")
        default: return ""
        }
    }
    function testimony(value) {
        switch (value) {
        case Testimony.MasterDead: return qsTr("master is down")
        case Testimony.MasterAlive: return qsTr("master is up")
        case Testimony.Silent: return qsTr("receives nothing")
        case Testimony.NoTestimony: return qsTr("inconclusive")
        case Testimony.NotFresh: return qsTr("not probed yet")
        case Testimony.Unreachable: return qsTr("unreachable")
        case Testimony.Excused: return qsTr("not counted")
        default: return qsTr("other")
        }
    }
    function testimonyIcon(value) {
        switch (value) {
        case Testimony.MasterDead: return "notReplicating"
        case Testimony.MasterAlive: return "ok"
        case Testimony.Silent: return "hanging"
        case Testimony.Unreachable: return "unreachable"
        case Testimony.Excused: return "downtimed"
        default: return "unknown"
        }
    }
    function isPartial(told) { return told.state === RecoveryState.Succeeded && told.errors.length + told.lostReplicas.length > 0 }
    /// `lost`: the number of transactions that its plan is known to have lost.
    function result(told, lost) {
        const loss = told.state === RecoveryState.Succeeded && lost > 0 ? qsTr("Transactions lost: at least %1").arg(lost.toFixed(0)) : ""
        return [isPartial(told) ? qsTr("partly done") : "", loss].filter(part => part !== "").join(" · ") || recovery(told.state)
    }
    function recovery(value) {
        switch (value) {
        case RecoveryState.Running: return qsTr("running")
        case RecoveryState.Succeeded: return qsTr("succeeded")
        default: return qsTr("failed")
        }
    }
    function semiSync(value) {
        return value === SemiSync.Active ? qsTr("active") : value === SemiSync.Enabled ? qsTr("enabled, not active") : ""
    }
    function thread(word) {
        switch (word) {
        case "running": return qsTr("running")
        case "stopped": return qsTr("stopped")
        case "connecting": return qsTr("connecting")
        default: return ""
        }
    }
    function promotion(rule) {
        switch (rule) {
        case "must": return qsTr("must")
        case "prefer": return qsTr("prefer")
        case "prefer_not": return qsTr("prefer not")
        case "must_not": return qsTr("must not")
        default: return ""
        }
    }
    /// Why there is no picture of the service's fleet.
    function sessionError(value, address) {
        switch (value) {
        case SessionError.BadAddress: return qsTr("'%1' is not a valid address. Enter host:port or a URL.").arg(address)
        case SessionError.HostUnknown: return qsTr("Cannot resolve the host of '%1'.").arg(address)
        case SessionError.Refused: return qsTr("Connection to '%1' refused. Is the service running?").arg(address)
        case SessionError.Timeout: return qsTr("Connection to '%1' timed out.").arg(address)
        case SessionError.NotAuthorized: return qsTr("The service requires a valid user and password.")
        case SessionError.Forbidden: return qsTr("This user has no read permission.")
        case SessionError.NotBaton: return qsTr("'%1' is not a Baton service.").arg(address)
        case SessionError.Tls: return qsTr("The TLS connection failed. Check the certificate.")
        case SessionError.TooMany: return qsTr("The service has too many connections.")
        case SessionError.Stopped: return qsTr("The service was stopped.")
        case SessionError.Lost: return qsTr("The connection was lost.")
        case SessionError.Protocol: return qsTr("This console is not compatible with the service. Use a console of the same version.")
        default: return ""
        }
    }
    /// The result of a request to discover a server.
    /// Empty while the keyring has not failed.
    function keyringError() {
        return Session.keyringError === "" ? "" : qsTr("The keyring is locked or unavailable, so you must enter the password: %1").arg(Session.keyringError)
    }
    function discovery(value, key) {
        switch (value) {
        case DiscoveryState.Asking: return qsTr("Discovering %1…").arg(key)
        case DiscoveryState.Found: return qsTr("Found %1. Its master and replicas are discovered automatically.").arg(key)
        case DiscoveryState.BadKey: return qsTr("'%1' is not a valid server address. Enter host or host:port.").arg(key)
        case DiscoveryState.NotAllowed: return qsTr("Permission denied: your user or the service is read-only.")
        case DiscoveryState.NotReached: return qsTr("The service is unreachable.")
        case DiscoveryState.Failed: return qsTr("The service could not probe %1.").arg(key)
        case DiscoveryState.Demo: return qsTr("Not available in the demo.")
        default: return ""
        }
    }
    function discoveryCode(value) {
        const names = ["BadKey", "NotAllowed", "NotReached", "Failed", "Demo"]
        return names.find(name => DiscoveryState[name] === value) ?? ""
    }
    function sessionErrorCode(value) {
        const names = ["None", "BadAddress", "HostUnknown", "Refused", "Timeout", "NotAuthorized", "Forbidden", "NotBaton",
                       "Tls", "TooMany", "Stopped", "Lost", "Protocol"]
        return names.find(name => SessionError[name] === value) ?? ""
    }
}
