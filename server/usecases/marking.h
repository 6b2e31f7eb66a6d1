// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/decisions/decisionlog.h"
#include "server/usecases/markbook.h"

#include <functional>

namespace baton {

/// What people decide about servers and clusters. Every decision goes through the DecisionLog, is audited, and is told to
/// `onDecided` before it is answered. Blocking (SQL, with raft a quorum); any thread: the command line calls it directly, the
/// service through StoreWork. `by` is the author of a decision. Errors: InvalidArgument for input that makes no sense, Conflict or
/// NotFound for what cannot be, Storage when it is not known whether the decision holds (asking again is safe).
class Marking
{
public:
    /// Called on the deciding thread after a decision was stored and audited: the service reads its decisions again here, so that a
    /// request after the answer sees them.
    using OnDecided = std::function<void(const Decision &, const AuditEntry &)>;

    Marking(Database &database, DecisionLog &log, const Clock &clock, const MarkingPolicy &policy,
            OnDecided onDecided = {});
    /// The questions.
    const MarkBook &book() const { return m_book; }
    /// For what is decided and asked from now on.
    void reconfigure(const MarkingPolicy &policy) { m_book.reconfigure(policy); }

    /// Unknown servers too. Replaces a running downtime: that is how a continuous one is renewed. A duration of zero is the
    /// default of ten minutes.
    Status beginDowntime(const QString &by, const InstanceKey &key, const QString &owner, const QString &reason,
                         Duration duration);
    /// Whether there was one.
    Result<bool> endDowntime(const QString &by, const InstanceKey &key);
    /// The lock's id; Conflict while the server is locked already.
    Result<qint64> beginMaintenance(const QString &by, const InstanceKey &key, const QString &owner,
                                    const QString &reason, Duration duration);
    Result<bool> endMaintenance(const QString &by, const InstanceKey &key);
    Result<bool> endMaintenance(const QString &by, qint64 id);
    /// Holds for CandidateInstanceExpireMinutes. `must` is refused, as upstream does.
    Status registerCandidate(const QString &by, const InstanceKey &key, PromotionRule rule);

    /// The name that replicas are pointed to instead of the server's host; empty takes it away.
    Status setVirtualName(const QString &by, const InstanceKey &key, const QString &virtualName);

    /// Adds or overwrites; a negation mark means nothing here.
    Status putTag(const QString &by, const InstanceKey &key, const Tag &tag);
    /// The server if it had the tag (with this value, when one is given).
    Result<QList<InstanceKey>> untag(const QString &by, const InstanceKey &key, const Tag &tag);
    /// The servers that had name=value, by host and port.
    Result<QList<InstanceKey>> untagAll(const QString &by, const Tag &tag);

    /// Replaces a pool's members by those in `text` (comma-separated; empty clears it), and returns them. Host names may be
    /// fragments of one known server's, with SupportFuzzyPoolHostnames.
    Result<QList<InstanceKey>> submitPool(const QString &by, const QString &pool, const QString &text,
                                          const FleetSnapshot &fleet);
    Status putAttribute(const QString &by, const QString &host, const QString &name, const QString &value);
    /// Records the cluster's writable master as the writer of its domain, and returns it. NotFound without a domain or
    /// without exactly one writable master.
    Result<InstanceKey> recordDomainWriter(const QString &by, const Cluster &cluster);
    /// Records these clusters' writable masters, writes them to every store and proxy, and returns their keys. An error names the
    /// destinations that have failed; the others have them.
    Result<QList<KeyValue>> submitMasters(const QString &by, const QList<ClusterPtr> &clusters);

    /// How many were acknowledged; a comment is required.
    Result<int> acknowledge(const QString &by, const AckScope &scope, const QString &comment);
    Status disableGlobalRecoveries(const QString &by);
    Status enableGlobalRecoveries(const QString &by);
    /// Replaces the cluster's pause. With a duration of zero it lasts until it is resumed.
    Result<FailoverPause> pauseFailover(const QString &by, const Cluster &cluster, const QString &owner,
                                        const QString &reason, Duration duration);
    Status resumeFailover(const QString &by, const Cluster &cluster);
    /// `hints`: clusters, separated by commas, or `*` for the whole brake. Returns the brake as it is afterwards.
    Result<FailoverBrake> releaseFailoverBrake(const QString &by, const QString &hints, const FleetSnapshot &fleet);
    /// The name people give a cluster; empty withdraws it.
    Status setClusterAlias(const QString &by, const QString &clusterName, const QString &alias);
    /// NotFound for an unknown server.
    Status forget(const QString &by, const InstanceKey &key);
    /// For a server that is forgotten: what to do about its entry in DiscoverySeeds. Empty without one.
    QString warningOfSeed(const InstanceKey &key) const;
    /// How many servers it had.
    Result<int> forgetCluster(const QString &by, const QString &clusterName);

    /// Makes a token with `random` (64 hexadecimal digits per call) and returns its public part.
    Result<QString> makeAccessToken(const QString &by, const std::function<QString()> &random);
    /// The same beside a raft node: see AccessTokenTable::Pending.
    Result<QString> makePendingAccessToken(const QString &by, const std::function<QString()> &random);
    /// Its secret part, made now: within AccessTokenUseExpirySeconds and once; Forbidden otherwise.
    Result<QString> acquireAccessToken(const QString &by, const QString &publicToken,
                                       const std::function<QString()> &random);

private:
    struct About {
        InstanceKey key;
        QString clusterName;
        QString message; ///< for the audit
        QString type{};  ///< likewise; empty: the kind of the decision
    };
    Result<QJsonObject> decide(const Decision &decision, const About &about,
                               ErrorCode ifRejected = ErrorCode::Conflict);
    AuditEntry audit(const Decision &decision, const About &about);
    Result<Downtime> span(const QString &owner, const QString &reason, Duration duration) const;
    Result<QList<KeyValue>> rowsThatResume(const Cluster &cluster) const;
    Result<QList<KeyValue>> rowsThatKeepPause(const InstanceKey &forgotten) const;
    Result<std::optional<PublishedMaster>> entryOf(const Cluster &cluster, const PublishedMasters &recorded) const;

    Status leaveClusters(const QString &by, const QList<InstanceKey> &servers);

    Database &m_database;
    DecisionLog &m_log;
    const Clock &m_clock;
    const OnDecided m_onDecided;
    MarkBook m_book;
};

} // namespace baton
