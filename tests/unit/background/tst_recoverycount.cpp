// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/recoverycount.h"
#include "tests/support/testmain.h"

using namespace baton;

class TstRecoveryCount : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void countsByKind_data()
    {
        QTest::addColumn<int>("code");
        QTest::addColumn<int>("start");
        const auto row = [](AnalysisCode code, Counter start) {
            QTest::newRow(qPrintable(toString(code))) << int(code) << int(start);
        };
        row(AnalysisCode::DeadMaster, Counter::MasterStart);
        row(AnalysisCode::DeadMasterAndSomeReplicas, Counter::MasterStart);
        row(AnalysisCode::DeadCoMaster, Counter::CoMasterStart);
        row(AnalysisCode::DeadIntermediateMaster, Counter::IntermediateMasterStart);
        row(AnalysisCode::DeadReplicationGroupMemberWithReplicas, Counter::GroupMemberStart);
        QTest::newRow("without a counter") << int(AnalysisCode::LockedSemiSyncMaster) << -1;
    }
    /// Two that begin, one that succeeds, one that fails; the names stand as fail, start, success.
    void countsByKind()
    {
        QFETCH(int, code);
        QFETCH(int, start);
        Counters counters;
        RecoveryCount tally(counters);
        Recovery recovery;
        recovery.code = AnalysisCode(code);
        tally.publish(event::RecoveryBegun{recovery, {}});
        tally.publish(event::RecoveryEnded{recovery});
        tally.publish(event::RecoveryBegun{recovery, {}});
        recovery.successful = true;
        tally.publish(event::RecoveryEnded{recovery});
        for (int i = 0; i < int(kCounterNames.size()); ++i) {
            const int expected = start < 0 ? 0 : i == start ? 2 : i == start - 1 || i == start + 1 ? 1 : 0;
            QCOMPARE(int(counters.value(Counter(i))), expected);
        }
    }
};

BATON_TEST(TstRecoveryCount)
#include "tst_recoverycount.moc"
