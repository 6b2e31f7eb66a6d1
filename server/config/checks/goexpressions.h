// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace baton {

/// What this pattern uses that Go's regular expressions, and so orchestrator's, do not have, such as `a lookahead`: there it never
/// matches. Empty when it means the same in both.
QString unknownToGo(const QString &pattern);
/// What this changes after an upgrade from orchestrator, in a sentence without a full stop; empty for a pattern that means the
/// same.
QString newMatchNote(const QString &pattern);

} // namespace baton
