// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/commandspec.h"

namespace baton {

// Parameters of every change to servers.
inline constexpr QueryParameter kPlan{"plan", "1: return the plan, and change nothing"};
inline constexpr QueryParameter kConfirm{
    "confirm", "hash of the plan that was seen: another one is not carried out, but refused with 409"};
inline constexpr QueryParameter kRequestId{
    "id",
    "any text, another one for each change: asked again with it, the service changes nothing, and responds with what it did"};

inline constexpr QueryParameter kAllowUnprotectedQuery{"allow-unprotected",
                                                       "1: go on although a cluster loses its protection"};

/// The commands under one heading of help.
struct CommandSection {
    const char *title = "";
    std::vector<CommandSpec> rows;
};

// commandSpecs() joins these.
std::vector<CommandSection> commandRows();
std::vector<CommandSpec> changeRows();
std::vector<CommandSpec> wordRows();

// The endpoints that belong to no command, one function and one file (operations_AREA.cpp) per area. operations() joins them
// with those of the commands.
std::vector<Operation> clusterRows();
std::vector<Operation> recoveryRows();
std::vector<Operation> nodeRows();
std::vector<Operation> raftRows();
std::vector<Operation> metricsRows();
std::vector<Operation> webRows();

} // namespace baton
