// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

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
    /// Whether that RaftDataDir holds the identity of a member.
    static bool existsIn(const QString &dataDir);

    const QString &path() const { return m_path; }
    quint64 id() const { return m_id; }
    /// 0 until join().
    quint64 group() const { return m_group; }
    /// The groups that this node's group has replaced by raft-force-new-group. Before join(): this node is to found that group.
    const QList<quint64> &replaces() const { return m_replaces; }
    /// The node whose group has replaced this one; empty if none is known.
    const QString &replacedBy() const { return m_replacedBy; }
    /// Why the log may not take further entries: the directory is gone, or its disk is nearly full. Empty otherwise.
    QString trouble() const;
    /// The error for a log that cannot be loaded, with the remedy.
    Error unreadable(const QString &why) const;

    // These write the identity to the disk.
    Status join(quint64 group, const QList<quint64> &replaces);
    Status markReplacedBy(const QString &node);
    /// The next open() discards the log, and the node founds a group that replaces `group`.
    Status prepareToReplace(quint64 group);
    /// Discards identity and log: the node is a new one.
    Status reset();

private:
    explicit RaftFolder(const QString &dataDir);
    Status readIdentity();
    Status writeIdentity();
    Status discardLog();

    const QString m_path;
    QFile m_lock;
    quint64 m_id = 0;
    quint64 m_group = 0;
    QList<quint64> m_replaces;
    QString m_replacedBy;
};

} // namespace baton
