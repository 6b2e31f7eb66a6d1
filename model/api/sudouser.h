// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace baton {

/// The header in which a client that runs under sudo names the calling user, percent-encoded.
inline constexpr QByteArrayView kSudoUserField = "x-baton-sudo-user";

} // namespace baton
