// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/ha/raftgreeting.h"

#include <QMap>

namespace baton {

struct RaftMember {
    quint64 id = 0;
    QString name; ///< under which it was added
    bool votes = true;
    friend bool operator==(const RaftMember &, const RaftMember &) = default;
};

struct MemberChange {
    enum class Kind { Add, Promote, Remove };
    Kind kind;
    quint64 id;
    QString name;
    friend bool operator==(const MemberChange &, const MemberChange &) = default;
};

/// What a node knows of the others, and what follows from it. A value: no clock, no connection.
struct RaftRoster {
    quint64 id = 0;
    quint64 group = 0;       ///< 0 while this node has no log
    QList<quint64> replaces; ///< see RaftFolder::replaces(). Such a group does not wait for the named nodes
    StoreWeight weight;
    QString advertise;              ///< RaftAdvertise
    QStringList named;              ///< RaftNodes, without `advertise`; one of them may still lead to this node
    QStringList invited;            ///< by raft-add-peer
    QList<RaftMember> members;      ///< as the log says
    QMap<QString, Greeting> heard;  ///< by the name that was called, while it answers
    QMap<QString, QString> silent;  ///< why the last call of that name failed
    QMap<quint64, QString> reached; ///< the name under which each node answered last

    void note(const QString &name, const Result<Greeting> &answer);
    /// The names to call every second.
    QStringList toGreet() const;
    /// A node that has moved is reached by its entry in RaftNodes, whatever it was called when it was added.
    QString nameOf(quint64 node) const;
    QStringList memberNames() const;
    const RaftMember *member(quint64 node) const;
    /// Greeting::heard.
    QList<quint64> heardIds() const;

    /// Whether this node begins a new group: every named node answers, names the same nodes and has no log, and none has a fuller store.
    /// A majority would not do: two nodes with new disks would begin anew while the third, which has everything, is away.
    bool founds() const;
    /// Why raft's messages from that node are not taken; empty when they are.
    QString refusalOf(const Greeting &caller) const;
    /// Whether a node may call itself so: it is named here, or a member as far as this node or a named one knows.
    bool knows(const QString &name) const;
    /// For the leader: what brings the members closer to the nodes that are named. Never removes a member that only is silent.
    std::optional<MemberChange> nextChange() const;
    /// Whether the voters are a majority of the named nodes, too. Until then a decision would be on too few disks.
    bool hasEnoughVoters() const;
    /// Whether the group can never elect a leader again: all nodes respond, and nodes without a log have the names of half of the voters
    /// or more.
    bool hasLostMajority() const;
    /// For a node that knows no leader, or leads too few: what is missing.
    QString whyNoQuorum() const;
};

/// How far the clock of the majority is ahead of this machine's. `offsets` has that of each other node that answers. Where two clocks
/// disagree and there is no third, it stays as near to `before` as they allow.
Duration agreedOffset(QList<Duration> offsets, Duration before);

} // namespace baton
