// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/operation.h"

namespace baton {

// Parameters of every change to servers.
inline constexpr QueryParameter kPlan{"plan", "1: return the plan, and change nothing"};
inline constexpr QueryParameter kConfirm{
    "confirm", "hash of the plan that was seen: another one is not carried out, but refused with 409"};
inline constexpr QueryParameter kRequestId{
    "id",
    "any text, another one for each change: asked again with it, the service changes nothing, and responds with what it did"};

// The catalogue's parts, one function and one file (operations_AREA.cpp) per area; operations() joins them.
std::vector<Operation> clusterRows();
std::vector<Operation> instanceRows();
std::vector<Operation> recoveryRows();
std::vector<Operation> nodeRows();
std::vector<Operation> markRows();
std::vector<Operation> groupMarkRows();
std::vector<Operation> acknowledgementRows();
std::vector<Operation> raftRows();
std::vector<Operation> metricsRows();
std::vector<Operation> changeRows();
std::vector<Operation> webRows();
std::vector<Operation> jobRows();

} // namespace baton
