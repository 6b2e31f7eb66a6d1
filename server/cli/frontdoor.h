// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/cli/arguments/arguments.h"
#include "server/mysql/session.h"

#include <QStringList>
#include <functional>
#include <memory>
#include <thread>

class QTextStream;

namespace baton {

class ServerConnection;
struct LinkOptions;
struct ServerLogin;
struct ServerTls;
struct Settings;

/// Exit codes of the program.
constexpr int kExitDone = 0;
constexpr int kExitFatal = 1;
constexpr int kExitUsage = 2;

/// Where results and everything else go: standard output and standard error, or a test's buffers.
struct Streams {
    QTextStream &out;
    QTextStream &err;
};

/// What the command line needs of the rest of the program; handed in by main(), or by a test.
struct CliPorts {
    /// Runs the service until it is told to stop; its exit code.
    std::function<int(const Settings &, const Arguments &)> serve;
    /// Asks a server once, now.
    std::function<Result<Server>(const Settings &, const InstanceKey &)> probe;
    /// A conversation with a server for longer questions; nothing is asked yet.
    std::function<std::unique_ptr<Session>(const Settings &, const InstanceKey &)> connect;
    const Clock &clock;
    /// How to connect to servers in order to change them; empty when this program cannot.
    std::function<LinkOptions(const Settings &)> link{};
    /// Makes a connection for changes, not yet open; empty for the usual one.
    std::function<std::unique_ptr<Session>(const InstanceKey &, const LinkOptions &)> connectForChange{};
    /// Why the service would not start with these settings, beyond what reading them tells.
    std::function<Status(const Settings &)> supports{};
    /// Carries out raft-force-new-group.
    std::function<Status(const Settings &)> forceRaftGroup{};
    /// Carries out custom-command, and returns the output.
    std::function<Result<QString>(const Settings &, const QString &host, const QString &name)> runAgentCommand{};
    /// Lets that much of the clock's time pass. It may return earlier once the calling thread is to stop.
    std::function<void(Duration, const std::stop_token &)> sleep = [](Duration time, const std::stop_token &) {
        std::this_thread::sleep_for(time);
    };
    /// Runs the statements of a drill's client; empty for askAsApplication().
    std::function<Result<QStringList>(ServerConnection &, const ServerLogin &, const ServerTls &, const QStringList &)>
        askAsClient{};
};

/// The program's front door: reads the words after the program's name, does what they say, returns the exit code. Fatal
/// errors are one line of the log, level FATAL.
int runBaton(const QStringList &words, const Streams &streams, const CliPorts &ports);

} // namespace baton
