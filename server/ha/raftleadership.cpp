// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftleadership.h"

#include "server/core/log.h"
#include "server/core/process.h"
#include "server/store/raft/storecommands.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instancetable.h"

#include <QSslKey>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

/// An election takes up to two seconds, and is no news.
constexpr Duration kQuietWithoutQuorum = 3s;
/// A leader that could not commit for so long hands over.
constexpr Duration kUnwellAtMost = 5s;

Outcome notStoredHere(const QString &why)
{
    return {Outcome::State::Unknown, why, {}, false};
}

Node startedNow(Node self, const Clock &clock)
{
    self.firstSeen = clock.wall();
    return self;
}

/// Of the other voters that respond.
NodeReports reportsIn(const RaftStatus &status)
{
    NodeReports reports;
    for (const Greeting &other : status.answering) {
        if (other.name != status.name && status.voters.contains(other.name))
            reports.insert(other.name, other.report)->isHealthy = other.isWell;
    }
    return reports;
}

} // namespace

RaftLeadership::RaftLeadership(RaftOptions options, Database &database, SharedClock &clock, const Clock &machineClock,
                               Node self, std::function<void()> wake)
    : m_database(database)
    , m_clock(clock)
    , m_machineClock(machineClock)
    , m_self(startedNow(std::move(self), machineClock))
    , m_wake(std::move(wake))
    , m_tls(std::make_shared<const std::optional<QSslConfiguration>>(options.tls))
    , m_node(std::move(options), database, machineClock, m_self, [this] { noticeStatus(); })
    , m_healthWatch([this] { watchOwnHealth(); })
{
    m_database.replicateBy(*this);
}

RaftLeadership::~RaftLeadership()
{
    m_stopWatching.close();
    m_healthWatch.join();
    m_node.stop();
}

void RaftLeadership::stop()
{
    if (status()->isLeader() && status()->voters.size() > 1) {
        if (const Status yielded = yieldTo({}); !yielded.ok())
            logWarning(u"Leadership is not transferred: %1."_s.arg(yielded.error().message));
    }
    m_node.stop();
}

void RaftLeadership::noticeStatus()
{
    m_cannotStore = false;
    m_wellAt = m_clock.now();
    noticeChange(m_clock.now());
    m_wake();
}

/// Has a thread of its own, because a backend that hangs holds up the store's.
void RaftLeadership::watchOwnHealth()
{
    nameThread("raft-health");
    Mono looked = m_clock.now();
    while (!m_stopWatching.take(std::chrono::steady_clock::now() + 500ms) && !m_stopWatching.closed()) {
        // A process that was suspended has not tried to store anything meanwhile.
        if (const Mono before = std::exchange(looked, m_clock.now()); looked - before >= kUnwellAtMost / 2)
            m_wellAt = looked;
        const auto now = status();
        if (!now->isLeader() || !now->noQuorum.isEmpty() || m_clock.now() - m_wellAt.load() < kUnwellAtMost)
            continue;
        m_wellAt = m_clock.now();
        m_cannotStore = true;
        // Without asking for open plans: they cannot record a step here.
        for (const Greeting &other : now->answering) {
            if (other.name == now->name || !other.isWell || !m_node.transferTo(other.name).ok())
                continue;
            logError(u"This node could not store decisions for %1, and has transferred leadership to %2."_s.arg(
                toHumanText(kUnwellAtMost), other.name));
            break;
        }
    }
}

void RaftLeadership::handOverIfUnfit(const RaftStatus &status)
{
    const NodeReport own = status.answering.value(0).report;
    const QString obstacle = status.memberWithLostEntries.isEmpty()
        ? QString()
        : u"%1 has lost entries of its raft log, and only a new leader sends them again"_s.arg(
            status.memberWithLostEntries);
    const bool isLeading = status.isLeader() && status.noQuorum.isEmpty();
    const NodeReports candidates = isLeading ? reportsIn(status) : NodeReports();
    const auto handover = m_handoverRule.check(own, candidates, m_clock.now(), obstacle);
    if (!handover)
        return;
    // A node that reaches no server cannot finish its plans, so it does not wait for them.
    const Status done = own.view.reachable == 0 ? m_node.transferTo(handover->to) : yieldTo(handover->to);
    if (done.ok())
        logHandover(*handover);
}

QString RaftLeadership::whyUnfit(const RaftStatus &status) const
{
    if (!status.unfit.isEmpty() || !m_cannotStore)
        return status.unfit;
    return u"this node is the raft leader, but has stored nothing for %1; see raft-status of each node, and restart this "
           "one if the log of another is stuck"_s.arg(toHumanText(kUnwellAtMost));
}

QStringList RaftLeadership::warnings() const
{
    const auto now = status();
    return now->rivalWarnings + settingsDifferences(now->answering.value(0).report, reportsIn(*now));
}

/// An old node that is down applies the log when it is back.
static QStringList oldMembersAfter(QStringList old, const RaftStatus &status)
{
    old.removeIf([&status](const QString &name) { return !status.members.contains(name); });
    for (const Greeting &member : status.answering) {
        old.removeAll(member.name);
        if (!member.report.knowsRepairs)
            old << member.name;
    }
    return old;
}

LeaderState RaftLeadership::state() const
{
    const auto now = status();
    const auto lease = m_lease.get();
    LeaderState state;
    state.isRaft = true;
    state.unfit = whyUnfit(*now);
    // Like a node without a quorum, one with a stalled log misses what the others decide.
    state.noQuorum = now->answering.value(0).isLogStalled ? state.unfit : now->noQuorum;
    state.nodesHeard = now->allHeard;
    state.ledTerm = lease->leaderTerm;
    state.isSuperseded = now->leaderTerm > lease->leaderTerm;
    if (now->isLeader() && now->term == lease->term && now->noQuorum.isEmpty())
        state.leadsUntil = lease->until;
    state.allKnowRepairs = oldMembersAfter(*m_oldMembers.get(), *now).isEmpty();
    state.nodesWithoutRecords = now->members;
    for (const Greeting &member : now->answering) {
        if (member.name == now->name || obeysRecords(member.report))
            state.nodesWithoutRecords.removeAll(member.name);
        state.agreeOnDurability =
            state.agreeOnDurability && hasSameDurability(now->answering.first().report, member.report);
        state.available << member.process;
        state.rebuildHooks.insert(member.report.rebuildHooks);
        if (member.name == now->leader)
            state.leader = member.process;
    }
    state.agreeOnDurability = state.agreeOnDurability && state.available.size() >= now->members.size();
    std::sort(state.available.begin(), state.available.end(), [](const Node &one, const Node &other) {
        return std::tie(one.host, one.token) < std::tie(other.host, other.token);
    });
    if (!state.leader && !now->leader.isEmpty())
        state.leader.emplace();
    if (state.leader) // as orchestrator names it; nodes may share a host name
        state.leader->host = now->leader;
    if (state.leader && state.leadsUntil != kNever) // as in a shared backend's active_node
        state.leader->firstSeen = lease->since;
    return state;
}

Mono RaftLeadership::allHeard(Mono wanted, const std::function<void()> &heard)
{
    const Mono known = status()->allHeard;
    if (known < wanted)
        m_node.greetUnheard(wanted, heard);
    return known;
}

QString RaftLeadership::whyNotLeading() const
{
    const auto now = status();
    if (!now->noQuorum.isEmpty())
        return u"no raft quorum: "_s + now->noQuorum;
    if (!now->isLeader())
        return u"this node is not the raft leader; %1 is"_s.arg(now->leader);
    const QString backend = trouble();
    return backend.isEmpty() ? u"this node is the raft leader, but no majority has confirmed that yet"_s : backend;
}

Status RaftLeadership::renew()
{
    const auto now = status();
    m_oldMembers.set(std::make_shared<const QStringList>(oldMembersAfter(*m_oldMembers.get(), *now)));
    followClock(*now);
    tell(*now);
    logNewWarnings(warnings());
    if (now->isLeader())
        (void)lead(now->term); // shows as a lease that ends
    handOverIfUnfit(*now);
    noticeChange(m_clock.now());
    const QString backend = trouble();
    return backend.isEmpty() ? Status(Done{}) : Status(Error{ErrorCode::Storage, backend});
}

Status RaftLeadership::lead(quint64 term)
{
    if (m_caughtUpTerm != term)
        BATON_CHECK(m_node.catchUp(term));
    m_caughtUpTerm = term;
    if (!status()->noQuorum.isEmpty())
        return Done{};
    BATON_CHECK(statusOf(pulse(term)));
    return listServers();
}

Outcome RaftLeadership::pulse(quint64 term)
{
    const Mono asked = m_clock.now();
    const quint64 leaderTerm = status()->leaderTerm;
    const Outcome outcome =
        m_node.commit(entryOf(storeCommand(StoreOperation::Lead, m_self.host, m_self.token, now()), now()), term);
    if (outcome.applied()) {
        const auto before = m_lease.get();
        m_lease.set(std::make_shared<const Lease>(Lease{
            term, asked + NodeTable::kTrusted, before->term == term ? before->since : m_clock.wall(), leaderTerm}));
        m_cannotStore = false;
        m_wellAt = m_clock.now();
    }
    return outcome;
}

Status RaftLeadership::listServer(const InstanceKey &key)
{
    return statusOf(commit(storeCommand(StoreOperation::ListServers, QList{key}, QList<InstanceKey>())));
}

/// Commits which servers were discovered or forgotten here since the last call.
Status RaftLeadership::listServers()
{
    BATON_TRY(keys, InstanceTable(m_database).keys());
    const QSet<InstanceKey> known(keys.cbegin(), keys.cend());
    const auto now = status();
    const std::pair listedFor(now->term, now->membersVersion);
    const QSet<InstanceKey> added = listedFor == m_listedFor ? known - m_listed : known;
    const QSet<InstanceKey> removed = listedFor.first == m_listedFor.first ? m_listed - known : QSet<InstanceKey>();
    if (!added.isEmpty() || !removed.isEmpty())
        BATON_CHECK(statusOf(commit(storeCommand(StoreOperation::ListServers, added.values(), removed.values()))));
    m_listedFor = listedFor;
    m_listed = known;
    return Done{};
}

/// A lease that has run out does not matter here: the log takes an entry only from the leader of its term.
bool RaftLeadership::mayPropose(const RaftStatus &status) const
{
    return status.isLeader() && status.noQuorum.isEmpty() && status.term == m_lease.get()->term;
}

Outcome RaftLeadership::commit(const StoreCommand &command)
{
    const std::shared_lock lock(m_handover);
    const auto now = status();
    if (!mayPropose(*now))
        return notStoredHere(whyNotLeading());
    return m_node.commit(entryOf(command, m_clock.wall()), now->term);
}

Status RaftLeadership::append(const StoreCommand &command)
{
    const std::shared_lock lock(m_handover);
    const auto now = status();
    if (!mayPropose(*now))
        return Error{ErrorCode::Forbidden, whyNotLeading()};
    m_node.append(entryOf(command, m_clock.wall()), now->term);
    return Done{};
}

Outcome RaftLeadership::commitWhileLeading(const StoreCommand &command)
{
    constexpr int kTries = 3;
    const quint64 term = status()->term;
    Mono asked = m_clock.now();
    const Outcome outcome = commit(command);
    if (!outcome.applied())
        return outcome;
    // The majority that stored it elects no other leader until an election timeout after it was sent. If most of that has passed, this
    // process may have been suspended, and asks again.
    for (int tries = 0; m_clock.now() - asked >= options().electionTimeout * 4 / 5; ++tries) {
        asked = m_clock.now();
        if (tries == kTries || !m_node.commit({}, term).applied())
            return {
                Outcome::State::Unknown, u"this node cannot tell in time whether it still is the raft leader"_s, {}};
    }
    const auto now = status();
    return now->isLeader() && now->term == term ? outcome : Outcome{Outcome::State::Unknown, whyNotLeading(), {}};
}

void RaftLeadership::followClock(const RaftStatus &status)
{
    const Wall agreed = m_machineClock.wall() + status.clockOffset;
    if (m_clock.follow(std::chrono::floor<std::chrono::seconds>(agreed), m_clock.wall()) != Duration::zero()
        && std::chrono::abs(m_clock.ahead()) > 2s) // else it has just been set right
        logWarning(
            u"This machine's clock is %1 %2 that of the other raft nodes. Durations are counted by theirs; correct "
            "this one (timedatectl)."_s.arg(toHumanText(std::chrono::abs(m_clock.ahead())),
                                            m_clock.ahead() > 0s ? u"behind"_s : u"ahead of"_s));
}

void RaftLeadership::tell(const RaftStatus &status)
{
    if (status.noQuorum.isEmpty()) {
        m_noQuorumSince = kNever;
        if (!std::exchange(m_toldNoQuorum, {}).isEmpty() || m_toldLeader != status.leader)
            logWarning(status.isLeader() ? u"This node is the raft leader."_s
                                         : u"%1 is the raft leader."_s.arg(status.leader));
        m_toldLeader = status.leader;
        return;
    }
    if (m_noQuorumSince == kNever)
        m_noQuorumSince = m_clock.now();
    if (m_clock.now() - m_noQuorumSince < kQuietWithoutQuorum || m_toldNoQuorum == status.noQuorum)
        return;
    m_toldNoQuorum = status.noQuorum;
    logError(u"No raft quorum, so this node recovers nothing and takes no writes: %1. "
             "The other nodes may have a quorum, and may promote another server."_s.arg(status.noQuorum));
}

Status RaftLeadership::grab()
{
    return Error{ErrorCode::Conflict, u"with raft the nodes elect their leader; ask it to step down: raft-yield"_s};
}

Result<QString> RaftLeadership::withPort(const QString &name) const
{
    BATON_TRY(address, InstanceKey::parse(name, options().defaultPort));
    return keyToText(address);
}

Status RaftLeadership::yieldTo(const QString &name)
{
    if (name.isEmpty())
        return yieldToOne([own = status()->name](const Greeting &other) { return other.name != own; },
                          u"other member"_s);
    BATON_TRY(wanted, withPort(name));
    return yieldToOne([&wanted](const Greeting &other) { return other.name == wanted; }, u"member called "_s + wanted);
}

Status RaftLeadership::yieldByHint(const QString &hint)
{
    return yieldToOne(
        [&hint](const Greeting &other) { return other.process.host.contains(hint) || other.name.contains(hint); },
        u"member with \"%1\" in its name"_s.arg(hint));
}

Status RaftLeadership::yieldToOne(const std::function<bool(const Greeting &)> &fits, const QString &wanted)
{
    const std::unique_lock lock(m_handover, 5s);
    const auto now = status();
    if (!now->isLeader())
        return Error{ErrorCode::Conflict, whyNotLeading()};
    // This node is the first.
    const auto next = std::find_if(now->answering.cbegin(), now->answering.cend(), [&](const Greeting &other) {
        return fits(other) && other.isWell && now->voters.contains(other.name);
    });
    if (next == now->answering.cend())
        return Error{ErrorCode::NotFound,
                     u"no %1 responds and is healthy; the members are %2"_s.arg(wanted, now->members.join(u", "))};
    if (next->name == now->name)
        return Done{};
    // The next leader would take the plan over while its step still runs here.
    BATON_TRY(open, m_database.read(u"select 1 from baton_plan where state = 'open'"_s, {}, [](const Row &) {}));
    if (open > 0 || !lock.owns_lock())
        return Error{ErrorCode::Conflict, u"a recovery or a change is under way; try again when that has ended"_s};
    return m_node.transferTo(next->name);
}

Result<QString> RaftLeadership::addPeer(const QString &name)
{
    BATON_TRY(peer, withPort(name));
    if (!status()->isLeader())
        return Error{ErrorCode::Conflict, whyNotLeading()};
    BATON_CHECK(m_node.addMember(peer));
    return peer;
}

Result<QString> RaftLeadership::removePeer(const QString &name)
{
    BATON_TRY(peer, withPort(name));
    const auto now = status();
    if (!now->isLeader())
        return Error{ErrorCode::Conflict, whyNotLeading()};
    if (peer == now->name)
        return Error{ErrorCode::Conflict, u"%1 is the leader; let it step down first: raft-yield"_s.arg(peer)};
    if (!now->members.contains(peer))
        return peer;
    const auto stay = std::count_if(now->answering.cbegin(), now->answering.cend(), [&](const Greeting &other) {
        return other.name != peer && now->voters.contains(other.name);
    });
    if (2 * stay <= now->voters.size() - now->voters.count(peer))
        return Error{
            ErrorCode::Conflict,
            u"without %1 no majority of the members would respond; remove those that are gone first"_s.arg(peer)};
    BATON_CHECK(m_node.removeMember(peer));
    return peer;
}

void RaftLeadership::renewCertificate(const QSslConfiguration &renewed)
{
    std::optional<QSslConfiguration> now = *tls();
    if (!now)
        return;
    now->setLocalCertificateChain(renewed.localCertificateChain());
    now->setPrivateKey(renewed.privateKey());
    m_tls.set(std::make_shared<const std::optional<QSslConfiguration>>(now));
    m_node.renewTls(*now);
}

} // namespace baton
