// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/settings.h"
#include "server/core/tlsfiles.h"
#include "tests/support/testmain.h"
#include "tests/unit/recovery/hookfacts.h"

#include <QTemporaryDir>

using namespace baton;
using namespace baton::test;

namespace {

const QString kList = QStringLiteral("PostFailoverProcesses");

/// Runs one list of real shell commands in a folder of its own.
struct Hooks {
    QTemporaryDir folder;
    QStringList notes;
    HookSettings settings;

    Status run(const QStringList &commands, bool failing, const HookFacts &facts = hookFacts(true))
    {
        settings.lists.insert(kList, commands);
        return HookRunner(settings).run(kList, facts, failing, [this](const QString &note) { notes.append(note); });
    }
    QString out() const { return folder.filePath(QStringLiteral("out")); }
    QString written() const
    {
        QFile file(out());
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    bool noted(const QString &text) const
    {
        return std::any_of(notes.cbegin(), notes.cend(), [&](const QString &note) { return note.contains(text); });
    }
};

} // namespace

class TstHooks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void runOneAfterAnotherAndAreNoted()
    {
        Hooks hooks;
        const QString first = QStringLiteral("echo one {failedHost} >> ") + hooks.out();
        const QString second = QStringLiteral("echo two {successorHost} >> ") + hooks.out();
        QVERIFY(hooks.run({first, second}, true).ok());
        QCOMPARE(hooks.written(), QStringLiteral("one m\ntwo r1\n"));
        QCOMPARE(hooks.notes.size(), 4);
        QCOMPARE(hooks.notes.at(0), kList + QStringLiteral(": running: echo one m >> ") + hooks.out());
        QVERIFY2(hooks.notes.at(1).startsWith(kList + QStringLiteral(": done after ")), qPrintable(hooks.notes.at(1)));
    }

    void hiddenVariablesAreKeptFromThem()
    {
        Hooks hooks;
        for (const char *name : {"HOOK_DB_PASSWORD", "HOOK_TOKEN", "HOOK_TOKENS"})
            qputenv(name, "x");
        hooks.settings.hiddenVariables = {QStringLiteral("*PASSWORD*"), QStringLiteral("HOOK_TOKEN")};
        QVERIFY(hooks.run({QStringLiteral("env | grep ^HOOK_ > ") + hooks.out()}, true).ok());
        QCOMPARE(hooks.written(), QStringLiteral("HOOK_TOKENS=x\n"));
        Settings settings;
        settings.hookHiddenVariables = hooks.settings.hiddenVariables;
        QCOMPARE(hookSettings(settings).hiddenVariables, hooks.settings.hiddenVariables);
    }

    void aTrialRunsAllOfThemWithSampleValues()
    {
        Hooks hooks;
        const QString told = QStringLiteral("echo $BATON_TRIAL {failedHost} $ORC_SUCCESSOR_HOST $1 >> ") + hooks.out();
        for (const auto list : {u"PreFailoverProcesses", u"PostFailoverProcesses", u"PostTakeMasterProcesses"}) {
            hooks.settings.lists.insert(QString::fromUtf16(list), {QStringLiteral("exit 3"), told});
            QCOMPARE(HookRunner(hooks.settings).tryOut(QString::fromUtf16(list), [](const QString &) {}), 1);
        }
        QCOMPARE(hooks.written(),
                 QStringLiteral("1 old-master.invalid\n1 old-master.invalid new-master.invalid\n"
                                "1 {failedHost} new-master.invalid:3306 new-master.invalid:3306\n"));
    }

    void seeTheirValuesInTheEnvironment()
    {
        Hooks hooks;
        HookFacts told = hookFacts(true);
        told.finding.description = QStringLiteral("it's \"dead\" $HOME");
        QVERIFY(hooks
                    .run({QStringLiteral("printf '%s|%s' \"$ORC_FAILURE_DESCRIPTION\" \"$ORC_SUCCESSOR_HOST\" > ")
                          + hooks.out()},
                         true, told)
                    .ok());
        QCOMPARE(hooks.written(), QStringLiteral("it's \"dead\" $HOME|r1"));
    }

    void keepTheEnvironmentOfTheService()
    {
        Hooks hooks;
        QVERIFY(hooks.run({QStringLiteral("echo \"$PATH\" > ") + hooks.out()}, true).ok());
        QCOMPARE(hooks.written().trimmed(), qEnvironmentVariable("PATH"));
    }

    void areNotToldTheSecretsOfTheService()
    {
        qputenv(kKeyPassphraseVariable, "secret");
        Hooks hooks;
        QVERIFY(
            hooks
                .run({QStringLiteral("echo \"<$%1>\" > %2").arg(QLatin1String(kKeyPassphraseVariable), hooks.out())},
                     true)
                .ok());
        qunsetenv(kKeyPassphraseVariable);
        QCOMPARE(hooks.written(), QStringLiteral("<>\n"));
    }

    /// Each list comes from the key of its name.
    void areThoseOfTheConfiguration()
    {
        Settings settings;
        settings.onFailureDetectionProcesses = {QStringLiteral("OnFailureDetectionProcesses")};
        settings.preGracefulTakeoverProcesses = {QStringLiteral("PreGracefulTakeoverProcesses")};
        settings.preFailoverProcesses = {QStringLiteral("PreFailoverProcesses")};
        settings.postFailoverProcesses = {QStringLiteral("PostFailoverProcesses")};
        settings.postUnsuccessfulFailoverProcesses = {QStringLiteral("PostUnsuccessfulFailoverProcesses")};
        settings.postMasterFailoverProcesses = {QStringLiteral("PostMasterFailoverProcesses")};
        settings.postIntermediateMasterFailoverProcesses = {QStringLiteral("PostIntermediateMasterFailoverProcesses")};
        settings.postGracefulTakeoverProcesses = {QStringLiteral("PostGracefulTakeoverProcesses")};
        settings.postTakeMasterProcesses = {QStringLiteral("PostTakeMasterProcesses")};
        settings.rebuildOldMasterProcesses = {QStringLiteral("RebuildOldMasterProcesses")};
        settings.fetchFromOldMasterProcesses = {QStringLiteral("FetchFromOldMasterProcesses")};
        settings.restartServerProcesses = {QStringLiteral("RestartServerProcesses")};
        settings.drillFailProcesses = {QStringLiteral("DrillFailProcesses")};
        settings.drillRestoreProcesses = {QStringLiteral("DrillRestoreProcesses")};
        const HookSettings hooks = hookSettings(settings);
        QCOMPARE(hooks.lists.size(), 14);
        for (auto list = hooks.lists.cbegin(); list != hooks.lists.cend(); ++list)
            QCOMPARE(list.value(), QStringList{list.key()});
    }

    void mayBeScriptsOfSeveralLines()
    {
        Hooks hooks;
        QVERIFY(
            hooks.run({QStringLiteral("if true; then\n  echo 'a b' >> %1\nfi\necho c >> %1").arg(hooks.out())}, true)
                .ok());
        QCOMPARE(hooks.written(), QStringLiteral("a b\nc\n"));
    }

    void tellWhatTheySaid()
    {
        Hooks hooks;
        QVERIFY(hooks.run({QStringLiteral("echo to-out; echo to-err >&2")}, true).ok());
        QVERIFY2(hooks.noted(QStringLiteral("output: to-out\nto-err")), qPrintable(hooks.notes.join(u'|')));
    }

    void oneThatFailsStopsAFailingList()
    {
        Hooks hooks;
        const Status ran = hooks.run({QStringLiteral("exit 7"), QStringLiteral("echo two >> ") + hooks.out()}, true);
        QVERIFY(!ran.ok());
        QCOMPARE(ran.error().code, ErrorCode::Refused);
        QCOMPARE(ran.error().native, 7);
        QCOMPARE(ran.error().message, kList + QStringLiteral(": exit code 7 (hook 1)"));
        for (const QString &note : std::as_const(hooks.notes))
            QVERIFY2(note.endsWith(u"exit 7") && !withoutHookCommands(note).contains(u"exit 7"), qPrintable(note));
        QVERIFY(hooks.written().isEmpty());
    }

    void oneThatFailsIsOtherwiseOnlyNoted()
    {
        Hooks hooks;
        QVERIFY(hooks.run({QStringLiteral("exit 7"), QStringLiteral("echo two >> ") + hooks.out()}, false).ok());
        QCOMPARE(hooks.written(), QStringLiteral("two\n"));
        QVERIFY(hooks.noted(QStringLiteral("failed after ")));
        QVERIFY(hooks.noted(QStringLiteral("exit code 7")));
    }

    void oneThatDiesOfASignalFails()
    {
        Hooks hooks;
        QVERIFY(!hooks.run({QStringLiteral("kill -9 $$")}, true).ok());
    }

    void oneThatTakesTooLongIsEnded()
    {
        Hooks hooks;
        hooks.settings.timeout = std::chrono::seconds(1);
        QElapsedTimer timer;
        timer.start();
        const Status ran = hooks.run({QStringLiteral("echo begun >> %1; exec sleep 100").arg(hooks.out())}, true);
        QVERIFY(!ran.ok());
        QCOMPARE(ran.error().code, ErrorCode::Timeout);
        QVERIFY2(ran.error().message.contains(QStringLiteral("ended after 1 s")), qPrintable(ran.error().message));
        QVERIFY(timer.elapsed() >= 1000 && timer.elapsed() < 20000);
        QCOMPARE(hooks.written(), QStringLiteral("begun\n"));
    }

    void aListMayHaveOneLimitForAll()
    {
        Hooks hooks;
        hooks.settings.lists.insert(kList, {QStringLiteral("sleep 0.6"), QStringLiteral("sleep 0.6")});
        const Status ran =
            HookRunner(hooks.settings).run(kList, hookFacts(false), true, [](const QString &) {}, {1000ms});
        QVERIFY(!ran.ok());
        QCOMPARE(ran.error().code, ErrorCode::Timeout);
    }

    void whatItStartedEndsWithIt()
    {
        Hooks hooks;
        hooks.settings.timeout = std::chrono::seconds(1);
        QVERIFY(!hooks.run({QStringLiteral("sleep 100 & echo $! > %1; wait").arg(hooks.out())}, true).ok());
        const QString stat = QStringLiteral("/proc/%1/stat").arg(hooks.written().trimmed());
        QVERIFY(hooks.written().trimmed().toInt() > 0);
        // Gone, or a zombie that its new parent has not reaped yet.
        const auto ended = [&stat] {
            QFile file(stat);
            return !file.open(QIODevice::ReadOnly) || file.readAll().contains(") Z ");
        };
        QTRY_VERIFY(ended());
    }

    void oneInTheBackgroundIsNotWaitedFor()
    {
        Hooks hooks;
        const QString gate = hooks.folder.filePath(QStringLiteral("gate"));
        QCOMPARE(QProcess::execute(QStringLiteral("mkfifo"), {gate}), 0);
        // It ends only after the list has, because the gate is opened below.
        QVERIFY(hooks
                    .run({QStringLiteral("read line < %1; echo \"$line {failedHost}\" > %2 &").arg(gate, hooks.out())},
                         true)
                    .ok());
        QVERIFY(hooks.written().isEmpty());
        QFile opened(gate);
        QVERIFY(opened.open(QIODevice::WriteOnly));
        opened.write("go\n");
        opened.close();
        QTRY_COMPARE(hooks.written(), QStringLiteral("go m\n"));
    }

    void aShellThatIsNotThereIsNamed()
    {
        Hooks hooks;
        hooks.settings.shell = QStringLiteral("/no/such/shell");
        const Status ran = hooks.run({QStringLiteral("true")}, true);
        QVERIFY(!ran.ok());
        QVERIFY2(ran.error().message.contains(QStringLiteral("/no/such/shell")), qPrintable(ran.error().message));
        QVERIFY(ran.error().message.contains(QStringLiteral("ProcessesShellCommand")));
    }

    void anotherShellIsUsed()
    {
        Hooks hooks;
        hooks.settings.shell = QStringLiteral("sh");
        QVERIFY(hooks.run({QStringLiteral("echo \"${BASH_VERSION:-none}\" > ") + hooks.out()}, true).ok());
        QVERIFY(!hooks.written().isEmpty());
    }

    void newListsCountFromTheNextRun()
    {
        Hooks hooks;
        hooks.settings.lists.insert(kList, {QStringLiteral("echo old >> ") + hooks.out()});
        HookRunner runner(hooks.settings);
        const auto run = [&] { return runner.run(kList, hookFacts(true), true, [](const QString &) {}).ok(); };
        QVERIFY(run());
        hooks.settings.lists.insert(kList, {QStringLiteral("echo new >> ") + hooks.out()});
        std::thread([&] { runner.reconfigure(hooks.settings); }).join();
        QVERIFY(run());
        QCOMPARE(hooks.written(), QStringLiteral("old\nnew\n"));
    }

    void mayTakeLongerAndEndWithBaton()
    {
        Hooks hooks;
        hooks.settings.timeout = std::chrono::seconds(0);
        hooks.settings.lists.insert(kList, {QStringLiteral("echo {donorHost} $ORC_OWN_TRANSACTIONS > ") + hooks.out()});
        HookFacts told = hookFacts(true);
        told.donor = {QStringLiteral("d"), 3306};
        told.ownTransactions = QStringLiteral("u:7-9");
        const auto run = [&](const HookPatience &patience) {
            return HookRunner(hooks.settings)
                .run(
                    kList, told, true, [](const QString &) {}, patience);
        };
        QVERIFY(run({std::chrono::hours(1), {}}).ok());
        QCOMPARE(hooks.written(), QStringLiteral("d u:7-9\n"));
        hooks.settings.lists.insert(kList, {QStringLiteral(": > %1; sleep 600").arg(hooks.out())});
        const Status ended = run({std::chrono::hours(1), [&hooks] {
                                      return hooks.written().isEmpty() ? QStringLiteral("it must") : QString();
                                  }});
        QVERIFY(!ended.ok());
        QCOMPARE(ended.error().code, ErrorCode::Timeout);
        QCOMPARE(ended.error().message, kList + QStringLiteral(": ended, because it must (hook 1)"));
    }

    void noneStartsOnceThereIsAReasonToStop()
    {
        Hooks hooks;
        hooks.settings.lists.insert(kList, {QStringLiteral("echo run > ") + hooks.out()});
        const HookPatience stopping{{}, [] { return QStringLiteral("it must"); }};
        QVERIFY(!HookRunner(hooks.settings)
                     .run(
                         kList, {}, true, [](const QString &) {}, stopping)
                     .ok());
        QVERIFY(hooks.written().isEmpty());
    }

    void theEndOfTheOutputIsKept()
    {
        Hooks hooks;
        QVERIFY(hooks.run({QStringLiteral("seq 1000000")}, true).ok());
        const QString output = hooks.notes.at(1);
        QVERIFY(output.endsWith(u"999999\n1000000") && output.size() < 4100);
    }

    void oneThatPrintsWithoutEndIsKilledWithItsOutputNoted()
    {
        Hooks hooks;
        hooks.settings.timeout = std::chrono::seconds(1);
        QVERIFY(!hooks.run({QStringLiteral("yes again")}, true).ok());
        const QString output = hooks.notes.at(1);
        QVERIFY(output.startsWith(u"output: ") && output.contains(u"again\nagain") && output.size() < 4100);
    }

    void areToldBothServersAfterTakeMaster()
    {
        Hooks hooks;
        hooks.settings.lists.insert(
            QStringLiteral("PostTakeMasterProcesses"),
            {QStringLiteral("echo $1 $2 $ORC_SUCCESSOR_HOST $ORC_FAILED_HOST > %1").arg(hooks.out())});
        HookRunner(hooks.settings)
            .runAfterTakeMaster({QStringLiteral("b"), 3306}, {QStringLiteral("a"), 3307}, [](const QString &) {});
        QCOMPARE(hooks.written(), QStringLiteral("b:3306 a:3307 b:3306 a:3307\n"));
    }

    void anEmptyListIsDoneAtOnce()
    {
        Hooks hooks;
        QVERIFY(hooks.run({}, true).ok());
        QVERIFY(hooks.notes.isEmpty());
        QVERIFY(!HookRunner(hooks.settings).hasHooks(kList));
        QVERIFY(!HookRunner(hooks.settings).hasHooks(QStringLiteral("Other")));
        hooks.settings.lists.insert(kList, {QStringLiteral("true")});
        QVERIFY(HookRunner(hooks.settings).hasHooks(kList));
    }
};

BATON_TEST(TstHooks)

#include "tst_hooks.moc"
