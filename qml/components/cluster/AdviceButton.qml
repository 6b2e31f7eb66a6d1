// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A command that the service advises. It opens the plan or the dialog for it, and changes nothing itself.
BButton {
    id: button

    required property string cluster
    required property var problem
    property var command: null
    readonly property string verb: command?.name !== "failover" ? command?.name ?? ""
                                 : "accept-loss" in command.options ? "force-master-failover" : "recover"
    readonly property bool isOffered: Boolean(command) && ServiceState.offers(dialogs[verb]?.[0] ?? verb)
    readonly property var dialogs: ({
        "end-downtime": ["downtime", qsTr("End downtime")], "end-maintenance": ["maintenance", qsTr("End maintenance")],
        "resume": ["pause", qsTr("Resume failover")], "enable-global-recoveries": ["recoverySwitch", qsTr("Enable failover")],
        "release-failover-brake": ["brake", qsTr("Release the brake")],
        "ack-cluster-recoveries": ["acknowledge", problem?.code === "recovery-blocked" ? qsTr("Unblock the failover") : qsTr("Mark as handled")],
        "ack-instance-recoveries": ["acknowledge", qsTr("Mark as handled")]
    })
    readonly property var pages: ({ "resume-job": ["jobs", qsTr("Resume the job")], "abort-job": ["jobs", qsTr("Abort the job")] })

    function titleOf(name: string): string {
        if (name === "failover")
            return dangerous ? qsTr("Fail over and accept the loss") : qsTr("Fail over")
        if (name === "reattach-replica-master-host")
            return qsTr("Reattach")
        return name === "start-replica" ? qsTr("Start replication") : (dialogs[name] ?? pages[name])?.[1] ?? (Plans.act(name) || name)
    }
    /// The button may be destroyed as soon as another cluster is opened.
    function follow(navigation: var, name: string, server: string, value: string, dialog: var, page: var) {
        if (dialog && dialog[0] === "acknowledge")
            navigation.recovery = { uid: "", failedKey: server }
        if (server === "")
            navigation.openCluster(cluster)
        else
            navigation.openServer(server)
        navigation.ends = Boolean(dialog)
        if (page)
            navigation.page = page[0]
        else if (dialog)
            navigation.dialog = dialog[0]
        else
            navigation.act(server, name, value)
    }

    objectName: "advice:" + (command?.name ?? "")
    visible: isOffered
    enabled: Session.mayWrite && Session.state === SessionState.Live
    dangerous: Boolean(command) && command.line === problem?.riskyCommand?.line
    text: command ? titleOf(command.name) + "…" : ""
    tip: dangerous ? Phrases.said(problem?.price) : command?.line ?? ""
    onClicked: follow(Navigation, verb, command.name === "failover" ? problem.servers[0] : command.server,
                      command.options.to ?? command.options.from ?? "", dialogs[command.name], pages[command.name])
}
