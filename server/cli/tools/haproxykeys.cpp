// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/haproxykeys.h"

#include "server/publishing/haproxyrelay.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct ProxySection {
    QString name, alias, key;
    QMap<QString, QString> *ports;
    bool isNew;
};

/// Those of all clusters that share a proxy with this one.
QList<ProxySection> sectionsBeside(const QString &alias, const Settings &before, Settings &settings)
{
    const QStringList sockets = haProxySocketsOf(settings, alias);
    const auto isShared = [&sockets](const QString &socket) { return sockets.contains(socket); };
    QList<ProxySection> sections;
    for (const QString &one : settings.haProxyWriterServers.keys()) {
        if (std::ranges::none_of(haProxySocketsOf(settings, one), isShared))
            continue;
        sections << ProxySection{settings.haProxyWriterServers[one].section(u'/', 0, 0), one, u"HAProxyWriterPorts"_s,
                                 &settings.haProxyWriterPorts, !before.haProxyWriterServers.contains(one)};
        if (settings.haProxyReaderBackends.contains(one))
            sections << ProxySection{settings.haProxyReaderBackends[one], one, u"HAProxyReaderPorts"_s,
                                     &settings.haProxyReaderPorts, !before.haProxyReaderBackends.contains(one)};
    }
    return sections;
}

/// 0 for a new section that no proxy has.
Result<int> portInUse(const ProxySection &section, const QList<HaProxyListener> &listeners)
{
    if (section.ports->contains(section.alias))
        return section.ports->value(section.alias).toInt();
    QSet<int> ports;
    for (const HaProxyListener &listener : listeners) {
        if (listener.section == section.name)
            ports << listener.port;
    }
    if (ports.size() == 1 || (ports.isEmpty() && section.isNew))
        return ports.values().value(0);
    return Error{
        ErrorCode::NotFound,
        u"HAProxy %1 for the section %2. Look up its bind line, and add that port to %3 in Baton's configuration: {\"%4\": PORT}"_s
            .arg(ports.isEmpty() ? u"does not respond, or shows no port"_s : u"has several ports"_s, section.name,
                 section.key, section.alias)};
}

void addSectionNames(Settings &settings, const QString &alias)
{
    const auto unused = [&settings](QString name) {
        QStringList used = settings.haProxyReaderBackends.values();
        for (const QString &server : std::as_const(settings.haProxyWriterServers))
            used << server.section(u'/', 0, 0);
        while (used.contains(name))
            name += u'_';
        return name;
    };
    if (!settings.haProxyWriterServers.contains(alias))
        settings.haProxyWriterServers.insert(alias, unused(haProxyName(alias)) + u"/master"_s);
    if (!settings.haProxyReaderBackends.contains(alias))
        settings.haProxyReaderBackends.insert(
            alias, unused(settings.haProxyWriterServers[alias].section(u'/', 0, 0) + u"_readers"_s));
}

} // namespace

QString haProxyName(QString text)
{
    static const QRegularExpression other(u"[^A-Za-z0-9_.:-]"_s);
    return text.replace(other, u"_"_s);
}

QList<HaProxyListener> haProxyListenersOf(const QString &alias, const Settings &settings)
{
    QList<HaProxyListener> listeners;
    for (const QString &configured : haProxySocketsOf(settings, alias)) {
        for (const HaProxyAddress &address : haProxiesAt(configured, settings)) {
            const HaProxySocket socket(address);
            if (const Result<HaProxySocket::Workers> workers = socket.workers())
                listeners << readListeners(socket, workers->current).valueOr({});
        }
    }
    return listeners;
}

Result<Settings> withHaProxyRoute(Settings settings, const QString &alias, const QList<HaProxyListener> &listeners)
{
    constexpr int kFirstPort = 3306;
    const Settings before = settings;
    addSectionNames(settings, alias);
    if (haProxySocketsOf(settings, alias).isEmpty())
        settings.haProxyRuntimeSockets = {u"/run/haproxy-master.sock"_s};
    const QList<ProxySection> sections = sectionsBeside(alias, before, settings);
    QHash<int, QString> users;
    for (const ProxySection &section : sections) {
        BATON_TRY(port, portInUse(section, listeners));
        if (port == 0)
            continue;
        if (users.contains(port))
            return Error{
                ErrorCode::Conflict,
                u"The sections %1 and %2 both have port %3, so rows may have gone to the wrong cluster. Give each its "
                "own in HAProxyWriterPorts and HAProxyReaderPorts, and run this again"_s.arg(users[port], section.name,
                                                                                             QString::number(port))};
        users.insert(port, section.name);
        section.ports->insert(section.alias, QString::number(port));
    }
    for (const HaProxyListener &listener : listeners)
        users.insert(listener.port, listener.section);
    for (const QString &reserved : before.haProxyWriterPorts.values() + before.haProxyReaderPorts.values())
        users.insert(reserved.toInt(), {});
    int next = kFirstPort;
    for (const ProxySection &section : sections) {
        while (users.contains(next))
            ++next;
        if (!section.ports->contains(section.alias))
            section.ports->insert(section.alias, QString::number(next++));
    }
    return settings;
}

QJsonObject haProxyKeys(const Settings &settings)
{
    const auto objectOf = [](const QMap<QString, QString> &values) {
        QJsonObject object;
        for (const auto &[alias, value] : values.asKeyValueRange())
            object.insert(alias, value);
        return object;
    };
    QJsonObject keys{{u"HAProxyWriterServers"_s, objectOf(settings.haProxyWriterServers)},
                     {u"HAProxyWriterPorts"_s, objectOf(settings.haProxyWriterPorts)},
                     {u"HAProxyReaderBackends"_s, objectOf(settings.haProxyReaderBackends)},
                     {u"HAProxyReaderPorts"_s, objectOf(settings.haProxyReaderPorts)},
                     {u"HAProxyHoldTraffic"_s, true},
                     {u"PublishReaders"_s, true}};
    if (!settings.haProxyRuntimeSockets.isEmpty())
        keys.insert(u"HAProxyRuntimeSockets", QJsonArray::fromStringList(settings.haProxyRuntimeSockets));
    return keys;
}

} // namespace baton
