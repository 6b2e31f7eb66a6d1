// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/decisions/decisionlog.h"

namespace baton {

/// Applies one decision inside the transaction that its caller opened. An error rolls everything back: Storage means that it is not
/// known whether the decision holds, any other code that it is refused.
using DecisionHandler = Result<Outcome> (*)(Database &database, const Decision &decision);

struct DecisionRow {
    DecisionKind kind;
    const char16_t *word; ///< of the replicated log
    DecisionHandler apply;
};
/// One row per kind, in the order of the enumeration.
const QList<DecisionRow> &decisionRows();

/// Applies the decision and records its uuid, or tells what became of it before. Inside the caller's transaction; errors as above.
Result<Outcome> applyOnce(Database &database, const Decision &decision);

// The handlers, by area.
Result<Outcome> applyBeginDowntime(Database &database, const Decision &decision);
Result<Outcome> applyEndDowntime(Database &database, const Decision &decision);
Result<Outcome> applyBeginMaintenance(Database &database, const Decision &decision);
Result<Outcome> applyEndMaintenance(Database &database, const Decision &decision);
Result<Outcome> applyRegisterCandidate(Database &database, const Decision &decision);
Result<Outcome> applyPutTag(Database &database, const Decision &decision);
Result<Outcome> applyDeleteTag(Database &database, const Decision &decision);
Result<Outcome> applyDeleteTagEverywhere(Database &database, const Decision &decision);
Result<Outcome> applySubmitPool(Database &database, const Decision &decision);
Result<Outcome> applyPutHostAttribute(Database &database, const Decision &decision);
Result<Outcome> applyPutKeyValues(Database &database, const Decision &decision);
Result<Outcome> applyRegisterAccessToken(Database &database, const Decision &decision);
Result<Outcome> applyAcquireAccessToken(Database &database, const Decision &decision);
Result<Outcome> applyRenewLostInRecovery(Database &database, const Decision &decision);
Result<Outcome> applyDiscover(Database &database, const Decision &decision);
Result<Outcome> applyForget(Database &database, const Decision &decision);
Result<Outcome> applyForgetCluster(Database &database, const Decision &decision);
Result<Outcome> applyRegisterDetection(Database &database, const Decision &decision);
Result<Outcome> applyWriteRecovery(Database &database, const Decision &decision);
Result<Outcome> applyWriteRecoveryStep(Database &database, const Decision &decision);
Result<Outcome> applyResolveRecovery(Database &database, const Decision &decision);
Result<Outcome> applyAckRecovery(Database &database, const Decision &decision);
Result<Outcome> applySetClusterAlias(Database &database, const Decision &decision);
Result<Outcome> applySetClusterAliasOverride(Database &database, const Decision &decision);
Result<Outcome> applySetClusterDomain(Database &database, const Decision &decision);
Result<Outcome> applyRenameCluster(Database &database, const Decision &decision);
Result<Outcome> applyRegisterHostnameUnresolve(Database &database, const Decision &decision);
Result<Outcome> applyDisableRecoveries(Database &database, const Decision &decision);
Result<Outcome> applyEnableRecoveries(Database &database, const Decision &decision);

// What handlers and makers share.
/// A decision of this kind with a fresh uuid.
Decision makeDecision(DecisionKind kind, const QString &originator, Wall at, const QJsonObject &body = {});
Outcome applied(const QJsonObject &result = {});
Outcome rejected(const QString &why, const QJsonObject &result = {});
/// The server a decision is about (body member `key`); InvalidArgument when it names none.
Result<InstanceKey> keyOf(const Decision &decision);

} // namespace baton
