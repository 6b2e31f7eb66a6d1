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
    readonly property int patience: 60000 ///< milliseconds for what takes a few on an idle machine
    /// All but one, which Qt 6.4 gives without harm when a list is emptied while it prepares a row out of view.
    readonly property var warnings: /^(?!DelegateModel::cancel: index out range)./

    width: 1
    height: 1
    when: windowShown

    function init() {
        failOnWarning(warnings)
        window.requestActivate()
        waitForValue(window, "active", true)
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
        waitForValue(Session, "state", SessionState.Live)
        Bench.settle()
        waitUntil(() => find("clusterList") !== null && find("clusterList").count > 0)
    }
    function openTopology(cluster) {
        openDemo()
        Navigation.openCluster(cluster)
        waitUntil(() => find("canvas").topology.count > 0 && find("canvas").settled)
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
    function waitUntil(condition, what) { tryVerify(condition, patience, (what ?? "") + "\n" + new Error().stack) }
    function waitForValue(object, name, value) { tryCompare(object, name, value, patience, name + "\n" + new Error().stack) }
    /// Waits until the item, or the item of that name, is on the screen and has stopped moving; returns it. No event is processed
    /// between the last check and the return, so the geometry is valid for the caller's next mouse event.
    function stable(target) {
        const deadline = Date.now() + patience
        for (let before = null; Date.now() < deadline; wait(20)) {
            const item = typeof target === "string" ? find(target) : target
            const geometry = item ? String(item.mapToItem(null, 0, 0, item.width, item.height)) : null
            if (item && geometry === before && isLaidOut())
                return item
            before = geometry
        }
        fail(target + " is not on the screen, or keeps moving\n" + new Error().stack)
    }
    /// Every click of the tests: waits for stable geometry, scrolls to the point and clicks it. Only `target` is required.
    function click(target, x, y, button, modifiers) {
        const item = stable(target)
        for (let above = item.parent; above; above = above.parent) {
            if (above instanceof Flickable)
                above.contentY += Math.max(0, item.mapToItem(above, 0, (y ?? item.height / 2) + 1).y - above.height)
        }
        mouseClick(item, x, y, button, modifiers)
    }
    function isLaidOut() { return search(window.contentItem.parent, item => isPolishScheduled(item)) === null }
}
