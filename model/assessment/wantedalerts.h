// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/assessment.h"
#include "model/topology/fleet.h"

namespace baton {

/// The `data` of `alert.*` events, by `TYPE/SUBJECT`. The subject is a server, a cluster, or empty.
using Alerts = QMap<QString, QJsonObject>;

/// The event type in a key of Alerts.
QString alertType(const QString &key);

/// The data of an alert, without its `status` and `since`. The summary is `text`, followed by `command`.
QJsonObject alertData(QJsonObject about, bool isCritical, const QString &title, const QString &text,
                      const QString &command);

/// An alert that has a cause now.
struct WantedAlert {
    QJsonObject data;
    Duration delay{};         ///< how long its cause must have lasted
    bool waitsForPlan = true; ///< a plan that changes its server may be about to end the cause
};
using WantedAlerts = QMap<QString, WantedAlert>;

/// Applies alertRules() to the problems. An alert in `open` stays as it is while the assessment cannot tell whether its cause has ended.
/// An assessment without a cluster has the problems of Baton itself.
WantedAlerts wantedAlerts(const QList<Assessment> &assessments, const FleetSnapshot &fleet, const Alerts &open);

/// The member that says by what an operator has silenced the alert: `forgotten`, `silencedUntil` or `drained`. Otherwise it is empty.
QJsonObject silenceOf(const QString &type, const QJsonObject &alert, const FleetSnapshot &fleet);

} // namespace baton
