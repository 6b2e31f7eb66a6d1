// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"

#include <QJsonArray>
#include <QJsonObject>

namespace baton {

/// What became of a decision, or of another command. Unknown is not failed: submitting the same decision again is safe.
struct Outcome {
    enum class State {
        Applied,  ///< it holds, now or since an earlier submission of the same uuid
        Rejected, ///< it does not hold and will not: `message` says why
        Unknown,  ///< the store did not say; `message` says what is known
    };
    State state = State::Unknown;
    QString message;
    QJsonObject result;  ///< what the kind returns; registration() reads WriteRecovery's
    bool mayHold = true; ///< of Unknown: false when it was certainly not stored
    bool applied() const { return state == State::Applied; }
};

/// The changes of replicated tables. The numbers never leave the process; words do: see storecommands.cpp.
enum class StoreOperation {
    Decide,
    Lead,
    ListServers,
    SavePlan,
    ReplacePlan,
    BeginStep,
    EndStep,
    RenewPlan,
    ClaimPlan,
    ClosePlan,
    BeginRequest,
    EndRequest,
    ReleaseRequest,
    RenameServer,
    ExpireMarks,
    ExpireBlocks,
    ExpireAliases,
    ExpireDomains,
    ExpireVirtualNames,
    PurgeMarks,
    PurgeRecoveries,
    PurgeDecisions,
};

/// One call of a table's function, written down so that each node can make it on its own store.
struct StoreCommand {
    StoreOperation operation;
    QJsonArray arguments;
};

/// Brings commands to the stores of all nodes, in one order. Any thread; waits for a quorum.
class ReplicatedLog
{
public:
    virtual ~ReplicatedLog() = default;
    /// Applied or Rejected: the command is on a majority of disks, and this node's store has run it.
    virtual Outcome commit(const StoreCommand &command) = 0;
    /// The same for a record that lets its plan go on. Unknown, too, unless this node is sure to lead for a moment longer.
    virtual Outcome commitWhileLeading(const StoreCommand &command) = 0;
    /// Does not wait, and tells only why it was not sent. The command is lost if this node ceases to lead before a majority has it;
    /// otherwise it is applied before all that this node sends later.
    virtual Status append(const StoreCommand &command) = 0;
    /// Whether commands are taken here. Never waits.
    virtual bool leads() const = 0;
    /// The time that the nodes agree on.
    virtual Wall now() const = 0;
};

} // namespace baton
