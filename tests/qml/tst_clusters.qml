// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

Item {
    width: 10
    height: 10
    Main {
        id: win
        BatonCase {
            id: test
            name: "Clusters"
            window: win

            function row(alias) { return search(find("clusterList").contentItem, item => item.alias === alias) }
            function rows() { return all(item => item.objectName.startsWith("cluster:")).sort((a, b) => a.y - b.y) }

            function test_worstFirst() {
                openDemo()
                waitUntil(() => rows().length === find("clusterList").count)
                const shown = rows().sort((a, b) => a.index - b.index)
                verify(shown.length >= 4)
                for (let i = 1; i < shown.length; ++i)
                    verify(shown[i - 1].severity >= shown[i].severity, shown[i - 1].alias + " before " + shown[i].alias)
                verify(shown[0].severity > shown[shown.length - 1].severity)
            }
            function test_filter() {
                openDemo()
                const whole = find("clusterList").count
                find("clusterFilter").text = "bill-04"
                waitUntil(() => find("clusterList").count === 1)
                waitUntil(() => rows().length === 1)
                compare(rows()[0].alias, "billing")
                find("clusterFilter").text = "there is none"
                waitUntil(() => find("nothingFiltered") !== null)
                find("clusterFilter").forceActiveFocus()
                keyClick(Qt.Key_Escape)
                compare(find("clusterFilter").text, "")
                waitUntil(() => find("clusterList").count === whole)
                verify(find("clusterList").activeFocus)
            }
            function test_arrowsChooseAndEnterOpens() {
                openDemo()
                find("clusterList").forceActiveFocus()
                find("clusterList").currentIndex = 0
                keyClick(Qt.Key_Down)
                const second = find("clusterList").currentItem
                compare(second.index, 1)
                compare(Navigation.cluster, second.name)
                verify(second.selected)
                compare(find("inspectorTitle").text, second.alias)
                keyClick(Qt.Key_Return)
                compare(Navigation.page, "topology")
                waitUntil(() => find("canvas") !== null)
                verify(find("canvas").activeFocus)
                keyClick(Qt.Key_Escape)
                waitUntil(() => find("clusterList") !== null && find("clusterList").activeFocus)
            }
            function test_clickSelectsAndDoubleClickOpens() {
                openDemo()
                waitUntil(() => row("crm") !== null)
                const crm = row("crm")
                click(crm, 40, 20)
                compare(Navigation.cluster, crm.name)
                compare(Navigation.page, "clusters")
                mouseDoubleClickSequence(stable(crm), 40, 20)
                compare(Navigation.page, "topology")
            }
            function test_emptyFleet() {
                openDemo()
                Bench.playNothing()
                waitForValue(Session, "state", SessionState.Live)
                waitUntil(() => find("noClusters") !== null)
                verify(find("clusterList") === null)
                Session.disconnectNow()
            }
            function test_oneServerIsToldInPlace() {
                openDemo()
                Bench.playNothing()
                waitUntil(() => find("noClusters") !== null)
                verify(find("discoverButton") !== null)
                verify(!find("discoverButton").enabled)
                find("discoverField").text = "not a server:x"
                find("discoverField").forceActiveFocus()
                keyClick(Qt.Key_Return)
                waitUntil(() => find("discoverError") !== null)
                compare(find("discoverError").code, "BadKey")
                verify(find("discoverError").text.includes("not a server:x"))
                Session.disconnectNow()
            }
            function test_anotherServerInTheDemoFleet() {
                openDemo()
                verify(find("discoverField") === null)
                click("addServer")
                waitUntil(() => find("discoverField") !== null && find("discoverField").activeFocus)
                for (const letter of "db9")
                    keyClick(letter)
                click("discoverButton")
                waitUntil(() => find("discoverError") !== null)
                compare(find("discoverError").code, "Demo")
                click("addServer")
                waitUntil(() => find("discoverField") === null)
            }
            function test_everyAnswerHasWords_data() {
                return ["Asking", "Found", "BadKey", "NotAllowed", "NotReached", "Failed", "Demo"].map(name => ({ tag: name }))
            }
            function test_everyAnswerHasWords(row) {
                verify(Words.discovery(DiscoveryState[row.tag], "db1:3306") !== "")
                compare(Words.discoveryCode(DiscoveryState[row.tag]) !== "", DiscoveryState[row.tag] > DiscoveryState.Found)
            }
            /// Forty clusters of forty-nine: those that are well are tiles beside each other.
            function test_fortyClusters() {
                Theme.move = 0
                Bench.playMany(40, 49)
                waitForValue(Session, "state", SessionState.Live)
                Bench.settle()
                const list = find("clusterList")
                waitUntil(() => list.count === 40)
                verify(list.columns >= 3, list.columns)
                verify(list.contentHeight < 1.5 * win.height, list.contentHeight)
                list.forceActiveFocus()
                list.currentIndex = 0
                keyClick(Qt.Key_Right)
                compare(list.currentIndex, 1)
                keyClick(Qt.Key_Down)
                compare(list.currentIndex, 1 + list.columns)
                keyClick(Qt.Key_Up)
                keyClick(Qt.Key_Left)
                compare(list.currentIndex, 0)
                for (let i = 0; i < 60; ++i)
                    keyClick(Qt.Key_Right)
                compare(list.currentIndex, 39)
                verify(list.currentItem.y + list.currentItem.height <= list.contentY + list.height)
                Session.disconnectNow()
            }
            /// No cluster has a readiness yet, so the overview lists them all.
            function test_manyClustersAreDrawnOnlyInView() {
                Theme.move = 0
                Bench.playMany(1, 1)
                waitUntil(() => rows().length === 1)
                const list = find("clusterList")
                let drawnAtFirst = 0
                const count = () => drawnAtFirst = rows().filter(item => item.inView).length
                list.countChanged.connect(count)
                Bench.playMany(400, 1)
                waitUntil(() => list.count === 400)
                list.countChanged.disconnect(count)
                verify(drawnAtFirst > 0 && drawnAtFirst < 200, drawnAtFirst)
                waitUntil(() => row("c020").inView)
                list.choose(399)
                waitUntil(() => row("c400").inView && !row("c020").inView)

                Session.disconnectNow()
            }
            function test_searchJumps() {
                openDemo()
                keyClick(Qt.Key_K, Qt.ControlModifier)
                verify(find("search").activeFocus)
                for (const letter of "bill-04")
                    keyClick(letter)
                waitUntil(() => find("searchHits") !== null && find("searchHits").count === 1)
                keyClick(Qt.Key_Return)
                compare(Navigation.page, "topology")
                compare(Navigation.selectedKey, "bill-04.billing.example:3306")
                waitUntil(() => find("serverInspector") !== null)
                compare(find("search").text, "")
            }
            function test_searchFindsClustersAndSaysWhenNothing() {
                openDemo()
                find("search").begin()
                find("search").text = "crm"
                waitUntil(() => find("searchHits").count > 1 && find("searchHits").itemAtIndex(0) !== null)
                compare(find("searchHits").itemAtIndex(0).title, "crm")
                compare(find("searchHits").itemAtIndex(0).key, "")
                find("search").text = "zzz"
                waitUntil(() => find("searchHits").count === 0)
                keyClick(Qt.Key_Escape)
                waitUntil(() => find("searchPanel") === null)
                compare(find("search").text, "")
            }
            function test_problemsLeadToTheServer() {
                openDemo()
                verify(Session.problemCount > 0)
                click("problemsButton")
                waitUntil(() => find("problemsList") !== null && find("problemsList").itemAtIndex(0) !== null)
                const first = find("problemsList").itemAtIndex(0)
                click(first)
                compare(Navigation.selectedKey, first.key)
                compare(Navigation.page, "topology")
            }
        }
    }
}
