// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/finding.h"
#include "model/topology/policy.h"

#include <QStringList>

namespace baton {

/// One condition of a row of a decision table. Letters: M master, CM co-master, V last check valid, P partial success, N
/// replicas, v valid ones, r replicating ones, f failing to connect, L lagging, D delayed.
struct Condition {
    QStringView letters; ///< `r = 0`
    QStringView words;   ///< the same for a person
    bool (*holds)(const Facts &, const Policy &);
};

/// One row: `code` follows when all conditions hold.
struct RuleRow {
    int number = 0; ///< 0 in the structure table, whose rows have no numbers
    QString code;
    QList<const Condition *> conditions;
};

/// The rows of decide(), ordered by number, for documents and tests. Rows 1 to 30 are for servers outside of replication groups.
QList<RuleRow> decisionTable();
/// The rows of decideStructure() in their order.
QList<RuleRow> structureTable();
/// Whether the findings of a row are only reported and registered as no detection, whatever their code, because they may be on purpose.
bool isOnlyTold(int row);
/// The conditions of a row in words; empty for 0.
QStringList conditionsOf(int row);

/// The rows that apply besides the one of decide().
QList<RowMatch> otherMatches(const Facts &facts, const Policy &policy);

} // namespace baton
