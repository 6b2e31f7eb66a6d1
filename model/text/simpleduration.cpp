// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/simpleduration.h"

namespace baton {

static constexpr qint64 kLongestSeconds = qint64(100) * 366 * 24 * 3600;

/// Seconds per unit; 0 for what is no unit.
static qint64 secondsOf(QChar unit)
{
    switch (unit.unicode()) {
    case u's': return 1;
    case u'm': return 60;
    case u'h': return 3600;
    case u'd': return 24 * 3600;
    case u'w': return 7 * 24 * 3600;
    default: return 0;
    }
}

Result<Duration> parseSimpleDuration(const QString &text)
{
    if (text.isEmpty())
        return Duration::zero();
    const Error bad{
        ErrorCode::InvalidArgument,
        QStringLiteral("Cannot parse simple time: %1. Write a number and s, m, h, d or w, as 2h").arg(text)};
    const qint64 unit = secondsOf(text.back());
    qint64 count = 0;
    for (const QChar digit : QStringView(text).chopped(1)) {
        if (digit < u'0' || digit > u'9' || count > kLongestSeconds)
            return bad;
        count = count * 10 + (digit.unicode() - u'0');
    }
    if (unit == 0 || text.size() < 2 || count > kLongestSeconds / unit)
        return bad;
    return Duration(std::chrono::seconds(count * unit));
}

} // namespace baton
