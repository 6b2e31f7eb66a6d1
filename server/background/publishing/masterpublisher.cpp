// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/masterpublisher.h"

#include "model/membership/relatives.h"
#include "server/core/log.h"

namespace baton {

/// While a cluster is being discovered, its alias is not known yet, and a replica may look like its master.
constexpr Duration kNewcomerWait = 3s;
/// For a cluster without an alias, which may get one at the next poll.
constexpr Duration kNamelessWait = 12s;
constexpr Duration kAddressesEvery = 3s;
constexpr Duration kAddressesPerServer = 1ms;
/// A node delivers its own promotion for so long even if it does not lead: a failover goes on when the lease ends with the backend.
constexpr Duration kPromotionIsNews = 10s;
/// A node that has not read the entries for so long may have missed a change.
constexpr Duration kEntriesTrusted = 3s;
/// A failover may end on another node. A master that takes writes so long after its beginning is not being replaced.
constexpr Duration kLongestWithdrawal = 10s;
/// For so long a proxy that has just begun to hang holds up a failover.
constexpr Duration kWithdrawalWait = 250ms;

MasterPublisher::MasterPublisher(Parts parts, const Options &options)
    : m_parts(std::move(parts))
    , m_prefix(options.prefix)
{
    const DestinationSync::Sender sender{[this] { return mayDeliver(); },
                                         [this] { return m_parts.leadership().ledTerm; }};
    for (const DestinationSpec &spec : options.destinations)
        m_destinations.push_back(std::make_shared<DestinationSync>(spec, sender));
}

bool MasterPublisher::mayDeliver() const
{
    const bool hasJustPromoted = std::chrono::abs(m_parts.clock.wall() - m_promoted.load()) < kPromotionIsNews;
    return m_parts.leads() || (hasJustPromoted && !m_parts.leadership().isSuperseded);
}

void MasterPublisher::publish(Event event)
{
    if (const auto *step = std::get_if<event::RecoveryStep>(&event); step && step->replaces.isValid())
        followPromotion(*step);
    else if (step && step->step.step.kind != StepKind::RunHooks)
        withdraw(step->step.recoveryUid);
    else if (const auto *recovery = std::get_if<event::RecoveryBegun>(&event))
        begin(recovery->recovery.uid, recovery->plan);
    else if (const auto *change = std::get_if<event::ChangeBegun>(&event))
        begin(change->uid, change->plan);
    else if (const auto *recovered = std::get_if<event::RecoveryEnded>(&event))
        end(recovered->recovery.uid, recovered->recovery.oldMaster,
            recovered->undone && !recovered->recovery.successful);
    else if (const auto *changed = std::get_if<event::ChangeEnded>(&event))
        end(changed->uid, changed->plan.oldMaster, changed->undone && !changed->successful);
}

void MasterPublisher::begin(const QString &uid, const Plan &plan)
{
    // A switchover needs no withdrawal: its master is read-only before the new one takes writes.
    const bool isFailover = plan.successor.isValid() && plan.successor != plan.oldMaster && !plan.isSwitch();
    const ClusterPtr cluster = m_parts.fleet()->clusterOf(plan.oldMaster);
    const std::lock_guard lock(m_mutex);
    m_replacements.insert(uid, {plan.oldMaster, cluster, isFailover});
}

void MasterPublisher::withdraw(const QString &uid)
{
    const std::lock_guard lock(m_mutex);
    const auto failover = m_replacements.find(uid);
    if (failover == m_replacements.end() || !std::exchange(failover->isToWithdraw, false))
        return;
    for (Entry &entry : m_entries) {
        if (entry.value.master != failover->oldMaster)
            continue;
        if (!entry.withdrawnUntil)
            failover->withdrawn << entry.value.name;
        entry.withdrawnUntil = m_parts.clock.now() + kLongestWithdrawal;
        entry.isRestored = false;
    }
    deliver();
}

/// Without a rollback a candidate may have been promoted, so the old master stays withdrawn.
void MasterPublisher::end(const QString &uid, const InstanceKey &master, bool isRolledBack)
{
    const std::lock_guard lock(m_mutex);
    const bool beganElsewhere = !m_replacements.contains(uid);
    const QStringList withdrawn = m_replacements.take(uid).withdrawn;
    for (Entry &entry : m_entries) {
        if (entry.value.master != master)
            continue;
        if (isRolledBack && (beganElsewhere || withdrawn.contains(entry.value.name))) {
            entry.withdrawnUntil.reset();
            entry.isRestored = true;
        } else if (entry.withdrawnUntil) {
            entry.withdrawnUntil = m_parts.clock.now();
        }
    }
    deliver();
    m_parts.tickSoon(); // the cluster's alias has moved in the backend
}

void MasterPublisher::awaitWithdrawal(const InstanceKey &master) const
{
    const auto deadline = DestinationSync::Steady::now() + kWithdrawalWait;
    std::unique_lock lock(m_mutex);
    const PublishedMasters entries = m_wantedWithdrawing.entries;
    const auto destinations = m_destinations;
    lock.unlock();
    for (const PublishedMaster &entry : entries) {
        if (!entry.isWithdrawn || entry.master != master)
            continue;
        for (const auto &destination : destinations) {
            if (destination->spec().withdraws && !destination->awaitDelivery(entry, deadline))
                logWarning(
                    QStringLiteral("%1 has not taken %2 out of service within %3; the failover goes on.")
                        .arg(destination->states().first().name, master.toString(), toHumanText(kWithdrawalWait)));
        }
    }
}

void MasterPublisher::followPromotion(const event::RecoveryStep &step)
{
    {
        const std::lock_guard lock(m_mutex);
        for (const QString &name : m_entries.keys()) {
            // By the step's own time: a process that was suspended since must not outrank later failovers.
            if (m_entries[name].value.master != step.replaces)
                continue;
            const bool isFailover = m_entries[name].withdrawnUntil.has_value();
            change(name, step.step.step.target, step.step.started);
            if (isFailover && step.replaces != step.step.step.target)
                m_entries[name].failed = step.replaces;
        }
        if (const QString name = nameToAdd(step); !name.isEmpty())
            change(name, step.step.step.target, step.step.started);
        m_promoted = step.step.started;
        deliver();
    }
    m_parts.tickSoon();
}

bool MasterPublisher::isPublished(const InstanceKey &master) const
{
    return std::any_of(m_entries.cbegin(), m_entries.cend(),
                       [&master](const Entry &entry) { return entry.isConfirmed && entry.value.master == master; });
}

/// The name of the promotion's cluster, if it has no entry yet or one that has missed an earlier change.
QString MasterPublisher::nameToAdd(const event::RecoveryStep &step) const
{
    const ClusterPtr before = m_replacements.value(step.step.recoveryUid).cluster;
    const ClusterPtr cluster = before ? before : m_parts.fleet()->clusterOf(step.replaces);
    const ServerPtr old = cluster ? cluster->find(step.replaces) : nullptr;
    if (!old || (old->depth > 0 && !old->isCoMaster))
        return {};
    const QString name = cluster->alias.isEmpty() ? cluster->name : cluster->alias;
    const InstanceKey &promoted = step.step.step.target;
    if (!m_entries.contains(name)) // the backend may have one that was not read yet
        return m_read == kNever || (name == cluster->name && isPublished(promoted)) ? QString() : name;
    const PublishedMaster entry = m_entries.value(name).value;
    const ServerPtr published = cluster->find(entry.master);
    const bool isOlder = entry.generation < nextGeneration(0, step.step.started);
    return isOlder && published && published->key() != promoted && published->instance.readOnly ? name : QString();
}

void MasterPublisher::change(const QString &name, const InstanceKey &master, Wall decided)
{
    Entry &entry = m_entries[name];
    if (entry.value.master != master)
        logInfo(QStringLiteral("The published master of %1 is %2.").arg(name, master.toString()));
    const InstanceKey predecessor = entry.value.master;
    const HostAddresses addresses = m_addresses.value(master.host);
    entry = {{name, master, nextGeneration(entry.value.generation, decided), addresses.ipv4, addresses.ipv6},
             m_parts.clock.now(),
             true,
             false};
    entry.predecessor = predecessor;
}

void MasterPublisher::tick(bool leads)
{
    // Taken before all evidence, so that what a suspended process decides afterwards is older than what others did meanwhile.
    const Wall decided = m_parts.clock.wall();
    const Mono asked = m_parts.clock.now();
    const Result<PublishedMasters> recorded = m_table.masters();
    if (!recorded.ok())
        return; // BackendSync reports a backend that is away
    readAddresses();
    {
        const std::lock_guard lock(m_mutex);
        m_read = asked;
        adopt(*recorded, leads);
        if (leads && m_parts.leads()) {
            followFleet(*m_parts.fleet(), decided);
            followAddresses(decided);
        } else {
            m_doubts.clear();
            m_newcomers.clear();
            for (Entry &entry : m_entries) {
                entry.isConfirmed = entry.isRestored = entry.isHeld = false;
                entry.withdrawnUntil.reset();
                entry.failed = {};
            }
        }
        deliver();
    }
    record(leads);
}

static ServerNameIndex namesIn(const FleetSnapshot &fleet, const QHash<QString, HostAddresses> &known)
{
    QHash<QString, QStringList> addresses;
    for (const HostAddresses &one : known)
        addresses.insert(one.host, {one.ipv4, one.ipv6});
    return {fleet, addresses};
}

void MasterPublisher::readAddresses()
{
    if (m_parts.clock.now() < m_addressesDue)
        return;
    const Result<QList<HostAddresses>> all = NameTable(m_parts.database).addresses();
    if (!all.ok())
        return;
    m_addressesDue = m_parts.clock.now()
        + std::max<Duration>(kAddressesEvery, m_parts.fleet()->servers.size() * kAddressesPerServer);
    QHash<QString, HostAddresses> addresses;
    for (const HostAddresses &one : *all)
        addresses.insert(one.host, one);
    // Made and destroyed without the lock, which a failover needs.
    ServerNameIndex names = namesIn(*m_parts.fleet(), addresses);
    const std::lock_guard lock(m_mutex);
    m_addresses.swap(addresses);
    std::swap(m_names, names);
}

void MasterPublisher::adopt(const PublishedMasters &recorded, bool leads)
{
    QList<InstanceKey> unseen;
    for (const PublishedMaster &value : recorded) {
        Entry &entry = m_entries[value.name];
        if (value.generation < entry.value.generation || value == entry.value)
            continue;
        if (entry.since != kNever && entry.value.master != value.master)
            unseen << value.master << entry.value.master;
        const InstanceKey predecessor = entry.value.master;
        entry = {value, m_parts.clock.now(), false, true};
        entry.predecessor = predecessor;
    }
    for (Entry &entry : m_entries) {
        if (leads)
            entry.isRecorded = recorded.value(entry.value.name) == entry.value;
    }
    if (leads && !unseen.isEmpty())
        m_parts.probeSoon(unseen);
}

void MasterPublisher::followFleet(const FleetSnapshot &fleet, Wall decided)
{
    const WriterClaims claims(fleet);
    Findings found;
    // Every name follows the cluster that it leads into, also one that the cluster no longer has, and also from an old master that
    // stands apart.
    for (const QString &name : m_entries.keys()) {
        if (const ClusterPtr tree = fleet.clusterOf(fleet.keyOf(m_entries[name].value.master)))
            followName(claims, *(name == tree->alias ? tree : homeOf(fleet, tree)), name, decided, found);
    }
    found.doubts.clear();
    for (const ClusterPtr &cluster : fleet.clusters) {
        followName(claims, *cluster, cluster->alias.isEmpty() ? cluster->name : cluster->alias, decided, found);
        // Applications know a cluster without an alias by the name of an earlier master.
        for (const QString &name : cluster->formerNames) {
            if (m_entries.contains(name))
                followName(claims, *cluster, name, decided, found);
        }
    }
    m_newcomers = found.newcomers;
    bool lacksNames = false;
    for (Entry &entry : m_entries) {
        const ServerPtr master = fleet.find(entry.value.master);
        const bool writes = claims.isWriter(entry.value.master);
        if (writes && !entry.isConfirmed)
            lacksNames = true;
        if (entry.predecessor.isValid() && isPublished(entry.predecessor)) // it is another cluster's by now
            entry.predecessor = {};
        const ServerPtr failed = fleet.find(entry.failed);
        if (!failed || isPublished(entry.failed)
            || (failed->observation.valid() && failed->instance.readOnly && failed->instance.isReplicating()))
            entry.failed = {};
        // A running plan records its candidate before the promotion, and sees to the entry itself.
        const auto replacesIt = [&entry](const Replacement &one) { return one.oldMaster == entry.value.master; };
        entry.isOutdated = claims.isOutdated(entry.value) && std::ranges::none_of(m_replacements, replacesIt);
        entry.isConfirmed = master && (entry.isConfirmed || writes);
        if (writes && entry.withdrawnUntil && master->observation.lastComplete >= *entry.withdrawnUntil)
            entry.withdrawnUntil.reset();
    }
    if (lacksNames)
        m_names = namesIn(fleet, m_addresses);
    noteDoubts(found.doubts);
}

void MasterPublisher::followName(const WriterClaims &claims, const Cluster &cluster, const QString &name, Wall decided,
                                 Findings &found)
{
    const Entry entry = m_entries.value(name);
    const WriterClaims::Verdict verdict = claims.judge(cluster, entry.value.master, entry.since);
    if (!verdict.doubt.isEmpty())
        found.doubts.insert(name, verdict.doubt);
    if (!verdict.writer.isValid())
        return;
    const Mono now = m_parts.clock.now();
    const Newcomer before = m_newcomers.value(name);
    const Mono since = before.writer == verdict.writer ? before.since : now;
    const bool isNew = !entry.value.master.isValid() && (name == cluster.name || !isPublished(verdict.writer));
    if (isNew && now - since < (name == cluster.name ? kNamelessWait : kNewcomerWait))
        found.newcomers.insert(name, {verdict.writer, since});
    else
        change(name, verdict.writer, decided);
}

/// A master may get another address under the same name.
void MasterPublisher::followAddresses(Wall decided)
{
    for (Entry &entry : m_entries) {
        const auto known = m_addresses.constFind(entry.value.master.host);
        if (!entry.isConfirmed || known == m_addresses.cend()
            || (known->ipv4 == entry.value.ipv4 && known->ipv6 == entry.value.ipv6))
            continue;
        entry.value.ipv4 = known->ipv4;
        entry.value.ipv6 = known->ipv6;
        entry.value.generation = nextGeneration(entry.value.generation, decided);
        entry.isRecorded = false;
    }
}

void MasterPublisher::noteDoubts(const QMap<QString, QString> &doubts)
{
    for (const auto &[name, doubt] : doubts.asKeyValueRange()) {
        // Without destinations, the analysis says all that matters of two writers.
        if (m_doubts.value(name) != doubt && !m_destinations.empty())
            logWarning(QStringLiteral("The published master of %1 is left as it is, because %2. Make the wrong one "
                                      "read-only, or publish the right one: submit-masters-to-kv-stores.")
                           .arg(name, doubt));
    }
    m_doubts = doubts;
}

void MasterPublisher::setReaders(const Readers &readers)
{
    const std::lock_guard lock(m_mutex);
    if (std::exchange(m_readers, readers) == readers)
        return;
    deliver();
}

PublishedMaster MasterPublisher::withReaders(const Entry &entry) const
{
    PublishedMaster value = entry.value;
    value.readers = m_readers.value(value.name);
    if (value.readers.removeOne(entry.failed) && value.readers.isEmpty())
        value.readers << value.master;
    return value;
}

PublishedMaster MasterPublisher::forProxies(const Entry &entry, const FleetSnapshot &fleet) const
{
    PublishedMaster value = withReaders(entry);
    value.isHeld = entry.isHeld && entry.isConfirmed && !entry.withdrawnUntil;
    value.isWithdrawn = entry.withdrawnUntil.has_value();
    value.onlyRestores = !value.isWithdrawn && !entry.isConfirmed;
    m_names.addTo(value, fleet);
    if (entry.failed.isValid())
        value.replacedNames += m_names.namesOf(entry.failed) - value.replicaNames;
    if (entry.predecessor.isValid())
        value.memberNames += m_names.namesOf(entry.predecessor);
    return value;
}

void MasterPublisher::deliver()
{
    const FleetPtr fleet = m_parts.fleet();
    const bool anyWithdraws = std::any_of(m_destinations.cbegin(), m_destinations.cend(),
                                          [](const auto &one) { return one->spec().needsProxyEntries(); });
    WantedMasters wanted{m_prefix, {}}, withdrawing{m_prefix, {}};
    for (const Entry &entry : std::as_const(m_entries)) {
        if (entry.isOutdated && !entry.withdrawnUntil)
            continue;
        if (entry.isConfirmed && !entry.isOutdated)
            wanted.entries.insert(entry.value.name, withReaders(entry));
        if (anyWithdraws && (entry.isConfirmed || entry.withdrawnUntil || entry.isRestored))
            withdrawing.entries.insert(entry.value.name, forProxies(entry, *fleet));
    }
    for (const bool withdraws : {true, false}) {
        const WantedMasters &now = withdraws ? withdrawing : wanted;
        if (std::exchange(withdraws ? m_wantedWithdrawing : m_wanted, now) == now)
            continue;
        const auto shared = std::make_shared<const WantedMasters>(now);
        for (const auto &destination : m_destinations) {
            if (destination->spec().needsProxyEntries() == withdraws)
                destination->want(shared);
        }
    }
}

void MasterPublisher::record(bool leads)
{
    QList<KeyValue> pairs;
    {
        const std::lock_guard lock(m_mutex);
        // If this fails, the leader finds the entry missing at its next tick, or finds the new master in the fleet.
        for (Entry &entry : m_entries) {
            if (!std::exchange(entry.isRecorded, true))
                pairs << KeyValueTable::rowsOf(m_prefix, entry.value);
        }
    }
    if (pairs.isEmpty())
        return;
    const Outcome outcome =
        m_parts.decisions.submit(decision::putKeyValues(m_parts.nodeHost, m_parts.clock.wall(), pairs));
    const QString trouble = outcome.applied() ? QString() : outcome.message;
    if (std::exchange(m_recordTrouble, trouble) != trouble && !trouble.isEmpty() && leads)
        logWarning(QStringLiteral("The published masters cannot be recorded: %1").arg(trouble));
}

void MasterPublisher::reconfigure(const Options &options)
{
    const std::lock_guard lock(m_mutex);
    m_prefix = options.prefix;
}

void MasterPublisher::stop()
{
    decltype(m_destinations) ending; // after the lock is released
    const std::lock_guard lock(m_mutex);
    ending.swap(m_destinations);
    for (const auto &destination : ending)
        destination->finish();
}

PublishingState MasterPublisher::publishing() const
{
    const std::lock_guard lock(m_mutex);
    PublishingState state{{}, m_doubts, {}};
    for (const Entry &entry : m_entries)
        state.entries.insert(entry.value.name, withReaders(entry));
    if (!m_parts.leads()) // a follower does not know how they are
        return state;
    for (const auto &destination : m_destinations) {
        if (!isOnDrainedHost(*destination))
            state.destinations << destination->states();
    }
    return state;
}

/// Invalid for an unknown name; nothing while it is being resolved.
std::optional<InstanceKey> MasterPublisher::serverNamed(const InstanceKey &name)
{
    if (const InstanceKey known = m_names.serverOf(name); known.isValid())
        return known;
    const std::optional<QStringList> addresses = m_lookups.addressesOf(name.host);
    if (!addresses)
        return std::nullopt;
    QSet<InstanceKey> servers;
    for (const QString &address : *addresses)
        servers.insert(m_names.serverOf({address, name.port}));
    servers.remove({});
    return servers.size() == 1 ? *servers.cbegin() : InstanceKey{};
}

void MasterPublisher::warnOfAgentCheck(const QString &text)
{
    constexpr qsizetype kMostWarnings = 200; // the port has no authentication
    if (m_agentWarnings.size() >= kMostWarnings || m_agentWarnings.contains(text))
        return;
    m_agentWarnings.insert(text);
    logWarning(QStringLiteral("HAProxy's agent check names %1. Check agent-send.").arg(text.simplified()));
}

std::optional<bool> MasterPublisher::isMaster(const QString &name, const InstanceKey &server)
{
    const FleetPtr fleet = m_parts.fleet();
    const std::lock_guard lock(m_mutex);
    if (m_read == kNever || (m_parts.clock.now() - m_read > kEntriesTrusted && !mayDeliver()))
        return std::nullopt;
    if (!m_entries.contains(name)) {
        if (!m_entries.isEmpty() && !fleet->findCluster(name))
            warnOfAgentCheck(QStringLiteral("the unknown cluster %1, whose servers stay as they are").arg(name));
        return std::nullopt;
    }
    return isAmong(name, server, {fleet->keyOf(m_entries[name].value.master)});
}

/// A node that may have missed a change responds all the same, since a load balancer would take silence for "down".
std::optional<bool> MasterPublisher::isReader(const QString &name, const InstanceKey &server)
{
    const std::lock_guard lock(m_mutex);
    return m_readers.contains(name) ? isAmong(name, server, m_readers.value(name)) : std::nullopt;
}

std::optional<bool> MasterPublisher::isAmong(const QString &name, const InstanceKey &server,
                                             const QList<InstanceKey> &wanted)
{
    const FleetPtr fleet = m_parts.fleet();
    if (wanted.contains(server) || fleet->find(server))
        return wanted.contains(fleet->keyOf(server));
    const std::optional<InstanceKey> meant = serverNamed(server);
    const auto mayHaveMoreNames = [&](const InstanceKey &key) { return fleet->find(key) && !m_names.wasProbed(key); };
    if (!meant || (!meant->isValid() && std::any_of(wanted.cbegin(), wanted.cend(), mayHaveMoreNames)))
        return std::nullopt;
    if (!meant->isValid())
        warnOfAgentCheck(
            QStringLiteral("the unknown server %1 of %2, which is reported as down").arg(server.toString(), name));
    return wanted.contains(*meant);
}

} // namespace baton
