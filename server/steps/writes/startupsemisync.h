// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/session.h"

// Whether a replica acknowledges after its next start. Only for MySQL 8, which can persist variables.

namespace baton {

/// `ON`, `OFF`, or `none` if nothing is persisted. `sourceWords`: see SemiSync.
Result<QString> persistedReplicaSemiSync(Session &session, bool sourceWords);
/// Sets one of those values. `ON` and `OFF` also change the running server, from the next start of its IO thread on.
Status persistReplicaSemiSync(Session &session, bool sourceWords, const QString &value);

} // namespace baton
