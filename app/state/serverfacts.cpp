// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/facts.h"

#include "app/state/span.h"
#include "model/gtid/gtidset.h"

namespace baton {

using namespace ui;

namespace {

constexpr int kUsualPort = 3306;

ServerState::Value contactState(const KnownServer &known)
{
    switch (known.contact) {
    case Contact::Unreachable: return ServerState::Unreachable;
    case Contact::Hanging: return ServerState::Hanging;
    case Contact::Alive: return ServerState::Refusing;
    case Contact::Answered: return ServerState::Ok;
    case Contact::Never: break;
    }
    // Known from the store only, as on a node that does not lead: the record of the last check has to do.
    if (!known.answered)
        return ServerState::Unknown;
    return known.problems.contains(Problem::LastCheckInvalid) ? ServerState::Unreachable : ServerState::Ok;
}

ServerState::Value replicationState(const KnownServer &known)
{
    const Instance &instance = known.server.instance;
    if (!instance.isReplica())
        return ServerState::Ok;
    const Replication &link = instance.replication;
    if (link.sqlThread != ThreadState::Running || link.ioThread == ThreadState::Stopped
        || link.ioThread == ThreadState::None)
        return ServerState::NotReplicating;
    if (link.ioThread == ThreadState::Other)
        return ServerState::Connecting;
    // The service also reports that problem for a delayed replica that has nothing to apply.
    const bool isOnlyDelayed = link.sqlDelay > 0 && lagBeyondDelay(instance) == 0;
    return known.problems.contains(Problem::ReplicationLag) && !isOnlyDelayed ? ServerState::Lagging : ServerState::Ok;
}

ServerRole::Value roleOf(const FleetState &state, const KnownServer &known, int replicas)
{
    const Server &server = known.server;
    if (server.instance.group.isMember())
        return server.instance.group.memberRole == u"PRIMARY" ? ServerRole::GroupPrimary : ServerRole::GroupSecondary;
    if (server.isCoMaster)
        return ServerRole::CoMaster;
    if (!server.instance.isReplica()) {
        const bool isDetached =
            state.assessments.value(state.clusterOf(known)).detached.contains(known.key().toString());
        const bool isReplaced =
            known.isFormerMaster || isLostInRecovery(server.marks) || state.folded.contains(known.key());
        return isDetached || (isReplaced && replicas == 0) ? ServerRole::Orphan : ServerRole::Master;
    }
    const KnownServerPtr master = state.find(server.instance.replication.master);
    if (!master || state.clusterOf(*master) != state.clusterOf(known))
        return ServerRole::Orphan;
    return replicas > 0 ? ServerRole::Intermediate : ServerRole::Replica;
}

void readError(ServerFacts &facts, const KnownServer &known)
{
    const Replication &link = known.server.instance.replication;
    if (known.contact != Contact::Answered && (known.contactError != 0 || !known.contactText.isEmpty())) {
        facts.errorNumber = known.contactError;
        facts.errorText = known.contactText;
    } else if (link.lastSqlErrno != 0 || !link.lastSqlError.isEmpty()) {
        facts.errorNumber = link.lastSqlErrno;
        facts.errorText = link.lastSqlError;
    } else {
        facts.errorNumber = link.lastIoErrno;
        facts.errorText = link.lastIoError;
    }
}

void readMarks(ServerFacts &facts, const KnownServer &known)
{
    const Marks &marks = known.server.marks;
    facts.maintenance = marks.inMaintenance;
    facts.promotionRule = toString(marks.promotionRule);
    facts.lostInRecovery = isLostInRecovery(marks);
    facts.downtimed = marks.downtime.has_value();
    facts.downtimeEnd = unlessOpen(known.downtimeEnd);
    if (!facts.downtimed)
        return;
    facts.downtimeOwner = marks.downtime->owner;
    facts.downtimeReason = marks.downtime->reason;
}

qint64 errantCount(const KnownServer &known)
{
    const auto errant = GtidSet::parse(known.server.instance.gtidErrant);
    const qint64 count = errant.ok() ? errant->count() : 0;
    return count == 0 && known.problems.contains(Problem::ErrantGtid) ? 1 : count;
}

void readServer(ServerFacts &facts, const Instance &instance)
{
    const ui::SemiSync::Value none = ui::SemiSync::None;
    const baton::SemiSync &semiSync = instance.semiSync;
    facts.readOnly = instance.readOnly;
    facts.semiSyncMaster = !semiSync.masterEnabled ? none
        : semiSync.masterStatus                    ? ui::SemiSync::Active
                                                   : ui::SemiSync::Enabled;
    facts.semiSyncReplica = !semiSync.replicaEnabled ? none
        : semiSync.replicaStatus                     ? ui::SemiSync::Active
                                                     : ui::SemiSync::Enabled;
    facts.gtid =
        instance.isReplica() ? instance.usesGtid() : instance.supportsMySqlGtid() || instance.version.isMariaDb();
    facts.version = instance.version.text();
    facts.flavor = instance.version.flavor() == Flavor::Unknown ? QString() : toString(instance.version.flavor());
    facts.binlogFormat = instance.logBin ? instance.binlogFormat : QString();
    facts.dataCenter = instance.dataCenter;
    facts.region = instance.region;
    facts.group = instance.group.isMember() ? instance.group.name : QString();
    if (!instance.isReplica())
        return;
    facts.master = instance.replication.master.toString();
    facts.ioStopped = instance.replication.ioThread == ThreadState::Stopped;
    facts.sqlStopped = instance.replication.sqlThread == ThreadState::Stopped;
    facts.lagSeconds = lagBeyondDelay(instance);
    facts.delaySeconds = int(instance.replication.sqlDelay);
}

bool isNumericHost(const QString &host)
{
    return host.contains(u':')
        || std::all_of(host.begin(), host.end(), [](QChar c) { return c.isDigit() || c == u'.'; });
}

} // namespace

std::optional<qint64> lagBeyondDelay(const Instance &instance)
{
    if (!instance.lagSeconds)
        return {};
    return std::max<qint64>(0, *instance.lagSeconds - qint64(instance.replication.sqlDelay));
}

QString titleOf(const KnownServer &known)
{
    if (!known.server.instance.alias.isEmpty())
        return known.server.instance.alias;
    const InstanceKey &key = known.key();
    const QString name = isNumericHost(key.host) ? key.host : key.host.section(u'.', 0, 0);
    return key.port == kUsualPort ? name : QStringLiteral("%1:%2").arg(name).arg(key.port);
}

QString titleOf(const FleetState &state, const InstanceKey &key)
{
    const KnownServerPtr known = state.find(key);
    return known ? titleOf(*known) : key.host.isEmpty() ? QString() : key.toString();
}

QHash<InstanceKey, int> replicaCounts(const FleetState &state, const QString &cluster)
{
    QHash<InstanceKey, int> counts;
    for (const InstanceKey &key : state.members.value(cluster)) {
        const KnownServerPtr known = state.find(key);
        if (known && known->server.instance.isReplica())
            ++counts[known->server.instance.replication.master];
    }
    return counts;
}

ServerFacts factsOf(const FleetState &state, const KnownServer &known, int replicas)
{
    ServerFacts facts;
    facts.key = known.key();
    facts.title = titleOf(known);
    facts.replicaCount = replicas;
    facts.role = roleOf(state, known, replicas);
    facts.state = contactState(known);
    if (facts.state == ServerState::Ok)
        facts.state = replicationState(known);
    facts.lastSeen = known.answered;
    facts.failingSince = known.failingSince;
    facts.problems = known.problems;
    readServer(facts, known.server.instance);
    facts.errantCount = errantCount(known);
    readError(facts, known);
    readMarks(facts, known);
    if (facts.state != ServerState::Ok && facts.state != ServerState::Lagging)
        facts.lagSeconds.reset(); // the last known lag would look current
    if (known.problems.contains(Problem::OfflineMode))
        facts.state = std::max(facts.state, ServerState::Offline);
    const KnownVerdict verdict = state.verdictOf(known);
    facts.severity = verdict.severity;
    facts.label = verdict.label;
    facts.roles = verdict.roles;
    return facts;
}

ServerFacts factsOf(const FleetState &state, const KnownServer &known)
{
    return factsOf(state, known, replicaCounts(state, state.clusterOf(known)).value(known.key()));
}

} // namespace baton
