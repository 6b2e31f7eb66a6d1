// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The doctor's results in the inspector of a cluster.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Checkup"
            window: win

            readonly property var durability: ({ rule: "sync-binlog", severity: "critical", servers: [master, replica],
                                                 consequence: "A crash <b>loses</b> commits.", remedy: "SET GLOBAL sync_binlog=1; -- db-03:3306 %1" })

            TextEdit { id: clipboard; visible: false }

            function report(checks) { Bench.tell("readiness-changed", { readiness: { cluster: master, ready: true, checks: checks } }) }
            function begin(checks) {
                serve(master)
                Navigation.select("")
                report(checks)
            }

            function test_resultsAreShownUntilTheyAreFixed() {
                begin([durability, Object.assign({}, durability, { rule: "version", severity: "info", servers: Array(2000).fill(replica) })])
                shows("check:sync-binlog", ["Critical · sync-binlog", "db-03, db-07", durability.consequence, durability.remedy].join("\n"))
                shows("check:version", "db-07 and 1992 more")
                compare(search(find("checkup"), item => item instanceof Text && item.textFormat !== Text.PlainText), null)
                report([])
                waitUntil(() => find("checkup") === null)
            }
            function test_theRemedyIsCopiedExactly() {
                begin([durability])
                Languages.current = "zh_CN"
                shows("check:sync-binlog", "严重")
                click("copyRemedy:sync-binlog")
                clipboard.paste()
                compare(clipboard.text, durability.remedy)
            }
            function test_anUpdateKeepsTheFocus() {
                begin([durability])
                shows("checkup", durability.consequence)
                find("copyRemedy:sync-binlog").forceActiveFocus()
                report([Object.assign({}, durability, { severity: "warning" })])
                shows("checkup", "Warning")
                verify(find("copyRemedy:sync-binlog").activeFocus)
            }
        }
    }
}
