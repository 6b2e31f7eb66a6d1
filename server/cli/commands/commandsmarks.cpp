// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/healthjson.h"
#include "model/text/printable.h"
#include "model/topology/fleetquestions.h"

#include "server/cli/commands/climarks.h"
#include "server/cli/commands/registration.h"
#include "server/cli/output/jsonoutput.h"
#include "server/config/settings.h"
#include "server/core/log.h"
#include "server/core/randomtoken.h"
#include "server/publishing/destinations.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Status printKey(const CommandContext &context, const InstanceKey &key)
{
    context.out << key.toString() << u'\n';
    return Done{};
}

Status needReason(const CommandContext &context)
{
    if (context.arguments.reason.trimmed().isEmpty())
        return Error{ErrorCode::InvalidArgument, u"--reason option required"_s};
    return Done{};
}

Status beginDowntime(const CommandContext &context)
{
    BATON_TRY(key, exactKnownKey(context));
    BATON_CHECK(needReason(context));
    BATON_TRY(duration, givenDuration(context));
    BATON_CHECK(CliMarks(context)->beginDowntime(context.originator, key, context.originator, context.arguments.reason,
                                                 duration));
    return printKey(context, key);
}

Status endDowntime(const CommandContext &context)
{
    BATON_TRY(key, exactKey(context));
    BATON_TRY(ended, CliMarks(context)->endDowntime(context.originator, key));
    if (!ended) // a forgotten server may have one
        BATON_CHECK(known(context, key));
    return printKey(context, key);
}

Status beginMaintenance(const CommandContext &context)
{
    BATON_TRY(key, exactKnownKey(context));
    BATON_CHECK(needReason(context));
    BATON_TRY(duration, givenDuration(context));
    BATON_CHECK(CliMarks(context)->beginMaintenance(context.originator, key, context.originator,
                                                    context.arguments.reason, duration));
    return printKey(context, key);
}

Status endMaintenance(const CommandContext &context)
{
    BATON_TRY(key, exactKey(context));
    BATON_TRY(ended, CliMarks(context)->endMaintenance(context.originator, key));
    if (!ended) // a forgotten server may be locked
        BATON_CHECK(known(context, key));
    return printKey(context, key);
}

Status inMaintenance(const CommandContext &context)
{
    BATON_TRY(key, instanceKey(context));
    BATON_TRY(locked, CliMarks(context).book().inMaintenance(key));
    if (!locked)
        BATON_CHECK(known(context, key));
    return printIf(context, locked, key);
}

/// What is recorded of an unknown server holds once that server is discovered; a misspelt one never is.
void tellUnknown(const CommandContext &context, const InstanceKey &key)
{
    if (const QString note = unknownNote(context.fleet(), key); !note.isEmpty())
        logError(note);
}

Status registerCandidate(const CommandContext &context)
{
    BATON_TRY(key, exactKey(context)); // new servers register themselves before they are discovered
    BATON_TRY(rule, parsePromotionRule(context.arguments.promotionRule));
    BATON_CHECK(CliMarks(context)->registerCandidate(context.originator, key, rule));
    tellUnknown(context, key);
    return printKey(context, key);
}

Status bulkPromotionRules(const CommandContext &context)
{
    BATON_TRY(candidates, CliMarks(context).book().candidates());
    if (context.json) {
        const WireContext wire = wireContext(context);
        const Duration expiry = markingPolicy(context.settings).candidateExpiry;
        return printJson(context, jsonList(candidates, [&](JsonWriter &out, const PromotionMark &mark) {
                             write(out, mark, expiry, wire);
                         }));
    }
    QStringList lines;
    for (const PromotionMark &candidate : candidates)
        lines << candidate.key.toString() + u' ' + toString(candidate.rule);
    lines.sort();
    context.out << lines.join(u'\n') << u'\n';
    return Done{};
}

Status bulkInstances(const CommandContext &context)
{
    if (context.json)
        return printJson(context, toJson(context.fleet().servers.keys()));
    QStringList lines;
    for (auto it = context.fleet().servers.keyBegin(); it != context.fleet().servers.keyEnd(); ++it)
        lines << it->toString();
    lines.sort();
    context.out << lines.join(u'\n') << u'\n';
    return Done{};
}

Status acknowledge(const CommandContext &context, const AckScope &scope)
{
    BATON_CHECK(needReason(context));
    BATON_TRY(count, CliMarks(context)->acknowledge(context.originator, scope, context.arguments.reason));
    if (count == 0 && scope.key.isValid()) // a forgotten server may have recoveries
        BATON_CHECK(known(context, scope.key));
    context.out << count << u" recoveries acknowledged\n"_s;
    return Done{};
}

Status ackAllRecoveries(const CommandContext &context)
{
    AckScope scope;
    scope.all = true;
    return acknowledge(context, scope);
}

Status ackClusterRecoveries(const CommandContext &context)
{
    BATON_CHECK(needReason(context));
    BATON_TRY(cluster, neededCluster(context));
    AckScope scope;
    scope.clusterName = cluster->name;
    scope.clusterAlias = cluster->alias;
    scope.formerClusterNames = cluster->formerNames;
    return acknowledge(context, scope);
}

Status ackInstanceRecoveries(const CommandContext &context)
{
    BATON_TRY(key, exactKey(context));
    AckScope scope;
    scope.key = key;
    return acknowledge(context, scope);
}

Status disableGlobalRecoveries(const CommandContext &context)
{
    BATON_CHECK(CliMarks(context)->disableGlobalRecoveries(context.originator));
    context.out << u"OK: Orchestrator recoveries DISABLED globally\n"_s;
    return Done{};
}

Status enableGlobalRecoveries(const CommandContext &context)
{
    BATON_CHECK(CliMarks(context)->enableGlobalRecoveries(context.originator));
    context.out << u"OK: Orchestrator recoveries ENABLED globally\n"_s;
    return Done{};
}

Status checkGlobalRecoveries(const CommandContext &context)
{
    BATON_TRY(disabled, CliMarks(context).book().globalRecoveriesDisabled());
    if (context.json)
        return printString(context, disabled ? u"disabled"_s : u"enabled"_s);
    context.out << u"OK: Global recoveries disabled: %1\n"_s.arg(disabled ? u"true"_s : u"false"_s);
    return Done{};
}

void printKeys(const CommandContext &context, const QList<InstanceKey> &keys)
{
    for (const InstanceKey &key : keys)
        context.out << key.toString() << u'\n';
}

Status tags(const CommandContext &context)
{
    BATON_TRY(key, instanceKey(context));
    BATON_TRY(found, CliMarks(context).book().tags(key));
    if (found.isEmpty()) // a forgotten server keeps its tags
        BATON_CHECK(known(context, key));
    if (context.json)
        return printJson(context, tagsToJson(found));
    for (auto it = found.cbegin(); it != found.cend(); ++it)
        context.out << printable(it.key()) << u'=' << printable(*it) << u'\n';
    return Done{};
}

Status tagValue(const CommandContext &context)
{
    BATON_TRY(key, instanceKey(context));
    BATON_TRY(tag, Tag::parse(context.arguments.tag));
    BATON_TRY(value, CliMarks(context).book().tagValue(key, tag.name));
    if (!value)
        BATON_CHECK(known(context, key));
    if (context.json)
        return printJson(context, value ? toJson(*value) : QByteArray("null"));
    if (value)
        context.out << printable(*value) << u'\n';
    return Done{};
}

Status tagged(const CommandContext &context)
{
    BATON_TRY(query, TagQuery::parse(context.arguments.tag));
    BATON_TRY(keys, CliMarks(context).book().tagged(query));
    if (context.json)
        return printJson(context, toJson(keys));
    printKeys(context, keys);
    return Done{};
}

Status tag(const CommandContext &context)
{
    BATON_TRY(key, exactKnownKey(context));
    BATON_TRY(parsed, Tag::parse(context.arguments.tag));
    BATON_CHECK(CliMarks(context)->putTag(context.originator, key, parsed));
    printKeys(context, {key});
    return Done{};
}

Status untag(const CommandContext &context)
{
    BATON_TRY(key, exactKey(context));
    BATON_TRY(parsed, Tag::parse(context.arguments.tag));
    BATON_TRY(keys, CliMarks(context)->untag(context.originator, key, parsed));
    if (keys.isEmpty())
        BATON_CHECK(known(context, key));
    printKeys(context, keys);
    return Done{};
}

Status untagAll(const CommandContext &context)
{
    BATON_TRY(parsed, Tag::parse(context.arguments.tag));
    BATON_TRY(keys, CliMarks(context)->untagAll(context.originator, parsed));
    printKeys(context, keys);
    return Done{};
}

Status submitPoolInstances(const CommandContext &context)
{
    if (context.arguments.pool.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"Please submit --pool"_s};
    BATON_TRY(members,
              CliMarks(context)->submitPool(context.originator, context.arguments.pool, context.arguments.instance,
                                            context.fleet()));
    for (const InstanceKey &member : members)
        tellUnknown(context, member);
    return Done{};
}

/// What the endpoint returns for one cluster, by the name of each cluster that has pools.
QByteArray poolsByCluster(const QList<PooledServer> &members)
{
    QMap<QString, QList<PooledServer>> clusters;
    for (const PooledServer &member : members)
        clusters[member.server->clusterName] << member;
    JsonWriter out;
    out.beginObject();
    for (auto it = clusters.cbegin(); it != clusters.cend(); ++it) {
        out.anyName(it.key());
        out.raw(poolsToJson(*it));
    }
    out.endObject();
    return out.take();
}

Status clusterPoolInstances(const CommandContext &context)
{
    BATON_TRY(members, CliMarks(context).book().pooled(context.fleet(), {}, {}));
    if (context.json)
        return printJson(context, poolsByCluster(members));
    for (const PooledServer &member : members) {
        context.out << QStringList{member.server->clusterName, printable(member.clusterAlias), printable(member.pool),
                                   member.server->key().toString()}
                           .join(u'\t')
                    << u'\n';
    }
    return Done{};
}

Status heuristicClusterPoolInstances(const CommandContext &context)
{
    BATON_TRY(cluster, chosenCluster(context));
    if (!cluster)
        return printStrings(context, {});
    BATON_TRY(servers,
              CliMarks(context).book().reachablePooled(context.fleet(), cluster->name, context.arguments.pool));
    print(context, servers);
    return Done{};
}

Status whichHeuristicDomainInstance(const CommandContext &context)
{
    BATON_TRY(cluster, neededCluster(context));
    BATON_TRY(writer, CliMarks(context).book().domainWriter(*cluster));
    print(context, writer);
    return Done{};
}

Status setHeuristicDomainInstance(const CommandContext &context)
{
    BATON_TRY(cluster, neededCluster(context));
    BATON_TRY(writer, CliMarks(context)->recordDomainWriter(context.originator, *cluster));
    printKeys(context, {writer});
    return Done{};
}

/// The backend may be out of date, for example if the service has died in a switchover. Only a master that this
/// command has promoted outranks an entry that is newer than its row.
ClusterPtr withProbedMaster(const CommandContext &context, const ClusterPtr &stored, bool isPromoted = false)
{
    Cluster cluster = *stored;
    for (ServerPtr &server : cluster.servers) {
        if (server != stored->master())
            continue;
        Server master = *server;
        if (const Result<Server> now = probed(context, master.key()); now.ok() && now->observation.valid()) {
            master.instance.readOnly =
                now->instance.readOnly || (now->instance.isReplica() && !master.instance.isReplica());
            master.observation.contact = now->observation.contact;
            if (isPromoted)
                master.observation.lastSeenWall = context.clock.wall();
        } else {
            master.observation.contact = Contact::Never;
        }
        server = std::make_shared<const Server>(std::move(master));
    }
    return std::make_shared<const Cluster>(std::move(cluster));
}

Status submitMastersToKvStores(const CommandContext &context)
{
    QList<ClusterPtr> clusters;
    BATON_TRY(chosen, chosenCluster(context));
    if (chosen)
        clusters << chosen;
    else
        clusters = context.fleet().clusters.values();
    std::sort(clusters.begin(), clusters.end(), [](const auto &a, const auto &b) { return a->name < b->name; });
    if (!destinationsOf(context.settings).isEmpty()) {
        for (ClusterPtr &cluster : clusters)
            cluster = withProbedMaster(context, cluster);
    }
    if (context.settings.raftEnabled && !context.arguments.ignoreRaftSetup) {
        logWarning(
            u"With raft, this only releases held traffic. Without -c, the command publishes through the leader."_s);
        return releaseHeldTraffic(context.settings, clusters);
    }
    BATON_TRY(entries, CliMarks(context)->submitMasters(context.originator, clusters));
    for (const KeyValue &entry : entries)
        context.out << printable(entry.key) << u':' << entry.value << u'\n';
    return Done{};
}

Status accessToken(const CommandContext &context)
{
    CliMarks marks(context);
    const bool isRaft = context.settings.raftEnabled;
    BATON_TRY(token,
              isRaft ? marks->makePendingAccessToken(context.originator, randomToken)
                     : marks->makeAccessToken(context.originator, randomToken));
    if (isRaft)
        logWarning(QStringLiteral("With raft, a token can be used only if it was made on the leader (raft-leader)."));
    context.out << token << u'\n';
    return Done{};
}

Status activeNodes(const CommandContext &context)
{
    BATON_TRY(nodes, CliMarks(context).book().activeNodes());
    if (context.json) {
        const TimeForm form = wireContext(context).timeForm;
        return printJson(context, jsonList(nodes, [form](JsonWriter &out, const Node &node) {
                             const NodeHealth health{node.host,     node.token, node.version, node.firstSeen,
                                                     node.lastSeen, node.mode,  node.command, node.backend};
                             write(out, health, form);
                         }));
    }
    for (const Node &node : nodes)
        context.out << node.host << u':' << node.token << u'\n';
    return Done{};
}

} // namespace

Status publishPromoted(const CommandContext &context, const InstanceKey &master)
{
    if (!master.isValid() || destinationsOf(context.settings).isEmpty())
        return Done{};
    BATON_TRY(stored, loadFleet(context.database, context.clock.wall()));
    const ClusterPtr cluster = stored.fleet->clusterOf(master);
    if (!cluster || cluster->master() != cluster->find(master)) // it has replaced an intermediate master
        return Done{};
    BATON_TRY(entries,
              CliMarks(context)->submitMasters(context.originator, {withProbedMaster(context, cluster, true)}));
    if (entries.value(0).value != master.toString())
        return Error{ErrorCode::Conflict, u"the published master is still "_s + entries.value(0).value};
    return Done{};
}

QList<CommandFunction> markCommands()
{
    return {
        {"begin-maintenance", beginMaintenance},
        {"end-maintenance", endMaintenance},
        {"in-maintenance", inMaintenance},
        {"begin-downtime", beginDowntime},
        {"end-downtime", endDowntime},
        {"ack-all-recoveries", ackAllRecoveries},
        {"ack-cluster-recoveries", ackClusterRecoveries},
        {"ack-instance-recoveries", ackInstanceRecoveries},
        {"disable-global-recoveries", disableGlobalRecoveries},
        {"enable-global-recoveries", enableGlobalRecoveries},
        {"check-global-recoveries", checkGlobalRecoveries},
        {"register-candidate", registerCandidate},
        {"bulk-promotion-rules", bulkPromotionRules},
        {"bulk-instances", bulkInstances},
        {"tags", tags},
        {"tag-value", tagValue},
        {"tagged", tagged},
        {"tag", tag},
        {"untag", untag},
        {"untag-all", untagAll},
        {"submit-pool-instances", submitPoolInstances},
        {"cluster-pool-instances", clusterPoolInstances},
        {"which-heuristic-cluster-pool-instances", heuristicClusterPoolInstances},
        {"which-heuristic-domain-instance", whichHeuristicDomainInstance},
        {"set-heuristic-domain-instance", setHeuristicDomainInstance},
        {"submit-masters-to-kv-stores", submitMastersToKvStores},
        {"access-token", accessToken},
        {"active-nodes", activeNodes},
    };
}

} // namespace baton
