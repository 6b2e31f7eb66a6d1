// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// The panel for every change, before, while and after it runs. It takes the place of the inspector, so that the drawing
/// stays visible and usable.
FocusScope {
    id: sheet

    required property OpenChanges changes
    readonly property PlannedChange change: changes.current
    required property DrainChange drain ///< never open together with `change`
    readonly property var shown: drain.open ? drain : change
    readonly property int changeState: shown.state
    /// The confirmed plan was out of date. The new one has to be read first, so a second press of the same key must not confirm it.
    readonly property bool outdated: change.state === ChangeState.Changed

    signal closed

    function leave(): void {
        if (drain.open)
            drain.close()
        else
            changes.leave()
    }
    function reveal(step: Item): void {
        scroller.contentY = Math.max(0, Math.min(scroller.contentHeight - scroller.height, step.mapToItem(body, 0, 0).y - scroller.height / 2))
    }

    objectName: "planSheet"
    visible: change.open || drain.open
    Accessible.role: Accessible.Pane
    Accessible.name: qsTr("Plan")
    Keys.onEscapePressed: leave()
    onChangeStateChanged: {
        if (changeState !== ChangeState.Running)
            scroller.contentY = 0 // the result stands at the top
        if (changeState === ChangeState.Planning)
            scroller.forceActiveFocus()
    }
    onOutdatedChanged: if (outdated && activeFocus && change.nameToType === "") scroller.forceActiveFocus()
    onVisibleChanged: {
        if (visible)
            scroller.forceActiveFocus()
        else
            closed()
    }

    Rectangle { anchors.fill: parent; color: Theme.color.surface }
    Rectangle {
        width: scroller.activeFocus ? 2 * Theme.focusWidth : 1
        height: parent.height
        color: scroller.activeFocus ? Theme.color.accent : Theme.color.line
        z: 1
    }
    Flickable {
        id: scroller
        objectName: "planScroller"
        anchors { left: parent.left; right: parent.right; top: parent.top; bottom: footer.top; leftMargin: 1 }
        contentWidth: width
        contentHeight: body.implicitHeight + 2 * Theme.wide
        clip: true
        focus: true
        boundsBehavior: Flickable.StopAtBounds
        activeFocusOnTab: true
        ScrollBar.vertical: VBar {}
        Keys.onUpPressed: contentY = Math.max(0, contentY - 60)
        Keys.onDownPressed: contentY = Math.max(0, Math.min(contentHeight - height, contentY + 60))

        Column {
            id: body
            x: Theme.wide
            y: Theme.wide
            width: scroller.width - 2 * Theme.wide
            spacing: Theme.wide

            BText {
                objectName: "planSentence"
                width: parent.width
                text: Format.unbroken(!sheet.drain.open ? Plans.sentence(sheet.change)
                    : (sheet.drain.verb === "drain" ? qsTr("Drain %1") : qsTr("Undrain %1")).arg(Changes.subject(sheet.drain.kind, sheet.drain.name)))
                wrapMode: Text.Wrap
                font.pixelSize: Theme.title
                font.weight: Font.DemiBold
                Accessible.role: Accessible.Heading
            }
            PlanDetails { width: parent.width; visible: !sheet.drain.open; change: sheet.change; onStepRuns: step => sheet.reveal(step) }
            DrainDetails { width: parent.width; visible: sheet.drain.open; change: sheet.drain }
        }
    }
    PlanFooter {
        id: footer
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom; leftMargin: 1 }
        change: sheet.shown
        hasKeys: sheet.activeFocus
        onLeaveAsked: sheet.leave()
    }
}
