// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/console.h"

#include <functional>

class QQuickWindow;

namespace baton {

/// Called once the window exists, before the console connects to anything.
using WindowCreated = std::function<void(QQuickWindow &, Console &)>;

/// The whole program: reads the command line, shows the window until it is closed, and returns the exit code.
int runConsole(int argc, char **argv, const WindowCreated &created = {});

} // namespace baton
