// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// MemoryLife's steps for the switches, jobs, backups, names and the backend, and the operator who helps when nothing else will.
#include "model/topology/skippedtransactions.h"
#include "server/store/backup.h"
#include "tests/unit/simulation/memorylife.h"

#include <QBuffer>
#include <QScopedValueRollback>

namespace baton::test {

using namespace Qt::StringLiterals;
using Switch = RuleMonitor::Switch;

static const QString kOperator = u"dba"_s;

template<typename T>
static QString errorIn(const Result<T> &result)
{
    return result.ok() ? QString() : QString(result.error().message);
}

static Drain drainOf(const QString &server)
{
    return {.selection = {DrainSelection::Kind::Server, server + u":3306"_s}, .owner = kOperator, .reason = u"work"_s};
}

Marking &MemoryLife::marking()
{
    return m_service->real.marking;
}

QList<Job> MemoryLife::jobsIn(JobState state) const
{
    QList<Job> jobs = m_service->real.jobBook.list().valueOr({});
    jobs.removeIf([state](const Job &job) { return job.state != state; });
    return jobs;
}

QString MemoryLife::pause(const QString & /*server*/, const QString & /*other*/)
{
    const ClusterPtr cluster = m_service->watch.fleet()->findCluster(m_alias);
    if (!cluster)
        return u"the cluster is not known"_s;
    const auto paused = marking().pauseFailover(kOperator, *cluster, kOperator, u"maintenance"_s, {});
    if (paused.ok())
        m_rules.set(Switch::Paused, true);
    return errorIn(paused);
}

QString MemoryLife::disable(const QString & /*server*/, const QString & /*other*/)
{
    const Status disabled = marking().disableGlobalRecoveries(kOperator);
    if (disabled.ok())
        m_rules.set(Switch::Disabled, true);
    return errorIn(disabled);
}

QString MemoryLife::mark(const QString &server, bool isDowntime)
{
    const InstanceKey key{server, 3306};
    const Duration time = std::chrono::days(30);
    QString error = isDowntime ? errorIn(marking().beginDowntime(kOperator, key, kOperator, u"work"_s, time))
                               : errorIn(marking().beginMaintenance(kOperator, key, kOperator, u"work"_s, time));
    if (error.isEmpty())
        m_marked = m_rules.markedServer = server;
    return error;
}

QString MemoryLife::downtime(const QString &server, const QString & /*other*/)
{
    return mark(server, true);
}

QString MemoryLife::maintenance(const QString &server, const QString & /*other*/)
{
    return mark(server, false);
}

/// A short downtime for a server that is down, which may replace `lost-in-recovery`.
QString MemoryLife::repair(const QString &server, const QString & /*other*/)
{
    return errorIn(marking().beginDowntime(kOperator, {server, 3306}, kOperator, u"repair"_s, 10s));
}

bool MemoryLife::hasBlockers() const
{
    return m_mustLiftAgain || m_rules.isOn(Switch::Paused) || m_rules.isOn(Switch::Disabled)
        || m_service->real.backendSync.node().brake.isEngaged() || !m_marked.isEmpty() || !m_drained.isEmpty()
        || !jobsIn(JobState::Paused).isEmpty();
}

/// The operator ends whatever keeps Baton from acting.
QString MemoryLife::lift(const QString & /*server*/, const QString & /*other*/)
{
    for (const Switch which : {Switch::Paused, Switch::Disabled, Switch::Braked})
        m_rules.set(which, false);
    m_rules.markedServer.clear();
    const FleetPtr fleet = m_service->watch.fleet();
    for (const ClusterPtr &cluster : fleet->clusters) {
        if (cluster->failoverPause())
            (void)marking().resumeFailover(kOperator, *cluster);
    }
    m_mustLiftAgain = !marking().enableGlobalRecoveries(kOperator).ok();
    (void)marking().releaseFailoverBrake(kOperator, u"*"_s, *fleet);
    if (const InstanceKey marked{std::exchange(m_marked, {}), 3306}; marked.isValid()) {
        const ServerPtr known = fleet->find(marked);
        if ((!known || hasOwnDowntime(known->marks)) && !marking().endDowntime(kOperator, marked).ok() && known)
            m_marked = marked.host; // the leader was deposed, and the operator tries again
        if (!marking().endMaintenance(kOperator, marked).ok() && known && known->marks.inMaintenance)
            m_marked = marked.host;
    }
    if (!m_drained.isEmpty()) {
        const auto ended = m_service->real.drainBook.undrain(drainOf(m_drained).selection, kOperator, false);
        if (ended.ok() || ended.error().code == ErrorCode::NotFound)
            m_drained.clear();
    }
    for (const Job &job : jobsIn(JobState::Paused))
        (void)m_service->real.jobBook.control(job.id, JobControl::Abort, kOperator);
    return {};
}

/// A master that was copied anew lacks its former errant transactions. If a replica has them, only a person makes it writable again.
void MemoryLife::openMasterBehindReplica()
{
    const Seen seen = look();
    if (!seen.writers.isEmpty() || !seen.servers.contains(m_lastMaster))
        return;
    // After a switchover whose promotion has failed, the last writer replicates from the master.
    const QString source = seen.servers.at(m_lastMaster).link.source.host;
    const QString master = seen.servers.contains(source) ? source : m_lastMaster;
    const auto hasMore = [&](const auto &one) {
        return !one.second.executed.subtracted(seen.servers.at(master).executed).isEmpty();
    };
    if (std::ranges::any_of(seen.servers, hasMore))
        (void)change(u"set-writeable"_s, master);
}

/// After a restore, Baton leaves it to the operator to release the commits of a master that no replica acknowledges.
static bool advisesRelease(const QList<FindingView> &views, const QString &master)
{
    return std::ranges::any_of(views, [&master](const FindingView &view) {
        return view.finding.key().host == master && view.gate.remedy.contains(u"Baton's records were restored");
    });
}

static void switchSemiSyncOff(MemoryServer &master)
{
    for (auto &[name, value] : master.variables) {
        if (name == u"rpl_semi_sync_source_enabled" || name == u"rpl_semi_sync_master_enabled")
            value = u"OFF"_s;
    }
}

/// Called again and again while something has been wrong for this long. At first the operator only watches that Baton keeps still.
void MemoryLife::helpAfter(Duration time)
{
    // As the manual says after a hook that has failed or was interrupted.
    for (const QString &host : time >= 20s ? unfinishedRebuilds() : QStringList()) {
        if (!m_site.runningHooks.contains(host) && !hasBlockers())
            (void)change(u"rebuild"_s, host);
    }
    if (time >= (hasPolicy() ? 30s : 45s) && (hasPolicy() || m_hasLastingFault))
        bringMasterBack();
    if (time >= 20s)
        settleMaster();
    if (time >= 30s && !hasPolicy())
        closeWritableReplicas();
    const bool isRefused =
        !hasPolicy() && m_policy.mostLostTransactions >= 0 && time >= 40s && isRefusedWith(u"MaxLostTransactions");
    if (isRefused && !hasBlockers() && look().writers.isEmpty())
        recoverByHand();
    if (time >= 40s && look().writers.isEmpty() && isRefusedWith(u"may have been promoted since"))
        (void)change(u"set-writeable"_s, m_lastMaster);
    if ((hasPolicy() || isRefusedWith(u"has lost transactions that it had sent")) && time >= 40s)
        openMasterBehindReplica();
    const Seen seen = time >= 40s ? look() : Seen();
    if (!seen.followers().isEmpty() && advisesRelease(m_service->monitor.findings({}), seen.master))
        m_world.servers.with(seen.master, switchSemiSyncOff);
    if (time < 12s || m_service->isBackendAway() || !hasBlockers())
        return;
    if (time >= 20s) {
        (void)lift({}, {});
    } else if (look().writers.isEmpty()) {
        recoverByHand();
    }
}

/// What the manual asks of a DBA who has promoted a server by SQL, and of one whose restarted master lacks a majority.
void MemoryLife::settleMaster()
{
    const Seen seen = look();
    const auto isInDoubt = [](const ClusterProblem &one) { return one.what.code() == u"replaced-by-hand"; };
    if (!m_rules.promotedBySql.isEmpty() && !seen.master.isEmpty()) {
        if (std::ranges::any_of(problemsOfCluster(), isInDoubt))
            (void)change(u"set-writeable"_s, seen.master);
        const ClusterPtr cluster = m_service->watch.fleet()->findCluster(m_alias);
        if (cluster && m_service->real.publisher.publishing().doubts.contains(m_alias))
            (void)marking().submitMasters(kOperator, {cluster});
    }
    // Without a policy, another server may start writable beside theirs. Baton reports that split brain.
    const auto isSplitBrain = [](const ClusterProblem &one) {
        return one.what.code() == u"split-brain" || one.what.code() == u"old-master-writable";
    };
    for (const QString &host :
         hasPolicy() || !seen.writers.contains(m_rules.promotedBySql) ? QStringList() : seen.writers) {
        if (host != m_rules.promotedBySql && std::ranges::any_of(problemsOfCluster(), isSplitBrain))
            (void)change(u"set-read-only"_s, host);
    }
    for (const FindingView &view : seen.writers.isEmpty() ? m_service->monitor.findings({}) : QList<FindingView>()) {
        const auto isAwaited = [&view](const QString &host) { return view.gate.why.contains(host + u":3306"_s); };
        const QStringList gone =
            seen.away + seen.hanging + QStringList(m_rules.strangers.cbegin(), m_rules.strangers.cend());
        if (view.gate.why.contains(u"Baton waits for") && std::ranges::any_of(gone, isAwaited))
            (void)change(u"set-writeable"_s, view.finding.key().host);
    }
}

/// Without a policy, the manual leaves it to the operator to make a replica read-only that has started writable.
void MemoryLife::closeWritableReplicas()
{
    for (const auto &[host, server] : look().servers) {
        if (server.link.exists() && !server.isOn(u"read_only"_s) && !m_rules.isPromoted(host))
            (void)change(u"set-read-only"_s, host);
    }
}

QStringList MemoryLife::unfinishedRebuilds() const
{
    QStringList hosts = m_world.hosts;
    hosts.removeIf([this](const QString &host) {
        const ServerPtr server = m_service->watch.fleet()->find({host, 3306});
        return !server || !isPartlyRebuilt(*server);
    });
    return hosts;
}

/// Whether a recovery is refused, and the reason has these words.
bool MemoryLife::isRefusedWith(QStringView words) const
{
    return std::ranges::any_of(m_service->monitor.findings({}),
                               [words](const FindingView &view) { return view.gate.why.contains(words); });
}

void MemoryLife::recoverByHand()
{
    m_rules.recoversByHand = m_mayAcceptLoss = true;
    countLosses();
    (void)m_service->recover(m_lastMaster);
    m_rules.recoversByHand = false;
}

/// The master dies together with that of another cluster.
QString MemoryLife::rack(const QString &server, const QString & /*other*/)
{
    awaitReadiness();
    m_world.servers.kill(kOtherMaster.toString());
    VirtualTime::pass(1s);
    (void)kill(server, {});
    VirtualTime::pass(5s);
    if (!look().writers.isEmpty())
        m_rules.violations << u"%1 was replaced although more masters than FailoverBrakeMasters had failed"_s.arg(
            server);
    m_world.servers.start(kOtherMaster.toString());
    return {};
}

QString MemoryLife::submit(JobOrder order)
{
    order.by = kOperator;
    JobBook &book = m_service->real.jobBook;
    const Result<Job> previewed = book.preview(order);
    const Result<Job> job = previewed.ok() ? book.submit(order, previewed->plan.hash()) : previewed;
    if (job.ok())
        m_rules.noteJob(*job);
    return errorIn(job);
}

/// `hooks`: `ok`; `failing`, of which the next exits with 1; or `unrecorded`, which does so while the backend is down.
QString MemoryLife::roll(const QString &hooks, const QString & /*other*/)
{
    if (!jobsIn(JobState::Paused).isEmpty())
        return {};
    m_nextHook = hooks;
    m_rules.hasHookFailed = false;
    return submit({.cluster = m_alias, .switchesBack = m_steps % 3 == 0});
}

int MemoryLife::endHook(const MemorySite::HookRun &run)
{
    if (run.isRebuild || m_nextHook == u"ok" || !m_service || m_service->isKilled())
        return 0;
    if (std::exchange(m_nextHook, u"ok"_s) == u"unrecorded" && !m_world.group)
        m_service->loseBackend(2s);
    m_rules.hasHookFailed = true;
    return 1;
}

/// An operator switches over to the next server on which a hook works.
QString MemoryLife::switchToHook(const QString & /*server*/, const QString & /*other*/)
{
    constexpr Duration kStep = 500ms;
    for (Duration waited{}; waited < 10s && m_site.runningHooks.isEmpty(); waited += kStep)
        VirtualTime::pass(kStep);
    return m_site.runningHooks.isEmpty() ? QString() : switchTo(QString(m_site.runningHooks.first()), {});
}

QString MemoryLife::resumeJob(const QString & /*server*/, const QString & /*other*/)
{
    m_rules.hasHookFailed = false;
    return errorIn(
        m_service->real.jobBook.control(jobsIn(JobState::Paused).value(0).id, JobControl::Resume, kOperator));
}

/// `control`: `pause` or `abort`.
QString MemoryLife::stopJob(const QString &control, const QString & /*other*/)
{
    const qint64 id = (jobsIn(JobState::Running) + jobsIn(JobState::Scheduled)).value(0).id;
    return errorIn(
        m_service->real.jobBook.control(id, control == u"pause" ? JobControl::Pause : JobControl::Abort, kOperator));
}

QString MemoryLife::schedule(const QString &server, const QString & /*other*/)
{
    const Wall at = std::chrono::floor<std::chrono::seconds>(m_world.clock.wall()) + 20s;
    return submit({.kind = JobKind::Switchover,
                   .cluster = m_alias,
                   .destination = m_steps % 2 == 0 ? InstanceKey{server, 3306} : InstanceKey(),
                   .at = at,
                   .window = 60s});
}

QString MemoryLife::rename(const QString & /*server*/, const QString & /*other*/)
{
    const QString alias = m_alias == u"shop" ? u"store"_s : u"shop"_s;
    const Status renamed = marking().setClusterAlias(kOperator, look().master + u":3306"_s, alias);
    if (renamed.ok())
        m_alias = alias;
    return errorIn(renamed);
}

/// Baton finds it again through its master.
QString MemoryLife::forget(const QString &server, const QString & /*other*/)
{
    m_forgotten << server;
    return errorIn(marking().forget(kOperator, {server, 3306}));
}

/// An old master returns from a copy that lacks its last transactions.
QString MemoryLife::bootOlder(const QString &server, const QString & /*other*/)
{
    if (hasPolicy()) // the guarantee assumes that disks keep what was synced
        return boot(server, {});
    m_world.servers.with(server, [](MemoryServer &one) {
        const auto isOwn = [&one](const QString &gtid) { return gtid.startsWith(one.uuid); };
        for (int count = 0; count < 3 && !one.link.exists() && one.log.size() > 1 && isOwn(one.log.last()); ++count)
            one.executed = one.executed.subtracted(setOf(one.log.takeLast()));
    });
    return bootReadOnly(server, {});
}

/// The replica's threads run, and it receives nothing while its master writes.
QString MemoryLife::stall(const QString &server, const QString & /*other*/)
{
    const auto cutOff = [&](bool is) { m_world.servers.with(server, [is](MemoryServer &one) { one.isCutOff = is; }); };
    const bool isQuiet = jobsIn(JobState::Scheduled).isEmpty();
    cutOff(true);
    const qint64 before = m_acknowledged.count();
    constexpr int kSeconds = 30;
    VirtualTime::pass(std::chrono::seconds(kSeconds));
    const ServerPtr known = m_service->watch.fleet()->find({server, 3306});
    // If its IO thread was restarted meanwhile, that one is still connecting.
    if (isQuiet && m_acknowledged.count() >= before + kSeconds && (!known || known->instance.isReplicating()))
        m_rules.violations << u"%1 has received nothing for 30 s, and Baton does not report it"_s.arg(server);
    cutOff(false);
    return {};
}

/// It starts with read_only in its configuration.
QString MemoryLife::bootReadOnly(const QString &server, const QString & /*other*/)
{
    m_world.servers.with(server, [](MemoryServer &one) { one.configured[u"read_only"_s] = u"ON"_s; });
    return boot(server, {});
}

/// Baton's machine is lost, and a new one starts from a backup that was just made.
QString MemoryLife::restore(const QString & /*server*/, const QString & /*other*/)
{
    QBuffer file;
    file.open(QIODevice::ReadWrite);
    TempStore empty;
    const Wall now = m_world.clock.wall();
    if (const auto written = writeBackup(m_service->database, file, now); !written.ok())
        return written.error().message;
    if (const auto restored = restoreBackup(empty.db(), file, now); !restored.ok())
        m_rules.violations << u"the backup cannot be restored: "_s + restored.error().message;
    m_service->kill();
    m_service.reset();
    // A backup has neither the brake nor the open alerts, and nobody fences former masters or rejoins the servers that were left behind.
    m_rules.set(Switch::Braked, false);
    m_site.resolveAlerts();
    m_brokenFor.clear();
    m_leftBehind = m_outside;
    // Nor does it say that a master without replicas ought to use semi-sync.
    m_hasSemiSync = m_hasSemiSync && m_world.servers.state(m_lastMaster).awaitsReplicas();
    for (const QString &host : m_world.hosts) {
        if (host != m_lastMaster)
            m_world.servers.with(host, [](MemoryServer &one) { one.configured[u"read_only"_s] = u"ON"_s; });
    }
    const MemoryRemains restored(empty, nullptr);
    m_service = startNode(&restored, u"node"_s);
    return {};
}

QString MemoryLife::fenceAndRestore(const QString &server, const QString & /*other*/)
{
    if (QString refusal = change(u"fence"_s, server); !refusal.isEmpty())
        return refusal;
    (void)restore({}, {});
    VirtualTime::pass(10s);
    if (!look().writers.isEmpty())
        m_rules.violations << u"the cluster was fenced, and is writable after the restore"_s;
    return change(u"unfence"_s, server);
}

/// The master dies while the backend refuses writes, or does not respond at all if `how` is `hanging`.
QString MemoryLife::outage(const QString &how, const QString & /*other*/)
{
    constexpr Duration kOutage = 25s;
    awaitReadiness();
    const QString master = look().master;
    const auto suffer = [&]() -> Status {
        VirtualTime::pass(6s);
        (void)kill(master, {});
        VirtualTime::pass(kOutage - 7s);
        const QStringList open = m_site.openAlerts();
        if (!open.contains(u"alert.backend "_s + m_service->self.host) || !open.contains(u"alert.problem "_s + master))
            m_rules.violations << u"the backend and the master are down, and the pager has only: "_s + open.join(u", ");
        return Done{};
    };
    if (m_peer)
        m_peer->loseBackend(kOutage);
    if (how == u"hanging") {
        const QScopedValueRollback hangs(m_isBackendHanging, true);
        return errorIn(m_service->database.snapshot(suffer));
    }
    m_service->loseBackend(kOutage);
    return errorIn(suffer());
}

QString MemoryLife::drain(const QString &server, const QString & /*other*/)
{
    if (!m_drained.isEmpty())
        return {};
    m_drained = server; // a request that fails may have been stored
    return errorIn(m_service->real.drainBook.submit(drainOf(server), false, {}));
}

QStringList MemoryLife::wrongDrains(const Seen &seen) const
{
    QStringList wrong;
    for (const DrainStatus &status : m_service->real.drainBook.held()) {
        const auto server = seen.servers.find(m_drained);
        if (server == seen.servers.end() || status.drain.selection != drainOf(m_drained).selection
            || status.state != DrainState::Done)
            continue;
        const auto isItsReplica = [this](const auto &one) {
            return one.second.link.source.host == m_drained && Seen::hears(one.second);
        };
        if (m_drained == seen.master || (hasPolicy() && server->second.link.acknowledges)
            || m_site.published(m_alias).readers.contains(server->second.key)
            || std::ranges::any_of(seen.servers, isItsReplica))
            wrong << u"%1 is called safe to switch off, and is still in use"_s.arg(m_drained);
    }
    return wrong;
}

/// Waits for what follows the servers only after a delay, and compares it with them.
QString MemoryLife::review(const QString & /*server*/, const QString & /*other*/)
{
    AckScope all;
    all.all = true;
    (void)marking().acknowledge(kOperator, all, u"seen"_s);
    const auto state = [this] { return std::pair(picture(), m_world.servers.state(m_lastMaster).awaitsReplicas()); };
    const auto before = state();
    const qsizetype hooks = m_site.hookRuns.size();
    const bool isQuiet = jobsIn(JobState::Scheduled).isEmpty() && m_site.runningHooks.isEmpty();
    VirtualTime::pass(30s);
    if (isQuiet && m_drained.isEmpty() && state() == before && m_site.hookRuns.size() == hooks) {
        const Seen seen = look();
        m_rules.violations << staleAlerts(seen) << wrongReaders(seen);
    }
    return {};
}

QStringList MemoryLife::wrongReaders(const Seen &seen) const
{
    if (!m_site.hasProxy)
        return {};
    const FleetPtr fleet = m_service->watch.fleet();
    QList<InstanceKey> wanted;
    for (const QString &host : seen.followers()) {
        const ServerPtr server = fleet->find({host, 3306});
        if (server && !server->marks.downtime)
            wanted << server->key();
        else if (server && host != m_marked && jobsIn(JobState::Paused).isEmpty())
            return {u"%1 replicates, and is still in the downtime %2"_s.arg(host, server->marks.downtime->reason)};
    }
    if (wanted.isEmpty())
        wanted << InstanceKey{seen.master, 3306};
    const QList<InstanceKey> readers = m_site.published(m_alias).readers;
    if (readers == wanted)
        return {};
    return {u"the proxy has the readers %1 instead of %2"_s.arg(readersText(readers), readersText(wanted))};
}

QStringList MemoryLife::proxyAndJobs(const Seen &seen)
{
    QStringList wrong;
    const PublishedMaster entry = m_site.published(m_alias);
    if (m_site.hasProxy && (entry.master.host != seen.master || entry.isHeld || entry.isWithdrawn))
        wrong << u"the proxy has %1%2%3, and the master is %4"_s.arg(
            entry.master.host, entry.isHeld ? u" held"_s : QString(), entry.isWithdrawn ? u" withdrawn"_s : QString(),
            seen.master);
    for (const Job &job : m_service->real.jobBook.list().valueOr({})) {
        if (job.state == JobState::Running)
            wrong << u"job %1 is running: %2"_s.arg(job.id).arg(job.status);
        if (const QString untruth = job.state == JobState::Done ? m_rules.untruthOf(job) : QString();
            !untruth.isEmpty())
            wrong << untruth;
    }
    if (!m_site.runningHooks.isEmpty())
        wrong << u"a hook is running"_s;
    return wrong;
}

} // namespace baton::test
