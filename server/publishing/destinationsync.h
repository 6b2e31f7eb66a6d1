// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/mailbox.h"
#include "server/publishing/destination.h"

#include <condition_variable>
#include <map>
#include <thread>

namespace baton {

/// What all destinations are to say.
struct WantedMasters {
    QString prefix; ///< KVClusterMasterPrefix
    PublishedMasters entries;
    friend bool operator==(const WantedMasters &, const WantedMasters &) = default;
};

struct DestinationState {
    QString name;
    int pending = 0;                         ///< entries that it is not known to have
    QString trouble{};                       ///< why; empty while nothing has failed
    QHash<QString, QString> troubleByName{}; ///< the same for each entry that it serves, once that is known
};

/// Keeps one destination and its branches up to date, each on a thread of its own, so that one that is away holds up nothing else. Any
/// thread; only the destructor and awaitDelivery() wait.
class DestinationSync
{
public:
    using Steady = std::chrono::steady_clock;

    /// Both are asked on those threads, before each delivery and again before each change of a proxy.
    struct Sender {
        std::function<bool()> leads;
        std::function<quint64()> term = [] { return 0; }; ///< the raft term in which it has led last
    };

    /// `retry`: the pause after a failure.
    DestinationSync(DestinationSpec spec, Sender sender, Duration retry = 1s);
    /// Tries once more to deliver what has changed.
    ~DestinationSync();
    Q_DISABLE_COPY_MOVE(DestinationSync)

    /// Replaces what was wanted before: a destination that was away gets only the newest values.
    void want(const std::shared_ptr<const WantedMasters> &wanted);
    const DestinationSpec &spec() const { return m_spec; }
    /// Waits until the destination has taken or refused this entry, but not for one that is known to be away. False when `deadline`
    /// passes first.
    bool awaitDelivery(const PublishedMaster &entry, Steady::time_point deadline) const;
    /// The same for the entry's master and hold, with the reason why the destination has not applied them.
    Status awaitApplied(const PublishedMaster &entry, Steady::time_point deadline) const;
    /// False once it and its branches have accepted readers for that name without the server, or if it takes none.
    bool mayReadFrom(const QString &name, const InstanceKey &server) const;
    /// The last result of Destination::checkDrained() for that entry; an error too while there is none.
    Status checkDrained(const QString &name, const InstanceKey &server) const;
    /// The last result of Destination::checkMayRead().
    Status checkMayRead(const QString &name, const InstanceKey &server) const;
    /// Begins what the destructor waits for, so that several can end at the same time.
    void finish();
    /// Its own, then those of its branches.
    QList<DestinationState> states() const;

private:
    /// The last delivery of an entry.
    struct Attempt {
        QString prefix;
        PublishedMaster entry;
        Steady::time_point again;
        QString trouble;
    };
    void run();
    Status deliverDue(Destination &destination, const std::shared_ptr<const WantedMasters> &wanted);
    std::optional<Status> deliverWhile(Destination &destination, const QString &prefix, const PublishedMaster &entry,
                                       const std::function<bool()> &isCurrent) const;
    void endAbandonedHolds(Destination &destination, const WantedMasters &wanted);
    void noteAnswer(const PublishedMaster &entry, const Status &done);
    void noteDrained(Destination &destination, const PublishedMaster &entry);
    bool wasTried(const WantedMasters &wanted, const PublishedMaster &entry) const;
    Status followBranches(Destination &destination);
    void report(const WantedMasters &wanted, const Status &reached);

    const DestinationSpec m_spec;
    const Sender m_sender;
    const Duration m_retry;
    Published<WantedMasters> m_wanted{std::make_shared<const WantedMasters>()};
    Published<DestinationState> m_state;
    Mailbox<Done> m_wake;
    QHash<QString, Attempt> m_attempts; ///< by name; used by the thread alone, as are the next two
    PublishedMasters m_held;            ///< the holds that it may have set
    Steady::time_point m_branchesDue;
    mutable std::condition_variable m_answer;
    mutable std::mutex m_mutex;       ///< guards the next five
    PublishedMasters m_answered;      ///< what the destination last took or refused under each name
    QHash<QString, Error> m_refusals; ///< of those
    std::optional<Error> m_away;
    QHash<QString, QHash<InstanceKey, Status>> m_drained, m_mayRead; ///< by name: see the two checks
    std::map<QString, std::unique_ptr<DestinationSync>> m_branches;
    std::thread m_thread;
};

} // namespace baton
