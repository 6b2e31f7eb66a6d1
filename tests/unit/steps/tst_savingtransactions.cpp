// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/rebuild/savingtransactions.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

#include <QTemporaryDir>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The old master `a` has written five transactions, of which `b` has two. A script stands in for mysqlbinlog.
class TstSavingTransactions : public QObject
{
    Q_OBJECT

    struct Saving : ServerStage {
        QTemporaryDir programs, files;
        const QByteArray path = qgetenv("PATH");

        /// `printed`: the numbers of the transactions in the program's output. `ending`: its last command.
        explicit Saving(const QList<int> &printed, const QByteArray &ending = "exit 0")
        {
            policy.savedTransactionsDirectory = files.filePath(u"saved"_s);
            fleet.write(u"a"_s, 2);
            fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
            fleet.write(u"a"_s, 3);
            between = [this](const QString &host, const QString &question, const std::function<Answer()> &server) {
                if (question.startsWith(u"SELECT BINLOG_GTID_POS"))
                    return Answer{{ResultSet({u"purged"_s}, {{toMariaDb(newestOf(fleet.state(host).purged))}})}, {}};
                if (question.endsWith(u"gtid_executed AS executed"))
                    return Answer{{ResultSet({u"Log_name"_s}, {{u"binlog.000001"_s}}),
                                   ResultSet({u"executed"_s}, {{gtidsOf(host)}})},
                                  {}};
                return question.startsWith(u"SHOW BINLOG EVENTS") ? Answer() : server();
            };
            const MemoryServer a = fleet.state(u"a"_s);
            QByteArray script =
                "#!/bin/sh\n[ $2 = --help ] && echo --include-gtids --do-server-ids && exit\necho \"# $*\"\n";
            for (const int number : printed)
                script +=
                    (a.isMariaDb() ? u"echo '/*!100001 SET @@session.gtid_seq_no=%1*//*!*/;'\n"_s.arg(number)
                                   : u"echo \"SET @@SESSION.GTID_NEXT= '%1:%2'/*!*/;\"\n"_s.arg(a.uuid).arg(number))
                        .toUtf8();
            QFile program(programs.filePath(u"mysqlbinlog"_s));
            if (program.open(QIODevice::WriteOnly))
                program.write(script + ending + '\n');
            program.setPermissions(QFile::ReadOwner | QFile::ExeOwner);
            qputenv("PATH", programs.path().toUtf8());
        }
        ~Saving() { qputenv("PATH", path); }
        Q_DISABLE_COPY_MOVE(Saving)

        Result<SavedTransactions> save(const QString &server = u"a"_s, const QString &master = u"b"_s)
        {
            return saveTransactions(jobs, {server, 3306}, {master, 3306}, policy, [] { return false; });
        }
        QStringList saved() const
        {
            return QDir(policy.savedTransactionsDirectory).entryList(QDir::Files | QDir::Hidden);
        }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void onlyTheOwnerCanReadWhatIsSaved()
    {
        Saving saving({3, 4, 5});
        const Result<SavedTransactions> saved = saving.save();
        QCOMPARE(saved.ok() ? QString() : QString(saved.error().message), QString());
        QCOMPARE(saved->count, 3);
        QCOMPARE(saving.saved(), QStringList{QFileInfo(saved->file).fileName()});
        for (const QString &path : {saved->file, saving.policy.savedTransactionsDirectory})
            QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));
        QFile file(saved->file);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        QVERIFY2(text.contains("--to-last-log") && (text.contains(":3-5") || text.contains("--start-position=0-1-2")),
                 text.constData());
        QVERIFY(text.contains("replay it on a copy") && text.contains("overwrite newer rows"));
        QVERIFY(!text.contains("sesame"));
    }

    void anIncompleteOutputIsAnErrorAndLeavesNoFile()
    {
        Saving saving({3, 4});
        QVERIFY(!saving.save().ok());
        QCOMPARE(saving.saved(), QStringList());
    }

    void anErrorOfTheProgramCountsWithAnyExitCode()
    {
        QVERIFY(!Saving({3, 4, 5}, "exit 1").save().ok());
        QVERIFY(!Saving({3, 4, 5}, "echo 'ERROR: Error reading packet' >&2").save().ok());
    }

    void aProgramThatIsTooOldIsNamed()
    {
        const auto saved = Saving({}, "echo 'ERROR: Master reported unrecognized MariaDB version' >&2; exit 1").save();
        QVERIFY(!saved.ok() && saved.error().message.contains(u"is too old for a:3306"));
    }

    void thePreviewTriesTheProgram()
    {
        const auto check = [](const QByteArray &ending) {
            Saving saving({}, ending);
            return checkSaving(saving.jobs, {u"a"_s, 3306}, {u"b"_s, 3306}, saving.policy);
        };
        QVERIFY(check("exit 0").valueOr(false));
        QVERIFY(!check("exit 1").ok());
    }

    void whatIsPurgedIsNamed()
    {
        Saving saving({4, 5});
        saving.fleet.with(u"a"_s, [](MemoryServer &a) {
            a.purged = setOf(a.log.first(3));
            a.log.remove(0, 3);
        });
        QVERIFY(!checkSaving(saving.jobs, {u"a"_s, 3306}, {u"b"_s, 3306}, saving.policy).ok());
        const Result<SavedTransactions> saved = saving.save();
        QCOMPARE(saved.ok() ? QString() : QString(saved.error().message), QString());
        QVERIFY(saved->count == 2 && saved->purged.endsWith(u'3'));
    }

    void aServerWithoutErrantTransactionsGetsNoFile()
    {
        Saving saving({});
        const Result<SavedTransactions> saved = saving.save(u"b"_s, u"a"_s);
        QVERIFY(saved.ok() && saved->file.isEmpty());
    }
};

BATON_TEST(TstSavingTransactions)
#include "tst_savingtransactions.moc"
