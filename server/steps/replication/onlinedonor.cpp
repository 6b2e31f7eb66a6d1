// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/onlinedonor.h"

#include "server/core/log.h"

namespace baton {

OnlineDonor::OnlineDonor(ServerJobs &jobs, InstanceKey donor) : m_jobs(jobs), m_donor(std::move(donor))
{
    logWarning(
        QStringLiteral("%1 has transactions that the candidate lacks; its offline_mode is OFF while they are fetched")
            .arg(m_donor.toString()));
    (void)setOffline(false); // if this fails, so does the fetch
}

OnlineDonor::~OnlineDonor()
{
    if (const Status restored = setOffline(true); !restored.ok())
        logError(QStringLiteral("Run SET GLOBAL offline_mode = ON on %1: %2")
                     .arg(m_donor.toString(), restored.error().message));
}

Status OnlineDonor::setOffline(bool on)
{
    return m_jobs.with<Done>(m_donor, 3s, [on](ServerJob &job) {
        return job.link.execute(QStringLiteral("SET GLOBAL offline_mode = %1").arg(on ? u"ON" : u"OFF"));
    });
}

} // namespace baton
