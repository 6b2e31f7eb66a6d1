// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/publishing/publishedmaster.h"

#include "model/membership/currentmaster.h"
#include "model/membership/memberidentity.h"
#include "model/topology/fleetquestions.h"

#include <QRegularExpression>

namespace baton {

static bool isAtTheTop(const Server &server)
{
    return server.depth == 0 || server.isCoMaster;
}

static WriterClaims::Verdict twoClaimants(const InstanceKey &one, const InstanceKey &other)
{
    return {{}, QStringLiteral("both %1 and %2 may accept writes").arg(one.toString(), other.toString())};
}

qint64 nextGeneration(qint64 before, Wall decided)
{
    return std::max<qint64>(before + 1,
                            std::chrono::floor<std::chrono::milliseconds>(decided.time_since_epoch()).count());
}

QList<std::pair<QString, QString>> keysOf(const QString &key, const PublishedMaster &entry)
{
    return {{key, entry.master.toString()},
            {key + QStringLiteral("/hostname"), entry.master.host},
            {key + QStringLiteral("/port"), QString::number(entry.master.port)},
            {key + QStringLiteral("/ipv4"), entry.ipv4},
            {key + QStringLiteral("/ipv6"), entry.ipv6}};
}

QString readersText(const QList<InstanceKey> &readers)
{
    QStringList texts;
    for (const InstanceKey &reader : readers)
        texts << reader.toString();
    return texts.join(u',');
}

Status checkHasOwnKeys(const QString &alias)
{
    static const QRegularExpression clash(
        QStringLiteral(R"((^|/)\.{0,2}(/|$)|/(hostname|port|ipv4|ipv6|generation)(/|$))"));
    if (!alias.contains(clash))
        return Done{};
    return Error{
        ErrorCode::InvalidArgument,
        QStringLiteral("the alias %1 could overwrite another cluster's keys; choose one in which no part between "
                       "slashes is empty, a dot, two dots, hostname, port, ipv4, ipv6 or generation")
            .arg(alias)};
}

Status checkFitsAllStores(const QString &alias)
{
    for (const char32_t code : alias.toUcs4()) {
        if (QChar::category(code) == QChar::Other_Control || (code >= 0xD800 && code <= 0xF8FF) || code >= 0xFFF0)
            return Error{ErrorCode::InvalidArgument,
                         QStringLiteral("not every key-value store accepts U+%1 in an alias; leave it out")
                             .arg(QString::number(code, 16).toUpper().rightJustified(4, u'0'))};
    }
    return checkHasOwnKeys(alias);
}

WriterClaims::WriterClaims(const FleetSnapshot &fleet) : m_fleet(fleet)
{
    for (const ClusterPtr &cluster : fleet.clusters) {
        for (const QString &name : cluster->formerNames) {
            // A co-master that was replaced stays in its cluster.
            if (const ClusterPtr apart = fleet.clusters.value(name); apart && apart != cluster)
                m_replaced.insert(name);
        }
    }
}

bool WriterClaims::isWriter(const InstanceKey &key) const
{
    const ServerPtr server = m_fleet.find(key);
    if (!server || !isAtTheTop(*server) || m_replaced.contains(server->key().toString()))
        return false;
    if (!isLostInRecovery(server->marks))
        return isInOffice(*server);
    // An operator has failed back by hand, and left its downtime.
    const auto follows = [](const ServerPtr &replica) {
        return replica->observation.valid() && replica->instance.readOnly
            && replica->instance.replication.ioThread == ThreadState::Running && !isLostInRecovery(replica->marks);
    };
    return server->observation.valid() && !server->instance.readOnly
        && std::ranges::any_of(m_fleet.replicasOf(server->key()), follows);
}

bool WriterClaims::isOutdated(const PublishedMaster &entry) const
{
    const ClusterPtr tree = m_fleet.clusterOf(entry.master);
    return tree && tree->record && isFormerMaster(*tree->record, entry.master)
        && entry.generation < nextGeneration(0, tree->record->changed);
}

WriterClaims::Verdict WriterClaims::judge(const Cluster &cluster, const InstanceKey &published, Mono since) const
{
    QList<ServerPtr> writers = cluster.servers;
    writers.removeIf([&](const ServerPtr &server) {
        return !isAtTheTop(*server) || !isWriter(server->key()) || isStranger(cluster, *server);
    });
    if (writers.size() > 1)
        return twoClaimants(writers.at(0)->key(), writers.at(1)->key());
    if (writers.isEmpty() || writers.first()->key() == published || writers.first()->observation.lastComplete < since
        || currentMaster(cluster).state == MasterState::InDoubt)
        return {};
    return published.isValid() ? judgeMove(cluster, *writers.first(), published, since)
                               : Verdict{writers.first()->key()};
}

WriterClaims::Verdict WriterClaims::judgeMove(const Cluster &cluster, const Server &writer,
                                              const InstanceKey &published, Mono since) const
{
    const ServerPtr before = m_fleet.find(published);
    if (before && before->key() == writer.key()) // the same server, by another name
        return {writer.key()};
    if (before && (before->observation.lastSent < since || before->observation.contact == Contact::Never))
        return {};
    const bool lives = before && (before->observation.valid() || before->observation.contact == Contact::Alive);
    if (lives && before->observation.lastComplete < since) // what is known of its read_only is older than the entry
        return {};
    if (lives && !before->instance.readOnly && !isStranger(cluster, *before))
        return twoClaimants(published, writer.key());
    const bool isMember = cluster.find(published) != nullptr;
    const QString &group = writer.instance.group.name;
    // A server that somebody has made writable while the master was away need not be meant for the applications.
    const bool hasTakenOver = cluster.formerNames.contains(published.toString())
        && (isMember || !cluster.record || !cluster.record->isAdopted);
    if (hasTakenOver || (isMember && isLostInRecovery(before->marks))
        || (before && !group.isEmpty() && before->instance.group.name == group))
        return {writer.key()};
    if (before && !isMember && cluster.formerNames.contains(published.toString()))
        return {{},
                QStringLiteral("somebody has promoted %1, and %2 does not replicate from it")
                    .arg(writer.key().toString(), published.toString())};
    // A copy of the data answers with the same alias, and gets it while the master is away or read-only.
    if (before && !isMember)
        return {{},
                QStringLiteral("%1 has the alias, but has not taken over from %2")
                    .arg(writer.key().toString(), published.toString())};
    // A co-master that Baton does not reach may still have its clients. A replica is at the top only because its master is unknown.
    if (!lives && writer.instance.replication.master.isValid())
        return twoClaimants(published, writer.key());
    return {writer.key()};
}

} // namespace baton
