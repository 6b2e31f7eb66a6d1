// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// libraft with its libuv loop, behind functions that C++ can call: the library's own header is C only. All of it belongs to one thread.
/// Functions that return a text return null on success.

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

struct RaftEngine;

/// What the engine calls, from within raftEngineStart() and raftEngineTurn().
struct RaftEngineHost {
    void *self;
    /// An entry is on a majority of disks. After a start, those since the newest snapshot come again.
    void (*committed)(void *self, uint64_t index, const char *bytes, size_t size);
    /// A snapshot stands for all entries up to its end.
    void (*restored)(void *self, const char *bytes, size_t size);
    /// The snapshot of everything committed so far, after raftEngineWantSnapshot(). The bytes stay valid until the turn ends.
    const char *(*snapshot)(void *self, size_t *size);
    /// Asks for a stream to a member; answered later, by raftEngineDialed().
    void (*dial)(void *self, uint64_t call, uint64_t member, const char *name);
};

struct RaftEngineLimits {
    unsigned electionMs;
    unsigned heartbeatMs;
    unsigned trailingEntries; ///< kept behind a snapshot
};

struct RaftEngineState {
    bool isLeader;
    bool isCandidate;
    bool isChanging; ///< members, or the leader
    uint64_t term;
    uint64_t leader; ///< 0: none is known
    unsigned members;
    uint64_t lastIndex;
    uint64_t commitIndex;
};

struct RaftEngineMember {
    uint64_t id;
    const char *name;
    bool votes;
};

/// Never null. raftEngineClose() frees it, started or not.
struct RaftEngine *raftEngineNew(struct RaftEngineHost host);
/// `founds`: the folder is empty, and this node begins a group of which it is the only member.
const char *raftEngineStart(struct RaftEngine *engine, const char *folder, uint64_t id, const char *name, bool founds,
                            struct RaftEngineLimits limits);
/// Instead of raftEngineStart(): gives the host the newest snapshot and every entry after it, whether it is known to be committed or not.
const char *raftEngineReplay(struct RaftEngine *engine, const char *folder, uint64_t id);
void raftEngineClose(struct RaftEngine *engine);

/// Becomes readable when a turn is due.
int raftEngineDescriptor(struct RaftEngine *engine);
/// Does what is due, without waiting; also needed after each of the functions below. Returns the milliseconds until the next turn.
int raftEngineTurn(struct RaftEngine *engine);

/// The engine takes over `socket`; -1 when there is no connection.
void raftEngineDialed(struct RaftEngine *engine, uint64_t call, int socket);
void raftEngineAccept(struct RaftEngine *engine, uint64_t member, const char *name, int socket);
/// Sends a message that members ignore. The library notices a closed stream only by writing to it, and loses what it wrote.
void raftEngineNudge(struct RaftEngine *engine, uint64_t member, const char *name);

struct RaftEngineState raftEngineState(struct RaftEngine *engine);
struct RaftEngineMember raftEngineMember(struct RaftEngine *engine, unsigned number);
/// On the leader: the highest index that the member has acknowledged in this term. Otherwise 0.
uint64_t raftEngineAcknowledged(struct RaftEngine *engine, uint64_t member);

/// `size` is a multiple of 8. Success means that the entry may be committed.
const char *raftEnginePropose(struct RaftEngine *engine, const char *bytes, size_t size);
/// A member is added without a vote, and gets the log when it is promoted.
const char *raftEngineAdd(struct RaftEngine *engine, uint64_t member, const char *name);
const char *raftEnginePromote(struct RaftEngine *engine, uint64_t member);
const char *raftEngineRemove(struct RaftEngine *engine, uint64_t member);
const char *raftEngineTransfer(struct RaftEngine *engine, uint64_t member);
/// The host is asked for one soon, unless nothing was committed since the last.
void raftEngineWantSnapshot(struct RaftEngine *engine, bool wants);

#ifdef __cplusplus
}
#endif
