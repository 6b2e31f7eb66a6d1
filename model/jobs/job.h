// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/binlog/coordinates.h"
#include "model/topology/instancekey.h"

#include <QJsonObject>
#include <QStringList>

namespace baton {

constexpr QStringView kRestartHooks = u"RestartServerProcesses";

enum class JobKind { RollingRestart, Switchover };
enum class JobState { Scheduled, Running, Paused, Done, Aborted, Dropped };
/// An operator's request that takes effect between two tasks.
enum class JobStop { None, Pause, Abort };
/// Of the current task. A restart has the first five in this order, a switchover the first and the last.
enum class TaskPhase { Checking, Draining, Drained, Restarting, CatchingUp, Switching };
QString toString(JobKind kind);
QString toString(JobState state);

/// How texts name a user. A service without authentication calls every user "orchestrator".
QString authorText(const QString &user);

/// What an operator asks for.
struct JobOrder {
    JobKind kind = JobKind::RollingRestart;
    QString cluster;           ///< its alias, or else its name
    InstanceKey destination{}; ///< the new master; invalid: the best replica
    bool switchesBack = false;
    Wall at{};               ///< empty: now
    Duration window = 30min; ///< it may start this much after `at`
    QString by{}, requestId{};
    QString requestText{};          ///< tells a repetition from another request with the same id
    QList<InstanceKey> except{};    ///< servers that a rolling restart leaves out
    bool exceptsMaster = false;     ///< whichever server that is when the job starts
    QString expectedVersion{};      ///< after each restart: `8.4` or `8.4.2`
    bool allowsUnprotected = false; ///< under `lossless`, the master may commit alone meanwhile
    friend bool operator==(const JobOrder &, const JobOrder &) = default;
};

/// The restart of one server, or a switchover from it.
struct JobTask {
    InstanceKey server;
    InstanceKey newMaster{}; ///< invalid for a restart
    Wall began{}, ended{};
    QString versionBefore{}, versionAfter{};

    bool isSwitchover() const { return newMaster.isValid(); }
    friend bool operator==(const JobTask &, const JobTask &) = default;
};

struct JobPlan {
    InstanceKey master; ///< follows the job's own switchovers
    QList<InstanceKey> servers{};
    QList<JobTask> tasks{};
    bool lacksCandidate = false; ///< at times no replica could take over
    QStringList warnings{};      ///< as of the time at which it was planned

    /// The same for plans that mean the same to the person who confirms them.
    QString hash() const;
    friend bool operator==(const JobPlan &, const JobPlan &) = default;
};

/// How far the current task has come.
struct TaskProgress {
    TaskPhase phase = TaskPhase::Checking;
    Wall since{};           ///< of the phase, or when the job was resumed
    int attempt = 0;        ///< of a switchover
    Wall restarted{};       ///< when the restart was ordered
    bool mayRepeat = false; ///< an operator has resumed the job since
    bool hasHookEnded = false;
    Coordinates target{};   ///< in its source's binlog: the server has caught up when it has received this
    QStringList commands{}; ///< those run to bring it back, with repetitions
    // The server before its restart.
    QString version{};
    bool wasReadOnly = false, wasDetached = false, wasSemiSyncMaster = false, wasSemiSyncReplica = false;
    bool wasSuperReadOnly = false;
    friend bool operator==(const TaskProgress &, const TaskProgress &) = default;
};

/// Maintenance of one cluster that outlives a request, a process and a leader.
struct Job {
    qint64 id = 0;
    JobOrder order;
    JobPlan plan;
    JobState state = JobState::Scheduled;
    JobStop stop = JobStop::None;
    QString status{}; ///< what it waits for, or why it has paused or ended
    Wall created{}, changed{};
    TaskProgress progress{};
    InstanceKey drained{};    ///< the server whose downtime it has yet to end
    QString upgradedTo{};     ///< set once a restart has raised a server's major version
    qint64 noticeNumber = 0;  ///< orders the pauses and ends of all jobs, for webhooks
    QString hookOutput{};     ///< the end of what a failed restart hook has printed; it may hold secrets
    QStringList leftUndone{}; ///< by its switchovers
    bool hasFailed = false;   ///< it has ended undone without an operator's request, and abort-job has not dismissed it
    bool isPausedByFault = false; ///< its last pause was not on request

    bool hasEnded() const { return state >= JobState::Done; }
    /// No other job may start in its cluster.
    bool isActive() const { return state == JobState::Running || state == JobState::Paused || drained.isValid(); }
    /// The index of the current task; the number of tasks after the last.
    qsizetype position() const;
    friend bool operator==(const Job &, const Job &) = default;
};

/// For the backend.
QJsonObject toJson(const Job &job);
Job jobFrom(const QJsonObject &json);
/// For the API: without the internal state, and with texts for a terminal. The hook's output is not for read-only users.
QJsonObject publicJson(const Job &job, bool withHookOutput = false);

/// Parses RFC 3339 with a time zone, or `+2h` or `+1h30m`.
Result<Wall> parseJobTime(const QString &text, Wall now);

} // namespace baton
