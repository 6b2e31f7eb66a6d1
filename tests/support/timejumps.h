// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/virtualtime.h"

#include <QTest>

/// Begins a test whose result depends on VirtualTime::pass() or StillTime::pass().
#ifdef BATON_FINDS_RACES
#define BATON_NEEDS_TIME_JUMPS() QSKIP("time cannot jump under ThreadSanitizer")
#else
#define BATON_NEEDS_TIME_JUMPS() static_cast<void>(0)
#endif
