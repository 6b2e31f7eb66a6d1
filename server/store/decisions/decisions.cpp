// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisions.h"

#include "server/store/raft/storecommands.h"
#include "server/store/tables/accesstokentable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/maintenancetable.h"
#include "server/store/tables/pausetable.h"
#include "server/store/tables/pooltable.h"
#include "server/store/tables/serverrecordtable.h"

#include <array>

namespace baton {
namespace {

InstanceKey keyOf(const Row &row)
{
    return {row.text(0), int(row.number(1))};
}

/// Downtimes, maintenance, promotion rules and tags.
Status readServerMarks(Database &database, Wall now, StandingDecisions &d)
{
    BATON_CHECK(
        database.read(QStringLiteral("select hostname, port, owner, reason, begin_timestamp, end_timestamp from "
                                     "database_instance_downtime where downtime_active = 1 and end_timestamp > ?"),
                      {sqlTimeNotNull(now)}, [&](const Row &row) {
                          d.marks[keyOf(row)].downtime = Downtime{row.text(2), row.text(3), row.time(4), row.time(5)};
                      }));
    BATON_CHECK(database.read(QStringLiteral("select hostname, port from database_instance_maintenance where "
                                             "maintenance_active = 1 and ")
                                  + kAskedFor,
                              {}, [&](const Row &row) { d.marks[keyOf(row)].inMaintenance = true; }));
    BATON_CHECK(database.read(QStringLiteral("select hostname, port, promotion_rule from candidate_database_instance"),
                              {}, [&](const Row &row) {
                                  d.marks[keyOf(row)].promotionRule =
                                      parsePromotionRule(row.text(2)).valueOr(PromotionRule::Neutral);
                              }));
    BATON_CHECK(database.read(QStringLiteral("select hostname, port, tag_name, tag_value from database_instance_tags"),
                              {}, [&](const Row &row) {
                                  d.tags[keyOf(row)].insert(row.text(2), row.text(3));
                                  d.marks[keyOf(row)].tags.insert(row.text(2), row.text(3));
                              }));
    return Done{};
}

Status readPausesAndBrake(Database &database, Wall now, StandingDecisions &d)
{
    PauseTable table(database);
    BATON_TRY(pauses, table.pauses(now));
    for (const auto &[master, pause] : pauses.asKeyValueRange())
        d.marks[master].failoverPause = pause;
    BATON_TRY(brake, table.brake());
    d.brake = brake;
    return Done{};
}

/// Aliases, domains and former names.
Status readClusterNames(Database &database, StandingDecisions &d)
{
    // An override comes last and wins.
    for (const auto *table : {u"cluster_alias", u"cluster_alias_override"}) {
        BATON_CHECK(database.read(QStringLiteral("select cluster_name, alias from %1").arg(QString::fromUtf16(table)),
                                  {}, [&](const Row &row) {
                                      d.clusterAlias.insert(row.text(0), row.text(1));
                                      if (QStringView(table) == u"cluster_alias_override")
                                          d.aliasOverride.insert(row.text(0), row.text(1));
                                  }));
    }
    // An alias belongs to one cluster, and an operator's word counts before a suggestion.
    const QStringList given = d.aliasOverride.values();
    d.clusterAlias.removeIf(
        [&](const auto &entry) { return given.contains(entry.value()) && !d.aliasOverride.contains(entry.key()); });
    BATON_CHECK(database.read(QStringLiteral("select cluster_name, domain_name from cluster_domain_name"), {},
                              [&](const Row &row) { d.clusterDomain.insert(row.text(0), row.text(1)); }));
    BATON_TRY(former, KeyValueTable(database).valuesUnder(kFormerNamesUnder.toString()));
    for (const auto &[key, text] : former.asKeyValueRange()) {
        if (const QStringList names = text.split(u',', Qt::SkipEmptyParts); !names.isEmpty())
            d.formerNames.insert(key.mid(kFormerNamesUnder.size()), names);
    }
    return Done{};
}

} // namespace

Result<StandingDecisions> DecisionTable::readAll(Wall now)
{
    StandingDecisions d;
    const auto body = [&]() -> Status {
        d = {};
        BATON_CHECK(readServerMarks(m_database, now, d));
        BATON_CHECK(readClusterNames(m_database, d));
        BATON_CHECK(readPausesAndBrake(m_database, now, d));
        BATON_TRY(clusters, m_clusters.readAll());
        d.clusters = clusters;
        BATON_TRY(records, ServerRecordTable(m_database).readAll());
        for (const auto &[key, record] : records.asKeyValueRange())
            d.marks[key].record = SharedRecord(record);
        BATON_CHECK(m_database.read(QStringLiteral("select hostname, unresolved_hostname from hostname_unresolve"), {},
                                    [&](const Row &row) { d.virtualNames.insert(row.text(0), row.text(1)); }));
        BATON_CHECK(m_database.read(QStringLiteral("select 1 from global_recovery_disable"), {},
                                    [&](const Row &) { d.globallyDisabled = true; }));
        return Done{};
    };
    BATON_CHECK(m_database.snapshot(body));
    return d;
}

Status DecisionTable::expire(Wall now, Duration candidateExpiry)
{
    if (m_database.log())
        return commitChore(m_database, storeCommand(StoreOperation::ExpireMarks, now, candidateExpiry));
    return m_database.transaction([&]() -> Status {
        BATON_CHECK(m_database.write(QStringLiteral("delete from database_instance_downtime where end_timestamp <= ?"),
                                     {sqlTimeNotNull(now)}));
        BATON_CHECK(
            m_database.write(QStringLiteral("delete from database_instance_maintenance where maintenance_active = 1 "
                                            "and end_timestamp <= ?"),
                             {sqlTimeNotNull(now)}));
        BATON_CHECK(m_database.write(QStringLiteral("delete from candidate_database_instance where last_suggested < ?"),
                                     {sqlTimeNotNull(now - candidateExpiry)}));
        return Done{};
    });
}

Status DecisionTable::rename(const InstanceKey &was, const InstanceKey &now, bool wasTwo)
{
    if (m_database.log())
        return commitChore(m_database, storeCommand(StoreOperation::RenameServer, was, now, wasTwo));
    constexpr std::array kTables{u"database_instance_downtime", u"database_instance_maintenance",
                                 u"candidate_database_instance", u"database_instance_tags", u"database_instance_pool"};
    return m_database.transaction([&]() -> Status {
        if (wasTwo) {
            BATON_CHECK(m_database.write(
                QStringLiteral("delete from database_instance_downtime where hostname = ? and port = ? and reason = ?"),
                {was.host, was.port, kLostInRecovery.toString()}));
            BATON_CHECK(m_database.write(
                QStringLiteral("delete from database_instance_tags where hostname = ? and port = ? and tag_name = ?"),
                {was.host, was.port, kLostTag.toString()}));
        }
        for (const auto *name : kTables) {
            const QString table = QString::fromUtf16(name);
            BATON_TRY(there,
                      m_database.read(QStringLiteral("select 1 from %1 where hostname = ? and port = ?").arg(table),
                                      {now.host, now.port}, [](const Row &) {}));
            if (there == 0)
                BATON_CHECK(m_database.write(
                    QStringLiteral("update %1 set hostname = ?, port = ? where hostname = ? and port = ?").arg(table),
                    {now.host, now.port, was.host, was.port}));
        }
        return PauseTable(m_database).movePause(was.toString(), now.toString());
    });
}

Status DecisionTable::purge(Wall pools, Wall tokens, Wall locks)
{
    if (m_database.log())
        return commitChore(m_database, storeCommand(StoreOperation::PurgeMarks, pools, tokens, locks));
    BATON_CHECK(PoolTable(m_database).expire(pools));
    BATON_CHECK(AccessTokenTable(m_database).purge(tokens));
    return MaintenanceTable(m_database).purge(locks);
}

} // namespace baton
