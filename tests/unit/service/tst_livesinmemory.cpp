// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/log.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/memorylife.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Lives of fleets in memory. BATON_LIFE_SEED is the first seed, BATON_LIVES the number of lives, and BATON_ACTS that of the acts in each.
/// BATON_LIFE='kill a; boot a' gives the acts, and shows Baton's log. BATON_LIFE_NODES is 1, 2 on one backend, or 3 for raft; without it there are lives of each kind.
class TstLivesInMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init()
    {
        setLogLevel(LogLevel::Fatal);
        s_policy = DurabilityPolicy::Unmanaged;
    }
    void cleanup() { setLogLevel(LogLevel::Error); }
    void allIsWellAfterEachAct_data()
    {
        QTest::addColumn<int>("seed");
        QTest::addColumn<int>("nodes");
        const int nodes = qEnvironmentVariableIntValue("BATON_LIFE_NODES");
        const int first = std::max(1, qEnvironmentVariableIntValue("BATON_LIFE_SEED"));
        const int wanted = qEnvironmentVariableIntValue("BATON_LIVES");
        const int lives = wanted > 0 ? wanted : kIsSanitized || qEnvironmentVariableIsSet("BATON_LIFE") ? 1 : 4;
        for (int seed = first; seed < first + lives; ++seed) {
            constexpr std::array kNodes{1, 1, 3, 2};
            const int count = nodes > 0 ? nodes : kNodes.at(size_t(seed) % kNodes.size());
            QTest::addRow("seed %d, %d nodes", seed, count) << seed << count;
        }
    }
    void allIsWellAfterEachAct()
    {
        QFETCH(int, seed);
        QFETCH(int, nodes);
        const QStringList given = qEnvironmentVariable("BATON_LIFE").split(u"; "_s, Qt::SkipEmptyParts);
        const int wanted = qEnvironmentVariableIntValue("BATON_ACTS");
        const qsizetype acts = !given.isEmpty() ? given.size() : wanted > 0 ? wanted : kIsSanitized ? 8 : 30;
        if (!given.isEmpty())
            setLogLevel(LogLevel::Info);
        live(quint32(seed), nodes, acts, given);
    }

    void allIsWellUnderAPolicy_data() { allIsWellAfterEachAct_data(); }
    void allIsWellUnderAPolicy()
    {
        QFETCH(int, seed);
        s_policy = policyOf(seed);
        allIsWellAfterEachAct();
    }

    /// Lives that have found a fault: a server stood alone for good, or semi-sync stayed off.
    void theseEndWellByNow_data()
    {
        QTest::addColumn<int>("seed");
        QTest::addColumn<QString>("acts");
        QTest::newRow("killed at the end of a rejoin")
            << 900405
            << u"switch b; kill b; errant c; boot b; hang a; kill b & baton 153; later; go-on a; later; boot b & baton 137"_s;
        QTest::newRow("below an intermediate master that was lost with its master")
            << 146 << u"relocate b e; force d; switch e; relocate c b; hang b & 59 hang e"_s;
        QTest::newRow("below an intermediate master that hangs during the failover")
            << 568 << u"relocate c d; kill a & 20 hang d"_s;
        QTest::newRow("a former master is promoted again")
            << 3 << u"kill a; baton; boot a; last c; rejoin a; baton; boot b; later; copy a; rejoin b; switch a"_s;
        QTest::newRow("the backend fails when the old master returns")
            << 35 << u"outage failing; boot a & backend 15"_s;
        QTest::newRow("a rebuilt server is promoted and dies at once")
            << 507 << u"force b; hang b & backend 242; go-on b; last b; kill b & backend 217"_s;
        QTest::newRow("rejoined and promoted just after a restore")
            << 85
            << u"kill a & 70 hang a; restore; boot-read-only a; outage hanging; stop d; rejoin a; switch a; kill a"_s;
        QTest::newRow("restored while a job is paused") << 85 << u"roll failing; restore; review"_s;
        QTest::newRow("the backend fails just after Baton has started")
            << 229
            << u"rack a; hang b; outage hanging; boot-read-only a; hang d; boot c; last c & baton 266; boot-read-only a; "
               "stop a & baton 213; go-on d; go-on b; downtime c; lift; later; copy d; copy b; tear c & baton 213; outage failing"_s;
        QTest::newRow("the first master after a restore is in maintenance")
            << 253
            << u"kill a; forget c; stop c; tear b; boot a; maintenance d; restore; start c; last c; rejoin a; copy a; review; "
               "kill c; boot b; copy b"_s;
        QTest::newRow("the backend hangs in Baton's first second")
            << 448 << u"relocate b a & 77 hang d; relocate c a & baton 103; outage hanging"_s;
        QTest::newRow("cut off while the only replica with the last commits applies them")
            << 89
            << u"switch d; later; switch a & baton 225; fence-and-restore d; schedule a & isolate-baton 206; "
               "silence-dns d; relocate b a; kill a; errant c & backend 111; switch c; switch c & baton 32; "
               "boot-read-only a; tear b & backend 115; slow-handshake b; pause; boot d & backend 253; outage "
               "hanging; review; roll unrecorded & baton 10; later; boot e; last d & isolate-baton 139"_s;
        QTest::newRow("cut off at the promotion, with semi-sync on at the candidate")
            << 336
            << u"last b; kill b & baton 50; downtime c; boot b; boot-older a; rejoin a; baton; baton; baton; rejoin a; "
               "later; rename; baton; rejoin b & isolate-baton 98; stall b; last b & backend 79; rejoin a; "
               "boot-read-only c & backend 93; rejoin a & isolate-baton 146; rejoin c & baton 246; stall c; "
               "switch c & isolate-baton 168; baton"_s;
        QTest::newRow("killed while a rebuild hook runs")
            << 19 << u"last c & baton 159; hang c & backend 214; last d & baton 131; go-on c & baton 287"_s;
    }
    void theseEndWellByNow()
    {
        QFETCH(int, seed);
        QFETCH(QString, acts);
        const QStringList given = acts.split(u"; "_s);
        live(quint32(seed), 1, given.size(), given);
    }

    /// On MariaDB, the rollback of that move switches GTID off, and the next attempt needs it.
    void aLostReplicaFollowsAlthoughBatonIsKilledWhileItMovesIt()
    {
        const QStringList acts =
            u"switch b; kill b; boot-read-only b & backend 299; last b & backend 13; kill c; boot d; take-address d; "
            "boot-older b; member a; boot c & baton 159"_s.split(u"; "_s);
        live(19, 2, acts.size(), acts);
    }

    /// Each of these fails if Baton does not do what its name says.
    void theClusterRepairsItself_data()
    {
        QTest::addColumn<int>("seed");
        QTest::addColumn<QString>("acts");
        QTest::newRow("holds no lock behind waiting commits") << 1 << u"lose-acks a"_s;
        QTest::newRow("keeps the policy during a hook") << 1 << u"slow-hook a"_s;
        QTest::newRow("ends the policy of a forgotten cluster") << 1 << u"forget-cluster a"_s;
        QTest::newRow("starts the IO thread that it has stopped") << 2 << u"relocate b c & isolate-baton 80"_s;
        QTest::newRow("restores GTID") << 2 << u"rename; unapplied a"_s;
        QTest::newRow("finishes a promotion") << 3 << u"kill a & isolate-baton 130"_s;
        QTest::newRow("restores GTID after the backend has failed in a rollback")
            << 128
            << u"later; forget-cluster a; roll ok & 18681 switch e; stop d & 3 relocate b c; switch c & isolate-baton"
               " 127; stall e; partition a+b; switch b & backend 136; partition b+e; partition b+e; start d"_s;
        QTest::newRow("waits for a slow rejoin") << 2 << u"kill a; slow-handshake a"_s;
        QTest::newRow("waits for the slow replica of a dead intermediate master")
            << 2 << u"relocate c b; kill c; kill b; slow-handshake c"_s;
    }
    void theClusterRepairsItself()
    {
        s_policy = DurabilityPolicy::Lossless;
        theseEndWellByNow();
    }

    void theClusterRepairsItselfWithSeveralNodes_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("seed");
        QTest::addColumn<QString>("acts");
        QTest::newRow("starts a candidate that stayed below the next one")
            << 3 << 274 << u"kill a & isolate-baton 120"_s;
        QTest::newRow("records the return of a master with a detached source")
            << 2 << 319
            << u"switch b & 17 kill a; switch d; slow-handshake a; kill c; renumber c; pause; forget c; switch b; "
               "tear b; member d; switch d & isolate-baton 244; boot b; later; tear d & backend 157; rejoin b; "
               "stop c & baton 157; rejoin b; renumber d & backend 134"_s;
    }
    void theClusterRepairsItselfWithSeveralNodes()
    {
        QFETCH(int, seed);
        s_policy = policyOf(seed);
        withSeveralNodes();
    }

    /// Its successor is dead too, and this leader has never probed that one.
    void anOldMasterIsComparedWithThePresentOne()
    {
        s_policy = DurabilityPolicy::Lossless;
        const QStringList acts =
            u"member b; switch e & doubt 28; baton; partition a+e; partition a+d; hang a & depose 12; switch d & doubt 13; "
            "disable; disable; take-address c; baton; schedule d; boot-older b; last e; renumber d; go-on a & baton 128; "
            "review; rejoin a & depose 6; hang e; rename; kill b & doubt 20; boot b & depose 10; force d; go-on e; roll "
            "failing & baton 63; errant c & doubt 5; force b; rejoin a; disk; downtime b; force d; review; kill d; tear c &"
            " depose 2; rename; rejoin e & baton 15; copy e; review; boot-older d; offline e; last e & depose 4; boot-older"
            " c"_s.split(u"; "_s);
        live(62, 3, acts.size(), acts);
    }

    /// The other node takes over, and must not start a second hook.
    void aRebuildHookStartsOnlyWithARecord()
    {
        const QStringList acts =
            u"rack a; tear b; switch d & baton 3; boot a; maintenance c; boot b & backend 46; last a; "
            "kill a & backend 78; baton; boot-read-only a & backend 69; boot-read-only c & 92 kill b; "
            "switch c; boot b & 58 switch d; tear d & 15 force a; boot d & backend 172"_s.split(u"; "_s);
        live(719, 2, acts.size(), acts);
    }

    /// Each probe of the dead master waits ten seconds for the name server.
    void aSlowNewConnectionDoesNotHoldUpAFailover()
    {
        s_policy = DurabilityPolicy::Lossless;
        const QStringList acts =
            u"rename; last b; boot a & backend 74; later; unname b; kill c; boot c; silence-dns a"_s.split(u"; "_s);
        live(115, 2, acts.size(), acts);
    }

    void withSeveralNodes_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("seed");
        QTest::addColumn<QString>("acts");
        QTest::newRow("cut off while the old master's return is recorded")
            << 3 << 6 << u"tear a; disable; renumber a & isolate-baton 23"_s;
        QTest::newRow("paused while a rebuild is planned")
            << 3 << 18 << u"maintenance a; last c; boot a & baton 128; hang b & doubt 27; lift; pause; pause"_s;
        QTest::newRow("cut off in the middle of a rejoin")
            << 2 << 55
            << u"switch b & 85 relocate d b; disable; stop-job abort; schedule a & backend 168; lift; silence-dns b; "
               "boot b & isolate-baton 292"_s;
    }
    void withSeveralNodes()
    {
        QFETCH(int, nodes);
        QFETCH(int, seed);
        QFETCH(QString, acts);
        const QStringList given = acts.split(u"; "_s);
        live(quint32(seed), nodes, given.size(), given);
    }

private:
    static inline DurabilityPolicy s_policy = DurabilityPolicy::Unmanaged;
    static DurabilityPolicy policyOf(int seed)
    {
        return seed % 5 == 4 ? DurabilityPolicy::Strict : DurabilityPolicy::Lossless;
    }

    struct Outcome {
        QStringList acts{}; ///< up to the one after which something was wrong
        QString wrong{};
        QString details{};

        /// The same for the same fault on other servers.
        QString kind() const
        {
            return wrong.section(u'\n', 0, 0)
                .section(u';', 0, 0)
                .remove(QRegularExpression(uR"(\b[a-e]\b|[\d:,-]+)"_s));
        }
    };
    /// `given`: the acts; empty: as the seed draws them. With `skipsImpossible`, those that make no sense at their turn are left out.
    static Outcome run(quint32 seed, int nodes, qsizetype acts, const QStringList &given, bool skipsImpossible)
    {
        MemoryLife life(flavorOfRun(), seed, nodes, s_policy);
        Outcome outcome;
        QStringList pictures;
        for (qsizetype number = 0; number < acts && outcome.wrong.isEmpty(); ++number) {
            const QString act = given.isEmpty() ? life.draw() : given[number];
            if (skipsImpossible && !life.isPossible(act))
                continue;
            outcome.acts << act;
            logInfo(u"---- "_s + act);
            outcome.wrong = life.live(act);
            pictures << u"%1  %2"_s.arg(act, -24).arg(life.picture());
        }
        if (outcome.wrong.isEmpty())
            outcome.wrong = life.storeDifferences().join(u'\n');
        if (!outcome.wrong.isEmpty())
            outcome.details = pictures.mid(pictures.size() - 8).join(u'\n') + u'\n' + life.described();
        return outcome;
    }
    /// Leaves out acts, many at first and then single ones, for as long as the same fault remains.
    static Outcome shortest(quint32 seed, int nodes, Outcome failed)
    {
        for (qsizetype count = failed.acts.size() / 2; count > 0;) {
            const qsizetype before = failed.acts.size();
            for (qsizetype first = 0; first + count < failed.acts.size();) {
                const QStringList fewer = failed.acts.first(first) + failed.acts.mid(first + count);
                if (Outcome again = run(seed, nodes, fewer.size(), fewer, true); again.kind() == failed.kind())
                    failed = std::move(again);
                else
                    first += count;
            }
            count = count > 1 ? count / 2 : qsizetype(failed.acts.size() < before);
        }
        return failed;
    }
    static void live(quint32 seed, int nodes, qsizetype acts, const QStringList &given)
    {
        Outcome outcome = run(seed, nodes, acts, given, false);
        if (outcome.wrong.isEmpty())
            return;
        if (given.isEmpty() && qEnvironmentVariable("BATON_LIFE_SHORTEN") != u"0")
            outcome = shortest(seed, nodes, outcome);
        QTest::qFail(qPrintable(outcome.wrong), __FILE__, __LINE__);
        // Not in that message, which Qt Test cuts off.
        std::printf("again: BATON_LIFE_NODES=%d BATON_LIFE_SEED=%u BATON_LIFE='%s'\n%s\n", nodes, seed,
                    qPrintable(outcome.acts.join(u"; "_s)), qPrintable(outcome.details));
    }
};

BATON_TEST(TstLivesInMemory)
#include "tst_livesinmemory.moc"
