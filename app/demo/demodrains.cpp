// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// Drains of the demo fleet, decided by the service's own rules.
#include "app/demo/demoscript.h"

#include "model/drains/drainorder.h"
#include "model/drains/drainreport.h"
#include "model/drains/drainround.h"
#include "model/drains/draintags.h"
#include "model/durability/eligibility.h"
#include "model/durability/serverrecord.h"
#include "model/planning/changes/changes.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

QString parameterOf(const QUrlQuery &query, const QString &name)
{
    return query.queryItemValue(name, QUrl::FullyDecoded);
}

DrainSelection selectionIn(const QUrlQuery &query)
{
    using enum DrainSelection::Kind;
    for (const DrainSelection::Kind kind : {Host, DataCenter}) {
        if (query.hasQueryItem(toString(kind)))
            return {kind, parameterOf(query, toString(kind))};
    }
    return {Server, parameterOf(query, toString(Server))};
}

} // namespace

QList<Drain> DemoScript::storedDrains() const
{
    QList<Drain> stored;
    for (const DrainStatus &status : m_drains)
        stored << status.drain;
    return stored;
}

QJsonArray DemoScript::drains() const
{
    QJsonArray list;
    for (const DrainStatus &status : m_drains)
        list << toJson(status, m_wall);
    return list;
}

Result<QJsonObject> DemoScript::drain(const QUrlQuery &query)
{
    const FleetSnapshot fleet = demoLeaderSnapshot(m_fleet);
    BATON_TRY(selection, resolveSelection(selectionIn(query), fleet, {}));
    const Drain ordered{.selection = selection,
                        .owner = parameterOf(query, u"owner"_s),
                        .reason = parameterOf(query, u"reason"_s),
                        .began = m_wall};
    const DrainStatus planned = previewDrain(ordered, storedDrains(), fleet, demoPolicy(), {});
    if (query.hasQueryItem(u"plan"_s))
        return drainPreviewJson(planned, clustersLackingConsent(planned, storedDrains()));
    m_drains.removeIf([&selection](const DrainStatus &one) { return one.drain.selection == selection; });
    m_drains.append({planned.drain});
    noteAct(u"drain"_s, InstanceKey::fromString(selection.name).valueOr({}), drainLine(m_drains.last()), ordered.owner);
    return toJson(m_drains.last(), m_wall);
}

Result<QJsonObject> DemoScript::undrain(const QUrlQuery &query)
{
    const DrainSelection selection = selectionIn(query);
    const auto found = std::ranges::find_if(m_drains, [&selection](const DrainStatus &one) {
        return one.drain.selection == selection && one.drain.isInForce();
    });
    if (found == m_drains.end())
        return Error{ErrorCode::NotFound, u"there is no drain of "_s + titleOf(selection)};
    if (!query.hasQueryItem(u"plan"_s)) {
        found->drain.undrained = m_wall;
        *found = DrainStatus{found->drain};
    }
    return toJson(*found, m_wall);
}

/// One round of each drain, unless a change or a failover is running.
void DemoScript::advanceDrains()
{
    const auto isOpen = [](const DrainStatus &one) { return one.drain.ended == Wall{}; };
    if (!m_acts.isEmpty() || !m_fleet.servers[m_master].observation.valid() || std::ranges::none_of(m_drains, isOpen))
        return;
    const FleetSnapshot fleet = demoLeaderSnapshot(m_fleet);
    const JobRules rules{.policy = demoPolicy()};
    const DrainView view{.fleet = fleet, .rules = rules, .now = m_wall, .drains = storedDrains()};
    QList<DrainAction> actions;
    for (DrainStatus &status : m_drains) {
        if (status.drain.isInForce()) {
            const DrainRound round = nextDrainRound(status, view);
            status = round.status;
            actions << round.actions;
        } else if (isOpen(status)) {
            status = nextUndrainRound(status, view);
        }
    }
    for (const TagChange &change : drainTagChanges(m_drains, fleet, rules.policy)) {
        auto &tags = m_fleet.servers[change.server].marks.tags;
        if (change.value.isEmpty())
            tags.remove(change.tag.toString());
        else
            tags.insert(change.tag.toString(), change.value);
    }
    chooseAcknowledgers();
    tellReadiness();
    const auto move = std::ranges::find(actions, DrainAction::Kind::Move, &DrainAction::kind);
    if (move == actions.end())
        return;
    if (const Result<Plan> planned = withoutHooks(planChange(fleet, move->order, rules.policy)); planned.ok())
        carryOut(*planned, [] {});
}

/// Does what a durability policy does when servers are drained or return.
void DemoScript::chooseAcknowledgers()
{
    for (const ClusterPtr &cluster : demoLeaderSnapshot(m_fleet).clusters) {
        const ServerPtr master = cluster->master();
        const DurabilityRecord *record = master ? durabilityOf(*master) : nullptr;
        if (!record)
            continue;
        const QList<ServerPtr> replicas = cluster->replicasOf(master->key());
        const QList<ServerPtr> chosen = bestAcknowledgers(replicas, *master, *record, demoPolicy());
        for (const ServerPtr &replica : replicas) {
            Server &server = m_fleet.servers[replica->key()];
            server.instance.semiSync.replicaEnabled = server.instance.semiSync.replicaStatus = chosen.contains(replica);
            tell(server);
        }
        SemiSync &semiSync = m_fleet.servers[master->key()].instance.semiSync;
        semiSync.masterEnabled = semiSync.masterStatus = !chosen.isEmpty();
        semiSync.clients = int(chosen.size());
        tell(m_fleet.servers[master->key()]);
    }
}

} // namespace baton
