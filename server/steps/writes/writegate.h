// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serversteps.h"

namespace baton {

/// What the servers said just now about making one of them writable. No other code sets read_only to OFF.
class WriteGate
{
public:
    /// Closed: nobody was asked.
    WriteGate() = default;
    /// Asks all peers except `target`, in parallel. Blocks.
    WriteGate(ServerJobs &jobs, const InstanceKey &target, const QList<Peer> &peers);

    /// ErrorCode::Refused when another server is, or may be, the master.
    [[nodiscard]] const Status &verdict() const { return m_verdict; }

    /// Makes the job's server writable, if the verdict allows it.
    Status makeWritable(ServerJob &job) const;

private:
    Status m_verdict = Error{ErrorCode::Internal, QStringLiteral("the other servers were not asked")};
};

/// Two Batons that do not know of each other notice a failure at the same moment, and could both ask before either promotes. A user
/// lock on the first of the peers lets them take turns. After 3 s its holder counts as hung, and the promotion goes on.
class PromotionLock
{
public:
    PromotionLock(ServerJobs &jobs, const QList<Peer> &peers);
    ~PromotionLock();
    Q_DISABLE_COPY_MOVE(PromotionLock)

private:
    void select(const QString &call);

    ServerJobs &m_jobs;
    InstanceKey m_server; ///< invalid when there is no lock to release
};

/// A peer's present role. If it may have been promoted, the session that may still carry that request is ended first.
Result<Instance> askPeer(ServerJobs &jobs, const Peer &peer);

} // namespace baton
