// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// The console shows the service's verdict and preview, and adds no judgement.
Item {
    width: 10
    height: 10
    Main {
        id: win
        ServedCase {
            name: "Assessment"
            window: win

            readonly property string other: "bill-06.billing.example:3306"

            function asks(path) { waitUntil(() => Bench.asked().includes(path), path + " is among " + Bench.asked()) }

            function test_theNoticeIsTheMostUrgentProblemOfAllClusters() {
                serve(master)
                const rejoin = { name: "rejoin", server: other, options: { to: "db:1" }, line: "baton rejoin" }
                assess(master, [problem("warning", replica, "It lags.")])
                assess(other, [problem("failed", other, "It is down."), problem("failed", other, "It is blocked.", { commands: [rejoin] })], {}, 1)
                shows("verdictBanner", "billing · Failed\nIt is down.\nIt is blocked.")
                shows("headline", "It lags.")
                compare(Session.problemCount, 3)
                click("advice:rejoin")
                shows("headline", "It is down.\nIt is blocked.\nRejoin as replica…")
                compare(find("verdictBanner"), null)
                waitUntil(() => Bench.asked().some(path => decodeURIComponent(path) === "/api/rejoin/bill-06.billing.example/3306?plan=1&below=db:1"), Bench.asked())
                Bench.tell("assessment-removed", { cluster: Session.clusterOf(other) })
                shows("verdictBanner", "It lags.")
            }
            function test_aMasterThatCannotCommitLooksBroken() {
                serve(master)
                Bench.tell("assessment-changed", { assessment: { cluster: master, servers: [{ server: master, state: "failed" }],
                                                                 problems: [problem("failed", master, "Commits wait.", { code: "commits-wait" })] } })
                waitUntil(() => find("canvas").topology.get(master).severity === Severity.Critical)
                Languages.current = "zh_CN"
                shows("headline", "没有从库发送确认")
                assess(master, [])
                waitUntil(() => find("canvas").topology.get(master).severity === Severity.Ok && Session.problemCount === 0)
            }
            function test_aRiskyStepStandsOnlyBesideItsPrice() {
                serve(master)
                const risky = { name: "failover", server: "", options: { "accept-loss": "" }, line: "baton failover" }
                assess(master, [problem("failed", master, "No proof.", { action: { text: "Start it." }, riskyCommand: risky, price: { text: "It loses rows." } })])
                shows("headline", "No proof.\nStart it.")
                compare(search(find("headline"), item => item.objectName === "advice:failover"), null)
                shows("serverProblems", "Fail over and accept the loss…\nIt loses rows.")
                Navigation.select("")
                shows("nextStep", "Next: Start it.\nFail over and accept the loss…\nIt loses rows.")
                click("showServer")
                compare(Navigation.selectedKey, master)
                click("advice:failover")
                asks("/api/force-master-failover/db-03.shop.example/3306?plan=1")
            }
            function test_anAdvisedFailoverAcceptsNoLoss() {
                serve(master)
                const failover = { name: "failover", server: "", options: {}, line: "baton failover" }
                assess(master, [problem("failed", master, "No filter names it.", { commands: [failover] })])
                click("advice:failover")
                asks("/api/recover/db-03.shop.example/3306?plan=1&accept-loss=0")
            }
            function test_adviceToAcknowledgeOpensItsDialog_data() {
                return [{ tag: "cluster", server: "", code: "recovery-blocked", button: "Unblock the failover…", path: "cluster/alias/shop-main" },
                        { tag: "instance", server: replica, code: "hook-failed", button: "Mark as handled…", path: "instance/db-07.shop.example/3306" }]
            }
            function test_adviceToAcknowledgeOpensItsDialog(row) {
                serve(master)
                const name = "ack-" + row.tag + "-recoveries"
                assess(master, [problem("failed", master, "It is held.", { code: row.code, commands: [{ name: name, server: row.server, options: {}, line: name }] })])
                shows("headline", row.button)
                click("advice:" + name)
                stable("acknowledgeReason").text = "checked"
                click("acknowledgeSure")
                asks("/api/ack-recovery/" + row.path + "?comment=checked")
            }
            function test_aDeadMasterIsSaidOnce() {
                serve(master)
                Navigation.select("")
                tellFinding("finding-opened", master, "DeadMaster", "It is dead.")
                assess(master, [problem("failed", master, master + ": It is dead."), problem("failed", master, "It is paused.", { action: { text: "Resume." } })], {}, 1)
                shows("headline", "db-03: It is dead.\nIt is paused.")
                shows("nextStep", "Next: Resume.")
                for (const text of ["It is dead.", "It is paused."])
                    compare(textOf("workbench").split(text).length, 2, text)
            }
            function test_nobodyIsSaidToTakeOverWhileTheServiceIsDown() {
                openTopology(master)
                shows("headline", "The cluster is healthy.")
                shows("figures", "Writes\nOn db-03\nProtection\nProtected (lossless)")
                compare(find("figure:nextMaster").text, "db-07")
                Bench.lose()
                shows("headline", "The present state is unknown.")
                compare(find("figure:nextMaster").text, "–")
                for (const page of ["topology", "clusters"]) {
                    Navigation.page = page
                    verify(!/would take over|takes over, |Failover time/.test(textOf("workbench")), page)
                }
            }
            function test_aServersPanelBeginsWithItsProblem() {
                serve(replica)
                const both = problem("failed", master, "Two masters.", { servers: [master, replica], action: { text: "Choose one." } })
                assess(master, [both, problem("warning", master, "Not its own.")])
                shows("serverProblems", "Two masters.\nNext: Choose one.")
                verify(!/Not its own|\bOK\b|is running/.test(textOf("serverInspector")), textOf("serverInspector"))
                verify(stable("serverProblems").y < find("downtimeButton").mapToItem(find("serverInspector"), 0, 0).y)
            }
            function test_aFailoverThatLostRowsHasNotSimplySucceeded() {
                serve(master)
                Bench.answerTo("/v2/recovery/", JSON.stringify({ plan: { knownLoss: 79, unknownLoss: "" } }))
                Bench.playOn(20000)
                Navigation.page = "recoveries"
                shows("recovery:" + master, "Transactions lost: at least 79")
                verify(!textOf("workbench").includes("succeeded"))
            }
            function test_adviceToEndSomethingCannotBeginIt_data() { return [{ tag: "downtime" }, { tag: "maintenance" }] }
            function test_adviceToEndSomethingCannotBeginIt(row) {
                const server = row.tag === "downtime" ? "bill-07.billing.example:3306" : "arc-2.archive.example:3306"
                serve(server)
                assess(server, [problem("failed", server, "It is held.", { commands: [{ name: "end-" + row.tag, server: server, options: {}, line: "end" }] })])
                click("advice:end-" + row.tag)
                shows("dialogTitle", "End the " + row.tag)
                compare([find(row.tag + "Begin"), find(row.tag + "End").primary], [null, true])
            }
            function preview(more) {
                Bench.answerTo("/stop-replica/", answer("OK", "", Object.assign({ hash: "one", clusterName: master, stages: [{ steps: [{ kind: "stop-replication" }] }] }, more)))
                Navigation.act(replica, "stop-replica", "")
                waitForValue(find("workbench").change, "state", ChangeState.Ready)
            }
            function test_aPreviewBeginsWithTheWorstConsequence() {
                serve(replica)
                preview({ danger: { code: "ends-protection", args: [], text: "Not protected.", name: "shop" }, warnings: ["It is busy."],
                          afterwards: { problems: [problem("failed", master, "Commits wait."), problem("warning", master, "It lags.")] } })
                compare(textOf("afterwards"), "Afterwards: Commits wait.\nNot protected.\nAfterwards: It lags.\nIt is busy.")
                compare(find("worstConsequence").severity, "critical")
                shows("planSheet", "Type shop to confirm.")
                compare(find("outage"), null)
                compare([find("confirmPlan").enabled, find("confirmPlan").dangerous], [false, true])
            }
            function test_onlyTheServiceGivesTheAllClear() {
                serve(replica)
                preview({ afterwards: { problems: [], allClear: null } })
                compare(find("afterwards"), null)
                preview({ afterwards: { problems: [], allClear: { text: "All is clear." } } })
                compare(textOf("afterwards"), "All is clear.")
            }
            function test_aLossIsSaidOnce() {
                serve(replica)
                preview({ knownLoss: 79, unknownLoss: "", danger: { code: "loses", text: "This loses 79.", name: "shop" },
                          afterwards: { problems: [problem("warning", master, "79 will be lost.", { code: "transactions-lost" })] } })
                compare([textOf("planSheet").split("79").length, find("worstConsequence").severity], [2, "critical"])
            }
        }
    }
}
