// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

struct passwd;

namespace baton {

/// The user that runs this program: $USER, else the account's name, else its number.
QString systemUser();

/// For root: goes on as that user, with its groups and its home, and cannot return. False when that has failed.
bool becomeUser(const passwd &user);

} // namespace baton
