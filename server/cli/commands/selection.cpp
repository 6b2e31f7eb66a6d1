// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/instancejson.h"
#include "model/text/simpleduration.h"
#include "model/topology/fleetquestions.h"
#include "server/cli/arguments/checkflags.h"
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
#include "server/config/settings.h"
#include "server/core/log.h"
#include "server/mysql/session.h"

#include <QSysInfo>
#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

/// The known server that the key leads to, or the only one that it is a fragment of; else the key.
static InstanceKey fuzzyMatch(const FleetSnapshot &fleet, const InstanceKey &key)
{
    if (const ServerPtr server = fleet.find(key))
        return server->key();
    const QList<InstanceKey> found = serversLike(fleet, key);
    return found.size() == 1 ? found.first() : key;
}

/// For an unknown address: the known server that answers there, by the name that it gives itself. Else the key.
static InstanceKey nameGivenAt(const CommandContext &context, const InstanceKey &key)
{
    if (!context.probe || context.fleet().servers.isEmpty() || context.fleet().find(key))
        return key;
    const Result<Server> server = context.probe(context.settings, key);
    const ServerPtr known = server ? context.fleet().find(server->key()) : nullptr;
    return known ? known->key() : key;
}

static Result<InstanceKey> typedKey(const CommandContext &context)
{
    const QString text = context.instance.value_or(QSysInfo::machineHostName());
    return InstanceKey::parse(text, int(context.settings.defaultInstancePort));
}

Result<InstanceKey> exactKey(const CommandContext &context)
{
    BATON_TRY(typed, typedKey(context));
    const InstanceKey key = nameGivenAt(context, typed);
    if (const ServerPtr server = context.fleet().find(key))
        return server->key();
    const QList<InstanceKey> similar = serversLike(context.fleet(), key);
    if (similar.isEmpty())
        return key;
    return Error{ErrorCode::NotFound,
                 u"%1 is not known; did you mean %2? Nothing was changed: that takes the exact name"_s.arg(
                     key.toString(), similar.first().toString())};
}

Result<InstanceKey> addressToAsk(const CommandContext &context)
{
    BATON_TRY(key, typedKey(context));
    return fuzzyMatch(context.fleet(), key);
}

Result<InstanceKey> instanceKey(const CommandContext &context)
{
    BATON_TRY(key, addressToAsk(context));
    return nameGivenAt(context, key);
}

/// The cluster of this name, else of this alias; a server's name is not accepted.
static ClusterPtr clusterByAlias(const FleetSnapshot &fleet, const QString &alias)
{
    if (alias.isEmpty())
        return nullptr;
    if (const ClusterPtr named = fleet.clusters.value(alias))
        return named;
    const ClusterPtr found = fleet.findCluster(alias);
    return found && found->alias == alias ? found : nullptr;
}

Error notKnown(const CommandContext &context, const InstanceKey &key)
{
    const QString typed = context.instance.value_or(QString());
    const CommandSpec *spec = findCommand(context.command);
    if (spec && looksAt(*spec, u"alias"_s) && clusterByAlias(context.fleet(), typed)) {
        return {ErrorCode::NotFound,
                u"Instance not found: %1; %2 is a cluster: -alias %2"_s.arg(key.toString(), typed)};
    }
    return {ErrorCode::NotFound, u"Instance not found: %1%2"_s.arg(key.toString(), didYouMean(context.fleet(), key))};
}

Result<ServerPtr> known(const CommandContext &context, const InstanceKey &key)
{
    const ServerPtr server = context.fleet().find(key);
    return server ? Result<ServerPtr>(server) : notKnown(context, key);
}

Result<InstanceKey> exactKnownKey(const CommandContext &context)
{
    BATON_TRY(key, exactKey(context));
    BATON_TRY(server, known(context, key));
    return server->key();
}

Result<ServerPtr> knownInstance(const CommandContext &context)
{
    BATON_TRY(key, instanceKey(context));
    return known(context, key);
}

Result<InstanceKey> destinationKey(const CommandContext &context)
{
    const Arguments &arguments = context.arguments;
    const QString text = arguments.destination.isEmpty() ? arguments.sibling : arguments.destination;
    const Result<InstanceKey> key = InstanceKey::parse(text, int(context.settings.defaultInstancePort));
    if (!key)
        return Error{ErrorCode::InvalidArgument, u"Cannot deduce target instance: %1"_s.arg(text)};
    return nameGivenAt(context, fuzzyMatch(context.fleet(), *key));
}

Result<ServerPtr> knownDestination(const CommandContext &context)
{
    BATON_TRY(key, destinationKey(context));
    return known(context, key);
}

static Error withoutServers()
{
    return {ErrorCode::Internal, u"this program was built without the means to talk to servers"_s};
}

Result<Server> probed(const CommandContext &context, const InstanceKey &key)
{
    return context.probe ? context.probe(context.settings, key) : withoutServers();
}

Result<std::unique_ptr<Session>> conversation(const CommandContext &context, const InstanceKey &key)
{
    if (!context.connect)
        return withoutServers();
    return context.connect(context.settings, key);
}

Result<ClusterPtr> clusterIfAny(const CommandContext &context)
{
    const QString &alias = context.arguments.alias;
    if (const ClusterPtr named = clusterByAlias(context.fleet(), alias))
        return named;
    const Result<InstanceKey> key = instanceKey(context);
    const ClusterPtr cluster = key ? context.fleet().clusterOf(*key) : nullptr;
    // With -alias alone, the cluster of this machine is not the one that was meant.
    if (!alias.isEmpty() && (!cluster || !context.instance)) {
        const QString similar = didYouMeanCluster(context.fleet(), alias);
        return Error{
            ErrorCode::NotFound,
            u"No cluster is called %1%2 clusters-alias lists them"_s.arg(alias, similar.isEmpty() ? u";"_s : similar)};
    }
    if (!cluster && context.instance)
        return key ? notKnown(context, *key) : key.error();
    return cluster;
}

Result<ClusterPtr> chosenCluster(const CommandContext &context)
{
    BATON_TRY(cluster, clusterIfAny(context));
    if (!cluster) {
        const Result<InstanceKey> key = typedKey(context);
        logError(u"Unable to determine cluster name. instance=%1 clusterHint=%2"_s.arg(
            key ? key->toString() : QString(key.error().message), context.arguments.alias));
    }
    return cluster;
}

Result<ClusterPtr> neededCluster(const CommandContext &context)
{
    BATON_TRY(cluster, chosenCluster(context));
    if (cluster)
        return cluster;
    return Error{ErrorCode::NotFound, u"No cluster found: name one with -alias, or one of its servers with -i"_s};
}

Result<Duration> givenDuration(const CommandContext &context)
{
    const Result<Duration> duration = parseSimpleDuration(context.arguments.duration);
    if (duration)
        return duration;
    return Error{duration.error().code, duration.error().message + u" (-duration)"_s};
}

void print(const CommandContext &context, const InstanceKey &key)
{
    if (context.json)
        *context.json = toJson(key);
    else
        context.out << key.toString() << u'\n';
}

void print(const CommandContext &context, const ServerPtr &server)
{
    if (context.json)
        *context.json = toJson(*server, wireContext(context));
    else
        print(context, server->key());
}

void print(const CommandContext &context, const QList<ServerPtr> &servers)
{
    if (context.json) {
        const WireContext wire = wireContext(context);
        *context.json =
            jsonList(servers, [&wire](JsonWriter &out, const ServerPtr &server) { write(out, *server, wire); });
        return;
    }
    for (const ServerPtr &server : servers)
        print(context, server->key());
}

} // namespace baton
