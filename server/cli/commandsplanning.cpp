// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/deadmaster.h"
#include "model/planning/failover/replacement.h"
#include "model/topology/fleetquestions.h"
#include "server/cli/command.h"
#include "server/cli/jsonoutput.h"
#include "server/config/settings.h"
#include "server/mysql/restartstatements.h"
#include "server/store/tables/instancetable.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Status canReplicate(const CommandContext &context)
{
    BATON_TRY(replica, knownInstance(context));
    BATON_TRY(master, knownDestination(context));
    return printIf(context, canReplicateFrom(*replica, *master, context.settings.policy).ok(), master->key());
}

Status isReplicating(const CommandContext &context)
{
    BATON_TRY(server, knownInstance(context));
    BATON_TRY(instance, InstanceTable(context.database).withThreadStates(server->instance));
    return printIf(context, instance.replicaRunning(), server->key());
}

Status isReplicationStopped(const CommandContext &context)
{
    BATON_TRY(server, knownInstance(context));
    BATON_TRY(instance, InstanceTable(context.database).withThreadStates(server->instance));
    const Replication &link = instance.replication;
    const bool isStopped = link.ioThread == ThreadState::Stopped && link.sqlThread == ThreadState::Stopped;
    return printIf(context, isStopped, server->key());
}

Status getCandidate(const CommandContext &context)
{
    BATON_TRY(key, instanceKey(context));
    if (!context.fleet().find(key) && context.fleet().replicasOf(key).isEmpty())
        return notKnown(context, key);
    BATON_TRY(candidate, candidateReplica(context.fleet(), key, context.settings.policy));
    print(context, candidate);
    return Done{};
}

Status suggestPromoted(const CommandContext &context)
{
    if (!context.instance)
        return Error{ErrorCode::InvalidArgument, u"-i is missing: the server that died"_s};
    BATON_TRY(dead, instanceKey(context));
    BATON_TRY(promoted, destinationKey(context));
    BATON_TRY(chosen, suggestReplacement(context.fleet(), dead, promoted, context.settings.policy));
    print(context, chosen);
    return Done{};
}

Status printRestart(const CommandContext &context)
{
    BATON_TRY(server, knownInstance(context));
    return printStrings(context, restartStatements(server->instance, context.arguments.statement));
}

} // namespace

QList<CommandSpec> planningCommands()
{
    constexpr const char *kReplication = "Replication information";
    return {
        {"can-replicate-from", "", kReplication, "-i -d", "Whether -i could replicate from -d", Runs::PerInstance,
         canReplicate, "Prints -d if so; exit code 0 either way."},
        {"is-replicating", "", kReplication, "-i", "Print the replica if its IO and SQL threads run", Runs::PerInstance,
         isReplicating, "Exit code 0 either way."},
        {"is-replication-stopped", "", kReplication, "-i", "Print the replica if its IO and SQL threads are stopped",
         Runs::PerInstance, isReplicationStopped, "Exit code 0 either way."},
        {"get-candidate-replica", "get-candidate-slave", "Recovery", "-i",
         "The replica that would be promoted if -i died now", Runs::PerInstance, getCandidate,
         "Uses stored state only."},
        {"internal-suggest-promoted-replacement", "", "Recovery", "-i -d",
         "Which server should replace -d, promoted after -i died", Runs::PerInstance, suggestPromoted,
         "-d itself when no replica is better placed."},
        {"restart-replica-statements", "restart-slave-statements", "Replication, general", "-i -statement",
         "Print -statement between the statements that stop and start replication", Runs::PerInstance, printRestart,
         "Stopped threads are left out."},
    };
}

} // namespace baton
