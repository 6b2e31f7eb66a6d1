// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What PlanTable tells of plans and steps that have ended.
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoveryquestions.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/nametable.h"

#include <QJsonDocument>

namespace baton {

/// Whether `undo` reversed a move of `done`.
static bool takesBack(const Plan &undo, const Plan &done)
{
    return std::any_of(undo.moves.cbegin(), undo.moves.cend(), [&done](const Move &back) {
        return done.moves.contains(Move{back.server, back.to, back.from});
    });
}

Result<QList<RecordedPlan>> PlanTable::newest(int most, const QString &exceptKind)
{
    // created_at has no index, but SQLite knows the order of insertion.
    const QStringView order =
        m_database.engine() == Engine::Sqlite ? QStringView(u"rowid") : QStringView(u"created_at");
    QList<RecordedPlan> found;
    BATON_CHECK(m_database.read(
        QStringLiteral(
            "select recovery_uid, revision, created_at, state, exists (select 1 from baton_step s where "
            "s.recovery_uid = p.recovery_uid and s.revision = p.revision and s.kind in ('attach', 'point-to', 'match', "
            "'await-received') and s.state = 'failed') from baton_plan p where kind <> ? and state <> ? "
            "order by %1 desc limit ?")
            .arg(order),
        {exceptKind, toString(PlanState::Superseded), most}, [&found](const Row &row) {
            found << RecordedPlan{row.text(0), int(row.number(1)), fromMicroseconds(row.number(2)),
                                  parsePlanState(row.text(3)).valueOr(PlanState::Failed), row.flag(4)};
        }));
    std::stable_sort(found.begin(), found.end(),
                     [](const RecordedPlan &a, const RecordedPlan &b) { return a.at > b.at; });
    return found;
}

Result<QHash<QString, Plan>> PlanTable::plans(const QStringList &uids)
{
    QHash<QString, QString> stored;
    BATON_CHECK(m_database.read(
        QStringLiteral("select recovery_uid, json from baton_plan where recovery_uid in (%1) and state <> ?")
            .arg(QStringList(uids.size(), QStringLiteral("?")).join(u',')),
        Binds(uids.cbegin(), uids.cend()) << toString(PlanState::Superseded),
        [&stored](const Row &row) { stored.insert(row.text(0), row.text(1)); }));
    // Parsed afterwards: a failover may be waiting for the connection.
    QHash<QString, Plan> parsed;
    for (auto it = stored.cbegin(); it != stored.cend(); ++it) {
        if (const Result<Plan> one = planFromJson(QJsonDocument::fromJson(it->toUtf8()).object()); one.ok())
            parsed.insert(it.key(), *one);
    }
    return parsed;
}

Result<Plan> PlanTable::lastMoveOf(const InstanceKey &server)
{
    std::optional<Plan> last;
    QList<Plan> undone; // undo plans whose change is still to come: the newest plan is read first
    // By the steps first: a plan of a leader whose clock was ahead would seem to be the newest.
    BATON_CHECK(m_database.read(
        QStringLiteral(
            "select json from baton_plan p where kind = 'change' and state = 'done' order by (select max(seq) "
            "from baton_step s where s.recovery_uid = p.recovery_uid) desc, created_at desc limit 1000"),
        {}, [&](const Row &row) {
            if (last)
                return;
            Plan plan = planFromJson(QJsonDocument::fromJson(row.text(0).toUtf8()).object()).valueOr({});
            if (!isOrderedByPerson(plan))
                return;
            if (plan.order.command == kUndoCommand)
                return undone.append(std::move(plan));
            const auto back =
                std::find_if(undone.begin(), undone.end(), [&plan](const Plan &undo) { return takesBack(undo, plan); });
            if (back != undone.end()) {
                undone.erase(back);
                return;
            }
            const bool moved = std::any_of(plan.moves.cbegin(), plan.moves.cend(), [&](const Move &move) {
                return move.from != move.to && (move.server == server || move.to == server || move.from == server);
            });
            if (moved)
                last = std::move(plan);
        }));
    if (last)
        return *last;
    return Error{ErrorCode::NotFound,
                 QStringLiteral("nobody has moved %1, or a server below it, with Baton").arg(server.toString()), 0};
}

Result<Promotion> PlanTable::promotionOver(const InstanceKey &master)
{
    BATON_TRY(recoveries, RecoveryQuestions(m_database).ofServer(master));
    for (const Recovery &one : recoveries) {
        if (one.oldMaster != master || !one.successful || !one.successor.isValid())
            continue;
        BATON_TRY(done, steps(one.uid));
        return Promotion{one.successor, placeOfPromotion(done, one.successor), one.uid};
    }
    return Promotion();
}

Result<QString> PlanTable::virtualNameOf(const QString &host)
{
    BATON_TRY(name, NameTable(m_database).virtualName(host));
    return name.value_or(QString());
}

Result<bool> PlanTable::wasAttachedSince(const InstanceKey &server, Wall since)
{
    BATON_TRY(rows,
              m_database.read(QStringLiteral("select 1 from baton_step where target = ? and kind in (?, ?, ?) and "
                                             "state = 'done' and started_at >= ?"),
                              {sqlText(keyToText(server)), toString(StepKind::Attach), toString(StepKind::PointTo),
                               toString(StepKind::Match), toMicroseconds(since)},
                              [](const Row &) {}));
    return rows > 0;
}

Result<bool> PlanTable::hasUnfinishedRebuild(const InstanceKey &server)
{
    QString uid;
    Wall at;
    BATON_CHECK(m_database.read(
        QStringLiteral("select recovery_uid, started_at from baton_step where target = ? and kind = ? and state <> "
                       "'planned' order by started_at desc limit 1"),
        {sqlText(keyToText(server)), toString(StepKind::RunHooks)}, [&](const Row &row) {
            uid = row.text(0);
            at = fromMicroseconds(row.number(1));
        }));
    if (uid.isEmpty())
        return false;
    BATON_TRY(by, plan(uid));
    BATON_TRY(isAttached, wasAttachedSince(server, at));
    BATON_TRY(promoted, lastPromotionOf(server));
    return by.order.command == kRebuildCommand && !isAttached && !(promoted && *promoted > at);
}

Result<std::optional<Wall>> PlanTable::lastPromotionOf(const InstanceKey &server)
{
    QList<std::pair<QString, Wall>> openings;
    // In any state: the server takes writes before the step's end is recorded.
    BATON_CHECK(m_database.read(
        QStringLiteral("select recovery_uid, started_at from baton_step where target = ? and kind = ? order by "
                       "started_at desc"),
        {sqlText(keyToText(server)), toString(StepKind::SetWriteable)}, [&](const Row &row) {
            openings.append({row.text(0), fromMicroseconds(row.number(1))});
        }));
    for (const auto &[uid, at] : std::as_const(openings)) {
        BATON_TRY(by, plan(uid));
        if (by.successor == server && by.oldMaster != server)
            return std::optional(at);
    }
    return std::optional<Wall>();
}

Result<bool> PlanTable::isPromotionInDoubt(const InstanceKey &server, Wall since)
{
    bool isInDoubt = false;
    // A step has a prior state once it has reached its server.
    BATON_CHECK(m_database.read(
        QStringLiteral(
            "select s.kind, s.state, exists (select 1 from baton_plan p where p.recovery_uid = "
            "s.recovery_uid and p.revision = s.revision and p.state = 'open') from baton_step s where "
            "s.target = ? and (s.kind = ? or length(s.prior) > 2) and s.started_at >= ? order by s.seq desc limit 1"),
        {sqlText(keyToText(server)), toString(StepKind::SetWriteable), toMicroseconds(since)},
        [&isInDoubt](const Row &row) {
            const bool isGivenUp = row.text(1) == u"failed" || (row.text(1) == u"started" && !row.flag(2));
            isInDoubt = row.text(0) == toString(StepKind::SetWriteable) && isGivenUp;
        }));
    return isInDoubt;
}

Result<std::optional<Wall>> PlanTable::closedByHand(const InstanceKey &server)
{
    QString uid;
    bool isClosed = false;
    Wall at;
    // A server that was attached has been a replica since, and whoever promotes it decides anew.
    BATON_CHECK(m_database.read(
        QStringLiteral("select recovery_uid, kind, ended_at from baton_step where target = ? and kind in (?, ?, ?) and "
                       "state = 'done' order by started_at desc limit 1"),
        {sqlText(keyToText(server)), toString(StepKind::SetReadOnly), toString(StepKind::SetWriteable),
         toString(StepKind::Attach)},
        [&](const Row &row) {
            uid = row.text(0);
            isClosed = row.text(1) == toString(StepKind::SetReadOnly);
            at = fromMicroseconds(row.number(2));
        }));
    if (!isClosed)
        return std::optional<Wall>();
    // A promotion ends that decision even if its statement has never reached the server.
    BATON_TRY(promoted, lastPromotionOf(server));
    if (promoted > at)
        return std::optional<Wall>();
    BATON_TRY(by, plan(uid));
    // A switchover whose step was not rolled back may have promoted another server.
    return by.order.command == kCloseCommand || by.isSwitch() ? std::optional(at) : std::nullopt;
}

} // namespace baton
