// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Ctrl+K finds commands by an operator's words, and dangerous ones name their statement.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Commands"
            window: win

            function lookFor(words) {
                keyClick(Qt.Key_K, Qt.ControlModifier)
                find("search").text = words
            }

            function test_findsWithNothingSelected_data() {
                const commands = ["act:force-master-failover", "switch", "switch", "act:enable-gtid", "lag"]
                const english = ["failover", "switchover", "promote", "GTID", "lag"]
                const rows = []
                for (const [language, words] of [["en", english], ["zh_CN", english], ["zh_TW", english],
                                                 ["zh_CN", ["故障切换", "主从切换", "提升", "gtid", "延迟"]],
                                                 ["zh_TW", ["容錯移轉", "計畫性切換", "提升", "gtid", "延遲"]]])
                    words.forEach((word, at) => rows.push({ tag: language + " " + word, language: language, word: word, command: commands[at] }))
                return rows
            }
            function test_findsWithNothingSelected(row) {
                openDemo()
                Languages.current = row.language
                lookFor(row.word)
                const entry = stable("command:" + row.command)
                verify(!entry.enabled && entry.note !== "")
                keyClick(Qt.Key_Escape)
            }
            function test_anUnavailableCommandSaysWhyAndDoesNotRun() {
                serve(master)
                lookFor("graceful")
                shows("command:switch", "Select a replica.")
                keyClick(Qt.Key_Return)
                compare(find("search").text, "graceful")
                verify(!find("workbench").change.open)
                keyClick(Qt.Key_Escape)
            }
            function test_enterOnlyAsksForThePlan_data() {
                return [{ tag: "force failover", key: master, verb: "force-master-failover" },
                        { tag: "promote", key: replica, verb: "graceful-master-takeover-auto" },
                        { tag: "reset replica all", key: replica, verb: "reset-replica" }]
            }
            function test_enterOnlyAsksForThePlan(row) {
                serve(row.key)
                lookFor(row.tag)
                keyClick(Qt.Key_Return)
                const requests = () => Bench.asked().filter(path => path.startsWith("/api/" + row.verb + "/"))
                waitUntil(() => requests().length > 0)
                verify(requests().every(path => path.endsWith("?plan=1")))
            }
            function test_lagSelectsTheReplicaFurthestBehind() {
                const topology = openTopology("bill-01.billing.example:3306").topology
                const highest = Math.max(...topology.keys().map(key => topology.get(key).lagSeconds ?? 0))
                verify(highest > 0)
                lookFor("lag")
                keyClick(Qt.Key_Return)
                compare(topology.get(Navigation.selectedKey).lagSeconds, highest)
            }
            function test_theConfirmButtonNamesTheStatement_data() {
                return [{ tag: "reset-replica", label: "RESET REPLICA ALL" }, { tag: "gtid-errant-reset-master", label: "RESET MASTER" },
                        { tag: "purge-binary-logs", label: "PURGE BINARY LOGS" }, { tag: "kill-query", label: "KILL QUERY" },
                        { tag: "kill-session", label: "KILL" }]
            }
            function test_theConfirmButtonNamesTheStatement(row) {
                serve(replica)
                Bench.holdAnswers()
                find("workbench").change.previewOn(replica, row.tag)
                for (const language of ["en", "zh_CN", "zh_TW"]) {
                    Languages.current = language
                    const button = stable("confirmPlan")
                    compare(button.text, row.label)
                    verify(button.width >= Math.floor(button.implicitWidth))
                }
            }
        }
    }
}
