// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/evidence.h"

namespace baton {

/// A master that does not answer, and what the testimony of its replicas is measured by.
struct Loss {
    const Server &master;
    EvidencePolicy policy;
    Mono voidBefore = kNever;
    Mono now = kNever;
    Mono since = kNever; ///< since when it counts as lost: its first failed probe, or voidBefore if that is later
    Mono heard = kNever; ///< when this Baton or a replica last certainly heard it
    /// Two or more replicas cannot resolve its name, and no replica has heard it since Baton lost it.
    bool isNameGoneForAll = false;
    Duration signLasts = policy.lifeLasts; ///< how long a replica that has heard the master testifies that it lives
};

/// A replica's testimony, and how it counts beside that of the others.
struct Word {
    ServerPtr replica;
    Witness witness;
    /// Why a replica does not testify. That decides whether the testimony of the others is enough.
    enum class Silence {
        None,      ///< it testifies
        Listening, ///< its receiver runs, or is connecting: it may yet testify
        LostToo,   ///< its receiver lost the master when the others did, and must not be restarted
        Cut,       ///< its receiver's error proves nothing about this loss, but it will try again
        Mute,      ///< its receiver is stopped or cannot try, or it refuses Baton: it cannot know, and has no veto
    } silence = Silence::None;
    bool mayBeOld = false; ///< MasterAlive, because the master refused it, but maybe before the loss
    bool byTest = false;   ///< MasterDead: a receiver that claimed to be connected was restarted and did not connect
    Mono standsSince = kNever; ///< MasterDead: since when that is known
};

/// The loss as weigh() looks at it: `since` and `heard` computed.
Loss lossOf(const Cluster &cluster, const Server &master, const EvidencePolicy &policy, Mono voidBefore, Mono now);

/// What `replica` says about the lost master. Pure.
Word wordOf(const ServerPtr &replica, const Loss &loss);

/// Baton's own view, as a witness.
Witness ownView(const Server &master, Mono now);

/// The state of the receiver in words, and of an applier that has stopped by an error: what is received is not applied then.
Phrase receiverText(const Server &replica);

/// What a finding about a server that answers rests on: its own answer, and how each of its replicas replicates. Pure.
QList<Witness> viewsOf(const Cluster &cluster, const Server &server, Mono now);

/// The replica whose receiver may be restarted to test the master; an invalid key when none may. Prefers receivers that claim to run
/// (only they may still hear the master), then those that will try again anyway, then replicas that have applied everything, then any
/// but the best successor.
InstanceKey chooseReceiverTest(const Cluster &cluster, const QList<Word> &words, const Loss &loss);

/// The replicas whose receivers may be restarted so that they reconnect now: see Evidence::receiverRetries.
QList<InstanceKey> chooseReceiverRetries(const QList<Word> &words, const Loss &loss);

/// When a receiver was last restarted to test this master; kNever when none was.
Mono lastReceiverTest(const QList<Word> &words);

} // namespace baton
