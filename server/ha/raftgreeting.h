// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/isolation.h"
#include "server/ha/nodereport.h"
#include "server/store/raft/replicatedstore.h"
#include "server/store/tables/nodetable.h"

namespace baton {

/// What two raft nodes tell each other first on every connection, as one line of JSON each. Nodes also connect for this alone, every
/// second.
struct Greeting {
    quint64 id = 0;       ///< random; new with each empty data directory
    quint64 group = 0;    ///< its founder's id; 0 while the node has no log
    QString name;         ///< `host:port`, as the others reach it
    QString url;          ///< of its HTTP API; empty without one
    QString boundAddress; ///< the IP address that its raft port listens on; empty for all
    Node process;
    StoreWeight weight;
    QList<quint64> heard; ///< the ids of all of its RaftNodes and its own, sorted; empty while one does not answer
    QStringList members;  ///< the names of its group's members
    Wall time;            ///< by its machine's clock
    bool isWell = true;   ///< it is healthy
    NodeReport report;
    quint64 logIndex = 0; ///< of its newest entry
    quint64 commitIndex = 0;
    bool isLogStalled = false;         ///< its leader commits entries that it does not get
    bool hasLeader = false;            ///< its group has elected one, and is not known to be replaced
    QList<quint64> replaces;           ///< see RaftFolder::replaces()
    QString called;                    ///< of the caller: the name under which it knows the other node
    QList<ClosedMaster> closedMasters; ///< see IsolationFence
    quint64 streamTo = 0; ///< of the caller: the connection goes on with raft's messages to the node with this id
    QString refusal;      ///< of the answer: why the connection ends here
};

/// Ids are texts, because JSON's numbers do not hold 64 bits.
QJsonArray idsToJson(const QList<quint64> &ids);
QList<quint64> idsFrom(const QJsonArray &json);

QByteArray lineOf(const Greeting &greeting);
/// Refused when the line is not from a Baton that speaks this protocol.
Result<Greeting> greetingFrom(const QByteArray &line);

} // namespace baton
