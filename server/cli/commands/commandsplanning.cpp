// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/deadmaster.h"
#include "model/planning/failover/replacement.h"
#include "model/topology/fleetquestions.h"
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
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

QList<CommandFunction> planningCommands()
{
    return {
        {"can-replicate-from", canReplicate},
        {"is-replicating", isReplicating},
        {"is-replication-stopped", isReplicationStopped},
        {"get-candidate-replica", getCandidate},
        {"internal-suggest-promoted-replacement", suggestPromoted},
        {"restart-replica-statements", printRestart},
    };
}

} // namespace baton
