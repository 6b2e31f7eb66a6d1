// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/operation.h"

#include <QStringView>

namespace baton {

/// How a change is asked for over HTTP. Everyone who may write may ask, and the leader carries it out.
struct ChangeRoute {
    /// What is told once it is done.
    enum class Answer {
        Server,      ///< the server that was asked for, as it is now
        Place,       ///< the same; the client prints its master too
        Moved,       ///< all servers that were moved
        Destination, ///< the new master's key
        Recovery,    ///< the record of a takeover
        Promoted,    ///< the new master's key, from the handler of recoveries
        Value,       ///< the number that it was given
    };
    /// What happens when the same request comes twice.
    enum class Twice {
        IsOnce,  ///< the second one finds everything as it should be, and changes nothing
        IsTwice, ///< the second one changes something else (one tier further, or back), or fails
    };

    OperationId id = {};
    Answer answer = Answer::Server;
    std::vector<std::string_view> paths = {}; ///< as Operation::paths; none: the API has no such change
    std::string_view summary = {};            ///< empty: ChangeCommand::summary
    Twice twice = Twice::IsOnce;
    std::vector<QueryParameter> query = {}; ///< besides those of every change
    const char *clientSynonym =
        ""; ///< a synonym that orchestrator's client lists as a command, and requests by its own path

    bool hasChangeHandler() const { return !paths.empty() && answer != Answer::Promoted; }
};

/// A command that changes servers, or which server replicates from which: one row. Its CommandSpec is made from it, and so the API,
/// the command line, the client and help. Its planner is a row of the same name in model/planning/changes/changes.cpp.
struct ChangeCommand {
    enum class Destination {
        None,
        Needed,
        Optional,
        Implied, ///< the topology decides; naming another one is an error
    };
    /// The servers whose state the plan depends on, besides the server itself, its masters and the destination.
    enum class Scope {
        Server,     ///< none
        Neighbours, ///< the replicas of the server and of its master, and the cluster's master
        Replicas,   ///< replicas, which are moved; those that cannot be are left where they are
    };
    /// What `baton -c` prints, where orchestrator's command line and its client differ.
    enum class Printed {
        AsClient,        ///< by ChangeRoute::answer
        Server,          ///< the server that was asked for
        Moved,           ///< each server that was moved
        MovedBelow,      ///< the same as `replica<master`
        RegroupCounts,   ///< the new master, and how many replicas were lost and matched
        GtidCounts,      ///< the new master, and how many replicas were lost and moved
        MasterAndBinlog, ///< the new master, and its binlog position
    };

    const char *name;
    const char *synonyms; ///< on the command line, separated by blanks
    const char *section;  ///< of help; empty: the command line has no such command
    const char *flags;    ///< of the command line, for help
    Destination destination;
    Scope scope;
    const char *summary;
    const char *details = ""; ///< further sentences for help
    ChangeRoute route = {};
    Printed printed = Printed::AsClient;
};

/// In the order of help.
const std::vector<ChangeCommand> &changeCommands();
/// Null for a command that changes nothing, or is not planned.
const ChangeCommand *changeCommand(QStringView name);

} // namespace baton
