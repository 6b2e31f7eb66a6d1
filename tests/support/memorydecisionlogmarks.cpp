// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionhandlers.h"
#include "server/store/tables/instancecolumns.h"
#include "tests/support/memorydecisionlog.h"

#include <QJsonArray>

namespace baton::test {
namespace {

Outcome endedIf(bool was)
{
    return applied({{QStringLiteral("ended"), was}});
}

Downtime spanOf(const Decision &decision)
{
    return {decision.body[u"owner"].toString(), decision.body[u"reason"].toString(),
            fromMicroseconds(decision.body[u"begin"].toInteger()), fromMicroseconds(decision.body[u"end"].toInteger())};
}

} // namespace

Outcome MemoryDecisionLog::applyMark(const Decision &decision, const InstanceKey &key)
{
    const Downtime span = spanOf(decision);
    const QString name = decision.body[u"name"].toString();
    switch (decision.kind) {
    case DecisionKind::BeginDowntime:
        if (span.end <= span.begin)
            return rejected(QStringLiteral("no duration"));
        m_downtimes.insert(key, span);
        return applied();
    case DecisionKind::EndDowntime:
        if (decision.body.contains(u"reason") && m_downtimes.value(key).reason != decision.body[u"reason"].toString())
            return endedIf(false);
        return endedIf(m_downtimes.remove(key));
    case DecisionKind::BeginMaintenance:
        if (span.end <= span.begin || (m_maintenance.contains(key) && m_maintenance[key].end > decision.at))
            return rejected(QStringLiteral("no duration, or in maintenance already"));
        m_maintenance.insert(key, span);
        m_maintenanceIds.append(key);
        return applied({{QStringLiteral("id"), m_maintenanceIds.size()}});
    case DecisionKind::EndMaintenance: return endedIf(m_maintenance.remove(key));
    case DecisionKind::RegisterCandidate: {
        const auto rule = parsePromotionRule(decision.body[u"rule"].toString());
        if (!rule.ok())
            return rejected(rule.error().message);
        m_candidates.insert(key, *rule);
        return applied();
    }
    case DecisionKind::PutTag:
        if (name.isEmpty())
            return rejected(QStringLiteral("a tag needs a name"));
        m_tags[key].insert(name, decision.body[u"value"].toString());
        return applied();
    case DecisionKind::DeleteTag: {
        const bool otherValue =
            decision.body.contains(u"value") && m_tags.value(key).value(name) != decision.body[u"value"].toString();
        const bool was = !otherValue && m_tags[key].remove(name) > 0;
        if (m_tags[key].isEmpty())
            m_tags.remove(key);
        return endedIf(was);
    }
    default: return rejected(QStringLiteral("not about a server"));
    }
}

Outcome MemoryDecisionLog::endMaintenance(qint64 id)
{
    return endedIf(id > 0 && id <= m_maintenanceIds.size() && m_maintenance.remove(m_maintenanceIds[id - 1]));
}

Outcome MemoryDecisionLog::deleteTagEverywhere(const QString &name, const QString &value)
{
    QList<InstanceKey> keys;
    for (auto it = m_tags.begin(); it != m_tags.end(); ++it) {
        if (it->contains(name) && it->value(name) == value) {
            it->remove(name);
            keys.append(it.key());
        }
    }
    m_tags.removeIf([](const auto &entry) { return entry.value().isEmpty(); });
    std::sort(keys.begin(), keys.end());
    QJsonArray texts;
    for (const InstanceKey &key : keys)
        texts.append(keyToText(key));
    return applied({{QStringLiteral("keys"), texts}});
}

Outcome MemoryDecisionLog::applyAnnotation(const Decision &decision)
{
    const QJsonObject &body = decision.body;
    switch (decision.kind) {
    case DecisionKind::DeleteTagEverywhere:
        return deleteTagEverywhere(body[u"name"].toString(), body[u"value"].toString());
    case DecisionKind::SubmitPool:
        return body[u"pool"].toString().isEmpty() ? rejected(QStringLiteral("a pool needs a name")) : applied();
    case DecisionKind::PutHostAttribute:
        return body[u"host"].toString().isEmpty() || body[u"name"].toString().isEmpty()
            ? rejected(QStringLiteral("an attribute needs a host and a name"))
            : applied();
    case DecisionKind::RegisterAccessToken: m_tokens.insert(body[u"public"].toString(), decision.at); return applied();
    case DecisionKind::AcquireAccessToken: {
        const Wall made = m_tokens.take(body[u"public"].toString());
        const bool usable = made != Wall{} && made >= decision.at - Duration(body[u"usableFor"].toInteger());
        return usable ? applied() : rejected(QStringLiteral("unknown, too old or used"));
    }
    case DecisionKind::RenewLostInRecovery: {
        int renewed = 0;
        for (Downtime &downtime : m_downtimes) {
            if (downtime.reason == kLostInRecovery && downtime.end > decision.at) {
                downtime.end = fromMicroseconds(body[u"until"].toInteger());
                ++renewed;
            }
        }
        return applied({{QStringLiteral("renewed"), renewed}});
    }
    default: return applied();
    }
}

} // namespace baton::test
