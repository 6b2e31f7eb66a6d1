// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/names/servernames.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"
#include "tests/unit/discovery/names.h"

#include <semaphore>

using namespace baton;
using namespace baton::test;

namespace {

const InstanceKey kVip = keyOf(QStringLiteral("10.0.0.9"));
const InstanceKey kDb1 = keyOf(QStringLiteral("db1"));
const InstanceKey kDb2 = keyOf(QStringLiteral("db2"));
const InstanceKey kLocal = keyOf(QStringLiteral("127.0.0.1"));

/// What the server `number`, which calls itself db`number`, answers at an address.
Server answerAt(const InstanceKey &address, int number)
{
    Server server = ServerBuilder(address.host, number).server();
    server.instance.reportedHost = QStringLiteral("db%1").arg(number);
    server.instance.listenPort = 3306;
    server.instance.dataDirectory = QStringLiteral("/var/lib/mysql/");
    server.instance.uptimeSeconds = 100;
    return server;
}

struct NamedFleet {
    NameFixture resolver;
    std::counting_semaphore<> lookedUp{0};
    KnownServers servers{resolver.clock, [](const InstanceKey &) {}};
    ServerNames names;

    explicit NamedFleet(ServerNaming naming = ServerNaming::Given, LookupMethod method = LookupMethod::None)
        : resolver(looking(method, naming))
        , names(
              *resolver.book, servers, [this](const InstanceKey &) { lookedUp.release(); }, false)
    {
        resolver.say(kDb1.host, QStringLiteral("10.0.0.1"));
    }
    ~NamedFleet() { resolver.book->stop(); }
    /// Identifies a server, and once more when a lookup has ended, as the watch does.
    ServerNames::Identity identify(const Server &answer)
    {
        const ServerNames::Identity first = names.identify(answer);
        return first.isOpen && lookedUp.try_acquire_for(20s) ? names.identify(answer) : first;
    }
};

} // namespace

class TstServerNames : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aFurtherAddressLeadsToTheKnownServer()
    {
        NamedFleet fleet;
        fleet.servers.record(answerAt(kDb1, 1));
        QVERIFY(fleet.names.identify(answerAt(kVip, 1)).isOpen); // it may be a clone
        const ServerNames::Identity found = fleet.identify(answerAt(kVip, 1));
        QCOMPARE(found.key, kDb1);
        QVERIFY(!found.isOpen);
        QVERIFY(found.renamed.isEmpty());
        QCOMPARE(fleet.names.addresses().value(kVip), kDb1);
    }

    void aBetterAddressTakesOverAllThatReferredToTheOther()
    {
        NamedFleet fleet;
        Server known = answerAt(kLocal, 1);
        known.instance.replication.master = kDb2;
        Server master = answerAt(kDb2, 2);
        master.instance.replicas = {kLocal};
        fleet.servers.record(known);
        fleet.servers.record(master);
        const InstanceKey replica = keyOf(QStringLiteral("db3"));
        fleet.servers.record(ServerBuilder(replica.host, 3).below(kLocal.host).server());
        FleetMarks marks;
        marks.marks.insert(kLocal, ServerBuilder(kLocal.host, 1).downtimed().server().marks);
        fleet.servers.setMarks(marks);

        const ServerNames::Identity found = fleet.identify(answerAt(kDb1, 1));
        QCOMPARE(found.key, kDb1);
        QCOMPARE(found.renamed.size(), 1);
        QCOMPARE(found.renamed.first().address, kLocal);
        QCOMPARE(found.renamed.first().key, kDb1);
        QVERIFY(!fleet.servers.contains(kLocal));
        QCOMPARE(fleet.servers.find(replica)->instance.replication.master, kDb1);
        QCOMPARE(fleet.servers.replicasOf(kDb1), QSet<InstanceKey>{replica});
        QCOMPARE(fleet.servers.find(kDb2)->instance.replicas, QList<InstanceKey>{kDb1});
        QVERIFY(fleet.servers.marks().marks.value(kDb1).downtime);
    }

    void everyAddressMayBeAServer()
    {
        NamedFleet fleet;
        fleet.servers.record(answerAt(kDb1, 1));
        fleet.names.setEveryAddressIsAServer(true);
        const ServerNames::Identity found = fleet.names.identify(answerAt(kVip, 1));
        QCOMPARE(found.key, kVip);
        QVERIFY(!found.isOpen);
    }

    void aServerIsKnownByTheNameThatItCallsItself()
    {
        NamedFleet fleet(ServerNaming::Hostname);
        fleet.servers.record(answerAt(kVip, 1));
        const ServerNames::Identity found = fleet.identify(answerAt(kVip, 1));
        QCOMPARE(found.key, kDb1);
        QCOMPARE(found.renamed.size(), 1);
        QVERIFY(fleet.servers.contains(kDb1));
        QVERIFY(!fleet.servers.contains(kVip));
    }

    void aRenamedServerKeepsTheAddressThatItWasFoundAt()
    {
        NamedFleet fleet(ServerNaming::Hostname);
        fleet.servers.record(answerAt(kVip, 1));
        QCOMPARE(fleet.identify(answerAt(kVip, 1)).key, kDb1);
        QCOMPARE(fleet.servers.addressBook()->find(kDb1).address, kVip.host);
    }

    /// Copies of a machine often keep its host name.
    void twoServersThatCallThemselvesTheSameAreTwo()
    {
        NamedFleet fleet(ServerNaming::Hostname);
        fleet.servers.record(answerAt(kDb1, 1));
        Server copy = answerAt(kVip, 2);
        copy.instance.reportedHost = kDb1.host;
        fleet.servers.record(copy);
        QCOMPARE(fleet.identify(copy).key, kVip);
        QVERIFY(fleet.servers.contains(kDb1) && fleet.servers.contains(kVip));
    }

    void aNameThatLeadsNowhereIsTold()
    {
        NamedFleet fleet(ServerNaming::Hostname);
        const ServerNames::Identity found = fleet.identify(answerAt(kVip, 2)); // db2 cannot be resolved
        QCOMPARE(found.key, kVip);
        QVERIFY2(found.trouble.contains(QStringLiteral("calls itself db2:3306")), qPrintable(found.trouble));
    }

    void anAddressStillLeadsToAServerThatWasRestarted()
    {
        NamedFleet fleet;
        fleet.servers.record(answerAt(kDb1, 1));
        fleet.resolver.book->lead(kVip, kDb1);
        Server restarted = answerAt(kVip, 1);
        restarted.instance.uptimeSeconds = 1;
        QCOMPARE(fleet.names.identify(restarted).key, kDb1);
        QCOMPARE(fleet.names.addresses().value(kVip), kDb1);
    }

    void anAddressThatAnotherServerHasGotIsForgotten()
    {
        NamedFleet fleet;
        fleet.servers.record(answerAt(kDb1, 1));
        fleet.resolver.book->lead(kVip, kDb1);
        QCOMPARE(fleet.names.identify(answerAt(kVip, 2)).key, kVip);
        QVERIFY(fleet.names.addresses().isEmpty());
    }

    void neighboursAreCalledByTheirKeys()
    {
        NamedFleet fleet;
        const InstanceKey other = keyOf(QStringLiteral("10.0.0.8"));
        fleet.resolver.book->lead(kVip, kDb1);
        fleet.resolver.book->lead(other, kDb2);
        fleet.resolver.clock.pass(std::chrono::minutes(2));
        const InstanceKey self = keyOf(QStringLiteral("db3"));
        Server server = answerAt(self, 3);
        server.instance.replication.masterGiven = kVip;
        server.instance.replicas = {other, self, kDb2};
        const ServerNames::Neighbours named = fleet.names.nameNeighbours(server, server);
        QCOMPARE(server.instance.replication.master, kDb1);
        QCOMPARE(server.instance.replicas, QList<InstanceKey>{kDb2});
        QVERIFY(named.unsettled.isEmpty());
        QCOMPARE(named.due.size(), 2);
        QCOMPARE(named.due.first().address, kVip);
        QCOMPARE(named.due.first().key, kDb1);
    }

    void aNeighbourIsUnsettledWhileItsNameIsLookedUp()
    {
        NamedFleet fleet(ServerNaming::Given, LookupMethod::Cname);
        Server server = answerAt(kDb2, 2);
        server.instance.replicas = {kDb1};
        QCOMPARE(fleet.names.nameNeighbours(server, server).unsettled, QSet<InstanceKey>{kDb1});
        QVERIFY(fleet.lookedUp.try_acquire_for(20s));
        server.instance.replicas = {kDb1};
        QVERIFY(fleet.names.nameNeighbours(server, server).unsettled.isEmpty());
        QCOMPARE(server.instance.replicas, QList<InstanceKey>{keyOf(QStringLiteral("10.0.0.1"))});
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstServerNames)

#include "tst_servernames.moc"
