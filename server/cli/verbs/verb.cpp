// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/verbs/verb.h"

#include "model/json/jsontext.h"
#include "model/text/printable.h"

#include <QJsonArray>
#include <QTextStream>
#include <atomic>
#include <csignal>
#include <unistd.h>

namespace baton::verbs {

using namespace Qt::StringLiterals;

void Call::warn(const QString &text)
{
    streams.err << u"Warning: "_s << text << Qt::endl;
    json.insert(u"warnings", json.value(u"warnings").toArray() << text);
}

Error Call::failure(int code, const QString &text)
{
    failureCode = code;
    return {ErrorCode::Refused, text};
}

Status Call::confirm()
{
    if (dialog.confirm(u"Go on?"_s).ok())
        return Done{};
    return failure(kExitNotConfirmed,
                   dialog.isInteractive() ? u"Nothing was changed."_s : u"Nothing was changed. Add --yes to go on."_s);
}

int run(Function function, const CommandSpec &spec, const Arguments &arguments, const Streams &streams,
        const CliPorts &ports)
{
    Call call{
        spec, arguments, streams, ports, {arguments.json ? streams.err : streams.out, STDIN_FILENO, arguments.yes}};
    const QString operands = QString::fromLatin1(spec.word.operands);
    const bool fits = arguments.positional.size() == 1 ? operands.startsWith(u'[')
                                                       : arguments.positional.size() == 2 && !call.operand().isEmpty();
    const Result<int> result = fits
        ? function(call)
        : call.failure(kExitUsage,
                       u"Usage: baton %1 %2; see baton help %1"_s.arg(QString::fromLatin1(spec.name), operands));
    if (!result) {
        streams.err << result.error().message << Qt::endl;
        call.json.insert(u"error", result.error().message);
    }
    const int code = result.valueOr(call.failureCode);
    call.json.insert(u"exitCode", code);
    if (arguments.json)
        streams.out << jsonText(call.json) << Qt::endl;
    return code;
}

QString invokingUser()
{
    return qEnvironmentVariable("SUDO_USER", qEnvironmentVariable("USER"));
}

QStringList tableLines(const QList<QStringList> &rows)
{
    QStringList lines(rows.size());
    for (qsizetype column = 0; column < rows.value(0).size(); ++column) {
        qsizetype width = 0;
        for (const QString &line : std::as_const(lines))
            width = std::max(width, line.size());
        for (qsizetype row = 0; row < rows.size(); ++row) {
            const QString cell = rows[row].value(column);
            lines[row] =
                lines[row].leftJustified(column == 0 ? 0 : width + 2) + (cell.isEmpty() ? u"-"_s : printable(cell));
        }
    }
    return lines;
}

static std::atomic<bool> &interruption()
{
    static constinit std::atomic<bool> flag = false;
    return flag;
}

void deferInterrupts()
{
    interruption() = false;
    for (const int number : {SIGINT, SIGTERM, SIGHUP})
        (void)std::signal(number, [](int) { interruption() = true; });
    (void)std::signal(SIGPIPE, SIG_IGN);
}

bool isInterrupted()
{
    return interruption();
}

} // namespace baton::verbs
