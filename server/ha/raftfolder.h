// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/result.h"

#include <QFile>
#include <memory>

namespace baton {

/// A node's log, snapshots and identity, in `baton-raft` below RaftDataDir; orchestrator's files beside it are left alone. An id lasts as
/// long as the log: a node that had lost its log and kept its id would vote twice, and be counted for entries that it no longer has.
class RaftFolder
{
public:
    /// Creates it, and locks it until this object ends. Without both identity and log it is emptied, and the node gets a new id.
    static Result<std::unique_ptr<RaftFolder>> open(const QString &dataDir);

    const QString &path() const { return m_path; }
    quint64 id() const { return m_id; }
    /// 0 until join().
    quint64 group() const { return m_group; }
    /// Writes the identity to the disk.
    Status join(quint64 group);

private:
    explicit RaftFolder(const QString &dataDir);
    Status readIdentity();

    const QString m_path;
    QFile m_lock;
    quint64 m_id = 0;
    quint64 m_group = 0;
};

} // namespace baton
