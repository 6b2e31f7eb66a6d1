// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Hooks that write to a replica what only the binary logs of its dead master have.
class TstFetchingFromLogs : public QObject
{
    Q_OBJECT

    /// `a` is dead, and `b` lacks its last three transactions.
    struct Fetching : ServerStage {
        int written = 3;       ///< by the hook
        Status end = Done{};   ///< of the hook
        bool mayWrite = false; ///< what the hook found
        bool mustWait = true;  ///< likewise
        Coordinates began;

        Fetching()
        {
            budget = 5s;
            fleet.write(u"a"_s, 1);
            fleet.with(u"b"_s, [](MemoryServer &b) {
                b.isCutOff = true;
                b.awaitReplicas();
            });
            fleet.write(u"a"_s, 3);
            fleet.kill(u"a"_s);
            options.fetchFromLogs = [this](const Coordinates &from, Duration) {
                began = from;
                const QStringList all = fleet.state(u"a"_s).log;
                fleet.with(u"b"_s, [&](MemoryServer &b) {
                    mayWrite = b.isMariaDb() ? b.isOn(u"gtid_strict_mode"_s) : !b.isOn(u"super_read_only"_s);
                    mustWait = b.awaitsReplicas();
                    for (const QString &gtid : all.mid(1, written)) {
                        b.log << gtid;
                        b.executed = b.executed.united(setOf(gtid));
                    }
                });
                return end;
            };
            last.kind = StepKind::FetchFromLogs;
            last.target = last.by = {u"b"_s, 3306};
            last.other = {u"a"_s, 3306};
            last.budget = budget;
        }
        /// Whether it is as before the hook, but for its transactions.
        bool isClosed()
        {
            const MemoryServer b = fleet.state(u"b"_s);
            return b.awaitsReplicas()
                && (b.isMariaDb() ? !b.isOn(u"gtid_strict_mode"_s) : b.isOn(u"super_read_only"_s));
        }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    /// MariaDB does not count writes of clients as replicated, and would apply them once more.
    void whatTheLogsHadIsWrittenAndCounted()
    {
        Fetching stage;
        const StepOutcome fetched = stage.runLast();
        QVERIFY2(fetched.status.ok() && fetched.text.startsWith(u"fetched 3 transactions: "), qPrintable(fetched.text));
        QVERIFY(stage.mayWrite && !stage.mustWait);
        QCOMPARE(stage.began, (Coordinates{u"binlog.000001"_s, 104}));
        QVERIFY(stage.isClosed());
        const MemoryServer b = stage.fleet.state(u"b"_s);
        QVERIFY(!b.isMariaDb() || b.applied == b.log.last());
    }

    void whatTheLogsHadInPartIsTold()
    {
        Fetching stage;
        stage.written = 1;
        stage.end = Error{ErrorCode::Refused, u"the log is damaged"_s, 0};
        const StepOutcome fetched = stage.runLast();
        QVERIFY(!fetched.status.ok());
        QVERIFY2(fetched.text.startsWith(u"fetched 1 transaction: ") && fetched.text.endsWith(u"the log is damaged"),
                 qPrintable(fetched.text));
        QVERIFY(stage.isClosed());
    }

    /// Its clients could write to it, or it would refuse what its next master sends.
    void aServerThatCannotBeSetBackIsNotCalledDone()
    {
        Fetching stage;
        stage.between = [](const QString &, const QString &question, const auto &server) {
            const bool closes =
                question == u"SET GLOBAL super_read_only = 1" || question == u"SET GLOBAL gtid_strict_mode = 0";
            return closes ? Answer{{}, ScriptedSession::error(1227)} : server();
        };
        QVERIFY(!stage.runLast().status.ok());
        QCOMPARE(stage.undo().status.ok(), flavorOfRun() == Flavor::MariaDB);
    }

    /// Its links share one position, and go on meanwhile.
    void otherMastersOfTheReplicaStayCounted()
    {
        BATON_ONLY_IF(flavorOfRun() != Flavor::MySQL, "only MariaDB's channels share a position");
        Fetching stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.otherLinks[u"west"_s] = ServerStage::linkToX(); });
        stage.between = [&stage](const QString &, const QString &question, const auto &server) {
            if (question.contains(u"'west'; STOP"))
                stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.says[u"gtid_current_pos"_s] = u"0-1-4,7-9-5"_s; });
            return server();
        };
        const StepOutcome fetched = stage.runLast();
        QVERIFY2(fetched.status.ok(), qPrintable(fetched.text));
        QCOMPARE(stage.heard(u"b"_s).filter(u"gtid_slave_pos = "_s),
                 QStringList{u"SET GLOBAL gtid_slave_pos = '0-1-4,7-9-5'"_s});
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstFetchingFromLogs)
#include "tst_fetchingfromlogs.moc"
