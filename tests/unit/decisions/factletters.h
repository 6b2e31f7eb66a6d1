// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/finding.h"
#include "model/topology/policy.h"

#include <QHash>

namespace baton::test {

/// Facts in the letters of the decision table, as `M V N=3 v=2`: flags stand alone, counts have a number. Semi-sync is
/// `S=clients/wait`; `Soff` has fallen back, `Sdis` is not enabled but active, `Snone` neither.
class FactLetters
{
public:
    explicit FactLetters(const QString &text)
    {
        for (const QString &word : text.split(u' ', Qt::SkipEmptyParts))
            m_words.insert(word.section(u'=', 0, 0), word.section(u'=', 1));
    }
    Facts facts() const
    {
        Facts facts;
        facts.isMaster = has("M");
        facts.isCoMaster = has("CM");
        facts.isGroupMember = has("group");
        facts.lastCheckValid = has("V");
        facts.lastCheckPartialSuccess = has("P");
        facts.staleBinlogCoordinates = has("stale");
        facts.isReadOnly = has("ro");
        facts.isReplaced = has("replaced");
        facts.hasHandedOver = has("handed");
        facts.writtenSince = has("since") ? QStringLiteral("0-1-7") : QString();
        facts.nobodyWrites = has("nobody");
        facts.isFollowed = has("followed");
        facts.wasRestarted = has("restarted");
        facts.wasRestartedUnderPolicy = has("policy") && has("restarted");
        facts.durability = has("policy") ? DurabilityPolicy::Lossless : DurabilityPolicy::Unmanaged;
        if (has("other"))
            facts.otherWriter = {QStringLiteral("other"), 3306};
        if (has("separated"))
            facts.successorCluster = QStringLiteral("other:3306");
        facts.writeTrouble.hindrance = has("stuck") ? WriteHindrance::Storage : WriteHindrance::None;
        if (has("split"))
            facts.otherMaster = {QStringLiteral("other"), 3306};
        facts.isCutOffFromGroup = has("left");
        facts.hasReplacedSource = has("orphan");
        facts.isBinlogServer = has("bls");
        facts.failingToConnectToMaster = has("ftc");
        facts.replicationDepth = number("depth");
        facts.applierIsBehind = has("behind");
        count(facts);
        semiSync(facts);
        structure(facts);
        return facts;
    }
    Policy policy() const
    {
        Policy policy;
        policy.enforceExactSemiSync = has("exact");
        policy.recoverNonWriteableMaster = has("writeable");
        return policy;
    }

private:
    bool has(const char *word) const { return m_words.contains(QString::fromLatin1(word)); }
    QString text(const char *word) const { return m_words.value(QString::fromLatin1(word)); }
    int number(const char *word) const { return text(word).toInt(); }

    void count(Facts &facts) const
    {
        facts.countReplicas = number("N");
        facts.countValidReplicas = number("v");
        facts.countValidReplicatingReplicas = number("r");
        facts.countReplicasFailingToConnectToMaster = number("f");
        facts.countLaggingReplicas = number("L");
        facts.countDelayedReplicas = number("D");
    }
    void semiSync(Facts &facts) const
    {
        for (const char *word : {"S", "Soff", "Sdis", "Snone"}) {
            if (!has(word))
                continue;
            const QByteArrayView name(word);
            facts.semiSyncMasterEnabled = name == "S" || name == "Soff";
            facts.semiSyncMasterStatus = name == "S" || name == "Sdis";
            facts.semiSyncMasterClients = text(word).section(u'/', 0, 0).toInt();
            facts.semiSyncMasterWaitForReplicaCount = text(word).section(u'/', 1).toInt();
        }
    }
    void structure(Facts &facts) const
    {
        facts.countLoggingReplicas = number("log");
        facts.countStatementBasedLoggingReplicas = number("statement");
        facts.countMixedBasedLoggingReplicas = number("mixed");
        facts.countRowBasedLoggingReplicas = number("row");
        facts.countDistinctMajorVersionsLoggingReplicas = number("versions");
        facts.mySqlGtidImmediateTopology = has("mysqlgtid");
        facts.mariaDbGtidImmediateTopology = has("mariadbgtid");
        facts.binlogServerImmediateTopology = has("binlogservers");
        facts.pseudoGtidImmediateTopology = has("pseudogtid");
        facts.gtidMode = text("mode");
        facts.minReplicaGtidMode = text("min");
        facts.maxReplicaGtidMode = text("max");
        facts.maxReplicaGtidErrant = text("errant");
        if (has("incomplete"))
            facts.incompleteReplicas << text("incomplete");
        facts.aliasHolder = text("holder");
    }

    QHash<QString, QString> m_words;
};

} // namespace baton::test
