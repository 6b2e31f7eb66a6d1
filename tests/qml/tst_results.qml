// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A plan shows only the results that the service has reported.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Results"
            window: win

            function planOf(kinds, more) {
                const old = { host: "db-03.shop.example", port: 3306 }
                return Object.assign({ hash: "h", kind: "change", command: "takeover", clusterName: master, outageMicroseconds: 1000,
                                       failed: old, successor: { host: "db-07.shop.example", port: 3306 },
                                       stages: [{ steps: kinds.map((kind, at) => ({ id: at + 1, kind: kind, target: old, budgetMicroseconds: 300000 })) }] }, more)
            }
            function stepOf(id, kind, state, outcome) {
                return { recoveryUid: "u", id: id, kind: kind, target: keyOf(master), state: state, outcome: outcome ?? "",
                         startedAt: "2026-01-01T00:00:00.100Z", endedAt: state === "started" ? "" : "2026-01-01T00:00:00.107Z" }
            }
            function preview(plan) {
                Bench.answerTo("plan=1", answer("OK", "", plan))
                const change = find("workbench").change
                change.previewOn(master, "force-master-failover")
                waitForValue(change, "state", ChangeState.Ready)
                return change
            }
            function carryOut(plan) {
                serve(replica)
                const change = preview(plan)
                change.confirm("shop-main")
                waitForValue(change, "state", ChangeState.Done)
                return change
            }

            function test_loss_data() {
                return [{ tag: "no statement", more: {}, text: "" },
                        { tag: "proven", more: { unknownLoss: "" }, text: "No acknowledged transaction is lost" },
                        { tag: "unknown", more: { unknownLoss: "no semi-sync" }, text: "Transactions lost: unknown\nno semi-sync" }]
            }
            function test_loss(row) {
                serve(replica)
                preview(planOf(["drain"], row.more))
                compare(textOf("loss"), row.text)
            }
            function test_aLossComesFirstAndAFutureProblemSaysThatItIsOne() {
                serve(replica)
                const problems = [problem("not-ready", replica, "It commits alone."), problem("warning", master, "Rows will be lost.", { code: "transactions-lost" })]
                preview(planOf(["drain"], { afterwards: { problems: problems }, danger: { code: "destroys", args: [], text: "It deletes data.", name: master } }))
                compare(Changes.ofPlan(find("workbench").change).map(row => row.severity), ["critical", "critical", "critical"])
                shows("worstConsequence", Phrases.said(problems[1]))
                shows("afterwards", "Afterwards: It commits alone.")
            }
            function test_theNoticeOfAFailoverNamesItsLoss() {
                serve(replica)
                Bench.playOn(20000)
                const loss = problem("warning", master, "It has lost at least 25 transactions.", { code: "lost-transactions" })
                assess(replica, [loss])
                shows("takeoverBanner", "It has lost at least 25 transactions.")
            }
            function test_stepsKeepTheirResultsWhenThePlanIsMadeAgain() {
                const plan = planOf(["fence", "set-writeable"])
                const change = carryOut(plan)
                Bench.tell("plan-begun", { uid: "u", plan: plan })
                Bench.tell("recovery-step", { step: stepOf(1, "fence", "failed", "Access denied") })
                Bench.tell("recovery-planned", { uid: "u", plan: planOf(["set-writeable", "attach"]) })
                Bench.tell("recovery-step", { step: stepOf(1, "set-writeable", "done") })
                Bench.tell("plan-ended", { uid: "u", plan: plan, successful: true, errors: ["a replica is lost"] })
                compare(change.steps.map(step => step.progress), [StepProgress.Failed, StepProgress.Done, StepProgress.Skipped])
                shows("planStep:1", "Access denied\nfailed · 7 ms")
                compare(find("planOutcome").text, "Partly done")
            }
            function test_notReachingADeadMasterIsNoError() {
                const plan = planOf(["fence", "drain"])
                carryOut(plan)
                Bench.tell("plan-begun", { uid: "u", plan: plan })
                Bench.tell("recovery-step", { step: Object.assign(stepOf(1, "fence", "failed", "Can't connect to server"), { unreachable: true }) })
                Bench.tell("recovery-step", { step: stepOf(2, "drain", "failed", "Can't connect to server") })
                shows("planStep:1", "Can't connect to server\nnot possible on the failed master")
                compare(find("planStep:1").ink, Theme.color.muted)
                compare(find("planStep:2").ink, Theme.color.critical)
            }
            function test_stepsThatAnotherNodeRanComeFromTheRecord() {
                const plan = planOf(["fence"])
                carryOut(plan)
                compare(find("stepTime:fence").text, "result unknown")
                const recovery = { UID: "u", IsSuccessful: true, AnalysisEntry: { AnalyzedInstanceKey: keyOf(master) } }
                Bench.answerTo("/v2/recovery/u", JSON.stringify({ recovery: recovery, plan: plan, steps: [stepOf(1, "fence", "failed")] }))
                Bench.tell("recovery-changed", { recovery: recovery })
                shows("planStep:1", "failed · 7 ms")
            }
            function test_aRunningSwitchoverIsNoReasonToMakeTheMasterWritable() {
                serve(master)
                Bench.tell("plan-begun", { uid: "u", plan: planOf(["set-read-only"]) })
                tellFinding("finding-opened", master, "NoProblem", "set-writeable ends that.", "NoWriteableMasterStructureWarning")
                shows("headline", "A switchover is running")
                verify(!textOf("workbench").includes("set-writeable"))
                Bench.tell("plan-ended", { uid: "u" })
                shows("headline", "db-03: set-writeable ends that.")
                verify(!textOf("workbench").includes("NoProblem"))
            }
            function test_theSwitchoverOfAnotherProcessIsShownAsRunning() {
                serve(master)
                const recovery = { UID: "u", AnalysisEntry: { Analysis: "DeadMaster", AnalyzedInstanceKey: keyOf(master),
                                                              ClusterDetails: { ClusterName: master } } }
                tellFinding("finding-opened", master, "NoProblem", "set-writeable ends that.", "NoWriteableMasterStructureWarning")
                Bench.tell("recovery-changed", { recovery: recovery })
                shows("headline", "A switchover is running")
                verify(!textOf("workbench").includes("set-writeable"))
                Bench.tell("recovery-changed", { recovery: Object.assign(recovery, { RecoveryEndTimestamp: "2026-01-01T00:00:00Z" }) })
                shows("headline", "db-03: set-writeable ends that.")
            }
            function test_aRunningChangeIsHiddenAndFoundAgain() {
                const plan = planOf(["drain"])
                serve(replica)
                const bench = find("workbench")
                const running = preview(plan)
                Bench.holdAnswers()
                running.confirm("shop-main")
                Bench.tell("plan-begun", { uid: "u", by: "ann", plan: plan })
                click("closePlan")
                verify(find("inspector") !== null && find("planSheet") === null)
                shows("hiddenChange", "Running: Force failover of db-03")
                compare(find("foreignBanner"), null)

                click("showChange")
                compare(bench.change, running)
                Navigation.act(replica, "stop-replica", "")
                shows("planSentence", "db-07 · Replication: Stop")
                click("showChange")
                bench.commands.drain("server", replica)
                shows("planSentence", "Drain db-07")
                click("showChange")
                shows("planSentence", "Force failover of db-03")
                keyClick(Qt.Key_Escape)
                compare(running.state, ChangeState.Running)
            }
            function test_aHiddenChangeKeepsItsResult() {
                openTopology(master)
                const change = find("workbench").change
                change.previewOn(replica, "stop-replica")
                waitForValue(change, "state", ChangeState.Ready)
                change.confirm(change.nameToType)
                find("planSheet").leave()
                Bench.playOn(14900)
                waitUntil(() => find("moreBanners") !== null)
                click("moreBanners")
                shows("hiddenChange", "Ended: db-07 · Replication: Stop")
                click("showChange")
                shows("planOutcome", "Done")
                click("closePlan")
                compare(find("hiddenChange"), null)
            }
            function test_theRunningStepIsInView() {
                const plan = planOf(Array(30).fill("drain"))
                serve(replica)
                const change = preview(plan)
                Bench.holdAnswers()
                change.confirm("shop-main")
                Bench.tell("plan-begun", { uid: "u", plan: plan })
                for (let id = 1; id < 25; ++id)
                    Bench.tell("recovery-step", { step: stepOf(id, "drain", "done") })
                shows("planStep:25", "running")
                const view = stable("planScroller")
                waitUntil(() => view.contains(find("planStep:25").mapToItem(view, 0, 0)))
            }
            function test_theNameCanBeTypedInAPlanThatReplacesAnother() {
                carryOut(planOf(["drain"]))
                find("canvas").forceActiveFocus()
                preview(planOf(["drain"]))
                keyClick(Qt.Key_M)
                compare(find("clusterName").text, "m")
                find("canvas").forceActiveFocus()
                keyClick(Qt.Key_M)
                verify(!find("canvas").moves.active)
            }
        }
    }
}
