// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

#include <QCache>

namespace baton {

/// Something that an operator or Baton did: a recorded plan, or a line of the audit.
struct AuditedAct {
    Wall at;
    QString what; ///< the command, or the audit's type
    InstanceKey server;
    QString clusterName;
    QString text;
    QString by{}, from{};  ///< user and address; empty where they are not recorded apart from `text`
    QString outcome{};     ///< of a plan: its state
    QStringList others{};  ///< further servers that it changed
    bool isChange = false; ///< the plan of a command, not of a recovery
};

struct AuditTrail {
    QList<AuditedAct> acts; ///< newest first
    bool hasMarks = false;  ///< the audit is stored, so that downtimes and other marks are among them
    bool isWhole = true;    ///< no older act was left out
};

struct RecordedPlan;

/// The stored plans as acts. Parsing a plan is slow, so only those that are needed are parsed, and each revision once. Any thread.
class PlannedActs
{
public:
    explicit PlannedActs(Database &database);

    /// Calls `take` for the latest plans, newest first, until it returns false. True if it has seen all plans. Blocking (SQL).
    Result<bool> visit(const std::function<bool(const AuditedAct &)> &take);

private:
    Status load(const QList<RecordedPlan> &recorded);

    Database &m_database;
    std::mutex m_mutex;
    QCache<std::pair<QString, int>, AuditedAct> m_cache; ///< by uid and revision
};

/// The newest `most` acts in which all the words of `search` occur, in any case. Blocking (SQL).
Result<AuditTrail> auditTrail(Database &database, PlannedActs &planned, const QString &search, qsizetype most);

} // namespace baton
