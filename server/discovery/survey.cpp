// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/survey.h"

#include "model/gtid/errantgtids.h"
#include "model/topology/identity.h"
#include "server/config/accountresolver.h"
#include "server/config/settings.h"
#include "server/core/workerpool.h"
#include "server/discovery/fleetstate.h"
#include "server/discovery/names/hostnameresolver.h"
#include "server/discovery/probes/observing.h"
#include "server/discovery/probes/pace.h"
#include "server/mysql/probe/configreader.h"
#include "server/mysql/probe/probesession.h"
#include "server/mysql/remedies.h"

#include <algorithm>

namespace baton {

namespace {

struct Surveyed {
    Server server;
    ServerConfig config;
    ServerTrial trial;
};

class Surveyor
{
public:
    Surveyor(const Settings &settings, const SurveyConnect &connect, const SurveyTrial &trial, const Clock &clock)
        : m_connect(connect)
        , m_trial(trial)
        , m_request{settings.replicationCredentialsQuery, {}, true}
        , m_clock(clock)
        , m_accounts(settings.accountResolver)
        , m_asksMaxScale(!settings.skipMaxScaleCheck)
        , m_asksForReplicas(settings.discoverByShowSlaveHosts)
        , m_naming(parseServerNaming(settings.mySqlHostnameResolveMethod))
        , m_ignored(hostAndPortFilters(settings.discoveryIgnoreHostnameFilters))
        , m_ignoredReplicas(m_ignored + hostAndPortFilters(settings.discoveryIgnoreReplicaHostnameFilters))
        , m_ignoredMasters(m_ignored + hostAndPortFilters(settings.discoveryIgnoreMasterHostnameFilters))
        , m_ignoredUsers(hostAndPortFilters(settings.discoveryIgnoreReplicationUsernameFilters))
    {
    }

    Survey run(const QList<InstanceKey> &seeds)
    {
        for (QList<InstanceKey> next = seeds; !next.isEmpty();) {
            next = visit(next);
            if (m_accounts)
                m_accounts->useFleet([fleet = fleetSoFar()] { return fleet; });
        }
        for (Surveyed &one : m_found)
            nameNeighbours(one.server.instance);
        for (Surveyed &one : m_found)
            claimUnreachable(one);
        for (const InstanceKey &key : m_found.keys()) {
            const bool isSeed = std::ranges::any_of(seeds, [&](const InstanceKey &one) { return keyOf(one) == key; });
            if (hasIgnoredUser(m_found[key].server.instance, m_ignoredUsers) && !isSeed && connectedTo(key) == 0)
                m_found.remove(key);
        }
        findErrant();
        Survey survey;
        for (const Surveyed &one : std::as_const(m_found)) {
            survey.configs.insert(one.server.key(), one.config);
            survey.rehearsal.servers.insert(one.server.key(), one.trial);
        }
        const FleetPtr fleet = fleetSoFar();
        for (const InstanceKey &seed : seeds) {
            if (const ClusterPtr cluster = fleet->clusterOf(keyOf(seed)); !survey.clusters.contains(cluster))
                survey.clusters << cluster;
        }
        return survey;
    }

private:
    InstanceKey keyOf(const InstanceKey &address) const { return m_keys.value(address, address); }

    FleetPtr fleetSoFar() const
    {
        FleetState state;
        for (const Surveyed &one : m_found)
            state.put(one.server);
        return state.commit().fleet;
    }

    /// Whether the service finds this replica in its source's process list, and cannot use the name that it gives itself.
    bool isFoundByAddress(const Server &server) const
    {
        const Instance &is = server.instance;
        const QString &address = server.observation.address;
        if (m_asksForReplicas || !is.isReplica() || address.isEmpty() || isLoopback(address))
            return false;
        const QString name = chosenName(m_naming, is);
        return name.isEmpty() || !lookUpAddresses(name).ok();
    }

    Surveyed read(const InstanceKey &address) const
    {
        const std::unique_ptr<Session> session = m_connect(address);
        Surveyed one;
        one.server.instance.key = address;
        ProbeMemory memory;
        memory.questions.maxScale = m_asksMaxScale;
        const Mono sent = m_clock.now();
        ProbeResult result = probe(*session, memory, one.server.instance);
        result.answered = result.answered && result.complete;
        one.server = afterProbe(one.server, result, {sent, m_clock.now(), kNever, m_clock.wall()});
        if (!one.server.observation.valid() || one.server.instance.isBinlogServer())
            return one;
        if (const auto *link = dynamic_cast<const ProbeSession *>(session.get()))
            one.server.observation.address = link->lastAddress();
        one.config = readServerConfig(*session, one.server.instance, m_request);
        one.config.isFoundByAddress = isFoundByAddress(one.server);
        one.trial = m_trial(*session, one.server.instance, one.config);
        for (const Section section : {Section::Replicas, Section::GroupMembers}) {
            if (memory.refused.contains(int(section)))
                one.config.failures.insert(
                    ConfigPart::Neighbours,
                    {memory.refusedTexts.join(u"; "), grantFor(section, memory.version, memory.account)});
        }
        return one;
    }

    std::vector<Surveyed> readAll(const QList<InstanceKey> &addresses) const
    {
        constexpr int kAtOnce = 16;
        std::vector<Surveyed> all(size_t(addresses.size()));
        WorkerPool pool(kAtOnce, "doctor");
        for (qsizetype i = 0; i < addresses.size(); ++i)
            pool.post([&, i] { all[size_t(i)] = read(addresses[i]); });
        pool.stop();
        return all;
    }

    /// Returns the new addresses that these servers name.
    QList<InstanceKey> visit(const QList<InstanceKey> &addresses)
    {
        QList<InstanceKey> next;
        const auto follow = [&](const QList<InstanceKey> &keys, const QList<QRegularExpression> &ignored) {
            for (const InstanceKey &key : keys) {
                if (key.isValid() && !next.contains(key) && !hostMatches(ignored, key))
                    next << key;
            }
        };
        for (const Surveyed &one : readAll(addresses)) {
            const Instance &is = one.server.instance;
            const auto twin = std::find_if(m_found.cbegin(), m_found.cend(), [&](const Surveyed &other) {
                return isSameServer(is, one.server.observation.lastAnswered, other.server.instance,
                                    other.server.observation.lastAnswered);
            });
            const bool isNew = twin == m_found.cend();
            m_keys.insert(is.key, isNew ? is.key : twin.key());
            if (!isNew)
                continue;
            m_found.insert(is.key, one);
            follow({is.replication.master}, m_ignoredMasters);
            follow(is.replicas, m_ignoredReplicas);
            follow(is.group.members, m_ignored);
        }
        next.removeIf([this](const InstanceKey &key) { return m_keys.contains(key); });
        return next;
    }

    void nameNeighbours(Instance &instance) const
    {
        instance.replication.master = keyOf(instance.replication.master);
        instance.group.primary = keyOf(instance.group.primary);
        for (Replication &channel : instance.otherChannels)
            channel.master = keyOf(channel.master);
        for (InstanceKey &member : instance.group.members)
            member = keyOf(member);
        for (GroupMember &member : instance.group.view)
            member.key = keyOf(member.key);
    }

    qsizetype connectedTo(const InstanceKey &source) const
    {
        const auto reads = [&source](const Replication &link) {
            return link.master == source && link.ioThread == ThreadState::Running;
        };
        qsizetype count = 0;
        for (const Surveyed &one : m_found)
            count += int(reads(one.server.instance.replication))
                + std::ranges::count_if(one.server.instance.otherChannels, reads);
        return count;
    }

    /// Puts unreachable replicas and group members into the cluster of the server that names them. The addresses of replicas without
    /// report_host are guesses, which do not count once every binlog reader has been found.
    void claimUnreachable(Surveyed &source)
    {
        const Instance &is = source.server.instance;
        const auto claim = [&](const InstanceKey &address) {
            const auto other = m_found.find(address);
            if (other == m_found.end() || other->server.observation.valid() || address == is.replication.master)
                return false;
            other->server.instance.replication.master = is.key;
            other->server.instance.replication.gtidUse = GtidUse::MySql; // makes it count as a replica
            return true;
        };
        for (const InstanceKey &member : is.group.members) {
            if (member != is.group.primary)
                claim(member);
        }
        qsizetype missing = is.binlogReaders - connectedTo(is.key);
        if (is.binlogReaders > 0 && missing <= 0)
            return;
        const auto responds = [this](const InstanceKey &address) {
            const auto found = m_found.constFind(keyOf(address));
            return found != m_found.cend() && found->server.observation.valid();
        };
        for (const InstanceKey &replica : withoutWrongGuesses(is.replicas, responds)) {
            // The connection of a replica that was stopped or moved lingers on its source.
            const auto known = m_found.constFind(keyOf(replica));
            const bool lingers = known != m_found.cend()
                && (known->server.instance.replication.master != is.key
                    || known->server.instance.replication.ioThread != ThreadState::Running);
            missing -= int(claim(replica) || lingers || hostMatches(m_ignoredReplicas, replica));
        }
        source.config.unidentifiedReaders = missing;
    }

    /// A replica may only seem ahead because it was read later than its source. So the source of a suspect is read again, after the
    /// second that errantGtids() allows for commits in flight.
    void findErrant()
    {
        const auto errantOf = [](const Server &replica, Server source) {
            source.observation.lastComplete = replica.observation.lastComplete + 1s;
            return replica.observation.valid() && source.observation.valid() ? errantGtids(replica, replica, source)
                                                                             : QString();
        };
        QList<InstanceKey> sources;
        for (const Surveyed &one : std::as_const(m_found)) {
            const InstanceKey &source = one.server.instance.replication.master;
            if (!sources.contains(source) && !errantOf(one.server, m_found.value(source).server).isEmpty())
                sources << source;
        }
        if (sources.isEmpty())
            return;
        std::this_thread::sleep_for(1s);
        for (Surveyed &source : readAll(sources)) {
            nameNeighbours(source.server.instance);
            m_found[source.server.key()].server.observation = source.server.observation;
            for (Surveyed &one : m_found) {
                if (one.server.instance.replication.master == source.server.key())
                    one.server.instance.gtidErrant = errantOf(one.server, source.server);
            }
        }
    }

    const SurveyConnect &m_connect;
    const SurveyTrial &m_trial;
    const ConfigRequest m_request;
    const Clock &m_clock;
    const std::shared_ptr<AccountResolver> m_accounts; ///< may be null
    const bool m_asksMaxScale;
    const bool m_asksForReplicas; ///< the service does; the survey always does
    const ServerNaming m_naming;
    const QList<QRegularExpression> m_ignored, m_ignoredReplicas, m_ignoredMasters, m_ignoredUsers;
    QMap<InstanceKey, Surveyed> m_found;    ///< by the first address at which each server was met
    QHash<InstanceKey, InstanceKey> m_keys; ///< for each address that was tried, its key in m_found
};

} // namespace

Survey surveyClusters(const QList<InstanceKey> &seeds, const Settings &settings, const SurveyConnect &connect,
                      const SurveyTrial &trial, const Clock &clock)
{
    return Surveyor(settings, connect, trial, clock).run(seeds);
}

} // namespace baton
