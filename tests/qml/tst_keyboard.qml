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
            name: "Keyboard"
            window: win

            /// The names of the items that Tab focuses, until it is back at the first.
            function tour() {
                const seen = []
                for (let i = 0; i < 40; ++i) {
                    keyClick(Qt.Key_Tab)
                    const first = seen[0]
                    let item = win.activeFocusItem
                    verify(item !== null)
                    if (i > 0 && item.objectName === first && first !== "")
                        break
                    // With the scopes around it: a list has the focus when its row has it.
                    for (; item !== null; item = item.parent)
                        seen.push(item.objectName)
                }
                return seen
            }
            function test_tabReachesEverything_data() {
                const strip = ["search", "problemsButton", "themeButton", "languageButton", "leaveButton", "rail:clusters", "rail:topology",
                               "inspectorScroller"]
                return [{ tag: "clusters", names: strip.concat(["clusterFilter", "clusterList"]) },
                        { tag: "topology", names: strip.concat(["clusterSwitch", "density:0", "density:1", "density:2", "zoomOut", "zoomIn",
                                                                "zoomFit", "canvas", "legendButton"]) }]
            }
            function test_tabReachesEverything(row) {
                if (row.tag === "topology")
                    openTopology("crm-a.crm.example:3306")
                else
                    openDemo()
                const seen = tour()
                for (const name of row.names)
                    verify(seen.includes(name), name + " is among " + seen.join(", "))
            }
            function test_focusIsVisible() {
                openDemo()
                win.requestActivate() // the test runner's own window may have the focus
                find("search").forceActiveFocus(Qt.TabFocusReason)
                waitUntil(() => win.activeFocusItem !== null)
                for (let i = 0; i < 6; ++i) {
                    const item = win.activeFocusItem
                    const rings = []
                    collect(item, child => child.toString().startsWith("FocusRing"), rings)
                    verify(rings.length > 0, item.objectName + " shows that it has the focus")
                    keyClick(Qt.Key_Tab)
                }
            }
            function test_shortcuts() {
                openDemo()
                const dark = Theme.dark
                keyClick(Qt.Key_D, Qt.ControlModifier)
                compare(Theme.dark, !dark)
                keyClick(Qt.Key_D, Qt.ControlModifier)
                keyClick(Qt.Key_2, Qt.ControlModifier)
                compare(Navigation.page, "topology")
                keyClick(Qt.Key_1, Qt.ControlModifier)
                compare(Navigation.page, "clusters")
                waitUntil(() => find("clusterList").activeFocus)
            }
            function test_railFromTheKeyboard() {
                openDemo()
                find("rail:topology").forceActiveFocus(Qt.TabFocusReason)
                keyClick(Qt.Key_Return)
                compare(Navigation.page, "topology")
                verify(find("noCluster") !== null)
                verify(find("rail:topology").current)
            }
            function test_problemsFromTheKeyboard() {
                openDemo()
                find("problemsButton").forceActiveFocus(Qt.TabFocusReason)
                keyClick(Qt.Key_Return)
                waitUntil(() => find("problemsList") !== null)
                keyClick(Qt.Key_Down)
                keyClick(Qt.Key_Return)
                verify(Navigation.selectedKey !== "")
                waitUntil(() => find("problemsList") === null)
            }
            function test_themeButton() {
                openDemo()
                const dark = Theme.dark
                click("themeButton")
                compare(Theme.dark, !dark)
                compare(Preferences.theme, Theme.dark ? "dark" : "light")
                // A theme from the command line is not remembered.
                win.theme = dark ? "dark" : "light"
                compare(Theme.dark, dark)
                compare(Preferences.theme, dark ? "light" : "dark")
                win.theme = ""
                compare(Theme.dark, !dark)
                click("themeButton")
                compare(Theme.dark, dark)
                win.width = 1400
                win.keepSize()
                compare(Preferences.windowWidth, 1400)
                win.width = 1280
            }
        }
    }
}
