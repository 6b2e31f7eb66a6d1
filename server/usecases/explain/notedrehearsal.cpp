// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/notedrehearsal.h"

#include "model/json/jsontext.h"
#include "server/store/tables/keyvaluetable.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace baton {

namespace {

/// A value has 64 kB on a server.
constexpr int kMostServers = 100;
constexpr qsizetype kLongestRefusal = 400;

QJsonObject rehearsalJson(const Rehearsal &rehearsal)
{
    QJsonObject servers;
    for (auto it = rehearsal.servers.cbegin(); it != rehearsal.servers.cend() && servers.size() < kMostServers; ++it)
        servers.insert(it.key().toString(),
                       QJsonObject{{QStringLiteral("refusal"), it->refusal.left(kLongestRefusal)},
                                   {QStringLiteral("rights"), QJsonArray::fromStringList(it->missingRights)},
                                   {QStringLiteral("reordering"), it->reordering},
                                   {QStringLiteral("lockHolders"), it->lockHolders},
                                   {QStringLiteral("sourceList"), it->usesSourceList},
                                   {QStringLiteral("accounts"), QJsonArray::fromStringList(it->missingAccounts)},
                                   {QStringLiteral("startsWritable"), it->startsWritable},
                                   {QStringLiteral("ignoring"), QJsonArray::fromStringList(it->ignoringReadOnly)}});
    return {{QStringLiteral("servers"), servers},
            {QStringLiteral("hooks"), QJsonArray::fromStringList(rehearsal.hooks)}};
}

QStringList textsIn(const QJsonValue &array)
{
    QStringList texts;
    for (const QJsonValue &text : array.toArray())
        texts << text.toString();
    return texts;
}

} // namespace

Status NotedRehearsal::note(const Rehearsal &rehearsal, Wall now)
{
    return KeyValueTable(m_database)
        .set(kRehearsalKey, rehearsal == Rehearsal{} ? QString() : jsonText(rehearsalJson(rehearsal)), now);
}

Result<Rehearsal> NotedRehearsal::read()
{
    BATON_TRY(text, KeyValueTable(m_database).value(kRehearsalKey));
    const QJsonObject noted = QJsonDocument::fromJson(text.value_or(QString()).toUtf8()).object();
    Rehearsal rehearsal;
    rehearsal.hooks = textsIn(noted[u"hooks"]);
    const QJsonObject servers = noted[u"servers"].toObject();
    for (auto it = servers.constBegin(); it != servers.constEnd(); ++it) {
        if (const auto key = InstanceKey::parse(it.key()); key.ok())
            rehearsal.servers.insert(*key,
                                     {it.value()[u"refusal"].toString(), textsIn(it.value()[u"rights"]),
                                      textsIn(it.value()[u"accounts"]), textsIn(it.value()[u"ignoring"]),
                                      it.value()[u"reordering"].toString(), it.value()[u"sourceList"].toBool(),
                                      it.value()[u"startsWritable"].toBool(), it.value()[u"lockHolders"].toString()});
    }
    return rehearsal;
}

} // namespace baton
