// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/ha/raftgreeting.h"

#include <QSslConfiguration>

namespace baton {

/// The settings of a raft node, already checked.
struct RaftOptions {
    InstanceKey bind;
    QString advertise; ///< `host:port`, as all names here
    QStringList nodes;
    QString dataDir;
    int defaultPort = 10008;
    QString url; ///< of this node's HTTP API; empty without one. `http://:3000` gets the raft name's host
    std::optional<QSslConfiguration> tls; ///< for both ends of a connection
    bool replacesLostMajority = false;    ///< RaftReplaceLostMajority
    Duration electionTimeout = 1s;
    /// Many, because the library may crash when a snapshot arrives while one is taken: a node that was away gets entries instead.
    int trailingEntries = 8192;
    Duration snapshotEvery = 30min;
    /// See RaftNetwork::serveRelay() and RaftStatus::leaderTerm.
    std::function<QJsonObject(const QJsonObject &, quint64 leaderTerm)> relay{};
};

/// The group as one node sees it.
struct RaftStatus {
    enum class Role { Follower, Candidate, Leader };
    Role role = Role::Follower;
    quint64 term = 0;       ///< never repeats in one process, even in another group
    quint64 leaderTerm = 0; ///< of the newest leader that this node has known in its group, as all members count it
    QString name;
    QString leader;    ///< its name; empty while none is known
    QString leaderUrl; ///< empty, too, until it has answered a greeting
    QString noQuorum;  ///< why the group decides nothing, as far as this node knows; empty while it does
    QString unfit;     ///< why this node's log cannot be relied on; empty otherwise
    QStringList rivalWarnings;
    QString memberWithLostEntries; ///< on the leader: one whose log lacks entries that it has acknowledged
    bool isChanging = false;       ///< on the leader: a change of the members is not committed yet
    QStringList members;           ///< sorted
    QStringList voters;
    QList<Greeting> answering; ///< the members that do, with this node, under the names in `members`
    Duration clockOffset{};    ///< see agreedOffset()
    /// More than half of the voters, this node among them, have answered a greeting that was sent since then; the start of this process
    /// at the earliest.
    Mono majorityHeard = kNever;
    Mono allHeard = kNever;     ///< the same for all voters; kNever for kFenceWait after one has missed a greeting
    quint64 membersVersion = 0; ///< grows with each change of the members
    quint64 snapshotIndex = 0;  ///< of the newest snapshot that this process has taken

    bool isLeader() const { return role == Role::Leader; }
};

} // namespace baton
