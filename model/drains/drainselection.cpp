// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainselection.h"

#include "model/text/quotedtext.h"
#include "model/topology/drainedservers.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

using SelectionKind = DrainSelection::Kind;

bool isSameName(const QString &one, const QString &other)
{
    return !one.isEmpty() && one.compare(other, Qt::CaseInsensitive) == 0;
}

/// Empty for a loopback address, which does not tell machines apart.
QString machineOf(const Server &server)
{
    const QString &address = server.observation.address;
    const bool isOwn = !address.isEmpty() && !address.startsWith(u"127.") && address != u"::1";
    return isOwn ? address + u' ' + server.instance.reportedHost : QString();
}

void placeHost(BatonHost &host, const FleetSnapshot &fleet, const QRegularExpression &dataCenterPattern)
{
    // Several machines can have the same @@hostname, or the same address behind a forwarded port.
    QMap<QString, QSet<QString>> byName, byAddress, byReport; // data centres by host
    for (const ServerPtr &server : fleet.servers) {
        for (const QString &name : std::as_const(host.names)) {
            for (const auto &[found, known] : {std::pair(&byName, server->key().host),
                                               {&byAddress, server->observation.address},
                                               {&byReport, server->instance.reportedHost}}) {
                if (isSameName(name, known))
                    (*found)[server->key().host] << server->instance.dataCenter;
            }
        }
    }
    for (const QMap<QString, QSet<QString>> &found : {byName, byAddress, byReport}) {
        if (found.size() != 1)
            continue;
        host.names << found.firstKey();
        const QSet<QString> named = found.first() - QSet{QString()};
        host.dataCenter = named.size() == 1 ? *named.cbegin() : QString();
        break;
    }
    for (const QString &name : std::as_const(host.names)) {
        if (host.dataCenter.isEmpty() && !dataCenterPattern.pattern().isEmpty())
            host.dataCenter = dataCenterPattern.match(name).captured(1);
    }
}

QList<BatonHost> allHostsOf(const BatonHosts &baton)
{
    return baton.backend ? baton.nodes + QList{*baton.backend} : baton.nodes;
}

Result<QString> resolveHost(const QString &typed, const FleetSnapshot &fleet, const BatonHosts &baton)
{
    QStringList all, similar;
    for (const ServerPtr &server : fleet.servers) {
        const QString &host = server->key().host;
        all << host;
        if (isSameName(typed, server->observation.address)
            || (!isIpAddress(host) && host.startsWith(typed + u'.', Qt::CaseInsensitive)))
            similar << host;
    }
    for (const BatonHost &host : allHostsOf(baton)) {
        if (host.names.contains(typed, Qt::CaseInsensitive) && similar.isEmpty())
            similar << host.names.last(); // that of its servers, if it has any
    }
    if (const auto same = std::ranges::find_if(all, std::bind_front(isSameName, typed)); same != all.end())
        return *same;
    similar.removeDuplicates();
    similar.sort();
    if (similar.size() == 1)
        return similar.first();
    if (similar.isEmpty())
        return Error{ErrorCode::NotFound, u"no server and no node of Baton is on a host called %1"_s.arg(typed)};
    return Error{ErrorCode::InvalidArgument, u"%1 may be %2; give the whole name"_s.arg(typed, similar.join(u" or "))};
}

Result<QString> resolveDataCenter(const QString &typed, const FleetSnapshot &fleet, const BatonHosts &baton)
{
    QStringList known;
    for (const ServerPtr &server : fleet.servers)
        known << server->instance.dataCenter;
    for (const BatonHost &host : allHostsOf(baton))
        known << host.dataCenter;
    known.removeAll(QString());
    if (known.contains(typed))
        return typed;
    known.removeDuplicates();
    known.sort();
    return Error{ErrorCode::NotFound,
                 u"nothing is in a data centre called %1; %2"_s.arg(
                     typed,
                     known.isEmpty() ? u"set DataCenterPattern or DetectDataCenterQuery"_s
                                     : u"Baton knows "_s + known.join(u", "))};
}

} // namespace

QString toString(DrainSelection::Kind kind)
{
    return QStringList{u"server"_s, u"host"_s, u"data-center"_s}.at(int(kind));
}

QString titleOf(const DrainSelection &selection)
{
    return QStringList{QString(), u"host "_s, u"data centre "_s}.at(int(selection.kind)) + selection.name;
}

QString shellArguments(const DrainSelection &selection)
{
    const QString flag = selection.kind == SelectionKind::Server ? QString() : u"--%1 "_s.arg(toString(selection.kind));
    return flag + shellWord(selection.name);
}

BatonHosts withPlaces(BatonHosts hosts, const FleetSnapshot &fleet, const QRegularExpression &dataCenterPattern)
{
    for (BatonHost &node : hosts.nodes)
        placeHost(node, fleet, dataCenterPattern);
    if (hosts.backend)
        placeHost(*hosts.backend, fleet, dataCenterPattern);
    return hosts;
}

Result<DrainSelection> resolveSelection(const DrainSelection &typed, const FleetSnapshot &fleet,
                                        const BatonHosts &baton)
{
    if (typed.kind != SelectionKind::Server) {
        BATON_TRY(name,
                  typed.kind == SelectionKind::Host ? resolveHost(typed.name, fleet, baton)
                                                    : resolveDataCenter(typed.name, fleet, baton));
        return DrainSelection{typed.kind, name};
    }
    BATON_TRY(key, InstanceKey::parse(typed.name));
    if (const ServerPtr server = fleet.find(key))
        return DrainSelection{typed.kind, server->key().toString()};
    return Error{ErrorCode::NotFound, u"%1 is not known; baton status CLUSTER lists the servers"_s.arg(key.toString())};
}

QSet<InstanceKey> selectedServers(const DrainSelection &selection, const FleetSnapshot &fleet)
{
    QSet<InstanceKey> keys;
    if (selection.kind == SelectionKind::Server) {
        const ServerPtr server = fleet.find(InstanceKey::fromString(selection.name).valueOr({}));
        return server ? QSet{server->key()} : keys;
    }
    QSet<QString> machines; // one can have servers under different names
    for (const ServerPtr &server : fleet.servers) {
        const QString &site = server->instance.dataCenter;
        if (selection.kind == SelectionKind::Host && isSameName(server->key().host, selection.name)) {
            keys << server->key();
            machines << machineOf(*server);
        }
        // A node that has just started may not know the data centre of a server that is down.
        if (selection.kind == SelectionKind::DataCenter
            && (site.isEmpty() ? isExcusedByDrain(*server) : site == selection.name))
            keys << server->key();
    }
    machines.remove({});
    for (const ServerPtr &server : fleet.servers) {
        if (!machines.isEmpty() && machines.contains(machineOf(*server)))
            keys << server->key();
    }
    return keys;
}

bool isSelected(const DrainSelection &selection, const BatonHost &host)
{
    return selection.kind == SelectionKind::Host
        ? host.names.contains(selection.name, Qt::CaseInsensitive)
        : selection.kind == SelectionKind::DataCenter && host.dataCenter == selection.name;
}

} // namespace baton
