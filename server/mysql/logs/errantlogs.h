// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/gtidset.h"
#include "server/mysql/session.h"

#include <QStringList>

namespace baton {

/// The binary logs of a server, oldest first, in which transactions of `errant` were written. Reads the first events of each
/// file: a round trip per file. NotFound when none of them holds any: the files were purged.
Result<QStringList> logsHolding(Session &session, const GtidSet &errant);

} // namespace baton
