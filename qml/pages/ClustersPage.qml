// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import QtQuick.Layouts
import Baton
import Baton.Ui

/// All clusters, worst first. Arrows choose, Enter opens the drawing, Esc empties the filter.
FocusScope {
    id: page

    property bool addsServer: false

    function focusList() {
        if (clusters.total > 0)
            list.forceActiveFocus()
        else
            firstServer.begin()
    }

    Accessible.role: Accessible.Pane
    Accessible.name: qsTr("Clusters")

    ColumnLayout {
        anchors { fill: parent; leftMargin: Theme.wide; rightMargin: Theme.wide; topMargin: Theme.pad }
        spacing: Theme.pad
        visible: clusters.total > 0

        RowLayout {
            spacing: Theme.pad
            PageTitle { text: Words.page("clusters") }
            BText {
                Layout.fillWidth: true
                Layout.alignment: Qt.AlignBaseline
                text: clusters.count === clusters.total ? qsTr("%n total", "", clusters.total)
                                                        : qsTr("%1 of %2").arg(clusters.count).arg(clusters.total)
                color: Theme.color.muted
            }
            BButton {
                objectName: "addServer"
                visible: ServiceState.offers("discover")
                iconName: "plus"
                text: qsTr("Add cluster")
                tip: qsTr("Discover a cluster from one of its servers")
                on: page.addsServer
                enabled: Session.mayWrite
                onClicked: {
                    page.addsServer = !page.addsServer
                    if (page.addsServer)
                        another.begin()
                }
            }
            BField {
                id: filter
                objectName: "clusterFilter"
                Layout.preferredWidth: 190
                iconName: "search"
                clears: true
                placeholderText: qsTr("Filter")
                Keys.onEscapePressed: {
                    clear()
                    page.focusList()
                }
                Keys.onDownPressed: page.focusList()
                onAccepted: page.focusList()
            }
        }
        DiscoverForm {
            id: another
            objectName: "discoverAnother"
            Layout.fillWidth: true
            Layout.maximumWidth: 560
            visible: page.addsServer
            Keys.onEscapePressed: close()
            onFound: close()
            function close() {
                page.addsServer = false
                page.focusList()
            }
        }
        ClusterFlow {
            id: list
            objectName: "clusterList"
            Layout.fillWidth: true
            Layout.fillHeight: true
            focus: true
            activeFocusOnTab: true
            clusters: clusters
            onCurrentItemChanged: tellNavigation()
            onActiveFocusChanged: {
                if (activeFocus)
                    currentIndex = clusters.indexOf(Navigation.cluster) // it may have been opened elsewhere
                tellNavigation()
            }
            onOpened: item => Navigation.openCluster(item.name)
            onPicked: item => {
                forceActiveFocus()
                Navigation.selectedKey = ""
                Navigation.cluster = item.name
            }
            Keys.onEscapePressed: filter.clear()
            function tellNavigation() {
                if (activeFocus && currentItem !== null)
                    Navigation.cluster = currentItem.name
            }
        }
    }
    ClustersModel {
        id: clusters
        filter: filter.text
    }
    EmptyState {
        objectName: "nothingFiltered"
        anchors.centerIn: parent
        width: parent.width
        visible: clusters.total > 0 && clusters.count === 0
        iconName: "search"
        title: qsTr("No cluster matches the filter")
        text: qsTr("The filter searches names, aliases, domains and hosts.")
    }
    EmptyState {
        objectName: "noClusters"
        anchors.centerIn: parent
        width: parent.width
        visible: clusters.total === 0
        iconName: "server"
        title: qsTr("Add your first cluster")
        text: qsTr("Enter one server. Baton discovers its master and replicas.")
        DiscoverForm {
            id: firstServer
            objectName: "discover"
            width: parent.width
        }
    }
}
