// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/divergence.h"

#include "model/gtid/gtidset.h"

namespace baton {

namespace {

std::optional<Divergence> byBinlogState(const QList<ServerPtr> &others, const Instance &server)
{
    auto own = MariaDbBinlogState::parse(server.gtidBinlogState);
    MariaDbBinlogState theirs;
    bool haveLogged = false;
    for (const ServerPtr &other : others) {
        theirs = theirs.merged(loggedOrApplied(other->instance));
        haveLogged = haveLogged || !other->instance.gtidBinlogState.isEmpty();
    }
    if (!own.ok() || theirs.isEmpty())
        return std::nullopt;
    // Without any log, the positions of the dumps are compared.
    if (own->isEmpty() && !haveLogged)
        own = loggedOrApplied(server);
    QStringList newest;
    for (auto it = own->last().cbegin(); it != own->last().cend(); ++it) {
        if (it.value() > theirs.last().value(it.key()))
            newest << QStringLiteral("%1-%2-%3").arg(it.key().first).arg(it.key().second).arg(it.value());
    }
    return Divergence{qint64(theirs.countMissingFrom(*own)), newest.join(u',')};
}

} // namespace

MariaDbBinlogState loggedOrApplied(const Instance &server)
{
    const auto applied = MariaDbBinlogState::parse(server.gtidReplicaPos.value_or(QString())).valueOr({});
    return MariaDbBinlogState::parse(server.gtidBinlogState).valueOr({}).merged(applied);
}

std::optional<Divergence> divergenceFrom(const QList<ServerPtr> &others, const Instance &server)
{
    if (server.version.isMariaDb())
        return byBinlogState(others, server);
    const auto own = GtidSet::parse(server.gtidExecuted);
    GtidSet theirs;
    for (const ServerPtr &other : others) {
        if (const auto set = GtidSet::parse(other->instance.gtidExecuted); set.ok())
            theirs = theirs.united(*set);
    }
    if (!own.ok() || theirs.isEmpty())
        return std::nullopt;
    const GtidSet alone = own->subtracted(theirs);
    return Divergence{alone.count(), alone.toString()};
}

bool hasCommittedSince(const Instance &server, const QString &gtids)
{
    if (!server.version.isMariaDb()) {
        const GtidSet own = GtidSet::parse(server.gtidExecuted).valueOr({}).onlyUuid(server.serverUuid);
        return !own.subtracted(GtidSet::parse(gtids).valueOr({})).isEmpty();
    }
    const auto before = MariaDbGtidPosition::parse(gtids).valueOr({}).domains();
    const auto now = MariaDbGtidPosition::parse(server.gtidExecuted).valueOr({}).domains();
    return std::any_of(now.keyValueBegin(), now.keyValueEnd(), [&](const auto &one) {
        return one.second.serverId == server.serverId && one.second.sequence > before.value(one.first).sequence;
    });
}

} // namespace baton
