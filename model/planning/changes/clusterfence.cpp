// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/clusterfence.h"

#include "model/membership/relatives.h"
#include "model/planning/singlemaster.h"
#include "model/planning/topologywalk.h"
#include "model/topology/groups.h"
#include "model/topology/restoredservers.h"

namespace baton {

namespace {

QString clusterNameOf(const Cluster &cluster)
{
    return cluster.alias.isEmpty() ? cluster.name : cluster.alias;
}

QString namesOf(const QList<ServerPtr> &servers)
{
    QStringList names;
    for (const ServerPtr &server : servers)
        names << server->key().toString();
    return names.join(QStringLiteral(", "));
}

/// They get no tag, so that `unfence` leaves them read-only. Returns those that the plan makes read-only.
QList<ServerPtr> fenceOldMasters(const Change &change, const Cluster &cluster)
{
    QList<ServerPtr> fenced;
    QList<InstanceKey> others;
    for (const ServerPtr &old : writableOldMasters(cluster)) {
        if (!answersNow(*old).ok() || old->marks.inMaintenance) {
            others << old->key();
            continue;
        }
        change.writer.stages().step(StepKind::EndWriting, old->key(),
                                    QStringLiteral("Sessions that keep it from being read-only are ended."),
                                    OnFailure::Abort);
        fenced << old;
    }
    for (const InstanceKey &key : otherWriters(cluster)) {
        if (!others.contains(key) && !fenced.contains(change.fleet.find(key)))
            others << key;
    }
    for (const InstanceKey &key : std::as_const(others))
        change.writer.plan().warn(
            u"not-fenced-writer",
            QStringLiteral("%1 has left the cluster, and may still accept writes: `baton set-read-only %1`"),
            {key.toString()});
    return fenced;
}

} // namespace

Phrase whyFenced(const InstanceKey &master)
{
    return Phrase(u"the cluster is fenced, so no server may accept writes there; end that first: `baton unfence %1`")
        .arg(master.toString());
}

Status notFenced(const Server &master)
{
    return isFenced(master.marks) ? cannotPlan(u"fenced", QStringLiteral("%1"), {whyFenced(master.key())})
                                  : Status(Done{});
}

Status fenceCluster(const Change &change)
{
    const Cluster cluster = clusterAround(change.fleet, change.server->key());
    QList<ServerPtr> writers = cluster.servers;
    writers.removeIf([](const ServerPtr &one) { return one->instance.readOnly || one->instance.isBinlogServer(); });
    if (writers.isEmpty())
        return cannotPlan(u"no-writer", QStringLiteral("no server in cluster %1 accepts writes"),
                          {clusterNameOf(cluster)});
    for (const ServerPtr &writer : std::as_const(writers))
        BATON_CHECK(checkOutsideGroup(writer->instance));
    PlanWriter &stages = change.writer.stages();
    stages.stage(QStringLiteral("Remember it"), true);
    for (const ServerPtr &writer : std::as_const(writers))
        stages
            .step(StepKind::PutTag, writer->key(),
                  QStringLiteral("It stays read-only when it is started again, and no replica takes over from it."),
                  OnFailure::Abort)
            .text = QStringLiteral("%1=%2").arg(kFenceTag, change.order.by);
    stages.stage(QStringLiteral("Stop writes"), true);
    for (const ServerPtr &writer : std::as_const(writers)) {
        // A server that hangs may still take writes, so the step is tried there as well, with a warning.
        stages.step(StepKind::EndWriting, writer->key(),
                    QStringLiteral("Sessions that keep it from being read-only are ended."), OnFailure::Abort);
        if (!answersNow(*writer).ok())
            change.writer.plan().warn(u"fenced-on-return",
                                      QStringLiteral("%1 does not respond; it is made read-only when it is back"),
                                      {writer->key().toString()});
    }
    writers << fenceOldMasters(change, cluster);
    change.writer.plan().outage = kUntilEnded;
    change.writer.plan().warn(u"fence-stops-writes",
                              QStringLiteral("nobody can write until somebody allows it again: `baton unfence %1`"),
                              {writers.first()->key().toString()});
    change.writer.plan().summary =
        Phrase(u"Fence cluster %1: %2 becomes read-only.").arg(clusterNameOf(cluster), namesOf(writers));
    return Done{};
}

Status unfenceCluster(const Change &change)
{
    const Cluster cluster = clusterAround(change.fleet, change.server->key());
    QList<ServerPtr> fenced = cluster.servers;
    fenced.removeIf([](const ServerPtr &one) { return !isFenced(one->marks) && !wasFencedAtBackup(one->marks); });
    if (fenced.isEmpty())
        return cannotPlan(u"not-fenced", QStringLiteral("cluster %1 is not fenced"), {clusterNameOf(cluster)});
    BATON_CHECK(checkIsMaster(cluster, *cluster.master()));
    change.writer.plan().peers = peersOf(cluster, cluster.master()->key());
    change.writer.plan().peers.removeIf([&](const Peer &peer) { return fenced.contains(cluster.find(peer.key)); });
    PlanWriter &stages = change.writer.stages();
    stages.stage(QStringLiteral("Forget it"), true);
    for (const ServerPtr &one : std::as_const(fenced)) {
        for (const QString &tag : {kFenceTag.toString(), kUnverifiedTag.toString()}) {
            if (one->marks.tags.contains(tag))
                stages
                    .step(StepKind::DeleteTag, one->key(), QStringLiteral("It may accept writes again."),
                          OnFailure::Abort)
                    .text = tag;
        }
    }
    stages.stage(QStringLiteral("Allow writes"), true);
    for (const ServerPtr &one : std::as_const(fenced)) {
        if (answersNow(*one).ok() && !isLostInRecovery(one->marks))
            stages.step(StepKind::SetWriteable, one->key(), QStringLiteral("It accepted writes before."),
                        OnFailure::Abort);
        else
            change.writer.plan().warn(u"unchanged", QStringLiteral("%1 stays as it is"), {one->key().toString()});
    }
    change.writer.plan().summary =
        Phrase(u"End the fence of cluster %1: %2 accepts writes again.").arg(clusterNameOf(cluster), namesOf(fenced));
    return Done{};
}

} // namespace baton
