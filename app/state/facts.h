// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/fleetstate.h"

namespace baton {

/// What the console shows of one server in all its views; its texts are the service's own (QML finds the words).
struct ServerFacts {
    InstanceKey key;
    QString title; ///< alias, else the short host name, with the port where it is not the usual one
    QString master;
    ui::ServerRole::Value role = ui::ServerRole::Replica;
    ui::ServerState::Value state = ui::ServerState::Unknown;
    /// These three are the service's verdict (KnownVerdict). An older service gives none, and nothing is graded then.
    ui::Severity::Value severity = ui::Severity::Ok;
    QJsonObject label;
    QStringList roles;
    std::optional<qint64> lagSeconds; ///< without the configured delay
    int delaySeconds = 0;
    bool ioStopped = false, sqlStopped = false;
    int errorNumber = 0;
    QString errorText;
    MaybeMs lastSeen, failingSince, downtimeEnd;
    bool downtimed = false;
    QString downtimeOwner, downtimeReason;
    bool maintenance = false;
    bool lostInRecovery = false;
    qint64 errantCount = 0;
    bool readOnly = false;
    ui::SemiSync::Value semiSyncMaster = ui::SemiSync::None;
    ui::SemiSync::Value semiSyncReplica = ui::SemiSync::None;
    bool gtid = false;
    QString version, flavor, binlogFormat;
    int replicaCount = 0;
    QList<ui::Problem::Value> problems;
    QString promotionRule, dataCenter, region;
    QString group; ///< the name of its replication group or Galera cluster

    /// Whether its role is to take writes.
    bool isTop() const
    {
        return role == ui::ServerRole::Master || role == ui::ServerRole::CoMaster
            || role == ui::ServerRole::GroupPrimary;
    }

    friend bool operator==(const ServerFacts &, const ServerFacts &) = default;
};

/// How far a replica is behind its configured delay; servers count that delay as lag.
std::optional<qint64> lagBeyondDelay(const Instance &instance);

/// Pure. `replicas`: how many servers name it as their master.
ServerFacts factsOf(const FleetState &state, const KnownServer &known, int replicas);
/// Counts the replicas itself: for one server, not for all.
ServerFacts factsOf(const FleetState &state, const KnownServer &known);
QString titleOf(const KnownServer &known);
QString titleOf(const FleetState &state, const InstanceKey &key);

/// How many servers of the cluster name each as their master.
QHash<InstanceKey, int> replicaCounts(const FleetState &state, const QString &cluster);

/// Of several analysis results, the one with the highest number is shown first.
int precedenceOf(const KnownFinding &finding);
/// Whether it does not work as it should, and no operator's downtime explains that.
bool hasFault(const ServerFacts &facts);
/// For a problem of an assessment.
inline ui::Severity::Value severityOf(const QJsonObject &problem)
{
    return urgencyOf(problem) > 1 ? ui::Severity::Critical : ui::Severity::Warning;
}

/// A cluster as its row in the list tells it.
struct ClusterSummary {
    QString name, alias, domain;
    int serverCount = 0;
    QString masterKey, masterTitle;
    ui::Severity::Value severity = ui::Severity::Ok; ///< of `problem`
    QString codeFrom;                                ///< the server with the first finding
    QString code, sentence;                          ///< of that finding
    ui::Gate::Value gate = ui::Gate::None;
    QString gateWhy;
    QVariant gateWhyPhrase; ///< see KnownFinding
    std::optional<KnownReadiness> readiness;
    std::optional<qint64> worstLagSeconds;
    int problemCount = 0, downtimedCount = 0, unreachableCount = 0, notReplicatingCount = 0, laggingCount = 0;
    bool recovering = false, switching = false;
    bool isAssessed = false;
    QJsonObject problem; ///< the most urgent one of the assessment
    QJsonObject cause;   ///< the first one about the same server that has a next step; it may be `problem`
    QJsonObject figures; ///< of the assessment

    friend bool operator==(const ClusterSummary &, const ClusterSummary &) = default;
};
ClusterSummary summaryOf(const FleetState &state, const QString &cluster);
/// From the facts of all its members.
ClusterSummary summaryOf(const FleetState &state, const QString &cluster, const QHash<InstanceKey, ServerFacts> &facts);

} // namespace baton
