// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionlog.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <QFile>
#include <csignal>
#include <future>
#include <latch>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

using namespace baton;
using namespace baton::test;

class TstDatabase : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void nobodyElseReadsTheFile();
    void openCreatesTheFolder();
    void openSaysWhatIsWrong();
    void aStatementErrorNamesFileAndStatement();
    void twoStatementsAtOnceAreNone();
    void whatIsBoundMustFit();
    void valuesComeBackAsTheyWent();
    void transactionsCommitRollBackAndNest();
    void aCallbackMayReadAgain();
    void anyThreadMayCall();
    void aBusyFileIsWaitedFor();
    void aNewFileIsOpenedByManyAtOnce();
    void whatWasAnsweredSurvivesKill9();
};

void TstDatabase::openCreatesTheFolder()
{
    QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("a/b/store.sqlite3"));
    VERIFY_OK(Database::open(file));
    QVERIFY(QFile::exists(file));
}

void TstDatabase::openSaysWhatIsWrong()
{
    QTemporaryDir folder;
    const QString garbage = folder.filePath(QStringLiteral("garbage"));
    QFile out(garbage);
    QVERIFY(out.open(QIODevice::WriteOnly));
    out.write(QByteArray(5000, 'x'));
    out.close();
    const auto notADatabase = Database::open(garbage);
    QVERIFY(!notADatabase.ok());
    QCOMPARE(int(notADatabase.error().code), int(ErrorCode::Storage));
    QVERIFY2(notADatabase.error().message.startsWith(garbage), qPrintable(notADatabase.error().message));
    QVERIFY(notADatabase.error().message.contains(u"not an SQLite database"));

    const auto isAFolder = Database::open(folder.path());
    QVERIFY(!isAFolder.ok());
    QVERIFY2(isAFolder.error().message.contains(u"cannot be opened"), qPrintable(isAFolder.error().message));

    const auto belowAFile = Database::open(garbage + QStringLiteral("/store.sqlite3"));
    QVERIFY(!belowAFile.ok());
    QVERIFY2(belowAFile.error().message.contains(u"the directory"), qPrintable(belowAFile.error().message));

    QCOMPARE(int(Database::open({}).error().code), int(ErrorCode::InvalidArgument));
}

void TstDatabase::aStatementErrorNamesFileAndStatement()
{
    TempStore store;
    const auto wrong = store.db().write(QStringLiteral("insert into nowhere values (1)"));
    QVERIFY(!wrong.ok());
    QVERIFY(wrong.error().message.startsWith(store.file));
    QVERIFY(wrong.error().message.contains(u"insert into nowhere"));
}

void TstDatabase::twoStatementsAtOnceAreNone()
{
    TempStore store;
    const auto both = store.db().write(QStringLiteral("delete from active_node; delete from hostname_ips"));
    QVERIFY(!both.ok());
    QVERIFY2(both.error().message.contains(u"more than one"), qPrintable(both.error().message));
    QCOMPARE(store.value(QStringLiteral("select count(*) from active_node")), QStringLiteral("1"));
    VERIFY_OK(store.db().write(QStringLiteral("delete from active_node; ")));
}

void TstDatabase::whatIsBoundMustFit()
{
    TempStore store;
    const QString sql = QStringLiteral("select count(*) from active_node where anchor = ?");
    VERIFY_OK(store.db().read(sql, {1}, [](const Row &) {}));
    for (const Binds &binds : {Binds{}, Binds{1, 2}, Binds{QByteArray("1")}}) {
        const auto read = store.db().read(sql, binds, [](const Row &) {});
        QVERIFY(!read.ok());
        QVERIFY2(read.error().message.contains(u"do not fit"), qPrintable(read.error().message));
    }
}

void TstDatabase::valuesComeBackAsTheyWent()
{
    TempStore store;
    const Binds values{QString(),
                       QStringLiteral(""),
                       QString::fromUtf8("d\xC3\xBC\xF0\x9F\x90\xAC"),
                       true,
                       -7,
                       std::numeric_limits<quint64>::max(),
                       1.5,
                       QStringLiteral("12 apples"),
                       QVariant(),
                       QStringLiteral("34")};
    int rows = 0;
    VERIFY_OK(store.db().read(QStringLiteral("select ?, ?, ?, ?, ?, ?, ?, ?, ?, ?"), values, [&](const Row &row) {
        ++rows;
        QVERIFY(row.isNull(0) && row.text(0).isNull());
        QVERIFY(!row.isNull(1) && row.text(1).isEmpty());
        QCOMPARE(row.text(2), values.at(2).toString());
        QVERIFY(row.flag(3));
        QCOMPARE(row.number(4), qint64(-7));
        QCOMPARE(row.text(4), QStringLiteral("-7"));
        QCOMPARE(quint64(row.number(5)), std::numeric_limits<quint64>::max());
        QCOMPARE(row.text(6), QStringLiteral("1.5"));
        QCOMPARE(row.number(7), qint64(0));
        QVERIFY(row.isNull(8));
        QCOMPARE(row.number(9), qint64(34));
    }));
    QCOMPARE(rows, 1);
}

void TstDatabase::transactionsCommitRollBackAndNest()
{
    TempStore store;
    const auto insert = [&](const char *host) {
        return store.db().write(
            QStringLiteral("insert into hostname_ips (hostname, ipv4, ipv6, last_updated) values (?, '', '', '')"),
            {QString::fromLatin1(host)});
    };
    VERIFY_OK(store.db().transaction([&]() -> Status {
        BATON_CHECK(insert("kept"));
        return store.db().transaction([&]() -> Status {
            BATON_CHECK(insert("inner"));
            return Done{};
        });
    }));
    const Status failed = store.db().transaction([&]() -> Status {
        BATON_CHECK(insert("dropped"));
        return Error{ErrorCode::Conflict, QStringLiteral("changed my mind")};
    });
    QCOMPARE(failed.error().message, QStringLiteral("changed my mind"));
    QCOMPARE(store.value(QStringLiteral(
                 "select group_concat(hostname) from (select hostname from hostname_ips order by hostname)")),
             QStringLiteral("inner,kept"));
}

void TstDatabase::aCallbackMayReadAgain()
{
    TempStore store;
    const QString sql = QStringLiteral("select value from (select 1 as value union select 2)");
    int inner = 0;
    VERIFY_OK(store.db().read(sql, {},
                              [&](const Row &) { inner += store.db().read(sql, {}, [](const Row &) {}).valueOr(0); }));
    QCOMPARE(inner, 4);
}

void TstDatabase::anyThreadMayCall()
{
    TempStore store;
    std::atomic<int> failures = 0;
    std::vector<std::thread> threads;
    for (int t = 0; t < 4; ++t) {
        threads.emplace_back([&, t] {
            for (int i = 0; i < 50; ++i) {
                const auto done = store.db().transaction([&]() -> Status {
                    BATON_CHECK(store.db().write(
                        QStringLiteral(
                            "insert into kv_store (store_key, store_value, last_updated) values (?, '', '')"),
                        {QStringLiteral("%1-%2").arg(t).arg(i)}));
                    return Done{};
                });
                failures += !done.ok();
            }
        });
    }
    for (std::thread &thread : threads)
        thread.join();
    QCOMPARE(failures.load(), 0);
    QCOMPARE(store.value(QStringLiteral("select count(*) from kv_store")), QStringLiteral("200"));
}

void TstDatabase::aBusyFileIsWaitedFor()
{
    TempStore store;
    auto other = Database::open(store.file);
    VERIFY_OK(other);
    std::promise<void> holding;
    std::promise<void> release;
    std::thread holder([&] {
        (void)(*other)->transaction([&]() -> Status {
            holding.set_value();
            release.get_future().wait();
            return Done{};
        });
    });
    holding.get_future().wait();
    // Readers go on while another process writes …
    QCOMPARE(store.value(QStringLiteral("select count(*) from active_node")), QStringLiteral("1"));
    // … and a writer waits until it is done.
    std::thread writer([&] { (void)store.db().write(QStringLiteral("delete from active_node")); });
    release.set_value();
    holder.join();
    writer.join();
    QCOMPARE(store.value(QStringLiteral("select count(*) from active_node")), QStringLiteral("0"));
}

/// It holds access tokens; files of earlier versions were readable by all.
void TstDatabase::nobodyElseReadsTheFile()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("store.sqlite3"));
    const auto others = [&file] { return QFile::permissions(file) & (QFile::ReadOther | QFile::ReadGroup); };
    QVERIFY(Database::open(file).ok());
    QVERIFY(!others());
    QVERIFY(QFile::setPermissions(file, QFile::ReadOwner | QFile::WriteOwner | QFile::ReadGroup | QFile::ReadOther));
    QVERIFY(Database::open(file).ok());
    QVERIFY(!others());
}

/// SQLite itself does not wait where the journal's mode changes.
void TstDatabase::aNewFileIsOpenedByManyAtOnce()
{
    constexpr int kMany = 4;
    for (int round = 0; round < 40; ++round) {
        const QTemporaryDir folder;
        const QString file = folder.filePath(QStringLiteral("store.sqlite3"));
        std::latch start(kMany);
        std::vector<std::future<Status>> opened;
        for (int i = 0; i < kMany; ++i)
            opened.push_back(std::async(std::launch::async, [&]() -> Status {
                start.arrive_and_wait();
                BATON_TRY(database, Database::open(file));
                return database->transaction([&]() -> Status {
                    BATON_CHECK(database->write(QStringLiteral("create table if not exists t (a)")));
                    return Done{};
                });
            }));
        for (auto &one : opened) {
            const Status status = one.get();
            VERIFY_OK(status);
        }
    }
}

void TstDatabase::whatWasAnsweredSurvivesKill9()
{
    QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("store.sqlite3"));
    for (int round = 0; round < 3; ++round) {
        int answered[2];
        QCOMPARE(pipe(answered), 0);
        const pid_t child = fork();
        QVERIFY(child >= 0);
        if (child == 0) { // submits decisions without end, and reports each one that was acknowledged
            auto database = Database::open(file);
            if (!database.ok() || !migrate(**database).ok())
                _exit(1);
            StoreDecisionLog log(**database);
            for (int i = round * 1000000;; ++i) {
                const auto outcome =
                    log.submit(decision::putTag(QStringLiteral("me"), at(0), key("db1"), QString::number(i), {}));
                if (!outcome.applied() || write(answered[1], &i, sizeof i) != sizeof i)
                    _exit(2);
            }
        }
        QList<int> promised;
        for (int i = 0; promised.size() < 40 + round * 7 && read(answered[0], &i, sizeof i) == sizeof i;)
            promised.append(i);
        QCOMPARE(kill(child, SIGKILL), 0);
        close(answered[1]);
        for (int i = 0; read(answered[0], &i, sizeof i) == sizeof i;)
            promised.append(i);
        close(answered[0]);
        int status = 0;
        waitpid(child, &status, 0);
        QVERIFY(WIFSIGNALED(status));

        auto database = Database::open(file);
        VERIFY_OK(database);
        VERIFY_OK(migrate(**database));
        for (const int number : promised) {
            const auto rows =
                (*database)->read(QStringLiteral("select 1 from database_instance_tags where tag_name = ?"),
                                  {QString::number(number)}, [](const Row &) {});
            QCOMPARE(rows.valueOr(-1), 1);
        }
        QVERIFY(promised.size() >= 40);
    }
}

BATON_TEST(TstDatabase)
#include "tst_database.moc"
