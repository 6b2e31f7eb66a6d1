// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/format/fragments.h"
#include "server/usecases/ports.h"
#include "server/usecases/storework.h"

namespace baton {

/// The JSON of all servers, the largest answer of all. It is made on a thread of its own, so that other requests do not wait, and
/// one text answers every request that waits for it. While there are requests it is made anew every 100 ms: at hundreds of changes
/// a second, an exact text would never serve twice. Main thread.
class FleetText
{
public:
    FleetText(const FleetView &view, std::function<const WireContext &()> context);

    using Told = std::function<void(const QByteArray &json)>;
    /// Gives `told` a text that is at most 200 ms old and has every server that is known now: at once, or when it is made.
    void ask(Told told);

private:
    void make();

    const FleetView &m_view;
    const std::function<const WireContext &()> m_context;
    QByteArray m_text;
    qsizetype m_count = -1; ///< servers in it
    Mono m_made = kNever;
    QList<Told> m_waiting; ///< for the next text that is begun
    bool m_making = false;

    // Only the other thread uses these while it makes a text.
    WireContext m_present;
    Fragments m_fragments{[this]() -> const WireContext & { return m_present; }};
    StoreWork m_work;
};

} // namespace baton
