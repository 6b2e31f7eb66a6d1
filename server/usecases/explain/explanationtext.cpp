// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/explanationtext.h"
#include "model/analysis/rules.h"
#include "model/assessment/assess.h"
#include "model/text/printable.h"
#include "model/topology/grouptext.h"
#include "model/topology/multisource.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// One line of text, whatever was written.
QString oneLine(const QString &text)
{
    return text.simplified();
}

QString withRemedy(const QString &why, const QString &remedy)
{
    return oneLine(remedy.isEmpty() ? why : u"%1 (remedy: %2)"_s.arg(why, remedy));
}

QString headline(const Explanation &told)
{
    const Cluster &cluster = *told.cluster;
    const QString alias =
        cluster.alias.isEmpty() || cluster.alias == cluster.name ? QString() : u" (%1)"_s.arg(printable(cluster.alias));
    const QString name = u"cluster %1%2"_s.arg(cluster.name, alias);
    if (told.ofCluster)
        return (cluster.servers.size() == 1 ? u"%1, %2 server"_s : u"%1, %2 servers"_s)
            .arg(name)
            .arg(cluster.servers.size());
    return u"%1 of %2"_s.arg(told.server->key().toString(), name);
}

QString contactOf(const Server &server, Mono now)
{
    const Observation &seen = server.observation;
    const QString key = server.key().toString();
    if (seen.lastAnswered == kNever)
        return u"%1 never responded"_s.arg(key);
    const QString text = u"%1 responded %2 ago"_s.arg(key, toHumanText(now - seen.lastAnswered));
    if (seen.valid())
        return text;
    return oneLine(seen.errorText.isEmpty() ? u"%1, not since"_s.arg(text)
                                            : u"%1, not since: %2"_s.arg(text, seen.errorText));
}

/// What a tree does not show: further masters, and a group.
QStringList placeOf(const Instance &instance)
{
    QStringList lines{describeSources(instance), describeGroup(instance)};
    lines.removeAll(QString());
    return lines;
}

void addFinding(QStringList &lines, const FindingView &view)
{
    const Finding &finding = view.finding;
    lines << u"  %1: %2"_s.arg(finding.key().toString(), finding.codesText());
    if (!finding.description.isEmpty())
        lines << u"    %1"_s.arg(oneLine(finding.description));
    if (finding.row > 0)
        lines << u"    rule: row %1 of the decision table: %2"_s.arg(finding.row)
                     .arg(conditionsOf(finding.row).join(u", "_s));
    const Evidence &evidence = finding.evidence;
    if (!evidence.why.isEmpty())
        lines << u"    evidence: %1, %2"_s.arg(toString(evidence.verdict), withRemedy(evidence.why, evidence.remedy));
    for (const Witness &witness : evidence.witnesses)
        lines << oneLine(u"evidence from %1: %2, %3 ago: %4"_s.arg(witness.key.toString(), toString(witness.testimony),
                                                                   toHumanText(witness.age), witness.said))
                     .prepend(u"    "_s);
    lines << u"    blocker: %1"_s.arg(
        view.gate.open() ? u"none, a recovery may begin"_s
                         : u"%1, %2"_s.arg(toString(view.gate.gate), withRemedy(view.gate.why, view.gate.remedy)));
}

/// A part with its title, or nothing.
void addPart(QStringList &lines, const QString &title, const QStringList &part)
{
    if (!part.isEmpty())
        lines << QString() << title << part;
}

QString preconditionName(Gate gate)
{
    switch (gate) {
    case Gate::Downtimed: return u"Not in downtime"_s;
    case Gate::InMaintenance: return u"Not in maintenance"_s;
    case Gate::NotLeader: return u"Leader"_s;
    case Gate::BackendUnavailable: return u"Backend available"_s;
    case Gate::GloballyDisabled: return u"Recoveries enabled"_s;
    case Gate::Paused: return u"Not paused"_s;
    case Gate::Braked: return u"Failover brake released"_s;
    case Gate::FilteredOut: return u"Automatic failover on"_s;
    case Gate::ShadowMode: return u"Not in shadow mode"_s;
    case Gate::RecoveryInProgress: return u"No recovery running"_s;
    case Gate::AntiFlapping: return u"No recent recovery"_s;
    case Gate::EvidenceLacking: return u"Replicas confirm the failure"_s;
    case Gate::Confirming: return u"Waiting time over"_s;
    case Gate::NoCandidate: return u"Candidate available"_s;
    case Gate::NotActionable: return u"Recovery possible"_s;
    default: return toString(gate);
    }
}

QStringList gateLines(const QList<GateState> &gates)
{
    QStringList lines;
    for (const GateState &gate : gates)
        lines << (gate.open ? u"  %1: ok"_s.arg(preconditionName(gate.gate))
                            : u"  %1: NO, %2: %3"_s.arg(preconditionName(gate.gate), toString(gate.gate),
                                                        withRemedy(gate.why, gate.remedy)));
    return lines;
}

/// A line for each blocker that is present, and one for the actions that none of them stops.
QStringList admissionLines(Blockers present)
{
    if (!present)
        return {u"  Nothing stops any of them."_s};
    const auto actions = [](Blockers blockers, bool areStopped) {
        QStringList names;
        for (const AdmissionRow &row : admissionTable()) {
            if (bool(blockersOf(row.action, blockers)) == areStopped)
                names << row.name.toString();
        }
        return names.isEmpty() ? u"none"_s : names.join(u", ");
    };
    QStringList lines;
    for (const BlockerRow &row : blockerTable()) {
        if (present.testFlag(row.blocker))
            lines << u"  Stopped (%1): %2"_s.arg(row.name,
                                                 withRemedy(actions(row.blocker, true), row.remedy.toString()));
    }
    return lines << u"  Not stopped: "_s + actions(present, false);
}

QStringList problemLines(const Assessment &assessment)
{
    QStringList lines;
    for (const QJsonValue step : nextStepsJson(assessment)) {
        for (const QString &line : nextStepLines(step))
            lines << u"  "_s + printable(line);
    }
    return lines;
}

QString recordLine(Wall at, const InstanceKey &key, const QString &what)
{
    return u"  %1  %2  %3"_s.arg(toSqlText(at), key.isValid() ? key.toString() : u"-"_s, oneLine(what));
}

} // namespace

QString summaryText(const Explanation &told, const Assessment &assessment)
{
    constexpr qsizetype kMostTold = 3;
    QStringList sentences;
    for (const ClusterProblem &problem : assessment.problems.mid(0, kMostTold))
        sentences << toSentence(problem.what);
    if (const qsizetype more = assessment.problems.size() - kMostTold; more > 0)
        sentences << u"Further problems: %1."_s.arg(more);
    if (!sentences.isEmpty())
        return sentences.join(u' ');
    if (!told.ofCluster)
        return u"Nothing is wrong with %1."_s.arg(told.server->key().toString());
    return u"Nothing is wrong in cluster %1."_s.arg(told.cluster->name)
        + (told.silenced.isEmpty() ? QString() : u" Servers that are in downtime, drained or ignored do not count."_s);
}

QString outcomeText(const Recovery &recovery)
{
    QString outcome = u"running"_s;
    if (recovery.successor.isValid() && recovery.successful)
        outcome = u"promoted %1"_s.arg(recovery.successor.toString());
    else if (recovery.end != Wall{})
        outcome = recovery.successful ? u"succeeded"_s : u"failed"_s;
    QStringList parts{recovery.wasPlanned() ? u"switchover"_s : toString(recovery.code), outcome};
    if (!recovery.lostReplicas.isEmpty())
        parts << u"%1 lost"_s.arg(recovery.lostReplicas.size());
    parts += recovery.errors;
    return parts.join(u", ");
}

QString explanationText(const Explanation &told, const StandingHistory &history, Mono now)
{
    const Assessment assessment = assess(told, history);
    QStringList lines{headline(told), printable(summaryText(told, assessment))};
    if (told.server)
        lines << contactOf(*told.server, now) << placeOf(told.server->instance);
    if (history.appliedNothingSince != Wall{})
        lines << u"%1 has applied nothing since %2 UTC"_s.arg(told.server->key().toString(),
                                                              toSqlText(history.appliedNothingSince));
    QStringList findings, recoveries, analyses, decisions;
    for (const FindingView &view : told.findings)
        addFinding(findings, view);
    for (const Recovery &recovery : history.recoveries)
        recoveries << recordLine(recovery.start, recovery.oldMaster, outcomeText(recovery));
    for (const AnalysisChange &change : history.analyses)
        analyses << recordLine(change.at, change.key, change.code);
    for (const AuditEntry &entry : history.audit)
        decisions << recordLine(entry.at, entry.key, u"%1: %2"_s.arg(entry.type, entry.message));
    addPart(lines, u"State: "_s + toString(assessment.state()).toUpper(), problemLines(assessment));
    addPart(lines, u"What is wrong"_s, findings);
    if (told.server) {
        const QString server = told.server->key().toString();
        addPart(lines, u"Preconditions for a recovery of %1"_s.arg(server), gateLines(gatesWithRecord(told, history)));
        addPart(lines, u"Automatic actions on %1, where they are configured"_s.arg(server),
                admissionLines(told.blockers));
    }
    addPart(lines, u"Durability"_s, told.protection ? protectionLines(*told.protection) : QStringList());
    addPart(lines, u"Recoveries"_s, recoveries);
    addPart(lines, u"What was found"_s, analyses);
    addPart(lines, u"What was decided and done"_s, decisions);
    return lines.join(u'\n') + u'\n';
}

} // namespace baton
