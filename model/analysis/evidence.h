// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/phrase.h"
#include "model/base/time.h"
#include "model/topology/fleet.h"
#include "model/topology/instancekey.h"

#include <QList>
#include <QString>

namespace baton {

/// What one witness's view says about the master.
enum class Testimony {
    MasterDead,  ///< it failed to reach the master, after the master's last sign of life
    MasterAlive, ///< it receives from the master, or has an error that only a living master gives
    Silent,      ///< its receiver claims to run, but nothing has arrived: that proves nothing
    NoTestimony, ///< it cannot know (receiver stopped, old error…); `said` tells why
    NotFresh,    ///< not probed since the master was lost, or its answer is still awaited: probe it
    Unreachable, ///< it does not answer
    Excused,     ///< downtimed: not asked for testimony
};
QString toString(Testimony testimony);

struct Witness {
    InstanceKey key;
    Testimony testimony = Testimony::NotFresh;
    Phrase said;                     ///< what it showed, in words: state, error number, time
    Duration age = Duration::zero(); ///< of the answer that this rests on
    friend bool operator==(const Witness &, const Witness &) = default;
};

enum class EvidenceVerdict {
    MasterAnswers, ///< nothing to weigh
    MasterAlive,   ///< it does not answer Baton, but lives
    /// A replica was not probed since the loss, or may yet notice it (testDelay), or a receiver test runs: probe again.
    Gathering,
    Unproven,   ///< replicas answer and do not testify
    NoWitness,  ///< no replica is reachable
    Void,       ///< the clock jumped or Baton was suspended: every server must be probed again
    MasterDead, ///< all replicas that can know testified, or a tested one did and the others are silent
};
QString toString(EvidenceVerdict verdict);

/// What speaks for and against a master's death, and how Baton could learn more.
struct Evidence {
    EvidenceVerdict verdict = EvidenceVerdict::MasterAnswers;
    QList<Witness> witnesses;    ///< Baton's own view of the master first, then each replica by key
    Phrase why;                  ///< one sentence
    Phrase remedy;               ///< what an operator may do when this keeps Baton from a recovery; may be empty
    Mono lostAt = kNever;        ///< when the master's first unanswered attempt failed
    Mono standingSince = kNever; ///< since when the verdict MasterDead can stand (FailureConfirmation counts from here)
    /// A replica whose receiver may be restarted to test the master; an invalid key when none may, or none is needed.
    InstanceKey receiverTest;
    /// Replicas whose receivers have lost the master and wait to reconnect, but whose error does not prove its death (2013 from a dying
    /// server, an error older than the loss). A restart disturbs nothing and makes them reconnect now; then each gives its own testimony.
    /// If one of them cannot be restarted, receivers that have already testified are restarted in its place. Done once per loss.
    QList<InstanceKey> receiverRetries;

    /// Whether restarting a receiver would tell more.
    bool asksForTests() const { return receiverTest.isValid() || !receiverRetries.isEmpty(); }
};

/// How long the analysis of the evidence waits; tests pass other values.
struct EvidencePolicy {
    Duration testDelay = 300ms; ///< unreachable this long before a receiver is restarted
    Duration testPatience = 1s; ///< a restarted receiver that is not connected after this long testifies
    Duration testPause = 30s;   ///< between two receiver tests on one master
    /// How long a replica that heard the master after Baton lost it counts as hearing it; a little longer than the
    /// heartbeat interval of servers as shipped (30 s).
    Duration lifeLasts = 35s;
};

/// Weighs what is known of `master` and its direct replicas. Pure. `voidBefore`: probes sent before this time prove nothing (start of the
/// process, clock jump, suspension); kNever when nothing is void.
///
/// A replica testifies to the master's death when its receiver shows a failed connect (2002, 2003) that is newer than the master's last
/// sign of life to Baton or any replica, or when the receiver was restarted as a test and is not connected within `testPatience`. Errors
/// like 1040 and 1045 prove the master alive, whether Baton or a replica gets them; a receiver whose refusal may be older than the loss is
/// restarted to try again. SQL errors, 2006 or 2013 alone, older errors and an unknown host name (2005, unless Baton gets kHostGone)
/// prove nothing. A replica that cannot know (its receiver is stopped, or it refuses Baton, does not answer or is in downtime) is no witness and has no veto, but at
/// least one proper witness is needed.
/// (MySQL 9.7 manual, "SHOW REPLICA STATUS"; MariaDB, "SHOW REPLICA STATUS".)
Evidence weigh(const Cluster &cluster, const InstanceKey &master, const EvidencePolicy &policy, Mono voidBefore,
               Mono now);

} // namespace baton
