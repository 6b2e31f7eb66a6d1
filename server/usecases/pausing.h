// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/failoverbrake.h"
#include "model/topology/fleet.h"

#include <QJsonArray>
#include <QJsonObject>

namespace baton {

// Pauses and the brake as the API and the commands show them. Each object has its sentence in `text`.

QJsonObject pauseJson(const Cluster &cluster, const std::optional<FailoverPause> &pause);
/// Of all paused clusters, by alias.
QJsonArray pausesJson(const FleetSnapshot &fleet);
QJsonObject brakeJson(const FailoverBrake &brake, const FleetSnapshot &fleet);

} // namespace baton
