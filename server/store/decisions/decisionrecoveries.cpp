// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionhandlers.h"

#include "model/planning/failedhooks.h"
#include "model/planning/switchover/hooksnotundone.h"
#include "server/store/recoveries/acknowledgements.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/tables/instancecolumns.h"

#include <QJsonArray>

namespace baton {
namespace {

QJsonObject registrationToJson(const Registration &r)
{
    QJsonObject json = {{QStringLiteral("registered"), r.registered},
                        {QStringLiteral("gate"), int(r.gate)},
                        {QStringLiteral("why"), r.why},
                        {QStringLiteral("blockingUid"), r.blockingUid},
                        {QStringLiteral("blockLeft"), qint64(r.blockLeft.count())}};
    if (r.registered)
        json.insert(QStringLiteral("recovery"), recoveryToJson(r.recovery));
    return json;
}

} // namespace

Result<Outcome> applyRegisterDetection(Database &database, const Decision &decision)
{
    const Detection detection = detectionFromJson(decision.body[u"detection"].toObject());
    if (!detection.key.isValid())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("the detection names no server")};
    BATON_TRY(outcome,
              RecoveryTable(database).registerDetection(detection, Duration(decision.body[u"block"].toInteger())));
    return applied({{QStringLiteral("id"), outcome.id}, {QStringLiteral("isNew"), outcome.isNew}});
}

Result<Outcome> applyWriteRecovery(Database &database, const Decision &decision)
{
    RegistrationRules rules;
    rules.block = {Duration(decision.body[u"block"].toInteger()), decision.body[u"failovers"].toInt(1)};
    rules.forced = decision.body[u"forced"].toBool();
    rules.leased = decision.body[u"leased"].toBool();
    const Recovery recovery = recoveryFromJson(decision.body[u"recovery"].toObject());
    BATON_TRY(registration, RecoveryTable(database).registerRecovery(recovery, rules));
    if (registration.registered && decision.body.contains(u"plan")) {
        BATON_TRY(plan, planFromJson(decision.body[u"plan"].toObject()));
        PlanTable plans(database, PlanOwner{recovery.nodeHost, recovery.nodeToken});
        BATON_CHECK(plans.savePlan(recovery.uid, plan, recovery.start));
    }
    const QJsonArray notes = registration.registered ? decision.body[u"notes"].toArray() : QJsonArray();
    for (const QJsonValue &note : notes)
        BATON_CHECK(RecoveryTable(database).addAuditLine(recovery.uid, decision.at, note.toString()));
    const QJsonObject result = registrationToJson(registration);
    return registration.registered ? applied(result) : rejected(registration.why, result);
}

Result<Outcome> applyWriteRecoveryStep(Database &database, const Decision &decision)
{
    BATON_CHECK(RecoveryTable(database).addAuditLine(decision.body[u"uid"].toString(), decision.at,
                                                     decision.body[u"message"].toString()));
    return applied();
}

Result<Outcome> applyResolveRecovery(Database &database, const Decision &decision)
{
    const Recovery recovery = recoveryFromJson(decision.body[u"recovery"].toObject());
    RecoveryTable recoveries(database);
    BATON_CHECK(recoveries.resolve(recovery));
    if (const QString comment = decision.body[u"acknowledgement"].toString(); !comment.isEmpty()) {
        AckScope scope;
        scope.uid = recovery.uid;
        BATON_TRY(log, recoveries.auditLines(recovery.uid));
        const bool needsPerson =
            recovery.successful ? !failedHooks(log).isEmpty() : !hooksNotUndoneIn(recovery.errors).isEmpty();
        const QString by = needsPerson ? kNobodyYet.toString() : decision.originator;
        BATON_CHECK(recoveries.acknowledge(scope, by, comment, decision.at));
    }
    if (decision.body.contains(u"plan")) {
        BATON_TRY(state, parsePlanState(decision.body[u"plan"].toString()));
        BATON_CHECK(PlanTable(database).closePlan(recovery.uid, state, decision.at));
    }
    return applied();
}

Result<Outcome> applyAckRecovery(Database &database, const Decision &decision)
{
    AckScope scope;
    scope.all = decision.body[u"all"].toBool();
    scope.id = decision.body[u"id"].toInteger();
    scope.uid = decision.body[u"uid"].toString();
    scope.key = keyFromText(decision.body[u"key"].toString());
    scope.clusterName = decision.body[u"cluster"].toString();
    scope.clusterAlias = decision.body[u"alias"].toString();
    BATON_TRY(count,
              RecoveryTable(database).acknowledge(scope, decision.originator, decision.body[u"comment"].toString(),
                                                  decision.at));
    BATON_TRY(switchovers, acknowledgeHooksNotUndone(database, scope, decision.originator, decision.at));
    return applied({{QStringLiteral("acknowledged"), count + switchovers}});
}

namespace decision {

Registration registration(const Outcome &outcome)
{
    Registration r;
    r.registered = outcome.applied() && outcome.result[u"registered"].toBool();
    // Refused without a gate of its own: a plan holds one of the servers.
    const Gate otherwise =
        outcome.state == Outcome::State::Rejected ? Gate::RecoveryInProgress : Gate::BackendUnavailable;
    r.gate = r.registered ? Gate::Open : Gate(outcome.result[u"gate"].toInt(int(otherwise)));
    r.why = outcome.result.contains(u"why") ? outcome.result[u"why"].toString() : outcome.message;
    r.blockingUid = outcome.result[u"blockingUid"].toString();
    r.blockLeft = Duration(outcome.result[u"blockLeft"].toInteger());
    r.recovery = recoveryFromJson(outcome.result[u"recovery"].toObject());
    return r;
}

} // namespace decision

} // namespace baton
