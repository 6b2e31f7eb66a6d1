// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/candidatetable.h"

namespace baton {

Result<QList<PromotionMark>> CandidateTable::all()
{
    QList<PromotionMark> candidates;
    BATON_CHECK(m_database.read(
        QStringLiteral(
            "select hostname, port, promotion_rule, last_suggested from candidate_database_instance order by "
            "hostname, port"),
        {}, [&](const Row &row) {
            candidates.append({{row.text(0), int(row.number(1))},
                               parsePromotionRule(row.text(2)).valueOr(PromotionRule::Neutral),
                               row.time(3)});
        }));
    return candidates;
}

} // namespace baton
