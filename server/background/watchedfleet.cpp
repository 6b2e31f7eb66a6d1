// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/watchedfleet.h"

namespace baton {

void WatchedFleet::keep(const Result<ServerPtr> &found, const std::function<void(Result<ServerPtr>)> &done)
{
    if (!found.ok())
        return done(found);
    const bool posted = m_store.post([this, found, done] {
        Status saved = m_instances.saveAll({found.value()});
        if (saved.ok() && m_share)
            saved = m_share(found.value()->key());
        done(saved.ok() ? found : Result<ServerPtr>(saved.error()));
    });
    if (!posted)
        done(Error{ErrorCode::Storage, QStringLiteral("Baton is being stopped"), 0});
}

} // namespace baton
