// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/readiness/readiness.h"

#include <QJsonObject>

namespace baton {

/// Warnings of a readiness whose master's failure is no longer a forecast.
inline constexpr QStringView kMasterIsDown = u"the master does not respond now";
inline constexpr QStringView kFailoverRuns = u"its failover is in progress";

/// Whether a cluster is protected, and what its master's failure leads to. `baton status`, the web page and the
/// console show this, and compose nothing of their own. api.md describes the members.
QJsonObject clusterStatement(const Readiness &readiness);

} // namespace baton
