// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// Enter or Space on a menu or a question that has just opened changes nothing, and neither does a key that is pressed twice.
Item {
    width: 10
    height: 10
    Main {
        id: win
        BatonCase {
            name: "Harmless"
            window: win

            readonly property string shop: "db-03.shop.example:3306"
            readonly property string billing: "bill-01.billing.example:3306"
            readonly property var keys: [Qt.Key_Return, Qt.Key_Enter, Qt.Key_Space]
            readonly property var dialogs: ["downtime", "promotion", "tags", "maintenance", "forget", "tending", "sessions", "purge", "acknowledge", "recoverySwitch",
                                            "rolling-restart", "schedule-switchover", "abort", "pause", "brake"]
            /// What opens something, by the name of its button; the menu of the servers is in a test of its own.
            readonly property var doors: ["problemsButton", "recoverySwitch", "languageButton", "clusterSwitch", "downtimeButton", "moreButton"]

            function cleanup() {
                Navigation.dialog = ""
                while (find("serverMenuTitle") !== null || find("language:en") !== null)
                    keyClick(Qt.Key_Escape)
                find("workbench").change.close()
                waitUntil(() => find("dialogTitle") === null)
                Session.disconnectNow()
            }
            /// A service that answers, and a server of it that has marks already.
            function begin(key) {
                Theme.move = 0
                Theme.quick = 0
                Preferences.owner = "ann"
                Bench.playServed()
                waitForValue(Session, "state", SessionState.Live)
                Navigation.openServer(key)
                waitUntil(() => find("canvas").topology.count > 0 && find("canvas").settled)
                find("canvas").forceActiveFocus()
            }
            /// The dialogs of the window, open or not.
            function questions() {
                const found = []
                const parts = find("workbench").data
                for (let i = 0; i < parts.length; ++i) {
                    if (parts[i].asker !== undefined)
                        found.push(parts[i])
                }
                return found
            }
            function nothingAsked() {
                verify(!questions().some(dialog => dialog.asker.asking))
                verify(find("workbench").change.state !== ChangeState.Running)
                compare(Bench.asked().filter(path => !path.includes("plan=1") && !path.startsWith("/api/v2/sessions/")), [])
            }

            function test_everyDialogIsTried() {
                begin(shop)
                compare(questions().map(dialog => dialog.name).sort(), dialogs.slice().sort())
            }
            function test_aFreshQuestion_data() {
                const rows = []
                for (const name of dialogs)
                    for (const key of keys)
                        rows.push({ tag: name + " " + key, name: name, key: key })
                return rows
            }
            function test_aFreshQuestion(row) {
                begin("bill-07.billing.example:3306") // in downtime
                Navigation.recovery = { uid: "1:a", failedKey: shop }
                Navigation.dialog = row.name
                waitUntil(() => find("dialogTitle") !== null)
                waitUntil(() => !questions().some(dialog => dialog.asker.asking)) // it may read something first
                keyClick(row.key)
                nothingAsked()
                keyClick(row.key)
                nothingAsked()
            }
            /// A dialog that opens again to show refused servers still has the text that was typed.
            function test_aQuestionThatTellsOfARefusal() {
                begin(shop)
                Bench.answerTo("/db-03", '{"Code":"ERROR","Message":"no"}')
                keyClick(Qt.Key_D)
                waitUntil(() => find("downtimeReason") !== null)
                find("downtimeReason").text = "disk"
                click("downtimeBegin")
                Navigation.dialog = ""
                waitUntil(() => find("refusalError") !== null)
                const before = Bench.asked().length
                keyClick(Qt.Key_Return)
                verify(!questions().some(dialog => dialog.asker.asking))
                compare(Bench.asked().length, before)
            }
            function test_whatAButtonOpens_data() { return doors.map(name => ({ tag: name })) }
            function test_whatAButtonOpens(row) {
                begin(shop)
                for (const key of keys) {
                    find(row.tag).forceActiveFocus(Qt.TabFocusReason)
                    for (let i = 0; i < 3; ++i) {
                        keyClick(key)
                        nothingAsked()
                    }
                    while (find("serverMenuTitle") !== null || find("language:en") !== null || find("problemsList") !== null)
                        keyClick(Qt.Key_Escape)
                    Navigation.dialog = ""
                    waitUntil(() => find("dialogTitle") === null)
                    Navigation.openServer(shop)
                    waitUntil(() => find(row.tag) !== null)
                }
                compare(Languages.current, "en")
            }
            /// Every entry of the menu, by the menu and by its key.
            function test_theMenuOfAServer() {
                begin(shop)
                keyClick(Qt.Key_Menu)
                waitUntil(() => find("serverMenuTitle") !== null)
                const hints = all(item => item.objectName.startsWith("serverMenu:")).map(item => item.hint).filter(hint => hint !== "")
                verify(hints.length >= 7, hints.join())
                keyClick(Qt.Key_Down)
                keyClick(Qt.Key_Escape)
                waitUntil(() => find("serverMenuTitle") === null)
                for (const key of keys) { // each opening begins without a selected entry
                    keyClick(Qt.Key_Menu)
                    waitUntil(() => find("serverMenuTitle") !== null)
                    keyClick(key)
                    compare(Navigation.dialog, "")
                    compare(find("workbench").change.state, ChangeState.Idle)
                    if (find("serverMenuTitle") !== null)
                        keyClick(Qt.Key_Escape)
                    waitUntil(() => find("serverMenuTitle") === null)
                }
                for (const hint of hints) {
                    const modifiers = hint.startsWith("Shift+") ? Qt.ShiftModifier : hint.startsWith("Ctrl+") ? Qt.ControlModifier : Qt.NoModifier
                    for (const key of keys) {
                        Navigation.openServer(shop)
                        find("canvas").forceActiveFocus()
                        keyClick(hint.slice(-1).toLowerCase(), modifiers)
                        keyClick(key)
                        keyClick(key)
                        nothingAsked()
                        waitUntil(() => find("workbench").change.state !== ChangeState.Planning)
                        keyClick(key)
                        nothingAsked()
                        Navigation.dialog = ""
                        find("workbench").canvas.moves.cancel()
                        find("workbench").change.close()
                        waitUntil(() => find("dialogTitle") === null)
                    }
                }
            }
        }
    }
}
