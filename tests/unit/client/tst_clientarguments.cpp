// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientarguments.h"
#include "server/client/clienttls.h"
#include "server/client/httpcaller.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

static Result<ClientArguments> parse(const QStringList &words, const QStringList &environment = {})
{
    QProcessEnvironment variables;
    for (const QString &one : environment)
        variables.insert(one.section(u'=', 0, 0), one.section(u'=', 1));
    return parseClientArguments(words, variables);
}

class TstClientArguments : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whomToTrustAndWhatToShow()
    {
        const auto trusted = [](const QStringList &environment) { return parse({}, environment)->caFile; };
        QCOMPARE(trusted({}), QString());
        QCOMPARE(trusted({u"SSL_CERT_FILE=a"_s}), u"a"_s);
        QCOMPARE(trusted({u"SSL_CERT_FILE=a"_s, u"CURL_CA_BUNDLE=b"_s}), u"b"_s);
        QCOMPARE(trusted({u"SSL_CERT_FILE=a"_s, u"CURL_CA_BUNDLE=b"_s, u"ORCHESTRATOR_SSL_CA_FILE=c"_s}), u"c"_s);
        const auto shown = parse({}, {u"ORCHESTRATOR_SSL_CERT_FILE=d"_s, u"ORCHESTRATOR_SSL_PRIVATE_KEY_FILE=e"_s});
        QCOMPARE(shown->certificateFile + shown->keyFile, u"de"_s);
    }

    void aMissingCaFileMattersForHttpsOnly()
    {
        const auto tls = [](const QString &api) {
            return readClientTls(*parse({}, {u"CURL_CA_BUNDLE=/no/such/file"_s, u"ORCHESTRATOR_API="_s + api}));
        };
        const auto plain = tls(u"http://a/api"_s);
        QVERIFY(plain.ok() && plain->caCertificates().isEmpty());
        const auto mixed = tls(u"http://a/api https://b/api"_s);
        QVERIFY(!mixed.ok() && mixed.error().message.startsWith(u"CURL_CA_BUNDLE: "));
    }

    void readsFlags()
    {
        const auto a = parse({u"-c"_s, u"begin-downtime"_s, u"-i"_s, u"db1"_s, u"--owner"_s, u"me"_s,
                              u"-reason=a = b"_s, u"-u"_s, u"1h"_s, u"--promotion-rule"_s, u"prefer"_s, u"-s"_s,
                              u"db2"_s, u"-b"_s, u"u:p:q"_s, u"-D"_s, u"3307"_s, u"-quiet"_s});
        QVERIFY(a.ok());
        QCOMPARE(a->command, u"begin-downtime"_s);
        QCOMPARE(a->instance, u"db1"_s);
        QCOMPARE(a->owner, u"me"_s);
        QCOMPARE(a->reason, u"a = b"_s);
        QCOMPARE(a->duration, u"1h"_s);
        QCOMPARE(a->promotionRule, u"prefer"_s);
        QCOMPARE(a->destination, u"db2"_s);
        QCOMPARE(a->authUser, u"u"_s);
        QCOMPARE(a->authPassword, u"p:q"_s);
        QCOMPARE(a->defaultPort, u"3307"_s);
    }

    void readsTheEnvironment()
    {
        const QStringList environment{u"ORCHESTRATOR_API=http://a:1/ https://b/api"_s,
                                      u"ORCHESTRATOR_INSTANCE=db9"_s,
                                      u"ORCHESTRATOR_AUTH_USER=u"_s,
                                      u"ORCHESTRATOR_AUTH_PASSWORD=p"_s,
                                      u"ORCHESTRATOR_AUTH_USER_HEADER=X:y"_s,
                                      u"USER=tester"_s};
        const auto a = parse({u"-c"_s, u"x"_s}, environment);
        QVERIFY(a.ok());
        QCOMPARE(a->endpoints, (QStringList{u"http://a:1/api"_s, u"https://b/api"_s}));
        QCOMPARE(a->instance, u"db9"_s);
        QCOMPARE(a->authUser + a->authPassword + a->authHeader, u"upX:y"_s);
        QCOMPARE(a->owner, u"tester"_s);
        QVERIFY(!parse({})->owner.isEmpty());
        QCOMPARE(a->duration, u"10m"_s);
        QVERIFY(!a->durationIsTyped);
        QVERIFY(parse({u"-duration"_s, u"2h"_s})->durationIsTyped);
        QCOMPARE(parse({u"-U"_s, u"HTTP://a"_s})->endpoints, QStringList{u"HTTP://a/api"_s});
        // An empty -U leaves the environment's word; another one replaces it.
        QCOMPARE(parse({u"-U"_s, {}}, environment)->endpoints.size(), 2);
        QCOMPARE(parse({u"--api"_s, u"c:3000"_s}, environment)->endpoints, QStringList{u"http://c:3000/api"_s});
    }

    void translatesOldWords_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("meant");
        QTest::newRow("stop-slave") << u"stop-slave"_s << u"stop-replica"_s;
        QTest::newRow("move-slaves-gtid") << u"move-slaves-gtid"_s << u"move-replicas-gtid"_s;
        QTest::newRow("which-cluster-osc-slaves") << u"which-cluster-osc-slaves"_s << u"which-cluster-osc-replicas"_s;
        QTest::newRow("enslave-siblings") << u"enslave-siblings"_s << u"take-siblings"_s;
        QTest::newRow("multi-match-slaves") << u"multi-match-slaves"_s << u"match-replicas"_s;
        QTest::newRow("move") << u"move"_s << u"relocate"_s;
        QTest::newRow("nobody's") << u"enslave-all"_s << u"enslave-all"_s;
        QTest::newRow("another") << u"topology"_s << u"topology"_s;
    }

    void translatesOldWords()
    {
        QFETCH(QString, typed);
        QTEST(parse({u"-c"_s, typed})->command, "meant");
    }

    void refuses()
    {
        QVERIFY(parse({u"-c"_s}).error().message.contains(u"-c"_s));
        QVERIFY(parse({u"-colour"_s, u"red"_s}).error().message.contains(u"-colour"_s));
        QVERIFY(parse({u"topology"_s}).error().message.contains(u"topology"_s));
        QVERIFY(parse({u"-confirm"_s, {}}).error().message.contains(u"-confirm is empty"_s));
        QVERIFY(parse({u"-d"_s, u"n2"_s, u"-s"_s, u"n3"_s}).error().message.contains(u"n2 and n3"_s));
        QCOMPARE(parse({u"-d"_s, u"n2"_s, u"-s"_s, u"n2"_s})->destination, u"n2"_s);
        QVERIFY(parse({u"-noop"_s}).error().message.startsWith(u"there is no flag -noop; -dry-run"_s));
        QCOMPARE(parse({u"-x"_s, u"1"_s}).error().message, u"there is no flag -x"_s);
        QVERIFY(parse({u"-alais"_s, u"x"_s}).error().message.endsWith(u"did you mean -alias?"_s));
        QCOMPARE(parse({u"-D"_s, u"abc"_s}).error().message, u"-D is a port, not \"abc\""_s);
        const QString endpoint = parse({u"-api"_s, u"htp://me:secret@a"_s}).error().message;
        QVERIFY2(endpoint.startsWith(u"htp://me:***@a/api is no endpoint"_s), qPrintable(endpoint));
        for (const QString &password : {u"se/cret"_s, u"se#cret"_s, u"12?cret"_s, u"s@e/cret"_s}) {
            const QString refusal = parse({u"-api"_s, u"http://me:%1@a"_s.arg(password)}).error().message;
            QVERIFY2(refusal.contains(u"percent-encode") && !refusal.contains(u"cret"), qPrintable(refusal));
        }
        QVERIFY(parse({u"-api"_s, u"http://me:se%2Fcret@a http://b:3000/@team"_s}).ok());
        QCOMPARE(withoutPassword(QUrl(u"http://me:12/cret@a/api"_s)), u"http://me:***@a/api"_s);
        QCOMPARE(withoutPassword(QUrl(u"http://a:1/api/me%40b"_s)), u"http://a:1/api/me%40b"_s);
        QVERIFY(parse({u"-h"_s})->help);
        QVERIFY(parse({u"-h"_s, u"x"_s})->help);
    }

    void offersTheSameCommandAgain()
    {
        const auto planned =
            parse({u"--api"_s, u"http://me:se%2Fcret@a:1 b,x:y@c"_s, u"-b"_s, u"anna:secret"_s, u"--dry-run"_s,
                   u"-c=relocate"_s, u"-i"_s, u"n1"_s, u"-pattern"_s, u"it's"_s, u"-quiet"_s});
        QCOMPARE(
            confirmingCommand(u"baton"_s, *planned, u"abc"_s),
            u"baton -api 'http://me:***@a:1 b,x:***@c' -b 'anna:***' -c relocate -i n1 -pattern 'it'\\''s' -confirm abc"_s);
    }

    void readsTheProfile_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("value"); // of ORCHESTRATOR_API, which was "before"
        QTest::newRow("exported and quoted")
            << u"export ORCHESTRATOR_API=\"http://a http://b\""_s << u"http://a http://b"_s;
        QTest::newRow("in single quotes") << u"ORCHESTRATOR_API='http://a' # ours"_s << u"http://a"_s;
        QTest::newRow("bare") << u"  export  ORCHESTRATOR_API=http://a:3000/api ; export X=1"_s
                              << u"http://a:3000/api"_s;
        QTest::newRow("an expansion") << u"ORCHESTRATOR_API=\"http://$HOST\""_s << u"before"_s;
        QTest::newRow("a command") << u"ORCHESTRATOR_API=`date`"_s << u"before"_s;
        QTest::newRow("a comment") << u"# ORCHESTRATOR_API=http://a"_s << u"before"_s;
        QTest::newRow("another variable") << u"PATH=/tmp"_s << u"before"_s;
        QTest::newRow("the last of two") << u"ORCHESTRATOR_API=http://a\nORCHESTRATOR_API=http://b"_s << u"http://b"_s;
    }

    void readsTheProfile()
    {
        QFETCH(QString, line);
        QProcessEnvironment environment;
        environment.insert(u"ORCHESTRATOR_API"_s, u"before"_s);
        environment.insert(u"PATH"_s, u"/bin"_s);
        const QProcessEnvironment with = withProfile(environment, line);
        QTEST(with.value(u"ORCHESTRATOR_API"_s), "value");
        QCOMPARE(with.value(u"PATH"_s), u"/bin"_s);
    }

    void knowsWhenItIsMeant()
    {
        QVERIFY(asksForClient(u"/usr/bin/orchestrator-client"_s, {}));
        QVERIFY(asksForClient(u"baton"_s, {u"--api"_s, u"x"_s, u"-c"_s, u"clusters"_s}));
        QVERIFY(asksForClient(u"baton"_s, {u"-c"_s, u"clusters"_s, u"-api=x"_s}));
        QVERIFY(asksForClient(u"baton"_s, {u"-c"_s, u"rolling-restart"_s}));
        QVERIFY(asksForClient(u"baton"_s, {u"-c"_s, u"graceful-master-takeover-auto"_s, u"-at=+1h"_s}));
        QVERIFY(!asksForClient(u"baton"_s, {u"-c"_s, u"api"_s}));
        QVERIFY(!asksForClient(u"orchestrator"_s, {u"-c"_s, u"clusters"_s}));
    }

    void helps()
    {
        const QString help = clientHelp();
        QVERIFY(help.contains(u"ORCHESTRATOR_API"_s));
        QVERIFY(help.contains(u"begin-downtime"_s));
        for (const QChar c : help)
            QVERIFY2(c == u'\n' || (c >= u' ' && c <= u'~'), qPrintable(help.mid(help.indexOf(c) - 40, 60)));
    }
};

BATON_TEST(TstClientArguments)
#include "tst_clientarguments.moc"
