// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The latest recoveries, newest first, and beside them the selected one in full: steps, evidence and outcome.
FocusScope {
    id: page

    readonly property Item current: list.currentItem

    function focusList() { list.forceActiveFocus() }

    Accessible.role: Accessible.Pane
    Accessible.name: qsTr("Recoveries")
    onVisibleChanged: if (visible && current !== null) dossier.ask(current.uid)

    RecoveryDossier { id: dossier }
    FindingsModel { id: held; unrecovered: true }

    RowLayout {
        anchors { fill: parent; margins: Theme.pad }
        spacing: Theme.wide
        visible: list.count > 0 || held.count > 0

        ColumnLayout {
            Layout.fillHeight: true
            Layout.preferredWidth: 340
            Layout.maximumWidth: 340
            spacing: Theme.wide
            Unrecovered {
                Layout.fillWidth: true
                findings: held
            }
            ListView {
                id: list
                objectName: "recoveryList"
                Layout.fillWidth: true
                Layout.fillHeight: true
                clip: true
                focus: true
                activeFocusOnTab: true
                keyNavigationEnabled: true
                model: RecoveriesModel {}
                ScrollBar.vertical: VBar {}
                delegate: Rectangle {
                    id: row
                    required property int index
                    required property string uid
                    required property bool acknowledged
                    required property bool planned
                    required property string code
                    required property string clusterAlias
                    required property string failedKey
                    required property string successorKey
                    required property int state
                    required property var startedMs
                    required property var tookMs
                    required property var lostReplicas
                    required property var errors
                    required property string acknowledgedBy
                    readonly property bool chosen: ListView.isCurrentItem

                    objectName: "recovery:" + failedKey
                    width: ListView.view.width
                    implicitHeight: line.implicitHeight + 2 * Theme.pad
                    radius: Theme.radius
                    color: chosen ? Theme.color.selected : pointer.hovered ? Theme.color.hover : "transparent"
                    onStateChanged: if (chosen) dossier.ask(uid)
                    RecoveryLine {
                        id: line
                        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.pad }
                        uid: row.uid
                        acknowledged: row.acknowledged
                        planned: row.planned
                        code: row.code
                        failedKey: row.failedKey
                        successorKey: row.successorKey
                        state: row.state
                        startedMs: row.startedMs
                        tookMs: row.tookMs
                        errors: row.errors
                        lostReplicas: row.lostReplicas
                    }
                    FocusRing { shown: row.chosen && list.activeFocus; margin: 0 }
                    HoverHandler { id: pointer }
                    TapHandler {
                        onTapped: {
                            list.currentIndex = row.index
                            list.forceActiveFocus()
                        }
                    }
                }
                onCurrentItemChanged: if (page.visible) dossier.ask(currentItem === null ? "" : currentItem.uid)
            }
        }
        Flickable {
            id: whole
            Layout.fillWidth: true
            Layout.fillHeight: true
            contentHeight: parts.height
            clip: true
            boundsBehavior: Flickable.StopAtBounds
            ScrollBar.vertical: VBar {}
            Column {
                id: parts
                width: whole.width - Theme.wide
                spacing: Theme.wide
                visible: page.current !== null
                BText {
                    objectName: "recoveryTitle"
                    width: parent.width
                    text: Format.unbroken(page.title())
                    font.pixelSize: Theme.title
                    font.weight: Font.DemiBold
                    wrapMode: Text.Wrap
                }
                InspectorPart {
                    width: parent.width
                    Repeater {
                        model: page.facts().length
                        delegate: BText {
                            required property int index
                            width: parts.width
                            text: Format.unbroken(page.facts()[index] ?? "")
                            wrapMode: Text.Wrap
                        }
                    }
                }
                LossRow {
                    width: parent.width
                    visible: text !== "" && page.current?.state === RecoveryState.Succeeded
                    known: dossier.plan.knownLoss ?? 0
                    whyUnknown: dossier.plan.unknownLoss === "" && page.current?.errors.length > 0 ? undefined
                        : dossier.plan.unknownLossPhrase ? { text: dossier.plan.unknownLoss, textPhrase: dossier.plan.unknownLossPhrase } : dossier.plan.unknownLoss
                }
                Flow {
                    width: parent.width
                    spacing: Theme.gap
                    BButton { objectName: "saveJson"; text: "JSON"; tip: qsTr("Export the full record"); enabled: dossier.steps.length > 0; onClicked: dossier.saveJson(page.fileName("json")) }
                    BButton { objectName: "saveCsv"; text: "CSV"; tip: qsTr("Export the steps as CSV"); enabled: dossier.steps.length > 0; onClicked: dossier.saveCsv(page.fileName("csv"), page.table()) }
                    BButton { objectName: "saveReport"; text: qsTr("Report"); tip: qsTr("Export a printable report"); enabled: dossier.steps.length > 0; onClicked: dossier.saveReport(page.fileName("html"), page.title(), page.facts(), page.table()) }
                }
                SavedNote { width: parent.width; files: dossier }
                InspectorPart {
                    width: parent.width
                    title: qsTr("Steps")
                    BText {
                        width: parts.width
                        visible: text !== ""
                        text: dossier.asking ? qsTr("Loading…") : dossier.refusal !== Refusal.None ? Plans.refusal(dossier.refusal, dossier.message)
                            : dossier.steps.length === 0 ? qsTr("No steps are recorded.") : ""
                        color: Theme.color.muted
                        wrapMode: Text.Wrap
                    }
                    Repeater {
                        model: dossier.steps
                        delegate: MarkRow {
                            required property var modelData
                            objectName: "step:" + modelData.kind
                            width: parts.width
                            iconName: modelData.unreachable ? "minus" : Plans.progressIcon(Plans.progressOf(modelData.state))
                            ink: modelData.state === "failed" && !modelData.unreachable ? Theme.color.critical : Theme.color.text
                            text: Plans.step(modelData.kind, modelData.targetKey, modelData.otherKey)
                            note: [qsTr("after %1").arg(Format.milliseconds(modelData.afterMs)), Format.milliseconds(modelData.tookMs), page.resultOf(modelData)]
                                .filter(part => part !== "").join(" · ")
                        }
                    }
                }
                InspectorPart {
                    width: parent.width
                    title: qsTr("Log")
                    visible: dossier.log.length > 0
                    Repeater {
                        model: dossier.log
                        delegate: BText {
                            required property string modelData
                            width: parts.width
                            text: Format.unbroken(Phrases.brief(modelData))
                            font.pixelSize: Theme.small
                            wrapMode: Text.WrapAtWordBoundaryOrAnywhere
                        }
                    }
                }
            }
        }
    }
    EmptyState {
        objectName: "noRecoveries"
        anchors.centerIn: parent
        width: parent.width
        visible: list.count === 0 && held.count === 0
        iconName: "recovery"
        title: qsTr("No recoveries yet")
        text: qsTr("Failovers and switchovers are listed here with their steps.")
    }

    function title() {
        return current === null ? "" : current.successorKey === "" || current.successorKey === current.failedKey ? Session.titleOf(current.failedKey)
            : qsTr("%1 took over from %2").arg(Session.titleOf(current.successorKey)).arg(Session.titleOf(current.failedKey))
    }
    function facts() {
        if (current === null)
            return []
        return [
            [current.clusterAlias, Words.occasion(current), Words.result(current, dossier.plan.knownLoss)].join(" · "),
            current.startedMs === null ? "" : qsTr("Started at %1").arg(Format.dateTime(current.startedMs)),
            current.tookMs === null ? "" : qsTr("Duration: %1").arg(Format.milliseconds(current.tookMs)),
            current.lostReplicas.length === 0 ? "" : qsTr("Lost replicas: %1").arg(current.lostReplicas.join(", ")),
            current.errors.filter(error => error !== "").map(error => Phrases.said(error)).join("\n"),
            current.acknowledgedBy === "" ? "" : qsTr("Handled by %1").arg(current.acknowledgedBy)
        ].filter(fact => fact !== "")
    }
    function resultOf(step) {
        const result = step.unreachable ? Plans.expectedFailure() : Plans.progress(Plans.progressOf(step.state))
        return [step.state === "done" ? "" : result, Phrases.said(step.outcome)].filter(part => part !== "").join(": ")
    }
    function table() {
        return [[qsTr("Elapsed"), qsTr("Step"), qsTr("Result"), qsTr("Duration")]].concat(dossier.steps.map(step =>
            [Format.milliseconds(step.afterMs), Plans.step(step.kind, step.targetKey, step.otherKey), resultOf(step), Format.milliseconds(step.tookMs)]))
    }
    function fileName(ending) {
        return "baton-" + current.failedKey.replace(/[^A-Za-z0-9.-]/g, "-") + "-" + Format.stamp(current.startedMs ?? 0) + "." + ending
    }
}
