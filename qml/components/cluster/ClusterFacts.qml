// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQml
import Baton

/// What the list of clusters tells about one of them: `current`, null while it is not known.
QtObject {
    id: facts

    property string name ///< or its alias
    readonly property QtObject current: rows.count > 0 ? rows.objectAt(0) : null

    readonly property Instantiator rows: Instantiator {
        model: ClustersModel { only: facts.name }
        delegate: QtObject {
            required property string name
            required property string alias
            required property string domain
            required property int serverCount
            required property string masterKey
            required property string masterTitle
            required property int severity
            required property string code
            required property string findingKey
            required property string sentence
            required property int gate
            required property string gateWhy
            required property var gateWhyPhrase
            required property var statement
            required property var readiness
            required property var worstLagSeconds
            required property int problemCount
            required property int downtimedCount
            required property bool recovering
            required property bool switching
            required property bool assessed
            required property var figures
            required property var problem
            required property var cause
        }
    }
}
