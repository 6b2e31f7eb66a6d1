// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/instancejson.h"
#include "model/text/quotedtext.h"

#include <algorithm>

namespace baton {

static ThreadState threadState(const QJsonValue &json)
{
    const int state = json.toInt(int(ThreadState::None));
    return state >= int(ThreadState::None) && state <= int(ThreadState::Other) ? ThreadState(state)
                                                                               : ThreadState::Other;
}

static void readIdentity(Instance &instance, const QJsonObject &json)
{
    instance.alias = json[u"InstanceAlias"].toString();
    instance.uptimeSeconds = json[u"Uptime"].toInteger();
    instance.serverId = quint32(json[u"ServerID"].toInteger());
    instance.serverUuid = json[u"ServerUUID"].toString();
    instance.versionComment = json[u"VersionComment"].toString();
    instance.version = ServerVersion::parse(json[u"Version"].toString(), instance.versionComment);
    instance.readOnly = json[u"ReadOnly"].toBool();
    instance.binlogFormat = json[u"Binlog_format"].toString();
    instance.binlogRowImage = json[u"BinlogRowImage"].toString();
    instance.logBin = json[u"LogBinEnabled"].toBool();
    instance.logReplicaUpdates = json[u"LogReplicationUpdatesEnabled"].toBool();
    instance.binlog = coordinatesFromJson(json[u"SelfBinlogCoordinates"]);
    instance.gtidMode = json[u"GTIDMode"].toString();
    instance.usingPseudoGtid = json[u"UsingPseudoGTID"].toBool();
    instance.gtidExecuted = json[u"ExecutedGtidSet"].toString();
    instance.gtidPurged = json[u"GtidPurged"].toString();
    instance.gtidErrant = json[u"GtidErrant"].toString();
    instance.lagSeconds = nullableFromJson(json[u"ReplicationLagSeconds"]);
    instance.replicas = keysFromJson(json[u"Replicas"]);
    instance.suggestedClusterAlias = json[u"SuggestedClusterAlias"].toString();
    instance.dataCenter = json[u"DataCenter"].toString();
    instance.region = json[u"Region"].toString();
    instance.physicalEnvironment = json[u"PhysicalEnvironment"].toString();
    instance.replicationCredentialsAvailable = json[u"ReplicationCredentialsAvailable"].toBool();
}

static void readLink(Replication &link, const QJsonObject &json)
{
    link.master = keyFromJson(json[u"MasterKey"]);
    const QString masterUuid = json[u"MasterUUID"].toString();
    link.masterUuid = masterUuid == u"No" ? QString() : masterUuid;
    link.sqlThread = threadState(json[u"ReplicationSQLThreadState"]);
    link.ioThread = threadState(json[u"ReplicationIOThreadState"]);
    link.hasFilters = json[u"HasReplicationFilters"].toBool();
    if (json[u"UsingOracleGTID"].toBool())
        link.gtidUse = GtidUse::MySql;
    else if (json[u"UsingMariaDBGTID"].toBool())
        link.gtidUse = GtidUse::MariaDb;
    link.read = coordinatesFromJson(json[u"ReadBinlogCoordinates"]);
    link.executed = coordinatesFromJson(json[u"ExecBinlogCoordinates"]);
    link.relayLog = coordinatesFromJson(json[u"RelaylogCoordinates"]);
    link.lastSqlError = unquotedAscii(json[u"LastSQLError"].toString());
    link.lastIoError = unquotedAscii(json[u"LastIOError"].toString());
    link.secondsBehindMaster = nullableFromJson(json[u"SecondsBehindMaster"]);
    link.sqlDelay = json[u"SQLDelay"].toInteger();
    link.hasCredentials = json[u"HasReplicationCredentials"].toBool();
    link.usesTls = json[u"AllowTLS"].toBool();
}

static void readSemiSync(SemiSync &semiSync, const QJsonObject &json)
{
    semiSync.available = json[u"SemiSyncAvailable"].toBool();
    semiSync.priority = json[u"SemiSyncPriority"].toInt();
    semiSync.masterEnabled = json[u"SemiSyncMasterEnabled"].toBool();
    semiSync.replicaEnabled = json[u"SemiSyncReplicaEnabled"].toBool();
    semiSync.masterTimeoutMs = quint64(json[u"SemiSyncMasterTimeout"].toInteger());
    semiSync.waitForReplicaCount = json[u"SemiSyncMasterWaitForReplicaCount"].toInt();
    semiSync.masterStatus = json[u"SemiSyncMasterStatus"].toBool();
    semiSync.clients = json[u"SemiSyncMasterClients"].toInt();
    semiSync.replicaStatus = json[u"SemiSyncReplicaStatus"].toBool();
}

static void readGroup(Group &group, const QJsonObject &json)
{
    group.name = json[u"ReplicationGroupName"].toString();
    group.singlePrimary = group.name.isEmpty() || json[u"ReplicationGroupIsSinglePrimary"].toBool();
    group.memberState = json[u"ReplicationGroupMemberState"].toString();
    group.memberRole = json[u"ReplicationGroupMemberRole"].toString();
    group.members = keysFromJson(json[u"ReplicationGroupMembers"]);
    group.primary = keyFromJson(json[u"ReplicationGroupPrimaryInstanceKey"]);
}

static void readMarks(Marks &marks, const QJsonObject &json, Wall asOf)
{
    marks.promotionRule = parsePromotionRule(json[u"PromotionRule"].toString()).valueOr(PromotionRule::Neutral);
    if (!json[u"IsDowntimed"].toBool())
        return;
    const auto elapsed = std::chrono::nanoseconds(json[u"ElapsedDowntime"].toInteger());
    marks.downtime = Downtime{json[u"DowntimeOwner"].toString(), json[u"DowntimeReason"].toString(),
                              asOf - std::chrono::duration_cast<Duration>(elapsed),
                              timeFromWire(json[u"DowntimeEndTimestamp"].toString())};
}

Result<Server> serverFromJson(const QJsonObject &json)
{
    Server server;
    server.instance.key = keyFromJson(json[u"Key"]);
    if (!server.key().isValid())
        return Error{
            ErrorCode::InvalidArgument,
            QStringLiteral("an instance has no usable Key (Hostname and Port); is this a response of /api/instance?")};
    readIdentity(server.instance, json);
    readLink(server.instance.replication, json);
    readSemiSync(server.instance.semiSync, json);
    readGroup(server.instance.group, json);
    Observation &observation = server.observation;
    const qint64 secondsAgo = nullableFromJson(json[u"SecondsSinceLastSeen"]).value_or(0);
    observation.lastSeenWall = timeFromWire(json[u"LastSeenTimestamp"].toString());
    observation.latency =
        std::chrono::duration_cast<Duration>(std::chrono::nanoseconds(json[u"LastDiscoveryLatency"].toInteger()));
    const Wall asOf = observation.lastSeenWall + std::chrono::seconds(secondsAgo);
    // freshnessOf() takes a check that is newer than the last answer for a failed one.
    const bool valid = json[u"IsLastCheckValid"].toBool();
    observation.lastCheckedWall = valid ? observation.lastSeenWall : std::max(asOf, observation.lastSeenWall + 1s);
    readMarks(server.marks, json, asOf);
    server.clusterName = json[u"ClusterName"].toString();
    server.depth = json[u"ReplicationDepth"].toInt();
    server.isCoMaster = json[u"IsCoMaster"].toBool();
    server.ancestryUuid = json[u"AncestryUUID"].toString();
    server.everSeen = observation.lastSeenWall != Wall{};
    return server;
}

} // namespace baton
