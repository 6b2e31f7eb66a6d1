// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "server/background/checks/reasonkeeper.h"
#include "server/core/log.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// A dead master with its gate, and what is said of it in the log and to commands.
struct HeldMaster {
    HeldMaster()
    {
        fleet.master(u"m"_s).fails();
        fleet.replica(u"r"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        setLogSink([this](LogLevel, const QString &text) { lines << text; });
        setLogLevel(LogLevel::Warning);
    }
    ~HeldMaster() { setLogSink({}); }
    Q_DISABLE_COPY_MOVE(HeldMaster)

    QList<FindingView> findings() const
    {
        QList<FindingView> views;
        for (const Finding &finding : analyze(fleet.cluster(), {}, at(2s)))
            views.append({finding, refusal.open() ? admit(finding, context, policy, at(2s)) : refusal});
        return views;
    }
    /// What commands are told of the master.
    FindingView noted() { return NotedFindings(store.db()).all().valueOr({}).value(keyOf(u"m"_s)); }

    FleetBuilder fleet;
    GateContext context;
    GateVerdict refusal; ///< of an attempt, when that was made
    Policy policy;
    HandClock clock;
    TempStore store;
    QStringList lines;
    ReasonKeeper keeper{store.db(), clock, true, [this] { return findings(); }};
};

} // namespace

class TstReasonKeeper : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void logAndCommandsGiveTheApisReason()
    {
        HeldMaster told;
        const FindingView api = told.findings().first();
        QCOMPARE(toString(api.gate.gate), u"filtered-out"_s);
        told.keeper.tick(true);
        QCOMPARE(told.lines, QStringList()); // the reason may change in a moment
        told.keeper.tick(true);
        QCOMPARE(told.lines, QStringList{u"DeadMaster on m:3306: "_s + verdictText(api)});
        const FindingView noted = told.noted();
        QCOMPARE(verdictText(noted), verdictText(api));
        QCOMPARE(noted.gate.remedy, api.gate.remedy);
        QCOMPARE(toString(noted.finding.code), toString(api.finding.code));
        QCOMPARE(noted.finding.evidence.why, api.finding.evidence.why);
        QCOMPARE(toString(noted.finding.evidence.verdict), toString(api.finding.evidence.verdict));
    }

    void eachReasonIsLoggedOnce()
    {
        HeldMaster told;
        for (int i = 0; i < 9; ++i)
            told.keeper.tick(true);
        QCOMPARE(told.lines.size(), 1);
        told.policy.recoverMasterFilters = {u"*"_s};
        told.keeper.tick(true);
        QCOMPARE(toString(told.noted().gate.gate), u"evidence-lacking"_s); // commands need not wait
        told.keeper.tick(true);
        QCOMPARE(told.lines.size(), 2);
        told.context.inProgress = true;
        told.keeper.tick(true);
        QCOMPARE(told.lines.size(), 2);
    }

    /// The texts have times in them. The log needs no second line for that, but a node that leads anew tells anew.
    void commandsAreToldOfTheTimesThatPass()
    {
        HeldMaster told;
        const auto waitsFor = [&told](const QString &time) {
            told.refusal = {Gate::AntiFlapping, u"another one blocks it for "_s + time, {}};
            told.refusal.whySaid = say("clear-the-way");
        };
        waitsFor(u"20 s"_s);
        told.keeper.tick(true);
        told.keeper.tick(true);
        waitsFor(u"10 s"_s);
        told.keeper.tick(true);
        QVERIFY(told.noted().gate.why.endsWith(u"20 s"));
        told.clock.pass(10s);
        told.keeper.tick(true);
        QVERIFY(told.noted().gate.why.endsWith(u"10 s"));
        QCOMPARE(told.lines.size(), 1);
        told.keeper.tick(false);
        told.keeper.tick(true);
        told.keeper.tick(true);
        QCOMPARE(told.lines.size(), 2);
    }

    void whoKeepsARecoveryWaitingIsNamed()
    {
        HeldMaster told;
        told.refusal = {Gate::RecoveryInProgress, u"r:3306 is being changed by node2 since 12:00 (move r:3306)"_s, {}};
        told.keeper.tick(true);
        told.keeper.tick(true);
        QCOMPARE(told.lines.size(), 1);
        QVERIFY2(told.lines.first().contains(u"by node2 since"), qPrintable(told.lines.first()));
    }

    void inShadowModeOnlyTheLogIsTold()
    {
        HeldMaster told;
        told.keeper.tick(true);
        told.lines.clear();
        ReasonKeeper shadow(told.store.db(), told.clock, false, [] { return QList<FindingView>(); });
        shadow.tick(true);
        QVERIFY(told.noted().finding.key().isValid()); // the active node's
        ReasonKeeper talking(told.store.db(), told.clock, false, [&told] { return told.findings(); });
        talking.tick(true);
        talking.tick(true);
        QCOMPARE(told.lines.size(), 1);
    }

    void whatEndedOrAnotherNodeSaidIsForgotten()
    {
        HeldMaster told;
        told.keeper.tick(false);
        QVERIFY(!told.noted().finding.key().isValid());
        told.keeper.tick(true);
        QVERIFY(told.noted().finding.key().isValid());
        ReasonKeeper next(told.store.db(), told.clock, true, [] { return QList<FindingView>(); });
        next.tick(false);
        QVERIFY(told.noted().finding.key().isValid());
        next.tick(true);
        QVERIFY(!told.noted().finding.key().isValid());
        told.keeper.tick(false);
        told.keeper.tick(true);
        told.fleet = {};
        told.keeper.tick(true);
        QVERIFY(!told.noted().finding.key().isValid());
    }
};

BATON_TEST(TstReasonKeeper)
#include "tst_reasonkeeper.moc"
