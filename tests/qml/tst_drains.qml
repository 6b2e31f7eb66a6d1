// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Draining and undraining in the change panel, and what the inspector says about drains.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Drains"
            window: win

            function wording(text) { return { code: "any", args: [], text: text } }
            function partOf(more) { return Object.assign({ cluster: "shop-main", servers: [replica], why: null, changes: [], notes: [] }, more) }
            function drainOf(more) {
                return Object.assign({ kind: "server", name: replica, owner: "ann", reason: "kernel", isInForce: true, why: null, notes: [], clusters: [partOf({})] }, more)
            }
            function report(state, why, more) {
                Bench.answerTo("v2/drains", JSON.stringify([drainOf(Object.assign({ state: state, clusters: [partOf({ why: why, changes: [wording("Move it.")] })] }, more))]))
            }
            function foresee(more) { Bench.answerTo("plan=1", answer("OK", "", drainOf(Object.assign({ hash: "h1" }, more)))) }
            function hasAsked(pattern) { waitUntil(() => Bench.asked().some(one => pattern.test(one)), pattern + " is in: " + Bench.asked()) }
            function confirm() {
                waitUntil(() => find("confirmPlan")?.enabled)
                click("confirmPlan")
            }

            function test_protectionIsGivenUpOnlyByChoice() {
                serve(replica)
                foresee({ clusters: [partOf({ notes: [wording("It commits alone.")] })], unprotected: ["shop-main"],
                          danger: Object.assign(wording("Not protected."), { name: replica }) })
                find("workbench").commands.run("drain")
                shows("afterwards", "shop-main: Not protected.\nIt commits alone.")
                find("drainReason").text = "kernel"
                find("clusterName").text = replica
                verify(!find("confirmPlan").enabled)
                click("allowUnprotected")
                confirm()
                hasAsked(/drain\?allow-unprotected=1&confirm=h1&.*reason=kernel&server=db-07/)
            }
            function test_thePanelFollowsADrainToItsResult() {
                serve(replica)
                foresee({ kind: "data-center", name: "ams" })
                report("draining", null, { kind: "data-center", name: "ams" })
                find("canvas").drainRequested("data-center", "ams")
                shows("planSentence", "Drain data centre ams")
                confirm()
                hasAsked(/drain\?confirm=h1&data-center=ams/)
                shows("drainResult", "not safe to switch off yet")
                shows("drainSteps", "Move it.")
                verify(find("closePlan").enabled)
                report("safe", null, { kind: "data-center", name: "ams" })
                shows("drainResult", "Safe to switch off")
                Bench.lose()
                shows("drainOutcome", "Do not switch anything off.")
                compare(find("drainResult"), null)
            }
            function test_thePreviewNamesClustersSwitchoversAndServers() {
                serve(replica)
                const switchover = { code: "drain-switchover", args: ["p1:3306", "p2:3306"], text: "Switch over from p1:3306 to p2:3306." }
                foresee({ kind: "data-center", name: "ams", unprotected: ["pair"], danger: Object.assign(wording("Not protected."), { code: "any", name: "ams" }),
                          clusters: [partOf({ changes: [wording("Move it.")] }),
                                     partOf({ cluster: "pair", servers: ["p1:3306"], changes: [switchover], notes: [wording("It commits alone.")] })] })
                find("workbench").commands.drain("data-center", "ams")
                shows("afterwards", "pair: Not protected.\nSwitch over from p1:3306 to p2:3306.\npair\nIt commits alone.")
                verify(!textOf("afterwards").includes("Move it."))
                shows("drainServers", "Servers: db-07, p1")
            }
            function test_theBandOfADrainedDataCenterOffersItsUndrain() {
                serve(replica)
                report("safe", null, { kind: "data-center", name: "ams" })
                click("band:ams")
                shows("bandMenu:drain", "Undrain")
                click("bandMenu:drain")
                shows("planSentence", "Undrain data centre ams")
            }
            function test_aBlockedDrainCanBeRepeated() {
                serve(replica)
                report("blocked", wording("A job is active."))
                shows("drains", "Blocked: not safe to switch off\ndb-07 · ann: kernel\nA job is active.")
                foresee({})
                click("drainAgain")
                confirm()
                hasAsked(/drain\?confirm=h1&.*reason=kernel/)
            }
            function test_undrainIsAnActionOfItsOwn() {
                serve(replica)
                const commands = find("workbench").commands
                const undrain = commands.ofServers.find(command => command.name === "undrain")
                compare(commands.whyNot(undrain), "The server is not drained.")
                report("safe", null, { kind: "host", name: "db-07" })
                waitUntil(() => commands.isPossible(undrain))
                foresee({ kind: "host", name: "db-07" })
                commands.run("undrain")
                shows("planSentence", "Undrain host db-07")
                report("ended", null, { kind: "host", name: "db-07", isInForce: false })
                confirm()
                hasAsked(/undrain\?drained-by=ann&host=db-07/)
                shows("drainResult", "Back in service")
            }
            function test_theMenusOfADrainedPlaceOfferItsUndrain_data() {
                return [{ tag: "host", name: "db-07.shop.example", entry: "drainHost" }, { tag: "data-center", name: "ams", entry: "drainDataCenter" }]
            }
            function test_theMenusOfADrainedPlaceOfferItsUndrain(row) {
                serve(replica)
                report("safe", null, { kind: row.tag, name: row.name })
                Navigation.menuAsked()
                shows("serverMenu:" + row.entry, "Undrain")
                click("serverMenu:" + row.entry)
                shows("planSentence", "Undrain")
            }
            function test_aFailoverWithdrawsThePreview() {
                serve(replica)
                foresee({})
                find("workbench").commands.run("drain")
                waitUntil(() => find("confirmPlan")?.enabled)
                Bench.playOn(20000)
                shows("drainOutcome", "withdrawn")
                compare(find("confirmPlan"), null)
                click("previewAgain")
                waitUntil(() => find("confirmPlan")?.enabled)
            }
            function test_aRefusalIsShown() {
                serve(replica)
                Bench.answerTo("plan=1", answer("ERROR", "No such host."))
                find("workbench").commands.drain("host", "nowhere")
                shows("drainError", "No such host.")
                foresee({})
                click("previewAgain")
                waitUntil(() => find("confirmPlan")?.enabled)
            }
            function test_resumingNamesTheSwitchoverThatItStarts() {
                serve(replica)
                report("blocked", { code: "drain-paused", args: [], text: "It is paused." })
                Navigation.ends = true
                Navigation.dialog = "pause"
                shows("waitingDrains", "Move it.")
            }
            function test_theDemoDrains_data() {
                return [{ tag: "a replica that acknowledges", key: "db-09.shop.example:3306" }, { tag: "the master", key: master }]
            }
            function test_theDemoDrains(row) {
                const drawn = openTopology(master).topology
                const bench = find("workbench")
                bench.commands.drain("server", row.key)
                waitForValue(bench.drain, "state", ChangeState.Ready)
                bench.drain.confirm(bench.drain.nameToType)
                waitForValue(bench.drain, "isAccepted", true)
                Bench.playOn(14900)
                shows("drainResult", "Safe to switch off")
                waitUntil(() => drawn.get(row.key)?.replicaCount === 0 && drawn.count === 13)
                shows("headline", "The cluster is healthy.")
            }
        }
    }
}
