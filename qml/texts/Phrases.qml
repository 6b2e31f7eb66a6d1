// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// Translates the service's messages by their codes; api.md describes them. One with a code that is unknown here stays in English.
QtObject {
    /// `message` is a text, or has a `text` with a `textPhrase` or with a `code` and `args`. Empty for none.
    function said(message) {
        return typeof message === "string" ? of(null, message) : of(message?.textPhrase ?? (message?.code ? message : null), message?.text ?? "")
    }
    /// For a text and the member beside it whose name ends with `Phrase`.
    function of(phrase, english) { return brief(Languages.current === "en" ? english : translated(phrase ?? english) ?? english) }
    /// The same as a sentence.
    function sentence(phrase, english) {
        return of(phrase, english).replace(/^[a-z](?=[a-z]* )/, first => first.toUpperCase()).replace(/[^.。;]$/, last => last + (Languages.current === "en" ? "." : "。"))
    }
    /// With the 84 characters of a recovery's uid cut down to a few.
    function brief(words) { return words.replace(/\b\d{15,}:([0-9a-f]{6})[0-9a-f]{58}\b/g, "$1…") }

    /// Undefined if a code in it is unknown.
    function translated(phrase) {
        if (typeof phrase === "string")
            return Languages.said(phrase)
        const pattern = Languages.pattern(phrase.code)
        const args = Array.from(phrase.args ?? []).map(arg => translated(arg))
        // Not arg(): a server's own text may contain %1. An argument keeps its full stop only at the end.
        return pattern === "" || args.includes(undefined) ? undefined
            : pattern.replace(/%(\d)(?=(.?))/g, (place, number, next) => (args[number - 1] ?? "").replace(/。$/, stop => /^[ %]?$/.test(next) ? stop : ""))
    }
}
