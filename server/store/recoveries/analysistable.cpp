// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/recoveries/analysistable.h"

#include "model/analysis/finding.h"
#include "server/store/purgebatch.h"

namespace baton {

Status AnalysisTable::note(const InstanceKey &key, const QString &code, Wall at)
{
    m_database.count(Counter::AnalysisWriteAttempt);
    bool changed = false;
    const auto store = [&]() -> Status {
        changed = false;
        BATON_TRY(
            updated,
            m_database.write(QStringLiteral("update database_instance_last_analysis set analysis = ?, "
                                            "analysis_timestamp = ? where hostname = ? and port = ? and analysis <> ?"),
                             {code, sqlTimeNotNull(at), key.host, key.port, code}));
        if (updated.rows == 0) {
            const QStringList columns{QStringLiteral("hostname"), QStringLiteral("port"),
                                      QStringLiteral("analysis_timestamp"), QStringLiteral("analysis")};
            BATON_TRY(
                seeded,
                m_database.write(m_database.insertIgnoreSql(QStringLiteral("database_instance_last_analysis"), columns),
                                 {key.host, key.port, sqlTimeNotNull(at), code}));
            if (seeded.rows == 0 || code == toString(AnalysisCode::NoProblem))
                return Done{};
        }
        BATON_CHECK(m_database.write(QStringLiteral("insert into database_instance_analysis_changelog (hostname, port, "
                                                    "analysis_timestamp, analysis) values (?, ?, ?, ?)"),
                                     {key.host, key.port, sqlTimeNotNull(at), code}));
        changed = true;
        return Done{};
    };
    const Status done = m_database.transaction(store, Sync::Later);
    if (done.ok() && changed)
        m_database.count(Counter::AnalysisWrite);
    return done;
}

Result<QList<AnalysisHistory>> AnalysisTable::history(const InstanceKey &key)
{
    QString sql = QStringLiteral("select hostname, port, analysis_timestamp, analysis from "
                                 "database_instance_analysis_changelog");
    Binds binds;
    if (key.isValid()) {
        sql += QStringLiteral(" where hostname = ? and port = ?");
        binds << key.host << key.port;
    }
    QList<AnalysisHistory> list;
    const auto read =
        m_database.read(sql + QStringLiteral(" order by hostname, port, changelog_id"), binds, [&list](const Row &row) {
            const InstanceKey server{row.text(0), int(row.number(1))};
            if (list.isEmpty() || list.last().key != server)
                list.append({server, {}});
            list.last().changes.append({row.time(2), row.text(3)});
        });
    if (!read)
        return read.error();
    return list;
}

Result<QList<AnalysisChange>> AnalysisTable::ofCluster(const QString &clusterName, int most)
{
    QList<AnalysisChange> list;
    BATON_CHECK(m_database.read(
        QStringLiteral("select c.hostname, c.port, c.analysis_timestamp, c.analysis from "
                       "database_instance_analysis_changelog c join database_instance i on i.hostname = c.hostname and "
                       "i.port = c.port where i.cluster_name = ? order by c.changelog_id desc limit ?"),
        {clusterName, most}, [&list](const Row &row) {
            list.append({{row.text(0), int(row.number(1))}, row.time(2), row.text(3)});
        }));
    return list;
}

Result<QList<InstanceKey>> AnalysisTable::withProblem()
{
    QList<InstanceKey> keys;
    BATON_CHECK(m_database.read(
        QStringLiteral("select hostname, port from database_instance_last_analysis where analysis <> ?"),
        {toString(AnalysisCode::NoProblem)}, [&keys](const Row &row) {
            keys.append({row.text(0), int(row.number(1))});
        }));
    return keys;
}

Result<bool> AnalysisTable::purge(Wall before)
{
    return purgeBatch(m_database, {u"database_instance_analysis_changelog", u"changelog_id", u"analysis_timestamp"},
                      sqlTimeNotNull(before));
}

} // namespace baton
