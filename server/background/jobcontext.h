// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serverjobs.h"

namespace baton {

/// The settings of a job that Baton does on servers by itself.
struct JobSettings {
    bool on = false; ///< the configuration asks for the job
    LinkOptions link;
    ServerJobs::Connect connect = ServerJobs::connectLink;
};

/// The connections for such a job, with the settings of one time: work that began with old settings ends with them.
struct JobContext {
    JobContext(const Clock &clock, WorkerPool &work, const JobSettings &settings)
        : on(settings.on)
        , jobs(clock, work, settings.link, settings.connect)
    {
    }
    const bool on;
    mutable ServerJobs jobs;
};

} // namespace baton
