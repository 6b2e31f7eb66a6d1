// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Drains the selected server exactly as the preview shows it, or undrains it.
ServerDialog {
    id: dialog

    property string server
    readonly property var drain: preview.value?.hash ? preview.value : null
    readonly property var parts: Array.from(drain?.clusters ?? [])
    readonly property var preview: ServiceValue {
        path: dialog.visible ? ["drain"] : []
        query: ({ server: dialog.server, plan: "1" })
        active: dialog.visible && !requests.asking
    }

    function linesOf(wordings: var): string { return wordings.filter(one => one).map(one => Phrases.verdict(one)).join("\n") }
    function ofParts(name: string): var { return parts.reduce((all, part) => all.concat(Array.from(part[name])), []) }

    name: "drain"
    keys: []
    title: qsTr("Drain %1").arg(server)
    first: reason
    asker: MarkRequests { id: requests }
    onBegun: {
        server = Navigation.selectedKey
        owner.text = Words.owner()
        reason.text = typed.text = ""
    }

    Remark {
        width: parent.width
        text: qsTr("Baton moves its clients and replicas away, and then says whether it is safe to switch off. It keeps replicating.")
    }
    LabelledField { id: owner; objectName: "drainOwner"; width: parent.width; label: qsTr("Owner") }
    LabelledField { id: reason; objectName: "drainReason"; width: parent.width; label: qsTr("Reason") }
    InspectorPart {
        objectName: "drainPreview"
        width: parent.width
        title: qsTr("Plan")

        ReadingNote { width: parent.width; list: dialog.preview }
        BText {
            width: parent.width
            visible: dialog.drain !== null
            text: dialog.linesOf(dialog.ofParts("changes")) || qsTr("Nothing moves.")
            wrapMode: Text.Wrap
        }
        BText {
            width: parent.width
            visible: text !== ""
            text: dialog.linesOf(dialog.ofParts("notes").concat(dialog.parts.map(part => part.why), [dialog.drain?.why]))
            color: Theme.color.warning
            wrapMode: Text.Wrap
        }
    }
    LabelledField { id: typed; objectName: "drainName"; width: parent.width; visible: label !== ""; label: dialog.drain?.danger ? Plans.question(dialog.drain.danger) : "" }

    buttons: [
        BButton {
            objectName: "drainEnd"
            text: qsTr("Undrain")
            visible: ServiceState.openDrains.some(one => one.isInForce && one.kind === "server" && one.name === dialog.server)
            enabled: !requests.asking
            onClicked: requests.request(["undrain"], { server: dialog.server, owner: owner.text.trim() })
        },
        BButton {
            objectName: "drainBegin"
            text: qsTr("Drain")
            primary: true
            dangerous: Boolean(dialog.drain?.danger)
            enabled: dialog.drain !== null && reason.text.trim() !== "" && !requests.asking
                && (!dangerous || typed.text.trim() === dialog.drain.danger?.name)
            // The hash limits allow-unprotected to the clusters that the preview names.
            onClicked: requests.request(["drain"], { server: dialog.server, owner: owner.text.trim(), reason: reason.text.trim(),
                                                     "allow-unprotected": "1", confirm: dialog.drain.hash })
        }
    ]
}
