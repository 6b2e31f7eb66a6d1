// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/ha/raftgreeting.h"

namespace baton {

/// Nodes of other raft groups that have split from this node's, and so watch the same servers. Both sides apply the same rule to the
/// same two greetings, so one of them yields. A value: no clock, no connection. `own` is this node's greeting.
class RaftRivals
{
public:
    /// For every greeting, of a caller or in response to a call.
    void note(const Greeting &own, const Greeting &other);
    /// Forgets a node that does not respond, unless this group yields to it: it may only be cut off.
    void noteSilence(const Greeting &own, const QString &name);
    /// A node of the group that recovers instead of this one; empty if there is none.
    QString winner(const Greeting &own) const;
    /// One sentence for each node whose group has to yield to this one.
    QStringList warnings(const Greeting &own) const;

private:
    QMap<QString, Greeting> m_rivals;
};

} // namespace baton
