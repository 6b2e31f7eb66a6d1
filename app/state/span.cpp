// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/span.h"

#include "model/text/simpleduration.h"

#include <QDateTime>

namespace baton {

/// Other clients use other dates for this: every end in 2038 means that there is no end.
constexpr LocalMs kBeginOf2038 = 2'145'916'800'000;

MaybeMs endOfSpan(const QString &span, LocalMs now)
{
    if (span == u"open")
        return kOpenEnd;
    if (span == u"tomorrow") {
        const QDate today = QDateTime::fromMSecsSinceEpoch(now).date();
        return QDateTime(today.addDays(1), QTime(9, 0)).toMSecsSinceEpoch();
    }
    const auto length = parseSimpleDuration(span.simplified().remove(u' ').toLower());
    if (!length || *length == Duration::zero())
        return {};
    return now + std::chrono::duration_cast<std::chrono::milliseconds>(*length).count();
}

MaybeMs unlessOpen(MaybeMs end)
{
    return end && *end >= kBeginOf2038 ? MaybeMs() : end;
}

} // namespace baton
