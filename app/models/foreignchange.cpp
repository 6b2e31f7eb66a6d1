// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/foreignchange.h"

#include "model/planning/changes/rejoining.h"

namespace baton {

using namespace Qt::StringLiterals;

static QVariantMap toldOf(const KnownOperation &operation)
{
    const bool isNamed =
        operation.by.section(u" (job "_s, 0, 0) != u"orchestrator"; // the user of a service without authentication
    return {{u"uid"_s, operation.uid},
            {u"by"_s, isNamed ? operation.by : QString()},
            {u"verb"_s, operation.plan.verb},
            {u"serverKey"_s, operation.plan.serverKey},
            {u"otherKey"_s, operation.plan.otherKey},
            {u"summary"_s, operation.plan.summary},
            {u"atMs"_s, double(operation.begun)},
            {u"running"_s, !operation.ended}};
}

void ForeignChange::refresh(const Changes &changes)
{
    if (!changes.operations && !changes.everything)
        return;
    QStringList own = m_own;
    QVariant latest = QVariant::fromValue(nullptr);
    const QList<KnownOperation> &operations = fleet().operations;
    for (auto one = operations.crbegin(); one != operations.crend(); ++one) {
        const bool isBatons = ordererByName(one->by) != Orderer::Person;
        if (!own.removeOne(one->askedFor) && !isBatons && !one->undone)
            latest = toldOf(*one);
    }
    if (std::exchange(m_latest, latest) != latest)
        Q_EMIT latestChanged();
}

} // namespace baton
