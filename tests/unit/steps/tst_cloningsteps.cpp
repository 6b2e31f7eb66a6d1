// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kRestarts = 2013; // the connection ends when the copy is there
constexpr int kNoStarter = 3707;
constexpr int kCloneFails = 3862;
constexpr int kLacksPersistPrivilege = 3630;

/// `d` is to become a copy of `b`, a replica. Answers for the clone plugin of both (MySQL manual, "The Clone Plugin").
struct Copying : ServerStage {
    int error = kRestarts;              ///< the answer to CLONE
    bool deletes = true;                ///< the data of `d`, before that answer
    QStringList states{u"Completed"_s}; ///< clone_status after it, the last one for good
    int refusal = 0;                    ///< instead of them
    bool hasFile = true;                ///< of the plugin
    QSet<QString> withPlugin;
    QString donors;
    bool mayPersist = true;
    bool isPersistedByBaton = false;
    QString skipsStart, skipsStartAtCopy; ///< the persisted skip_replica_start of `d`; empty if there is none

    Copying() : ServerStage(Flavor::MySQL)
    {
        budget = 5s;
        fleet.write(u"a"_s, 3);
        fleet.add(u"d"_s);
        fleet.with(u"d"_s, [](MemoryServer &d) {
            d.commit();
            d.variables[u"read_only"_s] = d.variables[u"super_read_only"_s] = u"ON"_s;
        });
        between = [this](const QString &host, const QString &question, const std::function<Answer()> &server) {
            return answer(host, question, server);
        };
    }

    Answer answer(const QString &host, const QString &question, const std::function<Answer()> &server)
    {
        Answer done{{ResultSet()}, {}};
        if (question.startsWith(u"SELECT PLUGIN_STATUS"))
            return withPlugin.contains(host) ? Answer{{oneRow({{u"status"_s, u"ACTIVE"_s}})}, {}} : done;
        if (question.startsWith(u"INSTALL PLUGIN clone")) {
            if (!hasFile || fleet.state(host).isOn(u"super_read_only"_s))
                return Answer{{}, ScriptedSession::error(hasFile ? 1290 : 1126)};
            withPlugin << host;
            return done;
        }
        if (question.startsWith(u"SET GLOBAL clone_valid_donor_list")) {
            donors = question;
            return done;
        }
        if (host == u"d" && question.contains(u"skip_replica_start"))
            return persist(question);
        if (question.startsWith(u"SELECT NOW"))
            return {{oneRow({{u"now"_s, u"2026-03-01 12:00:00"_s}})}, {}};
        if (question.startsWith(u"CLONE INSTANCE FROM 'baton'@'b':3306 IDENTIFIED BY 'sesame'"))
            return copy(host);
        if (question.contains(u"clone_progress"))
            return deletes ? Answer{{oneRow({{u"1"_s, u"1"_s}})}, {}} : done;
        if (question.contains(u"clone_status")) {
            const QString state = states.size() > 1 ? states.takeFirst() : states.first();
            return refusal != 0   ? Answer{{}, ScriptedSession::error(refusal)}
                : state.isEmpty() ? done
                                  : Answer{{oneRow({{u"state"_s, state}, {u"why"_s, u"the disk is full"_s}})}, {}};
        }
        return server();
    }
    Answer persist(const QString &statement)
    {
        const ResultSet row = oneRow({{u"value"_s, skipsStart}, {u"is_own"_s, isPersistedByBaton ? u"1"_s : u"0"_s}});
        if (statement.startsWith(u"SELECT"))
            return {{skipsStart.isEmpty() ? ResultSet() : row}, {}};
        if (!mayPersist)
            return {{}, ScriptedSession::error(kLacksPersistPrivilege)};
        skipsStart = statement.startsWith(u"SET PERSIST_ONLY") ? statement.section(u' ', -1) : QString();
        return {{ResultSet()}, {}};
    }
    Answer copy(const QString &host)
    {
        skipsStartAtCopy = skipsStart;
        const bool isReady = withPlugin.contains(host) && withPlugin.contains(u"b"_s) && donors.endsWith(u"'b:3306'")
            && !fleet.state(host).isOn(u"super_read_only"_s);
        if (!isReady)
            return Answer{{}, ScriptedSession::error(kCloneFails)};
        const GtidSet all = fleet.state(u"b"_s).executed;
        if (deletes)
            fleet.with(host, [&all](MemoryServer &d) {
                d.log.clear();
                d.executed = d.purged = all;
                d.variables = d.configured;
            });
        return {{}, Error{errorCodeOf(error), u"near IDENTIFIED BY 'sesame'"_s, error}};
    }
};

/// The same under a durability policy.
struct ManagedCopying : Copying {
    ManagedCopying()
    {
        options.guard = [](const Instance &) { return false; };
    }
};

} // namespace

/// Servers that become copies of others.
class TstCloningSteps : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aServerGetsTheDataOfAnother()
    {
        Copying stage;
        const StepOutcome copied = stage.run(StepKind::Clone, u"d"_s, u"b"_s);
        QVERIFY2(copied.status.ok(), qPrintable(copied.text));
        QCOMPARE(stage.fleet.state(u"d"_s).executed, stage.fleet.state(u"b"_s).executed);
        QVERIFY2(stage.fleet.state(u"b"_s).isOn(u"super_read_only"_s),
                 "the plugin is installed, and it is closed again");
        QCOMPARE(stage.skipsStartAtCopy, QString());
    }

    void aServerThatTakesWritesKeepsItsData()
    {
        Copying stage;
        stage.fleet.with(u"d"_s, [](MemoryServer &d) { d.variables = d.configured; });
        const StepOutcome refused = stage.run(StepKind::Clone, u"d"_s, u"b"_s);
        QVERIFY2(refused.text.contains(u"accepts writes, which would be lost"), qPrintable(refused.text));
        QCOMPARE(stage.heard(u"d"_s).filter(u"CLONE"_s), QStringList());
    }

    void withoutAReadyDonorNothingIsDeleted()
    {
        Copying stage;
        stage.fleet.refuse(u"SET GLOBAL super_read_only = 0"_s, 1);
        QVERIFY(!stage.run(StepKind::Clone, u"d"_s, u"b"_s).status.ok());
        QCOMPARE(stage.heard(u"d"_s), QStringList());
        stage.hasFile = false;
        const StepOutcome refused = stage.run(StepKind::Clone, u"d"_s, u"b"_s);
        QVERIFY2(refused.text.contains(u"b:3306 lacks the clone plugin"), qPrintable(refused.text));
        QCOMPARE(stage.heard(u"d"_s), QStringList());
        QVERIFY(stage.fleet.state(u"b"_s).isOn(u"super_read_only"_s));
    }

    void whatBecameOfACopyIsTold_data()
    {
        QTest::addColumn<int>("error");
        QTest::addColumn<bool>("deletes");
        QTest::addColumn<QStringList>("states");
        QTest::addColumn<QString>("told");
        const auto row = [](const char *name, int error, bool deletes, const QStringList &states, const QString &told) {
            QTest::newRow(name) << error << deletes << states << told;
        };
        const QString lost = u"has lost its data and did not get all of the new ones: "_s;
        row("refused", kCloneFails, false, {u"Completed"_s}, u"near IDENTIFIED BY '…'"_s);
        row("interrupted", kCloneFails, true, {u"Completed"_s}, lost + u"near IDENTIFIED BY '…'"_s);
        row("ended, and started by an operator", kNoStarter, true, {u"In Progress"_s, u"Completed"_s},
            u"has the data of b:3306"_s);
        row("failed when it started again", kRestarts, true, {u"Failed"_s}, lost + u"the disk is full"_s);
        row("lost before it began", kRestarts, false, {QString()}, u"has not begun to copy"_s);
    }
    void whatBecameOfACopyIsTold()
    {
        QFETCH(QString, told);
        Copying stage;
        stage.error = *static_cast<const int *>(QTest::qData("error", QMetaType::Int));
        stage.deletes = *static_cast<const bool *>(QTest::qData("deletes", QMetaType::Bool));
        stage.states = *static_cast<const QStringList *>(QTest::qData("states", QMetaType::QStringList));
        const StepOutcome copied = stage.run(StepKind::Clone, u"d"_s, u"b"_s);
        QCOMPARE(copied.status.ok(), told.startsWith(u"has the data"));
        QVERIFY2(copied.text.contains(told), qPrintable(copied.text));
        QVERIFY(!copied.text.contains(u"sesame"));
        const bool isUnchanged = !copied.status.ok() && copied.status.error().code == ErrorCode::Refused;
        QCOMPARE(isUnchanged, !stage.deletes);
        if (isUnchanged) {
            QVERIFY(stage.undo().status.ok());
            QVERIFY(stage.fleet.state(u"d"_s).isOn(u"super_read_only"_s));
        }
    }

    void underAPolicyACloneStartsWithoutReplication_data()
    {
        QTest::addColumn<QString>("persisted");
        QTest::addColumn<int>("error");
        for (const char *persisted : {"", "ON", "OFF"}) {
            QTest::addRow("copied, persisted '%s'", persisted) << QString::fromLatin1(persisted) << kRestarts;
            QTest::addRow("failed, persisted '%s'", persisted) << QString::fromLatin1(persisted) << kCloneFails;
        }
    }
    void underAPolicyACloneStartsWithoutReplication()
    {
        QFETCH(QString, persisted);
        QFETCH(int, error);
        ManagedCopying stage;
        stage.error = error;
        stage.skipsStart = persisted;
        QCOMPARE(stage.run(StepKind::Clone, u"d"_s, u"b"_s).status.ok(), error == kRestarts);
        QCOMPARE(stage.skipsStartAtCopy, u"ON"_s);
        QCOMPARE(stage.skipsStart, persisted);
    }

    void aCloneThatOutlastsBatonStillStartsWithoutReplication()
    {
        ManagedCopying stage;
        stage.states = {u"In Progress"_s};
        stage.options.isEnding = [] { return true; };
        QVERIFY(!stage.run(StepKind::Clone, u"d"_s, u"b"_s).status.ok());
        QCOMPARE(stage.skipsStart, u"ON"_s);
    }

    void aCloneRemovesWhatAnInterruptedOneHasPersisted()
    {
        ManagedCopying stage;
        stage.skipsStart = u"ON"_s;
        stage.isPersistedByBaton = true;
        QVERIFY(stage.run(StepKind::Clone, u"d"_s, u"b"_s).status.ok());
        QCOMPARE(stage.skipsStartAtCopy, u"ON"_s);
        QCOMPARE(stage.skipsStart, QString());
    }

    /// The grants of earlier releases lack the privilege.
    void aCloneGoesOnIfNothingCanBePersisted()
    {
        ManagedCopying stage;
        stage.mayPersist = false;
        QVERIFY(stage.run(StepKind::Clone, u"d"_s, u"b"_s).status.ok());
        QCOMPARE(stage.heard(u"d"_s).filter(u"RESET PERSIST"_s), QStringList());
    }

    /// It has the donor's accounts now.
    void aCopyThatRefusesBatonIsNotWaitedFor()
    {
        Copying stage;
        stage.refusal = 1045;
        const StepOutcome copied = stage.run(StepKind::Clone, u"d"_s, u"b"_s);
        QVERIFY2(copied.text.contains(u"has the accounts of b:3306 now, and refuses Baton"), qPrintable(copied.text));
    }

    void aCopyIsNotWaitedForForever()
    {
        for (const bool isEnding : {true, false}) {
            Copying stage;
            stage.budget = 60s;
            stage.states = {u"In Progress"_s, u"In Progress"_s, u"Completed"_s};
            stage.options.isEnding = [=] { return isEnding; };
            stage.between = [&stage, isEnding](const QString &host, const QString &question, const auto &server) {
                if (!isEnding && question.contains(u"clone_status"))
                    stage.clock.pass(60s);
                return stage.answer(host, question, server);
            };
            const StepOutcome copied = stage.run(StepKind::Clone, u"d"_s, u"b"_s);
            QVERIFY2(copied.text.startsWith(isEnding ? u"Baton is being stopped before" : u"it took too long before"),
                     qPrintable(copied.text));
        }
    }

    /// It starts as its configuration says, and would take writes beside the master.
    void aCopyIsClosedAndComparedOnceItAnswers()
    {
        Copying stage;
        stage.fleet.with(u"d"_s, [](MemoryServer &d) { d.variables = d.configured; });
        const GtidSet all = stage.fleet.state(u"b"_s).executed;
        int silences = 1;
        stage.between = [&silences](const QString &host, const QString &, const auto &server) {
            return host == u"d" && silences-- > 0 ? Answer{{}, ScriptedSession::error(2002)} : server();
        };
        const StepOutcome own = stage.run(StepKind::AwaitCopy, u"d"_s, u"b"_s);
        QVERIFY2(own.text.contains(u"d:3306 has transactions that b:3306 lacks, 1 in all"), qPrintable(own.text));
        QCOMPARE(stage.fleet.write(u"d"_s), 0);
        stage.fleet.with(u"d"_s, [&all](MemoryServer &d) { d.executed = d.purged = all; });
        silences = 3; // a broken connection is made anew once without waiting
        const StepOutcome copied = stage.run(StepKind::AwaitCopy, u"d"_s, u"b"_s);
        QVERIFY2(copied.status.ok(), qPrintable(copied.text));
    }

    /// It may have transactions that its master lacks.
    void aCopyThatCannotBeComparedIsNotCalledReady()
    {
        Copying stage;
        stage.fleet.kill(u"b"_s);
        QVERIFY(!stage.run(StepKind::AwaitCopy, u"d"_s, u"b"_s).status.ok());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstCloningSteps)
#include "tst_cloningsteps.moc"
