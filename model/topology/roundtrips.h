// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

// What depends on the distance between hosts. The counts are those of `./dev bench distance`.

namespace baton {

/// From the start of an IO thread until it acknowledges a commit, with a margin.
constexpr int kHandshakeRoundTrips = 25;

/// Until a new connection is logged in and has had a response, with TLS or with a lost packet.
constexpr int kLoginRoundTrips = 8;

/// Baton's longest round trip to those that respond. It stands in for the one between them, which Baton cannot measure.
Duration longestRoundTrip(const QList<ServerPtr> &servers);

} // namespace baton
