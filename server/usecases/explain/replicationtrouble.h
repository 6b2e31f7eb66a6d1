// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// Why a replica that answers does not replicate, and the commands that lead out of it, in sentences; empty where it does. Pure.
QString replicationTrouble(const Server &server);

} // namespace baton
