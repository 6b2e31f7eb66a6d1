// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/planning/recovery.h"

namespace baton {

struct StoredCluster;
struct StoredRecord;

/// Records what a running plan does. Every record also shows that the plan's process lives. Once another process has taken the plan
/// over, or a raft node has ceased to lead, each function is Forbidden. It may wait for a disk, or for a quorum. Any thread.
class PlanLog
{
public:
    /// A process that has recorded nothing of its plan for longer is taken for dead.
    static constexpr Duration kSilence = std::chrono::seconds(5);
    /// The process itself relies on owning the plan no longer than this, counted from when it sent its newest record.
    static constexpr Duration kTrusted = kSilence * 4 / 5;
    virtual ~PlanLog() = default;
    /// The next revision, after a checkpoint; the former becomes Superseded.
    virtual Status replacePlan(const QString &uid, const Plan &plan, Wall at) = 0;
    /// Recorded before the step is carried out; again when it is carried out again. If the step changes anything but the backend, this
    /// record and all earlier ones survive a power failure.
    virtual Status beginStep(const StepRecord &step) = 0;
    /// Recorded after it; NotFound when it never began. It waits for neither a disk nor a quorum: without this record, the step counts as interrupted.
    virtual Status endStep(const StepRecord &step) = 0;
    /// Records that this process still runs the plan. Forbidden when another one has taken it over; Storage when that is not known.
    virtual Status stillOurs(const QString &uid) = 0;
    /// With raft the next leader does not wait for kSilence, so a record proves only for a moment that the plan is this process's.
    virtual bool isReplicated() const = 0;
    /// The newest promotion that replaced this master.
    virtual Result<Promotion> promotionOver(const InstanceKey &master) = 0;
    /// The name that replicas of this host are to be pointed to (register-hostname-unresolve); empty for none.
    virtual Result<QString> virtualNameOf(const QString &host) = 0;
    virtual Result<StoredRecord> recordOf(const InstanceKey &server) = 0;
    virtual Result<StoredCluster> clusterRecord(const QString &id) = 0;
    /// The steps on this server that were done after that time, in plans that have succeeded.
    virtual Result<QList<Step>> stepsDoneSince(const InstanceKey &server, Wall since) = 0;
    /// False while a node runs that does not know PendingRepair.
    virtual bool storesRepairs() const = 0;
};

} // namespace baton
