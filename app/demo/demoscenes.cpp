// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The scenes of DemoScript: a master dies, a replica takes over, the dead one comes back.
#include "app/demo/demoscript.h"

#include "model/planning/plan/plan.h"
#include "model/planning/recovery.h"
#include "model/topology/drainedservers.h"

namespace baton {

QJsonObject DemoScript::suspicion()
{
    return finding(text("UnreachableMaster"),
                   text("The master does not respond, but some of its %1 replicas say that they replicate.")
                       .arg(replicasOf(m_master).size()),
                   text("gathering"), text("evidence-lacking"));
}

QJsonObject DemoScript::deadMaster(const QString &verdict, const QString &gate)
{
    return finding(
        text("DeadMaster"),
        text("The master does not respond and none of its %1 replicas replicates.").arg(replicasOf(m_master).size()),
        verdict, gate);
}

void DemoScript::masterDies()
{
    Observation &seen = m_fleet.servers[m_master].observation;
    seen.contact = Contact::Unreachable;
    seen.lastAnswered = m_now - 200ms;
    seen.lastSeenWall = m_wall - 200ms;
    seen.failingSince = m_now;
    seen.errorNumber = 2003;
    seen.errorText = QStringLiteral("Can't connect to server on '%1' (111)").arg(m_master.host);
    tell(m_fleet.servers[m_master]);
    tellReadiness();
    m_findings << suspicion();
    m_out << m_messages.change(text("finding-opened"), {{text("finding"), m_findings.last()}});
}

void DemoScript::replicasNotice()
{
    for (Server *replica : replicasOf(m_master)) {
        Replication &link = replica->instance.replication;
        link.ioThread = ThreadState::Other;
        link.lastIoErrno = 2003;
        link.lastIoError = QStringLiteral("Error connecting to source '%1' (2003)").arg(m_master.toString());
        replica->instance.lagSeconds.reset();
        Observation &seen = replica->observation;
        seen.lastSent = seen.lastAnswered = seen.lastComplete = seen.ioErrorFirstSeen = m_now;
        seen.ioErrorAbsent = m_fleet.servers[m_master].observation.failingSince;
        tell(*replica);
    }
    m_findings.last() = deadMaster(text("gathering"), text("evidence-lacking"));
    m_out << m_messages.change(text("finding-changed"), {{text("finding"), m_findings.last()}});
}

void DemoScript::deathIsProven()
{
    m_findings.last() = deadMaster(text("master-dead"), text("open"));
    m_out << m_messages.change(text("finding-changed"), {{text("finding"), m_findings.last()}});
    // Prefers the replica with promotion rule `prefer`, then one that acknowledges, then the one with the least delay.
    int best = std::numeric_limits<int>::min();
    for (const Server *replica : replicasOf(m_master)) {
        const bool preferred = replica->marks.promotionRule == PromotionRule::Prefer;
        const int worth = (preferred ? 100 : 0) + (replica->instance.semiSync.replicaEnabled ? 10 : 0)
            - (isInDrain(*replica) ? 1000 : 0) - int(replica->instance.replication.sqlDelay);
        if (worth > best) {
            best = worth;
            m_successor = replica->key();
        }
    }
}

QJsonObject DemoScript::recovery(bool ended) const
{
    return {
        {text("Id"), m_round + 1},
        {text("UID"), QStringLiteral("%1:%2").arg(m_recoveryBegan.time_since_epoch().count()).arg(QString(64, u'd'))},
        {text("AnalysisEntry"),
         QJsonObject{
             {text("AnalyzedInstanceKey"), DemoMessages::key(m_master)},
             {text("Analysis"), text("DeadMaster")},
             {text("ClusterDetails"),
              QJsonObject{{text("ClusterName"), m_master.toString()}, {text("ClusterAlias"), kDemoStage.toString()}}}}},
        {text("SuccessorKey"), ended ? QJsonValue(DemoMessages::key(m_successor)) : QJsonValue()},
        {text("IsActive"), true},
        {text("IsSuccessful"), ended},
        {text("LostReplicas"), QJsonArray()},
        {text("AllErrors"), QJsonArray{QString()}},
        {text("RecoveryStartTimestamp"), toIsoText(m_recoveryBegan)},
        {text("RecoveryEndTimestamp"), ended ? m_messages.timeText() : QString()},
    };
}

void DemoScript::step(int id, const QString &kind, const InstanceKey &target, const QString &why, const QString &state)
{
    const QJsonValue before = m_steps.value(id)[u"startedAt"];
    const QString began = before.isString() ? before.toString() : m_messages.timeText();
    const qint64 took = QDateTime::fromString(began, Qt::ISODateWithMs)
                            .msecsTo(QDateTime::fromString(m_messages.timeText(), Qt::ISODateWithMs));
    m_steps[id] = {{text("recoveryUid"), recovery(false)[u"UID"]},
                   {text("id"), id},
                   {text("kind"), kind},
                   {text("target"), DemoMessages::key(target)},
                   {text("other"), target == m_successor ? QJsonValue() : QJsonValue(DemoMessages::key(m_successor))},
                   {text("why"), why},
                   {text("state"), state},
                   {text("startedAt"), began},
                   {text("tookUs"), took * 1000}};
    m_out << m_messages.change(text("recovery-step"), {{text("step"), m_steps[id]}});
}

InstanceKey DemoScript::follower() const
{
    for (const Server &server : m_fleet.servers) {
        const InstanceKey &master = server.instance.replication.master;
        if (server.key() != m_successor && (master == m_master || master == m_successor))
            return server.key();
    }
    return m_successor;
}

QJsonObject DemoScript::dossier(const QString &uid) const
{
    for (const QJsonObject &one : m_recoveries) {
        if (one[u"recovery"][u"UID"].toString() == uid)
            return one;
    }
    return {};
}

void DemoScript::recoveryBegins()
{
    m_recoveryBegan = m_wall;
    m_steps.clear();
    const QJsonObject plan{
        {text("summary"), QStringLiteral("%1 takes over from %2").arg(m_successor.toString(), m_master.toString())},
        {text("successor"), QJsonObject{{text("host"), m_successor.host}, {text("port"), m_successor.port}}},
        {text("stages"),
         QJsonArray{QJsonObject{{text("steps"), QJsonArray{1, 2}}}, QJsonObject{{text("steps"), QJsonArray{3}}}}},
    };
    m_out << m_messages.change(text("recovery-begun"), {{text("recovery"), recovery(false)}, {text("plan"), plan}});
    step(1, text("drain"), m_successor, text("the relay log is applied first"), text("started"));
}

void DemoScript::successorTakesOver()
{
    step(1, text("drain"), m_successor, text("the relay log is applied first"), text("done"));
    step(2, text("set-writeable"), m_successor, text("it is the master now"), text("started"));
    Server &master = m_fleet.servers[m_successor];
    master.instance.replication = {};
    master.instance.lagSeconds.reset();
    master.instance.readOnly = master.instance.superReadOnly = false;
    SemiSync &semiSync = master.instance.semiSync;
    semiSync.replicaEnabled = semiSync.replicaStatus = false;
    semiSync.masterEnabled = semiSync.masterStatus = true;
    master.depth = 0;
    master.clusterName = m_successor.toString();
    tell(master);
    step(2, text("set-writeable"), m_successor, text("it is the master now"), text("done"));
    step(3, text("point-to"), follower(), text("the other replicas replicate from it"), text("started"));
}

void DemoScript::replicasFollow()
{
    DemoFleet::Group &group = *m_fleet.groupOf(kDemoStage.toString());
    group.name = m_successor.toString();
    for (Server *replica : replicasOf(m_master)) {
        Replication &link = replica->instance.replication;
        link.master = m_successor;
        link.masterUuid = m_fleet.servers[m_successor].instance.serverUuid;
        link.ioThread = ThreadState::Running;
        link.lastIoErrno = 0;
        link.lastIoError.clear();
        replica->instance.lagSeconds = link.sqlDelay;
    }
    for (Server &server : m_fleet.servers) {
        if (server.clusterName != m_master.toString() || server.key() == m_master)
            continue;
        server.clusterName = group.name;
        server.depth = server.instance.replication.master == m_successor ? 1 : 2;
        tell(server);
    }
    m_out << m_messages.clusterLeft(m_master.toString(), 1) << m_messages.clusterChanged(m_fleet, group);
    step(3, text("point-to"), follower(), text("the other replicas replicate from it"), text("done"));
}

void DemoScript::recoveryEnds()
{
    const QJsonObject record = recovery(true);
    QJsonArray steps;
    for (const QJsonObject &step : std::as_const(m_steps))
        steps << step;
    m_recoveries.prepend(QJsonObject{{text("recovery"), record}, {text("steps"), steps}});
    m_out << m_messages.change(text("recovery-ended"), {{text("recovery"), record}});
    Server &dead = m_fleet.servers[m_master];
    dead.marks.downtime =
        Downtime{text("orchestrator"), kLostInRecovery.toString(), m_wall, m_wall + std::chrono::hours(24)};
    m_out << m_messages.change(text("downtime-changed"),
                               {{text("key"), DemoMessages::key(m_master)},
                                {text("downtime"),
                                 QJsonObject{{text("owner"), text("orchestrator")},
                                             {text("reason"), kLostInRecovery.toString()},
                                             {text("begin"), m_messages.timeText()},
                                             {text("end"), toIsoText(m_wall + std::chrono::hours(24))}}}});
    noteAct(text("recover-dead-master"), m_master,
            QStringLiteral("%1 takes over from %2").arg(m_successor.toString(), m_master.toString()), {});
    m_findings.removeLast();
    m_out << m_messages.change(text("finding-closed"),
                               {{text("key"), DemoMessages::key(m_master)}, {text("cluster"), m_master.toString()}});
    tellReadiness();
}

void DemoScript::deadOneReturns()
{
    Server &server = m_fleet.servers[m_master];
    const QString before = server.clusterName;
    server.observation.contact = Contact::Answered;
    server.observation.failingSince = kNever;
    server.observation.errorNumber = 0;
    server.observation.errorText.clear();
    server.marks.downtime.reset();
    Instance &instance = server.instance;
    instance.readOnly = instance.superReadOnly = true;
    instance.uptimeSeconds = 12;
    instance.lagSeconds = 0;
    instance.semiSync.masterEnabled = instance.semiSync.masterStatus = false;
    instance.semiSync.replicaEnabled = instance.semiSync.replicaStatus = true;
    Replication &link = instance.replication;
    link.master = m_successor;
    link.ioThread = link.sqlThread = ThreadState::Running;
    link.read = link.executed = m_fleet.servers[m_successor].instance.binlog;
    link.gtidUse = GtidUse::MySql;
    server.clusterName = m_successor.toString();
    server.depth = 1;
    tell(server);
    m_out << m_messages.clusterRemoved(before)
          << m_messages.clusterChanged(m_fleet, *m_fleet.groupOf(kDemoStage.toString()));
    m_master = m_successor;
    ++m_round;
    tellReadiness();
}

} // namespace baton
