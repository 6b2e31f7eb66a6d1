// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QString>

namespace baton {

/// A listening Unix stream socket at `path`, non-blocking, with mode 0660; the caller owns the descriptor. The file of a socket on
/// which no process listens any more is replaced; anything else in its place is an error that names it.
Result<int> listenOnSocketFile(const QString &path);

} // namespace baton
