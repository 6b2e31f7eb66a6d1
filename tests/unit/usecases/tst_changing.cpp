// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/changing.h"
#include "tests/support/testmain.h"
#include "tests/unit/usecases/town.h"

#include <future>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// A town whose records tell of a switch from db1 to db2. No server is asked.
struct SwitchedTown : Town {
    ChangeOrder order{u"graceful-master-takeover-auto"_s, key("db1")};

    SwitchedTown() : Town(std::nullopt, Flavor::MySQL) { clock.stride(0ms); }
    /// `meanwhile` happens before it ends; then it fails.
    void hasSwitched(const ChangeRequest &request, const QStringList &errors,
                     const std::function<void()> &meanwhile = {})
    {
        Plan plan;
        plan.kind = kChangeKind.toString();
        plan.order = order;
        plan.oldMaster = key("db1");
        plan.successor = key("db2");
        VERIFY_OK(requests.begin(request, u"r1"_s, [&] { return plans.savePlan(u"r1"_s, plan, clock.wall()); }));
        Recovery made = recovery("r1", key("db1"), "db1:3306", clock.wall());
        QVERIFY(decisions.submit(decision::writeRecovery(u"node1"_s, made, {})).applied());
        made.successor = key("db2");
        made.successful = !meanwhile;
        if (meanwhile)
            meanwhile();
        made.errors = errors;
        made.end = clock.wall();
        decision::RecoveryEnding ending;
        ending.plan = meanwhile ? PlanState::Failed : PlanState::Done;
        QVERIFY(decisions.submit(decision::resolveRecovery(u"node1"_s, made, ending)).applied());
        VERIFY_OK(requests.end(request));
    }
};

} // namespace

/// The answer to a repeated request whose change has already ended.
class TstChanging : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aSwitchIsToldAsItEnded_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<QString>("error");
        QTest::addColumn<bool>("ok");
        const QString hangs = hangingCommits(key("db2"), 2, 1);
        QTest::newRow("with an id") << u"a1"_s << hangs << false;
        QTest::newRow("without one: it is not done again") << QString() << hangs << false;
        QTest::newRow("something beside it went wrong") << u"a1"_s << u"db3:3306 is lost: it is away"_s << true;
    }
    void aSwitchIsToldAsItEnded()
    {
        QFETCH(QString, id);
        QFETCH(QString, error);
        SwitchedTown town;
        const ChangeRequest request{u"/api/graceful-master-takeover-auto/db1/3306"_s, id};
        town.hasSwitched(request, {error});
        const ChangeEnd end = town.changes.carryOut(town.order, {}, request);
        QVERIFY(end.repeated);
        QTEST(end.status.ok(), "ok");
        QCOMPARE(end.errors, QStringList(error));
        QVERIFY(end.status.ok() || end.status.error().message == error);
        const auto successor = town.changes.successorOf(key("db1"), Error{});
        QCOMPARE(successor.valueOr({}), key("db2"));
    }

    /// Requests for the old master would go to a server that takes no writes.
    void aSwitchThatFailedHasNoSuccessor()
    {
        SwitchedTown town;
        town.clock.stride(1ms); // the clock moves once the other thread has begun to wait
        std::future<Result<InstanceKey>> successor;
        town.hasSwitched({u"/api/graceful-master-takeover-auto/db1/3306"_s, u"a1"_s}, {u"it is away"_s}, [&] {
            const Wall before = town.clock.wall();
            successor = std::async(std::launch::async, [&town] {
                return town.changes.successorOf(key("db1"), Error{ErrorCode::NotFound, u"nobody"_s, 0});
            });
            QTRY_VERIFY(town.clock.wall() != before);
        });
        QVERIFY(!successor.get().ok());
    }

    /// The other change may end in a moment, so the answer has to name it.
    void whatCannotBePlannedBecauseOfAnotherChangeIsToldSo()
    {
        SwitchedTown town;
        const ChangeOrder errant{u"gtid-errant-inject-empty"_s, key("db3")};
        QCOMPARE(int(town.changes.carryOut(errant).status.error().code), int(ErrorCode::NotFound));
        Plan move;
        move.kind = kChangeKind.toString();
        move.order.by = u"ann"_s;
        move.summary = u"Move db3 below db2."_s;
        Step point;
        point.kind = StepKind::PointTo;
        point.target = key("db3");
        move.stages = {Stage{u"Move"_s, {point}, false, false}};
        PlanTable anns(town.store.db(), PlanOwner{u"node2"_s, u"token"_s});
        VERIFY_OK(anns.savePlan(u"change:1"_s, move, town.clock.wall()));
        const Error busy = town.changes.carryOut(errant).status.error();
        QVERIFY2(busy.message.startsWith(u"db3:3306 is being changed by "), qPrintable(busy.message));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstChanging)
#include "tst_changing.moc"
