// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/admission.h"
#include "server/core/events.h"

#include <functional>

namespace baton {

/// Whether the admission table allows the action on that server at this moment. Any thread; it does not wait.
using Admit = std::function<bool(AutoAction, const InstanceKey &)>;

} // namespace baton
