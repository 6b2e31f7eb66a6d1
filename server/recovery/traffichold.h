// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/mailbox.h"
#include "server/publishing/trafficcontrol.h"
#include "server/steps/serversteps.h"
#include "server/steps/sessions/proxiedsessions.h"

#include <thread>

namespace baton {

/// One switchover's hold on the traffic of its old master. The destructor releases it. For the plan's thread.
class TrafficHold
{
public:
    using Note = std::function<void(const QString &)>;
    /// `control` and `jobs` outlive it.
    TrafficHold(TrafficControl &control, ServerJobs &jobs, InstanceKey master, Note note);
    ~TrafficHold();
    Q_DISABLE_COPY_MOVE(TrafficHold)

    /// Holds new traffic, and waits for the open sessions as a HoldTraffic step says. A proxy that fails is left out, unless
    /// the step prefers a rollback to clients' errors.
    StepOutcome hold(const Step &step);
    /// `master` is the old one after a rollback.
    StepOutcome release(const InstanceKey &master);
    /// Until the switchover has to be rolled back; nothing while no traffic is held.
    std::optional<Duration> timeLeft() const;
    /// Name the proxies that failed, and the sessions that did not drain.
    const QStringList &remarks() const { return m_remarks; }

private:
    StepOutcome drain(const Step &step);
    std::optional<StepOutcome> refusal(const Step &step);
    QList<ProxySession> openSessions(bool withDetails);
    void kill(const QList<ProxySession> &sessions, SessionsToKill which);

    TrafficControl &m_control;
    ServerJobs &m_jobs;
    const InstanceKey m_master;
    const Note m_note;
    QList<HoldingProxy> m_proxies; ///< those that hold
    QList<InstanceKey> m_killed;   ///< a proxy lists a killed session until its client notices
    std::optional<Mono> m_began;
    QStringList m_remarks;
    Mailbox<Done> m_released;
    std::thread m_watchdog; ///< releases the traffic if the plan hangs, for example on the backend
};

/// For the preview: the proxies that do not respond, and the sessions that will not end by themselves.
QStringList trafficWarnings(const TrafficControl &control, const InstanceKey &master);

} // namespace baton
