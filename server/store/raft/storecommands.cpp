// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/raft/storecommands.h"

#include "server/store/decisions/decisionhandlers.h"
#include "server/store/decisions/decisions.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/tables/clusternametable.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/nametable.h"
#include "server/store/tables/nodetable.h"
#include "server/store/tables/requesttable.h"

#include <QJsonDocument>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

/// A command on the store that runs it: its arguments by their number.
struct Call {
    Database &database;
    QJsonArray arguments;

    QString text(int number) const { return arguments.at(number).toString(); }
    bool flag(int number) const { return arguments.at(number).toBool(); }
    Duration duration(int number) const { return Duration(arguments.at(number).toInteger()); }
    Wall time(int number) const { return fromMicroseconds(arguments.at(number).toInteger()); }
    InstanceKey key(int number) const { return keyFromText(text(number)); }
    QJsonObject object(int number) const { return arguments.at(number).toObject(); }
    /// The plans, as the process that the first argument names sees them.
    PlanTable plans() const
    {
        const QJsonArray owner = arguments.at(0).toArray();
        return owner.isEmpty() ? PlanTable(database)
                               : PlanTable(database, PlanOwner{owner.at(0).toString(), owner.at(1).toString()});
    }
    ChangeRequest request() const { return {text(0), text(1)}; }
};

Error fromNewerBaton(const QString &what)
{
    return {ErrorCode::Storage,
            u"the raft log holds %1, which a newer Baton wrote; install the newer program here too"_s.arg(what)};
}

Result<Plan> loggedPlan(const QJsonObject &json)
{
    const Result<Plan> plan = planFromJson(json);
    return plan.ok() ? plan : fromNewerBaton(u"a plan (%1)"_s.arg(plan.error().message));
}

Result<Outcome> outcomeOf(const Status &done)
{
    return done.ok() ? Result<Outcome>(applied()) : done.error();
}

Result<Outcome> runDecide(const Call &call)
{
    const QJsonObject json = call.object(0);
    const QString word = json[u"kind"].toString();
    const auto row = std::find_if(decisionRows().cbegin(), decisionRows().cend(),
                                  [&word](const DecisionRow &one) { return word == QStringView(one.word); });
    if (row == decisionRows().cend() || json[u"version"].toInt() > Decision::kSchemaVersion)
        return fromNewerBaton(u"the decision %1"_s.arg(word));
    const Decision decision{json[u"uuid"].toString(),
                            json[u"version"].toInt(),
                            json[u"by"].toString(),
                            fromMicroseconds(json[u"at"].toInteger()),
                            row->kind,
                            json[u"body"].toObject()};
    if (decision.body.contains(u"plan") && decision.kind == DecisionKind::WriteRecovery)
        BATON_CHECK(loggedPlan(decision.body[u"plan"].toObject()));
    const Result<Outcome> outcome = applyOnce(call.database, decision);
    return outcome.ok() ? outcome : outcome.error().within(word);
}

/// The lease goes to the process that leads the group, and plans of other processes are free for it at once: they cannot record a step.
Result<Outcome> runLead(const Call &call)
{
    NodeTable nodes(call.database);
    BATON_TRY(holds, nodes.attemptElection(call.text(0), call.text(1), call.time(2)));
    if (!holds)
        BATON_CHECK(nodes.grabElection(call.text(0), call.text(1), call.time(2)));
    return outcomeOf(PlanTable(call.database, PlanOwner{call.text(0), call.text(1)}).freeServicesPlans());
}

Result<Outcome> runListServers(const Call &call)
{
    InstanceTable instances(call.database);
    BATON_CHECK(instances.addStubs(keysFromText(call.text(0))));
    return outcomeOf(instances.forgetAll(keysFromText(call.text(1))));
}

Result<Outcome> runSavePlan(const Call &call)
{
    BATON_TRY(plan, loggedPlan(call.object(2)));
    BATON_TRY(state, parsePlanState(call.text(4)));
    const Holding holding = call.flag(5) ? Holding::Servers : Holding::Nothing;
    PlanTable plans = call.plans();
    plans.storeRepairsIf([allKnowRepairs = call.flag(6)] { return allKnowRepairs; }); // entries of 0.10.0 lack it
    return outcomeOf(plans.savePlan(call.text(1), plan, call.time(3), state, holding));
}

Result<Outcome> runReplacePlan(const Call &call)
{
    BATON_TRY(plan, loggedPlan(call.object(2)));
    return outcomeOf(call.plans().replacePlan(call.text(1), plan, call.time(3)));
}

template<Status (PlanTable::*record)(const StepRecord &)>
Result<Outcome> runStepRecord(const Call &call)
{
    const QJsonObject json = call.object(1);
    BATON_TRY(plan, loggedPlan(json[u"step"].toObject()));
    return outcomeOf((call.plans().*record)(
        {json[u"uid"].toString(), json[u"stage"].toInt(), plan.stages.value(0).steps.value(0),
         stepStateFrom(json[u"state"].toString()), fromMicroseconds(json[u"started"].toInteger()),
         fromMicroseconds(json[u"ended"].toInteger()), Duration(json[u"took"].toInteger()), json[u"outcome"].toString(),
         json[u"prior"].toObject()}));
}

Result<Outcome> runClaimPlan(const Call &call)
{
    BATON_TRY(isOurs, call.plans().claimPlan(call.text(1)));
    return applied({{u"isOurs"_s, isOurs}});
}

Result<Outcome> runClosePlan(const Call &call)
{
    BATON_TRY(state, parsePlanState(call.text(1)));
    return outcomeOf(PlanTable(call.database).closePlan(call.text(0), state, call.time(2)));
}

struct OperationRow {
    StoreOperation operation;
    QStringView word; ///< in the log
    Result<Outcome> (*run)(const Call &);
};

// Rows read as a table.
// clang-format off
/// In the order of the enumeration.
constexpr OperationRow kOperationRows[] = {
    {StoreOperation::Decide, u"decide", runDecide},
    {StoreOperation::Lead, u"lead", runLead},
    {StoreOperation::ListServers, u"list-servers", runListServers},
    {StoreOperation::SavePlan, u"save-plan", runSavePlan},
    {StoreOperation::ReplacePlan, u"replace-plan", runReplacePlan},
    {StoreOperation::BeginStep, u"begin-step", runStepRecord<&PlanTable::beginStep>},
    {StoreOperation::EndStep, u"end-step", runStepRecord<&PlanTable::endStep>},
    {StoreOperation::RenewPlan, u"renew-plan",
     [](const Call &c) { return outcomeOf(c.plans().stillOurs(c.text(1))); }},
    {StoreOperation::ClaimPlan, u"claim-plan", runClaimPlan},
    {StoreOperation::ClosePlan, u"close-plan", runClosePlan},
    {StoreOperation::BeginRequest, u"begin-request",
     [](const Call &c) { return outcomeOf(RequestTable(c.database).note(c.request(), c.text(2))); }},
    {StoreOperation::EndRequest, u"end-request",
     [](const Call &c) { return outcomeOf(RequestTable(c.database).end(c.request())); }},
    {StoreOperation::ReleaseRequest, u"release-request",
     [](const Call &c) { return outcomeOf(RequestTable(c.database).release(c.request(), c.text(2))); }},
    {StoreOperation::RenameServer, u"rename-server",
     [](const Call &c) { return outcomeOf(DecisionTable(c.database).rename(c.key(0), c.key(1), c.flag(2))); }},
    {StoreOperation::ExpireMarks, u"expire-marks",
     [](const Call &c) { return outcomeOf(DecisionTable(c.database).expire(c.time(0), c.duration(1))); }},
    {StoreOperation::ExpireBlocks, u"expire-blocks",
     [](const Call &c) { return outcomeOf(RecoveryTable(c.database).expireBlocks(c.duration(0), c.duration(1), c.time(2))); }},
    {StoreOperation::ExpireAliases, u"expire-aliases",
     [](const Call &c) { return outcomeOf(ClusterNameTable(c.database).expireAliases(c.time(0))); }},
    {StoreOperation::ExpireDomains, u"expire-domains",
     [](const Call &c) { return outcomeOf(ClusterNameTable(c.database).expireDomains(c.time(0))); }},
    {StoreOperation::ExpireVirtualNames, u"expire-virtual-names",
     [](const Call &c) { return outcomeOf(NameTable(c.database).expireVirtualNames(c.time(0))); }},
    {StoreOperation::PurgeMarks, u"purge-marks",
     [](const Call &c) { return outcomeOf(DecisionTable(c.database).purge(c.time(0), c.time(1), c.time(2))); }},
    {StoreOperation::PurgeRecoveries, u"purge-recoveries",
     [](const Call &c) { return outcomeOf(RecoveryTable(c.database).purge(c.time(0))); }},
    {StoreOperation::PurgeDecisions, u"purge-decisions",
     [](const Call &c) { return outcomeOf(StoreDecisionLog(c.database).purge(c.time(0))); }},
};
// clang-format on

constexpr bool hasEveryOperationInOrder()
{
    for (size_t number = 0; number < std::size(kOperationRows); ++number) {
        if (size_t(kOperationRows[number].operation) != number)
            return false;
    }
    return std::size(kOperationRows) == size_t(StoreOperation::PurgeDecisions) + 1;
}
static_assert(hasEveryOperationInOrder());

} // namespace

QJsonValue argument(const InstanceKey &key)
{
    return keyToText(key);
}

QJsonValue argument(const QList<InstanceKey> &keys)
{
    return keysToList(keys);
}

QJsonValue argument(const Plan &plan)
{
    return toJson(plan);
}

QJsonValue argument(const StepRecord &record)
{
    Plan alone;
    alone.stages.append(Stage{{}, {record.step}, false, false});
    return QJsonObject{{u"uid"_s, record.recoveryUid},
                       {u"stage"_s, record.stage},
                       {u"step"_s, toJson(alone)},
                       {u"state"_s, toString(record.state)},
                       {u"started"_s, argument(record.started)},
                       {u"ended"_s, argument(record.ended)},
                       {u"took"_s, argument(record.took)},
                       {u"outcome"_s, record.outcome},
                       {u"prior"_s, record.prior}};
}

QJsonValue argument(const std::optional<PlanOwner> &owner)
{
    return owner ? QJsonArray{owner->host, owner->token} : QJsonArray();
}

QJsonValue argument(const Decision &decision)
{
    return QJsonObject{{u"uuid"_s, decision.uuid},           {u"version"_s, decision.schemaVersion},
                       {u"by"_s, decision.originator},       {u"at"_s, argument(decision.at)},
                       {u"kind"_s, toString(decision.kind)}, {u"body"_s, decision.body}};
}

QByteArray entryOf(const StoreCommand &command, Wall at)
{
    const QJsonArray entry{kOperationRows[size_t(command.operation)].word.toString(), argument(at), command.arguments};
    return QJsonDocument(entry).toJson(QJsonDocument::Compact);
}

Result<Outcome> runEntry(Database &database, const QByteArray &entry)
{
    const QJsonArray parts = QJsonDocument::fromJson(entry).array();
    const QString word = parts.at(0).toString();
    for (const OperationRow &row : kOperationRows) {
        if (row.word != word)
            continue;
        database.setReplayTime(fromMicroseconds(parts.at(1).toInteger()));
        return row.run({database, parts.at(2).toArray()});
    }
    return fromNewerBaton(u"the command \"%1\""_s.arg(word));
}

Outcome refusal(const Error &error)
{
    return rejected(error.message, {{u"code"_s, int(error.code)}});
}

Status statusOf(const Outcome &outcome, ErrorCode unknown)
{
    if (outcome.applied())
        return Done{};
    const bool isRefused = outcome.state == Outcome::State::Rejected;
    return Error{isRefused ? ErrorCode(outcome.result[u"code"].toInt(int(ErrorCode::Conflict))) : unknown,
                 outcome.message};
}

Status commitChore(Database &database, const StoreCommand &command)
{
    ReplicatedLog &log = *database.log();
    if (!log.leads())
        return Done{};
    BATON_TRY(rows, database.rehearse([&]() -> Status {
        BATON_CHECK(runEntry(database, entryOf(command, log.now())));
        return Done{};
    }));
    const Outcome outcome = rows > 0 ? log.commit(command) : applied();
    return outcome.state == Outcome::State::Unknown ? Done{} : statusOf(outcome);
}

} // namespace baton
