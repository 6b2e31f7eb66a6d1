// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/commandspec.h"
#include "model/topology/fleet.h"
#include "server/cli/arguments/arguments.h"
#include "server/cli/commands/storedfleet.h"
#include "server/usecases/explain/storedassessment.h"

#include <QTextStream>
#include <functional>
#include <optional>
#include <variant>

namespace baton {

class Clock;
class Database;
class Session;
struct CliPorts;
struct LinkOptions;
struct FindingView;
struct Settings;

/// Asks a server once, now.
using ProbeFunction = std::function<Result<Server>(const Settings &, const InstanceKey &)>;
/// A conversation with a server; its first question connects.
using ConnectFunction = std::function<std::unique_ptr<Session>(const Settings &, const InstanceKey &)>;

/// How to connect to servers in order to change them.
using LinkFunction = std::function<LinkOptions(const Settings &)>;

/// Makes a connection for changes, not yet open.
using ChangeConnectFunction = std::function<std::unique_ptr<Session>(const InstanceKey &, const LinkOptions &)>;

/// What a running command has at hand. Borrowed; lives as long as the command.
struct CommandContext {
    const Arguments &arguments;
    const Settings &settings;
    Database &database;
    const StoredFleet &stored;
    const ProbeFunction &probe;
    const ConnectFunction &connect;
    const LinkFunction &link;
    const ChangeConnectFunction &connectForChange; ///< empty for the usual connections
    const Clock &clock;
    QTextStream &out;
    QString command;    ///< by its main name
    QString originator; ///< the author of a decision: -owner, else who has called sudo, else the system's user
    /// The instance this run is for; nothing when `-i` was not given (then the local host counts, see instanceKey()).
    std::optional<QString> instance;
    /// With `-output json`, where the command puts its result; what it writes to `out` is then discarded. Null for text.
    QByteArray *json = nullptr;

    const FleetSnapshot &fleet() const { return *stored.fleet; }
};

/// What a command without the backend works with.
struct AloneContext {
    const Arguments &arguments;
    const Settings &settings;
    const CliPorts &ports;
    QTextStream &out;
};

/// Binds the row of a command (CommandSpec) to the function that `baton -c` runs for it.
struct CommandFunction {
    using OnBackend = Status (*)(const CommandContext &);
    using Alone = Result<int> (*)(const AloneContext &); ///< for Runs::Alone; returns the exit code

    const char *name;
    std::variant<OnBackend, Alone> run;
};

/// One for each command that runs in this process.
const QList<CommandFunction> &commandFunctions();

// The commands themselves, by area.
QList<CommandFunction> binlogCommands();
QList<CommandFunction> changeFunctions();
QList<CommandFunction> clusterCommands();
QList<CommandFunction> controlCommands();
QList<CommandFunction> explainCommands();
QList<CommandFunction> historyCommands();
QList<CommandFunction> instanceCommands();
QList<CommandFunction> logCommands();
QList<CommandFunction> markCommands();
QList<CommandFunction> metaCommands();
QList<CommandFunction> nameCommands();
QList<CommandFunction> pauseCommands();
QList<CommandFunction> planningCommands();
QList<CommandFunction> searchCommands();
QList<CommandFunction> webhookCommands();

/// The instance that is meant: `-i`, or this machine at DefaultInstancePort. A fragment of a host name, with its port, stands for
/// the only known server that it fits. An unknown address is connected to, to find out which known server answers there.
/// InvalidArgument when the text is no instance.
Result<InstanceKey> instanceKey(const CommandContext &context);
/// The same without connecting, for a caller that connects anyway.
Result<InstanceKey> addressToAsk(const CommandContext &context);
/// For a command that changes what is stored of a server: `-i` must be its exact name, or another of its addresses. NotFound when
/// only a similar server is known, which the text names.
Result<InstanceKey> exactKey(const CommandContext &context);
/// The same for a known server only: a mark on a misspelt name would protect nothing. NotFound names the most similar one.
Result<InstanceKey> exactKnownKey(const CommandContext &context);
/// The error for an unknown server; it names the one that was probably meant.
Error notKnown(const CommandContext &context, const InstanceKey &key);
/// The known server of a key from one of the functions above; NotFound when there is none.
Result<ServerPtr> known(const CommandContext &context, const InstanceKey &key);
/// The same as instanceKey(), and known: NotFound otherwise.
Result<ServerPtr> knownInstance(const CommandContext &context);
/// The instance that `-d` (or `-s`) means, found like `-i`. InvalidArgument when there is none.
Result<InstanceKey> destinationKey(const CommandContext &context);
/// The same, and known: NotFound otherwise.
Result<ServerPtr> knownDestination(const CommandContext &context);
/// probed() gives a server as it is now; conversation() gives a session with it, which connects at its first question.
Result<Server> probed(const CommandContext &context, const InstanceKey &key);
Result<std::unique_ptr<Session>> conversation(const CommandContext &context, const InstanceKey &key);
/// The cluster that is meant: `-alias` as a cluster's name, then as its alias, then by `-i`. NotFound for an alias that no cluster
/// has. Null when neither is given and this machine is in no cluster.
Result<ClusterPtr> clusterIfAny(const CommandContext &context);
/// The same, and the log tells why there is none.
Result<ClusterPtr> chosenCluster(const CommandContext &context);
/// The same; NotFound where there must be one.
Result<ClusterPtr> neededCluster(const CommandContext &context);

/// Gives proxies and stores the master that this command has promoted, since the service may be down.
Status publishPromoted(const CommandContext &context, const InstanceKey &master);

/// `-duration`; zero when it was not given.
Result<Duration> givenDuration(const CommandContext &context);

/// Nothing while no node leads, because nobody keeps them up to date then.
Result<StoredAssessments> assessmentsOfLeader(const CommandContext &context);

/// One line with the name of each server. With `-output json`: an InstanceKey, an Instance, a list of Instances.
void print(const CommandContext &context, const InstanceKey &key);
void print(const CommandContext &context, const ServerPtr &server);
void print(const CommandContext &context, const QList<ServerPtr> &servers);

} // namespace baton
