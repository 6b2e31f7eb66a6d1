// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/analysis/rules.h"
#include "model/planning/failover/planners.h"
#include "tests/support/testmain.h"
#include "tests/unit/decisions/factletters.h"
#include "tests/unit/decisions/rulecases.h"

using namespace baton;
using namespace baton::test;

class TstRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aRowFires_data()
    {
        QTest::addColumn<QString>("facts");
        QTest::addColumn<int>("row");
        for (const RuleCase &one : kRuleCases)
            QTest::addRow("%d: %s", one.row, one.facts) << QString::fromLatin1(one.facts) << one.fires;
    }
    void aRowFires()
    {
        QFETCH(QString, facts);
        const FactLetters letters(facts);
        int row = -1;
        const AnalysisCode code = decide(letters.facts(), letters.policy(), &row);
        QTEST(row, "row");
        QCOMPARE(toString(code), codeOf(row));
    }

    /// Every condition of every row needs a case in which it alone fails, and every row a case in which it fires.
    void everyConditionIsShownFromBothSides_data()
    {
        QTest::addColumn<int>("row");
        QTest::addColumn<QString>("fails");
        for (const RuleRow &row : decisionTable()) {
            QTest::addRow("%d fires", row.number) << row.number << QString();
            for (const Condition *condition : row.conditions)
                QTest::addRow("%d without %s", row.number, qPrintable(condition->letters.toString()))
                    << row.number << condition->letters.toString();
        }
    }
    void everyConditionIsShownFromBothSides()
    {
        QFETCH(int, row);
        QFETCH(QString, fails);
        const RuleRow rule = decisionTable().at(row - 1);
        int cases = 0;
        for (const RuleCase &one : kRuleCases) {
            if (one.row != row || QString::fromLatin1(one.fails) != fails)
                continue;
            ++cases;
            QVERIFY2((one.fires == row) == fails.isEmpty(), one.facts);
            const FactLetters letters(QString::fromLatin1(one.facts));
            for (const Condition *condition : rule.conditions)
                QVERIFY2(condition->holds(letters.facts(), letters.policy()) == (condition->letters != fails),
                         one.facts);
        }
        QVERIFY2(cases > 0, "there is no such case in rulecases.h");
    }

    /// Rows are numbered in order, and every case belongs to an existing row and condition.
    void everyCaseIsOfARow()
    {
        const QList<RuleRow> rows = decisionTable();
        for (int i = 0; i < rows.size(); ++i)
            QCOMPARE(rows.at(i).number, i + 1);
        for (const RuleCase &one : kRuleCases) {
            QVERIFY2(one.row > 0 && one.row <= rows.size(), one.facts);
            const QList<const Condition *> &of = rows.at(one.row - 1).conditions;
            const bool known = std::any_of(of.cbegin(), of.cend(), [&](const Condition *condition) {
                return condition->letters == QString::fromLatin1(one.fails);
            });
            QVERIFY2(known || *one.fails == '\0', one.facts);
        }
    }

    /// No row about single masters fires for a member of a replication group.
    void aGroupMemberHasARowOfItsOwn_data()
    {
        QTest::addColumn<QString>("facts");
        for (const RuleCase &one : kRuleCases) {
            if (*one.fails == '\0' && one.row <= 30)
                QTest::addRow("%s", one.facts) << QString::fromLatin1(one.facts);
        }
    }
    void aGroupMemberHasARowOfItsOwn()
    {
        QFETCH(QString, facts);
        const FactLetters letters(facts + QStringLiteral(" group"));
        int row = -1;
        (void)decide(letters.facts(), letters.policy(), &row);
        QVERIFY2(row == 0 || row > 30, qPrintable(QString::number(row)));
    }

    /// The semi-sync figures of a master that does not answer are out of date.
    void gotcha_semiSyncRowsAskForAValidMaster()
    {
        for (const char *facts :
             {"M P N=2 v=2 r=2 S=0/1 stale", "M P N=2 v=2 r=2 S=0/1", "exact M P N=2 v=2 r=2 S=2/1"}) {
            const FactLetters letters(QString::fromLatin1(facts));
            QCOMPARE(toString(decide(letters.facts(), letters.policy())), toString(AnalysisCode::NoProblem));
        }
    }

    void conditionsAreToldInWords()
    {
        QCOMPARE(conditionsOf(13).join(QStringLiteral(", ")),
                 QStringLiteral("it is a master, it responds, it has one replica, no replica responds"));
        QCOMPARE(conditionsOf(0), QStringList{});
    }

    void everyCodeHasASentenceAndAName()
    {
        for (int i = 0; i <= int(kLastAnalysisCode); ++i) {
            const auto code = AnalysisCode(i);
            QVERIFY2(!describe(code, Facts{}).isEmpty(), qPrintable(toString(code)));
            QVERIFY2(!describe(code, Facts{}).contains(u'%'), qPrintable(toString(code)));
            QVERIFY(i == 0 || toString(code) != u"NoProblem");
        }
        QCOMPARE(describe(AnalysisCode::DeadMaster, FactLetters(QStringLiteral("M N=3 v=3")).facts()),
                 QStringLiteral("The master does not respond and none of its 3 replicas replicates."));
    }

    void whatFollowsFromACode_data()
    {
        QTest::addColumn<int>("code");
        QTest::addColumn<bool>("actionable");
        QTest::addColumn<bool>("detection");
        const auto row = [](AnalysisCode code, bool actionable, bool detection) {
            QTest::newRow(qPrintable(toString(code))) << int(code) << actionable << detection;
        };
        using C = AnalysisCode;
        for (const C code :
             {C::DeadMaster, C::DeadMasterAndSomeReplicas, C::LockedSemiSyncMaster,
              C::MasterWithTooManySemiSyncReplicas, C::DeadIntermediateMaster, C::DeadIntermediateMasterAndSomeReplicas,
              C::DeadIntermediateMasterWithSingleReplicaFailingToConnect, C::DeadIntermediateMasterWithSingleReplica,
              C::AllIntermediateMasterReplicasFailingToConnectOrDead, C::DeadCoMaster, C::DeadCoMasterAndSomeReplicas,
              C::DeadReplicationGroupMemberWithReplicas, C::NoWriteableMasterStructureWarning, C::UnwritableMaster})
            row(code, true, true);
        for (const C code : {C::DeadIntermediateMasterAndReplicas, C::DeadMasterAndReplicas, C::UnreachableMaster,
                             C::UnreachableMasterWithLaggingReplicas, C::AllMasterReplicasNotReplicating,
                             C::AllMasterReplicasNotReplicatingOrDead,
                             C::UnreachableIntermediateMasterWithLaggingReplicas, C::TwoWriteableMasters})
            row(code, false, true);
        for (const C code :
             {C::NoProblem, C::DeadMasterWithoutReplicas, C::MasterSingleReplicaNotReplicating,
              C::MasterSingleReplicaDead, C::LockedSemiSyncMasterHypothesis, C::UnreachableCoMaster,
              C::AllCoMasterReplicasNotReplicating, C::UnreachableIntermediateMaster,
              C::AllIntermediateMasterReplicasNotReplicating, C::FirstTierReplicaFailingToConnectToMaster,
              C::BinlogServerFailingToConnectToMaster, C::LockedSemiSyncReplica, C::WriteableReplica,
              C::SeparatedServer, C::ReplicaOfReplacedMaster})
            row(code, false, false);
    }
    void whatFollowsFromACode()
    {
        QFETCH(int, code);
        QTEST(isActionable(AnalysisCode(code)), "actionable");
        QTEST(isDetection(AnalysisCode(code)), "detection");
        // Every code with a recovery is registered as a detection, and has a planner.
        QVERIFY(isDetection(AnalysisCode(code)) || !isActionable(AnalysisCode(code)));
        QCOMPARE(recoveryPlanner(AnalysisCode(code)) != nullptr, isActionable(AnalysisCode(code)));
    }

    /// Codes about the state of replicas, which a downtime of these replicas excuses, because an operator knows of it.
    /// Those about a dead or unreachable master are not among them.
    void whatSpeaksOfReplicas()
    {
        QStringList codes;
        for (int i = 0; i <= int(kLastAnalysisCode); ++i) {
            if (speaksOfReplicas(AnalysisCode(i)))
                codes << toString(AnalysisCode(i));
        }
        codes.sort();
        QCOMPARE(codes.join(u' '),
                 QStringLiteral("AllCoMasterReplicasNotReplicating AllIntermediateMasterReplicasFailingToConnectOrDead "
                                "AllIntermediateMasterReplicasNotReplicating AllMasterReplicasNotReplicating "
                                "AllMasterReplicasNotReplicatingOrDead DeadIntermediateMaster "
                                "DeadIntermediateMasterAndReplicas DeadIntermediateMasterAndSomeReplicas "
                                "DeadIntermediateMasterWithSingleReplica "
                                "DeadIntermediateMasterWithSingleReplicaFailingToConnect MasterSingleReplicaDead "
                                "MasterSingleReplicaNotReplicating"));
    }

private:
    static QString codeOf(int row)
    {
        return row > 0 ? decisionTable().at(row - 1).code : toString(AnalysisCode::NoProblem);
    }
};

BATON_TEST(TstRules)
#include "tst_rules.moc"
