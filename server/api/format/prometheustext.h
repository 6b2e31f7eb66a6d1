// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/usecases/measures.h"
#include "server/usecases/ports.h"

namespace baton {

/// What a node knows at one moment.
struct Scrape {
    NodeFacts node;
    QList<Measure> measures;
    FleetPtr fleet;
    QList<FindingView> findings;
    QList<Readiness> readiness;
    PublishingState publishing;
    QMap<QString, int> pendingEvents; ///< by the name of the webhook
    QMap<QString, qint64> rounds{};   ///< by the name of the loop
    QList<Assessment> assessments{};
};

/// The answer to `/metrics`, in Prometheus' text format. Pure.
QByteArray prometheusText(const Scrape &scrape);

} // namespace baton
