// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "model/topology/restoredservers.h"
#include "server/store/decisions/decisionhandlers.h"

#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/maintenancetable.h"

namespace baton {
namespace {

Outcome endedOutcome(int rows)
{
    return applied({{QStringLiteral("ended"), rows > 0}});
}

/// Owner, reason and end of a downtime or maintenance.
struct Span {
    QString owner, reason;
    Wall begin, end;
};

Result<Span> spanOf(const Decision &decision)
{
    Span span{decision.body[u"owner"].toString(), decision.body[u"reason"].toString(),
              fromMicroseconds(decision.body[u"begin"].toInteger()),
              fromMicroseconds(decision.body[u"end"].toInteger())};
    if (span.begin == Wall{})
        span.begin = decision.at;
    if (span.end <= span.begin)
        return Error{ErrorCode::InvalidArgument, QStringLiteral("its end is not after its begin; give a duration")};
    return span;
}

QStringList serverColumns()
{
    return {QStringLiteral("hostname"), QStringLiteral("port")};
}

/// The reason and the end of the server's downtime at that time.
Result<Marks> downtimeOf(Database &database, const InstanceKey &key, Wall at)
{
    Marks marks;
    BATON_CHECK(database.read(
        QStringLiteral("select reason, end_timestamp from database_instance_downtime where hostname = ? and "
                       "port = ? and downtime_active = 1 and end_timestamp > ?"),
        {key.host, key.port, sqlTimeNotNull(at)}, [&marks](const Row &row) {
            marks.downtime = Downtime{{}, row.text(0), {}, row.time(1)};
        }));
    return marks;
}

} // namespace

Result<Outcome> applyBeginDowntime(Database &database, const Decision &decision)
{
    BATON_TRY(key, keyOf(decision));
    BATON_TRY(span, spanOf(decision));
    BATON_TRY(present, downtimeOf(database, key, decision.at));
    const auto tagAsLost = [&](Wall end) {
        return applyPutTag(database, decision::putTag({}, decision.at, key, kLostTag.toString(), toSqlText(end)));
    };
    const bool marksAsLost = span.reason == kLostInRecovery;
    if (marksAsLost && hasOwnDowntime(present) && !present.downtime->reason.startsWith(kRestartReason))
        return tagAsLost(span.end);
    if (!marksAsLost && isLostInRecovery(present))
        BATON_CHECK(tagAsLost(present.downtime->end));
    const QString sql = database.upsertSql(
        QStringLiteral("database_instance_downtime"), serverColumns(),
        serverColumns()
            + QStringList{QStringLiteral("downtime_active"), QStringLiteral("begin_timestamp"),
                          QStringLiteral("end_timestamp"), QStringLiteral("owner"), QStringLiteral("reason")});
    BATON_CHECK(database.write(sql,
                               {key.host, key.port, 1, sqlTimeNotNull(span.begin), sqlTimeNotNull(span.end),
                                sqlText(span.owner), sqlText(span.reason)}));
    return applied();
}

Result<Outcome> applyEndDowntime(Database &database, const Decision &decision)
{
    BATON_TRY(key, keyOf(decision));
    BATON_TRY(present, downtimeOf(database, key, decision.at));
    const auto untag = [&](QStringView name) {
        return applyDeleteTag(database, decision::deleteTag({}, decision.at, key, name.toString(), {}));
    };
    const bool isByHand = decision.body[u"keepsLost"].toBool();
    if (!isByHand || !hasOwnDowntime(present))
        BATON_CHECK(untag(kLostTag));
    // A plan ends the downtime of a server that it has attached or promotes, which settles what a restore has left open.
    if (!isByHand && !decision.body.contains(u"reason"))
        BATON_CHECK(untag(kUnverifiedTag));
    QString sql = QStringLiteral("delete from database_instance_downtime where hostname = ? and port = ?");
    Binds binds = {key.host, key.port};
    if (decision.body.contains(u"reason")) {
        sql += QStringLiteral(" and reason = ?");
        binds << decision.body[u"reason"].toString();
    }
    BATON_TRY(written, database.write(sql, binds));
    return endedOutcome(written.rows);
}

Result<Outcome> applyBeginMaintenance(Database &database, const Decision &decision)
{
    BATON_TRY(key, keyOf(decision));
    BATON_TRY(span, spanOf(decision));
    // Upstream's unique key lets one active row through; an overdue one no longer counts.
    BATON_CHECK(database.write(
        QStringLiteral("delete from database_instance_maintenance where maintenance_active = 1 and hostname = ? "
                       "and port = ? and end_timestamp <= ?"),
        {key.host, key.port, sqlTimeNotNull(decision.at)}));
    QString why;
    BATON_CHECK(database.read(
        QStringLiteral("select owner, begin_timestamp, reason, case when %1 then 1 else 0 end from "
                       "database_instance_maintenance where maintenance_active = 1 and hostname = ? and port = ?")
            .arg(kAskedFor),
        {key.host, key.port}, [&](const Row &row) {
            why = QStringLiteral("%1 is in maintenance already; %2 (by %3 since %4: %5)")
                      .arg(key.toString(),
                           row.number(3) != 0 ? QStringLiteral("end that one first")
                                              : QStringLiteral("try again when that has ended"),
                           row.text(0), toSqlText(row.time(1)), row.text(2));
        }));
    if (!why.isEmpty())
        return rejected(why);
    BATON_TRY(id,
              database.nextId(QStringLiteral("database_instance_maintenance"),
                              QStringLiteral("database_instance_maintenance_id")));
    BATON_TRY(written,
              database.write(
                  QStringLiteral(
                      "insert into database_instance_maintenance (database_instance_maintenance_id, hostname, port, "
                      "maintenance_active, begin_timestamp, end_timestamp, owner, reason, "
                      "processing_node_hostname, processing_node_token, explicitly_bounded) "
                      "values (?, ?, ?, 1, ?, ?, ?, ?, '', '', 1)"),
                  {id, key.host, key.port, sqlTimeNotNull(span.begin), sqlTimeNotNull(span.end), sqlText(span.owner),
                   sqlText(span.reason)}));
    return applied({{QStringLiteral("id"), written.lastId}});
}

Result<Outcome> applyEndMaintenance(Database &database, const Decision &decision)
{
    QString sql =
        QStringLiteral("update database_instance_maintenance set maintenance_active = null, end_timestamp = ? "
                       "where maintenance_active = 1 and %1 and ")
            .arg(kAskedFor);
    Binds binds = {sqlTimeNotNull(decision.at)};
    if (decision.body.contains(u"id")) {
        sql += QStringLiteral("database_instance_maintenance_id = ?");
        binds << decision.body[u"id"].toInteger();
    } else {
        BATON_TRY(key, keyOf(decision));
        sql += QStringLiteral("hostname = ? and port = ?");
        binds << key.host << key.port;
    }
    BATON_TRY(written, database.write(sql, binds));
    return endedOutcome(written.rows);
}

Result<Outcome> applyRegisterCandidate(Database &database, const Decision &decision)
{
    BATON_TRY(key, keyOf(decision));
    BATON_TRY(rule, parsePromotionRule(decision.body[u"rule"].toString()));
    const QString sql =
        database.upsertSql(QStringLiteral("candidate_database_instance"), serverColumns(),
                           serverColumns()
                               + QStringList{QStringLiteral("last_suggested"), QStringLiteral("priority"),
                                             QStringLiteral("promotion_rule")});
    BATON_CHECK(database.write(sql, {key.host, key.port, sqlTimeNotNull(decision.at), 1, toString(rule)}));
    return applied();
}

Result<Outcome> applyPutTag(Database &database, const Decision &decision)
{
    BATON_TRY(key, keyOf(decision));
    const QString name = decision.body[u"name"].toString();
    if (name.isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("a tag needs a name")};
    const QStringList keys = serverColumns() << QStringLiteral("tag_name");
    const QString sql =
        database.upsertSql(QStringLiteral("database_instance_tags"), keys,
                           keys + QStringList{QStringLiteral("tag_value"), QStringLiteral("last_updated")});
    BATON_CHECK(database.write(
        sql, {key.host, key.port, name, sqlText(decision.body[u"value"].toString()), sqlTimeNotNull(decision.at)}));
    return applied();
}

Result<Outcome> applyDeleteTag(Database &database, const Decision &decision)
{
    BATON_TRY(key, keyOf(decision));
    QString sql = QStringLiteral("delete from database_instance_tags where hostname = ? and port = ? and tag_name = ?");
    Binds binds = {key.host, key.port, decision.body[u"name"].toString()};
    if (decision.body.contains(u"value")) {
        sql += QStringLiteral(" and tag_value = ?");
        binds << sqlText(decision.body[u"value"].toString());
    }
    BATON_TRY(written, database.write(sql, binds));
    return endedOutcome(written.rows);
}

} // namespace baton
