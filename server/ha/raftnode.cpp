// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftnode.h"

#include "server/core/log.h"
#include "server/core/process.h"
#include "server/ha/raftloop.h"
#include "server/store/raft/storecommands.h"

#include <QEventLoop>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

/// Less than the 3 s after which a tick that waits makes the backend count as away.
constexpr Duration kCommitTime = 2s;
constexpr Duration kImageTime = 60s;
constexpr Duration kChangeTime = 10s;

/// Debian's /etc/hosts leads a machine's own name there, where no other machine reaches it.
void tellLocalNames(const RaftOptions &options)
{
    QStringList hosts{options.bind.host};
    for (const QString &name : options.nodes + QStringList{options.advertise})
        hosts << InstanceKey::parse(name).valueOr({}).host;
    hosts.removeDuplicates();
    for (const QString &host : std::as_const(hosts)) {
        if (QHostAddress(host).isNull() && addressesOf(host).valueOr({}).contains(QHostAddress(u"127.0.1.1"_s)))
            logError(
                u"The raft name %1 leads to 127.0.1.1, which other machines do not reach. Give it its real address "
                "in /etc/hosts, or set RaftBind to that address."_s.arg(host));
    }
}

} // namespace

RaftNode::RaftNode(RaftOptions options, Database &database, const Clock &machineClock, Node self,
                   std::function<void()> changed)
    : m_options(std::move(options))
    , m_machineClock(machineClock)
    , m_self(std::move(self))
    , m_changed(std::move(changed))
    , m_store(database, m_options.dataDir)
{
}

RaftNode::~RaftNode()
{
    stop();
}

Status RaftNode::start()
{
    BATON_TRY(folder, RaftFolder::open(m_options.dataDir));
    m_folder = std::move(folder);
    BATON_TRY(weight, m_store.weight());
    tellLocalNames(m_options);
    std::promise<Status> started;
    std::future<Status> status = started.get_future();
    m_thread = std::thread([this, weight, started = std::move(started)]() mutable { run(weight, started); });
    return status.get();
}

void RaftNode::run(const StoreWeight &weight, std::promise<Status> &started)
{
    nameThread("raft");
    QEventLoop events;
    RaftLoop loop({m_options, m_machineClock, m_self, weight, *m_folder, m_applier,
                   [this](RaftStatus status) { publish(std::move(status)); }});
    LoopMailbox<Job> jobs([&](const Job &job) { job ? job(loop) : events.quit(); });
    {
        const std::lock_guard lock(m_mutex);
        m_post = jobs.poster();
    }
    const Status status = loop.start();
    started.set_value(status);
    if (status.ok())
        events.exec();
    const std::lock_guard lock(m_mutex);
    m_post = {};
}

void RaftNode::stop()
{
    post({});
    if (m_thread.joinable())
        m_thread.join();
    RaftStatus stopped;
    stopped.noQuorum = u"this node is being stopped"_s;
    m_status.set(std::make_shared<const RaftStatus>(stopped));
}

void RaftNode::publish(RaftStatus status)
{
    const auto before = m_status.get();
    const bool hasChanged = before->leader != status.leader || before->term != status.term
        || before->noQuorum.isEmpty() != status.noQuorum.isEmpty();
    {
        const std::lock_guard lock(m_mutex);
        m_status.set(std::make_shared<const RaftStatus>(std::move(status)));
    }
    m_published.notify_all();
    if (hasChanged)
        m_changed();
}

bool RaftNode::post(Job job)
{
    const std::lock_guard lock(m_mutex);
    return m_post && m_post(std::move(job));
}

template<typename T>
Result<T> RaftNode::ask(std::function<Result<T>(RaftLoop &)> question)
{
    const auto answer = std::make_shared<std::promise<Result<T>>>();
    std::future<Result<T>> given = answer->get_future();
    const bool isAsked =
        post([answer, question = std::move(question)](RaftLoop &loop) { answer->set_value(question(loop)); });
    if (isAsked && given.wait_for(kChangeTime) == std::future_status::ready)
        return given.get();
    return Error{ErrorCode::Timeout, u"raft does not respond on this node; check the disk of RaftDataDir"_s};
}

bool RaftNode::await(const std::function<bool(const RaftStatus &)> &condition, Duration limit)
{
    std::unique_lock lock(m_mutex);
    return m_published.wait_for(lock, limit, [&] { return condition(*m_status.get()); });
}

Outcome RaftNode::commit(const QByteArray &entry, quint64 term)
{
    return commit(entry, term, kCommitTime);
}

Outcome RaftNode::commit(const QByteArray &entry, quint64 term, Duration limit)
{
    RaftApplier::Ticket ticket(m_applier);
    const auto notStored = [](const QString &why) { return Outcome{Outcome::State::Unknown, why, {}, false}; };
    const bool isPosted = post([this, notStored, term, proposal = RaftEntry{ticket.number(), entry}](RaftLoop &loop) {
        if (const Status proposed = loop.propose(proposal, term); !proposed.ok())
            m_applier.settle(proposal.ticket, notStored(proposed.error().message));
    });
    if (!isPosted)
        return notStored(u"this node is being stopped"_s);
    // The wait goes on when this node ceases to lead: the next leader may commit the entry.
    if (const std::optional<Outcome> outcome = ticket.await(limit))
        return *outcome;
    const QString backend = trouble();
    return {Outcome::State::Unknown,
            backend.isEmpty() ? u"no majority of the raft nodes has confirmed it within "_s + toHumanText(limit)
                              : backend,
            {}};
}

void RaftNode::append(const QByteArray &entry, quint64 term)
{
    post([term, proposal = RaftEntry{0, entry}](RaftLoop &loop) { (void)loop.propose(proposal, term); });
}

Status RaftNode::catchUp(quint64 term)
{
    BATON_CHECK(statusOf(commit({}, term)));
    if (m_applier.hasGroupTables())
        return Done{};
    BATON_TRY(image, m_store.firstImage(m_machineClock.wall()));
    return statusOf(commit(image, term, kImageTime));
}

Status RaftNode::addMember(const QString &name)
{
    post([name](RaftLoop &loop) { loop.invite(name); });
    const bool hasJoined =
        await([&name](const RaftStatus &now) { return now.voters.contains(name) && !now.isChanging; }, kChangeTime);
    BATON_TRY(why, ask<QString>([name](RaftLoop &loop) { return loop.concludeInvitation(name); }));
    return hasJoined ? Status(Done{}) : Status(Error{ErrorCode::Conflict, u"%1 has not joined: %2"_s.arg(name, why)});
}

Status RaftNode::removeMember(const QString &name)
{
    await([](const RaftStatus &now) { return !now.isChanging; }, kChangeTime); // the leader may be adding a node
    const quint64 term = status()->term;
    BATON_CHECK(ask<Done>([name](RaftLoop &loop) { return loop.remove(name); }));
    return statusOf(commit({}, term)); // follows the change in the log
}

Status RaftNode::transferTo(const QString &name)
{
    BATON_CHECK(ask<Done>([name](RaftLoop &loop) { return loop.transferTo(name); }));
    if (await([](const RaftStatus &now) { return !now.isLeader() && !now.leader.isEmpty(); },
              2 * m_options.electionTimeout))
        return Done{};
    return Error{ErrorCode::Timeout, u"%1 has not taken over in time"_s.arg(name)};
}

Status RaftNode::takeSnapshot()
{
    BATON_TRY(index, ask<quint64>([](RaftLoop &loop) { return loop.takeSnapshot(); }));
    if (await([index](const RaftStatus &now) { return now.snapshotIndex >= index; }, kImageTime))
        return Done{};
    return Error{ErrorCode::Timeout, u"the snapshot was not taken in time. "_s + trouble()};
}

void RaftNode::greetUnheard(Mono since, const std::function<void()> &heard)
{
    post([since, heard](RaftLoop &loop) { loop.greetUnheard(since, heard); });
}

void RaftNode::announce(const QList<ClosedMaster> &masters)
{
    post([masters](RaftLoop &loop) { loop.announce(masters); });
}

void RaftNode::report(const NodeReport &own)
{
    post([own](RaftLoop &loop) { loop.report(own); });
}

void RaftNode::renewTls(const QSslConfiguration &tls)
{
    post([tls](RaftLoop &loop) { loop.renewTls(tls); });
}

} // namespace baton
