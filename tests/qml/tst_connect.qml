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
            name: "Connect"
            window: win

            function init() {
                failOnWarning(warnings)
                Session.disconnectNow()
                win.requestActivate()
                waitForValue(win, "active", true)
                Languages.current = "en"
            }
            function test_startsWithTwoFieldsAndAButton() {
                verify(find("connectPage") !== null)
                verify(find("workbench") === null)
                verify(find("address") !== null)
                verify(find("user") !== null)
                verify(find("password") === null)
                verify(find("connect") !== null)
                verify(find("tryDemo") !== null)
                verify(find("connectError") === null)
            }
            function test_aFirstStartOffersTheLocalService() {
                compare(find("address").text, "127.0.0.1:3000")
            }
            function test_wantsAnAddress() {
                find("address").text = " "
                verify(!find("connect").enabled)
                find("address").text = "db-mgr:3000"
                verify(find("connect").enabled)
            }
            function test_asksForAPasswordWithAUser() {
                find("user").text = "jo"
                verify(find("password") !== null)
                compare(find("password").echoMode, TextInput.Password)
                find("user").text = ""
            }
            function test_aWishToKeepThePasswordDoesNotCarryOverToAnotherService() {
                const page = find("connectPage")
                find("user").text = "jo"
                click("keepPassword")
                verify(page.keeps)
                page.take({ address: "other:3000", user: "jo" })
                verify(!page.keeps)
                find("user").text = ""
            }
            function test_errors_data() {
                return [
                    { tag: "no address", address: "http://", code: "BadAddress" },
                    { tag: "nobody listens", address: "127.0.0.1:1", code: "Refused" }
                ]
            }
            function test_errors(row) {
                find("address").text = row.address
                find("address").forceActiveFocus()
                keyClick(Qt.Key_Return)
                waitForValue(Session, "state", SessionState.Failed)
                const note = find("connectError")
                verify(note !== null)
                compare(note.code, row.code)
                verify(note.text.includes(row.address), note.text)
                verify(find("copyError") !== null)
                verify(find("connect").enabled)
            }
            function test_everyErrorHasWords_data() {
                return ["BadAddress", "HostUnknown", "Refused", "Timeout", "NotAuthorized", "Forbidden", "NotBaton", "Tls", "TooMany",
                        "Stopped", "Lost", "Protocol"].map(name => ({ tag: name, value: SessionError[name] }))
            }
            function test_everyErrorHasWords(row) {
                verify(Words.sessionError(row.value, "db:3000") !== "")
                compare(Words.sessionErrorCode(row.value), row.tag)
            }
            function test_demoFromTheKeyboard() {
                Session.disconnectNow()
                find("tryDemo").forceActiveFocus(Qt.TabFocusReason)
                keyClick(Qt.Key_Return)
                waitForValue(Session, "state", SessionState.Live)
                verify(Session.isDemo)
                verify(find("connectPage") === null)
                verify(find("workbench") !== null)
                click("leaveButton")
                waitUntil(() => find("connectPage") !== null)
            }
        }
    }
}
