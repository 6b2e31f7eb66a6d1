// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

namespace baton {

/// The machine's clocks: CLOCK_BOOTTIME for `now`, UTC for `wall`. Thread-safe.
class SystemClock final : public Clock
{
public:
    Mono now() const override;
    Wall wall() const override;
};

} // namespace baton
