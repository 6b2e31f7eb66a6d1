// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/binlog/coordinates.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace baton {

/// `mysql-bin.000012` as (`mysql-bin.`, 12). Without a number, or with one that fits no integer, the name stays whole.
static std::pair<QStringView, qint64> splitFile(const QString &file)
{
    qsizetype digits = file.size();
    while (digits > 0 && file.at(digits - 1) >= u'0' && file.at(digits - 1) <= u'9')
        --digits;
    bool fits = false;
    const qint64 number = QStringView(file).mid(digits).toLongLong(&fits);
    if (!fits)
        return {QStringView(file), -1};
    return {QStringView(file).left(digits), number};
}

Result<Coordinates> Coordinates::parse(const QString &text)
{
    const QString trimmed = text.trimmed();
    const qsizetype colon = trimmed.lastIndexOf(u':');
    bool isNumber = false;
    const qint64 position = colon > 0 ? QStringView(trimmed).mid(colon + 1).toLongLong(&isNumber) : 0;
    if (!isNumber || position < 0 || trimmed.contains(u' '))
        return Error{
            ErrorCode::InvalidArgument,
            QStringLiteral("\"%1\" is not a binary log position; write file:position, for example mysql-bin.000012:345")
                .arg(text)};
    return Coordinates{trimmed.left(colon), position};
}

QString Coordinates::toString() const
{
    return file + u':' + QString::number(position);
}

qint64 Coordinates::fileNumber() const
{
    return splitFile(file).second;
}

QString neighbouringLog(const QString &file, int step)
{
    const auto [prefix, number] = splitFile(file);
    if (number < 0 || number > std::numeric_limits<qint64>::max() - std::max(0, step) || number + step < 1)
        return {};
    const qsizetype width = file.size() - prefix.size();
    return prefix.toString() + QStringLiteral("%1").arg(number + step, int(width), 10, QLatin1Char('0'));
}

std::weak_ordering operator<=>(const Coordinates &a, const Coordinates &b)
{
    const auto [aPrefix, aNumber] = splitFile(a.file);
    const auto [bPrefix, bNumber] = splitFile(b.file);
    if (const int byPrefix = aPrefix.compare(bPrefix); byPrefix != 0)
        return byPrefix <=> 0;
    if (aNumber != bNumber)
        return aNumber <=> bNumber;
    return a.position <=> b.position;
}

} // namespace baton
