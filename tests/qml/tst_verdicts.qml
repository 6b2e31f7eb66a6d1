// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// What the console says about servers, clusters and nodes is complete, in every language.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Verdicts"
            window: win

            readonly property var lost: ({ downtime: { owner: "orchestrator", reason: "lost-in-recovery" } })

            function begin() {
                Theme.move = Theme.quick = 0
                Bench.playNothing()
                Bench.tell("node-health", { node: { healthy: true } })
                waitForValue(Session, "state", SessionState.Live)
            }
            function tellServer(name, root, instance, more) {
                const link = name === root ? {} : { MasterKey: keyOf(root), UsingOracleGTID: true, ReadOnly: true, ReplicationSQLThreadState: 1, ReplicationIOThreadState: 1 }
                Bench.tell("instance-changed", { server: Object.assign({
                    instance: Object.assign({ Key: keyOf(name), ClusterName: root + ":3306" }, link, instance), observation: { contact: "answered" } }, more) })
            }
            function tellFailover(from, to, agoMs, acknowledged) {
                tellServer(from, from, {}, { observation: { contact: "unreachable" }, marks: lost })
                Bench.tell("recovery-changed", { recovery: {
                    UID: from, IsSuccessful: true, Acknowledged: acknowledged, SuccessorKey: keyOf(to), AnalysisEntry: { AnalyzedInstanceKey: keyOf(from) },
                    RecoveryEndTimestamp: new Date(Session.nowMs - agoMs).toISOString() } })
            }
            function failOverTwice() {
                begin()
                tellServer("c", "c")
                tellFailover("a", "b", 9000, false)
                tellFailover("b", "c", 3000, false)
            }

            function test_replacedMastersStayInTheirClusterAsProblems() {
                failOverTwice()
                compare(Session.clusterOf("a:3306"), "c:3306")
                shows("problemsButton", "2 problems")
            }
            function test_acknowledgingBringsNoOlderBanner() {
                failOverTwice()
                shows("takeoverBanner", "c took over from b")
                tellFailover("b", "c", 3000, true)
                waitUntil(() => find("takeoverBanner") === null)
            }
            function test_aDeadServerInDowntimeIsNotWell() {
                begin()
                tellServer("a", "a", {}, { observation: { contact: "unreachable" }, marks: { downtime: { owner: "ann", reason: "disk" } } })
                shows("problemsButton", "Not assessed")
            }
            function test_aDeadRaftNodeIsNamed() {
                serve(master)
                Bench.answerTo("/v2/caller", JSON.stringify({ node: { failedMembers: [{ name: "b3:10008", reachable: false }] } }))
                Navigation.page = "nodes"
                shows("node:b3:10008", "Unreachable")
                compare(Words.doubt(), "Baton is unhealthy")
            }
            function test_theTitleFollowsTheAlias() {
                serve(master)
                Bench.tell("cluster-changed", { cluster: { ClusterName: master, ClusterAlias: "orders" } })
                shows("clusterSwitch", "orders")
            }
            function test_everyProblemOfAServerIsListed() {
                begin()
                tellServer("a", "a")
                tellServer("b", "a", { ReplicationSQLThreadState: 0, LastSQLError: "out of order" }, { details: { sqlErrorNumber: 1950 } })
                tellFinding("finding-opened", "b", "LockedSemiSyncReplica", "Locked.")
                tellFinding("finding-changed", "b", "AllIntermediateMasterReplicasNotReplicating", "Idle.",
                            "AllIntermediateMasterReplicasNotReplicating, ErrantGTIDStructureWarning", [findingOf("b", "WriteableReplica", "Writable.")])
                Navigation.openServer("b:3306")
                for (const text of ["b: Idle.", "Writable."])
                    shows("serverInspector", text)
                Navigation.page = "problems"
                for (const text of ["SQL thread stopped (1950)", "Writable.", "Idle.", "errant"])
                    shows("allProblems", text)
                compare(find("allProblems").count, 4)
                tellFinding("finding-changed", "b", "WriteableReplica", "Writable.")
                waitForValue(find("allProblems"), "count", 2)
                Bench.tell("finding-closed", { key: keyOf("b") })
                waitForValue(find("allProblems"), "count", 1)
            }
            function test_anOfflineServerIsShownAsSuch() {
                begin()
                tellServer("a", "a", { Problems: ["offline_mode"] })
                Navigation.openServer("a:3306")
                shows("server:a:3306", "offline")
                shows("problemsButton", "1 problem")
            }
            function test_aGroupIsDrawnAsOne_data() {
                return [{ tag: "multi-primary", role: "PRIMARY" }, { tag: "single-primary", role: "SECONDARY" }]
            }
            function test_aGroupIsDrawnAsOne(row) {
                begin()
                const names = ["a", "b", "c"]
                const cluster = row.role === "PRIMARY" ? {} : { ClusterName: "a:3306" }
                for (const name of names) {
                    const role = name === "a" ? "PRIMARY" : row.role
                    tellServer(name, name, Object.assign({ ReplicationGroupName: "g", ReplicationGroupMemberState: "ONLINE", ReplicationGroupMemberRole: role,
                        ReadOnly: role !== "PRIMARY", ReplicationGroupMembers: names.filter(other => other !== name).map(keyOf) }, cluster))
                }
                tellServer("r", "c", cluster)
                Navigation.openServer("c:3306")
                shows("server:c:3306", "group " + row.role.toLowerCase())
                const frame = stable("groupFrame")
                const isFramed = name => frame.contains(stable("server:" + name + ":3306").mapToItem(frame, 0, 0))
                compare(["a", "b", "c", "r"].filter(isFramed), names)
                compare(Session.problemCount, 0)
            }
            function test_aFixedTextOfTheServiceIsTranslated() {
                Languages.current = "zh_CN"
                compare(Phrases.said("Probe interval"), "探测间隔")
            }
            function test_theInspectorHasPositionsAndNoLagOfAMaster() {
                begin()
                tellServer("b", "a", { ReadBinlogCoordinates: { LogFile: "bin.7", LogPos: 120 }, ReplicationLagSeconds: { Int64: 0, Valid: true } },
                           { details: { superReadOnly: true, gtidCurrentPos: "0-1-8", gtidReceived: "0-1-9" } })
                Navigation.openServer("b:3306")
                for (const text of ["super_read_only\nON", "Read position\nbin.7:120", "GTID retrieved\n0-1-9", "GTID executed\n0-1-8"])
                    shows("serverInspector", text)
                tellServer("b", "b")
                waitUntil(() => find("lagNow") === null)
            }
            function test_anOldMasterIsOfferedOnlyWhatTheServiceWouldAccept_data() {
                return [{ tag: "rejoin", refused: "rebuild" }, { tag: "rebuild", refused: "rejoin" }]
            }
            function test_anOldMasterIsOfferedOnlyWhatTheServiceWouldAccept(row) {
                serve(master)
                Bench.playOn(20000)
                Bench.answerTo("/" + row.refused + "/", answer("ERROR", "It cannot."))
                tellServer("db-03.shop.example", "db-03.shop.example", { ReadOnly: true }, { marks: lost })
                Navigation.openServer(master)
                waitUntil(() => find("beside:" + row.tag) !== null)
                waitForValue(findChild(find("serverInspector"), "beside:" + row.refused), "whyNot", "It cannot.")
                compare(find("beside:" + row.refused), null)
            }
            function test_thePastHasOneMasterAndTimeLabels() {
                serve(master)
                const past = (server, state) => ({ at: "2026-01-01T00:00:00.000Z", server: server, master: "", state: state, readOnly: false })
                Bench.answerTo("/v2/timeline/", JSON.stringify([past("a:1", "silent"), past("b:1", "silent"), past("c:1", "ok")]))
                Navigation.travel()
                const drawn = find("pastCanvas").topology
                waitForValue(drawn, "count", 3)
                compare(Array.from(drawn.keys()).filter(key => drawn.get(key).role === ServerRole.Master), ["c:1"])
                shows("travelLabel", "Jan")
            }
            function test_aReadersDragSaysWhyNothingMoves() {
                serve(replica)
                Bench.answerTo("/v2/caller", '{"mayWrite":false}')
                waitForValue(Session, "mayWrite", false)
                const card = stable("server:" + replica)
                mousePress(card, 5, 5)
                for (const x of [25, 45, 65])
                    mouseMove(card, x, 5)
                const text = textOf("dragRefusal")
                mouseRelease(card, 65, 5)
                verify(text.includes(Words.readOnly()), text)
            }
            function test_theSignedInUserOwnsADowntime() {
                serve(master)
                Session.connectTo(Session.address, "ann", "secret")
                begin()
                tellServer("a", "a")
                Navigation.openServer("a:3306")
                Navigation.dialog = "downtime"
                waitUntil(() => find("downtimeOwner")?.text === "ann")
            }
        }
    }
}
