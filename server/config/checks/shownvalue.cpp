// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/shownvalue.h"

namespace baton {

QString shownValue(const QString &value)
{
    const qsizetype at = value.lastIndexOf(u'@'); // a password may hold others
    return at > 0 && QStringView(value).left(at).contains(u':') ? QStringLiteral("***") + value.mid(at) : value;
}

} // namespace baton
