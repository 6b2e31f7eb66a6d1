// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// Problems, audit, nodes, plots, sessions and time travel, on the demo fleet.
Item {
    width: 10
    height: 10
    Main {
        id: win
        BatonCase {
            name: "Pages"
            window: win

            readonly property string dead: "db-03.shop.example:3306"
            readonly property string successor: "db-07.shop.example:3306"

            function cleanup() {
                Navigation.dialog = ""
                Navigation.hidesNames = false
                find("workbench")?.change.close()
                Session.disconnectNow()
            }
            function named(prefix) { return all(item => item.objectName.startsWith(prefix)) }
            function shown(name) { waitUntil(() => find(name) !== null, name) }

            function test_problemsAreSortedByUrgencyAndFiltered() {
                Bench.playDemoTo(15950) // a master is dead
                keyClick(Qt.Key_3, Qt.ControlModifier)
                shown("urgency:now")
                shown("urgency:silenced")
                const list = find("allProblems"), whole = list.count
                verify(list.activeFocus)
                const owner = list.model.owners[0]
                click("filterOwner")
                click("choice:" + owner)
                waitUntil(() => list.count > 0 && list.count < whole && find("urgency:now") === null)
                compare(list.itemAtIndex(0).downtimeOwner, owner)
                find("filterCluster").value = "no such cluster"
                compare(list.count, 0)
                find("filterCluster").value = ""
                const key = list.model.data(list.model.index(0, 0), Qt.UserRole)
                list.forceLayout()
                list.currentIndex = 0
                list.forceActiveFocus()
                keyClick(Qt.Key_Return)
                compare([Navigation.page, Navigation.selectedKey], ["topology", key])
            }
            function test_oneKeyTellsWhoChangedAServer() {
                openDemo()
                Bench.playOn(20000)
                Navigation.openServer(dead)
                find("canvas").forceActiveFocus()
                keyClick(Qt.Key_H)
                shown("act:recover-dead-master")
                compare(find("auditSearch").text, dead)
                compare(find("auditList").count, 1)
                const table = find("auditPage").table()
                compare([table.length, table[1][3], table[1][4]], [2, "recover-dead-master", dead])
                keyClick(Qt.Key_Escape)
                shown("act:begin-downtime")
            }
            function test_nodesAndSettings() {
                openDemo()
                click("rail:nodes")
                shown("node:baton-2")
                compare(named("node:").map(node => node.row.leads), [true, false])
                shown("setting:MySQLOrchestratorHost")
                verify(search(find("setting:MySQLOrchestratorHost"), item => item.text === "No effect: BackendDB is sqlite") !== null)
                compare(find("setting:InstancePollSeconds"), null)
                find("settingSearch").text = "poll"
                waitUntil(() => named("setting:").map(line => line.row.key).join() === "InstancePollSeconds")
            }
            function test_plotsOfAServerAndOfACluster() {
                openTopology(dead)
                shown("plot:lagSeconds")
                const plot = find("plot:lagSeconds")
                verify(plot.lines.length > 1 && plot.ceiling >= plot.peak)
                compare(plot.spanMs, 6 * 3600000)
                compare(plot.runs([1, 2, -1, -1, 3]).map(run => run.length), [3, 2])
                Navigation.select(dead)
                waitUntil(() => find("plot:answerMs")?.lines.length === 1)
                compare(find("plot:lagSeconds"), null) // a master has none
            }
            function test_aSessionIsEndedByAPlan() {
                openTopology(dead)
                Navigation.select(successor)
                find("canvas").forceActiveFocus()
                keyClick(Qt.Key_S)
                shown("session:5")
                compare(find("endSession:5"), null) // replication's
                waitUntil(() => find("session:5").height > Theme.row, "a row without buttons shows its text")
                click("endSession:36")
                waitForValue(find("workbench").change, "state", ChangeState.Ready)
                compare(find("workbench").change.command, "baton -c kill-session -i " + successor + " -session 36")
            }
            function test_deletingLogsWantsTheServersName() {
                openTopology(dead)
                Navigation.select(successor)
                click("beside:purge-binary-logs")
                waitUntil(() => named("purgeBefore:").length > 1)
                const buttons = named("purgeBefore:")
                compare(buttons[buttons.length - 1].whyNot, "This is the oldest binlog.")
                compare(buttons[buttons.length - 2].text, "Purge older (1.0 GiB)…")
                click(buttons[0].objectName)
                shown("clusterName")
                verify(!find("confirmPlan").enabled)
                find("clusterName").text = "db-07.shop.example:3306"
                verify(find("confirmPlan").enabled)
            }
            function test_logsAreDeletedByAge() {
                openTopology(dead)
                Navigation.select(successor)
                click("beside:purge-binary-logs")
                click("purgeOlder:7")
                shown("clusterName")
                verify(find("workbench").change.command.includes("-binlog 7d"), find("workbench").change.command)
            }
            function test_aPoolSelectsItsMembers() {
                openTopology(dead)
                click("pool:readers")
                compare(Navigation.selection.length, 3)
            }
            function test_timeTravel() {
                openDemo()
                Bench.playOn(20000)
                Navigation.openCluster(successor)
                click("travelButton")
                waitUntil(() => find("pastCanvas")?.topology.count > 0)
                const past = find("pastCanvas").topology
                const travel = findChild(find("timeTravel"), "travel")
                compare([past.get(successor).role, past.get(dead).state], [ServerRole.Master, ServerState.Unreachable])
                click("pinMoment")
                find("travelSlider").forceActiveFocus()
                for (let i = 0; i < travel.moments.length; ++i)
                    keyClick(Qt.Key_Left)
                compare(travel.atMs, travel.moments[0])
                compare([past.get(successor).parentKey, past.get(dead).state], [dead, ServerState.Ok])
                waitUntil(() => travel.rows().some(row => row.id === successor && row.before.master === "db-03" && row.after.master === ""))
                verify(!find("pastCanvas").moves.begin(successor, false))
                verify(isNaN(find("timeTravel").timeOf("25:00")))
                compare(find("timeTravel").timeOf("2020-02-29 03:00"), new Date(2020, 1, 29, 3, 0).getTime())
                keyClick(Qt.Key_Escape)
                waitUntil(() => find("canvas")?.activeFocus === true)
                compare(find("canvas").topology.get(successor).role, ServerRole.Master)
            }
            function test_theButtonsAboveTheDrawingAreBackAfterATimeTravel() {
                openTopology(dead)
                const place = () => find("travelButton").mapToItem(null, 0, 0).x - find("densitySwitch").mapToItem(null, 0, 0).x
                waitUntil(isLaidOut)
                const before = place()
                click("travelButton")
                click("rail:clusters")
                Navigation.openCluster(dead)
                waitUntil(() => isLaidOut() && place() === before)
            }
            function test_theDrawingHidesNamesAndShowsDataCentres() {
                openTopology(dead)
                click("viewButton")
                click("view:names")
                waitUntil(() => named("server:").length > 0 && named("server:").every(node => /^server \d+$/.test(node.shownTitle)))
                verify(find("band:ams").y < find("band:fra").y)
            }
            /// Returns the name of the file.
            function save(ending) {
                const files = find("viewButton").files
                files.reset()
                click("viewButton")
                click("view:" + ending)
                waitUntil(() => files.saved.endsWith(ending))
                waitUntil(() => find("view:" + ending) === null)
                return files.saved
            }
            function test_theWholeClusterIsSavedAsCards() {
                const canvas = openTopology(dead)
                canvas.showDensity(TopologyCanvas.Dots)
                const texts = Array.from(Bench.textsOfSvg(save("svg")))
                for (const key of canvas.topology.keys())
                    verify(texts.includes(Session.titleOf(key)), key)
                compare(Bench.pagesOfPdf(save("pdf")), 1)
                Navigation.hidesNames = true
                const hidden = Bench.textsOfSvg(save("svg")).join("\n")
                verify(hidden.includes("server 1") && !hidden.includes("db-") && !hidden.includes("shop"), hidden)
                Navigation.hidesNames = false
                const name = "r&d <1>"
                find("viewButton").files.saveSheet("odd.svg", name, "", canvas.topology, [])
                compare(Array.from(Bench.textsOfSvg(find("viewButton").files.saved)), [name, "ams", "fra"])
            }
            function test_aLargeClusterIsPrintedOnSeveralPages() {
                Bench.playLarge(200)
                waitForValue(Session, "state", SessionState.Live)
                Navigation.openCluster("big-0001.big.example:3306")
                waitUntil(() => find("canvas")?.settled)
                verify(Bench.pagesOfPdf(save("pdf")) > 1)
            }
            function test_theDemoLetsItsUserKillAMaster() {
                Session.tryDemo()
                shown("demoGuide")
                waitUntil(() => find("killMaster") !== null)
                waitUntil(() => Navigation.page === "topology" && find("clusterSwitch").text === "shop-main")
                compare([find("recoverySwitch"), find("rollingRestart"), find("pauseFailover")], [null, null, null])
                find("killMaster").clicked()
                waitUntil(() => find("demoGuide").text.includes("is the new master"))
            }
        }
    }
}
