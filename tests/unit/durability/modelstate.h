// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/durabilitypolicy.h"
#include "tests/unit/durability/modelworld.h"

namespace baton::checker {

/// What can be taken out of Baton, to show that the checker notices.
enum class Safeguard {
    None,
    RecordBeforeAlone,         ///< semi-sync is switched off only once the record says so
    RecordBeforeEnabling,      ///< a replica is recorded before it acknowledges
    ServerLock,                ///< a session that may still send a statement is ended first
    ConditionalStore,          ///< a record is stored only if it is still as it was read
    RestartCheck,              ///< a replica that has restarted does not count
    EveryReplicaReached,       ///< every recorded replica must respond
    RequiredGtids,             ///< a new master must have what the record requires
    LastingFence,              ///< replicas get another source before the promotion
    FenceCheck,                ///< a replica that has replicated again stops the failover
    SemiSyncBeforeWrites,      ///< a master becomes writable only with semi-sync
    CaughtUpReplica,           ///< a replica must have caught up before the record is confirmed
    DisconnectedBeforeLeaving, ///< a replica stays in the record while the master lists it
    SuccessorInRecord,         ///< a replaced master never goes on alone
    NoRollbackAfterPromotion,  ///< a promotion that may have happened stands
    BinlogOfShortRun,          ///< the binary log tells a short run from the next one
    DepartureCheck,            ///< a failover takes the lock of a recorded server that has another source, or none
};

struct Bounds {
    int servers = 3;
    int faults = 1;
    int writes = 1;
    DurabilityPolicy policy = DurabilityPolicy::Lossless;
    bool acrossDataCenters = false; ///< servers 0 and 1 are in one data centre, the others in a second
    bool keepsRelayLogs = false;
    bool withSwitchover = false;
    bool startsWithoutReplicaSide = false; ///< as my.cnf should have it
    bool hasShortRuns = false;             ///< a replica has the same start time in each of its runs
    Safeguard without = Safeguard::None;
};

/// Index into a table of records or plans; 0 for none.
using Id = std::uint16_t;

/// One round of the task that keeps the policy. It ends when its master's record is written, since it could store nothing afterwards.
struct KeeperRound {
    enum Phase : std::uint8_t { Idle, SeenMaster, Decided };
    Id record = 0; ///< as read; once decided, the one to store
    Phase phase = Idle;
    Index master = kNobody;
    ModelServer seen{}; ///< the master's response
    Mask listed = 0;
    std::uint8_t clients = 0;
    Mask restarted = 0; ///< since that response
    Statement statement{};
    Mask absent = 0;                ///< replicas that neither responded nor were listed
    Mask busy = 0;                  ///< the servers that an open plan could change at the first look
    bool isBeforePromotion = false; ///< likewise
    bool hasLock = false;           ///< its session on the master has not been ended
};

struct PlanRun {
    Id plan = 0;
    Id basis = 0; ///< the old master's record when the plan was made
    std::uint8_t next = 0;
    Mask touched = 0;                         ///< servers that a rollback has to restore
    std::array<Index, kMaxServers> sources{}; ///< before the plan
    bool isBasisOutdated = false;
    bool isRecorded = false;
    bool isPromoted = false;
    bool rollsBack = false;
    /// The attach of the old master was sent before the promotion. Two bytes avoid padding.
    std::uint16_t isAttached = 0;
};

/// Compared and hashed byte by byte.
struct State {
    std::array<Id, kMaxServers> records{};
    KeeperRound keeper{};
    KeeperRound formerKeeper{}; ///< of a former leader, which has decided and not yet stored
    PlanRun run{};
    World world{};
    Statement late{}; ///< sent, given up, and not yet arrived
    Index master = 0; ///< as Baton knows it
    Mask replaced = 0;
    Mask dropped = 0;    ///< replicas outside the record that can begin to acknowledge by themselves
    Mask unrecorded = 0; ///< those of them that have connected again, and are not recorded yet
    Mask unrecordedAndRestarted = 0;
    std::uint8_t faults = 0;
    bool wasSwitched = false;
};

/// An event, for the counterexample. `%1` and `%2` stand for servers.
struct Event {
    const char *text = "";
    Index one = kNobody;
    Index other = kNobody;
    bool isRoutine = true; ///< it happens sooner or later, unlike a fault, a write or the end of a partition
};

using Successors = std::function<void(const Event &, const State &)>;

} // namespace baton::checker
