// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tablecopy.h"

#include "server/store/schema/schematables.h"
#include "server/store/tables/recordkinds.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct CopiedTable {
    QStringView name;
    bool isReplicated;
    bool isBackedUp;
};

/// The other tables hold a node's own state and its observations. Leases, locks of plans and access tokens are not backed up.
// clang-format off
constexpr std::array kCopiedTables{
    //          name                                       replicated backed up
    CopiedTable{u"access_token",                           true,      false},
    CopiedTable{u"active_node",                            true,      false},
    CopiedTable{u"audit",                                  false,     true},
    CopiedTable{u"baton_command",                          true,      false},
    CopiedTable{u"baton_plan",                             true,      true},
    CopiedTable{u"baton_plan_owner",                       true,      false},
    CopiedTable{u"baton_plan_server",                      true,      false},
    CopiedTable{u"baton_step",                             true,      true},
    CopiedTable{u"baton_topology",                         false,     true},
    CopiedTable{u"candidate_database_instance",            true,      true},
    CopiedTable{u"cluster_alias",                          true,      true},
    CopiedTable{u"cluster_alias_override",                 true,      true},
    CopiedTable{u"cluster_domain_name",                    true,      true},
    CopiedTable{u"database_instance_analysis_changelog",   false,     true},
    CopiedTable{u"database_instance_downtime",             true,      true},
    CopiedTable{u"database_instance_maintenance",          true,      true},
    CopiedTable{u"database_instance_pool",                 true,      true},
    CopiedTable{u"database_instance_tags",                 true,      true},
    CopiedTable{u"database_instance_topology_history",     false,     true},
    CopiedTable{u"global_recovery_disable",                true,      true},
    CopiedTable{u"host_attributes",                        true,      true},
    CopiedTable{u"hostname_unresolve",                     true,      true},
    CopiedTable{u"hostname_unresolve_history",             true,      true},
    CopiedTable{u"kv_store",                               true,      true},
    CopiedTable{u"topology_failure_detection",             true,      true},
    CopiedTable{u"topology_recovery",                      true,      true},
    CopiedTable{u"topology_recovery_steps",                true,      true},
};
// clang-format on

/// For a CopiedTable or a RecordKind.
bool isIn(Copy copy, const auto &kind)
{
    return copy == Copy::Backup ? kind.isBackedUp : kind.isReplicated;
}

QString recordCondition(Copy copy)
{
    const bool hasOtherKeys = isIn(copy, RecordKind());
    QStringList exceptions;
    for (const RecordKind &kind : kRecordKinds) {
        if (isIn(copy, kind) != hasOtherKeys)
            exceptions << u"store_key like '"_s + kind.prefix + u"%'"_s;
    }
    return (hasOtherKeys ? u"not (%1)"_s : u"(%1)"_s).arg(exceptions.join(u" or "));
}

} // namespace

QStringList tablesIn(Copy copy)
{
    QStringList tables;
    for (const CopiedTable &table : kCopiedTables) {
        if (isIn(copy, table))
            tables << table.name.toString();
    }
    return tables;
}

QString rowsIn(Copy copy, const QString &table)
{
    return table == u"kv_store" ? table + u" where "_s + recordCondition(copy) : table;
}

bool writesReplicatedRows(const QString &sql, const Binds &binds)
{
    static const QRegularExpression kTarget(
        u"^(?:(?:insert (?:or )?(?:ignore )?|replace )into|update|delete from) (\\w+)"_s);
    static const QStringList kReplicated = tablesIn(Copy::RaftImage);
    const QString table = kTarget.match(sql).captured(1);
    return table == u"kv_store" ? recordKindOf(binds.value(0).toString()).isReplicated : kReplicated.contains(table);
}

Result<QStringList> copiedColumnsOf(Database &database, const QString &table)
{
    BATON_TRY(known, columnsOf(database, table));
    QStringList columns = known.values();
    columns.sort();
    return columns;
}

Result<int> dumpRows(Database &database, const QString &rows, const QStringList &columns,
                     const std::function<void(const QJsonArray &)> &take)
{
    return database.read(u"select %1 from %2"_s.arg(columns.join(u','), rows), {}, [&](const Row &row) {
        QJsonArray values;
        for (int column = 0; column < columns.size(); ++column)
            values << (row.isNull(column) ? QJsonValue() : QJsonValue(row.text(column)));
        take(values);
    });
}

Result<RowLoader> RowLoader::begin(Database &database, const QString &table, const QStringList &columns)
{
    BATON_TRY(known, columnsOf(database, table));
    RowLoader loader;
    QStringList kept;
    for (qsizetype at = 0; at < columns.size(); ++at) {
        if (known.contains(columns[at])) {
            kept << columns[at];
            loader.m_positions << at;
        }
    }
    loader.m_database = &database;
    loader.m_insert = database.insertIgnoreSql(table, kept); // IGNORE lets MySQL take SQLite's empty times
    loader.m_lacksEmoji = table == u"audit" || table == u"topology_recovery_steps";
    return loader;
}

Result<bool> RowLoader::load(const QJsonArray &row) const
{
    Binds binds;
    for (const qsizetype at : m_positions) {
        const QString text = row[at].toString();
        binds << (row[at].isNull() ? QVariant() : m_lacksEmoji ? m_database->planeText(text) : sqlText(text));
    }
    BATON_TRY(written, m_database->write(m_insert, binds));
    return written.rows > 0;
}

} // namespace baton
