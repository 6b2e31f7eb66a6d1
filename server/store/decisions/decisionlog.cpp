// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionlog.h"

#include "server/store/decisions/decisionhandlers.h"
#include "server/store/raft/storecommands.h"
#include "server/store/tables/instancecolumns.h"

#include <QJsonDocument>

namespace baton {
namespace {

QString stateText(Outcome::State state)
{
    return state == Outcome::State::Applied ? QStringLiteral("applied") : QStringLiteral("rejected");
}

/// What became of an earlier submission of the same uuid; nothing when there was none.
Result<std::optional<Outcome>> earlier(Database &database, const QString &uuid)
{
    std::optional<Outcome> outcome;
    BATON_CHECK(database.read(
        QStringLiteral("select state, message, result from baton_command where uuid = ?"), {uuid}, [&](const Row &row) {
            const bool was = row.text(0) == stateText(Outcome::State::Applied);
            outcome = Outcome{was ? Outcome::State::Applied : Outcome::State::Rejected, row.text(1),
                              QJsonDocument::fromJson(row.text(2).toUtf8()).object()};
        }));
    return outcome;
}

Status record(Database &database, const Decision &decision, const Outcome &outcome)
{
    BATON_CHECK(database.write(
        QStringLiteral("insert into baton_command (uuid, kind, originator, at, state, message, result) values "
                       "(?, ?, ?, ?, ?, ?, ?)"),
        {decision.uuid, toString(decision.kind), sqlText(decision.originator), toMicroseconds(decision.at),
         stateText(outcome.state), sqlText(outcome.message),
         QString::fromUtf8(QJsonDocument(outcome.result).toJson(QJsonDocument::Compact))}));
    return Done{};
}

/// Tries the decision on this backend, and returns the command for the log.
Result<StoreCommand> commandFor(Database &database, Decision decision)
{
    const Result<int> tried = database.rehearse([&]() -> Status {
        // Each node names clusters by its own probes, and one may still call another cluster so.
        if (decision.kind == DecisionKind::ForgetCluster) {
            QList<InstanceKey> servers;
            BATON_CHECK(
                database.read(QStringLiteral("select hostname, port from database_instance where cluster_name = ?"),
                              {decision.body[u"cluster"].toString()}, [&](const Row &row) {
                                  servers.append({row.text(0), int(row.number(1))});
                              }));
            decision.body.insert(QStringLiteral("servers"), keysToList(servers));
        }
        BATON_CHECK(applyOnce(database, decision));
        // Another node may not have discovered the server yet.
        if (decision.kind == DecisionKind::Forget)
            decision.body.insert(QStringLiteral("isKnown"), true);
        return Done{};
    });
    // Decisions hold what people typed. One that this backend fails at would stop every node's, for good, once it stood in the log.
    if (!tried.ok() && tried.error().code == ErrorCode::Storage && !database.breaksConstraint(tried.error()))
        return tried.error().within(toString(decision.kind));
    return storeCommand(StoreOperation::Decide, decision);
}

} // namespace

const QList<DecisionRow> &decisionRows()
{
    static const QList<DecisionRow> rows = {
        {DecisionKind::BeginDowntime, u"begin-downtime", applyBeginDowntime},
        {DecisionKind::EndDowntime, u"end-downtime", applyEndDowntime},
        {DecisionKind::BeginMaintenance, u"begin-maintenance", applyBeginMaintenance},
        {DecisionKind::EndMaintenance, u"end-maintenance", applyEndMaintenance},
        {DecisionKind::RegisterCandidate, u"register-candidate", applyRegisterCandidate},
        {DecisionKind::RegisterFailureDetection, u"register-failure-detection", applyRegisterDetection},
        {DecisionKind::WriteRecovery, u"write-recovery", applyWriteRecovery},
        {DecisionKind::WriteRecoveryStep, u"write-recovery-step", applyWriteRecoveryStep},
        {DecisionKind::ResolveRecovery, u"resolve-recovery", applyResolveRecovery},
        {DecisionKind::AckRecovery, u"ack-recovery", applyAckRecovery},
        {DecisionKind::SetClusterAlias, u"set-cluster-alias", applySetClusterAlias},
        {DecisionKind::SetClusterAliasOverride, u"set-cluster-alias-manual-override", applySetClusterAliasOverride},
        {DecisionKind::SetClusterDomain, u"set-cluster-domain", applySetClusterDomain},
        {DecisionKind::RegisterHostnameUnresolve, u"register-hostname-unresolve", applyRegisterHostnameUnresolve},
        {DecisionKind::DisableGlobalRecoveries, u"disable-global-recoveries", applyDisableRecoveries},
        {DecisionKind::EnableGlobalRecoveries, u"enable-global-recoveries", applyEnableRecoveries},
        {DecisionKind::Discover, u"discover", applyDiscover},
        {DecisionKind::Forget, u"forget", applyForget},
        {DecisionKind::ForgetCluster, u"forget-cluster", applyForgetCluster},
        {DecisionKind::PutTag, u"put-instance-tag", applyPutTag},
        {DecisionKind::DeleteTag, u"delete-instance-tag", applyDeleteTag},
        {DecisionKind::DeleteTagEverywhere, u"delete-tag-everywhere", applyDeleteTagEverywhere},
        {DecisionKind::SubmitPool, u"submit-pool-instances", applySubmitPool},
        {DecisionKind::PutHostAttribute, u"put-host-attribute", applyPutHostAttribute},
        {DecisionKind::PutKeyValues, u"put-key-value", applyPutKeyValues},
        {DecisionKind::RegisterAccessToken, u"register-access-token", applyRegisterAccessToken},
        {DecisionKind::AcquireAccessToken, u"acquire-access-token", applyAcquireAccessToken},
        {DecisionKind::RenewLostInRecovery, u"renew-lost-in-recovery", applyRenewLostInRecovery},
        {DecisionKind::RenameCluster, u"rename-cluster", applyRenameCluster},
    };
    return rows;
}

QString toString(DecisionKind kind)
{
    return QString::fromUtf16(decisionRows().at(int(kind)).word);
}

Outcome applied(const QJsonObject &result)
{
    return {Outcome::State::Applied, {}, result};
}

Outcome rejected(const QString &why, const QJsonObject &result)
{
    return {Outcome::State::Rejected, why, result};
}

Result<InstanceKey> keyOf(const Decision &decision)
{
    const InstanceKey key = keyFromText(decision.body[u"key"].toString());
    if (!key.isValid())
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("\"%1\" names no server").arg(decision.body[u"key"].toString())};
    return key;
}

Result<Outcome> applyOnce(Database &database, const Decision &decision)
{
    BATON_TRY(before, earlier(database, decision.uuid));
    if (before)
        return *before;
    BATON_TRY(outcome, decisionRows().at(int(decision.kind)).apply(database, decision));
    BATON_CHECK(record(database, decision, outcome));
    return outcome;
}

/// A failover would wait for these syncs, and the record of its first step syncs them anyway.
static Sync syncOf(DecisionKind kind)
{
    using enum DecisionKind;
    const bool isLater = kind == RegisterFailureDetection || kind == WriteRecovery || kind == WriteRecoveryStep;
    return isLater ? Sync::Later : Sync::AtCommit;
}

Outcome StoreDecisionLog::submit(const Decision &decision)
{
    if (decision.uuid.isEmpty() || decision.schemaVersion > Decision::kSchemaVersion)
        return rejected(
            QStringLiteral("%1: made by a newer Baton, or without a uuid; install the newer program here too")
                .arg(toString(decision.kind)));
    if (ReplicatedLog *log = m_database.log()) {
        const Result<StoreCommand> command = commandFor(m_database, decision);
        return command.ok() ? log->commit(*command)
                            : Outcome{Outcome::State::Unknown, command.error().message, {}, false};
    }
    Outcome outcome;
    bool isWritten = false; // all but the end of the transaction, whose answer may be lost
    const auto apply = [&]() -> Status {
        isWritten = false;
        BATON_TRY(now, applyOnce(m_database, decision));
        outcome = now;
        isWritten = true;
        return Done{};
    };
    const Status done = m_database.transaction(apply, syncOf(decision.kind));
    if (done.ok())
        return outcome;
    const Error error = done.error().within(toString(decision.kind));
    const bool known = error.code != ErrorCode::Storage && error.code != ErrorCode::Internal;
    return {known ? Outcome::State::Rejected : Outcome::State::Unknown, error.message, {}, isWritten};
}

Status DecisionLog::post(const Decision &decision)
{
    return statusOf(submit(decision));
}

Status StoreDecisionLog::post(const Decision &decision)
{
    ReplicatedLog *log = m_database.log();
    if (!log)
        return DecisionLog::post(decision);
    BATON_TRY(command, commandFor(m_database, decision));
    return log->append(command);
}

Status StoreDecisionLog::purge(Wall before)
{
    if (m_database.log())
        return commitChore(m_database, storeCommand(StoreOperation::PurgeDecisions, before));
    BATON_CHECK(m_database.write(QStringLiteral("delete from baton_command where at < ?"), {toMicroseconds(before)}));
    return Done{};
}

} // namespace baton
