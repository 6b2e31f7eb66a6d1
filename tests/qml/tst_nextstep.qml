// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// The button for the next step stands beside what is told, and what is told stays true.
Item {
    width: 10
    height: 10
    Main {
        id: win
        ServedCase {
            name: "NextStep"
            window: win

            function asks(path) { waitUntil(() => Bench.asked().includes(path), path + " is among " + Bench.asked()) }
            function stopping(hash) {
                const server = { host: "db-07.shop.example", port: 3306 }
                return { hash: hash, clusterName: master, summary: "Stop it.", order: { command: "stop-replica", server: server },
                         stages: [{ steps: [{ kind: "stop-replication", target: server }] }] }
            }
            function tellChange(uid, by, plan) {
                Bench.tell("plan-begun", { uid: uid, by: by, plan: plan })
                Bench.tell("plan-ended", { uid: uid, by: by, plan: plan, successful: true })
            }

            function test_onlyTheChangesOfOthersAreAnnounced() {
                serve(replica)
                Bench.answerTo("/stop-replica/", answer("OK", "", stopping("mine")))
                click("beside:stop-replica")
                waitForValue(find("workbench").change, "state", ChangeState.Ready)
                click("confirmPlan")
                tellChange("change:1", "ann", stopping("mine"))
                tellChange("change:2", "Baton itself", stopping("own"))
                compare(find("foreignBanner"), null)
                tellChange("change:3", "orchestrator", stopping("mine"))
                verify(/^Changed .* by an operator: db-07 · Replication: Stop$/.test(find("foreignBanner").text), find("foreignBanner").text)
                click("closeForeign")
                compare(find("foreignBanner"), null)
            }
            function test_undoStartsWhatWasStopped() {
                serve(replica)
                tellChange("change:1", "bob", stopping("a"))
                find("canvas").forceActiveFocus()
                keyClick(Qt.Key_Z, Qt.ControlModifier)
                asks("/api/start-replica/db-07.shop.example/3306?plan=1")
                compare(find("planUndoes").text, "This undoes: Stop it.")
            }
            function test_aSessionInTheWayCanBeEnded_data() {
                return [{ tag: "named", session: "36", offered: true }, { tag: "guessed, or commits wait", session: "", offered: false }]
            }
            function test_aSessionInTheWayCanBeEnded(row) {
                serve(replica)
                Bench.answerTo("plan=1", answer("OK", "", stopping("h")))
                const reason = { code: "blocked-by-session", args: [master, "session 36 of app@h:1", row.session] }
                Bench.answerTo("confirm=", JSON.stringify({ Code: "ERROR", Message: master + " is in use: " + reason.args[1], Reason: reason }))
                click("beside:stop-replica")
                waitForValue(find("workbench").change, "state", ChangeState.Ready)
                click("confirmPlan")
                waitUntil(() => find("planAgain") !== null)
                compare(find("endObstacle") !== null, row.offered)
                click(row.offered ? "endObstacle" : "planAgain")
                waitUntil(() => Bench.asked().length === 3)
                compare(Bench.asked()[2], row.offered ? "/api/kill-session/db-03.shop.example/3306/36?plan=1" : Bench.asked()[0])
            }
            function test_whatCannotBeDoneIsGreyAndSaysWhy() {
                serve(replica)
                compare(find("beside:start-replica").whyNot, "Replication is already running.")
                click("beside:start-replica")
                compare(find("workbench").change.state, ChangeState.Idle)
                verify(!Acts.fits("gtid-errant-inject-empty", { flavor: "MariaDB" }) && Acts.fits("gtid-errant-inject-empty", { flavor: "MySQL" }))
            }
            function test_aReaderSeesThatNothingCanBeChanged() {
                serve(replica)
                Bench.answerTo("/v2/caller", '{"user":"bob","mayWrite":false}')
                Bench.lose()
                Session.retryNow()
                waitUntil(() => find("readOnlyChip") !== null)
                compare(find("beside:stop-replica").whyNot, Words.readOnly())
                verify(!find("canvas").moves.begin(replica, false))
                find("canvas").forceActiveFocus()
                keyClick(Qt.Key_D)
                compare(Navigation.dialog, "")
            }
            function test_theFactsOfTheSelectedServerAreFetched() {
                serve(replica)
                Bench.answerTo("/v2/explain/instance/db-07", JSON.stringify({ server: {
                    instance: { Key: { Hostname: "db-07.shop.example", Port: 3306 }, MasterKey: { Hostname: "db-03.shop.example", Port: 3306 }, ExecutedGtidSet: "fetched:1-9" },
                    observation: { contact: "answered", answeredAgoMs: 0 } } }))
                waitUntil(() => search(find("serverInspector"), item => item.value === "fetched:1-9") !== null)
            }
            function test_aSwitchIsInTheMenuAndAmongTheCommands() {
                serve(master)
                click("moreButton")
                waitUntil(() => find("serverMenu:switch") !== null)
                verify(!find("serverMenu:switch").enabled)
                keyClick(Qt.Key_Escape)
                Navigation.select(replica)
                keyClick(Qt.Key_K, Qt.ControlModifier)
                find("search").text = "graceful"
                keyClick(Qt.Key_Return)
                asks("/api/graceful-master-takeover-auto/db-03.shop.example/3306/db-07.shop.example/3306?plan=1")
            }
            function test_keysWorkAfterAChangeOfLanguageAndASearch() {
                serve(master)
                Languages.current = "zh_TW"
                keyClick(Qt.Key_K, Qt.ControlModifier)
                find("search").text = "db-07"
                keyClick(Qt.Key_Return)
                compare(Navigation.selectedKey, replica)
                keyClick(Qt.Key_Left)
                compare(Navigation.selectedKey, master)
                keyClick(Qt.Key_D)
                compare(Navigation.dialog, "downtime")
            }
            function test_anAliasIsChangedInPlace() {
                serve(master)
                Navigation.select("")
                click("changeAlias")
                find("aliasField").text = "orders"
                keyClick(Qt.Key_Return)
                asks("/api/set-cluster-alias/db-03.shop.example%3A3306?alias=orders")
                waitUntil(() => find("aliasField") === null)
            }
            function test_aServiceThatLetItsUserInIsSaved() {
                serve(master)
                const address = Session.address
                Session.disconnectNow()
                click("forgetSaved:" + address)
                compare(Session.saved, [])
            }
            function test_sentencesAreForPeople() {
                compare(Findings.sentence("ErrantGTIDStructureWarning", "No problem found."), "A replica has errant transactions.")
                compare(Findings.sentence("IncompleteReplicaStructureWarning", "No problem found. These lack some."), "A replica is missing transactions and will not receive them. These lack some.")
                compare(Phrases.said("Recovery 1767261600000000000:" + "ab".repeat(32) + " blocks it."), "Recovery ababab… blocks it.")
            }
        }
    }
}
