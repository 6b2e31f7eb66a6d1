// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/requesttable.h"

#include "model/planning/changes/changetext.h"
#include "model/planning/changes/rejoining.h"
#include "server/store/raft/storecommands.h"
#include "server/store/recoveries/recoveryquestions.h"

#include <QCryptographicHash>
#include <QJsonDocument>

namespace baton {
namespace {

/// The request's key in baton_command: hashed, because a text may be long, and with a prefix, because the table also has ids of
/// decisions.
QString rowOf(const ChangeRequest &request)
{
    const QString known =
        request.id.isEmpty() ? QStringLiteral("text ") + request.text : QStringLiteral("id ") + request.id;
    const QByteArray hash = QCryptographicHash::hash(known.toUtf8(), QCryptographicHash::Sha256);
    return QStringLiteral("request:") + QString::fromLatin1(hash.toHex());
}

QString planText(const QString &uid)
{
    const QJsonObject json{{QStringLiteral("plan"), uid}};
    return QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

/// What failed in a plan without a recorded recovery.
QStringList troublesOf(const QList<StepRecord> &steps)
{
    QStringList troubles;
    for (const StepRecord &one : steps) {
        if (one.state == StepState::Failed
            && (one.step.onFailure != OnFailure::Continue || one.step.text == kUntilItApplies))
            troubles << QStringLiteral("%1 %2: %3")
                            .arg(stepTitle(toString(one.step.kind)), one.step.target.toString(), one.outcome);
    }
    return troubles;
}

} // namespace

/// Whether another change by hand has touched its servers since: the same text is a new request then.
Result<bool> RequestTable::isOvertaken(const QString &uid)
{
    BATON_TRY(earlier, PlanTable(m_database).plan(uid));
    const QList<InstanceKey> servers = changedBy(earlier);
    qint64 begun = 0;
    BATON_CHECK(m_database.read(QStringLiteral("select min(created_at) from baton_plan where recovery_uid = ?"), {uid},
                                [&begun](const Row &row) { begun = row.number(0); }));
    bool found = false;
    BATON_CHECK(m_database.read(
        QStringLiteral("select json from baton_plan where created_at > ? and recovery_uid <> ? and state in ('open', "
                       "'done')"),
        {begun, uid}, [&](const Row &row) {
            const Plan later = planFromJson(QJsonDocument::fromJson(row.text(0).toUtf8()).object()).valueOr({});
            const QList<InstanceKey> touched = changedBy(later);
            found = found
                || (isOrderedByPerson(later)
                    && std::any_of(touched.cbegin(), touched.cend(),
                                   [&servers](const InstanceKey &key) { return servers.contains(key); }));
        }));
    return found;
}

Result<std::optional<QString>> RequestTable::planOf(const ChangeRequest &request)
{
    std::optional<QString> uid;
    if (request.text.isEmpty())
        return uid;
    QString text;
    bool isRecent = false;
    BATON_CHECK(
        m_database.read(QStringLiteral("select result, message, at >= %1 - %2 from baton_command where uuid = ?")
                            .arg(m_database.nowSql())
                            .arg(kRepeatedWithin.count()),
                        {rowOf(request)}, [&](const Row &row) {
                            uid = QJsonDocument::fromJson(row.text(0).toUtf8())[u"plan"].toString();
                            text = row.text(1);
                            isRecent = row.flag(2);
                        }));
    if (!uid)
        return uid;
    if (m_database.isReplicated()) {
        BATON_TRY(plans,
                  m_database.read(QStringLiteral("select 1 from baton_plan where recovery_uid = ?"), {*uid},
                                  [](const Row &) {}));
        if (plans == 0)
            return std::optional<QString>();
    }
    if (text != request.text)
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("the id \"%1\" was given to another change already (%2); nothing is done. Make a "
                                    "new one for each")
                         .arg(request.id, text)};
    if (!request.id.isEmpty())
        return uid;
    bool isOpen = false;
    // When another process ended the plan, only baton_plan has the time.
    BATON_CHECK(
        m_database.read(QStringLiteral("select state = 'open', coalesce(closed_at, 0) >= %1 - %2 from baton_plan "
                                       "where recovery_uid = ?")
                            .arg(m_database.nowSql())
                            .arg(kRepeatedWithin.count()),
                        {*uid}, [&](const Row &row) {
                            isOpen = isOpen || row.flag(0);
                            isRecent = isRecent || row.flag(1);
                        }));
    if (isOpen)
        return uid;
    if (!isRecent)
        return std::optional<QString>();
    BATON_TRY(isOver, isOvertaken(*uid));
    return isOver ? std::optional<QString>() : uid;
}

Status RequestTable::begin(const ChangeRequest &request, const QString &uid, const std::function<Status()> &save)
{
    if (request.text.isEmpty())
        return save();
    const auto both = [&]() -> Status {
        BATON_CHECK(note(request, uid));
        return save();
    };
    if (!m_database.log())
        return m_database.transaction(both);
    // These are two commands. Only the leader commits any, and a request whose plan never followed counts as new.
    const std::lock_guard lock(m_beginning);
    return both();
}

Status RequestTable::note(const ChangeRequest &request, const QString &uid)
{
    if (ReplicatedLog *log = m_database.log())
        return statusOf(log->commit(storeCommand(StoreOperation::BeginRequest, request.text, request.id, uid)));
    BATON_TRY(earlier, planOf(request));
    if (earlier)
        return Error{ErrorCode::Conflict, QStringLiteral("this was asked for already"), 0};
    const QString row = rowOf(request);
    BATON_CHECK(m_database.write(QStringLiteral("delete from baton_command where uuid = ?"), {row}));
    BATON_CHECK(m_database.write(
        QStringLiteral("insert into baton_command (uuid, kind, originator, at, state, message, result) values (?, "
                       "'change', '', %1, 'asked', ?, ?)")
            .arg(m_database.nowSql()),
        {row, request.text, planText(uid)}));
    return Done{};
}

Status RequestTable::end(const ChangeRequest &request)
{
    if (ReplicatedLog *log = m_database.log(); log && !request.text.isEmpty())
        return statusOf(log->commit(storeCommand(StoreOperation::EndRequest, request.text, request.id)));
    if (!request.text.isEmpty())
        BATON_CHECK(
            m_database.write(QStringLiteral("update baton_command set at = %1 where uuid = ?").arg(m_database.nowSql()),
                             {rowOf(request)}));
    return Done{};
}

Status RequestTable::release(const ChangeRequest &request, const QString &uid)
{
    if (ReplicatedLog *log = m_database.log(); log && !request.text.isEmpty())
        return statusOf(log->commit(storeCommand(StoreOperation::ReleaseRequest, request.text, request.id, uid)));
    if (!request.text.isEmpty())
        BATON_CHECK(m_database.write(QStringLiteral("delete from baton_command where uuid = ? and result = ?"),
                                     {rowOf(request), planText(uid)}));
    return Done{};
}

Result<std::optional<QString>> RequestTable::takeoverFrom(const InstanceKey &master, Wall since)
{
    BATON_TRY(recoveries, RecoveryQuestions(m_database).ofServer(master));
    for (const Recovery &one : recoveries) {
        if (one.oldMaster == master && (one.end == Wall{} || (one.successful && one.end >= since)))
            return std::optional(one.uid);
    }
    return std::optional<QString>();
}

Result<RequestedChange> RequestTable::changeOf(const QString &uid)
{
    RequestedChange change;
    QString state;
    BATON_CHECK(m_database.read(
        QStringLiteral("select state from baton_plan where recovery_uid = ? order by revision desc limit 1"), {uid},
        [&](const Row &row) { state = row.text(0); }));
    if (state.isEmpty())
        return Error{ErrorCode::NotFound, QStringLiteral("what became of the change is not recorded any more"), 0};
    BATON_TRY(known, parsePlanState(state));
    change.state = known;
    if (known == PlanState::Open)
        return change;
    PlanTable plans(m_database);
    BATON_TRY(plan, plans.plan(uid));
    change.plan = plan;
    RecoveryFilter filter;
    filter.uid = uid;
    BATON_TRY(recoveries, RecoveryTable(m_database).list(filter));
    if (!recoveries.isEmpty()) {
        change.recovery = recoveries.first();
        change.errors = change.recovery.errors;
        change.isForGood = change.recovery.successful;
        return change;
    }
    BATON_TRY(steps, plans.steps(uid));
    change.errors = troublesOf(steps);
    change.isForGood = std::any_of(steps.cbegin(), steps.cend(), didForGood);
    return change;
}

} // namespace baton
