// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/reading/draft.h"

namespace baton {

/// Applies the variables `BATON_KEY` and `BATON_KEY_FILE`, in which case and underscores of the key do not matter.
/// The second names a file that holds the value. An empty variable counts as unset.
void readVariables(Draft &draft, const QProcessEnvironment &environment);

} // namespace baton
