// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/clusterrecord.h"

#include <functional>

// Who the master is now. Whatever Baton starts, resumes or rolls back by itself asks this first.

namespace baton {

enum class MasterState {
    Recorded,   ///< nothing speaks against the recorded master, which may be dead
    Changed,    ///< somebody has replaced it, and Baton adopts the new one
    InDoubt,    ///< a person has to say who the master is
    TwoMasters, ///< another member takes writes beside it
};

/// Why Baton does not adopt a member that has become a master.
enum class MasterDoubt {
    None,
    Stranger,          ///< no member has, but a server with other data responds as the recorded master
    Unreachable,       ///< it is down, and no server replicates from it
    SecondCandidate,   ///< `cause` has become a master too
    MasterMayWrite,    ///< the recorded master was writable after that, and is not known to be read-only
    ReplicaRemains,    ///< `cause` still replicates from the recorded master
    LacksTransactions, ///< that `cause` has, or has acknowledged
    Unfinished,        ///< it still has a source, or is read-only since a restart
};

struct CurrentMaster {
    MasterState state = MasterState::Recorded;
    /// The recorded master; or the server that co-masters, a group or a newly found source have put in its place.
    InstanceKey master{};
    QList<InstanceKey> promoted{}; ///< the other members that have become masters, ordered by key
    MasterDoubt doubt = MasterDoubt::None;
    InstanceKey cause{};

    /// Whether `master` is still the master, possibly beside a second one.
    bool isSettled() const { return state == MasterState::Recorded || state == MasterState::TwoMasters; }
    bool mayHavePassedTo(const InstanceKey &server) const { return !isSettled() && promoted.contains(server); }
};

/// `servers` are the newest responses of the members. One that is left out counts as unreachable, with its recorded state.
CurrentMaster currentMaster(const ClusterRecord &record, const QList<ServerPtr> &servers);

/// The same for all trees of a cluster. A tree without a record is judged by its shape when it was placed.
CurrentMaster currentMaster(const Cluster &tree);

/// A member without a source may have restarted, and be writable although Baton has not seen it read-only since. Only that server
/// knows whether it has started so, or a person has promoted it. `wasMadeWritable` asks it, and the result has that evidence.
ClusterRecord withRestartedMembers(ClusterRecord record, const QList<ServerPtr> &servers,
                                   const std::function<bool(const Server &)> &wasMadeWritable);

/// Empty if the master and the members that confirm it are a majority of those that were replicating when it last took writes.
/// Otherwise the voters that do not respond; or, if all do, those that have other data or a source that does not respond.
QList<InstanceKey> missingForMajority(const Cluster &tree);

} // namespace baton
