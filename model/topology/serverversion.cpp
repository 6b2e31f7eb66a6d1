// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/serverversion.h"

#include <array>
#include <optional>

namespace baton {

QString toString(Flavor flavor)
{
    switch (flavor) {
    case Flavor::MySQL: return QStringLiteral("MySQL");
    case Flavor::Percona: return QStringLiteral("Percona");
    case Flavor::MariaDB: return QStringLiteral("MariaDB");
    case Flavor::MaxScale: return QStringLiteral("MaxScale");
    case Flavor::Unknown: break;
    }
    return QStringLiteral("unknown");
}

/// Major, minor and patch from the front of the text; nothing when not even `major.minor` is there.
static std::optional<std::array<int, 3>> leadingNumbers(QStringView text)
{
    std::array<int, 3> numbers{};
    qsizetype at = 0;
    size_t found = 0;
    for (; found < numbers.size(); ++found) {
        const qsizetype begin = at;
        while (at < text.size() && text.at(at) >= u'0' && text.at(at) <= u'9')
            ++at;
        bool isNumber = false;
        numbers[found] = text.mid(begin, at - begin).toInt(&isNumber);
        if (!isNumber) {
            numbers[found] = 0;
            break;
        }
        if (at == text.size() || text.at(at) != u'.') {
            ++found;
            break;
        }
        ++at;
    }
    return found >= 2 ? std::optional(numbers) : std::nullopt;
}

static Flavor flavorOf(const QString &version, const QString &comment)
{
    if (version.contains(u"maxscale", Qt::CaseInsensitive))
        return Flavor::MaxScale;
    if (version.contains(u"mariadb", Qt::CaseInsensitive) || comment.contains(u"mariadb", Qt::CaseInsensitive))
        return Flavor::MariaDB;
    if (comment.contains(u"percona", Qt::CaseInsensitive))
        return Flavor::Percona;
    return Flavor::MySQL;
}

ServerVersion ServerVersion::parse(const QString &version, const QString &comment)
{
    ServerVersion result;
    result.m_text = version;
    QStringView numbers = QStringView(version).trimmed();
    // MariaDB 10 and above greets old replicas as 5.5.5, since they could not read two-digit majors.
    constexpr QStringView kReplicationPrefix = u"5.5.5-";
    if (numbers.startsWith(kReplicationPrefix) && leadingNumbers(numbers.mid(kReplicationPrefix.size())))
        numbers = numbers.mid(kReplicationPrefix.size());
    const auto parts = leadingNumbers(numbers);
    if (!parts)
        return result;
    result.m_flavor = flavorOf(version, comment);
    result.m_major = (*parts)[0];
    result.m_minor = (*parts)[1];
    result.m_patch = (*parts)[2];
    return result;
}

bool ServerVersion::isAtLeast(int major, int minor, int patch) const
{
    return std::array{m_major, m_minor, m_patch} >= std::array{major, minor, patch};
}

QString ServerVersion::majorText() const
{
    return QString::number(m_major) + u'.' + QString::number(m_minor);
}

std::strong_ordering ServerVersion::compareMajor(const ServerVersion &a, const ServerVersion &b)
{
    return std::array{a.m_major, a.m_minor} <=> std::array{b.m_major, b.m_minor};
}

} // namespace baton
