// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/rebuild/savingtransactions.h"

#include "model/gtid/divergence.h"
#include "model/gtid/savedtransactions.h"
#include "server/core/syncedfile.h"
#include "server/mysql/dialect.h"
#include "server/mysql/logs/errantlogs.h"
#include "server/steps/rebuild/binlogprogram.h"

#include <QDir>
#include <QSaveFile>
#include <QTemporaryFile>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration kSavingQueryBudget = 30s;
constexpr std::chrono::milliseconds kSaveLimit = 1h;
constexpr QFile::Permissions kOwnerOnly = QFile::ReadOwner | QFile::WriteOwner;
constexpr auto kReplayAdvice =
    "\n# Read this file (the ### lines show the rows), or replay it on a copy: mysql --binary-mode --max-allowed-packet=1G < FILE\n"
    "# Do not replay it on a master that has been written to since. Updates and deletes overwrite newer rows without an error,\n"
    "# and the first duplicate key stops the replay half way. A large transaction also needs max_allowed_packet on the server.\n";

/// What is to be saved, and where it is.
struct Loss {
    Divergence own;
    QList<QList<OwnSequence>> sequences{}; ///< on MariaDB
    QString purged{};                      ///< those that the binlogs no longer hold
    QString firstLog{};
    QString program{};
};

Error cannotSave(const QString &why)
{
    return {ErrorCode::Refused, why};
}

Result<Instance> lookAtServer(ServerJobs &jobs, const InstanceKey &key)
{
    return jobs.with<Instance>(key, kSavingQueryBudget, [](ServerJob &job) -> Result<Instance> {
        BATON_CHECK(job.look(Extent::Whole));
        return job.instance;
    });
}

Result<Loss> withMySqlLogs(Session &session, Loss loss, const Instance &server)
{
    BATON_TRY(own, GtidSet::parse(loss.own.gtids));
    BATON_TRY(logs, logsHolding(session, own));
    loss.firstLog = logs.first();
    loss.purged = own.intersected(GtidSet::parse(server.gtidPurged).valueOr({})).toString();
    return loss;
}

/// Begins with the oldest log, in which the server finds a GTID by itself.
Result<Loss> withMariaDbLogs(Session &session, Loss loss)
{
    const Answer logs = session.ask(u"SHOW BINARY LOGS"_s);
    if (logs.error)
        return *logs.error;
    loss.firstLog = logs.sets.value(0).text(u"Log_name");
    const Answer start = session.ask(u"SELECT BINLOG_GTID_POS(%1, 4) AS purged"_s.arg(sqlQuoted(loss.firstLog)));
    if (start.error)
        return *start.error;
    const MariaDbBinlogState before = MariaDbBinlogState::parse(start.sets.value(0).text(u"purged")).valueOr({});
    QStringList purged;
    for (QList<OwnSequence> &ofWriter : loss.sequences) {
        for (OwnSequence &one : ofWriter) {
            if (const quint64 gone = before.last().value({one.domain, one.serverId}); gone > one.after) {
                one.after = gone;
                purged << u"up to %1-%2-%3"_s.arg(one.domain).arg(one.serverId).arg(gone);
            }
        }
        ofWriter.removeIf([](const OwnSequence &one) { return one.after >= one.last; });
    }
    loss.sequences.removeAll(QList<OwnSequence>());
    if (loss.sequences.isEmpty())
        return cannotSave(u"the binlogs that held them were purged"_s);
    loss.purged = purged.join(u", ");
    return loss;
}

Result<Loss> findLoss(ServerJobs &jobs, const InstanceKey &key, const InstanceKey &masterKey, const QString &directory)
{
    BATON_TRY(server, lookAtServer(jobs, key));
    const bool isMariaDb = server.version.isMariaDb();
    if ((isMariaDb || server.supportsMySqlGtid()) && server.gtidExecuted.isEmpty() && server.gtidBinlogState.isEmpty())
        return Loss{};
    BATON_TRY(instance, lookAtServer(jobs, masterKey));
    Server master;
    master.instance = instance;
    const std::optional<Divergence> own = divergenceFrom({std::make_shared<const Server>(master)}, server);
    if (!own || (!isMariaDb && !server.supportsMySqlGtid()))
        return cannotSave(u"the two servers cannot be compared by GTID"_s);
    Loss loss{*own, isMariaDb ? ownSequences(server, instance) : QList<QList<OwnSequence>>()};
    if (own->gtids.isEmpty())
        return loss;
    if (isMariaDb && loss.sequences.isEmpty())
        return cannotSave(u"they are not in its binlogs"_s);
    BATON_TRY(found, jobs.with<Loss>(key, kSavingQueryBudget, [isMariaDb, loss, server](ServerJob &job) {
        return isMariaDb ? withMariaDbLogs(job.link, loss) : withMySqlLogs(job.link, loss, server);
    }));
    loss = found;
    BATON_TRY(program, findBinlogProgram(binlogProgramFor(server)));
    if (!QFileInfo(directory).isDir()
        && (!QDir().mkpath(directory) || !QFile::setPermissions(directory, kOwnerOnly | QFile::ExeOwner)))
        return Error{ErrorCode::LocalFault, u"cannot create %1 (SavedTransactionsDirectory)"_s.arg(directory)};
    if (QTemporaryFile trial(directory + u"/.trial-XXXXXX"_s); !trial.open() || trial.write("\n") < 0 || !trial.flush())
        return Error{ErrorCode::LocalFault,
                     u"cannot write in %1 (SavedTransactionsDirectory): %2"_s.arg(directory, trial.errorString())};
    loss.program = program;
    return loss;
}

/// Runs the program, and appends its output to `out`.
Result<ReplayText> append(const ServerJobs::Line &server, BinlogRun run, QIODevice &out)
{
    QTemporaryFile raw(run.directory + u"/.binlog-XXXXXX"_s);
    if (!raw.open())
        return cannotSave(u"cannot write in %1: %2"_s.arg(run.directory, raw.errorString()));
    run.outputFile = raw.fileName();
    BATON_CHECK(runBinlogProgram(server, run));
    ReplayText text;
    while (!raw.atEnd()) {
        if (out.write(text.take(raw.readLine())) < 0)
            return cannotSave(u"cannot write in %1: %2"_s.arg(run.directory, out.errorString()));
    }
    return text;
}

Result<qint64> appendFromMySql(const ServerJobs::Line &server, BinlogRun run, const Loss &loss, QIODevice &out)
{
    const GtidSet wanted =
        GtidSet::parse(loss.own.gtids).valueOr({}).subtracted(GtidSet::parse(loss.purged).valueOr({}));
    run.arguments << u"--include-gtids="_s + wanted.toString().simplified().remove(u' ');
    BATON_TRY(text, append(server, run, out));
    if (const GtidSet missing = wanted.subtracted(text.gtids()); !missing.isEmpty())
        return cannotSave(u"its binlogs no longer hold %1"_s.arg(missing.toString()));
    return text.count();
}

/// All domains of one server_id in one run, so that the transactions stay in the order of their commits.
Result<qint64> appendFromMariaDb(const ServerJobs::Line &server, BinlogRun run, const QList<OwnSequence> &own,
                                 QIODevice &out)
{
    QStringList domains;
    QStringList shared;
    for (const OwnSequence &one : own) {
        domains << QString::number(one.domain);
        if (one.after > 0)
            shared << u"%1-%2-%3"_s.arg(one.domain).arg(one.serverId).arg(one.after);
    }
    run.arguments << u"--skip-gtid-strict-mode"_s << u"--do-domain-ids="_s + domains.join(u',')
                  << u"--do-server-ids=%1"_s.arg(own.first().serverId);
    BinlogRun fromShared = run;
    if (!shared.isEmpty())
        fromShared.arguments << u"--start-position="_s + shared.join(u',');
    Result<ReplayText> text = append(server, fromShared, out);
    // The server refuses to start at a GTID that its binlogs lack, as after a rebuild, and without one for each purged domain.
    if (!text.ok() && !shared.isEmpty() && text.error().message.contains(u"GTID"))
        text = append(server, run, out);
    if (!text.ok())
        return text.error();
    for (const OwnSequence &one : own) {
        if (!text->hasExactly(one))
            return cannotSave(u"its binlogs do not hold exactly the transactions %1-%2-%3 to %1-%2-%4"_s.arg(one.domain)
                                  .arg(one.serverId)
                                  .arg(one.after + 1)
                                  .arg(one.last));
    }
    return text->count();
}

} // namespace

Result<bool> checkSaving(ServerJobs &jobs, const InstanceKey &server, const InstanceKey &master, const Policy &policy)
{
    const QString &directory = policy.savedTransactionsDirectory;
    BATON_TRY(loss, findLoss(jobs, server, master, directory));
    if (loss.program.isEmpty())
        return false;
    if (!loss.purged.isEmpty())
        return cannotSave(
            u"the binlogs that held some of them were purged (%1); only the others can"_s.arg(loss.purged));
    BATON_CHECK(runBinlogProgram(
        jobs.lineTo(server), {loss.program, {u"--stop-position=5"_s, loss.firstLog}, u"/dev/null"_s, directory, 10s}));
    return true;
}

Result<SavedTransactions> saveTransactions(ServerJobs &jobs, const InstanceKey &server, const InstanceKey &master,
                                           const Policy &policy, const std::function<bool()> &mustStop)
{
    const QString &directory = policy.savedTransactionsDirectory;
    BATON_TRY(loss, findLoss(jobs, server, master, directory));
    if (loss.program.isEmpty())
        return SavedTransactions{};
    static const QRegularExpression kUnsafe(u"[^A-Za-z0-9.-]"_s);
    const QString name = u"%1-%2.sql"_s.arg(server.toString(), toIsoText(jobs.clock().wall()).remove(u':'));
    QSaveFile file(directory + u'/' + QString(name).replace(kUnsafe, u"_"_s));
    if (!file.open(QIODevice::WriteOnly) || !file.setPermissions(kOwnerOnly))
        return cannotSave(u"cannot write %1: %2"_s.arg(file.fileName(), file.errorString()));
    file.write(
        u"# Transactions that %1 had and %2 lacked: %3\n"_s.arg(server.toString(), master.toString(), loss.own.gtids)
            .simplified()
            .toUtf8()
        + kReplayAdvice);
    const BinlogRun run{loss.program, {loss.firstLog, u"--to-last-log"_s, u"--verbose"_s}, {}, directory, kSaveLimit,
                        mustStop};
    SavedTransactions saved{file.fileName(), 0, loss.purged};
    if (loss.sequences.isEmpty()) {
        BATON_TRY(count, appendFromMySql(jobs.lineTo(server), run, loss, file));
        saved.count = count;
    }
    for (const QList<OwnSequence> &sequence : std::as_const(loss.sequences)) {
        BATON_TRY(count, appendFromMariaDb(jobs.lineTo(server), run, sequence, file));
        saved.count += count;
    }
    if (const Status synced = commitSynced(file); !synced.ok())
        return cannotSave(u"cannot write %1: %2"_s.arg(file.fileName(), synced.error().message));
    return saved;
}

} // namespace baton
