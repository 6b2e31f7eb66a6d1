// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/clock.h"
#include "server/discovery/probes/observing.h"
#include "server/discovery/probes/probediagnosis.h"
#include "server/discovery/queries/lagquery.h"
#include "server/mysql/connection/link.h"

#include <atomic>
#include <functional>
#include <map>
#include <vector>

namespace baton {

/// A server's connection, and what is known about talking over it: travels to a worker and back.
struct ProbeChannel {
    const std::unique_ptr<ProbeSession> session;
    /// The same session where it has a socket, else null. Needed to send ahead: for askTogether(), and for the lag query to go along.
    Link *const link;
    ProbeMemory memory;
    std::map<qsizetype, int> usualSizes; ///< bytes of its answers by the length of the question, see askTogether()
    qsizetype sentAhead = 0;             ///< the length of the last question of askTogether()
    quint64 unanswered = 0; ///< the server's session whose question was not answered and may still wait there; 0: none
    SpareLink spare;        ///< to a server with replicas
    ProbeChannel(ProbeNetwork &network, const InstanceKey &key, const LinkOptions &options,
                 const ProbeQuestions &questions)
        : session(network.session(key, options))
        , link(dynamic_cast<Link *>(session.get()))
        , spare(network, key, options)
    {
        memory.questions = questions;
    }
};

struct ProbeOrder {
    InstanceKey key;
    std::shared_ptr<ProbeChannel> channel;
    ServerPtr before;          ///< what is known of it; never null
    Mono lossNoticed = kNever; ///< see AttemptTimes
    bool hasReplicas = false;
    bool readsFilters = false; ///< see Instance::configuredFilters
    /// Written by the worker: since when the server's deadline runs; 0 while it is the worker that causes the delay.
    std::shared_ptr<std::atomic<Duration::rep>> begun;
    QString statement;      ///< see FleetWatch::sendWithProbe()
    QString lag;            ///< the lag query that goes along; empty: none
    Mono asked = kNever;    ///< when the question was sent whose answer is still to be read
    bool lagFailed = false; ///< the former probe's lag query failed, or is not answered yet
    /// Set when the server is to be asked again: the worker then no longer waits for the lag.
    std::shared_ptr<std::atomic<bool>> isNeeded;
};

struct ProbeDone {
    InstanceKey key;
    std::shared_ptr<ProbeChannel> channel; ///< null when the answer is no probe's, see Watch::adopt()
    ProbeResult result;
    AttemptTimes times;
    LagAnswer lag{};
};

/// Asks one server, connecting first when necessary. If the connection ends in the middle of a question, a new one tells whether the server
/// is gone, keeps the question waiting, or had merely closed the connection: then it is asked anew. `told` is called with what is known on
/// the way. Blocks for as long as the link's timeouts allow, or until its canceller ends it.
ProbeDone askOne(ProbeOrder order, const Clock &clock, const DiagnosisTold &told);

/// Asks several servers at once over links that are open. All questions are sent before the first answer is read, and answers are
/// read as they come, so that a server that hangs does not delay the others. `tell` gets finished probes, once or more often. `alone` gets
/// the orders that are left to askOne(): those whose connection turned out to be closed, and those with a part of the answer only. A
/// statement of these may wait for a lock, and the others' answers would stay unread meanwhile.
void askTogether(std::vector<ProbeOrder> orders, const Clock &clock,
                 const std::function<void(std::vector<ProbeDone>)> &tell, const std::function<void(ProbeOrder)> &alone);

} // namespace baton
