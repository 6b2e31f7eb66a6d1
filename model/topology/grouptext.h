// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"

namespace baton {

/// A member of a replication group in one sentence: its state and role, the primary, and the members that it does not see ONLINE.
/// Empty for every other server.
QString describeGroup(const Instance &instance);

} // namespace baton
