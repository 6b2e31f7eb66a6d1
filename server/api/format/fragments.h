// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/wire.h"
#include "model/topology/fleet.h"

#include <QHash>
#include <QList>
#include <functional>

namespace baton {

/// JSON of servers, made once per state of a server and second (some fields count seconds), so that heavy reads only
/// join bytes. One thread.
class Fragments
{
public:
    explicit Fragments(std::function<const WireContext &()> context) : m_context(std::move(context)) {}

    const QByteArray &instance(const ServerPtr &server);
    /// `[…]` in the order given.
    QByteArray list(const QList<ServerPtr> &servers);
    /// list(), or `null` when empty, as some of upstream's answers are.
    QByteArray listOrNull(const QList<ServerPtr> &servers);
    /// Forgets servers that the fleet no longer has.
    void prune(const FleetSnapshot &fleet);

private:
    struct Entry {
        ServerPtr server; // kept: identity is only safe to compare while it lives
        qint64 second = -1;
        QByteArray json;
    };
    const std::function<const WireContext &()> m_context;
    QHash<InstanceKey, Entry> m_entries;
};

} // namespace baton
