// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionhandlers.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/keyvaluetable.h"

#include <QJsonArray>

namespace baton {

Result<Outcome> applyDeleteTagEverywhere(Database &database, const Decision &decision)
{
    const Binds tag = {decision.body[u"name"].toString(), sqlText(decision.body[u"value"].toString())};
    QJsonArray keys;
    BATON_CHECK(database.read(QStringLiteral("select hostname, port from database_instance_tags where tag_name = ? and "
                                             "tag_value = ? order by hostname, port"),
                              tag, [&](const Row &row) {
                                  keys.append(keyToText({row.text(0), int(row.number(1))}));
                              }));
    BATON_CHECK(
        database.write(QStringLiteral("delete from database_instance_tags where tag_name = ? and tag_value = ?"), tag));
    return applied({{QStringLiteral("keys"), keys}});
}

Result<Outcome> applySubmitPool(Database &database, const Decision &decision)
{
    const QString pool = decision.body[u"pool"].toString();
    if (pool.isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("a pool needs a name")};
    BATON_CHECK(database.write(QStringLiteral("delete from database_instance_pool where pool = ?"), {pool}));
    QList<Binds> rows;
    for (const QJsonValue &member : decision.body[u"members"].toArray()) {
        const InstanceKey key = keyFromText(member.toString());
        rows.append({key.host, key.port, pool, sqlTimeNotNull(decision.at)});
    }
    BATON_CHECK(database.writeEach(
        QStringLiteral("insert into database_instance_pool (hostname, port, pool, registered_at) values (?, ?, ?, ?)"),
        rows));
    return applied();
}

Result<Outcome> applyPutHostAttribute(Database &database, const Decision &decision)
{
    const QString host = decision.body[u"host"].toString();
    const QString name = decision.body[u"name"].toString();
    if (host.isEmpty() || name.isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("an attribute needs a host and a name")};
    static const QString table = QStringLiteral("host_attributes");
    const QString sql = database.upsertSql(table, {QStringLiteral("hostname"), QStringLiteral("attribute_name")},
                                           {QStringLiteral("hostname"), QStringLiteral("attribute_name"),
                                            QStringLiteral("attribute_value"), QStringLiteral("submit_timestamp"),
                                            QStringLiteral("expire_timestamp")});
    BATON_CHECK(database.write(
        sql, {host, name, sqlText(decision.body[u"value"].toString()), sqlTimeNotNull(decision.at), sqlTime(Wall{})}));
    return applied();
}

static QList<KeyValue> keyValuesFrom(const QJsonValue &json)
{
    QList<KeyValue> pairs;
    for (const QJsonValue &pair : json.toArray())
        pairs.append({pair[u"key"].toString(), pair[u"value"].toString()});
    return pairs;
}

static QJsonArray keyValuesJson(const QList<KeyValue> &pairs)
{
    QJsonArray list;
    for (const KeyValue &pair : pairs)
        list.append(QJsonObject{{QStringLiteral("key"), pair.key}, {QStringLiteral("value"), pair.value}});
    return list;
}

Result<Outcome> applyPutKeyValues(Database &database, const Decision &decision)
{
    KeyValueTable table(database);
    for (const KeyValue &expected : keyValuesFrom(decision.body[u"expected"])) {
        BATON_TRY(value, table.value(expected.key));
        if (value.value_or(QString()) != expected.value)
            return rejected(QStringLiteral("another operation has just changed it"));
    }
    BATON_CHECK(table.put(keyValuesFrom(decision.body[u"pairs"]), decision.at));
    BATON_CHECK(table.remove(keyValuesFrom(decision.body[u"deleted"])));
    return applied();
}

Result<Outcome> applyRegisterAccessToken(Database &database, const Decision &decision)
{
    BATON_CHECK(database.write(
        QStringLiteral(
            "insert into access_token (public_token, secret_token, generated_at, generated_by) values (?, ?, "
            "?, ?)"),
        {decision.body[u"public"].toString(), hashedSecret(decision.body[u"noise"].toString()),
         sqlTimeNotNull(decision.at), sqlText(decision.originator)}));
    return applied();
}

Result<Outcome> applyAcquireAccessToken(Database &database, const Decision &decision)
{
    const QString publicToken = decision.body[u"public"].toString();
    const Wall oldest = decision.at - Duration(decision.body[u"usableFor"].toInteger());
    const QString secret = decision.body[u"secret"].toString();
    // Re-entrant tokens, which are only made by hand in the database, are handed out again and again: their secret stays readable.
    BATON_TRY(
        written,
        database.write(
            QStringLiteral("update access_token set secret_token = case when is_reentrant = 0 then ? when "
                           "secret_token like '%1%' then ? else secret_token end, is_acquired = 1, acquired_at = ? "
                           "where public_token = ? and ((is_acquired = 0 and generated_at >= ?) or is_reentrant = 1)")
                .arg(kHashedSecret),
            {hashedSecret(secret), secret, sqlTimeNotNull(decision.at), publicToken, sqlTimeNotNull(oldest)}));
    if (written.rows == 0)
        return rejected(QStringLiteral("this access token is unknown, too old or was used before; make a new one"));
    return applied();
}

Result<Outcome> applyRenewLostInRecovery(Database &database, const Decision &decision)
{
    BATON_TRY(written,
              database.write(QStringLiteral("update database_instance_downtime set end_timestamp = ? where reason = ? "
                                            "and downtime_active = 1 and end_timestamp > ?"),
                             {sqlTimeNotNull(fromMicroseconds(decision.body[u"until"].toInteger())),
                              kLostInRecovery.toString(), sqlTimeNotNull(decision.at)}));
    return applied({{QStringLiteral("renewed"), written.rows}});
}

namespace decision {

Decision deleteTagEverywhere(const QString &originator, Wall at, const QString &name, const QString &value)
{
    return makeDecision(DecisionKind::DeleteTagEverywhere, originator, at,
                        {{QStringLiteral("name"), name}, {QStringLiteral("value"), value}});
}

Decision submitPool(const QString &originator, Wall at, const QString &pool, const QList<InstanceKey> &members)
{
    QJsonArray texts;
    for (const InstanceKey &member : members)
        texts.append(keyToText(member));
    return makeDecision(DecisionKind::SubmitPool, originator, at,
                        {{QStringLiteral("pool"), pool}, {QStringLiteral("members"), texts}});
}

Decision putHostAttribute(const QString &originator, Wall at, const QString &host, const QString &name,
                          const QString &value)
{
    return makeDecision(
        DecisionKind::PutHostAttribute, originator, at,
        {{QStringLiteral("host"), host}, {QStringLiteral("name"), name}, {QStringLiteral("value"), value}});
}

Decision putKeyValues(const QString &originator, Wall at, const QList<KeyValue> &pairs)
{
    return makeDecision(DecisionKind::PutKeyValues, originator, at, {{QStringLiteral("pairs"), keyValuesJson(pairs)}});
}

// Not a kind of its own: a raft node stops at a kind that it does not know.
Decision deleteKeyValues(const QString &originator, Wall at, const QList<KeyValue> &pairs)
{
    return makeDecision(DecisionKind::PutKeyValues, originator, at,
                        {{QStringLiteral("deleted"), keyValuesJson(pairs)}});
}

Decision replaceKeyValues(const QString &originator, Wall at, const QList<KeyValue> &expected,
                          const QList<KeyValue> &pairs)
{
    QList<KeyValue> kept = pairs, deleted = expected;
    kept.removeIf([](const KeyValue &pair) { return pair.value.isEmpty(); });
    deleted.removeIf([&pairs](const KeyValue &pair) { return !pairs.contains(KeyValue{pair.key, {}}); });
    return makeDecision(DecisionKind::PutKeyValues, originator, at,
                        {{QStringLiteral("expected"), keyValuesJson(expected)},
                         {QStringLiteral("pairs"), keyValuesJson(kept)},
                         {QStringLiteral("deleted"), keyValuesJson(deleted)}});
}

Decision registerAccessToken(const QString &originator, Wall at, const QString &publicToken, const QString &noise)
{
    return makeDecision(DecisionKind::RegisterAccessToken, originator, at,
                        {{QStringLiteral("public"), publicToken}, {QStringLiteral("noise"), noise}});
}

Decision acquireAccessToken(const QString &originator, Wall at, const QString &publicToken, const QString &secretToken,
                            Duration usableFor)
{
    return makeDecision(DecisionKind::AcquireAccessToken, originator, at,
                        {{QStringLiteral("public"), publicToken},
                         {QStringLiteral("secret"), secretToken},
                         {QStringLiteral("usableFor"), qint64(usableFor.count())}});
}

Decision renewLostInRecovery(const QString &originator, Wall at, Wall until)
{
    return makeDecision(DecisionKind::RenewLostInRecovery, originator, at,
                        {{QStringLiteral("until"), toMicroseconds(until)}});
}

} // namespace decision

} // namespace baton
