// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/log.h"
#include "tests/support/admitting.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

using Edit = std::function<void(Server &)>;

class TstRejoiner : public QObject
{
    Q_OBJECT

    HandClock m_clock;
    FleetPtr m_fleet;
    std::mutex m_mutex;
    QList<InstanceKey> m_asked; ///< guarded by m_mutex
    Status m_answer = Done{};
    QList<InstanceKey> m_copied; ///< guarded by m_mutex

    /// A former master, as `change` makes it.
    void know(const Edit &change)
    {
        FleetBuilder fleet;
        fleet.master(u"old"_s).with([&](Server &server) {
            server.instance.readOnly = true;
            server.marks.downtime = Downtime{u"baton"_s, kLostInRecovery.toString(), Wall{}, Wall(4000000000s)};
            if (change)
                change(server);
        });
        auto snapshot = std::make_shared<FleetSnapshot>();
        for (const ServerPtr &server : fleet.cluster().servers)
            snapshot->servers.insert(server->key(), server);
        m_fleet = snapshot;
    }
    /// Ticks once; the number of attempts so far.
    qsizetype asked(Repairer &rejoiner)
    {
        rejoiner.tick(admitAll);
        const std::lock_guard lock(m_mutex);
        return m_asked.size();
    }
    /// The pause counts from the end of the last attempt, which may come at any time: so this lets two minutes pass first.
    qsizetype askedMuchLater(Repairer &rejoiner)
    {
        m_clock.pass(2min);
        return asked(rejoiner);
    }
    std::unique_ptr<Repairer> make(bool on = true)
    {
        m_asked.clear();
        m_copied.clear();
        Repairer::Parts parts = repairParts(
            m_clock, [this] { return m_fleet; },
            [this](const ChangeOrder &order) -> Status {
                const std::lock_guard lock(m_mutex);
                m_asked << order.server;
                return m_answer;
            });
        parts.rebuild = [this](const InstanceKey &key) -> std::optional<Status> {
            const std::lock_guard lock(m_mutex);
            m_copied << key;
            return std::nullopt;
        };
        return std::make_unique<Repairer>(parts, withRejoinOldMaster(on));
    }

private Q_SLOTS:
    void whoIsBackFollowsItsSuccessor()
    {
        know({});
        const auto rejoiner = make();
        QTRY_COMPARE(asked(*rejoiner), 1);
        QCOMPARE(m_asked.first(), keyOf(u"old"_s));
        QCOMPARE(asked(*rejoiner), 1); // not every second
        QTRY_VERIFY(askedMuchLater(*rejoiner) >= 2);
    }

    void thePauseEndsWhenTheSuccessorFails()
    {
        know({});
        const FleetPtr before = m_fleet;
        const auto rejoiner = make();
        QTRY_COMPARE(asked(*rejoiner), 1);
        FleetBuilder next;
        next.master(u"new"_s).with([](Server &server) { server.observation.contact = Contact::Never; });
        Cluster cluster = next.cluster();
        cluster.formerNames = {keyOf(u"old"_s).toString()};
        const auto down = std::make_shared<FleetSnapshot>(snapshotOf(cluster));
        down->servers.insert(keyOf(u"old"_s), before->find(keyOf(u"old"_s)));
        const auto askedAfterFailure = [&] {
            m_fleet = down;
            asked(*rejoiner);
            m_fleet = before;
            return asked(*rejoiner);
        };
        QTRY_VERIFY(askedAfterFailure() >= 2);
    }

    /// A server that followed and returns again is attached at once; there is a pause only after failures.
    void whoFollowsAndReturnsAgainWaitsForNothing()
    {
        know({});
        const auto rejoiner = make();
        QTRY_COMPARE(asked(*rejoiner), 1);
        const Edit follows = [](Server &s) {
            s.instance.replication.master = keyOf(u"new"_s);
            s.instance.replication.read = {u"binlog.000001"_s, 4};
        };
        const auto askedAfterItFollowed = [&] {
            know(follows);
            rejoiner->tick(admitAll);
            know({});
            return asked(*rejoiner);
        };
        QTRY_VERIFY(askedAfterItFollowed() >= 2);
    }

    void othersAreLeftAlone_data()
    {
        QTest::addColumn<Edit>("change");
        const auto row = [](const char *name, const Edit &change) { QTest::newRow(name) << change; };
        row("accepts writes", [](Server &s) { s.instance.readOnly = false; });
        row("away", [](Server &s) { s.observation.contact = Contact::Unreachable; });
        row("another downtime", [](Server &s) { s.marks.downtime->reason = u"backup"_s; });
        row("replicates already", [](Server &s) {
            s.instance.replication.master = keyOf(u"new"_s);
            s.instance.replication.read = {u"binlog.000001"_s, 4};
        });
    }
    void othersAreLeftAlone()
    {
        QFETCH(Edit, change);
        know(change);
        const auto rejoiner = make();
        rejoiner->tick(admitAll);
        rejoiner->stop();
        QCOMPARE(m_asked, QList<InstanceKey>());
    }

    void onlyWhereItIsAskedFor()
    {
        know({});
        const auto off = make(false);
        off->tick(admitAll);
        off->stop();
        QCOMPARE(m_asked, QList<InstanceKey>());
        const auto follower = make();
        follower->tick(refusing(AutoAction::Rejoin));
        follower->stop();
        QCOMPARE(m_asked, QList<InstanceKey>());
    }

    /// An operator may pause the cluster while the rejoin is being tried.
    void aRebuildNeedsItsOwnAdmission()
    {
        know({});
        m_answer = Error{ErrorCode::Conflict, u"it has more"_s, 0};
        const auto rejoiner = make();
        rejoiner->tick(refusing(AutoAction::Rebuild));
        rejoiner->stop();
        QCOMPARE(m_asked.size(), 1);
        QCOMPARE(m_copied, QList<InstanceKey>());
    }

    void aRebuildIsTriedOnlyIfTheRejoinFails()
    {
        know({});
        m_answer = Error{ErrorCode::Conflict, u"it has more"_s, 0};
        const auto copied = [this] {
            const std::lock_guard lock(m_mutex);
            return m_copied.size();
        };
        const auto again = make();
        QTRY_COMPARE(asked(*again), 1);
        QTRY_VERIFY(askedMuchLater(*again) >= 3);
        again->stop();
        QVERIFY(copied() >= 2);
        m_answer = Done{};
        const auto well = make();
        QTRY_COMPARE(asked(*well), 1);
        well->stop();
        QCOMPARE(copied(), 0);
    }

    void theReasonIsToldOnce()
    {
        know({});
        m_answer = Error{ErrorCode::Conflict, u"it has more"_s, 0};
        QStringList told;
        setLogLevel(LogLevel::Warning);
        setLogSink([&told](LogLevel, const QString &text) { told << text; });
        const auto rejoiner = make();
        QTRY_COMPARE(asked(*rejoiner), 1);
        QTRY_VERIFY(askedMuchLater(*rejoiner) >= 2);
        rejoiner->stop();
        setLogSink({});
        setLogLevel(LogLevel::Error);
        m_answer = Done{};
        QCOMPARE(told.size(), 1);
        QVERIFY2(told.first().endsWith(u"(RejoinOldMaster): it has more"), qPrintable(told.first()));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstRejoiner)
#include "tests/unit/background/repairparts.h"
#include "tst_rejoiner.moc"
