// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/analysislog.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// The record of one server's analyses, written by the write-behind thread.
struct Noted {
    HandClock clock;
    TempStore store;
    WriteBehind writer{store.db(), 1h};
    AnalysisLog log{store.db(), writer, clock, std::chrono::hours(240)};

    static FindingView view(AnalysisCode code, int replicas)
    {
        FindingView view;
        view.finding.facts.key = keyOf(u"m"_s);
        view.finding.facts.countReplicas = replicas;
        view.finding.code = code;
        return view;
    }
    void opened(AnalysisCode code, int replicas = 2) { log.publish(event::FindingOpened{view(code, replicas)}); }
    void changed(AnalysisCode code, int replicas = 2) { log.publish(event::FindingChanged{view(code, replicas)}); }
    void closed() { log.publish(event::FindingClosed{keyOf(u"m"_s), u"m:3306"_s}); }
    /// The codes in the record, oldest first.
    QString history()
    {
        Latch written;
        writer.post([&written] { written.open(); });
        const bool done = written.wait();
        const auto all = AnalysisTable(store.db()).history(keyOf(u"m"_s));
        QStringList codes;
        for (const AnalysisHistory &server : all.valueOr({})) {
            for (const AnalysisHistory::Change &change : server.changes)
                codes << change.code;
        }
        return done ? codes.join(u' ') : u"it was not written"_s;
    }
};

} // namespace

class TstAnalysisLog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyChangeIsNotedTheFirstIncluded()
    {
        Noted noted;
        noted.opened(AnalysisCode::UnreachableMaster);
        noted.changed(AnalysisCode::DeadMaster);
        noted.closed();
        noted.opened(AnalysisCode::DeadMaster);
        QCOMPARE(noted.history(), u"UnreachableMaster DeadMaster NoProblem DeadMaster"_s);
    }

    void anotherEvidenceIsNoChange()
    {
        Noted noted;
        noted.opened(AnalysisCode::DeadMaster);
        noted.changed(AnalysisCode::DeadMaster);
        QCOMPARE(noted.history(), u"DeadMaster"_s);
    }

    void aServerWithoutReplicasIsNotRecorded()
    {
        Noted noted;
        noted.opened(AnalysisCode::DeadMasterWithoutReplicas, 0);
        noted.changed(AnalysisCode::FirstTierReplicaFailingToConnectToMaster, 0);
        noted.closed();
        QCOMPARE(noted.history(), QString());
    }

    /// A finding with only a structure warning is recorded as NoProblem.
    void aWarningAloneIsNoProblem()
    {
        Noted noted;
        noted.opened(AnalysisCode::NoProblem);
        QCOMPARE(noted.history(), QString());
        noted.changed(AnalysisCode::AllMasterReplicasNotReplicating);
        noted.changed(AnalysisCode::NoProblem);
        QCOMPARE(noted.history(), u"AllMasterReplicasNotReplicating NoProblem"_s);
    }

    /// A new process compares with the record of the former one.
    void theRecordGoesOnAfterARestart()
    {
        Noted noted;
        noted.opened(AnalysisCode::DeadMaster);
        (void)noted.history();
        AnalysisLog next(noted.store.db(), noted.writer, noted.clock, std::chrono::hours(240));
        next.publish(event::FindingOpened{Noted::view(AnalysisCode::DeadMaster, 2)});
        QCOMPARE(noted.history(), u"DeadMaster"_s);
        next.publish(event::FindingChanged{Noted::view(AnalysisCode::DeadMasterAndSomeReplicas, 2)});
        QCOMPARE(noted.history(), u"DeadMaster DeadMasterAndSomeReplicas"_s);
    }

    /// Otherwise the next problem of the same kind would not be recorded.
    void whatEndedWhileNobodyLookedIsNoted()
    {
        Noted noted;
        noted.opened(AnalysisCode::DeadMaster);
        (void)noted.history();
        AnalysisLog next(noted.store.db(), noted.writer, noted.clock, std::chrono::hours(240));
        noted.clock.pass(59s);
        next.tick(true);
        QCOMPARE(noted.history(), u"DeadMaster"_s);
        noted.clock.pass(1s);
        next.tick(false); // the node that leads sees to it
        QCOMPARE(noted.history(), u"DeadMaster"_s);
        next.tick(true);
        QCOMPARE(noted.history(), u"DeadMaster NoProblem"_s);
        next.publish(event::FindingOpened{Noted::view(AnalysisCode::DeadMaster, 2)});
        noted.clock.pass(1min);
        next.tick(true);
        QCOMPARE(noted.history(), u"DeadMaster NoProblem DeadMaster"_s);
    }

    void whatStillGoesOnIsNotEnded()
    {
        Noted noted;
        noted.opened(AnalysisCode::DeadMaster);
        (void)noted.history();
        noted.clock.pass(1min);
        noted.log.tick(true);
        QCOMPARE(noted.history(), u"DeadMaster"_s);
    }

    void whatIsOldIsForgotten()
    {
        Noted noted;
        noted.opened(AnalysisCode::DeadMaster);
        (void)noted.history();
        noted.log.tick(true);
        QCOMPARE(noted.history(), u"DeadMaster"_s);
        noted.clock.pass(std::chrono::hours(241));
        noted.log.tick(true);
        QCOMPARE(noted.history(), QString());
    }

    void aReloadChangesWhatIsOld()
    {
        Noted noted;
        noted.opened(AnalysisCode::DeadMaster);
        (void)noted.history();
        noted.clock.pass(std::chrono::hours(3));
        noted.log.tick(true);
        QCOMPARE(noted.history(), u"DeadMaster"_s);
        noted.log.reconfigure(std::chrono::hours(2));
        noted.clock.pass(std::chrono::hours(1));
        noted.log.tick(true);
        QCOMPARE(noted.history(), QString());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstAnalysisLog)
#include "tst_analysislog.moc"
