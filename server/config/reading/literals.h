// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/reading/draft.h"

namespace baton {

/// Why a path with `~` or `${NAME}` leads elsewhere, to be put behind a sentence; empty for any other path.
QString literalNote(const QString &path);
/// Warns of paths and secrets with something that a shell would replace, and that is used here as it stands.
void warnOfLiterals(Draft &draft);

} // namespace baton
