// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/service/memorysite.h"

namespace baton::test {

/// Checks what must hold at every moment of a simulation, from what the operator has ordered and what happens to the servers. It does not
/// ask the admission table, so that it notices a wrong cell. Only for virtual time, in which one thread runs at a time.
class RuleMonitor
{
public:
    enum class Switch { Disabled, Paused, Braked };

    RuleMonitor(MemoryWorld &world, MemorySite &site);
    ~RuleMonitor() { m_world.servers.observe(this, {}); }
    Q_DISABLE_COPY_MOVE(RuleMonitor)

    /// An event of a service that has not been killed.
    void see(const Event &event);
    /// An application has got OK there.
    void seeCommit(const MemoryServer &server);
    void seeHookStart(const MemorySite::HookRun &run);

    /// To be set after the command that switches it on, and cleared before the one that switches it off.
    void set(Switch which, bool isOn);
    bool isOn(Switch which) const { return m_switchedOn.contains(which); }
    void noteJob(const Job &job);
    /// What is untrue of a job that says it is done; empty if nothing is.
    QString untruthOf(const Job &job) const;

    bool isOnlyWriter(const QString &host) const { return m_responding.size() == 1 && m_responding.contains(host); }
    bool isPromoted(const QString &host) const { return m_masters.contains(host); }
    int promotionsOf(const QString &host) const { return m_counts.promotions.value(host); }

    QString markedServer;        ///< the operator has put it into downtime or maintenance
    QString lastPromoted;        ///< by anybody
    QString promotedBySql;       ///< the last server that the DBA has made the master
    QString forcedOut;           ///< the master that the operator has ordered Baton to replace
    std::set<QString> strangers; ///< these names lead to servers that are not of the cluster
    bool recoversByHand = false;
    bool isFarSideFenced =
        false; ///< FenceMasterOnIsolation: a master behind a partition is read-only before it is replaced
    bool hasHookFailed = false; ///< and the job has not been resumed since
    /// Whether the stored record of a server says that it is protected; empty without a policy.
    std::function<bool(const InstanceKey &)> isProtected;
    QStringList violations;

private:
    /// How often each server has been restarted and made writable.
    struct Counts {
        QHash<QString, int> restarts, promotions;
    };
    struct Ordered {
        Job job;
        Counts before;
    };
    void seeServer(const MemoryServer &server);
    void seeSource(const MemoryServer &server);
    void seeChange(const Plan &plan);
    void forbid(const QString &action, Wall began, std::initializer_list<Switch> switches);

    MemoryWorld &m_world;
    MemorySite &m_site;
    QMap<Switch, Wall> m_switchedOn;
    QSet<QString> m_writable;
    QSet<QString> m_responding; ///< those of them that do not hang
    QSet<QString> m_cutOff;     ///< from Baton
    QHash<QString, QString> m_sources;
    QSet<QString> m_masters; ///< made writable by Baton or from the start, and neither restarted nor hung since
    Counts m_counts;
    QHash<qint64, Ordered> m_jobs;
};

} // namespace baton::test
