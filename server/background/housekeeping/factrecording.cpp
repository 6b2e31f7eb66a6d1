// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/factrecording.h"

#include "server/store/tables/serverrecordtable.h"

namespace baton {

Status FactRecording::record(const FleetSnapshot &fleet, bool mayBegin, Wall now) const
{
    constexpr qsizetype kRecordsPerEntry = 200;
    QList<RecordChange> changes;
    for (const ServerPtr &server : fleet.servers) {
        const SharedRecord &shown = server->marks.record;
        const LastingFacts facts = factsToRecord(*server);
        if (facts == shown->facts || !(mayBegin || shown.exists()) || changes.size() == kRecordsPerEntry)
            continue;
        BATON_TRY(stored, ServerRecordTable(database).read(server->key()));
        // Otherwise the watch has yet to take in what is stored.
        if (stored.record.facts == shown->facts)
            changes.append({stored, {stored.record.durability, facts, stored.record.repair}});
    }
    return changeRecords(decisions, nodeHost, now, changes);
}

} // namespace baton
