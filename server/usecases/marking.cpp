// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/marking.h"

#include "server/core/log.h"
#include "server/publishing/destinations.h"
#include "server/publishing/servernameindex.h"
#include "server/store/raft/storecommands.h"
#include "server/store/tables/accesstokentable.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/serverrecordtable.h"

#include <QJsonArray>

namespace baton {

/// The latest time that MySQL's timestamp columns can hold, less a day.
static const Wall kLatestEnd = fromSqlText(QStringLiteral("2038-01-18 00:00:00"));

/// What the backend's columns for names hold.
static constexpr qsizetype kLongestText = 128;

static QString keyText(const InstanceKey &key)
{
    return key.isValid() ? key.toString() : QString();
}

static Status checkKey(const InstanceKey &key)
{
    if (key.isValid())
        return Done{};
    return Error{ErrorCode::InvalidArgument, QStringLiteral("\"%1\" names no server").arg(key.toString())};
}

Marking::Marking(Database &database, DecisionLog &log, const Clock &clock, const MarkingPolicy &policy,
                 OnDecided onDecided)
    : m_database(database)
    , m_log(log)
    , m_clock(clock)
    , m_onDecided(std::move(onDecided))
    , m_book(database, clock, policy)
{
}

Result<QJsonObject> Marking::decide(const Decision &decision, const About &about, ErrorCode ifRejected)
{
    Outcome outcome = m_log.submit(decision);
    const bool mayHold = outcome.mayHold;
    if (outcome.state == Outcome::State::Unknown) // idempotent, and the backend is often back at once
        outcome = m_log.submit(decision);
    if (outcome.state == Outcome::State::Rejected)
        return Error{ifRejected, outcome.message};
    if (!outcome.applied())
        return Error{ErrorCode::Storage,
                     (mayHold || outcome.mayHold
                          ? QStringLiteral("the backend did not say whether this was stored, ask again: %1")
                          : QStringLiteral("this was not stored, as the backend is unavailable or refuses it: %1"))
                         .arg(outcome.message)};
    const AuditEntry entry = audit(decision, about);
    if (m_onDecided)
        m_onDecided(decision, entry);
    return outcome.result;
}

/// A failure is only logged: the decision holds without a line in the audit.
AuditEntry Marking::audit(const Decision &decision, const About &about)
{
    const QString type = about.type.isEmpty() ? toString(decision.kind) : about.type;
    logInfo(QStringLiteral("%1 %2 by %3: %4")
                .arg(type, about.key.isValid() ? about.key.toString() : about.clusterName, decision.originator,
                     about.message));
    AuditEntry entry{0, decision.at, type, about.key, about.clusterName, about.message};
    if (entry.clusterName.isEmpty() && about.key.isValid()) {
        (void)m_database.read(
            QStringLiteral("select cluster_name from database_instance where hostname = ? and port = ?"),
            {about.key.host, about.key.port}, [&entry](const Row &row) { entry.clusterName = row.text(0); });
    }
    if (const Status added = AuditTable(m_database).add(entry); !added)
        logError(QStringLiteral("%1 %2 holds but is not in the audit: %3")
                     .arg(entry.type, keyText(about.key), added.error().message));
    return entry;
}

Result<Downtime> Marking::span(const QString &owner, const QString &reason, Duration duration) const
{
    if (duration < Duration::zero())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("a duration cannot be negative")};
    const Wall begin = m_clock.wall();
    Downtime span{owner, reason, begin, begin + (duration > Duration::zero() ? duration : m_book.policy().defaultSpan)};
    span.end = std::min(span.end, kLatestEnd); // a longer one means for good
    return span;
}

/// The client chooses the owner, so the audit also names the login.
static QString spanMessage(const Downtime &span, const QString &by)
{
    return QStringLiteral("owner: %1, reason: %2, until: %3").arg(span.owner, span.reason, toSqlText(span.end))
        + (by == span.owner ? QString() : QStringLiteral(", by: ") + by);
}

Status Marking::beginDowntime(const QString &by, const InstanceKey &key, const QString &owner, const QString &reason,
                              Duration duration)
{
    BATON_CHECK(checkKey(key));
    BATON_TRY(downtime, span(owner, reason, duration));
    BATON_CHECK(
        decide(decision::beginDowntime(by, downtime.begin, key, downtime), {key, {}, spanMessage(downtime, by)}));
    return Done{};
}

Result<bool> Marking::endDowntime(const QString &by, const InstanceKey &key)
{
    BATON_CHECK(checkKey(key));
    BATON_TRY(
        result,
        decide(decision::endPresentDowntime(by, m_clock.wall(), key), {key, {}, QStringLiteral("by: %1").arg(by)}));
    return result[u"ended"].toBool();
}

Result<qint64> Marking::beginMaintenance(const QString &by, const InstanceKey &key, const QString &owner,
                                         const QString &reason, Duration duration)
{
    BATON_CHECK(checkKey(key));
    BATON_TRY(lock, span(owner, reason, duration));
    auto result = decide(decision::beginMaintenance(by, lock.begin, key, lock), {key, {}, spanMessage(lock, by)});
    if (!result)
        return result.error().within(
            QStringLiteral("Cannot begin maintenance for %1, reason %2").arg(key.toString(), reason));
    return result->value(QStringLiteral("id")).toInteger();
}

Result<bool> Marking::endMaintenance(const QString &by, const InstanceKey &key)
{
    BATON_CHECK(checkKey(key));
    BATON_TRY(result,
              decide(decision::endMaintenance(by, m_clock.wall(), key), {key, {}, QStringLiteral("by: %1").arg(by)}));
    return result[u"ended"].toBool();
}

Result<bool> Marking::endMaintenance(const QString &by, qint64 id)
{
    BATON_TRY(result,
              decide(decision::endMaintenance(by, m_clock.wall(), id),
                     {{}, {}, QStringLiteral("maintenance key: %1, by: %2").arg(id).arg(by)}));
    return result[u"ended"].toBool();
}

Status Marking::registerCandidate(const QString &by, const InstanceKey &key, PromotionRule rule)
{
    BATON_CHECK(checkKey(key));
    if (rule == PromotionRule::Must)
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("the promotion rule must cannot be registered; prefer is the strongest")};
    BATON_CHECK(decide(decision::registerCandidate(by, m_clock.wall(), key, rule),
                       {key, {}, QStringLiteral("rule: %1, by: %2").arg(toString(rule), by)}));
    return Done{};
}

Status Marking::setVirtualName(const QString &by, const InstanceKey &key, const QString &virtualName)
{
    BATON_CHECK(checkKey(key));
    const QString name = virtualName.trimmed();
    const bool spaced = std::any_of(name.begin(), name.end(), [](QChar c) { return c.isSpace(); });
    if (spaced || name.size() > kLongestText)
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("a virtual name is a host name: without spaces, at most %1 characters; not \"%2\"")
                         .arg(kLongestText)
                         .arg(name)};
    BATON_CHECK(decide(
        decision::registerHostnameUnresolve(by, m_clock.wall(), key.host, name),
        {key, {}, QStringLiteral("virtual name: %1, by: %2").arg(name.isEmpty() ? QStringLiteral("none") : name, by)}));
    return Done{};
}

Status Marking::putTag(const QString &by, const InstanceKey &key, const Tag &tag)
{
    BATON_CHECK(checkKey(key));
    if (tag.name.size() > kLongestText || tag.value.size() > kLongestText)
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("a tag's name and its value have at most %1 characters each").arg(kLongestText)};
    BATON_CHECK(decide(decision::putTag(by, m_clock.wall(), key, tag.name, tag.value),
                       {key, {}, QStringLiteral("%1, by: %2").arg(tag.toString(), by)}));
    return Done{};
}

Result<QList<InstanceKey>> Marking::untag(const QString &by, const InstanceKey &key, const Tag &tag)
{
    BATON_CHECK(checkKey(key));
    if (tag.negated)
        return Error{ErrorCode::InvalidArgument, QStringLiteral("untag: a tag to remove cannot be negated")};
    const auto value = tag.hasValue ? std::optional<QString>(tag.value) : std::nullopt;
    BATON_TRY(result,
              decide(decision::deleteTag(by, m_clock.wall(), key, tag.name, value),
                     {key, {}, QStringLiteral("%1, by: %2").arg(tag.name, by)}));
    return result[u"ended"].toBool() ? QList<InstanceKey>{key} : QList<InstanceKey>{};
}

/// Without this, a server that is discovered again before the leader has missed it would still be a member.
Status Marking::leaveClusters(const QString &by, const QList<InstanceKey> &servers)
{
    ClusterRecordTable table(m_database);
    BATON_TRY(records, table.readAll());
    QList<ClusterChange> changes;
    for (const ClusterRecordPtr &record : std::as_const(records)) {
        if (std::ranges::none_of(servers, [&record](const InstanceKey &key) { return record->members.contains(key); }))
            continue;
        BATON_TRY(stored, table.read(record->id));
        changes << ClusterChange{stored, stored.record ? withoutMembers(*stored.record, servers) : std::nullopt};
    }
    return changeRecords(m_log, by, m_clock.wall(), {}, changes);
}

Status Marking::forget(const QString &by, const InstanceKey &key)
{
    BATON_TRY(pauses, rowsThatKeepPause(key));
    const auto keepPause = [&] {
        return pauses.isEmpty() ? Status(Done{})
                                : statusOf(m_log.submit(decision::putKeyValues(by, m_clock.wall(), pauses)));
    };
    BATON_CHECK(keepPause());       // the replicas get it first, so that it outlasts a crash in between
    (void)leaveClusters(by, {key}); // if that fails, so does the rest, or the leader does it
    BATON_CHECK(decide(decision::forget(by, m_clock.wall(), key), {key, {}, QStringLiteral("by: %1").arg(by)},
                       ErrorCode::NotFound));
    BATON_CHECK(keepPause()); // that decision has deleted the server's own row
    // Otherwise it would be an old master again when it is discovered with another job.
    return statusOf(m_log.submit(decision::endDowntime(by, m_clock.wall(), key, kLostInRecovery.toString())));
}

QString Marking::warningOfSeed(const InstanceKey &key) const
{
    const MarkingPolicy policy = m_book.policy();
    for (const QString &seed : policy.seeds) {
        if (InstanceKey::parse(seed, policy.defaultPort).valueOr({}) == key)
            return QStringLiteral("Remove \"%1\" from DiscoverySeeds, or Baton discovers it again at its next start.")
                .arg(seed);
    }
    return {};
}

Result<int> Marking::forgetCluster(const QString &by, const QString &clusterName)
{
    BATON_TRY(result,
              decide(decision::forgetCluster(by, m_clock.wall(), clusterName),
                     {{}, clusterName, QStringLiteral("by: %1").arg(by)}, ErrorCode::NotFound));
    return result[u"forgotten"].toInt();
}

Result<QList<InstanceKey>> Marking::untagAll(const QString &by, const Tag &tag)
{
    if (tag.negated || !tag.hasValue)
        return Error{
            ErrorCode::InvalidArgument,
            QStringLiteral("untag-all removes one name=value everywhere; \"%1\" is no such tag").arg(tag.name)};
    BATON_TRY(result,
              decide(decision::deleteTagEverywhere(by, m_clock.wall(), tag.name, tag.value),
                     {{}, {}, QStringLiteral("%1, by: %2").arg(tag.toString(), by)}));
    QList<InstanceKey> keys;
    for (const QJsonValue &text : result[u"keys"].toArray())
        keys.append(keyFromText(text.toString()));
    return keys;
}

/// A host name without its domain stands for the only known server of that name at that port. For any other fragment,
/// InvalidArgument names the server that was probably meant.
static Result<InstanceKey> poolMember(const InstanceKey &typed, const FleetSnapshot &fleet)
{
    if (const ServerPtr server = fleet.find(typed))
        return server->key();
    if (isIpAddress(typed.host))
        return typed;
    QList<InstanceKey> named, similar;
    for (auto it = fleet.servers.keyBegin(); it != fleet.servers.keyEnd(); ++it) {
        if (it->port != typed.port || !it->host.contains(typed.host))
            continue;
        (it->host.startsWith(typed.host + u'.') ? named : similar).append(*it);
    }
    if (named.size() == 1)
        return named.first();
    similar += named;
    if (similar.isEmpty())
        return typed;
    const InstanceKey meant = *std::min_element(similar.cbegin(), similar.cend());
    return Error{ErrorCode::InvalidArgument,
                 QStringLiteral("%1 is not known; did you mean %2? The pool stays as it is")
                     .arg(typed.toString(), meant.toString())};
}

Result<QList<InstanceKey>> Marking::submitPool(const QString &by, const QString &pool, const QString &text,
                                               const FleetSnapshot &fleet)
{
    if (pool.trimmed().isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("a pool needs a name")};
    QList<InstanceKey> members;
    for (const QString &word : text.split(u',', Qt::SkipEmptyParts)) {
        if (word.trimmed().isEmpty())
            continue;
        BATON_TRY(typed, InstanceKey::parse(word, m_book.policy().defaultPort));
        BATON_TRY(member, m_book.policy().fuzzyPoolHosts ? poolMember(typed, fleet) : fleet.keyOf(typed));
        if (!members.contains(member))
            members.append(member);
    }
    BATON_CHECK(decide(decision::submitPool(by, m_clock.wall(), pool, members),
                       {{}, {}, QStringLiteral("%1: %2, by: %3").arg(pool, keysToList(members), by)}));
    return members;
}

Status Marking::putAttribute(const QString &by, const QString &host, const QString &name, const QString &value)
{
    BATON_CHECK(decide(decision::putHostAttribute(by, m_clock.wall(), host, name, value),
                       {{}, {}, QStringLiteral("%1: %2=%3, by: %4").arg(host, name, value, by)},
                       ErrorCode::InvalidArgument));
    return Done{};
}

static QList<ServerPtr> writableMasters(const Cluster &cluster)
{
    QList<ServerPtr> masters;
    for (const ServerPtr &server : cluster.servers) {
        if ((server->depth == 0 || server->isCoMaster) && !server->instance.readOnly)
            masters.append(server);
    }
    return masters;
}

Result<InstanceKey> Marking::recordDomainWriter(const QString &by, const Cluster &cluster)
{
    if (cluster.domain.isEmpty())
        return Error{
            ErrorCode::NotFound,
            QStringLiteral("Cluster %1 has no domain name; DetectClusterDomainQuery tells it").arg(cluster.name)};
    const QList<ServerPtr> masters = writableMasters(cluster);
    if (masters.size() != 1)
        return Error{ErrorCode::NotFound,
                     QStringLiteral("Cluster %1 has %2 writable masters; the writer of a domain is the only one")
                         .arg(cluster.name)
                         .arg(masters.size())};
    const InstanceKey writer = masters.first()->key();
    BATON_CHECK(putAttribute(by, AttributeTable::kEverywhere.toString(), cluster.domain, writer.toString()));
    return writer;
}

Result<std::optional<PublishedMaster>> Marking::entryOf(const Cluster &cluster, const PublishedMasters &recorded) const
{
    const ServerPtr master = cluster.master();
    const bool writes = master && !master->instance.readOnly && (master->depth == 0 || master->isCoMaster);
    if (!writes || !cluster.successorCluster.isEmpty() || isLostInRecovery(master->marks))
        return std::optional<PublishedMaster>();
    const QString name = cluster.alias.isEmpty() ? cluster.name : cluster.alias;
    const PublishedMaster before = recorded.value(name);
    // In the middle of a failover the cluster still shows its old master, by an answer that is older than the entry.
    const bool isNewer = nextGeneration(0, master->observation.lastSeenWall) > before.generation;
    if (before.master.isValid() && (before.master == master->key() || !isNewer))
        return std::optional(before);
    BATON_TRY(addresses, KeyValueTable(m_database).addressesOf(master->key().host));
    return std::optional(PublishedMaster{name, master->key(), nextGeneration(before.generation, m_clock.wall()),
                                         addresses.ipv4, addresses.ipv6});
}

Result<QList<KeyValue>> Marking::submitMasters(const QString &by, const QList<ClusterPtr> &clusters)
{
    const MarkingPolicy policy = m_book.policy();
    BATON_TRY(recorded, KeyValueTable(m_database).masters());
    QList<PublishedMaster> entries;
    QList<KeyValue> rows, shown;
    QStringList names, withheld;
    for (const ClusterPtr &cluster : clusters) {
        BATON_TRY(entry, entryOf(*cluster, recorded));
        if (!entry)
            continue;
        const QList<KeyValue> own = KeyValueTable::rowsOf(policy.keyValuePrefix, *entry);
        // A successor may have been published a moment ago, and proxies keep no generation that would protect it.
        if (const ServerPtr master = cluster->find(entry->master); master && master->observation.valid()) {
            entries << withNames(*entry, cluster);
            entries.last().memberNames << recorded.value(entry->name, *entry).master; // proxies may still have it
        } else {
            withheld << entry->name;
        }
        names << cluster->name;
        rows << own;
        shown << own.first(own.size() - 1);
    }
    if (rows.isEmpty() && !policy.destinations.isEmpty())
        return Error{
            ErrorCode::Conflict,
            QStringLiteral(
                "nothing is published, because no writable master was found; `explain` shows the state of a cluster")};
    if (rows.isEmpty())
        return shown;
    BATON_CHECK(decide(decision::putKeyValues(by, m_clock.wall(), rows),
                       {{}, {}, QStringLiteral("masters of %1, by: %2").arg(names.join(u", "), by)}));
    BATON_CHECK(deliverOnce(policy.destinations, policy.keyValuePrefix, entries));
    if (withheld.isEmpty() || policy.destinations.isEmpty())
        return shown;
    return Error{
        ErrorCode::Conflict,
        QStringLiteral("stores and proxies are not notified of %1: the published master does not respond, or is not in "
                       "that cluster; try again when it responds")
            .arg(withheld.join(u", "))};
}

Result<int> Marking::acknowledge(const QString &by, const AckScope &scope, const QString &comment)
{
    if (comment.trimmed().isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("an acknowledgement needs a comment")};
    BATON_TRY(result,
              decide(decision::ackRecovery(by, m_clock.wall(), scope, comment),
                     {scope.key, scope.clusterName, QStringLiteral("by: %1, comment: %2").arg(by, comment)},
                     ErrorCode::InvalidArgument));
    int count = result[u"acknowledged"].toInt();
    // A cluster's older recoveries may be under another name but the same alias.
    if (!scope.clusterName.isEmpty() && !scope.clusterAlias.isEmpty()) {
        AckScope byAlias;
        byAlias.clusterAlias = scope.clusterAlias;
        BATON_TRY(more, acknowledge(by, byAlias, comment));
        count += more;
    }
    // Without an alias of its own, a cluster's recoveries have only the names of its former masters.
    for (const QString &name : scope.clusterAlias == scope.clusterName ? scope.formerClusterNames : QStringList()) {
        AckScope byName;
        byName.clusterName = name;
        BATON_TRY(more, acknowledge(by, byName, comment));
        count += more;
    }
    return count;
}

Status Marking::disableGlobalRecoveries(const QString &by)
{
    BATON_CHECK(
        decide(decision::disableGlobalRecoveries(by, m_clock.wall()), {{}, {}, QStringLiteral("by: %1").arg(by)}));
    return Done{};
}

Status Marking::enableGlobalRecoveries(const QString &by)
{
    BATON_CHECK(
        decide(decision::enableGlobalRecoveries(by, m_clock.wall()), {{}, {}, QStringLiteral("by: %1").arg(by)}));
    return Done{};
}

Status Marking::setClusterAlias(const QString &by, const QString &clusterName, const QString &alias)
{
    if (!alias.isEmpty())
        BATON_CHECK(checkFitsAllStores(alias));
    BATON_CHECK(decide(decision::setClusterAliasOverride(by, m_clock.wall(), clusterName, alias),
                       {{}, clusterName, QStringLiteral("alias: %1, by: %2").arg(alias, by)},
                       ErrorCode::InvalidArgument));
    return Done{};
}

Result<QString> Marking::makeAccessToken(const QString &by, const std::function<QString()> &random)
{
    const QString publicToken = random();
    BATON_CHECK(decide(decision::registerAccessToken(by, m_clock.wall(), publicToken, random()),
                       {{}, {}, QStringLiteral("by: %1").arg(by)}));
    return publicToken;
}

Result<QString> Marking::makePendingAccessToken(const QString &by, const std::function<QString()> &random)
{
    const QString publicToken = random();
    BATON_CHECK(AccessTokenTable(m_database).addPending(publicToken, {by, m_clock.wall()}));
    return publicToken;
}

Result<QString> Marking::acquireAccessToken(const QString &by, const QString &publicToken,
                                            const std::function<QString()> &random)
{
    BATON_TRY(pending, AccessTokenTable(m_database).takePending(publicToken));
    if (pending)
        BATON_CHECK(decide(decision::registerAccessToken(pending->by, pending->made, publicToken, random()),
                           {{}, {}, QStringLiteral("by: %1").arg(pending->by)}));
    const QString secret = random();
    BATON_CHECK(decide(decision::acquireAccessToken(by, m_clock.wall(), publicToken, secret, m_book.policy().tokenUse),
                       {{}, {}, QStringLiteral("by: %1").arg(by)}, ErrorCode::Forbidden));
    BATON_TRY(shared, AccessTokenTable(m_database).sharedSecretOf(publicToken));
    return shared.value_or(secret);
}

} // namespace baton
