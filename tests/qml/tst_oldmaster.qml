// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// What the drawing says about a master that was replaced.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "OldMaster"
            window: win

            PlannedChange { id: later }

            function failOver() {
                serve(replica)
                Bench.playOn(20000)
                Navigation.openServer(replica)
                return find("canvas").topology
            }

            function test_thePreviewOfItsRejoinEndsItsDowntime() {
                const drawn = failOver()
                Bench.tell("instance-changed", { server: { instance: { Key: keyOf(master), ClusterName: master }, observation: { contact: "answered", answeredAgoMs: 0 },
                                                           marks: { downtime: { owner: "baton", reason: "lost-in-recovery" } } } })
                waitUntil(() => drawn.get(master)?.downtimed)
                drawn.planned = [{ server: replica, source: "", depth: 0, moved: false }, { server: master, source: replica, depth: 1, readOnly: true, moved: true }]
                waitUntil(() => drawn.get(master).move === "source")
                verify(!drawn.get(master).downtimed)
            }
            function test_aRebuildCannotBeUndone_data() { return [{ tag: "rejoin", asksForUndo: true }, { tag: "rebuild", asksForUndo: false }] }
            function test_aRebuildCannotBeUndone(row) {
                serve(replica)
                const server = { host: "db-07.shop.example", port: 3306 }
                Bench.answerTo("plan=1", answer("OK", "", { hash: "h", clusterName: master, danger: null, moves: [{ server: server }],
                                                            stages: [{ steps: [{ kind: "point-to", target: server }] }] }))
                const change = find("workbench").change
                change.previewOn(replica, row.tag)
                waitForValue(change, "state", ChangeState.Ready)
                change.confirm()
                waitForValue(change, "state", ChangeState.Done)
                later.previewOn(master, "set-read-only") // it is sent after any request for the undo
                waitForValue(later, "state", ChangeState.Ready)
                compare(Bench.asked().some(path => path.includes("/undo/")), row.asksForUndo)
            }
            function test_replicasThatAreOffDoNotMakeItAMaster() {
                const drawn = failOver()
                const off = "db-12.shop.example:3306"
                Bench.tell("instance-changed", { server: { instance: { Key: keyOf(off), MasterKey: keyOf(master), ClusterName: replica,
                                                                       ReadBinlogCoordinates: { LogFile: "bin.000001", LogPos: 4 } } } })
                waitUntil(() => drawn.get(master)?.replicaCount === 1)
                Bench.tell("assessment-changed", { assessment: { cluster: replica, problems: [], detached: [{ server: master, role: "old-master" }] } })
                waitUntil(() => !Words.isTopRole(drawn.get(master).role))
                compare(drawn.rootKey(), replica)
            }
        }
    }
}
