// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

#include <QJsonObject>

namespace baton {

/// The rows of the replicated tables, and the names of the known servers, in a form that either engine reads. Within a transaction.
Result<QJsonObject> imageOf(Database &database);
/// Replaces the replicated tables and the list of servers by those of the image. Within Database::replay().
Status restoreImage(Database &database, const QJsonObject &image);
/// How many marks, names and records the replicated tables hold, and how many servers are known.
Result<qint64> countReplicatedRows(Database &database);

} // namespace baton
