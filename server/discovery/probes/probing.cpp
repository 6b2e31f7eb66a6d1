// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/probing.h"

#include "server/mysql/probe/filterreader.h"
#include "server/mysql/servererror.h"

#include <cerrno>
#include <poll.h>
#include <sys/ioctl.h>
#include <thread>

namespace baton {

static bool isBroken(const ProbeResult &result)
{
    return result.error && isConnectionError(result.error->native);
}

static void setBegun(const ProbeOrder &order, Mono at)
{
    order.begun->store(at.time_since_epoch().count());
}

static ProbeDone ended(const ProbeOrder &order, Mono sent, ProbeResult result, const Clock &clock)
{
    ProbeDone done{order.key, {}, std::move(result), {}};
    done.times.lossNoticed = order.lossNoticed;
    done.times.sent = sent;
    done.times.done = clock.now();
    done.times.wall = clock.wall();
    return done;
}

/// Questions that were refused for want of rights are asked again over a new connection: only that has rights that were granted since.
static void leaseLink(ProbeChannel &channel)
{
    if (channel.session->lease())
        askRefusedAgain(channel.memory);
}

/// Answers come in several parts. A thread that read the first part at once would wait for each of the others.
constexpr std::chrono::milliseconds kMoment = 5ms;

/// Adds the lag query to the next question, if that takes a single round trip. Leaves it out this time if the former one failed or is still
/// not answered.
static void takeLagAlong(ProbeOrder &order)
{
    if (!order.channel->link)
        return;
    Link &link = *order.channel->link;
    const ProbeMemory &memory = order.channel->memory;
    if (link.awaitsAlong()) {
        const auto late = link.along();
        order.lagFailed = !late || late->error;
    }
    if (!order.lag.isEmpty() && !order.lagFailed && memory.introduced && !takesSeveralRounds(memory))
        link.takeAlong(order.lag, composeScript(memory).sections.size());
}

static LagAnswer lagBrought(Link &link, std::chrono::milliseconds patience)
{
    if (!link.awaitsAlong())
        return {};
    const std::optional<Answer> answer = link.along(int(patience.count()));
    if (!answer)
        return {LagAnswer::Kind::Late, {}};
    const auto lag = parseLag(answer->sets.isEmpty() ? std::nullopt : answer->sets.first().first());
    if (answer->error || !lag.ok())
        return {LagAnswer::Kind::Failed, {}};
    return {LagAnswer::Kind::Answered, *lag};
}

/// How long to wait for the lag once all else is answered, unless the server is needed before.
constexpr Duration kMostForLag = 100ms;

static LagAnswer awaitLag(const ProbeOrder &order, Link &link, const Clock &clock)
{
    const Mono ends = clock.now() + kMostForLag;
    LagAnswer lag = lagBrought(link, kMoment);
    while (lag.kind == LagAnswer::Kind::Late && !order.isNeeded->load() && clock.now() < ends)
        lag = lagBrought(link, kMoment);
    return lag;
}

/// Reads the answer to a probe, but not the lag.
static ProbeDone probed(ProbeOrder &order, Mono sent, const Clock &clock)
{
    ProbeChannel &channel = *order.channel;
    ProbeResult result = probe(*channel.session, channel.memory, order.before->instance);
    channel.unanswered = isBroken(result) ? channel.session->interrupted() : 0;
    ProbeDone done = ended(order, sent, std::move(result), clock);
    setBegun(order, clock.now()); // the deadline begins anew for what is still to come
    done.lag.kind = order.lagFailed ? LagAnswer::Kind::Failed : LagAnswer::Kind::None;
    return done;
}

ProbeDone askOne(ProbeOrder order, const Clock &clock, const DiagnosisTold &told)
{
    ProbeChannel &channel = *order.channel;
    const bool isAsked = order.asked != kNever;
    if (!isAsked) {
        if (const QString statement = std::exchange(order.statement, {}); !statement.isEmpty())
            (void)(channel.spare.session().opened() ? channel.spare.session() : *channel.session)
                .answersWithin(statement, 500ms);
        leaseLink(channel);
        takeLagAlong(order);
    }
    Mono sent = isAsked ? order.asked : clock.now();
    setBegun(order, clock.now());
    ProbeDone done;
    bool answered = false;
    for (int left = channel.unanswered != 0 ? 1 : 2; !answered; --left) {
        if (channel.unanswered != 0) {
            sent = clock.now();
            setBegun(order, sent);
            if (auto found = diagnose({order.key, *channel.session, channel.spare, channel.unanswered}, left == 0,
                                      clock, told)) {
                if (!found->waits)
                    channel.unanswered = 0;
                done = ended(order, sent, *std::move(found), clock);
                break;
            }
        }
        done = probed(order, sent, clock);
        answered = channel.unanswered == 0;
    }
    if (channel.link && channel.link->awaitsAlong())
        done.lag = awaitLag(order, *channel.link, clock);
    if (isBroken(done.result) && channel.spare.answers())
        done.result = living(order.key, QStringLiteral("refuses new connections: ") + done.result.error->message);
    if (done.result.complete && order.readsFilters)
        done.result.instance.configuredFilters = readConfiguredFilters(*channel.session, done.result.instance.version);
    if (done.result.answered && order.hasReplicas) {
        setBegun(order, Mono{});
        channel.spare.keepOpen(clock.now());
    }
    done.channel = std::move(order.channel);
    return done;
}

/// Waits until there is something to be read; returns on how many sockets.
static int look(std::vector<pollfd> &sockets, int milliseconds)
{
    int ready = 0;
    do {
        ready = ::poll(sockets.data(), sockets.size(), milliseconds);
    } while (ready < 0 && errno == EINTR);
    return ready;
}

/// Waits until a server answers, and a moment longer for others; if `briefly`, only for about 10 ms. `came` gets when each answer was first
/// seen. If none comes for kMostWait, all count as begun, so that reading them shows what is wrong.
static void awaitAnswers(std::vector<pollfd> &sockets, size_t left, std::vector<Mono> &came, bool briefly,
                         const Clock &clock)
{
    constexpr int kMostWait = 10'000; // ms; Watch::checkDeadlines() breaks a link long before
    const auto note = [&](bool all) {
        for (size_t i = 0; i < sockets.size(); ++i) {
            if (sockets[i].fd >= 0 && came[i] == kNever && (all || sockets[i].revents != 0))
                came[i] = clock.now();
        }
    };
    // Of several servers some answer at once and most within a moment. Looking twice is cheaper than waiting, which would put the thread on
    // the list of every socket.
    if (left > 1) {
        look(sockets, 0);
        note(false);
        std::this_thread::sleep_for(kMoment);
        if (look(sockets, 0) > 0)
            return note(false);
    }
    const bool none = look(sockets, briefly ? 2 * int(kMoment.count()) : kMostWait) <= 0;
    note(none && !briefly);
    if (!none) {
        std::this_thread::sleep_for(kMoment);
        look(sockets, 0);
        note(false);
    }
}

enum class Reading { Later, Now, Alone };

/// An answer that is shorter than usual is not complete, and reading it would wait for the rest. A sixteenth may be missing: lengths vary,
/// and each further wait is costly (a limit of 50 bytes cost a quarter of a probe).
static Reading readingOf(ProbeChannel &channel, Duration unread)
{
    int &usualSize = channel.usualSizes[channel.sentAhead];
    int size = 0; // none where the connection was closed
    const bool whole =
        ::ioctl(channel.link->socket(), FIONREAD, &size) != 0 || size == 0 || 16 * size >= 15 * usualSize;
    if (!whole && unread < 2 * kMoment)
        return Reading::Later;
    // What made answers longer may end, such as an error's text: then the usual size follows.
    usualSize = whole ? size : usualSize * 7 / 8;
    return whole ? Reading::Now : Reading::Alone;
}

/// A probe with all answers but the lag.
struct LateLag {
    std::shared_ptr<std::atomic<bool>> isNeeded;
    Mono ends;
    ProbeDone done;
};

/// Moves probes from `late` to `complete` when their lag has come or is no longer waited for.
static void takeComplete(std::vector<LateLag> &late, std::vector<ProbeDone> &complete, const Clock &clock)
{
    for (LateLag &one : std::exchange(late, {})) {
        one.done.lag = lagBrought(*one.done.channel->link, 0ms);
        if (one.done.lag.kind == LagAnswer::Kind::Late && !one.isNeeded->load() && clock.now() < one.ends)
            late.push_back(std::move(one));
        else
            complete.push_back(std::move(one.done));
    }
}

/// Sends a probe's question without waiting for the answer. False: the server has to be asked alone.
static bool sendAhead(ProbeOrder &order, const Clock &clock)
{
    ProbeChannel &channel = *order.channel;
    leaseLink(channel);
    takeLagAlong(order);
    const Mono asked = clock.now(); // before it is sent: an answer is as old as its question
    const QString question = composeScript(channel.memory).text;
    if (takesSeveralRounds(channel.memory) || !channel.link->askAhead(question))
        return false;
    channel.sentAhead = question.size();
    order.asked = asked;
    setBegun(order, asked);
    return true;
}

/// Reads an answer that came `unread` ago, and adds its probe to `late` or `complete`. False: the connection broke, and the server has to
/// be asked anew.
static bool readAhead(ProbeOrder &order, Duration unread, std::vector<LateLag> &late, std::vector<ProbeDone> &complete,
                      const Clock &clock)
{
    setBegun(order, clock.now());
    ProbeDone done = probed(order, order.asked, clock);
    done.times.done -= unread; // the server is not to blame for it
    if (isBroken(done.result)) {
        order.asked = kNever;
        order.begun->store(0);
        return false;
    }
    done.channel = std::move(order.channel);
    if (done.channel->link->awaitsAlong())
        late.push_back({order.isNeeded, clock.now() + kMostForLag, std::move(done)});
    else
        complete.push_back(std::move(done));
    return true;
}

void askTogether(std::vector<ProbeOrder> orders, const Clock &clock,
                 const std::function<void(std::vector<ProbeDone>)> &tell, const std::function<void(ProbeOrder)> &alone)
{
    std::vector<pollfd> sockets(orders.size(), pollfd{-1, POLLIN, 0});
    std::vector<Mono> came(orders.size(), kNever);
    size_t left = 0;
    for (size_t i = 0; i < orders.size(); ++i) {
        if (!sendAhead(orders[i], clock)) {
            alone(std::move(orders[i]));
            continue;
        }
        sockets[i].fd = orders[i].channel->link->socket();
        ++left;
    }
    std::vector<LateLag> late;
    while (left > 0 || !late.empty()) {
        awaitAnswers(sockets, left, came, !late.empty(), clock);
        for (size_t i = 0; i < orders.size(); ++i) {
            if (sockets[i].fd >= 0 && sockets[i].revents != 0)
                orders[i].begun->store(0); // it has answered: the time until that is read does not count
        }
        std::vector<ProbeDone> answered;
        for (size_t i = 0; i < orders.size(); ++i) {
            if (sockets[i].fd < 0 || came[i] == kNever)
                continue;
            const Duration unread = clock.now() - came[i];
            const Reading reading = readingOf(*orders[i].channel, unread);
            if (reading == Reading::Later)
                continue;
            sockets[i].fd = -1;
            --left;
            if (reading == Reading::Alone || !readAhead(orders[i], unread, late, answered, clock))
                alone(std::move(orders[i]));
        }
        takeComplete(late, answered, clock);
        if (!answered.empty())
            tell(std::move(answered));
    }
}

} // namespace baton
