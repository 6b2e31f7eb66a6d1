// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/instancejson.h"

#include "model/text/quotedtext.h"
#include "model/topology/serverstatus.h"

namespace baton {

/// A name is written twice where upstream keeps a legacy spelling.
static void flagTwice(JsonWriter &out, const char *legacy, const char *current, bool value)
{
    out.flag(legacy, value);
    out.flag(current, value);
}

static void writeIdentity(JsonWriter &out, const Instance &instance)
{
    out.name("Key");
    write(out, instance.key);
    out.text("InstanceAlias", instance.alias);
    out.number("Uptime", instance.uptimeSeconds);
    out.number("ServerID", instance.serverId);
    out.text("ServerUUID", instance.serverUuid);
    out.text("Version", instance.version.text());
    out.text("VersionComment", instance.versionComment);
    out.text("FlavorName", toString(instance.version.flavor()));
    out.flag("ReadOnly", instance.readOnly);
    out.text("Binlog_format", instance.binlogFormat);
    out.text("BinlogRowImage", instance.binlogRowImage);
    out.flag("LogBinEnabled", instance.logBin);
    flagTwice(out, "LogSlaveUpdatesEnabled", "LogReplicationUpdatesEnabled", instance.logReplicaUpdates);
    out.name("SelfBinlogCoordinates");
    write(out, instance.binlog);
}

/// The word `No` is upstream's for a replica whose server has no Master_UUID column.
static QString wireMasterUuid(const Instance &instance)
{
    const bool unreported = instance.replication.masterUuid.isEmpty() && instance.threadsExist();
    return unreported ? QStringLiteral("No") : instance.replication.masterUuid;
}

static void writeLink(JsonWriter &out, const Server &server)
{
    const Instance &instance = server.instance;
    const Replication &link = instance.replication;
    out.name("MasterKey");
    write(out, link.master);
    out.text("MasterUUID", wireMasterUuid(instance));
    out.text("AncestryUUID", server.ancestryUuid);
    out.flag("IsDetachedMaster", link.master.isDetached());
    flagTwice(out, "Slave_SQL_Running", "ReplicationSQLThreadRuning", link.sqlThread == ThreadState::Running);
    flagTwice(out, "Slave_IO_Running", "ReplicationIOThreadRuning", link.ioThread == ThreadState::Running);
    out.number("ReplicationSQLThreadState", int(link.sqlThread));
    out.number("ReplicationIOThreadState", int(link.ioThread));
    out.flag("HasReplicationFilters", link.hasFilters);
    out.text("GTIDMode", instance.gtidMode);
    out.flag("SupportsOracleGTID", instance.supportsMySqlGtid());
    out.flag("UsingOracleGTID", link.gtidUse == GtidUse::MySql);
    out.flag("UsingMariaDBGTID", link.gtidUse == GtidUse::MariaDb);
    out.flag("UsingPseudoGTID", instance.usingPseudoGtid);
    out.name("ReadBinlogCoordinates");
    write(out, link.read);
    out.name("ExecBinlogCoordinates");
    write(out, link.executed);
    out.flag("IsDetached", link.executed.file.startsWith(u"//"));
    out.name("RelaylogCoordinates");
    write(out, link.relayLog, LogType::Relay);
    out.text("LastSQLError", quotedAscii(link.lastSqlError));
    out.text("LastIOError", quotedAscii(link.lastIoError));
}

static void writeProgress(JsonWriter &out, const Instance &instance)
{
    const bool mariaDb = instance.version.isMariaDb();
    out.name("SecondsBehindMaster");
    write(out, instance.replication.secondsBehindMaster);
    out.number("SQLDelay", instance.replication.sqlDelay);
    out.text("ExecutedGtidSet", mariaDb ? QString() : instance.gtidExecuted);
    out.text("GtidPurged", mariaDb ? QString() : instance.gtidPurged);
    out.text("GtidErrant", instance.gtidErrant);
    for (const char *name : {"SlaveLagSeconds", "ReplicationLagSeconds"}) {
        out.name(name);
        write(out, instance.lagSeconds);
    }
    for (const char *name : {"SlaveHosts", "Replicas"}) {
        out.name(name);
        writeKeys(out, instance.replicas);
    }
}

static void writePlace(JsonWriter &out, const Server &server)
{
    const Instance &instance = server.instance;
    out.text("ClusterName", server.clusterName);
    out.text("SuggestedClusterAlias", instance.suggestedClusterAlias);
    out.text("DataCenter", instance.dataCenter);
    out.text("Region", instance.region);
    out.text("PhysicalEnvironment", instance.physicalEnvironment);
    out.number("ReplicationDepth", server.depth);
    out.flag("IsCoMaster", server.isCoMaster);
    out.flag("HasReplicationCredentials", instance.replication.hasCredentials);
    out.flag("ReplicationCredentialsAvailable", instance.replicationCredentialsAvailable);
}

static void writeSemiSync(JsonWriter &out, const SemiSync &semiSync)
{
    out.flag("SemiSyncAvailable", semiSync.available);
    out.number("SemiSyncPriority", semiSync.priority);
    out.flag("SemiSyncMasterEnabled", semiSync.masterEnabled);
    out.flag("SemiSyncReplicaEnabled", semiSync.replicaEnabled);
    out.number("SemiSyncMasterTimeout", semiSync.masterTimeoutMs);
    out.number("SemiSyncMasterWaitForReplicaCount", semiSync.waitForReplicaCount);
    out.flag("SemiSyncMasterStatus", semiSync.masterStatus);
    out.number("SemiSyncMasterClients", semiSync.clients);
    out.flag("SemiSyncReplicaStatus", semiSync.replicaStatus);
}

static qint64 nanoseconds(Duration duration)
{
    return std::chrono::nanoseconds(duration).count();
}

static void writeMarks(JsonWriter &out, const Marks &marks, Wall wall)
{
    const bool candidate = marks.promotionRule == PromotionRule::Must || marks.promotionRule == PromotionRule::Prefer;
    const Downtime downtime = marks.downtime.value_or(Downtime{});
    const auto elapsed = marks.downtime ? std::chrono::floor<std::chrono::seconds>(wall - downtime.begin) : 0s;
    out.flag("IsCandidate", candidate);
    out.text("PromotionRule", toString(marks.promotionRule));
    out.flag("IsDowntimed", marks.downtime.has_value());
    out.text("DowntimeReason", downtime.reason);
    out.text("DowntimeOwner", downtime.owner);
    out.text("DowntimeEndTimestamp", toSqlText(downtime.end));
    out.number("ElapsedDowntime", nanoseconds(elapsed));
}

static void writeGroup(JsonWriter &out, const Group &group)
{
    out.text("ReplicationGroupName", group.name);
    out.flag("ReplicationGroupIsSinglePrimary", !group.name.isEmpty() && group.singlePrimary);
    out.text("ReplicationGroupMemberState", group.memberState);
    out.text("ReplicationGroupMemberRole", group.memberRole);
    out.name("ReplicationGroupMembers");
    writeKeys(out, group.members);
    out.name("ReplicationGroupPrimaryInstanceKey");
    write(out, group.primary);
}

void write(JsonWriter &out, const Server &server, const WireContext &context)
{
    const Instance &instance = server.instance;
    const Freshness freshness = freshnessOf(server.observation, context.policy, context.now, context.wall);
    out.beginObject();
    writeIdentity(out, instance);
    writeLink(out, server);
    writeProgress(out, instance);
    writePlace(out, server);
    writeSemiSync(out, instance.semiSync);
    out.text("LastSeenTimestamp", columnTime(server.observation.lastSeenWall, context.timeForm));
    out.flag("IsLastCheckValid", freshness.valid);
    out.flag("IsUpToDate", freshness.upToDate);
    out.flag("IsRecentlyChecked", freshness.recentlyChecked);
    out.name("SecondsSinceLastSeen");
    write(out, freshness.secondsSinceLastSeen);
    out.number("CountMySQLSnapshots", 0);
    writeMarks(out, server.marks, context.wall);
    out.text("UnresolvedHostname", server.marks.virtualName);
    out.flag("AllowTLS", instance.replication.usesTls);
    out.name("Problems");
    writeTexts(out, problemsOf(instance, context.policy, freshness));
    out.number("LastDiscoveryLatency", nanoseconds(server.observation.latency));
    writeGroup(out, instance.group);
    out.endObject();
}

QByteArray toJson(const Server &server, const WireContext &context)
{
    JsonWriter out;
    write(out, server, context);
    return out.take();
}

} // namespace baton
