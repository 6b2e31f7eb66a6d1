// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Controls.Basic
import QtQuick.Layouts
import QtQuick.Templates as T
import Baton
import Baton.Ui

/// A question about the selected servers, in the middle of the window. It is open while `Navigation.dialog` has its
/// name, and closes when the request succeeded for every server, unless `stays` is set. Refused servers stay in it, to
/// be tried again.
Popup {
    id: dialog

    required property string name
    required property QtObject asker ///< the ServerRequests that asks the service
    property string title
    property var keys: Navigation.selection ///< the servers that it is about when it opens
    property bool stays: false ///< stays open after a success, for dialogs in which several things are done
    property string lifts      ///< the service's name for the command by which it can lift a blocker of a failover
    property string liftsIn: Session.clusterOf(asker.keys[0] ?? "") ///< that blocker's cluster; empty for all
    readonly property alias consent: consent
    default property alias content: body.data
    property alias buttons: footer.data

    /// The item that gets the keyboard focus: a field, which is empty then. Without one, Cancel gets it, so that Enter
    /// or Space in a dialog that has just opened changes nothing.
    property Item first: null
    property bool afresh: true ///< opened for a new selection, with empty fields

    objectName: name + "Dialog"
    parent: T.Overlay.overlay
    anchors.centerIn: parent
    width: Math.min(620, parent.width - 2 * Theme.wide)
    height: Math.min(frame.implicitHeight + 2 * padding, parent.height - 2 * Theme.wide)
    padding: Theme.wide + Theme.unit
    modal: true
    focus: true
    T.Overlay.modal: Rectangle { color: Theme.color.shadow }
    background: Rectangle {
        radius: Theme.radius
        color: Theme.color.raised
        border.color: Theme.color.outline
    }

    /// It opens for a new selection, and not to show refusals.
    signal begun

    onAboutToShow: {
        scroller.contentY = 0
        afresh = !asker.asking && asker.refusals.length === 0
        if (!afresh)
            return
        asker.keys = keys
        begun()
    }
    onOpened: (afresh && first !== null ? first : cancel).forceActiveFocus(Qt.TabFocusReason)
    /// Already now, not when it has faded out: it may be opened again before that.
    onAboutToHide: {
        if (Navigation.dialog === name)
            Navigation.dialog = ""
    }
    onClosed: rest()

    /// A closed dialog follows no server.
    function rest() {
        if (!opened && !asker.asking)
            asker.keys = []
    }

    contentItem: ColumnLayout {
        id: frame
        spacing: Theme.wide
        Accessible.role: Accessible.Dialog
        Accessible.name: dialog.title
        BText {
            objectName: "dialogTitle"
            Layout.fillWidth: true
            text: dialog.title
            wrapMode: Text.Wrap
            font.pixelSize: Theme.title
            font.weight: Font.DemiBold
        }
        BText {
            objectName: "dialogServers"
            Layout.fillWidth: true
            Layout.topMargin: -Theme.gap
            text: dialog.asker.titles.join(", ")
            visible: dialog.asker.titles.length > 1
            cuts: true
            color: Theme.color.muted
        }
        Flickable {
            id: scroller
            Layout.fillWidth: true
            Layout.fillHeight: true
            implicitHeight: body.implicitHeight + 2 * Theme.unit
            contentHeight: body.implicitHeight
            // Leaves room for focus rings, which are drawn outside of their items.
            Layout.margins: -Theme.unit
            leftMargin: Theme.unit
            rightMargin: Theme.unit
            topMargin: Theme.unit
            bottomMargin: Theme.unit
            clip: true
            boundsBehavior: Flickable.StopAtBounds
            ScrollBar.vertical: VBar {}
            Column {
                id: body
                width: scroller.width - 2 * Theme.unit
                spacing: Theme.wide
            }
        }
        PriceConsent {
            id: consent
            Layout.fillWidth: true
            prices { command: dialog.visible ? dialog.lifts : ""; cluster: dialog.liftsIn; keys: dialog.asker.keys }
        }
        RefusalNotes { Layout.fillWidth: true; asker: dialog.asker }
        RowLayout {
            Layout.fillWidth: true
            spacing: Theme.gap
            BText {
                objectName: "dialogProgress"
                Layout.fillWidth: true
                wrapMode: Text.Wrap
                text: !Session.mayWrite ? Words.readOnly() : !dialog.asker.asking ? "" : qsTr("%1 of %2 processed").arg(dialog.asker.doneCount).arg(dialog.asker.total)
                color: Theme.color.muted
            }
            BButton { id: cancel; objectName: "dialogCancel"; text: qsTr("Close"); onClicked: dialog.close() }
            Row { id: footer; spacing: Theme.gap; visible: children.length > 0; enabled: Session.mayWrite }
        }
    }
    Connections {
        target: Navigation
        function onDialogChanged() {
            if (Navigation.dialog === dialog.name)
                dialog.open()
            else
                dialog.close()
        }
    }
    Connections {
        target: dialog.asker
        function onAllDone() {
            if (!dialog.stays)
                dialog.close()
            dialog.rest()
        }
        /// Opens again when a server was refused after the dialog was closed.
        function onAsked() {
            if (!dialog.asker.asking && dialog.asker.refusals.length > 0)
                Navigation.dialog = dialog.name
        }
    }
}
