// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace baton {

/// The name of an open segment in that directory which ends in the middle of an entry; empty if there is none. libraft 0.22.1 frees memory
/// twice when it loads such a file, so it must not see one.
QString truncatedSegmentIn(const QString &directory);

} // namespace baton
