// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drainreport.h"
#include "model/publishing/notices.h"
#include "server/core/events.h"

#include <QMap>

namespace baton {

/// The `data` of `alert.*` events, by `TYPE/SERVER`.
using Alerts = QMap<QString, QJsonObject>;

/// The event type in a key of Alerts.
QString alertType(const QString &key);

/// The data of an alert, without its `status` and `since`. `about` has `cluster` and `server`, unless the alert is about Baton itself.
QJsonObject alertData(const QJsonObject &about, bool isCritical, const QString &title, const QString &summary);

/// An alert for each server with a detected failure, each dead master, and each master of a cluster in which no server is writable.
/// One of `open` is kept while its server has not been probed, as after a restart.
Alerts problemAlerts(const QList<FindingView> &findings, const FleetSnapshot &fleet, const Alerts &open);

/// For ServerNotices::lostReplicas(), without those in an operator's downtime or in a drain.
Alerts replicaAlerts(const QList<Notice> &lost, const FleetSnapshot &fleet, const Alerts &open);

/// Those of `open` for recoveries, and one for each of the `notices` in which a server was replaced. The caller removes those that are
/// acknowledged.
Alerts recoveryAlerts(const QList<Notice> &notices, const Alerts &open);

/// An alert for each cluster that is to have a durability policy, and is not protected. While a master does not respond, its alert stays
/// as it is in `open`.
Alerts durabilityAlerts(const QList<Readiness> &clusters, const FleetSnapshot &fleet, const Alerts &open);

/// Adds a critical alert for each write outage or second master that the analysis has none for.
Alerts withOutages(Alerts alerts, const QList<Assessment> &assessments, const FleetSnapshot &fleet);

/// Gives each alert about a server the state of its cluster. The server's problems and next steps become the summary of `alert.problem`.
Alerts withVerdicts(Alerts alerts, const QList<Assessment> &assessments);

/// Marks the resolved alerts that have ended only because their server is in downtime, is drained or was forgotten.
void explainResolutions(QList<Notice> &notices, const FleetSnapshot &fleet);

/// One alert while the brake is engaged.
Alerts brakeAlerts(const FailoverBrake &brake);

/// One alert while any proxy or store may not lead to a master, because the failure of one proxy concerns all its clusters.
Alerts routeAlerts(const QList<Assessment> &assessments);

/// One alert while any drain needs a person.
Alerts drainAlerts(const QList<DrainTrouble> &troubles);

/// Turns the conditions that hold now into the events that open and resolve alerts.
class AlertTracker
{
public:
    /// A problem, or a lack of protection, must last, or be gone, this long. A failover normally ends it sooner.
    static constexpr Duration kProblemDelay = 10s;
    /// The same for a wrong route, and for a drain. It outlasts the restart of a node or a proxy, and the 15 s for which failed connections are reported.
    static constexpr Duration kRouteDelay = 30s;

    /// Before each update(): alerts about the servers of a running plan wait until it has ended or is overdue.
    void notePlans(const QList<Assessment> &assessments, Mono now);
    /// To be called about once a second. Changes `open` by what it returns.
    QList<Notice> update(const Alerts &current, Mono now, Wall wall, Alerts &open);

private:
    struct InPlan {
        Mono seen;
        Duration patience;
    };
    bool waitsForPlan(const QString &key, const QJsonObject &alert, Duration age) const;

    QHash<QString, InPlan> m_inPlans; ///< by server
    QHash<QString, Mono> m_differsSince;
};

} // namespace baton
