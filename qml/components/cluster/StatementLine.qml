// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The summary of a cluster's statement, followed by its blockers and warnings.
Item {
    id: line

    required property var cluster ///< a row of ClustersModel, or null
    property bool wraps: false
    readonly property string text: Statements.joined([Statements.summary(cluster)].concat(Statements.reasons(cluster?.statement)))

    objectName: "statementLine"
    implicitHeight: label.implicitHeight

    Icon { y: 3; size: 14; name: line.text === "" ? "" : Statements.iconName(line.cluster?.statement); color: Statements.ink(line.cluster?.statement) }
    BText {
        id: label
        x: 14 + Theme.gap
        width: line.width - x
        text: Format.unbroken(line.text)
        cuts: !line.wraps
        wrapMode: line.wraps ? Text.Wrap : Text.NoWrap
    }
    HoverHandler { id: hover; enabled: label.truncated }
    BTip { text: line.text; shown: hover.hovered; width: line.width }
}
