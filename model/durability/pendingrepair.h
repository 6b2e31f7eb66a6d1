// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/topology/instancekey.h"

#include <QJsonObject>
#include <QList>
#include <optional>

namespace baton {

/// The settings that a plan or its rollback meant to give a server, and could not. The JSON is a stored format.
struct PendingRepair {
    Wall since{};         ///< a plan that changes one of these settings after this time overrides it
    InstanceKey master{}; ///< of the server's cluster when the repair was stored
    qint64 epoch = 0;     ///< of that cluster's record; 0 if it had none

    /// The source that it should have, or an empty key for none. Not set if its source and its threads are left alone.
    std::optional<InstanceKey> source{};
    /// The other sources that the plan may have left it with. Any further one was set by somebody else.
    QList<InstanceKey> interimSources{};
    bool isRollback = false; ///< it had `source` before the plan, so it is pointed there even if that server is down
    bool startsIoThread = false;
    bool startsSqlThread = false;

    bool usesGtid = false;
    std::optional<qint64> delay{}; ///< in seconds
    QString received{};            ///< the GTIDs that it must have applied before those two are restored

    std::optional<bool> semiSyncMaster{};
    std::optional<bool> semiSyncReplica{};

    bool isWritable = false;
    QList<InstanceKey> mustRespond{}; ///< servers that may have been promoted, and are asked before it becomes writable

    bool operator==(const PendingRepair &) const = default;
};

QJsonObject toJson(const PendingRepair &repair);
PendingRepair pendingRepairFrom(const QJsonObject &json);

} // namespace baton
