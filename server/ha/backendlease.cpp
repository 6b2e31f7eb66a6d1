// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/backendlease.h"

#include "model/json/jsontext.h"
#include "server/core/log.h"

namespace baton {

BackendLease::BackendLease(Database &database, const Clock &clock, Node self, Claims claims, TimeTold timeTold)
    : m_nodes(database)
    , m_clock(clock)
    , m_self(std::move(self))
    , m_claims(claims)
    , m_timeTold(std::move(timeTold))
    , m_grabs(claims.grabsElection)
{
}

Status BackendLease::renew()
{
    Status done = takePart();
    // Also after a failure: what can still be read is shown, and a lease that was not renewed runs out.
    LeaderState state;
    state.available = m_nodes.available(sharedNow()).valueOr({});
    if (done.ok())
        done = compareWith(state.available);
    state.leadsUntil = m_leadsUntil;
    noteOtherNodes(state);
    state.leader = m_nodes.active().valueOr(std::nullopt);
    m_state.set(std::make_shared<const LeaderState>(std::move(state)));
    noticeChange(m_clock.now());
    return done;
}

/// Commands and nodes without discovery never lead, and report nothing. They count as well, unless they have this node's version.
void BackendLease::noteOtherNodes(LeaderState &state)
{
    const auto stored = state.available.size() > 1 ? m_nodes.reports().valueOr({}) : QHash<QString, QString>();
    for (const Node &node : std::as_const(state.available)) {
        if (node.token == m_self.token)
            continue;
        const bool hasReport = stored.contains(node.token);
        const NodeReport report = nodeReportFrom(jsonFrom(stored.value(node.token)));
        if (hasReport ? !obeysRecords(report) : node.version != m_self.version)
            state.nodesWithoutRecords << node.host;
        state.allKnowRepairs = state.allKnowRepairs && (!hasReport || report.knowsRepairs);
        state.agreeOnDurability = state.agreeOnDurability && (!m_report || hasSameDurability(*m_report, report));
    }
}

/// Whether `node` ran on the host of `self`, and has not been seen since `self` started. It stays listed for some seconds.
static bool isEarlierProcess(const Node &node, const Node &self)
{
    return node.host == self.host && node.lastSeen <= self.firstSeen;
}

/// Exchanges reports with the other nodes, and passes the lease to one that is fitter. Nodes that never lead store no report.
Status BackendLease::compareWith(const QList<Node> &available)
{
    if (!m_report || !m_claims.discovers || m_claims.pretends || available.size() < 2)
        return Done{};
    BATON_TRY(stored, m_nodes.reports());
    if (const QString own = jsonText(toJson(*m_report)); stored.value(m_self.token) != own)
        BATON_CHECK(m_nodes.storeReport(m_self.token, own));
    NodeReports others;
    QHash<QString, LeaseHolder> holders;
    const auto self = std::ranges::find(available, m_self.token, &Node::token);
    for (const Node &node : available) {
        if (node.token == m_self.token || !stored.contains(node.token)
            || (self != available.cend() && isEarlierProcess(node, *self)))
            continue;
        const QString name = QStringLiteral("%1 (%2)").arg(node.host, node.token.left(8)); // nodes may share a host
        others.insert(name, nodeReportFrom(jsonFrom(stored[node.token])));
        holders.insert(name, {node.host, node.token});
    }
    logNewWarnings(settingsDifferences(*m_report, others));
    const auto handover = m_handoverRule.check(*m_report, m_elected ? others : NodeReports(), m_clock.now());
    if (!handover)
        return Done{};
    // This node stops before the other may begin, also if the backend's response is lost.
    LeaderState resigned = state();
    resigned.leadsUntil = m_leadsUntil = kNever;
    m_state.set(std::make_shared<const LeaderState>(std::move(resigned)));
    noticeChange(m_clock.now());
    BATON_CHECK(m_nodes.passLease({m_self.host, m_self.token}, holders[handover->to], sharedNow()));
    logHandover(*handover);
    return Done{};
}

Status BackendLease::grab()
{
    BATON_TRY(now, m_nodes.now(m_clock.wall()));
    return m_nodes.grabElection(m_self.host, m_self.token, now);
}

Status BackendLease::reelect()
{
    return m_nodes.reelect();
}

Status BackendLease::takePart()
{
    BATON_CHECK(askTime());
    if (m_claims.discovers)
        BATON_CHECK(elect());
    BATON_CHECK(m_nodes.heartbeat(m_self, sharedNow()));
    return m_claims.discovers ? m_nodes.purge(sharedNow() - NodeTable::kLease) : Done{};
}

/// Leases are compared by the backend's clock, which all nodes share: a node whose own clock is ahead would take the others' leases for
/// expired.
Status BackendLease::askTime()
{
    const Wall ours = m_clock.wall();
    BATON_TRY(theirs, m_nodes.now(ours));
    m_ahead = theirs - ours - (m_timeTold ? m_timeTold(theirs, ours) : Duration::zero());
    return Done{};
}

Wall BackendLease::sharedNow() const
{
    return m_clock.wall() + m_ahead;
}

Status BackendLease::elect()
{
    // Taken before the question is sent: the other nodes count from when the backend got it, so this node stops leading first.
    const Mono asked = m_clock.now();
    if (m_claims.pretends) {
        m_leadsUntil = asked + NodeTable::kTrusted;
        return Done{};
    }
    if (m_grabs || (m_claims.ownsBackend && !m_elected))
        BATON_CHECK(grab());
    m_grabs = false;
    // Followers only read: on a multi-primary backend their attempts would roll back the leader's transactions.
    BATON_TRY(holder, m_nodes.active());
    const bool isTaken = holder && holder->token != m_self.token && sharedNow() - holder->lastSeen < NodeTable::kLease;
    BATON_TRY(elected, isTaken ? Result<bool>(false) : m_nodes.attemptElection(m_self.host, m_self.token, sharedNow()));
    if (elected != m_elected)
        logInfo(elected ? QStringLiteral("This node is the leader.") : QStringLiteral("Another node is the leader."));
    m_elected = elected;
    m_leadsUntil = elected ? asked + NodeTable::kTrusted : kNever;
    return Done{};
}

} // namespace baton
