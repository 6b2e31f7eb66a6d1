// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/planning/plan/plan.h"
#include "model/planning/recovery.h"
#include "model/topology/fleet.h"
#include "server/core/events.h"
#include "server/publishing/destinationsync.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/tables/requesttable.h"

#include <QList>
#include <QStringList>
#include <functional>
#include <optional>

namespace baton {

/// The fleet and its newest analysis. Every function is callable from any thread and never waits.
class FleetView
{
public:
    virtual ~FleetView() = default;
    virtual FleetPtr fleet() const = 0;
    /// The findings of one cluster by name, of all for an empty name: downtimed ones too, without those that only say
    /// "no problem".
    virtual QList<FindingView> findings(const QString &clusterName) const = 0;
    /// By cluster name; empty where it is not kept.
    virtual QList<Readiness> readiness() const { return {}; }
    /// Those of the last round; likewise.
    virtual QList<Assessment> assessments() const { return {}; }
    virtual QList<DestinationState> destinations() const { return {}; }
    /// By cluster name; only the leader has them.
    virtual QHash<QString, QList<ClusterProblem>> drainProblems() const { return {}; }
    /// What goes wrong on each server whose repair keeps failing.
    virtual QHash<InstanceKey, QString> failingRepairs() const { return {}; }
};

/// Takes servers under watch.
class Discovery
{
public:
    virtual ~Discovery() = default;
    /// Probes now and keeps probing from now on. Returns at once; `done` is called once, from any thread, with the server
    /// as the fleet has it. A server that does not answer is an error and is not kept unless it was known.
    virtual void discover(const InstanceKey &key, std::function<void(Result<ServerPtr>)> done) = 0;
};

/// The successor, and what was left for people to do.
struct RecoveredByHand {
    InstanceKey successor;
    QStringList warnings{};
    std::optional<Plan> outdated{}; ///< nothing was done: this would be the plan now, and not the confirmed one
};

/// Recovers at a person's request, whatever marks, filters and block periods say, and even when transactions will be missing.
class RecoveryByHand
{
public:
    virtual ~RecoveryByHand() = default;
    /// Returns at once; `done` gets the new master, or the reason why there is none, on another thread.
    virtual void recoverNow(const RecoveryOrder &order, std::function<void(Result<RecoveredByHand>)> done) = 0;
    /// The same, but only the plan is made.
    virtual void planRecovery(const RecoveryOrder &order, std::function<void(Result<Plan>)> done) = 0;
};

/// What became of a change.
struct ChangeEnd {
    Status status = Done{};
    Plan plan{};           ///< what was carried out; with `outdated` the one that would be now
    bool outdated = false; ///< nothing was done, because another plan than the confirmed one would be right
    QList<InstanceKey> moved{};
    QStringList errors{};             ///< one for each server that was left where it was
    Recovery recovery{};              ///< of a takeover
    std::optional<Duration> outage{}; ///< how long no server of the cluster took writes
    bool isForGood = false;           ///< it did something that cannot be taken back, however it ended
    bool repeated = false;            ///< an earlier request has led to it; this one did nothing
    /// No errors, but the operator has to know: where a rebuild has saved transactions, killed sessions, events that run nowhere.
    QStringList remarks{};
    QString offEvents{};         ///< the one of `remarks` that a later switchover makes obsolete
    RecoveryAnalysis analysis{}; ///< of a takeover, unless `repeated`
};

/// Changes topologies at a person's request. Every function blocks; any thread.
class ChangesByHand
{
public:
    virtual ~ChangesByHand() = default;
    /// What would be done. Nothing is changed.
    virtual Result<Plan> preview(const ChangeOrder &order) = 0;
    /// `confirmed`: the hash of the plan that a person has seen and wants; empty: whatever plan is right now. A `request` that
    /// comes again, here or at another node, changes nothing: it waits for the end of the first one, and gets the same answer.
    virtual ChangeEnd carryOut(const ChangeOrder &order, const QString &confirmed, const ChangeRequest &request) = 0;
    /// The end of an earlier request that is the same, for a repeated one that makes no sense any more because its names lead to
    /// the new master by now. `why` when there was no earlier one.
    virtual ChangeEnd toldAgain(const ChangeRequest &request, const Error &why) = 0;
    /// The server that has just taken over from a master, or is about to, by any recovery: waits for its end. `why` when there is
    /// none.
    virtual Result<InstanceKey> successorOf(const InstanceKey &master, const Error &why) = 0;
};

/// One recovery with all that is recorded of it.
struct RecoveryDossier {
    Recovery recovery;
    std::optional<Plan> plan; ///< the newest; nothing for recoveries made by orchestrator
    QList<StepRecord> steps;
    QList<RecoveryAuditLine> audit;
};

/// The record of recoveries. Blocking (SQL): called only on the reader thread of `Recoveries`.
class RecoveryHistory
{
public:
    virtual ~RecoveryHistory() = default;
    virtual Result<QList<Recovery>> list(const RecoveryFilter &filter) = 0;
    virtual Result<QList<RecoveryAuditLine>> auditLines(const QString &uid) = 0;
    /// NotFound for an unknown uid.
    virtual Result<RecoveryDossier> dossier(const QString &uid) = 0;
};

/// Reads the configuration files again.
class ConfigurationReload
{
public:
    virtual ~ConfigurationReload() = default;
    /// On the main thread, as is `done`, which comes later. `extraFile`, if any, is read after the known files, this time only.
    /// Gives the files read; on an error nothing has changed. What is in force only after a restart is logged.
    virtual void reload(const QString &extraFile, std::function<void(const Result<QStringList> &)> done) = 0;
};

struct PublishingState {
    PublishedMasters entries;
    QMap<QString, QString>
        doubts; ///< by name: why it stays as it is, with or without an entry. Only the leader has them
    QList<DestinationState> destinations;
};

/// What applications are told, and how far that has got. Callable from any thread, never waits.
class PublishingView
{
public:
    virtual ~PublishingView() = default;
    virtual PublishingState publishing() const = 0;
};

/// This node and its peers. Callable from any thread, never waits.
class NodeView
{
public:
    virtual ~NodeView() = default;
    virtual NodeFacts node() const = 0;
};

} // namespace baton
