// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/sql/database.h"

namespace baton {

/// The leader stores the LastingFacts that have changed, so that no restart and no other leader forgets them. Without such a change it
/// neither reads nor writes the backend.
struct FactRecording {
    Database &database;
    DecisionLog &decisions;
    QString nodeHost;

    /// `mayBegin`: all nodes obey records. A record that exists is kept up to date in any case.
    Status record(const FleetSnapshot &fleet, bool mayBegin, Wall now) const;
};

} // namespace baton
