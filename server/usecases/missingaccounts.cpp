// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/missingaccounts.h"

#include "server/steps/checks/logintrials.h"
#include "server/steps/replication/attaching.h"

namespace baton {

using namespace Qt::StringLiterals;

/// Why the server of this Attach step will have no working account, or nothing. A clone replaces its account with the donor's.
static Phrase missingAccount(ServerJobs &jobs, const Step &attach, const InstanceKey &donor, const FleetSnapshot &fleet,
                             const Policy &policy)
{
    const ServerPtr holder = fleet.find(donor.isValid() ? donor : attach.target);
    if (!holder || holder->instance.replication.hasCredentials)
        return {};
    const Result<Entrance> entrance = entranceTo(jobs, attach.other, attach.by, policy);
    const Status usable = entrance.ok() ? checkAccount(jobs, *entrance) : Status(Done{});
    if (usable.ok())
        return {};
    if (!donor.isValid() || entrance->told.ok())
        return usable.error().message;
    return u"a clone deletes its replication account, and the donor %1 has none. Give Baton that account in "
           "ReplicationCredentialsConfigFile or ReplicationCredentialsQuery, and reload"_s.arg(donor.toString());
}

Phrases missingAccounts(ServerJobs &jobs, const Plan &plan, const FleetSnapshot &fleet, const Policy &policy)
{
    const InstanceKey donor = donorOf(plan, StepKind::Clone);
    Phrases texts;
    for (const Stage &stage : plan.stages) {
        for (const Step &step : stage.steps) {
            if (step.kind != StepKind::Attach)
                continue;
            if (const Phrase why = missingAccount(jobs, step, donor, fleet, policy); !why.isEmpty())
                texts << Phrase(u"%1 will not be able to replicate: %2").arg(step.target.toString(), why);
        }
    }
    return texts;
}

} // namespace baton
