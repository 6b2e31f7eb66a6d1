// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// Measures as texts. Ages and lags are short and of steady width.
QtObject {
    /// A lag in seconds; a dash while it is unknown.
    function lag(seconds) {
        if (seconds === null || seconds === undefined)
            return "–"
        return seconds < 1 || seconds >= 60 || Number.isInteger(seconds) ? duration(seconds)
                                                                         : qsTr("%1 s").arg(seconds.toFixed(1))
    }
    /// Seconds as one or two units.
    function duration(seconds) {
        const whole = Math.max(0, Math.floor(seconds))
        if (seconds > 0 && seconds < 1)
            return qsTr("%1 s").arg(seconds.toFixed(1))
        if (whole < 60)
            return qsTr("%1 s").arg(whole)
        if (whole < 3600)
            return whole % 60 === 0 ? qsTr("%1 min").arg(whole / 60)
                                    : qsTr("%1 min %2 s").arg(Math.floor(whole / 60)).arg(whole % 60)
        if (whole < 86400)
            return whole % 3600 < 60 ? qsTr("%1 h").arg(Math.floor(whole / 3600))
                                     : qsTr("%1 h %2 min").arg(Math.floor(whole / 3600)).arg(Math.floor(whole % 3600 / 60))
        return qsTr("%n day(s)", "", Math.floor(whole / 86400))
    }
    /// How long ago `time` was; empty for no time.
    function ago(time) {
        if (time === null || time === undefined)
            return ""
        const seconds = (Session.nowMs - time) / 1000
        return seconds < 1 ? qsTr("just now") : qsTr("%1 ago").arg(duration(seconds))
    }
    /// The time left until `time`.
    function left(time) {
        return time === null || time === undefined ? "" : duration((time - Session.nowMs) / 1000)
    }
    function clock(time) {
        return time === null || time === undefined ? "" : Qt.formatTime(new Date(time), "HH:mm:ss")
    }
    /// A time by this machine's clock; with the day only if it is not today.
    function moment(time) {
        const then = new Date(time)
        const clock = Qt.formatTime(then, "HH:mm")
        if (then.toDateString() === new Date(Session.nowMs).toDateString())
            return clock
        return then.toLocaleDateString(Qt.locale(Languages.current), qsTr("ddd d MMM")) + " " + clock
    }
    function dateTime(time) {
        return time === null ? "" : Qt.formatDateTime(new Date(time), "yyyy-MM-dd HH:mm:ss")
    }
    /// For the names of files.
    function stamp(time) { return Qt.formatDateTime(new Date(time), "yyyyMMdd-HHmmss") }
    /// Keeps `host:port` and GTIDs on one line, by word joiners. A name or a setting that is too long for a panel may break
    /// between its parts. For display only.
    function unbroken(text) {
        return text.replace(/[\w.-]+(:[\d-]+)+|\b\d+-\d+-\d+\b/g, name => name.replace(/[-.:]/g, name.length > 30 ? "$&\u200b" : "$&\u2060"))
            .replace(/[A-Za-z]{30,}/g, setting => setting.replace(/([a-z])([A-Z])/g, "$1\u200b$2"))
    }

    /// Names the known servers as their cards do. Commands keep `host:port`.
    function titled(text) {
        return text.replace(/`[^`]*`|\s(-[id]|baton [a-z-]+) \S+|[\w.-]+:\d+/g, found => /^[`\s]/.test(found) ? found : Session.titleOf(found))
    }
    /// A GTID set with a line for each source. A UUID fills the inspector's width, so its intervals stand below it.
    function gtids(set) { return set.replace(/,\s*/g, ",\n").replace(/([0-9a-f]{12}):/gi, "$1:\n  ") }
    function bytes(count) {
        const power = Math.max(0, Math.min(4, Math.floor(Math.log2(count) / 10)))
        return (power === 0 ? count : (count / Math.pow(1024, power)).toFixed(1)) + " " + ["B", "KiB", "MiB", "GiB", "TiB"][power]
    }
    function milliseconds(value) {
        return value < 1000 ? qsTr("%1 ms").arg(Math.round(value)) : duration(Math.round(value / 100) / 10)
    }
}
