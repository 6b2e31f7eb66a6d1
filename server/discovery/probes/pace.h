// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/mysql/probe/probescript.h"

#include <QRegularExpression>

namespace baton {

/// How often servers are asked and how long an answer may take.
struct PaceOptions {
    Duration poll = 5s;              ///< InstancePollSeconds
    Duration masterPoll = 500ms;     ///< masters and intermediate masters are asked this often, see pauseBetween()
    Duration masterDeadline = 700ms; ///< a master's answer is overdue after this
    Duration leafDeadline = 3s;
};

/// What decides how urgent a server is.
struct Urgency {
    bool hasReplicas = false;
    /// Since when a master that concerns this server (itself or its own master) has been failing; kNever when none is.
    Mono troubleSince = kNever;
    bool failing = false; ///< the server itself does not answer
    bool demoted = false; ///< lost in a recovery: it must be met, and fenced, soon after it returns
    /// How many servers are in trouble now, in the whole fleet: failing masters and their replicas.
    qsizetype crowd = 0;
    qsizetype masters = 0; ///< servers with replicas, in the whole fleet
    Duration roundTrip{};
};

/// The pause before the next probe: counted from the end of the last one while something is wrong, otherwise from its question. A master in
/// trouble and its replicas are asked every 20 ms for the first half second, then less and less often, and all together at most a thousand
/// times a second: a master with hundreds of replicas that is slow because its machine is must not be buried in questions. A leaf that does
/// not answer is left alone twice as long (slow lane).
/// With 500 to 1,000 masters, their pause grows to twice the usual one.
Duration pauseBetween(const Urgency &urgency, const PaceOptions &options, Mono now);
/// Makes a pause of a second or more up to 2 % longer or shorter, so that a thousand servers that were once asked together do not stay so.
Duration jittered(Duration pause, size_t chance);
/// The nearest beat of a clock that beats fifty times in a poll, every 20 to 100 ms: servers that are due on the same beat are asked
/// together.
Mono nearestBeat(Mono due, Duration poll);
/// The next beat after `from` for servers that are probed every `pause`. Those with the same `phase` get the same beats.
Mono nextAtPhase(Mono from, Duration pause, Duration poll, size_t phase);
/// How long after the start the `index`-th of `count` known servers is asked first, so that not all are asked in one moment.
Duration firstPause(qsizetype index, qsizetype count, const PaceOptions &options);
Duration deadlineFor(const Urgency &urgency, const PaceOptions &options);
/// How much a server is asked that was asked for everything so long ago. While a failover may depend on a replica it is asked every few
/// milliseconds, and a whole answer takes its server more than one. A receiver that claims to run is judged by its heartbeats, too.
/// Listing a master's replicas is the most expensive part of its probe. With more than 100 masters, each is asked for the list less often,
/// but at least every 4 s.
Extent extentFor(const Urgency &urgency, const Server &known, Duration sinceWhole);

/// Whether a server has changed in a way that the analysis must see at once: contact, master, the state of its replication, read_only or
/// semi-sync. Positions, lag and counters alone can wait for others.
bool isUrgentNews(const Server &before, const Server &after);

/// When changes are published: urgent ones at once, others gathered for a moment, because a snapshot for each of a thousand answers
/// a second would cost too much. However large the fleet, publishing takes half of the time at most.
class PublishingPace
{
public:
    void changed(bool urgent, Mono now);
    bool due(Mono now) const { return m_due && *m_due <= now; }
    /// When that is; nothing while nothing has changed.
    std::optional<Mono> next() const { return m_due; }
    void published(Mono began, Mono ended);

private:
    std::optional<Mono> m_due;
    Mono m_free = kNever; ///< no earlier: the former publication cost this much
};

/// Which servers are never asked or never followed.
struct DiscoveryFilters {
    QList<QRegularExpression> ignore;         ///< DiscoveryIgnoreHostnameFilters
    QList<QRegularExpression> ignoreReplicas; ///< DiscoveryIgnoreReplicaHostnameFilters
    QList<QRegularExpression> ignoreMasters;  ///< DiscoveryIgnoreMasterHostnameFilters
    QList<QRegularExpression> ignoreUsers{};  ///< DiscoveryIgnoreReplicationUsernameFilters
};

/// Whether the server is a replica whose replication user matches one of the expressions.
bool hasIgnoredUser(const Instance &instance, const QList<QRegularExpression> &users);

/// The neighbours of a server that are worth knowing: its replicas, then its master.
QList<InstanceKey> neighbours(const Instance &instance, const DiscoveryFilters &filters);

} // namespace baton
