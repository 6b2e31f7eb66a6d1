// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/binlog/logmatching.h"

#include <algorithm>
#include <utility>

namespace baton {

Result<PseudoGtidRules> PseudoGtidRules::make(const QString &pattern, bool isSubstring, const QString &monotonicHint)
{
    if (pattern.isEmpty())
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("PseudoGTIDPattern is not configured: there is nothing to look for")};
    PseudoGtidRules rules;
    rules.m_pattern.setPattern(isSubstring ? QRegularExpression::escape(pattern) : pattern);
    rules.m_hint = monotonicHint;
    if (!rules.m_pattern.isValid())
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("PseudoGTIDPattern: %1").arg(rules.m_pattern.errorString())};
    return rules;
}

bool PseudoGtidRules::isLater(const LogEvent &event, const QString &wanted) const
{
    return !m_hint.isEmpty() && event.text.contains(m_hint) && wanted.contains(m_hint)
        && comparableText(event.text) > comparableText(wanted);
}

namespace {

/// Events that one server writes and another does not for the same transaction: annotations, the header of a compressed
/// transaction, and the marker before a transaction without GTID (MySQL 5.7 and later).
bool isSkipped(const LogEvent &event, const QStringList &skip)
{
    const bool bare = event.type == u"Anonymous_Gtid" || event.type == u"Annotate_rows" || event.type == u"Rows_query"
        || event.type == u"Transaction_payload";
    return bare || isHousekeeping(event)
        || std::any_of(skip.begin(), skip.end(), [&](const QString &text) { return event.text.contains(text); });
}

/// A statement that changes no data, and that operators also run on a single replica.
bool isMaintenance(const LogEvent &event)
{
    static const QRegularExpression kForm(
        QStringLiteral(R"(^(use `[^`]*`;\s*)?((ANALYZE|OPTIMIZE)\s+TABLES?|FLUSH)\b)"),
        QRegularExpression::CaseInsensitiveOption);
    return event.type == u"Query" && kForm.match(comparableText(event.text)).hasMatch();
}

Error conflict(const QString &text)
{
    return {ErrorCode::Conflict, text};
}

Error differ(const LogEvent &one, const LogEvent &other)
{
    return conflict(QStringLiteral("The logs differ: %1 is \"%2\", and %3 is \"%4\"")
                        .arg(one.at.toString(), one.text.left(200), other.at.toString(), other.text.left(200)));
}

bool same(const LogEvent &one, const LogEvent &other)
{
    return one.type == other.type && comparableText(one.text) == comparableText(other.text);
}

/// One walk through both logs.
class Walk
{
public:
    explicit Walk(const LogPair &pair) : m_pair(pair) {}

    Result<Coordinates> run()
    {
        while (true) {
            BATON_TRY(event, m_pair.from());
            if (!event)
                return ended();
            if (event->at == m_pair.target)
                return arrived(*event);
            if (event->at > m_pair.target)
                return m_fromEnd == m_pair.target ? answer() : missed();
            m_fromEnd = {event->at.file, event->next};
            if (!isSkipped(*event, m_pair.skip))
                BATON_CHECK(follow(*event));
        }
    }

private:
    Result<std::optional<LogEvent>> nextDeed()
    {
        if (m_unmatched)
            return std::exchange(m_unmatched, std::nullopt);
        while (true) {
            BATON_TRY(event, m_pair.to());
            if (!event || !isSkipped(*event, m_pair.skip))
                return event;
        }
    }

    /// The next event of the other log, past maintenance statements that only that log has.
    Result<std::optional<LogEvent>> counterpartOf(const LogEvent &event)
    {
        while (true) {
            BATON_TRY(other, nextDeed());
            if (!other || same(event, *other))
                return other;
            if (other->type == u"Gtid") {
                BATON_TRY(statement, nextDeed());
                if (statement && isMaintenance(*statement))
                    continue;
                return differ(event, *other);
            }
            if (!isMaintenance(*other))
                return other;
        }
    }

    /// The next event of the other log must be the same one.
    Status follow(const LogEvent &event)
    {
        BATON_TRY(other, counterpartOf(event));
        if (isMaintenance(event) && !(other && same(event, *other))) {
            m_unmatched = other;
            return Done{};
        }
        if (!other)
            return Error{ErrorCode::Timeout,
                         QStringLiteral("The log ends at %1, before %2 of the other: it is behind")
                             .arg(m_toEnd.toString(), event.at.toString())};
        if (!same(event, *other))
            return differ(event, *other);
        m_toEnd = {other->at.file, other->next};
        return Done{};
    }

    Result<Coordinates> arrived(const LogEvent &event)
    {
        if (isSkipped(event, m_pair.skip) || isMaintenance(event) || m_toEnd.isEmpty())
            return answer();
        BATON_TRY(other, counterpartOf(event));
        if (!other)
            return answer();
        return same(event, *other) ? Result<Coordinates>(other->at) : Result<Coordinates>(differ(event, *other));
    }

    Result<Coordinates> ended()
    {
        // A relay log does not tell where its last event ends. Then the target, which the server itself reported, is that end.
        if (m_fromEnd.position > 0 && m_fromEnd > m_pair.target)
            return missed();
        if (m_fromEnd.position > 0 && m_fromEnd < m_pair.target)
            return conflict(
                QStringLiteral("The log ends at %1, before %2").arg(m_fromEnd.toString(), m_pair.target.toString()));
        return answer();
    }

    Error missed() const { return conflict(QStringLiteral("No event begins at %1").arg(m_pair.target.toString())); }

    Result<Coordinates> answer() const
    {
        if (m_toEnd.isEmpty())
            return conflict(QStringLiteral("Not one event was compared before %1").arg(m_pair.target.toString()));
        return m_toEnd;
    }

    const LogPair &m_pair;
    std::optional<LogEvent> m_unmatched; ///< read from the other log, and still to be compared
    Coordinates m_fromEnd;               ///< the end of the last event read
    Coordinates m_toEnd;                 ///< the end of the last event that is the same in both logs
};

} // namespace

Result<Coordinates> matchLogs(const LogPair &pair)
{
    return Walk(pair).run();
}

} // namespace baton
