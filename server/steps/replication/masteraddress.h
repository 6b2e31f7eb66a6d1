// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serversteps.h"

namespace baton {

/// The names by which a replica may know its new master.
struct MasterAddress {
    InstanceKey real{};
    InstanceKey registered{}; ///< with its virtual name; invalid without one
    QString unusable{};       ///< why the virtual name is not used, as the end of a sentence

    /// What to point the replica to. One that runs below either name keeps it, so that a repeated step does not set its position back.
    InstanceKey keyFor(const Replication &link) const;
};

/// The address of `step.other`. For a step that gives its target that master for good, reads the virtual name and checks it. Blocks.
Result<MasterAddress> addressFor(ServerJobs &jobs, const Step &step, const StepOptions &options);

/// Conflict unless `found`, which was reached by the virtual name of `master`, is that server or is trusted.
Status checkVirtualName(const Instance &master, const Instance &found, const Policy &policy);

} // namespace baton
