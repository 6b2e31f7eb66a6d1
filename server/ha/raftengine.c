// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftengine.h"

#include <limits.h>
#include <raft.h>
#include <raft/uv.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Tested with no older version. Those before 0.17.1 commit entries of former terms by counting their copies, and so can lose a committed entry.
#if !defined(RAFT_VERSION_NUMBER) || RAFT_VERSION_NUMBER < 2201
#error "libraft 0.22.1 or later is needed"
#endif

enum { kRedialMs = 200 };

/// A request for a stream that the host has not answered yet.
struct Call {
    uint64_t number;
    struct raft_uv_connect *request;
    struct Call *next;
};

struct RaftEngine {
    struct RaftEngineHost host;
    uv_loop_t loop;
    uv_idle_t closer; ///< only closed, never run: the library wants to hear of the transport's end in a later turn
    struct raft_uv_transport transport;
    struct raft_io io;
    struct raft_fsm machine;
    struct raft raft;
    struct raft_change change;
    struct raft_transfer transfer;
    /// The library's own; see appendEntries().
    int (*append)(struct raft_io *, struct raft_io_append *, const struct raft_entry[], unsigned, raft_io_append_cb);
    raft_uv_accept_cb accept;
    raft_uv_transport_close_cb transportClosed;
    struct Call *calls;
    uint64_t lastCall;
    bool hasLoop, hasIo, hasRaft, isChanging, isTransferring;
};

static void *copyOf(const char *bytes, size_t size)
{
    void *copy = raft_malloc(size);
    if (!copy)
        abort();
    return memcpy(copy, bytes, size);
}

static void *zeroed(size_t size)
{
    void *memory = raft_calloc(1, size);
    if (!memory)
        abort();
    return memory;
}

static const char *textOf(int status)
{
    return status == 0 ? NULL : raft_strerror(status);
}

// ---- the state machine ----

static int applyEntry(struct raft_fsm *machine, const struct raft_buffer *entry, void **result)
{
    struct RaftEngine *engine = machine->data;
    engine->host.committed(engine->host.self, raft_last_applied(&engine->raft) + 1, entry->base, entry->len);
    *result = NULL;
    return 0;
}

static int takeSnapshot(struct raft_fsm *machine, struct raft_buffer *buffers[], unsigned *count)
{
    struct RaftEngine *engine = machine->data;
    size_t size = 0;
    const char *bytes = engine->host.snapshot(engine->host.self, &size);
    raftEngineWantSnapshot(engine, false);
    *buffers = zeroed(sizeof **buffers);
    **buffers = (struct raft_buffer){copyOf(bytes, size), size};
    *count = 1;
    return 0;
}

static int restoreSnapshot(struct raft_fsm *machine, struct raft_buffer *snapshot)
{
    struct RaftEngine *engine = machine->data;
    engine->host.restored(engine->host.self, snapshot->base, snapshot->len);
    raft_free(snapshot->base);
    return 0;
}

// ---- the transport: the host makes the connections ----

static int initTransport(struct raft_uv_transport *transport, raft_id id, const char *name)
{
    (void)transport, (void)id, (void)name;
    return 0;
}

static int listenForStreams(struct raft_uv_transport *transport, raft_uv_accept_cb accept)
{
    struct RaftEngine *engine = transport->impl;
    engine->accept = accept;
    return 0;
}

static int requestStream(struct raft_uv_transport *transport, struct raft_uv_connect *request, raft_id id,
                         const char *name, raft_uv_connect_cb done)
{
    struct RaftEngine *engine = transport->impl;
    struct Call *call = zeroed(sizeof *call);
    request->cb = done;
    *call = (struct Call){++engine->lastCall, request, engine->calls};
    engine->calls = call;
    engine->host.dial(engine->host.self, call->number, id, name);
    return 0;
}

static void answerCall(struct Call **place, uv_stream_t *stream, int status)
{
    struct Call *call = *place;
    struct raft_uv_connect *request = call->request;
    *place = call->next;
    raft_free(call);
    request->cb(request, stream, status);
}

static void finishClosing(uv_handle_t *closer)
{
    struct RaftEngine *engine = closer->data;
    while (engine->calls)
        answerCall(&engine->calls, NULL, RAFT_CANCELED);
    if (engine->transportClosed)
        engine->transportClosed(&engine->transport);
}

static void closeTransport(struct raft_uv_transport *transport, raft_uv_transport_close_cb closed)
{
    struct RaftEngine *engine = transport->impl;
    engine->accept = NULL;
    engine->transportClosed = closed;
    uv_idle_init(&engine->loop, &engine->closer);
    engine->closer.data = engine;
    uv_close((uv_handle_t *)&engine->closer, finishClosing);
}

/// The library closes and frees it.
static uv_stream_t *streamOn(struct RaftEngine *engine, int socket)
{
    uv_pipe_t *pipe = zeroed(sizeof *pipe);
    uv_pipe_init(&engine->loop, pipe, 0);
    if (uv_pipe_open(pipe, socket) != 0)
        close(socket);
    return (uv_stream_t *)pipe;
}

void raftEngineDialed(struct RaftEngine *engine, uint64_t call, int socket)
{
    struct Call **place = &engine->calls;
    while (*place && (*place)->number != call)
        place = &(*place)->next;
    uv_update_time(&engine->loop);
    if (*place)
        answerCall(place, socket < 0 ? NULL : streamOn(engine, socket), socket < 0 ? RAFT_NOCONNECTION : 0);
    else if (socket >= 0)
        close(socket);
}

void raftEngineAccept(struct RaftEngine *engine, uint64_t member, const char *name, int socket)
{
    if (engine->accept)
        engine->accept(&engine->transport, member, name, streamOn(engine, socket));
    else
        close(socket);
}

static void freeSent(struct raft_io_send *request, int status)
{
    (void)status;
    raft_free(request);
}

void raftEngineNudge(struct RaftEngine *engine, uint64_t member, const char *name)
{
    // An answer from term 0 is out of date for every member.
    const struct raft_message message = {
        .type = RAFT_APPEND_ENTRIES_RESULT, .server_id = member, .server_address = name};
    struct raft_io_send *request = zeroed(sizeof *request);
    if (engine->io.send(&engine->io, request, &message, freeSent) != 0)
        raft_free(request);
}

// ---- the log ----

/// When a follower receives a change of members among other entries, the library (0.22.1) notes it under the index of the first of them.
/// It then never sees that change committed: as the leader it would refuse every further one, and its snapshots would have the members from
/// before. The library appends the entries right after it has noted that, so the index is put right here.
static int appendEntries(struct raft_io *io, struct raft_io_append *request, const struct raft_entry entries[],
                         unsigned count, raft_io_append_cb done)
{
    struct RaftEngine *engine = (struct RaftEngine *)((char *)io - offsetof(struct RaftEngine, io));
    struct raft *raft = &engine->raft;
    const raft_index first = raft_last_index(raft) + 1 - count;
    const bool isNotedAtFirst = raft->configuration_uncommitted_index == first;
    for (unsigned number = 0; isNotedAtFirst && number < count; ++number) {
        if (entries[number].type == RAFT_CHANGE)
            raft->configuration_uncommitted_index = first + number;
    }
    return engine->append(io, request, entries, count, done);
}

// ---- beginning and end ----

struct RaftEngine *raftEngineNew(struct RaftEngineHost host)
{
    struct RaftEngine *engine = zeroed(sizeof *engine);
    engine->host = host;
    engine->transport = (struct raft_uv_transport){.version = 1,
                                                   .impl = engine,
                                                   .init = initTransport,
                                                   .listen = listenForStreams,
                                                   .connect = requestStream,
                                                   .close = closeTransport};
    engine->machine = (struct raft_fsm){
        .version = 1, .data = engine, .apply = applyEntry, .snapshot = takeSnapshot, .restore = restoreSnapshot};
    return engine;
}

static int found(struct RaftEngine *engine, uint64_t id, const char *name)
{
    struct raft_configuration members;
    raft_configuration_init(&members);
    int status = raft_configuration_add(&members, id, name, RAFT_VOTER);
    if (status == 0)
        status = raft_bootstrap(&engine->raft, &members);
    raft_configuration_close(&members);
    return status;
}

static const char *whyNotStarted(struct RaftEngine *engine, int status)
{
    return engine->raft.errmsg[0] ? engine->raft.errmsg : engine->io.errmsg[0] ? engine->io.errmsg : textOf(status);
}

static const char *prepare(struct RaftEngine *engine, const char *folder, uint64_t id, const char *name)
{
    int status = uv_loop_init(&engine->loop);
    if (status != 0)
        return uv_strerror(status);
    engine->hasLoop = true;
    if ((status = raft_uv_init(&engine->io, &engine->loop, folder, &engine->transport)) != 0)
        return whyNotStarted(engine, status);
    engine->hasIo = true;
    engine->append = engine->io.append;
    engine->io.append = appendEntries;
    raft_uv_set_connect_retry_delay(&engine->io, kRedialMs);
    if ((status = raft_init(&engine->raft, &engine->io, &engine->machine, id, name)) != 0)
        return whyNotStarted(engine, status);
    engine->hasRaft = true;
    return NULL;
}

const char *raftEngineStart(struct RaftEngine *engine, const char *folder, uint64_t id, const char *name, bool founds,
                            struct RaftEngineLimits limits)
{
    const char *error = prepare(engine, folder, id, name);
    if (error)
        return error;
    // Nodes that start together must not draw the same election timeouts.
    raft_seed(&engine->raft, (unsigned)(id ^ uv_hrtime()));
    raft_set_election_timeout(&engine->raft, limits.electionMs);
    raft_set_heartbeat_timeout(&engine->raft, limits.heartbeatMs);
    raft_set_pre_vote(&engine->raft, true);
    raft_set_snapshot_trailing(&engine->raft, limits.trailingEntries);
    raftEngineWantSnapshot(engine, false);
    int status = founds ? found(engine, id, name) : 0;
    if (status == 0)
        status = raft_start(&engine->raft);
    return status == 0 ? NULL : whyNotStarted(engine, status);
}

const char *raftEngineReplay(struct RaftEngine *engine, const char *folder, uint64_t id)
{
    const char *error = prepare(engine, folder, id, "offline");
    if (error)
        return error;
    raft_term term = 0;
    raft_id vote = 0;
    struct raft_snapshot *snapshot = NULL;
    raft_index first = 0;
    struct raft_entry *entries = NULL;
    size_t count = 0;
    const int status = engine->io.load(&engine->io, &term, &vote, &snapshot, &first, &entries, &count);
    if (status != 0)
        return whyNotStarted(engine, status);
    const raft_index covered = snapshot ? snapshot->index : 0;
    if (snapshot) {
        restoreSnapshot(&engine->machine, snapshot->bufs);
        raft_configuration_close(&snapshot->configuration);
        raft_free(snapshot->bufs);
        raft_free(snapshot);
    }
    for (size_t at = 0; at < count; ++at) {
        if (entries[at].type == RAFT_COMMAND && first + at > covered)
            engine->host.committed(engine->host.self, first + at, entries[at].buf.base, entries[at].buf.len);
        if (at + 1 == count || entries[at + 1].batch != entries[at].batch) // neighbours share their memory
            raft_free(entries[at].batch);
    }
    raft_free(entries);
    return NULL;
}

void raftEngineClose(struct RaftEngine *engine)
{
    if (engine->hasRaft)
        raft_close(&engine->raft, NULL);
    if (engine->hasLoop)
        uv_run(&engine->loop, UV_RUN_DEFAULT);
    if (engine->hasIo)
        raft_uv_close(&engine->io);
    if (engine->hasLoop)
        uv_loop_close(&engine->loop);
    raft_free(engine);
}

int raftEngineDescriptor(struct RaftEngine *engine)
{
    return uv_backend_fd(&engine->loop);
}

int raftEngineTurn(struct RaftEngine *engine)
{
    // Twice: libuv registers what the callbacks of one turn want to hear only in the next.
    uv_run(&engine->loop, UV_RUN_NOWAIT);
    uv_run(&engine->loop, UV_RUN_NOWAIT);
    return uv_backend_timeout(&engine->loop);
}

// ---- questions ----

struct RaftEngineState raftEngineState(struct RaftEngine *engine)
{
    struct raft *raft = &engine->raft;
    raft_id leader = 0;
    const char *name = NULL;
    raft_leader(raft, &leader, &name);
    return (struct RaftEngineState){.isLeader = raft_state(raft) == RAFT_LEADER,
                                    .isCandidate = raft_state(raft) == RAFT_CANDIDATE,
                                    .isChanging = engine->isChanging || engine->isTransferring,
                                    .term = raft_current_term(raft),
                                    .leader = leader,
                                    .members = raft->configuration.n,
                                    .lastIndex = raft_last_index(raft),
                                    .commitIndex = raft_commit_index(raft)};
}

struct RaftEngineMember raftEngineMember(struct RaftEngine *engine, unsigned number)
{
    const struct raft_server *server = &engine->raft.configuration.servers[number];
    return (struct RaftEngineMember){server->id, server->address, server->role == RAFT_VOTER};
}

uint64_t raftEngineAcknowledged(struct RaftEngine *engine, uint64_t member)
{
    raft_index index = 0;
    const bool isKnown = raft_state(&engine->raft) == RAFT_LEADER && raft_match_index(&engine->raft, member, &index) == 0;
    return isKnown ? index : 0;
}

// ---- requests ----

static void freeProposal(struct raft_apply *request, int status, void *result)
{
    (void)status, (void)result;
    raft_free(request);
}

const char *raftEnginePropose(struct RaftEngine *engine, const char *bytes, size_t size)
{
    struct raft_apply *request = zeroed(sizeof *request);
    const struct raft_buffer entry = {copyOf(bytes, size), size};
    uv_update_time(&engine->loop);
    const int status = raft_apply(&engine->raft, request, &entry, 1, freeProposal);
    if (status != 0) {
        raft_free(entry.base);
        raft_free(request);
    }
    return textOf(status);
}

static void endChange(struct raft_change *request, int status)
{
    struct RaftEngine *engine = request->data;
    (void)status;
    engine->isChanging = false;
}

static bool beginChange(struct RaftEngine *engine)
{
    if (engine->isChanging || engine->isTransferring)
        return false;
    engine->change = (struct raft_change){.data = engine};
    engine->isChanging = true;
    uv_update_time(&engine->loop);
    return true;
}

static const char *begun(struct RaftEngine *engine, int status)
{
    if (status != 0)
        engine->isChanging = false;
    return textOf(status);
}

const char *raftEngineAdd(struct RaftEngine *engine, uint64_t member, const char *name)
{
    return beginChange(engine) ? begun(engine, raft_add(&engine->raft, &engine->change, member, name, endChange))
                               : textOf(RAFT_CANTCHANGE);
}

const char *raftEnginePromote(struct RaftEngine *engine, uint64_t member)
{
    return beginChange(engine)
        ? begun(engine, raft_assign(&engine->raft, &engine->change, member, RAFT_VOTER, endChange))
        : textOf(RAFT_CANTCHANGE);
}

const char *raftEngineRemove(struct RaftEngine *engine, uint64_t member)
{
    return beginChange(engine) ? begun(engine, raft_remove(&engine->raft, &engine->change, member, endChange))
                               : textOf(RAFT_CANTCHANGE);
}

static void endTransfer(struct raft_transfer *request)
{
    struct RaftEngine *engine = request->data;
    engine->isTransferring = false;
}

const char *raftEngineTransfer(struct RaftEngine *engine, uint64_t member)
{
    if (engine->isChanging || engine->isTransferring)
        return textOf(RAFT_CANTCHANGE);
    engine->transfer = (struct raft_transfer){.data = engine};
    engine->isTransferring = true;
    uv_update_time(&engine->loop);
    const int status = raft_transfer(&engine->raft, &engine->transfer, member, endTransfer);
    if (status != 0)
        engine->isTransferring = false;
    return textOf(status);
}

void raftEngineWantSnapshot(struct RaftEngine *engine, bool wants)
{
    raft_set_snapshot_threshold(&engine->raft, wants ? 1 : UINT_MAX);
}
