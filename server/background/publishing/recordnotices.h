// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/publishing/notices.h"

#include <QMap>

namespace baton {

class Database;

/// How far webhooks were told of the rows of one table. Rows may be committed in another order than that of their ids, so young ones are
/// remembered one by one.
struct ToldRows {
    qint64 floor = 0;           ///< all up to this id are done with
    QMap<qint64, bool> ended{}; ///< rows above it that were told: whether their end was, too
    friend bool operator==(const ToldRows &, const ToldRows &) = default;
};

struct ToldRecords {
    ToldRows detections, recoveries;
    friend bool operator==(const ToldRecords &, const ToldRecords &) = default;
};

/// As if all present records had been told.
Result<ToldRecords> allRecordsTold(Database &database);

/// Notices of the detections, recoveries and switches that any process has recorded since, oldest first. Changes `told` by them.
Result<QList<Notice>> recordNotices(Database &database, Wall now, ToldRecords &told);

} // namespace baton
