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

/// The entries of `history` that are not after the position of `own`, and that name writers which it lacks.
static QStringList hiddenBefore(const MariaDbBinlogState &own, const MariaDbBinlogState &history)
{
    QHash<quint32, quint64> position;
    for (const auto &[writer, sequence] : own.last().asKeyValueRange())
        position[writer.first] = std::max(position.value(writer.first), sequence);
    QStringList hidden;
    for (const auto &[writer, sequence] : history.last().asKeyValueRange()) {
        if (!own.last().contains(writer) && sequence < position.value(writer.first))
            hidden << QStringLiteral("%1-%2-%3").arg(writer.first).arg(writer.second).arg(sequence);
    }
    return hidden;
}

static MariaDbBinlogState shownBy(const Instance &server)
{
    const auto applied = MariaDbBinlogState::parse(server.gtidReplicaPos.value_or(QString())).valueOr({});
    return MariaDbBinlogState::parse(server.gtidBinlogState).valueOr({}).merged(applied);
}

MariaDbBinlogState loggedOrApplied(const Instance &server)
{
    MariaDbBinlogState shown = shownBy(server);
    if (server.gtidInherited.isEmpty())
        return shown;
    // The server may have been restored from an older copy since.
    const QStringList hidden = hiddenBefore(shown, MariaDbBinlogState::parse(server.gtidInherited).valueOr({}));
    return shown.merged(MariaDbBinlogState::parse(hidden.join(u',')).valueOr({}));
}

QString inheritedGtids(const Instance &replica, const Instance &master)
{
    // This runs every second for each replica.
    if (!master.version.isMariaDb() || !replica.logBin || !replica.logReplicaUpdates
        || (master.gtidInherited.isEmpty()
            && replica.gtidBinlogState.count(u'-') >= master.gtidBinlogState.count(u'-')))
        return {};
    QStringList hidden = hiddenBefore(shownBy(replica), loggedOrApplied(master));
    // The master's own may be errant transactions from its time as a replica.
    hidden.removeIf([&master](const QString &gtid) { return gtid.section(u'-', 1, 1).toUInt() == master.serverId; });
    return hidden.join(u',');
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
