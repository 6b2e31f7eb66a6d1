// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/grants.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

static const GrantRow kPseudoGtid{
    "DROP", "`_pseudo_gtid_`.*",
    "only for AutoPseudoGTID: to drop views that do not exist, which leaves entries in binary logs"};

static const GrantRow kEvents{"EVENT", "*.*",
                              "to end the scheduled events of a master that is replaced, and to name them"};
constexpr auto kWhyDefiner = "to switch scheduled events off and on that belong to others";
static const GrantRow kAccountNames{"SELECT (User)", "mysql.user",
                                    "to find out beforehand whether replicas could log in to a new master"};
static const GrantRow kAccountRights{
    "SELECT (User, Host, Super_priv)", "mysql.user",
    "to find out beforehand whether replicas could log in to a new master, and who could write to a read-only server"};
static const GrantRow kOwnTable{"CREATE, INSERT, DELETE", "`_baton_`.*",
                                "only for DetectUnwritableMaster: to write to a table of Baton's own"};

// MariaDB 10.5 split SUPER; since 10.11 SUPER no longer contains READ_ONLY ADMIN. (MariaDB, "GRANT".)
static const QList<GrantRow> kMariaDb{
    {"REPLICATION CLIENT", "*.*", "binary log positions (BINLOG MONITOR by its older name)"},
    {"REPLICATION SLAVE", "*.*", "binary and relay log events"},
    {"SLAVE MONITOR", "*.*", "SHOW SLAVE STATUS", RightUse::Failover},
    {"REPLICATION MASTER ADMIN", "*.*", "SHOW SLAVE HOSTS; semi-sync and gtid_binlog_state on a master"},
    {"REPLICATION SLAVE ADMIN", "*.*", "START, STOP and CHANGE MASTER; gtid_slave_pos; semi-sync on a replica",
     RightUse::Failover},
    {"READ_ONLY ADMIN", "*.*", "SET GLOBAL read_only, and working while it is on", RightUse::Failover},
    {"BINLOG ADMIN", "*.*", "PURGE BINARY LOGS and sql_log_bin"},
    {"CONNECTION ADMIN", "*.*",
     "to get in when max_connections is used up, and to end connections of a demoted master"},
    {"PROCESS", "*.*", "to see who is connected"},
    {"RELOAD", "*.*", "RESET SLAVE, RESET MASTER and FLUSH", RightUse::Failover},
    kAccountRights,
    kEvents,
    {"SET USER", "*.*", kWhyDefiner},
    kPseudoGtid,
    kOwnTable,
};

// Up to 5.7 everything that changes replication is SUPER. (MySQL 5.7 manual, "Privileges Provided by MySQL".)
static const QList<GrantRow> kMySql5{
    {"SUPER", "*.*", "START, STOP and CHANGE MASTER; SET GLOBAL; to get in when max_connections is used up",
     RightUse::Failover},
    {"REPLICATION CLIENT", "*.*", "SHOW SLAVE STATUS and binary log positions"},
    {"REPLICATION SLAVE", "*.*", "SHOW SLAVE HOSTS; binary and relay log events"},
    {"PROCESS", "*.*", "to see who is connected"},
    {"RELOAD", "*.*", "RESET SLAVE, RESET MASTER and FLUSH", RightUse::Failover},
    {"SELECT", "mysql.slave_master_info", "replication credentials, to point an old master at the new master"},
    {"SELECT", "performance_schema.*", "threads, and on 5.7 what each IO thread received last"},
    kAccountRights,
    kEvents,
    kPseudoGtid,
    kOwnTable,
};

// The dynamic privileges that replaced SUPER. (MySQL 8.0 and 9.7 manuals, "Privileges Provided by MySQL".)
static const QList<GrantRow> kMySql8{
    {"REPLICATION CLIENT", "*.*", "SHOW REPLICA STATUS and binary log positions"},
    {"REPLICATION SLAVE", "*.*", "SHOW REPLICAS; binary and relay log events"},
    {"REPLICATION_SLAVE_ADMIN", "*.*", "START, STOP and CHANGE REPLICATION SOURCE", RightUse::Failover},
    {"SYSTEM_VARIABLES_ADMIN", "*.*",
     "SET GLOBAL read_only, super_read_only, semi-sync; gtid_next for empty transactions", RightUse::Failover},
    {"CONNECTION_ADMIN", "*.*",
     "to get in when max_connections is used up, and to end connections of a demoted master"},
    {"BINLOG_ADMIN", "*.*", "PURGE BINARY LOGS"},
    {"SYSTEM_USER", "*.*",
     "your choice: to end connections of accounts that have this privilege, too (such a session can keep an old master writable), and to replace at once a master with a single replica that died within a transaction",
     RightUse::Choice},
    {"PROCESS", "*.*", "to see who is connected"},
    {"RELOAD", "*.*", "RESET REPLICA, RESET BINARY LOGS and FLUSH", RightUse::Failover},
    {"SELECT", "mysql.slave_master_info", "replication credentials, to point an old master at the new master"},
    {"SELECT", "performance_schema.*", "what each IO thread received last, and how far a copy has come"},
    {"SHUTDOWN", "*.*", "your choice: RESTART, for a rolling restart without RestartServerProcesses", RightUse::Choice},
    {"BACKUP_ADMIN", "*.*", "only for rebuild: to be copied (8.0.17 and later)"},
    {"CLONE_ADMIN", "*.*", "only for rebuild: to become a copy"},
    {"PERSIST_RO_VARIABLES_ADMIN", "*.*", "only for rebuild: to keep a copy from replicating when it restarts"},
    {"SHOW VIEW", "*.*", "only for rebuild: to list the tables that a clone would leave empty"},
    {"INSERT", "mysql.plugin", "only for rebuild: to install the clone plugin where it is missing"},
    kAccountNames,
    kEvents,
    kPseudoGtid,
    kOwnTable,
};

const QList<GrantList> &grantLists()
{
    static const QList<GrantRow> newer{
        {"SET_ANY_DEFINER, ALLOW_NONEXISTENT_DEFINER", "*.*", kWhyDefiner},
        {"TRANSACTION_GTID_TAG", "*.*", "empty transactions in place of those whose GTID has a tag"}};
    static const QList<GrantList> lists{
        {"mariadb", "MariaDB 10.5 and later", "mariadb10.5 mariadb10.6 mariadb10.11 mariadb11.4 mariadb11.8", kMariaDb},
        {"mysql56", "MySQL 5.6", "percona5.6", kMySql5},
        {"mysql57", "MySQL 5.7", "percona5.7", kMySql5},
        {"mysql80", "MySQL 8.0", "mysql8 percona8.0 percona8",
         kMySql8 + QList<GrantRow>{{"SET_USER_ID", "*.*", kWhyDefiner}}},
        {"mysql84", "MySQL 8.4", "percona8.4", kMySql8 + newer},
        {"mysql97", "MySQL 9.0 to 9.7", "mysql9 mysql9.0 mysql9.1 mysql9.2 mysql9.3 mysql9.4 mysql9.5 mysql9.6",
         kMySql8 + newer},
    };
    return lists;
}

QStringList grantFlavors()
{
    QStringList names;
    for (const GrantList &list : grantLists())
        names << QString::fromLatin1(list.flavor);
    return names;
}

/// Without case and dots, and without a third number: rights go by major and minor version.
static QString plainName(const QString &name)
{
    const QStringList numbers = name.toLower().split(u'.');
    return numbers.mid(0, 2).join(QString());
}

static bool isCalled(const GrantList &list, const QString &name)
{
    const QString wanted = plainName(name);
    const QStringList synonyms = QString::fromLatin1(list.synonyms).split(u' ');
    return wanted == QString::fromLatin1(list.flavor)
        || std::any_of(synonyms.begin(), synonyms.end(), [&](const QString &s) { return plainName(s) == wanted; });
}

const QList<GrantRow> &grantRows(RightsFamily family)
{
    switch (family) {
    case RightsFamily::MariaDb: return kMariaDb;
    case RightsFamily::MySql5: return kMySql5;
    case RightsFamily::MySql8: break;
    }
    return kMySql8;
}

/// MySQL 5.6 does not know "if not exists".
static QString creation(const GrantList &list, const QString &user, const QString &host, const QString &password)
{
    const bool isOld = QLatin1StringView(list.flavor) == "mysql56"_L1;
    const QString create = u"CREATE USER %1%2@%3 IDENTIFIED BY %4"_s.arg(
        isOld ? QString() : u"IF NOT EXISTS "_s, sqlQuoted(user), sqlQuoted(host), sqlQuoted(password));
    return u"-- The account. One that exists keeps its password; else this one is new: set it as MySQLTopologyPassword.\n"
           "-- If Baton has a password already, as when you add a server, put that one here instead.\n"_s
        + (isOld
               ? u"SET @account = IF((SELECT COUNT(*) FROM mysql.user WHERE User = %1 AND Host = %2) > 0, 'DO 0', %3);\n"
                 "PREPARE account FROM @account;\nEXECUTE account;\nDEALLOCATE PREPARE account;\n"_s.arg(
                     sqlQuoted(user), sqlQuoted(host), sqlQuoted(create))
               : create + u";\n"_s);
}

Result<QString> grantText(const QString &flavor, const QString &user, const QString &host, const QString &password)
{
    const QList<GrantList> &lists = grantLists();
    const auto list = std::find_if(lists.begin(), lists.end(), [&](const GrantList &l) { return isCalled(l, flavor); });
    if (list == lists.end()) {
        return Error{ErrorCode::NotFound,
                     u"no grants are known for '%1'; the flavours are %2"_s.arg(flavor, grantFlavors().join(u", "_s))};
    }
    const QString account = sqlQuoted(user) + u'@' + sqlQuoted(host);
    QString text = u"-- What Baton's own account needs on %1.\n"_s.arg(QString::fromLatin1(list->title));
    text +=
        u"-- Your own queries in the configuration (DetectClusterAliasQuery and others) need SELECT on what they read.\n"_s;
    text += creation(*list, user, host, password);
    for (const GrantRow &row : list->rows) {
        text += u"-- "_s + QString::fromLatin1(row.why) + u'\n';
        text += row.use == RightUse::Choice ? u"-- "_s : QString();
        text += u"GRANT %1 ON %2 TO "_s.arg(QString::fromLatin1(row.privilege), QString::fromLatin1(row.object));
        text += account + u";\n"_s;
    }
    return text;
}

} // namespace baton
