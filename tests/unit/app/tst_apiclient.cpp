// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/api/apiclient.h"
#include "app/feed/address.h"
#include "tests/support/answeringservice.h"
#include "tests/support/testmain.h"

#include <QNetworkAccessManager>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A body and what surrounds it.
struct Sent {
    QByteArray status, type, body, fields;
};
Q_DECLARE_METATYPE(Sent)

class TstApiClient : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { QSslConfiguration::setDefaultConfiguration(m_before); }

    void addresses_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QStringList>("path");
        QTest::addColumn<QString>("url");
        QTest::newRow("plain") << u"mgr"_s << QStringList{u"discover"_s, u"db1"_s, u"3306"_s}
                               << u"http://mgr:3000/api/discover/db1/3306"_s;
        QTest::newRow("prefix") << u"https://mgr:443/dba/"_s << QStringList{u"health"_s}
                                << u"https://mgr:443/dba/api/health"_s;
        QTest::newRow("encoded prefix") << u"mgr/our%20dbs"_s << QStringList{u"health"_s}
                                        << u"http://mgr:3000/our%20dbs/api/health"_s;
        QTest::newRow("any characters") << u"mgr"_s << QStringList{u"tag"_s, u"a/b?c#d"_s, u"50 % + é"_s}
                                        << u"http://mgr:3000/api/tag/a%2Fb%3Fc%23d/50%20%25%20%2B%20%C3%A9"_s;
    }
    void addresses()
    {
        QFETCH(QString, typed);
        QFETCH(QStringList, path);
        QTEST(apiUrl(*feedUrl(typed), path).toString(QUrl::FullyEncoded), "url");
    }

    void answers_data()
    {
        QTest::addColumn<Sent>("sent");
        QTest::addColumn<ApiOutcome>("outcome");
        QTest::addColumn<QString>("message");
        const QByteArray json = "application/json; charset=UTF-8";
        const QByteArray text = "text/plain; charset=utf-8";
        const QByteArray html = "text/html";
        const QString nothing = u"HTTP %1, but the response is not from Baton"_s;
        QTest::newRow("done") << Sent{"200 OK", json, R"({"Code":"OK","Message":"Moved","Details":null})", {}}
                              << ApiOutcome::Done << u"Moved"_s;
        QTest::newRow("error") << Sent{"500 Internal Server Error", json, R"({"Code":"ERROR","Message":"No"})", {}}
                               << ApiOutcome::Failed << u"No"_s;
        QTest::newRow("wrong password") << Sent{"401 Unauthorized", text, "Not Authorized",
                                                "WWW-Authenticate: Basic realm=\"Baton\"\r\n"}
                                        << ApiOutcome::Refused << u"Not Authorized"_s;
        QTest::newRow("too many wrong passwords")
            << Sent{"429 Too Many Requests", text, "Wait before the next one.\n", {}} << ApiOutcome::Failed
            << u"Wait before the next one."_s;
        QTest::newRow("no certificate") << Sent{"403 Forbidden", text, "No certificate came\n", {}}
                                        << ApiOutcome::Refused << u"No certificate came"_s;
        QTest::newRow("may only read") << Sent{"500 Internal Server Error",
                                               json,
                                               R"({"Code":"ERROR","Message":"Unauthorized","Details":null})",
                                               {}}
                                       << ApiOutcome::Refused << u"Unauthorized"_s;
        QTest::newRow("leader") << Sent{"200 OK", json, R"("OK")", {}} << ApiOutcome::Done << u"OK"_s;
        QTest::newRow("not the leader") << Sent{"404 Not Found", json, R"("Not leader")", {}}
                                        << ApiOutcome::LeaderElsewhere << u"Not leader"_s;
        QTest::newRow("a proxy's page") << Sent{"502 Bad Gateway", html, "<html>Bad gateway</html>", {}}
                                        << ApiOutcome::Failed << nothing.arg(502);
        QTest::newRow("a login page") << Sent{"200 OK", html, "<html>Who are you?</html>", {}} << ApiOutcome::Failed
                                      << nothing.arg(200);
        QTest::newRow("empty") << Sent{"200 OK", json, {}, {}} << ApiOutcome::Failed << nothing.arg(200);
        QTest::newRow("a list") << Sent{"200 OK", json, "[]", {}} << ApiOutcome::Done << QString();
        QTest::newRow("another plan") << Sent{"409 Conflict",
                                              json,
                                              R"({"Code":"ERROR","Message":"db3 moved","Details":{"hash":"b"}})",
                                              {}}
                                      << ApiOutcome::Outdated << u"db3 moved"_s;
        QTest::newRow("refused") << Sent{"409 Conflict",
                                         json,
                                         R"({"Code":"ERROR","Message":"db3 is gone","Details":null})",
                                         {}}
                                 << ApiOutcome::Failed << u"db3 is gone"_s;
        QTest::newRow("other JSON") << Sent{"200 OK", json, R"({"a":1})", {}} << ApiOutcome::Failed << nothing.arg(200);
        QTest::newRow("redirect")
            << Sent{"307 Temporary Redirect", html, {}, "Location: https://mgr2:3000/dba\r\n"} << ApiOutcome::Failed
            << u"HTTP 307: this address redirects to https://mgr2:3000/dba; connect to the service there"_s;
    }
    void answers()
    {
        QFETCH(Sent, sent);
        AnsweringService service;
        service.status = sent.status;
        service.type = sent.type;
        service.answer = sent.body;
        service.fields = sent.fields;
        const ApiAnswer answer = ask(service);
        QTEST(answer.outcome, "outcome");
        QTEST(QString(answer.message), "message");
    }

    void whatIsSent()
    {
        AnsweringService service;
        service.answer = R"({"Code":"OK","Message":"","Details":{"Hostname":"db1","Port":3306}})";
        const ApiAnswer answer = ask(service, ApiMethod::Post, u"/dba"_s);
        QCOMPARE(answer.details[u"Hostname"].toString(), u"db1"_s);
        QVERIFY2(service.request.startsWith("POST /dba/api/tag/a%2Fb HTTP/1.1\r\n"), service.request.constData());
        QCOMPARE(service.asked().last().headers.value("authorization"), "Basic " + QByteArray("ann:s3cret").toBase64());
        service.request.clear();
        ask(service, ApiMethod::Get);
        QVERIFY2(service.request.startsWith("GET /api/tag/a%2Fb HTTP/1.1\r\n"), service.request.constData());
    }

    void termsOfARequest()
    {
        AnsweringService service;
        service.answer = R"({"Code":"OK"})";
        ask(service, ApiMethod::Get, {}, 10s, {{{u"plan"_s, u"1"_s}, {u"confirm"_s, u"a+b&c"_s}}, {}});
        QVERIFY2(service.request.startsWith("GET /api/tag/a%2Fb?plan=1&confirm=a%2Bb%26c HTTP/1.1\r\n"),
                 service.request.constData());
        service.silent = true;
        const ApiAnswer silence = ask(service, ApiMethod::Post, {}, 10s, {{}, 50ms});
        QCOMPARE(silence.message, u"no response within 50 ms"_s);
    }

    /// The target of a redirect gets no request, and so no password.
    void redirectsAreNotFollowed()
    {
        AnsweringService other;
        AnsweringService service;
        service.status = "302 Found";
        service.fields = "Location: " + other.address().toLatin1() + "/api/discover\r\n";
        QCOMPARE(ask(service).outcome, ApiOutcome::Failed);
        QCOMPARE(other.request, QByteArray());
    }

    void noWholeAnswer()
    {
        AnsweringService service;
        service.answer = R"({"Code":"OK")";
        service.missing = 20;
        QCOMPARE(ask(service).outcome, ApiOutcome::NotReached);
        service.silent = true;
        const ApiAnswer silence = ask(service, ApiMethod::Post, {}, 50ms);
        QCOMPARE(silence.outcome, ApiOutcome::NotReached);
        QCOMPARE(silence.message, u"no response within 50 ms"_s);
    }

    /// A request is not sent again when the connection closes: it may have been carried out.
    void isSentOnce()
    {
        AnsweringService service;
        service.hangsUp = true;
        const ApiAnswer answer = ask(service);
        QCOMPARE(answer.outcome, ApiOutcome::NotReached);
        QCOMPARE(answer.message, u"the connection closed before the response"_s);
        QCOMPARE(service.request.count("POST "), 1);
    }

    void certificates_data()
    {
        QTest::addColumn<QString>("certificate");
        QTest::addColumn<bool>("known");
        QTest::addColumn<QString>("why"); // part of the message; empty: is asked
        QTest::newRow("good") << u"server.pem"_s << true << QString();
        QTest::newRow("an authority nobody knows") << u"server.pem"_s << false << u"untrusted"_s;
        QTest::newRow("another host") << u"elsewhere.pem"_s << true << u"host name"_s;
    }
    void certificates()
    {
        QFETCH(QString, certificate);
        QFETCH(bool, known);
        QFETCH(QString, why);
        AnsweringService service(certificate);
        service.answer = R"({"Code":"OK"})";
        if (known)
            QSslConfiguration::setDefaultConfiguration(clientTls());
        const ApiAnswer answer = ask(service);
        QCOMPARE(answer.outcome, why.isEmpty() ? ApiOutcome::Done : ApiOutcome::NotReached);
        QVERIFY2(answer.message.contains(why), qPrintable(answer.message));
        QCOMPARE(service.request.isEmpty(), !why.isEmpty());
    }

    void givenUp()
    {
        AnsweringService service;
        service.answer = R"({"Code":"OK","Message":"second"})";
        QNetworkAccessManager network;
        const ApiClient client(network, {*feedUrl(service.address()), {}, {}});
        QStringList heard;
        const auto hear = [&heard](const ApiAnswer &answer) { heard << answer.message; };
        ApiCall call = client.ask(ApiMethod::Post, {u"first"_s}, [&heard](const ApiAnswer &) { heard << u"first"_s; });
        call = client.ask(ApiMethod::Post, {u"second"_s}, hear);
        QTRY_COMPARE(heard, QStringList{u"second"_s});
        call = client.ask(ApiMethod::Post, {u"third"_s}, hear);
        call = {};
        const ApiCall last = client.ask(ApiMethod::Post, {u"fourth"_s}, hear);
        QTRY_COMPARE(heard.size(), 2);
    }

private:
    ApiAnswer ask(const AnsweringService &service, ApiMethod method = ApiMethod::Post, const QString &prefix = {},
                  std::chrono::milliseconds patience = 10s, const ApiTerms &terms = {})
    {
        QNetworkAccessManager network;
        const ApiClient client(network, {*feedUrl(service.address(prefix)), u"ann"_s, u"s3cret"_s}, patience);
        std::optional<ApiAnswer> answer;
        const ApiCall call = client.ask(
            method, {u"tag"_s, u"a/b"_s}, [&answer](const ApiAnswer &came) { answer = came; }, terms);
        [&] { QTRY_VERIFY(answer); }();
        return answer.value_or(ApiAnswer());
    }

    const QSslConfiguration m_before = QSslConfiguration::defaultConfiguration();
};

BATON_TEST(TstApiClient)
#include "tst_apiclient.moc"
