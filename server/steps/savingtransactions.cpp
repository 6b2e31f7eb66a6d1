// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/savingtransactions.h"

#include "model/gtid/divergence.h"
#include "model/gtid/savedtransactions.h"
#include "server/mysql/dialect.h"
#include "server/mysql/logs/errantlogs.h"
#include "server/steps/binlogprogram.h"

#include <QDir>
#include <QSaveFile>
#include <QTemporaryFile>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration kSavingQueryBudget = 30s;
constexpr std::chrono::milliseconds kSaveLimit = 1h;
constexpr QFile::Permissions kOwnerOnly = QFile::ReadOwner | QFile::WriteOwner;

/// What is to be saved, and where it is.
struct Loss {
    Divergence own;
    QList<OwnSequence> sequences{}; ///< on MariaDB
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

Result<QString> firstMySqlLog(Session &session, const QString &gtids)
{
    BATON_TRY(own, GtidSet::parse(gtids));
    BATON_TRY(logs, logsHolding(session, own));
    return logs.first();
}

/// The oldest log. The server finds a GTID in it by itself.
Result<QString> firstMariaDbLog(Session &session, const QList<OwnSequence> &sequences)
{
    const Answer logs = session.ask(u"SHOW BINARY LOGS"_s);
    if (logs.error)
        return *logs.error;
    const QString first = logs.sets.value(0).text(u"Log_name");
    const Answer start = session.ask(u"SELECT BINLOG_GTID_POS(%1, 4) AS purged"_s.arg(sqlQuoted(first)));
    if (start.error)
        return *start.error;
    const MariaDbBinlogState purged = MariaDbBinlogState::parse(start.sets.value(0).text(u"purged")).valueOr({});
    for (const OwnSequence &one : sequences) {
        if (purged.last().value({one.domain, one.serverId}) > one.after)
            return cannotSave(u"the binlogs before %1 held some of them, and were purged"_s.arg(first));
    }
    return first;
}

Result<Loss> findLoss(ServerJobs &jobs, const InstanceKey &key, const InstanceKey &masterKey, const QString &folder)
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
    Loss loss{*own, isMariaDb ? ownSequences(server, instance) : QList<OwnSequence>()};
    if (own->gtids.isEmpty())
        return loss;
    if (isMariaDb && loss.sequences.isEmpty())
        return cannotSave(u"they are not in its binlogs"_s);
    BATON_TRY(firstLog, jobs.with<QString>(key, kSavingQueryBudget, [isMariaDb, loss](ServerJob &job) {
        return isMariaDb ? firstMariaDbLog(job.link, loss.sequences) : firstMySqlLog(job.link, loss.own.gtids);
    }));
    BATON_TRY(program, findBinlogProgram(isMariaDb));
    if (!QFileInfo(folder).isDir()
        && (!QDir().mkpath(folder) || !QFile::setPermissions(folder, kOwnerOnly | QFile::ExeOwner)))
        return cannotSave(u"cannot create %1 (SavedTransactionsDirectory)"_s.arg(folder));
    loss.firstLog = firstLog;
    loss.program = program;
    return loss;
}

/// Runs the program, and appends its output to `out`.
Result<ReplayText> append(const ServerJobs::Line &server, BinlogRun run, QIODevice &out)
{
    QTemporaryFile raw(run.folder + u"/.binlog-XXXXXX"_s);
    if (!raw.open())
        return cannotSave(u"cannot write in %1: %2"_s.arg(run.folder, raw.errorString()));
    run.outputFile = raw.fileName();
    BATON_CHECK(runBinlogProgram(server, run));
    ReplayText text;
    while (!raw.atEnd()) {
        if (out.write(text.take(raw.readLine())) < 0)
            return cannotSave(u"cannot write in %1: %2"_s.arg(run.folder, out.errorString()));
    }
    return text;
}

Result<qint64> appendFromMySql(const ServerJobs::Line &server, BinlogRun run, const Divergence &own, QIODevice &out)
{
    run.arguments << u"--include-gtids="_s + own.gtids.simplified().remove(u' ');
    BATON_TRY(text, append(server, run, out));
    if (const GtidSet missing = GtidSet::parse(own.gtids).valueOr({}).subtracted(text.gtids()); !missing.isEmpty())
        return cannotSave(u"its binlogs no longer hold %1"_s.arg(missing.toString()));
    return text.count();
}

Result<qint64> appendFromMariaDb(const ServerJobs::Line &server, BinlogRun run, const OwnSequence &own, QIODevice &out)
{
    const QString writer = u"%1-%2-"_s.arg(own.domain).arg(own.serverId);
    run.arguments << u"--skip-gtid-strict-mode"_s << u"--do-domain-ids=%1"_s.arg(own.domain)
                  << u"--do-server-ids=%1"_s.arg(own.serverId);
    BinlogRun fromShared = run;
    if (own.after > 0)
        fromShared.arguments << u"--start-position="_s + writer + QString::number(own.after);
    Result<ReplayText> text = append(server, fromShared, out);
    // The binlogs of a server that was rebuilt before begin after that GTID, and the server refuses to start there.
    if (!text.ok() && own.after > 0 && text.error().message.contains(u"GTID"))
        text = append(server, run, out);
    BATON_CHECK(text);
    if (text->lastSequence() != own.last || text->firstSequence() <= own.after)
        return cannotSave(
            u"its binlogs do not hold exactly the transactions after %1%2, up to %1%3"_s.arg(writer).arg(own.after).arg(
                own.last));
    return text->count();
}

} // namespace

Result<bool> checkSaving(ServerJobs &jobs, const InstanceKey &server, const InstanceKey &master, const Policy &policy)
{
    const QString &folder = policy.savedTransactionsDirectory;
    BATON_TRY(loss, findLoss(jobs, server, master, folder));
    if (loss.program.isEmpty())
        return false;
    BATON_CHECK(runBinlogProgram(jobs.lineTo(server),
                                 {loss.program, {u"--stop-position=5"_s, loss.firstLog}, u"/dev/null"_s, folder, 10s}));
    return true;
}

Result<SavedTransactions> saveTransactions(ServerJobs &jobs, const InstanceKey &server, const InstanceKey &master,
                                           const Policy &policy, const std::function<bool()> &mustStop)
{
    const QString &folder = policy.savedTransactionsDirectory;
    BATON_TRY(loss, findLoss(jobs, server, master, folder));
    if (loss.program.isEmpty())
        return SavedTransactions{};
    static const QRegularExpression kUnsafe(u"[^A-Za-z0-9.-]"_s);
    const QString name = u"%1-%2.sql"_s.arg(server.toString(), toIsoText(jobs.clock().wall()).remove(u':'));
    QSaveFile file(folder + u'/' + QString(name).replace(kUnsafe, u"_"_s));
    if (!file.open(QIODevice::WriteOnly) || !file.setPermissions(kOwnerOnly))
        return cannotSave(u"cannot write %1: %2"_s.arg(file.fileName(), file.errorString()));
    file.write(
        u"# Transactions that %1 had and %2 lacked: %3\n"_s.arg(server.toString(), master.toString(), loss.own.gtids)
            .simplified()
            .toUtf8()
        + "\n# To replay them on the master: mysql --binary-mode < FILE\n");
    const BinlogRun run{loss.program, {loss.firstLog, u"--to-last-log"_s, u"--verbose"_s}, {}, folder, kSaveLimit,
                        mustStop};
    SavedTransactions saved{file.fileName(), 0, loss.own.gtids};
    if (loss.sequences.isEmpty()) {
        BATON_TRY(count, appendFromMySql(jobs.lineTo(server), run, loss.own, file));
        saved.count = count;
    }
    for (const OwnSequence &sequence : std::as_const(loss.sequences)) {
        BATON_TRY(count, appendFromMariaDb(jobs.lineTo(server), run, sequence, file));
        saved.count += count;
    }
    if (!file.commit())
        return cannotSave(u"cannot write %1: %2"_s.arg(file.fileName(), file.errorString()));
    return saved;
}

} // namespace baton
