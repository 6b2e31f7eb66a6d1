// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/roundtrips.h"

namespace baton {

Duration longestRoundTrip(const QList<ServerPtr> &servers)
{
    Duration longest{};
    for (const ServerPtr &server : servers) {
        if (server && server->observation.valid())
            longest = std::max(longest, server->observation.roundTrip);
    }
    return longest;
}

} // namespace baton
