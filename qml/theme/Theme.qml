// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQuick
import Baton

/// The tokens of the look: one type scale, one spacing unit, colours by meaning, motion. Everything drawn takes its
/// measures from here.
QtObject {
    id: theme

    property bool dark: false
    /// The language's code (`en`, `zh_CN`, `zh_TW`): Chinese characters have other shapes in Taiwan than on the mainland.
    property string language: "en"
    readonly property Tokens color: dark ? night : day

    // Type, in pixels.
    readonly property int small: 11
    readonly property int body: 13
    readonly property int title: 16
    readonly property int head: 22
    readonly property string sans: firstOf(sansFamilies(language))
    readonly property string mono: firstOf(monoFamilies(language))
    /// For numbers that change in place: the text's own font family if its digits have equal widths.
    readonly property string tabular: ruler.advanceWidth("1111") === ruler.advanceWidth("0000") ? sans : mono
    readonly property FontMetrics ruler: FontMetrics {
        font.family: theme.sans
        font.pixelSize: theme.body
    }

    // Space: multiples of one unit.
    readonly property int unit: 4
    readonly property int gap: 2 * unit
    readonly property int pad: 3 * unit
    readonly property int wide: 4 * unit
    readonly property int row: 8 * unit
    readonly property int strip: 12 * unit
    readonly property int radius: 6
    readonly property int focusWidth: 2

    // Motion, in milliseconds.
    property int quick: 120
    property int move: 250

    readonly property Tokens day: Tokens {
        window: "#f4f5f7"
        sunken: "#eaecf0"
        surface: "#ffffff"
        raised: "#ffffff"
        hover: "#eef2f8"
        selected: "#e1ebfa"
        line: "#dcdfe5"
        outline: "#b3bac5"
        text: "#1a1f27"
        muted: "#566070"
        accent: "#0a58be"
        onAccent: "#ffffff"
        crown: "#6a35b8"
        critical: "#b0201a"
        criticalGround: "#fdeceb"
        onCritical: "#ffffff"
        warning: "#7d5000"
        warningGround: "#fff4dc"
        good: "#196b3c"
        edge: "#7f8998"
        shadow: "#14000000"
    }
    readonly property Tokens night: Tokens {
        window: "#14171c"
        sunken: "#0f1216"
        surface: "#1c2027"
        raised: "#242932"
        hover: "#272d37"
        selected: "#21344f"
        line: "#2c323c"
        outline: "#4e5868"
        text: "#e7eaef"
        muted: "#a3adbb"
        accent: "#7bb5ff"
        onAccent: "#0b1524"
        crown: "#c3a6ff"
        critical: "#ff9288"
        criticalGround: "#3b1d1d"
        onCritical: "#2a0a08"
        warning: "#f3bd55"
        warningGround: "#352a12"
        good: "#74d09b"
        edge: "#6c7788"
        shadow: "#50000000"
    }

    /// The colours of a picture that is out of date: the same lightness, hardly any colour.
    readonly property Tokens faded: Tokens {
        window: theme.grey(theme.color.window)
        sunken: theme.grey(theme.color.sunken)
        surface: theme.grey(theme.color.surface)
        raised: theme.grey(theme.color.raised)
        hover: theme.grey(theme.color.hover)
        selected: theme.grey(theme.color.selected)
        line: theme.grey(theme.color.line)
        outline: theme.grey(theme.color.outline)
        text: theme.grey(theme.color.text)
        muted: theme.grey(theme.color.muted)
        accent: theme.grey(theme.color.accent)
        onAccent: theme.grey(theme.color.onAccent)
        crown: theme.grey(theme.color.crown)
        critical: theme.grey(theme.color.critical)
        criticalGround: theme.grey(theme.color.criticalGround)
        onCritical: theme.grey(theme.color.onCritical)
        warning: theme.grey(theme.color.warning)
        warningGround: theme.grey(theme.color.warningGround)
        good: theme.grey(theme.color.good)
        edge: theme.grey(theme.color.edge)
        shadow: theme.color.shadow
    }

    /// Chooses dark or light for the user, and remembers it.
    function choose(wanted) {
        dark = wanted
        Preferences.theme = wanted ? "dark" : "light"
    }
    /// Colours that only tell things apart. None is red or amber: those mean severity.
    function series(number) {
        const hues = [0.6, 0.82, 0.5, 0.33]
        return Qt.hsla(hues[number % 4], 0.65, (number % 8 < 4) === dark ? 0.7 : 0.38, 1)
    }
    /// The grey of the same perceived lightness as `colour`.
    function grey(colour) {
        const light = 0.299 * colour.r + 0.587 * colour.g + 0.114 * colour.b
        return Qt.rgba(light, light, light, colour.a)
    }
    function sansFamilies(code) {
        const chinese = code === "zh_TW" ? ["Noto Sans CJK TC", "Noto Sans TC", "PingFang TC", "Microsoft JhengHei"]
                                         : ["Noto Sans CJK SC", "Noto Sans SC", "PingFang SC", "Microsoft YaHei"]
        return code.startsWith("zh") ? chinese : ["Inter", "Noto Sans", "Segoe UI", "SF Pro Text"].concat(chinese)
    }
    function monoFamilies(code) {
        return ["JetBrains Mono", "Noto Sans Mono", "DejaVu Sans Mono", "Consolas", "Menlo"]
    }
    function firstOf(wanted) {
        const there = Qt.fontFamilies()
        for (const family of wanted) {
            if (there.includes(family))
                return family
        }
        return Qt.application.font.family
    }
}
