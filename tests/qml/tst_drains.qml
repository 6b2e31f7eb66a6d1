// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// Draining a server, and what the inspector says about drains.
Item {
    width: 10
    height: 10

    Main {
        id: win

        ServedCase {
            name: "Drains"
            window: win

            function wording(text) { return { code: "any", args: [], text: text } }
            function partOf(more) { return Object.assign({ cluster: "shop-main", servers: [replica], why: null, changes: [], notes: [] }, more) }
            function report(state, why) {
                Bench.answerTo("v2/drains", JSON.stringify([{ kind: "server", name: replica, owner: "ann", reason: "kernel", state: state,
                                                              isInForce: true, why: null, clusters: [partOf({ why: why })] }]))
            }
            function hasAsked(pattern) { waitUntil(() => Bench.asked().some(one => pattern.test(one)), pattern + " is in: " + Bench.asked()) }

            function test_aDrainThatEndsTheProtectionIsConfirmedByName() {
                serve(replica)
                Bench.answerTo("drain", answer("OK", "", { hash: "h1", why: null, clusters: [partOf({ notes: [wording("It commits alone.")] })],
                                                           danger: Object.assign(wording("Not protected."), { name: replica }) }))
                Navigation.dialog = "drain"
                shows("drainPreview", "Nothing moves.\nIt commits alone.")
                find("drainReason").text = "kernel"
                verify(!find("drainBegin").enabled)
                find("drainName").text = replica
                click("drainBegin")
                hasAsked(/drain\?allow-unprotected=1&confirm=h1&.*reason=kernel&server=db-07/)
            }

            function test_onlyASafeDrainIsCalledSafeAndItCanBeEnded() {
                serve(replica)
                report("blocked", wording("A job is active."))
                shows("drains", "not safe to switch off\nann: kernel\nA job is active.")
                report("safe", null)
                shows("drains", "· safe to switch off")
                Navigation.dialog = "drain"
                click("drainEnd")
                hasAsked(/undrain\?.*server=db-07/)
            }
        }
    }
}
