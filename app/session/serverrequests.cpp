// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/serverrequests.h"

#include "app/session/session.h"
#include "app/state/facts.h"

#include <QQmlEngine>

namespace baton {

using namespace ui;

/// Requests at one time: more would wait in the network layer's queue, where their timeouts already run.
constexpr size_t kAtOnce = 4;

QStringList ServerRequests::keys() const
{
    QStringList keys;
    for (const InstanceKey &key : m_keys)
        keys << key.toString();
    return keys;
}

QStringList ServerRequests::titles() const
{
    QStringList titles;
    for (const InstanceKey &key : m_keys)
        titles << titleOf(fleet(), key);
    return titles;
}

void ServerRequests::setKeys(const QStringList &keys)
{
    QList<InstanceKey> parsed;
    for (const QString &text : keys) {
        if (const auto key = InstanceKey::fromString(text); key.ok())
            parsed << *key;
    }
    if (m_keys == parsed)
        return;
    m_keys = parsed;
    reset();
    Changes all;
    all.everything = true;
    refresh(all);
    Q_EMIT keysChanged();
}

void ServerRequests::reset()
{
    m_waiting.clear();
    m_calls.clear();
    m_refused.clear();
    m_total = 0;
    Q_EMIT asked();
}

QStringList ServerRequests::pathOf(const QString &operation, const InstanceKey &key, const QStringList &more)
{
    return QStringList{operation, key.host, QString::number(key.port)} + more;
}

void ServerRequests::ask(const QList<InstanceKey> &servers, Path path, const ApiTerms &terms)
{
    reset();
    m_path = std::move(path);
    m_terms = terms;
    m_total = int(servers.size());
    send(servers);
}

void ServerRequests::retry()
{
    QList<InstanceKey> again;
    for (const Refused &refused : std::exchange(m_refused, {}))
        again << refused.key;
    send(again);
}

void ServerRequests::send(const QList<InstanceKey> &keys)
{
    const QQmlEngine *engine = qmlEngine(this);
    const Session *session = engine ? sessionOf(*engine) : nullptr;
    if (session && session->api()) {
        m_waiting = keys;
        sendNext();
    } else {
        for (const InstanceKey &key : keys)
            m_refused << Refused{key, Refusal::NotReached, {}};
    }
    Q_EMIT asked();
}

void ServerRequests::sendNext()
{
    const Session *session = sessionOf(*qmlEngine(this));
    while (!m_waiting.isEmpty() && m_calls.size() < kAtOnce) {
        const InstanceKey key = m_waiting.takeFirst();
        if (session->api())
            m_calls[key] = session->api()->ask(
                ApiMethod::Post, m_path(key), [this, key](const ApiAnswer &answer) { take(key, answer); }, m_terms);
        else // the connection was closed meanwhile
            m_refused << Refused{key, Refusal::NotReached, {}};
    }
}

static Refusal::Value reasonOf(ApiOutcome outcome)
{
    return outcome == ApiOutcome::Refused   ? Refusal::NotAllowed
        : outcome == ApiOutcome::NotReached ? Refusal::NotReached
                                            : Refusal::Said;
}

void ServerRequests::take(const InstanceKey &key, const ApiAnswer &answer)
{
    m_calls.erase(key);
    if (answer.outcome != ApiOutcome::Done)
        m_refused << Refused{key, reasonOf(answer.outcome), answer.message};
    sendNext();
    Q_EMIT asked();
    if (!asking() && m_refused.isEmpty())
        Q_EMIT allDone();
}

/// Servers with the same reason are grouped, in the order of the answers.
QVariantList ServerRequests::refusals() const
{
    struct Alike {
        Refused first;
        QStringList titles;
    };
    QList<Alike> groups;
    for (const Refused &refused : m_refused) {
        auto group = std::find_if(groups.begin(), groups.end(), [&refused](const Alike &known) {
            return known.first.reason == refused.reason && known.first.detail == refused.detail;
        });
        if (group == groups.end())
            group = groups.insert(groups.end(), Alike{refused, {}});
        group->titles << titleOf(fleet(), refused.key);
    }
    QVariantList list;
    for (const Alike &group : std::as_const(groups))
        list << QVariantMap{{QStringLiteral("reason"), int(group.first.reason)},
                            {QStringLiteral("detail"), group.first.detail},
                            {QStringLiteral("titles"), group.titles}};
    return list;
}

} // namespace baton
