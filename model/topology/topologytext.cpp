// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/topologytext.h"

#include "model/text/printable.h"
#include "model/text/textwidth.h"

#include <QSet>
#include <algorithm>
#include <functional>

namespace baton {

namespace {

struct Line {
    ServerPtr server;
    int depth = 0;
};

bool isGroupSecondary(const Server &server)
{
    const Group &group = server.instance.group;
    return (group.isMember() && group.primary.isValid() && group.primary != server.key())
        || (server.instance.belongsToGroup() && server.depth > 0 && !server.instance.isReplica());
}

/// Lays the servers of one cluster out as lines of a tree.
class Forest
{
public:
    explicit Forest(const Cluster &cluster) : m_cluster(cluster)
    {
        for (const ServerPtr &server : cluster.servers)
            m_children[parentOf(*server)] << server;
    }

    QList<Line> lines()
    {
        for (const ServerPtr &server : m_cluster.servers) {
            if (!m_cluster.find(parentOf(*server)))
                draw(server, 0);
        }
        // The servers not drawn yet are in or below a ring. Its members come first, so that none is drawn as another one's replica.
        QList<ServerPtr> ring;
        for (const ServerPtr &server : m_cluster.servers) {
            if (!m_drawn.contains(server->key()) && isInRing(server))
                ring << server;
        }
        for (const ServerPtr &member : std::as_const(ring))
            m_drawn.insert(member->key());
        for (const ServerPtr &member : std::as_const(ring)) {
            m_lines << Line{member, 1};
            drawChildren(member, 1);
        }
        return m_lines;
    }

private:
    /// A server that names itself as its master is a root like one without a master.
    InstanceKey parentOf(const Server &server) const
    {
        for (const ServerPtr &head : isGroupSecondary(server) ? m_cluster.servers : QList<ServerPtr>()) {
            if (head->depth == server.depth - 1 && head->instance.group.id() == server.instance.group.id())
                return head->key();
        }
        const InstanceKey parent =
            isGroupSecondary(server) ? server.instance.group.primary : server.instance.replication.master;
        return parent == server.key() ? InstanceKey{} : parent;
    }

    bool isInRing(const ServerPtr &server) const
    {
        ServerPtr above = m_cluster.find(parentOf(*server));
        for (qsizetype steps = 0; above && above != server && steps < m_cluster.servers.size(); ++steps)
            above = m_cluster.find(parentOf(*above));
        return above == server;
    }

    void draw(const ServerPtr &server, int depth)
    {
        if (m_drawn.contains(server->key()))
            return;
        m_drawn.insert(server->key());
        m_lines << Line{server, depth};
        drawChildren(server, depth);
    }

    void drawChildren(const ServerPtr &server, int depth)
    {
        const QList<ServerPtr> children = m_children.value(server->key());
        for (const ServerPtr &child : children)
            draw(child, depth + 1);
    }

    const Cluster &m_cluster;
    QHash<InstanceKey, QList<ServerPtr>> m_children;
    QSet<InstanceKey> m_drawn;
    QList<Line> m_lines;
};

QString lagText(const Instance &instance, const Freshness &freshness)
{
    if (instance.replication.executed.file.startsWith(u"//"))
        return QStringLiteral("detached");
    if (!freshness.trusted())
        return QStringLiteral("unknown");
    if (instance.isReplica() && (!instance.isReplicating() || !instance.replication.secondsBehindMaster))
        return QStringLiteral("null");
    return QString::number(instance.lagSeconds.value_or(0)) + u's';
}

QString statusText(const Instance &instance, const Policy &policy, const Freshness &freshness)
{
    if (!freshness.valid)
        return QStringLiteral("invalid");
    if (!freshness.recentlyChecked)
        return QStringLiteral("unchecked");
    if (instance.isReplica() && !instance.isReplicating())
        return QStringLiteral("nonreplicating");
    return hasReasonableMaintenanceLag(instance, policy) ? QStringLiteral("ok") : QStringLiteral("lag");
}

QString extrasText(const Server &server)
{
    const Instance &instance = server.instance;
    QStringList extras;
    if (instance.logBin && instance.logReplicaUpdates)
        extras << QStringLiteral(">>");
    if (instance.usesGtid() || instance.supportsMySqlGtid())
        extras << (instance.gtidErrant.isEmpty() ? QStringLiteral("GTID") : QStringLiteral("GTID:errant"));
    if (instance.usingPseudoGtid)
        extras << QStringLiteral("P-GTID");
    if (instance.semiSync.masterStatus)
        extras << QStringLiteral("semi:master");
    if (instance.semiSync.replicaStatus)
        extras << QStringLiteral("semi:replica");
    if (server.marks.downtime)
        extras << QStringLiteral("downtimed");
    return extras.join(u',');
}

QString nameText(const Line &line, const Freshness &freshness)
{
    const Instance &instance = line.server->instance;
    QString text;
    if (line.depth > 0) {
        const bool runs = instance.replicaRunning() && freshness.trusted();
        const QChar marker = isGroupSecondary(*line.server) ? u'‡' : runs ? u'+' : u'-';
        text = QString(2 * (line.depth - 1), u' ') + marker + u' ';
    }
    text += instance.key.toString();
    if (!instance.alias.isEmpty())
        text += QStringLiteral(" (%1)").arg(instance.alias);
    return text;
}

} // namespace

QStringList describeTokens(const Server &server, const Policy &policy, Mono now, Wall wallNow)
{
    const Instance &instance = server.instance;
    const Freshness freshness = freshnessOf(server.observation, policy, now, wallNow);
    return {lagText(instance, freshness),
            statusText(instance, policy, freshness),
            instance.version.text(),
            instance.readOnly ? QStringLiteral("ro") : QStringLiteral("rw"),
            instance.logBin ? instance.binlogFormat : QStringLiteral("nobinlog"),
            extrasText(server)};
}

QString describeInstance(const Server &server, const Policy &policy, Mono now, Wall wallNow)
{
    QStringList tokens = describeTokens(server, policy, now, wallNow);
    tokens.removeAll(QString());
    return u'[' + tokens.join(u',') + u']';
}

/// The aligned tree; `suffix` gives the text after a server's description.
static QString drawTree(const Cluster &cluster, const Policy &policy, Mono now, Wall wallNow,
                        const std::function<QString(const Server &)> &suffix)
{
    QStringList names;
    QStringList descriptions;
    int width = 0;
    const QList<Line> lines = Forest(cluster).lines();
    for (const Line &line : lines) {
        names << nameText(line, freshnessOf(line.server->observation, policy, now, wallNow));
        descriptions << describeInstance(*line.server, policy, now, wallNow) + suffix(*line.server);
        width = std::max(width, displayWidth(names.last()));
    }
    QStringList text;
    for (qsizetype i = 0; i < names.size(); ++i)
        text << padToWidth(names.at(i), width + 1) + descriptions.at(i);
    return text.join(u'\n');
}

QString drawTopology(const Cluster &cluster, const Policy &policy, Mono now, Wall wallNow)
{
    return drawTree(cluster, policy, now, wallNow, [](const Server &) { return QString(); });
}

QString drawTopologyTags(const Cluster &cluster, const Policy &policy, Mono now, Wall wallNow)
{
    return drawTree(cluster, policy, now, wallNow, [](const Server &server) {
        QStringList words;
        for (auto it = server.marks.tags.cbegin(); it != server.marks.tags.cend(); ++it)
            words << (it->isEmpty() ? it.key() : it.key() + u'=' + *it);
        return QStringLiteral(" [%1]").arg(printable(words.join(u',')));
    });
}

QString drawTopologyNames(const Cluster &cluster)
{
    QStringList names;
    const QList<Line> lines = Forest(cluster).lines();
    for (const Line &line : lines)
        names << nameText(line, {});
    return names.join(u'\n');
}

QString drawTopologyTabulated(const Cluster &cluster, const Policy &policy, Mono now, Wall wallNow)
{
    QList<QStringList> rows;
    const QList<Line> lines = Forest(cluster).lines();
    for (const Line &line : lines) {
        const QString name = nameText(line, freshnessOf(line.server->observation, policy, now, wallNow));
        rows << (QStringList(name) << describeTokens(*line.server, policy, now, wallNow));
    }
    return tabulate(rows, {1}).join(u'\n');
}

} // namespace baton
