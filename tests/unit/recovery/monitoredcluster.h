// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/recovery/failuremonitor.h"
#include "tests/support/eventlog.h"
#include "tests/unit/decisions/story.h"

namespace baton::test {

/// Writes down what is asked for, each as one line: `guard m` when a demoted master is to be made read-only, `release m` when that is
/// given up.
class WrittenActions final : public FailureActions, public DemotedMasterWork
{
public:
    void recordDetection(const FindingView &view, const ClusterPtr &) override
    {
        note(u"detect", toString(view.finding.code));
    }
    void recover(const FindingView &view, const ClusterPtr &cluster, Mono admitted) override
    {
        m_admitted = admitted;
        note(u"recover", QStringLiteral("%1 of %2").arg(view.finding.key().host, cluster->alias));
    }
    void prepareRecovery(const ClusterPtr &, const InstanceKey &) override {}
    void testReceiver(const ClusterPtr &, const InstanceKey &replica) override { note(u"restart", replica.host); }
    bool isHarmless(const Server &) const override { return harmless; }
    bool isPromotionInDoubt(const InstanceKey &) const override { return inDoubt; }
    std::unique_ptr<MasterGuard> guard(const ServerPtr &demoted, FenceReason reason,
                                       MasterGuard::Callbacks callbacks) const override
    {
        fenceReason = reason;
        note(u"guard", demoted->key().host);
        return std::make_unique<WrittenGuard>(*this, demoted->key(), std::move(callbacks));
    }
    void recordClosed(const InstanceKey &master, const WritingEnded &) const override { m_closed << master.host; }
    void recordFound(const Server &demoted) const override { note(u"record", demoted.key().host); }
    void reopen(const InstanceKey &master) const override { note(u"reopen", master.host); }
    InstanceKey successorOf(const InstanceKey &) const override { return successor; }
    void recordShadowPlan(const FindingView &view, const ClusterPtr &) override
    {
        note(u"shadow", view.finding.key().host);
    }

    /// What the running guard of that server meets: it becomes read-only, or something is in the way.
    void close(const InstanceKey &key) const
    {
        const MasterGuard::Callbacks told = m_guards.take(key);
        told.closed(key, {});
    }
    void hinder(const InstanceKey &key, const QString &why) const { m_guards.value(key).hindered(key, why); }
    bool isGuarding(const InstanceKey &key) const { return m_guards.contains(key); }
    /// The guards end, as if each had found its server read-only, without telling.
    void forgetGuards() { m_guards.clear(); }
    mutable std::optional<FenceReason> fenceReason; ///< of the newest guard
    InstanceKey successor;
    bool haveClosed = false; ///< the guards have made their servers read-only
    bool harmless = false;   ///< by the records every server may take writes
    bool inDoubt = false;    ///< a plan has given up promoting each server
    /// The servers that were recorded as made read-only.
    QStringList closed() const { return m_closed; }

    /// The requests since the last call.
    QString take() { return std::exchange(m_lines, {}).join(QStringLiteral(", ")); }
    Mono admitted() const { return m_admitted; }

private:
    class WrittenGuard final : public MasterGuard
    {
    public:
        WrittenGuard(const WrittenActions &actions, InstanceKey key, Callbacks callbacks)
            : m_actions(actions)
            , m_key(std::move(key))
        {
            m_actions.m_guards.insert(m_key, std::move(callbacks));
        }
        bool isOver() const override { return !m_actions.isGuarding(m_key); }
        bool finish() override
        {
            if (m_actions.m_guards.remove(m_key))
                m_actions.note(u"release", m_key.host);
            return m_actions.haveClosed;
        }

    private:
        const WrittenActions &m_actions;
        const InstanceKey m_key;
    };
    void note(QStringView what, const QString &whom) const { m_lines.append(what.toString() + u' ' + whom); }
    mutable QStringList m_lines, m_closed;
    mutable QHash<InstanceKey, MasterGuard::Callbacks> m_guards; ///< those that are not over
    Mono m_admitted = kNever;
};

/// The time of a story.
class StoryClock final : public Clock
{
public:
    explicit StoryClock(const Story &story) : m_story(story) {}
    Mono now() const override { return m_story.now(); }
    Wall wall() const override { return {}; }

private:
    const Story &m_story;
};

/// A failure monitor for a story; the node leads and has a working store, and every cluster may be recovered.
struct MonitoredCluster {
    Story story;
    WrittenActions actions;
    EventLog events;
    StoryClock clock{story};
    DemotedMasters demoted{clock, actions, [](const std::function<void()> &work) { work(); }};
    FailureMonitor monitor;
    QStringList formerNames; ///< of the cluster

    static Policy policy()
    {
        Policy policy;
        policy.recoverMasterFilters = {QStringLiteral("*")};
        return policy;
    }
    explicit MonitoredCluster(const Policy &policy = MonitoredCluster::policy())
        : monitor(policy, {}, actions, demoted, events)
    {
        stand([](Standing &) {});
    }
    template<typename Change>
    void stand(Change change)
    {
        Standing standing;
        standing.isLeader = standing.backendAvailable = true;
        standing.leaderUntil = at(1h);
        change(standing);
        monitor.setStanding(standing);
    }
    FleetPtr fleet() const
    {
        FleetSnapshot snapshot;
        Cluster made = story.cluster();
        made.formerNames = formerNames;
        const auto cluster = std::make_shared<const Cluster>(std::move(made));
        for (const ServerPtr &server : cluster->servers)
            snapshot.servers.insert(server->key(), server);
        snapshot.clusters.insert(cluster->name, cluster);
        return std::make_shared<const FleetSnapshot>(std::move(snapshot));
    }
    /// Tells the monitor that the cluster changed; returns what it asks for.
    QString changed()
    {
        monitor.fleetChanged(fleet(), {kCluster}, {kCluster}, kNever, story.now());
        return actions.take();
    }
    /// Tells the monitor that time has passed; returns what it asks for.
    QString ticked()
    {
        monitor.tick(fleet(), kNever, story.now());
        return actions.take();
    }
    QString changedAt(int milliseconds)
    {
        story.at(milliseconds);
        return changed();
    }
    QString tickedAt(int milliseconds)
    {
        story.at(milliseconds);
        return ticked();
    }
    /// `DeadMaster open`, of the master; empty when nothing is wrong with it.
    QString finding() const
    {
        for (const FindingView &view : monitor.findings(kCluster)) {
            if (view.finding.key() == keyOf(QStringLiteral("m")))
                return QStringLiteral("%1 %2").arg(toString(view.finding.code), toString(view.gate.gate));
        }
        return {};
    }
    /// What was told about the master since the last look.
    QStringList told() { return events.takeLines().filter(QRegularExpression(QStringLiteral("^[a-z]+ m:"))); }
    /// The master refuses connections and every replica says so.
    void masterDies(int milliseconds = 5000)
    {
        story.at(milliseconds).fails(QStringLiteral("m")).at(milliseconds + 10).allShow(ThreadState::Other, 2003);
    }
    /// The master hangs; its replicas have noticed nothing half a second later.
    void masterHangs(int milliseconds = 5000)
    {
        story.at(milliseconds)
            .hangs(QStringLiteral("m"))
            .at(milliseconds + 500)
            .hangs(QStringLiteral("m"))
            .allShow(ThreadState::Running);
    }

    static inline const QString kCluster = QStringLiteral("m:3306");
};

} // namespace baton::test
