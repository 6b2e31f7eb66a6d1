// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/format/fleettext.h"

#include "model/topology/fleetquestions.h"

namespace baton {

namespace {

constexpr Duration kMadeAnewAfter = 100ms;
constexpr Duration kGoodFor = 200ms;

} // namespace

FleetText::FleetText(const FleetView &view, std::function<const WireContext &()> context)
    : m_view(view)
    , m_context(std::move(context))
{
}

void FleetText::ask(Told told)
{
    const Duration age = m_context().now - m_made;
    const bool hasEverybody = m_count == m_view.fleet()->servers.size();
    const bool good = hasEverybody && age < kGoodFor;
    if (!good)
        m_waiting.append(std::move(told));
    if (!m_making && (!good || age >= kMadeAnewAfter))
        make();
    if (good)
        told(m_text);
}

void FleetText::make()
{
    m_making = true;
    m_present = m_context();
    const FleetPtr fleet = m_view.fleet();
    m_work.ask<QByteArray>(
        [this, fleet]() -> Result<QByteArray> {
            m_fragments.prune(*fleet);
            return m_fragments.list(allServers(*fleet));
        },
        [this, began = m_present.now, count = fleet->servers.size(),
         waiting = std::exchange(m_waiting, {})](const Result<QByteArray> &made) {
            m_making = false;
            m_text = made.value();
            m_count = count;
            m_made = began;
            for (const Told &told : waiting)
                told(m_text);
            if (!m_waiting.isEmpty() && !m_making)
                make();
        });
}

} // namespace baton
