// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/planning/changes/changeorder.h"

#include <QHash>
#include <QJsonObject>
#include <QList>
#include <QString>
#include <optional>

namespace baton {

/// The smallest changes to servers and to Baton's records. Each is idempotent. "undo" is what a step does when it is taken back.
enum class StepKind {
    RunHooks,     ///< `hooks` names the list
    StopReceiver, ///< stop the IO thread; undo: start it again
    Drain,        ///< apply everything received, without a delay; undo: the delay again
    /// Replicate from `other` until everything that `other` has applied is applied here, too. Undo: back to the former master, stopped.
    Fetch,
    /// Hooks write to the target what the binary logs of `other`, a dead master, still hold; they begin where the replica `by` stands.
    FetchFromLogs,
    MakeReadOnly,     ///< read_only (and super_read_only) on; undo: restore
    StopReplication,  ///< both threads; undo: restore
    ResetReplication, ///< forget the master (RESET REPLICA ALL); the link is kept in `prior`
    EnableSemiSync,   ///< as master: let commits wait for `text` acknowledgements; undo: as before
    SetWriteable,     ///< super_read_only and read_only off
    AwaitWriters,     ///< wait until no session has open work that read_only would break off or wait for
    FlushLogs,        ///< begin a new binary log; with `text` repeat that until the log has this name
    SetReadOnly,      ///< as MakeReadOnly, but give up at once when a session holds a lock
    EndWriting,       ///< as MakeReadOnly, and end the sessions that are in the way
    Match,            ///< as PointTo, at coordinates that are found by Pseudo-GTID
    PointTo,          ///< replicate from `other`, by GTID or as Step::by tells, and start `starts`; undo: point back
    /// Replace all data of the target, which must be read-only, by a copy of `other` (MySQL's clone plugin). The target restarts.
    Clone,
    /// Wait until the target answers, keep it read-only, and compare its transactions with those of `other`. `text`: serverIdsToText().
    AwaitCopy,
    /// Let a server without a master replicate from `other`; see Step::by for the account. Undo: without a master again.
    Attach,
    StartReplication,
    AwaitReceived,    ///< wait until `other` has all that the target has received, whose relay logs may be deleted then
    Align,            ///< apply exactly as much of the master's binary log as `other` has
    DetachMasterHost, ///< make the master's host name unusable, reversibly (`//host`); undo: usable again
    ReattachMasterHost, ///< undo of that, as a step of its own; undo: detached again
    SkipTransaction,    ///< skip the transaction that the applier fails on
    ChangeGtidUse,      ///< `text`: `on` or `off`; undo: as before
    /// Delete the target's binary logs and set its GTIDs anew, without those in `text`. Undo, if only the first was done: set the GTIDs.
    EraseErrant,
    InjectEmpty,    ///< write the transactions in `text` as empty ones
    PurgeLogs,      ///< delete the binary logs before `text`, a log or an age
    SetDelay,       ///< apply `text` seconds late; undo: as before
    ChangeSemiSync, ///< `text`: `master on` and the like; `other`: the new master, if the target is a former one
    EndStatement,   ///< end what session `text` executes
    EndSession,     ///< end the client's session `text`
    ReleaseCommits, ///< of a semi-sync master: let commits go on that wait for replicas which have them already
    HoldTraffic, ///< let the proxies hold new traffic for the target, and wait for its open sessions; undo: release it
    ReleaseTraffic, ///< wait until the proxies send the traffic to the target
    PutTag,         ///< `text`: name=value
    DeleteTag,      ///< `text`: its name
    BeginDowntime,
    EndDowntime,
    RenameCluster,       ///< alias and domain move to the cluster of `other`
    RecordAcknowledgers, ///< store Plan::masterChange: who acknowledges for the target, which replaces `other`
    Checkpoint,          ///< probe every server of the plan and plan again
};
QString toString(StepKind kind);

enum class OnFailure {
    Abort,         ///< before the point of no return: undo everything done; after it: report and go on
    Continue,      ///< note it and go on
    LoseTarget,    ///< the target becomes a lost replica
    LeaveTarget,   ///< what was done to the target is taken back, and the rest goes on without it
    ChooseAnother, ///< before the point of no return: plan again without the server that failed
};

/// Step::text of a SetReadOnly that sets super_read_only whatever UseSuperReadOnly says.
inline const QString kWithSuperReadOnly = QStringLiteral("super");

/// Step::text of a StopReceiver whose master lives: stop between two transactions.
inline const QString kWholeTransactions = QStringLiteral("whole-transactions");

/// Step::text of an Align below a master that still takes writes: the target may also apply more than `other` has by now.
inline const QString kThatFar = QStringLiteral("that-far");

/// Step::text of a StartReplication that an operator asked for: it fails if the applier stops again at once.
inline const QString kUntilItApplies = QStringLiteral("until-it-applies");

/// Step::text of a StartReplication that starts only Step::starts, keeps the relay log, and does not wait for the connection.
inline const QString kKeepsRelayLog = QStringLiteral("keeps-relay-log");

/// Step::text of a StartReplication that resets the relay log if the server cannot read it.
inline const QString kResetsDamagedRelayLog = QStringLiteral("resets-damaged-relay-log");

/// Step::text of a Fetch from a newer major version. If it fails, the target is ruled out, never the donor.
inline const QString kFromNewerVersion = QStringLiteral("from-newer-version");

/// Step::text of a StopReplication that ends a backup which holds LOCK INSTANCE FOR BACKUP there.
inline const QString kEndsBackup = QStringLiteral("ends-backup");

/// Step::text of an EnableSemiSync that leaves semi-sync off unless enough replicas are connected to acknowledge.
inline const QString kIfAcknowledged = QStringLiteral("if-acknowledged");

/// Which replication threads are started.
enum class Threads { Both, Receiver, Applier, None };

struct Step {
    int id = 0; ///< unique within the plan, in order
    StepKind kind = StepKind::Checkpoint;
    InstanceKey target; ///< invalid for steps on Baton's own records
    InstanceKey other;  ///< the second server, where there is one
    QString hooks;      ///< RunHooks: the configuration key of the list
    /// Depends on `kind`: see there. Besides: the GTIDs that the target was seen to have received (Drain), the delay that it has lost, if
    /// any (PointTo), the reason (BeginDowntime).
    QString text;
    Phrase why; ///< one sentence
    Duration budget = 5s;
    OnFailure onFailure = OnFailure::Abort;
    Threads starts = Threads::Both; ///< PointTo: threads that an operator had stopped stay stopped
    /// PointTo by coordinates: the server that tells where in the binary log of `other` the target continues. `other` itself: at the end of
    /// its log; the target: where it stands now, since the logs are the same; another server: as far as that one has applied the log of
    /// `other`. Invalid: by GTID.
    /// Align: `other` if the target replicates from it, invalid between siblings.
    /// Attach: the server to ask for the account that replicas of `other` use; `other` itself only knows one if it has a master.
    InstanceKey by{};
    /// For a multi-source target: the channel that the step is about. std::nullopt for every other server.
    std::optional<QString> channel{};
};

/// Steps of one stage run in parallel; the next stage begins when all have ended.
struct Stage {
    QString title;
    QList<Step> steps;
    bool pointOfNoReturn = false; ///< once this stage has begun nothing is undone
    bool forecast = false;        ///< comes after a checkpoint, where it is planned again on fresh answers
};

/// What becomes of each replica of the failed server; every one is accounted for.
enum class ReplicaFate { Promoted, Reattached, Lost, Left };
struct ReplicaAccount {
    InstanceKey key;
    ReplicaFate fate = ReplicaFate::Reattached;
    int rank = 0;       ///< place among the candidates from 1; 0 when it cannot be one
    Phrase why;         ///< the reason for its place or its loss
    qint64 missing = 0; ///< transactions it has not received that the successor has
};
QString toString(ReplicaFate fate);

/// How a replica finds its place below a new master.
enum class MoveMethod {
    None,
    Gtid,
    PseudoGtid,  ///< the place is found by comparing their binary logs
    Coordinates, ///< two servers are brought to the same place in a binary log that both read
    CoMaster,    ///< no replica moves; a master replicates from its replica as well
    SameLog,     ///< the new master's binary log is the same, byte for byte
    TakeOver,    ///< the replica becomes the master in place of its own
};
QString toString(MoveMethod method);
struct MethodNotChosen {
    MoveMethod method = MoveMethod::None;
    Phrase why;
    friend bool operator==(const MethodNotChosen &, const MethodNotChosen &) = default;
};

/// A replica gets another master.
struct Move {
    InstanceKey server, from, to;
    friend bool operator==(const Move &, const Move &) = default;
};

/// A server that is asked before another one is made writable: see checkNotAnotherMaster().
struct Peer {
    InstanceKey key;
    bool wasWritableReplica = false; ///< it had read_only=0 when the plan was made, which did not make it a master
    bool mustRespond = false;        ///< it may have been promoted; not stored
    friend bool operator==(const Peer &, const Peer &) = default;
};

/// Plan::kind of a change that a person asked for, and of each recovery.
constexpr QStringView kChangeKind = u"change";
constexpr QStringView kDeadMasterKind = u"dead-master";
constexpr QStringView kDeadCoMasterKind = u"dead-co-master";
constexpr QStringView kDeadIntermediateKind = u"dead-intermediate-master";
constexpr QStringView kDeadMemberKind = u"dead-group-member";
constexpr QStringView kSemiSyncKind = u"semi-sync";
constexpr QStringView kNonWriteableKind = u"non-writeable-master";

/// Plan::outage when writes are stopped until an operator allows them again.
constexpr Duration kUntilEnded = -std::chrono::milliseconds(1);

/// A change to a topology as a value: what a person sees beforehand and what automation executes.
struct Plan {
    static constexpr int kVersion = 1;
    QString kind; ///< `dead-master`, …
    QString clusterName;
    InstanceKey oldMaster; ///< the failed one, or the one that hands over
    InstanceKey successor; ///< the server that takes over
    Phrase summary;        ///< one sentence
    QList<Stage> stages;
    QList<ReplicaAccount> replicas;
    /// How many transactions the successor is known to lack for good: received by a replica that cannot hand them on, or written by the
    /// master before it last answered. Later ones are unknown until the old master is back.
    qint64 knownLoss = 0;
    Phrases warnings;
    QHash<QString, Phrase> warningReasons{}; ///< by warning; not stored
    bool leavesDetached = false; ///< of a preview: a server cannot be attached, for want of an account; not stored
    bool deletesUnsaved = false; ///< of a rebuild's preview: the server's own transactions cannot be saved; not stored
    /// Why more than `knownLoss` may be lost; empty when that is ruled out. std::nullopt: the plan makes no statement about loss.
    std::optional<Phrase> unknownLoss{};
    QString successorAlias{}; ///< from DetectInstanceAliasQuery
    QList<Peer> peers{};
    /// The masters with a durability policy whose records the steps may concern, including a new one.
    QList<InstanceKey> managedMasters{};
    QJsonObject masterChange{}; ///< see MasterChange; empty unless one of them is replaced

    QString clusterId{}; ///< of the cluster's record; empty if it had none
    qint64 epoch = 0;    ///< of that record, when the plan was made

    // These move to the new master's cluster.
    QString clusterAlias{}, clusterDomain{};
    QStringList formerClusterNames{}; ///< the latest first

    // Only set when the plan carries out a ChangeOrder.
    bool isByHand() const { return !order.command.isEmpty(); }
    bool isChange() const { return kind == kChangeKind; }
    ChangeOrder order{};
    QList<Move> moves{};                   ///< in their order
    MoveMethod method = MoveMethod::None;  ///< of the first one
    QList<MethodNotChosen> otherMethods{}; ///< and why not another
    QList<InstanceKey> stays{};       ///< servers that are not changed and must keep their masters while the plan runs
    std::optional<Duration> outage{}; ///< the expected time without writes; std::nullopt when writes go on
    /// Whether a successor takes over from a master that lives.
    bool isSwitch() const { return isChange() && successor.isValid(); }

    /// Adds a warning. The parameters are those of cannotPlan().
    void warn(QStringView code, const QString &pattern, const Phrases &args = {});
    /// Each text is the only argument of its warning.
    void warnOfEach(QStringView code, const Phrases &texts);
    /// For a refusal that does not stop this plan.
    void warn(const Error &refusal);

    /// The same for plans that mean the same to the person who confirms them (kind, servers, steps; not the explanations).
    QString hash() const;
};

/// Whether it is a failover of a master, or a switchover.
inline bool replacesMaster(const Plan &plan)
{
    return plan.successor.isValid() && plan.successor != plan.oldMaster
        && (plan.isSwitch() || plan.kind == kDeadMasterKind || plan.kind == kDeadCoMasterKind);
}

/// Every server that a step names, each once.
QList<InstanceKey> serversOf(const Plan &plan);
/// Those of them that it changes.
QList<InstanceKey> changedBy(const Plan &plan);
/// The server that the plan's Clone or Fetch reads from; invalid if it has no step of that kind.
InstanceKey donorOf(const Plan &plan, StepKind kind);

/// What was learnt while a plan was carried out, for planning again.
struct Lessons {
    QHash<InstanceKey, QString> unable;    ///< servers that failed at their part, as successor or as donor, and why
    QHash<InstanceKey, bool> askedForLogs; ///< targets of a FetchFromLogs, and whether its hooks succeeded
};

/// The error that says why there is no plan. Programs get `code` and `args`; people get `pattern`, in which %1 is the first argument.
Error cannotPlan(QStringView code, const QString &pattern, const Phrases &args = {});

QJsonObject toJson(const Plan &plan);
Result<Plan> planFromJson(const QJsonObject &json);

} // namespace baton
