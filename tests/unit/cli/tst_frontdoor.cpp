// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/frontdoor.h"
#include "server/config/settings.h"
#include "server/core/clock.h"
#include "server/core/log.h"
#include "server/store/sql/database.h"
#include "tests/support/testmain.h"

#include <QTemporaryDir>
#include <QTextStream>

using namespace baton;
using namespace Qt::StringLiterals;

/// What a run said and how it ended.
struct Run {
    int exit = -1;
    QString out, err;
    QStringList fatal, errors;
};

class TstFrontDoor : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    QString m_config;
    SystemClock m_clock;
    int m_served = 0;
    QString m_listenAddress;
    bool m_discovery = false;
    Result<Server> m_answer = Error{ErrorCode::Unreachable, u"connection refused"_s, 2003};

    Run run(const QStringList &words)
    {
        Run run;
        setLogSink([&run](LogLevel level, const QString &text) {
            if (level == LogLevel::Fatal)
                run.fatal << text;
            if (level == LogLevel::Error)
                run.errors << text;
        });
        {
            QTextStream out(&run.out);
            QTextStream err(&run.err);
            const CliPorts ports{[this](const Settings &settings, const Arguments &arguments) {
                                     m_listenAddress = settings.listenAddress;
                                     ++m_served;
                                     m_discovery = arguments.discovery;
                                     return 42;
                                 },
                                 [this](const Settings &, const InstanceKey &) { return m_answer; },
                                 {},
                                 m_clock};
            run.exit = runBaton(words, {out, err}, ports);
        }
        setLogSink({});
        return run;
    }

    Server answeringServer() const
    {
        Server server;
        server.instance.key = {u"db1"_s, 3306};
        server.instance.version = ServerVersion::parse(u"10.11.6-MariaDB"_s);
        server.everSeen = true;
        server.observation.contact = Contact::Answered;
        server.observation.lastSeenWall = server.observation.lastCheckedWall = m_clock.wall();
        return server;
    }

    Run command(const QStringList &words) { return run(QStringList{u"-config"_s, m_config} + words); }

    QString written(const QString &name, const QByteArray &text)
    {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::WriteOnly) && file.write(text) == text.size() ? file.fileName() : QString();
    }

private Q_SLOTS:
    void init()
    {
        const QByteArray store = m_folder.filePath(u"store.sqlite3"_s).toUtf8();
        m_config = written(u"conf.json"_s, "{\"BackendDB\": \"sqlite\", \"SQLite3DataFile\": \"" + store + "\"}");
        m_served = 0;
    }

    void theServiceStartsAsUsersNotesHaveIt()
    {
        QCOMPARE(run({u"-c"_s, m_config}).exit, 42);
        QCOMPARE(run({u"-c"_s, m_config, u"-http"_s, u"3001"_s}).exit, 42);
        QCOMPARE(m_listenAddress, u"127.0.0.1:3001"_s);
        QCOMPARE(command({u"-http"_s, u"127.0.0.1:3002"_s, u"http"_s}).exit, 42);
        QCOMPARE(m_listenAddress, u"127.0.0.1:3002"_s);
        QCOMPARE(command({u"-http"_s, u"70000"_s}).fatal, QStringList{u"-http is a port or host:port, not '70000'"_s});
        QCOMPARE(run({u"-c"_s, u"clusters"_s, u"-c"_s, m_config}).exit, 0);
        QCOMPARE(m_served, 3);
    }

    void hooksAreListed()
    {
        m_config = written(
            u"hooks.json"_s,
            "{\"BackendDB\": \"sqlite\", \"SQLite3DataFile\": \":memory:\", \"PreFailoverProcesses\": [\"true\"]}");
        QCOMPARE(command({u"hooks"_s}).out, u"PreFailoverProcesses: true\n"_s);
        QCOMPARE(command({u"hooks"_s, u"--try=postfailoverprocesses"_s}).out,
                 u"PostFailoverProcesses has no commands.\n"_s);
        const Run misspelt = command({u"hooks"_s, u"--try"_s, u"PreFailoverProcess"_s});
        QCOMPARE(misspelt.exit, 2);
        QVERIFY2(misspelt.err.contains(u"PreFailoverProcesses"), qPrintable(misspelt.err));
        QCOMPARE(command({u"hooks"_s, u"--try"_s}).exit, 2);
    }

    void helpNeedsNoConfiguration()
    {
        QCOMPARE(run({u"-config"_s, m_folder.filePath(u"none.json"_s), u"help"_s, u"hooks"_s}).exit, 0);
    }

    void debugIsFollowed_data()
    {
        QTest::addColumn<QString>("debug");
        QTest::addColumn<QString>("line");
        QTest::addColumn<bool>("tells");
        QTest::newRow("a command does not report by itself") << u"false"_s << u"-c clusters"_s << false;
        QTest::newRow("when asked") << u"true"_s << u"-c clusters"_s << true;
        QTest::newRow("unless -quiet") << u"true"_s << u"-quiet -c clusters"_s << false;
        QTest::newRow("by the flag") << u"false"_s << u"-debug -c clusters"_s << true;
        QTest::newRow("by the other flag") << u"false"_s << u"-verbose -c clusters"_s << true;
        QTest::newRow("the service always does") << u"false"_s << u"http"_s << true;
        QTest::newRow("the service unless -quiet") << u"true"_s << u"-quiet http"_s << false;
    }
    void debugIsFollowed()
    {
        QFETCH(QString, debug);
        QFETCH(QString, line);
        QFETCH(bool, tells);
        const QString config = written(u"debug.json"_s,
                                       uR"({"BackendDB": "sqlite", "SQLite3DataFile": "%1", "Debug": %2})"_s
                                           .arg(m_folder.filePath(u"store.sqlite3"_s), debug)
                                           .toUtf8());
        QCOMPARE(run(QStringList{u"-config"_s, config} + line.split(u' ')).exit, line.endsWith(u"http") ? 42 : 0);
        QStringList lines;
        setLogSink([&lines](LogLevel, const QString &text) { lines << text; });
        logInfo(u"what happens"_s);
        setLogSink({});
        QCOMPARE(!lines.isEmpty(), tells);
    }

    void exitCodes_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<int>("exit");
        QTest::addColumn<QString>("out"); // the beginning
        QTest::addColumn<QString>("err"); // the beginning
        QTest::addColumn<QString>("fatal");
        const auto none = QString();
        QTest::newRow("no words") << none << 0 << u"Usage:"_s << none << none;
        QTest::newRow("unknown flag") << u"-colour red"_s << 2 << none
                                      << u"there is no flag -colour\nbaton -h lists the flags\n"_s << none;
        QTest::newRow("-h") << u"-h"_s << 0 << none << u"Usage:\n  baton status"_s << none;
        QTest::newRow("a word nobody knows")
            << u"hepl"_s << 2 << none << u"There is nothing called 'hepl'; did you mean help?\nUsage:"_s << none;
        QTest::newRow("a command behind a flag")
            << u"-quiet topology"_s << 2 << none
            << u"topology must be the first word, or follow -c: baton -c topology"_s << none;
        QTest::newRow("a word too many") << u"http now"_s << 2 << none << u"http is followed by flags, not by 'now'"_s
                                         << none;
        QTest::newRow("a reason without quotes") << u"-c begin-downtime -reason b c"_s << 2 << none
                                                 << u"'c' belongs to no flag of -c begin-downtime"_s << none;
        QTest::newRow("flags behind http") << u"http -noop"_s << 42 << none << none << none;
        QTest::newRow("an unknown flag behind http")
            << u"http -nop"_s << 2 << none << u"there is no flag -nop"_s << none;
        QTest::newRow("help") << u"help"_s << 0 << u"Commands "_s << none << none;
        QTest::newRow("-c help") << u"-c help"_s << 0 << u"Commands "_s << none << none;
        QTest::newRow("help TOPIC") << u"help clusters"_s << 0 << u"clusters:\n  Names of all clusters."_s << none
                                    << none;
        QTest::newRow("help without -c") << u"help api"_s << 0 << u"api:\n  The raw response"_s << none << none;
        QTest::newRow("help by synonym") << u"help which-slaves"_s << 0 << u"which-slaves:\n  The"_s << none << none;
        QTest::newRow("help of what is not")
            << u"help dance"_s << 0 << u"dance:\n"_s << u"There is no command 'dance'; did you mean fence?"_s << none;
        QTest::newRow("help of what is misspelt") << u"help tpology"_s << 0 << u"tpology:\n"_s
                                                  << u"There is no command 'tpology'; did you mean topology?"_s << none;
        QTest::newRow("-c CMD help") << u"-c topology help"_s << 0 << u"topology:\n  Draw"_s << none << none;
        QTest::newRow("unknown command") << u"-c clustres"_s << 1 << none << none << u"did you mean clusters?"_s;
        QTest::newRow("dump-config") << u"-c dump-config"_s << 0 << u"{\"Debug\":false,"_s << none << none;
        QTest::newRow("a command that needs no service, as a word")
            << u"dump-config"_s << 0 << u"{\"Debug\":false,"_s << none << none;
        QTest::newRow("such a word among flags")
            << u"-quiet test-webhooks --pattern chat"_s << 1 << none << none << u"No webhook can be used"_s;
        QTest::newRow("such a word beside -c") << u"-c clusters test-webhooks"_s << 2 << none
                                               << u"'test-webhooks' belongs to no flag of -c clusters"_s << none;
        QTest::newRow("redeploy") << u"-c redeploy-internal-db"_s << 0 << u"Redeployed internal db"_s << none << none;
        QTest::newRow("custom-command") << u"-c custom-command"_s << 1 << none << none << u"agent"_s;
        QTest::newRow("continuous") << u"-c continuous"_s << 42 << none << none << none;
        QTest::newRow("-s and -d") << u"-c clusters -s a -d b"_s << 1 << none << none << u"-s and -d"_s;
        QTest::newRow("promotion rule") << u"-promotion-rule maybe -c clusters"_s << 1 << none << none << u"maybe"_s;
        QTest::newRow("clusters, no servers") << u"-c clusters"_s << 0 << u"\n"_s << none << none;
        QTest::newRow("with the word cli") << u"-c clusters cli"_s << 0 << u"\n"_s << none << none;
        QTest::newRow("no such instance")
            << u"-c which-instance -i a:1"_s << 1 << none << none << u"Instance not found: a:1"_s;
        QTest::newRow("no instance at all") << u"-c which-instance -i a:b:c:"_s << 1 << none << none << u"a:b:c:"_s;
        QTest::newRow("discover fails") << u"-c discover -i a:1"_s << 1 << none << none << u"connection refused"_s;
        QTest::newRow("version") << u"-version"_s << 0 << u"0."_s << none << none;
        QTest::newRow("a verb without its cluster")
            << u"switchover --yes"_s << 2 << none << u"Usage: baton switchover CLUSTER"_s << none;
        QTest::newRow("a verb with two operands")
            << u"switchover shop db2"_s << 2 << none << u"Usage: baton switchover CLUSTER"_s << none;
        QTest::newRow("a flag of another verb")
            << u"switchover shop --accept-loss"_s << 2 << none << u"switchover has no flag --accept-loss"_s << none;
        QTest::newRow("a flag as a value")
            << u"pause shop --reason --dry-run"_s << 2 << none << u"flag needs a value: --reason"_s << none;
        QTest::newRow("a flag of verbs with -c")
            << u"-c rejoin --to db2"_s << 2 << none << u"there is no flag -to"_s << none;
        QTest::newRow("grants") << u"grants mariadb --user me"_s << 0 << u"-- What"_s << none << none;
        QTest::newRow("grants of what is not")
            << u"grants oracle"_s << 1 << none << u"no grants are known for 'oracle'"_s << none;
        QTest::newRow("config without more") << u"config"_s << 2 << none << u"config is followed by"_s << none;
        QTest::newRow("config sample") << u"config --print-sample"_s << 0 << u"{"_s << none << none;
    }

    void exitCodes()
    {
        QFETCH(QString, line);
        QFETCH(QString, out);
        QFETCH(QString, err);
        QFETCH(QString, fatal);
        const Run result = command(line.split(u' ', Qt::SkipEmptyParts));
        QTEST(result.exit, "exit");
        QVERIFY2(result.out.startsWith(out) && (!out.isEmpty() || result.out.isEmpty()), qPrintable(result.out));
        QVERIFY2(result.err.startsWith(err) && (!err.isEmpty() || result.err.isEmpty()), qPrintable(result.err));
        QCOMPARE(result.fatal.size(), fatal.isEmpty() ? 0 : 1);
        QVERIFY2(result.fatal.join(u' ').contains(fatal), qPrintable(result.fatal.join(u' ')));
    }

    void configurationIsReadFirst()
    {
        const Run missing = run({u"-config"_s, m_folder.filePath(u"none.json"_s), u"-c"_s, u"clusters"_s});
        QCOMPARE(missing.exit, 1);
        QVERIFY(missing.fatal.value(0).contains(u"none.json"_s));
        QCOMPARE(run({u"-config"_s, m_folder.filePath(u"none.json"_s), u"-version"_s}).exit, 0);
    }

    void raftRefusesCommands()
    {
        const QByteArray store = m_folder.filePath(u"store.sqlite3"_s).toUtf8();
        m_config = written(u"raft.json"_s,
                           "{\"BackendDB\": \"sqlite\", \"SQLite3DataFile\": \"" + store
                               + "\", \"RaftEnabled\": true, \"RaftDataDir\": \"/tmp\"}");
        const Run refused = command({u"-c"_s, u"clusters"_s});
        QCOMPARE(refused.exit, 1);
        QVERIFY2(refused.fatal.value(0).contains(u"RaftEnabled"_s), qPrintable(refused.fatal.join(u' ')));
        QCOMPARE(command({u"-ignore-raft-setup"_s, u"-c"_s, u"clusters"_s}).exit, 0);
    }

    void servesWithItsArguments()
    {
        QCOMPARE(command({u"-discovery=false"_s, u"http"_s}).exit, 42);
        QVERIFY(!m_discovery);
        QCOMPARE(command({u"serve"_s}).exit, 42);
        QVERIFY(m_discovery);
        QCOMPARE(m_served, 2);
    }

    void unknownOnesAreNamed_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<int>("exit");
        QTest::addColumn<QString>("fatal");
        QTest::addColumn<QString>("error");
        const QString none, similar = u"Instance not found: db2:3306; did you mean db1:3306?"_s;
        QTest::newRow("forget") << u"-c forget -i db2"_s << 1 << similar << none;
        QTest::newRow("candidate") << u"-c get-candidate-replica -i db2"_s << 1 << similar << none;
        QTest::newRow("readiness") << u"-c readiness -i db2"_s << 1 << similar << none;
        QTest::newRow("a cluster") << u"-c topology -i orders"_s << 1
                                   << u"Instance not found: orders:3306; orders is a cluster: -alias orders"_s << none;
        QTest::newRow("a rule") << u"-c register-candidate -i db2"_s << 0 << none
                                << u"db2:3306 is not known; did you mean db1:3306?"_s;
        QTest::newRow("a pool") << u"-c submit-pool-instances -pool readers -i db1,db2"_s << 0 << none
                                << u"db2:3306 is not known; did you mean db1:3306?"_s;
        QTest::newRow("all") << u"-c which-downtimed-instances"_s << 0 << none << none;
        QTest::newRow("no text")
            << u"-c which-downtimed-instances -i db1:x"_s << 1
            << u"\"db1:x\" names no server: the port \"x\" is not a number; write host, host:port or "
               "[address]:port"_s
            << none;
        QTest::newRow("a length")
            << u"-c begin-downtime -i db1 -reason x -duration 2hours"_s << 1
            << u"Cannot parse simple time: 2hours. Write a number and s, m, h, d or w, as 2h (-duration)"_s << none;
    }
    void unknownOnesAreNamed()
    {
        QFETCH(QString, line);
        m_answer = answeringServer();
        QCOMPARE(command({u"-c"_s, u"discover"_s, u"-i"_s, u"db1"_s}).exit, 0);
        m_answer = Error{ErrorCode::Unreachable, u"connection refused"_s, 2003};
        const auto store = Database::open(m_folder.filePath(u"store.sqlite3"_s));
        QVERIFY(store.ok());
        QVERIFY(
            (*store)->write(u"replace into cluster_alias (cluster_name, alias) values ('db1:3306', 'orders')"_s).ok());
        const Run result = command(line.split(u' '));
        QTEST(result.exit, "exit");
        QTEST(result.fatal.join(u'\n'), "fatal");
        QTEST(result.errors.join(u'\n'), "error");
    }

    void aReasonHasToSaySomething()
    {
        m_answer = answeringServer();
        QCOMPARE(command({u"-c"_s, u"discover"_s, u"-i"_s, u"db1.example:3306"_s}).exit, 0);
        const Run blank = command({u"-c"_s, u"begin-downtime"_s, u"-i"_s, u"db1"_s, u"-reason"_s, u" "_s});
        QCOMPARE(blank.exit, 1);
        QVERIFY2(blank.fatal.value(0).contains(u"--reason"_s), qPrintable(blank.fatal.value(0)));
    }

    void discoverKeepsWhatAnswered()
    {
        m_answer = answeringServer();
        const Run discovered = command({u"-c"_s, u"discover"_s, u"-i"_s, u"db1.example:3306"_s});
        QCOMPARE(discovered.exit, 0);
        QCOMPARE(discovered.out, u"db1:3306\n"_s);
        QCOMPARE(command({u"-c"_s, u"clusters"_s}).out, u"db1:3306\n"_s);
        QCOMPARE(command({u"-c"_s, u"which-instance"_s, u"-i"_s, u"b1"_s}).out, u"db1:3306\n"_s);
        // By an address that is in no record: the server there tells its own name.
        for (const QString &other : {u"which-instance"_s, u"which-cluster"_s, u"end-downtime"_s})
            QCOMPARE(command({u"-c"_s, other, u"-i"_s, u"192.0.2.7"_s}).out, u"db1:3306\n"_s);
        QCOMPARE(command({u"-c"_s, u"forget"_s, u"-i"_s, u"192.0.2.7"_s}).out, u"db1:3306\n"_s);
        QCOMPARE(command({u"-c"_s, u"clusters"_s}).out, u"\n"_s);
        const Run again = command({u"-c"_s, u"forget"_s, u"-i"_s, u"db1"_s});
        QCOMPARE(again.exit, 1);
        QVERIFY(again.fatal.value(0).contains(u"db1:3306"_s));
    }
};

BATON_TEST(TstFrontDoor)
#include "tst_frontdoor.moc"
