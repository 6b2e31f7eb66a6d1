// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/markfollower.h"

#include "server/core/log.h"
#include "server/store/tables/instancecolumns.h"

#include <QJsonArray>

namespace baton {

QList<InstanceKey> MarkFollower::forgottenBy(const Decision &decision) const
{
    if (decision.kind == DecisionKind::Forget)
        return {keyFromText(decision.body[u"key"].toString())};
    QList<InstanceKey> keys;
    if (decision.kind != DecisionKind::ForgetCluster)
        return keys;
    if (const ClusterPtr cluster = m_watch.fleet()->clusters.value(decision.body[u"cluster"].toString())) {
        for (const ServerPtr &server : cluster->servers)
            keys.append(server->key());
    }
    return keys;
}

void MarkFollower::decided(const Decision &decision, const AuditEntry &entry)
{
    // The decision is stored in any case. If the backend is slow, the memory follows with the next tick.
    if (const Status followed = m_backendSync.catchUp(forgottenBy(decision)); !followed)
        logWarning(QStringLiteral("%1 is stored and will show later: %2").arg(entry.type, followed.error().message));
    m_events.publish(event::AuditAdded{{entry.at, entry.type, entry.key, entry.clusterName, entry.message}});
    if (decision.kind == DecisionKind::AckRecovery)
        m_events.publish(event::RecoveriesAcknowledged{});
    if (decision.kind == DecisionKind::SubmitPool) {
        QList<InstanceKey> members;
        for (const QJsonValue &member : decision.body[u"members"].toArray())
            members.append(keyFromText(member.toString()));
        m_events.publish(event::PoolChanged{decision.body[u"pool"].toString(), members});
    }
}

} // namespace baton
