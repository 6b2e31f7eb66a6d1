// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/protection.h"

#include "model/durability/eligibility.h"
#include "model/durability/lastcommit.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct Shortfall {
    QString reason, why, remedy;
};

Shortfall withoutPolicy(const Cluster &cluster, const Server &master, const Policy &policy,
                        const ConfiguredDurability &configured)
{
    if (configured.policy == DurabilityPolicy::Unmanaged)
        return {u"unmanaged"_s, u"the cluster has no durability policy"_s, u"Set Durability to lossless."_s};
    if (const QString why = whyNoPolicy(cluster, master, policy); !why.isEmpty())
        return {u"unsupported"_s, u"the cluster stays unmanaged, because %1"_s.arg(why), {}};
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

Shortfall crashRisk(const Instance &master)
{
    const QString name = master.key.toString();
    const CrashSafety &safety = master.crashSafety;
    if (!safety.syncsBinlog || !safety.flushesLog)
        return {u"not-durable"_s, u"%1 can lose commits in a crash of its host"_s.arg(name),
                u"Set sync_binlog=1 and innodb_flush_log_at_trx_commit=1."_s};
    if (safety.truncatesBinlog)
        return {u"truncates-binlog"_s,
                u"%1 can remove acknowledged commits from its binary log when it restarts"_s.arg(name),
                u"Remove init_rpl_role from my.cnf, and restart the server."_s};
    return {};
}

Shortfall underPolicy(const Cluster &cluster, const Server &master, const DurabilityRecord &record)
{
    const LastCommit last = lastCommitOf(cluster, master);
    const QString reason = last.risk.rule.toString();
    if (reason == u"starts-writable")
        return {reason, last.risk.text, u"Set read_only=ON in my.cnf."_s};
    if (reason == u"alone")
        return {reason, last.risk.text, u"Start replication on a replica, or add one."_s};
    if (!last.doubt.isEmpty())
        return {reason, last.risk.text, {}};
    const auto isUsable = [&](const ServerPtr &replica) {
        return record.replicas.contains(replica->key()) && isAcknowledging(*replica)
            && replica->instance.replication.lastSqlErrno == 0;
    };
    // While the master is down, no replica is connected.
    if (master.observation.valid() && std::ranges::none_of(cluster.replicasOf(master.key()), isUsable))
        return {u"no-replica"_s, u"no working replica acknowledges for %1"_s.arg(master.key().toString()),
                u"Start replication on a replica, or add one."_s};
    return crashRisk(master.instance);
}

} // namespace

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
    const Shortfall shortfall =
        record ? underPolicy(cluster, master, *record) : withoutPolicy(cluster, master, policy, configured);
    Protection protection{
        configured.policy, DurabilityPolicy::Unmanaged, ProtectionState::NotProtected, shortfall.reason, shortfall.why,
        shortfall.remedy};
    if (!record)
        return protection;
    protection.policy = record->policy;
    if (record->phase == DurabilityPhase::Alone) {
        protection.state = ProtectionState::Alone;
        return protection;
    }
    protection.acknowledgers = record->replicas.keys();
    if (shortfall.reason.isEmpty()) {
        protection.state = ProtectionState::Protected;
        protection.survivesDataCenter = std::ranges::all_of(
            protection.acknowledgers, [&](const InstanceKey &key) { return isRemote(*cluster.find(key), master); });
    }
    return protection;
}

} // namespace baton
