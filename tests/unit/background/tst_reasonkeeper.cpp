// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "server/background/checks/reasonkeeper.h"
#include "server/core/log.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// A dead master with its gate, and what is said of it in the log.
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

    FleetBuilder fleet;
    GateContext context;
    GateVerdict refusal; ///< of an attempt, when that was made
    Policy policy;
    QStringList lines;
    ReasonKeeper keeper{[this] { return findings(); }};
};

} // namespace

class TstReasonKeeper : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theLogGivesTheApisReason()
    {
        HeldMaster told;
        const FindingView api = told.findings().first();
        QCOMPARE(toString(api.gate.gate), u"filtered-out"_s);
        told.keeper.tick(true);
        QCOMPARE(told.lines, QStringList()); // the reason may change in a moment
        told.keeper.tick(true);
        QCOMPARE(told.lines, QStringList{u"DeadMaster on m:3306: "_s + verdictText(api)});
    }

    void eachReasonIsLoggedOnce()
    {
        HeldMaster told;
        for (int i = 0; i < 9; ++i)
            told.keeper.tick(true);
        QCOMPARE(told.lines.size(), 1);
        told.policy.recoverMasterFilters = {u"*"_s};
        told.keeper.tick(true);
        told.keeper.tick(true);
        QCOMPARE(told.lines.size(), 2);
        told.context.inProgress = true;
        told.keeper.tick(true);
        QCOMPARE(told.lines.size(), 2);
    }

    /// The texts have times in them. The log needs no second line for that, but a node that leads anew tells anew.
    void timesThatPassAreNoNewReason()
    {
        HeldMaster told;
        const auto waitsFor = [&told](const QString &time) {
            told.refusal = {Gate::AntiFlapping, {u"recovered-lately", {u"1"_s, u"shop"_s, time}}, {}};
        };
        waitsFor(u"20 s"_s);
        told.keeper.tick(true);
        told.keeper.tick(true);
        waitsFor(u"10 s"_s);
        told.keeper.tick(true);
        told.keeper.tick(true);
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
};

BATON_TEST(TstReasonKeeper)
#include "tst_reasonkeeper.moc"
