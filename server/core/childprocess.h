// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QHash>
#include <QStringList>
#include <chrono>
#include <functional>
#include <optional>

namespace baton {

/// A program that Baton starts. It has no standard input, and a process group of its own, which is killed with it.
struct ChildProcess {
    enum class Output {
        Both,         ///< the end of standard output and standard error is returned
        StandardOnly, ///< standard output is returned; the process is killed if it prints more than `outputLimit`
        ToFile,       ///< standard output is appended to `outputFile`; the end of standard error is returned
    };
    QString program;
    QStringList arguments;
    std::chrono::milliseconds limit{};
    QStringList hiddenVariables{};       ///< HookHiddenVariables
    QHash<QString, QString> variables{}; ///< added to Baton's environment
    std::function<bool()> mustStop{};    ///< called twice a second
    Output output = Output::Both;
    qsizetype outputLimit = 4000; ///< bytes
    QString outputFile{};
};

struct ChildExit {
    std::optional<int> code; ///< nothing: Baton has killed it. After a crash it is the number of the signal
    QByteArray output{};
    bool printedTooMuch = false;
};

/// Blocks until the process has ended. An error means that it could not be started. Any thread.
Result<ChildExit> runChildProcess(const ChildProcess &child);

/// Starts the process and leaves it alone; its limits and its output do not count.
Status startDetachedProcess(const ChildProcess &child);

} // namespace baton
