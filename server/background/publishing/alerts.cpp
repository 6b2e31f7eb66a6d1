// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/alerts.h"

#include "model/assessment/alertrules.h"
#include "server/publishing/eventtext.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kRecoveryAlert = u"alert.recovery";

/// Another text alone is no reason to send an alert again: it may hold a time or a lag.
bool isSameAlert(const QJsonObject &a, const QJsonObject &b)
{
    return a[u"title"] == b[u"title"] && a[u"uid"] == b[u"uid"] && a[u"severity"] == b[u"severity"]
        && a[u"saved"] == b[u"saved"] && a[u"reason"] == b[u"reason"] && a[u"command"] == b[u"command"];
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

/// The servers whose problem has changed into one for another type of alert, which has yet to fire.
QSet<QString> serversAwaitingAlert(const WantedAlerts &wanted, const Alerts &open)
{
    QSet<QString> servers;
    for (const auto &[key, alert] : wanted.asKeyValueRange()) {
        if (!open.contains(key) && alert.data.contains(u"server"))
            servers << alert.data[u"server"].toString();
    }
    return servers;
}

} // namespace

Alerts recoveryAlerts(const QList<Notice> &notices, const Alerts &open)
{
    Alerts alerts = open;
    alerts.removeIf([](const auto &alert) { return alertType(alert.key()) != kRecoveryAlert; });
    for (const Notice &notice : notices) {
        const QJsonObject &data = notice.data;
        const QString server = data[u"server"].toString(), key = kRecoveryAlert.toString() + u'/' + server;
        const QString title = u"unhandled recovery of "_s + server;
        if (const auto alert = alerts.find(key); notice.type == u"transactions.saved" && alert != alerts.end()) {
            alert->insert(u"saved", data[u"summary"]);
            *alert = alertData(*alert, alert->value(u"severity") == u"critical"_s, title,
                               u"%1 was replaced, and is being rebuilt. %2"_s.arg(server, data[u"summary"].toString()),
                               explainCommand(*alert));
        }
        if (notice.type != u"recovery.ended" || !data[u"successful"].toBool()
            || data[u"successor"].toString(server) == server)
            continue;
        alerts.insert(key,
                      alertData({{u"cluster"_s, data[u"cluster"]}, {u"server"_s, server}, {u"uid"_s, data[u"uid"]}},
                                data[u"lostTransactions"].toInteger() > 0, title, recoveryEndText(data),
                                explainCommand(data)));
    }
    return alerts;
}

void explainResolutions(QList<Notice> &notices, const FleetSnapshot &fleet)
{
    for (Notice &notice : notices) {
        const QJsonObject silence =
            notice.data[u"status"] == u"resolved"_s ? silenceOf(notice.type, notice.data, fleet) : QJsonObject();
        for (const QString &name : silence.keys())
            notice.data.insert(name, silence[name]);
    }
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
bool AlertTracker::isDue(const QString &key, const WantedAlert &wanted, bool isOpen, Duration age) const
{
    const AlertKind *kind = alertKindOf(alertType(key));
    if (!kind)
        return true;
    const auto plan = m_inPlans.constFind(wanted.data[u"server"].toString());
    if (plan != m_inPlans.cend() && wanted.waitsForPlan && age < plan->patience)
        return false;
    // A failover passes through states that last only a moment, so a reason has to be seen twice.
    const bool isConfirmed = m_pending.value(key).data.value(u"reason") == wanted.data[u"reason"];
    return age >= (isConfirmed ? 1 : 2) * (isOpen ? kind->resolvesAfter : wanted.delay);
}

QList<Notice> AlertTracker::update(const WantedAlerts &wanted, Mono now, Wall wall, Alerts &open)
{
    QList<Notice> notices;
    // While this process stood still, a server may have failed again, which the assessments do not show yet.
    constexpr Duration kLongestGap = 10s;
    if (std::exchange(m_updated, now) < now - kLongestGap)
        m_pending.removeIf([](const auto &one) { return one.value().data.isEmpty(); });
    QHash<QString, Pending> pending;
    // The plan stands for the problem, which may be back when it has failed.
    for (const auto &[key, one] : m_pending.asKeyValueRange()) {
        if (!wanted.contains(key) && !open.contains(key) && m_inPlans.contains(one.data.value(u"server").toString()))
            pending.insert(key, one);
    }
    const QSet<QString> awaiting = serversAwaitingAlert(wanted, open);
    QStringList keys = wanted.keys() + open.keys();
    keys.removeDuplicates();
    for (const QString &key : std::as_const(keys)) {
        const WantedAlert next = wanted.value(key);
        if (isSameAlert(next.data, open.value(key)))
            continue;
        const auto before = m_pending.constFind(key);
        const Mono since =
            before != m_pending.cend() && before->data.isEmpty() == next.data.isEmpty() ? before->since : now;
        const bool isStillBroken = next.data.isEmpty() && alertType(key) != kRecoveryAlert
            && awaiting.contains(open.value(key).value(u"server").toString());
        if (isStillBroken || !isDue(key, next, open.contains(key), now - since))
            pending.insert(key, {since, next.data});
        else
            notices << changeAlert(key, next.data, wall, open);
    }
    m_pending = pending;
    return notices;
}

} // namespace baton
