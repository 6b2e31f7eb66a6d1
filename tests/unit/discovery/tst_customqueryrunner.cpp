// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/queries/customqueryrunner.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// Remembers its questions, and answers each with `1`.
class QueriedServer
{
public:
    Server known(int number) const { return ServerBuilder(m_server.key().toString(), number).below(u"m"_s).server(); }
    /// What it was asked since the last call.
    QString asked()
    {
        const std::lock_guard lock(m_mutex);
        return std::exchange(m_asked, {}).join(u' ');
    }

private:
    std::mutex m_mutex;
    QStringList m_asked;
    ScriptedServer m_server{{ScriptedServer::Visit{ScriptedServer::kAll}}, [this](const QByteArray &statement) {
                                const std::lock_guard lock(m_mutex);
                                m_asked << QString::fromLatin1(statement.trimmed()).remove(u"SELECT "_s);
                                return ScriptedServer::Row{{"x", "1"}};
                            }};
};

FleetPtr fleetWith(const QList<Server> &servers)
{
    FleetSnapshot fleet;
    for (const Server &server : servers)
        fleet.servers.insert(server.key(), std::make_shared<const Server>(server));
    return std::make_shared<const FleetSnapshot>(std::move(fleet));
}

struct Runner {
    HandClock clock;
    std::counting_semaphore<> told{0};
    CustomQueryRunner queries;

    explicit Runner(const CustomQueries &configured)
        : queries(clock, {{}, configured, 5s, {}},
                  [this](const InstanceKey &, const CustomQueryResults &) { told.release(); })
    {
    }
    void tick(const FleetPtr &fleet) { queries.tick(fleet, kNever, clock.now()); }
    /// Looks what is due until that many servers have answered.
    bool answered(const FleetPtr &fleet, int servers)
    {
        for (int looks = 0; servers > 0 && looks < 2000; ++looks) {
            tick(fleet);
            servers -= told.try_acquire_for(10ms) ? 1 : 0;
        }
        return servers == 0;
    }
    /// Whether nothing is asked in some looks.
    bool rests(const FleetPtr &fleet)
    {
        for (int looks = 0; looks < 5; ++looks) {
            tick(fleet);
            if (told.try_acquire_for(10ms))
                return false;
        }
        return true;
    }
};

CustomQueries threeQueries()
{
    CustomQueries queries;
    queries.dataCenter = u"SELECT dc"_s;
    queries.clusterAlias = u"SELECT alias"_s;
    queries.lag = u"SELECT lag"_s;
    return queries;
}

} // namespace

class TstCustomQueryRunner : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// The lag comes with the probes, except where it is too slow for them.
    void eachServerIsAskedWhatConcernsIt()
    {
        QueriedServer leaf, slow, coMaster, master, binlogServer, silent;
        Server asksApart = slow.known(2), second = coMaster.known(3), first = master.known(4),
               maxScale = binlogServer.known(5), away = silent.known(6);
        asksApart.observation.asksLagApart = true;
        second.isCoMaster = true;
        first.depth = 0;
        maxScale.instance.version = ServerVersion::parse(u"22.08.4-maxscale"_s);
        away.observation.contact = Contact::Unreachable;
        Runner runner(threeQueries());
        const FleetPtr fleet = fleetWith({leaf.known(1), asksApart, second, first});
        QVERIFY(runner.answered(fleet, 4));
        QCOMPARE(leaf.asked(), u"dc"_s);
        QCOMPARE(slow.asked(), u"dc lag"_s);
        QCOMPARE(coMaster.asked(), u"dc alias"_s);
        QCOMPARE(master.asked(), u"dc alias"_s);
        QVERIFY(runner.rests(fleetWith({maxScale, away})));
    }

    void aLagQueryAloneIsAskedWhereTheProbesDoNotAskIt()
    {
        QueriedServer leaf, slow;
        Server asksApart = slow.known(2);
        asksApart.observation.asksLagApart = true;
        CustomQueries queries;
        queries.lag = u"SELECT lag"_s;
        Runner runner(queries);
        QVERIFY(runner.answered(fleetWith({asksApart}), 1));
        QCOMPARE(slow.asked(), u"lag"_s);
        QVERIFY(runner.rests(fleetWith({leaf.known(1)})));
    }

    void newQueriesAreAskedAtOnceAndOldOnesAfterAPoll()
    {
        QueriedServer server;
        const FleetPtr fleet = fleetWith({server.known(1)});
        CustomQueries queries;
        queries.dataCenter = u"SELECT dc"_s;
        Runner runner(queries);
        QVERIFY(runner.answered(fleet, 1));
        QVERIFY(runner.rests(fleet));
        runner.clock.pass(5s);
        QVERIFY(runner.answered(fleet, 1));
        QCOMPARE(server.asked(), u"dc dc"_s);
        queries.dataCenter = u"SELECT place"_s;
        runner.queries.reconfigure({{}, queries, 5s, {}});
        QVERIFY(runner.answered(fleet, 1));
        QCOMPARE(server.asked(), u"place"_s);
        runner.queries.reconfigure({{}, {}, 5s, {}});
        runner.clock.pass(5s);
        QVERIFY(runner.rests(fleet));
    }
};

BATON_TEST(TstCustomQueryRunner)
#include "tst_customqueryrunner.moc"
