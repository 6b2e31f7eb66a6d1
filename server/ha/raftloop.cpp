// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftloop.h"

#include "server/core/log.h"
#include "server/ha/raftforcing.h"

#include <QSocketNotifier>
#include <unistd.h>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

constexpr auto kKeepUpEvery = 100ms;
constexpr Duration kStalledAfter = 3s;
constexpr Duration kInvitedFor = 10min;
/// An entry that cannot be read. It stops the applier with the advice to install a newer Baton: leaving it out would lose a decision.
const QByteArray kUnreadable = "[\"unreadable\"]"_ba;

unsigned millisecondsOf(Duration time)
{
    return unsigned(std::chrono::ceil<std::chrono::milliseconds>(time).count());
}

RaftLoop &loopOf(void *self)
{
    return *static_cast<RaftLoop *>(self);
}

} // namespace

RaftLoop::RaftLoop(Parts parts)
    : m_parts(std::move(parts))
    , m_started(m_parts.machineClock.now())
    , m_nextSnapshot(m_parts.machineClock.now() + m_parts.options.snapshotEvery)
    , m_network(
          m_parts.options.tls, [this](const RaftNetwork::Caller &caller) { return answer(caller); },
          [this](const Greeting &caller, int socket) {
              raftEngineAccept(m_engine, caller.id, caller.name.toUtf8().constData(), socket);
              turnSoon();
          })
{
    m_roster.id = m_parts.folder.id();
    m_roster.replaces = m_parts.folder.replaces();
    m_roster.weight = m_parts.weight;
    m_roster.advertise = m_parts.options.advertise;
    m_roster.named = m_parts.options.nodes;
    m_roster.named.removeAll(m_roster.advertise);
    m_roster.named.removeDuplicates();
    if (m_parts.options.relay)
        m_network.serveRelay(
            [this](const QJsonObject &request) { return m_parts.options.relay(request, m_leaderTerm); },
            [this] { return m_roster.toGreet() + m_roster.memberNames(); });
    m_turn.setSingleShot(true);
    m_turn.setTimerType(Qt::PreciseTimer);
    QObject::connect(&m_turn, &QTimer::timeout, [this] { turn(); });
    QObject::connect(&m_keeping, &QTimer::timeout, [this] { keepUp(); });
}

RaftLoop::~RaftLoop()
{
    m_due.reset();
    if (m_engine)
        raftEngineClose(m_engine);
}

Status RaftLoop::start()
{
    BATON_CHECK(m_network.listen(m_parts.options.bind));
    // The others know this node by its entry in RaftNodes, which may not lead here yet.
    for (const QString &name : std::as_const(m_roster.named)) {
        if (!m_parts.options.nodes.contains(m_roster.advertise) && haveSameAddress(name, m_roster.advertise))
            m_roster.reached.insert(m_roster.id, name);
    }
    if (m_parts.folder.group() != 0 || m_roster.founds())
        BATON_CHECK(startEngine(m_parts.folder.group() != 0 ? m_parts.folder.group() : m_roster.id,
                                m_parts.folder.group() == 0));
    m_keeping.start(kKeepUpEvery);
    keepUp();
    return Done{};
}

Status RaftLoop::startEngine(quint64 group, bool founds)
{
    const RaftEngineHost host{this,
                              [](void *self, uint64_t index, const char *bytes, size_t size) {
                                  loopOf(self).committed(index, {bytes, qsizetype(size)});
                              },
                              [](void *self, const char *bytes, size_t size) {
                                  loopOf(self).restored({bytes, qsizetype(size)});
                              },
                              [](void *self, size_t *size) {
                                  const QByteArray &packed = loopOf(self).finishSnapshot();
                                  *size = size_t(packed.size());
                                  return packed.constData();
                              },
                              [](void *self, uint64_t call, uint64_t member, const char *name) {
                                  loopOf(self).dial(call, member, QString::fromUtf8(name));
                              }};
    const unsigned election = millisecondsOf(m_parts.options.electionTimeout);
    m_roster.group = group;
    m_engine = raftEngineNew(host);
    const char *error = raftEngineStart(m_engine, QFile::encodeName(m_parts.folder.path()).constData(), m_roster.id,
                                        m_roster.nameOf(m_roster.id).toUtf8().constData(), founds,
                                        {election, election / 10, unsigned(m_parts.options.trailingEntries)});
    Status started = Done{};
    if (error)
        started = m_parts.folder.unreadable(QString::fromUtf8(error));
    else if (m_parts.folder.group() == 0)
        started = m_parts.folder.join(group, m_roster.replaces);
    if (!started.ok()) {
        raftEngineClose(std::exchange(m_engine, nullptr));
        m_roster.group = 0;
        m_failure = started.error().message + u"; restart Baton when that is fixed"_s;
        return started;
    }
    if (founds && m_roster.weight.index > 0 && m_roster.replaces.isEmpty() && m_roster.toGreet().isEmpty())
        logError(u"This node begins a raft group of its own with the backend of a former group. It stops recovering if "
                 "that group returns; to replace that group for good, use raft-force-new-group."_s);
    else if (founds)
        logWarning(u"This node begins a new raft group, with the downtimes, tags, rules and history of its backend."_s);
    m_due = std::make_unique<QSocketNotifier>(raftEngineDescriptor(m_engine), QSocketNotifier::Read);
    QObject::connect(m_due.get(), &QSocketNotifier::activated, [this] { turn(); });
    turn();
    return Done{};
}

/// Puts the whole log into the backend, and discards it. When all nodes are without a log, the one that had the longest founds a group.
Status RaftLoop::leaveGroup()
{
    logWarning(
        u"Half of the raft members or more have lost their logs. This node leaves the group, and a new one begins "
        "with the newest backend (RaftReplaceLostMajority). Decisions that only those members had are lost."_s);
    m_due.reset();
    m_turn.stop();
    raftEngineClose(std::exchange(m_engine, nullptr));
    m_formerTerms += std::exchange(m_state, {}).term;
    m_leaderTerm = 0;
    const LogPosition left{std::exchange(m_roster.group, 0), m_roster.id, 0};
    m_roster.members.clear();
    m_roster.replaces.clear();
    m_snapshot.reset();
    m_snapshotIndex = m_lastIndex = 0;
    m_isLogStalled = false;
    m_parts.applier.leave(left.group);
    BATON_TRY(entries, loadLog(m_parts.folder));
    for (const IndexedEntry &entry : std::as_const(entries)) {
        m_parts.applier.apply({left.group, left.node, entry.index}, 0, entry.bytes);
        m_roster.weight.index = entry.index;
    }
    BATON_CHECK(m_parts.folder.reset());
    m_roster.id = m_parts.folder.id();
    if (const QString name = m_roster.reached.take(left.node); !name.isEmpty())
        m_roster.reached.insert(m_roster.id, name);
    return Done{};
}

void RaftLoop::turn()
{
    const int due = raftEngineTurn(m_engine);
    m_packedSnapshot.clear();
    if (due >= 0)
        m_turn.start(due);
    const RaftEngineState before = std::exchange(m_state, raftEngineState(m_engine));
    if (m_state.isLeader || m_state.leader != 0)
        m_leaderTerm = m_state.term;
    const Mono now = m_parts.machineClock.now();
    m_elections.noteRunning(now);
    if (const QString cause = m_elections.explain(before, m_state, m_roster.nameOf(before.leader), now);
        !cause.isEmpty())
        logWarning(cause);
    if (m_state.commitIndex != before.commitIndex)
        m_behindSince = kNever;
    if (m_state.leader != before.leader) // a rival group must hear of it at once
        m_nextGreetings = kNever;
    QList<RaftMember> members;
    for (unsigned number = 0; number < m_state.members; ++number) {
        const RaftEngineMember one = raftEngineMember(m_engine, number);
        members.append({one.id, QString::fromUtf8(one.name), one.votes});
    }
    const bool haveChanged = members != m_roster.members;
    m_membersVersion += haveChanged ? 1 : 0;
    m_roster.members = members;
    if (haveChanged || before.leader != m_state.leader || before.term != m_state.term
        || before.isLeader != m_state.isLeader || before.isChanging != m_state.isChanging)
        publish();
}

void RaftLoop::publish()
{
    using Role = RaftStatus::Role;
    RaftStatus status;
    status.role = m_state.isLeader ? Role::Leader : m_state.isCandidate ? Role::Candidate : Role::Follower;
    status.term = m_formerTerms + m_state.term;
    status.leaderTerm = m_leaderTerm;
    status.name = m_roster.nameOf(m_roster.id);
    // The library names no leader while this node hands over.
    const quint64 leader = m_state.isLeader ? m_roster.id : m_state.leader;
    status.leader = m_roster.nameOf(leader);
    status.leaderUrl = m_state.isLeader ? greeting().url : m_urls.value(leader);
    if (status.leader.isEmpty() || !m_roster.member(m_roster.id) || (m_state.isLeader && !m_roster.hasEnoughVoters()))
        status.noQuorum = m_failure.isEmpty() ? m_roster.whyNoQuorum() : m_failure;
    status.members = m_roster.memberNames();
    status.answering << greeting();
    for (const RaftMember &member : std::as_const(m_roster.members)) {
        const QString name = m_roster.nameOf(member.id);
        if (member.votes)
            status.voters << name;
        if (Greeting other = m_roster.heard.value(name); other.id == member.id && member.id != m_roster.id) {
            other.name = name;
            status.answering << other;
        }
    }
    addFitness(status);
    status.isChanging = m_state.isChanging;
    status.clockOffset = m_clockOffset;
    const QList<Mono> heard = heardTimes();
    status.majorityHeard = heard.at((heard.size() - 1) / 2);
    // A cut that has just healed may have made the replicas testify against a master that lives.
    const bool isSteady = m_missed == kNever || m_parts.machineClock.now() - m_missed >= kFenceWait;
    const Mono allHeard = status.allHeard = isSteady ? heard.first() : kNever;
    status.membersVersion = m_membersVersion;
    status.snapshotIndex = m_snapshotIndex;
    m_parts.publish(std::move(status));
    if (m_tellAllHeard && allHeard >= m_awaitedSince)
        std::exchange(m_tellAllHeard, {})();
}

void RaftLoop::addFitness(RaftStatus &status) const
{
    status.unfit = whyUnfit();
    if (const QString yielding = whyYielding(); !yielding.isEmpty())
        status.noQuorum = status.unfit = yielding;
    else
        status.rivalWarnings = m_rivals.warnings(status.answering.first());
    for (const Greeting &other : std::as_const(status.answering)) {
        if (other.isLogStalled && raftEngineAcknowledged(m_engine, other.id) > other.logIndex)
            status.memberWithLostEntries = other.name;
    }
}

QString RaftLoop::whyUnfit() const
{
    if (!m_diskTrouble.isEmpty() || !m_isLogStalled)
        return m_diskTrouble;
    return u"the raft log of this node is stuck at index %1, behind the leader's. If that lasts, stop this node, remove %2 "
           "and start it"_s.arg(m_state.commitIndex)
               .arg(m_parts.folder.path());
}

QString RaftLoop::whyYielding() const
{
    const QString &replacedBy = m_parts.folder.replacedBy();
    const QString winner = replacedBy.isEmpty() ? m_rivals.winner(greeting()) : replacedBy;
    if (winner.isEmpty())
        return {};
    return u"split brain: %1 is in another raft group, which recovers instead of this one. To join it, stop this node, "
           "remove %2, and start it with all nodes in RaftNodes"_s.arg(winner, m_parts.folder.path());
}

void RaftLoop::noteRival(Greeting other, const QString &name)
{
    other.name = name;
    m_rivals.note(greeting(), other);
    if (!m_engine || !other.replaces.contains(m_roster.group) || !m_parts.folder.replacedBy().isEmpty())
        return;
    if (const Status marked = m_parts.folder.markReplacedBy(name); !marked.ok())
        logError(marked.error().message);
}

void RaftLoop::checkLogProgress(Mono now)
{
    const Greeting leader = m_roster.heard.value(m_roster.nameOf(m_state.leader));
    const bool isBehind = leader.id == m_state.leader && leader.commitIndex > m_state.commitIndex;
    if (!isBehind || m_behindSince == kNever)
        m_behindSince = isBehind ? now : kNever;
    m_isLogStalled = isBehind && now - m_behindSince >= kStalledAfter;
}

/// Of this node and of each other voter, the earliest first.
QList<Mono> RaftLoop::heardTimes() const
{
    QList<Mono> times{m_parts.machineClock.now()};
    for (const RaftMember &member : m_roster.members) {
        if (member.votes && member.id != m_roster.id)
            times << m_heard.value(m_roster.nameOf(member.id), m_started);
    }
    std::sort(times.begin(), times.end());
    return times;
}

void RaftLoop::greetUnheard(Mono since, std::function<void()> heard)
{
    m_awaitedSince = since;
    m_tellAllHeard = std::move(heard);
    for (const QString &name : m_roster.toGreet()) {
        if (m_heard.value(name) < since)
            greet(name);
    }
    publish();
}

void RaftLoop::keepUp()
{
    const Mono now = m_parts.machineClock.now();
    m_elections.noteRunning(now);
    const bool isSettled = m_state.leader != 0 && (m_state.isLeader || m_urls.contains(m_state.leader));
    if (now >= m_nextGreetings) {
        m_nextGreetings = now + (isSettled && m_roster.hasEnoughVoters() ? 1000ms : 200ms);
        m_diskTrouble = m_parts.folder.trouble();
        m_roster.invited.removeIf([&](const QString &name) { return now > m_invitedUntil.value(name); });
        const QStringList names = m_roster.toGreet();
        m_roster.heard.removeIf([&](const auto &one) { return !names.contains(one.key()); });
        m_offsets.removeIf([&](const auto &one) { return !names.contains(one.key()); });
        if (m_calling.isEmpty() || isSettled)
            m_clockOffset = agreedOffset(m_offsets.values(), m_clockOffset);
        for (const QString &name : names)
            greet(name);
    }
    if (m_parts.options.replacesLostMajority && m_state.leader == 0 && !m_state.isLeader && m_roster.hasLostMajority()
        && m_parts.applier.trouble().isEmpty()) {
        if (const Status left = leaveGroup(); !left.ok())
            m_failure = left.error().message + u"; restart Baton when that is fixed"_s;
    }
    if (!m_engine && m_failure.isEmpty() && m_roster.founds())
        (void)startEngine(m_roster.id, true); // the error is in m_failure
    checkLogProgress(now);
    changeMembers();
    if (now >= m_nextSnapshot && takeSnapshot().ok())
        m_nextSnapshot = now + m_parts.options.snapshotEvery;
    publish();
}

void RaftLoop::greet(const QString &name)
{
    if (m_calling.contains(name))
        return;
    m_calling << name;
    const Mono asked = m_parts.machineClock.now();
    m_network.call(name, greeting(), [this, name, asked](const Result<Greeting> &answer, int) {
        m_calling.remove(name);
        m_roster.note(name, answer);
        answer.ok() ? noteRival(*answer, name) : m_rivals.noteSilence(greeting(), name);
        const Duration took = m_parts.machineClock.now() - asked;
        if ((!answer.ok() || took >= kUnheardFor / 2) && m_roster.memberNames().contains(name))
            m_missed = m_parts.machineClock.now();
        if (!answer.ok() || answer->id == m_roster.id)
            return void(m_offsets.remove(name));
        m_urls.insert(answer->id, answer->url);
        if (took < 500ms)
            m_offsets.insert(name, answer->time + took / 2 - m_parts.machineClock.wall());
        m_heard.insert(name, asked);
        if (m_tellAllHeard)
            publish();
    });
}

void RaftLoop::changeMembers()
{
    // The founder's tables come first in the log, before any other node could lead.
    if (!m_state.isLeader || m_state.isChanging || !m_parts.applier.hasGroupTables() || !whyYielding().isEmpty())
        return;
    const std::optional<MemberChange> change = m_roster.nextChange();
    if (!change)
        return;
    switch (change->kind) {
    case MemberChange::Kind::Add:
        if (requested(raftEngineAdd(m_engine, change->id, change->name.toUtf8().constData())).ok())
            logInfo(u"%1 joins the raft group."_s.arg(change->name));
        break;
    case MemberChange::Kind::Promote: (void)requested(raftEnginePromote(m_engine, change->id)); break;
    case MemberChange::Kind::Remove:
        if (!requested(raftEngineRemove(m_engine, change->id)).ok())
            break;
        logWarning(u"%1 has lost its raft log: it joins as a new member."_s.arg(change->name));
        if (!m_roster.named.contains(change->name))
            invite(change->name);
        break;
    }
}

Greeting RaftLoop::greeting() const
{
    Greeting own;
    own.id = m_roster.id;
    own.group = m_roster.group;
    own.name = m_roster.nameOf(m_roster.id);
    own.url = QString(m_parts.options.url).replace(u"://:"_s, u"://%1:"_s.arg(own.name.section(u':', 0, -2)));
    own.process = m_parts.self;
    own.weight = m_roster.weight;
    own.heard = m_roster.heardIds();
    own.members = m_roster.memberNames();
    own.time = own.process.lastSeen = m_parts.machineClock.wall();
    own.isWell = m_parts.applier.trouble().isEmpty() && whyUnfit().isEmpty() && m_report.isHealthy;
    own.report = m_report;
    own.logIndex = m_state.lastIndex;
    own.commitIndex = m_state.commitIndex;
    own.isLogStalled = m_isLogStalled;
    own.hasLeader = m_state.leader != 0 && m_roster.hasEnoughVoters() && m_parts.folder.replacedBy().isEmpty();
    own.replaces = m_roster.replaces;
    own.closedMasters = m_closedMasters;
    return own;
}

Greeting RaftLoop::answer(const RaftNetwork::Caller &caller)
{
    const Greeting &other = caller.greeting;
    if (other.group == 0 && caller.isCertified.value_or(true) && m_roster.toGreet().contains(other.name))
        m_network.rememberAddress(caller);
    // A node that has just started is greeted at once, so that it is taken in without delay.
    if (const Greeting known = m_roster.heard.value(other.name);
        known.process.token != other.process.token && m_roster.toGreet().contains(other.name))
        greet(other.name);
    if (caller.isCertified.value_or(true))
        noteRival(other, other.name);
    if (other.streamTo == 0)
        return greeting();
    QString refusal = m_roster.refusalOf(other);
    if (caller.isCertified && !(*caller.isCertified && m_roster.knows(other.name)))
        refusal = u"it takes raft's messages only with a certificate for the name of a member"_s;
    if (refusal.isEmpty() && !m_engine)
        m_roster.replaces = other.replaces;
    if (refusal.isEmpty() && !m_engine && (!m_failure.isEmpty() || !startEngine(other.group, false).ok()))
        refusal = m_failure;
    Greeting own = greeting();
    own.refusal = refusal;
    return own;
}

void RaftLoop::dial(quint64 call, quint64 member, const QString &name)
{
    Greeting own = greeting();
    own.streamTo = member;
    const QString known = m_roster.nameOf(member);
    const auto isSameNode = [this, id = m_roster.id] { return m_engine && m_roster.id == id; }; // see leaveGroup()
    m_network.call(
        known.isEmpty() ? name : known, own,
        [this, call, isSameNode](const Result<Greeting> &, int socket) {
            if (!isSameNode())
                return socket < 0 ? void() : void(::close(socket));
            raftEngineDialed(m_engine, call, socket);
            turnSoon();
        },
        [this, member, name, isSameNode] {
            if (!isSameNode())
                return;
            raftEngineNudge(m_engine, member, name.toUtf8().constData());
            turnSoon();
        });
}

void RaftLoop::committed(quint64 index, QByteArrayView packed)
{
    const RaftEntry entry = unpackEntry(packed).value_or(RaftEntry{0, kUnreadable});
    m_lastIndex = index;
    if (m_snapshot)
        m_snapshot->append({index, entry.bytes});
    m_parts.applier.apply({m_roster.group, m_roster.id, index}, entry.ticket, entry.bytes);
}

void RaftLoop::restored(QByteArrayView packed)
{
    if (std::exchange(m_snapshot, std::nullopt))
        raftEngineWantSnapshot(m_engine, false);
    const Snapshot unreadable{{std::numeric_limits<quint64>::max(), kUnreadable}};
    for (const IndexedEntry &entry : unpackSnapshot(packed).value_or(unreadable)) {
        m_snapshotIndex = m_lastIndex = entry.index;
        m_parts.applier.apply({m_roster.group, m_roster.id, entry.index}, 0, entry.bytes);
    }
}

Result<quint64> RaftLoop::takeSnapshot()
{
    if (m_state.leader == 0 || !m_parts.applier.hasGroupTables())
        return Error{ErrorCode::Conflict, u"a snapshot is taken only while this node follows a leader, or leads"_s};
    if (m_snapshot || m_snapshotIndex == m_lastIndex)
        return m_lastIndex;
    m_snapshot = Snapshot{{m_lastIndex, {}}};
    m_parts.applier.takeImage([this, post = m_images.poster(), index = m_lastIndex](const IndexedEntry &image) {
        post([this, index, image] {
            if (!m_snapshot || m_snapshot->first().index != index) // one from the leader has come meanwhile
                return;
            m_snapshot->first() = image;
            raftEngineWantSnapshot(m_engine, true);
        });
    });
    return m_lastIndex;
}

const QByteArray &RaftLoop::finishSnapshot()
{
    m_packedSnapshot = packSnapshot(*std::exchange(m_snapshot, std::nullopt));
    m_snapshotIndex = m_lastIndex;
    return m_packedSnapshot;
}

Status RaftLoop::requested(const char *error)
{
    turn();
    return error ? Status(Error{ErrorCode::Conflict, QString::fromUtf8(error)}) : Status(Done{});
}

Status RaftLoop::propose(const RaftEntry &entry, quint64 term)
{
    if (!m_state.isLeader || m_formerTerms + m_state.term != term)
        return Error{ErrorCode::Conflict, u"this node is no longer the raft leader"_s};
    const QByteArray packed = packEntry(entry);
    return requested(raftEnginePropose(m_engine, packed.constData(), size_t(packed.size())));
}

void RaftLoop::invite(const QString &name)
{
    if (!m_roster.invited.contains(name))
        m_roster.invited << name;
    m_invitedUntil.insert(name, m_parts.machineClock.now() + kInvitedFor);
    greet(name);
}

QString RaftLoop::concludeInvitation(const QString &name)
{
    const Greeting other = m_roster.heard.value(name);
    if (other.id == 0)
        return u"%1. It is taken in if it responds within %2, while this node leads"_s.arg(
            m_roster.silent.value(name, u"it does not respond"_s), toHumanText(kInvitedFor));
    m_roster.invited.removeAll(name);
    if (other.group != 0 && other.group != m_roster.group)
        return u"it belongs to another raft group. Name this group's nodes in its RaftNodes, remove baton-raft in its "
               "RaftDataDir and restart it"_s;
    if (const RaftMember *member = m_roster.member(other.id); member && member->votes)
        return u"it is a member already, as "_s + m_roster.nameOf(other.id);
    return u"it has not taken the log yet. Its RaftNodes must name a member of this group"_s;
}

Result<quint64> RaftLoop::memberCalled(const QString &name) const
{
    if (!m_state.isLeader)
        return Error{ErrorCode::Conflict, u"this node is no longer the raft leader"_s};
    for (const RaftMember &member : m_roster.members) {
        if (m_roster.nameOf(member.id) == name)
            return member.id;
    }
    return Error{ErrorCode::NotFound, u"%1 is not a member"_s.arg(name)};
}

Status RaftLoop::remove(const QString &name)
{
    BATON_TRY(member, memberCalled(name));
    m_roster.invited.removeAll(name);
    return requested(raftEngineRemove(m_engine, member));
}

Status RaftLoop::transferTo(const QString &name)
{
    BATON_TRY(member, memberCalled(name));
    m_elections.noteTransfer(name, m_parts.machineClock.now());
    return requested(raftEngineTransfer(m_engine, member));
}

} // namespace baton
