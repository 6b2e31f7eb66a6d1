// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

/// A test case in the console's own window. Any warning of the QML engine fails the test that caused it.
TestCase {
    id: test

    required property Window window
    readonly property int patience: 30000 ///< milliseconds for what takes a few on an idle machine
    /// All but one, which Qt 6.4 gives without harm when a list is emptied while it prepares a row out of view.
    readonly property var warnings: /^(?!DelegateModel::cancel: index out range)./

    width: 1
    height: 1
    when: windowShown

    function init() {
        failOnWarning(warnings)
        window.requestActivate()
        tryCompare(window, "active", true)
    }
    /// The demo fleet, with nothing moving on its own.
    function openDemo() {
        Theme.move = 0
        Theme.quick = 0
        Languages.current = "en"
        if (Session.state === SessionState.Live && Session.isDemo)
            Navigation.reset()
        else
            Bench.playDemo()
        tryCompare(Session, "state", SessionState.Live)
        Bench.settle()
        tryVerify(() => find("clusterList") !== null && find("clusterList").count > 0)
    }
    function openTopology(cluster) {
        openDemo()
        Navigation.openCluster(cluster)
        tryVerify(() => find("canvas").topology.count > 0 && find("canvas").settled)
        return find("canvas")
    }
    /// The first item with this name that is on the screen, popups included; null when there is none.
    function find(name) { return search(window.contentItem.parent, item => item.objectName === name) }
    function search(item, fits) {
        if (!item.visible)
            return null
        if (fits(item))
            return item
        for (let i = 0; i < item.children.length; ++i) {
            const found = search(item.children[i], fits)
            if (found !== null)
                return found
        }
        return null
    }
    /// Everything on the screen for which `fits` is true.
    function all(fits) {
        const found = []
        collect(window.contentItem.parent, fits, found)
        return found
    }
    function collect(item, fits, found) {
        if (!item.visible || item.opacity === 0)
            return
        if (fits(item))
            found.push(item)
        for (let i = 0; i < item.children.length; ++i)
            collect(item.children[i], fits, found)
    }
    /// Waits until the item is there and nothing is left to be laid out, scrolls to it, and clicks it.
    function click(name) {
        tryVerify(() => find(name) !== null, patience, name + " is on the screen")
        // No event may come between the last look and the click: a banner that appears would move the item.
        do
            tryVerify(() => find(name) !== null && isLaidOut(), patience, name + " stands still")
        while (find(name) === null || !isLaidOut())
        const item = find(name)
        for (let above = item.parent; above; above = above.parent) {
            if (above instanceof Flickable)
                above.contentY += Math.max(0, item.mapToItem(above, 0, item.height / 2 + 1).y - above.height)
        }
        mouseClick(item)
    }
    function isLaidOut() { return search(window.contentItem.parent, item => isPolishScheduled(item)) === null }
}
