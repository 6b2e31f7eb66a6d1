// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/jobs/job.h"
#include "server/background/publishing/recordnotices.h"
#include "server/background/publishing/unrecordedalerts.h"
#include "server/publishing/webhook.h"
#include "server/store/decisions/decisionlog.h"

namespace baton {

/// Tells webhooks. The leader compares the backend's records and the fleet with what was told before, and stores the new events together
/// with that state in one decision before it sends them. So neither a restart nor another leader loses or doubles a change.
class Notifier
{
public:
    struct Parts {
        const Clock &clock;
        Database &database;
        DecisionLog &decisions;
        QString nodeHost;
        std::function<FleetPtr()> fleet;
        std::function<bool()> leads; ///< any thread
        std::function<QList<Assessment>()> assessments;
        std::function<std::shared_ptr<const QList<Job>>()> jobs{}; ///< see JobBook::held()
        std::function<QStringList()> allNodes{}; ///< the host names of the raft nodes; empty unless all of them respond
        /// The problems that belong to no cluster, apart from the brake.
        std::function<QList<ClusterProblem>()> ownProblems = [] { return QList<ClusterProblem>(); };
    };
    struct Options {
        QList<WebhookSpec> webhooks; ///< they stay when it is reconfigured
        qint64 mostLag = 0;          ///< ReasonableReplicationLagSeconds
        bool isRaft = false;
    };
    Notifier(Parts parts, const Options &options, Duration firstPause = 1s);

    /// Once a second while the backend works.
    void tick(bool leads);
    /// Once a second, and possibly beside tick(): sends what needs no backend.
    void tickFromMemory(const UnrecordedAlerts::NodeState &node);
    /// Any thread.
    void reconfigure(const Options &options) { m_mostLag = options.mostLag; }
    /// An event that no record shows. It is sent with the next tick() of the leader. Any thread.
    void tell(const Notice &notice);
    /// By the name of the webhook: how many events wait. Any thread.
    QMap<QString, int> pending() const;

private:
    /// What the backend holds.
    struct Told {
        qint64 sequence = 0; ///< of the newest event
        ToldRecords records;
        ToldServers servers;
        Alerts alerts;                   ///< the open ones
        QHash<QString, qint64> accepted; ///< by the identity of the webhook
        qint64 jobNotice = 0;            ///< the highest Job::noticeNumber
        QStringList nodes{};             ///< see Parts::allNodes
        friend bool operator==(const Told &, const Told &) = default;
    };
    Status load();
    Status look();
    void resolveForFormerNodes(QStringList &known);
    QList<Notice> jobNotices(qint64 &told) const;
    QJsonObject eventOf(const Notice &notice, qint64 sequence) const;
    Result<QList<Notice>> updateAlerts(const FleetSnapshot &fleet, const QList<Notice> &notices, Alerts &open);
    void remindOfAlerts();
    static QString headOf(const Told &told);
    static Told toldFrom(const QHash<QString, QString> &rows);

    const Parts m_parts;
    std::atomic<qint64> m_mostLag;
    std::optional<Told> m_told; ///< nothing until it was read, and again when this node may have missed a write
    std::atomic<bool> m_hasLackedBackend = false; ///< since the last tick(); another node may have led meanwhile
    ServerNotices m_servers;
    std::mutex m_mutex;
    QList<Notice> m_untold; ///< see tell(); guarded by m_mutex
    QString m_trouble;
    AlertTracker m_alerts;
    Mono m_nextReminder = kNever; ///< used by tickFromMemory() alone
    const bool m_isRaft;
    UnrecordedAlerts m_unrecorded;
    std::vector<std::unique_ptr<WebhookSender>> m_senders;
};

} // namespace baton
