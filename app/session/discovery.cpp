// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/discovery.h"

#include "app/session/session.h"
#include "model/topology/instancekey.h"

#include <QQmlEngine>

namespace baton {

using namespace ui;

void Discovery::reset()
{
    m_call = {};
    m_key.clear();
    enter(DiscoveryState::Idle);
}

void Discovery::enter(DiscoveryState::Value state, const QString &detail)
{
    m_state = state;
    m_detail = detail;
    Q_EMIT changed();
}

static DiscoveryState::Value stateAfter(ApiOutcome outcome)
{
    switch (outcome) {
    case ApiOutcome::Done: return DiscoveryState::Found;
    case ApiOutcome::Refused: return DiscoveryState::NotAllowed;
    case ApiOutcome::NotReached: return DiscoveryState::NotReached;
    case ApiOutcome::LeaderElsewhere: // every node discovers for itself
    case ApiOutcome::Outdated:
    case ApiOutcome::Failed: break;
    }
    return DiscoveryState::Failed;
}

void Discovery::ask(const QString &typed)
{
    reset();
    m_key = typed.trimmed();
    const auto key = InstanceKey::parse(m_key);
    if (!key.ok())
        return enter(DiscoveryState::BadKey, key.error().message);
    m_key = key->toString();
    const QQmlEngine *engine = qmlEngine(this);
    const Session *session = engine ? sessionOf(*engine) : nullptr;
    if (session && session->isDemo())
        return enter(DiscoveryState::Demo);
    if (!session || !session->api())
        return enter(DiscoveryState::NotReached);
    m_call =
        session->api()->ask(ApiMethod::Post, {QStringLiteral("discover"), key->host, QString::number(key->port)},
                            [this](const ApiAnswer &answer) { enter(stateAfter(answer.outcome), answer.message); });
    enter(DiscoveryState::Asking);
}

} // namespace baton
