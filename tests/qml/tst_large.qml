// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// Two thousand servers in one cluster. How fast they are drawn is measured by `./dev bench console`; here is what makes it so.
Item {
    width: 10
    height: 10
    Main {
        id: win
        BatonCase {
            name: "Large"
            window: win

            readonly property int servers: 2000
            readonly property string big: "big-0001.big.example:3306"

            function openBig() {
                Theme.move = 0
                Bench.playLarge(servers)
                waitForValue(Session, "state", SessionState.Live)
                Bench.settle()
                Navigation.openCluster(big)
                waitUntil(() => find("canvas") !== null && find("canvas").topology.count === servers && find("canvas").settled)
                waitForRendering(find("canvas"), 20000)
            }
            function cleanup() { Session.disconnectNow() }

            function nodes() { return all(item => item.toString().startsWith("ServerNode")).length }

            function test_firstDrawingShowsAll() {
                openBig()
                const canvas = find("canvas")
                compare(canvas.density, TopologyCanvas.Dots)
                compare(nodes(), 0, "dots are painted, not made of items")
                const drawing = find("drawing")
                waitUntil(() => drawing.width * drawing.scale <= canvas.width)
                waitUntil(() => drawing.height * drawing.scale <= canvas.height)
            }
            function test_onlyWhatIsInViewIsMade_data() {
                return [{ tag: "cards", density: TopologyCanvas.Cards }, { tag: "chips", density: TopologyCanvas.Chips }]
            }
            function test_onlyWhatIsInViewIsMade(row) {
                openBig()
                const canvas = find("canvas")
                canvas.showDensity(row.density)
                canvas.select(big)
                waitUntil(() => find("server:" + big) !== null)
                waitUntil(() => nodes() > 0)
                verify(nodes() < 200, nodes() + " servers are items")
                for (let i = 0; i < 10; ++i) {
                    canvas.pan(i % 2 ? -90 : 110, 30)
                    waitForRendering(canvas, 2000)
                    verify(nodes() < 200, nodes() + " servers are items")
                }
            }
        }
    }
}
