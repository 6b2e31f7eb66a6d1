// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/recordnotices.h"

#include "model/analysis/codes.h"
#include "model/planning/failedhooks.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoverytable.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

/// By then every row with a smaller id is committed.
constexpr Duration kRowsSettle = 60s;
/// A recovery that is open for so long will not end.
constexpr Duration kEndAwaited = 24h;

/// Oldest first. `page` lists the newest first.
template<typename Record, typename Page>
static Result<QList<Record>> rowsAbove(qint64 floor, Page page)
{
    QMap<qint64, Record> rows;
    for (int number = 0;; ++number) {
        BATON_TRY(found, page(number));
        for (const Record &row : std::as_const(found)) {
            if (row.id <= floor)
                return rows.values();
            rows.insert(row.id, row);
        }
        if (found.size() < RecoveryFilter::kPageSize)
            return rows.values();
    }
}

static void raiseFloor(ToldRows &told, qint64 id, bool isSettled)
{
    if (isSettled && !told.ended.isEmpty() && told.ended.firstKey() == id) {
        told.floor = id;
        told.ended.remove(id);
    }
}

static QJsonObject aboutRecord(const QString &clusterName, const QString &alias, const InstanceKey &server,
                               AnalysisCode code)
{
    return {{u"cluster"_s, alias.isEmpty() ? clusterName : alias},
            {u"server"_s, server.toString()},
            {u"code"_s, toString(code)}};
}

static Notice recoveryNotice(const Recovery &recovery, bool isSwitch, bool isEnd)
{
    QJsonObject data = aboutRecord(recovery.clusterName, recovery.clusterAlias, recovery.oldMaster, recovery.code);
    data.insert(u"uid", recovery.uid);
    if (isSwitch)
        data.remove(u"code"); // it is recorded as a DeadMaster
    const QString kind = isSwitch ? u"switch"_s : u"recovery"_s;
    if (!isEnd)
        return {kind + u".begun"_s, recovery.start, data};
    QJsonArray lost;
    for (const InstanceKey &key : recovery.lostReplicas)
        lost << key.toString();
    data.insert(u"successful", recovery.successful);
    data.insert(u"successor", recovery.successor.isValid() ? QJsonValue(recovery.successor.toString()) : QJsonValue());
    data.insert(u"lostReplicas", lost);
    data.insert(u"errors", QJsonArray::fromStringList(recovery.errors));
    return {kind + u".ended"_s, recovery.end, data};
}

static Result<QList<Recovery>> recoveryPage(Database &database, int page)
{
    RecoveryFilter filter;
    filter.page = page;
    return RecoveryTable(database).list(filter);
}

/// The notices of one recovery that are due.
static Result<QList<Notice>> noticesOf(Database &database, const Recovery &recovery, ToldRows &told)
{
    QList<Notice> notices;
    const bool isNew = !told.ended.contains(recovery.id), hasEnded = recovery.end != Wall{};
    if (!isNew && (told.ended.value(recovery.id) || !hasEnded))
        return notices;
    const Result<Plan> plan = PlanTable(database).plan(recovery.uid);
    if (!plan.ok() && plan.error().code == ErrorCode::Storage)
        return plan.error();
    const bool isSwitch = plan.ok() && plan->isSwitch();
    if (isNew)
        notices << recoveryNotice(recovery, isSwitch, false);
    if (hasEnded) {
        Recovery ended = recovery;
        BATON_TRY(log, RecoveryTable(database).auditLines(recovery.uid));
        for (const FailedHook &hook : recovery.successful ? failedHooks(log) : QList<FailedHook>())
            ended.errors << hook.text;
        notices << recoveryNotice(ended, isSwitch, true);
    }
    if (hasEnded && recovery.successful && plan.ok() && plan->unknownLoss) {
        notices.last().data.insert(u"lostTransactions", plan->knownLoss);
        notices.last().data.insert(u"unknownLoss", *plan->unknownLoss);
    }
    told.ended.insert(recovery.id, hasEnded);
    return notices;
}

Result<ToldRecords> allRecordsTold(Database &database)
{
    BATON_TRY(detections, RecoveryTable(database).detections(0));
    BATON_TRY(recoveries, recoveryPage(database, 0));
    return ToldRecords{{detections.value(0).id}, {recoveries.value(0).id}};
}

Result<QList<Notice>> recordNotices(Database &database, Wall now, ToldRecords &told)
{
    // Recoveries are read first, so that the detection of each is among those that are read.
    BATON_TRY(recoveries, rowsAbove<Recovery>(told.recoveries.floor, [&database](int page) {
                  return recoveryPage(database, page);
              }));
    BATON_TRY(detections, rowsAbove<Detection>(told.detections.floor, [&database](int page) {
                  return RecoveryTable(database).detections(page);
              }));
    QList<Notice> notices;
    for (const Detection &one : std::as_const(detections)) {
        const bool wasOrdered = !one.actionable && isActionable(one.code); // see TakeoverRecord::begin()
        if (!wasOrdered && !told.detections.ended.contains(one.id))
            notices << Notice{u"failure.detected"_s, one.at,
                              aboutRecord(one.clusterName, one.clusterAlias, one.key, one.code)};
        told.detections.ended.insert(one.id, true);
        raiseFloor(told.detections, one.id, now - one.at >= kRowsSettle);
    }
    for (const Recovery &one : std::as_const(recoveries)) {
        BATON_TRY(due, noticesOf(database, one, told.recoveries));
        notices << due;
        raiseFloor(told.recoveries, one.id, now - one.start >= (one.end == Wall{} ? kEndAwaited : kRowsSettle));
    }
    return notices;
}

} // namespace baton
