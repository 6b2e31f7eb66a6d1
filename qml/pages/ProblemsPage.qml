// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// Every problem of the fleet: what cannot wait, what can, and what a downtime silences.
FocusScope {
    id: page

    readonly property bool filtered: [clusterChoice, centerChoice, ownerChoice].some(choice => choice.value !== "")

    objectName: "problemsPage"
    Accessible.role: Accessible.Pane
    Accessible.name: Words.page("problems")

    ProblemsModel { id: problems; alias: clusterChoice.value; dataCenter: centerChoice.value; owner: ownerChoice.value }

    ColumnLayout {
        anchors { fill: parent; leftMargin: Theme.wide; rightMargin: Theme.wide; topMargin: Theme.pad }
        spacing: Theme.pad
        PageTitle { text: Words.page("problems") }
        Flow {
            Layout.fillWidth: true
            spacing: Theme.gap
            ChoiceButton { id: clusterChoice; objectName: "filterCluster"; all: qsTr("All clusters"); choices: problems.aliases }
            ChoiceButton { id: centerChoice; objectName: "filterCenter"; all: qsTr("All data centres"); choices: problems.dataCenters }
            ChoiceButton { id: ownerChoice; objectName: "filterOwner"; all: qsTr("Any downtime owner"); choices: problems.owners }
        }
        JobsPart { Layout.fillWidth: true; jobs: ServiceState.jobs; onlyPaused: true }
        Remark {
            Layout.fillWidth: true
            text: problems.count > 0 ? "" : page.filtered ? qsTr("No problem matches the filters.") : qsTr("No server has a problem.")
        }
        RowList {
            id: list
            objectName: "allProblems"
            Layout.fillWidth: true
            Layout.fillHeight: true
            focus: true
            model: problems
            Keys.onReturnPressed: currentItem?.go()
            section.property: "urgency"
            section.delegate: SectionTitle {
                required property string section
                objectName: "urgency:" + section
                topPadding: Theme.pad
                bottomPadding: Theme.unit
                text: section === "now" ? qsTr("Urgent") : section === "later" ? qsTr("Not urgent") : qsTr("Silenced by a downtime")
            }
            delegate: FindingRow {
                required property int gate
                required property string dataCenter
                required property bool downtimed
                required property string downtimeOwner
                required property string downtimeReason
                required property var downtimeEndMs
                width: list.width - Theme.gap
                current: ListView.isCurrentItem && list.activeFocus
                more: [dataCenter, Words.gate(gate), downtimed ? downtimeOwner + ": " + downtimeReason : "",
                       downtimed && downtimeEndMs !== null ? qsTr("%1 left").arg(Format.left(downtimeEndMs)) : ""]
            }
        }
    }
}
