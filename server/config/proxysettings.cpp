// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/proxysettings.h"

#include "server/config/checks/shownvalue.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// The three keys of one kind of proxy, with their values.
struct ProxyKeys {
    QString sharedKey, ownKey, targetsKey;
    QStringList shared;
    QMap<QString, QString> own, targets;
    int defaultPort = 0; ///< 0: an address has a port, or is a path

    QStringList addressesOf(const QString &cluster) const
    {
        return own.contains(cluster) ? own.value(cluster).split(u',') : shared;
    }
    /// Empty for a malformed address.
    QString normalized(const QString &address) const
    {
        const InstanceKey place = InstanceKey::parse(address, defaultPort).valueOr({});
        if (defaultPort > 0)
            return place.isValid() ? place.toString() : QString();
        return place.isValid() || address.trimmed().startsWith(u'/') ? address.trimmed() : QString();
    }
    ProxyTargets byProxy() const
    {
        ProxyTargets all;
        for (const QString &address : shared)
            all.insert(normalized(address), {});
        for (const QString &cluster : targets.keys()) {
            for (const QString &address : addressesOf(cluster))
                all[normalized(address)].insert(cluster, targets.value(cluster));
        }
        return all;
    }
};

ProxyKeys proxySqlKeys(const Settings &s)
{
    return {u"ProxySQLAdminAddresses"_s, u"ProxySQLClusterAddresses"_s, u"ProxySQLWriterHostgroups"_s,
            s.proxySqlAdminAddresses,    s.proxySqlClusterAddresses,    s.proxySqlWriterHostgroups,
            int(s.proxySqlAdminPort)};
}

ProxyKeys haProxyKeys(const Settings &s)
{
    return {u"HAProxyRuntimeSockets"_s, u"HAProxyClusterSockets"_s, u"HAProxyWriterServers"_s,
            s.haProxyRuntimeSockets,    s.haProxyClusterSockets,    s.haProxyWriterServers};
}

void checkProxyAddresses(Draft &draft, const ProxyKeys &keys, const QString &key, const QStringList &addresses)
{
    const QString form = keys.defaultPort > 0 ? u"host or host:port"_s : u"a path that begins with /, or host:port"_s;
    for (const QString &address : addresses) {
        if (keys.normalized(address).isEmpty())
            draft.problem(key, u"expected %1, found \"%2\""_s.arg(form, shownValue(address)));
    }
}

/// Targets become part of commands, so nothing but `form` may pass.
void checkProxyTargets(Draft &draft, const ProxyKeys &keys, const QString &form, const QString &example)
{
    const QRegularExpression good(QRegularExpression::anchoredPattern(form));
    for (const QString &cluster : keys.targets.keys()) {
        const QString target = keys.targets.value(cluster);
        if (!good.match(target).hasMatch())
            draft.problem(keys.targetsKey,
                          u"expected a value such as \"%1\" for %2, found \"%3\""_s.arg(example, shownValue(cluster),
                                                                                        shownValue(target)));
        if (keys.addressesOf(cluster).isEmpty())
            draft.problem(keys.targetsKey,
                          u"needs %1, too, or %2 in %3"_s.arg(keys.sharedKey, shownValue(cluster), keys.ownKey));
    }
    if (!keys.shared.isEmpty() && keys.targets.isEmpty())
        draft.problem(keys.sharedKey, u"needs %1, too"_s.arg(keys.targetsKey));
    for (const QString &cluster : keys.own.keys()) {
        checkProxyAddresses(draft, keys, keys.ownKey, keys.addressesOf(cluster));
        if (!keys.targets.contains(cluster))
            draft.problem(keys.ownKey, u"needs %1 in %2, too"_s.arg(shownValue(cluster), keys.targetsKey));
    }
    for (const auto &targets : keys.byProxy()) {
        for (const QString &target : targets) {
            if (const QStringList clusters = targets.keys(target); clusters.size() > 1)
                return draft.problem(
                    keys.targetsKey,
                    u"%1 and %2 both have \"%3\" in one proxy; each needs its own, or its own proxy (%4)"_s.arg(
                        shownValue(clusters.at(0)), shownValue(clusters.at(1)), shownValue(target), keys.ownKey));
        }
    }
}

/// A cluster's readers go to the proxies that have its writer, and need a place of their own there.
void checkReaderTargets(Draft &draft, const ProxyKeys &writers, const QString &key,
                        const QMap<QString, QString> &targets, const QString &form, const QString &example)
{
    const QRegularExpression good(QRegularExpression::anchoredPattern(form));
    if (!targets.isEmpty() && !draft.settings.publishReaders)
        draft.problem(key, u"needs PublishReaders, too"_s);
    for (const auto &[cluster, target] : targets.asKeyValueRange()) {
        if (!good.match(target).hasMatch())
            draft.problem(key,
                          u"expected a value such as \"%1\" for %2, found \"%3\""_s.arg(example, shownValue(cluster),
                                                                                        shownValue(target)));
        if (!writers.targets.contains(cluster))
            draft.problem(key, u"needs %1 in %2, too"_s.arg(shownValue(cluster), writers.targetsKey));
    }
    for (const auto &proxy : writers.byProxy()) {
        QStringList used;
        for (const auto &[cluster, writer] : proxy.asKeyValueRange())
            used << writer.section(u'/', 0, 0) << targets.value(cluster);
        for (const QString &cluster : proxy.keys()) {
            if (const QString target = targets.value(cluster); !target.isEmpty() && used.count(target) > 1)
                return draft.problem(key,
                                     u"\"%1\" is also used for writers or another cluster; the readers of %2 need "
                                     "their own"_s.arg(shownValue(target), shownValue(cluster)));
        }
    }
}

/// HAProxy accepts two sections on one port, and spreads the connections over both.
void checkHaProxyPorts(Draft &draft, const ProxyKeys &haProxy)
{
    QHash<std::pair<QString, int>, QString> users; // by socket and port
    const auto check = [&](const QString &key, const QMap<QString, QString> &ports) {
        for (const auto &[cluster, text] : ports.asKeyValueRange()) {
            const int port = text.toUShort();
            const QString user = u"%1 in %2"_s.arg(shownValue(cluster), key);
            const QStringList sockets = haProxy.addressesOf(cluster);
            QString other;
            for (const QString &socket : sockets.isEmpty() ? QStringList(QString()) : sockets) {
                const QString before = std::exchange(users[{haProxy.normalized(socket), port}], user);
                other = before.isEmpty() || before == user ? other : before;
            }
            if (port < 2) // held traffic waits at port 1
                draft.problem(key,
                              u"expected a port from 2 to 65535 for %1, found \"%2\""_s.arg(shownValue(cluster),
                                                                                            shownValue(text)));
            else if (!other.isEmpty())
                draft.problem(key,
                              u"%1 has port %2, and so has %3; in one proxy, each needs its own"_s.arg(
                                  shownValue(cluster), text, other));
        }
    };
    check(u"HAProxyWriterPorts"_s, draft.settings.haProxyWriterPorts);
    check(u"HAProxyReaderPorts"_s, draft.settings.haProxyReaderPorts);
}

void checkApplicationAddresses(Draft &draft)
{
    const QString key = u"ApplicationAddresses"_s;
    QSet<QString> seen;
    for (const ApplicationAddress &one : applicationAddresses(draft.settings)) {
        if (!one.address.isValid() || one.user.contains(u':')) // not shown, because it may have a password
            draft.problem(
                key, u"expected host:port or user@host:port, separated by commas, for "_s + shownValue(one.cluster));
        else if (one.user.isEmpty())
            draft.problem(key, u"%1 needs ApplicationUser, too"_s.arg(shownValue(one.name)));
        else if (seen.contains(one.name))
            draft.problem(
                key,
                u"%1 is listed twice; if the proxy routes by user, write user@host:port"_s.arg(shownValue(one.name)));
        seen << one.name;
    }
}

/// The keys of ProxySQL's fork of orchestrator.
void checkSingleProxySql(Draft &draft)
{
    const Settings &s = draft.settings;
    const QString key = u"ProxySQLAdminAddress"_s;
    if (s.proxySqlAdminAddress.isEmpty()) {
        if (s.proxySqlWriterHostgroup != 0)
            draft.warn(u"ProxySQLWriterHostgroup"_s, u"has no effect without "_s + key);
        return;
    }
    const ProxyKeys keys = proxySqlKeys(s);
    checkProxyAddresses(draft, keys, key, {s.proxySqlAdminAddress});
    if (s.proxySqlWriterHostgroup == 0)
        draft.warn(key, u"has no effect without ProxySQLWriterHostgroup"_s);
    else if (s.proxySqlWriterHostgroup == s.proxySqlReaderHostgroup)
        draft.problem(u"ProxySQLReaderHostgroup"_s, u"must differ from ProxySQLWriterHostgroup"_s);
    else if (keys.byProxy().contains(keys.normalized(s.proxySqlAdminAddress)))
        draft.problem(key,
                      u"this ProxySQL is also configured by alias; remove this key, and add its cluster to "_s
                          + keys.targetsKey);
}

} // namespace

ProxyTargets proxySqlTargets(const Settings &settings)
{
    return proxySqlKeys(settings).byProxy();
}

ProxyTargets haProxyTargets(const Settings &settings)
{
    return haProxyKeys(settings).byProxy();
}

QStringList haProxySocketsOf(const Settings &settings, const QString &alias)
{
    const ProxyKeys keys = haProxyKeys(settings);
    QStringList sockets;
    for (const QString &address : keys.addressesOf(alias))
        sockets << keys.normalized(address);
    return sockets;
}

QList<ApplicationAddress> applicationAddresses(const Settings &settings)
{
    QList<ApplicationAddress> all;
    for (const auto &[cluster, list] : settings.applicationAddresses.asKeyValueRange()) {
        for (const QString &item : list.split(u',')) {
            const QString name = item.trimmed();
            all << ApplicationAddress{
                cluster, name, name.contains(u'@') ? name.section(u'@', 0, -2) : settings.applicationUser,
                InstanceKey::parse(name.section(u'@', -1), int(settings.defaultInstancePort)).valueOr({})};
        }
    }
    return all;
}

QList<ProxyUse> proxyUses(const Settings &settings)
{
    const QStringList forProxySql(settings.proxySqlHoldTraffic ? 0 : 1, u"ProxySQLHoldTraffic"_s);
    const QStringList forHaProxy(settings.haProxyHoldTraffic ? 0 : 1, u"HAProxyHoldTraffic"_s);
    QList<ProxyUse> uses;
    for (const QString &alias : settings.proxySqlWriterHostgroups.keys())
        uses << ProxyUse{alias, forProxySql};
    if (!settings.proxySqlAdminAddress.isEmpty() && settings.proxySqlWriterHostgroup != 0)
        uses << ProxyUse{{}, forProxySql};
    for (const QString &alias : settings.haProxyWriterServers.keys())
        uses << ProxyUse{alias, forHaProxy};
    if (!settings.haProxyAgentAddress.isEmpty()
        && settings.haProxyWriterServers.isEmpty()) // an agent check cannot hold
        uses << ProxyUse{{}, QStringList{u"HAProxyRuntimeSockets"_s} + forHaProxy};
    return uses;
}

void checkProxies(Draft &draft)
{
    const ProxyKeys haProxy = haProxyKeys(draft.settings);
    checkProxyTargets(draft, proxySqlKeys(draft.settings), u"0|[1-9][0-9]{0,8}"_s, u"10"_s);
    checkProxyTargets(draft, haProxy, u"[\\w.:-]+/[\\w.:-]+"_s, u"backend/server"_s);
    checkProxyAddresses(draft, haProxy, haProxy.sharedKey, haProxy.shared);
    checkReaderTargets(draft, proxySqlKeys(draft.settings), u"ProxySQLReaderHostgroups"_s,
                       draft.settings.proxySqlReaderHostgroups, u"0|[1-9][0-9]{0,8}"_s, u"20"_s);
    checkReaderTargets(draft, haProxy, u"HAProxyReaderBackends"_s, draft.settings.haProxyReaderBackends, u"[\\w.:-]+"_s,
                       u"readers"_s);
    checkHaProxyPorts(draft, haProxy);
    checkApplicationAddresses(draft);
    checkSingleProxySql(draft);
}

} // namespace baton
