// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serverjobs.h"

namespace baton {

/// A server in offline_mode refuses replicas, too. Switches that off for as long as another server fetches transactions from it.
class OnlineDonor
{
public:
    OnlineDonor(ServerJobs &jobs, InstanceKey donor);
    ~OnlineDonor();
    Q_DISABLE_COPY_MOVE(OnlineDonor)

private:
    Status setOffline(bool on);

    ServerJobs &m_jobs;
    const InstanceKey m_donor;
};

} // namespace baton
