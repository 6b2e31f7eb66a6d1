// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The tag of a server on which `skip-query` has run. Its GTIDs are complete, so only this shows that it may lack rows.
/// A rebuild removes it, as does an operator who has compared the data.
constexpr QStringView kSkippedTag = u"baton-skipped";

inline bool hasSkipped(const Server &server)
{
    return server.marks.tags.contains(kSkippedTag.toString());
}

inline QString skippedText(const Server &server)
{
    return QStringLiteral("%1 has skipped a transaction, and may lack its rows").arg(server.key().toString());
}

} // namespace baton
