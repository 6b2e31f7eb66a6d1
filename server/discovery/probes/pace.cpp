// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/pace.h"

#include "model/topology/policy.h"
#include "model/topology/roundtrips.h"

namespace baton {

static Duration pauseInTrouble(Duration trouble, const PaceOptions &options)
{
    if (trouble < 500ms)
        return 20ms;
    if (trouble < 10s)
        return 100ms;
    return trouble < 60s ? 500ms : std::min(options.poll, options.masterPoll);
}

Duration pauseBetween(const Urgency &urgency, const PaceOptions &options, Mono now)
{
    constexpr Duration kShare = 1ms; // of a server in trouble, and of a master
    if (urgency.troubleSince != kNever)
        return std::max<Duration>(pauseInTrouble(now - urgency.troubleSince, options), urgency.crowd * kShare);
    if (urgency.hasReplicas || urgency.demoted)
        return std::min(options.poll,
                        std::clamp<Duration>(urgency.masters * kShare, options.masterPoll, 2 * options.masterPoll));
    return urgency.failing ? 2 * options.poll : options.poll;
}

Duration jittered(Duration pause, size_t chance)
{
    if (pause < 1s)
        return pause;
    const auto most = pause.count() / 50;
    return pause + Duration(Duration::rep(chance % size_t(2 * most + 1)) - most);
}

static Duration beatOf(Duration poll)
{
    return std::clamp<Duration>(poll / 50, 20ms, 100ms);
}

Mono nearestBeat(Mono due, Duration poll)
{
    const Duration beat = beatOf(poll);
    const Duration past = (due.time_since_epoch() + beat / 2) % beat;
    return due + (beat / 2 - past);
}

Mono nextAtPhase(Mono from, Duration pause, Duration poll, size_t phase)
{
    const Duration beat = beatOf(poll);
    const auto beats = std::max<Duration::rep>(1, (pause + beat / 2) / beat);
    const Duration period = beats * beat, offset = Duration::rep(phase % size_t(beats)) * beat;
    return from + period - (from.time_since_epoch() + offset) % period;
}

Duration firstPause(qsizetype index, qsizetype count, const PaceOptions &options)
{
    constexpr Duration kEach = 2ms;
    return index * std::min<Duration>(kEach, options.poll / std::max<qsizetype>(1, count));
}

bool isUrgentNews(const Server &before, const Server &after)
{
    const auto contact = [](const Server &server) {
        const Observation &seen = server.observation;
        return std::tie(seen.contact, seen.partial, seen.failingSince, seen.errorNumber, seen.receiverTested,
                        seen.testAnswered);
    };
    const auto link = [](const Server &server) {
        const Replication &r = server.instance.replication;
        return std::tie(r.master, r.ioThread, r.sqlThread, r.lastIoErrno, r.lastSqlErrno, r.stall);
    };
    const auto self = [](const Server &server) {
        const SemiSync &semi = server.instance.semiSync;
        return std::tie(server.instance.readOnly, server.instance.serverUuid, semi.masterStatus, semi.clients,
                        server.observation.past);
    };
    return contact(before) != contact(after) || link(before) != link(after) || self(before) != self(after);
}

void PublishingPace::changed(bool urgent, Mono now)
{
    constexpr Duration kGather = 250ms;
    const Mono due = std::max(urgent ? now : now + kGather, m_free);
    m_due = m_due ? std::min(*m_due, due) : due;
}

void PublishingPace::published(Mono began, Mono ended)
{
    m_due.reset();
    m_free = ended + (ended - began);
}

Duration deadlineFor(const Urgency &urgency, const PaceOptions &options)
{
    return (urgency.hasReplicas ? options.masterDeadline : options.leafDeadline) + kLoginRoundTrips * urgency.roundTrip;
}

Extent extentFor(const Urgency &urgency, const Server &known, Duration sinceWhole)
{
    constexpr Duration kWhole = 250ms;
    const bool isInTheWay = urgency.troubleSince != kNever && known.observation.contact == Contact::Answered
        && known.instance.isReplica() && known.instance.replication.ioThread != ThreadState::Running;
    if (isInTheWay && sinceWhole < kWhole)
        return Extent::Links;
    constexpr qsizetype kFewMasters = 100;
    const Duration listInterval = std::min<Duration>(urgency.masters * 5ms, 4s);
    const bool isSteadyMaster = urgency.hasReplicas && urgency.troubleSince == kNever && !urgency.demoted;
    return isSteadyMaster && urgency.masters > kFewMasters && sinceWhole < listInterval ? Extent::Witness
                                                                                        : Extent::Whole;
}

bool hasIgnoredUser(const Instance &instance, const QList<QRegularExpression> &users)
{
    return instance.isReplica() && std::ranges::any_of(users, [&instance](const QRegularExpression &user) {
               return user.match(instance.replication.user).hasMatch();
           });
}

QList<InstanceKey> neighbours(const Instance &instance, const DiscoveryFilters &filters)
{
    QList<InstanceKey> keys;
    const auto wanted = [&filters](const InstanceKey &key, const QList<QRegularExpression> &more) {
        return key.isValid() && !hostMatches(filters.ignore, key) && !hostMatches(more, key);
    };
    for (const InstanceKey &replica : instance.replicas) {
        if (wanted(replica, filters.ignoreReplicas))
            keys.append(replica);
    }
    if (wanted(instance.replication.master, filters.ignoreMasters))
        keys.append(instance.replication.master);
    for (const Replication &link : instance.otherChannels) {
        if (wanted(link.master, filters.ignoreMasters))
            keys.append(link.master);
    }
    for (const InstanceKey &member : instance.group.members) {
        if (wanted(member, {}))
            keys.append(member);
    }
    return keys;
}

} // namespace baton
