// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/store/sql/database.h"

#include <QList>

namespace baton {

/// A promotion rule as it was registered.
struct PromotionMark {
    InstanceKey key;
    PromotionRule rule = PromotionRule::Neutral;
    Wall suggestedAt;
    friend bool operator==(const PromotionMark &, const PromotionMark &) = default;
};

/// `candidate_database_instance`. Any thread. Registering goes through DecisionLog.
class CandidateTable
{
public:
    explicit CandidateTable(Database &database) : m_database(database) {}
    /// Every rule, by host and port.
    Result<QList<PromotionMark>> all();

private:
    Database &m_database;
};

} // namespace baton
