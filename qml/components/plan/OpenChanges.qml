// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQml
import Baton

/// The changes of this window: the one that the panel shows, and those that were hidden while they ran.
QtObject {
    id: changes

    readonly property Component maker: PlannedChange {}
    property PlannedChange current: PlannedChange {}
    property var others: [] ///< an idle one is used again
    readonly property var confirmed: others.concat(current).reduce((all, one) => all.concat(Array.from(one.confirmed)), [])

    /// Closes the current change, or hides it if it runs.
    function leave(): void {
        if (current.state === ChangeState.Running)
            show(others.find(one => !one.open) ?? maker.createObject(changes))
        else
            current.close()
    }
    function show(change: PlannedChange): void {
        current.close()
        others = others.filter(one => one !== change).concat(current)
        current = change
    }
    /// A change for a new preview.
    function available(): PlannedChange {
        if (current.state === ChangeState.Running)
            leave()
        return current
    }
}
