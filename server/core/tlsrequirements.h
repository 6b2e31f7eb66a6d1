// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/core/counters.h"

#include <QHash>
#include <QList>
#include <functional>
#include <mutex>

namespace baton {

/// Remembers which servers refuse connections without TLS, so that not every new connection has to try without it first. Any thread.
class TlsRequirements
{
public:
    /// Stores what was learned; called on the thread that learned it.
    using Listener = std::function<void(const InstanceKey &key, bool required)>;

    TlsRequirements() = default;
    /// `counters` outlive it.
    explicit TlsRequirements(Counters &counters) : m_counters(&counters) {}

    bool isRequired(const InstanceKey &key) const;
    /// Calls the listener if this changes what is known.
    void learn(const InstanceKey &key, bool required);
    /// Adds what was stored before this process began; what it has learned since stays.
    void remember(const QList<InstanceKey> &required);
    void setListener(Listener listener);

private:
    void count(Counter what) const;

    Counters *const m_counters = nullptr;
    mutable std::mutex m_mutex;
    QHash<InstanceKey, bool> m_required;
    Listener m_listener;
};

} // namespace baton
