// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// The position in the window: the page, the open cluster, the selected servers.
QtObject {
    readonly property var pages: [{ name: "clusters", iconName: "clusters" }, { name: "topology", iconName: "topology" },
                                  { name: "problems", iconName: "problem" }, { name: "recoveries", iconName: "recovery" },
                                  { name: "audit", iconName: "audit" }, { name: "nodes", iconName: "server" },
                                  { name: "jobs", iconName: "maintenance" }]
    property string page: "clusters"
    property bool travels: false ///< the topology page shows the past
    property bool showsCenters: true ///< the drawing has a band for each data centre
    property bool hidesNames: false   ///< the drawing has numbers instead
    property string auditWords ///< what the audit is searched for
    property string cluster ///< its name; the one that the topology page draws and the clusters page has selected
    property string selectedKey ///< the server that the inspector shows; changing it clears `otherKeys`
    property var otherKeys: []  ///< the other selected servers
    property var recovery: ({ uid: "", failedKey: "" }) ///< the recovery that a dialog is about
    property var job: null      ///< the job that a dialog is about
    property string dialog      ///< the name of the open dialog; empty for none
    property bool untilTomorrow: false ///< the downtime dialog opens filled in
    property bool ends: false ///< the dialog only ends a pause, a downtime or a maintenance
    readonly property var selection: selectedKey === "" ? [] : [selectedKey].concat(otherKeys)

    /// Asks for the menu of the selected servers.
    signal menuAsked
    /// Asks for a console beside this one, for another service.
    signal anotherWindowAsked
    /// Asks for the plan of a change of one server.
    signal planAsked(string key, string verb, string value)
    /// Asks for the plan of an operation, as Destinations gives it.
    signal moveAsked(var operation)
    /// Asks for the preview of a `drain`, or of the `undrain` of what `owner` has drained. `kind`: `server`, `host` or `data-center`.
    signal drainAsked(string verb, string kind, string name, string owner)

    onSelectedKeyChanged: otherKeys = []
    onDialogChanged: {
        untilTomorrow = untilTomorrow && dialog === "downtime"
        ends = ends && dialog !== ""
    }

    /// Asks for the acknowledgement of a recovery.
    function acknowledge(uid, failedKey) {
        recovery = { uid: uid, failedKey: failedKey }
        dialog = "acknowledge"
    }
    function abort(row) {
        job = row
        dialog = "abort"
    }
    /// Leaves any dialog for the plan of a change, or for the dialog that finds its value.
    function act(key, verb, value) {
        dialog = verb === "purge-binary-logs" && value === "" ? "purge" : ""
        if (dialog === "")
            planAsked(key, verb, value)
    }
    function askDowntimeUntilTomorrow() {
        untilTomorrow = true
        dialog = "downtime"
    }
    function openAudit(words) {
        auditWords = words
        page = "audit"
    }
    function travel() {
        page = "topology"
        travels = true
    }
    /// Selects this one server; none for an empty key.
    function select(key) {
        selectedKey = key
        otherKeys = []
    }
    /// Selects all of these; the inspector shows the first.
    function selectAll(keys) {
        selectedKey = keys[0] ?? ""
        otherKeys = keys.slice(1)
    }
    /// Adds a server to the selection, or takes it out.
    function toggle(key) {
        selectAll(selection.includes(key) ? selection.filter(one => one !== key) : [key].concat(selection))
    }
    /// Goes to the drawing of a cluster, with nothing selected.
    function openCluster(name) {
        if (name !== cluster)
            selectedKey = ""
        cluster = name
        travels = false
        page = "topology"
    }
    /// Goes to a server in the drawing of its cluster.
    function openServer(key) {
        const home = Session.clusterOf(key)
        if (home === "")
            return
        cluster = home
        selectedKey = key
        travels = false
        page = "topology"
    }
    function reset() {
        page = "clusters"
        cluster = ""
        selectedKey = ""
        dialog = ""
        auditWords = ""
        travels = false
    }
}
