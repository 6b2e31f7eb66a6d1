// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// No text of the headline, the figures, the cards and the panels overlaps another, is cut off, or wraps inside a word.
Item {
    width: 10
    height: 10

    TextCheck { id: check; window: win }
    Component { id: sample; BText { wrapMode: Text.Wrap } }

    Main {
        id: win

        ServedCase {
            name: "Readable"
            window: win

            readonly property string gtids: "3e11fa47-71ca-11e1-9e33-000000000101:101-179"

            function initTestCase() {
                win.width = 1366
                win.height = 768
            }
            function message(code, args, text) { return { code: code, args: args, text: text } }
            function figures(writes, protection) {
                return { writes: Object.assign(writes, { state: "failed" }), protection: Object.assign(protection, { state: "warning" }),
                         lag: { code: "figure-unknown", text: "unknown", state: "notice" }, nextMaster: { code: "next-none", text: "no automatic failover", state: "not-ready" } }
            }
            function report(first) {
                serve(master)
                assess(master, [first], figures(message("writes-split", [], "on two masters"), message("protection-alone", [], "commits alone")))
            }
            function plan(open) {
                openTopology(master)
                open(find("workbench"))
                waitUntil(() => find("planSheet")?.shown.confirmable)
            }

            readonly property var scenes: ({
                "healthy": () => openTopology(master),
                "several problems": () => openTopology("bill-01.billing.example:3306"),
                "stopped replica": () => {
                    openDemo()
                    Navigation.openServer("bill-04.billing.example:3306")
                },
                "errant replica": () => {
                    openDemo()
                    Navigation.openServer("bill-06.billing.example:3306")
                },
                "dead master": () => {
                    Bench.playDemoTo(15950)
                    Navigation.openServer(master)
                },
                "service down": () => {
                    openTopology("bill-01.billing.example:3306")
                    Bench.lose()
                },
                "older service": () => serve(master),
                "refused failover": () => report(problem("failed", master, "Baton cannot prove that no data would be lost, so it does not fail over.", {
                    code: "failover-unproven", action: message("start-server", [master], "Start " + master + ", or restore the network to it."),
                    riskyCommand: { name: "failover", server: "", options: { "accept-loss": "" }, line: "baton failover" },
                    price: message("may-lose-rows", [master], "That may lose acknowledged rows, and leaves two masters if " + master + " is still running.") })),
                "old master": () => report(problem("warning", master, "The old master " + master + " has new writes that no other server has: " + gtids + ".", {
                    code: "old-master-written", args: [master, gtids], commands: [{ name: "rebuild", server: master, options: {}, line: "baton rebuild" }] })),
                "switchover": () => plan(bench => bench.change.previewSwitchTo(replica)),
                "drain of a master": () => plan(bench => bench.commands.drain("server", master)),
                "drain of a data centre": () => plan(bench => bench.commands.drain("data-center", "ams"))
            })

            function test_eachKindOfFaultIsFound() {
                const area = createTemporaryObject(sample, win.contentItem, { width: 300, height: 300 })
                sample.createObject(area, { width: 40, text: "Replication" })
                sample.createObject(area, { y: 100, width: 40, text: "one two three", wrapMode: Text.NoWrap })
                sample.createObject(area, { y: 200, text: "below" })
                sample.createObject(area, { y: 205, text: "above" })
                compare(check.faultsIn(area), ["wraps inside a word: Replication", "cut off: one two three", "overlaps: above"])
            }

            function test_texts_data() { return Object.keys(scenes).map(name => ({ tag: name })) }
            function test_texts(row) {
                scenes[row.tag]()
                const faults = []
                for (const language of ["zh_CN", "zh_TW", "en", "longer"]) {
                    if (language === "longer")
                        Bench.speakPseudo(true)
                    else
                        Languages.current = language
                    stable("headline")
                    faults.push(...check.faults().map(fault => language + ", " + fault))
                }
                Bench.speakPseudo(false)
                compare(faults.join("\n"), "")
            }
        }
    }
}
