// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/destinations.h"

#include "server/config/proxysettings.h"
#include "server/config/webhooksettings.h"
#include "server/publishing/applicationroute.h"
#include "server/publishing/consul.h"
#include "server/publishing/etcd.h"
#include "server/publishing/haproxy.h"
#include "server/publishing/haproxyreaders.h"
#include "server/publishing/haproxyrelay.h"
#include "server/publishing/jsonendpoint.h"
#include "server/publishing/proxysql.h"
#include "server/publishing/servernameindex.h"
#include "server/publishing/zookeeper.h"

#include <QSysInfo>
#include <future>

namespace baton {

using namespace Qt::StringLiterals;

static QStringList itemsOf(const QString &list)
{
    return QString(list).replace(u',', u' ').simplified().split(u' ', Qt::SkipEmptyParts);
}

static QList<DestinationSpec> storesOf(const Settings &settings)
{
    QList<DestinationSpec> specs;
    const TlsFiles tls{settings.kvSslCertFile, settings.kvSslPrivateKeyFile, settings.kvSslCaFile,
                       settings.sslKeyPassphrase};
    if (!settings.consulAddress.isEmpty())
        specs << consulDestination({endpointUrl(settings.consulAddress, settings.consulScheme.toLower()),
                                    settings.consulAclToken, tls, settings.consulCrossDataCenterDistribution});
#ifndef BATON_NO_ZOOKEEPER
    QStringList ensemble = itemsOf(settings.zkAddress);
    for (QString &member : ensemble)
        member += member.section(u']', -1).contains(u':') ? QString() : u":2181"_s;
    if (!ensemble.isEmpty())
        specs << zooKeeperDestination(ensemble);
#endif
    EtcdOptions etcd{{}, settings.etcdUser, settings.etcdPassword, tls};
    for (const QString &member : itemsOf(settings.etcdAddress))
        etcd.members << endpointUrl(member, u"http"_s);
    if (!etcd.members.isEmpty())
        specs << etcdDestination(etcd);
    return specs;
}

static QList<DestinationSpec> proxySqlsOf(const Settings &settings)
{
    const QString action = settings.proxySqlPreFailoverAction.trimmed().toLower();
    ProxySqlOptions options{{},
                            settings.proxySqlAdminUser.isEmpty() ? u"admin"_s : settings.proxySqlAdminUser,
                            settings.proxySqlAdminPassword,
                            {}};
    options.holdsTraffic = settings.proxySqlHoldTraffic;
    options.drainTime = std::chrono::seconds(settings.rollingRestartDrainSeconds);
    if (!action.isEmpty())
        options.withdrawal = action;
    if (settings.proxySqlAdminUseTls)
        options.tls = ServerTls{
            u"ProxySQLAdmin"_s, settings.proxySqlAdminSslCaFile, {}, {}, {}, !settings.proxySqlAdminSslSkipVerify};
    QList<DestinationSpec> specs;
    const ProxyTargets targets = proxySqlTargets(settings);
    for (const auto &[address, hostgroups] : targets.asKeyValueRange()) {
        ProxySqlOptions one = options;
        one.admin = InstanceKey::fromString(address).valueOr({});
        for (const auto &[name, number] : hostgroups.asKeyValueRange()) {
            one.writerHostgroups.insert(name, number.toInt());
            if (settings.proxySqlReaderHostgroups.contains(name))
                one.readerHostgroups.insert(name, settings.proxySqlReaderHostgroups.value(name).toInt());
        }
        specs << proxySqlDestination(one);
    }
    if (settings.proxySqlAdminAddress.isEmpty() || settings.proxySqlWriterHostgroup == 0)
        return specs;
    options.admin = InstanceKey::parse(settings.proxySqlAdminAddress, int(settings.proxySqlAdminPort)).valueOr({});
    options.writerHostgroup = int(settings.proxySqlWriterHostgroup);
    options.readerHostgroup = int(settings.proxySqlReaderHostgroup);
    if (action.isEmpty())
        options.withdrawal = u"offline_soft"_s;
    return specs << proxySqlDestination(options);
}

QList<DestinationSpec> destinationsOf(const Settings &settings)
{
    if (settings.policy.noop)
        return {};
    QList<DestinationSpec> specs = storesOf(settings) + proxySqlsOf(settings);
    const ProxyTargets targets = haProxyTargets(settings);
    for (const auto &[socket, servers] : targets.asKeyValueRange()) {
        QMap<QString, QString> backends = settings.haProxyReaderBackends;
        backends.removeIf([&writers = servers](const auto &one) { return !writers.contains(one.key()); });
        for (const HaProxyAddress &proxy : haProxiesAt(socket, settings)) {
            specs << haProxyDestination({proxy, servers, settings.haProxyHoldTraffic});
            if (!backends.isEmpty())
                specs << haProxyReadersDestination(proxy, backends,
                                                   std::chrono::seconds(settings.rollingRestartDrainSeconds));
        }
    }
    for (const ApplicationAddress &address : applicationAddresses(settings))
        specs << applicationRoute(address, settings);
    return specs;
}

std::optional<ProxyFacts> factsOf(const DestinationSpec &spec, const PublishedMaster &entry)
{
    const std::unique_ptr<Destination> proxy = spec.open();
    const Result<std::optional<ProxyFacts>> settings = proxy->settings(entry);
    if (!settings.ok())
        return ProxyFacts{spec.name, settings.error().message};
    if (!*settings)
        return std::nullopt;
    ProxyFacts facts = **settings;
    facts.name = spec.name;
    if (!spec.holds)
        return facts;
    const Result<QList<ProxySession>> sessions = proxy->sessions(entry, true);
    if (!sessions.ok())
        facts.error = sessions.error().message;
    for (const ProxySession &session : sessions.valueOr({})) {
        if (!session.isLongLived)
            continue;
        facts.lasting << session.client;
        facts.endsLasting = session.needsEnding;
    }
    return facts;
}

QList<ProxyFacts> mistypedProxies(const QString &alias, const Settings &settings, const FleetSnapshot &fleet)
{
    QList<ProxyFacts> found;
    if (!fleet.findCluster(alias))
        return found;
    const auto check = [&](const QString &proxy, const QString &key, QMap<QString, QString> unknown) {
        for (auto cluster = fleet.clusters.cbegin(); cluster != fleet.clusters.cend() && !unknown.isEmpty();
             ++cluster) {
            for (const QString &name : (*cluster)->formerNames + QStringList{(*cluster)->alias, (*cluster)->name})
                unknown.remove(name);
        }
        if (!unknown.isEmpty())
            found << ProxyFacts{proxy,
                                u"%1 lacks %2, and names the unknown cluster %3"_s.arg(key, alias, unknown.firstKey())};
    };
    if (!settings.applicationAddresses.contains(alias))
        check(u"their addresses"_s, u"ApplicationAddresses"_s, settings.applicationAddresses);
    if (settings.haProxyWriterServers.contains(alias) || settings.proxySqlWriterHostgroups.contains(alias))
        return found;
    check(u"HAProxy"_s, u"HAProxyWriterServers"_s, settings.haProxyWriterServers);
    check(u"ProxySQL"_s, u"ProxySQLWriterHostgroups"_s, settings.proxySqlWriterHostgroups);
    return found;
}

QList<WebhookSpec> webhooksOf(const Settings &settings, const Clock &clock)
{
    QList<WebhookSpec> specs;
    const QString pageUrl = webPageUrl(settings, QSysInfo::machineHostName());
    for (const WebhookSettings &webhook : settings.policy.noop ? QList<WebhookSettings>() : webhookSettings(settings))
        specs << httpWebhook(int(specs.size()) + 1, webhook, settings.webhookSslCaFile, pageUrl, clock);
    return specs;
}

static Status deliverTo(const DestinationSpec &spec, const QString &prefix, const QList<PublishedMaster> &entries)
{
    const std::unique_ptr<Destination> destination = spec.open();
    QStringList errors;
    for (const PublishedMaster &entry : entries) {
        const Status done = destination->deliver(prefix, entry);
        if (done.ok())
            continue;
        errors << u"%1 did not take %2: %3"_s.arg(spec.name, entry.name, done.error().message);
        if (isAway(done.error()))
            return Error{ErrorCode::Unreachable, errors.join(u"; ")};
    }
    const Result<QList<DestinationSpec>> branches = destination->branches();
    const Status further = branches.ok() ? deliverOnce(*branches, prefix, entries) : branches.error().within(spec.name);
    if (!further.ok())
        errors << further.error().message;
    return errors.isEmpty() ? Status(Done{}) : Error{ErrorCode::Refused, errors.join(u"; ")};
}

Status deliverOnce(const QList<DestinationSpec> &specs, const QString &prefix, const QList<PublishedMaster> &entries)
{
    std::vector<std::future<Status>> deliveries;
    for (const DestinationSpec &spec : specs)
        deliveries.push_back(std::async(std::launch::async, deliverTo, spec, prefix, entries));
    QStringList errors;
    for (std::future<Status> &delivery : deliveries) {
        if (const Status done = delivery.get(); !done.ok())
            errors << done.error().message;
    }
    return errors.isEmpty() ? Status(Done{}) : Error{ErrorCode::Unreachable, errors.join(u"; ")};
}

Status releaseHeldTraffic(const Settings &settings, const QList<ClusterPtr> &clusters)
{
    QList<PublishedMaster> entries;
    for (const ClusterPtr &cluster : clusters) {
        const ServerPtr master = cluster->master();
        if (!master || !master->observation.valid() || master->instance.readOnly || isLostInRecovery(master->marks))
            continue;
        entries << withNames({cluster->alias.isEmpty() ? cluster->name : cluster->alias, master->key()}, cluster);
        entries.last().onlyRestores = true;
    }
    if (entries.isEmpty())
        return Error{
            ErrorCode::Conflict,
            u"nothing is released, because no writable master was found; `explain` shows the state of a cluster"_s};
    QList<DestinationSpec> proxies = destinationsOf(settings);
    proxies.removeIf([](const DestinationSpec &spec) { return !spec.holds; });
    return deliverOnce(proxies, {}, entries);
}

} // namespace baton
