// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/jsonwriter.h"
#include "model/topology/instance.h"

namespace baton {

/// What orchestrator's Instance lacks: `{"superReadOnly","ioErrorNumber","sqlErrorNumber"}`, and `channels` for a replica with
/// several masters, `groupView` for a member of a group.
void writeDetails(JsonWriter &out, const Instance &instance);

} // namespace baton
