// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/reading.h"

namespace baton {

/// Writes into the state and notes what changed.
class StateWriter
{
public:
    StateWriter(FleetState &state, LocalMs now) : m_state(state), m_reader{now, state.clockAhead} {}

    Changes takeSnapshot(const QJsonObject &message);
    /// Replaces what is known only from a summary. What the feed has reported since may be newer, and stays.
    Changes takeDetails(const QJsonObject &details);
    /// Empty when the change lacks the thing that it is about.
    std::optional<Changes> takeChange(const QJsonObject &message);

private:
    void put(const KnownServerPtr &server);
    void fold();
    void putAssessment(const QJsonValue &json);
    QList<InstanceKey> putVerdicts(const QString &cluster, const QHash<InstanceKey, KnownVerdict> &verdicts);
    void remove(const InstanceKey &key);
    void leave(const QString &cluster, const InstanceKey &key);
    bool putFindings(const QJsonObject &json);
    void closeFindings(const InstanceKey &key);
    KnownRecovery *recovery(const QString &uid);
    KnownRecovery &begun(const QString &uid);
    bool takeServer(const QString &kind, const QJsonObject &message);
    bool takeCluster(const QString &kind, const QJsonObject &message);
    bool takeFinding(const QString &kind, const QJsonObject &message);
    bool takeRecovery(const QString &kind, const QJsonObject &message);
    bool takeStep(const QJsonObject &json);
    KnownOperation *operation(const QString &uid);
    bool takeOperation(const QString &kind, const QJsonObject &message);
    void takeDecision(const QString &type);

    FleetState &m_state;
    FeedReader m_reader;
    Changes m_changes;
};

} // namespace baton
