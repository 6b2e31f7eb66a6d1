// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/queries/lagquery.h"

#include <cmath>

namespace baton {

LagQuery::LagQuery(const QString &configured)
{
    // One SELECT. Comments may stand before it, but none that servers execute.
    static const QRegularExpression form(
        QStringLiteral(R"(^(?:\s|/\*(?![!+M]).*?\*/|--\s[^\n]*\n|#[^\n]*\n)*SELECT\b([^;]*)[;\s]*$)"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::DotMatchesEverythingOption);
    m_isSet = !configured.trimmed().isEmpty();
    const QString selected = form.match(configured).captured(1).trimmed();
    constexpr double kMostSeconds = 0.3;
    for (const Dialect &dialect : dialects()) {
        const QString select = limitedSelect(dialect, kMostSeconds);
        if (!select.isEmpty() && !selected.isEmpty())
            m_along.insert(&dialect, select + u' ' + selected);
    }
}

QString LagQuery::alongFor(const ServerVersion &version) const
{
    return m_along.value(&dialectFor(version));
}

Result<std::optional<qint64>> parseLag(const std::optional<QString> &cell)
{
    if (!cell)
        return std::optional<qint64>();
    bool isNumber = false;
    const double seconds = cell->toDouble(&isNumber);
    if (!isNumber || !std::isfinite(seconds))
        return Error{ErrorCode::Refused, QStringLiteral("\"%1\" is not a number").arg(*cell), 0};
    return std::optional(std::max<qint64>(0, qint64(std::llround(seconds))));
}

void LagQueryPlace::wentAlong(LagAnswer::Kind kind, Mono now)
{
    constexpr int kMostLate = 3;
    constexpr Duration kLongest = 1h;
    if (m_isApart || kind == LagAnswer::Kind::None)
        return;
    m_late = kind == LagAnswer::Kind::Late ? m_late + 1 : 0;
    m_isApart = kind == LagAnswer::Kind::Failed || m_late == kMostLate;
    if (!m_isApart)
        return;
    const bool again = m_returned != kNever && now - m_returned < kLongest;
    m_probation = again ? std::min(2 * m_probation, kLongest) : kShortest;
    m_late = 0;
    m_answersSince = kNever;
}

void LagQueryPlace::wasAskedApart(bool answered, Mono now)
{
    if (!m_isApart)
        return;
    if (!answered)
        m_answersSince = kNever;
    else if (m_answersSince == kNever)
        m_answersSince = now;
    if (m_answersSince == kNever || now - m_answersSince < m_probation)
        return;
    m_isApart = false;
    m_returned = now;
}

bool isLagWanted(const Server &server, const Urgency &urgency, Mono now)
{
    constexpr Duration kEmergency = 30s;
    const bool emergency = urgency.troubleSince != kNever && now - urgency.troubleSince < kEmergency;
    return server.instance.isReplica() && !server.instance.isBinlogServer() && !urgency.failing && !emergency;
}

} // namespace baton
