// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/destinationsync.h"
#include "server/publishing/haproxy.h"
#include "tests/support/latch.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"
#include "tests/unit/publishing/memoryhaproxy.h"
#include "tests/unit/publishing/outcomes.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstHaProxyWriter : public QObject
{
    Q_OBJECT

    /// `shop/master` leads to 10.0.0.1, and has the session `a`.
    struct Site : MemoryHaProxy {
        const QString writer = u"shop/master"_s;
        HaProxyOptions options{
            address(), {{u"shop"_s, writer}}, true, [](const QString &) { return QList<QHostAddress>(); }};
        PublishedMaster entry{u"shop"_s, dbAt(1)};
        std::unique_ptr<Destination> opened;

        Site()
        {
            server().address = dbAt(1);
            current.connect(u"a"_s, writer);
        }
        Server &server() { return current.servers[writer]; }
        Destination &destination()
        {
            if (!opened)
                opened = haProxyDestination(options).open();
            return *opened;
        }
        /// Returns the address and the sessions afterwards, or the error.
        QString deliver(const InstanceKey &master, bool PublishedMaster::*flag = nullptr)
        {
            PublishedMaster wanted = entry;
            wanted.master = master;
            if (flag != nullptr)
                wanted.*flag = true;
            const Status done = destination().deliver({}, wanted);
            return done.ok() ? (server().address.toString() + u' ' + sessions()).trimmed()
                             : QString(done.error().message);
        }
        QString hold(const InstanceKey &master) { return deliver(master, &PublishedMaster::isHeld); }
        /// What `doctor` reports.
        QString trouble()
        {
            const Status route = destination().checkRoute({}, entry);
            return troubleIn(route.ok() ? destination().checkTraffic(entry) : route);
        }
    };
    const InstanceKey m_named{u"db"_s, 3306};

private Q_SLOTS:
    void aBackendThatStillLeadsToADrainedServerIsNamed()
    {
        Site site;
        site.current.servers[u"reports/db3"_s].address = dbAt(3);
        site.deliver(dbAt(1));
        QCOMPARE(troubleIn(site.destination().checkDrained(site.entry, dbAt(2))), QString());
        QCOMPARE(
            troubleIn(site.destination().checkDrained(site.entry, dbAt(3))),
            u"backend reports still sends connections to 10.0.0.3:3306; run \"set server reports/db3 state drain\" there"_s);
        site.current.servers[u"reports/db3"_s].state = Site::kDrain;
        QCOMPARE(troubleIn(site.destination().checkDrained(site.entry, dbAt(3))), QString());
    }

    void aNodeThatCeasesToLeadWhileItReadsChangesNothing()
    {
        Site site;
        std::atomic<bool> leads = true;
        Latch hasRead;
        site.afterCommand = [&] {
            leads = false;
            hasRead.open();
        };
        {
            DestinationSync sync(haProxyDestination(site.options), {[&leads] { return leads.load(); }});
            sync.want(std::make_shared<const WantedMasters>(WantedMasters{{}, {{u"shop"_s, {u"shop"_s, dbAt(2)}}}}));
            QVERIFY(hasRead.wait());
        }
        QCOMPARE(site.server().address, dbAt(1));
        QCOMPARE(site.sessions(), u"a"_s);
    }

    void aFailoverMovesTheAddressEndsItsSessionsAndIsSaved()
    {
        for (const bool hasMasterSocket : {true, false}) {
            Site site;
            site.hasMasterSocket = hasMasterSocket;
            site.current.connect(u"f"_s, u"blog/master"_s);
            QCOMPARE(site.deliver(dbAt(1)), u"10.0.0.1:3306 a f"_s);
            QCOMPARE(site.saved.value(site.writer), u"10.0.0.1:3306"_s);
            QCOMPARE(site.deliver(dbAt(2)), u"10.0.0.2:3306 f"_s);
            QCOMPARE(site.saved.value(site.writer), u"10.0.0.2:3306"_s);
        }
    }

    void anotherClusterCausesNoCommand()
    {
        Site site;
        site.entry.name = u"blog"_s;
        QCOMPARE(site.deliver(dbAt(2)), u"10.0.0.1:3306 a"_s);
        QCOMPARE(site.trouble(), QString());
        QVERIFY(!site.destination().settings(site.entry).value());
        QCOMPARE(site.commands, QStringList());
    }

    void aHoldKeepsOnlyTheSessionsOfTheMaster()
    {
        Site site, behind;
        QCOMPARE(site.hold(dbAt(1)), u"10.0.0.1:1 a"_s);
        site.current.connect(u"b"_s, site.writer);
        QCOMPARE(site.hold(dbAt(1)), u"10.0.0.1:1 a b"_s);
        QCOMPARE(site.deliver(dbAt(1)), u"10.0.0.1:3306 a b"_s);
        QCOMPARE(behind.hold(dbAt(2)), u"10.0.0.1:1"_s);
    }

    void theWaitingClientsReachTheNewMasterIfTrafficIsHeld()
    {
        for (const bool holdsTraffic : {true, false}) {
            Site site;
            site.options.holdsTraffic = holdsTraffic;
            QCOMPARE(bool(haProxyDestination(site.options).holds), holdsTraffic);
            site.server().address.port = 1;
            site.current.connect(u"b"_s, site.writer);
            QCOMPARE(site.deliver(dbAt(2)), holdsTraffic ? u"10.0.0.2:3306 b"_s : u"10.0.0.2:3306"_s);
        }
    }

    void aMasterThatMayHaveBeenReplacedOnlyHasItsHoldEnded()
    {
        for (const auto doubt : {&PublishedMaster::isWithdrawn, &PublishedMaster::onlyRestores}) {
            Site site;
            QCOMPARE(site.deliver(dbAt(2), doubt), u"10.0.0.1:3306 a"_s);
            site.hold(dbAt(1));
            QCOMPARE(site.deliver(dbAt(2), doubt), u"10.0.0.1:1 a"_s);
            QCOMPARE(site.deliver(dbAt(1), doubt), u"10.0.0.1:3306 a"_s);
        }
    }

    void aStateThatCannotBeSavedIsReportedButFailsNoSwitchover()
    {
        Site site;
        site.canSave = false;
        QCOMPARE(site.hold(dbAt(1)), u"10.0.0.1:1 a"_s);
        QCOMPARE(site.deliver(dbAt(2)), u"10.0.0.2:3306"_s);
        QCOMPARE(
            site.deliver(dbAt(2)),
            u"its state is not saved in /state: Read-only file system; create that directory for HAProxy's user"_s);
    }

    void aProcessFromBeforeAReloadKeepsOnlySessionsWithTheMaster()
    {
        Site site;
        site.current.connect(u"f"_s, u"blog/master"_s);
        site.reload();
        site.old << MemoryHaProxy::Worker(); // it never had the backend
        QCOMPARE(site.deliver(dbAt(1)), u"10.0.0.1:3306 a f"_s);
        for (int client = 100; client < 220; ++client)
            site.old.first().connect(QString::number(client), site.writer);
        QCOMPARE(site.deliver(dbAt(2)), u"10.0.0.2:3306 f"_s);
    }

    void anOldProcessThatHangsIsReportedAndHoldsUpNoOther()
    {
        Site site;
        site.reload();
        site.old.prepend({{}, {}, true});
        const Status done = site.destination().deliver({}, {u"shop"_s, dbAt(2)});
        QCOMPARE(troubleIn(done), u"an old process may have sessions with an old master: hangs"_s);
        QVERIFY(!isAway(done.error()));
        QCOMPARE(site.sessions(), QString());
    }

    void aReloadBehindAStatsSocketIsLoggedOnce()
    {
        for (const bool hasMasterSocket : {true, false}) {
            const LogLines log;
            Site site;
            site.hasMasterSocket = hasMasterSocket;
            for (const int reloads : {0, 1, 1}) {
                site.server().address = dbAt(1);
                QCOMPARE(site.deliver(dbAt(2)), u"10.0.0.2:3306"_s);
                QCOMPARE(log.with(u"had lost the address of shop/master"_s), hasMasterSocket ? 0 : reloads);
            }
        }
    }

    void aDeliveryThatHasNoEffectFails()
    {
        Site site;
        site.level = u"operator"_s;
        QCOMPARE(site.deliver(dbAt(2)),
                 u"shop/master keeps 10.0.0.1:3306: Permission denied; the socket needs \"level admin\""_s);
        site.server().address.port = 1;
        QCOMPARE(site.deliver(dbAt(2)), u"the socket needs \"level admin\""_s);
        site.level = u"admin"_s;
        site.server() = {dbAt(1), Site::kMaintenance};
        QVERIFY(site.deliver(dbAt(2)).startsWith(u"shop/master is disabled"));
    }

    void aCheckNamesWhatKeepsClientsFromTheMasterAndChangesNothing()
    {
        const QList<std::pair<std::function<void(Site &)>, QString>> faults{
            {[](Site &) {}, {}},
            {[](Site &site) { site.isDown = true; }, u"down"_s},
            {[](Site &site) { site.level = u"user"_s; }, u"the socket needs \"level admin\""_s},
            {[](Site &site) { site.server().address.port = 1; },
             u"its traffic is held, or it has not got the master's address yet"_s},
            {[](Site &site) { site.entry.master = dbAt(2); }, u"it leads to 10.0.0.1:3306 instead of 10.0.0.2:3306"_s},
            {[](Site &site) { site.entry.master.port = 3307; },
             u"it leads to 10.0.0.1:3306 instead of 10.0.0.1:3307"_s},
            {[](Site &site) { site.server().state = Site::kDrain; }, u"shop/master is disabled"_s},
            {[](Site &site) { site.server().health = u"DOWN"_s; },
             u"shop/master gets no connections (status DOWN, weight 1)"_s},
            {[](Site &site) { site.frontend = u"FULL"_s; }, u"frontend shop accepts no connections (status FULL)"_s},
            {[](Site &site) { site.current.servers[u"shop/a"_s].address = dbAt(2); },
             u"backend shop also sends connections to the server a"_s},
            {[](Site &site) {
                 site.current.servers = {{u"shop/a"_s, {dbAt(1)}}};
             },
             u"it shows no server shop/master (HAProxyWriterServers)"_s},
            {[](Site &site) { site.current.servers.clear(); },
             u"it shows no server shop/master (HAProxyWriterServers): Can't find backend."_s}};
        for (const auto &[cause, report] : faults) {
            Site site;
            cause(site);
            QCOMPARE(site.trouble().section(u';', 0, 0), report);
            QCOMPARE(site.commands.filter(u"show "_s), site.commands);
        }
    }

    void failedConnectionsToTheMasterAreReported()
    {
        Site site;
        QCOMPARE(site.trouble(), QString());
        ++site.server().failedConnections;
        QVERIFY(site.trouble().startsWith(u"its connections to 10.0.0.1:3306 fail"));
    }

    void thePortsAreReadOnceForEachProcess()
    {
        BATON_NEEDS_TIME_JUMPS();
        Site site;
        site.ports = {{u"shop"_s, 3306}, {u"blog"_s, 3307}, {u"wiki"_s, 3307}};
        site.current.servers[u"blog/master"_s].address = dbAt(9);
        for (int check = 0; check < 5; ++check) {
            QCOMPARE(site.trouble(), QString());
            ++site.uptime;
            VirtualTime::pass(1500ms);
        }
        QCOMPARE(site.commands.count(u"show info"_s), 3);
        QCOMPARE(site.commands.count(u"show fd"_s), 1);
        site.ports[u"blog"_s] = 3306;
        site.reload();
        VirtualTime::pass(3s);
        QVERIFY(site.trouble().startsWith(u"the sections shop and blog both listen on port 3306"));
    }

    void aSwitchoverWaitsForTheSessionsOfAllProcessesButNotForHeldOnes()
    {
        Site site;
        site.reload();
        site.current.connect(u"b"_s, site.writer);
        site.hold(dbAt(1));
        site.current.connect(u"c"_s, site.writer);
        QStringList clients;
        for (const ProxySession &session : site.destination().sessions(site.entry, false).valueOr({}))
            clients << session.client;
        QCOMPARE(clients.join(u' '), u"b a"_s);
    }

    void theDoctorLearnsOfAMissingScriptAndOfAStatsSocket()
    {
        for (const bool hasScript : {true, false}) {
            Site site;
            site.hasScript = hasScript;
            site.hasMasterSocket = !hasScript;
            const ProxyFacts facts = site.destination().settings(site.entry).value().value_or(ProxyFacts());
            QCOMPARE(facts.forgetsAddress, !hasScript);
            QCOMPARE(facts.hidesOldWorkers, hasScript);
        }
    }

    void aNameIsResolvedEveryTenSecondsAndKeepsItsLastAddress()
    {
        BATON_NEEDS_TIME_JUMPS();
        QList<QHostAddress> addresses;
        Site site;
        site.options.resolve = [&addresses](const QString &) { return addresses; };
        QCOMPARE(site.deliver({u"typo"_s, 3306}), u"no address of typo is known here"_s);
        addresses = {QHostAddress(u"fd00::2"_s), QHostAddress(u"10.0.0.2"_s)};
        QCOMPARE(site.deliver(m_named), u"10.0.0.2:3306"_s);
        addresses = {QHostAddress(u"10.0.0.3"_s)};
        QCOMPARE(site.deliver(m_named), u"10.0.0.2:3306"_s);
        for (int round = 0; round < 2; ++round) {
            VirtualTime::pass(11s);
            QCOMPARE(site.deliver(m_named), u"10.0.0.3:3306"_s);
            addresses.clear();
        }
    }

    void aNameServerThatHangsHoldsUpNoFailover()
    {
        Latch responds;
        Site site;
        site.options.resolve = [&responds](const QString &) {
            responds.wait();
            return QList{QHostAddress(u"10.0.0.3"_s)};
        };
        site.entry.ipv6 = u"fd00::2"_s;
        const QString meanwhile = site.deliver(m_named);
        responds.open();
        QCOMPARE(meanwhile, u"fd00::2:3306"_s);
        QTRY_COMPARE(site.deliver(m_named), u"10.0.0.3:3306"_s);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstHaProxyWriter)
#include "tst_haproxywriter.moc"
