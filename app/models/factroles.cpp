// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/factroles.h"

namespace baton {

using F = ServerFacts;
static constexpr Role<ServerFacts> kFactRoles[] = {
    {"key", [](const F &f) -> QVariant { return f.key.toString(); }},
    {"host", [](const F &f) -> QVariant { return f.key.host; }},
    {"port", [](const F &f) -> QVariant { return f.key.port; }},
    {"title", [](const F &f) -> QVariant { return f.title; }},
    {"parentKey", [](const F &f) -> QVariant { return f.master; }},
    {"role", [](const F &f) -> QVariant { return int(f.role); }},
    {"state", [](const F &f) -> QVariant { return int(f.state); }},
    {"severity", [](const F &f) -> QVariant { return int(f.severity); }},
    {"label", [](const F &f) { return f.label.isEmpty() ? QVariant::fromValue(nullptr) : f.label.toVariantMap(); }},
    {"roles", [](const F &f) -> QVariant { return f.roles; }},
    {"lagSeconds", [](const F &f) { return orNull(f.lagSeconds); }},
    {"delaySeconds", [](const F &f) -> QVariant { return f.delaySeconds; }},
    {"ioStopped", [](const F &f) -> QVariant { return f.ioStopped; }},
    {"sqlStopped", [](const F &f) -> QVariant { return f.sqlStopped; }},
    {"errorNumber", [](const F &f) -> QVariant { return f.errorNumber; }},
    {"errorText", [](const F &f) -> QVariant { return f.errorText; }},
    {"lastSeenMs", [](const F &f) { return orNull(f.lastSeen); }},
    {"downtimed", [](const F &f) -> QVariant { return f.downtimed; }},
    {"downtimeOwner", [](const F &f) -> QVariant { return f.downtimeOwner; }},
    {"downtimeReason", [](const F &f) -> QVariant { return f.downtimeReason; }},
    {"downtimeEndMs", [](const F &f) { return orNull(f.downtimeEnd); }},
    {"maintenance", [](const F &f) -> QVariant { return f.maintenance; }},
    {"lostInRecovery", [](const F &f) -> QVariant { return f.lostInRecovery; }},
    {"errantCount", [](const F &f) -> QVariant { return double(f.errantCount); }},
    {"readOnly", [](const F &f) -> QVariant { return f.readOnly; }},
    {"semiSyncMaster", [](const F &f) -> QVariant { return int(f.semiSyncMaster); }},
    {"semiSyncReplica", [](const F &f) -> QVariant { return int(f.semiSyncReplica); }},
    {"gtid", [](const F &f) -> QVariant { return f.gtid; }},
    {"version", [](const F &f) -> QVariant { return f.version; }},
    {"flavor", [](const F &f) -> QVariant { return f.flavor; }},
    {"binlogFormat", [](const F &f) -> QVariant { return f.binlogFormat; }},
    {"replicaCount", [](const F &f) -> QVariant { return f.replicaCount; }},
    {"problems", [](const F &f) -> QVariant { return toVariants(f.problems); }},
    {"promotionRule", [](const F &f) -> QVariant { return f.promotionRule; }},
    {"dataCenter", [](const F &f) -> QVariant { return f.dataCenter; }},
    {"region", [](const F &f) -> QVariant { return f.region; }},
};

QVariantList toVariants(const QList<ui::Problem::Value> &problems)
{
    QVariantList list;
    for (const auto problem : problems)
        list << int(problem);
    return list;
}

QByteArrayList factNames()
{
    return namesOf(kFactRoles);
}

QVariant fact(const ServerFacts &facts, int role)
{
    return role >= 0 && role < int(std::size(kFactRoles)) ? kFactRoles[role].read(facts) : QVariant();
}

} // namespace baton
