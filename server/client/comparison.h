// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"
#include "model/topology/instancekey.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QMap>
#include <QSet>

namespace baton {

/// A fleet as one service reports it, in the shapes of orchestrator's API.
struct ReportedFleet {
    QMap<InstanceKey, QJsonObject> servers;
    QMap<QString, QString> aliases;          ///< by cluster name
    QSet<QString> failingOver;               ///< the clusters with automatic failover
    QMap<InstanceKey, QStringList> analyses; ///< their codes
    QSet<QString> recoveringIntermediates;   ///< the clusters with automatic recovery of intermediate masters
    QString globalRecoveries;                ///< enabled or disabled

    /// From the responses of all-instances, clusters-info and replication-analysis. An error if they have another shape.
    static Result<ReportedFleet> from(const QJsonArray &instances, const QJsonArray &clusters,
                                      const QJsonArray &analyses);
    /// How long a server's downtime goes on, by the service's own clock; zero without one.
    Duration downtimeLeft(const InstanceKey &key) const;

private:
    Wall m_now; ///< in the time zone of the service's backend
};

struct Difference {
    QString kind; ///< such as server, source or downtime; the manual lists them
    QString subject;
    QString orchestrator, baton;
    QString reason{}; ///< empty if it is not known
    bool isIntended = false;
    friend bool operator==(const Difference &, const Difference &) = default;
};

/// Lag and the age of a probe are not compared.
QList<Difference> differencesOf(const ReportedFleet &orchestrator, const ReportedFleet &baton);

/// A recovery of orchestrator, beside what the shadow would have done.
struct ComparedRecovery {
    Wall at;
    QString analysis;
    InstanceKey failed, promoted;
    std::optional<InstanceKey> planned{}; ///< nothing: the shadow refused, or reached no verdict
    bool isRefused = false;
    QString reason{}; ///< why the shadow refused, or why its plan has another server

    bool differs() const { return isRefused ? promoted.isValid() : planned && *planned != promoted; }
};

/// When a TopologyRecovery began. Taken from its UID, because its timestamps have no time zone.
Wall startOf(const QJsonValue &recovery);
/// `shadow` is the response of /api/v2/shadow. Leaves out recoveries that are running, and those from before the shadow ran.
QList<ComparedRecovery> compareRecoveries(const QJsonArray &recoveries, const QJsonObject &shadow);

/// The recoveries that the shadow would have made, and that orchestrator has not begun.
QList<Difference> recoveriesOnlyOfShadow(const QJsonArray &recoveries, const QJsonObject &shadow);

} // namespace baton
