// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/counters.h"
#include "server/core/events.h"

namespace baton {

/// Counts recoveries as they begin and end.
class RecoveryCount final : public EventSink
{
public:
    explicit RecoveryCount(Counters &counters) : m_counters(counters) {}
    void publish(Event event) override;

private:
    Counters &m_counters;
};

} // namespace baton
