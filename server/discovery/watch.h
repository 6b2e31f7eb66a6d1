// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/lastseen.h"
#include "server/core/mailbox.h"
#include "server/core/metrics.h"
#include "server/core/routinework.h"
#include "server/discovery/fleetlistener.h"
#include "server/discovery/fleetwatch.h"
#include "server/discovery/knownservers.h"
#include "server/discovery/names/servernames.h"
#include "server/discovery/probes/connectionmonitor.h"
#include "server/discovery/probes/localfaultlog.h"
#include "server/discovery/probes/pace.h"
#include "server/discovery/probes/probeworkers.h"
#include "server/discovery/queries/customqueries.h"
#include "server/discovery/queries/lagquery.h"
#include "server/discovery/queries/metadata.h"
#include "server/discovery/unfollowed.h"

#include <atomic>
#include <condition_variable>
#include <functional>
#include <map>
#include <set>
#include <thread>
#include <unordered_map>
#include <variant>

namespace baton {

struct WatchOptions {
    LinkOptions link;
    PaceOptions pace;
    DiscoveryFilters filters;
    ProbeQuestions questions;
    MetadataRules metadata;
    int mostWorkers = 300; ///< DiscoveryMaxConcurrency
    /// False: a server is asked only when discover() is called for it; what is known comes from show().
    bool asks = true;
    bool everyAddressIsAServer = false; ///< EveryAddressIsAServer: a server with several addresses counts as several
};

/// Watches the fleet: asks every server in time, follows neighbours, notices broken connections and missed deadlines at
/// once, and publishes snapshots. One thread owns all state; the workers it lends connections to never touch it.
class Watch final : public FleetWatch
{
public:
    /// `names` and `metrics` outlive it.
    Watch(const Clock &clock, WatchOptions options, HostnameResolver &names, Metrics &metrics,
          const ProbeNetwork::Make &network = socketNetwork,
          std::shared_ptr<AddressBook> addresses = std::make_shared<AddressBook>());
    ~Watch() override;
    Watch(const Watch &) = delete;
    Watch &operator=(const Watch &) = delete;

    /// Before start() only. Not owned; must outlive the watch.
    void addListener(FleetListener &listener) { m_listeners.append(&listener); }
    /// Begins. `history` has the servers that the store knows: they are shown and probed, but what was recorded is no evidence.
    void start(const QList<Server> &history);
    /// Ends all threads; connections are closed. No listener is called after it returns.
    void stop();

    // From any thread; taken up by the watch's own.
    using Discovered = std::function<void(Result<ServerPtr>)>;
    /// Probes a server now and keeps watching it if it answers or was known. `done` runs on the watch's thread.
    void discover(const InstanceKey &key, Discovered done);
    void probeSoon(const QList<InstanceKey> &keys) override;
    void sendWithProbe(const InstanceKey &key, const QString &statement) override;
    void awaitSeen(const QList<InstanceKey> &keys, Mono since) override;
    bool awaitRound(Duration patience) override;
    /// Watches servers that may be new, and forgotten ones too; they stay known when they do not answer.
    void seed(const QList<InstanceKey> &keys);
    /// A forgotten server is not followed for three polls; after that it comes back if another server still refers to it.
    void forget(const InstanceKey &key);
    /// What a server answered to custom queries.
    void noteQueryResults(const InstanceKey &key, const CustomQueryResults &results);
    void setMarks(FleetMarks marks);
    /// Replaces the fleet by these servers, as another node recorded them. For a watch that does not ask.
    void show(const QList<Server> &recorded);
    /// Runs `done` on the watch's thread once fleet() shows all that was asked for before. Never after stop().
    void settle(std::function<void()> done);
    /// The listeners get their next tick at once.
    void tickNow();
    /// New credentials, pace and filters for what is asked from now on. The number of workers stays, and whether it asks.
    void reconfigure(WatchOptions options);
    /// Where another node has last seen a server. Ignored if the server responds to this node.
    void noteLastSeen(const InstanceKey &key, const LastSeen &seen);
    /// Sets a fact about the options with which the server starts.
    void noteStart(const InstanceKey &key, bool ServerPast::*fact, bool value);
    /// Whether a server that answers can write.
    void noteWriting(const InstanceKey &key, const WriteTrouble &trouble);
    void adopt(const InstanceKey &key, const ProbeResult &result, const AttemptTimes &times) override;
    void noteReceiverTest(const InstanceKey &replica, Mono restarted, bool wasConnected) override;
    void noteFailedReceiverTest(const InstanceKey &replica, Mono until) override;

    /// Begins when a master of a large fleet fails.
    const RoutinePause &routinePause() const { return m_routinePause; }

    /// Grows with each snapshot in which more than positions, lag and counters have changed.
    quint64 newsCount() const { return m_newsCount; }

    FleetPtr fleet() const override { return m_fleet.get(); }
    ProbeMemory recall(const InstanceKey &key) const override;
    Mono voidBefore() const override { return Mono(Duration(m_voidBefore.load())); }

private:
    Mono lastRound() const { return Mono(Duration(m_lastRound.load())); }

    struct KeyHash {
        size_t operator()(const InstanceKey &key) const { return qHash(key); }
    };
    struct Entry {
        std::shared_ptr<ProbeChannel> channel; ///< null while a worker has it
        std::function<void()> cancel;          ///< breaks the connection of the channel, also while a worker has it
        Mono sent = kNever;                    ///< of the attempt under way
        Mono deadline = kNever;                ///< kNever when none is under way or it was missed already
        Mono due = kNever;
        Mono lossNoticed = kNever;
        Mono askedWhole = kNever; ///< when it was last asked for more than its links
        Mono askedFilters = kNever;
        WatchedConnection connection;
        LagQueryPlace lagPlace;
        QString statement; ///< see sendWithProbe()
        /// When a worker began the attempt under way, 0 before: written by the worker. Only then does its deadline count.
        std::shared_ptr<std::atomic<Duration::rep>> begun = std::make_shared<std::atomic<Duration::rep>>(0);
        /// Written by the watch for the worker: another attempt is due as soon as this one ends.
        std::shared_ptr<std::atomic<bool>> isNeeded = std::make_shared<std::atomic<bool>>(false);
        std::optional<Observation> unjudged; ///< what was known before the attempt under way missed its deadline
        bool lives = false;                  ///< it has answered over a new connection while being asked
        bool inFlight = false;
        bool again = false;          ///< probe once more as soon as this one ends
        bool hurried = false;        ///< the next attempt is not sent together with others
        bool wasHurried = false;     ///< the answer to the attempt under way is published at once
        bool awaitsName = false;     ///< `waiting` is answered once the server's own name was looked up
        bool relink = false;         ///< connect anew, with other options, at the next attempt
        QList<Discovered> waiting;   ///< for an attempt sent after their request
        QList<Discovered> answering; ///< for the attempt under way
    };
    struct ConnectionLost {
        InstanceKey key;
    };
    struct DiscoverRequest {
        InstanceKey key;
        Discovered done;
    };
    struct ProbeRequest {
        QList<InstanceKey> keys;
        QString statement{};
    };
    struct ForgetRequest {
        InstanceKey key;
    };
    struct SettleRequest {
        std::function<void()> done;
    };
    struct SeedRequest {
        QList<InstanceKey> keys;
    };
    struct QueryResultsNote {
        InstanceKey key;
        CustomQueryResults results;
    };
    struct RecordsNote {
        QList<Server> servers;
    };
    struct LastSeenNote {
        InstanceKey key;
        LastSeen seen;
    };
    struct StartNote {
        InstanceKey key;
        bool ServerPast::*fact;
        bool value;
    };
    struct WritingNote {
        InstanceKey key;
        WriteTrouble trouble;
    };
    struct ReceiverTestNote {
        InstanceKey key;
        Mono at;                          ///< restarted; or until when it is left alone
        std::optional<bool> wasConnected; ///< nothing: it could not be restarted
    };
    using Mail = std::variant<ProbeDone, std::vector<ProbeDone>, ConnectionLost, DiscoverRequest, ProbeRequest,
                              ForgetRequest, ReceiverTestNote, WritingNote, DiagnosisNote, FleetMarks, WatchOptions,
                              SettleRequest, SeedRequest, QueryResultsNote, RecordsNote, LastSeenNote, StartNote>;

    void run();
    void noticeSuspension(Mono now);
    void handle(ProbeDone &done);
    void handle(std::vector<ProbeDone> &all);
    void handle(ConnectionLost &lost);
    void handle(DiscoverRequest &request);
    void handle(ProbeRequest &request);
    void handle(ForgetRequest &request);
    void handle(ReceiverTestNote &note);
    void handle(WritingNote &note);
    void handle(DiagnosisNote &note);
    void handle(FleetMarks &marks);
    void handle(SettleRequest &request) { m_settling.append(std::move(request.done)); }
    void handle(WatchOptions &options);
    void handle(SeedRequest &request);
    void handle(QueryResultsNote &note);
    void handle(RecordsNote &note);
    void handle(LastSeenNote &note);
    void handle(StartNote &note);

    // Answers.
    void takeBack(ProbeDone &done, Entry &entry);
    bool take(ProbeDone &done, Entry &entry, QList<Discovered> &answering, bool adopted);
    void planNext(const InstanceKey &key, Entry &entry);
    /// Whether a finished attempt says anything of the server. A failure that comes from this machine is logged, and a missed deadline for
    /// the same reason is not held against the server.
    bool learnt(const ProbeDone &done, const std::optional<Observation> &unjudged);
    /// Names, metadata and errant transactions of an answer; returns the neighbours worth following now.
    QList<InstanceKey> refine(const Server &before, Server &after);
    bool keepsKey(Entry &entry, Server &after, QList<Discovered> &answering);
    void tellRenamed(const InstanceKey &address, const InstanceKey &key);
    void absorb(const InstanceKey &address, Entry &entry);
    void handOver(Entry &entry, const InstanceKey &to, QList<Discovered> &answering);
    void follow(const QList<InstanceKey> &keys);
    void askAddress(const InstanceKey &address, const InstanceKey &key);
    void noteLag(const InstanceKey &key, const LagAnswer &lag, Entry &entry);
    /// Whether the lag query must be asked of a server by itself.
    bool asksLagApart(const Instance &instance, const Entry &entry) const;
    void followConnection(const InstanceKey &key, Entry &entry);

    // When which server is asked.
    Entry &ensure(const InstanceKey &key, Mono due);
    void giveChannel(const InstanceKey &key, Entry &entry);
    void schedule(const InstanceKey &key, Entry &entry, Mono due);
    void setDeadline(const InstanceKey &key, Entry &entry, Mono deadline);
    void drop(const InstanceKey &key);
    /// When a server that was asked at `sent` is to be asked again.
    Mono dueAfter(const InstanceKey &key, Mono sent, Mono now);
    void askAtOnce(const InstanceKey &key, Entry &entry, Mono now);
    void askAsMaster(const InstanceKey &key);
    void noteLoss(const InstanceKey &key, Mono now);
    void alarm(const InstanceKey &master, Mono now);
    void checkDeadlines(Mono now);

    // Asking.
    void dispatchDue(Mono now);
    void dispatch(const InstanceKey &key, Entry &entry, Mono now);
    ProbeOrder begin(const InstanceKey &key, Entry &entry, Mono now);
    bool mayAskWithOthers(const InstanceKey &key, const Entry &entry) const;
    bool areFiltersDue(const InstanceKey &key, const Entry &entry) const;
    bool waitsInSlowLane(const InstanceKey &key, const Entry &entry) const;
    /// What goes along with a server's next probe to tell its lag; empty: nothing.
    QString lagQueryFor(const InstanceKey &key, const Entry &entry) const;

    void measureQueue(Mono now);
    void publish(Mono now);
    Mono nextWake(Mono now) const;

    const Clock &m_clock;
    WatchOptions m_options; ///< the watch's thread only
    LagQuery m_lagQuery;    ///< from m_options
    Metrics &m_metrics;
    QList<FleetListener *> m_listeners;
    Mailbox<Mail> m_mail;
    Published<FleetSnapshot> m_fleet;
    std::mutex m_publishing; ///< held while m_fleet is replaced, so that awaitSeen() misses no publication
    std::condition_variable m_published;
    mutable std::mutex m_memoriesMutex;
    QHash<InstanceKey, ProbeMemory> m_memories; ///< of complete answers; guarded by m_memoriesMutex
    std::atomic<Duration::rep> m_lastRound{0};
    std::atomic<Duration::rep> m_voidBefore{0};

    std::atomic<quint64> m_newsCount{0};
    RoutinePause m_routinePause{m_clock};

    // The watch's thread only.
    KnownServers m_servers;
    ServerNames m_names;
    Unfollowed m_unfollowed;
    QSet<InstanceKey> m_ignoredByUser;                         ///< see hasIgnoredUser()
    std::unordered_map<InstanceKey, Entry, KeyHash> m_entries; ///< references stay good while others are added
    using Agenda = std::set<std::pair<Mono, InstanceKey>>;
    Agenda m_due;
    Agenda m_deadlines;
    QList<std::function<void()>> m_settling; ///< told after the next publication
    QHash<InstanceKey, CustomQueryResults> m_queryResults;
    LocalFaultLog m_trouble;
    quint64 m_rounds = 0;
    Mono m_nextMeasure = kNever;
    Mono m_nextTick = kNever;

    const std::unique_ptr<ProbeNetwork> m_network;
    ProbeWorkers m_workers;
    std::thread m_thread;
};

} // namespace baton
