// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/destinationsync.h"

#include "server/core/log.h"
#include "server/core/process.h"

#include <QDeadlineTimer>

namespace baton {

DestinationSync::DestinationSync(DestinationSpec spec, Sender sender, Duration retry)
    : m_spec(std::move(spec))
    , m_sender(std::move(sender))
    , m_retry(retry)
    , m_state(std::make_shared<const DestinationState>(DestinationState{m_spec.name}))
    , m_thread([this] { run(); })
{
}

DestinationSync::~DestinationSync()
{
    finish();
    m_thread.join();
}

void DestinationSync::finish()
{
    const std::lock_guard lock(m_mutex);
    m_wake.close();
    for (const auto &[name, branch] : m_branches)
        branch->finish();
}

void DestinationSync::want(const std::shared_ptr<const WantedMasters> &wanted)
{
    const std::lock_guard lock(m_mutex);
    m_wanted.set(wanted);
    m_wake.post({});
    for (const auto &[name, branch] : m_branches)
        branch->want(wanted);
}

bool DestinationSync::awaitDelivery(const PublishedMaster &entry, Steady::time_point deadline) const
{
    std::unique_lock lock(m_mutex);
    return m_answer.wait_until(lock, deadline, [&] { return m_away || m_answered.value(entry.name) == entry; });
}

Status DestinationSync::awaitApplied(const PublishedMaster &entry, Steady::time_point deadline) const
{
    std::unique_lock lock(m_mutex);
    const bool hasAnswered = m_answer.wait_until(lock, deadline, [&] {
        const PublishedMaster last = m_answered.value(entry.name);
        return m_away || (last.master == entry.master && last.isHeld == entry.isHeld);
    });
    if (!hasAnswered)
        return Error{ErrorCode::Timeout, QStringLiteral("it has not responded in time")};
    if (m_away)
        return *m_away;
    const auto refusal = m_refusals.constFind(entry.name);
    return refusal == m_refusals.cend() ? Status(Done{}) : *refusal;
}

bool DestinationSync::mayReadFrom(const QString &name, const InstanceKey &server) const
{
    if (m_spec.readerNames && !m_spec.readerNames->contains(name))
        return false;
    const std::lock_guard lock(m_mutex);
    const QList<InstanceKey> readers = m_answered.value(name).readers;
    return readers.isEmpty() || readers.contains(server) || m_refusals.contains(name)
        || std::any_of(m_branches.cbegin(), m_branches.cend(),
                       [&](const auto &branch) { return branch.second->mayReadFrom(name, server); });
}

Status DestinationSync::checkDrained(const QString &name, const InstanceKey &server) const
{
    const std::lock_guard lock(m_mutex);
    return m_drained.value(name).value(
        server, Error{ErrorCode::Timeout, QStringLiteral("it may still send traffic to %1").arg(server.toString())});
}

Status DestinationSync::checkMayRead(const QString &name, const InstanceKey &server) const
{
    const std::lock_guard lock(m_mutex);
    return m_mayRead.value(name).value(server, Done{});
}

void DestinationSync::noteDrained(Destination &destination, const PublishedMaster &entry)
{
    QHash<InstanceKey, Status> results, mayRead;
    for (const InstanceKey &server : entry.drainedNames.keys()) {
        results.insert(server, destination.checkDrained(entry, server));
        mayRead.insert(server, destination.checkMayRead(entry, server));
    }
    const std::lock_guard lock(m_mutex);
    m_drained.insert(entry.name, results);
    m_mayRead.insert(entry.name, mayRead);
}

void DestinationSync::noteAnswer(const PublishedMaster &entry, const Status &done)
{
    const std::lock_guard lock(m_mutex);
    if (m_spec.serves(entry.name)) // otherwise it may not have been asked
        m_away.reset();
    m_refusals.remove(entry.name);
    m_answered.insert(entry.name, entry);
    if (!done.ok() && isAway(done.error())) {
        m_away = done.error();
        m_answered.clear();
    } else if (!done.ok()) {
        m_refusals.insert(entry.name, done.error());
    }
    m_answer.notify_all();
}

QList<DestinationState> DestinationSync::states() const
{
    QList<DestinationState> all{*m_state.get()};
    const std::lock_guard lock(m_mutex);
    for (const auto &[name, branch] : m_branches)
        all << branch->states();
    return all;
}

void DestinationSync::run()
{
    nameThread("publish");
    const std::unique_ptr<Destination> destination = m_spec.open();
    for (bool isLast = false; !isLast;) {
        m_wake.take(Steady::now() + m_retry);
        isLast = m_wake.closed();
        const auto wanted = m_wanted.get();
        Status reached = deliverDue(*destination, wanted);
        endAbandonedHolds(*destination, *wanted);
        if (reached.ok() && !isLast && !wanted->entries.isEmpty())
            reached = followBranches(*destination);
        report(*wanted, reached);
    }
}

bool DestinationSync::wasTried(const WantedMasters &wanted, const PublishedMaster &entry) const
{
    const auto last = m_attempts.constFind(entry.name);
    return last != m_attempts.cend() && last->entry == entry && last->prefix == wanted.prefix;
}

/// A delivery reads the destination first, and this process may be suspended or replaced as leader meanwhile. Nothing if it was broken
/// off for that reason.
std::optional<Status> DestinationSync::deliverWhile(Destination &destination, const QString &prefix,
                                                    const PublishedMaster &entry,
                                                    const std::function<bool()> &isCurrent) const
{
    bool isBrokenOff = false;
    destination.permitBy([&, term = m_sender.term()]() -> Result<quint64> {
        isBrokenOff = isBrokenOff || !isCurrent() || m_sender.term() != term;
        if (isBrokenOff)
            return Error{ErrorCode::Conflict, QStringLiteral("another node may lead by now")};
        return term;
    });
    const Status done = destination.deliver(prefix, entry);
    destination.permitBy({});
    return isBrokenOff ? std::nullopt : std::optional(done);
}

/// The newest change comes first, and a still newer one ends the round: a failover never waits behind other entries. The error is that of
/// a destination that is away.
Status DestinationSync::deliverDue(Destination &destination, const std::shared_ptr<const WantedMasters> &wanted)
{
    m_attempts.removeIf([&wanted](const auto &one) { return !wanted->entries.contains(one.key()); });
    QList<PublishedMaster> due;
    for (const PublishedMaster &entry : wanted->entries) {
        if (!wasTried(*wanted, entry) || (m_attempts[entry.name].again <= Steady::now() && !m_wake.closed()))
            due << entry;
    }
    std::sort(due.begin(), due.end(), [&](const auto &a, const auto &b) {
        return std::pair(!wasTried(*wanted, a), a.generation) > std::pair(!wasTried(*wanted, b), b.generation);
    });
    const auto noteAttempt = [&](const PublishedMaster &entry, const QString &trouble) {
        m_attempts.insert(
            entry.name,
            {wanted->prefix, entry, Steady::now() + (trouble.isEmpty() ? m_spec.recheck : m_retry), trouble});
    };
    QList<PublishedMaster> delivered;
    for (const PublishedMaster &entry : std::as_const(due)) {
        if (m_wanted.get() != wanted || !m_sender.leads())
            break;
        if (entry.isHeld)
            m_held.insert(entry.name, entry);
        const std::optional<Status> ended = deliverWhile(destination, wanted->prefix, entry, m_sender.leads);
        if (!ended)
            break;
        const Status &done = *ended;
        if (done.ok() && !entry.isHeld)
            m_held.remove(entry.name);
        noteAnswer(entry, done);
        if (!done.ok() && isAway(done.error())) {
            m_attempts.clear(); // it may come back empty
            return done;
        }
        noteAttempt(entry, done.ok() ? m_attempts.value(entry.name).trouble : QString(done.error().message));
        if (done.ok())
            delivered << entry;
    }
    // Last, so that a change waits for one check at most.
    for (const PublishedMaster &entry : std::as_const(delivered)) {
        if (m_wanted.get() != wanted || m_wake.closed())
            break;
        const bool isInService = !entry.isHeld && !entry.isWithdrawn && !entry.onlyRestores;
        const Status checked = isInService ? destination.checkTraffic(entry) : Done{};
        noteAttempt(entry, checked.ok() ? Phrase() : checked.error().message);
        if (isInService)
            noteDrained(destination, entry);
    }
    return Done{};
}

/// Without a backend or a quorum nobody leads, and the traffic of a healthy master would stay held.
void DestinationSync::endAbandonedHolds(Destination &destination, const WantedMasters &wanted)
{
    for (PublishedMaster entry : m_held.values()) {
        if (wanted.entries.value(entry.name).isHeld || (wanted.entries.contains(entry.name) && m_sender.leads()))
            continue;
        entry.isHeld = false;
        entry.onlyRestores = true;
        // The hold that it has read may have been ended, and the master replaced, if that was long ago.
        const QDeadlineTimer fresh(kDestinationTimeout);
        const std::optional<Status> done =
            deliverWhile(destination, wanted.prefix, entry, [&fresh] { return !fresh.hasExpired(); });
        if (!done)
            continue;
        noteAnswer(entry, *done);
        m_attempts.remove(entry.name);
        if (done->ok() || !isAway(done->error()))
            m_held.remove(entry.name);
    }
}

Status DestinationSync::followBranches(Destination &destination)
{
    if (Steady::now() < m_branchesDue)
        return Done{};
    BATON_TRY(specs, destination.branches());
    m_branchesDue = Steady::now() + m_spec.recheck;
    decltype(m_branches) gone; // ended after the lock is released
    const std::lock_guard lock(m_mutex);
    gone.swap(m_branches);
    for (const DestinationSpec &spec : std::as_const(specs)) {
        std::unique_ptr<DestinationSync> &branch = m_branches[spec.name];
        branch = gone.contains(spec.name) ? std::move(gone[spec.name])
                                          : std::make_unique<DestinationSync>(spec, m_sender, m_retry);
        branch->want(m_wanted.get());
    }
    return Done{};
}

void DestinationSync::report(const WantedMasters &wanted, const Status &reached)
{
    const QString before = m_state.get()->trouble;
    DestinationState state{m_spec.name, 0, reached.ok() ? Phrase() : reached.error().message};
    for (const PublishedMaster &entry : wanted.entries) {
        const QString trouble = m_attempts.value(entry.name).trouble;
        state.pending += !wasTried(wanted, entry) || !trouble.isEmpty();
        if (state.trouble.isEmpty() && !trouble.isEmpty())
            state.trouble = QStringLiteral("%1: %2").arg(entry.name, trouble);
        const QString last = wasTried(wanted, entry) ? trouble : m_state.get()->troubleByName.value(entry.name);
        if (const QString why = reached.ok() ? last : reached.error().message;
            (wasTried(wanted, entry) || !why.isEmpty()) && m_spec.serves(entry.name))
            state.troubleByName.insert(entry.name, why);
    }
    if (state.trouble.isEmpty() && state.pending > 0) // the round was broken off
        state.trouble = before;
    if (state.trouble != before && !state.trouble.isEmpty())
        logError(QStringLiteral("%1 may lead applications to a wrong master; Baton keeps trying: %2.")
                     .arg(m_spec.name, state.trouble));
    else if (state.trouble != before && !wanted.entries.isEmpty())
        logWarning(QStringLiteral("%1 has all masters again.").arg(m_spec.name));
    m_state.set(std::make_shared<const DestinationState>(std::move(state)));
}

} // namespace baton
