// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/plan/plan.h"
#include "server/client/client.h"
#include "tests/support/answeringservice.h"
#include "tests/support/testmain.h"

#include <QJsonDocument>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// JSON with single quotes for double ones.
static QByteArray j(const char *text)
{
    return QByteArray(text).replace('\'', '"');
}

/// What a run said and how it ended.
struct Run {
    int exit = -1;
    QString out, err;
};

static Run run(const QStringList &words, const QStringList &environment = {})
{
    QProcessEnvironment variables;
    for (const QString &one : environment)
        variables.insert(one.section(u'=', 0, 0), one.section(u'=', 1));
    Run run;
    {
        QTextStream out(&run.out);
        QTextStream err(&run.err);
        run.exit = runClient(words, variables, out, err, {{1ms, 1ms}, 300ms, 5000ms});
    }
    return run;
}

/// A port that is reserved while this lives, and that refuses connections.
class SilentPort
{
public:
    SilentPort() { m_socket.bind(QHostAddress::LocalHost); }
    QString address() const { return u"http://127.0.0.1:%1"_s.arg(m_socket.localPort()); }

private:
    QTcpSocket m_socket;
};

static const QByteArray kInstance =
    j("{'Key':{'Hostname':'db2','Port':3306},'MasterKey':{'Hostname':'db1','Port':3306}}");

class TstClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void asksAndPrints()
    {
        AnsweringService server;
        server.on(u"/api/instance/db2/3306"_s, kInstance);
        const Run done = run({u"-U"_s, server.address(), u"-c"_s, u"which-master"_s, u"-i"_s, u"db2"_s});
        QCOMPARE(done.err, QString());
        QCOMPARE(done.out, u"db1:3306\n"_s);
        QCOMPARE(done.exit, 0);
        QCOMPARE(server.asked().value(0).verb, u"GET"_s);
    }

    void aWarningOfTheServiceIsNoFailure()
    {
        AnsweringService server;
        server.on(u"/api/end-downtime/db22/3306"_s,
                  R"({"Code":"OK","Message":"","Details":{"Hostname":"db22","Port":3306}})", 200,
                  "Warning: 199 baton \"db22 is not known\"\r\n");
        const Run done = run({u"-U"_s, server.address(), u"-c"_s, u"end-downtime"_s, u"-i"_s, u"db22"_s});
        QCOMPARE(done.err, u"orchestrator-client: db22 is not known\n"_s);
        QCOMPARE(done.out, u"db22:3306\n"_s);
        QCOMPARE(done.exit, 0);
    }

    void printsJson_data()
    {
        QTest::addColumn<QString>("words");
        QTest::addColumn<QString>("path");
        QTest::addColumn<QByteArray>("response");
        QTest::addColumn<QByteArray>("printed");
        QTest::addColumn<int>("exit");
        const auto row = [](const char *words, const char *path, const char *response, const char *printed, int exit) {
            QTest::newRow(words) << QString::fromLatin1(words) << QString::fromLatin1(path) << j(response) << j(printed)
                                 << exit;
        };
        row("all-clusters-masters", "masters", "null", "[]\n", 0);
        row("all-instances", "all-instances", "{}", "", 5);
        row("instance -i db2", "instance/db2/3306", "{'Code':'ERROR','Details':{'Hostname':'db2','Port':3306}}", "", 1);
        row("which-broken-replicas -i db1", "instance-replicas/db1/3306", "[{'LastIOError':''},{'LastIOError':'gone'}]",
            "[{'LastIOError':'gone'}]\n", 0);
        row("readiness", "v2/readiness", "[{'ready':false,'text':'no'}]", "[{'ready':false,'text':'no'}]\n", 1);
        row("job -job 1", "v2/job/1", "{'id':1,'state':'running','text':'a'}",
            "{'id':1,'state':'running','text':'a'}\n", 0);
        row("job -job 2", "v2/job/2", "{'id':2,'state':'paused','text':'a'}", "{'id':2,'state':'paused','text':'a'}\n",
            1);
        row("raft-leader", "raft-leader", "'n1:10008'", "'n1:10008'\n", 0);
        row("raft-health", "raft-health", "'healthy'", "'healthy'\n", 0);
        row("raft-leader-hostname", "status", "{'Code':'OK','Details':{'IsRaftLeader':true,'Hostname':'n1'}}", "'n1'\n",
            0);
        row("last-pseudo-gtid -i db1", "last-pseudo-gtid/db1/3306", "{'Code':'OK','Details':'drop view'}",
            "'drop view'\n", 0);
        row("locate-gtid-errant -i db1", "locate-gtid-errant/db1/3306", "{'Code':'OK','Details':['bin.7']}",
            "['bin.7']\n", 0);
        row("move-up -i db2 -dry-run", "move-up/db2/3306?plan=1", "{'Code':'OK','Details':{'hash':'abc'}}",
            "{'hash':'abc'}\n", 0);
    }

    void printsJson()
    {
        QFETCH(QString, words);
        QFETCH(QString, path);
        QFETCH(QByteArray, response);
        QFETCH(QByteArray, printed);
        QFETCH(int, exit);
        AnsweringService server;
        server.on(u"/api/"_s + path, response);
        const Run done = run(QStringList{u"-U"_s, server.address(), u"--output=json"_s, u"-c"_s} + words.split(u' '));
        QCOMPARE(done.out.toUtf8(), printed);
        QCOMPARE(done.exit, exit);
        QCOMPARE(done.err.isEmpty(), exit == 0);
        QCOMPARE(server.asked().size(), 1);
    }

    void refusesJsonBeforeItSendsAChange()
    {
        AnsweringService server;
        const QStringList forget{u"-U"_s, server.address(), u"-c"_s, u"forget"_s, u"-i"_s, u"db1"_s};
        QVERIFY(run(forget + QStringList{u"-output=json"_s}).err.contains(u"forget has no JSON output"));
        QVERIFY(run(forget + QStringList{u"-output=yaml"_s}).err.contains(u"-output is text or json, not 'yaml'"));
        QCOMPARE(run(forget + QStringList{u"-output=json"_s, u"-dry-run"_s}).exit, 1);
        QCOMPARE(server.asked().size(), 0);
    }

    void takesOneEndpointAsItIs()
    {
        const Run done = run({u"-c"_s, u"which-api"_s}, {u"ORCHESTRATOR_API=https://a.example:8443/orc/"_s});
        QCOMPARE(done.out, u"https://a.example:8443/orc/api\n"_s);
        QCOMPARE(run({u"-c"_s, u"which-api"_s}).out, u"http://localhost:3000/api\n"_s);
    }

    void showsAPlanAndHasExactlyThatCarriedOut()
    {
        Plan plan;
        plan.kind = kChangeKind.toString();
        plan.summary = u"Move db3 below db2."_s;
        const QByteArray details = QJsonDocument(toJson(plan)).toJson(QJsonDocument::Compact);
        AnsweringService server;
        server
            .on(u"/api/relocate/db3/3306/db2/3306?plan=1"_s, R"({"Code":"OK","Message":"","Details":)" + details + '}')
            .on(u"/api/relocate/db3/3306/db2/3306?confirm=abc"_s,
                R"({"Code":"OK","Message":"","Details":)" + kInstance + '}');
        const QStringList order{u"-U"_s, server.address(), u"-c"_s, u"relocate"_s,
                                u"-i"_s, u"db3"_s,         u"-d"_s, u"db2"_s};
        const Run planned = run(order + QStringList{u"--dry-run"_s});
        QCOMPARE(planned.err, QString());
        QVERIFY2(planned.out.startsWith(u"Move db3 below db2.\n"_s), qPrintable(planned.out));
        const QString offered = planned.out.section(u'\n', -2, -2);
        QVERIFY2(
            offered.endsWith(u" -U "_s + server.address() + u" -c relocate -i db3 -d db2 -confirm "_s + plan.hash()),
            qPrintable(offered));
        QVERIFY2(!planned.out.contains(u"baton -c"_s), qPrintable(planned.out));
        const Run done = run(order + QStringList{u"-confirm"_s, u"abc"_s});
        QCOMPARE(done.err, QString());
        QCOMPARE(done.exit, 0);
        for (const auto &asked : server.asked())
            QCOMPARE(asked.verb, u"POST"_s); // a service without plans must not carry it out
    }

    void aPatternChoosesAmongTheReplicas()
    {
        AnsweringService server;
        server.on(u"/api/relocate-replicas/n1/3306/n4/3306?pattern=n3"_s, R"({"Code":"OK","Details":[]})");
        const QStringList order{u"-U"_s, server.address(), u"-c"_s,       u"relocate-replicas"_s,
                                u"-d"_s, u"n4"_s,          u"-pattern"_s, u"n3"_s};
        const Run moved = run(order + QStringList{u"-i"_s, u"n1"_s});
        QCOMPARE(moved.err, QString());
        QCOMPARE(moved.exit, 0);
        QCOMPARE(run(order, {u"ORCHESTRATOR_INSTANCE=n1"_s}).exit, 0);
        run(order + QStringList{u"-i"_s, u"n1"_s, u"-dry-run"_s});
        QCOMPARE(server.paths().last(), u"/api/relocate-replicas/n1/3306/n4/3306?pattern=n3&plan=1"_s);
        const Run whose = run(order);
        QVERIFY2(whose.err.contains(u"-i is missing"_s), qPrintable(whose.err));
    }

    void aPatternThatNobodyLooksAtIsRefused()
    {
        AnsweringService server;
        server.on(u"/api/search?s=orders"_s, "[]");
        const QStringList asked{u"-U"_s, server.address(), u"-pattern"_s, u"orders"_s, u"-c"_s};
        QCOMPARE(run(asked + QStringList{u"search"_s}, {u"ORCHESTRATOR_INSTANCE=n1"_s}).exit, 0);
        for (const QStringList &more :
             {QStringList{u"topology"_s, u"-alias"_s, u"x"_s}, QStringList{u"search"_s, u"-i"_s, u"x"_s}}) {
            const Run refused = run(asked + more);
            QCOMPARE(refused.exit, 1);
            QVERIFY2(refused.err.contains(u"-pattern (orders)"_s), qPrintable(refused.err));
        }
        QCOMPARE(server.asked().size(), 1);
    }

    void whoeverIsNamedIsLookedAt()
    {
        AnsweringService server;
        const auto refusal = [&server](const QStringList &words) {
            return run(QStringList{u"-U"_s, server.address(), u"-c"_s} + words).err;
        };
        QVERIFY(refusal({u"force-master-failover"_s, u"-i"_s, u"n1"_s, u"-d"_s, u"n4"_s}).contains(u" -d (n4)"_s));
        QVERIFY(refusal({u"set-read-only"_s, u"-alias"_s, u"orders"_s}).contains(u" -a (orders)"_s));
        // Empty options are ignored, and so is an alias besides the server that is meant.
        server.on(u"/api/forget/n1/3306"_s, R"({"Code":"OK","Details":null})");
        const Run done =
            run({u"-U"_s, server.address(), u"-c"_s, u"forget"_s, u"-i"_s, u"n1"_s, u"-d"_s, {}, u"-a"_s, u"orders"_s});
        QCOMPARE(done.err, QString());
        QCOMPARE(done.exit, 0);
    }

    void findsByARegularExpression()
    {
        AnsweringService server;
        server.on(u"/api/all-instances"_s,
                  j("[{'Key':{'Hostname':'db1','Port':1}},{'Key':{'Hostname':'db2','Port':1}}]"));
        const QStringList asked{u"-U"_s, server.address(), u"-c"_s, u"find"_s};
        QCOMPARE(run(asked + QStringList{u"-pattern"_s, u"^db[2-9]:"_s}).out, u"db2:1\n"_s);
        QVERIFY(run(asked).err.contains(u"-pattern is missing"_s));
        const Run wrong = run(asked + QStringList{u"-pattern"_s, u"db["_s});
        QCOMPARE(wrong.exit, 1);
        QVERIFY2(wrong.err.contains(u"\"db[\" is not a regular expression"_s), qPrintable(wrong.err));
    }

    void aStatusIsWhatTheDrawingSays()
    {
        AnsweringService server;
        const QByteArray drawn =
            R"({"Code":"OK","Details":"db1:3306         [0s,ok,rw]\n+ db11:3306 (x y) [1s,ok,ro]\n  - db:3306    [null]"})";
        const QStringList asked{u"-U"_s, server.address(), u"-c"_s, u"instance-status"_s, u"-i"_s};
        for (const auto &[name, status] :
             {std::pair(u"db1"_s, u"[0s,ok,rw]\n"_s), std::pair(u"db11"_s, u"[1s,ok,ro]\n"_s),
              std::pair(u"db"_s, u"[null]\n"_s)}) {
            server.on(u"/api/topology/%1/3306"_s.arg(name), drawn);
            QCOMPARE(run(asked + QStringList{name}).out, status);
        }
        server.on(u"/api/topology/10.0.0.1/3306"_s, drawn);
        const Run other = run(asked + QStringList{u"10.0.0.1"_s});
        QCOMPARE(other.exit, 1);
        QVERIFY2(other.err.contains(u"another name"_s), qPrintable(other.err));
    }

    void failsWhereNobodyWouldTakeOver()
    {
        AnsweringService server;
        server.on(u"/api/v2/readiness"_s, j("[{'ready':true,'text':'a: db2'},{'ready':false,'text':'b: nobody'}]"))
            .on(u"/api/v2/readiness/a"_s, j("[{'ready':true,'text':'a: db2'}]"));
        const QStringList asked{u"-U"_s, server.address(), u"-c"_s, u"readiness"_s};
        const Run all = run(asked);
        QCOMPARE(all.out, u"a: db2\nb: nobody\n"_s);
        QCOMPARE(all.err, u"orchestrator-client: 1 cluster is not ready\n"_s);
        QCOMPARE(all.exit, 1);
        QCOMPARE(run(asked + QStringList{u"-a"_s, u"a"_s}).exit, 0);
    }

    void whatHasNoPlanIsNotAskedFor()
    {
        AnsweringService server;
        for (const QString &command : {u"recover"_s, u"recover-lite"_s, u"begin-downtime"_s, u"topology"_s}) {
            const Run refused =
                run({u"-U"_s, server.address(), u"-c"_s, command, u"-i"_s, u"db3"_s, u"-r"_s, u"x"_s, u"-dry-run"_s});
            QCOMPARE(refused.exit, 1);
            QVERIFY2(refused.err.contains(u"-dry-run"_s), qPrintable(refused.err));
        }
        QVERIFY(server.asked().isEmpty());
    }

    void findsTheLeaderAmongSeveral()
    {
        AnsweringService follower, leader;
        follower.on(u"/api/leader-check"_s, "\"Not leader\"", 404);
        leader.on(u"/api/leader-check"_s, "\"OK\"").on(u"/api/masters"_s, "[]");
        const SilentPort nobody;
        const QString both = nobody.address() + u' ' + follower.address() + u' ' + leader.address();
        const Run done = run({u"-c"_s, u"all-clusters-masters"_s}, {u"ORCHESTRATOR_API="_s + both});
        QCOMPARE(done.err, QString());
        QCOMPARE(done.exit, 0);
        QCOMPARE(leader.paths(), (QStringList{u"/api/leader-check"_s, u"/api/masters"_s}));
    }

    void goesThroughAFollowerThatReachesTheLeader()
    {
        AnsweringService one, two;
        one.on(u"/api/leader-check"_s, "\"no\"", 404).on(u"/api/routed-leader-check"_s, "\"no\"", 404);
        two.on(u"/api/leader-check"_s, "\"no\"", 404).on(u"/api/routed-leader-check"_s, "\"OK\"");
        const Run done = run({u"-c"_s, u"which-api"_s, u"--api"_s, one.address() + u' ' + two.address()});
        QCOMPARE(done.out, two.address() + u"/api\n"_s);
    }

    void saysWhenNobodyLeads()
    {
        AnsweringService one;
        one.on(u"/api/leader-check"_s, "\"no\"", 404).on(u"/api/routed-leader-check"_s, "\"no\"", 503);
        const SilentPort nobody;
        const Run done = run({u"-c"_s, u"clusters"_s, u"--api"_s, one.address() + u' ' + nobody.address()});
        QCOMPARE(done.exit, 1);
        QVERIFY2(done.err.contains(u"none of the endpoints"_s) && done.err.contains(u"503"_s), qPrintable(done.err));
    }

    void triesAgainUntilThereIsJson()
    {
        AnsweringService server;
        server.on(u"/api/clusters-info"_s, "<html>starting</html>", 503)
            .on(u"/api/clusters-info"_s, "")
            .on(u"/api/clusters-info"_s, j("[{'ClusterName':'db1:3306','ClusterAlias':'a  b'}]"));
        const Run done = run({u"-U"_s, server.address(), u"-c"_s, u"clusters-alias"_s});
        QCOMPARE(done.out, u"db1:3306,a  b\n"_s); // blanks are kept
        QCOMPARE(server.asked().size(), 3);
    }

    void aChangeWhoseAnswerWasLostIsAskedForAgainByItsId()
    {
        AnsweringService server;
        const QString path = u"/api/skip-query/db2/3306"_s;
        server.on(path, {}, AnsweringService::kNone)
            .on(path, "<html>starting</html>", 503)
            .on(path, R"({"Code":"OK","Message":"","Details":{"Key":{"Hostname":"db2","Port":3306}}})");
        const Run done = run({u"-U"_s, server.address(), u"-c"_s, u"skip-query"_s, u"-i"_s, u"db2"_s});
        QCOMPARE(done.err, QString());
        QCOMPARE(done.out, u"db2:3306\n"_s);
        QCOMPARE(server.asked().size(), 3);
        QStringList verbs;
        for (const AnsweringService::Asked &one : server.asked()) {
            QVERIFY(one.id.size() > 30);
            QCOMPARE(one.id, server.asked().first().id);
            verbs << one.verb;
        }
        QCOMPARE(verbs, (QStringList{u"GET"_s, u"POST"_s, u"POST"_s}));
        run({u"-U"_s, server.address(), u"-c"_s, u"skip-query"_s, u"-i"_s, u"db2"_s});
        QVERIFY(server.asked().last().id != server.asked().first().id);
    }

    void aLongChangeIsAwaitedWhileTheServiceResponds_data()
    {
        QTest::addColumn<int>("statusOfCheck");
        QTest::addColumn<int>("exit");
        QTest::newRow("the service is up") << 200 << 0;
        QTest::newRow("only its proxy is") << 504 << 1;
    }
    void aLongChangeIsAwaitedWhileTheServiceResponds()
    {
        QFETCH(int, statusOfCheck);
        QFETCH(int, exit);
        AnsweringService server;
        const QString path = u"/api/rebuild/db2/3306"_s;
        for (int request = 0; request < 30; ++request)
            server.on(path, "The request timed out.", 504);
        server.on(path, R"({"Code":"OK","Message":"","Details":{"Key":{"Hostname":"db2","Port":3306}}})");
        server.on(u"/api/lb-check"_s, {}, statusOfCheck);
        QCOMPARE(run({u"-U"_s, server.address(), u"-c"_s, u"rebuild"_s, u"-i"_s, u"db2"_s}).exit, exit);
    }

    void aServiceThatDoesNotTellWhatItDidIsNotAskedForAChangeTwice()
    {
        AnsweringService server; // orchestrator's takes changes by GET only
        server.on(u"GET /api/graceful-master-takeover-auto/orders"_s, {}, AnsweringService::kNone);
        const Run done =
            run({u"-U"_s, server.address(), u"-c"_s, u"graceful-master-takeover-auto"_s, u"-a"_s, u"orders"_s});
        QCOMPARE(done.exit, 1);
        QVERIFY2(done.err.contains(u"the response was lost"_s), qPrintable(done.err));
        QCOMPARE(server.asked().size(), 2);
    }

    void onlyChangesHaveAnId()
    {
        AnsweringService server;
        server.on(u"/api/clusters-info"_s, "[]").on(u"/api/relocate/a/1/b/1"_s, "{}");
        run({u"-U"_s, server.address(), u"-c"_s, u"clusters"_s});
        run({u"-U"_s, server.address(), u"-c"_s, u"api"_s, u"-P"_s, u"relocate/a/1/b/1?id=mine"_s});
        run({u"-U"_s, server.address(), u"-c"_s, u"relocate"_s, u"-i"_s, u"a"_s, u"-d"_s, u"b"_s, u"-dry-run"_s});
        QStringList ids;
        for (const AnsweringService::Asked &one : server.asked())
            ids << one.id;
        QCOMPARE(ids, (QStringList{{}, u"mine"_s, {}}));
    }

    void givesUpAtLast()
    {
        const SilentPort nobody;
        const QString address = nobody.address().mid(7);
        const Run away = run({u"-U"_s, u"http://me:secret@"_s + address, u"-c"_s, u"clusters"_s});
        QCOMPARE(away.exit, 1);
        QVERIFY2(away.err.contains(address) && !away.err.contains(u"secret"_s), qPrintable(away.err));
        AnsweringService server;
        const Run unknown = run({u"-U"_s, server.address(), u"-c"_s, u"clusters"_s});
        QCOMPARE(unknown.exit, 1);
        QCOMPARE(server.asked().size(), 1); // a 404 will not change
        QVERIFY2(unknown.err.contains(u"404"_s), qPrintable(unknown.err));
        const Run encoded = run({u"-U"_s, server.address(), u"-c"_s, u"search"_s, u"-i"_s, u"a,b"_s});
        QVERIFY2(encoded.err.contains(u"search?s=a%2Cb: "_s), qPrintable(encoded.err));
    }

    void aLongTextIsNotSaidAgain()
    {
        AnsweringService server;
        const QString reason(2000, u'x');
        server.on(u"/api/ack-all-recoveries?comment="_s + reason, "no", 414);
        const Run done = run({u"-U"_s, server.address(), u"-c"_s, u"ack-all-recoveries"_s, u"-r"_s, reason});
        QCOMPARE(done.exit, 1);
        QVERIFY2(done.err.size() < 500 && done.err.contains(u"too long"_s), qPrintable(done.err));
    }

    void showsWhoItIs()
    {
        AnsweringService server;
        server.on(u"/api/clusters-info"_s, "[]");
        QCOMPARE(
            run({u"-U"_s, server.address(), u"-c"_s, u"clusters"_s, u"-b"_s, u"me:a:b"_s, u"-e"_s, u"X-User: dba"_s})
                .exit,
            0);
        QCOMPARE(server.asked().value(0).headers.value("authorization"), "Basic " + QByteArray("me:a:b").toBase64());
        QCOMPARE(server.asked().value(0).headers.value("x-user"), QByteArray("dba"));
        QCOMPARE(run({u"-c"_s, u"clusters"_s},
                     {u"ORCHESTRATOR_API="_s + server.address(), u"ORCHESTRATOR_AUTH_USER=u"_s,
                      u"ORCHESTRATOR_AUTH_PASSWORD=p"_s})
                     .exit,
                 0);
        QCOMPARE(server.asked().value(1).headers.value("authorization"), "Basic " + QByteArray("u:p").toBase64());
    }

    void saysThatCredentialsAreWanted()
    {
        AnsweringService server;
        server.on(u"/api/clusters-info"_s, "no", 401);
        const Run done = run({u"-U"_s, server.address(), u"-c"_s, u"clusters"_s, u"-b"_s, u"me:wrong"_s});
        QCOMPARE(done.exit, 1);
        QVERIFY2(done.err.contains(u"401"_s) && !done.err.contains(u"wrong"_s), qPrintable(done.err));
        QCOMPARE(server.asked().size(), 1);
    }

    void tellsErrorsOfTheService()
    {
        AnsweringService server;
        server.on(u"/api/forget/db2/3306"_s, j("{'Code':'ERROR','Message':'it  is \\\"gone\\\"','Details':null}"), 500);
        const Run done = run({u"-U"_s, server.address(), u"-c"_s, u"forget"_s, u"-i"_s, u"db2"_s});
        QCOMPARE(done.exit, 1);
        QCOMPARE(done.out, QString());
        QCOMPARE(done.err, u"orchestrator-client: it  is \"gone\"\n"_s);
    }

    void writesByPostWhereAsked()
    {
        AnsweringService server;
        const QByteArray done = j("{'Code':'OK','Message':'','Details':{'Hostname':'db2','Port':3306}}");
        server.on(u"GET /api/end-downtime/db2/3306"_s, "{}", 405).on(u"POST /api/end-downtime/db2/3306"_s, done);
        const Run ended = run({u"-U"_s, server.address(), u"-c"_s, u"end-downtime"_s, u"-i"_s, u"db2"_s});
        QCOMPARE(ended.out, u"db2:3306\n"_s);
        QCOMPARE(ended.exit, 0);
    }

    void answersRaw()
    {
        AnsweringService server;
        server.on(u"/api/any/thing?x=1"_s, "{\"Code\": \"ERROR\",\n \"Message\": \"a  b\"}", 500)
            .on(u"/api/_ping"_s, "\"OK\"");
        const Run failed = run({u"-U"_s, server.address(), u"-c"_s, u"api"_s, u"-P"_s, u"any/thing?x=1"_s});
        QCOMPARE(failed.out, u"{\"Code\":\"ERROR\",\"Message\":\"a  b\"}\n"_s);
        QCOMPARE(failed.exit, 1);
        QCOMPARE(run({u"-U"_s, server.address(), u"-c"_s, u"api"_s, u"-P"_s, u"/api/_ping"_s}).out, u"\"OK\"\n"_s);
    }

    void refusesWhatItCannotAsk()
    {
        const AnsweringService server;
        const QStringList here{u"ORCHESTRATOR_API="_s + server.address()};
        QCOMPARE(run({u"-c"_s, u"dance"_s}, here).exit, 1);
        QCOMPARE(run({}, here).exit, 1);
        QCOMPARE(run({u"-c"_s, u"api"_s}, here).exit, 1);
        QCOMPARE(run({u"-c"_s, u"forget"_s}, here).err,
                 u"orchestrator-client: -i is missing: an instance, host[:port]\n"_s);
        QCOMPARE(run({u"-x"_s, u"1"_s}, here).exit, 1);
        QCOMPARE(run({u"--help"_s}, here).exit, 0);
        QVERIFY(server.asked().isEmpty());
    }

    void saysWhenTheShapeIsWrong()
    {
        AnsweringService server;
        server.on(u"/api/masters"_s, "{}").on(u"/api/all-instances"_s, "null");
        QCOMPARE(run({u"-U"_s, server.address(), u"-c"_s, u"all-clusters-masters"_s}).exit, 5);
        QCOMPARE(run({u"-U"_s, server.address(), u"-c"_s, u"all-instances"_s}).exit, 0);
    }
};

BATON_TEST(TstClient)
#include "tst_client.moc"
