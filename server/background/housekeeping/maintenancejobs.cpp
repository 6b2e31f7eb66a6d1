// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/maintenancejobs.h"

#include "model/durability/serverrecord.h"
#include "model/membership/memberidentity.h"
#include "model/planning/changes/rejoining.h"
#include "model/topology/clusternaming.h"
#include "model/topology/restoredservers.h"
#include "server/core/log.h"
#include "server/store/decisions/decisions.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/nametable.h"

namespace baton {

namespace {

/// Relay and binary log samples are for searches in the newest past only (upstream's constant).
constexpr Duration kKeepCoordinates = std::chrono::minutes(4);

QList<CoordinatesTable::Stuck> stuckMasters(const FleetSnapshot &fleet, Mono now, Wall wall)
{
    QList<CoordinatesTable::Stuck> stuck;
    for (const ServerPtr &server : fleet.servers) {
        const Mono since = server->observation.semiSyncStuckSince;
        if (since == kNever)
            continue;
        // Whole seconds, as in the table, so that the same lock gives the same row.
        const Wall first = std::chrono::floor<std::chrono::seconds>(wall - (now - since));
        stuck.append({server->key(), server->instance.binlog, first});
    }
    std::sort(stuck.begin(), stuck.end(), [](const auto &a, const auto &b) { return a.key < b.key; });
    return stuck;
}

/// Servers that have answered this process, and have not been failing for as long as
/// `keepUnseen` since. By the monotonic clock, because the time of day may jump.
QSet<InstanceKey> seenLately(const FleetSnapshot &fleet, Mono now, Duration keepUnseen)
{
    QSet<InstanceKey> seen;
    for (const ServerPtr &server : fleet.servers) {
        const Observation &known = server->observation;
        if (known.lastAnswered != kNever && (known.failingSince == kNever || now - known.failingSince < keepUnseen))
            seen.insert(server->key());
    }
    return seen;
}

bool sameLocks(const QList<CoordinatesTable::Stuck> &a, const QList<CoordinatesTable::Stuck> &b)
{
    return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const auto &one, const auto &other) {
        return one.key == other.key && one.binlog == other.binlog;
    });
}

using StoredNames = QHash<QString, ClusterNameTable::Name>;

/// Whether an alias was stored for a replica of the cluster after the last probe of its master: a switchover may have promoted that replica.
bool isRenamedSinceProbe(const Cluster &cluster, const StoredNames &aliases)
{
    constexpr Duration kStoredPrecision = 1s;
    constexpr Duration kMarksDelay = 10s;
    const ServerPtr master = cluster.master();
    const bool awaitsFailover = !master->observation.valid() && !isLostInRecovery(master->marks);
    return std::any_of(cluster.servers.cbegin(), cluster.servers.cend(), [&](const ServerPtr &server) {
        const auto stored = aliases.constFind(server->key().toString());
        // A dead master has no further probe. If the replica stays below it, its promotion was rolled back.
        const Wall probed = std::max(master->observation.lastSeenWall,
                                     awaitsFailover ? server->observation.lastSeenWall - kMarksDelay : Wall{});
        // A replica that was found before its master has had its own name as an alias for a moment.
        return stored != aliases.cend() && stored.key() != cluster.name && stored.key() != stored->name
            && probed < stored->at + kStoredPrecision;
    });
}

/// Whether the tree's root may have been promoted, and the alias is still stored under the name of a relative.
bool awaitsAlias(const Cluster &tree, const StoredNames &aliases)
{
    const ClusterMember *root = memberOf(tree, tree.master()->key());
    const auto hasAlias = [&aliases](const ServerPtr &one) {
        const auto stored = aliases.constFind(one->key().toString());
        return stored != aliases.cend() && stored->name != stored.key();
    };
    return root && root->standing == MemberStanding::Replica && std::ranges::any_of(tree.relatives, hasAlias);
}

/// Whether a tree gets the alias that it suggests from `holder`, the server for which that is stored. Within a cluster, the alias follows
/// the recorded master. An unrelated tree gets it only from a master that is no longer in use.
bool mayTakeAlias(const Cluster &tree, const Server &holder, const FleetSnapshot &fleet)
{
    const ServerPtr root = tree.master();
    const ClusterPtr held = fleet.clusterOf(holder.key());
    if (tree.find(holder.key()))
        return true;
    if (tree.record && held->record && familyOf(*tree.record) == familyOf(*held->record))
        return tree.record == held->record && tree.find(tree.record->master) && root->observation.valid()
            && !root->instance.readOnly;
    if (isLostInRecovery(holder.marks) || holder.instance.suggestedClusterAlias != root->instance.suggestedClusterAlias)
        return true;
    const auto responds = [](const ServerPtr &one) { return one->observation.valid(); };
    const bool isInUse = !holder.instance.isReplica() && (!holder.instance.readOnly || durabilityOf(holder))
        && std::ranges::any_of(held->replicasOf(holder.key()), responds);
    const bool mayBeEmpty = held->record && tree.servers.size() == 1
        && (gtidSourcesOf(root->instance).isEmpty() || !isSameMember(holder.instance, root->instance));
    return !root->instance.readOnly && !isInUse && !mayBeEmpty;
}

/// Whether the tree has left a cluster to which a person has given an alias. What it suggests is then the alias that was overridden.
bool isPartOfRenamed(const Cluster &tree, const QHash<QString, QString> &overrides)
{
    // During a change of master, the alias may be stored under another name than the one that its tree has.
    const auto isRenamed = [&overrides](const ServerPtr &one) { return overrides.contains(one->key().toString()); };
    return tree.record && (!tree.find(tree.record->master) || !tree.record->splitFrom.isEmpty())
        && !overrides.contains(tree.name) && std::ranges::any_of(tree.relatives, isRenamed);
}

} // namespace

MaintenanceJobs::MaintenanceJobs(MaintenanceParts parts, const MaintenanceRules &rules)
    : m_parts(std::move(parts))
    , m_rules(std::make_shared<const MaintenanceRules>(rules))
{
}

void MaintenanceJobs::reconfigure(const MaintenanceRules &rules)
{
    m_rules.set(std::make_shared<const MaintenanceRules>(rules));
}

Status MaintenanceJobs::begin()
{
    BATON_TRY(names, NameTable(m_parts.database).resolves());
    m_parts.names.load(names);
    return Done{};
}

void MaintenanceJobs::tick(bool leads)
{
    const Status done = run(leads);
    const QString trouble = done.ok() ? Phrase() : done.error().message;
    if (!trouble.isEmpty() && trouble != m_trouble)
        logWarning(QStringLiteral("Names and histories cannot be kept up to date: %1").arg(trouble));
    m_trouble = trouble;
}

Status MaintenanceJobs::run(bool leads)
{
    BATON_CHECK(keepNames());
    BATON_CHECK(repeatRenames(leads));
    if (leads)
        BATON_CHECK(keepStuckMasters());
    else
        m_stuckKnown = false; // another node keeps them now
    const Mono now = m_parts.clock.now();
    const bool decides = leads && !rules()->noop;
    // A new cluster gets its alias as soon as its servers have suggested one.
    if (const qsizetype clusters = m_parts.watch.fleet()->clusters.size();
        std::exchange(m_clusters, clusters) < clusters)
        m_hurriesUntil = now + rules()->poll;
    if (now >= m_nextPoll || now < m_hurriesUntil) {
        m_nextPoll = now + rules()->poll;
        for (const Chore chore :
             {&MaintenanceJobs::moveOverrides, &MaintenanceJobs::keepAliases, &MaintenanceJobs::keepDomains,
              &MaintenanceJobs::keepPromotionRules, &MaintenanceJobs::untagVerifiedServers}) {
            if (decides)
                BATON_CHECK((this->*chore)());
        }
    }
    if (now < m_nextMinute || !leads)
        return Done{};
    m_nextMinute = now + std::chrono::minutes(1);
    for (const Chore chore :
         {&MaintenanceJobs::recordCoordinates, &MaintenanceJobs::expireNames, &MaintenanceJobs::forgetUnseen,
          &MaintenanceJobs::forgetDifferentlyResolved, &MaintenanceJobs::snapshotTopologies})
        BATON_CHECK((this->*chore)());
    return Done{};
}

Status MaintenanceJobs::keepNames()
{
    QStringList hosts;
    const FleetPtr fleet = m_parts.watch.fleet();
    for (const ServerPtr &server : fleet->servers)
        hosts << server->key().host;
    m_parts.names.lookAfterAddresses(hosts);
    NameTable table(m_parts.database);
    BATON_CHECK(table.saveResolves(m_parts.names.takeLearned()));
    return table.saveAddresses(m_parts.names.takeAddresses(), m_parts.clock.wall());
}

/// On the active node alone, because two nodes would replace each other's rows. Rows of a
/// former process are replaced at the first tick, because observations are this process's own.
Status MaintenanceJobs::keepStuckMasters()
{
    const auto stuck = stuckMasters(*m_parts.watch.fleet(), m_parts.clock.now(), m_parts.clock.wall());
    if (m_stuckKnown && sameLocks(stuck, m_stuck))
        return Done{};
    BATON_CHECK(CoordinatesTable(m_parts.database).replaceStuck(stuck));
    m_stuck = stuck;
    m_stuckKnown = true;
    return Done{};
}

Status MaintenanceJobs::submit(const Decision &decision)
{
    const Outcome outcome = m_parts.decisions.submit(decision);
    if (outcome.state == Outcome::State::Unknown)
        return Error{ErrorCode::Storage, outcome.message};
    if (!outcome.applied())
        logWarning(QStringLiteral("%1: %2").arg(toString(decision.kind), outcome.message));
    return Done{};
}

/// A cluster is named after its master. When that server replicates from another one now, or
/// has a better name, the alias that people gave to the cluster moves to the new name.
Status MaintenanceJobs::moveOverrides()
{
    BATON_TRY(overrides, ClusterNameTable(m_parts.database).overrides());
    BATON_TRY(aliases, ClusterNameTable(m_parts.database).aliases());
    QHash<QString, QString> superseded;
    const FleetPtr fleet = m_parts.watch.fleet();
    const Wall now = m_parts.clock.wall();
    for (auto it = overrides.cbegin(); it != overrides.cend(); ++it) {
        const ServerPtr master = fleet->clusters.contains(it.key()) ? nullptr : fleet->find(keyFromText(it.key()));
        if (!master || overrides.contains(master->clusterName)
            || isRenamedSinceProbe(*fleet->clusters.value(master->clusterName), aliases))
            continue;
        superseded.insert(it.key(), master->clusterName);
        if (m_superseded.value(it.key()) != master->clusterName)
            continue; // the fleet may not show yet what a recovery has just written
        BATON_CHECK(submit(decision::setClusterAliasOverride(m_parts.originator, now, master->clusterName, *it)));
        BATON_CHECK(submit(decision::setClusterAliasOverride(m_parts.originator, now, it.key(), {})));
    }
    m_superseded = superseded;
    return Done{};
}

/// Registers the clusters' aliases, and renews them long before they expire.
Status MaintenanceJobs::keepAliases()
{
    BATON_TRY(known, ClusterNameTable(m_parts.database).aliases());
    const Wall now = m_parts.clock.wall();
    const FleetPtr fleet = m_parts.watch.fleet();
    BATON_TRY(overrides, ClusterNameTable(m_parts.database).overrides());
    QHash<QString, QString> wanted = suggestedAliases(*fleet), holders;
    for (auto it = known.cbegin(); it != known.cend(); ++it)
        holders.insert(it->name, it.key());
    wanted.removeIf([&](const auto &one) {
        if (one.value() != one.key() && isPartOfRenamed(*fleet->clusters.value(one.key()), overrides))
            return true;
        const QString stored = holders.value(one.value(), one.key());
        const ServerPtr holder =
            stored == one.key() || overrides.contains(one.key()) ? nullptr : fleet->find(keyFromText(stored));
        return holder && !mayTakeAlias(*fleet->clusters.value(one.key()), *holder, *fleet);
    });
    const QStringList suggested = wanted.values();
    for (auto it = wanted.cbegin(); it != wanted.cend(); ++it) {
        const Cluster &cluster = *fleet->clusters.value(it.key());
        if (isRenamedSinceProbe(cluster, known) || (*it == it.key() && awaitsAlias(cluster, known)))
            continue;
        const ClusterNameTable::Name had = known.value(it.key());
        // The cluster's name is used only for want of an alias: one that a recovery carried over stays.
        const bool keeps = *it == it.key() && !had.name.isEmpty() && !suggested.contains(had.name);
        const QString alias = keeps ? had.name : *it;
        if (had.name != alias || had.at < now - rules()->keepUnseen / 4)
            BATON_CHECK(submit(decision::setClusterAlias(m_parts.originator, now, it.key(), alias)));
    }
    return Done{};
}

Status MaintenanceJobs::keepDomains()
{
    BATON_TRY(known, ClusterNameTable(m_parts.database).domains());
    const Wall now = m_parts.clock.wall();
    const FleetPtr fleet = m_parts.watch.fleet();
    for (const ServerPtr &server : fleet->servers) {
        const QString domain = server->instance.clusterDomain;
        // A former master's own tables are out of date: its successor has the domain now.
        if (domain.isEmpty() || server->depth != 0 || isLostInRecovery(server->marks)
            || successorOf(*fleet, server->key()))
            continue;
        const ClusterNameTable::Name had = known.value(server->clusterName);
        if (had.name != domain || had.at < now - rules()->nameExpiry / 2)
            BATON_CHECK(submit(decision::setClusterDomain(m_parts.originator, now, server->clusterName, domain)));
    }
    return Done{};
}

/// Renews the rules that DetectPromotionRuleQuery returns, so that they do not expire while it does.
Status MaintenanceJobs::keepPromotionRules()
{
    const Mono now = m_parts.clock.now();
    const FleetPtr fleet = m_parts.watch.fleet();
    for (const ServerPtr &server : fleet->servers) {
        const QString text = server->instance.detectedPromotionRule;
        const auto rule = parsePromotionRule(text);
        if (text.isEmpty() || !rule.ok())
            continue;
        Registered &last = m_registered[server->key()];
        const bool holds = server->marks.promotionRule == *rule;
        if (holds && last.rule == text && now - last.at < rules()->candidateExpiry / 2)
            continue;
        BATON_CHECK(
            submit(decision::registerCandidate(m_parts.originator, m_parts.clock.wall(), server->key(), *rule)));
        last = {text, now};
    }
    return Done{};
}

Status MaintenanceJobs::untagVerifiedServers()
{
    for (const InstanceKey &key : verifiedAgain(*m_parts.watch.fleet())) {
        BATON_CHECK(
            submit(decision::deleteTag(m_parts.originator, m_parts.clock.wall(), key, kUnverifiedTag.toString())));
        logInfo(QStringLiteral("%1 is part of its cluster again, so its tag %2 is removed.")
                    .arg(key.toString(), kUnverifiedTag));
    }
    return Done{};
}

Status MaintenanceJobs::recordCoordinates()
{
    CoordinatesTable table(m_parts.database);
    const Wall now = m_parts.clock.wall();
    QList<ServerPtr> seen;
    const FleetPtr fleet = m_parts.watch.fleet();
    for (const ServerPtr &server : fleet->servers) {
        if (server->observation.valid())
            seen << server;
    }
    constexpr qsizetype kMostRows = 300; // of one transaction, for which a failover would have to wait
    for (qsizetype from = 0; from < seen.size(); from += kMostRows) {
        m_parts.watch.routinePause().wait();
        BATON_CHECK(table.record(seen.mid(from, kMostRows), now));
    }
    m_parts.watch.routinePause().wait();
    return table.purge(now - kKeepCoordinates);
}

Status MaintenanceJobs::expireNames()
{
    const Wall now = m_parts.clock.wall();
    NameTable names(m_parts.database);
    BATON_CHECK(names.expireResolves(now - 2 * rules()->nameExpiry));
    BATON_CHECK(names.expireVirtualNames(now - rules()->nameExpiry));
    ClusterNameTable clusters(m_parts.database);
    BATON_CHECK(clusters.expireDomains(now - rules()->nameExpiry));
    return clusters.expireAliases(now - rules()->keepUnseen);
}

Status MaintenanceJobs::forgetUnseen()
{
    const QSet<InstanceKey> seen = seenLately(*m_parts.watch.fleet(), m_parts.clock.now(), rules()->keepUnseen);
    BATON_TRY(forgotten,
              InstanceTable(m_parts.database).forgetUnseen(m_parts.clock.wall() - rules()->keepUnseen, seen));
    if (forgotten > 0)
        logInfo(QStringLiteral("%1 servers were not seen for too long and are forgotten (UnseenInstanceForgetHours).")
                    .arg(forgotten));
    return Done{};
}

/// Forgets servers under outdated names: they do not answer, and the name now leads to another server that does.
Status MaintenanceJobs::forgetDifferentlyResolved()
{
    const FleetPtr fleet = m_parts.watch.fleet();
    for (const ServerPtr &server : fleet->servers) {
        const Contact contact = server->observation.contact;
        if (server->observation.valid() || contact == Contact::Never || contact == Contact::Alive)
            continue;
        const HostnameResolver::Found found = m_parts.names.resolve(server->key());
        const ServerPtr other = m_parts.watch.fleet()->find(found.key);
        if (!found.settled || found.key == server->key() || !other || !other->observation.valid())
            continue;
        logInfo(QStringLiteral("%1 does not respond and is called %2 now: forgetting the old name.")
                    .arg(server->key().toString(), found.key.toString()));
        renamed(server->key(), found.key);
        m_parts.watch.forget(server->key());
    }
    return Done{};
}

Status MaintenanceJobs::snapshotTopologies()
{
    if (rules()->snapshotEvery <= Duration::zero())
        return Done{};
    TopologyHistory history(m_parts.database);
    BATON_TRY(times, history.times());
    const Wall now = m_parts.clock.wall();
    if (!times.isEmpty() && now - times.last() < rules()->snapshotEvery)
        return Done{};
    BATON_CHECK(history.snapshot(now));
    return Done{};
}

void MaintenanceJobs::renamed(const InstanceKey &was, const InstanceKey &now)
{
    const bool wasTwo = m_parts.watch.fleet()->servers.contains(now); // both names were known until now
    m_parts.store.drop({was});
    m_parts.store.post([this, was, now, wasTwo] {
        if (const Status moved = DecisionTable(m_parts.database).rename(was, now, wasTwo); !moved)
            logWarning(
                moved.error()
                    .within(
                        QStringLiteral("The downtime, tags and promotion rule of %1 stay there").arg(was.toString()))
                    .message);
        if (m_parts.database.isReplicated())
            m_newRenames.post({was, now, wasTwo, m_parts.clock.now() + 1h});
        const Status forgotten = InstanceTable(m_parts.database).forget(was);
        if (!forgotten.ok() && forgotten.error().code != ErrorCode::NotFound)
            logWarning(forgotten.error().message);
    });
}

/// Each raft node notices a new name once, and at its own time: perhaps while none of them leads. Without marks to move, a rename costs no
/// entry in the log.
Status MaintenanceJobs::repeatRenames(bool leads)
{
    const FleetPtr fleet = m_parts.watch.fleet();
    while (const std::optional<Rename> rename = m_newRenames.tryTake())
        m_renames << *rename;
    m_renames.removeIf(
        [&](const Rename &one) { return m_parts.clock.now() > one.until || fleet->servers.contains(one.was); });
    for (const Rename &one : leads ? m_renames : QList<Rename>())
        BATON_CHECK(DecisionTable(m_parts.database).rename(one.was, one.now, one.wasTwo));
    return Done{};
}

} // namespace baton
