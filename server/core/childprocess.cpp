// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/childprocess.h"

#include "server/core/tlsfiles.h"

#include <QElapsedTimer>
#include <QProcess>
#include <QRegularExpression>
#include <csignal>
#include <unistd.h>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

void prepare(QProcess &process, const ChildProcess &child)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &pattern : child.hiddenVariables) {
        for (const QString &name :
             environment.keys().filter(QRegularExpression::fromWildcard(pattern, Qt::CaseSensitive)))
            environment.remove(name);
    }
    environment.remove(QLatin1String(kKeyPassphraseVariable));
    for (auto it = child.variables.cbegin(); it != child.variables.cend(); ++it)
        environment.insert(it.key(), it.value());
    process.setProcessEnvironment(environment);
    process.setProgram(child.program);
    process.setArguments(child.arguments);
    process.setStandardInputFile(QProcess::nullDevice());
    process.setChildProcessModifier([] { ::setpgid(0, 0); });
    switch (child.output) {
    case ChildProcess::Output::Both: process.setProcessChannelMode(QProcess::MergedChannels); break;
    case ChildProcess::Output::StandardOnly: process.setStandardErrorFile(QProcess::nullDevice()); break;
    case ChildProcess::Output::ToFile:
        process.setStandardOutputFile(child.outputFile, QIODevice::Append);
        process.setReadChannel(QProcess::StandardError);
        break;
    }
}

/// Reads the output as it comes, so that it cannot fill the memory.
ChildExit awaitExit(QProcess &process, const ChildProcess &child)
{
    constexpr qint64 kLook = 500;
    QElapsedTimer timer;
    timer.start();
    ChildExit exit;
    const auto read = [&] {
        exit.output += process.readAll();
        if (child.output == ChildProcess::Output::StandardOnly && exit.output.size() > child.outputLimit)
            exit.printedTooMuch = true;
        exit.output = exit.output.right(child.outputLimit);
    };
    bool isKilled = false;
    for (qint64 looked = 0; process.state() != QProcess::NotRunning && !isKilled;) {
        process.waitForReadyRead(int(std::clamp<qint64>(child.limit.count() - timer.elapsed(), 0, kLook)));
        read();
        const qint64 now = timer.elapsed();
        const bool isDue = exit.printedTooMuch || now >= child.limit.count();
        if (process.state() == QProcess::NotRunning || (now < looked + kLook && !isDue))
            continue;
        looked = now;
        isKilled = isDue || (child.mustStop && child.mustStop());
    }
    if (isKilled) {
        ::kill(-pid_t(process.processId()), SIGKILL);
        process.kill();
        process.waitForFinished();
    } else {
        exit.code = process.exitCode();
    }
    read();
    return exit;
}

} // namespace

Result<ChildExit> runChildProcess(const ChildProcess &child)
{
    QProcess process;
    prepare(process, child);
    process.start();
    if (!process.waitForStarted())
        return Error{ErrorCode::Internal,
                     QStringLiteral("cannot start %1: %2").arg(child.program, process.errorString())};
    return awaitExit(process, child);
}

Status startDetachedProcess(const ChildProcess &child)
{
    QProcess process;
    prepare(process, child);
    if (process.startDetached())
        return Done{};
    return Error{ErrorCode::Internal, u"cannot start %1"_s.arg(child.program)};
}

} // namespace baton
