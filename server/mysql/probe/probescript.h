// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/mysql/session.h"

#include <QList>
#include <QSet>

namespace baton {

/// The questions of a probe, in the order they are asked: the vital ones first, those that may be refused last.
enum class Section {
    Vital,
    ReplicaStatus,
    GlobalStatus,
    BinlogStatus,
    SemiSync, ///< and the variables that tell whether there is a group
    GroupMembers,
    Heartbeats,
    Dumpers,
    Replicas,
    Credentials,
};

/// Questions that the configuration adds or leaves out.
struct ProbeQuestions {
    bool maxScale = false;    ///< not SkipMaxScaleCheck: whether it is a binlog server, before anything else
    bool replicaHosts = true; ///< DiscoverByShowSlaveHosts: replicas as they report themselves, before the process list
    friend bool operator==(const ProbeQuestions &, const ProbeQuestions &) = default;
};

/// How much is asked over a connection that has told everything once.
enum class Extent {
    Whole,
    Witness, ///< not which replicas read the server's log, which takes longest
    Brief,   ///< nor heartbeats
    Links,   ///< only the server itself and its replication: half the work of a whole answer
};

/// What is remembered between probes of one server.
struct ProbeMemory {
    ServerVersion version; ///< what the script is written for; Unknown before the first contact
    /// When the connection was opened over which the server told `account` and what cannot change while it runs.
    std::optional<std::chrono::steady_clock::time_point> introduced;
    QString account;
    bool watchesThreads = true;  ///< performance_schema is on, and may be read
    bool hasBinlogFormat = true; ///< a MySQL without that variable logs rows
    bool groups = false;         ///< it has the group plugin, so its members are asked for
    bool isRecalled = false;     ///< learnt over another connection, see forAnotherConnection()
    Extent extent = Extent::Whole;
    QString variables;        ///< variablesByName() of those that it has, as of the last slow facts; empty: not known
    QSet<int> refused;        ///< sections this server refuses (as int), asked again now and then
    QStringList refusedTexts; ///< in words, for Instance::refused
    int sinceRefusalCheck = 0;
    int untilSlowFacts = 0;   ///< probes until what seldom changes is asked again
    QString replicationUser;  ///< as of the last slow facts, which say whether that account is stored
    ProbeQuestions questions; ///< outlives a change of version
};

/// The same for a new connection to that server: its first probe takes one round trip, and need not ask for everything.
ProbeMemory forAnotherConnection(ProbeMemory memory);

struct ProbeScript {
    QList<Section> sections;
    QString text; ///< all statements, one round trip
};

/// Whether the next probe() asks more than composeScript() says now: refused questions are tried again.
bool takesSeveralRounds(const ProbeMemory &memory);
/// Makes the next probe() try refused questions again.
void askRefusedAgain(ProbeMemory &memory);

/// The script for a server; before the version is known only the part that every server answers.
ProbeScript composeScript(const ProbeMemory &memory);

/// What a complete or partial set of answers says. `sets` may be shorter than the script: what was not answered keeps its
/// value from `before`. Pure.
Instance readAnswers(const ProbeScript &script, const QList<ResultSet> &sets, const Instance &before);

/// How one probe ended.
struct ProbeResult {
    bool answered = false; ///< at least the vital part
    bool complete = false; ///< everything that is not refused
    bool waits = false;    ///< not answered, but the server lives and keeps the question waiting: `error` tells more
    Instance instance;     ///< meaningful when answered
    std::optional<Error> error; ///< why it is not complete
};

/// Asks one server everything that can change. Takes one round trip in the steady state, and another at first contact, after a change of
/// version, or when a statement is refused. A refused statement is left out from then on and tried again every 60 probes. Facts that seldom
/// change are read every 12 probes. The list of variables is such a fact: a group plugin that is installed on a running server shows only
/// then, a semi-sync plugin at once, by its status. A group's members are asked for only if the variables show the group plugin, which takes
/// another round trip when it is new. A binlog server (looked for only if configured) takes one statement at a time. A server that refuses
/// to show its replica status counts as not answering: it could be taken for a master.
ProbeResult probe(Session &session, ProbeMemory &memory, const Instance &before);

} // namespace baton
