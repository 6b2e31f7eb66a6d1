// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// What the window asks of the desktop.
Item {
    width: 10
    height: 10
    QtObject { readonly property Window window: Window { id: other } } // a window below an item counts as part of the item's
    Main {
        id: win
        SignalSpy { id: noticed; signalName: "noticed" }
        SignalSpy { id: onDesktop; target: win; signalName: "noticed" }
        SignalSpy { id: another; target: win; signalName: "anotherWindowAsked" }
        BatonCase {
            name: "Notices"
            window: win

            readonly property string dead: "db-03.shop.example:3306"

            function cleanup() {
                other.hide()
                Preferences.notifies = true
                Session.disconnectNow()
                noticed.clear()
                onDesktop.clear()
            }
            /// The demo fleet, which has troubles from the start, on a service.
            function connect() {
                noticed.target = findChild(win, "notices")
                Bench.playServed()
                waitForValue(Session, "state", SessionState.Live)
            }
            function texts(spy) { return Array.from(spy.signalArguments).filter(one => one[0] === dead).map(one => one[2]) }
            function failOver() {
                Bench.playOn(20000)
                waitUntil(() => texts(noticed).includes("db-07 took over from db-03."))
            }
            function hide() {
                other.show()
                waitUntil(() => {
                    other.requestActivate()
                    return other.active && !win.active
                })
            }

            function test_aFailoverIsToldInTheBackground() {
                hide()
                connect()
                Bench.playOn(15700)
                waitUntil(() => texts(onDesktop).length > 0)
                failOver()
                const told = texts(onDesktop)
                compare(told.length, new Set(told).size, "each thing once: " + told)
                compare(told[told.length - 1], "db-07 took over from db-03.")
                ignoreWarning("This plugin does not support raise()")
                win.openNotice(dead)
                compare([Navigation.page, Navigation.selectedKey], ["topology", dead])
            }
            function test_nothingIsToldInTheForeground() {
                connect()
                failOver()
                compare(onDesktop.count, 0)
            }
            function test_nothingIsToldOnceThatIsSwitchedOff() {
                connect()
                click("windowButton")
                click("window:notifies")
                waitForValue(Preferences, "notifies", false)
                hide()
                failOver()
                compare(onDesktop.count, 0)
            }
            function test_aServiceThatIsAwayIsToldOnce() {
                connect()
                const silence = noticed.target.silence
                silence.interval = 1
                Bench.lose()
                waitUntil(() => Array.from(noticed.signalArguments).some(one => one[1] === "Connection to Baton lost"))
                Bench.lose()
                verify(!silence.running)
            }
            function test_manyFailuresAreOneNotice() {
                connect()
                noticed.target.tellAlarms([1, 2, 3, 4].map(number => ({ title: "db" + number })))
                compare(Array.from(noticed.signalArguments[noticed.count - 1]), ["", "4 new failures", "db1, db2, db3, db4", true])
            }
            function test_oneKeyAsksForAnotherWindow() {
                keyClick(Qt.Key_N, Qt.ControlModifier)
                compare(another.count, 1)
            }
        }
    }
}
