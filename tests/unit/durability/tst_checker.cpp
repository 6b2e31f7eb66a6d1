// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/support/virtualtime.h"
#include "tests/unit/durability/checker.h"

using namespace baton;
using namespace baton::checker;
using namespace Qt::StringLiterals;

Q_DECLARE_METATYPE(Bounds)

class TstChecker : public QObject
{
    Q_OBJECT

    /// `SERVERS FAULTS WRITES [strict] [across] [keeps-relay-logs] [switchover] [starts-off] [short-runs]`
    static Bounds boundsFrom(const QString &text, Safeguard without = Safeguard::None)
    {
        const QStringList words = text.split(u' ', Qt::SkipEmptyParts);
        return {std::clamp(words.value(0).toInt(), 2, kMaxServers),
                words.value(1).toInt(),
                std::min(words.value(2).toInt(), kMaxWrites),
                words.contains(u"strict") ? DurabilityPolicy::Strict : DurabilityPolicy::Lossless,
                words.contains(u"across"),
                words.contains(u"keeps-relay-logs"),
                words.contains(u"switchover"),
                words.contains(u"starts-off"),
                words.contains(u"short-runs"),
                without};
    }

    static QString described(const Verdict &verdict)
    {
        const QString states = u"%1 states, %2 dropped"_s.arg(verdict.states).arg(verdict.dropped);
        return verdict.violation.isEmpty()
            ? states
            : u"%1: %2 after\n    %3"_s.arg(states, verdict.violation, verdict.events.join(u"\n    "));
    }

private Q_SLOTS:
    void theGuaranteeHolds_data()
    {
        QTest::addColumn<Bounds>("bounds");
        // Under a sanitizer, the usual bounds take more than half an hour.
        const QString small = test::kIsSanitized
            ? u"2 1 1 switchover,3 1 2 strict across"_s
            : u"2 2 1,2 1 1 switchover,3 1 1 starts-off short-runs,3 1 1 switchover,3 1 2 strict across,3 1 2 keeps-relay-logs,4 1 1 across"_s;
        for (const QString &text : qEnvironmentVariable("BATON_CHECKER_BOUNDS", small).split(u','))
            QTest::newRow(qPrintable(text)) << boundsFrom(text);
    }
    void theGuaranteeHolds()
    {
        QFETCH(Bounds, bounds);
        const Verdict verdict = check(bounds);
        qInfo("%s", qPrintable(described(verdict)));
        QCOMPARE(verdict.violation, QString());
        QVERIFY(verdict.promotions > 0);
    }

    void eachSafeguardIsNeeded_data()
    {
        using enum Safeguard;
        QTest::addColumn<Bounds>("bounds");
        QTest::newRow("successor in record") << boundsFrom(u"2 1 1"_s, SuccessorInRecord);
        if (!qEnvironmentVariableIsSet("BATON_CHECKER_SAFEGUARDS"))
            return;
        QTest::newRow("record before alone") << boundsFrom(u"2 2 1"_s, RecordBeforeAlone);
        QTest::newRow("record before enabling") << boundsFrom(u"3 2 1 across"_s, RecordBeforeEnabling);
        QTest::newRow("server lock") << boundsFrom(u"2 3 1"_s, ServerLock);
        QTest::newRow("conditional store") << boundsFrom(u"2 3 1"_s, ConditionalStore);
        QTest::newRow("restart check") << boundsFrom(u"2 2 1"_s, RestartCheck);
        QTest::newRow("every replica reached") << boundsFrom(u"3 1 1"_s, EveryReplicaReached);
        QTest::newRow("required GTIDs") << boundsFrom(u"3 2 1"_s, RequiredGtids);
        QTest::newRow("lasting fence") << boundsFrom(u"3 2 1"_s, LastingFence);
        QTest::newRow("fence check") << boundsFrom(u"3 2 1"_s, FenceCheck);
        QTest::newRow("semi-sync before writes") << boundsFrom(u"2 2 1"_s, SemiSyncBeforeWrites);
        QTest::newRow("caught-up replica") << boundsFrom(u"2 2 1"_s, CaughtUpReplica);
        QTest::newRow("disconnected before leaving") << boundsFrom(u"3 2 1"_s, DisconnectedBeforeLeaving);
        QTest::newRow("no rollback after promotion") << boundsFrom(u"3 2 1"_s, NoRollbackAfterPromotion);
        QTest::newRow("binary log of a short run") << boundsFrom(u"2 2 1 short-runs"_s, BinlogOfShortRun);
        QTest::newRow("departure check") << boundsFrom(u"3 2 1 switchover"_s, DepartureCheck);
    }
    void eachSafeguardIsNeeded()
    {
        QFETCH(Bounds, bounds);
        const Verdict verdict = check(bounds);
        qInfo("%s", qPrintable(described(verdict)));
        QVERIFY(verdict.violation.contains(u"lost") || verdict.violation.contains(u"second master"));
    }
};

BATON_TEST(TstChecker)
#include "tst_checker.moc"
