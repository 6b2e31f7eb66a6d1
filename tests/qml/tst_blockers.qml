// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// To lift a blocker of a dead master is to start its failover, which may have a price.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Blockers"
            window: win

            function changes() { return Bench.asked().filter(path => !path.includes("plan=1")) }
            function block(name, server) {
                const risky = { name: name, server: server, options: {}, line: name }
                assess(master, [problem("failed", master, "It is dead."), problem("failed", master, "It is another blocker.", { action: { text: "Wait." } }),
                                problem("failed", master, "It is blocked.", { riskyCommand: risky, price: { text: "It can lose rows." } })])
            }

            function test_thePriceIsShownAndNeedsTheName_data() {
                return [{ tag: "resume", dialog: "pause", button: "pauseSure" },
                        { tag: "end-downtime", server: master, dialog: "downtime", button: "downtimeEnd" },
                        { tag: "end-maintenance", server: master, dialog: "maintenance", button: "maintenanceEnd" },
                        { tag: "enable-global-recoveries", dialog: "recoverySwitch", button: "switchSure" },
                        { tag: "release-failover-brake", dialog: "brake", button: "releaseAll" },
                        { tag: "ack-cluster-recoveries", dialog: "acknowledge", button: "acknowledgeSure" }]
            }
            function test_thePriceIsShownAndNeedsTheName(row) {
                serve(master)
                Bench.tell("audit", { audit: { type: "disable-global-recoveries" } })
                Bench.tell("marks-changed", { key: keyOf(master), marks: { downtime: { owner: "ann" }, inMaintenance: true } })
                block(row.tag, row.server ?? "")
                Navigation.recovery = { uid: "u", failedKey: master }
                Navigation.ends = row.dialog === "pause"
                Navigation.dialog = row.dialog
                shows("blockerPrice", "shop-main: It can lose rows.\nType shop-main to confirm.")
                if (row.dialog === "acknowledge")
                    find("acknowledgeReason").text = "seen"
                find("blockerName").text = "shop"
                click(row.button)
                verify(!find(row.button).enabled && find(row.button).dangerous)
                find("blockerName").text = "shop-main"
                click(row.button)
                waitUntil(() => Navigation.dialog === "")
                compare(changes().length, 1)
            }
            function test_anotherBlockerHasNoPrice() {
                serve(master)
                block("end-downtime", master)
                Navigation.ends = true
                Navigation.dialog = "pause"
                verify(stable("pauseSure").enabled)
                compare(find("blockerPrice"), null)
            }
            function test_theNoticeOfAFailoverAsksBeforeItUnblocks() {
                serve(replica)
                Bench.playOn(20000)
                const risky = { name: "ack-cluster-recoveries", server: "", options: {}, line: "ack" }
                assess(replica, [problem("failed", replica, "It is blocked.", { riskyCommand: risky, price: { text: "It can lose rows." } })])
                waitUntil(() => find("acknowledgeTakeover")?.enabled && textOf("acknowledgeTakeover") === "Mark as handled…")
                click("acknowledgeTakeover")
                compare(Navigation.dialog, "acknowledge")
                shows("blockerPrice", "It can lose rows.")
                compare(changes(), [])
            }
        }
    }
}
