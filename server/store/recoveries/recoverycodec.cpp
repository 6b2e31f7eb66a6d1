// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/recoveries/recoverycodec.h"

#include "server/store/tables/instancecolumns.h"

#include <QJsonArray>

namespace baton {
namespace {

Wall wallFrom(const QJsonValue &value)
{
    return fromMicroseconds(value.toInteger());
}

} // namespace

AnalysisCode analysisCodeFrom(const QString &text)
{
    for (int i = 0; i <= int(kLastAnalysisCode); ++i) {
        if (toString(AnalysisCode(i)) == text)
            return AnalysisCode(i);
    }
    return AnalysisCode::NoProblem;
}

StepState stepStateFrom(const QString &text)
{
    for (const StepState state :
         {StepState::Started, StepState::Done, StepState::Failed, StepState::Undone, StepState::Skipped}) {
        if (toString(state) == text)
            return state;
    }
    return StepState::Planned;
}

QString recoveryColumns()
{
    return QStringLiteral(
        "recovery_id, uid, analysis, hostname, port, cluster_name, cluster_alias, count_affected_slaves, "
        "slave_hosts, successor_hostname, successor_port, successor_alias, in_active_period, is_successful, "
        "lost_slaves, participating_instances, all_errors, start_active_period, end_recovery, "
        "processing_node_hostname, processcing_node_token, acknowledged, acknowledged_at, acknowledged_by, "
        "acknowledge_comment, last_detection_id");
}

Recovery recoveryFrom(const Row &row)
{
    Recovery r;
    r.id = row.number(0);
    r.uid = row.text(1);
    r.code = analysisCodeFrom(row.text(2));
    r.oldMaster = {row.text(3), int(row.number(4))};
    r.clusterName = row.text(5);
    r.clusterAlias = row.text(6);
    r.countReplicas = int(row.number(7));
    r.replicas = keysFromText(row.text(8));
    r.successor = {row.text(9), int(row.number(10))};
    r.successorAlias = row.text(11);
    r.active = row.flag(12);
    r.successful = row.flag(13);
    r.lostReplicas = keysFromText(row.text(14));
    r.participating = keysFromText(row.text(15));
    r.errors = row.text(16).split(u'\n', Qt::SkipEmptyParts);
    r.start = row.time(17);
    r.end = row.time(18);
    r.nodeHost = row.text(19);
    r.nodeToken = row.text(20);
    r.acknowledged = row.flag(21);
    r.acknowledgedAt = row.time(22);
    r.acknowledgedBy = row.text(23);
    r.acknowledgedComment = row.text(24);
    r.detectionId = row.number(25);
    return r;
}

QJsonObject recoveryToJson(const Recovery &r)
{
    return {{QStringLiteral("id"), r.id},
            {QStringLiteral("uid"), r.uid},
            {QStringLiteral("code"), toString(r.code)},
            {QStringLiteral("failed"), keyToText(r.oldMaster)},
            {QStringLiteral("cluster"), r.clusterName},
            {QStringLiteral("alias"), r.clusterAlias},
            {QStringLiteral("countReplicas"), r.countReplicas},
            {QStringLiteral("replicas"), keysToList(r.replicas)},
            {QStringLiteral("successor"), keyToText(r.successor)},
            {QStringLiteral("successorAlias"), r.successorAlias},
            {QStringLiteral("active"), r.active},
            {QStringLiteral("successful"), r.successful},
            {QStringLiteral("lost"), keysToList(r.lostReplicas)},
            {QStringLiteral("participating"), keysToList(r.participating)},
            {QStringLiteral("errors"), QJsonArray::fromStringList(r.errors)},
            {QStringLiteral("start"), toMicroseconds(r.start)},
            {QStringLiteral("end"), toMicroseconds(r.end)},
            {QStringLiteral("nodeHost"), r.nodeHost},
            {QStringLiteral("nodeToken"), r.nodeToken},
            {QStringLiteral("detection"), r.detectionId},
            {QStringLiteral("number"), r.number}};
}

Recovery recoveryFromJson(const QJsonObject &json)
{
    Recovery r;
    r.id = json[u"id"].toInteger();
    r.uid = json[u"uid"].toString();
    r.code = analysisCodeFrom(json[u"code"].toString());
    r.oldMaster = keyFromText(json[u"failed"].toString());
    r.clusterName = json[u"cluster"].toString();
    r.clusterAlias = json[u"alias"].toString();
    r.countReplicas = json[u"countReplicas"].toInt();
    r.replicas = keysFromText(json[u"replicas"].toString());
    r.successor = keyFromText(json[u"successor"].toString());
    r.successorAlias = json[u"successorAlias"].toString();
    r.active = json[u"active"].toBool();
    r.successful = json[u"successful"].toBool();
    r.lostReplicas = keysFromText(json[u"lost"].toString());
    r.participating = keysFromText(json[u"participating"].toString());
    const QJsonArray errors = json[u"errors"].toArray();
    for (const QJsonValue &error : errors)
        r.errors.append(error.toString());
    r.start = wallFrom(json[u"start"]);
    r.end = wallFrom(json[u"end"]);
    r.nodeHost = json[u"nodeHost"].toString();
    r.nodeToken = json[u"nodeToken"].toString();
    r.detectionId = json[u"detection"].toInteger();
    r.number = json[u"number"].toInt();
    return r;
}

QJsonObject detectionToJson(const Detection &d)
{
    return {{QStringLiteral("key"), keyToText(d.key)},
            {QStringLiteral("code"), toString(d.code)},
            {QStringLiteral("cluster"), d.clusterName},
            {QStringLiteral("alias"), d.clusterAlias},
            {QStringLiteral("replicas"), keysToList(d.replicas)},
            {QStringLiteral("actionable"), d.actionable},
            {QStringLiteral("nodeHost"), d.nodeHost},
            {QStringLiteral("nodeToken"), d.nodeToken},
            {QStringLiteral("at"), toMicroseconds(d.at)}};
}

Detection detectionFromJson(const QJsonObject &json)
{
    Detection d;
    d.key = keyFromText(json[u"key"].toString());
    d.code = analysisCodeFrom(json[u"code"].toString());
    d.clusterName = json[u"cluster"].toString();
    d.clusterAlias = json[u"alias"].toString();
    d.replicas = keysFromText(json[u"replicas"].toString());
    d.actionable = json[u"actionable"].toBool();
    d.nodeHost = json[u"nodeHost"].toString();
    d.nodeToken = json[u"nodeToken"].toString();
    d.at = wallFrom(json[u"at"]);
    return d;
}

} // namespace baton
