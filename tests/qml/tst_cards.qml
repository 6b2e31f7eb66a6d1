// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// What cards and bands say.
Item {
    width: 10
    height: 10
    Main {
        id: win
        SignalSpy { id: drains; signalName: "drainRequested" }
        ServedCase {
            name: "Cards"
            window: win

            function judge(servers) { Bench.tell("assessment-changed", { assessment: { cluster: master, problems: [], servers: servers } }) }
            function says(key, text) { waitUntil(() => find("cardState:" + key)?.text === text, text + " is " + find("cardState:" + key)?.text) }
            function groundOf(key) { return search(find("server:" + key), item => item instanceof ServerCard).color }
            function serveCards() {
                serve(replica)
                find("canvas").showDensity(TopologyCanvas.Cards)
                find("canvas").zoom = 0.7 // so that all are in view
            }
            function tellReplica(instance) {
                Bench.tell("instance-changed", { server: { observation: { contact: "answered" }, instance: Object.assign({
                    Key: keyOf(replica), ClusterName: master, MasterKey: keyOf(master), UsingOracleGTID: true, GTIDMode: "ON", ReadOnly: true, DataCenter: "ams",
                    Version: "8.4.3", LogBinEnabled: true, Binlog_format: "ROW", ReplicationSQLThreadState: 1, ReplicationIOThreadState: 1 }, instance) } })
            }

            function test_rolesAreTheServices() {
                serveCards()
                judge([{ server: master, state: "ok", roles: ["master", "writable", "commits-alone"] },
                       { server: replica, state: "ok", roles: ["acknowledges", "next-master"] }])
                says(master, "master, writable, commits alone")
                says(replica, "takes over next, acknowledges")
                judge([{ server: replica, state: "notice", roles: ["draining", "errant"] }])
                says(replica, "draining, errant transactions")
            }
            function test_aSecondWriterHasFailed() {
                serveCards()
                tellReplica({ MasterKey: {}, ReadOnly: false })
                judge([{ server: replica, state: "failed", label: { code: "is-one-of-two", args: [], text: "One of two masters" }, roles: ["writable"] }])
                says(replica, "One of two masters, writable")
                compare(groundOf(replica), Theme.color.criticalGround)
                Languages.current = "zh_CN"
                says(replica, "两个主库之一, 可写")
            }
            function test_anOlderServiceGivesFactsAndNoGrade() {
                serveCards()
                tellReplica({ ReplicationSQLThreadState: 0, ReadOnly: false })
                says(replica, "SQL thread stopped, writable")
                compare(groundOf(replica), Theme.color.surface)
            }
            function test_withoutTheFeedNothingIsPromised() {
                serveCards()
                judge([{ server: replica, state: "notice", roles: ["drained", "next-master"] }])
                says(replica, "drained, safe to switch off, takes over next")
                Bench.lose()
                says(replica, "drained")
            }
            function test_whatAllShareIsSaidOnce() {
                serveCards()
                compare(find("sharedSetup").text, "All servers: 8.4.3 · ROW · GTID")
                says(replica, "replica")
                tellReplica({ Version: "9.1.0-log", Binlog_format: "MIXED" })
                says(replica, "9.1.0, MIXED")
                compare(find("sharedSetup").text, "Most servers: 8.4.3 · ROW · GTID")
            }
            function test_thePastHasTheServicesGrades() {
                serve(master)
                const past = (server, severity) => ({ at: "2026-01-01T00:00:00.000Z", server: server, master: "", state: "silent", severity: severity })
                Bench.answerTo("/v2/timeline/", JSON.stringify([past("a:1", "failed"), past("b:1", "warning"), past("c:1", undefined)]))
                Navigation.travel()
                const drawn = find("pastCanvas").topology
                waitForValue(drawn, "count", 3)
                compare(["a:1", "b:1", "c:1"].map(key => drawn.get(key).severity), [Severity.Critical, Severity.Warning, Severity.Ok])
            }
            function test_aHostAndADataCentreCanBeDrained() {
                serve(replica)
                drains.target = find("canvas")
                for (const entry of ["drainHost", "drainDataCenter"]) {
                    Navigation.menuAsked()
                    click("serverMenu:" + entry)
                    waitUntil(() => find("serverMenuTitle") === null)
                    Navigation.dialog = ""
                }
                click("band:fra")
                click("bandMenu:drain")
                compare(Array.from(drains.signalArguments).map(asked => asked[0] + " " + asked[1]),
                        ["host db-07.shop.example", "data-center ams", "data-center fra"])
            }
        }
    }
}
