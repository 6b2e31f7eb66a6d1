// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/audittable.h"

namespace baton {

Status AuditTable::add(const AuditEntry &entry)
{
    const auto outputs = m_database.auditOutputs();
    m_database.count(Counter::AuditWrite);
    writeAudit(*outputs, entry);
    if (!outputs->backend)
        return Done{};
    // IGNORE only cuts texts that are too long (on MySQL): the table has no key that a new row could violate.
    BATON_CHECK(
        m_database.write(m_database.insertIgnoreSql(QStringLiteral("audit"),
                                                    {QStringLiteral("audit_timestamp"), QStringLiteral("audit_type"),
                                                     QStringLiteral("hostname"), QStringLiteral("port"),
                                                     QStringLiteral("cluster_name"), QStringLiteral("message")}),
                         {sqlTimeNotNull(entry.at), sqlText(entry.type), sqlText(entry.key.host), entry.key.port,
                          sqlText(entry.clusterName), m_database.planeText(entry.message)}));
    return Done{};
}

Result<QList<AuditEntry>> AuditTable::list(int page, const std::optional<InstanceKey> &key)
{
    if (key)
        return read(page, QStringLiteral(" where hostname = ? and port = ?"), {key->host, key->port});
    return read(page, {}, {});
}

Result<QList<AuditEntry>> AuditTable::listOfClusters(int page, const QStringList &names)
{
    Binds binds;
    for (const QString &name : names)
        binds << name;
    const QStringList places(names.size(), QStringLiteral("?"));
    return read(page, QStringLiteral(" where cluster_name in (%1)").arg(places.join(u',')), binds);
}

Result<QList<AuditEntry>> AuditTable::read(int page, const QString &where, Binds binds, int pageSize)
{
    const QString sql = QStringLiteral("select audit_id, audit_timestamp, audit_type, hostname, port, cluster_name, "
                                       "message from audit%1 order by audit_id desc limit ? offset ?")
                            .arg(where);
    binds << pageSize << page * pageSize;
    QList<AuditEntry> entries;
    BATON_CHECK(m_database.read(sql, binds, [&](const Row &row) {
        entries.append(
            {row.number(0), row.time(1), row.text(2), {row.text(3), int(row.number(4))}, row.text(5), row.text(6)});
    }));
    return entries;
}

} // namespace baton
