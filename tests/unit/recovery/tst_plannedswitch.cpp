// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/plannedswitch.h"
#include "tests/support/testmain.h"
#include "tests/unit/plans/plantown.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// Lets `a` hand over to `b`. While the hooks for emergencies run, which end with that exit code, something happens.
struct HandingOver {
    PlanTown town;
    HookRunner hooks{HookSettings{}};
    std::optional<PlannedSwitch> planned;

    Execution run(const std::function<void()> &happens, int exitCode = 0)
    {
        Stagehand &hand = town.hand;
        HookSettings settings;
        settings.lists[u"PreFailoverProcesses"_s] = {u"exit %1"_s.arg(exitCode)};
        settings.lists[u"PostFailoverProcesses"_s] = {u"echo {successorHost} {successorBinlogCoordinates} >> "_s
                                                      + hand.out()};
        hooks.reconfigure(settings);
        hand.events.onEvent = [happens](const Event &event) {
            const auto *one = std::get_if<event::RecoveryStep>(&event);
            if (one && one->step.step.hooks == u"PreFailoverProcesses" && one->step.state == StepState::Started)
                happens();
        };
        Stage promotion = town.one(StepKind::SetWriteable, "b");
        promotion.pointOfNoReturn = true;
        Plan plan = planOf({town.one(StepKind::SetReadOnly, "a", "b"), town.one(StepKind::Align, "b", "a"),
                            stage({hooksStep(90, "PreFailoverProcesses")}), promotion,
                            town.one(StepKind::ResetReplication, "b"), town.one(StepKind::PointTo, "c", "b"),
                            stage({hooksStep(91, "PostFailoverProcesses", OnFailure::Continue)})});
        plan.stages[1].steps.first().by = key("a");
        plan.kind = kChangeKind.toString();
        plan.oldMaster = key("a");
        plan.successor = key("b");
        const QString uid = u"1:a"_s;
        TakeoverRecord record(uid, plan, u"node1"_s, u"token1"_s, hand.decisions, hand.clock.wall());
        if (!hand.plans.savePlan(uid, plan, hand.clock.wall()).ok() || !record.begin().ok())
            throw std::runtime_error("the switch is not recorded");
        planned.emplace(record, plan, hand.jobs, hooks, hand.decisions, hand.clock,
                        std::function<void(const InstanceKey &)>(), std::function<bool()>(), nullptr,
                        [] { return false; });
        PlanRunner runner(PlanRecords{hand.plans, hand.decisions, hand.events, hand.clock, u"node1"_s}, hand.jobs,
                          hand.policy, *planned);
        return runner.execute(uid, plan);
    }
};

} // namespace

/// A master hands over to another server, while hooks that are made for emergencies do what they like.
class TstPlannedSwitch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void whateverHappensMeanwhileOneServerTakesWrites_data()
    {
        QTest::addColumn<QString>("what");
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QString>("picture");
        const QString before = u"a* b<a c<a d<a"_s;
        QTest::newRow("nothing") << QString() << 0 << u"a b* c<b d<a"_s;
        QTest::newRow("a hook fails") << QString() << 1 << before;
        QTest::newRow("the old master accepts writes again") << u"opened"_s << 0 << before;
        QTest::newRow("the old master dies") << u"dies"_s << 0 << u"b* c<b (d<a)"_s;
        QTest::newRow("the old master dies, and a hook fails") << u"dies"_s << 1 << u"b* c<b (d<a)"_s;
        QTest::newRow("the old master is written to") << u"written"_s << 0 << u"a b* c<b d<a"_s;
    }
    void whateverHappensMeanwhileOneServerTakesWrites()
    {
        QFETCH(QString, what);
        QFETCH(int, exitCode);
        QFETCH(QString, picture);
        HandingOver handing;
        MemoryFleet &servers = handing.town.servers;
        servers.write(u"a"_s, 3);
        const Execution end = handing.run(
            [&] {
                if (what == u"dies")
                    servers.kill(u"a"_s);
                if (what == u"written")
                    servers.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
                servers.with(u"a"_s, [&what](MemoryServer &a) {
                    if (what == u"written")
                        a.commit(); // by an account that ignores read_only
                    if (what == u"opened")
                        a.variables[u"read_only"_s] = a.variables[u"super_read_only"_s] = u"OFF"_s;
                });
            },
            exitCode);
        QVERIFY2(servers.picture() == picture, qPrintable(servers.picture() + u'\n' + end.errors.join(u'\n')));
        QCOMPARE(end.successful, picture.contains(u"b*"));
        QCOMPARE(servers.state(u"b"_s).executed.count(), what == u"written" ? 4 : 3);
        const QString place = u"b binlog.000001:%1"_s.arg(what == u"written" ? 404 : 304);
        QVERIFY2(!end.successful || handing.town.hand.ran() == place, qPrintable(handing.town.hand.ran()));
    }

    void whatOnlyTheOldMasterHasIsTold()
    {
        for (const bool hasOwn : {false, true}) {
            HandingOver handing;
            handing.town.servers.write(u"a"_s, 3);
            QVERIFY(handing.run([] {}).successful);
            if (hasOwn)
                handing.town.servers.with(u"a"_s, [](MemoryServer &a) { a.commit(); });
            const QString own = handing.planned->ownOfMaster();
            QVERIFY2(hasOwn ? own.contains(u"a:3306 has 1 transaction that b:3306 lacks") : own.isEmpty(),
                     qPrintable(own));
        }
    }

    /// Where Baton cannot stop such accounts, the sessions are ended. On MySQL super_read_only stops them all.
    void sessionsThatCouldWriteToTheOldMasterAreEndedAndTold()
    {
        HandingOver handing;
        handing.town.servers.with(u"a"_s, [](MemoryServer &a) { a.clients = {{8, u"admin"_s}, {9, u"app"_s}}; });
        QVERIFY(handing.run([] {}).successful);
        const bool mayIgnore = flavorOfRun() == Flavor::MariaDB;
        QCOMPARE(handing.town.servers.state(u"a"_s).clients.size(), size_t(mayIgnore ? 1 : 2));
        QCOMPARE(handing.town.hand.auditLines().contains(
                     u"ended sessions that could go on writing to the read-only a:3306, 1 in all"),
                 mayIgnore);
        QCOMPARE(handing.town.hand.auditLines().contains(u"Before the promotion, Baton ended sessions on a:3306"),
                 mayIgnore);
    }
};

BATON_TEST(TstPlannedSwitch)
#include "tst_plannedswitch.moc"
