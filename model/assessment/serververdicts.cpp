// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state, the label and the roles of each server.
#include "model/assessment/problemrules.h"
#include "model/durability/eligibility.h"
#include "model/planning/changes/rejoining.h"
#include "model/topology/drainedservers.h"

#include <algorithm>
#include <array>

namespace baton::rules {

using namespace Qt::StringLiterals;

namespace {

struct LabelRow {
    QStringView problem; ///< or the analysis code of the problem `analysis`
    QStringView label;
};

/// The other problems are about the cluster, and do not make the server that they name look broken.
// clang-format off
constexpr auto kLabels = std::to_array<LabelRow>({
    {u"split-brain", u"is-one-of-two"}, {u"TwoWriteableMasters", u"is-one-of-two"},
    {u"old-master-writable", u"is-writable-old-master"}, {u"old-master-commits-wait", u"is-writable-old-master"},
    {u"replaced-by-hand", u"is-in-doubt"}, {u"promotion-unfinished", u"is-in-doubt"},
    {u"stranger", u"is-stranger"},
    {u"fenced", u"is-read-only"}, {u"master-read-only", u"is-read-only"}, {u"alone-read-only", u"is-read-only"},
    {u"NoWriteableMasterStructureWarning", u"is-read-only"},
    {u"commits-wait", u"is-waiting"}, {u"LockedSemiSyncMaster", u"is-waiting"},
    {u"UnwritableMaster", u"is-unwritable"},
    {u"offline-mode", u"is-refusing"}, {u"connection-limit", u"is-refusing"},
    {u"sql-error", u"is-stopped-by-error"},
    {u"not-replicating", u"is-not-replicating"}, {u"connecting", u"is-not-replicating"}, {u"member-not-online", u"is-not-replicating"},
    {u"LockedSemiSyncReplica", u"is-not-replicating"},
    {u"lag", u"is-lagging"},
    {u"errant", u"is-errant"}, {u"old-master-written", u"is-errant"},
    {u"skipped", u"is-incomplete"}, {u"unfinished-rebuild", u"is-incomplete"},
    {u"WriteableReplica", u"is-writable-replica"},
    {u"old-master-detached", u"is-detached"}, {u"lost-replica", u"is-detached"}, {u"reset-replica", u"is-detached"},
    {u"detached-replica", u"is-detached"}, {u"ReplicaOfReplacedMaster", u"is-detached"},
    {u"old-master-cannot-rejoin", u"is-unable-to-rejoin"}, {u"lost-replica-cannot-rejoin", u"is-unable-to-rejoin"},
    {u"reset-replica-cannot-rejoin", u"is-unable-to-rejoin"},
    {u"repair-pending", u"is-unrepaired"}, {u"repair-failing", u"is-unrepaired"},
    {u"rebuild-running", u"is-being-rebuilt"},
});
// clang-format on

using ServerIndex = QHash<InstanceKey, ServerPtr>;

ServerIndex serversOfCluster(const Explanation &told)
{
    ServerIndex servers;
    for (const ServerPtr &server : told.cluster->servers + told.cluster->relatives)
        servers.insert(server->key(), server);
    for (const Explanation::Stray &stray : told.oldMasters + told.lostReplicas)
        servers.insert(stray.server->key(), stray.server);
    return servers;
}

/// No code if the problem is not that server's own.
Phrase labelOf(const ClusterProblem &problem, const InstanceKey &key, const ServerPtr &server)
{
    const Phrase &what = problem.what;
    if (key != problem.servers.first() && what.code() != u"split-brain")
        return {};
    const bool isOfRecord =
        what.code() == u"lost-transactions" || what.code() == u"hook-failed" || what.code() == u"hooks-not-undone";
    if (server && !server->observation.valid() && !isOfRecord && what.code() != u"rebuild-running") {
        const Contact contact = server->observation.contact;
        return {contact == Contact::Alive          ? QStringView(u"is-unreadable")
                    : what.code() == u"not-probed" ? QStringView(u"is-unprobed")
                                                   : u"is-down"};
    }
    const QStringView code = what.code() == u"analysis" ? QStringView(what.args().last()) : QStringView(what.code());
    const auto *row = std::ranges::find(kLabels, code, &LabelRow::problem);
    if (row == kLabels.end())
        return {};
    return {row->label, row->label == u"is-lagging" ? Phrases(what.args().mid(1)) : Phrases()};
}

void takeProblem(const ClusterProblem &problem, const ServerIndex &servers, QMap<InstanceKey, ServerVerdict> &verdicts)
{
    for (const InstanceKey &key : problem.servers) {
        const Phrase label = labelOf(problem, key, servers.value(key));
        if (label.code().isEmpty())
            continue;
        ServerVerdict &verdict = verdicts[key];
        if (problem.severity < verdict.state.value_or(ClusterState::Ok)) {
            verdict.state = problem.severity;
            verdict.label = label;
        }
    }
}

QList<QStringView> rolesOf(const Server &server, const Explanation &told)
{
    const InstanceKey &key = server.key();
    const bool responds = server.observation.valid();
    const bool isMaster = &server == told.cluster->master().get();
    const std::optional<Protection> &protection = told.protection;
    const bool isManaged = protection && protection->policy != DurabilityPolicy::Unmanaged;
    const ServerPtr source = told.cluster->find(server.instance.replication.master);
    const bool isAwaited =
        isManaged ? protection->acknowledgers.contains(key) : source && source->instance.semiSync.masterStatus;
    const auto revokes = [&key](const ClusterProblem &one) {
        return one.what.code() == u"drain-not-safe" && one.servers.contains(key);
    };
    const bool isRevoked = mayBeSwitchedOff(server) && std::ranges::any_of(told.drainProblems, revokes);
    const DrainPhase drain = isRevoked ? DrainPhase::Draining : drainPhaseOf(server);
    const QList<Explanation::Stray> strays = told.oldMasters + told.lostReplicas;
    const auto stray = std::ranges::find(strays, key, [](const Explanation::Stray &one) { return one.server->key(); });
    const Phrase refusal = stray == strays.cend() || stray->mayRejoin.ok() ? Phrase() : stray->mayRejoin.error().reason;
    const std::initializer_list<std::pair<bool, QStringView>> all{
        {isMaster, u"master"},
        {responds && !server.instance.readOnly, u"writable"},
        {responds && isMaster && protection && protection->state == ProtectionState::Alone, u"commits-alone"},
        {isAwaited && isAcknowledging(server), u"acknowledges"},
        {told.readiness && told.readiness->ready() && told.readiness->successor == key, u"next-master"},
        {drain == DrainPhase::Draining, u"draining"},
        {drain == DrainPhase::Safe, u"drained"},
        {drain == DrainPhase::Returning, u"undraining"},
        {!server.instance.gtidErrant.isEmpty() || !errantTransactionsIn(refusal).isEmpty(), u"errant"},
        {refusal.code() == u"needs-rebuild", u"needs-rebuild"},
    };
    QList<QStringView> roles;
    for (const auto &[applies, role] : all) {
        if (applies)
            roles << role;
    }
    return roles;
}

} // namespace

QMap<InstanceKey, ServerVerdict> serverVerdicts(const Explanation &told, const Assessment &assessment)
{
    const ServerIndex servers = serversOfCluster(told);
    QMap<InstanceKey, ServerVerdict> verdicts;
    for (const ServerPtr &server : servers) {
        const InstanceKey &key = server->key();
        if (const QList<QStringView> roles = rolesOf(*server, told); !roles.isEmpty())
            verdicts[key].roles = roles;
        if (assessment.hidden.contains(key) || assessment.inPlans.contains(key))
            verdicts[key].state.reset();
    }
    for (qsizetype place = 0; place < assessment.problems.size(); ++place) {
        for (const InstanceKey &key : assessment.problems.at(place).servers)
            verdicts[key].problems << place;
    }
    for (const ClusterProblem &problem : assessment.problems + assessment.effects)
        takeProblem(problem, servers, verdicts);
    return verdicts;
}

} // namespace baton::rules
