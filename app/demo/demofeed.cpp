// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demofeed.h"

namespace baton {

constexpr int kStepMs = 50;

DemoFeed::DemoFeed(Taker take, std::function<LocalMs()> now) : m_take(std::move(take)), m_now(std::move(now))
{
    connect(&m_timer, &QTimer::timeout, this, [this] { playTo(m_now() - m_begin); });
}

void DemoFeed::start()
{
    m_begin = m_now();
    m_script = std::make_unique<DemoScript>(m_begin, Wall(std::chrono::milliseconds(m_begin)));
    m_script->setWaitsForUser(true);
    for (const QByteArray &message : m_script->opening())
        m_take(message);
    Q_EMIT live();
    m_timer.start(kStepMs);
}

void DemoFeed::standAt(qint64 elapsedMs, bool waitsForUser)
{
    m_timer.stop();
    m_script->setWaitsForUser(waitsForUser);
    playTo(elapsedMs);
}

void DemoFeed::playTo(qint64 elapsedMs)
{
    for (const QByteArray &message : m_script->advanceTo(elapsedMs))
        m_take(message);
    Q_EMIT heard();
}

} // namespace baton
