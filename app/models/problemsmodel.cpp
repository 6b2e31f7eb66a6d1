// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/problemsmodel.h"

namespace baton {

/// Whether `choices` had to be changed to the values that occur.
template<typename Read>
static bool listChoices(QStringList &choices, const QList<Trouble> &troubles, Read valueIn)
{
    QStringList values;
    std::transform(troubles.cbegin(), troubles.cend(), std::back_inserter(values), valueIn);
    values.removeAll(QString());
    values.removeDuplicates();
    values.sort();
    return std::exchange(choices, values) != values;
}

QList<Trouble> ProblemsModel::shown()
{
    QList<Trouble> troubles = troublesOf(*store(), {}, Downtimed::Listed);
    const bool aliases = listChoices(m_aliases, troubles, [](const Trouble &one) { return one.clusterAlias; });
    const bool centers = listChoices(m_dataCenters, troubles, [](const Trouble &one) { return one.facts.dataCenter; });
    const bool owners = listChoices(m_owners, troubles, [](const Trouble &one) { return one.facts.downtimeOwner; });
    if (aliases || centers || owners)
        Q_EMIT choicesChanged();
    const auto differs = [](const QString &wanted, const QString &value) {
        return !wanted.isEmpty() && wanted != value;
    };
    troubles.removeIf([&](const Trouble &one) {
        return differs(m_alias, one.clusterAlias) || differs(m_dataCenter, one.facts.dataCenter)
            || differs(m_owner, one.facts.downtimeOwner);
    });
    std::stable_partition(troubles.begin(), troubles.end(), [](const Trouble &one) { return !one.isSilenced(); });
    return troubles;
}

} // namespace baton
