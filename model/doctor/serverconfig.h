// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QMap>
#include <QStringList>
#include <optional>

namespace baton {

/// What is read with a query of its own, and can fail by itself.
enum class ConfigPart { Variables, Startup, Heartbeat, Accounts, BinlogFilters, Neighbours, CredentialsQuery };

/// What the doctor reads from a server in addition to a probe.
struct ServerConfig {
    struct Variable {
        QString name; ///< as this server spells it
        QString value;
        bool isSetAtRunTime = false;      ///< and not persisted: the server does not tell what my.cnf has
        std::optional<QString> atStart{}; ///< the value after a restart, if known
        bool isPersisted = false;         ///< by SET PERSIST, which overrides my.cnf
    };
    struct Failure {
        QString error;
        QString grant{}; ///< if a privilege is missing
    };
    /// In the server's dialect and for its replication channel, without the last semicolon.
    struct Statements {
        QString restartIoThread, stopSqlThread, startSqlThread, stopReplication, startReplication;
        /// An option without its MASTER_ or SOURCE_ goes between them. The first pair keeps the SQL thread running where it can.
        QString beforeOption, afterOption, beforeChange, afterChange;
    };

    QMap<QString, Variable> variables; ///< by their names with `master` and `slave`
    std::optional<double> heartbeatSeconds;
    QStringList users;    ///< sorted
    QStringList accounts; ///< `user@host`, sorted; empty if only the user names may be read
    std::optional<QString> binlogFilters;
    QString utcOffsets;                                 ///< of its time zone in January and July; empty if unknown
    std::optional<bool> startsAsReplica;                ///< MariaDB's init_rpl_role
    QString queryUser;                                  ///< the user that ReplicationCredentialsQuery returns
    QStringList memoryTables, nativePasswordAccounts;   ///< those that the login may see; only the command reads them
    bool isBeingCloned = false, hasFailedClone = false; ///< which has deleted its data; only the command reads them
    bool isFoundByAddress = false;     ///< the service would know it by its IP address, whatever the doctor calls it
    qsizetype unidentifiedReaders = 0; ///< binlog readers that were not found as replicas
    // Only the command tries these logins.
    bool getsClearTextPassword = false; ///< Baton's login sends its password in clear text, without verified TLS
    QString deniedReplicationUser;      ///< of the configured replication account, if this server denies its password
    // Only the command tries the hooks that would rebuild this server.
    bool lacksRebuildTrial = false;
    QString failedRebuildTrial; ///< as whom, where and why it has failed
    Statements statements;
    QMap<ConfigPart, Failure> failures;

    QString value(const QString &name) const { return variables.value(name).value; }
    bool ignoresPersisted() const { return value(QStringLiteral("persisted_globals_load")) == u"OFF"; }
    qint64 number(const QString &name) const { return value(name).toLongLong(); }
};

} // namespace baton
