// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick

/// Finds text that overlaps other text, is cut off, or wraps inside a word. The QML tests and console-driver use it.
QtObject {
    required property Window window
    readonly property TextMetrics ruler: TextMetrics {}

    /// The faults of the headline, the figures, the cards and the panel on the right, each after the name of its area.
    function faults(): var {
        const areas = shownIn(window.contentItem).filter(item => /^(headline$|figures$|planSheet$|inspector$|server:)/.test(item.objectName))
        return [].concat(...areas.map(area => faultsIn(area).map(fault => area.objectName + ", " + fault)))
    }

    function shownIn(item) { return item.visible && item.opacity > 0 ? [item].concat(...Array.from(item.children).map(shownIn)) : [] }
    /// Where the letters are, in the window.
    function inkOf(text) {
        const top = text.verticalAlignment === Text.AlignVCenter ? (text.height - text.contentHeight) / 2 : 0
        return text.mapToItem(null, text.leftPadding, top, Math.min(text.contentWidth, text.width), text.contentHeight)
    }
    function overlap(a, b) { return Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2 }
    function scrollerOf(item) { return !item || item instanceof Flickable ? item : scrollerOf(item.parent) }
    /// A line may end at a space, after a hyphen or a slash, and between Chinese characters. The longer texts end in a run of `~`.
    function brokenWord(text) {
        ruler.font = text.font
        return text.text.replace(/[-\/](?!\u2060)/g, "$& ").split(/[\s~\u200b\u3000-\u9fff\uff00-\uffef]+/).find(word => {
            ruler.text = word
            return text.lineCount > 1 && (text.wrapMode === Text.WrapAnywhere || ruler.advanceWidth > text.width - text.leftPadding + 1)
        })
    }
    function faultsIn(area) {
        const texts = shownIn(area).filter(item => item instanceof Text && item.text !== ""), faults = []
        const bounds = area.mapToItem(null, 0, 0, area.width, area.height)
        const inks = texts.map(inkOf)
        texts.forEach((text, at) => {
            const ink = inks[at]
            if (text.truncated || text.contentWidth > text.width + 1 || ink.left < bounds.left - 1 || ink.right > bounds.right + 1
                    || (!scrollerOf(text) && (ink.top < bounds.top - 1 || ink.bottom > bounds.bottom + 1)))
                faults.push("cut off: " + text.text)
            if (brokenWord(text) !== undefined)
                faults.push("wraps inside a word: " + text.text)
            if (texts.slice(0, at).some((other, index) => overlap(ink, inks[index]) && scrollerOf(other) === scrollerOf(text)))
                faults.push("overlaps: " + text.text)
        })
        return faults
    }
}
