// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

MemoryLife::MemoryLife(const LifeSetup &setup)
    : m_setup(setup)
    , m_random(setup.seed)
    , m_world(QStringList{u"a"_s, u"b"_s, u"c"_s, u"d"_s, u"e"_s}.first(setup.servers), setup.flavor, setup.seed)
{
    const int nodes = setup.nodes;
    m_world.aroundChange = std::bind_front(&MemoryLife::reachMoment, this);
    drawWeights();
    m_world.servers.onCommit([this](const MemoryServer &server, const QString &gtid) { noteCommit(server, gtid); });
    if (setup.with.contains(u"late"))
        m_world.servers.deliverLate(10s);
    if (nodes == 3)
        m_world.group.emplace();
    if (nodes == 2)
        m_world.sharedBackend.emplace();
    m_policy.rejoinOldMaster = m_random.bounded(4) > 0;
    m_policy.recoverNonWriteableMaster = true;
    if (m_random.bounded(2) > 0)
        joinSemiSync();
    for (const QString &host : m_world.hosts)
        m_world.servers.with(host, [this](MemoryServer &server) {
            constexpr std::array<Duration, 6> kLags{0ms, 0ms, 0ms, 20ms, 300ms, 3s};
            server.hasApplications = true;
            server.sharesUserLocks = m_setup.with.contains(u"no-locks");
            server.lag = kLags[size_t(m_random.bounded(int(kLags.size())))];
        });
    chooseFeatures(setup.seed);
    if (setup.policy != DurabilityPolicy::Unmanaged)
        beginPolicy(setup.policy);

    m_service = startNode(nullptr, u"node"_s);
    if (m_policy.brakeMasters > 0)
        m_service->discover(kOtherMaster.toString());
    if (nodes == 2)
        m_peer = startNode(nullptr, u"peer"_s);
    if (m_policy.clusterNameToAlias.isEmpty() && !marking().setClusterAlias(u"dba"_s, u"a:3306"_s, m_alias).ok())
        throw std::runtime_error("the alias is not recorded");
    m_applications = std::thread([this] {
        constexpr Duration kInterval = 900ms;
        for (; !m_end.closed(); m_end.take(steadyNow() + kInterval)) {
            write();
            watchPager(kInterval);
        }
    });
    if (const QString wrong = rest(); !wrong.isEmpty())
        m_rules.violations << u"before the first step: "_s + wrong;
}

MemoryLife::~MemoryLife()
{
    m_end.close();
    m_applications.join();
    for (std::thread &fault : m_faultThreads)
        fault.join();
    m_atMoments.clear();
    m_world.servers.onCommit({});
}

void MemoryLife::chooseFeatures(quint32 seed)
{
    QRandomGenerator random(~seed);
    m_settings.discoverByShowSlaveHosts = true;
    m_site.hasProxy = random.bounded(4) > 0;
    m_policy.hasHooksToRebuild = random.bounded(2) > 0;
    if (!m_policy.hasHooksToRebuild)
        m_settings.rebuildOldMasterProcesses.clear();
    if (random.bounded(3) == 0) {
        m_policy.brakeMasters = 1;
        m_policy.brakeWindow = 10s;
        m_policy.recoveryIgnoreHosts = {QRegularExpression(kOtherMaster.toString())};
        m_world.servers.add(kOtherMaster.toString());
        m_world.servers.add(u"y"_s, kOtherMaster.toString());
    }
    m_policy.mostLostTransactions = std::array{-1, -1, -1, 0, 2}.at(random.bounded(5));
    m_policy.fenceOnIsolation = m_world.group && random.bounded(2) > 0;
    if (random.bounded(2) > 0) // as `baton init` writes it
        m_settings.clusterNameToAlias = m_policy.clusterNameToAlias = {{u"^[a-e]:3306$"_s, m_alias}};
    m_site.hookStarts = [this](const MemorySite::HookRun &run) {
        m_rules.seeHookStart(run);
        if (!run.isRebuild && m_site.published(m_alias).readers.contains(InstanceKey{run.host, 3306}))
            m_rules.violations << u"%1 is restarted while the proxy has it as a reader"_s.arg(run.host);
        m_outside << run.host;
    };
    m_site.onPublished = [this](const PublishedMaster &entry) {
        if (entry.name == m_alias && entry.master.host != m_lastMaster && m_rules.strangers.contains(entry.master.host))
            m_rules.violations << u"the proxy was given %1, which lacks the cluster's data"_s.arg(entry.master.host);
    };
    m_site.hookEnds = [this](const MemorySite::HookRun &run) { return endHook(run); };
}

void MemoryLife::joinSemiSync()
{
    m_hasSemiSync = true;
    for (const QString &host : m_world.hosts)
        m_world.servers.with(host, [&](MemoryServer &server) {
            server.acknowledge();
            if (host == m_world.hosts.first())
                server.awaitReplicas();
        });
}

MemoryLife::Seen MemoryLife::look()
{
    Seen seen;
    for (const QString &host : m_world.hosts) {
        if (m_rules.strangers.contains(host))
            continue;
        MemoryServer server = m_world.servers.state(host);
        if (!server.runs || server.hangs) {
            (server.runs ? seen.hanging : seen.away) << host;
            continue;
        }
        if (!server.isOn(u"read_only"_s) && !server.isOn(u"offline_mode"_s))
            seen.writers << host;
        seen.servers.emplace(host, std::move(server));
    }
    if (seen.writers.size() == 1)
        seen.master = seen.writers.first();
    return seen;
}

QString MemoryLife::live(const QString &act)
{
    const QStringList parts = act.split(u" & "_s);
    const bool isPreviewed = act.endsWith(u" previewed");
    if (isPreviewed) // the problems of the last step must have appeared
        VirtualTime::pass(10s);
    ++m_steps;
    m_stepBegan = m_world.clock.now();
    m_errantWrites.clear();
    m_hasLastingFault = false;
    for (const QString &host : m_world.hosts) {
        m_promotions[host] = m_rules.promotionsOf(host);
        m_world.servers.with(host, [](MemoryServer &one) { one.handshake = {}; });
    }
    m_isAlone = parts.size() == 1 && jobsIn(JobState::Scheduled).isEmpty();
    const bool wasQuiet = m_isAlone && problemsOfCluster().isEmpty()
        && m_site.openAlerts().filter(QRegularExpression(u"^(?!alert.recovery)"_s)).isEmpty();
    m_hasOnlyPlannedWork = (m_hasOnlyPlannedWork || wasQuiet) && isPlannedWork(act);
    const qsizetype firstEvent = m_site.pager.events().size();
    const auto promise = m_isAlone && isPreviewed ? promiseOf(act) : std::nullopt;
    QStringList said;
    std::vector<std::thread> others;
    if (std::any_of(parts.cbegin(), parts.cend(), [](const QString &part) {
            const Act *one = actOf(part.section(u' ', part.front().isDigit() ? 1 : 0).section(u' ', 0, 0));
            return one && one->kind == Act::Kind::Fault;
        }))
        awaitReadiness();
    m_moments.clear();
    for (const QString &part : parts.mid(1)) {
        QStringList words = part.split(u' ');
        if (words.first() == u"before" || words.first() == u"after") {
            m_atMoments.insert(words.first(3).join(u' '), words.mid(3));
            continue;
        }
        if (!words.first().front().isDigit()) {
            said << carryOut(words);
            continue;
        }
        const Duration then = std::chrono::milliseconds(words.takeFirst().toInt());
        others.emplace_back([this, then, words, &said] {
            VirtualTime::pass(then);
            said << carryOut(words);
        });
    }
    said << carryOut(parts.first().split(u' '));
    for (std::thread &other : others)
        other.join();
    said.removeAll(QString());
    write();
    QString wrong = rest();
    if (wrong.isEmpty() && wasQuiet)
        wrong = needlessAlert(act, firstEvent);
    if (wrong.isEmpty() && promise && m_isAlone && said.isEmpty()) {
        // A replica that is down leaves the policy's record within 30 s.
        for (int second = 0; second < 35 && !brokenPromise(promise->first, promise->second).isEmpty(); ++second)
            VirtualTime::pass(1s);
        wrong = brokenPromise(promise->first, promise->second);
    }
    write();
    return wrong.isEmpty() || said.isEmpty() ? wrong : u"%1\nThe command said: %2"_s.arg(wrong, said.join(u'\n'));
}

QString MemoryLife::carryOut(const QStringList &words)
{
    const Act *act = actOf(words.first());
    return act ? (this->*act->deed)(words.value(1), words.value(2)) : u"there is no act \"%1\""_s.arg(words.join(u' '));
}

// ---- what people do ----------------------------------------------------------------------------

QString MemoryLife::change(const QString &command, const QString &server, const QString &other)
{
    return m_service->make(command, server, other);
}

QString MemoryLife::switchTo(const QString &server, const QString &)
{
    const QString before = look().master;
    const QString said = change(u"graceful-master-takeover-auto"_s, before, server);
    const QString claimed = said.isEmpty() ? server : said.endsWith(u"Everything was rolled back") ? before : QString();
    if (m_isAlone && !claimed.isEmpty() && look().master != claimed)
        m_rules.violations << u"the switchover said \"%1\", and %2 is not the master"_s.arg(said, claimed);
    return said;
}

QString MemoryLife::forceTo(const QString &server, const QString &)
{
    m_mayAcceptLoss = !m_isAlone; // the master may die first
    m_rules.forcedOut = look().master;
    return change(u"force-master-takeover"_s, m_rules.forcedOut, server);
}

QString MemoryLife::relocate(const QString &server, const QString &other)
{
    return change(u"relocate"_s, server, other);
}

QString MemoryLife::stop(const QString &server, const QString &)
{
    m_stopped << server;
    return change(u"stop-replica"_s, server);
}

/// A recovery may have left it without a master meanwhile.
QString MemoryLife::start(const QString &server, const QString &)
{
    QString said = change(u"start-replica"_s, server);
    if (!said.isEmpty()) {
        m_isAlone = false; // a rejoin is another change than the one that was previewed
        said = rejoin(server, {});
    }
    if (said.isEmpty())
        m_stopped.remove(server);
    return said;
}

QString MemoryLife::restart(const QString &server, const QString & /*other*/)
{
    return change(u"restart-replica"_s, server);
}

QString MemoryLife::rejoin(const QString &server, const QString &)
{
    const QString said = change(u"rejoin"_s, server);
    return said.contains(u"name the new master"_s) ? change(u"rejoin"_s, server, look().master) : said;
}

/// Its data is replaced by the master's, as people do it without Baton.
QString MemoryLife::copy(const QString &server, const QString &)
{
    m_site.copy(server, m_lastMaster);
    for (int answers = 0; answers < 3; ++answers) { // copying takes a while; what it had before is forgotten
        m_world.clock.pass(10s);
        m_service->probeAll();
    }
    const QString said = change(u"rejoin"_s, server, m_lastMaster);
    if (!said.isEmpty()) // a later `start` tries again
        m_stopped << server;
    return said;
}

// ---- what befalls servers and Baton ------------------------------------------------------------

/// Waits until a replica can take over: one that a recovery had lost stays in downtime until it is seen to replicate.
void MemoryLife::awaitReadiness()
{
    const auto isReady = [this] {
        const QStringList followers = look().followers();
        return m_service->isKilled() || followers.isEmpty() || followers.contains(m_drained)
            || std::any_of(followers.cbegin(), followers.cend(), [this](const QString &host) {
                   const ServerPtr server = m_service->watch.fleet()->find({host, 3306});
                   return server && !server->marks.downtime;
               });
    };

    (void)m_service->until(isReady);
}

QString MemoryLife::kill(const QString &server, const QString &)
{
    m_outside << server;
    m_world.servers.killWhileSending(server);
    countLosses();
    return {};
}

/// It dies with a transaction that no other server has received. With semi-sync it was not acknowledged, either.
QString MemoryLife::tear(const QString &server, const QString &)
{
    m_world.servers.with(server, [this](MemoryServer &one) {
        if (!one.acceptsWrites(false))
            return;
        one.runs = false;
        one.commit();
        m_lost = m_lost.united(setOf(one.log.last()));
    });
    return kill(server, {});
}

/// The master dies, and only this replica has received what it wrote last.
QString MemoryLife::last(const QString &server, const QString &)
{
    const QString master = look().master;
    if (master.isEmpty())
        return {};
    const auto cutOff = [&](bool is) {
        for (const QString &host : m_world.hosts) {
            if (host != server)
                m_world.servers.with(host, [is](MemoryServer &one) { one.isCutOff = is; });
        }
    };
    cutOff(true);
    write();
    write();
    (void)kill(master, {});
    cutOff(false);
    return {};
}

QString MemoryLife::boot(const QString &server, const QString &)
{
    if (!m_hasLastingFault) // otherwise a rollback may stop its thread again, or its relay log may be damaged
        m_stopped.remove(server);
    m_world.servers.start(server);
    return {};
}

QString MemoryLife::hang(const QString &server, const QString &)
{
    m_outside << server;
    m_world.servers.with(server, [](MemoryServer &one) { one.hangs = true; });
    countLosses();
    return {};
}

QString MemoryLife::goOn(const QString &server, const QString &)
{
    // The guarantee assumes that Baton is there to stop a replica that has returned below an old master, and knows that replica.
    const auto mayAcknowledge = [&](const auto &one) {
        return one.second.link.source.host == server && one.second.link.receiver != MemoryServer::Thread::Stopped
            && (!m_atMoments.isEmpty() || m_forgotten.contains(one.first));
    };
    if (hasPolicy() && server != m_lastMaster && std::ranges::any_of(look().servers, mayAcknowledge))
        return kill(server, {});
    m_world.servers.with(server, [](MemoryServer &one) { one.hangs = !one.hasPower; });
    return {};
}

/// A transaction of an account that read_only does not keep from writing.
QString MemoryLife::errant(const QString &server, const QString &)
{
    m_world.servers.with(server, [&](MemoryServer &one) {
        one.commit();
        if (one.isMariaDb())
            m_errantWrites.insert(server, one.log.last());
    });
    return {};
}

/// RecoveryPeriodBlockSeconds are over.
QString MemoryLife::later(const QString &, const QString &)
{
    m_world.clock.pass(2h);
    return {};
}

QString MemoryLife::killBaton(const QString &statement, const QString &)
{
    if (statement.isEmpty())
        m_service->kill();
    else
        m_service->killAt(statement.toInt());
    return {};
}

QString MemoryLife::loseBackend(const QString &statement, const QString &)
{
    m_service->loseBackendAt(statement.toInt(), statement.toInt() % 2 == 0);
    return {};
}

/// An operator tries to switch over to a server in offline_mode.
QString MemoryLife::offline(const QString &server, const QString &)
{
    if (m_world.servers.state(server).isMariaDb())
        return {};
    m_world.servers.with(server, [](MemoryServer &one) { one.variables[u"offline_mode"_s] = u"ON"_s; });
    const QString said = switchTo(server, {});
    if (!look().master.isEmpty())
        m_world.servers.with(server, [](MemoryServer &one) { one.variables[u"offline_mode"_s] = u"OFF"_s; });
    return said;
}

/// An operator tries to switch over to a replica that is a Galera node.
QString MemoryLife::member(const QString &server, const QString &)
{
    const auto setMember = [&](bool is) {
        m_world.servers.with(server, [is](MemoryServer &one) { one.isGaleraNode = is; });
        (void)m_service->until([&] {
            return m_service->watch.fleet()->find({server, 3306})->instance.belongsToGroup() == is;
        });
    };
    setMember(true);
    const QString said = switchTo(server, {});
    if (look().master != server)
        setMember(false);
    return said;
}

QString MemoryLife::depose(const QString &entry, const QString &)
{
    m_service->raft->loseQuorumAt(entry.toInt(), false);
    return {};
}

QString MemoryLife::doubt(const QString &entry, const QString &)
{
    m_service->raft->loseQuorumAt(entry.toInt(), true);
    return {};
}

QString MemoryLife::replaceDisk(const QString &, const QString &)
{
    m_rules.violations << storeDifferences();
    m_world.group->replaceDisk();
    return {};
}

} // namespace baton::test
