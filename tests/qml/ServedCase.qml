// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A test case on the demo fleet, with a service whose responses and feed the test writes.
BatonCase {
    readonly property string master: "db-03.shop.example:3306"
    readonly property string replica: "db-07.shop.example:3306"

    function cleanup() {
        Navigation.dialog = ""
        Languages.current = "en"
        find("workbench")?.change.close()
        find("workbench")?.drain.close()
        Session.disconnectNow()
    }
    function serve(key) {
        Theme.move = Theme.quick = 0
        Bench.playServed()
        waitForValue(Session, "state", SessionState.Live)
        Navigation.openServer(key)
        waitUntil(() => find("canvas").topology.count > 0 && find("canvas").settled)
    }
    function answer(code, message, details) { return JSON.stringify({ Code: code, Message: message, Details: details }) }
    function keyOf(name) { return { Hostname: name.split(":")[0], Port: 3306 } }
    /// All text in the item of this name, without word joiners.
    function textOf(name) {
        const texts = []
        if (find(name) !== null)
            collect(find(name), item => item instanceof Text, texts)
        return texts.map(item => item.text).join("\n").replace(/[\u2060\u200b]/g, "")
    }
    function shows(name, text) { waitUntil(() => textOf(name).includes(text), text + " is in: " + textOf(name)) }
    function problem(severity, server, text, more) {
        return Object.assign({ code: "any", args: [], severity: severity, servers: [server], text: text, consequences: [], commands: [] }, more)
    }
    function assess(server, problems, figures, advice) {
        Bench.tell("assessment-changed", { assessment: { cluster: Session.clusterOf(server), problems: problems, figures: figures ?? {}, advice: advice ?? 0 } })
    }
    function findingOf(name, code, sentence, codes) {
        return { analysis: { AnalyzedInstanceKey: keyOf(name), Analysis: code, Description: sentence }, codes: codes ?? code,
                 evidence: { gate: { gate: "not-actionable", why: "There is no recovery for " + code } } }
    }
    function tellFinding(kind, name, code, sentence, codes, also) {
        Bench.tell(kind, { finding: Object.assign(findingOf(name, code, sentence, codes), { also: also ?? [] }) })
    }
}
