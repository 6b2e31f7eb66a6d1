// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

Item {
    width: 10
    height: 10
    Album { id: album; window: win }
    Main {
        id: win
        BatonCase {
            id: test
            name: "Languages"
            window: win

            function cleanup() {
                Navigation.dialog = ""
                if (find("serverMenuTitle") !== null)
                    keyClick(Qt.Key_Escape)
                Bench.speakPseudo(false)
                Languages.current = "en"
                win.width = 1280
                win.height = 800
            }
            function speak(language) {
                if (language === "pseudo")
                    Bench.speakPseudo(true)
                else
                    Languages.current = language
            }
            function show(page) {
                if (page === "connect") {
                    Session.disconnectNow()
                    waitUntil(() => find("connectPage") !== null)
                    return
                }
                if (page === "takeover")
                    return die()
                openDemo()
                if (page === "clusters")
                    return
                if (["problemsPage", "audit", "jobs", "nodes", "sessions", "purge", "travel"].includes(page)) {
                    album.show(page.replace("Page", ""))
                    return waitUntil(() => find("readingNote") === null && (page !== "travel" || find("travelTitle") !== null))
                }
                if (page === "move" || page === "plan" || page === "ring") {
                    album.show(page)
                    return waitUntil(() => find(page === "move" ? "moveWords" : "confirmPlan") !== null)
                }
                Navigation.openCluster("bill-01.billing.example:3306")
                Navigation.selectedKey = page === "server" ? "bill-07.billing.example:3306" : ""
                if (page === "problems")
                    click("problemsButton")
                else if (page === "legend")
                    click("legendButton")
                else if (page === "stale")
                    Bench.lose()
                else if (page !== "topology" && page !== "server")
                    ask(page)
            }
            /// A failover has just ended.
            function die() {
                Bench.playServed()
                Bench.playOn(20000)
                Navigation.openCluster("db-07.shop.example:3306")
                waitUntil(() => find("takeoverBanner") !== null)
            }
            /// The menu or the dialog for several servers, one of them in downtime.
            function ask(page) {
                Navigation.selectAll([7, 4, 1].map(number => "bill-0" + number + ".billing.example:3306"))
                if (page === "menu") {
                    find("canvas").forceActiveFocus()
                    keyClick(Qt.Key_Menu)
                    waitUntil(() => find("serverMenuTitle") !== null)
                    return
                }
                Preferences.owner = "ann"
                Navigation.dialog = page === "refused" ? "forget" : page
                waitUntil(() => find("dialogTitle") !== null)
                if (page === "refused") {
                    click("forgetSure")
                    waitUntil(() => find("refusalError") !== null)
                }
            }
            /// Texts that do not stand in full where they are.
            function misfits() {
                const texts = all(item => item.textFormat !== undefined && item.cuts === false && item.text !== "")
                verify(texts.length >= 4, texts.length + " texts")
                const found = []
                for (const text of texts) {
                    const left = text.mapToItem(null, 0, 0).x
                    const shown = Math.min(text.width, text.paintedWidth)
                    if (text.truncated || text.paintedWidth > text.width + 1)
                        found.push("cut: " + text.text)
                    else if (left < -1 || left + shown > win.width + 1)
                        found.push("outside: " + text.text)
                    else if (text.parent.width > 0 && text.x + shown > text.parent.width + 1)
                        found.push("over its place: " + text.text)
                }
                return found
            }
            function test_textsFit_data() {
                const found = []
                for (const language of ["en", "zh_CN", "zh_TW", "pseudo"])
                    for (const page of ["connect", "clusters", "topology", "server", "problems", "legend", "stale", "menu", "downtime", "refused", "move", "plan", "ring",
                                        "promotion", "tags", "maintenance", "forget", "tending",
                                        "acknowledge", "recoverySwitch", "takeover", "problemsPage", "audit", "jobs", "nodes", "sessions", "purge", "travel",
                                        "rolling-restart", "schedule-switchover", "pause", "brake"])
                        for (const size of language === "pseudo" ? [[1024, 640], [2560, 1440]] : [[1024, 640]])
                            found.push({ tag: [language, page, size.join("x")].join(" "), language: language, page: page, size: size })
                return found
            }
            function test_textsFit(row) {
                win.width = row.size[0]
                win.height = row.size[1]
                show(row.page)
                speak(row.language)
                waitForRendering(win.contentItem, 100)
                const found = misfits()
                compare(found.length, 0, found.join("; "))
                if (row.page === "legend" || row.page === "problems")
                    click(row.page + "Button")
                if (row.page === "stale")
                    Session.disconnectNow()
            }
            function test_switchesLive_data() {
                return [{ tag: "zh_CN", clusters: "集群", replica: "从库", size: "8 台服务器" },
                        { tag: "zh_TW", clusters: "叢集", replica: "副本", size: "8 部伺服器" }]
            }
            function test_switchesLive(row) {
                openTopology("bill-01.billing.example:3306")
                Navigation.selectedKey = "bill-08.billing.example:3306"
                compare(find("rail:clusters").text, "Clusters")
                Languages.current = row.tag
                compare(find("rail:clusters").text, row.clusters)
                compare(Theme.language, row.tag)
                verify(search(find("serverInspector"), item => item.text === row.replica) !== null)
                verify(find("topologyPage").summary().startsWith(row.size), find("topologyPage").summary())
                verify(/[\u4e00-\u9fff]/.test(find("headline").text), find("headline").text)
                Languages.current = "en"
                compare(find("rail:clusters").text, "Clusters")
                verify(find("topologyPage").summary().startsWith("8 servers"), find("topologyPage").summary())
            }
            function test_messagesAreTranslatedByTheirCodes() {
                const lagging = { code: "%1; %2", args: [{ code: "not-asked", args: ["db1 %2"] }, "it is delayed"] }
                const blocked = { code: "failover-blocked", args: ["English"], text: "English.", textPhrase: { code: "failover-blocked", args: [lagging] } }
                compare(Phrases.said(blocked), "English.")
                compare(Phrases.sentence(lagging, "it is delayed"), "It is delayed.")
                for (const language of ["zh_CN", "zh_TW"]) {
                    Languages.current = language
                    verify(/^Baton [^a-z]*db1 %2[^a-z。]*；[^a-z]+$/.test(Phrases.said(blocked)), Phrases.said(blocked))
                    verify(/^wait [^a-z]+$/.test(Phrases.said({ code: "server-down", args: ["wait"], text: "wait does not respond." })))
                    compare(Phrases.of({ code: "%1; %2", args: [lagging, { code: "of-next-year", args: [] }] }, "as it was"), "as it was")
                    compare(Phrases.said("db1:3306 has no master"), "db1:3306 has no master") // an older service sends no code
                }
            }
            function test_menu() {
                openDemo()
                click("languageButton")
                waitUntil(() => find("language:zh_TW") !== null)
                compare(find("language:zh_TW").text, "繁體中文")
                verify(find("language:en").chosen)
                click("language:zh_TW")
                waitForValue(Languages, "current", "zh_TW")
            }
            function test_plurals() {
                Languages.current = "en"
                compare(Format.duration(86400), "1 day")
                compare(Format.duration(2 * 86400), "2 days")
                Languages.current = "zh_CN"
                compare(Format.duration(86400), "1 天")
            }
        }
    }
}
