// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Changes that the user makes to the made-up fleet, besides the scenes of DemoScript.
#include "app/demo/demoscript.h"

#include "model/assessment/afterplan.h"
#include "model/planning/changes/changes.h"

namespace baton {

constexpr qint64 kActMs = 450;

Result<Plan> DemoScript::plan(const QStringList &operation) const
{
    const qsizetype last = lastChangeOf({operation.value(1), operation.value(2).toInt()});
    return demoPlan(m_fleet, operation, last < 0 ? Plan() : m_done[last]);
}

qsizetype DemoScript::lastChangeOf(const InstanceKey &key) const
{
    for (qsizetype i = m_done.size() - 1; i >= 0; --i) {
        if (m_done[i].order.server == key || changedBy(m_done[i]).contains(key))
            return i;
    }
    return -1;
}

void DemoScript::carryOut(const Plan &plan, std::function<void()> ended)
{
    const QString uid = QStringLiteral("change:%1").arg(++m_changes);
    const QJsonObject json = toJson(plan);
    m_acts.insert(m_elapsed + 1, [this, uid, json] {
        m_out << m_messages.change(text("plan-begun"), {{text("uid"), uid}, {text("plan"), json}});
    });
    qint64 at = m_elapsed + 1;
    for (const QJsonValue &stage : json[u"stages"].toArray()) {
        for (const QJsonValue &step : stage[u"steps"].toArray()) {
            m_acts.insert(at + 1, [this, uid, step] { tellStep(uid, step.toObject(), text("started")); });
            m_acts.insert(at + kActMs, [this, uid, step] { tellStep(uid, step.toObject(), text("done")); });
        }
        at += kActMs;
    }
    m_acts.insert(at + 1, [this, uid, plan, json, ended] {
        apply(plan);
        if (plan.order.command == kUndoCommand)
            m_done.remove(lastChangeOf(plan.order.server));
        else if (!plan.moves.isEmpty())
            m_done << plan;
        noteAct(plan.order.command, plan.order.server, plan.summary, text("demo"));
        tellReadiness();
        m_out << m_messages.change(text("plan-ended"),
                                   {{text("uid"), uid},
                                    {text("successful"), true},
                                    {text("undone"), false},
                                    {text("errors"), QJsonArray()},
                                    {text("plan"), json}});
        ended();
    });
}

void DemoScript::tellStep(const QString &uid, const QJsonObject &planned, const QString &state)
{
    const QJsonObject target = planned[u"target"].toObject();
    m_out << m_messages.change(
        text("recovery-step"),
        {{text("step"),
          QJsonObject{{text("recoveryUid"), uid},
                      {text("id"), planned[u"id"]},
                      {text("kind"), planned[u"kind"]},
                      {text("target"), DemoMessages::key({target[u"host"].toString(), target[u"port"].toInt()})},
                      {text("why"), planned[u"why"]},
                      {text("startedAt"), toIsoText(m_wall - (state == u"done" ? kActMs : 0) * 1ms)},
                      {text("endedAt"), state == u"done" ? m_messages.timeText() : QString()},
                      {text("state"), state}}}});
}

/// Gives the plan's cluster the state that its preview has promised.
void DemoScript::apply(const Plan &plan)
{
    const FleetSnapshot before = demoLeaderSnapshot(m_fleet);
    const ClusterPtr cluster = clusterChangedBy(plan, before);
    if (!cluster)
        return;
    const FleetSnapshot after = fleetAfter(plan, *cluster, before, demoPolicy());
    for (const ServerPtr &changed : after.servers) {
        Server &server = m_fleet.servers[changed->key()];
        server = *changed;
        server.marks.record = {};
        if (!server.instance.isReplica())
            server.instance.lagSeconds.reset();
        tell(server);
    }
    const QString name = after.clusters.cbegin().key();
    DemoFleet::Group *group = m_fleet.groupOf(cluster->alias);
    if (!group || group->name == name)
        return;
    m_out << m_messages.clusterRemoved(std::exchange(group->name, name));
    m_out << m_messages.clusterChanged(m_fleet, *group);
    if (group->alias == kDemoStage)
        m_master = after.clusters.value(name)->master()->key();
}

} // namespace baton
