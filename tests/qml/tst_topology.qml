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
            name: "Topology"
            window: win

            readonly property string billing: "bill-01.billing.example:3306"
            readonly property string crm: "crm-a.crm.example:3306"
            readonly property string analytics: "ana-001.analytics.example:3306"

            function node(host) { return find("server:" + host + ":3306") }
            function drawn(type) { return all(item => item.toString().startsWith(type)).length }

            function test_drawsEveryServer() {
                const canvas = openTopology(billing)
                compare(all(item => item.objectName.startsWith("server:")).length, canvas.topology.count)
                compare(canvas.topology.count, 8)
            }
            function test_nothingOverlaps_data() {
                return [{ tag: "tree", cluster: billing }, { tag: "co-masters", cluster: crm }, { tag: "wide", cluster: analytics }]
            }
            function test_nothingOverlaps(row) {
                openTopology(row.cluster)
                const nodes = all(item => item.objectName.startsWith("server:"))
                verify(nodes.length > 1)
                for (const one of nodes) {
                    for (const two of nodes) {
                        const apart = one === two || one.x + one.w <= two.x || two.x + two.w <= one.x
                                      || one.y + one.h <= two.y || two.y + two.h <= one.y
                        verify(apart, one.key + " and " + two.key)
                    }
                }
            }
            function test_leftToRight() {
                openTopology(billing)
                verify(node("bill-01.billing.example").x < node("bill-02.billing.example").x)
                verify(node("bill-02.billing.example").x < node("bill-07.billing.example").x)
            }
            function test_threeDensities_data() {
                return [{ tag: "cards", density: TopologyCanvas.Cards, type: "ServerCard" },
                        { tag: "chips", density: TopologyCanvas.Chips, type: "ServerChip" },
                        { tag: "dots", density: TopologyCanvas.Dots, type: "" }]
            }
            function test_threeDensities(row) {
                const canvas = openTopology(crm)
                click("density:" + row.density)
                compare(canvas.density, row.density)
                for (const type of ["ServerCard", "ServerChip"])
                    waitUntil(() => drawn(type) === (type === row.type ? canvas.topology.count : 0))
                waitForValue(find("overview"), "drawnDots", row.type === "" ? canvas.topology.count : 0)
                const drawing = find("drawing")
                verify(drawing.x >= 0 && drawing.x + drawing.width * drawing.scale <= canvas.width + 1)
                verify(find("density:" + row.density).on)
            }
            function test_fitChoosesTheDensity() {
                const canvas = openTopology(crm)
                compare(canvas.density, TopologyCanvas.Cards)
                Navigation.openCluster(analytics)
                waitUntil(() => canvas.topology.count === 66)
                waitUntil(() => canvas.density !== TopologyCanvas.Cards)
                const drawing = find("drawing")
                verify(drawing.x >= 0 && drawing.y >= 0)
                verify(drawing.height * drawing.scale <= canvas.height)
            }
            function test_theDrawingFillsTheCanvas() {
                const canvas = openTopology("ses-1.sessions.example:3306")
                const drawing = stable("drawing")
                verify(drawing.width * drawing.scale > 0.75 * canvas.width || drawing.height * drawing.scale > 0.75 * canvas.height)
                Navigation.openCluster("arc-1.archive.example:3306")
                waitUntil(() => canvas.topology.count === 2 && canvas.settled)
                compare(drawing.scale, canvas.mostScale[TopologyCanvas.Cards])
            }
            function test_wheelZoomsAroundThePointer() {
                const canvas = openTopology(crm)
                const drawing = find("drawing")
                const before = drawing.mapFromItem(canvas, 300, 200)
                const zoom = canvas.zoom
                mouseWheel(canvas, 300, 200, 0, 120)
                verify(canvas.zoom > zoom)
                const after = drawing.mapFromItem(canvas, 300, 200)
                fuzzyCompare(after.x, before.x, 0.5)
                fuzzyCompare(after.y, before.y, 0.5)
                verify(!canvas.fitted)
                click("zoomFit")
                verify(canvas.fitted)
            }
            function test_dragPans() {
                const canvas = openTopology(crm)
                const drawing = find("drawing")
                const x = drawing.x
                mouseDrag(stable(canvas), 12, 12, 90, 40)
                verify(drawing.x > x + 40, drawing.x + " after " + x)
                verify(!canvas.fitted)
            }
            function test_keyboard() {
                const canvas = openTopology(billing)
                canvas.forceActiveFocus()
                keyClick(Qt.Key_Home)
                compare(Navigation.selectedKey, billing)
                keyClick(Qt.Key_Right)
                const replica = Navigation.selectedKey
                verify(replica !== billing)
                keyClick(Qt.Key_Down)
                verify(Navigation.selectedKey !== replica)
                keyClick(Qt.Key_Left)
                compare(Navigation.selectedKey, billing)
                keyClick(Qt.Key_N)
                compare(Navigation.selectedKey, canvas.topology.worstKey)
                const zoom = canvas.zoom
                keyClick(Qt.Key_Plus)
                verify(canvas.zoom > zoom)
                keyClick(Qt.Key_Minus)
                keyClick(Qt.Key_Minus)
                verify(canvas.zoom < zoom)
                const x = find("drawing").x
                keyClick(Qt.Key_Left, Qt.ShiftModifier)
                compare(find("drawing").x, x + 80)
                keyClick(Qt.Key_F)
                verify(canvas.fitted)
                keyClick(Qt.Key_Escape)
                compare(Navigation.selectedKey, "")
            }
            function test_selectionFillsTheInspector() {
                openTopology(billing)
                click(node("bill-04.billing.example"), 30, 12)
                compare(Navigation.selectedKey, "bill-04.billing.example:3306")
                waitUntil(() => find("serverInspector") !== null)
                compare(find("inspectorTitle").text, "bill-04")
                compare(find("stateChip").text, "IO thread stopped")
                verify(find("serverError").code.includes("1236"))
                verify(find("serverError").text.includes("binary log"))
                click("masterLink")
                compare(Navigation.selectedKey, billing)
                compare(find("inspectorTitle").text, "bill-01")
                click(find("canvas"), 6, 6)
                compare(Navigation.selectedKey, "")
                waitUntil(() => find("clusterInspector") !== null)
            }
            function test_statesHaveTheirPictures_data() {
                return [{ tag: "lagging", host: "bill-03", picture: "lagging", measure: "5 min 41 s" },
                        { tag: "replication stopped", host: "bill-04", picture: "notReplicating", measure: "1236" },
                        { tag: "unreachable", host: "bill-05", picture: "unreachable", measure: "2003" },
                        { tag: "well", host: "bill-02", picture: "", measure: "0 s" }]
            }
            function test_statesHaveTheirPictures(row) {
                openTopology(billing)
                const server = node(row.host + ".billing.example")
                compare(Words.stateIcon(server.state), row.picture)
                compare(Words.measure(server), row.measure)
            }
            function test_marks() {
                openTopology(billing)
                verify(node("bill-07.billing.example").downtimed)
                verify(node("bill-07.billing.example").severity <= Severity.Notice)
                verify(node("bill-06.billing.example").errantCount > 0)
                Navigation.selectedKey = "bill-07.billing.example:3306"
                waitUntil(() => search(find("serverInspector"), item => item.iconName === "downtimed" && item.note === "ines: new disks") !== null)
            }
            function test_edgesByStyle() {
                const canvas = openTopology(billing)
                verify(canvas.topology.edges.countOf(EdgeStyle.Dashed) > 0)
                verify(canvas.topology.edges.countOf(EdgeStyle.Solid) > 0)
                compare(canvas.topology.edges.countOf(EdgeStyle.Thick), 0)
                // The line into a stopped replica is red, the one into a healthy one is not.
                waitForRendering(canvas, 1000)
                compare(inkBeside(canvas, "bill-04.billing.example:3306").toString(), Theme.color.critical.toString())
                compare(inkBeside(canvas, "bill-02.billing.example:3306").toString(), Theme.color.edge.toString())
                Navigation.openCluster("db-03.shop.example:3306")
                waitUntil(() => canvas.topology.edges.countOf(EdgeStyle.Thick) > 0)
            }
            /// The colour of the line that enters a server from the left: the strongest of the few pixels before it.
            function inkBeside(canvas, key) {
                const place = canvas.topology.placeOf(key)
                const drawing = find("drawing")
                const at = drawing.mapToItem(win.contentItem, place.x, place.y + place.height / 2)
                const picture = grabImage(win.contentItem)
                const ground = Theme.color.sunken
                for (let y = -2; y <= 2; ++y) {
                    for (let x = -12; x < -2; ++x) {
                        const pixel = picture.pixel(at.x + x, at.y + y)
                        if (!Qt.colorEqual(pixel, ground))
                            return pixel
                    }
                }
                return ground
            }
            /// Dots are one picture, not items, and the mouse finds them all the same.
            function test_dotsAreFoundByTheMouse() {
                const canvas = openTopology(crm)
                click("density:" + TopologyCanvas.Dots)
                const place = canvas.topology.placeOf("crm-r3.crm.example:3306")
                const at = stable("drawing").mapToItem(canvas, place.x + place.width / 2, place.y + place.height / 2)
                click(canvas, at.x, at.y)
                compare(Navigation.selectedKey, "crm-r3.crm.example:3306")
                waitUntil(() => find("selectionRing") !== null)
            }
            function test_aDelayedReplicaSaysSo() {
                openTopology("db-03.shop.example:3306").showDensity(TopologyCanvas.Cards)
                Navigation.selectedKey = "db-40-delayed.shop.example:3306"
                waitUntil(() => node("db-40-delayed.shop.example") !== null)
                const server = node("db-40-delayed.shop.example")
                compare(server.lagSeconds, 0)
                verify(server.marks.some(mark => mark.text === "delayed by 1 h"))
                verify(find("topologyPage").facts.worstLagSeconds < 60)
            }
            function test_inspectorNeverCoversTheCanvas() {
                const canvas = openTopology(billing)
                for (const size of [[1024, 640], [1280, 800], [2560, 1440]]) {
                    win.width = size[0]
                    win.height = size[1]
                    waitUntil(() => find("workbench").width === size[0])
                    waitForRendering(find("workbench"), 200)
                    const right = canvas.mapToItem(null, canvas.width, 0).x
                    verify(right <= find("inspector").mapToItem(null, 0, 0).x)
                    verify(canvas.width > 500, canvas.width)
                }
                win.width = 1280
                win.height = 800
            }
            /// The demonstration's failover: the drawing stays, follows the cluster to its new name, and servers glide.
            function test_failover() {
                const shop = "db-03.shop.example:3306"
                const canvas = openTopology(shop)
                const servers = canvas.topology.count
                Navigation.selectedKey = shop
                Bench.playOn(16500)
                waitUntil(() => canvas.topology.get(shop).state === ServerState.Unreachable)
                waitUntil(() => find("headline").problem?.code === "failover-running" && find("serverProblems") !== null)
                waitUntil(() => all(item => item.objectName.startsWith("witness:")).length > 0)
                Theme.move = 250
                Bench.playOn(40000)
                waitUntil(() => canvas.topology.cluster !== shop)
                compare(Navigation.cluster, canvas.topology.cluster)
                compare(Navigation.page, "topology")
                const master = find("server:" + canvas.topology.cluster)
                verify(master !== null)
                compare(master.role, ServerRole.Master)
                waitUntil(() => master.x === 0)
                compare(canvas.topology.count, servers)
                compare(Navigation.selectedKey, shop)
                Theme.move = 0
                Session.disconnectNow()
            }
            function test_aLostServiceFadesThePicture() {
                const canvas = openTopology(billing)
                verify(!canvas.stale)
                verify(find("staleNote") === null)
                compare(canvas.tokens.critical, Theme.color.critical)
                Bench.lose()
                waitForValue(Session, "state", SessionState.Stale)
                verify(canvas.stale)
                verify(find("staleNote") !== null)
                verify(find("staleBanner") !== null)
                compare(canvas.tokens.critical.hsvSaturation, 0)
                compare(canvas.topology.count, 8)
                verify(find("pictureAge").text.includes("no update since"))
                Session.disconnectNow()
            }
        }
    }
}
