// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/decisions/decisionlog.h"
#include "server/store/decisions/decisions.h"

#include <QHash>

namespace baton::test {

/// The DecisionLog without a disk: decides as the store's does (tests/contract holds both to it) and can be told to fail.
/// One thread.
class MemoryDecisionLog final : public DecisionLog
{
public:
    Outcome submit(const Decision &decision) override;
    /// What holds at `now`, as DecisionTable::readAll() gives it with candidates that last an hour.
    StandingDecisions decisions(Wall now) const;
    const QList<Recovery> &recoveries() const { return m_recoveries; }
    const QList<RecoveryAuditLine> &auditLines() const { return m_lines; }
    /// The next `count` submissions return Unknown and change nothing.
    void failNext(int count) { m_failures = count; }

private:
    Outcome apply(const Decision &decision);
    Outcome applyMark(const Decision &decision, const InstanceKey &key);
    Outcome applyAnnotation(const Decision &decision);
    Outcome endMaintenance(qint64 id);
    Outcome deleteTagEverywhere(const QString &name, const QString &value);
    Outcome applyCluster(const Decision &decision);
    Outcome applyRecovery(const Decision &decision);
    Outcome applyServer(const Decision &decision, const InstanceKey &key);
    Outcome registerRecovery(const Decision &decision);
    Registration verdict(const Recovery &recovery, Duration block, bool forced) const;
    Outcome registerDetection(const Decision &decision);
    Outcome acknowledge(const Decision &decision);

    int m_failures = 0;
    QHash<QString, Outcome> m_known;
    QHash<InstanceKey, Downtime> m_downtimes;
    QHash<InstanceKey, Downtime> m_maintenance;
    QList<InstanceKey> m_maintenanceIds; ///< which lock had the id 1, 2, …
    QHash<QString, Wall> m_tokens;       ///< not acquired yet: when they were made
    QHash<InstanceKey, PromotionRule> m_candidates;
    QHash<InstanceKey, QMap<QString, QString>> m_tags;
    QHash<QString, QString> m_aliases, m_overrides, m_domains, m_virtualNames;
    QHash<InstanceKey, QString> m_servers; ///< known servers and their cluster
    bool m_disabled = false;
    QList<Recovery> m_recoveries;
    QList<Detection> m_detections;
    QList<RecoveryAuditLine> m_lines;
};

} // namespace baton::test
