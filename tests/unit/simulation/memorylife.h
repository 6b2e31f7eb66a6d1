// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/simulation/rulemonitor.h"

#include <QRandomGenerator>
#include <list>

namespace baton::test {

/// All that decides a life, except its acts.
struct LifeSetup {
    Flavor flavor = Flavor::MySQL;
    quint32 seed = 1; ///< for the settings, the order of threads, and the acts that are drawn
    int nodes = 1;    ///< 1; 2, which share a backend; or 3, with raft
    int servers = 3;
    DurabilityPolicy policy = DurabilityPolicy::Unmanaged;
    /// The groups of acts and laws, beside those that every life has.
    QStringList with{QStringLiteral("restarts"), QStringLiteral("late"), QStringLiteral("power"), QStringLiteral("dba"),
                     QStringLiteral("refusals")};
    bool startsWithReplicaSide = true; ///< under a policy: my.cnf enables the replica side of semi-sync
};

/// A fleet in memory that goes through acts, each of which begins with what the one before has left. Like tests/year, which
/// does this with real servers. An act is written as `kill a`, `relocate c b`, `switch b & 20 kill a` (20 ms later) or `switch b & baton 37`
/// (Baton is killed before its 37th statement). With raft another node leads then, and there is also `switch b & depose 5`: the leader loses
/// its quorum at its 5th entry; with `doubt 5` the next leader has that entry all the same. Without raft, `switch b & backend 37` takes
/// the backend away at that statement; with an even number, another process takes over when it returns.
/// `switch b & before change 2 cut target 14` cuts the link to a server just before Baton sends it the step's second CHANGE.
class MemoryLife
{
public:
    explicit MemoryLife(const LifeSetup &setup);
    ~MemoryLife();
    Q_DISABLE_COPY_MOVE(MemoryLife)
    /// Whether the first part of the act could be drawn now.
    bool isPossible(const QString &act);
    /// An act that is possible now.
    QString draw() { return withDba(drawStep()); }
    /// Carries it out, and lets the service come to rest. Returns what is not as it must be then; empty when all is well.
    QString live(const QString &act);
    /// The tables in which the backends of the raft nodes differ. live() compares them only now and then.
    QStringList storeDifferences();
    QString picture() { return m_world.servers.picture(); }
    /// The fleet, and what Baton says of it.
    QString described() const { return m_service->described(); }

private:
    using Deed = QString (MemoryLife::*)(const QString &server, const QString &other);
    struct Seen;
    struct Act {
        const char *name;
        int often;
        Deed deed;
        /// The servers that it can be done to now.
        QStringList (*possible)(const MemoryLife &life, const Seen &seen);
        /// `Move` takes another follower too, and `Lasting` a number of seconds. `Alone`: nothing else happens meanwhile.
        enum class Kind { Change, Move, Fault, Job, Alone, Lasting };
        Kind kind = Kind::Change;
        const char *group = nullptr; ///< see LifeSetup::with
    };
    static const QList<Act> &acts();
    /// A kind of statement, at which a fault can begin.
    struct Moment {
        QString name;
        int often;
        QRegularExpression statement;
    };
    static const QList<Moment> &moments();
    void drawWeights();
    /// Empty if none is possible.
    QString drawAct(const Seen &seen, const std::function<bool(const Act &)> &fits);
    QString drawDisturbances(const Seen &seen);
    QString drawStep();
    QString withDba(const QString &step);
    static const Act *actOf(const QString &name);
    QString carryOut(const QStringList &words);
    Seen look();

    // What people do. Each returns what went wrong, or nothing.
    QString change(const QString &command, const QString &server, const QString &other = {});
    QString switchTo(const QString &server, const QString &);
    QString forceTo(const QString &server, const QString &);
    QString relocate(const QString &server, const QString &other);
    QString stop(const QString &server, const QString &);
    QString start(const QString &server, const QString &);
    QString restart(const QString &server, const QString &other);
    QString rejoin(const QString &server, const QString &);
    QString copy(const QString &server, const QString &);
    // What befalls servers and Baton.
    QString kill(const QString &server, const QString &);
    QString tear(const QString &server, const QString &);
    QString last(const QString &server, const QString &);
    QString boot(const QString &server, const QString &);
    QString hang(const QString &server, const QString &);
    QString goOn(const QString &server, const QString &);
    QString errant(const QString &server, const QString &);
    QString later(const QString &, const QString &);
    QString killBaton(const QString &statement, const QString &);
    QString loseBackend(const QString &statement, const QString &);
    QString offline(const QString &server, const QString &);
    QString member(const QString &server, const QString &);
    QString depose(const QString &entry, const QString &);
    QString doubt(const QString &entry, const QString &);
    QString replaceDisk(const QString &, const QString &);
    void joinSemiSync();
    void chooseFeatures(quint32 seed);

    // The operations between the features, and what is asked of them (memoryoperations.cpp).
    QString pause(const QString &, const QString &);
    QString disable(const QString &, const QString &);
    QString downtime(const QString &server, const QString &);
    QString maintenance(const QString &server, const QString &);
    QString repair(const QString &server, const QString &);
    QString fenceAndRestore(const QString &server, const QString &);
    QString lift(const QString &, const QString &);
    QString rack(const QString &server, const QString &);
    QString roll(const QString &hooks, const QString &);
    QString switchToHook(const QString &, const QString &);
    QString resumeJob(const QString &, const QString &);
    QString stopJob(const QString &control, const QString &);
    QString schedule(const QString &server, const QString &);
    QString rename(const QString &, const QString &);
    QString forget(const QString &server, const QString &);
    QString bootReadOnly(const QString &server, const QString &);
    QString bootOlder(const QString &server, const QString &other);
    QString stall(const QString &server, const QString &other);
    QString restore(const QString &, const QString &);
    QString outage(const QString &how, const QString &);
    QString drain(const QString &server, const QString &other);
    QString review(const QString &, const QString &);
    Marking &marking();
    QList<Job> jobsIn(JobState state) const;
    QString mark(const QString &server, bool isDowntime);
    QString submit(JobOrder order);
    int endHook(const MemorySite::HookRun &run);
    bool hasBlockers() const;
    QStringList unfinishedRebuilds() const;
    void helpAfter(Duration time);
    void settleMaster();
    void closeWritableReplicas();
    void openMasterBehindReplica();
    bool isRefusedWith(QStringView words) const;
    void recoverByHand();
    QStringList wrongReaders(const Seen &seen) const;
    QStringList wrongDrains(const Seen &seen) const;
    QStringList proxyAndJobs(const Seen &seen);

    // Under a durability policy (memorydurability.cpp).
    void beginPolicy(DurabilityPolicy policy);
    bool hasPolicy() const { return !m_policy.durability.byFilter.isEmpty(); }
    void bringMasterBack();
    bool mayRefuseFailover(const QString &master);
    static QStringList mastersUnderPolicy(const MemoryLife &life, const Seen &seen);
    QString loseAcknowledgements(const QString &master, const QString &other);
    QString slowHook(const QString &master, const QString &other);
    static QStringList mastersOfWholeCluster(const MemoryLife &life, const Seen &seen);
    QString forgetCluster(const QString &master, const QString &other);
    QString killWhileApplying(const QString &master, const QString &other);
    void expectCommitsToResume(const QString &master, const QString &situation);
    QStringList policyComplaints(const Seen &seen) const;

    // The death of the master during planned work (memoryplannedwork.cpp).
    static QStringList possibleWork(const MemoryLife &life, const Seen &seen);
    void prepareWork(const QString &kind, const QString &server);
    void doWork(const QString &kind, const QString &server);
    QString dieDuringWork(const QString &work, const QString &moment);

    // Partitions (memorypartitions.cpp).
    static QStringList possiblePartitions(const MemoryLife &life, const Seen &seen);
    QString partition(const QString &far, const QString &);
    QString isolateBaton(const QString &statement, const QString &other);
    QString slowHandshake(const QString &server, const QString &other);

    // Faults that end by themselves (memoryfaults.cpp).
    void after(Duration time, const std::function<void()> &end);
    void reachMoment(const QString &host, const QString &request, bool isSent);
    QString reboot(const QString &server, const QString &seconds);
    QString cutPower(const QString &server, const QString &seconds);
    QString cutPowerOfSite(const QString &server, const QString &seconds);
    QString crash(const QString &baton, const QString &seconds);
    QString suspend(const QString &baton, const QString &seconds);
    QString cutLink(const QString &server, const QString &seconds);
    QString longStatement(const QString &server, const QString &seconds);
    QString useUpConnections(const QString &server, const QString &seconds);

    // The DBA (memorydba.cpp).
    bool runSql(const QString &host, QString statements);
    void attachBySql(const QString &host, const QString &source);
    bool isSafeToPromote(const QString &candidate);
    void promoteBySql(const QString &candidate);
    QString endOutageBySql(const QString &dba, const QString &seconds);
    QString switchBySql(const QString &server, const QString &other);
    void replaceByStranger(const QString &server, const std::function<void(MemoryServer &)> &setUp);
    QString reinstall(const QString &server, const QString &other);
    QString reuse(const QString &server, const QString &other);
    QString restoreServer(const QString &server, const QString &other);
    QString retire(const QString &server, const QString &other);

    // Faults of names and addresses (memorynames.cpp).
    QString renumber(const QString &server, const QString &other);
    QString unname(const QString &server, const QString &other);
    QString silenceDns(const QString &server, const QString &other);
    QString takeAddress(const QString &server, const QString &other);
    void expectOneWriter(const QString &situation);

    void awaitReadiness();
    void write();
    void noteCommit(const MemoryServer &server, const QString &gtid);
    void countLosses();
    QString rest();
    void settle();
    bool isBlocked();
    void startBaton();
    std::unique_ptr<MemoryService> startNode(const MemoryRemains *left, const QString &host);

    // The questions at rest (memoryquestions.cpp). Each returns what is wrong.
    QStringList complaints();
    QStringList namesLeadToTheWriter(const Seen &seen);
    QStringList otherClusterIsLeftAlone();
    QStringList commitsWait(const Seen &seen);
    QStringList complaintsAbout(const QString &host, const Seen &seen);
    bool mayStandAside(QString host, const Seen &seen) const;
    QString told(const QString &host);
    QString problemsAbout(const QString &host) const;
    bool isReported(const QString &host, const GtidSet &errant);
    void excuseWritesInPromotions();
    // The laws of the verdict (memoryverdicts.cpp).
    QString evidentFault(const Seen &seen) const;
    QStringList wrongVerdicts(const Seen &seen) const;
    QList<ClusterProblem> problemsOfCluster() const;
    QStringList wrongFigures(const Seen &seen) const;
    /// The codes of the problems that the cluster has now, and of those that the act's preview adds. No value for other acts.
    std::optional<std::pair<QStringList, QStringList>> promiseOf(const QString &act);
    QString brokenPromise(const QStringList &before, const QStringList &added) const;
    // The laws of the pager (memoryalerts.cpp).
    static bool isPlannedWork(const QString &step);
    bool isBroken(const QString &host, const Seen &seen) const;
    bool isSilenced(const QString &host) const;
    bool hasOpenAlert(const QString &host, const Seen &seen) const;
    bool hasFailedJob() const;
    void checkPage(const QJsonObject &event, const Seen &seen);
    void watchPager(Duration interval);
    QStringList staleAlerts(const Seen &seen) const;
    QString needlessAlert(const QString &act, qsizetype firstEvent) const;

    static constexpr QStringView kOtherMaster = u"x"; ///< of a second cluster, which Baton does not recover

    const LifeSetup m_setup;
    QRandomGenerator m_random;
    MemoryWorld m_world;
    MemorySite m_site{m_world};
    RuleMonitor m_rules{m_world, m_site};
    Settings m_settings = MemorySite::settings();
    Policy &m_policy = m_settings.policy;
    QString m_alias = QStringLiteral("shop");
    QString m_lastMaster = QStringLiteral("a");
    QStringList m_replicating;                 ///< that master and its replicas, without a drained one
    bool m_mustLiftAgain = false;              ///< the operator's last requests met a node without a quorum
    QString m_marked;                          ///< in the operator's downtime or maintenance
    QString m_nextHook = QStringLiteral("ok"); ///< see roll()
    QString m_drained;                         ///< the server that the operator has drained
    int m_steps = 0;
    QHash<QString, int> m_moments; ///< how often the present step has come to each, such as `before change`
    QMultiMap<QString, QStringList> m_atMoments; ///< the acts that wait for one, such as `before change 2`
    QList<int> m_weights;                        ///< of acts(), in this life
    int m_disturbances = 0;                      ///< the weight of lasting faults beside an act
    int m_lastingFaults = 0;
    bool m_hasLastingFault = false; ///< the present step has had one
    std::list<std::thread> m_faultThreads;
    SteadyTime m_batonReturns;            ///< if it is dead
    SteadyTime m_batonWakes;              ///< if it is suspended
    std::function<void()> m_atEachChange; ///< see reachMoment()
    bool m_isBackendHanging = false;
    int m_installations = 0;
    Mailbox<Done> m_end;
    std::thread m_applications;
    Mono m_stepBegan = kNever;
    QHash<QString, Duration> m_brokenFor; ///< see watchPager()
    qsizetype m_checkedEvents = 0;
    bool m_hasOnlyPlannedWork = false; ///< since the cluster last had no problem and no alert
    int m_addresses = 0;               ///< how many new IP addresses were given out
    bool m_isAlone = false;            ///< nothing else happens beside the present act
    bool m_hasSemiSync = false;
    bool m_mayAcceptLoss = false; ///< under a policy: a person has ordered a failover since all was last well
    GtidSet m_acknowledged;       ///< each of these must be on the master
    GtidSet m_applied;            ///< those of them that each replica must have applied by the end of the step
    GtidSet m_lost;               ///< acknowledged, and then on no server that runs
    GtidSet m_told;               ///< on a replica alone, and Baton has told of it (MariaDB)
    QMultiHash<QString, QString> m_errantWrites; ///< GTIDs by server: on MariaDB, in the present act
    QHash<QString, int> m_promotions;            ///< of each server, before the present act
    QSet<QString> m_stopped;                     ///< replicas that an act stopped
    QSet<QString> m_outside;                     ///< servers that were away, until they follow again
    QHash<QString, Mono> m_attachedBySql;        ///< see MemoryServer::linkChangedAt
    QString m_aboutToPromote;                    ///< Baton has decided to make it writable, and has yet to send that
    QSet<QString> m_aboutToRepoint;
    QSet<QString> m_candidates;            ///< Baton has begun to promote them, and they are neither master nor replica
    QSet<QString> m_forgotten;             ///< Baton finds them again only below a server that it knows
    QSet<QString> m_leftBehind;            ///< those of them that a restore has made Baton forget about
    std::unique_ptr<MemoryService> m_peer; ///< the second node on a shared backend
    std::unique_ptr<MemoryService> m_service; ///< the leader; last, since its hooks and events use everything above
};

/// What the servers themselves say.
struct MemoryLife::Seen {
    std::map<QString, MemoryServer> servers; ///< those that run and answer
    QStringList away, hanging;
    QStringList writers;
    QString master; ///< the only writer; empty when there is no such

    /// Whether it replicates from the master, perhaps through others.
    bool follows(QString host) const
    {
        for (size_t steps = 0; steps <= servers.size(); ++steps) {
            if (host == master)
                return true;
            const auto found = servers.find(host);
            if (found == servers.end() || !hears(found->second))
                return false;
            host = found->second.link.source.host;
        }
        return false;
    }
    static bool hears(const MemoryServer &server)
    {
        return server.link.receiver == MemoryServer::Thread::Running
            && server.link.applier == MemoryServer::Thread::Running;
    }
    QStringList followers() const
    {
        QStringList found;
        for (const auto &[host, server] : servers) {
            if (host != master && follows(host))
                found << host;
        }
        return found;
    }
    /// What it has and its source has not, or the master if it follows none.
    GtidSet alone(const QString &host) const
    {
        const MemoryServer &server = servers.at(host);
        const auto source = servers.find(server.link.source.host);
        return server.executed.subtracted((source != servers.end() ? source->second : servers.at(master)).executed);
    }
};

} // namespace baton::test
