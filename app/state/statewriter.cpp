// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/statewriter.h"

#include "model/json/wire.h"

#include <QJsonArray>

namespace baton {

void StateWriter::leave(const QString &cluster, const InstanceKey &key)
{
    const auto members = m_state.members.find(cluster);
    if (members == m_state.members.end())
        return;
    members->remove(key);
    if (members->isEmpty())
        m_state.members.erase(members);
    m_changes.clusters << cluster;
}

void StateWriter::put(const KnownServerPtr &server)
{
    KnownServerPtr &slot = m_state.servers[server->key()];
    const QString home = m_state.clusterOf(*server);
    if (slot && m_state.clusterOf(*slot) != home)
        leave(m_state.clusterOf(*slot), server->key());
    slot = server;
    m_state.members[home] << server->key();
    m_changes.servers << server->key();
    m_changes.clusters << home;
}

/// Marked as lost, or failed and without an answer since: the mark comes a moment after the recovery's end, whose time
/// is given in whole seconds.
static bool isLostFrom(const KnownRecovery &recovery, const KnownServer &server)
{
    constexpr LocalMs kSecond = 1000;
    if (isLostInRecovery(server.server.marks))
        return true;
    const bool silent = !recovery.ended || server.answered.value_or(0) < *recovery.ended + kSecond;
    return server.key().toString() == recovery.failedKey && server.failingSince && silent;
}

/// An older service names a cluster after each primary of a multi-primary group. They are all shown with the first of these.
static QHash<InstanceKey, QString> foldedGroups(const FleetState &state)
{
    QHash<QString, QString> homes;
    for (const KnownServerPtr &member : state.servers) {
        const Group &group = member->server.instance.group;
        for (const InstanceKey &key : group.members) {
            const KnownServerPtr peer = state.find(key);
            if (!peer || peer->server.instance.group.name != group.name)
                continue;
            const auto [first, second] = std::minmax(member->server.clusterName, peer->server.clusterName);
            if (first < homes.value(second, second))
                homes.insert(second, first);
        }
    }
    QHash<InstanceKey, QString> folded;
    if (homes.isEmpty())
        return folded;
    for (const KnownServerPtr &server : state.servers) {
        for (QString home = homes.value(server->server.clusterName); !home.isEmpty(); home = homes.value(home))
            folded.insert(server->key(), home);
    }
    return folded;
}

/// Servers that a recovery lost or replaced are shown with the cluster of their successor for as long as they are lost:
/// alone in a cluster of their own they would be overlooked. While a recovery runs, this holds for all servers that
/// have yet to move to the new master.
void StateWriter::fold()
{
    QHash<InstanceKey, QString> folded = foldedGroups(m_state);
    for (const KnownRecovery &recovery : std::as_const(m_state.recoveries)) {
        const KnownServerPtr successor =
            m_state.find(recovery.successorKey.isEmpty() ? recovery.plannedSuccessor : recovery.successorKey);
        if (!successor)
            continue;
        // Newest first: a successor that was replaced in turn has its place already.
        const QString home = folded.value(successor->key(), successor->server.clusterName);
        const auto foldIn = [&](const KnownServer &server) {
            if (server.server.clusterName != home && !folded.contains(server.key()))
                folded.insert(server.key(), home);
        };
        for (const QString &text : recovery.lostReplicas + QStringList(recovery.failedKey)) {
            if (const KnownServerPtr lost = m_state.find(text); lost && isLostFrom(recovery, *lost))
                foldIn(*lost);
        }
        if (recovery.state != ui::RecoveryState::Running || home == recovery.cluster)
            continue;
        for (const KnownServerPtr &server : std::as_const(m_state.servers)) {
            if (server->server.clusterName == recovery.cluster)
                foldIn(*server);
        }
    }
    for (const auto &[cluster, assessment] : std::as_const(m_state.assessments).asKeyValueRange()) {
        for (const QString &name : assessment.detached) {
            const KnownServerPtr server = m_state.find(name);
            if (server && server->server.clusterName != cluster && m_state.clusters.contains(cluster)
                && !folded.contains(server->key()))
                folded.insert(server->key(), cluster);
        }
    }
    if (folded == m_state.folded)
        return;
    const QHash<InstanceKey, QString> before = std::exchange(m_state.folded, folded);
    for (const InstanceKey &key : before.keys() + folded.keys()) {
        const KnownServerPtr server = m_state.find(key);
        if (!server)
            continue;
        leave(before.value(key, server->server.clusterName), key);
        m_state.members[m_state.clusterOf(*server)] << key;
        m_changes.clusters << m_state.clusterOf(*server);
        m_changes.servers << key;
    }
}

void StateWriter::remove(const InstanceKey &key)
{
    const KnownServerPtr gone = m_state.servers.take(key);
    if (!gone)
        return;
    leave(m_state.clusterOf(*gone), key);
    m_changes.servers << key;
}

/// Replaces all findings of the server. False if the finding names none.
bool StateWriter::putFindings(const QJsonObject &json)
{
    const KnownFinding finding = m_reader.finding(json);
    if (finding.key.host.isEmpty())
        return false;
    closeFindings(finding.key);
    for (const QJsonValue other : json[u"also"].toArray())
        m_state.findings.insert(finding.key, m_reader.finding(other.toObject()));
    m_state.findings.insert(finding.key, finding);
    m_changes.clusters << finding.cluster;
    return true;
}

void StateWriter::closeFindings(const InstanceKey &key)
{
    for (const KnownFinding &finding : m_state.findings.values(key))
        m_changes.clusters << finding.cluster;
    m_state.findings.remove(key);
    m_changes.findings = true;
    m_changes.servers << key;
    if (const KnownServerPtr server = m_state.find(key))
        m_changes.clusters << m_state.clusterOf(*server);
}

KnownRecovery *StateWriter::recovery(const QString &uid)
{
    for (KnownRecovery &known : m_state.recoveries) {
        if (known.uid == uid)
            return &known;
    }
    return nullptr;
}

KnownRecovery &StateWriter::begun(const QString &uid)
{
    if (KnownRecovery *known = recovery(uid))
        return *known;
    m_state.recoveries.prepend({});
    m_state.recoveries.front().uid = uid;
    return m_state.recoveries.front();
}

void StateWriter::putAssessment(const QJsonValue &json)
{
    KnownAssessment known;
    for (const QJsonValue problem : json[u"problems"].toArray())
        known.problems << problem.toObject();
    for (const QJsonValue one : json[u"detached"].toArray())
        known.detached << one[u"server"].toString();
    known.servers = putVerdicts(json[u"cluster"].toString(), readVerdicts(json[u"servers"].toArray()));
    known.advice = known.problems.value(json[u"advice"].toInt());
    known.figures = json[u"figures"].toObject();
    m_state.isAssessed = true;
    const QStringList before = std::exchange(m_state.assessments[json[u"cluster"].toString()], known).detached;
    for (const QString &name : before == known.detached ? QStringList() : before + known.detached) {
        if (const KnownServerPtr server = m_state.find(name))
            put(std::make_shared<const KnownServer>(*server)); // its role depends on that list
    }
}

/// Replaces those of the cluster's present assessment. Returns the servers that have one.
QList<InstanceKey> StateWriter::putVerdicts(const QString &cluster, const QHash<InstanceKey, KnownVerdict> &verdicts)
{
    for (const InstanceKey &key : m_state.assessments.value(cluster).servers + verdicts.keys()) {
        const KnownServerPtr server = m_state.find(key);
        const KnownVerdict before = server ? m_state.verdictOf(*server) : KnownVerdict();
        QMap<QString, KnownVerdict> &byCluster = m_state.verdicts[key];
        if (verdicts.contains(key))
            byCluster.insert(cluster, verdicts[key]);
        else
            byCluster.remove(cluster);
        if (byCluster.isEmpty())
            m_state.verdicts.remove(key);
        if (server && m_state.verdictOf(*server) != before)
            put(std::make_shared<const KnownServer>(*server)); // a new pointer, so that its facts are computed again
    }
    return verdicts.keys();
}

Changes StateWriter::takeSnapshot(const QJsonObject &message)
{
    const QDateTime at = QDateTime::fromString(message[u"at"].toString(), Qt::ISODateWithMs);
    FleetState fresh;
    fresh.clockAhead = at.isValid() ? m_reader.now - at.toMSecsSinceEpoch() : 0;
    fresh.complete = true;
    m_state = fresh;
    m_reader.clockAhead = fresh.clockAhead;
    for (const QJsonValue item : message[u"instances"].toArray()) {
        if (const KnownServerPtr server = m_reader.server(item.toObject()))
            put(server);
    }
    for (const QJsonValue item : message[u"healthy"].toArray()) {
        if (const KnownServerPtr server = m_reader.healthyServer(item.toArray()))
            put(server);
    }
    for (const QJsonValue item : message[u"clusters"].toArray()) {
        const KnownCluster cluster = m_reader.cluster(item.toObject());
        m_state.clusters.insert(cluster.name, cluster);
    }
    for (const QJsonValue item : message[u"readiness"].toArray())
        m_state.readiness.insert(item[u"cluster"].toString(), m_reader.readiness(item.toObject()));
    for (const QJsonValue item : message[u"findings"].toArray())
        putFindings(item.toObject());
    for (const QJsonValue item : message[u"recoveries"].toArray())
        m_state.recoveries << m_reader.dossier(item.toObject());
    m_state.isAssessed = message[u"assessments"].isArray();
    for (const QJsonValue item : message[u"assessments"].toArray())
        putAssessment(item);
    m_state.node = m_reader.node(message[u"node"].toObject());
    fold();
    Changes all;
    all.everything = true;
    return all;
}

Changes StateWriter::takeDetails(const QJsonObject &details)
{
    for (const QJsonValue item : details[u"instances"].toArray()) {
        const KnownServerPtr server = m_reader.server(item.toObject());
        if (const KnownServerPtr known = server ? m_state.find(server->key()) : nullptr; known && known->isBrief)
            put(server);
    }
    const QJsonObject readiness = details[u"readiness"].toObject();
    if (const QString cluster = readiness[u"cluster"].toString(); m_state.readiness.value(cluster).isBrief) {
        m_state.readiness.insert(cluster, m_reader.readiness(readiness));
        m_changes.clusters << cluster;
    }
    return m_changes;
}

bool StateWriter::takeServer(const QString &kind, const QJsonObject &message)
{
    if (kind == u"instance-changed") {
        const KnownServerPtr server = m_reader.server(message[u"server"].toObject());
        if (server)
            put(server);
        return server != nullptr;
    }
    const InstanceKey key = keyFromJson(message[u"key"]);
    if (key.host.isEmpty())
        return false;
    const KnownServerPtr known = m_state.find(key);
    if (kind == u"instance-removed")
        remove(key);
    else if (known && kind == u"marks-changed") // marks may come before the server that they belong to
        put(m_reader.withMarks(*known, message[u"marks"].toObject()));
    else if (known)
        put(m_reader.withDowntime(*known, message[u"downtime"]));
    return true;
}

bool StateWriter::takeCluster(const QString &kind, const QJsonObject &message)
{
    const bool removed = kind == u"cluster-removed";
    const KnownCluster cluster = m_reader.cluster(message[u"cluster"].toObject());
    const QString name = removed ? message[u"cluster"].toString() : cluster.name;
    if (name.isEmpty())
        return false;
    if (removed) {
        m_state.clusters.remove(name);
        m_state.readiness.remove(name);
    } else {
        m_state.clusters.insert(name, cluster);
    }
    m_changes.clusters << name;
    return true;
}

bool StateWriter::takeFinding(const QString &kind, const QJsonObject &message)
{
    if (kind == u"finding-closed") {
        const InstanceKey key = keyFromJson(message[u"key"]);
        closeFindings(key);
        m_changes.clusters << message[u"cluster"].toString();
        return !key.host.isEmpty();
    }
    return putFindings(message[u"finding"].toObject());
}

static void putStep(QList<KnownStep> &steps, const KnownStep &step)
{
    for (KnownStep &slot : steps) {
        if (slot.is(step)) {
            slot = step;
            return;
        }
    }
    steps << step;
}

bool StateWriter::takeStep(const QJsonObject &json)
{
    const QString uid = json[u"recoveryUid"].toString();
    KnownRecovery *known = recovery(uid);
    KnownOperation *asked = operation(uid);
    if (known)
        putStep(known->steps, m_reader.step(json));
    if (asked)
        putStep(asked->steps, m_reader.step(json));
    m_changes.operations |= asked != nullptr;
    return known || asked;
}

KnownOperation *StateWriter::operation(const QString &uid)
{
    for (KnownOperation &known : m_state.operations) {
        if (known.uid == uid)
            return &known;
    }
    return nullptr;
}

bool StateWriter::takeOperation(const QString &kind, const QJsonObject &message)
{
    const QString uid = message[u"uid"].toString();
    if (uid.isEmpty())
        return false;
    m_changes.operations = true;
    if (!operation(uid)) {
        m_state.operations.prepend({uid, message[u"by"].toString(), {}, {}, {}, false, false, false, {}, m_reader.now});
        m_state.operations.resize(std::min(m_state.operations.size(), kMostOperations));
    }
    KnownOperation &known = *operation(uid);
    // The end repeats the plan that was confirmed, not the one that a checkpoint has made of it.
    if (message[u"plan"].isObject() && (kind != u"plan-ended" || known.plan.stages.isEmpty()))
        known.plan = readPlan(message[u"plan"]);
    for (const PlannedStep &step : known.plan.steps()) {
        if (const KnownServerPtr server = m_state.find(step.target))
            m_changes.clusters << m_state.clusterOf(*server);
    }
    if (kind == u"plan-begun")
        known.askedFor = known.plan.hash;
    if (kind != u"plan-ended")
        return true;
    known.ended = true;
    known.successful = message[u"successful"].toBool();
    known.undone = message[u"undone"].toBool();
    for (const QJsonValue item : message[u"errors"].toArray())
        known.errors << item.toString();
    return true;
}

bool StateWriter::takeRecovery(const QString &kind, const QJsonObject &message)
{
    if (kind == u"recovery-planned" && operation(message[u"uid"].toString()))
        return takeOperation(kind, message);
    m_changes.recoveries = true;
    if (kind == u"recovery-step")
        return takeStep(message[u"step"].toObject());
    if (kind == u"recovery-planned") {
        KnownRecovery *known = recovery(message[u"uid"].toString());
        if (known)
            m_reader.readPlan(*known, message[u"plan"]);
        return known != nullptr;
    }
    const QJsonObject json = message[u"recovery"].toObject();
    const QString uid = json[u"UID"].toString();
    if (uid.isEmpty())
        return false;
    KnownRecovery &known = begun(uid);
    const KnownRecovery before = known;
    m_reader.readRecovery(known, json);
    const MaybeMs at = m_reader.time(message[u"at"].toString());
    if (before.started || kind == u"recovery-begun")
        known.started = kind == u"recovery-begun" ? std::max(known.started, at) : before.started;
    if (before.ended || kind == u"recovery-ended")
        known.ended = kind == u"recovery-ended" ? std::max(known.ended, at) : before.ended;
    if (kind == u"recovery-ended" && known.state == ui::RecoveryState::Running)
        known.state = ui::RecoveryState::Failed;
    m_reader.readPlan(known, message[u"plan"]);
    if (const KnownOperation *asked = operation(uid))
        known.planned = known.planned || asked->plan.isSwitch;
    m_changes.clusters << known.cluster;
    return true;
}

/// The feed tells the switch of all recoveries as a decision. The node's health has it too, but is sent only when that changes.
void StateWriter::takeDecision(const QString &type)
{
    if (type != u"disable-global-recoveries" && type != u"enable-global-recoveries")
        return;
    m_state.node.recoveriesDisabled = type.startsWith(u"disable");
    m_changes.node = true;
}

std::optional<Changes> StateWriter::takeChange(const QJsonObject &message)
{
    const QString kind = message[u"kind"].toString();
    bool understood = true;
    if (kind.startsWith(u"instance-") || kind == u"downtime-changed" || kind == u"marks-changed") {
        understood = takeServer(kind, message);
    } else if (kind.startsWith(u"cluster-")) {
        understood = takeCluster(kind, message);
    } else if (kind.startsWith(u"finding-")) {
        understood = takeFinding(kind, message);
    } else if (kind.startsWith(u"recovery-")) {
        understood = takeRecovery(kind, message);
    } else if (kind.startsWith(u"plan-")) {
        understood = takeOperation(kind, message);
    } else if (kind == u"readiness-changed") {
        const QJsonObject json = message[u"readiness"].toObject();
        m_state.readiness.insert(json[u"cluster"].toString(), m_reader.readiness(json));
        m_changes.clusters << json[u"cluster"].toString();
    } else if (kind.startsWith(u"assessment-")) {
        const QString cluster = message[u"assessment"][u"cluster"].toString(message[u"cluster"].toString());
        if (kind == u"assessment-changed") {
            putAssessment(message[u"assessment"]);
        } else {
            putVerdicts(cluster, {});
            m_state.assessments.remove(cluster);
        }
        m_changes.clusters << cluster << m_state.folded.value(InstanceKey::fromString(cluster).valueOr({}));
        fold();
    } else if (kind == u"node-health") {
        m_state.node = m_reader.node(message[u"node"].toObject());
        m_changes.node = true;
    } else if (kind == u"audit") {
        takeDecision(message[u"audit"][u"type"].toString());
    }
    if (m_changes.recoveries || !m_changes.servers.isEmpty())
        fold();
    m_changes.clusters.remove(QString());
    return understood ? std::optional(m_changes) : std::nullopt;
}

} // namespace baton
