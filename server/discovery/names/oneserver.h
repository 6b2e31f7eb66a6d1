// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/mysql/session.h"

namespace baton {

/// Whether one running server answers at both addresses. Clones may say the same of themselves, so a lock is taken at one address and
/// looked for at the other. Uses connections of its own; blocks for as long as those allow. The error is that of the address that
/// does not answer.
Result<bool> isOneServer(const InstanceKey &one, const InstanceKey &other,
                         const std::function<std::unique_ptr<Session>(const InstanceKey &)> &connect);

} // namespace baton
