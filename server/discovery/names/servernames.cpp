// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/names/servernames.h"

#include "model/topology/identity.h"
#include "server/core/log.h"

#include <tuple>

namespace baton {

ServerNames::ServerNames(HostnameResolver &resolver, KnownServers &servers, AskAgain askAgain,
                         bool everyAddressIsAServer)
    : m_resolver(resolver)
    , m_servers(servers)
    , m_askAgain(std::move(askAgain))
    , m_everyAddressIsAServer(everyAddressIsAServer)
{
}

std::function<void()> ServerNames::askingAgain(const InstanceKey &key) const
{
    return [askAgain = m_askAgain, key] { askAgain(key); };
}

HostnameResolver::Found ServerNames::resolve(const InstanceKey &address, const std::function<void()> &later)
{
    return m_resolver.resolve(address, later);
}

ServerNames::Neighbours ServerNames::nameNeighbours(const Server &before, Server &after)
{
    Neighbours neighbours;
    const auto called = [&, again = askingAgain(after.key())](const InstanceKey &address) {
        const HostnameResolver::Found found = m_resolver.resolve(address, again);
        if (found.due)
            neighbours.due.append({address, found.key});
        return found;
    };
    const auto nameMaster = [&](Replication &link, bool sameAsBefore) {
        if (link.masterGiven.isValid()) {
            const HostnameResolver::Found found = called(link.masterGiven);
            if (found.settled || !sameAsBefore)
                link.master = found.key;
            if (!found.settled)
                neighbours.unsettled.insert(link.master);
        } else if (link.masterGiven.port != 0 || !link.masterGiven.host.isEmpty()) {
            link.master = link.masterGiven; // a detached one is as it is
        }
    };
    const auto nameOther = [&](InstanceKey &other) {
        const HostnameResolver::Found found = called(other);
        other = found.key;
        if (!found.settled)
            neighbours.unsettled.insert(other);
    };
    Replication &link = after.instance.replication;
    nameMaster(link, before.instance.replication.masterGiven == link.masterGiven);
    for (Replication &other : after.instance.otherChannels)
        nameMaster(other, true);
    QList<InstanceKey> &replicas = after.instance.replicas;
    for (InstanceKey &replica : replicas)
        nameOther(replica);
    std::sort(replicas.begin(), replicas.end());
    replicas.erase(std::unique(replicas.begin(), replicas.end()), replicas.end());
    replicas.removeAll(after.key());
    const auto nameMember = [&](InstanceKey &member) {
        if (member.isValid() && member != after.key())
            nameOther(member);
    };
    Group &group = after.instance.group;
    nameMember(group.primary);
    for (InstanceKey &member : group.members)
        nameMember(member);
    for (GroupMember &member : group.view)
        nameMember(member.key);
    return neighbours;
}

ServerNames::Identity ServerNames::identify(const Server &answer)
{
    Identity identity;
    identity.key = answer.key();
    if (!m_everyAddressIsAServer)
        joinTwin(answer, identity);
    if (!m_everyAddressIsAServer && identity.key == answer.key())
        joinMoved(answer, identity);
    if (identity.key == answer.key())
        takeOwnName(answer, identity);
    return identity;
}

/// Unites a server with another address of it that is known as well.
void ServerNames::joinTwin(const Server &answer, Identity &identity)
{
    const InstanceKey key = answer.key();
    const ServerPtr twin = m_servers.state().twinOf(answer);
    if (!twin)
        return joinKnown(answer, identity);
    const bool isKnownTwin = !m_servers.contains(key) && m_resolver.resolve(key).key == twin->key();
    if (!isKnownTwin) { // not certain yet: clones say the same of themselves
        const HostnameResolver::Sameness found = m_resolver.compare(key, twin->key(), askingAgain(key));
        identity.isOpen = found == HostnameResolver::Sameness::Asking;
        if (found != HostnameResolver::Sameness::Same)
            return;
    }
    if (isBetter(key, twin->key(), answer.instance))
        return unite(twin->key(), key, identity);
    unite(key, twin->key(), identity);
    identity.key = twin->key();
}

/// For an address that led to a known server when it was last asked: either that server was restarted since, or another one answers there.
void ServerNames::joinKnown(const Server &answer, Identity &identity)
{
    const InstanceKey key = answer.key();
    if (m_servers.contains(key))
        return;
    const InstanceKey led = m_resolver.resolve(key).key;
    if (led == key)
        return;
    const ServerPtr known = m_servers.find(led);
    if (known && !areDifferentServers(known->instance, answer.instance))
        identity.key = led;
    else
        m_resolver.mislead(key);
}

/// For a known server that has a new address, to which its name does not lead yet.
void ServerNames::joinMoved(const Server &answer, Identity &identity)
{
    const ServerPtr known = m_servers.state().unreachableEntryOf(answer);
    if (!known)
        return;
    Server moved = answer;
    moved.instance.key = identity.key = known->key();
    moved.observation.past = known->observation.past;
    moved.observation.address = answer.key().host;
    m_servers.record(std::move(moved));
    m_servers.addressBook()->noteStaleName(known->key());
    unite(answer.key(), known->key(), identity);
    m_askAgain(known->key()); // an attempt at the old address may still fail
}

/// Makes a server known by the name that it calls itself, if that leads to it.
void ServerNames::takeOwnName(const Server &answer, Identity &identity)
{
    const InstanceKey key = answer.key();
    const HostnameResolver::OwnName own = m_resolver.ownName(key, answer.instance, askingAgain(key));
    identity.trouble = own.trouble;
    if (own.adoption == HostnameResolver::Adoption::Asking)
        identity.isOpen = true;
    if (own.adoption != HostnameResolver::Adoption::Yes)
        return;
    const ServerPtr other = m_servers.find(own.key);
    const bool hasAnswered = other && other->observation.valid();
    if (hasAnswered && areDifferentServers(other->instance, answer.instance)) {
        m_resolver.mislead(key);
        return;
    }
    if (!hasAnswered) {
        Server renamed = answer;
        renamed.instance.key = own.key;
        if (isIpAddress(key.host) && !isIpAddress(own.key.host)) // DNS may fail before the first connection by name
            renamed.observation.address = key.host;
        m_servers.record(std::move(renamed));
    }
    unite(key, own.key, identity);
    identity.key = own.key;
}

/// Prefers the server's own port to one for administrators or of a proxy, then the name that MySQLHostnameResolveMethod chooses, then one
/// that means the server on other machines too.
bool ServerNames::isBetter(const InstanceKey &key, const InstanceKey &than, const Instance &answer) const
{
    const QString chosen = m_resolver.chosenName(answer);
    const auto rank = [&](const InstanceKey &one) {
        return std::tuple(one.port != answer.listenPort, one.host != chosen, isLoopback(one.host));
    };
    return rank(key) < rank(than);
}

/// Makes all that refers to `address` refer to the server known as `key`.
void ServerNames::unite(const InstanceKey &address, const InstanceKey &key, Identity &identity)
{
    m_resolver.lead(address, key);
    const ServerPtr former = m_servers.find(address);
    if (!former)
        return;
    logInfo(QStringLiteral("%1 and %2 are one server; it is known as %2 from now on.")
                .arg(address.toString(), key.toString()));
    for (const InstanceKey &replica : m_servers.replicasOf(address)) {
        const ServerPtr known = m_servers.find(replica);
        if (!known)
            continue;
        Server follower = *known;
        follower.instance.replication.master = key;
        m_servers.record(std::move(follower));
    }
    if (const ServerPtr master = m_servers.find(former->instance.replication.master)) {
        Server listing = *master;
        QList<InstanceKey> &replicas = listing.instance.replicas;
        if (replicas.removeAll(address) > 0 && !replicas.contains(key))
            replicas.insert(std::lower_bound(replicas.begin(), replicas.end(), key), key);
        m_servers.record(std::move(listing));
    }
    carryMarks(address, key);
    m_servers.remove(address);
    identity.renamed.append({address, key});
}

/// Moves the marks at once, as the store does within a second (DecisionTable::rename): until then a downtime must hold, and a demoted
/// master stay one.
void ServerNames::carryMarks(const InstanceKey &address, const InstanceKey &key)
{
    const FleetMarks &all = m_servers.marks();
    const auto marks = all.marks.constFind(address);
    if (marks == all.marks.cend() || all.marks.contains(key)
        || (isLostInRecovery(*marks) && m_servers.published()->servers.contains(key)))
        return;
    FleetMarks moved = all;
    moved.marks.insert(key, *marks);
    m_servers.setMarks(std::move(moved));
}

} // namespace baton
