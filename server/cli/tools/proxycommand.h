// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/cli/arguments/arguments.h"

namespace baton {

struct Settings;

struct ProxyText {
    QString text;
    QString notes{}; ///< for standard error
};

/// The output of `baton proxy`. Only reads the backend, and HAProxy's ports.
Result<ProxyText> proxyConfiguration(const Arguments &arguments, const Settings &settings, Wall now);

} // namespace baton
