// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

namespace baton {

/// Something that an operator or Baton did: a recorded plan, or a line of the audit.
struct AuditedAct {
    Wall at;
    QString what; ///< the command, or the audit's type
    InstanceKey server;
    QString clusterName;
    QString text;
    QString by{}, from{}; ///< user and address; empty where they are not recorded apart from `text`
    QString outcome{};    ///< of a plan: its state
    QStringList others{}; ///< further servers that it changed
};

struct AuditTrail {
    QList<AuditedAct> acts; ///< newest first
    bool hasMarks = false;  ///< the audit is stored, so that downtimes and other marks are among them
    bool isWhole = true;    ///< no older act was left out
};

/// The newest `most` acts in which all the words of `search` occur, in any case. Blocking (SQL).
Result<AuditTrail> auditTrail(Database &database, const QString &search, qsizetype most);

} // namespace baton
