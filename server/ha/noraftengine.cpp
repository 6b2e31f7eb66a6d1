// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets a build with BATON_RAFT=OFF link without libraft. Such a build refuses RaftEnabled, so none of these functions is called.
#include "server/ha/raftengine.h"

#include <QtGlobal>

[[noreturn]] static void notBuilt()
{
    qFatal("Baton was built with -DBATON_RAFT=OFF");
}

// clang-format off
RaftEngine *raftEngineNew(RaftEngineHost) { notBuilt(); }
const char *raftEngineStart(RaftEngine *, const char *, uint64_t, const char *, bool, RaftEngineLimits) { notBuilt(); }
const char *raftEngineReplay(RaftEngine *, const char *, uint64_t) { notBuilt(); }
void raftEngineClose(RaftEngine *) { notBuilt(); }
int raftEngineDescriptor(RaftEngine *) { notBuilt(); }
int raftEngineTurn(RaftEngine *) { notBuilt(); }
void raftEngineDialed(RaftEngine *, uint64_t, int) { notBuilt(); }
void raftEngineAccept(RaftEngine *, uint64_t, const char *, int) { notBuilt(); }
void raftEngineNudge(RaftEngine *, uint64_t, const char *) { notBuilt(); }
RaftEngineState raftEngineState(RaftEngine *) { notBuilt(); }
RaftEngineMember raftEngineMember(RaftEngine *, unsigned) { notBuilt(); }
uint64_t raftEngineAcknowledged(RaftEngine *, uint64_t) { notBuilt(); }
const char *raftEnginePropose(RaftEngine *, const char *, size_t) { notBuilt(); }
const char *raftEngineAdd(RaftEngine *, uint64_t, const char *) { notBuilt(); }
const char *raftEnginePromote(RaftEngine *, uint64_t) { notBuilt(); }
const char *raftEngineRemove(RaftEngine *, uint64_t) { notBuilt(); }
const char *raftEngineTransfer(RaftEngine *, uint64_t) { notBuilt(); }
void raftEngineWantSnapshot(RaftEngine *, bool) { notBuilt(); }
// clang-format on
