// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/preview.h"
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
    return kCodes.contains(problem.what.code());
}

/// The laws of the verdict. They allow for the delay of probes, because rest() asks until they hold.
QStringList MemoryLife::wrongVerdicts(const Seen &seen) const
{
    const FleetPtr fleet = m_service->watch.fleet();
    const QList<ClusterProblem> problems = problemsOfCluster();
    QStringList wrong = wrongFigures(seen);
    const QString fault = evidentFault(seen);
    if (!fault.isEmpty() && problems.isEmpty())
        wrong << u"the state is OK, although "_s + fault;
    const bool isWhole = seen.followers().size() + 1 == m_world.hosts.size() && !hasBlockers();
    // A repair does not move a replica that has transactions which the master lacks.
    const auto waitsForErrant = [&seen](const ClusterProblem &problem) {
        const auto server = seen.servers.find(problem.servers.value(0).host);
        return problem.what.code() == u"repair-pending" && server != seen.servers.end()
            && !seen.servers.at(seen.master).executed.contains(server->second.executed);
    };
    for (const ClusterProblem &problem : std::as_const(problems)) {
        if (isWhole && !needsNoFault(problem) && !waitsForErrant(problem))
            wrong << u"all servers replicate, and Baton says (%1): %2"_s.arg(problem.what.code(),
                                                                             toSentence(problem.what));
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

QStringList MemoryLife::wrongFigures(const Seen &seen) const
{
    QStringList wrong;
    for (const Assessment &one : m_service->real.assessments.all()) {
        if (!m_world.hosts.contains(one.master.host))
            continue;
        if (one.figures.value(u"writes").state == ClusterState::Ok && !seen.writers.contains(one.master.host))
            wrong << u"the figure of writes is OK, although %1 takes none"_s.arg(one.master.host);
        for (const auto &[key, verdict] : one.servers.asKeyValueRange()) {
            if (verdict.state == ClusterState::Ok && (seen.away + seen.hanging).contains(key.host))
                wrong << u"%1 is down, and its state is OK"_s.arg(key.host);
        }
    }
    return wrong;
}

/// Some facts have a second code once the analysis has seen them.
static QString kindOfProblem(const QString &code, const QStringList &args)
{
    if (code == u"repair-failing")
        return u"repair-pending"_s;
    if (code == u"old-master-written")
        return u"errant"_s;
    if (code != u"analysis")
        return code == u"below-drained" ? u"drain-not-safe"_s : code;
    return args.last().startsWith(u"LockedSemiSyncMaster") ? u"commits-wait"_s : args.last();
}

/// With the problems that are only listed as the effect of another one.
static QList<ClusterProblem> problemsAndEffects(const QList<Assessment> &assessments, const QStringList &hosts)
{
    QList<ClusterProblem> problems;
    for (const Assessment &one : assessments) {
        if (hosts.contains(one.cluster.section(u':', 0, 0)))
            problems << one.problems << one.effects;
    }
    return problems;
}

/// A preview does not foresee what hooks do, or that a recovery blocks the next one.
static QStringList foreseeableCodes(const QList<ClusterProblem> &problems)
{
    QStringList codes;
    for (const ClusterProblem &problem : problems) {
        if (!problem.what.code().startsWith(u"hook") && !problem.what.args().contains(toString(Gate::AntiFlapping)))
            codes << kindOfProblem(problem.what.code(), problem.what.args());
    }
    return codes;
}

std::optional<std::pair<QStringList, QStringList>> MemoryLife::promiseOf(const QString &act)
{
    const QStringList words = act.split(u' ');
    const InstanceKey first{words.value(1), 3306};
    const QMap<QString, ChangeOrder> orders{
        {u"switch"_s, {u"graceful-master-takeover-auto"_s, {look().master, 3306}, first}},
        {u"relocate"_s, {u"relocate"_s, first, {words.value(2), 3306}}},
        {u"stop"_s, {u"stop-replica"_s, first}},
        {u"start"_s, {u"start-replica"_s, first}},
        {u"restart"_s, {u"restart-replica"_s, first}}};
    // The assessment may not show these switches yet, and a preview knows nothing of them.
    if (!orders.contains(words.first()) || m_rules.isOn(RuleMonitor::Switch::Disabled)
        || m_rules.isOn(RuleMonitor::Switch::Paused))
        return std::nullopt;
    const FleetPtr fleet = m_service->watch.fleet();
    const Result<Plan> plan = planChange(*fleet, orders.value(words.first()), m_policy);
    const QJsonValue afterwards =
        plan ? previewJson(*plan, *fleet, m_policy, m_world.clock.now()).value(u"afterwards") : QJsonValue();
    if (!afterwards.isObject())
        return std::nullopt;
    QStringList added;
    for (const QJsonValue problem : afterwards[u"problems"].toArray())
        added << kindOfProblem(problem[u"code"].toString(), problem[u"args"].toVariant().toStringList());
    return std::pair(foreseeableCodes(problemsAndEffects(m_service->real.assessments.all(), m_world.hosts)), added);
}

QString MemoryLife::brokenPromise(const QStringList &before, const QStringList &added) const
{
    static const QStringList kNeedNotFollow{u"leaves-cluster"_s, u"drain-not-safe"_s, u"transactions-at-risk"_s};
    const QStringList after = foreseeableCodes(problemsOfCluster());
    const auto isUnforeseen = [&](const QString &code) { return !before.contains(code) && !added.contains(code); };
    const QStringList all = foreseeableCodes(problemsAndEffects(m_service->real.assessments.all(), m_world.hosts));
    // A move may end an old problem that the preview expects to stay, as when it finds a damaged relay log.
    const auto isUnfounded = [&](const QString &code) {
        return !all.contains(code) && !before.contains(code) && !kNeedNotFollow.contains(code);
    };
    if (std::ranges::none_of(after, isUnforeseen) && std::ranges::none_of(added, isUnfounded))
        return {};
    QStringList lines{u"the problems were [%1], the preview added [%2], and now they are [%3]"_s.arg(
        before.join(u' '), added.join(u' '), after.join(u' '))};
    for (const ClusterProblem &problem : problemsOfCluster())
        lines << toSentence(problem.what);
    return lines.join(u'\n');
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
