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
    QList<ServerProblem> problems{};
    QList<ProxyFacts> proxies{};
    ServerConfigs configs{};
    Protection protection{};
    BatonSites sites{};
    const DurabilityRecord *record = nullptr; ///< the master's
    bool isManaged = false; ///< a durability policy is in effect, or will be once the remedies are applied
};

/// What cures one result on one server: the text for the result, and the same in parts for cureOf().
struct Remedy {
    Remedy() = default;
    /// One that a person has to carry out.
    Remedy(const Phrase &sentence)
        : text(sentence)
        , statements{{CureStage::ByHand, sentence}} {} // NOLINT(google-explicit-constructor)
    Remedy(const QString &sentence) : Remedy(Phrase(sentence)) {}

    Phrase text;
    QList<std::pair<CureStage, QString>> statements;
    QMap<QString, QString> options; ///< for the my.cnf of every server
    QStringList keys;               ///< members of Baton's configuration, such as `"RejoinOldMaster": true`
    bool needsRestart = false;

    Remedy &operator+=(const Remedy &other);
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
    Remedy set(const Assignments &assignments, const QString &before = {}, const QString &after = {}) const;
    Remedy set(const QString &name, const QString &value) const { return set(Assignments{{name, value}}); }
    /// The remedy that takes effect at the next restart.
    Remedy setAtStart(const QString &name, const QString &value) const;
    /// Sets an option of its replication channel, such as `RETRY_COUNT=1`. `stopsBoth`: the option needs the SQL thread stopped too.
    Remedy changeSource(const QString &option, bool stopsBoth = false) const;
    /// Whether an account that it lacks may still be on its way through replication.
    bool isBehind() const
    {
        return instance.replication.sqlDelay > 0 || instance.lagSeconds.value_or(0) > all.policy.reasonableLagSeconds
            || !instance.replicaRunning();
    }
    /// Whether Baton's configuration lets it replace dead masters.
    bool failsOver() const { return !all.policy.recoverMasterFilters.isEmpty(); }
};

/// Whether an option is only for a server's start, and SET PERSIST_ONLY can set it.
bool isPersistedOnly(const QString &option);
/// Whether an option has to be in my.cnf even where the server has SET PERSIST. MySQL applies a persisted variable of a plugin only after
/// the IO thread has started.
bool needsMyCnf(const QString &option);

/// `baton WORDS SERVER`, for a shell.
QString command(const QString &words, const InstanceKey &key);

/// `"KEY": true`
QString enabledKey(const QString &key);

/// The first few of a list that can have thousands.
QString abridged(const QStringList &names);

struct Advice {
    Phrase consequence;
    Remedy remedy;
    CheckSeverity severity = CheckSeverity::Warning;
};
using Verdict = std::optional<Advice>;

/// Puts the remedies of all servers in order, and adds what their restarts need (cureorder.cpp).
Cure orderRemedies(const std::vector<Subject> &subjects, const QHash<InstanceKey, Remedy> &remedies);

// The conditions of the table in doctor.cpp. Texts in QStringLiteral need a row in translations/service.tsv; SQL does not.

// durabilityrules.cpp
Verdict syncBinlog(const Subject &s);
Verdict binlogEngine(const Subject &s);
Verdict flushLog(const Subject &s);
Verdict relayLogRecovery(const Subject &s);
Verdict unfinishedRebuild(const Subject &s);
Verdict skipReplicaStart(const Subject &s);
Verdict binlogProgram(const Subject &s);
Verdict unsavedRebuild(const Subject &s);
Verdict rebuildHook(const Subject &s);

// policyrules.cpp
Verdict durability(const Subject &s);
Verdict dataCenters(const Subject &s);
Verdict failureDomain(const Subject &s);
Verdict singleAcknowledger(const Subject &s);
Verdict waitCount(const Subject &s);

// semisyncrules.cpp
/// The part of one server in semi-sync that a durability policy does not set itself.
Remedy semiSyncUnderPolicy(const Subject &s);
/// The part of one server in lossless semi-sync that survives restarts and a change of roles.
Remedy losslessSemiSync(const Subject &s);
/// The statement that makes the commits of that server wait.
QString enableSemiSync(const Subject &s);
Verdict semiSync(const Subject &s);
Verdict semiSyncReplicas(const Subject &s);
Verdict semiSyncPlugin(const Subject &s);
Verdict semiSyncWaitPoint(const Subject &s);
Verdict semiSyncTimeout(const Subject &s);
Verdict lossLimit(const Subject &s);
Verdict semiSyncStall(const Subject &s);
Verdict threadPool(const Subject &s);
Verdict semiSyncRestart(const Subject &s);
Verdict semiSyncDelayed(const Subject &s);
Verdict semiSyncRecovery(const Subject &s);
Verdict binlogNumber(const Subject &s);

// restartrules.cpp
Verdict readOnlyRestart(const Subject &s);
Verdict masterRestart(const Subject &s);
Verdict noWriter(const Subject &s);
Verdict splitBrain(const Subject &s);
Verdict detached(const Subject &s);
Verdict oldMasterAccount(const Subject &s);
Verdict retryCount(const Subject &s);
Verdict relayLogInfo(const Subject &s);
Verdict memoryTables(const Subject &s);
Verdict nativePassword(const Subject &s);
Verdict clearTextPassword(const Subject &s);

// replicationrules.cpp
Verdict noCandidate(const Subject &s);
Verdict serverName(const Subject &s);
Verdict binlogReaders(const Subject &s);
Verdict replicationStopped(const Subject &s);
Verdict replicationStalled(const Subject &s);
Verdict sameUuid(const Subject &s);
Verdict storedAccount(const Subject &s);
Verdict writableReplica(const Subject &s);
Verdict heartbeat(const Subject &s);
Verdict netTimeout(const Subject &s);
Verdict binlog(const Subject &s);
Verdict binlogRetention(const Subject &s);
Verdict gtid(const Subject &s);
/// The part of one server in the switch to GTID without downtime.
Remedy gtidMode(const Subject &s);
Verdict commitOrder(const Subject &s);
Verdict errant(const Subject &s);
Verdict missingTransactions(const Subject &s);
Verdict failoverBrake(const Subject &s);

// proxyrules.cpp
Advice wrongRoute(const ProxyFacts &proxy);
Verdict proxyRestart(const Subject &s);
Verdict proxySocket(const Subject &s);
Verdict proxyRetries(const Subject &s);
Verdict proxyKills(const Subject &s);
Verdict proxyCluster(const Subject &s);
Verdict heldTraffic(const Subject &s);
Verdict proxyDrain(const Subject &s);

// candidaterules.cpp
Verdict version(const Subject &s);
Verdict untestedVersion(const Subject &s);
Verdict sqlMode(const Subject &s);
Verdict timeZone(const Subject &s);
Verdict characterSet(const Subject &s);
Verdict maxConnections(const Subject &s);
Verdict packetSize(const Subject &s);
Verdict bufferPool(const Subject &s);
Verdict eventScheduler(const Subject &s);
Verdict filters(const Subject &s);
Verdict accounts(const Subject &s);
Verdict replicationAccount(const Subject &s);

} // namespace baton::doctor
