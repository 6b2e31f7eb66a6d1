// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace baton {

/// The service's texts name commands without the program. This makes them fit for pasting, as verbs where there are some.
QString withWholeCommands(QString text);

} // namespace baton
