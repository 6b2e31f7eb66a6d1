// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/stragglers.h"
#include "tests/unit/decisions/replacedmaster.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// `m` was replaced by `a`; `c` was away meanwhile, and still replicates from `m`.
class TstLateReplicas : public QObject
{
    Q_OBJECT

    static void lose(Server &server) { server.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}}; }
    static ServerPtr missedBy(const Untidy &change)
    {
        FleetBuilder former, now;
        former.master(m).gtids(upTo(100)).with(lose);
        former.replica(c).gtids(upTo(100), upTo(100));
        change(former);
        addSuccessor(now);
        const FleetSnapshot fleet = snapshotOf(former, now);
        return masterMissedBy(fleet, *fleet.find(keyOf(c)));
    }

private Q_SLOTS:
    void itIsLedToTheNewMasterUnlessSomebodyWantsItThere()
    {
        const ServerPtr master = missedBy([](FleetBuilder &) {});
        QVERIFY(master);
        QCOMPARE(master->key(), keyOf(a));
        QVERIFY(missedBy([](FleetBuilder &former) { former.find(c).with(lose); }));
        QVERIFY(!missedBy([](FleetBuilder &former) { former.find(c).downtimed(); }));
        QVERIFY(!missedBy([](FleetBuilder &former) { former.find(c).fails(); }));
    }

    void itIsLedThereFromBelowAnIntermediateMasterThatWasLostWithItsMaster()
    {
        const auto belowLost = [](const Untidy &change) {
            return missedBy([&change](FleetBuilder &former) {
                former.replica(b).with(lose).fails();
                former.find(c).below(b).threads(ThreadState::Other, ThreadState::Running);
                change(former);
            });
        };
        const ServerPtr master = belowLost([](FleetBuilder &) {});
        QVERIFY(master);
        QCOMPARE(master->key(), keyOf(a));
        QVERIFY(
            !belowLost([](FleetBuilder &former) { former.find(b).server().observation.contact = Contact::Answered; }));
        QVERIFY(!belowLost(
            [](FleetBuilder &former) { former.find(c).threads(ThreadState::Running, ThreadState::Running); }));
    }

    /// What was written on it while it was the master may be nowhere else.
    void whoWasTheMasterMeanwhileFollowsOnlyByProof()
    {
        const auto may = [](const Untidy &change, bool wasReplaced) {
            FleetBuilder fleet;
            fleet.master(a).gtids(upTo(100));
            fleet.replica(c).gtids(upTo(100), upTo(100));
            change(fleet);
            return mayFollow(fleet.find(c).server(), fleet.find(a).server(), wasReplaced).ok();
        };
        const auto tidy = [](FleetBuilder &) {};
        const auto more = [](FleetBuilder &fleet) { fleet.find(c).gtids(upTo(101)); };
        const auto onMariaDb = [](FleetBuilder &fleet) {
            for (const QString &name : {a, c})
                fleet.find(name).mariaDb(u"0-1-100"_s).with([](Server &s) {
                    s.instance.gtidBinlogState = u"0-1-100"_s;
                });
        };
        QVERIFY(may(tidy, false) && may(tidy, true));
        QVERIFY(!may(more, false) && !may(more, true));
        QVERIFY(!may([](FleetBuilder &fleet) { fleet.find(c).gtids(upTo(90), upTo(101)); }, false));
        QVERIFY(!may([](FleetBuilder &fleet) { fleet.find(a).fails(); }, false));
        QVERIFY(may(onMariaDb, false) && !may(onMariaDb, true));
    }
};

BATON_TEST(TstLateReplicas)
#include "tst_latereplicas.moc"
