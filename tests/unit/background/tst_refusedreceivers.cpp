// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/admitting.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/background/repairparts.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

using PairEdit = std::function<void(Server &replica, Server &master)>;

class TstRefusedReceivers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyReceiversThatBatonRestartedAreStarted_data()
    {
        QTest::addColumn<PairEdit>("change");
        QTest::addColumn<bool>("leads");
        QTest::addColumn<bool>("starts");
        const PairEdit none = [](Server &, Server &) {};
        QTest::newRow("refused after a test") << none << true << true;
        QTest::newRow("another node leads") << none << false << false;
        QTest::newRow("never tested") << PairEdit([](Server &replica, Server &) {
            replica.observation.receiverTested = kNever;
        }) << true << false;
        QTest::newRow("another error") << PairEdit([](Server &replica, Server &) {
            replica.instance.replication.lastIoErrno = 2003;
        }) << true << false;
        QTest::newRow("the master is silent")
            << PairEdit([](Server &, Server &master) { master.observation.contact = Contact::Unreachable; }) << true
            << false;
    }
    void onlyReceiversThatBatonRestartedAreStarted()
    {
        QFETCH(PairEdit, change);
        QFETCH(bool, leads);
        QFETCH(bool, starts);
        const HandClock clock;
        FleetBuilder fleet;
        Server &master = fleet.master(u"m"_s).server();
        fleet.replica(u"r1"_s);
        Server &replica = fleet.replica(u"r2"_s)
                              .threads(ThreadState::Other, ThreadState::Running)
                              .ioError(2061, u"Authentication requires secure connection."_s)
                              .server();
        replica.observation.receiverTested = at(1s);
        change(replica, master);
        const auto snapshot = std::make_shared<const FleetSnapshot>(snapshotOf(fleet.cluster()));
        std::mutex mutex;
        QList<InstanceKey> started;
        Repairer receivers(repairParts(
                               clock, [&] { return snapshot; },
                               [&](const ChangeOrder &order) -> Status {
                                   const std::lock_guard lock(mutex);
                                   started << order.server;
                                   return Done{};
                               }),
                           Policy());
        receivers.tick(leads ? admitAll : refusing(AutoAction::IoThreadRestart));
        receivers.stop();
        QCOMPARE(started, starts ? QList<InstanceKey>{keyOf(u"r2"_s)} : QList<InstanceKey>());
    }

    void anIoThreadWhoseSemiSyncIsEnabledAndNotActiveIsRestarted()
    {
        const HandClock clock;
        FleetBuilder fleet;
        fleet.master(u"m"_s).server().instance.semiSync.masterEnabled = true;
        fleet.replica(u"off"_s);
        fleet.replica(u"idle"_s).server().instance.semiSync.replicaEnabled = true;
        SemiSync &active = fleet.replica(u"active"_s).server().instance.semiSync;
        active.replicaEnabled = active.replicaStatus = true;
        const auto snapshot = std::make_shared<const FleetSnapshot>(snapshotOf(fleet.cluster()));
        QStringList commands;
        Repairer receivers(repairParts(
                               clock, [&] { return snapshot; },
                               [&commands](const ChangeOrder &order) -> Status {
                                   commands << order.command + u' ' + order.server.host;
                                   return Done{};
                               }),
                           Policy());
        receivers.tick(admitAll);
        receivers.stop();
        QCOMPARE(commands, QStringList{u"enable-semi-sync-replica idle"_s});
    }

    /// Its master was restarted once more. There is a pause only while it stays refused.
    void aReceiverThatIsRefusedAnewIsStartedAtOnce()
    {
        const HandClock clock;
        const auto fleetWith = [](int error) {
            FleetBuilder fleet;
            fleet.master(u"m"_s);
            fleet.replica(u"r"_s)
                .threads(error > 0 ? ThreadState::Other : ThreadState::Running, ThreadState::Running)
                .ioError(error, error > 0 ? u"Authentication requires secure connection."_s : QString())
                .with([](Server &server) { server.observation.receiverTested = at(1s); });
            return std::make_shared<const FleetSnapshot>(snapshotOf(fleet.cluster()));
        };
        FleetPtr seen;
        std::atomic<int> starts = 0;
        Repairer receivers(repairParts(
                               clock, [&seen] { return seen; },
                               [&starts](const ChangeOrder &) -> Status {
                                   ++starts;
                                   return Error{ErrorCode::Conflict, u"not now"_s, 0};
                               }),
                           Policy());
        const auto startsAnew = [&] {
            seen = fleetWith(0);
            receivers.tick(admitAll);
            seen = fleetWith(2061);
            receivers.tick(admitAll);
            return starts >= 3;
        };
        QTRY_VERIFY(startsAnew());
        receivers.stop();
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstRefusedReceivers)
#include "tests/unit/background/repairparts.h"
#include "tst_refusedreceivers.moc"
