// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/doctor.h"

namespace baton::doctor {

/// What the rules need to know of a whole cluster; computed once.
struct Overview {
    const Cluster &cluster;
    const Policy &policy;
    const Instance &master;
    ServerConfig masterConfig;
    QList<ServerPtr> replicas{};         ///< the master's reachable ones
    QList<ServerPtr> candidates{};       ///< those that may be promoted, or the other members of its group
    QHash<InstanceKey, qint64> behind{}; ///< by source: the greatest lag or delay of its replicas, in seconds
    FleetSize fleet{};
};

/// The reachable server that a rule looks at.
struct Subject {
    const Overview &all;
    const Server &server;
    const Instance &instance;
    const ServerConfig &config;
    bool isMaster = false;
    bool isCandidate = false;

    bool canPersist() const { return isMySql8() && !config.ignoresPersisted(); }
    bool isMySql8() const { return instance.version.isMySqlFamily() && instance.version.isAtLeast(8); }
    /// `name=value` as the server has it now.
    QString setting(const QString &name) const;
    using Assignments = QList<std::pair<QString, QString>>;
    /// The statements that set variables for good, between `before` and `after`. Where the server has no SET PERSIST, the my.cnf lines
    /// follow as a comment.
    QString set(const Assignments &assignments, const QString &before = {}, const QString &after = {}) const;
    QString set(const QString &name, const QString &value) const { return set(Assignments{{name, value}}); }
    /// The remedy that takes effect at the next restart.
    QString setAtStart(const QString &name, const QString &value) const;
};

/// `baton WORDS -i SERVER`, for a shell.
QString command(const QString &words, const InstanceKey &key);

struct Advice {
    QString consequence;
    QString remedy;
    CheckSeverity severity = CheckSeverity::Warning;
};
using Verdict = std::optional<Advice>;

// The conditions of the table in doctor.cpp. Texts in QStringLiteral need a row in translations/service.tsv; SQL does not.

// durabilityrules.cpp
Verdict syncBinlog(const Subject &s);
Verdict flushLog(const Subject &s);
Verdict relayLogRecovery(const Subject &s);
Verdict semiSync(const Subject &s);
Verdict semiSyncReplicas(const Subject &s);
Verdict semiSyncPlugin(const Subject &s);
Verdict semiSyncWaitPoint(const Subject &s);
Verdict semiSyncTimeout(const Subject &s);
Verdict semiSyncStall(const Subject &s);
Verdict semiSyncRestart(const Subject &s);
Verdict readOnlyRestart(const Subject &s);
Verdict binlogProgram(const Subject &s);
Verdict unsavedRebuild(const Subject &s);

// replicationrules.cpp
Verdict noCandidate(const Subject &s);
Verdict binlogReaders(const Subject &s);
Verdict replicationStopped(const Subject &s);
Verdict replicationStalled(const Subject &s);
Verdict storedAccount(const Subject &s);
Verdict writableReplica(const Subject &s);
Verdict heartbeat(const Subject &s);
Verdict netTimeout(const Subject &s);
Verdict binlog(const Subject &s);
Verdict binlogRetention(const Subject &s);
Verdict gtid(const Subject &s);
Verdict commitOrder(const Subject &s);
Verdict errant(const Subject &s);
Verdict missingTransactions(const Subject &s);
Verdict heldTraffic(const Subject &s);
Verdict failoverBrake(const Subject &s);

// candidaterules.cpp
Verdict version(const Subject &s);
Verdict sqlMode(const Subject &s);
Verdict timeZone(const Subject &s);
Verdict characterSet(const Subject &s);
Verdict maxConnections(const Subject &s);
Verdict packetSize(const Subject &s);
Verdict bufferPool(const Subject &s);
Verdict filters(const Subject &s);
Verdict accounts(const Subject &s);
Verdict replicationAccount(const Subject &s);

} // namespace baton::doctor
