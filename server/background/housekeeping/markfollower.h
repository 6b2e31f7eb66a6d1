// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/background/housekeeping/backendsync.h"
#include "server/core/eventbus.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/tables/audittable.h"

namespace baton {

/// Follows up on decisions that were made on this node: updates the service's memory before
/// the answer is given, and publishes events. On the deciding thread.
class MarkFollower
{
public:
    MarkFollower(BackendSync &backendSync, const Watch &watch, EventSink &events)
        : m_backendSync(backendSync)
        , m_watch(watch)
        , m_events(events)
    {
    }
    void decided(const Decision &decision, const AuditEntry &entry);

private:
    QList<InstanceKey> forgottenBy(const Decision &decision) const;

    BackendSync &m_backendSync;
    const Watch &m_watch;
    EventSink &m_events;
};

} // namespace baton
