// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The marks of a server beside its name: decisions of operators, and oddities of its data.
Row {
    id: marks

    required property bool downtimed
    required property bool maintenance
    required property bool lostInRecovery
    required property real errantCount
    required property bool readOnly
    required property int role
    required property Tokens tokens
    required property bool acknowledges
    property int size: 13

    spacing: Theme.unit
    Icon { name: marks.acknowledges ? "acknowledges" : ""; size: marks.size; weight: 1.8; color: marks.tokens.good; visible: name !== "" }
    Icon { name: marks.errantCount > 0 ? "errant" : ""; size: marks.size; weight: 1.8; color: marks.tokens.warning; visible: name !== "" }
    Icon {
        name: marks.readOnly && Words.isTopRole(marks.role) ? "readOnly" : ""
        size: marks.size
        color: marks.tokens.warning
        visible: name !== ""
    }
    Icon { name: marks.maintenance ? "maintenance" : ""; size: marks.size; color: marks.tokens.muted; visible: name !== "" }
    Icon { name: marks.lostInRecovery ? "lost" : ""; size: marks.size; color: marks.tokens.muted; visible: name !== "" }
    Icon { name: marks.downtimed ? "downtimed" : ""; size: marks.size; color: marks.tokens.muted; visible: name !== "" }
}
