// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// No text on the canvas overlaps another, is cut off, or wraps inside a word.
Item {
    width: 10
    height: 10
    FontMetrics { id: ruler }
    Album { id: album; window: win }
    Main {
        id: win
        ServedCase {
            name: "CanvasTexts"
            window: win

            function boxOf(item) { return item.mapToItem(null, 0, 0, item.width, item.height) }
            /// What the letters cover, without the space above and below them.
            function inkOf(text) {
                const room = (text.contentHeight / text.lineCount - text.font.pixelSize) / 2
                return text.mapToItem(null, text.leftPadding, (text.height - text.contentHeight) / 2 + room, text.contentWidth, text.contentHeight - 2 * room)
            }
            function overlap(a, b) { return Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1 }
            function holds(outer, inner) {
                return inner.left >= outer.left - 1 && inner.right <= outer.right + 1 && inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1
            }
            function frameOf(item) { return item === null || item instanceof ServerFrame ? item : frameOf(item.parent) }
            function breaksAWord(text) {
                ruler.font = text.font
                return text.lineCount > 1 && (text.text.match(/[!-~]+/g) ?? []).some(word => ruler.advanceWidth(word) > text.width + 1)
            }
            function faults() {
                const canvas = find("canvas")
                const texts = [], cards = []
                collect(canvas.parent, item => item instanceof Text && item.text !== "", texts)
                collect(canvas, item => item instanceof ServerCard, cards)
                verify(texts.length > 4, texts.length + " texts")
                // A drawing that does not fit goes on below the canvas's own texts, so only servers are compared then.
                const compared = texts.filter(text => canvas.fitted || frameOf(text) !== null).map(text => ({ text: text.text, ink: inkOf(text) }))
                const found = []
                for (const text of texts) {
                    if (text.truncated || text.contentWidth > text.width + 1)
                        found.push("cut: " + text.text)
                    if (!holds(boxOf(frameOf(text) ?? canvas), inkOf(text)) || canvas.fitted && !holds(boxOf(canvas), inkOf(text)))
                        found.push("outside: " + text.text)
                    if (breaksAWord(text))
                        found.push("wraps inside a word: " + text.text)
                }
                compared.forEach((one, index) => {
                    for (const other of compared.slice(index + 1).filter(other => overlap(one.ink, other.ink)))
                        found.push(one.text + " overlaps " + other.text)
                })
                for (const card of cards.filter(card => !find("cardState:" + card.node.key).text.startsWith(card.node.marks[0].text)))
                    found.push("only an icon for: " + card.node.marks[0].text)
                return found
            }
            /// Every label and role of the service, more than any real server has at once.
            function showEverything() {
                serve(replica)
                const labels = [["is-writable-old-master", "old master, writable"], ["is-lagging", "lags by 86400 s"], ["is-errant", "errant transactions"]]
                const roles = ["drained", "commits-alone", "errant", "needs-rebuild", "next-master", "acknowledges", "undraining"]
                const servers = Array.from(find("canvas").topology.keys()).map((key, index) => ({
                    server: key, state: "failed", roles: roles.slice(index % roles.length),
                    label: index < labels.length ? { code: labels[index][0], args: ["86400"], text: labels[index][1] } : null }))
                Bench.tell("assessment-changed", { assessment: { cluster: master, problems: [], servers: servers } })
            }
            function show(scene) {
                if (scene === "everything")
                    return showEverything()
                openDemo()
                album.stands = -1
                album.show(scene === "stale" ? "trouble" : scene)
                waitUntil(() => find("canvas").settled && (!["plan", "switch"].includes(scene) || find("planPreview") !== null))
                if (scene === "stale")
                    Bench.lose()
            }
            function test_textsFit_data() {
                return ["protected", "pair", "trouble", "topology", "takeover", "stale", "everything", "plan", "switch"].map(scene => ({ tag: scene }))
            }
            function test_textsFit(row) {
                win.width = 1366
                win.height = 768
                show(row.tag)
                const canvas = find("canvas")
                const found = []
                for (const language of ["en", "zh_CN", "zh_TW", "longer"]) {
                    Languages.current = language === "longer" ? "en" : language
                    Bench.speakPseudo(language === "longer")
                    for (const density of [null, TopologyCanvas.Cards, TopologyCanvas.Chips]) {
                        waitUntil(isLaidOut)
                        density === null ? canvas.fit() : canvas.showDensity(density)
                        waitUntil(() => !canvas.moving && isLaidOut())
                        found.push(...faults().map(fault => language + ": " + fault))
                    }
                }
                Bench.speakPseudo(false)
                compare(found, [], found.join("\n"))
            }
        }
    }
}
