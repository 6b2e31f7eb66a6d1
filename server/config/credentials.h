// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QString>

namespace baton {

struct Credentials {
    QString user;
    QString password;
    QStringList warnings; ///< `LINE: …`, without any text of the file
};

/// Reads a file of the form `[client]` with `user` and `password` (names in any case; values may be in double quotes with
/// `\"` and `\\`; `#` and `;` begin a comment outside quotes). Anything else in it is an error that names the line; a
/// missing variable is empty. Other quotes are taken as part of the value, and warned of.
Result<Credentials> readCredentials(const QString &file);
Result<Credentials> parseCredentials(const QString &text);

} // namespace baton
