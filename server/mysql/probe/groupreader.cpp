// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/groupreader.h"

#include <QSet>
#include <algorithm>
#include <mutex>

namespace baton {

namespace {

constexpr QByteArrayView kGroupName("group_replication_group_name");
constexpr QByteArrayView kSinglePrimary("group_replication_single_primary_mode");

/// MySQL 5.7 has no column for the role, but a status variable that names the primary. It is empty in multi-primary mode, where every
/// member is a primary.
QString roleOf(const ResultSet &set, qsizetype row, bool singlePrimary)
{
    if (set.has(u"MEMBER_ROLE"))
        return set.text(u"MEMBER_ROLE", row);
    if (!singlePrimary)
        return QStringLiteral("PRIMARY");
    const QString primary = set.text(u"primary_uuid", row);
    if (primary.isEmpty())
        return {};
    const bool isPrimary = set.text(u"MEMBER_ID", row).compare(primary, Qt::CaseInsensitive) == 0;
    return isPrimary ? QStringLiteral("PRIMARY") : QStringLiteral("SECONDARY");
}

QList<GroupMember> readView(const ResultSet &set, const Instance &self)
{
    QList<GroupMember> view;
    for (qsizetype row = 0; row < set.size(); ++row) {
        GroupMember member;
        member.uuid = set.text(u"MEMBER_ID", row);
        member.key = {set.text(u"MEMBER_HOST", row), int(set.number(u"MEMBER_PORT", row))};
        if (member.uuid.compare(self.serverUuid, Qt::CaseInsensitive) == 0)
            member.key = self.key;
        member.state = set.text(u"MEMBER_STATE", row);
        member.role = roleOf(set, row, self.group.singlePrimary);
        if (member.key.isValid())
            view.append(member);
    }
    std::sort(view.begin(), view.end(), [](const GroupMember &a, const GroupMember &b) { return a.key < b.key; });
    return view;
}

} // namespace

QString groupMembersQuestion(const Dialect &dialect)
{
    if (dialect.family == Flavor::MariaDB || dialect.least.major * 100 + dialect.least.minor < 507)
        return {};
    if (dialect.least.major >= 8)
        return QStringLiteral("SELECT MEMBER_ID, MEMBER_HOST, MEMBER_PORT, MEMBER_STATE, MEMBER_ROLE FROM"
                              " performance_schema.replication_group_members");
    return QStringLiteral("SELECT MEMBER_ID, MEMBER_HOST, MEMBER_PORT, MEMBER_STATE, (SELECT VARIABLE_VALUE FROM"
                          " performance_schema.global_status WHERE VARIABLE_NAME = 'group_replication_primary_member')"
                          " AS primary_uuid FROM performance_schema.replication_group_members");
}

QString variablesQuestion(const Dialect &dialect)
{
    if (groupMembersQuestion(dialect).isEmpty())
        return QStringLiteral(
            "SHOW GLOBAL VARIABLES WHERE Variable_name LIKE 'rpl_semi_sync_%' OR Variable_name IN "
            "('wsrep_gtid_mode', 'binlog_storage_engine', 'sync_binlog', 'innodb_flush_log_at_trx_commit', "
            "'replicate_events_marked_for_skip', 'max_connections')");
    return QStringLiteral(
               "SHOW GLOBAL VARIABLES WHERE Variable_name LIKE 'rpl_semi_sync_%' OR Variable_name IN ('%1', "
               "'%2', 'offline_mode', 'sync_binlog', 'innodb_flush_log_at_trx_commit', 'relay_log_recovery', 'sync_relay_log', "
               "'max_connections')")
        .arg(QLatin1StringView(kGroupName), QLatin1StringView(kSinglePrimary));
}

QString variablesByName(const ResultSet &variables)
{
    QStringList found;
    const auto add = [&](QByteArrayView name) {
        if (variables.named(name))
            found << QStringLiteral("@@global.%1 AS %1").arg(QLatin1StringView(name));
    };
    for (const bool source : {true, false}) {
        const SemiSyncWords &words = semiSyncWords(source);
        for (const char *name : {words.masterEnabled, words.replicaEnabled, words.masterTimeout, words.waitForCount,
                                 words.waitPoint, words.waitsWithoutReplicas})
            add(name);
    }
    add(kGroupName);
    add(kSinglePrimary);
    add("offline_mode");
    add("max_connections");
    add("wsrep_gtid_mode");
    add("binlog_storage_engine");
    add("replicate_events_marked_for_skip");
    for (const char *name : {"sync_binlog", "innodb_flush_log_at_trx_commit", "relay_log_recovery", "sync_relay_log"})
        add(name);
    // Servers with the same variables share one text.
    static std::mutex mutex;
    static QSet<QString> texts;
    const std::lock_guard lock(mutex);
    return *texts.insert(QStringLiteral("SELECT ")
                         + (found.isEmpty() ? QStringLiteral("NULL") : found.join(QStringLiteral(", "))));
}

bool hasGroupPlugin(const ResultSet &variables)
{
    return variables.named(kGroupName).has_value();
}

void readGroupWithoutMembers(const ResultSet &variables, Instance &to)
{
    if (to.group.isGalera) {
        const auto mode = variables.named("wsrep_gtid_mode");
        to.group.hasOwnGtids = mode && !isOn(*mode);
        return;
    }

    const QString name = QString::fromUtf8(variables.named(kGroupName).value_or(QByteArrayView()));
    if (name != to.group.name || name.isEmpty()) {
        to.group = {};
        to.group.name = name;
    }
    const QByteArrayView mode = variables.named(kSinglePrimary).value_or(QByteArrayView());
    to.group.singlePrimary = mode.compare("OFF", Qt::CaseInsensitive) != 0 && mode != "0";
}

void readGroup(const ResultSet &variables, const ResultSet &members, Instance &to)
{
    readGroupWithoutMembers(variables, to);
    Group &group = to.group;
    if (group.name.isEmpty() || group.isGalera || members.isEmpty())
        return;
    const QList<GroupMember> view = readView(members, to);
    const auto own =
        std::find_if(view.cbegin(), view.cend(), [&](const GroupMember &one) { return one.key == to.key; });
    if (own == view.cend() || own->state == u"OFFLINE") {
        const QString name = group.name;
        group = {};
        group.offlineFrom = name;
        return;
    }
    group.view = view;
    group.memberState = own->state;
    group.memberRole = own->role;
    group.members.clear();
    group.primary = {};
    for (const GroupMember &member : view) {
        if (member.key != to.key)
            group.members.append(member.key);
        if (member.role == u"PRIMARY" && group.singlePrimary)
            group.primary = member.key;
    }
    // In multi-primary mode each primary is its own, so that no member is placed below another.
    if (!group.singlePrimary && group.memberRole == u"PRIMARY")
        group.primary = to.key;
}

} // namespace baton
