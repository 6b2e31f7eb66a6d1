// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/wantedalerts.h"
#include "model/publishing/notices.h"

namespace baton {

/// Those of `open` for recoveries, and one for each of the `notices` in which a server was replaced. The caller removes those that are
/// acknowledged.
Alerts recoveryAlerts(const QList<Notice> &notices, const Alerts &open);

/// Marks the resolved alerts that have ended only because their server is in downtime, is drained or was forgotten.
void explainResolutions(QList<Notice> &notices, const FleetSnapshot &fleet);

/// Turns the alerts that are wanted now into the events that open and resolve them.
class AlertTracker
{
public:
    /// Before each update(): alerts about the servers of a running plan wait until it has ended or is overdue.
    void notePlans(const QList<Assessment> &assessments, Mono now);
    /// To be called about once a second. Changes `open` by what it returns.
    QList<Notice> update(const WantedAlerts &wanted, Mono now, Wall wall, Alerts &open);

private:
    struct InPlan {
        Mono seen;
        Duration patience;
    };
    /// An alert that is to be opened, sent again or resolved.
    struct Pending {
        Mono since;
        QJsonObject data; ///< as it was wanted last; empty for a resolution
    };
    bool isDue(const QString &key, const WantedAlert &wanted, bool isOpen, Duration age) const;

    QHash<QString, InPlan> m_inPlans; ///< by server
    QHash<QString, Pending> m_pending;
    Mono m_updated = kNever;
};

} // namespace baton
