// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A rolling restart in the inspector of its cluster.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Jobs"
            window: win

            function report(state, status) {
                Bench.answerTo("v2/jobs", JSON.stringify([{
                    id: 7, kind: "rolling-restart", state: state, stop: "", phase: "catching-up", status: status, at: "",
                    tasks: [{ server: replica, newMaster: "", ended: "2027-01-31T02:00:00.000Z" }, { server: master, newMaster: "", ended: "" },
                            { server: replica, newMaster: master, ended: "" }] }]))
            }
            function hasAsked(path) { waitUntil(() => Bench.asked().some(one => one.includes(path)), path + " is in: " + Bench.asked()) }

            function test_theProgressIsShownAndTheJobIsControlled() {
                serve(master)
                report("running", "")
                Navigation.select("")
                shows("job:7", "1. Restart db-07 · done\n2. Restart db-03 · catching up\n3. Switchover to db-03")
                click("pauseOrResume:7")
                hasAsked("pause-job/7")
                report("paused", "it <b>lags</b>")
                shows("job:7", "Rolling restart 7 · paused\nit <b>lags</b>")
                click("pauseOrResume:7")
                hasAsked("resume-job/7")
                Bench.answerTo("abort-job", answer("ERROR", "only the leader takes jobs", null))
                click("abort:7")
                shows("jobs", "only the leader takes jobs")
            }
        }
    }
}
