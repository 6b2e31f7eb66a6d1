// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The demo carries out the changes that it offers.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Demo"
            window: win

            readonly property var servers: [replica, "db-09.shop.example:3306", master, "bill-06.billing.example:3306", "bill-04.billing.example:3306"]
            property int elapsedMs

            function begin() {
                openTopology(master)
                elapsedMs = 1000
                return find("workbench")
            }
            /// Confirms the open change, and lets the demo's time pass until it is done.
            function carryOut(change, what) {
                waitUntil(() => change.state !== ChangeState.Planning)
                compare(change.state, ChangeState.Ready, what + ": " + (change.message ?? change.refusal?.detail))
                change.confirm(change.nameToType)
                waitUntil(() => {
                    Bench.playOnWithoutFailure(elapsedMs += 2000)
                    return change.state !== ChangeState.Running
                })
                compare(change.state, ChangeState.Done, what)
                change.close()
            }

            function test_theReplicationCommands() {
                const bench = begin(), commands = bench.commands
                const offered = commands.acts.filter(command => !ServiceState.missingInDemo.includes(command.verb))
                const impossible = offered.filter(command => {
                    const key = servers.find(one => {
                        Navigation.openServer(one)
                        return commands.isPossible(command)
                    })
                    if (key) {
                        Navigation.act(key, command.verb, command.verb === "purge-binary-logs" ? "1d" : "")
                        carryOut(bench.change, command.verb + " " + key)
                    }
                    return !key
                })
                // No server is in the state that these need when their turn comes.
                compare(impossible.map(command => command.verb), ["skip-query", "enable-gtid", "rejoin", "gtid-errant-reset-master"])
            }
            function test_aSessionIsEnded() {
                const bench = begin()
                Navigation.select(replica)
                bench.commands.run("sessions")
                const buttons = () => all(item => item.objectName.startsWith("endSession:") && item.enabled && item.whyNot === "")
                waitUntil(() => buttons().length > 0)
                click(buttons()[0])
                carryOut(bench.change, "kill")
            }
            function test_aHostIsDrainedAndUndrained() {
                const bench = begin()
                for (const verb of ["drain", "undrain"]) {
                    bench.commands[verb]("host", "db-07.shop.example")
                    carryOut(bench.drain, verb)
                }
            }
        }
    }
}
