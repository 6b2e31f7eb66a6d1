// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/commandspec.h"
#include "server/cli/frontdoor.h"
#include "server/cli/init/dialog.h"

#include <QJsonObject>

namespace baton::verbs {

/// Exit codes besides those of frontdoor.h.
constexpr int kExitServiceDown = 3;
constexpr int kExitNotConfirmed = 4;
constexpr int kExitStepsLeft = 5;

/// One run of a verb.
struct Call {
    const CommandSpec &spec;
    const Arguments &arguments;
    const Streams &streams;
    const CliPorts &ports;
    init::Dialog dialog;          ///< for all text, which goes to standard error with --json
    QJsonObject json{};           ///< what --json prints at the end
    int failureCode = kExitFatal; ///< the exit code if the verb returns an error

    /// The cluster or server that was named.
    QString operand() const { return arguments.positional.value(1); }
    void say(const QString &text) const { dialog.say(text); }
    void warn(const QString &text);
    /// Fails unless the user agrees, on a terminal or by --yes.
    Status confirm();
    /// An error with another exit code than kExitFatal.
    Error failure(int code, const QString &text);
};

/// Returns the exit code.
using Function = Result<int> (*)(Call &);
int run(Function function, const CommandSpec &spec, const Arguments &arguments, const Streams &streams,
        const CliPorts &ports);

Result<int> status(Call &call);
Result<int> explain(Call &call);
/// switchover, rejoin and rebuild
Result<int> change(Call &call);
Result<int> failover(Call &call);
Result<int> drain(Call &call);
Result<int> undrain(Call &call);
Result<int> restart(Call &call);
Result<int> pause(Call &call);
Result<int> resume(Call &call);
Result<int> prepare(Call &call);
Result<int> drill(Call &call);

/// The user who has typed the command, also through sudo; may be empty.
QString invokingUser();

/// Lines with aligned columns.
QStringList tableLines(const QList<QStringList> &rows);

/// From now on, Ctrl+C, SIGTERM and a closed terminal do not end the process, but make isInterrupted() true.
void deferInterrupts();
bool isInterrupted();

} // namespace baton::verbs
