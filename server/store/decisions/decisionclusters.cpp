// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionhandlers.h"

#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/pausetable.h"
#include "server/store/tables/serverrecordtable.h"

namespace baton {
namespace {

Result<QString> clusterOf(const Decision &decision)
{
    const QString name = decision.body[u"cluster"].toString();
    if (name.isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("no cluster is named")};
    return name;
}

/// For a table whose key is the cluster's name.
QString upsert(const Database &database, const char *table, const QList<const char *> &columns)
{
    const QString key = QStringLiteral("cluster_name");
    QStringList names = {key};
    for (const char *column : columns)
        names.append(QString::fromLatin1(column));
    return database.upsertSql(QString::fromLatin1(table), {key}, names);
}

/// What the cluster was called before its master handed over, or was replaced.
Result<QStringList> formerNamesOf(Database &database, const QString &name)
{
    BATON_TRY(names, KeyValueTable(database).value(kFormerNamesUnder.toString() + name));
    return names.value_or(QString()).split(u',', Qt::SkipEmptyParts);
}

} // namespace

/// An alias that an operator gave to a cluster moves on with the cluster when its master was replaced; another cluster keeps its
/// alias.
static Status moveOverride(Database &database, const Decision &decision, const QString &name, const QString &alias)
{
    QStringList former;
    BATON_CHECK(database.read(
        QStringLiteral("select cluster_name from cluster_alias_override where alias = ? and cluster_name <> ?"),
        {alias, name}, [&former](const Row &row) { former << row.text(0); }));
    if (former.isEmpty())
        return Done{};
    BATON_TRY(renamed, formerNamesOf(database, name));
    for (const QString &cluster : std::as_const(former)) {
        const InstanceKey master = keyFromText(cluster);
        BATON_TRY(
            lost,
            database.read(QStringLiteral("select 1 from database_instance_downtime where hostname = ? and port = ? and "
                                         "reason = ? and downtime_active = 1 and end_timestamp > ? union select 1 from "
                                         "database_instance_tags where hostname = ? and port = ? and tag_name = ?"),
                          {master.host, master.port, kLostInRecovery.toString(), sqlTimeNotNull(decision.at),
                           master.host, master.port, kLostTag.toString()},
                          [](const Row &) {}));
        if (lost == 0 && !renamed.contains(cluster))
            continue;
        BATON_CHECK(database.write(upsert(database, "cluster_alias_override", {"alias"}), {name, alias}));
        BATON_CHECK(
            database.write(QStringLiteral("delete from cluster_alias_override where cluster_name = ?"), {cluster}));
    }
    return Done{};
}

Result<Outcome> applyDiscover(Database &database, const Decision &decision)
{
    BATON_TRY(key, keyOf(decision));
    BATON_CHECK(InstanceTable(database).addStubs({key}));
    return applied();
}

Result<Outcome> applyForget(Database &database, const Decision &decision)
{
    BATON_TRY(key, keyOf(decision));
    InstanceTable servers(database);
    BATON_CHECK(decision.body.contains(u"isKnown") ? servers.forgetAll({key}) : servers.forget(key));
    BATON_CHECK(ServerRecordTable(database).forgetFacts({key}, decision.at));
    BATON_CHECK(PauseTable(database).endPause(key.toString(), decision.at));
    return applied();
}

Result<Outcome> applyForgetCluster(Database &database, const Decision &decision)
{
    BATON_TRY(name, clusterOf(decision));
    // In the raft log it names its servers.
    const bool isNamed = decision.body.contains(u"servers");
    const QList<InstanceKey> servers = keysFromText(decision.body[u"servers"].toString());
    QList<InstanceKey> forgotten = servers;
    if (!isNamed)
        BATON_CHECK(database.read(QStringLiteral("select hostname, port from database_instance where cluster_name = ?"),
                                  {name}, [&](const Row &row) {
                                      forgotten.append({row.text(0), int(row.number(1))});
                                  }));
    BATON_CHECK(ServerRecordTable(database).forgetFacts(forgotten, decision.at));
    BATON_CHECK(InstanceTable(database).forgetAll(servers));
    BATON_TRY(rows, isNamed ? Result<int>(int(servers.size())) : InstanceTable(database).forgetCluster(name));
    if (rows == 0)
        return rejected(QStringLiteral("%1 is not a known cluster").arg(name));
    BATON_CHECK(PauseTable(database).endPause(name, decision.at));
    return applied({{QStringLiteral("forgotten"), rows}});
}

Result<Outcome> applySetClusterAlias(Database &database, const Decision &decision)
{
    BATON_TRY(name, clusterOf(decision));
    const QString alias = decision.body[u"alias"].toString();
    if (alias.isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("a cluster's alias cannot be empty")};
    // An alias belongs to one cluster: it moves, because after a failover the cluster has another name.
    BATON_CHECK(database.write(QStringLiteral("delete from cluster_alias where alias = ? and cluster_name <> ?"),
                               {alias, name}));
    BATON_CHECK(database.write(upsert(database, "cluster_alias", {"alias", "last_registered"}),
                               {name, alias, sqlTimeNotNull(decision.at)}));
    BATON_CHECK(moveOverride(database, decision, name, alias));
    return applied();
}

/// Reads the newest name from the backend, as the process that renames the cluster may not have it yet. A name that equals the
/// cluster's is its master's, and none of its own.
static Result<QString> nameOfOne(Database &database, const QStringList &clusters, const QString &column,
                                 const QStringList &tables)
{
    QString found;
    for (const QString &cluster : clusters) {
        for (const QString &table : tables) {
            if (found.isEmpty())
                BATON_CHECK(
                    database.read(QStringLiteral("select %1 from %2 where cluster_name = ? and %1 <> cluster_name")
                                      .arg(column, table),
                                  {cluster}, [&found](const Row &row) { found = row.text(0); }));
        }
    }
    return found;
}

Result<Outcome> applyRenameCluster(Database &database, const Decision &decision)
{
    constexpr qsizetype kMostFormer = 10;
    BATON_TRY(now, clusterOf(decision));
    const QStringList formerly = decision.body[u"formerly"].toVariant().toStringList();
    QStringList names = formerly + decision.body[u"before"].toVariant().toStringList();
    QList<KeyValue> pairs;
    for (const QString &name : formerly) {
        BATON_TRY(older, formerNamesOf(database, name));
        names += older;
        pairs << KeyValue{kFormerNamesUnder.toString() + name, {}};
        BATON_CHECK(PauseTable(database).movePause(name, now));
    }
    names.removeDuplicates();
    names.removeAll(now);
    pairs << KeyValue{kFormerNamesUnder.toString() + now, names.first(std::min(names.size(), kMostFormer)).join(u',')};
    BATON_CHECK(applyPutKeyValues(database, decision::putKeyValues(decision.originator, decision.at, pairs)));
    QString alias = decision.body[u"alias"].toString();
    if (alias.isEmpty()) {
        BATON_TRY(stored,
                  nameOfOne(database, formerly, QStringLiteral("alias"),
                            {QStringLiteral("cluster_alias_override"), QStringLiteral("cluster_alias")}));
        alias = stored;
    }
    if (!alias.isEmpty())
        BATON_CHECK(
            applySetClusterAlias(database, decision::setClusterAlias(decision.originator, decision.at, now, alias)));
    QString domain = decision.body[u"domain"].toString();
    if (domain.isEmpty()) {
        BATON_TRY(
            stored,
            nameOfOne(database, formerly, QStringLiteral("domain_name"), {QStringLiteral("cluster_domain_name")}));
        domain = stored;
    }
    if (!domain.isEmpty())
        BATON_CHECK(
            applySetClusterDomain(database, decision::setClusterDomain(decision.originator, decision.at, now, domain)));
    return applied({{QStringLiteral("alias"), alias}, {QStringLiteral("domain"), domain}});
}

Result<Outcome> applySetClusterAliasOverride(Database &database, const Decision &decision)
{
    BATON_TRY(name, clusterOf(decision));
    const QString alias = decision.body[u"alias"].toString();
    if (alias.isEmpty()) {
        BATON_CHECK(
            database.write(QStringLiteral("delete from cluster_alias_override where cluster_name = ?"), {name}));
        return applied();
    }
    BATON_CHECK(database.write(upsert(database, "cluster_alias_override", {"alias"}), {name, alias}));
    return applied();
}

Result<Outcome> applySetClusterDomain(Database &database, const Decision &decision)
{
    BATON_TRY(name, clusterOf(decision));
    BATON_CHECK(database.write(upsert(database, "cluster_domain_name", {"domain_name", "last_registered"}),
                               {name, sqlText(decision.body[u"domain"].toString()), sqlTimeNotNull(decision.at)}));
    return applied();
}

Result<Outcome> applyDisableRecoveries(Database &database, const Decision &)
{
    const QString sql =
        database.insertIgnoreSql(QStringLiteral("global_recovery_disable"), {QStringLiteral("disable_recovery")});
    BATON_CHECK(database.write(sql, {1}));
    return applied();
}

Result<Outcome> applyEnableRecoveries(Database &database, const Decision &)
{
    BATON_CHECK(database.write(QStringLiteral("delete from global_recovery_disable")));
    return applied();
}

} // namespace baton
