// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/recoveries/blockedtable.h"

namespace baton {

Result<QList<BlockedRecovery>> BlockedTable::list(const QString &clusterName)
{
    QString sql = QStringLiteral("select hostname, port, cluster_name, analysis, last_blocked_timestamp, "
                                 "blocking_recovery_id from blocked_topology_recovery");
    Binds binds;
    if (!clusterName.isEmpty()) {
        sql += QStringLiteral(" where cluster_name = ?");
        binds << clusterName;
    }
    QList<BlockedRecovery> blocked;
    BATON_CHECK(m_database.read(
        sql + QStringLiteral(" order by cluster_name, last_blocked_timestamp desc, hostname, port"), binds,
        [&](const Row &row) {
            blocked.append({{row.text(0), int(row.number(1))}, row.text(2), row.text(3), row.time(4), row.number(5)});
        }));
    return blocked;
}

} // namespace baton
