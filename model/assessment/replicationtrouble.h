// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// Why a replica that answers does not replicate, in sentences; empty where it does. Pure.
Phrase replicationTrouble(const Server &server);

/// Replicas report this when the master no longer has the binary logs that they need. The backend keeps only the text of an error.
bool lacksLogs(const Replication &link);

} // namespace baton
