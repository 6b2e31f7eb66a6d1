// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/fleetstate.h"

#include <QJsonObject>

namespace baton {

/// `host:port`; empty for null.
QString keyText(const QJsonValue &json);

/// The service's word for the state of a server. Without a word there is no grade, and an unknown word is a warning.
ui::Severity::Value readSeverity(const QJsonValue &word);
/// The `servers` of an assessment.
QHash<InstanceKey, KnownVerdict> readVerdicts(const QJsonArray &servers);

/// The feed's objects as the console keeps them. Reading is lenient; a result without a key or uid is not usable.
struct FeedReader {
    LocalMs now = 0;        ///< when the message came
    LocalMs clockAhead = 0; ///< see FleetState

    /// Null without a usable key.
    KnownServerPtr server(const QJsonObject &json) const;
    /// A row of a summary's `healthy`; null without a key.
    KnownServerPtr healthyServer(const QJsonArray &row) const;
    /// `known` with another downtime, or with none.
    KnownServerPtr withDowntime(const KnownServer &known, const QJsonValue &downtime) const;
    /// `known` with everything that operators decided about it.
    KnownServerPtr withMarks(const KnownServer &known, const QJsonObject &marks) const;
    KnownCluster cluster(const QJsonObject &json) const;
    KnownReadiness readiness(const QJsonObject &json) const;
    KnownFinding finding(const QJsonObject &json) const;
    /// Of `/api/v2/recovery/:uid`: record, plan, steps.
    KnownRecovery dossier(const QJsonObject &json) const;
    /// What the record says; plan and steps are left as they are.
    void readRecovery(KnownRecovery &known, const QJsonObject &json) const;
    void readPlan(KnownRecovery &known, const QJsonValue &plan) const;
    KnownStep step(const QJsonObject &json) const;
    KnownNode node(const QJsonObject &json) const;
    void readDowntime(KnownServer &known, const QJsonValue &downtime) const;
    void readMarks(KnownServer &known, const QJsonObject &marks) const;
    /// A time of the service; nothing for an empty or unreadable text.
    MaybeMs time(const QString &text) const;
};

} // namespace baton
