// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/serverchanges.h"

namespace baton {

/// The command by which a server gets the data of its successor, and loses its own.
constexpr QStringView kRebuildCommand = u"rebuild";

/// The setting with hooks that do this instead, by another way of copying or by rewinding the server.
constexpr QStringView kRebuildHooks = u"RebuildOldMasterProcesses";

/// The budget of a copy, also of one by hooks. It has to last for any amount of data.
constexpr Duration kCopyBudget = std::chrono::hours(24);

/// Whether MySQL's clone plugin can copy `donor` to `server`, as far as versions and gtid_mode tell; the error says why not.
Status canClone(const Instance &server, const Instance &donor);

/// Plans the copy, after which the server follows its successor. Refused for a server that takes writes, has replicas, or replicates from a
/// master that was not replaced. The plan warns of the transactions that will be lost, or that the server can follow without a copy.
Status rebuild(const Change &change);

} // namespace baton
