// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/command.h"
#include "server/cli/frontdoor.h"
#include "server/config/keys/settingsrows.h"
#include "server/config/settings.h"
#include "server/store/schema/schema.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Result<int> dumpConfig(const AloneContext &context)
{
    QStringList entries;
    for (const SettingRow &row : settingRows())
        entries << u"\"%1\":%2"_s.arg(row.name(), valueText(row, context.settings));
    context.out << u'{' << entries.join(u',') << u"}\n"_s;
    return kExitDone;
}

Result<int> redeploy(const AloneContext &context)
{
    Settings settings = context.settings;
    settings.skipOrchestratorDatabaseUpdate = false;
    BATON_CHECK(openBackend(settings));
    context.out << u"Redeployed internal db\n"_s;
    return kExitDone;
}

Result<int> continuous(const AloneContext &context)
{
    if (!context.ports.serve)
        return Error{ErrorCode::Internal, u"this program was built without the service"_s};
    return context.ports.serve(context.settings, context.arguments);
}

Result<int> raftForceNewGroup(const AloneContext &context)
{
    if (!context.ports.forceRaftGroup)
        return Error{ErrorCode::Internal, u"this program was built without the service"_s};
    BATON_CHECK(context.ports.forceRaftGroup(context.settings));
    context.out
        << u"Start this node: it will lead a new raft group. On each other node, remove baton-raft in RaftDataDir before you start it.\n"_s;
    return kExitDone;
}

Result<int> customCommand(const AloneContext &context)
{
    const Arguments &arguments = context.arguments;
    if (arguments.hostname.isEmpty() || arguments.pattern.isEmpty())
        return Error{ErrorCode::InvalidArgument,
                     u"custom-command needs the agent's host in -hostname, and the command's name in -pattern"_s};
    if (!context.ports.runAgentCommand)
        return Error{ErrorCode::Internal, u"this program was built without the service"_s};
    BATON_TRY(output, context.ports.runAgentCommand(context.settings, arguments.hostname, arguments.pattern));
    context.out << output << Qt::endl;
    return kExitDone;
}

} // namespace

QList<CommandFunction> metaCommands()
{
    return {
        {"continuous", continuous},         {"dump-config", dumpConfig},
        {"redeploy-internal-db", redeploy}, {"raft-force-new-group", raftForceNewGroup},
        {"custom-command", customCommand},
    };
}

} // namespace baton
