// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/recovery/takeoverrecord.h"
#include "server/recovery/traffichold.h"

namespace baton {

/// What a planned switch has besides its plan: hooks, and a record among the recoveries that does not hold up others. A hook that
/// is made for emergencies may end the old master or make it writeable again; neither leaves the cluster without a master or with
/// two. Accounts that may ignore read_only are kept from writing to the old master until applications have found the new one.
class PlannedSwitch final : public PlanDelegate
{
public:
    /// `record` has begun; everything passed by reference outlives this. `promoted` and `isEnding`: see FailoverQuestions.
    /// `traffic` is null in a process that does not publish masters. Once `isMasterLost`, PreGracefulTakeoverProcesses are killed.
    PlannedSwitch(const TakeoverRecord &record, const Plan &plan, ServerJobs &jobs, const HookRunner &hooks,
                  DecisionLog &decisions, const Clock &clock, std::function<void(const InstanceKey &)> promoted,
                  std::function<bool()> isEnding, TrafficControl *traffic, std::function<bool()> isMasterLost);

    Status stillStands() override;
    bool keepsOldMasterLocked() const override { return !m_endedWriters.isEmpty(); }
    void passingNoReturn(const Plan &plan) override { m_told.passingNoReturn(plan); }
    void reached(const Execution &soFar) override { m_told.reached(soFar); }
    void promotedAt(const Coordinates &binlog) override;
    Status runHooks(const Step &step) override;
    /// After the last hooks that run while clients still write: an error if their work is in the way, and cannot be ended.
    Status objectionTo(const Step &step) override;
    StepOutcome holdTraffic(const Step &step) override;
    StepOutcome releaseTraffic(const InstanceKey &master) override;
    std::optional<Duration> timeLeft() const override { return m_hold ? m_hold->timeLeft() : std::nullopt; }
    /// After the plan, however it has ended: releases the traffic. Returns an error text if the time for holding it had run out.
    QString endHold();
    bool isEnding() const override { return m_told.isEnding(); }
    void note(const QString &message) override { m_told.note(message); }
    /// After the switch: the transactions that only the old master has, and what to do about
    /// them; empty when there are none, or it does not tell.
    QString ownOfMaster();
    /// Whether hooks were told that the switch begins, so that they must be told when it fails.
    bool hasToldHooks() const { return m_hasToldHooks; }
    /// About the sessions that were killed. Complete after endHold().
    const QStringList &remarks() const { return m_remarks; }

private:
    QStringList m_remarks;
    /// Whether the old master takes writes; an error when it does not answer.
    Result<bool> masterWrites();
    Status runAgain(const Step &step);
    bool endSessionsInTheWay();
    Status catchUpAgain();
    Status checkMaster();
    void endWritersOfMaster();

    ServerJobs &m_jobs;
    const Clock &m_clock;
    const InstanceKey m_master, m_successor;
    const std::function<bool()> m_isMasterLost;
    const Plan m_plan;
    ServerPtr m_handedOver; ///< the old master's state when the new one took over; null where not needed
    RecoveryDelegate m_told;
    std::atomic<bool> m_hooked{false}; ///< PreFailoverProcesses ran while the old master was read-only
    std::atomic<bool> m_hasToldHooks{false};
    std::unique_ptr<TrafficHold> m_hold;
    QStringList m_endedWriters; ///< on the old master, before the promotion
    bool m_heldTooLong = false;
};

} // namespace baton
