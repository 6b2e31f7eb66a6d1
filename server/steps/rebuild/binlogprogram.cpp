// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/rebuild/binlogprogram.h"

#include "server/core/childprocess.h"
#include "server/core/tlsrequirements.h"
#include "server/steps/rebuild/cloning.h"

#include <QDir>
#include <QTemporaryFile>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Remembered until the file changes, because the doctor asks every second.
QString helpTextOf(const QFileInfo &program)
{
    static std::mutex mutex;
    static QHash<QString, std::pair<QDateTime, QByteArray>> helpTexts;
    const std::lock_guard lock(mutex);
    auto &[modified, text] = helpTexts[program.canonicalFilePath()];
    if (modified != program.lastModified()) {
        ChildProcess help{program.filePath(), {u"--no-defaults"_s, u"--help"_s}, 5s};
        help.outputLimit = qsizetype(1) << 17;
        const Result<ChildExit> exit = runChildProcess(help);
        text = exit.ok() ? exit->output : QByteArray();
        modified = exit.ok() && !exit->code ? QDateTime() : program.lastModified();
    }
    return QString::fromUtf8(text);
}

bool isProgram(const QString &help, BinlogProgram wanted)
{
    if (wanted == BinlogProgram::MariaDb)
        return help.contains(u"--do-server-ids");
    const ServerVersion version = ServerVersion::parse(help.section(u" Ver "_s, 1).section(u' ', 0, 0));
    return help.contains(u"--include-gtids") && (wanted == BinlogProgram::MySql || version.isAtLeast(8, 3));
}

QString optionLine(const QString &name, QString value)
{
    value.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s).replace(u'\n', u"\\n"_s);
    return value.isEmpty() ? QString() : u"%1=\"%2\"\n"_s.arg(name, value);
}

/// MySQL's and MariaDB's programs name their TLS options differently; `loose-` lets each skip those of the other.
QString optionFileText(const ServerJobs::Line &server)
{
    const LinkOptions &link = server.options;
    const ServerCredentials login = credentialsFor(server);
    const QString text = u"[client]\nprotocol=tcp\nport=%1\n"_s.arg(server.key.port)
        + optionLine(u"host"_s, server.key.host) + optionLine(u"user"_s, login.user)
        + optionLine(u"password"_s, login.password);
    const bool needsTls = link.tlsUse == TlsUse::Always
        || (link.tlsUse == TlsUse::WhereRequired && link.tlsRequirements
            && link.tlsRequirements->isRequired(server.key));
    if (!needsTls)
        return text + u"loose-get-server-public-key\nloose-skip-ssl-verify-server-cert\n"_s;
    const QString identity = optionLine(u"ssl-cert"_s, link.tls.certificate) + optionLine(u"ssl-key"_s, link.tls.key);
    if (!link.tls.verify)
        return text + identity + u"loose-ssl-mode=REQUIRED\nloose-ssl=1\nloose-skip-ssl-verify-server-cert\n"_s;
    return text + identity + optionLine(u"ssl-ca"_s, authoritiesFile(link.tls))
        + u"loose-ssl-mode=VERIFY_IDENTITY\nloose-ssl-verify-server-cert\n"_s;
}

} // namespace

Result<QString> findBinlogProgram(BinlogProgram wanted)
{
    for (const QString &directory : qEnvironmentVariable("PATH").split(u':', Qt::SkipEmptyParts)) {
        for (const QString &name : {u"mariadb-binlog"_s, u"mysqlbinlog"_s}) {
            const QFileInfo program(QDir(directory), name);
            if (program.isExecutable() && isProgram(helpTextOf(program), wanted))
                return program.filePath();
        }
    }
    return Error{ErrorCode::NotFound,
                 u"Baton's PATH has no %1; install it from the package %2"_s.arg(binlogProgramName(wanted),
                                                                                 binlogProgramPackage(wanted))};
}

Policy withBinlogPrograms(Policy policy)
{
    if (!policy.savedTransactionsDirectory.isEmpty()) {
        policy.lacksMariaDbBinlog = !findBinlogProgram(BinlogProgram::MariaDb).ok();
        policy.lacksMySqlBinlog = !findBinlogProgram(BinlogProgram::MySql).ok();
        policy.lacksTaggedBinlog = !findBinlogProgram(BinlogProgram::MySqlWithTags).ok();
    }
    return policy;
}

Status runBinlogProgram(const ServerJobs::Line &server, const BinlogRun &run)
{
    QTemporaryFile options(run.directory + u"/.login-XXXXXX"_s);
    if (!options.open() || options.write(optionFileText(server).toUtf8()) < 0 || !options.flush())
        return Error{ErrorCode::Internal, u"cannot write in %1: %2"_s.arg(run.directory, options.errorString())};
    ChildProcess child{run.program,
                       QStringList{u"--defaults-file="_s + options.fileName(), u"--read-from-remote-server"_s}
                           + run.arguments,
                       run.limit};
    child.mustStop = run.mustStop;
    child.output = ChildProcess::Output::ToFile;
    child.outputFile = run.outputFile;
    BATON_TRY(exit, runChildProcess(child));
    if (!exit.code)
        return Error{ErrorCode::Timeout,
                     u"%1 did not end within %2, or Baton is being stopped"_s.arg(run.program, toHumanText(run.limit))};
    QStringList said = QString::fromUtf8(exit.output).split(u'\n', Qt::SkipEmptyParts);
    said.removeIf([](const QString &line) { return line.contains(u"loose-"); });
    if (!said.filter(u"unrecognized MariaDB version"_s).isEmpty())
        return Error{
            ErrorCode::Refused,
            u"%1 is too old for %2; install the mariadb-binlog of that server's version first in Baton's PATH"_s.arg(
                run.program, server.key.toString())};
    if (*exit.code != 0 || !said.filter(u"ERROR: "_s).isEmpty()) // some errors leave the exit code at 0
        return Error{
            ErrorCode::Refused,
            u"%1 failed with exit code %2: %3"_s.arg(run.program, QString::number(*exit.code), said.join(u' '))};
    return Done{};
}

} // namespace baton
