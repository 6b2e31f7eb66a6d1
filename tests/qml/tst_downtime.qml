// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

Item {
    width: 10
    height: 10
    Main {
        id: win
        BatonCase {
            name: "Downtime"
            window: win

            readonly property string shop: "db-03.shop.example:3306"
            readonly property string billing: "bill-01.billing.example:3306"

            function cleanup() {
                Navigation.dialog = ""
                waitUntil(() => find("dialogTitle") === null)
                Session.disconnectNow()
            }
            /// The drawing of a cluster whose service answers.
            function openServed(cluster, keys) {
                Theme.move = 0
                Theme.quick = 0
                Preferences.owner = "ann"
                Bench.playServed()
                waitForValue(Session, "state", SessionState.Live)
                Navigation.openCluster(cluster)
                waitUntil(() => find("canvas").topology.count > 0 && find("canvas").settled)
                Navigation.selectAll(keys)
                find("canvas").forceActiveFocus()
            }
            function opened() {
                waitUntil(() => find("dialogTitle") !== null)
                waitUntil(() => win.activeFocusItem.objectName === "downtimeReasonField")
            }
            function words(item) { return search(item, child => child.text !== undefined && child.text !== "").text }

            function test_byMouse() {
                openServed(shop, [shop, "db-12.shop.example:3306"])
                compare(find("selectionSize").text, "2 servers selected")
                click("downtimeButton")
                opened()
                compare(find("dialogTitle").text, "Downtime for 2 servers")
                compare(find("dialogServers").text, "db-03, db-12")
                compare(words(find("held:" + shop)), "Baton does not fail over db-03 during a downtime. If it fails, the cluster has no master until you intervene.")
                verify(!find("downtimeBegin").enabled)
                click("suggestion:backup")
                compare(find("downtimeReason").text, "backup")
                click("span:2h")
                verify(find("span:2h").on)
                find("downtimeOwner").text = "maria"
                click("downtimeBegin")
                waitUntil(() => find("dialogTitle") === null)
                compare(Array.from(Bench.asked()).sort(), ["/api/begin-downtime/db-03.shop.example/3306/maria/backup/7200s",
                                                           "/api/begin-downtime/db-12.shop.example/3306/maria/backup/7200s"])
                compare(Preferences.owner, "maria")
                compare(Preferences.reasons[0], "backup")
            }
            function test_threeServersUntilTomorrowTakeFiveClicks() {
                const keys = [shop, "db-07.shop.example:3306", "db-12.shop.example:3306"]
                openServed(shop, [])
                for (const key of keys) {
                    const server = stable("server:" + key)
                    click(server, server.width / 2, server.height / 2, Qt.LeftButton, Qt.ControlModifier)
                    waitUntil(() => Navigation.selection.includes(key))
                }
                click("untilTomorrow")
                waitUntil(() => find("span:tomorrow")?.on)
                click("downtimeBegin")
                waitUntil(() => Bench.asked().length === 3 && find("dialogTitle") === null)
                click("downtimeButton")
                opened()
                verify(find("span:30m").on)
            }
            function test_byKeyboard() {
                openServed(shop, [shop])
                keyClick(Qt.Key_D)
                opened()
                compare(find("dialogTitle").text, "Downtime for " + shop)
                for (const key of [Qt.Key_D, Qt.Key_I, Qt.Key_S, Qt.Key_K])
                    keyClick(key)
                while (win.activeFocusItem.objectName !== "span:open")
                    keyClick(Qt.Key_Tab)
                keyClick(Qt.Key_Return)
                compare(find("spanEnd").text, "No end time.")
                keyClick(Qt.Key_Tab)
                compare(win.activeFocusItem.objectName, "spanTyped")
                for (const key of [Qt.Key_9, Qt.Key_0])
                    keyClick(key)
                verify(!find("downtimeBegin").enabled)
                keyClick(Qt.Key_Return)
                compare(Bench.asked(), [])
                keyClick(Qt.Key_M)
                verify(find("spanEnd").text.startsWith("Ends "))
                keyClick(Qt.Key_Return)
                waitUntil(() => find("dialogTitle") === null)
                compare(Bench.asked(), ["/api/begin-downtime/db-03.shop.example/3306/ann/disk/5400s"])
                waitUntil(() => find("canvas").activeFocus)
            }
            function test_otherKeysWaitUntilItIsClosed() {
                openServed(shop, [shop])
                keyClick(Qt.Key_D)
                opened()
                find("dialogCancel").forceActiveFocus(Qt.TabFocusReason)
                keyClick(Qt.Key_P)
                keyClick(Qt.Key_T)
                compare(Navigation.dialog, "downtime")
                keyClick(Qt.Key_Return)
                waitUntil(() => find("dialogTitle") === null)
            }
            function test_thousandsAtOnce() {
                Theme.move = 0
                Theme.quick = 0
                Preferences.owner = "ann"
                Bench.playLarge(2000)
                waitForValue(Session, "state", SessionState.Live)
                Navigation.openCluster("big-0001.big.example:3306")
                waitUntil(() => find("canvas").topology.count === 2000 && find("canvas").settled)
                find("canvas").forceActiveFocus()
                keyClick(Qt.Key_A, Qt.ControlModifier)
                keyClick(Qt.Key_D)
                opened()
                compare(find("dialogTitle").text, "Downtime for 2000 servers")
            }
            function test_fromTheMenu() {
                openServed(shop, [shop])
                keyClick(Qt.Key_Menu)
                waitUntil(() => find("serverMenu:downtime") !== null)
                keyClick(Qt.Key_Down)
                keyClick(Qt.Key_Return)
                opened()
                keyClick(Qt.Key_Escape)
                waitUntil(() => find("dialogTitle") === null)
                compare(Navigation.dialog, "")
                compare(Navigation.selection, [shop])
            }
            function test_whoIsRefusedIsNamedAndAskedAgain() {
                openServed(shop, [shop, "db-12.shop.example:3306", "db-07.shop.example:3306"])
                Bench.answerTo("/db-12", '{"Code":"ERROR","Message":"the backend is unavailable"}')
                keyClick(Qt.Key_D)
                opened()
                find("downtimeReason").text = "disk"
                click("downtimeBegin")
                waitUntil(() => find("refusalError") !== null)
                compare(find("refusalError").text, "db-12: The service refused the request.\nthe backend is unavailable")
                compare(Bench.asked().length, 3)
                Bench.answerTo("/db-12", "")
                click("retryButton")
                waitUntil(() => find("dialogTitle") === null)
                compare(Bench.asked().length, 4)
                verify(Bench.asked()[3].startsWith("/api/begin-downtime/db-12.shop.example/3306/"))
            }
            function test_aRefusalIsToldAfterTheDialogIsClosed() {
                openServed(shop, [shop])
                Bench.answerTo("/db-03", '{"Code":"ERROR","Message":"Unauthorized"}')
                keyClick(Qt.Key_D)
                opened()
                find("downtimeReason").text = "disk"
                click("downtimeBegin")
                Navigation.dialog = ""
                waitUntil(() => find("refusalError") !== null)
                verify(find("refusalError").text.includes("your user or the service is read-only"))
                compare(find("refusalError").code, "NotAllowed")
            }
            function test_endsWhatHolds() {
                const resting = "bill-07.billing.example:3306"
                openServed(billing, [resting, "bill-04.billing.example:3306"])
                keyClick(Qt.Key_D)
                opened()
                const present = find("present:" + resting)
                verify(present.text.startsWith("bill-07, until "), present.text)
                compare(present.note, "ines: new disks")
                waitUntil(() => find("silencedProblems") !== null && find("silencedProblems").count === 1)
                verify(find("finding:bill-04.billing.example:3306") !== null)
                click("downtimeEnd")
                waitUntil(() => find("dialogTitle") === null)
                compare(Bench.asked(), ["/api/end-downtime/bill-07.billing.example/3306"])
            }
            function test_inTheDemo() {
                Preferences.owner = "ann"
                openTopology(shop).forceActiveFocus()
                Navigation.select(shop)
                keyClick(Qt.Key_D)
                opened()
                find("downtimeReason").text = "disk"
                click("downtimeBegin")
                waitUntil(() => find("dialogTitle") === null)
                Bench.playOn(1100)
                waitUntil(() => find("server:" + shop).downtimed)
            }
            /// What is recorded cannot be forgotten.
            function test_theDemoSaysThatThereIsNoServiceToAsk() {
                openTopology(shop)
                Navigation.select(shop)
                Navigation.dialog = "forget"
                waitUntil(() => find("forgetSure") !== null)
                click("forgetSure")
                waitUntil(() => find("refusalError") !== null)
                verify(find("refusalError").text.includes("Not available in the demo"))
            }
        }
    }
}
