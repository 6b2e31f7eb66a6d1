// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/mariadbgtid.h"

#include <QStringList>
#include <limits>

namespace baton {

static Error badPosition(const QString &part, const QString &why)
{
    return {ErrorCode::InvalidArgument,
            QStringLiteral("\"%1\" is not a MariaDB GTID: %2; the form is domain-server-sequence, for example 0-1-100")
                .arg(part, why)};
}

Result<MariaDbGtidPosition> MariaDbGtidPosition::parse(const QString &text)
{
    MariaDbGtidPosition position;
    for (const QString &raw : text.split(u',')) {
        const QString part = raw.trimmed();
        if (part.isEmpty())
            continue;
        const QStringList numbers = part.split(u'-');
        if (numbers.size() != 3)
            return badPosition(part, QStringLiteral("it has not three numbers"));
        bool domainOk = false;
        bool serverOk = false;
        bool sequenceOk = false;
        const quint32 domain = numbers[0].toUInt(&domainOk);
        const Last last{numbers[1].toUInt(&serverOk), numbers[2].toULongLong(&sequenceOk)};
        if (!domainOk || !serverOk || !sequenceOk)
            return badPosition(part, QStringLiteral("a number is missing or too large"));
        if (position.m_domains.contains(domain))
            return badPosition(part, QStringLiteral("domain %1 occurs twice").arg(domain));
        position.m_domains.insert(domain, last);
    }
    return position;
}

QString MariaDbGtidPosition::toString() const
{
    QStringList parts;
    for (auto it = m_domains.cbegin(); it != m_domains.cend(); ++it)
        parts << QStringLiteral("%1-%2-%3").arg(it.key()).arg(it->serverId).arg(it->sequence);
    return parts.join(u',');
}

bool MariaDbGtidPosition::covers(const MariaDbGtidPosition &other) const
{
    for (auto it = other.m_domains.cbegin(); it != other.m_domains.cend(); ++it) {
        const auto mine = m_domains.constFind(it.key());
        if (mine == m_domains.cend() || mine->sequence < it->sequence)
            return false;
    }
    return true;
}

MariaDbGtidPosition MariaDbGtidPosition::merged(const MariaDbGtidPosition &other) const
{
    MariaDbGtidPosition result = *this;
    for (auto it = other.m_domains.cbegin(); it != other.m_domains.cend(); ++it) {
        const auto mine = m_domains.constFind(it.key());
        if (mine == m_domains.cend() || mine->sequence < it->sequence)
            result.m_domains.insert(it.key(), it.value());
    }
    return result;
}

MariaDbGtidPosition MariaDbGtidPosition::movedTo(const MariaDbGtidPosition &other) const
{
    MariaDbGtidPosition result = *this;
    result.m_domains.insert(other.m_domains);
    return result;
}

/// Absurdly large sequence numbers must not overflow into a small count.
static quint64 saturatedSum(quint64 a, quint64 b)
{
    constexpr quint64 kMost = std::numeric_limits<quint64>::max();
    return b > kMost - a ? kMost : a + b;
}

quint64 MariaDbGtidPosition::countMissingFrom(const MariaDbGtidPosition &other) const
{
    quint64 missing = 0;
    for (auto it = other.m_domains.cbegin(); it != other.m_domains.cend(); ++it) {
        const quint64 mine = m_domains.value(it.key()).sequence;
        missing = saturatedSum(missing, it->sequence > mine ? it->sequence - mine : 0);
    }
    return missing;
}

Result<MariaDbBinlogState> MariaDbBinlogState::parse(const QString &text)
{
    MariaDbBinlogState state;
    for (const QString &part : text.split(u',', Qt::SkipEmptyParts)) {
        BATON_TRY(one, MariaDbGtidPosition::parse(part));
        for (auto it = one.domains().cbegin(); it != one.domains().cend(); ++it) {
            quint64 &last = state.m_last[{it.key(), it->serverId}];
            last = std::max(last, it->sequence);
        }
    }
    return state;
}

MariaDbBinlogState MariaDbBinlogState::merged(const MariaDbBinlogState &other) const
{
    MariaDbBinlogState both = *this;
    for (auto it = other.m_last.cbegin(); it != other.m_last.cend(); ++it) {
        quint64 &last = both.m_last[it.key()];
        last = std::max(last, it.value());
    }
    return both;
}

QString MariaDbBinlogState::textAt(const MariaDbGtidPosition &place) const
{
    QStringList parts;
    for (auto it = m_last.cbegin(); it != m_last.cend(); ++it) {
        const auto [domain, server] = it.key();
        const MariaDbGtidPosition::Last last = place.domains().value(domain);
        if (server != last.serverId && it.value() <= last.sequence)
            parts << QStringLiteral("%1-%2-%3").arg(domain).arg(server).arg(it.value());
    }
    if (!place.isEmpty())
        parts << place.toString();
    return parts.join(u',');
}

quint64 MariaDbBinlogState::countMissingFrom(const MariaDbBinlogState &other) const
{
    quint64 missing = 0;
    for (auto it = other.m_last.cbegin(); it != other.m_last.cend(); ++it) {
        quint64 have = m_last.value(it.key(), 0);
        if (it.value() <= have)
            continue;
        for (auto writer = other.m_last.cbegin(); writer != other.m_last.cend(); ++writer) {
            if (writer.key().first != it.key().first || writer.value() > it.value())
                continue;
            // Of writers that end with the same number, the first counts what came before it, unless one of them has that here.
            const bool isCounted = writer.value() < it.value() || writer.key() < it.key();
            have = std::max(have, std::min(isCounted ? writer.value() : m_last.value(writer.key()), it.value() - 1));
        }
        missing = saturatedSum(missing, it.value() - have);
    }
    return missing;
}

} // namespace baton
