// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/runcommand.h"

#include "model/api/operation.h"
#include "model/text/nearestword.h"
#include "server/cli/checkflags.h"
#include "server/cli/command.h"
#include "server/cli/help.h"
#include "server/cli/registration.h"
#include "server/config/accountresolver.h"
#include "server/config/settings.h"
#include "server/core/log.h"
#include "server/core/sharedclock.h"
#include "server/core/systemuser.h"
#include "server/store/schema/schema.h"

namespace baton {

using namespace Qt::StringLiterals;

const QList<CommandSpec> &commandSpecs()
{
    static const QList<CommandSpec> specs = clusterCommands() + searchCommands() + controlCommands()
        + instanceCommands() + planningCommands() + binlogCommands() + logCommands() + historyCommands()
        + nameCommands() + explainCommands() + metaCommands() + webhookCommands() + markCommands() + groupMarkCommands()
        + pauseCommands() + changeCommandSpecs();
    return specs;
}

const CommandSpec *findCommand(const QString &name)
{
    for (const CommandSpec &spec : commandSpecs()) {
        if (name == QLatin1StringView(spec.name)
            || QString::fromLatin1(spec.synonyms).split(u' ', Qt::SkipEmptyParts).contains(name))
            return &spec;
    }
    return nullptr;
}

QStringList commandNames()
{
    QStringList names;
    for (const CommandSpec &spec : commandSpecs())
        names << QString::fromLatin1(spec.name) << QString::fromLatin1(spec.synonyms).split(u' ', Qt::SkipEmptyParts);
    return names;
}

/// The instances to run for; a single std::nullopt when `-i` is not given or the command runs once.
static QList<std::optional<QString>> instancesFor(const CommandSpec &spec, const Arguments &arguments)
{
    QList<std::optional<QString>> instances;
    if (spec.runs == Runs::PerInstance) {
        for (const QString &instance : splitInstances(arguments.instance))
            instances << instance;
    }
    if (instances.isEmpty())
        instances << std::nullopt;
    return instances;
}

static Status runForText(const CommandSpec &spec, CommandContext context)
{
    for (const std::optional<QString> &instance : instancesFor(spec, context.arguments)) {
        context.instance = instance;
        BATON_CHECK(spec.run(context));
        context.out.flush();
    }
    return Done{};
}

/// Prints one document: the result, or for several instances a list of the results up to the first failure. Without any result,
/// nothing is printed.
static Status runForJson(const CommandSpec &spec, CommandContext context, QTextStream &out)
{
    const QList<std::optional<QString>> instances = instancesFor(spec, context.arguments);
    QByteArrayList results;
    Status status = Done{};
    for (qsizetype at = 0; status && at < instances.size(); ++at) {
        QByteArray json;
        context.instance = instances.at(at);
        context.json = &json;
        status = spec.run(context);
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

static Status runOnStore(const CommandSpec &spec, const Arguments &arguments, const Settings &settings,
                         const Streams &streams, const CliPorts &ports)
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
    const QString user = arguments.owner.isEmpty() ? systemUser() : arguments.owner;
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
    return arguments.wantsJson() ? runForJson(spec, context, streams.out) : runForText(spec, context);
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
    // The token goes into the log when it is used, and test-webhooks opens no backend.
    const bool leavesBackendsAlike = arguments.command == u"access-token" || arguments.command == u"test-webhooks";
    const bool isForRaft = arguments.command == u"raft-force-new-group";
    if (settings.raftEnabled && !arguments.ignoreRaftSetup && !leavesBackendsAlike && !isForRaft) {
        return Error{
            ErrorCode::Forbidden,
            u"RaftEnabled is set: commands go to the leader, through orchestrator-client or the HTTP API%1. "
            "-ignore-raft-setup runs them on this node's backend all the same, which the other nodes do not see"_s.arg(
                routeOf(spec))};
    }
    if (spec)
        return checkFlags(*spec, arguments);
    return Error{ErrorCode::NotFound,
                 u"Unknown command: \"%1\"%2 (`baton help` lists all)"_s.arg(
                     arguments.command, didYouMean(arguments.command, commandNames()))};
}

int runCommand(const Arguments &arguments, const Settings &settings, const Streams &streams, const CliPorts &ports)
{
    const CommandSpec *spec = findCommand(arguments.command);
    Status status = checkCommand(spec, arguments, settings);
    if (status && spec->runs == Runs::Alone) {
        const Result<int> exit = spec->runAlone({arguments, settings, ports, streams.out});
        if (exit)
            return *exit;
        status = exit.error();
    } else if (status) {
        status = runOnStore(*spec, arguments, settings, streams, ports);
    }
    if (status)
        return kExitDone;
    logLine(LogLevel::Fatal, status.error().message);
    return kExitFatal;
}

} // namespace baton
