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
            name: "Selection"
            window: win

            readonly property string billing: "bill-01.billing.example:3306"

            function key(number) { return "bill-0" + number + ".billing.example:3306" }
            function hit(number, button, modifiers) { click("server:" + key(number), 30, 12, button, modifiers) }
            function rings() { return all(item => ["selectionRing", "otherRing"].includes(item.objectName)).length }

            function test_severalByMouse() {
                const canvas = openTopology(billing)
                hit(4, Qt.LeftButton, Qt.NoModifier)
                compare(Navigation.selection, [key(4)])
                hit(5, Qt.LeftButton, Qt.ControlModifier)
                hit(7, Qt.LeftButton, Qt.ControlModifier)
                compare(Navigation.selection, [key(7), key(5), key(4)])
                compare(find("inspectorTitle").text, "bill-07")
                compare(rings(), 3)
                hit(7, Qt.LeftButton, Qt.ControlModifier)
                compare(Navigation.selection, [key(5), key(4)])
                click(canvas, 6, 6, Qt.LeftButton, Qt.ControlModifier)
                compare(Navigation.selection.length, 2)
                hit(5, Qt.LeftButton, Qt.NoModifier)
                compare(Navigation.selection, [key(5)])
                hit(5, Qt.LeftButton, Qt.ControlModifier)
                compare(Navigation.selection, [])
                compare(rings(), 0)
            }
            function test_allByKeyboard() {
                const canvas = openTopology(billing)
                canvas.forceActiveFocus()
                keyClick(Qt.Key_A, Qt.ControlModifier)
                compare(Navigation.selection.length, canvas.topology.count)
                compare(Navigation.selectedKey, billing)
                keyClick(Qt.Key_Escape)
                compare(Navigation.selection, [billing])
                keyClick(Qt.Key_A, Qt.ControlModifier)
                keyClick(Qt.Key_Right)
                compare(Navigation.selection.length, 1)
                keyClick(Qt.Key_Escape)
                compare(Navigation.selection, [])
                compare(Navigation.page, "topology")
            }
            function test_menuByMouse() {
                const canvas = openTopology(billing)
                hit(4, Qt.LeftButton, Qt.NoModifier)
                hit(5, Qt.RightButton, Qt.NoModifier)
                compare(Navigation.selection, [key(5)])
                waitUntil(() => find("serverMenuTitle") !== null)
                compare(find("serverMenuTitle").text, key(5))
                keyClick(Qt.Key_Escape)
                waitUntil(() => find("serverMenuTitle") === null)
                hit(4, Qt.LeftButton, Qt.ControlModifier)
                hit(5, Qt.RightButton, Qt.NoModifier)
                compare(Navigation.selection, [key(4), key(5)])
                waitUntil(() => find("serverMenuTitle") !== null)
                compare(find("serverMenuTitle").text, "2 servers")
                click("serverMenu:copy")
                waitUntil(() => find("serverMenuTitle") === null)
                click(canvas, 6, 6, Qt.RightButton)
                verify(find("serverMenuTitle") === null)
            }
            function test_menuByKeyboard_data() {
                return [{ tag: "menu key", key: Qt.Key_Menu, modifiers: Qt.NoModifier }, { tag: "Shift+F10", key: Qt.Key_F10, modifiers: Qt.ShiftModifier }]
            }
            function test_menuByKeyboard(row) {
                const canvas = openTopology(billing)
                canvas.forceActiveFocus()
                keyClick(row.key, row.modifiers)
                verify(find("serverMenuTitle") === null)
                keyClick(Qt.Key_Home)
                keyClick(row.key, row.modifiers)
                waitUntil(() => find("serverMenuTitle") !== null)
                while (!find("serverMenu:copy").highlighted)
                    keyClick(Qt.Key_Down)
                keyClick(Qt.Key_Return)
                waitUntil(() => find("serverMenuTitle") === null)
                waitUntil(() => canvas.activeFocus)
            }
        }
    }
}
