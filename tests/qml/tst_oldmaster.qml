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

            function failOver() {
                serve(replica)
                Bench.playOn(20000)
                Navigation.openServer(replica)
                return find("canvas").topology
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
