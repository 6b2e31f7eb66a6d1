// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/upkeep.h"
#include "model/readiness/protection.h"
#include "model/text/simpleduration.h"
#include "model/topology/fleetquestions.h"
#include "server/api/handlers/markhandling.h"

namespace baton {

using Handling = void (*)(const HandlerParts &, const ApiRequest &, const Responder &);

static void beginDowntime(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto duration = parseSimpleDuration(request.value("duration"));
    if (!duration)
        return responder.answer(errorReply(duration.error()));
    const QString owner = request.value("owner");
    const QString by = request.user().isEmpty() ? owner : request.user();
    decideAbout(parts, request, responder, QStringLiteral("Downtime begun"),
                [&marking = parts.marking, by, owner, reason = request.value("reason"), duration = *duration](
                    const InstanceKey &key) { return marking.beginDowntime(by, key, owner, reason, duration); });
}

static void endDowntime(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    decideAbout(parts, request, responder, QStringLiteral("Downtime ended"),
                [&marking = parts.marking, by = decider(request)](const InstanceKey &key) -> Status {
                    BATON_CHECK(marking.endDowntime(by, key));
                    return Done{};
                });
}

static void beginMaintenance(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = serverNamed(parts, request);
    if (!key)
        return responder.answer(errorReply(key.error()));
    const auto duration = parseSimpleDuration(request.query(QStringLiteral("duration")));
    if (!duration)
        return responder.answer(errorReply(duration.error()));
    const QString owner = request.value("owner");
    const QString by = request.user().isEmpty() ? owner : request.user();
    parts.work.ask<qint64>(
        [&marking = parts.marking, key = *key, by, owner, reason = request.value("reason"), duration = *duration] {
            return marking.beginMaintenance(by, key, owner, reason, duration);
        },
        [responder, key = *key, warning = unknownNote(*parts.fleet.fleet(), *key)](const Result<qint64> &begun) {
            if (!begun) // upstream's answer has the id, which is 0 then
                return responder.answer(errorReply(begun.error().message, 500, "0"));
            responder.answer(
                warned(okReply(QStringLiteral("Maintenance begun: %1").arg(key.toString()), toJson(key)), warning));
        });
}

static void endMaintenance(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const QString by = decider(request);
    if (!request.has("maintenanceKey")) {
        return decideAbout(parts, request, responder, QStringLiteral("Maintenance ended"),
                           [&marking = parts.marking, by](const InstanceKey &key) -> Status {
                               BATON_CHECK(marking.endMaintenance(by, key));
                               return Done{};
                           });
    }
    bool isNumber = false;
    const qint64 id = request.value("maintenanceKey").toLongLong(&isNumber);
    if (!isNumber)
        return responder.answer(errorReply(
            QStringLiteral("%1 is no maintenance key, which is a number").arg(request.value("maintenanceKey"))));
    answerFrom<bool>(
        parts, responder, [&marking = parts.marking, by, id] { return marking.endMaintenance(by, id); },
        [id](const bool &) {
            return okReply(QStringLiteral("Maintenance ended: %1").arg(id), QByteArray::number(id));
        });
}

static void inMaintenance(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = serverNamed(parts, request);
    if (!key)
        return responder.answer(errorReply(key.error()));
    answerFrom<bool>(
        parts, responder, [&book = parts.marking.book(), key = *key] { return book.inMaintenance(key); },
        [key = *key](const bool &locked) {
            return okReply(locked ? QStringLiteral("true") : QStringLiteral("false"),
                           toJson(locked ? key.toString() : QString()));
        });
}

static void maintenance(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    answerFrom<QList<Maintenance>>(
        parts, responder, [&book = parts.marking.book()] { return book.maintenance(); },
        [parts](const QList<Maintenance> &locks) {
            const WireContext &context = parts.context();
            return jsonReply(
                jsonList(locks, [&context](JsonWriter &out, const Maintenance &lock) { write(out, lock, context); }));
        });
}

static void registerCandidate(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto rule = parsePromotionRule(request.value("promotionRule"));
    if (!rule)
        return responder.answer(errorReply(rule.error()));
    decideAbout(parts, request, responder, QStringLiteral("Candidate registered"),
                [&marking = parts.marking, by = decider(request), rule = *rule](const InstanceKey &key) {
                    return marking.registerCandidate(by, key, rule);
                });
}

static void setVirtualName(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    // Without a name in the path, the virtual name is taken away.
    const bool gives = request.has("virtualname");
    decideAbout(parts, request, responder,
                gives ? QStringLiteral("Virtual name registered") : QStringLiteral("Virtual name removed"),
                [&marking = parts.marking, by = decider(request), name = request.value("virtualname")](
                    const InstanceKey &key) { return marking.setVirtualName(by, key, name); });
}

static void bulkPromotionRules(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    answerFrom<QList<PromotionMark>>(
        parts, responder, [&book = parts.marking.book()] { return book.candidates(); },
        [parts](const QList<PromotionMark> &marks) {
            if (marks.isEmpty())
                return jsonReply("null");
            const WireContext &context = parts.context();
            const Duration expiry = parts.marking.book().policy().candidateExpiry;
            return jsonReply(jsonList(
                marks, [&](JsonWriter &out, const PromotionMark &mark) { write(out, mark, expiry, context); }));
        });
}

static HttpReply bulkInstances(const HandlerParts &parts)
{
    const FleetPtr fleet = parts.fleet.fleet();
    return jsonReply(fleet->servers.isEmpty() ? QByteArray("null") : toJson(fleet->servers.keys()));
}

/// Baton advises read_only=ON at each start wherever it makes a restarted master writable itself.
static QString adviceOnReadOnly(const ServerPtr &server, const Policy &policy)
{
    if (!server || (!policy.recoverNonWriteableMaster && warningOfForget(*server).isEmpty()))
        return {};
    const Instance &master = server->instance;
    const bool canPersist = master.version.isMySqlFamily() && master.version.isAtLeast(8);
    return QStringLiteral(
               "Baton no longer makes %1 writable after a restart. Remove read_only and super_read_only from "
               "its my.cnf%2, or it stays read-only then.")
        .arg(master.key.toString(),
             canPersist ? QStringLiteral(", and run RESET PERSIST IF EXISTS read_only there") : QString());
}

/// Ends the durability policy of a cluster that is about to be forgotten as a whole. Returns what to restore then, or a warning if a policy stays in effect.
static QString endPolicyOf(const HttpPorts &ports, const ClusterPtr &cluster, const ServerPtr &server, bool isWhole)
{
    const QString warning = server ? warningOfForget(*server) : QString();
    const bool isEnded = !warning.isEmpty() && (isWhole || cluster->servers.size() == 1) && ports.endPolicy
        && ports.endPolicy(server->key());
    return isEnded ? adviceAfterPolicy(server->instance) + u'.' : warning;
}

static void forget(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = serverNamed(parts, request);
    if (!key)
        return responder.answer(errorReply(key.error()));
    const FleetPtr fleet = parts.fleet.fleet();
    answerFrom<QString>(
        parts, responder,
        [&ports = parts.ports, fleet, key = *key, by = decider(request)]() -> Result<QString> {
            const QString warning = endPolicyOf(ports, fleet->clusterOf(key), fleet->find(key), false);
            BATON_CHECK(ports.marking.forget(by, key));
            const QString said = warning.isEmpty() ? unknownNote(*fleet, key) : warning;
            return (said + u' ' + ports.marking.warningOfSeed(key)).trimmed();
        },
        [key = *key](const QString &warning) {
            return warned(okReply(QStringLiteral("Forgotten: %1").arg(key.toString()), toJson(key)), warning);
        });
}

static void forgetCluster(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto found = parts.clusters.byHint(request.value("clusterHint"));
    if (!found)
        return responder.answer(errorReply(found.error()));
    const QString advice = adviceOnReadOnly((*found)->master(), parts.ports.policy);
    answerFrom<HttpReply>(
        parts, responder,
        [&ports = parts.ports, cluster = *found, by = decider(request), advice]() -> Result<HttpReply> {
            const QString warning = (advice + u' ' + endPolicyOf(ports, cluster, cluster->master(), true)).trimmed();
            BATON_TRY(servers, ports.marking.forgetCluster(by, cluster->name));
            return warned(okReply(QStringLiteral("Cluster forgotten: %1, %2 servers").arg(cluster->name).arg(servers)),
                          warning);
        },
        [](const HttpReply &reply) { return reply; });
}

static void setClusterAlias(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const QString name = clusterNameOf(parts, request.value("clusterName"));
    const QString alias = request.query(QStringLiteral("alias"));
    answerFrom<Done>(
        parts, responder,
        [&marking = parts.marking, by = decider(request), name, alias] {
            return marking.setClusterAlias(by, name, alias);
        },
        [name, alias](const Done &) {
            return okReply(alias.isEmpty() ? QStringLiteral("Cluster %1 has no alias of its own now").arg(name)
                                           : QStringLiteral("Cluster %1 now has alias '%2'").arg(name, alias));
        });
}

static void audit(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const int page = std::clamp(request.value("page").toInt(), 0, 1'000'000);
    std::optional<InstanceKey> key;
    if (const auto given = serverNamed(parts, request); given && request.has("host"))
        key = *given;
    answerFrom<QList<AuditEntry>>(
        parts, responder, [&book = parts.marking.book(), page, key] { return book.audit(page, key); },
        [parts](const QList<AuditEntry> &entries) {
            const WireContext &context = parts.context();
            return jsonReply(jsonList(
                entries, [&context](JsonWriter &out, const AuditEntry &entry) { write(out, entry, context); }));
        });
}

void bindMarkHandlers(Api &api, const HandlerParts &parts)
{
    static constexpr std::pair<OperationId, Handling> kHandlings[] = {
        {OperationId::BeginDowntime, beginDowntime},
        {OperationId::EndDowntime, endDowntime},
        {OperationId::BeginMaintenance, beginMaintenance},
        {OperationId::EndMaintenance, endMaintenance},
        {OperationId::InMaintenance, inMaintenance},
        {OperationId::MaintenanceList, maintenance},
        {OperationId::RegisterCandidate, registerCandidate},
        {OperationId::RegisterHostnameUnresolve, setVirtualName},
        {OperationId::DeregisterHostnameUnresolve, setVirtualName},
        {OperationId::BulkPromotionRules, bulkPromotionRules},
        {OperationId::Forget, forget},
        {OperationId::ForgetCluster, forgetCluster},
        {OperationId::SetClusterAlias, setClusterAlias},
        {OperationId::Audit, audit},
    };
    for (const auto &[id, handling] : kHandlings)
        api.bind(id,
                 [parts, handling = handling](const ApiRequest &r, const Responder &to) { handling(parts, r, to); });
    api.bind(OperationId::BulkInstances, atOnce([parts](const ApiRequest &) { return bulkInstances(parts); }));
}

} // namespace baton
