// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// What a plan loses. Not shown for a plan that makes no statement about it.
MarkRow {
    property real known: 0
    property var whyUnknown ///< `unknownLoss` of the plan: empty when no more than `known` is lost, undefined without a statement

    objectName: "loss"
    iconName: known > 0 ? "problem" : whyUnknown === "" ? "ok" : "unknown"
    ink: known > 0 ? Theme.color.critical : whyUnknown === "" ? Theme.color.text : Theme.color.warning
    text: known > 0 ? (whyUnknown === "" ? qsTr("Transactions lost: %1") : qsTr("Transactions lost: at least %1")).arg(known.toFixed(0))
        : whyUnknown === undefined ? "" : whyUnknown === "" ? qsTr("No acknowledged transaction is lost") : qsTr("Transactions lost: unknown")
    note: Phrases.said(whyUnknown ?? "")
}
