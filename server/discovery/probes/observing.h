// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/discovery/probes/probediagnosis.h"
#include "server/mysql/probe/probescript.h"

namespace baton {

/// When one attempt to probe was made.
struct AttemptTimes {
    Mono sent = kNever;        ///< when the question (the last attempt's) was sent
    Mono done = kNever;        ///< when it was answered or given up
    Mono lossNoticed = kNever; ///< when its connection was seen to break before that; kNever if it was not
    Wall wall;
};

/// The server after a finished probe: its new answer, and what is known about talking to it and about it as a witness.
/// Pure; this is where evidence is made, so every time is the most cautious one:
/// - `receivedLast` is when the *previous* answer was asked for: something arrived after that, no more is known;
/// - `ioErrorFirstSeen` is when the answer with the error came;
/// - `lastAnswered` is when the answer came.
Server afterProbe(const Server &before, ProbeResult result, const AttemptTimes &times);

/// The server after its probe missed the short deadline and goes on waiting.
Server afterMissedDeadline(const Server &before, Mono sent, Mono now);

/// The server that missed its deadline, while a new connection tells whether it lives.
Server afterDiagnosis(const Server &before, const DiagnosisNote &note);

/// The server after Baton restarted its receiver to test its master.
Server afterReceiverTest(const Server &before, Mono restarted, bool wasConnected);
/// The same where the receiver could not be restarted, which is not tried again before `until`.
Server afterFailedReceiverTest(const Server &before, Mono until);

/// What a recorded row says about the newest attempt to talk to its server, as an observation at `now`: it answered when
/// its last check is not later than its last answer (upstream's rule), and it has failed since that check otherwise.
Observation observationFromRecord(const Observation &recorded, Mono now, Wall wallNow);

} // namespace baton
