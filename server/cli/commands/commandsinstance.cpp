// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness/protection.h"
#include "model/topology/fleetquestions.h"
#include "model/topology/topologytext.h"
#include "server/cli/commands/climarks.h"
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
#include "server/config/settings.h"
#include "server/core/log.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/nametable.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Status discover(const CommandContext &context)
{
    BATON_TRY(key, addressToAsk(context));
    if (!context.probe)
        return Error{ErrorCode::Internal, u"this program was built without the means to talk to servers"_s};
    BATON_TRY(server, context.probe(context.settings, key));
    server.instance.key = context.fleet().keyOf(server.key());
    BATON_CHECK(InstanceTable(context.database).saveAll({std::make_shared<const Server>(server)}));
    // Its replicas may know it by that address.
    if (key != server.key())
        BATON_CHECK(NameTable(context.database).saveResolves({ledName(key, server.key(), context.clock.wall())}));
    print(context, server.key());
    return Done{};
}

Status forget(const CommandContext &context)
{
    // The name as it is stored, never a guess: what is forgotten must be what was typed.
    if (!context.instance)
        return Error{ErrorCode::InvalidArgument, u"forget needs -i: the instance to forget"_s};
    BATON_TRY(key, exactKey(context));
    const Status forgotten = CliMarks(context)->forget(context.originator, key);
    if (!forgotten.ok())
        return forgotten.error().code == ErrorCode::NotFound ? notKnown(context, key) : forgotten.error();
    const ServerPtr server = context.fleet().find(key);
    if (const QString warning = server ? warningOfForget(*server) : QString(); !warning.isEmpty())
        logWarning(warning);
    if (const QString warning = CliMarks(context)->warningOfSeed(key); !warning.isEmpty())
        logWarning(warning);
    print(context, key);
    return Done{};
}

Status whichInstance(const CommandContext &context)
{
    BATON_TRY(server, knownInstance(context));
    print(context, server);
    return Done{};
}

Status whichMaster(const CommandContext &context)
{
    BATON_TRY(server, knownInstance(context));
    const InstanceKey &master = server->instance.replication.master;
    if (master.isValid())
        print(context, master);
    else if (context.json)
        return printJson(context, "null");
    return Done{};
}

Status whichReplicas(const CommandContext &context)
{
    BATON_TRY(key, instanceKey(context));
    const QList<ServerPtr> replicas = context.fleet().replicasOf(key);
    if (replicas.isEmpty()) // an unknown master may have some
        BATON_CHECK(known(context, key));
    print(context, replicas);
    return Done{};
}

Status instanceStatus(const CommandContext &context)
{
    BATON_TRY(server, knownInstance(context));
    const StoredFleet &stored = context.stored;
    if (context.json)
        print(context, server);
    else
        context.out << describeInstance(*server, context.settings.policy, stored.now, stored.wallNow) << u'\n';
    return Done{};
}

} // namespace

QList<CommandFunction> instanceCommands()
{
    return {
        {"discover", discover},
        {"forget", forget},
        {"which-instance", whichInstance},
        {"which-master", whichMaster},
        {"which-replicas", whichReplicas},
        {"instance-status", instanceStatus},
    };
}

} // namespace baton
