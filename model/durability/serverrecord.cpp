// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/serverrecord.h"

#include "model/gtid/missingtransactions.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// In the order of DurabilityPhase.
const QStringList kPhaseNames{u"protected"_s, u"alone"_s, u"unconfirmed"_s, u"ending"_s};

QJsonObject withServer(const InstanceKey &key, QJsonObject json = {})
{
    json.insert(u"host", key.host);
    json.insert(u"port", key.port);
    return json;
}

InstanceKey serverIn(const QJsonValue &json)
{
    return {json[u"host"].toString(), json[u"port"].toInt()};
}

QJsonObject formerSettingsJson(const DurabilityRecord &record)
{
    QJsonArray replicas;
    for (const auto &[key, enabled] : record.formerReplicas.asKeyValueRange())
        replicas << withServer(key, {{u"enabled"_s, enabled}});
    const SemiSyncSettings &former = record.formerSettings;
    return {{u"enabled"_s, former.enabled},
            {u"timeoutMs"_s, QString::number(former.timeoutMs)},
            {u"waitCount"_s, former.waitCount},
            {u"afterSync"_s, former.isAfterSync},
            {u"waitsWithoutReplicas"_s, former.waitsWithoutReplicas},
            {u"replicas"_s, replicas}};
}

void readFormerSettings(const QJsonValue &json, DurabilityRecord &record)
{
    record.formerSettings = {json[u"enabled"].toBool(), json[u"timeoutMs"].toString().toULongLong(),
                             json[u"waitCount"].toInt(), json[u"afterSync"].toBool(),
                             json[u"waitsWithoutReplicas"].toBool()};
    for (const QJsonValue replica : json[u"replicas"].toArray())
        record.formerReplicas.insert(serverIn(replica), replica[u"enabled"].toBool());
}

/// Earlier versions cannot tell one short run from the next, so they must not find its start.
QJsonObject entryJson(const AckReplica &entry)
{
    QJsonObject json{{u"serverId"_s, qint64(entry.serverId)},
                     {u"startedAt"_s, entry.binlogOfShortRun == 0 ? entry.startedAt : 0},
                     {u"mayHaveMoved"_s, entry.mayHaveMoved}};
    if (entry.binlogOfShortRun != 0)
        json.insert(u"shortRun", QJsonObject{{u"startedAt"_s, entry.startedAt}, {u"binlog"_s, entry.binlogOfShortRun}});
    return json;
}

AckReplica entryFrom(const QJsonValue &json)
{
    const QJsonValue shortRun = json[u"shortRun"];
    return {quint32(json[u"serverId"].toInteger()), (shortRun.isObject() ? shortRun : json)[u"startedAt"].toInteger(),
            json[u"mayHaveMoved"].toBool(), shortRun[u"binlog"].toInteger()};
}

} // namespace

SharedRecord::SharedRecord(ServerRecord record)
    : m_record(record == ServerRecord() ? nullptr : std::make_shared<const ServerRecord>(std::move(record)))
{
}

const ServerRecord &SharedRecord::operator*() const
{
    static const ServerRecord kEmpty;
    return m_record ? *m_record : kEmpty;
}

bool SharedRecord::operator==(const SharedRecord &other) const
{
    return m_record == other.m_record || **this == *other;
}

SemiSyncSettings SemiSyncSettings::of(const SemiSync &semiSync)
{
    return {semiSync.masterEnabled, semiSync.masterTimeoutMs, semiSync.waitForReplicaCount, semiSync.isAfterSync,
            semiSync.waitsWithoutReplicas};
}

bool hasPolicySettings(const SemiSync &semiSync)
{
    return semiSync.masterStatus && SemiSyncSettings::of(semiSync) == kPolicySemiSync;
}

QJsonObject toJson(const DurabilityRecord &record)
{
    QJsonArray replicas;
    for (const auto &[key, replica] : record.replicas.asKeyValueRange())
        replicas << withServer(key, entryJson(replica));
    QJsonObject json{{u"policy"_s, toString(record.policy)},
                     {u"acrossDataCenters"_s, record.acrossDataCenters},
                     {u"settings"_s, record.settingsDigest},
                     {u"phase"_s, kPhaseNames.at(int(record.phase))},
                     {u"replicas"_s, replicas},
                     {u"required"_s, record.required},
                     {u"successor"_s, withServer(record.successor)},
                     {u"confirmed"_s, qint64(record.confirmed.time_since_epoch().count())},
                     {u"masterStartedAt"_s, record.masterStartedAt},
                     {u"unacknowledgedCommits"_s, record.unacknowledgedCommits},
                     {u"former"_s, formerSettingsJson(record)},
                     {u"revision"_s, record.revision},
                     {u"restored"_s, record.isRestored}};
    if (record.failureDomain != FailureDomain::Server)
        json.insert(u"failureDomain", toString(record.failureDomain));
    return json;
}

DurabilityRecord durabilityRecordFrom(const QJsonObject &json)
{
    DurabilityRecord record;
    record.policy = parseDurabilityPolicy(json[u"policy"].toString()).value_or(DurabilityPolicy::Strict);
    record.acrossDataCenters = json[u"acrossDataCenters"].toBool();
    record.settingsDigest = json[u"settings"].toString();
    if (const qsizetype phase = kPhaseNames.indexOf(json[u"phase"].toString()); phase >= 0)
        record.phase = DurabilityPhase(phase);
    for (const QJsonValue replica : json[u"replicas"].toArray())
        record.replicas.insert(serverIn(replica), entryFrom(replica));
    record.required = json[u"required"].toString();
    record.successor = serverIn(json[u"successor"]);
    record.confirmed = Wall(Duration(json[u"confirmed"].toInteger()));
    record.masterStartedAt = json[u"masterStartedAt"].toInteger();
    record.unacknowledgedCommits = json[u"unacknowledgedCommits"].toInteger();
    readFormerSettings(json[u"former"], record);
    record.revision = json[u"revision"].toInteger();
    record.isRestored = json[u"restored"].toBool();
    record.failureDomain = parseFailureDomain(json[u"failureDomain"].toString()).value_or(FailureDomain::Server);
    return record;
}

QJsonObject toJson(const ServerRecord &record)
{
    QJsonObject json;
    if (record.durability)
        json.insert(u"durability", toJson(*record.durability));
    if (const LastingFacts &facts = record.facts; facts.past != ServerPast())
        json.insert(u"past", toJson(facts.past));
    if (const LastingFacts &facts = record.facts; !facts.discardedGtids.isEmpty())
        json.insert(u"discarded", withServer(facts.discardedFrom, {{u"gtids"_s, facts.discardedGtids}}));
    if (record.repair)
        json.insert(u"repair", toJson(*record.repair));
    if (const std::optional<RaisedLimit> &limit = record.connectionLimit)
        json.insert(u"maxConnections", QJsonObject{{u"former"_s, limit->former}, {u"raised"_s, limit->raised}});
    return json;
}

ServerRecord serverRecordFrom(const QJsonObject &json)
{
    ServerRecord record;
    if (json.contains(u"durability"))
        record.durability = durabilityRecordFrom(json[u"durability"].toObject());
    record.facts = {serverPastFrom(json[u"past"].toObject()), json[u"discarded"][u"gtids"].toString(),
                    serverIn(json[u"discarded"])};
    if (json.contains(u"repair"))
        record.repair = pendingRepairFrom(json[u"repair"].toObject());
    if (const QJsonValue limit = json[u"maxConnections"]; limit.isObject())
        record.connectionLimit = {limit[u"former"].toInt(), limit[u"raised"].toInt()};
    return record;
}

LastingFacts factsToRecord(const Server &server)
{
    const Observation &seen = server.observation;
    const LastingFacts &recorded = server.marks.record->facts;
    const InstanceKey &source = server.instance.replication.master;
    if (!server.everSeen)
        return recorded;
    if (seen.discardedGtids.isEmpty())
        return {seen.past};
    // These GTIDs can grow with each probe while the replica fetches them again. That is no event.
    const bool isRecorded = !recorded.discardedGtids.isEmpty() && recorded.discardedFrom == source;
    return {seen.past, isRecorded ? recorded.discardedGtids : seen.discardedGtids, source};
}

Observation withRecordedFacts(const Server &server, const LastingFacts &former)
{
    const LastingFacts &recorded = server.marks.record->facts;
    Observation seen = server.observation;
    const auto take = [&](auto fact) {
        if (seen.past.*fact == former.past.*fact)
            seen.past.*fact = recorded.past.*fact;
    };
    take(&ServerPast::serverIds);
    take(&ServerPast::wasWiped);
    take(&ServerPast::resumedAsReplica);
    take(&ServerPast::lostSemiSync);
    take(&ServerPast::startsWritable);
    take(&ServerPast::lostGtids);
    take(&ServerPast::truncatedAfter);
    take(&ServerPast::filtersBinlog);
    take(&ServerPast::semiSyncOffAtDigits);
    take(&ServerPast::startsWithoutReplicaSide);
    take(&ServerPast::wasInterrupted);
    // Each node ends this fact by itself, when the replica has these transactions again.
    if (seen.discardedGtids.isEmpty() && recorded.discardedGtids != former.discardedGtids
        && recorded.discardedFrom == server.instance.replication.master)
        seen.discardedGtids = recorded.discardedGtids;
    return seen;
}

const DurabilityRecord *durabilityOf(const Server &master)
{
    const std::optional<DurabilityRecord> &record = master.marks.record->durability;
    return record && record->phase != DurabilityPhase::Ending ? &*record : nullptr;
}

const PendingRepair *threadRepairOf(const Server &replica)
{
    const std::optional<PendingRepair> &repair = replica.marks.record->repair;
    const InstanceKey &source = replica.instance.replication.master;
    return repair && repair->source && (repair->source == source || repair->interimSources.contains(source)) ? &*repair
                                                                                                             : nullptr;
}

bool isSameRun(qint64 startedAt, qint64 other)
{
    // The time and the uptime come from two statements, between which a second may end.
    return startedAt != 0 && other != 0 && std::abs(startedAt - other) <= 1;
}

bool isSameRun(const AckReplica &entry, const Instance &replica)
{
    return entry.serverId == replica.serverId && isSameRun(entry.startedAt, replica.startedAt)
        && (entry.binlogOfShortRun == 0 || entry.binlogOfShortRun == replica.binlog.fileNumber());
}

AckReplica confirmedEntry(const Instance &replica)
{
    constexpr qint64 kShortRunSeconds = 3;
    if (replica.uptimeSeconds >= kShortRunSeconds)
        return {replica.serverId, replica.startedAt};
    const qint64 binlog = replica.binlog.fileNumber();
    return binlog > 0 ? AckReplica{replica.serverId, replica.startedAt, false, binlog} : AckReplica{replica.serverId};
}

DurabilityRecord inheritedRecord(const DurabilityRecord &former)
{
    return {.policy = former.policy,
            .acrossDataCenters = former.acrossDataCenters,
            .settingsDigest = former.settingsDigest,
            .formerSettings = former.formerSettings,
            .formerReplicas = former.formerReplicas,
            .revision = former.revision + 1,
            .failureDomain = former.failureDomain};
}

} // namespace baton
