// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <optional>

namespace baton::test {

/// The offset of the first byte that SQLite has written to that file since it last synced it; nothing if all is synced. A power failure
/// may leave only what comes before.
///
/// A test program that uses this function gets its own pwrite64(), fsync() and fdatasync(), which keep the book and sync nothing.
std::optional<qint64> firstUnsyncedByte(const QString &path);

} // namespace baton::test
