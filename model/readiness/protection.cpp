// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness/protection.h"

#include "model/base/phrasejson.h"
#include "model/durability/eligibility.h"
#include "model/durability/lastcommit.h"
#include "model/durability/sharedplaces.h"
#include "model/durability/upkeep.h"
#include "model/membership/currentmaster.h"
#include "model/text/printable.h"
#include "model/topology/semisyncdefects.h"
#include "model/topology/skippedtransactions.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct Shortfall {
    QString reason;
    Phrase why, remedy;
};

Phrase remedyForDoubt(QStringView reason, const Instance &master)
{
    if (reason == u"starts-writable")
        return u"Set read_only=ON in my.cnf. Then switch over, and restart it while it is a replica."_s;
    if (reason == kBinlogNumberRule)
        return u"Switch over to another server."_s;
    if (reason == u"alone")
        return u"Start replication on a replica, or add one."_s;
    if (reason == u"unknown-client")
        return u"Discover that replica, or switch its semi-sync off."_s;
    if (reason != u"restored")
        return {};
    return (master.readOnly
                ? Phrase(u"Make sure that no other server was promoted, then run `baton set-writeable %1`.")
                : Phrase(
                    u"Make sure that no other server was promoted, then start a semi-sync replica, or switch semi-sync off on %1."))
        .arg(master.key.toString());
}

Shortfall withoutPolicy(const Cluster &cluster, const Server &master, const Policy &policy,
                        const ConfiguredDurability &configured)
{
    const Phrase why = whyNoPolicy(cluster, master, policy);
    if (configured.policy == DurabilityPolicy::Unmanaged)
        return {u"unmanaged"_s, u"it has no durability policy"_s,
                why.isEmpty() ? u"Set Durability to lossless."_s : QString()};
    if (!why.isEmpty())
        return {u"unsupported"_s, Phrase(u"it stays unmanaged, because %1").arg(why),
                u"Change that, or set Durability to unmanaged for this cluster."_s};
    // Its record is lost, as with a restore of an older backup. It may be a replaced master, whose timeout is its fence.
    if (hasWaitingCommits(master) && hasPolicySettings(master.instance.semiSync))
        return {u"not-begun"_s, u"commits wait for a replica, and Baton has no record of this master"_s,
                remedyForDoubt(u"restored", master.instance)};
    const DurabilityRecord record{configured.policy, configured.acrossDataCenters};
    const auto canAcknowledge = [&](const ServerPtr &replica) {
        return replica->observation.valid() && replica->instance.isReplicating()
            && mayAcknowledge(*replica, master, record, policy);
    };
    if (std::ranges::none_of(cluster.replicasOf(master.key()), canAcknowledge))
        return {u"not-begun"_s, u"the policy begins when a replica can acknowledge"_s,
                u"Add a replica, or repair one."_s};
    return {u"not-begun"_s,
            u"the policy begins when the master is writable, and every Baton node is reachable and supports it"_s,
            {}};
}

Shortfall crashRisk(const Server &master)
{
    const QString name = master.key().toString();
    const CrashSafety &safety = master.instance.crashSafety;
    if (!safety.syncsBinlog || !safety.flushesLog)
        return {u"not-durable"_s, Phrase(u"%1 can lose commits in a crash of its host").arg(name),
                u"Set sync_binlog=1 and innodb_flush_log_at_trx_commit=1."_s};
    if (safety.truncatesBinlog || mayTruncateAsSemiSyncReplica(master))
        return {u"truncates-binlog"_s,
                Phrase(u"%1 can remove acknowledged commits from its binary log when it restarts").arg(name),
                safety.truncatesBinlog
                    ? u"Remove init_rpl_role from my.cnf, and restart the server."_s
                    : u"Set rpl_semi_sync_slave_enabled=OFF in my.cnf or upgrade MariaDB, and restart the server."_s};
    return {};
}

Shortfall underPolicy(const Cluster &cluster, const Server &master, const DurabilityRecord &record,
                      const LastCommit &last)
{
    if (!cluster.otherMasters.isEmpty() && master.observation.valid() && !master.instance.readOnly)
        return {u"split-brain"_s, Phrase(u"%1 is a writable master too").arg(cluster.otherMasters.first().toString()),
                u"Make one of the two read-only."_s};
    if (currentMaster(cluster).state == MasterState::InDoubt)
        return {u"master-in-doubt"_s, Phrase(u"%1 may no longer be the master").arg(master.key().toString()), {}};
    if (!last.doubt.isEmpty())
        return {last.risk.rule.toString(), last.risk.text, remedyForDoubt(last.risk.rule, master.instance)};
    if (!master.observation.valid() && !last.unapplied.isEmpty())
        return {u"sql-thread-failed"_s,
                Phrase(u"the last commits of %1 are only in the relay log of %2, whose SQL thread has failed")
                    .arg(master.key().toString(), serverNames(last.unapplied)),
                Phrase(u"%1.").arg(last.remedy)};
    const auto isUsable = [&](const ServerPtr &replica) {
        return record.replicas.contains(replica->key()) && isAcknowledging(*replica)
            && replica->instance.replication.lastSqlErrno == 0;
    };
    // While the master is down, no replica is connected.
    if (master.observation.valid() && std::ranges::none_of(cluster.replicasOf(master.key()), isUsable))
        return {u"no-replica"_s, Phrase(u"no working replica acknowledges for %1").arg(master.key().toString()),
                u"Start replication on a replica, or add one."_s};
    for (const InstanceKey &key : last.intact) {
        if (hasSkipped(*cluster.find(key)))
            return {u"skipped"_s, skippedText(*cluster.find(key)),
                    u"Rebuild it, or compare its data and remove its tag baton-skipped."_s};
        if (hasServerFilters(*cluster.find(key)))
            return {
                u"filtered"_s,
                Phrase(
                    u"%1 acknowledges, and filters out part of the data, so it can neither take over nor pass on its transactions")
                    .arg(key.toString()),
                u"Remove binlog_do_db, binlog_ignore_db and replicate_events_marked_for_skip from its my.cnf, and restart it."_s};
    }
    return crashRisk(master);
}

/// Starting replication does not help a replica that could not acknowledge anyway.
Shortfall withUnfitReplica(Shortfall shortfall, const Cluster &cluster, const Server &master, const Policy &policy)
{
    if (shortfall.reason != u"alone" && shortfall.reason != u"no-replica")
        return shortfall;
    for (const ServerPtr &replica : cluster.replicasOf(master.key())) {
        if (const QString why = whyUnfit(*replica, policy);
            !why.isEmpty() && replica->observation.valid() && replica->instance.isReplicating())
            shortfall.remedy =
                Phrase(u"%1 cannot acknowledge, because %2. Change that, or start or add another replica.")
                    .arg(replica->key().toString(), why);
    }
    return shortfall;
}

/// What happens to commits once no replica is left to acknowledge them.
QString withoutAcknowledgers(DurabilityPolicy policy)
{
    return policy == DurabilityPolicy::Strict ? u"commits wait"_s : u"the master commits alone after a few seconds"_s;
}

QString lossOfServer(const Protection &protection, const LastCommit &last, qsizetype usable)
{
    if (!last.isManaged)
        return last.risk.text.isEmpty()
            ? u"If the master fails together with a replica, or is cut off with one, acknowledged writes can be lost."_s
            : u"If the master fails, acknowledged writes can be lost."_s;
    if (protection.reason == u"split-brain")
        return u"Each master lacks the writes of the other."_s;
    if (protection.reason == u"master-in-doubt")
        return u"No failover is possible until a person has named the master."_s;
    if (protection.blocksFailover)
        return u"If the master fails, writes stop until it is back or you accept a possible loss."_s;
    if (usable == 0 || protection.reason == u"filtered" || protection.reason == u"skipped")
        return u"If the master fails, there may be no replica that can take over."_s;
    const QString master = u"If the master fails, a failover loses nothing."_s;
    return usable > 1 ? master + u" If a replica fails, another one acknowledges."_s
                      : u"%1 If the only replica that can acknowledge fails, %2."_s.arg(
                          master, withoutAcknowledgers(protection.policy));
}

QString lossOfDataCenter(const Protection &protection, const Cluster &cluster, const Server &master)
{
    const QString &site = master.instance.dataCenter;
    if (std::ranges::none_of(cluster.servers, [&master](const ServerPtr &one) { return isRemote(*one, master); }))
        return {};
    if (protection.policy == DurabilityPolicy::Unmanaged)
        return u"If the data centre %1 is lost, acknowledged writes can be lost."_s.arg(site);
    return protection.survivesDataCenter
        ? u"If the data centre %1 is lost, a failover loses nothing, provided that Baton runs elsewhere."_s.arg(site)
        : u"If the data centre %1 is lost, writes stop until it is back or you accept a possible loss."_s.arg(site);
}

/// The replicas that acknowledge, or that Baton could make acknowledge.
qsizetype countUsable(const Cluster &cluster, const Server &master, const DurabilityRecord &record,
                      const Policy &policy)
{
    return std::ranges::count_if(cluster.replicasOf(master.key()), [&](const ServerPtr &replica) {
        return replica->observation.valid() && replica->instance.replication.ioThread != ThreadState::Stopped
            && replica->instance.replication.lastSqlErrno == 0 && mayAcknowledge(*replica, master, record, policy);
    });
}

} // namespace

bool hasWaitingCommits(const Server &master)
{
    return master.observation.valid() && master.instance.commits.waiting > 0 && unacknowledgedFor(master) >= 1s;
}

QString warningOfForget(const Server &server)
{
    const DurabilityRecord *record = server.marks.record->durability ? &*server.marks.record->durability : nullptr;
    if (!record || record->successor.isValid() || server.instance.replication.master.isValid())
        return {};
    return u"Baton no longer keeps the durability policy of %1, so its commits wait without a time limit when no replica "
           "acknowledges them. If it is the current master, run there: SET GLOBAL rpl_semi_sync_%2_enabled = OFF"_s.arg(
               server.key().toString(), server.instance.semiSync.sourceWords ? u"source"_s : u"master"_s);
}

QString toString(ProtectionState state)
{
    return state == ProtectionState::Protected ? u"protected"_s
        : state == ProtectionState::Alone      ? u"alone"_s
                                               : u"not-protected"_s;
}

Protection protectionOf(const Cluster &cluster, const Server &master, const Policy &policy)
{
    const ConfiguredDurability configured = configuredDurability(cluster, policy);
    const DurabilityRecord *record = durabilityOf(master);
    const LastCommit last = lastCommitOf(cluster, master);
    const Shortfall shortfall = record
        ? withUnfitReplica(underPolicy(cluster, master, *record, last), cluster, master, policy)
        : withoutPolicy(cluster, master, policy, configured);
    Protection protection{.configured = configured.policy,
                          .policy = record ? record->policy : DurabilityPolicy::Unmanaged,
                          .reason = shortfall.reason,
                          .why = shortfall.why,
                          .remedy = shortfall.remedy,
                          .blocksFailover = record
                              && (!last.doubt.isEmpty() || shortfall.reason == u"sql-thread-failed"
                                  || shortfall.reason == u"master-in-doubt"),
                          .commitsWait = hasWaitingCommits(master)};
    if (record && record->phase == DurabilityPhase::Alone)
        protection.state = ProtectionState::Alone;
    else if (record)
        protection.acknowledgers = record->replicas.keys();
    if (shortfall.reason.isEmpty()) {
        protection.state = ProtectionState::Protected;
        // A replica that is not recorded yet can acknowledge too.
        protection.survivesDataCenter = std::ranges::all_of(
            last.intact, [&](const InstanceKey &key) { return isRemote(*cluster.find(key), master); });
        for (const SharedPlace &place : sharedPlacesOf(cluster, master, record)) {
            if (!place.isRuledOut)
                protection.notes << toText(place);
        }
        if (protection.acknowledgers.size() == 1)
            protection.notes << Phrase(u"Only %1 acknowledges, so commits wait if it fails.")
                                    .arg(protection.acknowledgers.first().toString());
    }
    protection.ifServerFails =
        lossOfServer(protection, last, record ? countUsable(cluster, master, *record, policy) : 0);
    protection.ifDataCenterFails = lossOfDataCenter(protection, cluster, master);
    return protection;
}

Protection withoutLeader(Protection protection)
{
    if (protection.policy == DurabilityPolicy::Unmanaged)
        return protection;
    return {.configured = protection.configured,
            .policy = protection.policy,
            .state = protection.state == ProtectionState::Alone ? protection.state : ProtectionState::NotProtected,
            .reason = u"no-leader"_s,
            .why = u"no Baton node is the leader, so nobody keeps the policy"_s,
            .remedy = u"Start Baton's service."_s,
            .acknowledgers = protection.acknowledgers,
            .ifServerFails = protection.state == ProtectionState::Alone
                ? protection.ifServerFails
                : u"If the master fails, it is not replaced. If no replica acknowledges, commits wait."_s};
}

bool isKnownOnlyFromBackend(const Server &master)
{
    return master.instance.startedAt == 0 && durabilityOf(master) != nullptr;
}

Cluster asRecorded(Cluster cluster)
{
    const ServerPtr master = cluster.master();
    const auto wasProbed = [](const ServerPtr &server) { return server->instance.startedAt != 0; };
    if (!master || !isKnownOnlyFromBackend(*master) || std::ranges::any_of(cluster.servers, wasProbed))
        return cluster;
    ServerRecord record = *master->marks.record;
    DurabilityRecord durability = *durabilityOf(*master);
    durability.required.clear(); // the rows may be older than the record
    for (AckReplica &entry : durability.replicas)
        entry.binlogOfShortRun = 0;
    record.durability = durability;
    for (ServerPtr &server : cluster.servers) {
        Server changed = *server;
        if (server == master)
            changed.marks.record = SharedRecord(record);
        else
            changed.instance.startedAt = durability.replicas.value(server->key()).startedAt;
        server = std::make_shared<const Server>(std::move(changed));
    }
    return cluster;
}

QString stateText(const Protection &protection)
{
    return protection.state == ProtectionState::NotProtected
        ? u"not protected (%1)"_s.arg(protection.reason)
        : u"%1 (%2)"_s.arg(toString(protection.state), toString(protection.policy));
}

QStringList protectionLines(const Protection &protection)
{
    const QString why = protection.state == ProtectionState::Protected
        ? u"commits wait for %1%2"_s.arg(protection.acknowledgers.size() > 1 ? u"one of " : u"",
                                         serverNames(protection.acknowledgers))
        : QString(protection.why);
    QStringList lines{u"The cluster is %1: %2."_s.arg(stateText(protection), why),
                      protection.remedy.isEmpty() ? QString() : u"Remedy: "_s + protection.remedy,
                      protection.ifServerFails, protection.ifDataCenterFails};
    if (protection.commitsWait && protection.reason == u"restored")
        lines.prepend(u"Commits wait."_s);
    else if (protection.commitsWait && protection.policy == DurabilityPolicy::Strict)
        lines.prepend(u"Commits wait: %1."_s.arg(Phrase(u"start-acknowledging").then({u"leave-strict"})));
    lines.removeAll(QString());
    for (QString &line : lines)
        line = u"  "_s + printable(line);
    return lines;
}

QJsonObject toJson(const Protection &protection)
{
    QJsonArray acknowledgers;
    for (const InstanceKey &key : protection.acknowledgers)
        acknowledgers << key.toString();
    QJsonObject json{{u"configured"_s, toString(protection.configured)},
                     {u"policy"_s, toString(protection.policy)},
                     {u"state"_s, toString(protection.state)},
                     {u"reason"_s, protection.reason},
                     {u"acknowledgers"_s, acknowledgers},
                     {u"survivesDataCenter"_s, protection.survivesDataCenter},
                     {u"blocksFailover"_s, protection.blocksFailover},
                     {u"commitsWait"_s, protection.commitsWait},
                     {u"ifServerFails"_s, protection.ifServerFails},
                     {u"ifDataCenterFails"_s, protection.ifDataCenterFails},
                     {u"notes"_s, QJsonArray::fromStringList(protection.notes)}};
    insertPhrase(json, u"why"_s, protection.why);
    insertPhrase(json, u"remedy"_s, protection.remedy);
    return json;
}

Protection protectionFrom(const QJsonObject &json)
{
    const auto text = [&json](QStringView name) { return json[name].toString(); };
    Protection protection{.configured =
                              parseDurabilityPolicy(text(u"configured")).value_or(DurabilityPolicy::Unmanaged),
                          .policy = parseDurabilityPolicy(text(u"policy")).value_or(DurabilityPolicy::Unmanaged),
                          .reason = text(u"reason"),
                          .why = phraseIn(json, u"why"_s),
                          .remedy = phraseIn(json, u"remedy"_s),
                          .survivesDataCenter = json[u"survivesDataCenter"].toBool(),
                          .blocksFailover = json[u"blocksFailover"].toBool(),
                          .commitsWait = json[u"commitsWait"].toBool(),
                          .ifServerFails = text(u"ifServerFails"),
                          .ifDataCenterFails = text(u"ifDataCenterFails"),
                          .notes = json[u"notes"].toVariant().toStringList()};
    for (const ProtectionState state : {ProtectionState::Protected, ProtectionState::Alone}) {
        if (toString(state) == text(u"state"))
            protection.state = state;
    }
    for (const QJsonValue key : json[u"acknowledgers"].toArray())
        protection.acknowledgers << InstanceKey::fromString(key.toString()).valueOr({});
    return protection;
}

} // namespace baton
