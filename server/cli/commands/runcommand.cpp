// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/runcommand.h"

#include "model/text/nearestword.h"
#include "server/cli/arguments/checkflags.h"
#include "server/cli/commands/command.h"
#include "server/cli/commands/registration.h"
#include "server/cli/output/help.h"
#include "server/config/accountresolver.h"
#include "server/config/settings.h"
#include "server/core/log.h"
#include "server/core/sharedclock.h"
#include "server/core/systemuser.h"
#include "server/store/schema/schema.h"

namespace baton {

using namespace Qt::StringLiterals;

const QList<CommandFunction> &commandFunctions()
{
    static const QList<CommandFunction> functions = binlogCommands() + changeFunctions() + clusterCommands()
        + controlCommands() + explainCommands() + historyCommands() + instanceCommands() + logCommands()
        + markCommands() + metaCommands() + nameCommands() + pauseCommands() + planningCommands() + searchCommands()
        + webhookCommands();
    return functions;
}

/// The instances to run for; a single std::nullopt when `-i` is not given or the command runs once.
static QList<std::optional<QString>> instancesFor(const CommandSpec &spec, const Arguments &arguments)
{
    QList<std::optional<QString>> instances;
    if (spec.local.runs == CommandSpec::Runs::PerInstance) {
        for (const QString &instance : splitInstances(arguments.instance))
            instances << instance;
    }
    if (instances.isEmpty())
        instances << std::nullopt;
    return instances;
}

static Status runForText(const CommandSpec &spec, CommandFunction::OnBackend run, CommandContext context)
{
    for (const std::optional<QString> &instance : instancesFor(spec, context.arguments)) {
        context.instance = instance;
        BATON_CHECK(run(context));
        context.out.flush();
    }
    return Done{};
}

/// Prints one document: the result, or for several instances a list of the results up to the first failure. Without any result,
/// nothing is printed.
static Status runForJson(const CommandSpec &spec, CommandFunction::OnBackend run, CommandContext context,
                         QTextStream &out)
{
    const QList<std::optional<QString>> instances = instancesFor(spec, context.arguments);
    QByteArrayList results;
    Status status = Done{};
    for (qsizetype at = 0; status && at < instances.size(); ++at) {
        QByteArray json;
        context.instance = instances.at(at);
        context.json = &json;
        status = run(context);
        if (!json.isEmpty())
            results << json;
        else if (status)
            status = Error{ErrorCode::Internal, u"%1 produced no JSON: leave out -output"_s.arg(context.command)};
    }
    if (!results.isEmpty()) {
        const QByteArray document = instances.size() == 1 ? results.first() : QByteArray('[' + results.join(',') + ']');
        out << QString::fromUtf8(document) << u'\n';
    }
    return status;
}

static Status runOnStore(const CommandSpec &spec, CommandFunction::OnBackend run, const Arguments &arguments,
                         const Settings &settings, const Streams &streams, const CliPorts &ports)
{
    BATON_TRY(database, openBackend(settings));
    SharedClock clock(ports.clock);
    const Wall asked = clock.wall();
    BATON_TRY(told, NodeTable(*database).now(asked));
    clock.follow(told, asked);
    BATON_TRY(stored, loadFleet(*database, clock.wall()));
    if (settings.accountResolver)
        settings.accountResolver->useFleet([fleet = stored.fleet] { return fleet; });
    std::optional<RunRegistration> registration;
    if (!arguments.skipContinuousRegistration)
        registration.emplace(*database, clock, QString::fromLatin1(spec.name));
    const QString user = arguments.owner.isEmpty() ? qEnvironmentVariable("SUDO_USER", systemUser()) : arguments.owner;
    QString discarded;
    QTextStream discarding(&discarded);
    const CommandContext context{arguments,
                                 settings,
                                 *database,
                                 stored,
                                 ports.probe,
                                 ports.connect,
                                 ports.link,
                                 ports.connectForChange,
                                 clock,
                                 arguments.wantsJson() ? discarding : streams.out,
                                 QString::fromLatin1(spec.name),
                                 user,
                                 std::nullopt};
    return arguments.wantsJson() ? runForJson(spec, run, context, streams.out) : runForText(spec, run, context);
}

/// ` (/api/…)` for a command that has a route of its name.
static QString routeOf(const CommandSpec *spec)
{
    for (const Operation &operation : operations()) {
        if (spec && operation.name == spec->name)
            return u" (%1)"_s.arg(QString::fromUtf8(operation.paths.front().data()));
    }
    return {};
}

/// Why this command cannot be run at all.
static Status checkCommand(const CommandSpec *spec, const Arguments &arguments, const Settings &settings)
{
    if (settings.raftEnabled && !arguments.ignoreRaftSetup && !(spec && spec->local.alsoWithRaft)) {
        return Error{
            ErrorCode::Forbidden,
            spec && !spec->isRemote()
                ? u"RaftEnabled is set, and %1 cannot be sent to the leader. -ignore-raft-setup runs it on this node's "
                  "backend, which the other nodes do not see"_s.arg(arguments.command)
                : u"RaftEnabled is set: commands go to the leader, through `baton COMMAND` without -c, orchestrator-client or the HTTP API%1. "
                  "-ignore-raft-setup runs them on this node's backend all the same, which the other nodes do not see"_s
                      .arg(routeOf(spec))};
    }
    if (spec)
        return checkFlags(*spec, arguments);
    if (const QString hint = commandHint(arguments.command); !hint.isEmpty())
        return Error{ErrorCode::NotFound, u"Unknown command: \"%1\". %2"_s.arg(arguments.command, hint)};
    return Error{ErrorCode::NotFound,
                 u"Unknown command: \"%1\"%2 (`baton help all` lists all)"_s.arg(
                     arguments.command, didYouMean(arguments.command, commandNames()))};
}

/// The exit code.
static Result<int> checkAndRun(const Arguments &arguments, const Settings &settings, const Streams &streams,
                               const CliPorts &ports)
{
    const CommandSpec *spec = findCommand(arguments.command);
    BATON_CHECK(checkCommand(spec, arguments, settings));
    for (const CommandFunction &function : commandFunctions()) {
        if (qstrcmp(function.name, spec->name) != 0)
            continue;
        if (const auto *alone = std::get_if<CommandFunction::Alone>(&function.run))
            return (*alone)({arguments, settings, ports, streams.out});
        BATON_CHECK(
            runOnStore(*spec, std::get<CommandFunction::OnBackend>(function.run), arguments, settings, streams, ports));
        return kExitDone;
    }
    return Error{ErrorCode::InvalidArgument, u"%1 asks the running service: give -api URL"_s.arg(arguments.command)};
}

int runCommand(const Arguments &arguments, const Settings &settings, const Streams &streams, const CliPorts &ports)
{
    const Result<int> exit = checkAndRun(arguments, settings, streams, ports);
    if (exit)
        return *exit;
    logLine(LogLevel::Fatal, exit.error().message);
    return kExitFatal;
}

} // namespace baton
