// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/memoryservice.h"

namespace baton::test {

/// The command as the real parser reads its printed form. The name is that of `-c`.
Result<ChangeOrder> parsePrinted(const AdvisedCommand &command);

/// Runs a change of a server, or the end of its downtime, from its printed form. Returns the error.
QString runPrinted(MemoryService &service, const AdvisedCommand &command);

} // namespace baton::test
