// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/destinations.h"

#include "app/session/session.h"
#include "model/json/instancejson.h"

#include <QJsonArray>

namespace baton {

void Destinations::reset()
{
    m_call = {};
    m_key.clear();
    m_message.clear();
    m_isTogether = m_isAsking = false;
    m_refusal = ui::Refusal::None;
    m_places.clear();
    m_possible.clear();
    Q_EMIT changed();
}

void Destinations::ask(const QString &key, bool together)
{
    reset();
    const auto parsed = InstanceKey::fromString(key);
    if (!parsed.ok())
        return;
    m_key = key;
    m_isTogether = together;
    if (const ApiClient *api = apiFor(*this)) {
        m_isAsking = true;
        ApiTerms terms;
        if (together)
            terms.query << std::pair(QStringLiteral("replicas"), QStringLiteral("1"));
        m_call = api->ask(
            ApiMethod::Get,
            {QStringLiteral("v2"), QStringLiteral("destinations"), parsed->host, QString::number(parsed->port)},
            [this](const ApiAnswer &answer) { take(answer); }, terms);
    } else {
        m_refusal = ui::Refusal::NotReached;
    }
    Q_EMIT changed();
}

void Destinations::take(const ApiAnswer &answer)
{
    m_isAsking = false;
    m_refusal = refusalOf(answer.outcome);
    m_message = answer.message;
    for (const QJsonValue &item : answer.details.toArray()) {
        const InstanceKey key = keyFromJson(item[u"key"]);
        Place place{item[u"possible"].toBool(), item[u"method"].toString(), phraseIn(item, QStringLiteral("why")), {}};
        for (const QJsonValue &part : item[u"operation"].toArray())
            place.operation << part.toVariant().toString();
        place.possible &= !place.operation.isEmpty();
        if (place.possible)
            m_possible << key.toString();
        m_places.insert(key.toString(), place);
    }
    Q_EMIT changed();
}

QVariant Destinations::at(const QString &key) const
{
    const auto place = m_places.constFind(key);
    if (place == m_places.constEnd())
        return QVariant::fromValue(nullptr);
    return QVariantMap{{QStringLiteral("possible"), place->possible},
                       {QStringLiteral("verb"), place->operation.value(0)},
                       {QStringLiteral("method"), place->method},
                       {QStringLiteral("why"), textForQml(place->why)}};
}

} // namespace baton
