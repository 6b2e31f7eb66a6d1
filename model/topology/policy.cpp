// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/policy.h"

#include <algorithm>

namespace baton {

static bool matchesAnywhere(const QString &expression, const QString &text)
{
    const QRegularExpression regex(expression);
    return regex.isValid() && regex.match(text).hasMatch();
}

static bool filterMatches(const QString &filter, const QString &name, const QString &alias)
{
    constexpr QStringView kAliasMatches = u"alias~=";
    constexpr QStringView kAliasIs = u"alias=";
    if (filter.isEmpty())
        return false;
    if (filter == u"*" || filter == name || filter == alias)
        return true;
    if (filter.startsWith(kAliasMatches))
        return matchesAnywhere(filter.mid(kAliasMatches.size()), alias);
    if (filter.startsWith(kAliasIs))
        return alias == QStringView(filter).mid(kAliasIs.size());
    return matchesAnywhere(filter, name);
}

bool clusterMatches(const QStringList &filters, const QString &name, const QString &alias,
                    const QStringList &formerNames)
{
    return std::any_of(filters.cbegin(), filters.cend(), [&](const QString &filter) {
        return filterMatches(filter, name, alias)
            || std::any_of(formerNames.cbegin(), formerNames.cend(),
                           [&](const QString &former) { return filterMatches(filter, former, alias); });
    });
}

bool hostMatches(const QList<QRegularExpression> &filters, const InstanceKey &key)
{
    if (filters.isEmpty())
        return false;
    const QString hostAndPort = key.toString();
    return std::any_of(filters.cbegin(), filters.cend(), [&](const QRegularExpression &regex) {
        return regex.isValid() && regex.match(hostAndPort).hasMatch();
    });
}

} // namespace baton
