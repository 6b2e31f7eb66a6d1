// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/proxycommand.h"

#include "model/json/jsontext.h"
#include "model/text/printable.h"
#include "server/cli/commands/storedfleet.h"
#include "server/config/settings.h"
#include "server/store/sql/database.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kHaProxyText = uR"(# On the proxy's host:
#   sudo install -d -o haproxy /var/lib/haproxy/baton
#   sudo cp /usr/share/baton/samples/haproxy/baton.lua /etc/haproxy/
# In /etc/default/haproxy:
#   EXTRAOPTS="-S %1"
# Add this text to /etc/haproxy/haproxy.cfg, and restart HAProxy.
global
  lua-load /etc/haproxy/baton.lua

listen %2
  bind :%3
%4  retries 200
  timeout connect 50ms
  timeout queue 30s
  server %5 127.0.0.1:1

listen %6
  bind :%7
%4  balance leastconn
  timeout connect 2s
%8
)";

constexpr QStringView kHaProxyOptions = uR"(  mode tcp
  option tcplog
  option tcpka
  option redispatch 1
  timeout client 9h
  timeout server 9h
  timeout client-fin 30s
)";

constexpr QStringView kProxySqlText =
    uR"(-- Run this at ProxySQL's admin port. Give the applications' users default_hostgroup %1; readers are in %2.
INSERT INTO mysql_servers (hostgroup_id, hostname, port) VALUES %3;
LOAD MYSQL SERVERS TO RUNTIME;
SAVE MYSQL SERVERS TO DISK;
-- Otherwise a failover can write a row twice. This applies to all clusters of this ProxySQL.
UPDATE global_variables SET variable_value = '0' WHERE variable_name = 'mysql-query_retries_on_failure';
%4LOAD MYSQL VARIABLES TO RUNTIME;
SAVE MYSQL VARIABLES TO DISK;

)";

constexpr QStringView kProxySqlForMariaDb =
    uR"(-- Otherwise a client that gives up can make MariaDB report commits as successful that no replica has. This too applies to all clusters.
UPDATE global_variables SET variable_value = 'false' WHERE variable_name = 'mysql-kill_backend_connection_when_disconnect';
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

QString haProxyName(QString text)
{
    static const QRegularExpression other(u"[^A-Za-z0-9_.:-]"_s);
    return text.replace(other, u"_"_s);
}

QString serverRow(const QString &hostgroup, const InstanceKey &key)
{
    return u"(%1, '%2', %3)"_s.arg(hostgroup, printable(key.host).replace(u'\'', u"''"_s), QString::number(key.port));
}

} // namespace

QJsonObject haProxyKeys(const Cluster &cluster, const Settings &settings)
{
    const QString &alias = cluster.alias;
    const auto &writers = settings.haProxyWriterServers;
    QString name = haProxyName(alias);
    while (!writers.key(name + u"/master"_s).isEmpty())
        name += u'_';
    const QString writer = writers.value(alias, name + u"/master"_s);
    const QString backend = writer.section(u'/', 0, 0);
    const QString readers = settings.haProxyReaderBackends.value(alias, backend + u"_readers"_s);
    QJsonObject keys{{u"HAProxyWriterServers"_s, withCluster(writers, alias, writer)},
                     {u"HAProxyReaderBackends"_s, withCluster(settings.haProxyReaderBackends, alias, readers)},
                     {u"HAProxyHoldTraffic"_s, true},
                     {u"PublishReaders"_s, true}};
    const QStringList sockets = settings.haProxyRuntimeSockets.isEmpty() ? QStringList{u"/run/haproxy-master.sock"_s}
                                                                         : settings.haProxyRuntimeSockets;
    if (!settings.haProxyClusterSockets.contains(alias))
        keys.insert(u"HAProxyRuntimeSockets", QJsonArray::fromStringList(sockets));
    return keys;
}

QString haProxyConfiguration(const Cluster &cluster, const Settings &settings)
{
    constexpr int kFirstPort = 3306;
    const QString &alias = cluster.alias;
    const QJsonObject keys = haProxyKeys(cluster, settings);
    const QString writer = keys[u"HAProxyWriterServers"][alias].toString(), backend = writer.section(u'/', 0, 0);
    const QString readers = keys[u"HAProxyReaderBackends"][alias].toString();
    const QString socket =
        settings.haProxyClusterSockets.value(alias, keys[u"HAProxyRuntimeSockets"][0].toString()).section(u',', 0, 0);
    const QStringList served = settings.haProxyWriterServers.keys();
    const qsizetype port = kFirstPort + 2 * (served.contains(alias) ? served.indexOf(alias) : served.size());
    QString servers;
    for (const ServerPtr &server : cluster.servers) {
        // Without `none`, a name that does not resolve would keep HAProxy from starting.
        servers += u"  server %1:%2 %1:%2 init-addr libc,none\n"_s.arg(haProxyName(server->key().host),
                                                                       QString::number(server->key().port));
    }
    return kHaProxyText.arg(socket + (socket.startsWith(u'/') ? u",mode,660,group,baton"_s : QString()), backend,
                            QString::number(port), kHaProxyOptions, writer.section(u'/', 1), readers,
                            QString::number(port + 1), servers)
        + keysComment(u"#"_s, keys);
}

QString proxySqlConfiguration(const Cluster &cluster, const Settings &settings)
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
    const QStringView ofFlavour = cluster.master()->instance.version.isMariaDb() ? kProxySqlForMariaDb : QStringView();
    return kProxySqlText.arg(writers, readers, rows.join(u", "), ofFlavour) + keysComment(u"--"_s, keys);
}

Result<QString> proxyConfiguration(const Arguments &arguments, const Settings &settings, Wall now)
{
    const QString kind = arguments.positional.value(1).toLower();
    const QString name = arguments.positional.value(2, arguments.alias);
    if ((kind != u"haproxy" && kind != u"proxysql") || name.isEmpty() || arguments.positional.size() > 3)
        return Error{ErrorCode::InvalidArgument,
                     u"proxy is followed by haproxy or proxysql, and a cluster: baton proxy haproxy shop"_s};
    const auto database = openBackendToRead(settings);
    if (!database)
        return database.error().within(u"Start the service first, so that it discovers the cluster"_s);
    BATON_TRY(stored, loadFleet(**database, now));
    const ClusterPtr cluster = stored.fleet->findCluster(name);
    if (!cluster || !cluster->master())
        return Error{
            ErrorCode::NotFound,
            u"No cluster is called %1; `baton status` lists them. After `baton init`, restart the service, and give it a few seconds"_s
                .arg(printable(name))};
    if (cluster->alias.isEmpty() || cluster->alias == cluster->name)
        return Error{ErrorCode::Conflict,
                     u"Cluster %1 needs an alias, which lasts through failovers; `baton init` gives it one"_s.arg(
                         cluster->name)};
    return kind == u"haproxy" ? haProxyConfiguration(*cluster, settings) : proxySqlConfiguration(*cluster, settings);
}

} // namespace baton
