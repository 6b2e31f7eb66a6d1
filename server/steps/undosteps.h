// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/writes/writegate.h"

// The rollback of each kind of step. serversteps.cpp says which kind has which.

namespace baton {

/// A step that is taken back, and the state that was there before it.
struct Undoing {
    const Step &step;
    const QJsonObject &prior;
    const Clock &clock;
    Deadline deadline;
    const WriteGate &gate;
};

/// Whether somebody has reset the server's source and made it writable since the step. The runner may have asked before that, or while
/// the server was unreachable.
bool isPromotedSince(const Instance &now, const Undoing &undoing);

StepOutcome takeBackFetching(ServerJob &job, const QJsonObject &prior);
StepOutcome takeBackMove(ServerJob &job, const Undoing &undoing);
StepOutcome takeBackSemiSyncPart(ServerJob &job, const Undoing &undoing);
StepOutcome takeBackDetaching(ServerJob &job, const Undoing &undoing);
StepOutcome takeBackThreads(ServerJob &job, const Undoing &undoing);
StepOutcome takeBackReadOnly(ServerJob &job, const Undoing &undoing);
StepOutcome takeBackLink(ServerJob &job, const Undoing &undoing);
StepOutcome stays(ServerJob &job, const Undoing &undoing);

/// Runs a job that may stop the applier. The applier stops only when its commit is done, and with
/// semi-sync that may wait for replicas that are not there. So acknowledgements are switched off then.
StepOutcome released(ServerJob &job, const std::function<StepOutcome()> &work);

} // namespace baton
