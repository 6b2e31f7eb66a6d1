// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/eventmover.h"
#include "server/plans/serverclaims.h"
#include "tests/support/admitting.h"
#include "tests/support/bothflavors.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/background/masterstage.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A cluster whose masters change, and what becomes of their scheduled events. The notes outlive the mover, like those of a service that
/// restarts.
class TstEventMover : public QObject
{
    Q_OBJECT

    /// What a replica has of an event that runs on its master.
    static MemoryServer::Event replicated() { return {u"SLAVESIDE_DISABLED"_s, {}, false}; }

    struct Room {
        MasterStage stage;
        TempStore store;
        StoreDecisionLog decisions{store.db()};

        /// Lets a mover look at the cluster twice, two minutes apart.
        void look(const QString &master, const QStringList &before, const std::function<void(Server &)> &change = {},
                  const std::function<void(Server &)> &other = {})
        {
            look(stage.fleet(master, before, change, other));
        }
        void look(const FleetPtr &fleet)
        {
            for (int round = 0; round < 2; ++round) {
                stage.clock.pass(2min);
                EventMover mover(
                    stage.clock, stage.pool, [fleet] { return fleet; }, store.db(), decisions, u"node"_s,
                    stage.settings());
                mover.tick(admitAll);
                mover.stop();
            }
        }
        void give(const QString &host, const QString &event, const MemoryServer::Event &state)
        {
            stage.servers.with(host, [&](MemoryServer &server) { server.events[event] = state; });
        }
        /// One event ran on `a`, and `b` has taken over.
        void replaceMaster()
        {
            give(u"a"_s, u"shop.tidy"_s, {});
            look(u"a"_s, {});
            give(u"b"_s, u"shop.tidy"_s, replicated());
            look(u"b"_s, {u"a"_s});
        }
        /// The events that are on.
        QStringList on(const QString &host)
        {
            QStringList found;
            for (const auto &[title, event] : stage.servers.state(host).events) {
                if (event.isOn())
                    found << title;
            }
            return found;
        }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aSuccessorGetsThoseThatWereOn()
    {
        Room room;
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.give(u"a"_s, u"shop.yearly"_s, {u"DISABLED"_s});
        room.look(u"a"_s, {});
        room.give(u"a"_s, u"shop.nightly"_s, {}); // created later
        room.look(u"a"_s, {});
        for (const QString &event : {u"shop.tidy"_s, u"shop.nightly"_s, u"shop.yearly"_s})
            room.give(u"b"_s, event, replicated());

        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"b"_s), (QStringList{u"shop.nightly"_s, u"shop.tidy"_s}));
    }

    void aMasterThatWasSeenBeforeItsPredecessorWasRecordedGetsThemWithoutAPause()
    {
        Room room;
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.look(u"a"_s, {});
        room.give(u"b"_s, u"shop.tidy"_s, replicated());
        FleetPtr fleet = room.stage.fleet(u"b"_s, {});
        EventMover mover(
            room.stage.clock, room.stage.pool, [&fleet] { return fleet; }, room.store.db(), room.decisions, u"node"_s,
            room.stage.settings());
        mover.tick(admitAll);
        fleet = room.stage.fleet(u"b"_s, {u"a"_s});
        const auto isMoved = [&] {
            mover.tick(admitAll);
            return !room.on(u"b"_s).isEmpty();
        };
        QTRY_VERIFY(isMoved());
    }

    void aServerThatAnotherOperationHasClaimedIsLeftAlone()
    {
        Room room;
        const ServerClaims claims(room.store.db(), room.stage.clock);
        VERIFY_OK(claims.take({key("b"), ClaimKind::Restart, u"job 1"_s}));
        VERIFY_OK(claims.take({key("a"), ClaimKind::Restart, u"job 2"_s}));
        room.replaceMaster();
        QCOMPARE(room.on(u"b"_s), QStringList());
        VERIFY_OK(claims.releaseAll(ClaimKind::Restart, u"job 1"_s));
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"b"_s), QStringList{u"shop.tidy"_s});
        QCOMPARE(room.on(u"a"_s), QStringList{u"shop.tidy"_s});
        VERIFY_OK(claims.releaseAll(ClaimKind::Restart, u"job 2"_s));
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"a"_s), QStringList());
        VERIFY_OK(claims.checkUnclaimed({key("a"), key("b")}));
    }

    /// Its definer has more rights than Baton, say.
    void oneThatCannotBeSwitchedOnHoldsUpNoOther()
    {
        Room room;
        for (const QString &event : {u"shop.audit"_s, u"shop.tidy"_s})
            room.give(u"a"_s, event, {});
        room.look(u"a"_s, {});
        for (const QString &event : {u"shop.audit"_s, u"shop.tidy"_s})
            room.give(u"b"_s, event, replicated());
        room.stage.servers.refuse(u"ALTER DEFINER=`app`@`%` EVENT `shop`.`audit`"_s, 100);
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"b"_s), QStringList{u"shop.tidy"_s});
    }

    void oneThatWasSwitchedOffLaterStaysOff()
    {
        Room room;
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.look(u"a"_s, {});
        room.give(u"a"_s, u"shop.tidy"_s, {u"DISABLED"_s});
        room.look(u"a"_s, {});
        room.give(u"b"_s, u"shop.tidy"_s, replicated());
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"b"_s), QStringList());
    }

    /// A switch has just switched them off there, and its successor is not promoted yet.
    void aMasterThatIsHandingOverHasThemStill()
    {
        Room room;
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.look(u"a"_s, {});
        room.give(u"a"_s, u"shop.tidy"_s, {u"SLAVESIDE_DISABLED"_s, u"[was on]"_s});
        room.look(u"a"_s, {});
        room.give(u"b"_s, u"shop.tidy"_s, replicated());
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"b"_s), QStringList{u"shop.tidy"_s});
    }

    /// A failover may be under way that promotes another one.
    void whoTakesNoWritesGetsNone()
    {
        Room room;
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.look(u"a"_s, {});
        room.give(u"b"_s, u"shop.tidy"_s, replicated());
        room.look(u"b"_s, {u"a"_s}, [](Server &server) { server.instance.readOnly = true; });
        QCOMPARE(room.on(u"b"_s), QStringList());
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"b"_s), QStringList{u"shop.tidy"_s});
    }

    /// They would run on both.
    void aFormerMasterThatIsBackKeepsNone()
    {
        Room room;
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.look(u"a"_s, {});
        room.give(u"b"_s, u"shop.tidy"_s, replicated());
        room.look(u"b"_s, {u"a"_s});
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"a"_s), QStringList());
        QCOMPARE(room.on(u"b"_s), QStringList{u"shop.tidy"_s});
        // They are switched off once: what an operator switches on there afterwards is meant so.
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"a"_s), QStringList{u"shop.tidy"_s});
    }

    /// Somebody uses it as a master of its own.
    void aFormerMasterThatTakesWritesKeepsThem()
    {
        Room room;
        const auto opened = [](Server &server) { server.instance.readOnly = false; };
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.look(u"a"_s, {});
        room.give(u"b"_s, u"shop.tidy"_s, replicated());
        for (int time = 0; time < 2; ++time)
            room.look(u"b"_s, {u"a"_s}, {}, opened);
        QCOMPARE(room.on(u"a"_s), QStringList{u"shop.tidy"_s});
    }

    /// Their account lacks a right for a while. Until the successor has the events, the former master keeps them.
    void whatAServerRefusesIsDoneLater()
    {
        const auto forbid = [](bool is) { return [is](MemoryServer &server) { server.isForbidden = is; }; };
        Room room;
        room.stage.servers.with(u"b"_s, forbid(true));
        room.replaceMaster();
        QCOMPARE(room.on(u"b"_s), QStringList());
        QCOMPARE(room.on(u"a"_s), QStringList{u"shop.tidy"_s});
        room.stage.servers.with(u"b"_s, forbid(false));
        room.stage.servers.with(u"a"_s, forbid(true));
        for (int time = 0; time < 2; ++time)
            room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"b"_s), QStringList{u"shop.tidy"_s});
        QCOMPARE(room.on(u"a"_s), QStringList{u"shop.tidy"_s});
        room.stage.servers.with(u"a"_s, forbid(false));
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"a"_s), QStringList());
    }

    void whatAnOperatorSwitchesOffOnASuccessorStaysOff()
    {
        Room room;
        room.replaceMaster();
        QCOMPARE(room.on(u"b"_s), QStringList{u"shop.tidy"_s});
        room.give(u"b"_s, u"shop.tidy"_s, {u"SLAVESIDE_DISABLED"_s});
        room.look(u"b"_s, {u"a"_s});
        QCOMPARE(room.on(u"b"_s), QStringList());
    }

    /// The others were forgotten.
    void theOnlyServerThatIsLeftRunsThem()
    {
        Room room;
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.look(u"a"_s, {});
        room.give(u"b"_s, u"shop.tidy"_s, replicated());
        Cluster left = *room.stage.fleet(u"b"_s, {u"a"_s})->clusters.begin().value();
        left.servers.removeIf([](const ServerPtr &one) { return one->key() == keyOf(u"a"_s); });
        room.look(std::make_shared<const FleetSnapshot>(snapshotOf(left)));
        QCOMPARE(room.on(u"b"_s), QStringList{u"shop.tidy"_s});
    }

    void aReloadEndsIt()
    {
        Room room;
        room.give(u"a"_s, u"shop.tidy"_s, {});
        room.look(u"a"_s, {});
        room.give(u"b"_s, u"shop.tidy"_s, replicated());
        EventMover mover(
            room.stage.clock, room.stage.pool, [&] { return room.stage.fleet(u"b"_s, {u"a"_s}); }, room.store.db(),
            room.decisions, u"node"_s, room.stage.settings());
        JobSettings off = room.stage.settings();
        off.on = false;
        mover.reconfigure(off);
        mover.tick(admitAll);
        mover.stop();
        QCOMPARE(room.on(u"b"_s), QStringList());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstEventMover)
#include "tst_eventmover.moc"
