// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/background/jobcontext.h"
#include "server/background/repair/attempts.h"
#include "server/core/mailbox.h"
#include "server/store/decisions/decisionlog.h"
#include "server/usecases/admitting.h"

#include <QJsonObject>

namespace baton {

/// MoveEventsToNewMaster: switches scheduled events that were on at a master on at its successor, and off at the
/// old master. A replica has all events off, so those that are on are noted once a minute while a master lives.
class EventMover
{
public:
    /// `nodeHost`: this node, as the author of the notes.
    EventMover(const Clock &clock, WorkerPool &work, std::function<FleetPtr()> fleet, Database &database,
               DecisionLog &decisions, const QString &nodeHost, const JobSettings &settings);
    /// Once a second.
    void tick(const Admit &admit);
    /// From the next tick on. Any thread.
    void reconfigure(const JobSettings &settings);
    /// Waits for what is under way.
    void stop()
    {
        m_masters.stop();
        m_formers.stop();
    }

private:
    QJsonObject noteOn(const QString &server) const;
    Status note(const QString &server, const QJsonObject &what) const;
    Attempts::End seeTo(const JobContext &context, const InstanceKey &master, const QStringList &before) const;
    Attempts::End silence(const JobContext &context, const InstanceKey &former) const;

    static constexpr int kMostAtOnce = 8;
    const Clock &m_clock;
    WorkerPool &m_work;
    const std::function<FleetPtr()> m_fleet;
    Database &m_database;
    DecisionLog &m_decisions;
    const QString m_nodeHost;
    Published<JobContext> m_context;
    std::mutex m_mutex;
    QHash<InstanceKey, QStringList> m_formerNames; ///< as each master's last attempt knew them; guarded by m_mutex
    Attempts m_masters, m_formers;                 ///< last: they use everything above
};

} // namespace baton
