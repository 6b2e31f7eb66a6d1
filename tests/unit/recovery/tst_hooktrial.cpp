// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/hooktrial.h"
#include "tests/support/testmain.h"

#include <QTemporaryDir>

using namespace baton;
using namespace Qt::StringLiterals;

class TstHookTrial : public QObject
{
    Q_OBJECT

    static void writeScript(const QString &path, const QByteArray &text)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("#!/bin/sh\n" + text) > 0
                && file.setPermissions(file.permissions() | QFile::ExeOwner));
    }

private Q_SLOTS:
    void onlyAHookThatKnowsTheTrialIsTried_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<bool>("isTried");
        for (const char *command :
             {"%1/new", " %1/new {failedHost} 'a;b' >>/dev/null 2>&1\n", "env A= B=\"$HOME x\" %1/new",
              "REBUILD_STOP='cd / && stop' REBUILD_SUDO='' %1/new"})
            QTest::newRow(command) << QString::fromLatin1(command) << true;
        for (const char *command : {"%1/old", "%1/old %1/new", "%1/old BATON_TRIAL_SERVERS", "%1/missing", "%1", "new",
                                    "%1/new &", "%1/new; %1/old", "%1/new\n%1/old", "%1/new && %1/old",
                                    "%1/new | %1/old", "%1/new $(%1/old)", "A=\"`%1/old`\" %1/new", "A=%1/new %1/old",
                                    "BATON_TRIAL= %1/new", "env -i %1/new", "sudo %1/new", "/bin/sh %1/new"})
            QTest::newRow(command) << QString::fromLatin1(command) << false;
    }
    void onlyAHookThatKnowsTheTrialIsTried()
    {
        QFETCH(QString, command);
        const QTemporaryDir folder;
        writeScript(folder.filePath(u"new"_s), "echo $BATON_TRIAL_SERVERS");
        writeScript(folder.filePath(u"old"_s), "echo $BATON_TRIAL");
        QTEST(offersRebuildTrial(command.replace(u"%1"_s, folder.path())), "isTried");
    }

    void theTrialNamesRealServersOnlyInItsOwnVariable()
    {
        const QTemporaryDir folder;
        writeScript(folder.filePath(u"new"_s), "echo $BATON_TRIAL $BATON_TRIAL_SERVERS $1 $ORC_DONOR_HOST; exit 3");
        HookSettings settings;
        QStringList &hooks =
            settings.lists[u"RebuildOldMasterProcesses"_s] = {u"touch "_s + folder.filePath(u"rebuilt"_s)};
        const QList<InstanceKey> servers{{u"db3"_s, 3306}, {u"db2"_s, 3307}};
        QString output;
        QVERIFY(!HookRunner(settings).hasRebuildTrial() && HookRunner(settings).tryRebuild(servers, {}, output).ok());
        hooks << folder.filePath(u"new {failedHost}"_s);
        QVERIFY(HookRunner(settings).hasRebuildTrial() && !HookRunner(settings).tryRebuild(servers, {}, output).ok());
        QCOMPARE(output, u"1 db3:3306 db2:3307 old-master.invalid new-master.invalid"_s);
        QVERIFY(!QFile::exists(folder.filePath(u"rebuilt"_s)));
    }

    void whatIsPlainToSee_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("trouble");
        const auto row = [](const char *name, const char *command, const char *trouble = "") {
            QTest::newRow(name) << QString::fromLatin1(command) << QString::fromLatin1(trouble);
        };
        row("a program that is there", "/bin/sh -c true");
        row("one by its name", "ls / >> %1/log");
        row("words of the shell", "echo 'Recovering {failedHost}' >> %1/log");
        row("a word that only the shell has", "export DONE=1");
        row("a directory", "%1", "%1 may not be executed");
        row("one that is not there", "%1/missing {failedHost}", "there is no %1/missing");
        row("a name that PATH does not have", "baton-no-such-program -x", "baton-no-such-program is not found in PATH");
        row("a file that is no program", "%1/text", "%1/text may not be executed");
        row("a log in no folder", "echo x >> %1/none/log 2>&1", "may not write %1/none/log");
        row("errors go elsewhere", "echo x 2>%1/none/log", "may not write %1/none/log");
        row("a folder in place of a log", "echo x > %1", "may not write %1");
        row("quoted, so no file", "echo 'a > %1/none/log'");
        row("commented out", "echo x # > %1/none/log");
        row("a file that depends on the failure", "echo x > %1/none/{failedHost}.log");
        row("provides for its own failure", "%1/missing || true");
        row("is not waited for", "%1/missing &");
        row("only the last one counts", "%1/missing; true");
        row("and that one does", "true; %1/missing;", "there is no %1/missing");
        row("a pipe", "echo x | %1/missing", "there is no %1/missing");
        row("what the shell has to work out", "$HOOKS/run");
        row("with a variable of its own", "LANG=C %1/missing");
    }
    void whatIsPlainToSee()
    {
        QFETCH(QString, command);
        QFETCH(QString, trouble);
        const QTemporaryDir folder;
        QFile text(folder.filePath(u"text"_s));
        QVERIFY(text.open(QIODevice::WriteOnly));
        HookSettings settings;
        settings.lists[u"PreFailoverProcesses"_s] = {command.replace(u"%1"_s, folder.path())};
        const QStringList told = troublesBeforeFailover(settings);
        QCOMPARE(told.size(), trouble.isEmpty() ? 0 : 1);
        if (!trouble.isEmpty())
            QVERIFY2(told.first().contains(trouble.replace(u"%1"_s, folder.path())), qPrintable(told.first()));
    }

    void onlyWhatCanStopAFailover()
    {
        HookSettings settings;
        settings.lists[u"PostFailoverProcesses"_s] = {u"/no/such/program"_s};
        settings.lists[u"OnFailureDetectionProcesses"_s] = {u"/no/such/program"_s}; // only delays it
        QVERIFY(troublesBeforeFailover(settings).isEmpty());
        settings.lists[u"PreFailoverProcesses"_s] = {u"/no/such/program"_s};
        QCOMPARE(troublesBeforeFailover(settings).size(), 1);
        settings.lists[u"PreFailoverProcesses"_s] = {u"true"_s, u"/no/such/hook --password=s3cret"_s};
        QCOMPARE(troublesBeforeFailover(settings),
                 QStringList{u"PreFailoverProcesses would fail: there is no /no/such/hook (hook 2)"_s});
    }
};

BATON_TEST(TstHookTrial)
#include "tst_hooktrial.moc"
