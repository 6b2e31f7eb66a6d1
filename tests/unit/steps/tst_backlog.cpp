// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstBacklog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void isAwaitedWhileItShrinks_data()
    {
        QTest::addColumn<bool>("delays");
        QTest::addColumn<int>("stallsAt");
        QTest::addColumn<bool>("isEnding");
        QTest::addColumn<bool>("succeeds");
        QTest::newRow("progress") << true << 0 << false << true;
        QTest::newRow("not configured") << false << 0 << false << false;
        QTest::newRow("stalls") << true << 5 << false << false;
        QTest::newRow("Baton is stopped") << true << 0 << true << false;
    }
    /// Applying takes three times the step's budget.
    void isAwaitedWhileItShrinks()
    {
        QFETCH(bool, delays);
        QFETCH(int, stallsAt);
        QFETCH(bool, isEnding);
        Mono next = kNever;
        ServerStage stage(Flavor::MySQL);
        stage.policy.delayPromotion = delays;
        stage.policy.reasonableLagSeconds = 0;
        stage.options.isEnding = [isEnding] { return isEnding; };
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = true; });
        stage.fleet.write(u"a"_s, 30);
        stage.between = [&](const QString &, const QString &, const std::function<Answer()> &server) {
            stage.fleet.with(u"b"_s, [&](MemoryServer &b) {
                if (stage.clock.now() >= next && b.link.relayLog.size() > stallsAt) {
                    b.commitReplicated(b.link.relayLog.takeFirst());
                    next = stage.clock.now() + 200ms;
                }
            });
            return server();
        };
        stage.last.kind = StepKind::Drain;
        stage.last.target = {u"b"_s, 3306};
        stage.last.onFailure = OnFailure::ChooseAnother;
        stage.last.budget = 2s;
        QTEST(stage.runLast().status.ok(), "succeeds");
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstBacklog)
#include "tst_backlog.moc"
