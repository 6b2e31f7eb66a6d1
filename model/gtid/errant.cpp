// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/errant.h"

namespace baton {

Result<GtidSet> errantTransactions(const Instance &server, const QString &ancestry, bool isCoMaster,
                                   const Instance &parent)
{
    if (server.version.isMariaDb() || server.gtidExecuted.isEmpty() || parent.gtidExecuted.isEmpty())
        return GtidSet();
    BATON_TRY(own, GtidSet::parse(server.gtidExecuted));
    BATON_TRY(above, GtidSet::parse(parent.gtidExecuted));
    GtidSet left = own.subtracted(above);
    // The replica may have been probed a moment after its master, so writes of an ancestor that only the replica has are not errant.
    for (const QString &uuid : ancestry.split(u',', Qt::SkipEmptyParts)) {
        if (isCoMaster || uuid.compare(server.serverUuid, Qt::CaseInsensitive) != 0)
            left = left.withoutUuid(uuid.toLower());
    }
    return left;
}

} // namespace baton
