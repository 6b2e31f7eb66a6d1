// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// One drain or undrain before, while and after it happens, with the states of a PlannedChange. The service goes on with it after close().
QtObject {
    id: change

    property string verb ///< `drain` or `undrain`; empty while none is open
    property string kind
    property string name
    property var query: ({})
    property string reason
    property bool allowsUnprotected: false
    property bool isAccepted: false ///< by the service
    property bool isWithdrawn: false ///< one of its clusters got another master before it was confirmed

    readonly property bool open: verb !== ""
    readonly property bool confirmable: state === ChangeState.Ready
    readonly property var plan: preview.refusal === Refusal.None && preview.value?.kind ? preview.value : null
    readonly property var danger: plan?.danger ?? null
    readonly property string nameToType: danger?.name ?? ""
    /// The clusters for which the user must allow that they lose their protection or their last candidate.
    readonly property var unprotected: Array.from(plan?.unprotected ?? [])
    /// As the service reports it now; null while it does not.
    readonly property var status: Array.from(drains.value ?? []).filter(one => one.kind === kind && one.name === plan?.name && one.owner === plan?.owner).pop() ?? null
    readonly property var refusal: request.refusals[0] ?? (preview.answered && !plan ? { reason: preview.refusal, detail: preview.message } : null)
    readonly property int state: {
        if (!open)
            return ChangeState.Idle
        if (refusal || isWithdrawn)
            return request.refusals[0]?.reason === Refusal.NotReached ? ChangeState.Unsure : ChangeState.Refused
        if (!isAccepted)
            return request.asking ? ChangeState.Running : plan ? ChangeState.Ready : ChangeState.Planning
        if (!status)
            return drains.answered || !ServiceState.isLive ? ChangeState.Unsure : ChangeState.Running
        return ({ safe: ChangeState.Done, ended: ChangeState.Done, blocked: ChangeState.Failed })[status.state] ?? ChangeState.Running
    }

    /// It is read once, so that what the user has read is what is confirmed.
    readonly property ServiceValue preview: ServiceValue {
        path: change.open ? [change.verb] : []
        query: Object.assign({ plan: "1" }, change.query)
        active: change.open && !answered
    }
    readonly property Instantiator masters: Instantiator {
        model: Array.from(change.plan?.clusters ?? []).map(part => part.servers[0] ?? "")
        delegate: ServerDetails {
            required property string modelData
            property string clusterAtFirst

            key: modelData
            Component.onCompleted: clusterAtFirst = Session.clusterOf(key)
            onChanged: if (change.confirmable && clusterAtFirst !== "" && cluster !== clusterAtFirst) change.isWithdrawn = true
        }
    }
    readonly property MarkRequests request: MarkRequests { onAllDone: change.isAccepted = true }
    /// Not ServiceState.drains, whose list may be from before the confirmation.
    readonly property ServiceValue drains: ServiceValue {
        path: change.isAccepted && ServiceState.isLive ? ["v2", "drains"] : []
        active: change.isAccepted
    }

    /// `drainedBy`: for an undrain, the owner of the drain; empty to let the service choose.
    function begin(what: string, selectedKind: string, selectedName: string, drainedBy: string): void {
        close()
        kind = selectedKind
        name = selectedName
        query = Object.assign({ [kind]: name, owner: Words.owner() }, what === "undrain" && drainedBy !== "" ? { "drained-by": drainedBy } : {})
        reason = ServiceState.drainOf(kind, name)?.reason ?? ""
        verb = what
    }
    function again(): void { begin(verb, kind, name, query["drained-by"] ?? "") }
    function confirm(typedName: string): void {
        if (!confirmable || typedName.trim() !== nameToType)
            return
        const terms = verb === "drain" ? { reason: reason.trim(), confirm: plan.hash } : { "drained-by": plan.owner }
        request.request([verb], Object.assign(terms, query, allowsUnprotected ? { "allow-unprotected": "1" } : {}))
    }
    function close(): void {
        verb = ""
        isAccepted = isWithdrawn = allowsUnprotected = false
        request.reset()
    }
}
