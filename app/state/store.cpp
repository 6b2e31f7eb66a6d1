// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/store.h"

#include "app/state/statewriter.h"

namespace baton {

Store::Store(WallMs now) : m_now(std::move(now))
{
    m_frame.setSingleShot(true);
    m_frame.setInterval(kFrameMs);
    m_frame.setTimerType(Qt::PreciseTimer);
    connect(&m_frame, &QTimer::timeout, this, &Store::flush);
}

Applied Store::take(const QByteArray &message)
{
    Applied applied = applyMessage(m_state, message, m_now());
    note(applied.changes);
    return applied;
}

void Store::takeDetails(const QJsonObject &details)
{
    note(StateWriter(m_state, m_now()).takeDetails(details));
}

void Store::clear()
{
    m_state = {};
    Changes all;
    all.everything = true;
    note(all);
}

void Store::replace(FleetState state)
{
    clear();
    m_state = std::move(state);
    flush();
}

void Store::note(const Changes &changes)
{
    if (!changes.any())
        return;
    m_digests.forget(changes);
    m_pending.merge(changes);
    if (!m_frame.isActive())
        m_frame.start();
}

void Store::flush()
{
    m_frame.stop();
    if (m_pending.any())
        Q_EMIT changed(std::exchange(m_pending, {}));
}

} // namespace baton
