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

            function problem(severity, server, text, more) {
                return Object.assign({ code: "any", args: [], severity: severity, servers: [server], text: text, consequences: [], commands: [] }, more)
            }
            function assess(server, problems) { Bench.tell("assessment-changed", { assessment: { cluster: Session.clusterOf(server), problems: problems } }) }
            function asks(path) { waitUntil(() => Bench.asked().includes(path), path + " is among " + Bench.asked()) }

            function test_theNoticeIsTheMostUrgentProblemOfAllClusters() {
                serve(master)
                const rejoin = { name: "rejoin", server: other, options: { to: "db:1" }, line: "baton rejoin" }
                assess(master, [problem("warning", replica, "It lags.")])
                assess(other, [problem("failed", other, "It is down."), problem("failed", other, "It is blocked.", { commands: [rejoin] })])
                shows("verdictBanner", "billing · Failed\nIt is down.\nIt is blocked.")
                compare(Session.problemCount, 3)
                click("advice:rejoin")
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
                shows("verdictBanner", "没有从库发送确认")
                assess(master, [])
                waitUntil(() => find("canvas").topology.get(master).severity === Severity.Ok && Session.problemCount === 0)
            }
            function test_aRiskyStepStandsOnlyBesideItsPrice() {
                serve(master)
                const risky = { name: "failover", server: "", options: { "accept-loss": "" }, line: "baton failover" }
                assess(master, [problem("failed", master, "No proof.", { action: { text: "Start it." }, riskyCommand: risky, price: { text: "It loses rows." } })])
                shows("verdictBanner", "Start it.")
                compare(find("advice:failover"), null)
                click("showProblem")
                shows("clusterInspector", "Fail over and accept the loss…\nIt loses rows.")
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
            function test_aPreviewShowsTheStateAfterwardsAndAsksAsTheServiceSays() {
                serve(replica)
                const servers = [{ server: master, source: "", depth: 0, moved: false }, { server: replica, source: master, depth: 1, moved: true }]
                Bench.answerTo("/stop-replica/", answer("OK", "", {
                    hash: "one", clusterName: master, stages: [{ steps: [{ kind: "stop-replication" }] }],
                    danger: { code: "blocks-commits", args: [], text: "Commits will wait.", name: "shop" },
                    afterwards: { problems: [problem("failed", master, "Commits wait.")], servers: servers } }))
                Navigation.act(replica, "stop-replica", "")
                shows("planSheet", "Commits will wait. Type shop to confirm.")
                shows("afterwards", "Commits wait.\ndb-03\n└ db-07")
                compare(find("canvas").topology.get(replica).move, "source")
                compare(find("outage"), null)
                compare([find("confirmPlan").enabled, find("confirmPlan").dangerous], [false, true])
            }
        }
    }
}
