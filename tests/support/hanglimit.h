// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <chrono>

namespace baton::test {

/// The one limit of every wait for a condition. It ends a test that hangs, and says nothing about speed.
constexpr int kHangLimitMs = 60'000;
constexpr std::chrono::milliseconds kHangLimit(kHangLimitMs);

} // namespace baton::test
