// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/polledmodel.h"

#include "app/models/factroles.h"
#include "app/session/session.h"
#include "app/state/reading.h"

namespace baton {

PolledModel::PolledModel(std::chrono::milliseconds pause) : StoreModel({"row"}, 0), m_pause(pause)
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &PolledModel::ask);
}

QVariant PolledModel::data(const QModelIndex &index, int role) const
{
    return checkIndex(index, CheckIndexOption::IndexIsValid) && role == Qt::UserRole ? m_rows[index.row()] : QVariant();
}

QVariantList PolledModel::rows() const
{
    return {m_rows.cbegin(), m_rows.cend()};
}

void PolledModel::setActive(bool active)
{
    if (std::exchange(m_isActive, active) == active)
        return;
    Q_EMIT activeChanged();
    askSoon();
}

void PolledModel::setSubject(const QString &subject)
{
    if (std::exchange(m_subject, subject) == subject)
        return;
    m_isAnswered = false;
    m_refusal = ui::Refusal::None;
    m_message.clear();
    show(read(QJsonValue::Undefined));
    Q_EMIT subjectChanged();
    Q_EMIT answerChanged();
    askSoon();
}

/// A new snapshot may be that of another service.
void PolledModel::refresh(const Changes &changes)
{
    if (changes.everything)
        askSoon();
}

void PolledModel::askAfter(std::chrono::milliseconds delay)
{
    m_call = {};
    if (m_isActive)
        m_next.start(delay);
    else
        m_next.stop();
}

void PolledModel::ask()
{
    const ApiClient *api = apiFor(*this);
    const Question asked = question();
    if (api && !asked.path.isEmpty())
        m_call = api->ask(
            asked.method, asked.path, [this](const ApiAnswer &answer) { take(answer); }, asked.terms);
}

void PolledModel::take(const ApiAnswer &answer)
{
    m_isAnswered = true;
    m_refusal = refusalOf(answer.outcome);
    m_message = answer.message;
    m_next.start(m_pause);
    show(read(answer.details));
    Q_EMIT answerChanged();
}

void PolledModel::show(const Rows &rows)
{
    sync(m_rows, rows, [](const QVariantMap &row) { return row.value(QStringLiteral("id")).toString(); });
}

QStringList PolledModel::pathOfServer(const QStringList &route) const
{
    const Result<InstanceKey> key = InstanceKey::fromString(m_subject);
    return key.ok() ? QStringList(QStringLiteral("v2")) + route + QStringList{key->host, QString::number(key->port)}
                    : QStringList();
}

QVariant PolledModel::timeOf(const QJsonValue &text) const
{
    return orNull(FeedReader{0, fleet().clockAhead}.time(text.toString()));
}

} // namespace baton
