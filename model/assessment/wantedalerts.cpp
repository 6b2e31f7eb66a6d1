// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/wantedalerts.h"

#include "model/assessment/alertrules.h"
#include "model/base/placeholders.h"
#include "model/text/quotedtext.h"
#include "model/topology/drainedservers.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A problem that leads to an alert.
struct AlertCause {
    const AlertRule *rule;
    const ClusterProblem *problem;
    const Assessment *assessment;

    const AlertKind &kind() const { return *rule->alert.kind; }
    QString name() const
    {
        const QStringList &args = problem->what.args();
        return rule->alert.name.isEmpty() ? args.value(args.size() - 1) : rule->alert.name.toString();
    }
};

bool hasOwnAlias(const Assessment &assessment)
{
    return !assessment.alias.isEmpty() && assessment.alias != assessment.cluster;
}

QString aliasOrName(const Assessment &assessment)
{
    return assessment.alias.isEmpty() ? assessment.cluster : assessment.alias;
}

/// A second master is a cluster of its own, without an alias. Webhooks know it by the alias of the other one.
QString clusterOfAlert(const AlertCause &cause, const QList<Assessment> &all)
{
    const auto isOther = [&cause](const Assessment &one) {
        return hasOwnAlias(one) && cause.problem->servers.contains(one.master);
    };
    const auto other = hasOwnAlias(*cause.assessment) ? all.cend() : std::ranges::find_if(all, isOther);
    return aliasOrName(other == all.cend() ? *cause.assessment : *other);
}

QString subjectOfAlert(const AlertCause &cause)
{
    switch (cause.kind().scope) {
    case AlertKind::Scope::Server: return cause.problem->servers.value(0).toString();
    case AlertKind::Scope::Cluster: return aliasOrName(*cause.assessment);
    case AlertKind::Scope::Fleet: break;
    }
    return {};
}

QJsonObject silenceOfServer(const InstanceKey &key, AlertRule::Silence silence, const FleetSnapshot &fleet)
{
    const ServerPtr server = fleet.find(key);
    if (!server)
        return {{u"forgotten"_s, true}};
    if (silence == AlertRule::Silence::Nothing)
        return {};
    if (hasOwnDowntime(server->marks) && server->marks.downtime)
        return {{u"silencedUntil"_s, toIsoText(server->marks.downtime->end)}};
    const ClusterPtr cluster = silence == AlertRule::Silence::Consent ? fleet.clusterOf(key) : nullptr;
    if (isExcusedByDrain(*server) || (cluster && isUnprotectedOnPurpose(fleet, *cluster)))
        return {{u"drained"_s, true}};
    return {};
}

bool isUnprobed(const InstanceKey &key, const FleetSnapshot &fleet)
{
    const ServerPtr server = fleet.find(key);
    return server && server->observation.contact == Contact::Never;
}

QMap<QString, QList<AlertCause>> causesByAlert(const QList<Assessment> &assessments, const FleetSnapshot &fleet)
{
    QMap<QString, QList<AlertCause>> causes;
    const auto add = [&](const ClusterProblem &problem, const Assessment &assessment) {
        const AlertCause cause{alertRuleOf(problem, assessment), &problem, &assessment};
        if (!cause.rule)
            return;
        const InstanceKey server = problem.servers.value(0);
        if (cause.kind().scope != AlertKind::Scope::Server
            || (!isUnprobed(server, fleet) && silenceOfServer(server, cause.rule->alert.silence, fleet).isEmpty()))
            causes[cause.kind().type.toString() + u'/' + subjectOfAlert(cause)] << cause;
    };
    for (const Assessment &assessment : assessments) {
        for (const ClusterProblem &problem : assessment.problems)
            add(problem, assessment);
        for (const ClusterProblem &problem : assessment.effects)
            add(problem, assessment);
    }
    for (QList<AlertCause> &ofAlert : causes) {
        std::ranges::stable_sort(ofAlert, {}, [](const AlertCause &one) {
            return std::tuple(one.rule, !hasOwnAlias(*one.assessment), one.assessment->alias);
        });
    }
    return causes;
}

/// The problems that the text of an alert names. For a failure, these include why Baton does not end it.
QList<const ClusterProblem *> problemsToName(const QList<AlertCause> &causes)
{
    const AlertCause &first = causes.first();
    QList<const ClusterProblem *> problems{first.problem};
    if (first.kind().scope == AlertKind::Scope::Fleet)
        return problems;
    const auto add = [&problems](const ClusterProblem *problem) {
        if (std::ranges::none_of(problems, [problem](const auto *one) { return one->what == problem->what; }))
            problems << problem;
    };
    for (const ClusterProblem &problem : first.assessment->problems) {
        if (first.problem->severity == ClusterState::Failed && problem.severity == ClusterState::Failed
            && problem.servers.value(0) == first.problem->servers.value(0))
            add(&problem);
    }
    for (const AlertCause &cause : causes)
        add(cause.problem);
    return problems;
}

/// The blocker that keeps Baton from recovering the server.
QString blockerAmong(const QList<const ClusterProblem *> &problems)
{
    static const QList<QStringView> kCodes{u"recovery-blocked", u"recovery-pending", u"backend-unavailable"};
    const auto found =
        std::ranges::find_if(problems, [](const auto *one) { return kCodes.contains(one->what.code()); });
    return found == problems.cend() ? u"not-actionable"_s : QString((*found)->what.args().last());
}

QString shortened(const QString &text, qsizetype most)
{
    return text.size() > most ? text.first(most - 1) + u'…' : text;
}

QString problemSentences(const ClusterProblem &problem)
{
    constexpr qsizetype kMostOfProblem = 300; // it may quote a statement
    QString text = shortened(toSentence(problem.what).simplified(), kMostOfProblem);
    for (const Phrase &consequence : problem.consequences.mid(0, 1))
        text += u' ' + toSentence(consequence);
    if (!problem.action.code().isEmpty())
        text += u" Next: "_s + toSentence(problem.action);
    if (problem.riskyCommand)
        text += u" Otherwise: `%1`. %2"_s.arg(shellLine(*problem.riskyCommand), toSentence(problem.price));
    return text;
}

/// The remedy, if it is one command and the text has all its conditions. Otherwise the command that shows everything.
std::pair<QString, QString> textAndCommand(const QList<const ClusterProblem *> &problems, const QString &details)
{
    constexpr qsizetype kMostOfText = 700; // a pager's line also has the cluster, the runbook and the command
    QStringList sentences;
    QList<AdvisedCommand> commands;
    for (const ClusterProblem *problem : problems) {
        sentences << problemSentences(*problem);
        commands << problem->commands;
    }
    const QString text = sentences.join(u' ').simplified();
    return {shortened(text, kMostOfText),
            commands.size() == 1 && text.size() <= kMostOfText ? shellLine(commands.first()) : details};
}

QString titleOfAlert(const QList<AlertCause> &causes)
{
    const AlertCause &first = causes.first();
    QSet<QString> subjects; // a drain is a problem of each of its clusters, and a proxy has a route for each
    for (const AlertCause &cause : causes)
        subjects << (cause.problem->servers.isEmpty() ? cause.assessment->cluster : QString())
                + cause.problem->what.args().value(0);
    return subjects.size() > 1 && !first.kind().titleOfMany.isEmpty()
        ? withArguments(first.kind().titleOfMany, {QString::number(subjects.size())})
        : withArguments(first.rule->alert.title.isEmpty() ? first.kind().title : first.rule->alert.title,
                        {subjectOfAlert(first), first.name()});
}

WantedAlert alertFor(const QList<AlertCause> &causes, const QList<Assessment> &all)
{
    const AlertCause &first = causes.first();
    const AlertRule::Alert &rule = first.rule->alert;
    const AlertKind::Scope scope = first.kind().scope;
    const QList<const ClusterProblem *> problems = problemsToName(causes);
    const QString title = titleOfAlert(causes), cluster = clusterOfAlert(first, all);
    QJsonObject about{{u"reason"_s, first.name()}};
    if (first.kind().type == u"alert.problem")
        about = {{u"code"_s, first.name()}, {u"reason"_s, blockerAmong(problems)}};
    if (scope == AlertKind::Scope::Server)
        about.insert(u"server", subjectOfAlert(first));
    if (scope != AlertKind::Scope::Fleet) {
        about.insert(u"cluster", cluster);
        about.insert(u"state", toString(std::min(first.assessment->state(), ClusterState::Warning)));
    }
    const QString shown = hasOwnAlias(*first.assessment) ? cluster : subjectOfAlert(first);
    auto [text, command] = textAndCommand(problems,
                                          scope == AlertKind::Scope::Fleet ? first.kind().command.toString()
                                                                           : u"baton explain "_s + shellWord(shown));
    if (scope == AlertKind::Scope::Fleet && !cluster.isEmpty())
        text.prepend(u"Cluster %1: "_s.arg(cluster));
    if (scope == AlertKind::Scope::Fleet && (causes.size() > 1 || !cluster.isEmpty()))
        text.prepend(title.first(1).toUpper() + title.sliced(1) + u". "_s);
    return {alertData(about, rule.severity == AlertRule::Severity::Critical, title, text, command), rule.delay,
            rule.silence != AlertRule::Silence::Nothing};
}

InstanceKey serverOfAlert(const QJsonObject &alert)
{
    return InstanceKey::parse(alert[u"server"].toString()).valueOr({});
}

/// Whether the assessment might not list the cause of the alert if it still existed. No failure is hidden by another problem.
bool isUnknown(const QString &type, const InstanceKey &server, const QList<Assessment> &assessments,
               const FleetSnapshot &fleet)
{
    return isUnprobed(server, fleet) || std::ranges::any_of(assessments, [&](const Assessment &one) {
               return one.inPlans.contains(server) || (one.hidden.contains(server) && type != u"alert.problem");
           });
}

} // namespace

QString alertType(const QString &key)
{
    return key.section(u'/', 0, 0);
}

QJsonObject alertData(QJsonObject about, bool isCritical, const QString &title, const QString &text,
                      const QString &command)
{
    constexpr qsizetype kMostLetters = 1000;
    const QString end = u" Run: "_s + command;
    about.insert(u"severity", isCritical ? u"critical"_s : u"warning"_s);
    about.insert(u"title", title);
    about.insert(u"summary", QString(shortened(text, std::max<qsizetype>(1, kMostLetters - end.size())) + end));
    about.insert(u"command", command);
    return about;
}

WantedAlerts wantedAlerts(const QList<Assessment> &assessments, const FleetSnapshot &fleet, const Alerts &open)
{
    WantedAlerts wanted;
    const QMap<QString, QList<AlertCause>> causes = causesByAlert(assessments, fleet);
    for (const auto &[key, ofAlert] : causes.asKeyValueRange())
        wanted.insert(key, alertFor(ofAlert, assessments));
    for (const auto &[key, data] : open.asKeyValueRange()) {
        const QString type = alertType(key);
        if (!wanted.contains(key) && alertKindOf(type) && data.contains(u"server")
            && isUnknown(type, serverOfAlert(data), assessments, fleet) && silenceOf(type, data, fleet).isEmpty())
            wanted.insert(key, {data});
    }
    return wanted;
}

QJsonObject silenceOf(const QString &type, const QJsonObject &alert, const FleetSnapshot &fleet)
{
    const AlertKind *kind = alertKindOf(type);
    if (!kind || kind->scope != AlertKind::Scope::Server)
        return {};
    const QString name = alert[alert.contains(u"code") ? u"code"_s : u"reason"_s].toString();
    const auto rule = std::ranges::find_if(alertRules(), [&](const AlertRule &one) {
        return one.alert.kind == kind && (one.alert.name == name || one.detail == name);
    });
    return silenceOfServer(serverOfAlert(alert),
                           rule == alertRules().end() ? AlertRule::Silence::Downtime : rule->alert.silence, fleet);
}

} // namespace baton
