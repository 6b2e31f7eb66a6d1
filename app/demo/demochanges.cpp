// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Changes that the user makes to the made-up fleet, besides the scenes of DemoScript.
#include "app/demo/demoscript.h"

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
        if (plan.isSwitch()) {
            m_fleet.servers[plan.oldMaster].instance.readOnly = true;
            m_fleet.servers[plan.successor].instance.readOnly = false;
        }
        for (const Move &move : plan.moves)
            makeMove(move);
        if (plan.moves.isEmpty())
            tend(plan);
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

/// Applies a change of one server, as far as the drawing shows it.
void DemoScript::tend(const Plan &plan)
{
    Server &server = m_fleet.servers[plan.order.server];
    Replication &link = server.instance.replication;
    for (const Stage &stage : plan.stages) {
        for (const Step &step : stage.steps) {
            if (step.kind == StepKind::SetReadOnly || step.kind == StepKind::SetWriteable)
                server.instance.readOnly = step.kind == StepKind::SetReadOnly;
            if (step.kind == StepKind::StopReplication || step.kind == StepKind::StartReplication)
                link.ioThread = link.sqlThread =
                    step.kind == StepKind::StartReplication ? ThreadState::Running : ThreadState::Stopped;
        }
    }
    tell(server);
}

void DemoScript::makeMove(const Move &move)
{
    Server &server = m_fleet.servers[move.server];
    if (!move.to.isValid()) { // of two co-masters only one is left
        server.instance.replication = {};
        server.instance.lagSeconds.reset();
        server.isCoMaster = m_fleet.servers[move.from].isCoMaster = false;
    } else {
        Server &master = m_fleet.servers[move.to];
        if (!move.from.isValid()) {
            server.instance.replication = master.instance.replication;
            server.instance.lagSeconds = 0;
            server.isCoMaster = master.isCoMaster = true;
        }
        server.instance.replication.master = move.to;
        server.instance.replication.masterUuid = master.instance.serverUuid;
    }
    for (Server &one : m_fleet.servers) {
        if (one.clusterName != server.clusterName)
            continue;
        one.depth = 0;
        for (const Server *at = &one; !at->isCoMaster && at->instance.replication.master.isValid() && one.depth < 10;
             at = &m_fleet.servers[at->instance.replication.master])
            ++one.depth;
        tell(one);
    }
}

} // namespace baton
