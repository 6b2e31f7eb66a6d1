// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// What the console says when no server ails, and after a takeover.
Item {
    width: 10
    height: 10
    Main {
        id: win
        BatonCase {
            name: "Takeover"
            window: win

            readonly property string dead: "db-03.shop.example:3306"
            readonly property string successor: "db-07.shop.example:3306"

            function cleanup() {
                Navigation.dialog = ""
                find("workbench").change.close()
                waitUntil(() => find("dialogTitle") === null)
                Session.disconnectNow()
            }
            function says(text) { waitUntil(() => find("problemsButton").text === text, text) }
            function tellReadiness(cluster, gates) {
                Bench.tell("readiness-changed", { readiness: { cluster: cluster, ready: gates.length === 0, blockers: gates.map(gate => ({ gate: gate, why: "so it is" })) } })
            }

            function test_allIsWellOnlyWhenSomebodyWouldTakeOver() {
                Theme.quick = 0
                Bench.playMany(1, 2)
                waitForValue(Session, "state", SessionState.Live)
                const cluster = "c001-00.many.example:3306"
                says("Failover readiness unknown")
                tellReadiness(cluster, [])
                says("All healthy")
                click("problemsButton")
                waitUntil(() => find("problemsPanel") !== null || find("problemsList") !== null)
                waitUntil(() => find("unready:" + cluster) === null)
                keyClick(Qt.Key_Escape)
                tellReadiness(cluster, ["anti-flapping"])
                says("The next failover is blocked")
                tellReadiness(cluster, ["no-candidate"])
                says("Not ready for failover")
                click("problemsButton")
                waitUntil(() => find("unready:" + cluster) !== null)
                verify(search(find("unready:" + cluster), item => item.text === "c001 · Blocker: so it is.") !== null)
                click("unready:" + cluster)
                compare(Navigation.cluster, cluster)
                waitUntil(() => find("clusterVerdict") !== null && find("clusterVerdict").text === "Not ready for failover")
                tellReadiness(cluster, [])
                says("All healthy")
                Bench.tell("audit", { audit: { type: "disable-global-recoveries" } })
                says("Failover is disabled globally")
                Bench.tell("audit", { audit: { type: "enable-global-recoveries" } })
                says("All healthy")
                Bench.lose()
                says("Connection to Baton lost")
            }
            function test_whoTookOverStaysUntilItIsAcknowledged() {
                Session.disconnectNow()
                openDemo()
                compare(find("takeoverBanner"), null)
                Bench.playOn(20000)
                waitUntil(() => find("moreBanners") !== null) // the problems of other clusters come first
                click("moreBanners")
                waitUntil(() => find("takeoverBanner") !== null)
                verify(/^db-07 took over from db-03 .*(ago|now)\.$/.test(find("takeoverBanner").text), find("takeoverBanner").text)
                compare(find("failOverNow"), null)
                waitUntil(() => find("acknowledgeTakeover")?.enabled === true)
                click("acknowledgeTakeover")
                Bench.playOn(20100)
                waitUntil(() => find("takeoverBanner") === null)
            }
            /// The successor is dead too, and waits for the acknowledgement.
            function test_failsOverNow() {
                Bench.playServed()
                waitForValue(Session, "state", SessionState.Live)
                Bench.playOn(20000)
                waitUntil(() => find("takeoverBanner") !== null)
                const key = { Hostname: "db-07.shop.example", Port: 3306 }
                Bench.tell("finding-opened", { finding: { analysis: { AnalyzedInstanceKey: key, Analysis: "DeadMaster" }, evidence: { gate: { gate: "anti-flapping" } } } })
                waitUntil(() => find("failOverNow") !== null)
                compare(find("takeoverBanner").note, "db-07 is down too. Its failover is blocked until this one is acknowledged.")
                click("failOverNow")
                waitUntil(() => find("planSentence") !== null)
                compare(find("planSentence").text, "Force failover of db-07")
                waitUntil(() => Bench.asked().length > 0)
                compare(Bench.asked(), ["/api/force-master-failover/db-07.shop.example/3306?plan=1"])
            }
        }
    }
}
