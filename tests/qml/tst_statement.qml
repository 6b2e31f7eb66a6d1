// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The service's statement in every view, the marks in the tree, and the row of banners.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Statement"
            window: win

            function tellReplica(instance: var, marks: var): void {
                Bench.tell("instance-changed", { server: { observation: { contact: "answered" }, marks: marks, instance: Object.assign({
                    Key: keyOf(replica), ClusterName: master, MasterKey: keyOf(master), UsingOracleGTID: true,
                    ReplicationSQLThreadState: 1, ReplicationIOThreadState: 1 }, instance) } })
            }

            function test_everyViewHasTheSameStatement(): void {
                serve(master)
                shows("headline", "takes over, and no acknowledged write is lost.")
                for (const dialog of ["pause", "rolling-restart", "schedule-switchover"]) {
                    Navigation.dialog = dialog
                    shows("statement", "takes over, and no acknowledged write is lost.")
                    Navigation.dialog = ""
                    waitUntil(() => find("dialogTitle") === null)
                }
                Navigation.page = "clusters"
                shows("cluster:" + master, "Protected (lossless). db-07 would take over.")
                shows("cluster:crm-a.crm.example:3306", "writes may be lost. Warning: semi-sync is off.")
                Languages.current = "zh_TW"
                shows("cluster:" + master, "受保護（lossless）。db-07 將接手。")
            }
            function test_theBrakePromisesNoFailoverThatIsBlocked(): void {
                serve(master)
                Bench.tell("readiness-changed", { readiness: { cluster: master, blockers: [{ gate: "paused", why: "it is paused" }] } })
                Bench.answerTo("v2/failover-brake", JSON.stringify({ engaged: true, waiting: ["shop-main"] }))
                click("releaseBrake")
                shows("braked:shop-main", "Blocker: it is paused.")
            }
            function test_anOlderServiceIsOnlyQuoted(): void {
                serve(master)
                Navigation.select("")
                Bench.tell("readiness-changed", { readiness: { cluster: master, ready: true, text: "db-07 would take over; no semi-sync." } })
                shows("headline", "The service has not assessed this cluster.\ndb-07 would take over; no semi-sync.")
                Bench.tell("readiness-changed", { readiness: { cluster: master, blockers: [{ gate: "paused", why: "it is <b>paused", remedy: "Resume." }] } })
                shows("headline", "Blocker: it is <b>paused.")
                tellFinding("finding-opened", master, "DeadMaster", "It is dead.")
                shows("headline", "db-03: It is dead.")
                compare([find("headline").severity, find("figures")], [Severity.Ok, null])
                shows("olderServiceBanner", "Upgrade the service.")
            }
            function test_aPassingAnalysisResultDeniesNoFailover(): void {
                serve(master)
                const finding = findingOf(master, "DeadMasterWithoutReplicas", "It is gone.")
                finding.evidence.gate.whySaid = [{ code: "no-recovery", args: ["DeadMasterWithoutReplicas", master] }]
                Bench.tell("finding-opened", { finding: finding })
                for (const page of ["topology", "clusters", "problems"]) {
                    Navigation.page = page
                    shows("workbench", "It is gone.")
                    verify(!/no (automatic )?recovery|Why no failover/i.test(textOf("workbench")), page)
                }
            }
            function test_aCardShowsWritesAndKeepsItsName(): void {
                serve(replica)
                find("canvas").showDensity(TopologyCanvas.Cards)
                tellReplica({ ReadOnly: false }, {})
                shows("server:" + replica, "writable")
                tellReplica({ ReadOnly: true, InstanceAlias: "127.0.0.1:33061" }, { downtime: { end: new Date(Session.nowMs + 364.5 * 86400000).toISOString() } })
                shows("cardState:" + replica, "364 days")
                verify(!stable(search(find("server:" + replica), item => item.text === "127.0.0.1:33061")).truncated)
            }
            function test_bannersShareOneRowAndMoveNothing(): void {
                serve(master)
                const top = () => stable("canvas").mapToItem(null, 0, 0).y
                const shown = () => all(item => item instanceof BBanner).sort((a, b) => a.y - b.y).map(item => item.objectName).join()
                assess(master, [])
                waitUntil(() => shown() === "")
                const before = top()
                Bench.playOn(20000)
                shows("takeoverBanner", "shop-main\ndb-07 took over")
                Bench.tell("audit", { audit: { type: "disable-global-recoveries" } })
                Bench.answerTo("v2/failover-brake", JSON.stringify({ engaged: true }))
                waitUntil(() => shown() === "brakeBanner" && textOf("moreBanners") === "2 more")
                click("moreBanners")
                compare(shown(), "brakeBanner,takeoverBanner,disabledBanner")
                compare(top(), before)
                click("switchOn")
                shows("dialogTitle", "Enable automatic failover?")
                compare(shown(), "brakeBanner")
            }
        }
    }
}
