// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/tables/keyvaluetable.h"

namespace baton {

/// The records of a kind that were last written before `before`, and whose Expiry holds at `now`.
Result<QList<KeyValue>> expiredRecords(Database &database, const RecordKind &kind, Wall before, Wall now);

} // namespace baton
