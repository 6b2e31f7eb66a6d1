// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/jobs/jobplanning.h"
#include "model/planning/changes/changeorder.h"

namespace baton {

/// What the leader knows when it decides on a job.
struct JobView {
    const FleetSnapshot &fleet;
    const JobRules &rules;
    Wall now;
    bool isDrained = true;  ///< proxies and stores do not list the current task's server as a reader
    qint64 otherActive = 0; ///< the id of another job that is active in the same cluster
    QString claimError{};   ///< why the job does not hold the claim on claimedServer(); empty if it does
};

enum class JobEffect {
    None,
    BeginDowntime,
    EndDowntime,
    Restart,
    Change,
    Switchover,
    FindSwitchover, ///< get the result of one that was ordered before, without starting one
};

/// `job` is stored first, and then the effect is carried out.
struct JobStep {
    Job job;
    JobEffect effect = JobEffect::None;
    ChangeOrder order{}; ///< its `server` is that of any effect
};

/// Pure, as is all that follows. It rests on the stored job and the servers alone, so any leader can go on after any step.
JobStep nextStep(const Job &job, const JobView &view);

/// The next command for a restarted server that has come up writable, in any state of the job; empty if there is none.
QString commandForWritable(const Job &job, const FleetSnapshot &fleet);

/// The server that the job has to keep other operations away from; invalid if there is none. A paused job claims nothing, because the
/// operator must be able to repair its server.
InstanceKey claimedServer(const Job &job);
/// Whether a failover has made the server that the job restarts a master.
bool isPromotedMeanwhile(const Job &job, const FleetSnapshot &fleet);

/// The job after that effect. `hasBegun`: of a switchover, whether its plan was started.
Job afterEffect(Job job, JobEffect effect, const Status &result, bool hasBegun, Wall now);

enum class JobControl { Pause, Resume, Abort };
/// The job after an operator's request; fails if its state does not allow that.
Result<Job> afterControl(Job job, JobControl control, const QString &by, Wall now);

} // namespace baton
