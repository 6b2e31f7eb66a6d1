// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The tag of a server on which `skip-query` has run. Its GTIDs are complete, so only this shows that it may lack rows.
/// A rebuild removes it, as does an operator who has compared the data.
constexpr QStringView kSkippedTag = u"baton-skipped";
/// The tag's value from the start of a clone or of a rebuild's hooks until the copy is complete. Half a copy can have complete GTIDs too.
constexpr QStringView kUnfinishedRebuild = u"unfinished-rebuild";
/// The tag's value for a replica that was seen with replication filters, or below such a one. It counts unless the replica itself shows filters.
constexpr QStringView kSkippedByFilters = u"filters";
/// The tag's value for a clone that was forced, although it leaves the tables of other engines than InnoDB empty.
constexpr QStringView kEmptyTables = u"empty-tables";

inline bool hasSkipped(const Server &server)
{
    const auto tag = server.marks.tags.constFind(kSkippedTag.toString());
    return tag != server.marks.tags.cend() && (*tag != kSkippedByFilters || !server.instance.replication.hasFilters);
}

inline bool isPartlyRebuilt(const Server &server)
{
    return server.marks.tags.value(kSkippedTag.toString()) == kUnfinishedRebuild;
}

inline Phrase skippedText(const Server &server)
{
    if (isPartlyRebuilt(server))
        return Phrase(u"%1 may lack rows, because its rebuild has not finished").arg(server.key().toString());
    if (server.marks.tags.value(kSkippedTag.toString()) == kSkippedByFilters)
        return Phrase(u"%1 or its source has had replication filters, so it may lack rows")
            .arg(server.key().toString());
    if (server.marks.tags.value(kSkippedTag.toString()) == kEmptyTables)
        return Phrase(u"%1 lacks the rows of tables that do not use InnoDB").arg(server.key().toString());
    return Phrase(u"%1 has skipped a transaction, and may lack its rows").arg(server.key().toString());
}

} // namespace baton
