// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// The price of lifting a blocker, and the field in which the user accepts it by typing the cluster's name.
Column {
    id: consent

    readonly property BlockerPrices prices: BlockerPrices {}
    readonly property var aliases: prices.found.map(one => one.alias)
    readonly property bool isNeeded: aliases.length > 0
    readonly property bool isGiven: !isNeeded || aliases.includes(field.text.trim())

    function isGivenFor(alias: string): bool { return !aliases.includes(alias) || field.text.trim() === alias }
    /// One line for all clusters with the same price.
    function lines(): string {
        const texts = prices.found.map(one => Format.titled(Phrases.said(one.price)))
        return Array.from(new Set(texts)).map(text => qsTr("%1: %2").arg(aliases.filter((_, at) => texts[at] === text).join(", ")).arg(text)).join("\n")
    }

    objectName: "blockerPrice"
    visible: isNeeded
    spacing: Theme.gap
    onVisibleChanged: field.clear()

    Callout { width: consent.width; severity: "critical"; text: consent.lines() }
    BText {
        id: label
        width: consent.width
        text: consent.aliases.length > 1 ? qsTr("Type the name of one of these clusters to confirm.") : Format.unbroken(qsTr("Type %1 to confirm.").arg(consent.aliases[0] ?? ""))
        wrapMode: Text.Wrap
    }
    BField { id: field; objectName: "blockerName"; width: consent.width; Accessible.name: label.text }
}
