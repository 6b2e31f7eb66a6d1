// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/drainbook.h"

#include "model/drains/drainreport.h"
#include "model/drains/drainwork.h"
#include "server/core/log.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/tables/keyvaluetable.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

/// So long a client can still learn how an undrain has ended.
constexpr Duration kEndedDrainStays = 1h;

QList<Drain> storedPartsOf(const QList<DrainStatus> &drains)
{
    QList<Drain> parts;
    for (const DrainStatus &status : drains)
        parts << status.drain;
    return parts;
}

void DrainBook::follow(bool leads)
{
    if (!leads)
        m_held.set(nullptr);
    // The caller must not wait for a write.
    else if (const std::unique_lock lock(m_mutex, std::try_to_lock); lock.owns_lock())
        (void)load(); // BackendSync reports a backend that is down
}

QList<DrainStatus> DrainBook::held() const
{
    const auto drains = m_held.get();
    return drains ? *drains : QList<DrainStatus>();
}

Status DrainBook::load()
{
    if (!m_parts.leads()) {
        m_held.set(nullptr);
        return Error{ErrorCode::Conflict,
                     u"only the leader has the drains; send this to the node whose /api/leader-check succeeds"_s};
    }
    if (m_held.get())
        return Done{};
    BATON_TRY(rows, KeyValueTable(m_parts.database).valuesUnder(kDrainsUnder.toString()));
    m_drains.clear();
    for (const Drain &drain : drainsFrom(kDrainsUnder, rows))
        m_drains.append({drain});
    m_held.set(std::make_shared<const QList<DrainStatus>>(m_drains));
    return Done{};
}

Result<QList<DrainStatus>> DrainBook::list()
{
    if (!m_parts.leads() || !m_held.get()) {
        const std::lock_guard lock(m_mutex);
        BATON_CHECK(load());
    }
    QList<DrainStatus> drains = held();
    drains.removeIf([old = m_parts.clock.wall() - kEndedDrainStays](const DrainStatus &one) {
        return one.drain.ended != Wall{} && one.drain.ended < old;
    });
    return drains;
}

Result<DrainStatus> DrainBook::plan(Drain ordered) const
{
    const FleetPtr fleet = m_parts.fleet();
    const BatonHosts baton = m_parts.batonHosts();
    const auto rules = m_parts.rules();
    if (!baton.allKnowDrains)
        return cannotPlan(u"drain-old-node", toSentence(Phrase{u"drain-old-node"}));
    BATON_TRY(selection, resolveSelection(ordered.selection, *fleet, baton));
    ordered.selection = selection;
    ordered.began = std::chrono::floor<std::chrono::milliseconds>(m_parts.clock.wall());
    return previewDrain(ordered, storedPartsOf(m_drains), *fleet, rules->policy, baton);
}

/// Those that only a query shows, such as open transactions and scheduled events.
void DrainBook::addWarningsOfServers(DrainedCluster &cluster) const
{
    if (cluster.changes.size() != 1)
        return;
    const Result<Plan> plan = m_parts.previewChange(cluster.changes.first());
    for (const QString &warning : plan ? plan->warnings : Phrases()) {
        const QString code = plan->warningReasons.value(warning).code();
        if (code == u"no-replication-account")
            cluster.why = {u"remedy", {warning}};
        else if (code == u"old-master-in-use" || code == u"sessions-will-not-drain")
            cluster.notes.append({u"remedy", {warning}});
    }
}

Result<QJsonObject> DrainBook::preview(const Drain &ordered)
{
    std::unique_lock lock(m_mutex);
    BATON_CHECK(load());
    BATON_TRY(planned, plan(ordered));
    const QStringList lacking = clustersLackingConsent(planned, storedPartsOf(m_drains));
    lock.unlock(); // no running drain must wait for these queries
    BATON_TRY(plans, PlanTable(m_parts.database).openPlans());
    for (DrainedCluster &cluster : planned.clusters) {
        const ClusterPtr tree = m_parts.fleet()->clusters.value(cluster.name);
        if (tree && cluster.why.code().isEmpty())
            cluster.why = rebuildInTheWay(cluster, *tree, plans);
        addWarningsOfServers(cluster);
    }
    return drainPreviewJson(planned, lacking);
}

Result<DrainStatus> DrainBook::submit(const Drain &ordered, bool allowsUnprotected, const QString &confirmed)
{
    const std::lock_guard lock(m_mutex);
    BATON_CHECK(load());
    if (m_parts.rules()->policy.noop)
        return cannotPlan(u"shadow-mode", u"Baton runs with --noop and changes nothing"_s);
    BATON_TRY(planned, plan(ordered));
    if (!confirmed.isEmpty() && confirmed != hashOf(planned))
        return cannotPlan(u"plan-changed", u"the plan is no longer the confirmed one; look at it again"_s);
    if (const QStringList lacking = clustersLackingConsent(planned, storedPartsOf(m_drains));
        !lacking.isEmpty() && !allowsUnprotected)
        return cannotPlan(
            u"needs-allow-unprotected",
            u"these clusters would lose their protection or their last candidate: %1. To accept that, add --allow-unprotected"_s,
            {lacking.join(u", ")});
    const Drain &drain = planned.drain;
    QList<DrainStatus> drains = m_drains;
    drains.removeIf([&](const DrainStatus &one) {
        return one.drain.id == drain.id || (one.drain.selection == drain.selection && !one.drain.isInForce())
            || (one.drain.ended != Wall{} && one.drain.ended < drain.began - kEndedDrainStays);
    });
    if (std::ranges::count(drains, Wall{}, [](const DrainStatus &one) { return one.drain.ended; }) >= kMostDrains)
        return cannotPlan(u"too-many-drains",
                          u"%1 drains are open, which is the limit; drain a host or a data centre instead"_s,
                          {QString::number(kMostDrains)});
    for (DrainStatus &other : drains) {
        if (other.drain.selection == drain.selection) // anybody may repeat a drain to let it go on
            other.drain.stop.clear();
    }
    drains.append({drain});
    std::ranges::sort(drains, {}, [](const DrainStatus &one) { return one.drain.id; });
    BATON_CHECK(store(drains));
    audit(drain, u"drain"_s, drainLine({drain}) + (allowsUnprotected ? u" With --allow-unprotected."_s : QString()));
    return DrainStatus{drain};
}

Result<qsizetype> DrainBook::indexToUndrain(const DrainSelection &typed, const QString &by, const QString &owner) const
{
    const FleetPtr fleet = m_parts.fleet();
    // Its servers may have been forgotten since.
    const DrainSelection meant = resolveSelection(typed, *fleet, m_parts.batonHosts()).valueOr(typed);
    const QSet<InstanceKey> selected = selectedServers(meant, *fleet);
    QStringList commands; // for all drains in force that have its servers
    QList<qsizetype> inForce;
    qsizetype own = -1, ended = -1;
    for (qsizetype i = 0; i < m_drains.size(); ++i) {
        const Drain &drain = m_drains.at(i).drain;
        const bool isSame = drain.selection == typed || drain.selection == meant;
        if (drain.isInForce() && (isSame || selected.intersects(selectedServers(drain.selection, *fleet))))
            commands << u"baton undrain "_s + shellArguments(drain);
        const bool isRecent = drain.ended == Wall{} || m_parts.clock.wall() - drain.ended < kEndedDrainStays;
        if (!isSame || !isRecent || (!owner.isEmpty() && drain.owner != owner))
            continue;
        if (drain.owner == by)
            own = i;
        if (drain.isInForce())
            inForce << i;
        else
            ended = i;
    }
    if (!inForce.isEmpty() && (own >= 0 || inForce.size() == 1))
        return own >= 0 ? own : inForce.first(); // also if it has ended, or a repetition would end a colleague's
    if (!inForce.isEmpty())
        return Error{
            ErrorCode::Conflict,
            u"%1 has several drains, and none is yours; choose one: %2"_s.arg(titleOf(meant), commands.join(u", "))};
    if (ended >= 0 && (commands.isEmpty() || !owner.isEmpty()))
        return ended;
    return Error{ErrorCode::NotFound,
                 u"there is no drain of %1%2; %3"_s.arg(titleOf(meant), owner.isEmpty() ? QString() : u" by "_s + owner,
                                                        commands.isEmpty() ? u"baton drains lists them"_s
                                                                           : u"another one has its servers: "_s
                                                                + commands.join(u", "))}
        .because(u"no-drain", {meant.name});
}

Result<DrainStatus> DrainBook::undrain(const DrainSelection &typed, const QString &by, bool isPreview,
                                       const QString &owner)
{
    const std::lock_guard lock(m_mutex);
    BATON_CHECK(load());
    BATON_TRY(index, indexToUndrain(typed, by, owner));
    QList<DrainStatus> drains = m_drains;
    Drain drain = drains.at(index).drain;
    if (isPreview)
        drains[index].notes = overlappingDrains(drain, storedPartsOf(drains), *m_parts.fleet());
    if (isPreview || (!drain.isInForce() && drain.leftUndone.isEmpty()))
        return drains.at(index);
    if (drain.ended != Wall{})
        return Error{
            ErrorCode::Conflict,
            u"the drain of %1 has ended already; baton status shows its servers"_s.arg(titleOf(drain.selection))};
    drain.undrained = std::chrono::floor<std::chrono::milliseconds>(m_parts.clock.wall());
    drains[index] = {drain};
    BATON_CHECK(store(drains));
    audit(drain, u"undrain"_s, u"%1 ends the drain of %2."_s.arg(authorText(by), titleOf(drain.selection)));
    return drains.at(index);
}

Status DrainBook::update(const std::function<void(QList<DrainStatus> &)> &change)
{
    const std::lock_guard lock(m_mutex);
    BATON_CHECK(load());
    const QList<DrainStatus> before = m_drains;
    QList<DrainStatus> drains = m_drains;
    change(drains);
    BATON_CHECK(store(drains));
    for (qsizetype i = 0; i < drains.size(); ++i) {
        const Drain &was = before.at(i).drain, &is = drains.at(i).drain;
        if (was.wasSafe != is.wasSafe || was.stop != is.stop || was.ended != is.ended)
            audit(is, u"drain"_s,
                  QStringList{drainLine(drains.at(i)), is.isInForce() ? is.stop : is.leftUndone}.join(u' ').trimmed());
    }
    return Done{};
}

Status DrainBook::store(const QList<DrainStatus> &drains)
{
    const QList<Drain> was = storedPartsOf(m_drains), is = storedPartsOf(drains);
    QList<KeyValue> rows;
    if (was != is) {
        QHash<QString, QString> before = drainRecords(kDrainsUnder, was);
        const QHash<QString, QString> after = drainRecords(kDrainsUnder, is);
        for (const auto &[key, text] : after.asKeyValueRange()) {
            if (before.take(key) != text)
                rows.append({key, text});
        }
        for (const QString &key : before.keys())
            rows.append({key, {}});
    }
    if (!rows.isEmpty()) {
        const Outcome outcome =
            m_parts.decisions.submit(decision::putKeyValues(m_parts.nodeHost, m_parts.clock.wall(), rows));
        if (!outcome.applied()) {
            m_held.set(nullptr); // the backend tells whether it was stored after all
            return Error{ErrorCode::Storage, outcome.message};
        }
    }
    m_drains = drains;
    if (m_held.get())
        m_held.set(std::make_shared<const QList<DrainStatus>>(m_drains));
    return Done{};
}

void DrainBook::audit(const Drain &drain, const QString &type, const QString &text)
{
    logInfo(text);
    const bool isOfServer = drain.selection.kind == DrainSelection::Kind::Server;
    const InstanceKey server = isOfServer ? InstanceKey::fromString(drain.selection.name).valueOr({}) : InstanceKey();
    const ClusterPtr cluster = m_parts.fleet()->clusterOf(server);
    if (const Status added =
            m_parts.audit.add({0, m_parts.clock.wall(), type, server, cluster ? cluster->name : QString(), text});
        !added)
        logError(u"Cannot add \"%1\" to the audit: %2"_s.arg(text, added.error().message));
}

} // namespace baton
