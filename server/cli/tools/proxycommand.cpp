// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/proxycommand.h"

#include "model/json/jsontext.h"
#include "model/text/printable.h"
#include "server/cli/commands/storedfleet.h"
#include "server/cli/tools/haproxykeys.h"
#include "server/cli/tools/haproxyretries.h"
#include "server/config/proxysettings.h"
#include "server/core/listenaddress.h"
#include "server/store/sql/database.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kHaProxyText = uR"(# On the proxy's host:
#   sudo install -d -o haproxy /var/lib/haproxy/baton
#   sudo cp /usr/share/baton/samples/haproxy/baton.lua /etc/haproxy/
# In /etc/default/haproxy:
#   EXTRAOPTS="-S %1"
# Or, on RHEL and its relatives, in /etc/sysconfig/haproxy:
#   OPTIONS="-Ws -S %1"
# %2
global
  lua-load /etc/haproxy/baton.lua

)";

constexpr QStringView kHaProxySections = uR"(listen %1
  bind :%2
%3%8  timeout queue 30s
  server %4 127.0.0.1:1

listen %5
  bind :%6
%3  balance leastconn
  timeout connect 2s
  # The servers that Baton has discovered so far. Add any that is missing.
%7
)";

constexpr QStringView kHaProxyOptions = uR"(  mode tcp
  option tcplog
  option tcpka
  option socket-stats
  option redispatch 1
  timeout client 9h
  timeout server 9h
  timeout client-fin 30s
)";

// Without comments: the client of MySQL 8.4 sends them, and ProxySQL refuses them. The first SELECT makes a duplicate of any row in use.
constexpr QStringView kProxySqlText =
    uR"(INSERT INTO mysql_servers (hostgroup_id, hostname, port) SELECT hostgroup_id, hostname, port FROM mysql_servers WHERE hostgroup_id IN (%1, %2)%3;
LOAD MYSQL SERVERS TO RUNTIME;
SAVE MYSQL SERVERS TO DISK;
UPDATE global_variables SET variable_value = '0' WHERE variable_name = 'mysql-query_retries_on_failure';
%4LOAD MYSQL VARIABLES TO RUNTIME;
SAVE MYSQL VARIABLES TO DISK;
)";

constexpr QStringView kProxySqlForMariaDb =
    uR"(UPDATE global_variables SET variable_value = 'false' WHERE variable_name = 'mysql-kill_backend_connection_when_disconnect';
)";

constexpr QStringView kProxySqlNotes = uR"(
-- Run the statements at ProxySQL's admin port. The variables apply to all its clusters; without them, a failover can repeat or lose writes.
-- The INSERT fails on a UNIQUE constraint if hostgroup %1 or %2 is in use. Then put free ones into the keys below, and run this again.
-- ProxySQL can shun a server that lacks its monitor's account. Create that on %3, as in mysql-monitor_username and mysql-monitor_password:
--   CREATE USER 'monitor'@'PROXY_HOST' IDENTIFIED BY 'PASSWORD'; GRANT %4 ON *.* TO 'monitor'@'PROXY_HOST';
-- Add the applications' users to mysql_users, with default_hostgroup %1. The readers are in %2.
)";

/// The other clusters of a key stay in it.
QJsonObject withCluster(const QMap<QString, QString> &configured, const QString &alias, const QString &value)
{
    QJsonObject all{{alias, value}};
    for (auto one = configured.cbegin(); one != configured.cend(); ++one)
        all.insert(one.key(), one.value());
    return all;
}

QString keysComment(const QString &mark, const QJsonObject &keys)
{
    QString text = mark + u" Set these keys in Baton's configuration, and restart Baton:\n"_s;
    for (auto key = keys.constBegin(); key != keys.constEnd(); ++key)
        text += u"%1   %2,\n"_s.arg(mark, jsonText({{key.key(), key.value()}}).mid(1).chopped(1));
    return text;
}

QString serverRow(const QString &hostgroup, const InstanceKey &key)
{
    return u" UNION ALL SELECT %1, '%2', %3"_s.arg(hostgroup, printable(key.host).replace(u'\'', u"''"_s),
                                                   QString::number(key.port));
}

QString haProxySections(const Cluster &cluster, const QString &alias, const Settings &routed)
{
    QString servers;
    for (const ServerPtr &server : cluster.servers) {
        // Without `none`, a name that does not resolve would keep HAProxy from starting.
        servers += u"  server %1:%2 %1:%2 init-addr libc,none\n"_s.arg(haProxyName(server->key().host),
                                                                       QString::number(server->key().port));
    }
    const QString writer = routed.haProxyWriterServers[alias];
    return kHaProxySections.arg(writer.section(u'/', 0, 0), routed.haProxyWriterPorts[alias], kHaProxyOptions,
                                writer.section(u'/', 1), routed.haProxyReaderBackends[alias],
                                routed.haProxyReaderPorts[alias], servers, haProxyRetries(longestConnectTime(cluster)));
}

/// The agent ports that baton.lua asks while the node beside this proxy is down. Empty unless each raft node has one, and a proxy.
QString haProxyNodes(const QString &socket, const Settings &settings)
{
    if (!settings.raftEnabled || !socket.startsWith(u'/') || !settings.haProxyAgentAddress.startsWith(u':'))
        return {};
    const QString port = QString::number(ListenAddress::parse(settings.haProxyAgentAddress).valueOr({}).port);
    QString text = u"# While Baton is down on this host, baton.lua asks the other nodes for the masters.\n"
                   "backend baton_nodes\n  mode tcp\n  server this_host 127.0.0.1:%1\n"_s.arg(port);
    for (const QString &node : settings.raftNodes) {
        const QString host = InstanceKey::parse(node, 1).valueOr({}).host;
        text += u"  server %1 %1:%2 init-addr libc,none\n"_s.arg(haProxyName(host), port);
    }
    return text + u'\n';
}

/// A line for each listener of the cluster that the printed text would change.
QString changedListeners(const QString &alias, const Settings &routed, const QList<HaProxyListener> &listeners)
{
    const QHash<QString, QString> ports{
        {routed.haProxyWriterServers[alias].section(u'/', 0, 0), routed.haProxyWriterPorts[alias]},
        {routed.haProxyReaderBackends[alias], routed.haProxyReaderPorts[alias]}};
    QStringList lines;
    for (const auto &[section, port, host] : listeners) {
        if (ports.contains(section) && (ports[section].toInt() != port || !host.isEmpty()))
            lines << u"Warning: the section %1 listens on %2:%3 now, and on :%4 with this text.\n"_s.arg(
                section, host, QString::number(port), ports[section]);
    }
    lines.removeDuplicates();
    return lines.join(QString());
}

/// `clusters` are by alias, and share their proxies.
Result<ProxyText> haProxyConfiguration(const QMap<QString, ClusterPtr> &clusters, Settings settings, bool isWholeFile)
{
    const QList<HaProxyListener> listeners = haProxyListenersOf(clusters.firstKey(), settings);
    ProxyText printed;
    for (const auto &[alias, cluster] : clusters.asKeyValueRange()) {
        BATON_TRY(routed, withHaProxyRoute(settings, alias, listeners));
        settings = routed;
        printed.text += haProxySections(*cluster, alias, settings);
        printed.notes += changedListeners(alias, settings, listeners);
    }
    const QString socket = haProxySocketsOf(settings, clusters.firstKey()).first();
    const QString options = socket + (socket.startsWith(u'/') ? u",mode,660,group,baton"_s : QString());
    printed.text.prepend(
        isWholeFile ? kHaProxyText.arg(
            options + u" -f /etc/haproxy/baton.cfg"_s,
            u"Save this text as /etc/haproxy/baton.cfg. Restart HAProxy the first time, and reload it later."_s)
                    : kHaProxyText.arg(options, u"Add this text to /etc/haproxy/haproxy.cfg, and restart HAProxy."_s));
    if (isWholeFile)
        printed.text += haProxyNodes(socket, settings);
    printed.text += keysComment(u"#"_s, haProxyKeys(settings));
    return printed;
}

ProxyText proxySqlConfiguration(const Cluster &cluster, const Settings &settings)
{
    constexpr qint64 kStep = 10;
    qint64 last = std::max(settings.proxySqlWriterHostgroup, settings.proxySqlReaderHostgroup);
    for (const QString &used : settings.proxySqlWriterHostgroups.values() + settings.proxySqlReaderHostgroups.values())
        last = std::max(last, used.toLongLong());
    const auto hostgroupIn = [&](const QMap<QString, QString> &configured) {
        return configured.contains(cluster.alias) ? configured.value(cluster.alias) : QString::number(last += kStep);
    };
    const QString writers = hostgroupIn(settings.proxySqlWriterHostgroups);
    const QString readers = hostgroupIn(settings.proxySqlReaderHostgroups);
    QStringList rows{serverRow(writers, cluster.master()->key())};
    for (const ServerPtr &server : cluster.servers)
        rows << serverRow(readers, server->key());
    QJsonObject keys{
        {u"ProxySQLWriterHostgroups"_s, withCluster(settings.proxySqlWriterHostgroups, cluster.alias, writers)},
        {u"ProxySQLReaderHostgroups"_s, withCluster(settings.proxySqlReaderHostgroups, cluster.alias, readers)},
        {u"PublishReaders"_s, true}};
    if (settings.proxySqlAdminAddresses.isEmpty() && !settings.proxySqlClusterAddresses.contains(cluster.alias))
        keys.insert(u"ProxySQLAdminAddresses", QJsonArray{u"127.0.0.1:6032"_s});
    if (settings.proxySqlAdminPassword.isEmpty()) {
        keys.insert(u"ProxySQLAdminUser", u"admin"_s);
        keys.insert(u"ProxySQLAdminPassword", u"${PROXYSQL_PASSWORD}"_s);
    }
    const bool isMariaDb = cluster.master()->instance.version.isMariaDb();
    const QString privilege = isMariaDb ? u"REPLICA MONITOR"_s : u"REPLICATION CLIENT"_s;
    return {kProxySqlText.arg(writers, readers, rows.join(QString()), isMariaDb ? kProxySqlForMariaDb : QStringView()),
            kProxySqlNotes.arg(writers, readers, printable(cluster.master()->key().toString()), privilege)
                + keysComment(u"--"_s, keys)};
}

Result<ClusterPtr> clusterToRoute(const FleetSnapshot &fleet, const QString &name)
{
    const ClusterPtr cluster = fleet.findCluster(name);
    if (!cluster || !cluster->master())
        return Error{
            ErrorCode::NotFound,
            u"No cluster is called %1; `baton status` lists them. After `baton init`, restart the service, and give it a few seconds"_s
                .arg(printable(name))};
    if (cluster->alias.isEmpty() || cluster->alias == cluster->name)
        return Error{ErrorCode::Conflict,
                     u"Cluster %1 needs an alias, which lasts through failovers; `baton init` gives it one"_s.arg(
                         cluster->name)};
    return cluster;
}

} // namespace

Result<ProxyText> proxyConfiguration(const Arguments &arguments, const Settings &settings, Wall now)
{
    const QString kind = arguments.positional.value(1).toLower();
    const QString name = arguments.positional.value(2, arguments.alias);
    QStringList names(name);
    if (name.isEmpty()) {
        names = kind == u"haproxy" ? settings.haProxyWriterServers.keys() : QStringList();
        names.removeIf([&settings](const QString &alias) { return settings.haProxyClusterSockets.contains(alias); });
    }
    if ((kind != u"haproxy" && kind != u"proxysql") || names.isEmpty() || arguments.positional.size() > 3)
        return Error{ErrorCode::InvalidArgument,
                     u"proxy is followed by haproxy or proxysql, and a cluster: baton proxy haproxy shop"_s};
    const auto database = openBackendToRead(settings);
    if (!database)
        return database.error().within(u"Start the service first, so that it discovers the cluster"_s);
    BATON_TRY(stored, loadFleet(**database, now));
    QMap<QString, ClusterPtr> clusters;
    for (const QString &one : std::as_const(names)) {
        BATON_TRY(cluster, clusterToRoute(*stored.fleet, one));
        clusters.insert(name.isEmpty() ? one : cluster->alias, cluster);
    }
    if (kind == u"haproxy")
        return haProxyConfiguration(clusters, settings, name.isEmpty());
    return proxySqlConfiguration(*clusters.first(), settings);
}

} // namespace baton
