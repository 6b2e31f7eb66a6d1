// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/divergence.h"
#include "model/gtid/errant.h"
#include "model/planning/changes/rejoining.h"
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
#include "server/mysql/logs/logsearch.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// The server whose transactions this one should have: its master, or the server that took over from it.
ServerPtr modelOf(const CommandContext &context, const InstanceKey &key, const InstanceKey &master)
{
    const ServerPtr parent = context.fleet().find(master);
    return parent || master.isValid() ? parent : successorOf(context.fleet(), key);
}

/// A server as it is now, and its errant transactions.
struct Errant {
    Server server;
    GtidSet set;
};

Result<Errant> askErrant(const CommandContext &context)
{
    BATON_TRY(key, instanceKey(context));
    BATON_TRY(server, probed(context, key));
    const Instance &instance = server.instance;
    const InstanceKey above =
        instance.group.isMember() && instance.group.primary.isValid() && instance.group.primary != instance.key
        ? instance.group.primary
        : instance.replication.master;
    const ServerPtr parent = modelOf(context, key, above);
    if (!parent)
        return Errant{server, {}};
    if (!above.isValid() && !instance.version.isMariaDb()) {
        BATON_TRY(successor, probed(context, parent->key()));
        const auto own = divergenceFrom({std::make_shared<const Server>(successor)}, instance);
        BATON_TRY(alone, GtidSet::parse(own ? own->gtids : QString()));
        return Errant{server, alone};
    }
    const ServerPtr stored = context.fleet().find(instance.key);
    const QString ancestry = parent->ancestryUuid + u',' + instance.serverUuid;
    BATON_TRY(set, errantTransactions(instance, ancestry, stored && stored->isCoMaster, parent->instance));
    return Errant{server, set};
}

/// For MariaDB: the newest errant GTID of each domain and server. The master is asked after its replica, so that all that it has
/// sent is in its answer.
Result<QString> onlyThere(const CommandContext &context, const Server &server)
{
    const ServerPtr parent = modelOf(context, server.key(), server.instance.replication.master);
    if (!parent)
        return QString();
    BATON_TRY(master, probed(context, parent->key()));
    const auto own = divergenceFrom({std::make_shared<const Server>(master)}, server.instance);
    return own ? own->gtids : QString();
}

Status whichErrant(const CommandContext &context)
{
    BATON_TRY(errant, askErrant(context));
    if (errant.server.instance.version.isMariaDb()) {
        BATON_TRY(gtids, onlyThere(context, errant.server));
        return printString(context, gtids);
    }
    return printString(context, errant.set.toString());
}

Status locateErrant(const CommandContext &context)
{
    BATON_TRY(errant, askErrant(context));
    const Instance &instance = errant.server.instance;
    if (instance.version.isMariaDb())
        return Error{
            ErrorCode::InvalidArgument,
            u"locate-gtid-errant is for MySQL; which-gtid-errant names those of %1"_s.arg(instance.key.toString())};
    BATON_TRY(purged, GtidSet::parse(instance.gtidPurged));
    const GtidSet wanted = errant.set.subtracted(purged);
    if (wanted.isEmpty()) {
        return Error{ErrorCode::NotFound,
                     errant.set.isEmpty() ? u"%1 has no errant transactions"_s.arg(instance.key.toString())
                                          : u"The binary logs with the errant transactions of %1 are purged"_s.arg(
                                              instance.key.toString())};
    }
    BATON_TRY(executed, GtidSet::parse(instance.gtidExecuted));
    BATON_TRY(session, conversation(context, instance.key));
    BATON_TRY(names, binlogsWith(*session, wanted, executed));
    if (names.isEmpty()) {
        return Error{ErrorCode::NotFound,
                     u"No binary log of %1 begins with %2"_s.arg(instance.key.toString(), wanted.toString())};
    }
    return printStrings(context, names);
}

} // namespace

QList<CommandFunction> binlogCommands()
{
    return {{"which-gtid-errant", whichErrant}, {"locate-gtid-errant", locateErrant}};
}

} // namespace baton
