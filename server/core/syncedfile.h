// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

class QSaveFile;

namespace baton {

// Errors are ErrorCode::Storage, and their text is only the system's reason.

/// Syncs the directories that lead to `path`. Until then, a power failure can undo its creation, renaming or removal.
Status syncNameOf(const QString &path);

/// Commits the file so that it survives a power failure. QSaveFile alone ignores a sync that fails, and does not sync the new name.
Status commitSynced(QSaveFile &file);

/// Replaces the file in that way. Only its owner can read the new one.
Status writeSynced(const QString &path, const QByteArray &content);

} // namespace baton
