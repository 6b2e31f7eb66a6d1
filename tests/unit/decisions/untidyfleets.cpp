// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/decisions/untidyfleets.h"

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

constexpr int kWritten = 100;

enum class Kind { MySql, MariaDb, Coordinates };

/// What a server has: transactions 1 to `last` of the master, in the notation of its kind.
QString wroteUntil(Kind kind, int last)
{
    return kind == Kind::MariaDb ? u"0-1-%1"_s.arg(last) : ServerBuilder::uuid(1) + u":1-%1"_s.arg(last);
}

struct Progress {
    int received = kWritten;
    int applied = kWritten;
};

void place(ServerBuilder &server, Kind kind, Progress at)
{
    if (kind == Kind::Coordinates)
        server.noGtid(at.received, at.applied);
    else if (kind == Kind::MariaDb)
        server.mariaDb(wroteUntil(kind, at.applied), wroteUntil(kind, at.received));
    else
        server.gtids(wroteUntil(kind, at.applied), wroteUntil(kind, at.received));
    server.server().instance.binlog = {u"bin.000003"_s, at.applied};
}

void changeSettings(Instance &instance, Dice &dice)
{
    if (dice.rarely(9))
        instance.logReplicaUpdates = false;
    if (dice.rarely(20))
        instance.logBin = instance.logReplicaUpdates = false;
    if (dice.rarely(8))
        instance.binlogFormat = u"STATEMENT"_s;
    if (dice.rarely(7) && !instance.version.isMariaDb())
        instance.version = ServerVersion::parse(dice.oneIn(2) ? u"5.7.44"_s : u"9.1.0"_s);
    if (dice.oneIn(4))
        instance.dataCenter = dice.oneIn(2) ? u"east"_s : u"west"_s;
    if (dice.oneIn(6))
        instance.region = dice.oneIn(2) ? u"eu"_s : u"us"_s;
    if (dice.rarely(7))
        instance.readOnly = !instance.readOnly;
    if (dice.rarely(7))
        instance.superReadOnly = instance.readOnly;
    if (dice.rarely(9))
        instance.usingPseudoGtid = true;
    if (dice.rarely(12))
        instance.logsInPart = true;
    if (dice.rarely(30))
        instance.version = ServerVersion::parse(u"10.0.1-maxscale"_s);
    if (dice.oneIn(3)) {
        SemiSync &semi = instance.semiSync;
        semi.available = true;
        semi.masterEnabled = semi.masterStatus = !instance.isReplica() || dice.oneIn(4);
        semi.replicaEnabled = semi.replicaStatus = instance.isReplica() && !dice.oneIn(4);
        semi.priority = dice.below(3);
        semi.waitForReplicaCount = 1 + dice.below(2);
        semi.clients = dice.below(3);
    }
}

void changeLink(Replication &link, Dice &dice)
{
    if (dice.rarely(7))
        link.sqlDelay = 3600;
    if (dice.rarely(9)) {
        link.hasFilters = true;
        link.filters = u"Replicate_Do_DB=shop"_s;
    }
    if (dice.rarely(9))
        link.ioThread = ThreadState::Stopped;
    if (dice.rarely(9))
        link.sqlThread = ThreadState::Stopped;
    if (link.sqlThread == ThreadState::Stopped && dice.oneIn(2)) {
        link.lastSqlErrno = 1062;
        link.lastSqlError = u"Duplicate entry"_s;
    }
    if (dice.rarely(12))
        link.lacksRest = true;
    if (dice.oneIn(6))
        link.secondsBehindMaster = dice.oneIn(2) ? 5 : 900;
    link.hasCredentials = !dice.oneIn(6);
    link.user = link.hasCredentials ? u"repl"_s : QString();
}

void mark(Server &server, Dice &dice)
{
    constexpr std::array kRules{PromotionRule::Prefer, PromotionRule::PreferNot, PromotionRule::MustNot,
                                PromotionRule::Must};
    Marks &marks = server.marks;
    if (dice.oneIn(4))
        marks.promotionRule = kRules.at(size_t(dice.below(int(kRules.size()))));
    if (dice.rarely(10))
        marks.downtime = Downtime{u"dba"_s, u"backup"_s, Wall{}, Wall(2000000000s)};
    if (dice.rarely(14))
        marks.downtime = Downtime{u"dba"_s, kLostInRecovery.toString(), Wall{}, Wall(2000000000s)};
    if (dice.rarely(14))
        marks.tags.insert(kFenceTag.toString(), u"dba"_s);
    if (dice.rarely(14))
        marks.inMaintenance = true;
}

void addChannel(Server &server, Dice &dice)
{
    Replication other = server.instance.replication;
    other.channel = u"extra"_s;
    other.master = keyOf(u"x"_s);
    other.retrievedGtid.clear();
    other.ioThread = dice.oneIn(3) ? ThreadState::Stopped : ThreadState::Running;
    server.instance.otherChannels << other;
}

/// Transactions of its own, logs that are gone, and where its logs begin.
void changeLogs(Server &server, Kind kind, Dice &dice)
{
    Instance &instance = server.instance;
    if (kind == Kind::Coordinates)
        return;
    if (dice.rarely(9) && kind == Kind::MySql) {
        instance.gtidErrant = ServerBuilder::uuid(int(instance.serverId)) + u":1-2"_s;
        instance.gtidExecuted += u',' + instance.gtidErrant;
    }
    if (dice.oneIn(6)) {
        const QString gone = wroteUntil(kind, 40 + dice.below(60));
        (kind == Kind::MySql ? instance.gtidPurged : instance.gtidLogStart.emplace()) = gone;
    }
}

void silence(Server &server)
{
    Observation &seen = server.observation;
    seen.contact = Contact::Unreachable;
    seen.failingSince = seen.lastSent = at(1s);
    seen.errorNumber = 2003;
    seen.errorText = u"error 2003"_s;
}

} // namespace

Cluster untidyCluster(Dice &dice)
{
    const QStringList names{u"b"_s, u"c"_s, u"d"_s, u"e"_s, u"f"_s};
    const Kind kind = dice.oneIn(3) ? Kind::Coordinates : dice.oneIn(2) ? Kind::MariaDb : Kind::MySql;
    FleetBuilder fleet;
    place(fleet.master(u"a"_s), kind, {});
    std::map<QString, Progress> reached{{u"a"_s, {}}};
    const int count = 2 + dice.below(4);
    for (int i = 0; i < count; ++i) {
        const QString above = i > 0 && dice.oneIn(3) ? names.at(dice.below(i)) : u"a"_s;
        Progress progress;
        progress.received = std::max(50, reached.at(above).applied - (dice.oneIn(3) ? dice.below(4) : 0));
        progress.applied = std::max(50, progress.received - (dice.oneIn(3) ? dice.below(9) : 0));
        reached[names.at(i)] = progress;
        place(fleet.replica(names.at(i), above), kind, progress);
    }
    if (dice.oneIn(7))
        fleet.find(u"a"_s).below(u"b"_s).with([](Server &a) { a.isCoMaster = true; });
    Cluster cluster = fleet.cluster();
    const bool isFenced = dice.oneIn(12);
    const bool hasGroup = dice.oneIn(12);
    for (ServerPtr &one : cluster.servers) {
        Server server = *one;
        if (isFenced && server.key() == keyOf(u"a"_s))
            server.marks.tags.insert(kFenceTag.toString(), u"dba"_s);
        if (hasGroup && server.depth < 2) {
            server.instance.group.name = u"group"_s;
            server.instance.group.memberState = u"ONLINE"_s;
            server.instance.group.members = {keyOf(u"a"_s), keyOf(u"b"_s), keyOf(u"c"_s)};
            server.instance.group.primary = keyOf(u"a"_s);
        }
        const bool isReplica = server.instance.isReplica();
        server.isCoMaster = server.isCoMaster || (cluster.servers.first()->isCoMaster && server.key() == keyOf(u"b"_s));
        changeSettings(server.instance, dice);
        if (isReplica)
            changeLink(server.instance.replication, dice);
        mark(server, dice);
        changeLogs(server, kind, dice);
        if (isReplica && dice.rarely(12))
            addChannel(server, dice);
        if (isReplica && dice.rarely(14))
            silence(server);
        one = std::make_shared<const Server>(std::move(server));
    }
    return cluster;
}

FleetSnapshot untidyFleet(const Cluster &cluster, Dice &dice)
{
    if (!dice.oneIn(3))
        return snapshotOf(cluster);
    const Instance master = cluster.servers.first()->instance;
    const Kind kind = master.version.isMariaDb() ? Kind::MariaDb
        : master.supportsMySqlGtid()             ? Kind::MySql
                                                 : Kind::Coordinates;
    FleetBuilder alone;
    place(alone.master(u"z"_s), kind, {kWritten, kWritten - dice.below(3)});
    if (dice.oneIn(2))
        place(alone.replica(u"y"_s), kind, {kWritten - dice.below(4), kWritten - 4});
    Cluster former = alone.cluster();
    for (ServerPtr &one : former.servers) {
        Server server = *one;
        server.instance.serverId += 8;
        server.instance.serverUuid =
            kind == Kind::MariaDb ? QString() : ServerBuilder::uuid(int(server.instance.serverId));
        if (kind == Kind::MySql && dice.oneIn(4))
            server.instance.gtidExecuted += u",%1:1"_s.arg(server.instance.serverUuid);
        server.instance.readOnly = dice.oneIn(2);
        mark(server, dice);
        if (dice.oneIn(6))
            silence(server);
        one = std::make_shared<const Server>(std::move(server));
    }
    FleetSnapshot fleet = snapshotOf(former);
    Cluster now = cluster;
    now.formerNames = {former.name};
    fleet.clusters.insert(now.name, std::make_shared<const Cluster>(now));
    for (const ServerPtr &one : cluster.servers)
        fleet.servers.insert(one->key(), one);
    return fleet;
}

Cluster afterDeathOf(const Cluster &cluster, const InstanceKey &dead)
{
    Cluster after = cluster;
    for (ServerPtr &one : after.servers) {
        Server server = *one;
        Replication &link = server.instance.replication;
        if (server.key() == dead) {
            silence(server);
        } else if (link.master == dead && link.ioThread != ThreadState::Stopped) {
            link.ioThread = ThreadState::Other;
            link.lastIoErrno = 2003;
        }
        one = std::make_shared<const Server>(std::move(server));
    }
    return after;
}

Policy anyPolicy(Dice &dice)
{
    Policy policy;
    const auto turn = [&](std::initializer_list<bool *> settings) {
        for (bool *one : settings)
            *one = dice.oneIn(6) ? !*one : *one;
    };
    turn({&policy.recoverNonWriteableMaster, &policy.hasHooksBeforeFailover, &policy.promoteOtherCoMaster,
          &policy.detachPromoted, &policy.hasHooksToRebuild, &policy.hasHooksToFetch, &policy.verifyReplicationFilters,
          &policy.preventCrossDataCenter, &policy.preventCrossRegion, &policy.failPromotionIfNotApplied,
          &policy.applyPromotion, &policy.detachLostReplicas, &policy.useSuperReadOnly, &policy.enforceExactSemiSync});
    if (dice.oneIn(8))
        policy.mostLostTransactions = dice.below(3);
    if (dice.oneIn(8))
        policy.failPromotionOnLagMinutes = 10;
    if (dice.oneIn(8))
        policy.promotionIgnoreHosts = {QRegularExpression(u"^c"_s)};
    if (dice.oneIn(5))
        policy.pseudoGtid = PseudoGtidRules();
    return policy;
}

} // namespace baton::test
