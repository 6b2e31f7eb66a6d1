// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// What the change panel shows of a drain or an undrain: the result, or else the consequences; and each cluster's part.
Column {
    id: details

    required property DrainChange change
    readonly property bool drains: change.verb === "drain"
    readonly property var parts: Array.from((change.status ?? (change.confirmable && drains ? change.plan : null))?.clusters ?? [])
    readonly property var servers: Array.from(change.plan?.clusters ?? []).reduce((all, part) => all.concat(Array.from(part.servers)), [])

    function linesOf(part: var): string {
        const lines = Array.from(part.changes).concat(change.status && part.why ? [part.why] : []).map(one => Format.titled(Phrases.said(one)))
        return lines.join("\n") || (change.status ? qsTr("done") : part.why ? qsTr("Blocked") : qsTr("Nothing moves."))
    }

    spacing: Theme.wide

    DrainRow {
        objectName: "drainResult"
        width: details.width
        drain: details.change.status
        note: Format.titled(Phrases.said(drain?.why) || Phrases.said(drain?.leftUndone ?? ""))
    }
    MarkRow {
        objectName: "drainOutcome"
        width: details.width
        iconName: details.change.state === ChangeState.Refused ? "gate" : details.change.state === ChangeState.Unsure ? "unknown" : "recovery"
        text: {
            switch (details.change.status ? ChangeState.Idle : details.change.state) {
            case ChangeState.Planning: return qsTr("Planning…")
            case ChangeState.Running: return qsTr("Running")
            case ChangeState.Refused: return details.change.isWithdrawn ? Changes.withdrawn() : qsTr("Refused. Nothing was changed.")
            case ChangeState.Unsure: return qsTr("The service does not report this drain now. Do not switch anything off.")
            default: return ""
            }
        }
    }
    ErrorNote { objectName: "drainError"; width: details.width; text: details.change.refusal ? Plans.refusal(details.change.refusal.reason, details.change.refusal.detail) : "" }
    BButton { objectName: "previewAgain"; visible: Boolean(details.change.refusal) || details.change.isWithdrawn; text: qsTr("Try again"); onClicked: details.change.again() }
    Consequences {
        width: details.width
        rows: !details.change.confirmable ? [] : Changes.ofDrain(details.drains ? details.change.plan : { notes: details.change.plan?.notes })
    }
    Remark {
        objectName: "drainServers"
        width: details.width
        color: Theme.color.text
        text: !details.change.confirmable || details.change.kind === "server" || details.servers.length === 0 ? ""
            : Format.unbroken(qsTr("Servers: %1").arg(details.servers.map(key => Session.titleOf(key)).join(", ")))
    }
    Remark {
        width: details.width
        text: !details.change.confirmable ? ""
            : details.drains ? qsTr("Baton moves its clients and replicas away, and then says whether it is safe to switch off. It keeps replicating.")
            : qsTr("Baton puts it back into service once it has caught up. Masters and replicas that were moved stay where they are.")
    }
    InspectorPart {
        objectName: "drainSteps"
        width: details.width
        title: qsTr("Steps")
        visible: details.parts.length > 0
        Repeater {
            model: details.parts
            delegate: MarkRow {
                id: row

                required property var modelData
                width: details.width
                iconName: modelData.state === "blocked" ? "gate" : !details.change.status ? "topology" : modelData.state === "done" ? "ok" : "recovery"
                text: qsTr("Cluster %1").arg(modelData.cluster)

                Remark {
                    width: parent.width
                    text: Format.unbroken(details.linesOf(row.modelData))
                    color: row.modelData.state === "blocked" ? Theme.color.text : Theme.color.muted
                }
            }
        }
    }
}
