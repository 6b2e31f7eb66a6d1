// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "tests/support/memorydecisionlog.h"

#include "server/store/decisions/decisionhandlers.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/tables/instancecolumns.h"

namespace baton::test {
namespace {

bool sameCluster(const Recovery &one, const Recovery &other)
{
    return one.oldMaster == other.oldMaster || (!other.clusterName.isEmpty() && one.clusterName == other.clusterName)
        || one.successor == other.oldMaster;
}

} // namespace

Outcome MemoryDecisionLog::submit(const Decision &decision)
{
    if (decision.uuid.isEmpty() || decision.schemaVersion > Decision::kSchemaVersion)
        return rejected(QStringLiteral("made by a newer Baton, or without a uuid"));
    if (m_failures > 0) {
        --m_failures;
        return {Outcome::State::Unknown, QStringLiteral("told to fail"), {}};
    }
    if (!m_known.contains(decision.uuid))
        m_known.insert(decision.uuid, apply(decision));
    return m_known.value(decision.uuid);
}

Outcome MemoryDecisionLog::apply(const Decision &decision)
{
    if (decision.kind >= DecisionKind::DeleteTagEverywhere)
        return applyAnnotation(decision);
    if (decision.kind == DecisionKind::EndMaintenance && decision.body.contains(u"id"))
        return endMaintenance(decision.body[u"id"].toInteger());
    if (decision.body.contains(u"key") && decision.kind != DecisionKind::AckRecovery) {
        const auto key = keyOf(decision);
        if (!key.ok())
            return rejected(key.error().message);
        return decision.kind == DecisionKind::Discover || decision.kind == DecisionKind::Forget
            ? applyServer(decision, *key)
            : applyMark(decision, *key);
    }
    return decision.body.contains(u"cluster") && decision.kind != DecisionKind::AckRecovery ? applyCluster(decision)
                                                                                            : applyRecovery(decision);
}

Outcome MemoryDecisionLog::applyServer(const Decision &decision, const InstanceKey &key)
{
    if (decision.kind == DecisionKind::Discover) {
        if (!m_servers.contains(key))
            m_servers.insert(key, key.toString());
        return applied();
    }
    return m_servers.remove(key) ? applied() : rejected(QStringLiteral("%1 is not a known server").arg(key.toString()));
}

Outcome MemoryDecisionLog::applyCluster(const Decision &decision)
{
    const QString name = decision.body[u"cluster"].toString();
    const QString alias = decision.body[u"alias"].toString();
    if (name.isEmpty())
        return rejected(QStringLiteral("no cluster is named"));
    switch (decision.kind) {
    case DecisionKind::SetClusterAlias:
        if (alias.isEmpty())
            return rejected(QStringLiteral("a cluster's alias cannot be empty"));
        m_aliases.removeIf([&](const auto &entry) { return entry.value() == alias; });
        m_aliases.insert(name, alias);
        return applied();
    case DecisionKind::SetClusterAliasOverride:
        if (alias.isEmpty())
            m_overrides.remove(name);
        else
            m_overrides.insert(name, alias);
        return applied();
    case DecisionKind::SetClusterDomain: m_domains.insert(name, decision.body[u"domain"].toString()); return applied();
    case DecisionKind::ForgetCluster: {
        const auto forgotten = m_servers.removeIf([&](const auto &entry) { return entry.value() == name; });
        return forgotten > 0 ? applied({{QStringLiteral("forgotten"), int(forgotten)}})
                             : rejected(QStringLiteral("%1 is not a known cluster").arg(name));
    }
    default: return rejected(QStringLiteral("not about a cluster"));
    }
}

StandingDecisions MemoryDecisionLog::decisions(Wall now) const
{
    StandingDecisions d;
    for (auto it = m_downtimes.cbegin(); it != m_downtimes.cend(); ++it) {
        if (it->end > now)
            d.marks[it.key()].downtime = *it;
    }
    for (auto it = m_maintenance.cbegin(); it != m_maintenance.cend(); ++it)
        d.marks[it.key()].inMaintenance = true;
    for (auto it = m_candidates.cbegin(); it != m_candidates.cend(); ++it)
        d.marks[it.key()].promotionRule = *it;
    d.clusterAlias = m_aliases;
    for (auto it = m_overrides.cbegin(); it != m_overrides.cend(); ++it)
        d.clusterAlias.insert(it.key(), *it);
    d.aliasOverride = m_overrides;
    d.clusterDomain = m_domains;
    d.tags = m_tags;
    d.virtualNames = m_virtualNames;
    d.globallyDisabled = m_disabled;
    return d;
}

Outcome MemoryDecisionLog::applyRecovery(const Decision &decision)
{
    switch (decision.kind) {
    case DecisionKind::DisableGlobalRecoveries:
    case DecisionKind::EnableGlobalRecoveries:
        m_disabled = decision.kind == DecisionKind::DisableGlobalRecoveries;
        return applied();
    case DecisionKind::RegisterHostnameUnresolve: {
        const QString host = decision.body[u"host"].toString();
        const QString name = decision.body[u"virtualName"].toString();
        if (host.isEmpty())
            return rejected(QStringLiteral("no host is named"));
        if (name.isEmpty())
            return applied({{QStringLiteral("ended"), m_virtualNames.remove(host)}});
        m_virtualNames.insert(host, name);
        return applied();
    }
    case DecisionKind::RegisterFailureDetection: return registerDetection(decision);
    case DecisionKind::WriteRecovery: return registerRecovery(decision);
    case DecisionKind::WriteRecoveryStep:
        m_lines.append(
            {m_lines.size() + 1, decision.body[u"uid"].toString(), decision.at, decision.body[u"message"].toString()});
        return applied();
    case DecisionKind::AckRecovery: return acknowledge(decision);
    case DecisionKind::ResolveRecovery: {
        const Recovery resolved = recoveryFromJson(decision.body[u"recovery"].toObject());
        for (Recovery &known : m_recoveries) {
            if (known.uid != resolved.uid || resolved.end == Wall{})
                continue;
            const qint64 id = known.id;
            known = resolved;
            known.id = id;
            for (Detection &detection : m_detections)
                detection.active = detection.active && detection.key != known.oldMaster;
            return applied();
        }
        return rejected(QStringLiteral("recovery %1 is not registered").arg(resolved.uid));
    }
    default: return rejected(QStringLiteral("the decision lacks what it is about"));
    }
}

Outcome MemoryDecisionLog::registerDetection(const Decision &decision)
{
    Detection detection = detectionFromJson(decision.body[u"detection"].toObject());
    const Duration block(decision.body[u"block"].toInteger());
    for (const Detection &known : m_detections) {
        if (known.active && known.key == detection.key && known.code == detection.code
            && known.actionable == detection.actionable && known.at > detection.at - block)
            return applied({{QStringLiteral("id"), known.id}, {QStringLiteral("isNew"), false}});
    }
    detection.id = m_detections.size() + 1;
    m_detections.append(detection);
    return applied({{QStringLiteral("id"), detection.id}, {QStringLiteral("isNew"), true}});
}

Registration MemoryDecisionLog::verdict(const Recovery &recovery, Duration block, bool forced) const
{
    const auto refuse = [](Gate gate, const QString &uid = {}) {
        Registration result;
        result.gate = gate;
        result.why = toString(gate);
        result.blockingUid = uid;
        return result;
    };
    if (!forced && m_downtimes.contains(recovery.oldMaster) && m_downtimes[recovery.oldMaster].end > recovery.start)
        return refuse(Gate::Downtimed);
    if (!forced && m_maintenance.contains(recovery.oldMaster))
        return refuse(Gate::InMaintenance);
    if (!forced && m_disabled)
        return refuse(Gate::GloballyDisabled);
    for (const Recovery &known : m_recoveries) {
        const bool sameClass = recoveryClassOf(known.code) == recoveryClassOf(recovery.code);
        const bool related = sameClass && sameCluster(known, recovery);
        if (known.acknowledged)
            continue;
        if (known.end == Wall{} && (known.oldMaster == recovery.oldMaster || related))
            return refuse(Gate::RecoveryInProgress, known.uid);
        if (known.end != Wall{} && related && !forced && known.start + block > recovery.start)
            return refuse(Gate::AntiFlapping, known.uid);
    }
    Registration open;
    open.registered = true;
    return open;
}

Outcome MemoryDecisionLog::registerRecovery(const Decision &decision)
{
    Recovery recovery = recoveryFromJson(decision.body[u"recovery"].toObject());
    if (recovery.uid.isEmpty() || !recovery.oldMaster.isValid() || recovery.start == Wall{})
        return rejected(QStringLiteral("a recovery needs a uid, a server and a start"));
    const bool forced = decision.body[u"forced"].toBool();
    const Registration result = verdict(recovery, Duration(decision.body[u"block"].toInteger()), forced);
    QJsonObject json = {{QStringLiteral("registered"), result.registered},
                        {QStringLiteral("gate"), int(result.gate)},
                        {QStringLiteral("why"), result.why},
                        {QStringLiteral("blockingUid"), result.blockingUid}};
    if (!result.registered)
        return rejected(result.why, json);
    for (Recovery &known : m_recoveries)
        known.acknowledged = known.acknowledged || (forced && known.oldMaster == recovery.oldMaster);
    recovery.id = m_recoveries.size() + 1;
    m_recoveries.append(recovery);
    const QJsonArray notes = decision.body[u"notes"].toArray();
    for (const QJsonValue &note : notes)
        m_lines.append({m_lines.size() + 1, recovery.uid, decision.at, note.toString()});
    json.insert(QStringLiteral("recovery"), recoveryToJson(recovery));
    return applied(json);
}

Outcome MemoryDecisionLog::acknowledge(const Decision &decision)
{
    const QJsonObject &body = decision.body;
    const InstanceKey key = keyFromText(body[u"key"].toString());
    const auto selected = [&](const Recovery &r) {
        if (const qint64 id = body[u"id"].toInteger(); id != 0)
            return r.id == id;
        if (const QString uid = body[u"uid"].toString(); !uid.isEmpty())
            return r.uid == uid;
        if (key.isValid())
            return r.oldMaster == key;
        if (const QString cluster = body[u"cluster"].toString(); !cluster.isEmpty())
            return r.clusterName == cluster;
        const QString alias = body[u"alias"].toString();
        return alias.isEmpty() ? body[u"all"].toBool() : r.clusterAlias == alias;
    };
    int count = 0;
    for (Recovery &known : m_recoveries) {
        if (known.acknowledged || !selected(known))
            continue;
        known.acknowledged = true;
        known.end = known.end == Wall{} ? decision.at : known.end;
        ++count;
    }
    return applied({{QStringLiteral("acknowledged"), count}});
}

} // namespace baton::test
