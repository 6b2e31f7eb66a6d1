// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/serverquestion.h"

#include "app/session/session.h"

#include <QJsonArray>

namespace baton {

void ServerQuestion::reset()
{
    m_call = {};
    m_answer.clear();
    m_message.clear();
    m_refusal = ui::Refusal::None;
    m_asking = false;
    Q_EMIT changed();
}

void ServerQuestion::ask(const QString &verb, const QString &key)
{
    const auto server = InstanceKey::fromString(key);
    if (!server.ok())
        return;
    reset();
    const ApiClient *api = apiFor(*this);
    if (!api)
        return take({ApiOutcome::NotReached, {}, {}});
    m_asking = true;
    m_call = api->ask(ApiMethod::Post, {verb, server->host, QString::number(server->port)},
                      [this](const ApiAnswer &answer) { take(answer); });
    Q_EMIT changed();
}

void ServerQuestion::take(const ApiAnswer &answer)
{
    m_asking = false;
    m_message = answer.message;
    if (answer.outcome == ApiOutcome::Done) {
        QStringList lines{answer.details.toString()};
        for (const QJsonValue &line : answer.details.toArray())
            lines << line.toString();
        lines.removeAll({});
        m_answer = lines.join(u'\n');
    } else {
        m_refusal = refusalOf(answer.outcome);
    }
    Q_EMIT changed();
}

} // namespace baton
