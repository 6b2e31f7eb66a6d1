// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace baton {

/// The page resources/docs/reference/commands.md: every command and every flag, from their rows.
QString manualMarkdown();
/// The same as the manual page baton(1).
QString manualPage();

} // namespace baton
