// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/rebuild/cloning.h"

#include "model/gtid/missingtransactions.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/completehistory.h"
#include "server/config/accountresolver.h"
#include "server/core/log.h"
#include "server/mysql/servererror.h"
#include "server/steps/replication/attaching.h"
#include "server/steps/replication/moving.h"
#include "server/steps/replication/stopping.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/writes/handover.h"

#include <future>
#include <thread>

namespace baton {

namespace {

constexpr Duration kAsk = 10s;
constexpr Duration kPause = 100ms;
/// MySQL's error when the copy is complete, but nothing (mysqld_safe, systemd) starts the server again.
constexpr int kNotSupervised = 3707;

/// The same error as Refused: nothing was changed, or it will be undone.
Error refusal(const Error &error)
{
    return {ErrorCode::Refused, error.message, error.native};
}

/// INSTALL PLUGIN writes to a system table. Only super_read_only forbids that, so read_only stays on meanwhile.
Status installPlugin(ServerJob &job)
{
    const Answer asked = job.link.ask(
        QStringLiteral("SELECT PLUGIN_STATUS AS status FROM information_schema.PLUGINS WHERE PLUGIN_NAME = 'clone'"));
    if (asked.error)
        return *asked.error;
    if (asked.sets.first().text(QStringLiteral("status"), 0) == u"ACTIVE")
        return Done{};
    const bool super = job.instance.superReadOnly;
    if (super)
        BATON_CHECK(job.link.execute(QStringLiteral("SET GLOBAL super_read_only = 0")));
    const Status installed = job.link.execute(QStringLiteral("INSTALL PLUGIN clone SONAME 'mysql_clone.so'"));
    if (super)
        BATON_CHECK(job.link.execute(QStringLiteral("SET GLOBAL super_read_only = 1")));
    if (installed.ok())
        return Done{};
    return installed.error().within(QStringLiteral("%1 lacks the clone plugin, and Baton cannot install it (the file "
                                                   "is mysql_clone.so, the privileges are those of: baton grants)")
                                        .arg(job.instance.key.toString()));
}

/// What came of the CLONE statement.
struct Copying {
    Status status = Done{};
    bool hasBegun = false; ///< some or all of the server's own data are gone
};

/// Blocks until everything is copied.
Copying copyAll(Session &link, const QString &statement)
{
    const Answer now = link.ask(QStringLiteral("SELECT NOW(6) AS now"));
    if (now.error)
        return {*now.error};
    const Status done = link.execute(statement);
    if (done.ok() || !isProofOfLife(done.error().native) || done.error().native == kNotSupervised)
        return {done, true};
    const Answer dropped =
        link.ask(QStringLiteral("SELECT 1 FROM performance_schema.clone_progress WHERE STAGE = 'DROP DATA' AND "
                                "BEGIN_TIME >= %1")
                     .arg(sqlQuoted(now.sets.first().text(QStringLiteral("now"), 0))));
    return {done, dropped.error || !dropped.sets.first().isEmpty()};
}

Error givenUp(const InstanceKey &server, bool ending)
{
    const QString why = ending ? QStringLiteral("Baton is being stopped") : QStringLiteral("it took too long");
    return {
        ErrorCode::Timeout,
        QStringLiteral("%1 before %2 was a whole copy. That server stays read-only; when it responds, see whether it "
                       "has become one (rejoin), or begin again (rebuild)")
            .arg(why, server.toString()),
        0};
}

/// The error to return when waiting has to end: it took too long, or Baton is being stopped.
std::optional<Error> endOfPatience(const StepOptions &options, const InstanceKey &server, const Clock &clock,
                                   Deadline deadline)
{
    const bool ending = options.isEnding && options.isEnding();
    return ending || deadline.passed(clock.now()) ? std::optional(givenUp(server, ending)) : std::nullopt;
}

/// The state of the copy: `Completed` once the server has started again, empty if it never began to copy. Conflict if the copy failed.
Result<QString> progressOf(ServerJobs &jobs, const InstanceKey &server)
{
    return jobs.with<QString>(server, kAsk, [](ServerJob &job) -> Result<QString> {
        const Answer told = job.link.ask(
            QStringLiteral("SELECT STATE AS state, ERROR_MESSAGE AS why FROM performance_schema.clone_status"));
        if (told.error)
            return *told.error;
        const ResultSet &row = told.sets.first();
        const QString state = row.isEmpty() ? QString() : row.text(QStringLiteral("state"), 0);
        if (state == u"Failed")
            return Error{ErrorCode::Conflict, row.text(QStringLiteral("why"), 0), 0};
        return state;
    });
}

Error brokenOff(const InstanceKey &server, const Error &why)
{
    return {
        ErrorCode::Conflict,
        QStringLiteral("%1 has lost its data and did not get all of the new ones: %2. It stays read-only; once that "
                       "is fixed: `baton rebuild %1`")
            .arg(server.toString(), why.message),
        why.native};
}

Error notCompared(const Instance &copy, const Error &why)
{
    Error error = why.within(
        QStringLiteral("%1 has been copied, but cannot be compared with its master").arg(copy.key.toString()));
    if (copy.semiSync.replicaStatus && copy.replication.ioThread == ThreadState::Running)
        error.message = error.message
            + QStringLiteral(
                  ". It was acknowledging for %1 after its start, so a new master may lack acknowledged commits that it has")
                  .arg(copy.replication.master.toString());
    error.message = error.message
        + QStringLiteral(". Name the current master: `baton rejoin %1 --to HOST:PORT`").arg(copy.key.toString());
    return error;
}

/// Waits until the server has started again with its new data. Where nothing starts it by itself, an operator has to.
StepOutcome awaitRestart(ServerJobs &jobs, const Step &step, const StepOptions &options, Deadline deadline)
{
    while (true) {
        const Result<QString> state = progressOf(jobs, step.target);
        if (state.ok() && *state == u"Completed")
            return {Done{}, QStringLiteral("has the data of %1").arg(step.other.toString())};
        if (state.ok() && state->isEmpty())
            return failed(
                {ErrorCode::Refused, QStringLiteral("%1 has not begun to copy").arg(step.target.toString()), 0});
        if (!state.ok() && state.error().code == ErrorCode::Conflict)
            return failed(brokenOff(step.target, state.error()));
        if (!state.ok() && isProofOfLife(state.error().native))
            return failed({ErrorCode::Conflict,
                           QStringLiteral("%1 has the accounts of %2 now, and refuses Baton: %3")
                               .arg(step.target.toString(), step.other.toString(), state.error().message),
                           state.error().native});
        if (const auto end = endOfPatience(options, step.target, jobs.clock(), deadline))
            return failed(*end);
        std::this_thread::sleep_for(kPause);
    }
}

StepOutcome copyAndRestart(ServerJobs &jobs, const Step &step, const StepOptions &options, Deadline deadline)
{
    const Clock &clock = jobs.clock();
    ServerJobs::Line patient = jobs.lineTo(step.target);
    patient.options.readTimeoutSeconds = int(std::chrono::duration_cast<std::chrono::seconds>(step.budget).count());
    const std::unique_ptr<Session> link = patient.connect();
    const ServerCredentials donor = credentialsFor(jobs.lineTo(step.other));
    const QString statement = QStringLiteral("CLONE INSTANCE FROM %1@%2:%3 IDENTIFIED BY %4")
                                  .arg(sqlQuoted(donor.user), sqlQuoted(step.other.host),
                                       QString::number(step.other.port), sqlQuoted(donor.password));
    std::future<Copying> pending = std::async(std::launch::async, [&] { return copyAll(*link, statement); });
    while (pending.wait_for(kPause) != std::future_status::ready) {
        if (const auto end = endOfPatience(options, step.target, clock, deadline)) {
            link->canceller()();
            return failed(*end);
        }
    }
    const Copying copying = pending.get();
    const Error why = copying.status.ok() ? Error{} : withoutSecret(copying.status.error(), donor.password);
    if (!copying.hasBegun)
        return failed(refusal(why));
    if (why.native == kNotSupervised)
        logWarning(
            QStringLiteral("%1 has all data of %2 and has ended, because nothing there starts it again: start it, "
                           "and Baton goes on")
                .arg(step.target.toString(), step.other.toString()));
    else if (isProofOfLife(why.native))
        return failed(brokenOff(step.target, why));
    return awaitRestart(jobs, step, options, deadline);
}

/// A clone starts with its donor's source. If that master is replaced meanwhile and still runs, the clone would acknowledge commits that
/// the new master lacks. Persisting semi-sync as OFF does not prevent that, because MySQL applies it only after the IO thread has started.
/// Returns the statement that undoes the change, or nothing if an operator has persisted the value. One that Baton's account
/// has persisted is from an interrupted clone.
Result<QString> skipReplicaStart(ServerJobs &jobs, const InstanceKey &server)
{
    return jobs.with<QString>(server, kAsk, [](ServerJob &job) -> Result<QString> {
        const Answer persisted = job.link.ask(QStringLiteral(
            "SELECT VARIABLE_VALUE AS value, SET_USER = SUBSTRING_INDEX(CURRENT_USER(), '@', 1) AS is_own "
            "FROM performance_schema.persisted_variables LEFT JOIN performance_schema.variables_info "
            "USING (VARIABLE_NAME) WHERE VARIABLE_NAME = 'skip_replica_start'"));
        if (persisted.error)
            return *persisted.error;
        const ResultSet &row = persisted.sets.first();
        const QString former = row.isEmpty() ? QString() : row.text(QStringLiteral("value"), 0).toUpper();
        const QString reset = QStringLiteral("RESET PERSIST IF EXISTS skip_replica_start");
        if (former == u"ON" || former == u"1")
            return row.flag(u"is_own") ? reset : QString();
        BATON_CHECK(job.link.execute(QStringLiteral("SET PERSIST_ONLY skip_replica_start = ON")));
        return former.isEmpty() ? reset : QStringLiteral("SET PERSIST_ONLY skip_replica_start = OFF");
    });
}

/// If the rebuild fails later, `rejoin` starts a detached server, but would take stopped threads for an operator's wish. An error is
/// ignored, because the step Attach replaces the source in any case.
void detachCopy(ServerJobs &jobs, const Step &step, Deadline deadline)
{
    const auto detach = [donor = step.other, &clock = jobs.clock(), deadline](ServerJob &job) -> Status {
        BATON_CHECK(job.look());
        SqlThreadWatch watch(clock, deadline);
        return detachMasterHost(job, donor, watch).status;
    };
    (void)jobs.with<Done>(step.target, kAsk, detach);
}

} // namespace

Status readyAsDonor(ServerJobs &jobs, const InstanceKey &donor)
{
    const Result<Done> ready = jobs.with<Done>(donor, kAsk, [](ServerJob &job) -> Result<Done> {
        BATON_CHECK(job.look());
        BATON_CHECK(installPlugin(job));
        return Done{};
    });
    return ready.ok() ? Status(Done{}) : Status(refusal(ready.error()));
}

StepOutcome readyAsCopy(ServerJob &job, const InstanceKey &donor)
{
    const QString name = job.instance.key.toString();
    if (!job.instance.readOnly)
        return failed({ErrorCode::Refused, QStringLiteral("%1 accepts writes, which would be lost").arg(name), 0});
    const auto ready = [&]() -> Status {
        BATON_CHECK(installPlugin(job));
        BATON_CHECK(job.link.execute(
            QStringLiteral("SET GLOBAL clone_valid_donor_list = %1").arg(sqlQuoted(donor.toString()))));
        // The plugin cannot delete the old data while super_read_only is on.
        return job.instance.superReadOnly ? job.link.execute(QStringLiteral("SET GLOBAL super_read_only = 0"))
                                          : Status(Done{});
    };
    const Status done = ready();
    return done.ok() ? StepOutcome{Done{}, {}} : failed(refusal(done.error()));
}

StepOutcome takeBackReadiness(ServerJob &job, const QJsonObject &prior)
{
    if (!prior.value(u"superReadOnly").toBool())
        return {Done{}, QStringLiteral("nothing to undo")};
    return ended(job.link.execute(QStringLiteral("SET GLOBAL super_read_only = 1")),
                 QStringLiteral("read-only as before"));
}

ServerCredentials credentialsFor(const ServerJobs::Line &server)
{
    ServerCredentials general{server.options.user, server.options.password};
    if (!server.options.accountResolver)
        return general;
    (void)server.connect()->ask(QStringLiteral("SELECT 1")); // the caller's own login reports a server that is down
    return server.options.accountResolver->lastAccepted(server.key).value_or(general);
}

StepOutcome cloneFrom(ServerJobs &jobs, const Step &step, const StepOptions &options, Deadline deadline)
{
    if (!options.guard) // no durability policy
        return copyAndRestart(jobs, step, options, deadline);
    const QString name = step.target.toString();
    const Result<QString> undo = skipReplicaStart(jobs, step.target);
    if (!undo.ok())
        logWarning(
            QStringLiteral("%1 will connect to its donor's source when it restarts, because Baton cannot persist "
                           "skip_replica_start: %2. If that master is replaced meanwhile, stop it first")
                .arg(name, undo.error().message));
    StepOutcome outcome = copyAndRestart(jobs, step, options, deadline);
    if (!undo.ok() || undo->isEmpty())
        return outcome;
    if (outcome.status.ok())
        detachCopy(jobs, step, deadline);
    const auto restore = [statement = *undo](ServerJob &job) { return job.link.execute(statement); };
    const bool mayStillRestart = !outcome.status.ok() && outcome.status.error().code == ErrorCode::Timeout;
    if (mayStillRestart || !jobs.with<Done>(step.target, kAsk, restore).ok())
        logWarning(QStringLiteral("%1 keeps skip_replica_start=ON. After its clone, run there: %2").arg(name, *undo));
    return outcome;
}

StepOutcome awaitCopy(ServerJobs &jobs, const Step &step, const StepOptions &options, Deadline deadline)
{
    const auto look = [&jobs](const InstanceKey &key, const Policy *fencing) {
        const std::optional<Policy> policy = fencing ? std::optional(*fencing) : std::nullopt;
        return jobs.with<Instance>(key, kAsk, [policy](ServerJob &job) -> Result<Instance> {
            BATON_CHECK(job.look());
            const Instance found = job.instance;
            // A clone starts with its donor's source, which may be a master that was replaced meanwhile and waits for it.
            if (policy && (job.instance.semiSync.replicaEnabled || job.instance.semiSync.replicaStatus)
                && job.instance.isReplica())
                BATON_CHECK(stopReceiver(job).status);
            if (policy && !isReadOnly(job.instance, *policy))
                BATON_CHECK(job.link.execute(wordsFor(job.instance).setReadOnly(policy->useSuperReadOnly)));
            return found;
        });
    };
    Result<Instance> copy = look(step.target, &options.policy);
    while (!copy.ok() && !isProofOfLife(copy.error().native)) {
        if (endOfPatience(options, step.target, jobs.clock(), deadline))
            return failed(copy.error());
        std::this_thread::sleep_for(kPause);
        copy = look(step.target, &options.policy);
    }
    if (!copy.ok())
        return failed(copy.error());
    const Result<Instance> master = look(step.other, nullptr);
    if (!master.ok())
        return failed(notCompared(*copy, master.error()));
    Server above;
    above.instance = *master;
    Server rebuilt;
    rebuilt.instance = *copy;
    rebuilt.instance.readOnly = true;
    rebuilt.observation.past.serverIds = serverIdsFromText(step.text);
    if (const Status complete = checkHasOwnTransactions(rebuilt, *master); !complete.ok())
        return failed(complete.error());
    return ended(checkHasNothingOfItsOwn(*copy, std::make_shared<const Server>(above)),
                 QStringLiteral("is read-only, and has nothing that %1 lacks").arg(step.other.toString()));
}

} // namespace baton
