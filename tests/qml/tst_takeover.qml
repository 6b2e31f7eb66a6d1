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

            function test_allIsWellOnlyWhenTheServiceSaysSo() {
                Theme.quick = 0
                Bench.playMany(1, 2)
                waitForValue(Session, "state", SessionState.Live)
                const cluster = "c001-00.many.example:3306"
                says("Not assessed")
                Bench.tell("assessment-changed", { assessment: { cluster: cluster, problems: [] } })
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
                waitUntil(() => find("takeoverBanner") !== null)
                verify(/^db-07 took over from db-03 .*(ago|now)\.$/.test(find("takeoverBanner").text), find("takeoverBanner").text)
                waitUntil(() => find("acknowledgeTakeover")?.enabled === true)
                click("acknowledgeTakeover")
                Bench.playOn(20100)
                waitUntil(() => find("takeoverBanner") === null)
            }
        }
    }
}
