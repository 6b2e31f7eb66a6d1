// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demoscript.h"
#include "model/text/simpleduration.h"

namespace baton {

bool DemoScript::mark(const QStringList &operation)
{
    const QString verb = operation.value(0);
    if (verb == u"ack-recovery")
        return acknowledge(operation.value(2));
    const auto server = m_fleet.servers.find({operation.value(1), operation.value(2).toInt()});
    if (server == m_fleet.servers.end())
        return false;
    Marks &marks = server->marks;
    if (verb == u"begin-downtime") {
        const Duration length = parseSimpleDuration(operation.value(5)).valueOr(Duration::zero());
        marks.downtime = Downtime{operation.value(3), operation.value(4), m_wall, m_wall + length};
    } else if (verb == u"end-downtime") {
        marks.downtime.reset();
    } else if (verb == u"register-candidate") {
        marks.promotionRule = parsePromotionRule(operation.value(3)).valueOr(PromotionRule::Neutral);
    } else if (verb == u"begin-maintenance" || verb == u"end-maintenance") {
        marks.inMaintenance = verb == u"begin-maintenance";
    } else {
        return false;
    }
    tell(*server);
    tellReadiness();
    return true;
}

bool DemoScript::acknowledge(const QString &uid)
{
    for (QJsonObject &dossier : m_recoveries) {
        QJsonObject record = dossier[u"recovery"].toObject();
        if (record[u"UID"].toString() != uid)
            continue;
        record[u"Acknowledged"] = true;
        dossier[u"recovery"] = record;
        m_out << m_messages.change(text("recovery-changed"), {{text("recovery"), record}});
        return true;
    }
    return false;
}

} // namespace baton
