// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// What the menu does to servers, besides downtimes (tst_downtime.qml).
Item {
    width: 10
    height: 10
    Main {
        id: win
        BatonCase {
            name: "Marks"
            window: win

            readonly property string shop: "db-03.shop.example:3306"
            readonly property string preferred: "db-07.shop.example:3306"

            function cleanup() {
                Navigation.dialog = ""
                waitUntil(() => find("dialogTitle") === null)
                Session.disconnectNow()
            }
            /// The dialog of a menu entry, for these servers of a service that answers.
            function choose(entry, keys) {
                Theme.move = 0
                Theme.quick = 0
                Preferences.owner = "ann"
                Bench.playServed()
                Bench.answerTo("/tags/", '["backup="]')
                waitForValue(Session, "state", SessionState.Live)
                Navigation.openCluster(shop)
                waitUntil(() => find("canvas").topology.count > 0 && find("canvas").settled)
                Navigation.selectAll(keys)
                find("canvas").forceActiveFocus()
                keyClick(Qt.Key_Menu)
                click("serverMenu:" + entry)
                waitUntil(() => find("dialogTitle") !== null)
            }
            function closed() { waitUntil(() => find("dialogTitle") === null) }

            function test_promotionRule() {
                choose("promotion", [preferred])
                verify(find("rule:prefer").on)
                waitUntil(() => find("dialogCancel").activeFocus)
                for (let i = 0; i < 10 && !find("rule:prefer_not").activeFocus; ++i)
                    keyClick(Qt.Key_Tab)
                keyClick(Qt.Key_Return)
                closed()
                compare(Bench.asked(), ["/api/register-candidate/db-07.shop.example/3306/prefer_not"])
            }
            function test_tags() {
                choose("tags", [shop, preferred])
                waitUntil(() => find("tagField").activeFocus && find("tag:backup") !== null)
                Bench.answerTo("/tags/", '["backup=","role=etl"]')
                find("tagField").text = "role=etl"
                keyClick(Qt.Key_Return)
                waitUntil(() => find("tag:role=etl") !== null)
                compare(find("tag:role=etl").text, "role=etl")
                compare(Bench.asked(), ["/api/tag/db-03.shop.example/3306?tag=role%3Detl", "/api/tag/db-07.shop.example/3306?tag=role%3Detl"])
                compare(find("tagField").text, "")
                Bench.answerTo("/tags/", '["role=etl"]')
                click("tag:backup")
                waitUntil(() => find("tag:backup") === null && find("tag:role=etl") !== null)
                compare(Bench.asked().slice(2), ["/api/untag/db-03.shop.example/3306?tag=backup", "/api/untag/db-07.shop.example/3306?tag=backup"])
                keyClick(Qt.Key_Escape)
                closed()
            }
            function test_maintenance() {
                choose("maintenance", [shop])
                verify(!find("maintenanceBegin").enabled)
                verify(find("maintenanceEnd") === null)
                find("maintenanceReason").text = "move"
                keyClick(Qt.Key_Return)
                closed()
                compare(Bench.asked(), ["/api/begin-maintenance/db-03.shop.example/3306/ann/move"])
            }
            function test_tending() {
                choose("tending", [preferred])
                compare(find("dialogTitle").text, "Replication commands for db-07")
                waitUntil(() => find("dialogCancel").activeFocus)
                verify(!find("act:delay-replication").enabled)
                find("value:delay-replication").text = "600"
                verify(find("act:delay-replication").enabled)
                find("value:delay-replicationField").forceActiveFocus()
                keyClick(Qt.Key_Return)
                closed()
                waitUntil(() => find("planSentence") !== null)
                compare(find("planSentence").text, "db-07 · Replication: Set delay")
                waitUntil(() => Bench.asked().length > 0)
                compare(Bench.asked(), ["/api/delay-replication/db-07.shop.example/3306/600?plan=1"])
                keyClick(Qt.Key_Escape)
                waitUntil(() => find("planSentence") === null)
            }
            function test_masterByForce_data() {
                return [{ tag: "master", server: shop, act: "failover", path: "db-03.shop.example/3306", sentence: "Force failover of db-03" },
                        { tag: "replica", server: preferred, act: "takeover", path: "db-03.shop.example/3306/db-07.shop.example/3306",
                          sentence: "Force failover from db-03 to db-07" }]
            }
            function test_masterByForce(data) {
                choose("tending", [data.server])
                waitUntil(() => find("dialogCancel").activeFocus)
                const other = data.act === "failover" ? "takeover" : "failover"
                compare(find("act:force-master-" + other), null)
                const act = find("act:force-master-" + data.act)
                waitUntil(() => act.mapToItem(null, 0, act.height).y < win.height) // a dialog finds its size first
                click(act.objectName)
                closed()
                waitUntil(() => find("planSentence") !== null)
                compare(find("planSentence").text, data.sentence)
                waitUntil(() => Bench.asked().length > 0)
                compare(Bench.asked(), ["/api/force-master-" + data.act + "/" + data.path + "?plan=1"])
                keyClick(Qt.Key_Escape)
                waitUntil(() => find("planSentence") === null)
            }
            function test_questions() {
                choose("tending", [preferred])
                waitUntil(() => find("dialogCancel").activeFocus)
                Bench.answerTo("/last-pseudo-gtid", '{"Code":"OK","Message":"","Details":"binlog.000012:4711"}')
                click("question:last-pseudo-gtid")
                waitUntil(() => find("serverAnswer") !== null && find("serverAnswer").text === "binlog.000012:4711")
                Bench.answerTo("/locate-gtid-errant", '{"Code":"ERROR","Message":"db-07 has no errant transactions"}')
                click("question:locate-gtid-errant")
                waitUntil(() => find("serverAnswer").text === "db-07 has no errant transactions")
                keyClick(Qt.Key_Escape)
                closed()
            }
            function test_recoverySwitch() {
                Bench.playServed()
                waitForValue(Session, "state", SessionState.Live)
                click("recoverySwitch")
                waitUntil(() => find("dialogCancel") !== null && find("dialogCancel").activeFocus)
                compare(find("dialogTitle").text, "Disable automatic failover?")
                Bench.answerTo("/disable", '{"Code":"ERROR","Message":"Unauthorized"}')
                keyClick(Qt.Key_Tab)
                verify(find("switchSure").activeFocus)
                keyClick(Qt.Key_Return)
                waitUntil(() => find("refusalError") !== null)
                verify(find("refusalError").text.startsWith("Permission denied"), find("refusalError").text)
                Bench.answerTo("/disable", "")
                click("retryButton")
                closed()
                compare(Bench.asked(), ["/api/disable-global-recoveries", "/api/disable-global-recoveries"])
            }
            function test_acknowledge() {
                Theme.move = 0 // the inspector must not slide while its link is clicked
                Theme.quick = 0
                Bench.playServed()
                waitForValue(Session, "state", SessionState.Live)
                Bench.playOn(40000)
                Navigation.openServer(preferred)
                waitUntil(() => find("acknowledge:" + shop) !== null)
                click("acknowledge:" + shop)
                waitUntil(() => win.activeFocusItem.objectName === "acknowledgeReasonField")
                compare(find("dialogTitle").text, "Mark the recovery of " + shop + " as handled")
                keyClick(Qt.Key_Return)
                compare(Bench.asked(), [])
                find("acknowledgeReason").text = "disk replaced"
                keyClick(Qt.Key_Return)
                closed()
                compare(Bench.asked().length, 1)
                verify(Bench.asked()[0].startsWith("/api/ack-recovery/uid/"), Bench.asked()[0])
                verify(Bench.asked()[0].endsWith("?comment=disk%20replaced"), Bench.asked()[0])
            }
            function test_forget() {
                choose("forget", [shop, preferred])
                compare(find("dialogTitle").text, "Forget 2 servers?")
                waitUntil(() => find("dialogCancel").activeFocus)
                keyClick(Qt.Key_Tab)
                keyClick(Qt.Key_Return)
                closed()
                compare(Bench.asked(), ["/api/forget/db-03.shop.example/3306", "/api/forget/db-07.shop.example/3306"])
                compare(Navigation.selection, [])
            }
        }
    }
}
