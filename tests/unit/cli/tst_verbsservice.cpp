// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assessment.h"
#include "model/json/clusterjson.h"
#include "model/text/quotedtext.h"
#include "server/cli/verbs/service.h"
#include "tests/support/timejumps.h"
#include "tests/unit/cli/verbsharness.h"
#include "tests/unit/config/configfiles.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// How a verb finds the service and a server, and `baton explain`.
class TstVerbsService : public QObject
{
    Q_OBJECT

    static constexpr auto kLogin =
        R"("AuthenticationMethod": "basic", "HTTPAuthUser": "dba", "HTTPAuthPassword": "secret")";

    static Assessment detachedMaster()
    {
        return {{{.severity = ClusterState::Warning,
                  .what = {u"old-master-detached", {u"db0:3306"_s}},
                  .commands = {{u"rejoin"_s, keyOf(u"db0"_s)}}}}};
    }
    /// Of the cluster shop, whose master is db1.
    static QByteArray explanation(const QString &summary, const Assessment &assessment = {})
    {
        return VerbSite::bytes(
            QJsonObject{{u"summary"_s, summary},
                        {u"cluster"_s, VerbSite::parsed(toJson(ClusterInfo{u"db1:3306"_s, u"shop"_s, {}}))},
                        {u"assessment"_s, toJson(assessment)},
                        {u"nextSteps"_s, nextStepsJson(assessment)},
                        {u"text"_s, u"The evidence.\n"_s}});
    }
    /// A configuration that names the stand-in, with a login.
    static QString configOf(const VerbSite &site, const Files &files)
    {
        const QByteArray address = QUrl(site.service.address()).authority().toUtf8();
        return files.write("conf.json", R"({"ListenAddress": ")" + address + R"(", )" + kLogin + '}');
    }
    /// The addresses, user and CA of a verb with these values of --config and --api; or its error. Nothing is sent.
    static QString loginWith(const QString &config, const QString &api = {})
    {
        const Result<QProcessEnvironment> environment = verbs::environmentFor(config, api);
        if (!environment)
            return environment.error().message;
        const ClientArguments login = *parseClientArguments({u"-api"_s, api}, *environment);
        return (login.endpoints + QStringList{login.authUser, login.caFile}).join(u' ').simplified();
    }

private Q_SLOTS:
    void initTestCase() { BATON_NEEDS_TIME_JUMPS(); }

    void theConfigurationGivesTheAddressAndTheLogin_data()
    {
        QTest::addColumn<QString>("keys");
        QTest::addColumn<QString>("login");
        QTest::newRow("all addresses") << R"("ListenAddress": "0.0.0.0:81", "URLPrefix": "/b")"
                                       << "http://127.0.0.1:81/b/api";
        QTest::newRow("one address") << R"("ListenAddress": "a:81", "HTTPAuthUser": "unused")"
                                     << "http://a:81/api";
        QTest::newRow("a login") << kLogin << "http://127.0.0.1:3000/api dba";
        QTest::newRow("TLS") << R"("UseSSL": true, "SSLCAFile": "/ca", "ListenAddress": "a:81")"
                             << "https://a:81/api /ca";
        QTest::newRow("raft") << R"("ListenAddress": "a:81", "RaftEnabled": true, "RaftNodes": ["a", "b:10008"])"
                              << "http://a:81/api http://b:81/api";
        QTest::newRow("a socket") << R"("ListenSocket": "/run/b")"
                                  << "The service listens on ListenSocket. Give the URL of its proxy with --api.";
        QTest::newRow("a socket with a proxy") << R"("ListenSocket": "/run/b", "HTTPAdvertise": )"
                                                  "\"http://a:82\""
                                               << "http://a:82/api";
    }
    void theConfigurationGivesTheAddressAndTheLogin()
    {
        QFETCH(QString, keys);
        const VerbSite site;
        const Files files;
        QTEST(loginWith(files.write("conf.json", '{' + keys.toUtf8() + '}')), "login");
    }

    void whatTheUserNamesComesBeforeTheConfiguration()
    {
        VerbSite site;
        const Files files;
        const QString config = files.write("conf.json", R"({"SSLCAFile": "/ca", )" + QByteArray(kLogin) + '}');
        QCOMPARE(loginWith(config, u"other"_s), u"http://other/api"); // and gets no password
        QCOMPARE(loginWith({}), site.otherNode.address(u"/api"_s));
        site.set("ORCHESTRATOR_AUTH_USER", u"anna"_s);
        site.set("ORCHESTRATOR_SSL_CA_FILE", u"/own"_s);
        QCOMPARE(loginWith(config), u"http://127.0.0.1:3000/api anna /own");
        QVERIFY(loginWith(files.folder.filePath(u"missing.json"_s)).contains(u"missing.json"));
    }

    void theLoginIsSent()
    {
        VerbSite site;
        const Files files;
        site.set("ORCHESTRATOR_AUTH_USER_HEADER", u"X-User: anna"_s);
        const auto sentWith = [&](const QString &flags) {
            site.run(u"status --config \"%1\" %2"_s.arg(configOf(site, files), flags));
            const auto headers = site.service.asked().value(site.service.asked().size() - 1).headers;
            return QByteArray(QByteArray::fromBase64(headers["authorization"].mid(6)) + ' ' + headers["x-user"]);
        };
        QCOMPARE(sentWith({}), "dba:secret anna");
        QCOMPARE(sentWith(u"--auth bob:own --headers-auth X-User:bob"_s), "bob:own bob");
    }

    void theLeaderIsAskedOrElseAnyNodeThatRuns()
    {
        VerbSite site;
        const QString command = u"explain shop --api %1,%2"_s.arg(site.otherNode.address(), site.service.address());
        site.on("v2/explain/shop", explanation(u"From the second."_s));
        site.otherNode.hangsUp = true;
        QCOMPARE(site.run(command).out, u"From the second.\n");
        site.otherNode.on(u"/api/lb-check"_s, R"("OK")")
            .on(u"/api/v2/explain/shop"_s, explanation(u"From the first."_s));
        QCOMPARE(site.run(command).out, u"From the first.\n");
        site.on("leader-check", R"("OK")");
        QCOMPARE(site.run(command).out, u"From the second.\n");
    }

    void withoutTheServiceAVerbNamesWhatStillWorks_data()
    {
        QTest::addColumn<QString>("instead");
        const QString dry =
            u" -dry-run\nThat prints the plan, and the command that carries it out. It holds no traffic."_s;
        const auto add = [](const char *verb, const QString &command) {
            QTest::newRow(verb) << u"Without the service and without raft, use: baton -c %1\n"_s.arg(command);
        };
        add("status", u"readiness"_s);
        add("status shop", u"topology -alias shop"_s);
        add("switchover shop --to db2", u"graceful-master-takeover-auto -alias shop -d db2"_s + dry);
        add("failover shop", u"recover -i MASTER"_s + dry);
        add("rejoin db1", u"rejoin -i db1"_s + dry);
        add("pause shop --duration 2h", u"pause-failover -alias shop -duration 2h -reason pause"_s);
        QTest::newRow("restart shop") << "";
        QTest::newRow("drain db1") << "";
    }
    void withoutTheServiceAVerbNamesWhatStillWorks()
    {
        VerbSite site;
        site.service.hangsUp = true;
        const VerbResult result = site.run(QString::fromUtf8(QTest::currentDataTag()));
        QVERIFY(result.err.startsWith(u"The Baton service does not respond: "_s + site.service.address()));
        QCOMPARE(result.err.section(u'\n', 1, 1),
                 u"Start it with sudo systemctl start baton, or give its address with --api.");
        QTEST(result.err.section(u'\n', 2), "instead");
        QCOMPARE(result.exit, 3);
    }

    void aServiceThatHangsIsDownAndOneThatRefusesIsNot()
    {
        VerbSite site;
        site.service.status = "401 Unauthorized";
        const VerbResult refused = site.run(u"switchover shop --yes"_s);
        QVERIFY(refused.err.contains(u"asks for credentials") && !refused.err.contains(u"does not respond"));
        QCOMPARE(refused.exit, 1);
        site.service.silent = true;
        site.onRequest = [](const QString &) { StillTime::pass(6s); };
        QCOMPARE(site.run(u"switchover shop --yes"_s).exit, 3);
    }

    void aChangeWithoutAResponseMayHaveBeenMade()
    {
        VerbSite site;
        site.on("v2/explain/shop", explanation({}));
        site.service.on(u"/api/resume-failover/shop"_s, {}, AnsweringService::kNone);
        const VerbResult result = site.run(u"resume shop --yes"_s);
        QCOMPARE(result.err.section(u'\n', 1),
                 u"The change may have been made. Start the service, and look at baton status.\n");
        QCOMPARE(result.exit, 3);
    }

    void aVerbTakesExactlyItsOperand()
    {
        VerbSite site;
        for (const QString &line : {u"failover --yes"_s, u"failover shop blog --yes"_s}) {
            const VerbResult result = site.run(line);
            QCOMPARE(result.err, u"Usage: baton failover CLUSTER; see baton help failover\n");
            QCOMPARE(result.exit, 2);
        }
        QCOMPARE(site.service.paths(), QStringList());
    }

    void aShortNameMustMeanOneServer_data()
    {
        QTest::addColumn<QString>("meant");
        QTest::newRow("db1") << "/api/rejoin/db1.east/3306?plan=1";
        QTest::newRow("db2:3307") << "/api/rejoin/db2/3307?plan=1";
        QTest::newRow("db2") << "db2 may be db2:3306 or db2:3307. Give the whole name.";
        QTest::newRow("db") << "No server is called db; baton status CLUSTER lists them.";
        QTest::newRow("192.0.2") << "No server is called 192.0.2; baton status CLUSTER lists them.";
    }
    void aShortNameMustMeanOneServer()
    {
        VerbSite site;
        site.knows("db1.east db10.east db2 db2:3307 192.0.2.7");
        const VerbResult result = site.run(u"rejoin "_s + QString::fromUtf8(QTest::currentDataTag()));
        QTEST(site.service.paths().filter(u"rejoin"_s).value(0, result.err.trimmed()), "meant");
    }

    void explainTakesAClusterOrAServer_data()
    {
        QTest::addColumn<QString>("said");
        QTest::newRow("shop") << "The cluster.\n";
        QTest::newRow("db1") << "The cluster.\n";
        QTest::newRow("db2") << "The replica.\n";
        QTest::newRow("db2:3306") << "The replica.\n";
        QTest::newRow("blog") << "No such cluster.\n";
    }
    void explainTakesAClusterOrAServer()
    {
        VerbSite site;
        site.knows("db1 db2 shop.example");
        site.service.answer = VerbSite::refusal("No such cluster.");
        for (const char *path : {"v2/explain/shop", "v2/explain/db1:3306", "v2/explain/db2:3306"})
            site.on(path, explanation(u"The cluster."_s));
        site.on("v2/explain/instance/db2/3306", explanation(u"The replica."_s));
        const VerbResult result = site.run(u"explain "_s + QString::fromUtf8(QTest::currentDataTag()));
        QTEST(result.out + result.err, "said");
        QCOMPARE(result.exit, result.err.isEmpty() ? 0 : 1);
    }

    void explainAdvisesCommandsThatReachTheSameService()
    {
        VerbSite site;
        const Files files;
        const QString config = configOf(site, files), api = site.service.address(u"/api"_s);
        site.on("v2/explain/shop", explanation(u"One problem."_s, detachedMaster()));
        const QString advice = u"The old master db0:3306 does not replicate yet.\n  Run: baton rejoin db0:3306"_s;
        const VerbResult result =
            site.run(u"explain shop --api "_s + QString(api).replace(u"//"_s, u"//dba:secret@"_s));
        QCOMPARE(result.out, advice + u" --api %1\n"_s.arg(api));
        QCOMPARE(result.exit, 1);
        QCOMPARE(site.run(u"explain shop --config \"%1\""_s.arg(config)).out,
                 advice + u" --config %1\n"_s.arg(shellWord(config)));
        site.set("ORCHESTRATOR_API", api);
        QCOMPARE(site.run(u"explain shop"_s).out, advice + u'\n');
        QCOMPARE(site.run(u"explain shop --evidence"_s).out, advice + u"\n\nThe evidence.\n"_s);
    }

    void explainGivesScriptsTheAssessment()
    {
        VerbSite site;
        site.on("v2/explain/shop", explanation(u"One problem."_s, detachedMaster()));
        const VerbResult result = site.run(u"explain shop --json"_s);
        QCOMPARE(result.json(),
                 QJsonObject({{u"summary"_s, u"One problem."_s},
                              {u"assessment"_s, toJson(detachedMaster())},
                              {u"nextSteps"_s, nextStepsJson(detachedMaster())},
                              {u"exitCode"_s, 1}}));
        QCOMPARE(result.err, u"");
        QCOMPARE(site.run(u"explain shop --json --evidence"_s).json()[u"text"].toString(), u"The evidence.\n");
    }
};

BATON_TEST(TstVerbsService)
#include "tst_verbsservice.moc"
