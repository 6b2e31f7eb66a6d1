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
            name: "Moves"
            window: win

            readonly property string shop: key("db-03")
            property PlannedChange change: null

            function key(host) { return host + ".shop.example:3306" }
            function master(host) { return find("canvas").topology.get(key(host)).parentKey }
            /// The middle of a server, on the canvas.
            function middle(host) {
                const place = find("canvas").topology.placeOf(key(host))
                return stable("drawing").mapToItem(find("canvas"), place.x + place.width / 2, place.y + place.height / 2)
            }
            /// The demo fleet from its beginning: other tests moved its servers.
            function openShop() {
                Session.disconnectNow()
                const canvas = openTopology(shop)
                canvas.forceActiveFocus()
                change = find("workbench").change
                // A new window first gets the mouse's present position.
                mouseMove(canvas, 3, 3)
                waitForRendering(canvas, 300)
                compare(change.state, ChangeState.Idle)
                return canvas
            }
            /// Takes a server up with the mouse and holds it above another.
            function hold(from, to) {
                const canvas = find("canvas")
                const start = middle(from)
                const end = middle(to)
                mousePress(canvas, start.x, start.y, Qt.LeftButton)
                for (const part of [0.1, 0.3, 0.6, 1])
                    mouseMove(canvas, start.x + (end.x - start.x) * part, start.y + (end.y - start.y) * part, -1, Qt.LeftButton)
                waitUntil(() => canvas.moves.active && canvas.moves.fate !== null)
            }
            function letGo(host) {
                const end = middle(host)
                mouseRelease(find("canvas"), end.x, end.y)
            }
            /// Clicks a button of the sheet, once the layout has placed it.
            function press(name) {
                const apart = (left, right) => left.width > 0 && right.x >= left.x + left.width
                waitUntil(() => find(name) !== null && find(name).enabled)
                waitUntil(() => apart(find(name), find("closePlan")) || apart(find("closePlan"), find(name)))
                click(name)
            }
            /// The demo fleet goes on until the change has ended.
            function playOut(state) {
                let at = 1000
                waitUntil(() => {
                    Bench.playOnWithoutFailure(at += 100)
                    return change.state !== ChangeState.Running
                })
                compare(change.state, state ?? ChangeState.Done)
            }

            PlannedChange { id: foreign }

            function test_possibleMastersLightUp() {
                const canvas = openShop()
                hold("db-12", "db-07")
                waitUntil(() => find("moveTarget:" + key("db-07")) !== null)
                verify(find("moveTarget:" + key("db-07")).possible)
                verify(find("moveTarget:" + key("db-07")).aimed)
                verify(search(find("moveTarget:" + key("db-07")), item => item.text === "GTID") !== null)
                verify(find("moveTarget:" + shop).possible)
                compare(find("moveWords").text, "replica of db-07 · GTID")
                const over = middle("db-40-delayed")
                mouseMove(canvas, over.x, over.y, -1, Qt.LeftButton)
                waitUntil(() => find("moveWords").text.includes("delayed by 3600 s"))
                // Dropped there, nothing happens.
                letGo("db-40-delayed")
                compare(change.state, ChangeState.Idle)
                verify(!canvas.moves.active)
                compare(find("moveTarget:" + key("db-07")), null)
            }
            function test_dragConfirmAndUndo() {
                const canvas = openShop()
                hold("db-12", "db-07")
                letGo("db-07")
                waitForValue(change, "state", ChangeState.Ready)
                // Nothing has happened, and nothing of the drawing is covered.
                compare(master("db-12"), shop)
                const sheet = find("planSheet")
                verify(canvas.mapToItem(null, canvas.width, 0).x <= sheet.mapToItem(null, 0, 0).x)
                compare(find("inspector"), null)
                compare(find("planSentence").text, "db-12 becomes a replica of db-07")
                compare(find("planCommand").text.replace(/\u2060/g, ""), "baton -c relocate -i " + key("db-12") + " -d " + key("db-07"))
                verify(find("planStep:2") !== null)
                compare(find("clusterName"), null)
                press("confirmPlan")
                compare(change.state, ChangeState.Running)
                Bench.playOn(1200)
                waitUntil(() => find("planStep:1").progress === StepProgress.Started)
                playOut()
                waitUntil(() => master("db-12") === key("db-07"))
                compare(find("planStep:2").progress, StepProgress.Done)
                waitUntil(() => find("undoChange") !== null)
                press("undoChange")
                waitForValue(change, "state", ChangeState.Ready)
                compare(master("db-12"), key("db-07"))
                press("confirmPlan")
                playOut()
                waitUntil(() => master("db-12") === shop)
                compare(find("undoChange"), null)
                click("closePlan")
                verify(find("inspector") !== null)
            }
            /// A replica that is dropped onto its master takes the master's place, once the cluster's name is typed.
            function test_aReplicaTakesItsMastersPlace() {
                openShop()
                hold("db-07", "db-03")
                compare(find("moveWords").text, "switchover: replaces db-03")
                letGo("db-03")
                waitForValue(change, "state", ChangeState.Ready)
                compare(find("planSentence").text, "Switchover from db-03 to db-07")
                verify(search(find("outage"), item => item.text.startsWith("Write outage: about")) !== null)
                verify(!find("confirmPlan").enabled)
                find("clusterName").text = "shop-main"
                press("confirmPlan")
                playOut()
                waitUntil(() => master("db-03") === key("db-07"))
                compare(master("db-07"), "")
                press("undoChange")
                waitForValue(change, "state", ChangeState.Ready)
                find("clusterName").text = "shop-main"
                press("confirmPlan")
                playOut()
                waitUntil(() => master("db-07") === shop)
                click("closePlan")
            }
            function places() { return Array.from(find("canvas").topology.keys()).sort().map(one => String(find("canvas").topology.placeOf(one))).join() }
            function test_aPreviewDrawsTheTreeAsItWillBe() {
                const canvas = openShop()
                const present = places()
                change.previewSwitchTo(key("db-07"))
                waitUntil(() => find("previewFrame") !== null)
                compare(canvas.topology.rootKey(), key("db-07"))
                compare(["db-07", "db-03", "db-21"].map(host => canvas.topology.get(key(host)).move), ["master", "source", ""])
                waitUntil(() => search(find("server:" + shop), item => item.objectName === "moveMark") !== null)
                const planned = places()
                const view = () => [stable("drawing").x, find("drawing").y, canvas.zoom].join()
                const before = view()
                click("showPresent")
                compare([places(), find("previewFrame"), view()], [present, null, before])
                click("showPlanned")
                compare(places(), planned)
                change.close()
                compare([places(), find("planPreview")], [present, null])
            }
            function test_aRunningPlanMovesTheCardsOnce() {
                const canvas = openShop()
                change.previewSwitchTo(key("db-07"))
                click("showPresent")
                const seen = [places()]
                const note = () => seen[seen.length - 1] === places() || seen.push(places())
                canvas.topology.moved.connect(note)
                change.confirm("shop-main")
                playOut()
                waitUntil(() => canvas.topology.planned.length === 0)
                canvas.topology.moved.disconnect(note)
                compare(master("db-03"), key("db-07"))
                compare(seen.length, 2)
            }
            function test_reasonsAreInTheReadersLanguage_data() { return [{ tag: "zh_CN" }, { tag: "zh_TW" }] }
            function test_reasonsAreInTheReadersLanguage(data) {
                openShop()
                hold("db-12", "db-07")
                letGo("db-07")
                waitForValue(change, "state", ChangeState.Ready)
                Languages.current = data.tag
                const reasons = all(item => item.objectName === "stepReason").map(item => item.text)
                Languages.current = "en"
                compare(reasons.length, 3)
                for (const reason of reasons)
                    verify(!/[A-Za-z]{3}/.test(reason), reason)
            }
            /// Dropped before the service has answered: the answer is awaited.
            function test_droppedAtOnce() {
                const canvas = openShop()
                const start = middle("db-12")
                const end = middle("db-07")
                mouseDrag(canvas, start.x, start.y, end.x - start.x, end.y - start.y)
                waitForValue(change, "state", ChangeState.Ready)
                compare(change.otherKey, key("db-07"))
                verify(!canvas.moves.active)
            }
            function test_escapeLetsGo() {
                const canvas = openShop()
                const x = find("drawing").x
                hold("db-12", "db-07")
                keyClick(Qt.Key_Escape)
                verify(!canvas.moves.active)
                letGo("db-07")
                compare(change.state, ChangeState.Idle)
                compare(find("drawing").x, x)
            }
            function test_replicasTogether() {
                openShop()
                hold("db-09", "db-14")
                keyClick(Qt.Key_Alt)
                waitUntil(() => find("moveWords").text === "all replicate from db-14 · GTID")
                letGo("db-14")
                waitForValue(change, "state", ChangeState.Ready)
                compare(change.verb, "relocate-replicas")
                compare(change.steps.filter(step => step.kind === "point-to").length, 3)
                press("confirmPlan")
                playOut()
                for (const host of ["db-21", "db-22", "db-23"])
                    waitUntil(() => master(host) === key("db-14"))
            }
            function test_aMasterOnItsReplicaMakesCoMasters() {
                const canvas = openShop()
                hold("db-03", "db-07")
                compare(find("moveWords").text, "co-master of db-07")
                letGo("db-07")
                waitForValue(change, "state", ChangeState.Ready)
                compare(change.verb, "make-co-master")
                press("confirmPlan")
                playOut()
                waitUntil(() => master("db-03") === key("db-07"))
                compare(canvas.topology.get(shop).role, ServerRole.CoMaster)
                waitUntil(() => find("undoChange") !== null)
                press("undoChange")
                waitForValue(change, "state", ChangeState.Ready)
                press("confirmPlan")
                playOut()
                waitUntil(() => master("db-03") === "")
            }
            /// Where writes stop, the cluster's name has to be typed, and a line shows from where on nothing can be undone.
            function test_theNameIsTypedWhereWritesStop() {
                openShop()
                const server = { host: "db-12.shop.example", port: 3306 }
                const stages = [{ steps: [{ id: 1, kind: "fence", target: server }] },
                                { pointOfNoReturn: true, steps: [{ id: 2, kind: "set-writeable", target: server }] }]
                Bench.playServed()
                Navigation.openCluster(shop)
                Bench.answerTo("plan=1", JSON.stringify({ Code: "OK", Message: "", Details: {
                    hash: "x", clusterName: shop, outageMicroseconds: 300000, knownLoss: 2, stages: stages } }))
                change.preview(["take-over", server.host, "3306"])
                waitForValue(change, "state", ChangeState.Ready)
                verify(find("noReturn") !== null)
                verify(search(find("outage"), item => item.text === "Write outage: about 300 ms") !== null)
                verify(search(find("loss"), item => item.text === "Transactions lost: at least 2") !== null)
                verify(!find("confirmPlan").enabled)
                waitUntil(() => find("clusterName").activeFocus)
                for (const letter of "shop-main")
                    keyClick(letter)
                verify(find("confirmPlan").enabled)
                keyClick(Qt.Key_Return)
                waitForValue(change, "state", ChangeState.Done)
                compare(Bench.asked().filter(path => !path.includes("plan=1")), ["/api/take-over/db-12.shop.example/3306?confirm=x"])
            }
            function test_keyboardAlone() {
                const canvas = openShop()
                Navigation.selectedKey = key("db-12")
                keyClick(Qt.Key_M)
                waitUntil(() => canvas.moves.active && canvas.moves.fate === null)
                keyClick(Qt.Key_Return) // on itself: nothing
                verify(canvas.moves.active)
                const seen = []
                for (let i = 0; i < 20 && canvas.moves.target !== key("db-07"); ++i) {
                    keyClick(Qt.Key_Up)
                    seen.push(canvas.moves.target)
                }
                compare(canvas.moves.target, key("db-07"), seen.join())
                verify(canvas.moves.fate.possible)
                keyClick(Qt.Key_Return)
                waitForValue(change, "state", ChangeState.Ready)
                keyClick(Qt.Key_Return) // the key that dropped it does not confirm
                compare(change.state, ChangeState.Ready)
                for (let i = 0; i < 10 && !find("confirmPlan").activeFocus; ++i)
                    keyClick(Qt.Key_Tab)
                keyClick(Qt.Key_Return)
                compare(change.state, ChangeState.Running)
                playOut()
                waitUntil(() => master("db-12") === key("db-07"))
                keyClick(Qt.Key_Escape)
                waitUntil(() => canvas.activeFocus)
                keyClick(Qt.Key_Z, Qt.ControlModifier)
                waitForValue(change, "state", ChangeState.Ready)
                compare(change.verb, "undo")
                keyClick(Qt.Key_Escape)
                compare(change.state, ChangeState.Idle)
                compare(master("db-12"), key("db-07"))
            }
            function test_fromTheMenu() {
                const canvas = openShop()
                const at = middle("db-12")
                click(canvas, at.x, at.y, Qt.RightButton)
                waitUntil(() => find("serverMenu:move") !== null)
                click("serverMenu:move")
                waitUntil(() => find("serverMenuTitle") === null)
                waitUntil(() => canvas.moves.activeFocus)
                waitUntil(() => find("moveTarget:" + key("db-11")) !== null)
                keyClick(Qt.Key_Up)
                compare(canvas.moves.target, key("db-09"))
                keyClick(Qt.Key_Return)
                waitForValue(change, "state", ChangeState.Ready)
                keyClick(Qt.Key_Escape)
                compare(change.state, ChangeState.Idle)
                // Two cannot be moved at once.
                Navigation.toggle(key("db-11"))
                click(canvas, at.x, at.y, Qt.RightButton)
                waitUntil(() => find("serverMenu:move") !== null)
                verify(!find("serverMenu:move").enabled)
                keyClick(Qt.Key_Escape)
                waitUntil(() => find("serverMenu:move") === null)
            }
            function test_aimedWithAClick() {
                const canvas = openShop()
                Navigation.selectedKey = key("db-12")
                keyClick(Qt.Key_M, Qt.ShiftModifier)
                waitUntil(() => canvas.moves.active)
                waitUntil(() => find("moveWords").text.includes("has no replicas"))
                keyClick(Qt.Key_Escape)
                keyClick(Qt.Key_M)
                waitUntil(() => find("moveTarget:" + key("db-07")) !== null)
                const at = middle("db-07")
                click(canvas, at.x, at.y)
                waitForValue(change, "state", ChangeState.Ready)
                compare(change.otherKey, key("db-07"))
                compare(Navigation.selectedKey, key("db-12"))
            }
            function test_aFailoverWithdrawsAnOpenPreview() {
                openShop()
                hold("db-12", "db-14")
                letGo("db-14")
                waitForValue(change, "state", ChangeState.Ready)
                Bench.playOn(20000)
                verify(find("planOutcome")?.text.includes("withdrawn"))
                compare([find("confirmPlan"), find("previewFrame")], [null, null])
                click("planAgain")
                waitForValue(change, "state", ChangeState.Ready)
            }
            /// Somebody else has given the server one more replica between the plan and its confirmation.
            function test_aPlanThatIsOutOfDate() {
                openShop()
                change.preview(["relocate-replicas", ...key("db-09").split(":"), ...key("db-07").split(":")])
                foreign.preview(["relocate", ...key("db-12").split(":"), ...key("db-09").split(":")])
                waitUntil(() => change.confirmable && foreign.confirmable)
                const former = change.summary
                foreign.confirm()
                Bench.playOnWithoutFailure(12000)
                waitForValue(foreign, "state", ChangeState.Done)
                find("confirmPlan").forceActiveFocus(Qt.TabFocusReason)
                keyClick(Qt.Key_Return)
                waitForValue(change, "state", ChangeState.Changed)
                keyClick(Qt.Key_Return) // a second key press must not confirm a plan that was not read yet
                compare(change.state, ChangeState.Changed)
                verify(find("planNews") !== null)
                compare(find("formerPlan").text, "Before: " + Phrases.said(former))
                compare(find("confirmPlan").text, "Confirm the new plan")
                keyClick(Qt.Key_Escape)
                compare(change.state, ChangeState.Idle)
            }
            function test_aRefusalLeavesEverythingAsItWas() {
                openShop()
                hold("db-21", "db-03")
                letGo("db-03")
                waitForValue(change, "state", ChangeState.Ready)
                Bench.playOn(15600)
                press("confirmPlan")
                waitForValue(change, "state", ChangeState.Refused)
                verify(find("planError").text.includes("does not respond"))
                compare(find("confirmPlan"), null)
                compare(master("db-21"), key("db-09"))
            }
            function test_aPictureThatIsOldMovesNobody() {
                const canvas = openShop()
                Bench.lose()
                waitUntil(() => canvas.stale)
                verify(!canvas.moves.begin(key("db-12"), false))
                Session.disconnectNow()
            }
        }
    }
}
