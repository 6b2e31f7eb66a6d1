// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/movemethods.h"

#include "model/gtid/mariadbgtid.h"
#include "model/gtid/transactions.h"
#include "model/planning/channels.h"
#include "model/planning/completehistory.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/topologywalk.h"
#include "model/topology/multisource.h"

namespace baton {

namespace {

QString nameOf(const Server &server)
{
    return server.key().toString();
}

/// Why a replica that uses coordinates cannot change to GTID; empty when it can. MariaDB keeps a GTID position for such a replica too, but
/// not for domains in which the replica itself wrote last.
Phrase changeObstacle(const Instance &replica, const Instance &master)
{
    if (!replica.version.isMariaDb())
        return leftOutObstacle(replica, master);
    const auto domains = MariaDbGtidPosition::parse(replica.gtidExecuted).valueOr({}).domains();
    for (auto it = domains.cbegin(); it != domains.cend(); ++it) {
        if (it->serverId == replica.serverId)
            return Phrase(u"%1 itself wrote last in GTID domain %2, so its position there is unknown")
                .arg(replica.key.toString())
                .arg(it.key());
    }
    return {};
}

/// Why the replica cannot go on below `master` by GTID; empty when it can. `isOrphan`: its present master does not answer, so it cannot be
/// moved by coordinates.
Phrase gtidObstacle(const Server &replica, const Server &master, MethodsAllowed allowed, bool isOrphan)
{
    const Instance &x = replica.instance;
    const Instance &y = master.instance;
    if (x.isBinlogServer() || y.isBinlogServer())
        return QStringLiteral("a binlog server has no GTIDs of its own");
    if (x.version.isMariaDb() != y.version.isMariaDb())
        return QStringLiteral("MariaDB and MySQL have different GTIDs");
    if (!x.version.isMariaDb() && !y.supportsMySqlGtid())
        return Phrase(u"%1 has gtid_mode %2")
            .arg(nameOf(master), y.gtidMode.isEmpty() ? QStringLiteral("OFF") : y.gtidMode);
    if (!x.usesGtid() && !isOrphan && allowed != MethodsAllowed::GtidOnly)
        return Phrase(u"%1 replicates by coordinates").arg(nameOf(replica));
    // Such a replica does not tell which transactions it has received.
    if (!x.usesGtid() && !isOrphan && x.version.isMariaDb())
        return Phrase(u"%1 replicates by coordinates; let it use GTID first: `baton enable-gtid %1`")
            .arg(nameOf(replica));
    if (!x.usesGtid() && !x.version.isMariaDb() && x.gtidMode != u"ON")
        return Phrase(u"%1 has gtid_mode %2")
            .arg(nameOf(replica), x.gtidMode.isEmpty() ? QStringLiteral("OFF") : x.gtidMode);
    if (const Phrase why = x.usesGtid() ? Phrase() : changeObstacle(x, y); !why.isEmpty())
        return why;
    if (const Phrase shared = sharedDomain(x, {&y}); !shared.isEmpty())
        return shared;
    if (const qint64 gone = goneFrom(y, x); gone > 0)
        return Phrase(u"%1 has purged %2 that %3 has not applied")
            .arg(nameOf(master), transactionsText(gone), nameOf(replica));
    return doubtAboutLogs(y, x);
}

/// Why a server cannot be brought to the same place as another one: its replication must run and not be far behind. Empty when it can.
Phrase unsteadiness(const Server &server, const Policy &policy)
{
    const Instance &instance = server.instance;
    if (!instance.replicaRunning())
        return Phrase(u"replication does not run on %1").arg(nameOf(server));
    if (instance.replication.sqlDelay > policy.reasonableMaintenanceLagSeconds)
        return Phrase(u"%1 is delayed by %2 s on purpose").arg(nameOf(server)).arg(instance.replication.sqlDelay);
    const std::optional<qint64> lag = instance.replication.secondsBehindMaster;
    if (lag && *lag > policy.reasonableMaintenanceLagSeconds)
        return Phrase(u"%1 is %2 s behind, more than ReasonableMaintenanceReplicationLagSeconds allows")
            .arg(nameOf(server))
            .arg(*lag);
    return {};
}

Phrase coordinatesObstacle(const FleetSnapshot &fleet, const Server &replica, const Server &master,
                           const Policy &policy)
{
    if (replica.instance.usesGtid())
        return Phrase(u"%1 replicates by GTID, which this method would switch off").arg(nameOf(replica));
    const ServerPtr present = masterOf(fleet, replica.key());
    if (!present)
        return Phrase(u"the master of %1 is not known").arg(nameOf(replica));
    if (const Status answers = answersNow(*present); !answers.ok())
        return answers.error().message;
    const bool up = fleet.keyOf(present->instance.replication.master) == master.key();
    const bool sideways = fleet.keyOf(master.instance.replication.master) == present->key();
    if (!up && !sideways)
        return Phrase(u"%1 is neither the master of %2 nor a replica of it: it takes several moves")
            .arg(nameOf(master), nameOf(*present));
    if (const Phrase why = unsteadiness(replica, policy); !why.isEmpty())
        return why;
    return unsteadiness(up ? *present : master, policy);
}

Phrase pseudoGtidObstacle(const Server &replica, const Server &master, const Policy &policy, MethodsAllowed allowed)
{
    if (!policy.pseudoGtid)
        return QStringLiteral("PseudoGTIDPattern is not set");
    if (replica.instance.usesGtid())
        return Phrase(u"%1 replicates by GTID, which this method would switch off").arg(nameOf(replica));
    if (master.instance.isBinlogServer())
        return QStringLiteral("a binlog server cannot be searched");
    if (master.instance.isMultiSource())
        return Phrase(u"the binary log of %1 holds what its other masters wrote, too").arg(nameOf(master));
    const bool both = replica.instance.usingPseudoGtid && master.instance.usingPseudoGtid;
    if (both || allowed == MethodsAllowed::PseudoGtidOnly)
        return {};
    return QStringLiteral("DetectPseudoGTIDQuery does not say that both have Pseudo-GTID entries");
}

Phrase sameLogObstacle(const FleetSnapshot &fleet, const Server &replica, const Server &master, MethodsAllowed allowed)
{
    if (replica.instance.usesGtid())
        return Phrase(u"%1 replicates by GTID, which this method would switch off").arg(nameOf(replica));
    const ServerPtr present = masterOf(fleet, replica.key());
    const bool stays = present && present->key() == master.key();
    if (stays || allowed == MethodsAllowed::SameLogToo)
        return {};
    const InstanceKey above = present ? fleet.keyOf(present->instance.replication.master) : InstanceKey{};
    const bool siblings = present && fleet.keyOf(master.instance.replication.master) == present->key();
    const bool bothServe = present && present->instance.isBinlogServer() && master.instance.isBinlogServer()
        && above == fleet.keyOf(master.instance.replication.master);
    if ((siblings && master.instance.isBinlogServer())
        || (present && present->instance.isBinlogServer() && above == master.key()) || bothServe)
        return {};
    return QStringLiteral("no binlog server is between them, so their binary logs differ");
}

/// An error for a new master whose own replication has stopped by an error, since it would hand on nothing new. One that just cannot
/// connect is accepted: there may be no better one.
Status handsOn(const Server &master)
{
    const Replication &link = master.instance.replication;
    const bool applierFailed = link.sqlThread == ThreadState::Stopped && link.lastSqlErrno != 0;
    const bool receiverFailed = link.ioThread == ThreadState::Stopped && link.lastIoErrno != 0;
    if (!master.instance.isReplica() || (!applierFailed && !receiverFailed))
        return Done{};
    return cannotPlan(u"replication-error", QStringLiteral("%1 has broken replication; fix that first: %2 (%3)"),
                      {nameOf(master), applierFailed ? link.lastSqlError : link.lastIoError,
                       QString::number(applierFailed ? link.lastSqlErrno : link.lastIoErrno)});
}

/// The nearest Galera node among `key` and the servers above it: the one that has numbered their transactions.
ServerPtr galeraNodeAbove(const FleetSnapshot &fleet, const InstanceKey &key)
{
    for (const InstanceKey &one : QList{key} + mastersAbove(fleet, key)) {
        if (ServerPtr server = fleet.find(one); server && server->instance.group.isGalera)
            return server;
    }
    return nullptr;
}

Phrase galeraObstacle(const FleetSnapshot &fleet, const Server &replica, const Server &master)
{
    const ServerPtr from = galeraNodeAbove(fleet, replica.instance.replication.master);
    const ServerPtr to = from ? galeraNodeAbove(fleet, master.key()) : nullptr;
    if (!to || from == to || !(from->instance.group.hasOwnGtids || to->instance.group.hasOwnGtids))
        return {};
    return Phrase(u"the Galera nodes %1 and %2 number transactions differently (wsrep_gtid_mode is OFF)")
        .arg(nameOf(*from), nameOf(*to));
}

} // namespace

Phrase MethodChoice::obstacle() const
{
    Phrases reasons;
    for (const MethodNotChosen &other : others) {
        if (method == MoveMethod::None)
            reasons << Phrase(u"%1: %2").arg(toString(other.method), other.why);
    }
    return reasons.join(QStringLiteral("; "));
}

MethodChoice chooseMethod(const FleetSnapshot &fleet, const Server &replica, const Server &master, const Policy &policy,
                          MethodsAllowed allowed)
{
    const auto unless = [allowed](std::initializer_list<MethodsAllowed> others, const Phrase &obstacle) {
        const bool rulesOut = std::find(others.begin(), others.end(), allowed) != others.end();
        return rulesOut ? Phrase(u"another method was asked for") : obstacle;
    };
    constexpr auto kGtid = MethodsAllowed::GtidOnly;
    constexpr auto kPseudo = MethodsAllowed::PseudoGtidOnly;
    const ServerPtr present = masterOf(fleet, replica.key());
    const bool isOrphan = present && !answersNow(*present).ok();
    const Phrase galera = galeraObstacle(fleet, replica, master);
    const std::pair<MoveMethod, Phrase> methods[] = {
        {MoveMethod::Gtid,
         unless({kPseudo}, galera.isEmpty() ? gtidObstacle(replica, master, allowed, isOrphan) : galera)},
        {MoveMethod::SameLog, unless({kGtid, kPseudo}, sameLogObstacle(fleet, replica, master, allowed))},
        {MoveMethod::Coordinates, unless({kGtid, kPseudo}, coordinatesObstacle(fleet, replica, master, policy))},
        {MoveMethod::PseudoGtid, unless({kGtid}, pseudoGtidObstacle(replica, master, policy, allowed))},
    };
    MethodChoice choice;
    for (const auto &[method, obstacle] : methods) {
        if (choice.method == MoveMethod::None && obstacle.isEmpty())
            choice.method = method;
        else
            choice.others << MethodNotChosen{
                method, obstacle.isEmpty() ? Phrase(u"%1 is simpler").arg(toString(choice.method)) : obstacle};
    }
    return choice;
}

Status answersNow(const Server &server)
{
    if (server.observation.valid())
        return Done{};
    const QString error = server.observation.errorText;
    return error.isEmpty()
        ? cannotPlan(u"unreachable", QStringLiteral("%1 does not respond"), {nameOf(server)})
        : cannotPlan(u"unreachable", QStringLiteral("%1 does not respond: %2"), {nameOf(server), error});
}

Status knowsItsPlace(const Instance &server, const Instance &master)
{
    const Replication &link = master.replication;
    const bool isItsReplica =
        link.master == server.key || (!link.masterUuid.isEmpty() && link.masterUuid == server.serverUuid);
    if (countingBetween(server, master) != GtidUse::None || (isItsReplica && master.readOnly))
        return Done{};
    return cannotPlan(
        u"needs-rebuild",
        QStringLiteral("without GTIDs on both nothing shows where %1 would continue below %2, and what was "
                       "written meanwhile would be missing: rebuild it from there (`baton rebuild %1`)"),
        {server.key.toString(), master.key.toString()});
}

/// The error for moving a server that has no master.
static Error notBelowAnybody(const FleetSnapshot &fleet, const Server &server, const Server &master)
{
    if (mastersAbove(fleet, master.key()).contains(server.key()))
        return cannotPlan(
            u"no-source",
            QStringLiteral("%1 has no master, so it cannot be moved; to put another server in its place, run a "
                           "switchover"),
            {nameOf(server)});
    return cannotPlan(
        u"needs-rejoin",
        QStringLiteral(
            "%1 has no master, so it cannot be moved; to let it replicate from %2: `baton rejoin %1 --to %2`"),
        {nameOf(server), nameOf(master)});
}

Status mayMoveBelow(const FleetSnapshot &fleet, const Server &replica, const Server &master, const Policy &policy)
{
    const Instance &x = replica.instance;
    BATON_CHECK(answersNow(replica));
    if (!x.isReplica())
        return notBelowAnybody(fleet, replica, master);
    if (x.group.isMember() && x.group.memberRole != u"PRIMARY")
        return cannotPlan(
            u"group-secondary",
            QStringLiteral("%1 is a secondary of a replication group, which decides which server it replicates from"),
            {nameOf(replica)});
    if (x.group.isMember() && x.group.name == master.instance.group.name)
        return cannotPlan(u"same-group", QStringLiteral("%1 and %2 are members of one replication group"),
                          {nameOf(replica), nameOf(master)});
    BATON_CHECK(answersNow(master));
    if (mastersAbove(fleet, master.key()).contains(replica.key()))
        return cannotPlan(
            u"replication-loop",
            QStringLiteral("%1 replicates from %2, directly or through others: that would be a replication loop"),
            {nameOf(master), nameOf(replica)});
    BATON_CHECK(handsOn(master));
    BATON_CHECK(checkHasOwnTransactions(replica, master.instance));
    for (const Replication &link : x.otherChannels) {
        const ServerPtr other = fleet.find(link.master);
        if (other && other->clusterName == master.clusterName)
            return cannotPlan(u"nothing-to-fetch", QStringLiteral("%1 has everything that %2 has already, by its %3"),
                              {nameOf(replica), nameOf(master), describeChannel(link)});
    }
    return canReplicateFrom(replica, master, policy);
}

} // namespace baton
