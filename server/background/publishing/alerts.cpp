// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/alerts.h"

#include "model/analysis/codes.h"
#include "model/membership/relatives.h"
#include "model/topology/drainedservers.h"
#include "server/publishing/eventtext.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kProblemAlert = u"alert.problem", kReplicaAlert = u"alert.replica",
                      kRecoveryAlert = u"alert.recovery", kDurabilityAlert = u"alert.durability",
                      kRouteAlert = u"alert.route", kDrainAlert = u"alert.drain";

QString alertKey(QStringView type, const QString &server)
{
    return type.toString() + u'/' + server;
}

QString asSentence(const QString &text)
{
    return text.isEmpty() || text.endsWith(u'.') ? text : text + u'.';
}

/// A master that was replaced or split off is a cluster of its own, without an alias. Webhooks know it by the alias of the cluster it left.
QString clusterOfProblem(const Facts &facts, const FleetSnapshot &fleet)
{
    if (!facts.clusterAlias.isEmpty() && facts.clusterAlias != facts.clusterName)
        return facts.clusterAlias;
    for (const InstanceKey &key : {facts.key, facts.otherMaster}) {
        if (const ClusterPtr home = homeOf(fleet, fleet.clusterOf(key));
            home && !home->alias.isEmpty() && home->alias != home->name)
            return home->alias;
    }
    return facts.clusterName;
}

/// No server is writable, and the finding's code is no reason for an alert. A server without replicas may be read-only on purpose.
bool lacksOnlyWriter(const Finding &finding)
{
    const Facts &facts = finding.facts;
    return !isDetection(finding.code) && facts.nobodyWrites && facts.countReplicas > 0
        && (finding.code == AnalysisCode::NoProblem || facts.lastCheckValid);
}

QJsonObject problemData(const FindingView &view, const QString &cluster)
{
    const Finding &finding = view.finding;
    const Facts &facts = finding.facts;
    const QString server = facts.key.toString();
    const QString code =
        toString(lacksOnlyWriter(finding) ? AnalysisCode::NoWriteableMasterStructureWarning : finding.code);
    const QString title = u"%1 on %2"_s.arg(code, server);
    QString summary = u"%1: %2"_s.arg(title, asSentence(finding.description));
    if (!view.gate.open())
        summary += u" No recovery: "_s + asSentence(view.gate.why);
    summary += view.gate.remedy.isEmpty() ? u" Run: explain -i "_s + server : u" Remedy: "_s + view.gate.remedy;
    const bool isCritical = finding.code == AnalysisCode::TwoWriteableMasters
        || ((facts.isMaster || facts.isCoMaster) && finding.code != AnalysisCode::MasterWithTooManySemiSyncReplicas);
    return alertData(
        {{u"cluster"_s, cluster}, {u"server"_s, server}, {u"code"_s, code}, {u"reason"_s, toString(view.gate.gate)}},
        isCritical, title, summary);
}

bool needsAlert(const Finding &finding)
{
    // A split brain, even where Baton cannot tell which master is the right one. Writable co-masters are none: they replicate.
    if (finding.code == AnalysisCode::TwoWriteableMasters && finding.facts.otherMaster.isValid())
        return true;
    if (finding.onlyTold || finding.skippableDueToDowntime)
        return false;
    return isDetection(finding.code) || finding.code == AnalysisCode::DeadMasterWithoutReplicas
        || lacksOnlyWriter(finding);
}

/// A reset replica is at the top of a tree but no master, and has alert.replica.
bool isDetachedMember(const FleetSnapshot &fleet, const InstanceKey &key)
{
    const ClusterPtr tree = fleet.clusterOf(key);
    const ServerPtr root = tree ? tree->master() : nullptr;
    return root && root->key() == key && fleet.find(masterLeftBy(*tree));
}

/// A drain excuses that its server is down or cut off, but not that it is writable.
bool isOfDrainedServer(const FleetSnapshot &fleet, const Finding &finding)
{
    const ServerPtr server = fleet.find(finding.key());
    return server && isExcusedByDrain(*server) && finding.code != AnalysisCode::TwoWriteableMasters
        && finding.code != AnalysisCode::WriteableReplica;
}

/// Only the lack of a replica that an operator has accepted.
bool isAloneOnPurpose(const FleetSnapshot &fleet, const InstanceKey &master, const QString &reason)
{
    const ClusterPtr cluster = fleet.clusterOf(master);
    return (reason == u"alone" || reason == u"unconfirmed") && cluster && isUnprotectedOnPurpose(fleet, *cluster);
}

/// What keeps a master from being replaced, unless a person has ordered that or another alert reports it. Null if there is none.
const GateVerdict *unorderedBlocker(const Readiness &readiness, const FleetSnapshot &fleet)
{
    const auto found = std::ranges::find(readiness.blockers, Gate::NoCandidate, &GateVerdict::gate);
    const ClusterPtr cluster = found == readiness.blockers.cend() ? nullptr : fleet.clusterOf(readiness.master);
    return cluster && !isUnprotectedOnPurpose(fleet, *cluster) ? &*found : nullptr;
}

ServerPtr serverOfAlert(const FleetSnapshot &fleet, const QJsonObject &data)
{
    return fleet.find(InstanceKey::parse(data[u"server"].toString()).valueOr({}));
}

/// Another text alone is no reason to send an alert again: it may hold a time or a lag.
bool isSameAlert(const QJsonObject &a, const QJsonObject &b)
{
    return a[u"title"] == b[u"title"] && a[u"uid"] == b[u"uid"] && a[u"severity"] == b[u"severity"]
        && a[u"saved"] == b[u"saved"] && a[u"reason"] == b[u"reason"];
}

/// Receivers identify an alert by cluster and severity too. So the cluster keeps its name, and a new severity resolves the alert first.
QList<Notice> changeAlert(const QString &key, QJsonObject next, Wall wall, Alerts &open)
{
    QList<Notice> notices;
    QJsonObject before = open.take(key);
    const bool continues = !before.isEmpty() && before.value(u"severity") == next.value(u"severity");
    if (!before.isEmpty() && !continues) {
        before.insert(u"status", u"resolved"_s);
        notices << Notice{alertType(key), wall, before};
    }
    if (next.isEmpty())
        return notices;
    next.insert(u"status", u"firing"_s);
    next.insert(u"runbook", runbookOf(alertType(key), next));
    next.insert(u"since", continues ? before.value(u"since") : QJsonValue(toIsoText(wall)));
    if (continues)
        next.insert(u"cluster", before.value(u"cluster"));
    open.insert(key, next);
    return notices << Notice{alertType(key), wall, next};
}

} // namespace

QString alertType(const QString &key)
{
    return key.section(u'/', 0, 0);
}

QJsonObject alertData(const QJsonObject &about, bool isCritical, const QString &title, const QString &summary)
{
    constexpr qsizetype kMostLetters = 1000;
    QJsonObject data = about;
    data.insert(u"severity", isCritical ? u"critical"_s : u"warning"_s);
    data.insert(u"title", title);
    data.insert(u"summary", summary.left(kMostLetters));
    return data;
}

Alerts problemAlerts(const QList<FindingView> &findings, const FleetSnapshot &fleet, const Alerts &open)
{
    Alerts alerts;
    for (const auto &[key, data] : open.asKeyValueRange()) {
        const ServerPtr server = alertType(key) == kProblemAlert ? serverOfAlert(fleet, data) : nullptr;
        if (server && server->observation.contact == Contact::Never)
            alerts.insert(key, data);
    }
    for (const FindingView &view : findings) {
        const QString key = alertKey(kProblemAlert, view.finding.key().toString());
        if (!needsAlert(view.finding)
            || (alerts.contains(key) && view.finding.code != AnalysisCode::TwoWriteableMasters))
            continue;
        if (isDetachedMember(fleet, view.finding.key()) || isOfDrainedServer(fleet, view.finding))
            continue;
        alerts.insert(key, problemData(view, clusterOfProblem(view.finding.facts, fleet)));
    }
    return alerts;
}

Alerts replicaAlerts(const QList<Notice> &lost, const FleetSnapshot &fleet, const Alerts &open)
{
    Alerts alerts;
    for (const Notice &notice : lost) {
        const QJsonObject &data = notice.data;
        const ServerPtr server = serverOfAlert(fleet, data);
        if (!server || hasOwnDowntime(server->marks) || isExcusedByDrain(*server))
            continue;
        const QString name = data[u"server"].toString(), reason = data[u"reason"].toString();
        const QString key = alertKey(kReplicaAlert, name);
        if (reason.isEmpty() && open.contains(key)) // it is well, but not yet for long enough
            alerts.insert(key, open.value(key));
        else if (!reason.isEmpty())
            alerts.insert(key,
                          alertData({{u"cluster"_s, data[u"cluster"]}, {u"server"_s, name}, {u"reason"_s, reason}},
                                    false, u"%1 unfit for reads"_s.arg(name), eventText(notice.type, data)));
    }
    return alerts;
}

Alerts recoveryAlerts(const QList<Notice> &notices, const Alerts &open)
{
    Alerts alerts;
    for (const auto &[key, data] : open.asKeyValueRange()) {
        if (alertType(key) == kRecoveryAlert)
            alerts.insert(key, data);
    }
    for (const Notice &notice : notices) {
        const QJsonObject &data = notice.data;
        const QString server = data[u"server"].toString();
        if (const auto alert = alerts.find(alertKey(kRecoveryAlert, server));
            notice.type == u"transactions.saved" && alert != alerts.end()) {
            alert->insert(u"saved", data[u"summary"]);
            alert->insert(u"summary",
                          u"%1 was replaced, and is being rebuilt. %2"_s.arg(server, data[u"summary"].toString()));
        }
        if (notice.type != u"recovery.ended" || !data[u"successful"].toBool()
            || data[u"successor"].toString(server) == server)
            continue;
        alerts.insert(alertKey(kRecoveryAlert, server),
                      alertData({{u"cluster"_s, data[u"cluster"]}, {u"server"_s, server}, {u"uid"_s, data[u"uid"]}},
                                data[u"lostTransactions"].toInteger() > 0, u"unacknowledged recovery of "_s + server,
                                eventText(notice.type, data)));
    }
    return alerts;
}

Alerts durabilityAlerts(const QList<Readiness> &clusters, const FleetSnapshot &fleet, const Alerts &open)
{
    Alerts alerts;
    for (const Readiness &one : clusters) {
        const Protection &protection = one.protection;
        const ServerPtr master = protection.isWanted() ? fleet.find(one.master) : nullptr;
        if (!master || hasOwnDowntime(master->marks) || isDetachedMember(fleet, one.master) || isExcusedByDrain(*master)
            || isAloneOnPurpose(fleet, one.master, protection.reason))
            continue;
        const QString server = one.master.toString(), key = alertKey(kDurabilityAlert, server);
        if (!master->observation.valid() && open.contains(key))
            alerts.insert(key, open.value(key));
        if (!master->observation.valid())
            continue;
        const QString cluster = one.clusterAlias.isEmpty() ? one.clusterName : one.clusterAlias;
        if (protection.state == ProtectionState::Protected) {
            if (const GateVerdict *blocker = unorderedBlocker(one, fleet))
                alerts.insert(
                    key,
                    alertData({{u"cluster"_s, cluster}, {u"server"_s, server}, {u"reason"_s, toString(blocker->gate)}},
                              false, u"%1 would not be replaced"_s.arg(server),
                              u"No replica would take over from %1: %2"_s.arg(server, asSentence(blocker->why))));
            continue;
        }
        alerts.insert(key,
                      alertData({{u"cluster"_s, cluster}, {u"server"_s, server}, {u"reason"_s, protection.reason}},
                                protection.state == ProtectionState::Alone, u"writes on %1 not protected"_s.arg(server),
                                protectionLines(protection).join(u' ').simplified()));
    }
    return alerts;
}

Alerts withOutages(Alerts alerts, const QList<Assessment> &assessments, const FleetSnapshot &fleet)
{
    static const QHash<QStringView, AnalysisCode> kCodes{
        {u"promotion-unfinished", AnalysisCode::NoWriteableMasterStructureWarning},
        {u"commits-wait", AnalysisCode::LockedSemiSyncMaster},
        {u"old-master-commits-wait", AnalysisCode::TwoWriteableMasters},
        {u"old-master-writable", AnalysisCode::TwoWriteableMasters}};
    for (const Assessment &one : assessments) {
        for (const ClusterProblem &problem : one.problems) {
            const bool isOutage = problem.severity == ClusterState::Failed && kCodes.contains(problem.what.code);
            const ServerPtr subject = isOutage ? fleet.find(problem.servers.first()) : nullptr;
            if (!subject || hasOwnDowntime(subject->marks))
                continue;
            const QString server = subject->key().toString(), code = toString(kCodes.value(problem.what.code));
            const QJsonObject about{{u"cluster"_s, one.alias.isEmpty() ? one.cluster : one.alias},
                                    {u"server"_s, server},
                                    {u"code"_s, code},
                                    {u"reason"_s, toString(Gate::NotActionable)}};
            if (QJsonObject &alert = alerts[alertKey(kProblemAlert, server)]; alert.value(u"severity") != u"critical"_s)
                alert = alertData(about, true, u"%1 on %2"_s.arg(code, server), toText(problem.what));
        }
    }
    return alerts;
}

Alerts withVerdicts(Alerts alerts, const QList<Assessment> &assessments)
{
    QHash<QString, std::pair<ClusterState, Assessment>> byServer;
    for (const Assessment &one : alerts.isEmpty() ? QList<Assessment>() : assessments) {
        for (const ClusterProblem &problem : one.problems) {
            auto &[state, own] = byServer[problem.servers.value(0).toString()];
            state = one.state();
            own.problems << problem;
        }
    }
    for (auto &&[key, data] : alerts.asKeyValueRange()) {
        const auto found = byServer.constFind(data.value(u"server").toString());
        if (found == byServer.cend() || alertType(key) == kRecoveryAlert)
            continue;
        QStringList lines;
        for (const QJsonValue step : nextStepsJson(found->second))
            lines << nextStepLines(step);
        const QString title = data.value(u"title").toString();
        const QString text = lines.join(u' ').simplified(), subject = found.key() + u": "_s; // the title has it too
        data.insert(u"state", toString(found->first));
        if (alertType(key) == kProblemAlert)
            data = alertData(data, data.value(u"severity") == u"critical"_s, title,
                             u"%1: %2"_s.arg(title, text.startsWith(subject) ? text.mid(subject.size()) : text));
    }
    return alerts;
}

void explainResolutions(QList<Notice> &notices, const FleetSnapshot &fleet)
{
    for (Notice &notice : notices) {
        if ((notice.type != kProblemAlert && notice.type != kReplicaAlert && notice.type != kDurabilityAlert)
            || notice.data[u"status"] != u"resolved"_s)
            continue;
        const ServerPtr server = serverOfAlert(fleet, notice.data);
        if (!server)
            notice.data.insert(u"forgotten", true);
        else if (hasOwnDowntime(server->marks) && server->marks.downtime)
            notice.data.insert(u"silencedUntil", toIsoText(server->marks.downtime->end));
        else if (isExcusedByDrain(*server)
                 || isAloneOnPurpose(fleet, server->key(), notice.data.value(u"reason").toString()))
            notice.data.insert(u"drained", true);
    }
}

Alerts brakeAlerts(const FailoverBrake &brake)
{
    if (!brake.isEngaged())
        return {};
    const GateVerdict verdict = brakedBy(brake, u"CLUSTER"_s);
    return {{alertKey(u"alert.brake", {}),
             alertData({}, true, u"failover brake engaged"_s,
                       u"No automatic recovery starts: %1. Remedy: %2"_s.arg(verdict.why, verdict.remedy))}};
}

Alerts routeAlerts(const QList<Assessment> &assessments)
{
    constexpr qsizetype kMostNamed = 3;
    QStringList routes;
    for (const Assessment &one : assessments) {
        for (const ClusterProblem &problem : one.problems) {
            if (problem.what.code == u"wrong-route")
                routes << u"%1: %2"_s.arg(one.alias.isEmpty() ? one.cluster : one.alias, toText(problem.what));
        }
    }
    if (routes.isEmpty())
        return {};
    routes.sort();
    const QString title = routes.size() == 1 ? u"a route may not lead to its master"_s
                                             : u"%1 routes may not lead to their masters"_s.arg(routes.size());
    return {{alertKey(kRouteAlert, {}),
             alertData({}, false, title, u"%1. %2"_s.arg(title, routes.mid(0, kMostNamed).join(u' ')))}};
}

Alerts drainAlerts(const QList<DrainTrouble> &troubles)
{
    if (troubles.isEmpty())
        return {};
    QStringList texts;
    for (const DrainTrouble &one : troubles)
        texts << one.text;
    const QString title =
        troubles.size() == 1 ? u"a drain needs attention"_s : u"%1 drains need attention"_s.arg(troubles.size());
    return {{alertKey(kDrainAlert, {}),
             alertData({{u"reason"_s, troubles.first().reason}}, false, title, texts.join(u' '))}};
}

void AlertTracker::notePlans(const QList<Assessment> &assessments, Mono now)
{
    constexpr Duration kUntilSettled = 5s; // probes, and the policy of a new master, follow the end of a plan
    m_inPlans.removeIf([&](const auto &one) { return now - one.value().seen > kUntilSettled; });
    for (const Assessment &one : assessments) {
        for (const auto &[server, patience] : one.inPlans.asKeyValueRange())
            m_inPlans.insert(server.toString(), {now, patience});
    }
}

/// `age` is that of the alert's cause, so that a series of plans that fail does not hide it.
bool AlertTracker::waitsForPlan(const QString &key, const QJsonObject &alert, Duration age) const
{
    const auto plan = m_inPlans.constFind(alert[u"server"].toString());
    const bool isSplitBrain =
        alert[u"code"] == toString(AnalysisCode::TwoWriteableMasters) || alert[u"reason"] == u"split-brain"_s;
    return plan != m_inPlans.cend() && age < plan->patience && !isSplitBrain && alertType(key) != kRecoveryAlert;
}

QList<Notice> AlertTracker::update(const Alerts &current, Mono now, Wall wall, Alerts &open)
{
    QList<Notice> notices;
    QHash<QString, Mono> waiting;
    QStringList keys = open.keys() + current.keys();
    keys.removeDuplicates();
    for (const QString &key : std::as_const(keys)) {
        if (isSameAlert(current.value(key), open.value(key)))
            continue;
        const Mono since = m_differsSince.value(key, now);
        const bool isDelayed = alertType(key) == kProblemAlert || alertType(key) == kDurabilityAlert
            || (alertType(key) == kReplicaAlert && open.contains(key) && current.contains(key))
            || current.value(key).value(u"reason") == u"left-behind"_s; // as a candidate is, before its promotion
        // A failover passes through states that last only a moment, so a reason has to be seen twice.
        const QString withReason = key + u' ' + current.value(key).value(u"reason").toString();
        if (waitsForPlan(key, current.value(key), now - since)
            || ((alertType(key) == kRouteAlert || alertType(key) == kDrainAlert) && now - since < kRouteDelay)
            || (isDelayed && now - since < (m_differsSince.contains(withReason) ? 1 : 2) * kProblemDelay))
            waiting.insert({{key, since}, {withReason, since}});
        else
            notices << changeAlert(key, current.value(key), wall, open);
    }
    m_differsSince = waiting;
    return notices;
}

} // namespace baton
