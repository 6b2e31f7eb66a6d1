// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/probe/probescript.h"

namespace baton {

/// Probes a binlog server (MaxScale's binlog router), one statement at a time, since it takes no more at once. Nothing for any other
/// server; if `memory` knew it as a binlog server, its version is forgotten. Other servers are asked whether they are one at first contact
/// only.
std::optional<ProbeResult> probeBinlogServer(Session &session, ProbeMemory &memory, const Instance &before);

} // namespace baton
