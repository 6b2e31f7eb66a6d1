// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Jobs, pauses, the failover brake and the published readers.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Jobs"
            window: win

            function report(state, status, more) {
                Bench.answerTo("v2/jobs", JSON.stringify([Object.assign({
                    id: 7, cluster: "shop-main", kind: "rolling-restart", state: state, stop: "", phase: "catching-up", status: status, at: "",
                    tasks: [{ server: replica, newMaster: "", ended: "2027-01-31T02:00:00.000Z" }, { server: master, newMaster: "", ended: "" },
                            { server: replica, newMaster: master, ended: "" }] }, more)]))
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
                shows("dialogTitle", "Abort: shop-main")
                verify(!Bench.asked().some(one => one.includes("abort-job")))
                click("abortSure")
                shows("refusalError", "only the leader takes jobs")
            }
            function test_aPausedJobIsAProblemWithItsHooksOutput() {
                serve(master)
                report("paused", "the hook failed", { hookOutput: "ssh: no route" })
                shows("jobBanner", "shop-main · Rolling restart 7")
                verify(Words.doubt() !== "")
                click("showJobs")
                shows("jobsPage", "ssh: no route\n1. Restart db-07 · done\n2. Restart db-03 · paused")
                report("done", "db-03 does not replicate.", { leftUndone: ["db-03 does not replicate."] })
                shows("jobsPage", "partly done\n1 / 3\ndb-03 does not replicate.")
            }
            function test_aFinishedJobIsInTheTableAndLeavesTheInspector() {
                serve(master)
                report("running", "")
                Navigation.select("")
                shows("job:7", "running")
                report("done", "", { by: "ann", at: "2027-01-15T12:00:00.000Z", changed: "2027-02-15T12:00:00.000Z" })
                waitUntil(() => find("jobs") === null)
                Navigation.page = "jobs"
                waitUntil(() => /^shop-main\nRolling restart 7\nann\n2027-01-.*\n2027-02-.*\ndone\n1 \/ 3/.test(textOf("job:7")))
            }
            function run(words, name) {
                const box = find("search")
                box.text = words
                box.run(box.offered.find(command => command.name === name))
            }
            function test_aJobIsSubmittedWithTheHashOfItsPreview_data() {
                return [{ tag: "rolling-restart", words: "rolling", query: "" }, { tag: "schedule-switchover", words: "schedule", query: "at=%2B1h&" }]
            }
            function test_aJobIsSubmittedWithTheHashOfItsPreview(row) {
                serve(replica)
                Bench.answerTo(row.tag, answer("ERROR", "No hook restarts a server.", null))
                run(row.words, row.tag)
                shows("jobPreview", "No hook restarts a server.")
                verify(!find("submitJob").enabled)
                Bench.answerTo(row.tag, answer("OK", "", { hash: "abc", at: "", warnings: ["It lags."], tasks: [{ server: master, newMaster: replica, ended: "" }] }))
                shows("jobPreview", "1. Switchover to db-07\nIt lags.")
                click("submitJob")
                hasAsked("/db-07.shop.example/3306?" + row.query + "confirm=abc&id=")
            }
            function test_aClusterIsPausedAndResumed() {
                serve(master)
                Navigation.select("")
                run("pause", "pause")
                waitUntil(() => find("pauseReasonField") !== null)
                find("pauseOwner").text = "ann"
                find("pauseReason").text = "audit"
                click("span:open")
                click("pauseSure")
                hasAsked("&owner=ann&reason=audit")
                Bench.answerTo("v2/failover-pauses", JSON.stringify([{ cluster: master, owner: "ann", reason: "audit", end: null }]))
                Navigation.select("")
                shows("pauseFailover", "Resume failover…")
                click("pauseFailover")
                shows("dialogTitle", "Resume the failover of shop-main?")
                click("pauseSure")
                hasAsked("resume-failover/")
            }
            function test_theBrakeHasABannerAndIsReleasedByCluster() {
                serve(master)
                Bench.answerTo("v2/failover-brake", JSON.stringify({ engaged: true, waiting: ["billing", "crm"] }))
                shows("brakeBanner", "brake is engaged")
                Bench.answerTo("v2/failover-brake", "<html>Bad gateway</html>")
                waitUntil(() => ServiceState.brake.message !== "")
                verify(ServiceState.isBraked)
                run("brake", "brake")
                click("release:crm")
                hasAsked("release-failover-brake/crm")
            }
            function test_aReaderIsMarkedAndItsDowntimeSaysWhatItCosts() {
                serve(replica)
                Bench.answerTo("v2/masters", JSON.stringify({ masters: [{ readers: [{ host: "db-07.shop.example", port: 3306 }] }] }))
                find("canvas").showDensity(TopologyCanvas.Cards)
                shows("readerMark", "reader")
                Navigation.dialog = "downtime"
                shows("readersTakenOut", "no more reads: db-07")
            }
            function test_theOpenClusterSurvivesAVisitToTheList() {
                serve(master)
                Navigation.page = "clusters"
                find("clusterList").choose(0)
                verify(Navigation.cluster !== master)
                Navigation.openCluster(master)
                for (const page of ["clusters", "problems", "topology"])
                    Navigation.page = page
                compare(Navigation.cluster, master)
            }
        }
    }
}
