// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/sql/row.h"

namespace baton {

std::optional<qint64> Row::numberOrNull(int column) const
{
    return isNull(column) ? std::nullopt : std::optional(number(column));
}

Wall Row::time(int column) const
{
    const QString value = text(column);
    return value.startsWith(u"1971-01-01") ? Wall{} : fromSqlText(value);
}

QVariant sqlText(const QString &text)
{
    return text.isNull() ? QStringLiteral("") : text;
}

QVariant sqlTime(Wall time)
{
    return time == Wall{} ? QVariant(QMetaType(QMetaType::QString)) : QVariant(toSqlText(time));
}

QVariant sqlTimeNotNull(Wall time)
{
    return time == Wall{} ? QStringLiteral("1971-01-01 00:00:00") : toSqlText(time);
}

qint64 toMicroseconds(Wall time)
{
    return time.time_since_epoch().count();
}

Wall fromMicroseconds(qint64 time)
{
    return Wall(Duration(time));
}

} // namespace baton
