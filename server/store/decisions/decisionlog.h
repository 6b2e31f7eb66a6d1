// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/planning/recovery.h"
#include "model/topology/instance.h"
#include "server/store/raft/replicatedlog.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoverytable.h"

#include <QJsonObject>
#include <QString>
#include <optional>

namespace baton {

/// One entry of the key-value store.
struct KeyValue {
    QString key;
    QString value;
    friend bool operator==(const KeyValue &, const KeyValue &) = default;
};

/// What can be decided. The numbers never leave the process; words do: see toString().
enum class DecisionKind {
    BeginDowntime,
    EndDowntime,
    BeginMaintenance,
    EndMaintenance,
    RegisterCandidate,
    RegisterFailureDetection,
    WriteRecovery,
    WriteRecoveryStep,
    ResolveRecovery,
    AckRecovery,
    SetClusterAlias,
    SetClusterAliasOverride,
    SetClusterDomain,
    RegisterHostnameUnresolve,
    DisableGlobalRecoveries,
    EnableGlobalRecoveries,
    Discover,
    Forget,
    ForgetCluster,
    PutTag,
    DeleteTag,
    DeleteTagEverywhere,
    SubmitPool,
    PutHostAttribute,
    PutKeyValues,
    RegisterAccessToken,
    AcquireAccessToken,
    RenewLostInRecovery,
    RenameCluster,
};
/// The word of the replicated log, upstream's where it has one: `begin-downtime`, `write-recovery`, …
QString toString(DecisionKind kind);

/// A decision on its way. A plain value that can be written down and replayed.
struct Decision {
    static constexpr int kSchemaVersion = 1;
    QString uuid; ///< makes it idempotent; made by the helpers below
    int schemaVersion = kSchemaVersion;
    QString originator; ///< a user, or this node's host name
    Wall at;            ///< when it was decided
    DecisionKind kind = DecisionKind::Discover;
    QJsonObject body;
};

/// Takes all decisions that other nodes must know. Order: store first, then the caller updates memory, then the event. submit() may
/// wait for a disk (or, with raft, for a quorum): never call it on a thread that must not wait.
class DecisionLog
{
public:
    virtual ~DecisionLog() = default;
    virtual Outcome submit(const Decision &decision) = 0;
    /// For a decision on which nothing depends. It need not be stored yet when this returns.
    virtual Status post(const Decision &decision);
};

/// Applies each decision in one transaction with the record of its uuid in `baton_command`. With raft it goes through the replicated log
/// first, and every node does that. Any thread.
class StoreDecisionLog final : public DecisionLog
{
public:
    explicit StoreDecisionLog(Database &database) : m_database(database) {}
    Outcome submit(const Decision &decision) override;
    Status post(const Decision &decision) override;
    /// Drops the records of decisions older than `before`: replays that late are no longer recognised.
    Status purge(Wall before);

private:
    Database &m_database;
};

/// Helpers that make well-formed decisions with a fresh uuid.
namespace decision {

/// Replaces an existing downtime, but see kLostTag. A zero duration is not a downtime: Rejected.
Decision beginDowntime(const QString &originator, Wall at, const InstanceKey &key, const Downtime &downtime);
/// Applied also when there was none; `result.ended` says. With a `reason`, only a downtime that has this one is ended.
/// It removes kLostTag, and without a `reason` also kUnverifiedTag.
Decision endDowntime(const QString &originator, Wall at, const InstanceKey &key, const QString &reason = {});
/// For `end-downtime`. It keeps kUnverifiedTag, and kLostTag if it ends an operator's downtime, so that `lost-in-recovery` returns.
Decision endPresentDowntime(const QString &originator, Wall at, const InstanceKey &key);
/// Rejected while another maintenance of the server is active.
Decision beginMaintenance(const QString &originator, Wall at, const InstanceKey &key, const Downtime &maintenance);
Decision endMaintenance(const QString &originator, Wall at, const InstanceKey &key);
/// By the id that beginning it returned.
Decision endMaintenance(const QString &originator, Wall at, qint64 id);
Decision registerCandidate(const QString &originator, Wall at, const InstanceKey &key, PromotionRule rule);
/// `result.id` is the detection's, `result.isNew` false when it stands already.
Decision registerFailureDetection(const QString &originator, Wall at, const Detection &detection, Duration block);
/// Rejected when a gate is closed, or another plan holds one of its servers; registration() tells which. Its plan is stored with it
/// and belongs to the recovery's node: after a crash, no process would go on with one without the other. `notes` are the first lines of its
/// record.
Decision writeRecovery(const QString &originator, const Recovery &recovery, const RegistrationRules &rules,
                       const std::optional<Plan> &plan = std::nullopt, const QStringList &notes = {});
Decision writeRecoveryStep(const QString &originator, const RecoveryAuditLine &line);
/// What is stored together with the end of a recovery: after a crash in between, an open plan would be left that no process runs.
struct RecoveryEnding {
    std::optional<PlanState> plan; ///< what became of its plan, if it has one
    QString acknowledgement; ///< a comment acknowledges the recovery at once, so that it blocks no other; empty: none
};
Decision resolveRecovery(const QString &originator, const Recovery &recovery, const RecoveryEnding &ending = {});
Decision ackRecovery(const QString &originator, Wall at, const AckScope &scope, const QString &comment);
/// What DetectClusterAliasQuery and promotions say; the alias moves to this cluster when another had it.
Decision setClusterAlias(const QString &originator, Wall at, const QString &clusterName, const QString &alias);
/// What a person says; wins over setClusterAlias(). An empty alias withdraws it.
Decision setClusterAliasOverride(const QString &originator, Wall at, const QString &clusterName, const QString &alias);
Decision setClusterDomain(const QString &originator, Wall at, const QString &clusterName, const QString &domain);
/// The virtual name to replicate from instead of `host`; an empty one withdraws it.
Decision registerHostnameUnresolve(const QString &originator, Wall at, const QString &host, const QString &virtualName);
Decision disableGlobalRecoveries(const QString &originator, Wall at);
Decision enableGlobalRecoveries(const QString &originator, Wall at);
/// Inserts a stub row when the server is unknown, so that every node discovers it.
Decision discover(const QString &originator, Wall at, const InstanceKey &key);
/// Rejected when the server is unknown.
Decision forget(const QString &originator, Wall at, const InstanceKey &key);
Decision forgetCluster(const QString &originator, Wall at, const QString &clusterName);
Decision putTag(const QString &originator, Wall at, const InstanceKey &key, const QString &name, const QString &value);
/// With a `value`, only where the tag has it; `result.ended` says.
Decision deleteTag(const QString &originator, Wall at, const InstanceKey &key, const QString &name,
                   const std::optional<QString> &value = std::nullopt);
/// Removes name=value from every server that has it; `result.keys` says from which.
Decision deleteTagEverywhere(const QString &originator, Wall at, const QString &name, const QString &value);
/// Replaces the whole membership of a pool; an empty list clears it.
Decision submitPool(const QString &originator, Wall at, const QString &pool, const QList<InstanceKey> &members);
/// `host` may be `*`: an attribute of the whole installation.
Decision putHostAttribute(const QString &originator, Wall at, const QString &host, const QString &name,
                          const QString &value);
Decision putKeyValues(const QString &originator, Wall at, const QList<KeyValue> &pairs);
/// Deletes each record if it still has that value. Raft nodes of earlier versions take this for a putKeyValues() of nothing, and keep
/// the records; so delete only what does no harm there.
Decision deleteKeyValues(const QString &originator, Wall at, const QList<KeyValue> &pairs);
/// Rejected unless each record still has its value in `expected`. An empty value stands for no record, in both lists. Raft nodes of
/// version 0.9.0 and earlier do not check that, so it needs LeaderState::nodesWithoutRecords to have been empty.
Decision replaceKeyValues(const QString &originator, Wall at, const QList<KeyValue> &expected,
                          const QList<KeyValue> &pairs);
/// Names that a cluster had before its master handed over, or was replaced.
struct ClusterNames {
    QStringList formerly; ///< until now; not empty
    QStringList before;   ///< the latest first
    QString alias;        ///< empty: the one that the store has for one of `formerly`
    QString domain;       ///< the same
};
/// From now on the cluster is called `now`, and what it was called before leads to it. `result` has its `alias` and `domain`.
Decision renameCluster(const QString &originator, Wall at, const QString &now, const ClusterNames &names);
/// `noise` fills the column of the secret, which is made when the token is handed out.
Decision registerAccessToken(const QString &originator, Wall at, const QString &publicToken, const QString &noise);
/// Marks a token as handed out with this secret: one generated within `usableFor`, once unless it is re-entrant; Rejected
/// otherwise.
Decision acquireAccessToken(const QString &originator, Wall at, const QString &publicToken, const QString &secretToken,
                            Duration usableFor);
/// Every running downtime that a recovery left lasts until `until`; `result.renewed` says how many.
Decision renewLostInRecovery(const QString &originator, Wall at, Wall until);

/// What writeRecovery() came to; meaningful for Applied and Rejected.
Registration registration(const Outcome &outcome);

} // namespace decision

} // namespace baton
