// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionhandlers.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/tables/instancecolumns.h"

#include <QJsonArray>
#include <QUuid>

namespace baton {

Decision makeDecision(DecisionKind kind, const QString &originator, Wall at, const QJsonObject &body)
{
    return {QUuid::createUuid().toString(QUuid::WithoutBraces), Decision::kSchemaVersion, originator, at, kind, body};
}

namespace decision {
namespace {

Decision make(DecisionKind kind, const QString &originator, Wall at, const QJsonObject &body = {})
{
    return makeDecision(kind, originator, at, body);
}

QJsonObject keyBody(const InstanceKey &key)
{
    return {{QStringLiteral("key"), keyToText(key)}};
}

QJsonObject spanBody(const InstanceKey &key, const Downtime &span)
{
    return {{QStringLiteral("key"), keyToText(key)},
            {QStringLiteral("owner"), span.owner},
            {QStringLiteral("reason"), span.reason},
            {QStringLiteral("begin"), toMicroseconds(span.begin)},
            {QStringLiteral("end"), toMicroseconds(span.end)}};
}

QJsonObject clusterBody(const QString &clusterName, const QString &member = {}, const QString &value = {})
{
    QJsonObject body = {{QStringLiteral("cluster"), clusterName}};
    if (!member.isEmpty())
        body.insert(member, value);
    return body;
}

} // namespace

Decision beginDowntime(const QString &originator, Wall at, const InstanceKey &key, const Downtime &downtime)
{
    return make(DecisionKind::BeginDowntime, originator, at, spanBody(key, downtime));
}

Decision endDowntime(const QString &originator, Wall at, const InstanceKey &key, const QString &reason)
{
    QJsonObject body = keyBody(key);
    if (!reason.isEmpty())
        body.insert(QStringLiteral("reason"), reason);
    return make(DecisionKind::EndDowntime, originator, at, body);
}

Decision endPresentDowntime(const QString &originator, Wall at, const InstanceKey &key)
{
    Decision end = endDowntime(originator, at, key);
    end.body.insert(QStringLiteral("keepsLost"), true);
    return end;
}

Decision beginMaintenance(const QString &originator, Wall at, const InstanceKey &key, const Downtime &maintenance)
{
    return make(DecisionKind::BeginMaintenance, originator, at, spanBody(key, maintenance));
}

Decision endMaintenance(const QString &originator, Wall at, const InstanceKey &key)
{
    return make(DecisionKind::EndMaintenance, originator, at, keyBody(key));
}

Decision endMaintenance(const QString &originator, Wall at, qint64 id)
{
    return make(DecisionKind::EndMaintenance, originator, at, {{QStringLiteral("id"), id}});
}

Decision registerCandidate(const QString &originator, Wall at, const InstanceKey &key, PromotionRule rule)
{
    QJsonObject body = keyBody(key);
    body.insert(QStringLiteral("rule"), toString(rule));
    return make(DecisionKind::RegisterCandidate, originator, at, body);
}

Decision registerFailureDetection(const QString &originator, Wall at, const Detection &detection, Duration block)
{
    return make(
        DecisionKind::RegisterFailureDetection, originator, at,
        {{QStringLiteral("detection"), detectionToJson(detection)}, {QStringLiteral("block"), qint64(block.count())}});
}

Decision writeRecovery(const QString &originator, const Recovery &recovery, const RegistrationRules &rules,
                       const std::optional<Plan> &plan, const QStringList &notes)
{
    QJsonObject body{{QStringLiteral("recovery"), recoveryToJson(recovery)},
                     {QStringLiteral("notes"), QJsonArray::fromStringList(notes)},
                     {QStringLiteral("block"), qint64(rules.block.period.count())},
                     {QStringLiteral("failovers"), rules.block.failovers},
                     {QStringLiteral("forced"), rules.forced},
                     {QStringLiteral("leased"), rules.leased}};
    if (plan)
        body.insert(QStringLiteral("plan"), toJson(*plan));
    return make(DecisionKind::WriteRecovery, originator, recovery.start, body);
}

Decision writeRecoveryStep(const QString &originator, const RecoveryAuditLine &line)
{
    return make(DecisionKind::WriteRecoveryStep, originator, line.at,
                {{QStringLiteral("uid"), line.recoveryUid}, {QStringLiteral("message"), line.message}});
}

Decision resolveRecovery(const QString &originator, const Recovery &recovery, const RecoveryEnding &ending)
{
    QJsonObject body{{QStringLiteral("recovery"), recoveryToJson(recovery)}};
    if (ending.plan)
        body.insert(QStringLiteral("plan"), toString(*ending.plan));
    if (!ending.acknowledgement.isEmpty())
        body.insert(QStringLiteral("acknowledgement"), ending.acknowledgement);
    return make(DecisionKind::ResolveRecovery, originator, recovery.end, body);
}

Decision ackRecovery(const QString &originator, Wall at, const AckScope &scope, const QString &comment)
{
    return make(DecisionKind::AckRecovery, originator, at,
                {{QStringLiteral("all"), scope.all},
                 {QStringLiteral("id"), scope.id},
                 {QStringLiteral("uid"), scope.uid},
                 {QStringLiteral("key"), keyToText(scope.key)},
                 {QStringLiteral("cluster"), scope.clusterName},
                 {QStringLiteral("alias"), scope.clusterAlias},
                 {QStringLiteral("comment"), comment}});
}

Decision setClusterAlias(const QString &originator, Wall at, const QString &clusterName, const QString &alias)
{
    return make(DecisionKind::SetClusterAlias, originator, at,
                clusterBody(clusterName, QStringLiteral("alias"), alias));
}

Decision renameCluster(const QString &originator, Wall at, const QString &now, const ClusterNames &names)
{
    QJsonObject body = clusterBody(now, QStringLiteral("alias"), names.alias);
    body.insert(QStringLiteral("domain"), names.domain);
    body.insert(QStringLiteral("formerly"), QJsonArray::fromStringList(names.formerly));
    body.insert(QStringLiteral("before"), QJsonArray::fromStringList(names.before));
    return make(DecisionKind::RenameCluster, originator, at, body);
}

Decision setClusterAliasOverride(const QString &originator, Wall at, const QString &clusterName, const QString &alias)
{
    return make(DecisionKind::SetClusterAliasOverride, originator, at,
                clusterBody(clusterName, QStringLiteral("alias"), alias));
}

Decision setClusterDomain(const QString &originator, Wall at, const QString &clusterName, const QString &domain)
{
    return make(DecisionKind::SetClusterDomain, originator, at,
                clusterBody(clusterName, QStringLiteral("domain"), domain));
}

Decision registerHostnameUnresolve(const QString &originator, Wall at, const QString &host, const QString &virtualName)
{
    return make(DecisionKind::RegisterHostnameUnresolve, originator, at,
                {{QStringLiteral("host"), host}, {QStringLiteral("virtualName"), virtualName}});
}

Decision disableGlobalRecoveries(const QString &originator, Wall at)
{
    return make(DecisionKind::DisableGlobalRecoveries, originator, at);
}

Decision enableGlobalRecoveries(const QString &originator, Wall at)
{
    return make(DecisionKind::EnableGlobalRecoveries, originator, at);
}

Decision discover(const QString &originator, Wall at, const InstanceKey &key)
{
    return make(DecisionKind::Discover, originator, at, keyBody(key));
}

Decision forget(const QString &originator, Wall at, const InstanceKey &key)
{
    return make(DecisionKind::Forget, originator, at, keyBody(key));
}

Decision forgetCluster(const QString &originator, Wall at, const QString &clusterName)
{
    return make(DecisionKind::ForgetCluster, originator, at, clusterBody(clusterName));
}

Decision putTag(const QString &originator, Wall at, const InstanceKey &key, const QString &name, const QString &value)
{
    QJsonObject body = keyBody(key);
    body.insert(QStringLiteral("name"), name);
    body.insert(QStringLiteral("value"), value);
    return make(DecisionKind::PutTag, originator, at, body);
}

Decision deleteTag(const QString &originator, Wall at, const InstanceKey &key, const QString &name,
                   const std::optional<QString> &value)
{
    QJsonObject body = keyBody(key);
    body.insert(QStringLiteral("name"), name);
    if (value)
        body.insert(QStringLiteral("value"), *value);
    return make(DecisionKind::DeleteTag, originator, at, body);
}

} // namespace decision

} // namespace baton
