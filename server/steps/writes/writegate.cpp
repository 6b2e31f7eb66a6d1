// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/writegate.h"

#include "model/planning/singlemaster.h"
#include "server/mysql/dialect.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/writes/semisyncsettings.h"

#include <future>

namespace baton {

Result<Instance> askPeer(ServerJobs &jobs, const Peer &peer)
{
    return jobs.with<Instance>(peer.key, peer.mustRespond ? 5s : 1s, [peer](ServerJob &job) -> Result<Instance> {
        BATON_CHECK(peer.mustRespond ? job.lookWithLock(Extent::Links) : job.look(Extent::Links));
        return job.instance;
    });
}

WriteGate::WriteGate(ServerJobs &jobs, const InstanceKey &target, const QList<Peer> &peers) : m_verdict(Done{})
{
    std::vector<std::future<Status>> checks;
    for (const Peer &peer : peers) {
        if (peer.key != target)
            checks.push_back(std::async(std::launch::async, [&jobs, &target, &peer] {
                return checkNotAnotherMaster(target, peer, askPeer(jobs, peer));
            }));
    }
    for (std::future<Status> &check : checks) {
        if (const Status status = check.get(); !status.ok())
            m_verdict = Error{ErrorCode::Refused, status.error().message};
    }
}

Status WriteGate::makeWritable(ServerJob &job) const
{
    BATON_CHECK(m_verdict);
    QStringList statements = job.needsSemiSync ? semiSyncStatements(job.instance, kPolicySemiSync) : QStringList();
    Status opened = runAll(job, statements << ReplicationWords(job.instance.version).setWriteable());
    // The SQL thread of a server that stays a replica would wait for acknowledgements.
    if (!opened.ok() && opened.error().code == ErrorCode::Refused && job.needsSemiSync && job.instance.isReplica())
        (void)job.link.execute(ReplicationWords::setSemiSyncMaster(job.instance.semiSync.sourceWords, false));
    return opened;
}

PromotionLock::PromotionLock(ServerJobs &jobs, const QList<Peer> &peers)
    : m_jobs(jobs)
    , m_server(peers.size() > 1 ? peers.first().key : InstanceKey{})
{
    // The other Baton kills the session that has baton-change, which would release this lock too.
    select(QStringLiteral("RELEASE_LOCK('baton-change'), GET_LOCK('baton-promotion', 3)"));
}

PromotionLock::~PromotionLock()
{
    select(QStringLiteral("RELEASE_LOCK('baton-promotion')"));
}

void PromotionLock::select(const QString &call)
{
    const auto ask = [call](ServerJob &job) -> Result<bool> {
        return !job.link.ask(QStringLiteral("SELECT ") + call).error;
    };
    if (m_server.isValid() && !m_jobs.with<bool>(m_server, 3500ms, ask).valueOr(false))
        m_server = {};
}

} // namespace baton
