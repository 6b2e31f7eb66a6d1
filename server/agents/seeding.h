// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/agents/agentcontext.h"
#include "server/agents/agenttable.h"
#include "server/agents/seedtable.h"

namespace baton {

/// Records a seed and starts it on a thread of its own. Returns its id.
Result<qint64> beginSeed(AgentContext &context, const QString &target, const QString &source);

/// Conflict while a seed has claimed the agent's server. That includes the seeds of earlier raft leaders, of which this node has no record.
Status checkIsNotSeeded(const AgentContext &context, const RegisteredAgent &agent);

/// Ends a seed as failed, stops the transfer on both agents, and unmounts the snapshot if the seed mounted it. Does nothing to a seed
/// that has ended. Any node may call it: the thread that runs the seed stops before its next step.
Status abortSeed(AgentContext &context, const Seed &seed, const QString &reason);

} // namespace baton
