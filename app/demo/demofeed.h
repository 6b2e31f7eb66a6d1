// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/demo/demoservice.h"
#include "app/feed/feed.h"

#include <QTimer>
#include <memory>

namespace baton {

/// Plays the demonstration as if a service sent it.
class DemoFeed final : public Feed
{
    Q_OBJECT

public:
    /// `now` is this machine's wall clock in milliseconds.
    DemoFeed(Taker take, std::function<LocalMs()> now);

    void start() override;
    QNetworkAccessManager *answers() override { return &m_service; }
    /// Plays on to this moment of the recording at once and stays there; for pictures and tests.
    /// With `waitsForUser`, no master dies on the way.
    void standAt(qint64 elapsedMs, bool waitsForUser = false);
    void killMaster() { m_script->killMaster(); }

private:
    void playTo(qint64 elapsedMs);

    const Taker m_take;
    const std::function<LocalMs()> m_now;
    LocalMs m_begin = 0;
    std::unique_ptr<DemoScript> m_script;
    DemoService m_service{[this] { return m_script.get(); }};
    QTimer m_timer;
};

} // namespace baton
