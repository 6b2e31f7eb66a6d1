// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/recoveries/recoverytable.h"

#include "server/store/raft/storecommands.h"

namespace baton {

RecoveryClass recoveryClassOf(AnalysisCode code)
{
    switch (code) {
    case AnalysisCode::DeadMaster:
    case AnalysisCode::DeadMasterWithoutReplicas:
    case AnalysisCode::DeadMasterAndReplicas:
    case AnalysisCode::DeadMasterAndSomeReplicas:
    case AnalysisCode::DeadCoMaster:
    case AnalysisCode::DeadCoMasterAndSomeReplicas:
    case AnalysisCode::UnwritableMaster: return RecoveryClass::Master;
    case AnalysisCode::DeadIntermediateMaster:
    case AnalysisCode::DeadIntermediateMasterWithSingleReplica:
    case AnalysisCode::DeadIntermediateMasterWithSingleReplicaFailingToConnect:
    case AnalysisCode::DeadIntermediateMasterAndSomeReplicas:
    case AnalysisCode::DeadIntermediateMasterAndReplicas:
    case AnalysisCode::AllIntermediateMasterReplicasFailingToConnectOrDead: return RecoveryClass::IntermediateMaster;
    case AnalysisCode::DeadReplicationGroupMemberWithReplicas: return RecoveryClass::GroupMember;
    case AnalysisCode::LockedSemiSyncMaster:
    case AnalysisCode::MasterWithTooManySemiSyncReplicas: return RecoveryClass::SemiSync;
    case AnalysisCode::NoWriteableMasterStructureWarning: return RecoveryClass::NonWriteableMaster;
    default: return RecoveryClass::Other;
    }
}

QString toString(RecoveryClass kind)
{
    switch (kind) {
    case RecoveryClass::Master: return QStringLiteral("master");
    case RecoveryClass::IntermediateMaster: return QStringLiteral("intermediate-master");
    case RecoveryClass::GroupMember: return QStringLiteral("group-member");
    case RecoveryClass::SemiSync: return QStringLiteral("semi-sync");
    case RecoveryClass::NonWriteableMaster: return QStringLiteral("non-writeable-master");
    case RecoveryClass::Other: return QStringLiteral("other");
    }
    return QStringLiteral("other");
}

Status RecoveryTable::addAuditLine(const QString &uid, Wall at, const QString &message)
{
    // IGNORE only cuts texts that are too long (on MySQL): the table has no key that a new row could violate.
    BATON_CHECK(m_database.write(m_database.insertIgnoreSql(QStringLiteral("topology_recovery_steps"),
                                                            {QStringLiteral("recovery_uid"), QStringLiteral("audit_at"),
                                                             QStringLiteral("message")}),
                                 {uid, sqlTimeNotNull(at), m_database.planeText(message)}));
    return Done{};
}

Result<QList<RecoveryAuditLine>> RecoveryTable::auditLines(const QString &uid)
{
    QList<RecoveryAuditLine> lines;
    BATON_CHECK(
        m_database.read(QStringLiteral("select recovery_step_id, recovery_uid, audit_at, message from "
                                       "topology_recovery_steps where recovery_uid = ? order by recovery_step_id"),
                        {uid}, [&](const Row &row) {
                            lines.append({row.number(0), row.text(1), row.time(2), row.text(3)});
                        }));
    return lines;
}

Status RecoveryTable::purge(Wall before)
{
    if (m_database.log())
        return commitChore(m_database, storeCommand(StoreOperation::PurgeRecoveries, before));
    const Binds old = {sqlTimeNotNull(before)};
    return m_database.transaction([&]() -> Status {
        BATON_CHECK(
            m_database.write(QStringLiteral("delete from topology_failure_detection where in_active_period = 0 and "
                                            "start_active_period < ?"),
                             old));
        BATON_CHECK(m_database.write(
            QStringLiteral("delete from topology_recovery where in_active_period = 0 and end_recovery is "
                           "not null and start_active_period < ?"),
            old));
        BATON_CHECK(m_database.write(
            QStringLiteral("delete from topology_recovery_steps where audit_at < ? and recovery_uid not "
                           "in (select uid from topology_recovery)"),
            old));
        // Read first, because MySQL does not delete from a table that the same statement reads.
        QStringList uids;
        BATON_CHECK(m_database.read(
            QStringLiteral(
                "select recovery_uid from baton_plan expired where created_at < ? and not exists (select 1 from "
                "baton_plan kept where kept.recovery_uid = expired.recovery_uid and (kept.created_at >= ? or kept.state = 'open'))"),
            {toMicroseconds(before), toMicroseconds(before)}, [&](const Row &row) { uids.append(row.text(0)); }));
        if (uids.isEmpty())
            return Done{};
        // A step that made a server read-only by hand is kept until the server is writeable again: closedByHand() needs it.
        BATON_CHECK(m_database.read(
            QStringLiteral(
                "select recovery_uid from baton_step where kind = ? and state = 'done' and (target, started_at) in "
                "(select target, max(started_at) from baton_step where kind in (?, ?) and state = 'done' group by target)"),
            {toString(StepKind::SetReadOnly), toString(StepKind::SetReadOnly), toString(StepKind::SetWriteable)},
            [&](const Row &row) { uids.removeAll(row.text(0)); }));
        for (const QString &uid : uids) {
            BATON_CHECK(m_database.write(QStringLiteral("delete from baton_step where recovery_uid = ?"), {uid}));
            BATON_CHECK(m_database.write(QStringLiteral("delete from baton_plan where recovery_uid = ?"), {uid}));
        }
        return Done{};
    });
}

} // namespace baton
