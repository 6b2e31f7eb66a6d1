// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/nextsteps.h"

#include "model/analysis/phrase.h"
#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "model/planning/singlemaster.h"
#include "model/text/quotedtext.h"
#include "model/topology/skippedtransactions.h"
#include "server/usecases/explain/replicationtrouble.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

QString asSentence(QString text)
{
    if (!text.isEmpty() && !text.endsWith(u'.'))
        text += u'.';
    // Names of servers and commands keep their case.
    static const QRegularExpression word(u"^[a-z]+ "_s);
    return text.contains(word) ? text.replace(0, 1, text.front().toUpper()) : text;
}

/// A remedy names its commands without the program.
QString asAction(QString remedy)
{
    static const QRegularExpression command(uR"((?<![\w-])([a-z-]+ -(i|alias) [\w.:-]*\w( -d [\w.:-]*\w)?))"_s);
    return asSentence(remedy.replace(command, uR"(`orchestrator-client -c \1`)"_s));
}

QString clientCommand(const QString &command, const Server &server)
{
    return u"orchestrator-client -c %1 -i %2"_s.arg(command, shellWord(server.key().toString()));
}

QString clusterWord(const Explanation &told)
{
    return shellWord(told.cluster->alias.isEmpty() ? told.cluster->name : told.cluster->alias);
}

QString startAction(const Server &server)
{
    return server.observation.contact == Contact::Unreachable || server.observation.errorText.isEmpty()
        ? u"Start %1, or restore the network to it."_s.arg(server.key().toString())
        : u"Fix this: %1"_s.arg(asSentence(server.observation.errorText));
}

NextStep downtimeStep(const Explanation &told, NextStep step)
{
    QStringList commands;
    for (const ServerPtr &server :
         told.server->marks.downtime ? QList{told.server} : told.cluster->replicasOf(told.server->key()))
        commands << clientCommand(u"end-downtime"_s, *server);
    step.command = commands.join(u'\n');
    return step;
}

NextStep refusalStep(const Explanation &told, NextStep step)
{
    static const QRegularExpression offer(
        uR"([;,.] (To accept|or accept|or promote it) ([^:]*:|the loss, stop \S+ and run) recover -i \S+)"_s);
    const bool mayAccept = step.problem.contains(offer);
    step.problem = asSentence(step.problem.remove(offer));
    if (told.server->observation.valid()) {
        step.problem = asSentence(step.problem.section(u". Bring "_s, 0, 0));
        step.action = u"Fix that before the master fails; `baton doctor` has the details."_s;
        return step;
    }
    step.action = startAction(*told.server);
    if (mayAccept) {
        step.riskyCommand = u"baton failover %1 --accept-loss"_s.arg(clusterWord(told));
        step.price = u"It can lose acknowledged rows, and leaves two masters if %1 still runs."_s.arg(
            told.server->key().toString());
    }
    return step;
}

QString acknowledgeCommand(const Explanation &told)
{
    return u"orchestrator-client -c ack-cluster-recoveries -alias %1 -reason checked"_s.arg(clusterWord(told));
}

NextStep flappingStep(const Explanation &told, const StandingHistory &history, const QString &lead, NextStep step)
{
    if (!history.blocking) {
        step.action = u"Fix what stopped it. Baton tries again by itself."_s;
        return step;
    }
    step.problem =
        u"%1the cluster's recent failovers block another one for %2."_s.arg(lead, toHumanText(history.blocking->left));
    step.action = u"Find out why its masters fail, then acknowledge those failovers."_s;
    step.command = acknowledgeCommand(told);
    return step;
}

NextStep blockerStep(const Explanation &told, const StandingHistory &history, const GateState &gate, bool hasFailed)
{
    const QString lead = hasFailed ? u"Baton does not act: "_s : u"Baton would not fail over: "_s;
    const QString problem = asSentence(lead + gate.why), cluster = clusterWord(told);
    const bool isDeadMaster = told.server == told.cluster->master() && !told.server->observation.valid();
    switch (gate.gate) {
    case Gate::Downtimed: return downtimeStep(told, {problem});
    case Gate::InMaintenance: return {problem, {}, clientCommand(u"end-maintenance"_s, *told.server)};
    case Gate::GloballyDisabled: return {problem, {}, u"orchestrator-client -c enable-global-recoveries"_s};
    case Gate::Paused: return {problem, {}, u"baton resume "_s + cluster};
    case Gate::Braked:
        return {problem, u"Check that the network is not at fault."_s,
                u"orchestrator-client -c release-failover-brake -alias "_s + cluster};
    case Gate::FilteredOut:
        return isDeadMaster ? NextStep{problem, {}, u"baton failover "_s + cluster}
                            : NextStep{problem, asAction(gate.remedy)};
    case Gate::AntiFlapping: return flappingStep(told, history, lead, {problem});
    case Gate::NoCandidate: return refusalStep(told, {problem});
    case Gate::Confirming:
    case Gate::RecoveryInProgress: return {asSentence(gate.why), u"Wait. Baton goes on by itself."_s};
    case Gate::ShadowMode: return {problem, u"Restart Baton without --noop."_s};
    default: break;
    }
    return {problem, gate.remedy.isEmpty() && isDeadMaster ? startAction(*told.server) : asAction(gate.remedy)};
}

/// Only for a master, and for another server that needs a recovery.
QList<NextStep> blockerSteps(const Explanation &told, const StandingHistory &history)
{
    const bool needsRecovery = std::ranges::any_of(told.findings, [&told](const FindingView &view) {
        return view.finding.actionable && view.finding.key() == told.server->key();
    });
    if (!needsRecovery && (told.server != told.cluster->master() || told.server->instance.belongsToGroup()))
        return {};
    const bool hasFailed = needsRecovery || !told.server->observation.valid();
    QList<GateState> gates = gatesWithRecord(told, history);
    for (const GateVerdict &blocker : told.failoverBlockers) {
        if (!hasFailed && (blocker.gate == Gate::NoCandidate || blocker.gate == Gate::EvidenceLacking))
            gates.append({blocker.gate, false, blocker.why, blocker.remedy});
    }
    QList<NextStep> steps;
    for (const GateState &gate : std::as_const(gates)) {
        if (!gate.open && gate.gate != Gate::NotActionable)
            steps << blockerStep(told, history, gate, hasFailed);
    }
    if (steps.isEmpty() && !needsRecovery && hasFailed)
        steps.append({u"%1 does not respond."_s.arg(told.server->key().toString()), startAction(*told.server)});
    return steps;
}

/// Only a person knows which of two masters the applications use.
NextStep splitBrainStep(const Finding &finding)
{
    const QString name = finding.key().toString(), other = finding.facts.otherMaster.toString();
    return {
        u"%1: %2"_s.arg(name, finding.description),
        asAction(
            u"Keep the master that the applications write to, which is usually the one with the replicas (%1 has %3). "
            "Make the other one read-only, with set-read-only -i %1 or set-read-only -i %2. "
            "If they are separate on purpose, give each cluster its own alias"_s.arg(
                name, other, QString::number(finding.facts.countReplicas)))};
}

NextStep protectionStep(const Explanation &told, const Protection &protection)
{
    static const QStringList ofSettings{u"not-begun"_s, u"unsupported"_s, u"starts-writable"_s, u"not-durable"_s,
                                        u"truncates-binlog"_s};
    QString action = asSentence(protection.remedy);
    if (ofSettings.contains(protection.reason) && !action.isEmpty())
        action +=
            u" `baton prepare %1` shows what the servers' settings lack, and corrects them."_s.arg(clusterWord(told));
    return {u"The cluster is %1: %2."_s.arg(stateText(protection), protection.why), action};
}

/// The analysis has no finding for this if the master has no replicas.
QList<NextStep> waitingCommitSteps(const Explanation &told, const Protection &protection)
{
    if (!protection.commitsWait || protection.policy != DurabilityPolicy::Strict || protection.reason == u"restored"
        || !told.cluster->replicasOf(told.server->key()).isEmpty() || told.server->instance.isReplica())
        return {};
    return {{u"Commits on the master wait, because no replica acknowledges them."_s,
             asAction(toText(say("start-acknowledging") + say("leave-strict")))}};
}

QList<NextStep> findingSteps(const Explanation &told)
{
    QList<NextStep> steps;
    for (const FindingView &view : told.findings) {
        const Finding &finding = view.finding;
        const QString name = finding.key().toString();
        const bool isOnlyReadOnly = finding.code == AnalysisCode::NoProblem && finding.facts.nobodyWrites;
        const ServerPtr master = isOnlyReadOnly ? told.cluster->find(finding.key()) : nullptr;
        if (const Status current = master ? checkNotReplaced(*told.cluster, *master) : Done{}; !current.ok())
            steps.append({u"%1 is read-only."_s.arg(name), asAction(current.error().message)});
        else if (isOnlyReadOnly)
            steps.append({finding.description, u"First make sure that no other server has become the master."_s});
        else if (finding.code == AnalysisCode::NoProblem)
            steps.append({u"%1: %2."_s.arg(name, finding.codesText()), u"`baton doctor` has the details."_s});
        else if (finding.code == AnalysisCode::TwoWriteableMasters && finding.facts.otherMaster.isValid())
            steps << splitBrainStep(finding);
        else if (finding.code != AnalysisCode::FirstTierReplicaFailingToConnectToMaster
                 || told.server->observation.valid())
            steps.append({u"%1: %2"_s.arg(name, finding.description),
                          view.gate.gate == Gate::NotActionable ? asAction(view.gate.remedy) : QString()});
    }
    return steps;
}

QString obstacleOf(const Explanation &told, const Server &server)
{
    const auto found = std::ranges::find_if(
        told.repairs, [&server](const Explanation::Repair &one) { return one.server->key() == server.key(); });
    return found == told.repairs.end() ? QString() : found->obstacle;
}

QList<NextStep> repairSteps(const Explanation &told)
{
    QList<NextStep> steps;
    for (const auto &[server, problem, obstacle] : told.repairs) {
        if (!problem.isEmpty())
            steps.append({problem, obstacle.isEmpty() ? u"Wait. Baton goes on by itself."_s : asAction(obstacle)});
    }
    return steps;
}

NextStep unfinishedRebuildStep(const Server &server)
{
    return {skippedText(server) + u'.',
            u"Wait while the rebuild hook runs. If it has succeeded and this message stays, run `%1 -tag %2`."_s.arg(
                clientCommand(u"untag"_s, server), kSkippedTag),
            {},
            u"baton rebuild "_s + shellWord(server.key().toString()),
            u"It deletes all data there. Make sure first that the previous hook has ended."_s};
}

NextStep oldMasterStep(const Explanation &told, const Explanation::OldMaster &old)
{
    const Server &server = *old.server;
    const QString name = server.key().toString();
    if (isPartlyRebuilt(server))
        return unfinishedRebuildStep(server);
    if (!server.observation.valid())
        return {u"The old master %1 does not respond."_s.arg(name), startAction(server)};
    if (!server.instance.readOnly && server.instance.commits.waiting > 0)
        return {u"The old master %1 is still writable, and commits wait there."_s.arg(name),
                u"If that lasts, stop it with kill -9. Do not kill its sessions, shut it down or switch semi-sync off: "
                "clients would be told that those commits have succeeded."_s};
    if (!server.instance.readOnly)
        return {u"The old master %1 is still writable."_s.arg(name), {}, clientCommand(u"set-read-only"_s, server)};
    if (old.whyNoRejoin.isEmpty())
        return {u"The old master %1 does not replicate yet."_s.arg(name), obstacleOf(told, server),
                u"baton rejoin "_s + shellWord(name)};
    if (!old.whyNoRejoin.contains(u"rebuild"))
        return {asSentence(u"The old master %1 cannot rejoin yet: %2"_s.arg(name, old.whyNoRejoin)),
                u"Fix that first."_s};
    return {
        asSentence(u"The old master %1 cannot rejoin: %2"_s.arg(name, old.whyNoRejoin)),
        u"Fix that, or copy from it the rows that you still need."_s,
        {},
        u"baton rebuild "_s + shellWord(name),
        u"It deletes all data there, including what only that server has. Without MySQL's clone plugin, it needs RebuildOldMasterProcesses."_s};
}

/// A replica's start can delete its relay log. Baton cannot rule that out, because it does not know the settings of the next start.
QString actionForDownReplica(const Cluster &cluster, const Server &replica, const ServerPtr &source)
{
    if (!source || source->observation.valid() || replica.observation.contact == Contact::Alive
        || !lastCommitOf(cluster, *source).unreachable.contains(replica.key()))
        return startAction(replica);
    return u"If %1 still runs, restore the network to it. Otherwise start %2 first, or copy the relay log files of %1 to "
           "another directory before you start it: its start can delete the only copy of the last commits."_s.arg(
               replica.key().toString(), source->key().toString());
}

QList<NextStep> replicaSteps(const Explanation &told)
{
    QList<NextStep> steps;
    for (const ServerPtr &server : told.ofCluster ? told.cluster->servers : QList{told.server}) {
        const Replication &link = server->instance.replication;
        const ServerPtr source = told.cluster->find(link.master);
        const QString name = server->key().toString(), trouble = replicationTrouble(*server);
        if (!server->instance.isReplica() || (told.ofCluster && server->marks.downtime))
            continue;
        if (server->observation.valid() && !server->instance.gtidErrant.isEmpty())
            steps.append({u"%1 has transactions that its source lacks: %2."_s.arg(name, server->instance.gtidErrant),
                          u"`baton doctor` has the remedies."_s});
        if (hasSkipped(*server))
            steps.append(
                {asSentence(skippedText(*server)),
                 u"Rebuild it. Or make sure that its data equals the master's, and then run `%1 -tag %2`."_s.arg(
                     clientCommand(u"untag"_s, *server), kSkippedTag)});
        if (server->observation.past.startsWritable && told.protection && told.protection->isWanted())
            steps.append({u"%1 was seen to start writable, so as the master it would not be protected."_s.arg(name),
                          u"Make sure that its my.cnf has read_only=ON, and restart it while it is a replica."_s});
        if (const qint64 lag = server->instance.lagSeconds.value_or(0);
            server->observation.valid() && lag - link.sqlDelay > told.reasonableLagSeconds)
            steps.append({u"%1 lags by %2 s."_s.arg(name, QString::number(lag)),
                          u"Look there for a lock or a long transaction."_s});
        if (!server->observation.valid())
            steps.append({u"The replica %1 does not respond."_s.arg(name),
                          actionForDownReplica(*told.cluster, *server, source)});
        else if (!trouble.isEmpty() && !threadRepairOf(*server) && (!source || source->observation.valid()))
            steps.append({QString(trouble).remove(u" start-replica -i %1 starts it."_s.arg(name)),
                          u"Fix the cause, or make sure that nobody has stopped it on purpose."_s,
                          clientCommand(u"start-replica"_s, *server)});
    }
    return steps;
}

/// To a node without a quorum, a cut link looks like the loss of the other nodes.
QList<NextStep> minoritySteps(const Explanation &told)
{
    const auto lacksQuorum = [](const GateState &gate) {
        return gate.gate == Gate::NotLeader && gate.why.startsWith(u"no raft quorum");
    };
    if (!told.server || told.server->instance.belongsToGroup() || std::ranges::none_of(told.gates, lacksQuorum))
        return {};
    return {{u"This node has no raft quorum. The other nodes may have one, and may have promoted another server."_s,
             u"Do not release waiting commits or make a server writable yet. Run `baton status` on the other nodes, or "
             "make sure that their hosts are off and stay off. That they do not respond is no proof."_s}};
}

QList<NextStep> stepsOfServers(const Explanation &explanation, const StandingHistory &history)
{
    QList<NextStep> steps;
    if (!explanation.server)
        return {{explanation.summary}};
    if (explanation.oldMasters.value(0).server == explanation.server)
        return {oldMasterStep(explanation, explanation.oldMasters.first())};
    if (explanation.cluster->servers.size() == 1 && explanation.server->instance.readOnly
        && isPartlyRebuilt(*explanation.server))
        return {unfinishedRebuildStep(*explanation.server)};
    if (const Server &lone = *explanation.server; explanation.cluster->servers.size() == 1 && lone.observation.valid()
        && lone.instance.readOnly && !lone.instance.isReplica())
        return {{u"%1 is read-only, and has neither a source nor replicas."_s.arg(lone.key().toString()),
                 u"If it has left a cluster, keep it read-only, and use: baton rejoin %1 --to MASTER"_s.arg(
                     shellWord(lone.key().toString())),
                 {},
                 clientCommand(u"set-writeable"_s, lone),
                 u"It makes a second master if that cluster has one."_s}};
    const Protection protection = explanation.protection.value_or(Protection());
    steps << waitingCommitSteps(explanation, protection) << findingSteps(explanation) << repairSteps(explanation);
    steps << blockerSteps(explanation, history) << replicaSteps(explanation);
    const bool hasOwnStep = protection.reason == u"split-brain" || protection.reason == u"skipped";
    if (protection.isWanted() && protection.state != ProtectionState::Protected && !hasOwnStep
        && explanation.server->observation.valid())
        steps << protectionStep(explanation, protection);
    for (const QString &route : explanation.wrongRoutes)
        steps.append({route, u"Fix that cause. Baton keeps trying."_s});
    for (const Explanation::OldMaster &old : explanation.oldMasters)
        steps << oldMasterStep(explanation, old);
    if (!history.knownLoss.isEmpty())
        steps.append({history.knownLoss});
    for (const QString &hook : history.failedHooks)
        steps.append({hook + u", in the last recovery."_s,
                      u"Baton does not run it again. Do its work by hand, then acknowledge the recovery."_s,
                      acknowledgeCommand(explanation)});
    for (const auto &[id, line] : history.pausedJobs.asKeyValueRange())
        steps.append({line, u"Fix the cause, or make sure that nobody has paused it on purpose."_s,
                      u"orchestrator-client -c resume-job -job %1"_s.arg(id)});
    return steps;
}

} // namespace

QList<NextStep> nextSteps(const Explanation &explanation, const StandingHistory &history)
{
    const QList<NextStep> steps = stepsOfServers(explanation, history);
    return steps.isEmpty() ? steps : minoritySteps(explanation) + steps;
}

} // namespace baton
