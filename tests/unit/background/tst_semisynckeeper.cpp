// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/semisynckeeper.h"
#include "tests/support/admitting.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A cluster whose masters change. The notes outlive the keeper, like those of a service that restarts.
class TstSemiSyncKeeper : public QObject
{
    Q_OBJECT

    HandClock m_clock;
    Policy m_policy;
    QHash<QString, QString> m_notes;
    QStringList m_switchedOn;
    Result<std::optional<Wall>> m_promoted = std::optional<Wall>();
    int m_awaited = 1;       ///< acknowledgements
    bool m_isClosed = false; ///< the master is read-only

    /// `waits`: semi-sync is on there. `clients`: replicas that acknowledge.
    FleetPtr fleet(const QString &master, const QStringList &before, bool waits, int clients) const
    {
        FleetBuilder builder;
        builder.master(master).with([&](Server &server) {
            server.instance.semiSync.available = true;
            server.instance.semiSync.masterEnabled = waits;
            server.instance.semiSync.clients = clients;
            server.instance.semiSync.waitForReplicaCount = m_awaited;
            server.instance.readOnly = m_isClosed;
            server.instance.uptimeSeconds = 86'400;
        });
        builder.replica(u"r1"_s);
        Cluster cluster = builder.cluster();
        for (const QString &name : before)
            cluster.formerNames << keyOf(name).toString();
        return std::make_shared<const FleetSnapshot>(snapshotOf(cluster));
    }
    /// Lets two keepers look at the cluster, two minutes apart; returns the masters on which they switched semi-sync on.
    QStringList kept(const QString &master, const QStringList &before, bool waits, int clients)
    {
        m_switchedOn.clear();
        for (int look = 0; look < 2; ++look) {
            m_clock.pass(2min);
            SemiSyncKeeper keeper(
                m_clock, [&] { return fleet(master, before, waits, clients); },
                SemiSyncKeeper::Callbacks{[this](const QString &server) { return m_notes.value(server); },
                                          [this](const QString &server, const QString &text) -> Status {
                                              m_notes.insert(server, text);
                                              return Done{};
                                          },
                                          [this](const InstanceKey &) { return m_promoted; },
                                          [this](const InstanceKey &key) -> Status {
                                              m_switchedOn << key.host;
                                              return Done{};
                                          }},
                m_policy);
            keeper.tick(m_policy.noop ? refusing(AutoAction::SemiSyncRepair) : admitAll);
            keeper.stop();
        }
        m_switchedOn.removeDuplicates();
        return m_switchedOn;
    }

private Q_SLOTS:
    void init()
    {
        m_notes.clear();
        m_promoted = std::optional<Wall>();
        m_awaited = 1;
        m_isClosed = false;
        m_policy = {};
        m_policy.recoverMasterFilters = {u"*"_s};
    }

    void aSuccessorWaitsAsSoonAsSomebodyAcknowledges()
    {
        QCOMPARE(kept(u"a"_s, {}, true, 2), QStringList());
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 0), QStringList());
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 1), QStringList{u"b"_s});
    }
    void evenWhenOneThatDidNotWaitWasBetween()
    {
        QCOMPARE(kept(u"a"_s, {}, true, 2), QStringList());
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 0), QStringList());
        QCOMPARE(kept(u"a"_s, {u"b"_s}, false, 1), QStringList{u"a"_s});
    }
    /// The master in between was replaced before a note was made of it.
    void aFormerMasterWaitsAgain()
    {
        QCOMPARE(kept(u"a"_s, {}, true, 2), QStringList());
        m_promoted = std::optional(m_clock.wall());
        QCOMPARE(kept(u"a"_s, {u"b"_s}, false, 1), QStringList{u"a"_s});
    }
    /// The clock stands, so no pause ends by itself.
    void aFormerMasterIsLookedAtWithoutAPause()
    {
        std::atomic<int> notes = 0;
        SemiSyncKeeper keeper(
            m_clock, [this] { return fleet(u"a"_s, {}, true, 1); },
            {[](const QString &) { return QString(); },
             [&notes](const QString &, const QString &) -> Status {
                 ++notes;
                 return Done{};
             },
             {},
             {}},
            m_policy);
        const auto isLookedAtAgain = [&] {
            for (const bool isClosed : {true, false}) {
                m_isClosed = isClosed;
                keeper.tick(admitAll);
            }
            return notes > 1;
        };
        QVERIFY(test::waitUntil(isLookedAtAgain));
    }
    void anOperatorMaySwitchItOffAtAFormerMaster()
    {
        QCOMPARE(kept(u"a"_s, {}, true, 2), QStringList());
        m_promoted = std::optional(m_clock.wall());
        QCOMPARE(kept(u"a"_s, {u"b"_s}, true, 1), QStringList());
        QCOMPARE(kept(u"a"_s, {u"b"_s}, false, 1), QStringList());
    }
    void nothingIsConcludedWhilePromotionsCannotBeRead()
    {
        QCOMPARE(kept(u"a"_s, {}, true, 2), QStringList());
        const Wall promoted = m_clock.wall();
        m_promoted = Error{ErrorCode::Storage, u"the backend is unavailable"_s, 0};
        QCOMPARE(kept(u"a"_s, {u"b"_s}, false, 1), QStringList());
        m_promoted = std::optional(promoted);
        QCOMPARE(kept(u"a"_s, {u"b"_s}, false, 1), QStringList{u"a"_s});
    }
    void whoeverSwitchesItOffMeansIt()
    {
        QCOMPARE(kept(u"a"_s, {}, true, 2), QStringList());
        QCOMPARE(kept(u"a"_s, {}, false, 2), QStringList());
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 2), QStringList());
    }
    void whoNeverWaitedNeedNot() { QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 2), QStringList()); }
    /// Its commits would hang.
    void itWaitsForAsManyAsFollowIt()
    {
        m_awaited = 2;
        QCOMPARE(kept(u"a"_s, {}, true, 2), QStringList());
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 1), QStringList());
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 2), QStringList{u"b"_s});
    }
    /// It may be about to be replaced.
    void aMasterThatTakesNoWritesIsLeftAlone()
    {
        QCOMPARE(kept(u"a"_s, {}, true, 2), QStringList());
        m_isClosed = true;
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 2), QStringList());
        m_isClosed = false;
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 2), QStringList{u"b"_s});
    }
    void onlyWhereBatonFailsOver()
    {
        QCOMPARE(kept(u"a"_s, {}, true, 2), QStringList());
        m_policy.recoverMasterFilters = {u"another"_s};
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 2), QStringList());
        m_policy.recoverMasterFilters = {u"*"_s};
        m_policy.noop = true;
        QCOMPARE(kept(u"b"_s, {u"a"_s}, false, 2), QStringList());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstSemiSyncKeeper)
#include "tst_semisynckeeper.moc"
