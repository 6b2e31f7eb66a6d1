// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "tests/unit/service/printedadvice.h"
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// A fault that the simulated servers, switches or jobs have; empty for none.
QString MemoryLife::evidentFault(const Seen &seen) const
{
    if (m_rules.isOn(RuleMonitor::Switch::Paused) || m_rules.isOn(RuleMonitor::Switch::Disabled)
        || !jobsIn(JobState::Paused).isEmpty())
        return u"failover or a job is paused"_s;
    for (const QString &host : m_world.hosts) {
        const ServerPtr known = m_service->watch.fleet()->find({host, 3306});
        const auto server = seen.servers.find(host);
        const bool works = server != seen.servers.end() && (host == seen.master || Seen::hears(server->second));
        const bool hasItsSource =
            server == seen.servers.end() || !(seen.away + seen.hanging).contains(server->second.link.source.host);
        if (!works && hasItsSource && known && !hasOwnDowntime(known->marks))
            return host + u" is down, or does not replicate"_s;
    }
    return {};
}

/// Whether the problem can be true although all servers replicate and nothing is paused.
static bool needsNoFault(const ClusterProblem &problem)
{
    static const QStringList kCodes{
        u"lost-transactions"_s, u"hook-failed"_s,        u"errant"_s,        u"skipped"_s,
        u"starts-writable"_s,   u"offline-mode"_s,       u"failover-risk"_s, u"not-protected"_s,
        u"failover-blocked"_s,  u"old-master-written"_s, u"job-failed"_s};
    return kCodes.contains(problem.what.code);
}

/// The laws of the verdict. They allow for the delay of probes, because rest() asks until they hold.
QStringList MemoryLife::wrongVerdicts(const Seen &seen) const
{
    const FleetPtr fleet = m_service->watch.fleet();
    const QList<ClusterProblem> problems = problemsOfCluster();
    QStringList wrong;
    const QString fault = evidentFault(seen);
    if (!fault.isEmpty() && problems.isEmpty())
        wrong << u"the state is OK, although "_s + fault;
    const bool isWhole = seen.followers().size() + 1 == m_world.hosts.size() && !hasBlockers();
    for (const ClusterProblem &problem : std::as_const(problems)) {
        if (isWhole && !needsNoFault(problem))
            wrong << u"all servers replicate, and Baton says (%1): %2"_s.arg(problem.what.code, toText(problem.what));
        for (const AdvisedCommand &command :
             problem.commands + (problem.riskyCommand ? QList{*problem.riskyCommand} : QList<AdvisedCommand>())) {
            const Result<ChangeOrder> order = parsePrinted(command);
            const bool isPlanned = order && command.server.isValid() && changeCommand(order->command);
            const Result<Plan> plan = !order ? order.error()
                : isPlanned                  ? planChange(*fleet, *order, m_policy)
                                             : Plan();
            if (!plan)
                wrong << u"Baton advises `%1`, and would refuse it: %2"_s.arg(shellLine(command), plan.error().message);
        }
    }
    return wrong;
}

QList<ClusterProblem> MemoryLife::problemsOfCluster() const
{
    QList<ClusterProblem> problems;
    for (const Assessment &one : m_service->real.assessments.all()) {
        if (m_world.hosts.contains(one.cluster.section(u':', 0, 0)))
            problems << one.problems;
    }
    return problems;
}

} // namespace baton::test
