// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/service/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

struct MemoryLife::Act {
    const char *name;
    int often;
    Deed deed;
    /// The servers that it can be done to now.
    QStringList (*possible)(const MemoryLife &life, const Seen &seen);
    enum class Kind { Change, Move, Fault, Job, Alone };
    Kind kind = Kind::Change; ///< `Move`: it takes another follower, too; `Alone`: nothing else happens meanwhile
};

static QStringList onlyIf(bool isPossible, const QStringList &arguments)
{
    return isPossible ? arguments : QStringList();
}

const QList<MemoryLife::Act> &MemoryLife::acts()
{
    using Life = MemoryLife;
    const auto follower = [](const Life &, const Seen &seen) { return seen.followers(); };
    const auto away = [](const Life &, const Seen &seen) { return seen.away; };
    const auto hanging = [](const Life &, const Seen &seen) { return seen.hanging; };
    const auto master = [](const Life &, const Seen &seen) {
        return seen.followers().isEmpty() ? QStringList() : QStringList{seen.master};
    };
    const auto nextToMaster = [](const Life &, const Seen &seen) {
        QStringList found = seen.followers();
        found.removeIf([&](const QString &host) { return seen.servers.at(host).link.source.host != seen.master; });
        return found;
    };
    const auto stopped = [](const Life &life, const Seen &seen) {
        QStringList found;
        for (const auto &[host, server] : seen.servers) {
            if (life.m_stopped.contains(host))
                found << host;
        }
        return found;
    };
    const auto outside = [](const Life &life, const Seen &seen) {
        QStringList found;
        for (const auto &[host, server] : seen.servers) {
            if (!seen.follows(host) && !life.m_stopped.contains(host))
                found << host;
        }
        return found;
    };
    const auto always = [](const Life &, const Seen &) { return QStringList{QString()}; };
    const auto withRaft = [](const Life &life, const Seen &) {
        return life.m_world.group ? QStringList{QString()} : QStringList();
    };
    const auto besideAnother = [](const Life &, const Seen &) { return QStringList(); };
    const auto unmarkedMaster = [](const Life &life, const Seen &seen) {
        return life.m_marked.isEmpty() && !seen.master.isEmpty() ? QStringList{seen.master} : QStringList();
    };
    const auto blocked = [](const Life &life, const Seen &) { return onlyIf(life.hasBlockers(), {QString()}); };
    const auto brakes = [](const Life &life, const Seen &seen) {
        return onlyIf(life.m_policy.brakeMasters > 0 && !life.hasBlockers() && !seen.followers().isEmpty(),
                      {seen.master});
    };
    const auto hooks = [](const Life &, const Seen &seen) {
        return onlyIf(!seen.followers().isEmpty(), {u"ok"_s, u"ok"_s, u"failing"_s, u"unrecorded"_s});
    };
    const auto pausedJob = [](const Life &life, const Seen &) {
        return onlyIf(!life.jobsIn(JobState::Paused).isEmpty(), {QString()});
    };
    const auto controls = [](const Life &, const Seen &) { return QStringList{u"pause"_s, u"abort"_s}; };
    const auto oneNode = [](const Life &life, const Seen &seen) {
        return onlyIf(!life.m_world.group && !life.m_peer && seen.hanging.isEmpty(), {QString()});
    };
    const auto masterOfOneNode = [](const Life &life, const Seen &seen) {
        return onlyIf(!life.m_world.group && !life.m_peer && seen.hanging.isEmpty() && !seen.followers().isEmpty(),
                      {seen.master});
    };
    const auto outages = [](const Life &life, const Seen &seen) {
        return onlyIf(!life.m_world.group && life.m_marked.isEmpty() && !seen.followers().isEmpty(),
                      {u"failing"_s, u"hanging"_s});
    };
    const auto replacedAndAway = [](const Life &life, const Seen &seen) {
        QStringList found = onlyIf(!seen.master.isEmpty(), seen.away);
        found.removeIf([&life](const QString &host) {
            const ServerPtr known = life.m_service->watch.fleet()->find({host, 3306});
            return !known || known->instance.isReplica();
        });
        return found;
    };
    using enum Act::Kind;
    static const QList<Act> all{
        {"switch", 12, &Life::switchTo, follower},
        {"force", 4, &Life::forceTo, follower},
        {"relocate", 8, &Life::relocate, follower, Move},
        {"kill", 8, &Life::kill, master, Fault},
        {"tear", 4, &Life::tear, master, Fault},
        {"last", 6, &Life::last, nextToMaster, Fault},
        {"kill", 4, &Life::kill, follower, Fault},
        {"hang", 4, &Life::hang, master, Fault},
        {"hang", 2, &Life::hang, follower, Fault},
        {"boot", 20, &Life::boot, away},
        {"go-on", 12, &Life::goOn, hanging},
        {"stop", 4, &Life::stop, follower},
        {"start", 8, &Life::start, stopped},
        {"rejoin", 8, &Life::rejoin, outside},
        {"copy", 4, &Life::copy, outside, Alone},
        {"errant", 2, &Life::errant, follower},
        {"later", 4, &Life::later, always, Alone},
        {"baton", 4, &Life::killBaton, always, Alone},
        {"disk", 4, &Life::replaceDisk, withRaft, Alone},
        {"isolate-baton", 0, &Life::isolateBaton, besideAnother},
        {"lose-acks", 4, &Life::loseAcknowledgements, &Life::mastersUnderPolicy, Alone},
        {"slow-hook", 3, &Life::slowHook, &Life::mastersUnderPolicy, Alone},
        {"forget-cluster", 3, &Life::forgetCluster, &Life::mastersOfWholeCluster, Alone},
        {"unapplied", 6, &Life::killWhileApplying, &Life::mastersOfWholeCluster, Alone},
        {"slow-handshake", 2, &Life::slowHandshake, away, Alone},
        {"backend", 0, &Life::loseBackend, besideAnother},
        {"offline", 2, &Life::offline, follower, Alone},
        {"member", 2, &Life::member, follower, Alone},
        {"depose", 0, &Life::depose, besideAnother},
        {"doubt", 0, &Life::doubt, besideAnother},
        {"pause", 3, &Life::pause, always, Alone},
        {"disable", 2, &Life::disable, always, Alone},
        {"downtime", 1, &Life::downtime, unmarkedMaster, Alone},
        {"maintenance", 1, &Life::maintenance, unmarkedMaster, Alone},
        {"repair", 3, &Life::repair, away, Alone},
        {"lift", 4, &Life::lift, blocked, Alone},
        {"rack", 3, &Life::rack, brakes, Alone},
        {"roll", 6, &Life::roll, hooks, Job},
        {"switch-to-hook", 0, &Life::switchToHook, besideAnother},
        {"resume-job", 12, &Life::resumeJob, pausedJob, Job},
        {"stop-job", 1, &Life::stopJob, controls},
        {"schedule", 4, &Life::schedule, follower},
        {"rename", 1, &Life::rename, always, Alone},
        {"forget", 1, &Life::forget, follower, Alone},
        {"boot-read-only", 8, &Life::bootReadOnly, away},
        {"restore", 4, &Life::restore, oneNode, Alone},
        {"fence-and-restore", 1, &Life::fenceAndRestore, masterOfOneNode, Alone},
        {"outage", 2, &Life::outage, outages, Alone},
        {"boot-older", 6, &Life::bootOlder, replacedAndAway, Alone},
        {"stall", 2, &Life::stall, nextToMaster, Alone},
        {"renumber", 6, &Life::renumber, away},
        {"unname", 2, &Life::unname, master, Alone},
        {"silence-dns", 1, &Life::silenceDns, master, Alone},
        {"take-address", 2, &Life::takeAddress, nextToMaster, Alone},
        {"review", 3, &Life::review, always, Alone},
        {"partition", 12, &Life::partition, &Life::possiblePartitions, Alone},
    };
    return all;
}

const MemoryLife::Act *MemoryLife::actOf(const QString &name)
{
    const auto row = std::find_if(acts().cbegin(), acts().cend(),
                                  [&](const Act &one) { return name == QLatin1StringView(one.name); });
    return row == acts().cend() ? nullptr : &*row;
}

static QStringList hostsOf(quint32 seed)
{
    return QStringList{u"a"_s, u"b"_s, u"c"_s, u"d"_s, u"e"_s}.first(3 + seed % 3);
}

MemoryLife::MemoryLife(Flavor flavor, quint32 seed, int nodes, DurabilityPolicy policy)
    : m_random(seed)
    , m_world(hostsOf(seed), flavor, seed)
{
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
            server.lag = kLags[size_t(m_random.bounded(int(kLags.size())))];
        });
    chooseFeatures(seed);
    if (policy != DurabilityPolicy::Unmanaged)
        beginPolicy(policy);

    m_service = startNode(nullptr, u"node"_s);
    if (m_policy.brakeMasters > 0)
        m_service->discover(kOtherMaster.toString());
    if (nodes == 2)
        m_peer = startNode(nullptr, u"peer"_s);
    if (!m_service->real.marking.setClusterAlias(u"dba"_s, u"a:3306"_s, m_alias).ok())
        throw std::runtime_error("the alias is not recorded");
    write();
    if (const QString wrong = rest(); !wrong.isEmpty())
        throw std::runtime_error(wrong.toStdString());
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
    m_policy.fenceOnIsolation = m_rules.isFarSideFenced = m_world.group && random.bounded(2) > 0;
    m_site.hookStarts = [this](const MemorySite::HookRun &run) {
        m_rules.seeHookStart(run);
        if (!run.isRebuild && m_site.published(m_alias).readers.contains(InstanceKey{run.host, 3306}))
            m_rules.violations << u"%1 is restarted while the proxy has it as a reader"_s.arg(run.host);
        m_outside << run.host;
    };
    m_site.hookEnds = [this](const MemorySite::HookRun &run) { return endHook(run); };
}

bool MemoryLife::isPossible(const QString &act)
{
    const QStringList words = act.section(u" & "_s, 0, 0).split(u' ');
    const Seen seen = look();
    return std::any_of(acts().cbegin(), acts().cend(), [&](const Act &one) {
        return words.first() == QLatin1StringView(one.name) && one.possible(*this, seen).contains(words.value(1));
    });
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

QString MemoryLife::draw()
{
    const auto oneOf = [this](const QStringList &all) { return all[m_random.bounded(int(all.size()))]; };
    const Seen seen = look();
    const auto drawn = [&](bool isSecond) {
        QList<QPair<const Act *, QStringList>> possible;
        int sum = 0;
        for (const Act &act : acts()) {
            const QStringList servers = act.possible(*this, seen);
            if (servers.size() > int(act.kind == Act::Kind::Move) && !(isSecond && act.kind == Act::Kind::Alone)) {
                possible.append({&act, servers});
                sum += act.often;
            }
        }
        int at = m_random.bounded(sum);
        const auto found = std::find_if(possible.begin(), possible.end(),
                                        [&at](const auto &one) { return (at -= one.first->often) < 0; });
        auto &[act, servers] = *found;
        QStringList words{QString::fromLatin1(act->name), oneOf(servers)};
        servers.removeAll(words.last());
        if (act->kind == Act::Kind::Move)
            words << oneOf(servers + QStringList{seen.master});
        return words.join(u' ').trimmed();
    };
    const QString act = drawn(false);
    const int more = m_random.bounded(8);
    const bool isAlone = actOf(act.section(u' ', 0, 0))->kind == Act::Kind::Alone;
    if (actOf(act.section(u' ', 0, 0))->kind == Act::Kind::Job && more > 3) {
        const int delay = m_random.bounded(20'000);
        const QString second = more == 4 ? u"switch-to-hook"_s
            : more == 5                  ? u"switch "_s + oneOf(m_world.hosts)
                                         : drawn(true);
        const bool isFault = actOf(second.section(u' ', 0, 0))->kind == Act::Kind::Fault;
        return isFault && seen.followers().size() < 3 ? act : u"%1 & %2 %3"_s.arg(act).arg(delay).arg(second);
    }
    if (m_world.group && !isAlone && (more == 2 || more == 3))
        return u"%1 & %2 %3"_s.arg(act, more == 2 ? u"depose"_s : u"doubt"_s).arg(1 + m_random.bounded(30));
    if (!isAlone && more == 2)
        return u"%1 & backend %2"_s.arg(act).arg(1 + m_random.bounded(300));
    if (!isAlone && more == 7)
        return u"%1 & isolate-baton %2"_s.arg(act).arg(1 + m_random.bounded(300));
    if (more > 1 || isAlone || (more == 0 && seen.followers().size() < 3)) // two may be lost, and one has to be left
        return act;
    return more > 0 ? u"%1 & baton %2"_s.arg(act).arg(1 + m_random.bounded(300))
                    : u"%1 & %2 %3"_s.arg(act).arg(m_random.bounded(100)).arg(drawn(true));
}

QString MemoryLife::live(const QString &act)
{
    const QStringList parts = act.split(u" & "_s);
    ++m_steps;
    m_stepBegan = m_world.clock.now();
    m_errantWrites.clear();
    for (const QString &host : m_world.hosts) {
        m_promotions[host] = m_rules.promotionsOf(host);
        m_world.servers.with(host, [](MemoryServer &one) { one.handshake = {}; });
    }
    m_isAlone = parts.size() == 1 && jobsIn(JobState::Scheduled).isEmpty();
    const bool wasQuiet = m_isAlone && problemsOfCluster().isEmpty()
        && m_site.openAlerts().filter(QRegularExpression(u"^(?!alert.recovery)"_s)).isEmpty();
    const qsizetype firstEvent = m_site.pager.events().size();
    QStringList said;
    std::vector<std::thread> others;
    if (std::any_of(parts.cbegin(), parts.cend(), [](const QString &part) {
            const Act *one = actOf(part.section(u' ', part.front().isDigit() ? 1 : 0).section(u' ', 0, 0));
            return one && one->kind == Act::Kind::Fault;
        }))
        awaitReadiness();
    for (const QString &part : parts.mid(1)) {
        QStringList words = part.split(u' ');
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
    return change(u"force-master-takeover"_s, look().master, server);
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
    if (!said.isEmpty())
        said = rejoin(server, {});
    if (said.isEmpty())
        m_stopped.remove(server);
    return said;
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
        return m_service->isKilled() || std::any_of(followers.cbegin(), followers.cend(), [this](const QString &host) {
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
        if (!one.runs)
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
    m_world.servers.with(server, [](MemoryServer &one) { one.hangs = false; });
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
