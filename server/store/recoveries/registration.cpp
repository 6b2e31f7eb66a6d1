// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "model/planning/changes/clusterfence.h"
#include "server/store/recoveries/acknowledgements.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/tables/maintenancetable.h"
#include "server/store/tables/nodetable.h"
#include "server/store/tables/pausetable.h"

namespace baton {
namespace {

/// A recovery that stands in the way: still open, or in its block period.
struct Obstacle {
    Recovery recovery;
    bool open = false;                ///< not ended
    Duration left = Duration::zero(); ///< of its block period
};

/// Everything unacknowledged that is active or still has a plan in execution.
Result<QList<Recovery>> standing(Database &database)
{
    QList<Recovery> list;
    BATON_CHECK(database.read(
        QStringLiteral("select %1 from topology_recovery where acknowledged = 0 and (in_active_period = 1 "
                       "or (end_recovery is null and exists (select 1 from baton_plan where recovery_uid "
                       "= uid and state = 'open'))) order by recovery_id")
            .arg(recoveryColumns()),
        {}, [&](const Row &row) { list.append(recoveryFrom(row)); }));
    return list;
}

/// The server and those that were the master before it, as far back as these recoveries tell: after a failover the cluster bears its
/// successor's name.
QList<InstanceKey> mastersUpTo(const InstanceKey &failed, const QList<Recovery> &oldestFirst)
{
    QList<InstanceKey> masters{failed};
    for (auto r = oldestFirst.crbegin(); r != oldestFirst.crend(); ++r) {
        if (masters.contains(r->successor) && !masters.contains(r->oldMaster))
            masters.append(r->oldMaster);
    }
    return masters;
}

/// Whether a recovery makes a server of the cluster writeable: such recoveries must not follow each other without end.
bool opensServer(AnalysisCode code)
{
    const RecoveryClass kind = recoveryClassOf(code);
    return kind == RecoveryClass::Master || kind == RecoveryClass::NonWriteableMaster || kind == RecoveryClass::Other;
}

/// How long an ended recovery of the same class and cluster holds up this one. A repair must only not be repeated at once, and
/// commits that hang cannot wait.
Duration countsFor(const Recovery &ended, const InstanceKey &failed, AnalysisCode code, Duration period)
{
    constexpr Duration kMoment = 1min;
    if (opensServer(code))
        return period;
    const bool isRepeated =
        ended.oldMaster == failed && ended.code == code && code != AnalysisCode::LockedSemiSyncMaster;
    return isRepeated ? std::min(period, kMoment) : Duration::zero();
}

/// What was done lately, seen from a recovery that is to begin.
struct Lately {
    std::optional<Obstacle> open; ///< one that has not ended
    QList<Obstacle> counting;     ///< ended, in their block period; the one that leaves it last comes first
};

Lately latelyAmong(const QList<Recovery> &standing, const InstanceKey &failed, const QString &clusterName,
                   AnalysisCode code, Duration period, Wall now)
{
    Lately lately;
    const QList<InstanceKey> masters = mastersUpTo(failed, standing);
    for (const Recovery &r : standing) {
        const bool isOpen = r.end == Wall{};
        const bool isSameKind = recoveryClassOf(r.code) == recoveryClassOf(code)
            && (masters.contains(r.oldMaster) || masters.contains(r.successor)
                || (!clusterName.isEmpty() && r.clusterName == clusterName));
        if (isOpen && (r.oldMaster == failed || isSameKind)) {
            lately.open = Obstacle{r, true, std::max(r.start + period - now, Duration::zero())};
            return lately;
        }
        const Duration left = isSameKind ? r.start + countsFor(r, failed, code, period) - now : Duration::zero();
        if (!isOpen && r.active && left > Duration::zero())
            lately.counting.append(Obstacle{r, false, left});
    }
    std::stable_sort(lately.counting.begin(), lately.counting.end(),
                     [](const Obstacle &one, const Obstacle &other) { return one.left > other.left; });
    return lately;
}

/// The recovery that has to end, or to leave its block period, before this one may begin.
std::optional<Obstacle> obstacleIn(const Lately &lately, AnalysisCode code, const RecoveryBlock &block)
{
    if (lately.open)
        return lately.open;
    const qsizetype most = opensServer(code) ? std::max(1, block.failovers) : 1;
    return lately.counting.size() < most ? std::nullopt : std::optional(lately.counting.at(most - 1));
}

Result<bool> exists(Database &database, const QString &sql, const Binds &binds)
{
    BATON_TRY(rows, database.read(sql, binds, [](const Row &) {}));
    return rows > 0;
}

Registration refused(Gate gate, const QString &why)
{
    Registration result;
    result.gate = gate;
    result.why = why;
    return result;
}

Result<bool> hasFence(Database &database, const InstanceKey &server)
{
    return exists(
        database,
        QStringLiteral("select 1 from database_instance_tags where hostname = ? and port = ? and tag_name = ?"),
        {server.host, server.port, kFenceTag.toString()});
}

/// The marks that keep automation away from the failed server; nothing when there are none.
Result<std::optional<Registration>> refusedByMarks(Database &database, const Recovery &recovery)
{
    const QString name = recovery.oldMaster.toString();
    const Binds server = {recovery.oldMaster.host, recovery.oldMaster.port};
    BATON_TRY(downtimed,
              exists(database,
                     QStringLiteral("select 1 from database_instance_downtime where hostname = ? and port = "
                                    "? and downtime_active = 1 and end_timestamp > ?"),
                     Binds(server) << sqlTimeNotNull(recovery.start)));
    if (downtimed)
        return std::optional(refused(Gate::Downtimed, QStringLiteral("%1 is downtimed").arg(name)));
    BATON_TRY(maintained,
              exists(database,
                     QStringLiteral("select 1 from database_instance_maintenance where hostname = ? and "
                                    "port = ? and maintenance_active = 1 and ")
                         + kAskedFor,
                     server));
    if (maintained)
        return std::optional(refused(Gate::InMaintenance, QStringLiteral("%1 is in maintenance").arg(name)));
    BATON_TRY(fenced, hasFence(database, recovery.oldMaster));
    if (fenced)
        return std::optional(refused(Gate::NoCandidate, whyFenced(recovery.oldMaster)));
    BATON_TRY(disabled, exists(database, QStringLiteral("select 1 from global_recovery_disable"), {}));
    if (disabled)
        return std::optional(refused(Gate::GloballyDisabled, QStringLiteral("recoveries are globally disabled")));
    BATON_TRY(pauses, PauseTable(database).pauses(recovery.start));
    for (const auto &[master, pause] : pauses.asKeyValueRange()) {
        if (master == recovery.oldMaster || master.toString() == recovery.clusterName)
            return std::optional(refused(Gate::Paused, pausedBy(pause, recovery.clusterName).why));
    }
    return std::optional<Registration>();
}

/// Two nodes may both believe that they lead, while one of them is suspended or cut off: the lease decides.
Result<std::optional<Registration>> refusedByLease(Database &database, const Recovery &recovery)
{
    NodeTable nodes(database);
    BATON_TRY(renewed, nodes.renew({recovery.nodeHost, recovery.nodeToken}));
    if (renewed)
        return std::optional<Registration>();
    BATON_TRY(active, nodes.active());
    return std::optional(refused(Gate::NotLeader,
                                 active ? QStringLiteral("%1 leads now (since %2); the leader recovers")
                                              .arg(active->host, toSqlText(active->firstSeen))
                                        : QStringLiteral("no node leads at the moment; the next leader recovers")));
}

Registration refusedBy(const Obstacle &in)
{
    Registration result =
        refused(in.open ? Gate::RecoveryInProgress : Gate::AntiFlapping,
                in.open ? QStringLiteral("recovery %1 of %2 (%3) has not ended")
                              .arg(in.recovery.uid, in.recovery.oldMaster.toString(), toString(in.recovery.code))
                        : QStringLiteral("recovery %1 of %2 (%3) is in its block period for another %4")
                              .arg(in.recovery.uid, in.recovery.oldMaster.toString(), toString(in.recovery.code),
                                   toHumanText(in.left)));
    result.blockingUid = in.recovery.uid;
    result.blockLeft = in.left;
    return result;
}

Status noteBlocked(Database &database, const Recovery &recovery, const Obstacle &in)
{
    const QStringList keys = {QStringLiteral("hostname"), QStringLiteral("port")};
    BATON_CHECK(
        database.write(database.upsertSql(QStringLiteral("blocked_topology_recovery"), keys,
                                          keys
                                              + QStringList{QStringLiteral("cluster_name"), QStringLiteral("analysis"),
                                                            QStringLiteral("last_blocked_timestamp"),
                                                            QStringLiteral("blocking_recovery_id")}),
                       {recovery.oldMaster.host, recovery.oldMaster.port, sqlText(recovery.clusterName),
                        toString(recovery.code), sqlTimeNotNull(recovery.start), in.recovery.id}));
    return Done{};
}

} // namespace

Result<std::optional<BlockingRecovery>> RecoveryTable::blocking(const InstanceKey &failed, const QString &clusterName,
                                                                AnalysisCode code, const RecoveryBlock &block, Wall now)
{
    BATON_TRY(recoveries, standing());
    const auto found = obstacleIn(latelyAmong(recoveries, failed, clusterName, code, block.period, now), code, block);
    if (!found)
        return std::optional<BlockingRecovery>();
    return std::optional(BlockingRecovery{found->recovery.uid, found->left, found->open});
}

Result<bool> RecoveryTable::isFenced(const InstanceKey &server)
{
    return hasFence(m_database, server);
}

Result<QList<Recovery>> RecoveryTable::standing()
{
    return baton::standing(m_database);
}

void heldUpBy(const QList<Recovery> &standing, const Cluster &cluster, const RecoveryBlock &block, Wall now,
              GateContext &context)
{
    constexpr auto kDeath = AnalysisCode::DeadMaster;
    const ServerPtr master = cluster.master();
    const auto found = master
        ? obstacleIn(latelyAmong(standing, master->key(), cluster.name, kDeath, block.period, now), kDeath, block)
        : std::nullopt;
    if (!found || found->open)
        return;
    context.blockingUid = found->recovery.uid;
    context.blockLeft = found->left;
}

Status RecoveryTable::renewBlocked(const InstanceKey &failed, Wall now)
{
    BATON_CHECK(m_database.write(QStringLiteral("update blocked_topology_recovery set last_blocked_timestamp = ? where "
                                                "hostname = ? and port = ?"),
                                 {sqlTimeNotNull(now), failed.host, failed.port}));
    return Done{};
}

Result<Registration> RecoveryTable::registerRecovery(const Recovery &recovery, const RegistrationRules &rules)
{
    if (recovery.uid.isEmpty() || !recovery.oldMaster.isValid() || recovery.start == Wall{})
        return Error{ErrorCode::InvalidArgument, QStringLiteral("a recovery needs a uid, a server and a start")};
    Registration result;
    RecoveryFilter byUid;
    byUid.uid = recovery.uid;
    const Status done = m_database.transaction([&]() -> Status {
        BATON_TRY(stored, list(byUid));
        if (!stored.isEmpty()) {
            result.registered = true;
            result.recovery = stored.first();
            return Done{};
        }
        if (rules.leased) {
            BATON_TRY(deposed, refusedByLease(m_database, recovery));
            if (deposed) {
                result = *deposed;
                return Done{};
            }
        }
        if (!rules.forced) {
            BATON_TRY(marked, refusedByMarks(m_database, recovery));
            if (marked) {
                result = *marked;
                return Done{};
            }
        }
        BATON_TRY(recoveries, standing());
        const Lately lately = latelyAmong(recoveries, recovery.oldMaster, recovery.clusterName, recovery.code,
                                          rules.block.period, recovery.start);
        const auto found = obstacleIn(lately, recovery.code, rules.block);
        if (found && (found->open || !rules.forced)) {
            result = refusedBy(*found);
            return noteBlocked(m_database, recovery, *found);
        }
        if (rules.forced)
            BATON_CHECK(supersedeRecoveries(m_database, recovery));
        BATON_TRY(id, insert(recovery));
        result.registered = true;
        result.recovery = recovery;
        result.recovery.number = int(lately.counting.size()) + 1;
        result.recovery.id = id;
        result.recovery.active = true;
        return Done{};
    });
    return done.ok() ? Result<Registration>(result) : done.error();
}

Result<bool> RecoveryTable::isLedByOtherThan(const QString &nodeToken)
{
    BATON_TRY(active, NodeTable(m_database).active());
    return active && active->token != nodeToken;
}

} // namespace baton
