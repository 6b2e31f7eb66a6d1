// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientcommands.h"
#include "server/client/clientprinters.h"
#include "tests/support/testmain.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>

using namespace baton;
using namespace Qt::StringLiterals;

/// JSON with single quotes for double ones.
static QByteArray j(const char *text)
{
    return QByteArray(text).replace('\'', '"');
}

static const QByteArray kRunning = j(
    "{'Key':{'Hostname':'db2','Port':3306},'MasterKey':{'Hostname':'db1','Port':3306},"
    "'ReplicationIOThreadState':1,'ReplicationSQLThreadState':1,'GtidErrant':'u:1','LastIOError':'\\\"\\\"','LastSQLError':''}");
static const QByteArray kStopped =
    j("{'Key':{'Hostname':'::1','Port':3306},'MasterKey':{'Hostname':'','Port':0},"
      "'ReplicationIOThreadState':0,'ReplicationSQLThreadState':0,'GtidErrant':'','LastSQLError':'duplicate'}");

class TstClientCommands : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void makesPaths_data()
    {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("path");
        QTest::newRow("plain") << u"masters"_s << u"masters"_s;
        QTest::newRow("an instance") << u"instance/{i}"_s << u"instance/%3A%3A1/3307"_s;
        QTest::newRow("two") << u"relocate/{i}/{d}"_s << u"relocate/%3A%3A1/3307/db2/3306"_s;
        QTest::newRow("the cluster by alias") << u"topology/{c}"_s << u"topology/a%2Fb%20c"_s;
        QTest::newRow("texts") << u"begin-downtime/{i}/{o}/{r}/{u}"_s
                               << u"begin-downtime/%3A%3A1/3307/me/50%25%20%26%20more/10m"_s;
        QTest::newRow("queries") << u"tag/{i}?tag={t}"_s << u"tag/%3A%3A1/3307?tag=a%3Db%2Cc"_s;
        QTest::newRow("as typed") << u"search?s={I}"_s << u"search?s=%5B%3A%3A1%5D%3A3307"_s;
        QTest::newRow("what may be missing") << u"x/{c}/{l?}"_s << u"x/a%2Fb%20c"_s;
        QTest::newRow("the first that can be made") << u"c/{a}|i/{i}"_s << u"c/a%2Fb%20c"_s;
        QTest::newRow("the one that can be made") << u"c/{q}|i/{d}"_s << u"i/db2/3306"_s;
        QTest::newRow("a query that may be missing") << u"x/{d}?pattern={q?}"_s << u"x/db2/3306"_s;
        QTest::newRow("a query that is there") << u"x/{d}?pattern={p?}"_s << u"x/db2/3306?pattern=db%5B23%5D"_s;
        QTest::newRow("two queries") << u"x/{i}?pattern={p?}&below={D?}"_s
                                     << u"x/%3A%3A1/3307?pattern=db%5B23%5D&below=db2%3A3306"_s;
        QTest::newRow("only the second query")
            << u"x/{i}?tag={k?}&below={D?}"_s << u"x/%3A%3A1/3307?below=db2%3A3306"_s;
        QTest::newRow("what may be missing and is there") << u"y/{o?}"_s << u"y/me"_s;
    }

    void makesPaths()
    {
        QFETCH(QString, pattern);
        ClientArguments arguments;
        arguments.instance = u"[::1]:3307"_s;
        arguments.destination = u"db2"_s;
        arguments.alias = u"a/b c"_s;
        arguments.owner = u"me"_s;
        arguments.reason = u"50% & more"_s;
        arguments.tag = u"a=b,c"_s;
        arguments.pattern = u"db[23]"_s;
        const auto path = clientPath(pattern, arguments);
        QVERIFY2(path.ok(), path.ok() ? "" : qPrintable(path.error().message));
        QTEST(*path, "path");
    }

    /// `-D` counts for every server that is named.
    void aPortThatIsNotNamedIsTheUsualOne()
    {
        ClientArguments arguments;
        arguments.instance = u"db1"_s;
        arguments.destination = u"db2"_s;
        arguments.defaultPort = u"3307"_s;
        QCOMPARE(clientPath(u"relocate/{i}/{d}"_s, arguments).valueOr({}), u"relocate/db1/3307/db2/3307"_s);
    }

    void namesWhatIsMissing()
    {
        const ClientArguments none;
        QCOMPARE(clientPath(u"topology/{c}"_s, none).error().message, u"-a or -i is missing: a cluster"_s);
        QCOMPARE(clientPath(u"x/{t}"_s, none).error().message, u"-t is missing"_s);
        QCOMPARE(clientPath(u"search?s={I}"_s, none).error().message, u"-i is missing"_s);
        ClientArguments unset; // -u "$UNSET" is no downtime of ten minutes
        unset.duration.clear();
        QCOMPARE(clientPath(u"x/{u}"_s, unset).error().message, u"-u is missing"_s);
        QVERIFY(clientPath(u"x/{d}"_s, none).error().message.startsWith(u"-d is missing"_s));
        QCOMPARE(*clientPath(u"downtimed/{c?}"_s, none), u"downtimed"_s);
        QCOMPARE(clientPath(u"c/{a}|i/{I}"_s, none).error().message, u"-i is missing"_s);
    }

    void aDelayIsSecondsOrATime()
    {
        const auto path = [](const QString &seconds, const QString &duration) {
            ClientArguments arguments;
            arguments.seconds = seconds;
            arguments.durationIsTyped = !duration.isEmpty();
            if (arguments.durationIsTyped)
                arguments.duration = duration;
            const auto made = clientPath(u"delay/{S}"_s, arguments);
            return made ? *made : QString(made.error().message);
        };
        QCOMPARE(path(u"30"_s, {}), u"delay/30"_s);
        QCOMPARE(path(u"2h"_s, {}), u"delay/7200"_s);
        QCOMPARE(path({}, u"10m"_s), u"delay/600"_s);
        QVERIFY(path({}, {}).startsWith(u"-S is missing"_s));
        QVERIFY(path(u"soon"_s, {}).contains(u"\"soon\""_s));
    }

    void refusesWhatWouldNotArrive()
    {
        ClientArguments arguments;
        arguments.instance = u"db1"_s;
        arguments.owner = u"anna"_s;
        for (const QString &dots : {u"."_s, u".."_s}) {
            arguments.reason = dots;
            const auto path = clientPath(u"begin-downtime/{i}/{o}/{r}/{u}"_s, arguments);
            QVERIFY(!path);
            QVERIFY2(path.error().message.startsWith(u"-r cannot be \"%1\""_s.arg(dots)),
                     qPrintable(path.error().message));
            QCOMPARE(*clientPath(u"ack-all-recoveries?comment={r}"_s, arguments),
                     u"ack-all-recoveries?comment="_s + dots);
        }
        arguments.reason = u"..."_s;
        QCOMPARE(*clientPath(u"x/{r}"_s, arguments), u"x/..."_s);
    }

    void prints_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QByteArray>("answer");
        QTest::addColumn<QString>("printed"); // lines joined by |; ! for a wrong shape
        const QByteArray both = '[' + kRunning + ',' + kStopped + ']';
        const auto row = [](const char *command, const QByteArray &answer, const QString &printed) {
            QTest::addRow("%s %s", command, answer.left(20).constData())
                << QString::fromLatin1(command) << answer << printed;
        };
        row("topology", "\"a  [x]\\nb\"", u"a  [x]\nb"_s);
        row("delay-replication", "30", u"30"_s);
        row("forget", "null", QString());
        row("instance", kRunning, u"db2:3306"_s);
        row("history", j("[{'at':'2026-03-01T12:00:00.000Z','server':'db1:3306','what':'recovery','text':'a b'}]"),
            u"2026-03-01 12:00:00\tdb1:3306\trecovery\ta b"_s);
        row("discover", j("{'Hostname':'db2','Port':3306}"), u"db2:3306"_s);
        row("which-master", kRunning, u"db1:3306"_s);
        row("which-master", kStopped, QString());
        row("which-replicas", both, u"db2:3306|::1:3306"_s);
        row("which-replicas", "null", QString());
        row("which-replicas", "{}", u"!"_s);
        row("which-broken-replicas", both, u"::1:3306"_s);
        row("which-cluster-osc-running-replicas", both, u"db2:3306"_s);
        row("is-replicating", kRunning, u"db2:3306"_s);
        row("is-replicating", kStopped, QString());
        row("is-replication-stopped", kStopped, u"::1:3306"_s);
        row("which-gtid-errant", kRunning, u"u:1"_s);
        row("relocate", kRunning, u"db2:3306<db1:3306"_s);
        row("can-replicate-from", "\"\"", QString());
        row("can-replicate-from", j("{'Hostname':'db2','Port':3306}"), u"db2:3306"_s);
        row("clusters", j("[{'ClusterName':'a','ClusterAlias':'x'},{'ClusterName':'b','ClusterAlias':'b'}]"), u"a|b"_s);
        row("clusters-alias", j("[{'ClusterName':'a','ClusterAlias':'x'}]"), u"a,x"_s);
        row("which-cluster", j("{'ClusterName':'a','ClusterAlias':'x'}"), u"a"_s);
        row("which-cluster-alias", j("{'ClusterName':'a','ClusterAlias':'x'}"), u"x"_s);
        row("dominant-dc", j("[{'DataCenter':'w'},{'DataCenter':'e'},{'DataCenter':'w'}]"), u"w"_s);
        row("dominant-dc", "[]", QString());
        row("submit-masters-to-kv-stores", j("[{'Key':'k','Value':'v:1'}]"), u"k:v:1"_s);
        row("explain", j("{'summary':'a','text':'a\\nb\\n'}"), u"a\nb"_s);
        row("explain", j("{'summary':'a'}"), u"!"_s);
        row("in-maintenance", "\"db2:3306\"", u"db2:3306"_s);
        row("in-maintenance", "\"\"", QString());
        row("which-lost-in-recovery",
            j("[{'Key':{'Hostname':'a','Port':1},'DowntimeReason':'lost-in-recovery'},{'Key':{'Hostname':'b','Port':1}}]"),
            u"a:1"_s);
        row("bulk-promotion-rules", j("[{'Hostname':'a','Port':1,'PromotionRule':'prefer'}]"), u"a:1 prefer"_s);
        row("tags", j("['a=1','b=']"), u"a=1|b="_s);
        row("restart-replica-statements", j("['stop;']"), u"[\"stop;\"]"_s);
        row("graceful-master-takeover", j("{'SuccessorKey':{'Hostname':'db3','Port':1}}"), u"db3:1"_s);
        row("replication-analysis",
            j("[{'AnalyzedInstanceKey':{'Hostname':'db1','Port':1},'ClusterDetails':{'ClusterName':'c'},'Analysis':'DeadMaster'},"
              "{'AnalyzedInstanceKey':{'Hostname':'db2','Port':1},'ClusterDetails':{'ClusterName':'c'},'Analysis':'NoProblem',"
              "'StructureAnalysis':['ErrantGTIDStructureWarning','x']}]"),
            u"db1:1 (cluster c): DeadMaster|db2:1 (cluster c): ErrantGTIDStructureWarning"_s);
    }

    void prints()
    {
        QFETCH(QString, command);
        QFETCH(QByteArray, answer);
        QFETCH(QString, printed);
        const CommandSpec *row = findClientCommand(command);
        QVERIFY(row);
        const QJsonValue payload = QJsonDocument::fromJson('[' + answer + ']').array().first();
        const auto lines = printedLines(*row, payload, {});
        QCOMPARE(lines ? lines->join(u'|') : u"!"_s, printed);
    }

    void everyCommandOfTheBackendIsHereOrSaysWhereItIs()
    {
        QFile file(QStringLiteral(BATON_DOCS) + u"/reference/client.md"_s);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString manual = QString::fromUtf8(file.readAll());
        for (const CommandSpec &spec : commandSpecs()) {
            if (!spec.isLocal())
                continue;
            for (const QString &name : spec.names()) {
                const QString meant = clientCommandName(name);
                QVERIFY2(findCommand(meant) == &spec, qPrintable(name));
                QVERIFY2(bool(findClientCommand(meant))
                             != manual.section(u"need the backend"_s, 1).contains(u'`' + meant + u'`'),
                         qPrintable(name));
            }
        }
    }

    /// orchestrator's client has these as commands of their own, and its service has their paths.
    void aSynonymOfTheClientKeepsItsPath()
    {
        QCOMPARE(findClientCommand(clientCommandName(u"detach-slave"_s))->remote.request, "detach-replica/{i}");
        QCOMPARE(findClientCommand(clientCommandName(u"detach-slave-master-host"_s))->remote.request,
                 "detach-replica-master-host/{i}");
    }

    void saysWhyThereIsNoSuchCommand()
    {
        QVERIFY(unknownCommand(u"rematch"_s).message.endsWith(u"baton -config FILE -c rematch"_s));
        QVERIFY(unknownCommand(u"topolgy"_s).message.contains(u"did you mean topology?"_s));
        QVERIFY(unknownCommand(u"dance"_s).message.contains(u"\"dance\""_s));
    }
};

BATON_TEST(TstClientCommands)
#include "tst_clientcommands.moc"
