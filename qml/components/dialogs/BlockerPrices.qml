// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQml
import Baton

/// What the service says it costs to lift a blocker: the problems that have this change as their risky command.
QtObject {
    id: prices

    property string command  ///< the service's name for the change; nothing is followed while it is empty
    property string cluster  ///< empty for all
    property var keys: []    ///< the servers that are changed
    property var found: []   ///< `{alias, price}`

    readonly property Instantiator one: Instantiator { active: prices.command !== "" && prices.cluster !== ""; delegate: Component { ClustersModel { only: prices.cluster } } }
    readonly property Instantiator all: Instantiator { active: prices.command !== "" && prices.cluster === ""; delegate: Component { ClustersModel {} } }
    readonly property Instantiator clusters: Instantiator {
        model: prices.one.object ?? prices.all.object ?? 0
        delegate: QtObject {
            id: row

            required property string alias
            required property string masterKey
            required property var problem
            readonly property ServerDetails master: ServerDetails { key: row.problem ? row.masterKey : "" }
            readonly property var price: Array.from(master.assessedProblems).find(each => prices.isLifted(each))?.price ?? null

            onPriceChanged: prices.collecting.restart()
        }
        onCountChanged: prices.collect()
    }
    readonly property Timer collecting: Timer { interval: 0; onTriggered: prices.collect() }

    /// Of replicas that are all in a downtime, the service names one, but any of them lifts the blocker.
    function isLifted(problem: var): bool {
        const risky = problem.riskyCommand
        return risky?.name === command && (risky.server !== problem.servers[0] || Array.from(keys).includes(risky.server))
    }
    function collect(): void {
        found = Array.from({ length: clusters.count }, (_, at) => clusters.objectAt(at)).filter(row => row?.price).map(row => ({ alias: row.alias, price: row.price }))
    }
}
