// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/ha/raftapplier.h"
#include "server/ha/raftelections.h"
#include "server/ha/raftengine.h"
#include "server/ha/raftentries.h"
#include "server/ha/raftfolder.h"
#include "server/ha/raftnetwork.h"
#include "server/ha/raftrivals.h"
#include "server/ha/raftroster.h"
#include "server/ha/raftstatus.h"

#include <QTimer>
#include <atomic>

class QSocketNotifier;

namespace baton {

/// Everything that the raft thread does: it greets the other nodes, founds or joins a group, turns the library's loop, and as the leader
/// takes named nodes in. Lives in that thread, and never waits for the backend.
class RaftLoop
{
public:
    struct Parts {
        const RaftOptions &options;
        const Clock &machineClock;
        Node self;
        StoreWeight weight;
        RaftFolder &folder;
        RaftApplier &applier;
        std::function<void(RaftStatus)> publish;
    };
    explicit RaftLoop(Parts parts);
    ~RaftLoop();

    /// Listens, and opens the log if there is one.
    Status start();
    /// Refused unless this node leads in that term.
    Status propose(const RaftEntry &entry, quint64 term);
    /// Greets that node for ten minutes, and takes it in when it answers.
    void invite(const QString &name);
    /// Why that node has not joined. Ends the invitation, unless the node may yet be started.
    QString concludeInvitation(const QString &name);
    Status remove(const QString &name);
    Status transferTo(const QString &name);
    /// Returns the index that the snapshot will reach at least.
    Result<quint64> takeSnapshot();
    /// Greets the nodes that have not answered since then. `heard` is called when all voters have, if that happens before the next call.
    void greetUnheard(Mono since, std::function<void()> heard);
    /// Names them in the greetings from now on.
    void announce(const QList<ClosedMaster> &masters) { m_closedMasters = masters; }
    void report(const NodeReport &own) { m_report = own; }
    void renewTls(const QSslConfiguration &tls) { m_network.setTls(tls); }

private:
    /// The snapshot that is being made: its first entry is empty until the applier has taken the image.
    using Snapshot = QList<IndexedEntry>;

    Status startEngine(quint64 group, bool founds);
    Status leaveGroup();
    void turnSoon() { m_turn.start(0); }
    void turn();
    void publish();
    QList<Mono> heardTimes() const;
    void keepUp();
    void checkLogProgress(Mono now);
    void noteRival(Greeting other, const QString &name);
    QString whyYielding() const;
    QString whyUnfit() const;
    void addFitness(RaftStatus &status) const;
    void greet(const QString &name);
    void changeMembers();
    Greeting greeting() const;
    Greeting answer(const RaftNetwork::Caller &caller);
    void dial(quint64 call, quint64 member, const QString &name);
    void committed(quint64 index, QByteArrayView packed);
    void restored(QByteArrayView packed);
    const QByteArray &finishSnapshot();
    Result<quint64> memberCalled(const QString &name) const;
    Status requested(const char *error);

    const Parts m_parts;
    RaftRoster m_roster;
    RaftRivals m_rivals;
    ElectionCauses m_elections{m_parts.options.electionTimeout};
    NodeReport m_report;
    QString m_diskTrouble;
    Mono m_behindSince = kNever; ///< since when the leader is ahead, and this node has committed nothing
    bool m_isLogStalled = false;
    RaftEngine *m_engine = nullptr; ///< once the node has a log
    RaftEngineState m_state{};
    quint64 m_formerTerms = 0;             ///< the sum of the last terms of the groups that this process has left
    std::atomic<quint64> m_leaderTerm = 0; ///< see RaftStatus; the relay reads it on other threads
    QString m_failure;                     ///< why the log could not be begun
    QSet<QString> m_calling;
    QHash<QString, Mono> m_invitedUntil;
    const Mono m_started;
    QHash<QString, Mono> m_heard; ///< when the newest greeting that was answered was sent
    Mono m_missed = kNever;       ///< when a member last failed to answer a greeting promptly
    Mono m_awaitedSince = kNever; ///< see greetUnheard()
    std::function<void()> m_tellAllHeard;
    QList<ClosedMaster> m_closedMasters;
    QHash<quint64, QString> m_urls;
    QHash<QString, Duration> m_offsets; ///< of the clocks of the nodes that answer
    Duration m_clockOffset{};
    quint64 m_membersVersion = 0;
    quint64 m_lastIndex = 0; ///< of the newest entry that the applier was given
    quint64 m_snapshotIndex = 0;
    std::optional<Snapshot> m_snapshot;
    QByteArray m_packedSnapshot;
    Mono m_nextGreetings = kNever;
    Mono m_nextSnapshot;
    QTimer m_turn;
    QTimer m_keeping;
    std::unique_ptr<QSocketNotifier> m_due;
    LoopQueue m_images{[](const std::function<void()> &work) { work(); }};
    RaftNetwork m_network;
};

} // namespace baton
