// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/recoveries/plantable.h"

#include "model/json/jsontext.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/repair/repairplan.h"
#include "server/store/raft/storecommands.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/serverrecordtable.h"

#include <array>

namespace baton {
namespace {

const QStringList kStepKeys = {QStringLiteral("recovery_uid"), QStringLiteral("revision"), QStringLiteral("step_id"),
                               QStringLiteral("kind"), QStringLiteral("target")};
const QStringList kStepValues = {QStringLiteral("stage"),    QStringLiteral("state"),   QStringLiteral("started_at"),
                                 QStringLiteral("ended_at"), QStringLiteral("took_us"), QStringLiteral("outcome"),
                                 QStringLiteral("prior"),    QStringLiteral("step")};

/// In the order of the enumeration.
constexpr std::array<QStringView, 6> kStates{u"open", u"done", u"failed", u"undone", u"superseded", u"shadow"};

/// A single step is written as a plan that has nothing else: one codec for steps, wherever they are stored.
QString stepText(const Step &step)
{
    Plan plan;
    plan.stages.append(Stage{{}, {step}, false, false});
    return jsonText(toJson(plan));
}

Step stepFrom(const QString &text)
{
    const auto plan = planFromJson(jsonFrom(text));
    return plan.ok() && !plan->stages.isEmpty() && !plan->stages.first().steps.isEmpty()
        ? plan->stages.first().steps.first()
        : Step{};
}

StepRecord recordFrom(const Row &row)
{
    StepRecord record;
    record.recoveryUid = row.text(0);
    record.stage = int(row.number(1));
    record.step = stepFrom(row.text(2));
    record.state = stepStateFrom(row.text(3));
    record.started = fromMicroseconds(row.number(4));
    record.ended = fromMicroseconds(row.number(5));
    record.took = Duration(row.number(6));
    record.outcome = row.text(7);
    record.prior = jsonFrom(row.text(8));
    return record;
}

Status insertPlan(Database &database, const QString &uid, int revision, const Plan &plan, Wall at, PlanState state)
{
    BATON_CHECK(database.write(
        QStringLiteral("insert into baton_plan (recovery_uid, revision, version, kind, hash, json, state, "
                       "created_at) values (?, ?, ?, ?, ?, ?, ?, ?)"),
        {uid, revision, Plan::kVersion, sqlText(plan.kind), sqlText(plan.hash()), jsonText(toJson(plan)),
         toString(state), toMicroseconds(at)}));
    return Done{};
}

/// 0 when there is no plan of the uid.
Result<int> newestRevision(Database &database, const QString &uid)
{
    int revision = 0;
    BATON_CHECK(
        database.read(QStringLiteral("select coalesce(max(revision), 0) from baton_plan where recovery_uid = ?"), {uid},
                      [&](const Row &row) { revision = int(row.number(0)); }));
    return revision;
}

/// orchestrator's locks need an end; those of a plan are released with the plan.
constexpr Duration kHeldAtMost = std::chrono::hours(365 * 24);

Error noPlan(const QString &uid)
{
    return {ErrorCode::NotFound, QStringLiteral("no plan is recorded for %1").arg(uid)};
}

/// Without a quorum a plan ends here, also past its point of no return: the next leader goes on with it at once.
Status goOnAfter(ReplicatedLog &log, const StoreCommand &record)
{
    return statusOf(log.commitWhileLeading(record), ErrorCode::Forbidden);
}

/// Whether the step is about to change something other than the backend. A step on a server first records the state that it found.
bool actsOutside(const StepRecord &record)
{
    using enum StepKind;
    const StepKind kind = record.step.kind;
    return !record.prior.isEmpty() || kind == RunHooks || kind == HoldTraffic || kind == ReleaseTraffic;
}

/// A master that is replaced during a rebuild rejoins at once, because commits may wait for it, and a copy can take hours. The server that
/// is being rebuilt has no replicas, so no replication loop can result.
bool isRejoinBesideRebuilds(const Plan &plan, const QList<Plan> &open)
{
    const QList<InstanceKey> changed = changedBy(plan);
    const auto allowsIt = [&changed](const Plan &other) {
        return other.order.command == kRebuildCommand
            || std::ranges::none_of(changed, [&other](const InstanceKey &key) { return other.stays.contains(key); });
    };
    return plan.order.command == kRejoinCommand && std::ranges::all_of(open, allowsIt);
}

} // namespace

QString toString(PlanState state)
{
    return kStates[size_t(state)].toString();
}

Result<PlanState> parsePlanState(const QString &text)
{
    const auto found = std::find(kStates.begin(), kStates.end(), text);
    if (found == kStates.end())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("\"%1\" is no state of a plan").arg(text), 0};
    return PlanState(found - kStates.begin());
}

/// The limit in SQL: a process whose newest record is older is taken for dead.
QString PlanTable::silentSince() const
{
    return QStringLiteral("%1 - %2").arg(now()).arg(kSilence.count());
}

QString PlanTable::now() const
{
    return m_database.nowSql();
}

Error PlanTable::taken(const QString &uid)
{
    QString host;
    (void)m_database.read(QStringLiteral("select hostname from baton_plan_owner where recovery_uid = ?"), {uid},
                          [&](const Row &row) { host = row.text(0); });
    return {ErrorCode::Forbidden,
            host.isEmpty() ? QStringLiteral("another process has taken this plan over, and ended it")
                           : QStringLiteral("another process (on %1) goes on with this plan").arg(host)};
}

Status PlanTable::renew(const QString &uid)
{
    if (!m_owner)
        return Done{};
    BATON_TRY(renewed,
              m_database.write(QStringLiteral("update baton_plan_owner set heartbeat = %1 where recovery_uid = ? and "
                                              "hostname = ? and token = ?")
                                   .arg(now()),
                               {uid, m_owner->host, m_owner->token}));
    return renewed.rows > 0 ? Status(Done{}) : Status(taken(uid));
}

Status PlanTable::recorded(const QString &uid, Sync sync, const std::function<Status()> &body)
{
    const auto renewAndStore = [&]() -> Status {
        BATON_CHECK(renew(uid));
        return body();
    };
    return m_database.transaction(renewAndStore, sync);
}

Status PlanTable::stillOurs(const QString &uid)
{
    if (ReplicatedLog *log = m_database.log())
        return goOnAfter(*log, storeCommand(StoreOperation::RenewPlan, m_owner, uid));
    const Status renewed = recorded(uid, Sync::Later, [] { return Status(Done{}); });
    if (renewed.ok() || renewed.error().code != ErrorCode::Storage || !m_owner)
        return renewed;
    // A backend that cannot be written, because it is full or read-only, may still be read.
    BATON_TRY(
        rows,
        m_database.read(
            QStringLiteral("select 1 from baton_plan_owner where recovery_uid = ? and hostname = ? and token = ?"),
            {uid, m_owner->host, m_owner->token}, [](const Row &) {}));
    return rows > 0 ? Status(Done{}) : Status(taken(uid));
}

Status PlanTable::own(const QString &uid)
{
    if (!m_owner)
        return Done{};
    BATON_CHECK(m_database.write(QStringLiteral("insert into baton_plan_owner (recovery_uid, hostname, token, "
                                                "is_service, heartbeat) values (?, ?, ?, ?, %1)")
                                     .arg(now()),
                                 {uid, m_owner->host, m_owner->token, m_owner->isService ? 1 : 0}));
    return Done{};
}

/// Conflict when another plan holds one of the servers: says whose it is, since when and for what.
Status PlanTable::refuseHeld(const QString &uid, const QList<InstanceKey> &servers)
{
    QString held;
    BATON_CHECK(m_database.read(
        QStringLiteral("select m.hostname, m.port, m.owner, m.reason, m.begin_timestamp from baton_plan_server s join "
                       "database_instance_maintenance m on m.database_instance_maintenance_id = s.maintenance_id "
                       "where m.maintenance_active = 1 and s.recovery_uid <> ? order by s.maintenance_id"),
        {uid}, [&](const Row &row) {
            const InstanceKey key{row.text(0), int(row.number(1))};
            if (held.isEmpty() && servers.contains(key))
                held = QStringLiteral("%1 is being changed by %2 since %3 (%4); try again when that has ended")
                           .arg(key.toString(), row.text(2), toSqlText(row.time(4)), row.text(3));
        }));
    return held.isEmpty() ? Status(Done{}) : Status(Error{ErrorCode::Conflict, held, 0});
}

/// Conflict when an open change by hand needs one of the servers to stay below its master: moving it could close a ring.
Status PlanTable::refuseNeeded(const QString &uid, const QList<InstanceKey> &servers)
{
    QString needed;
    BATON_CHECK(m_database.read(
        QStringLiteral(
            "select json, created_at from baton_plan where state = 'open' and kind = 'change' and recovery_uid <> ?"),
        {uid}, [&](const Row &row) {
            const Plan other = planFromJson(jsonFrom(row.text(0))).valueOr({});
            const auto stays = std::find_if(servers.cbegin(), servers.cend(),
                                            [&](const InstanceKey &key) { return other.stays.contains(key); });
            if (needed.isEmpty() && stays != servers.cend())
                needed =
                    QStringLiteral("%1 has to stay where it is while %2 changes the topology since %3 (%4); try again "
                                   "when that has ended")
                        .arg(stays->toString(), other.order.by, toSqlText(fromMicroseconds(row.number(1))),
                             other.summary);
        }));
    return needed.isEmpty() ? Status(Done{}) : Status(Error{ErrorCode::Conflict, needed, 0});
}

/// Conflict when one of the servers is in maintenance, by an operator or by orchestrator.
Status PlanTable::refuseMaintained(const QList<InstanceKey> &servers)
{
    QString locked;
    BATON_CHECK(m_database.read(
        QStringLiteral("select hostname, port, owner, reason, begin_timestamp from database_instance_maintenance where "
                       "maintenance_active = 1 order by database_instance_maintenance_id"),
        {}, [&](const Row &row) {
            const InstanceKey key{row.text(0), int(row.number(1))};
            if (locked.isEmpty() && servers.contains(key))
                locked =
                    QStringLiteral(
                        "%1 is in maintenance by %2 since %3 (%4); when that work is done, run `baton end-maintenance %1`")
                        .arg(key.toString(), row.text(2), toSqlText(row.time(4)), row.text(3));
        }));
    return locked.isEmpty() ? Status(Done{}) : Status(Error{ErrorCode::Conflict, locked, 0});
}

/// Whether the plan may begin beside those that are open.
Status PlanTable::admit(const QString &uid, const Plan &plan)
{
    if (!plan.isChange())
        return refuseHeld(uid, serversOf(plan));
    // Makes two changes wait for each other here, so that neither looks before the other one is recorded. SQLite has one writer
    // anyway.
    if (m_database.engine() != Engine::Sqlite)
        BATON_CHECK(
            m_database.read(QStringLiteral("select version from baton_schema for update"), {}, [](const Row &) {}));
    const QList<InstanceKey> changed = changedBy(plan);
    BATON_CHECK(refuseHeld(uid, changed + plan.stays));
    if (const Status unneeded = refuseNeeded(uid, changed); !unneeded.ok()) {
        // Nodes that do not know repairs would refuse this, and all raft nodes must decide alike.
        BATON_TRY(open, openPlans());
        if (unneeded.error().code != ErrorCode::Conflict || !storesRepairs() || !isRejoinBesideRebuilds(plan, open))
            return unneeded;
    }
    return refuseMaintained(changed);
}

/// Locks the plan's servers in orchestrator's own table, so that its commands keep away too. A server that is in maintenance
/// already needs no second lock.
Status PlanTable::hold(const QString &uid, const Plan &plan, Wall at)
{
    if (!m_owner)
        return Done{};
    QList<InstanceKey> servers = changedBy(plan);
    BATON_CHECK(m_database.read(QStringLiteral("select hostname, port from database_instance_maintenance where "
                                               "maintenance_active = 1"),
                                {}, [&](const Row &row) {
                                    servers.removeAll({row.text(0), int(row.number(1))});
                                }));
    if (servers.isEmpty())
        return Done{};
    // One statement for all of them: a failover waits for this.
    QStringList rows;
    Binds binds;
    BATON_TRY(id,
              m_database.nextId(QStringLiteral("database_instance_maintenance"),
                                QStringLiteral("database_instance_maintenance_id")));
    for (const InstanceKey &key : std::as_const(servers)) {
        rows << QStringLiteral("(?, ?, ?, 1, ?, ?, ?, ?, ?, ?, 0)");
        binds << (id.isNull() ? id : QVariant(id.toLongLong() + rows.size() - 1)) << key.host << key.port
              << sqlTimeNotNull(at) << sqlTimeNotNull(at + kHeldAtMost)
              << sqlText(plan.order.by.isEmpty() ? m_owner->host : plan.order.by) << sqlText(plan.summary)
              << m_owner->host << m_owner->token;
    }
    BATON_CHECK(m_database.write(
        QStringLiteral("insert into database_instance_maintenance (database_instance_maintenance_id, hostname, port, "
                       "maintenance_active, begin_timestamp, end_timestamp, owner, reason, "
                       "processing_node_hostname, processing_node_token, explicitly_bounded) "
                       "values ")
            + rows.join(QStringLiteral(", ")),
        binds));
    BATON_CHECK(m_database.write(
        QStringLiteral(
            "insert into baton_plan_server (maintenance_id, recovery_uid) select "
            "database_instance_maintenance_id, ? from database_instance_maintenance where maintenance_active "
            "= 1 and processing_node_token = ? and database_instance_maintenance_id not in (select "
            "maintenance_id from baton_plan_server)"),
        {uid, m_owner->token}));
    return Done{};
}

Status PlanTable::savePlan(const QString &uid, const Plan &plan, Wall at, PlanState state, Holding holding)
{
    if (ReplicatedLog *log = m_database.log())
        return statusOf(log->commit(storeCommand(StoreOperation::SavePlan, m_owner, uid, plan, at, toString(state),
                                                 holding == Holding::Servers, storesRepairs())));
    return m_database.transaction([&]() -> Status {
        BATON_TRY(revision, newestRevision(m_database, uid));
        if (revision > 0)
            return Error{ErrorCode::Conflict, QStringLiteral("%1 has a plan already").arg(uid)};
        if (state == PlanState::Open) {
            BATON_CHECK(admit(uid, plan));
            BATON_CHECK(own(uid));
            if (holding == Holding::Servers)
                BATON_CHECK(hold(uid, plan, at));
        }
        return insertPlan(m_database, uid, 1, plan, at, state);
    });
}

Status PlanTable::replacePlan(const QString &uid, const Plan &plan, Wall at)
{
    if (ReplicatedLog *log = m_database.log())
        return goOnAfter(*log, storeCommand(StoreOperation::ReplacePlan, m_owner, uid, plan, at));
    return recorded(uid, Sync::Later, [&]() -> Status {
        BATON_TRY(revision, newestRevision(m_database, uid));
        if (revision == 0)
            return noPlan(uid);
        BATON_CHECK(
            m_database.write(QStringLiteral("update baton_plan set state = ?, closed_at = ? where recovery_uid = ? and "
                                            "state = 'open'"),
                             {toString(PlanState::Superseded), toMicroseconds(at), uid}));
        BATON_CHECK(refuseHeld(uid, serversOf(plan)));
        BATON_CHECK(hold(uid, plan, at));
        return insertPlan(m_database, uid, revision + 1, plan, at, PlanState::Open);
    });
}

Result<Plan> PlanTable::plan(const QString &uid)
{
    QString text;
    BATON_TRY(
        rows,
        m_database.read(QStringLiteral("select json from baton_plan where recovery_uid = ? order by revision desc "
                                       "limit 1"),
                        {uid}, [&](const Row &row) { text = row.text(0); }));
    return rows == 0 ? noPlan(uid) : planFromJson(jsonFrom(text));
}

Result<QList<Plan>> PlanTable::openPlans()
{
    QList<Plan> plans;
    BATON_CHECK(m_database.read(QStringLiteral("select json from baton_plan where state = 'open'"), {},
                                [&](const Row &row) { plans << planFromJson(jsonFrom(row.text(0))).valueOr({}); }));
    return plans;
}

Result<QList<std::pair<Plan, Wall>>> PlanTable::openPlansSince()
{
    QList<std::pair<Plan, Wall>> plans;
    BATON_CHECK(m_database.read(
        QStringLiteral("select json, (select min(created_at) from baton_plan earlier where "
                       "earlier.recovery_uid = baton_plan.recovery_uid) from baton_plan where state = 'open'"),
        {}, [&](const Row &row) {
            plans.append({planFromJson(jsonFrom(row.text(0))).valueOr({}), fromMicroseconds(row.number(1))});
        }));
    return plans;
}

Result<QList<RunningPlan>> PlanTable::runningPlans()
{
    QList<RunningPlan> plans;
    BATON_CHECK(m_database.read(QStringLiteral("select recovery_uid, json from baton_plan where state = 'open'"), {},
                                [&](const Row &row) {
                                    plans.append({row.text(0), planFromJson(jsonFrom(row.text(1))).valueOr({})});
                                }));
    for (RunningPlan &running : plans) {
        if (!running.plan.successor.isValid() && running.plan.order.command != kRebuildCommand)
            continue;
        BATON_TRY(records, steps(running.uid));
        running.steps = records;
    }
    return plans;
}

Result<QStringList> PlanTable::repairsOf(const QList<InstanceKey> &servers)
{
    BATON_TRY(plans, runningPlans());
    const auto isNamed = [&servers](const InstanceKey &key) { return servers.contains(key); };
    QStringList uids;
    for (const RunningPlan &running : std::as_const(plans)) {
        if (isRepairPlan(running.plan) && std::ranges::any_of(changedBy(running.plan), isNamed))
            uids << running.uid;
    }
    return uids;
}

Result<bool> PlanTable::interruptRepairs(const QList<InstanceKey> &servers, Wall at)
{
    BATON_TRY(uids, repairsOf(servers));
    for (const QString &uid : std::as_const(uids)) {
        const Status closed = closePlan(uid, PlanState::Failed, at);
        if (!closed.ok() && closed.error().code != ErrorCode::NotFound)
            return closed.error();
    }
    return !uids.isEmpty();
}

Result<QList<Step>> PlanTable::stepsDoneSince(const InstanceKey &server, Wall since)
{
    QList<Step> done;
    BATON_CHECK(m_database.read(
        QStringLiteral("select s.step from baton_step s join baton_plan p on p.recovery_uid = s.recovery_uid where "
                       "s.target = ? and s.state = 'done' and s.started_at > ? and p.state = 'done' order by s.seq"),
        {sqlText(keyToText(server)), toMicroseconds(since)}, [&](const Row &row) { done << stepFrom(row.text(0)); }));
    return done;
}

Result<bool> PlanTable::isBeingPromoted(const InstanceKey &server)
{
    BATON_TRY(plans, openPlans());
    return std::ranges::any_of(plans, [&server](const Plan &plan) { return plan.successor == server; });
}

Result<StoredRecord> PlanTable::recordOf(const InstanceKey &server)
{
    return ServerRecordTable(m_database).read(server);
}

Result<StoredCluster> PlanTable::clusterRecord(const QString &id)
{
    return ClusterRecordTable(m_database).read(id);
}

Status PlanTable::beginStep(const StepRecord &record)
{
    if (ReplicatedLog *log = m_database.log())
        return goOnAfter(*log, storeCommand(StoreOperation::BeginStep, m_owner, record));
    return recorded(record.recoveryUid, actsOutside(record) ? Sync::Shared : Sync::Later, [&]() -> Status {
        BATON_TRY(revision, newestRevision(m_database, record.recoveryUid));
        BATON_CHECK(
            m_database.write(m_database.upsertSql(QStringLiteral("baton_step"), kStepKeys, kStepKeys + kStepValues),
                             {record.recoveryUid, revision, record.step.id, toString(record.step.kind),
                              sqlText(keyToText(record.step.target)), record.stage, toString(record.state),
                              toMicroseconds(record.started), QVariant(QMetaType(QMetaType::LongLong)), 0,
                              sqlText(record.outcome), jsonText(record.prior), stepText(record.step)}));
        return Done{};
    });
}

Status PlanTable::endStep(const StepRecord &record)
{
    if (ReplicatedLog *log = m_database.log())
        return log->append(storeCommand(StoreOperation::EndStep, m_owner, record));
    // A step of an earlier revision may end after its plan was replaced: a checkpoint does.
    return recorded(record.recoveryUid, Sync::Later, [&]() -> Status {
        qint64 seq = 0;
        BATON_TRY(
            begun,
            m_database.read(QStringLiteral("select seq from baton_step where recovery_uid = ? and step_id = ? and "
                                           "kind = ? and target = ? order by revision desc limit 1"),
                            {record.recoveryUid, record.step.id, toString(record.step.kind),
                             sqlText(keyToText(record.step.target))},
                            [&](const Row &row) { seq = row.number(0); }));
        if (begun == 0)
            return Error{ErrorCode::NotFound,
                         QStringLiteral("step %1 of %2 never began").arg(record.step.id).arg(record.recoveryUid)};
        BATON_CHECK(m_database.write(QStringLiteral("update baton_step set state = ?, ended_at = ?, took_us = ?, "
                                                    "outcome = ?, prior = ? where seq = ?"),
                                     {toString(record.state), toMicroseconds(record.ended), qint64(record.took.count()),
                                      sqlText(record.outcome), jsonText(record.prior), seq}));
        return Done{};
    });
}

Result<QList<StepRecord>> PlanTable::steps(const QString &uid)
{
    QList<StepRecord> records;
    BATON_CHECK(m_database.read(
        QStringLiteral("select recovery_uid, stage, step, state, started_at, coalesce(ended_at, 0), took_us, "
                       "outcome, prior from baton_step where recovery_uid = ? order by seq"),
        {uid}, [&](const Row &row) { records.append(recordFrom(row)); }));
    return records;
}

Result<QList<UnfinishedPlan>> PlanTable::unfinished()
{
    QList<UnfinishedPlan> plans;
    const Status done = m_database.snapshot([&]() -> Status {
        plans.clear();
        QStringList uids;
        BATON_CHECK(m_database.read(
            QStringLiteral("select p.recovery_uid from baton_plan p left join baton_plan_owner o on o.recovery_uid = "
                           "p.recovery_uid where p.state = 'open' and (o.heartbeat is null or o.token = ? or "
                           "o.heartbeat < %1) order by p.created_at, p.recovery_uid")
                .arg(silentSince()),
            {m_owner ? m_owner->token : QString()}, [&](const Row &row) { uids.append(row.text(0)); }));
        for (const QString &uid : uids) {
            UnfinishedPlan left;
            left.uid = uid;
            BATON_TRY(newest, plan(uid));
            left.plan = newest;
            BATON_TRY(records, steps(uid));
            left.steps = records;
            RecoveryFilter filter;
            filter.uid = uid;
            BATON_TRY(recoveries, RecoveryTable(m_database).list(filter));
            if (!recoveries.isEmpty())
                left.recovery = recoveries.first();
            plans.append(left);
        }
        return Done{};
    });
    return done.ok() ? Result<QList<UnfinishedPlan>>(plans) : done.error();
}

Result<bool> PlanTable::claimPlan(const QString &uid)
{
    if (!m_owner)
        return true;
    if (ReplicatedLog *log = m_database.log()) {
        const Outcome claimed = log->commit(storeCommand(StoreOperation::ClaimPlan, m_owner, uid));
        BATON_CHECK(statusOf(claimed));
        return claimed.result[u"isOurs"].toBool();
    }
    bool isOurs = false;
    const Status done = m_database.transaction([&]() -> Status {
        BATON_TRY(
            taken,
            m_database.write(QStringLiteral("update baton_plan_owner set hostname = ?, token = ?, is_service = ?, "
                                            "heartbeat = %1 where recovery_uid = ? and (token = ? or heartbeat < "
                                            "%2)")
                                 .arg(now(), silentSince()),
                             {m_owner->host, m_owner->token, m_owner->isService ? 1 : 0, uid, m_owner->token}));
        isOurs = taken.rows > 0;
        if (isOurs)
            return Done{};
        // Plans that were made before plans had owners have no row.
        BATON_TRY(owned,
                  m_database.read(QStringLiteral("select 1 from baton_plan_owner where recovery_uid = ?"), {uid},
                                  [](const Row &) {}));
        isOurs = owned == 0;
        return isOurs ? own(uid) : Status(Done{});
    });
    return done.ok() ? Result<bool>(isOurs) : done.error();
}

Status PlanTable::freeServicesPlans()
{
    BATON_CHECK(m_database.write(QStringLiteral("update baton_plan_owner set heartbeat = 0 where is_service = 1 and "
                                                "token <> ?"),
                                 {m_owner ? m_owner->token : QString()}));
    return Done{};
}

Status PlanTable::closePlan(const QString &uid, PlanState state, Wall at)
{
    if (ReplicatedLog *log = m_database.log())
        return statusOf(log->commit(storeCommand(StoreOperation::ClosePlan, uid, toString(state), at)));
    return m_database.transaction([&]() -> Status {
        BATON_TRY(written,
                  m_database.write(QStringLiteral("update baton_plan set state = ?, closed_at = ? where recovery_uid = "
                                                  "? and state = 'open'"),
                                   {toString(state), toMicroseconds(at), uid}));
        if (written.rows == 0)
            return noPlan(uid);
        BATON_CHECK(m_database.write(
            QStringLiteral(
                "update database_instance_maintenance set maintenance_active = null, end_timestamp = ? where "
                "maintenance_active = 1 and database_instance_maintenance_id in (select maintenance_id from "
                "baton_plan_server where recovery_uid = ?)"),
            {sqlTimeNotNull(at), uid}));
        BATON_CHECK(m_database.write(QStringLiteral("delete from baton_plan_server where recovery_uid = ?"), {uid}));
        BATON_CHECK(m_database.write(QStringLiteral("delete from baton_plan_owner where recovery_uid = ?"), {uid}));
        return Done{};
    });
}

} // namespace baton
