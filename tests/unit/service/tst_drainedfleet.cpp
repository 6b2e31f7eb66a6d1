// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/drainsite.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// The suite `simulation` asks for 100, which take minutes.
const int kClusters = std::max(6, qEnvironmentVariableIntValue("BATON_DRAIN_CLUSTERS"));

/// Clusters of three servers under `lossless`, one in each data centre, whose masters are in `e`. BATON_DRAIN_SEED chooses other faults.
class DrainedFleet
{
public:
    QStringList violations;

    DrainedFleet()
    {
        QList<InstanceKey> keys;
        for (int cluster = 0; cluster < kClusters; ++cluster) {
            for (const QString &host : hostsOf(cluster))
                keys.append({host, 3306});
        }
        m_site.service->watch.seed(keys);
        VirtualTime::pass(5s);
        for (int cluster = 0; cluster < kClusters; ++cluster)
            (void)m_site.service->real.marking.setClusterAlias(u"ann"_s, u"e%1:3306"_s.arg(cluster),
                                                               u"shop%1"_s.arg(cluster));
        VirtualTime::pass(10s);
    }

    /// An operator repeats the drain when it is blocked. Returns its last state.
    QString drainAmidFaults()
    {
        order();
        for (int second = 1; second < 600 && violations.isEmpty(); ++second) {
            if (second <= kSecondsOfFaults && second % 6 == 0)
                killMaster();
            if (second <= kSecondsOfFaults && second % 13 == 0)
                m_site.changeLeader();
            live();
            const DrainState state = m_site.statusOf(u"e"_s).state;
            if (state == DrainState::Done)
                checkSafe();
            if (state == DrainState::Done && second > kSecondsOfFaults && m_returns.isEmpty())
                break;
            if (state == DrainState::Blocked && second % 10 == 0)
                order();
        }
        return m_site.outcome(u"e"_s);
    }

    /// No commit may wait, and nobody may be paged.
    void cutPowerAndUndrain()
    {
        VirtualTime::pass(20s);
        const qsizetype pagesBefore = m_site.pages().size();
        for (int cluster = 0; cluster < kClusters; ++cluster)
            m_site.servers.kill(hostsOf(cluster).first());
        for (int round = 0; round < 4; ++round) {
            if (const int committed = write(); committed != kClusters)
                violations << u"only %1 clusters commit without the site"_s.arg(committed);
            VirtualTime::pass(10s);
        }
        for (int cluster = 0; cluster < kClusters; ++cluster)
            m_site.servers.start(hostsOf(cluster).first());
        if (const QString outcome = m_site.undrain(u"e"_s); outcome != u"ended")
            violations << outcome;
        violations << m_site.pages().mid(pagesBefore);
        for (int cluster = 0; cluster < kClusters; ++cluster) {
            for (const QString &host : hostsOf(cluster)) {
                if (!m_acknowledged.at(cluster).subtracted(m_site.servers.state(host).executed).isEmpty())
                    violations << host + u" lacks acknowledged rows"_s;
            }
        }
    }

private:
    static constexpr int kSecondsOfFaults = 30;

    static QStringList hostsOf(int cluster)
    {
        return {u"e%1"_s.arg(cluster), u"w%1"_s.arg(cluster), u"n%1"_s.arg(cluster)};
    }
    static void addClusters(DrainSite &site)
    {
        site.settings.policy.recoveryBlock = 1s;
        for (int cluster = 1; cluster < kClusters; ++cluster) {
            const QStringList hosts = hostsOf(cluster);
            for (const QString &host : hosts) {
                site.servers.add(host, host == hosts.first() ? QString() : hosts.first());
                site.makeStartReadOnly(host);
            }
        }
    }

    void order()
    {
        Drain drain = DrainSite::orderOf(u"e"_s);
        drain.parallel = 8;
        (void)m_site.book().submit(drain, false, {}); // it is refused while a cluster lacks a server
    }
    QString writerOf(int cluster)
    {
        QStringList writers = hostsOf(cluster);
        writers.removeIf([this](const QString &host) {
            const MemoryServer server = m_site.servers.state(host);
            return !server.runs || server.isOn(u"read_only"_s);
        });
        if (writers.size() > 1)
            violations << u"two masters: "_s + writers.join(u' ');
        return writers.value(0);
    }
    /// Returns how many clusters have acknowledged a row.
    int write()
    {
        int committed = 0;
        for (int cluster = 0; cluster < kClusters; ++cluster) {
            const QString writer = writerOf(cluster);
            if (writer.isEmpty() || m_site.servers.write(writer) == 0)
                continue;
            m_acknowledged[cluster] = m_acknowledged.at(cluster).united(setOf(m_site.servers.state(writer).log.last()));
            ++committed;
        }
        return committed;
    }
    void killMaster()
    {
        const int cluster = m_random.bounded(kClusters);
        const QString writer = writerOf(cluster);
        if (writer.isEmpty() || m_hit.contains(cluster))
            return;
        m_hit << cluster;
        m_site.servers.kill(writer);
        m_returns.insert(writer, m_site.world.clock.now() + 15s);
    }
    void live()
    {
        VirtualTime::pass(900ms + m_random.bounded(200) * 1ms);
        if (m_random.bounded(4) == 0)
            (void)write();
        for (const QString &host : m_returns.keys()) {
            if (m_returns.value(host) < m_site.world.clock.now()) {
                m_returns.remove(host);
                m_site.servers.start(host);
            }
        }
    }
    void checkSafe()
    {
        for (int cluster = 0; cluster < kClusters; ++cluster) {
            const MemoryServer server = m_site.servers.state(hostsOf(cluster).first());
            if (server.runs && (!server.isOn(u"read_only"_s) || server.mayAcknowledge()))
                violations << u"called safe, but a master or semi-sync replica: "_s + server.key.host;
        }
    }

    QRandomGenerator m_random{quint32(qEnvironmentVariableIntValue("BATON_DRAIN_SEED"))};
    DrainSite m_site{hostsOf(0).join(u' '), DurabilityPolicy::Lossless, addClusters};
    QList<GtidSet> m_acknowledged = QList<GtidSet>(kClusters);
    QMap<QString, Mono> m_returns;
    QSet<int> m_hit;
};

} // namespace

class TstDrainedFleet : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aSiteIsDrainedWhileTheLeaderChangesAndMastersDie()
    {
        DrainedFleet fleet;
        const QString outcome = fleet.drainAmidFaults();
        QCOMPARE(fleet.violations, QStringList());
        QVERIFY2(outcome == u"safe", qPrintable(outcome));
        fleet.cutPowerAndUndrain();
        QVERIFY2(fleet.violations.isEmpty(), qPrintable(fleet.violations.join(u'\n')));
    }
};

BATON_TEST(TstDrainedFleet)
#include "tst_drainedfleet.moc"
