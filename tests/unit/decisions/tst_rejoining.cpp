// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "model/planning/changes/destinations.h"
#include "model/planning/changes/rejoining.h"
#include "tests/unit/decisions/replacedmaster.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// `m` was replaced by `a`, which `b` follows, and is back.
class TstRejoining : public QObject
{
    Q_OBJECT

    static FleetSnapshot fleet(const Untidy &change)
    {
        FleetBuilder former;
        former.master(m).gtids(upTo(100)).with([](Server &s) { s.instance.readOnly = true; });
        FleetBuilder now;
        addSuccessor(now);
        now.replica(b).gtids(upTo(100), upTo(100));
        change(former);
        return snapshotOf(former, now);
    }
    static Result<Plan> planned(const Untidy &change, const QString &to = {})
    {
        return planChange(fleet(change),
                          {kRejoinCommand.toString(), keyOf(m), to.isEmpty() ? InstanceKey{} : keyOf(to)}, Policy());
    }
    static Untidy with(const std::function<void(Server &)> &change)
    {
        return [change](FleetBuilder &former) { former.find(m).with(change); };
    }

private Q_SLOTS:
    void itFollowsItsSuccessor()
    {
        const Result<Plan> plan = planned([](FleetBuilder &) {});
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan),
                 (QStringList{u"Attach as a replica: attach m -> a"_s, u"End its downtime: end-downtime m"_s}));
        QCOMPARE(plan->stages.first().steps.first().by,
                 keyOf(b)); // the new master has no link to take the account from
        QCOMPARE(plan->summary, u"Rejoin m:3306 as a replica of a:3306, which has taken over from it."_s);
    }

    /// The successor was replaced as well, and is back, alone.
    void ofSeveralSuccessorsTheOneInOfficeIsFollowed_data()
    {
        QTest::addColumn<QString>("replaced");
        QTest::addColumn<QString>("inOffice");
        QTest::newRow("the last") << a << c;
        QTest::newRow("the first") << c << a;
    }
    void ofSeveralSuccessorsTheOneInOfficeIsFollowed()
    {
        QFETCH(QString, replaced);
        QFETCH(QString, inOffice);
        FleetBuilder former, left, now;
        former.master(m).gtids(upTo(100)).with([](Server &s) { s.instance.readOnly = true; });
        left.master(replaced).gtids(upTo(100));
        now.master(inOffice).gtids(upTo(100));
        now.replica(b).gtids(upTo(100), upTo(100));
        FleetSnapshot fleet = snapshotOf(former, now);
        for (const auto &[name, cluster] : snapshotOf(former, left).clusters.asKeyValueRange())
            fleet.clusters.insert(name, cluster);
        fleet.servers.insert(keyOf(replaced), left.cluster().master());
        const ServerPtr successor = successorOf(fleet, keyOf(m));
        QVERIFY(successor);
        QCOMPARE(successor->key(), keyOf(inOffice));
    }

    void whatItStillDoesAsAMasterEnds()
    {
        const Result<Plan> plan = planned(with([](Server &s) {
            s.instance.readOnly = false;
            s.instance.semiSync.available = s.instance.semiSync.masterEnabled = true;
        }));
        QVERIFY(plan.ok());
        QCOMPARE(stagesOf(*plan).first(), u"Stop writes: end-writing m"_s);
        QVERIFY(stagesOf(*plan).contains(u"Disable semi-sync as master: change-semi-sync m -> a"_s));
    }

    /// The replica was away while its master was replaced.
    void aReplicaThatIsBackBelowItGoesToItsSuccessor()
    {
        const auto plannedFor = [](const QString &has, QStringView command) {
            const auto below = [&](FleetBuilder &former) {
                former.replica(c).gtids(has, has).with([](Server &s) {
                    s.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
                    s.instance.serverUuid = u"00000009-0000-0000-0000-000000000000"_s;
                });
            };
            return planChange(fleet(below), {command.toString(), keyOf(c), {}}, Policy());
        };
        const Result<Plan> plan = plannedFor(upTo(100), kRejoinCommand);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->summary, u"Move c:3306 from m:3306 below a:3306."_s);
        QCOMPARE(stagesOf(*plan).last(), u"End its downtime: end-downtime c"_s);
        refuses(plannedFor(upTo(103), kRejoinCommand), u"c:3306 has transactions that a:3306 lacks, 3 in all"_s);
        const Result<Plan> copy = plannedFor(upTo(103), u"rebuild");
        QVERIFY2(copy.ok(), qPrintable(copy.ok() ? QString() : QString(copy.error().message)));
        QCOMPARE(stagesOf(*copy).first(2),
                 (QStringList{u"Stop its replication: stop-replication c"_s, u"Copy the data!: clone c -> b"_s}));
    }

    void aReplicaOfAFormerMasterThatFollowsStaysThere()
    {
        const auto below = [](FleetBuilder &former) {
            former.find(m).below(a);
            former.replica(c).gtids(upTo(100), upTo(100));
        };
        refuses(planChange(fleet(below), {kRejoinCommand.toString(), keyOf(c), {}}, Policy()),
                u"c:3306 replicates from m:3306 already"_s);
    }

    void itDoesNotFollowItsOwnReplica()
    {
        FleetBuilder chain;
        chain.master(m).gtids(upTo(100));
        chain.replica(a).gtids(upTo(100), upTo(100));
        chain.replica(b, a).gtids(upTo(100), upTo(100));
        const auto below = [&](const QString &to) {
            return planChange(snapshotOf(chain), {kRejoinCommand.toString(), keyOf(m), keyOf(to)}, Policy());
        };
        refuses(below(a), u"that would be a replication loop"_s);
        refuses(below(b), u"that would be a replication loop"_s);
        chain.find(a).with([](Server &promoted) {
            promoted.instance.readOnly = false;
            promoted.instance.replication.ioThread = promoted.instance.replication.sqlThread = ThreadState::Stopped;
        });
        QVERIFY(below(a).ok());
        QVERIFY(below(b).ok());
    }

    void refused_data()
    {
        QTest::addColumn<Untidy>("change");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *name, const Untidy &change, const QString &to, const QString &says) {
            QTest::newRow(name) << change << to << says;
        };
        row(
            "it has more", [](FleetBuilder &former) { former.find(m).gtids(upTo(103)); }, {},
            u"has transactions that a:3306 lacks, 3 in all: %1:101-103"_s.arg(u));
        row("no GTIDs", with([](Server &s) { s.instance.gtidExecuted = u"nonsense"_s; }), {},
            u"Baton cannot tell whether m:3306 has more than a:3306"_s);
        row("GTIDs of former times", with([](Server &s) { s.instance.gtidMode = u"OFF"_s; }), {},
            u"nothing shows where m:3306 would continue below a:3306"_s);
        row(
            "it is away", [](FleetBuilder &former) { former.find(m).fails(); }, {}, u"m:3306 does not respond"_s);
        row("it replicates", with([](Server &s) { s.instance.replication.master = keyOf(a); }), {},
            u"m:3306 replicates from a:3306 already"_s);
        row(
            "itself", [](FleetBuilder &) {}, m, u"cannot replicate from itself"_s);
    }
    void refused()
    {
        QFETCH(Untidy, change);
        QFETCH(QString, to);
        QFETCH(QString, says);
        refuses(planned(change, to), says);
    }

    void aCopyOfTheMasterMayHaveItsWaitingCommits()
    {
        const auto plannedWith = [](qint64 waiting, int author) {
            FleetBuilder former, now;
            former.master(m).gtids(upTo(100) + u',' + upTo(2, ServerBuilder::uuid(author))).with([](Server &s) {
                s.instance.readOnly = true;
            });
            addSuccessor(now).with([waiting](Server &s) { s.instance.commits.waiting = waiting; });
            return planChange(snapshotOf(former, now), {kRejoinCommand.toString(), keyOf(m), {}}, Policy());
        };
        QVERIFY(plannedWith(1, 7).ok());
        refuses(plannedWith(0, 7), u"has transactions that a:3306 lacks"_s);
        refuses(plannedWith(1, 8), u"has transactions that a:3306 lacks"_s);
    }

    /// The way out when it has more: all other servers get these transactions as empty ones.
    void whatItHasMoreIsWrittenEmptyOnItsSuccessor()
    {
        const auto lost = [](FleetBuilder &former) {
            former.find(m).gtids(upTo(103)).with([](Server &s) {
                s.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
            });
        };
        const Result<Plan> plan = planChange(fleet(lost), {u"gtid-errant-inject-empty"_s, keyOf(m), {}}, Policy());
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan), (QStringList{u"Inject empty transactions: inject-empty a"_s}));
        QCOMPARE(plan->stages.first().steps.first().text, u"%1:101-103"_s.arg(u));
    }

    void whoWantsToMoveItIsToldOfIt()
    {
        refuses(planChange(fleet([](FleetBuilder &) {}), {u"relocate"_s, keyOf(m), keyOf(a)}, Policy()),
                u"to let it replicate from a:3306: `baton rejoin m:3306 --to a:3306`"_s);
    }

    void itsSuccessorIsADestination()
    {
        const QList<PossibleMaster> places = destinationsOf(fleet([](FleetBuilder &) {}), keyOf(m), false, {});
        QCOMPARE(places.size(), 1);
        QCOMPARE(places.first().order.toString(), u"rejoin -i m:3306 -d a:3306"_s);

        const auto withAccount = [](FleetBuilder &built) {
            Replication &link = built.find(m).server().instance.replication;
            link.master = {u"//none"_s, 3306};
            link.gtidUse = GtidUse::MySql;
        };
        QCOMPARE(destinationsOf(fleet(withAccount), keyOf(m), false, {}).value(0).order.command, u"rejoin"_s);

        const auto ahead = [](FleetBuilder &built) { built.find(m).gtids(upTo(1000)); };
        const PossibleMaster refused = destinationsOf(fleet(ahead), keyOf(m), false, {}).first();
        QVERIFY(refused.method == MoveMethod::None);
        QVERIFY2(refused.why.contains(u"m:3306 has transactions that a:3306 lacks"), qPrintable(refused.why));
    }

    void whoWasNeverReplacedNeedsAName()
    {
        FleetBuilder alone;
        alone.master(m).gtids(upTo(100));
        refuses(planChange(snapshotOf(alone), {kRejoinCommand.toString(), keyOf(m)}, Policy()),
                u"no server is known to have taken over from m:3306"_s);
    }

    /// A cluster drops a former name when a server of that name is its master again.
    void whoReplicatesNeedsNoSuccessor()
    {
        FleetBuilder back;
        back.master(a).gtids(upTo(100));
        back.replica(m).gtids(upTo(100), upTo(100));
        refuses(planChange(snapshotOf(back), {kRejoinCommand.toString(), keyOf(m)}, Policy()),
                u"m:3306 replicates from a:3306 already"_s);
    }
};

BATON_TEST(TstRejoining)
#include "tst_rejoining.moc"
