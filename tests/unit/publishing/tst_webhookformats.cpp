// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/settingsrows.h"
#include "server/publishing/eventtext.h"
#include "server/publishing/webhookformats.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>
#include <QTemporaryFile>

using namespace baton;
using namespace Qt::StringLiterals;

class TstWebhookFormats : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void mistakesAreNamedWithoutSecrets_data();
    void mistakesAreNamedWithoutSecrets();
    void aMissingVariableDisablesOnlyItsWebhook();
    void filtersChooseEventsAndClusters();
    void linksLeadToThisNodeUnlessAnotherUrlIsSet();
    void aFailoverStatesItsLossOnlyAsFarAsItIsProven();
    void usersTextMentionsNobodyAndFitsTheLimits();
    void anAlertEndsWithItsRunbookAndCommandHoweverLongItIs();
    void slackGetsOneLineWithALink();
    void pagerDutyResolvesWhatItTriggered();
    void dingTalkAndFeishuAreSigned();
    void eachFormatReportsErrorsInItsOwnWay_data();
    void eachFormatReportsErrorsInItsOwnWay();
};

#ifndef Q_MOC_RUN // moc cannot read raw strings

namespace {

constexpr Wall kNow{1772366400s};

Result<Settings> loaded(const QByteArray &members)
{
    QTemporaryFile file;
    if (!file.open() || file.write('{' + members + '}') < 0 || !file.flush())
        return Error{ErrorCode::Internal, file.errorString()};
    QProcessEnvironment environment;
    environment.insert(u"TOKEN"_s, u"hidden-token"_s);
    return loadSettings({file.fileName()}, environment);
}

WebhookSettings webhookWith(const QByteArray &members)
{
    const Result<Settings> settings =
        loaded(R"("Webhooks": [{"URL": "https://chat.example/hook?key=${TOKEN}", )" + members + "}]");
    return webhookSettings(settings.valueOr({})).value(0);
}

QJsonObject objectOf(const QByteArray &members)
{
    return QJsonDocument::fromJson('{' + members + '}').object();
}

QJsonObject alert(const QString &status, const QString &cluster = u"shop"_s)
{
    QJsonObject data = objectOf(R"("server": "db1:3306", "severity": "critical", "title": "DeadMaster on db1:3306",
                                   "summary": "It is dead.", "since": "2026-03-01T11:00:00Z")");
    data.insert(u"status", status);
    data.insert(u"cluster", cluster);
    return {{u"type"_s, u"alert.problem"_s}, {u"timestamp"_s, u"2026-03-01T11:00:00Z"_s}, {u"data"_s, data}};
}

WebhookRequest requestFor(const QByteArray &members, const QJsonObject &event = alert(u"firing"_s))
{
    return webhookRequest(webhookWith(members), event, u"http://baton:3000"_s, kNow);
}

} // namespace

void TstWebhookFormats::mistakesAreNamedWithoutSecrets_data()
{
    QTest::addColumn<QByteArray>("entries");
    QTest::addColumn<QString>("text");
    const auto row = [](const char *entries, const char *text) {
        QTest::newRow(text) << QByteArray(entries).replace("LINK", "\"https://chat.example/hidden\"")
                            << QString::fromLatin1(text);
    };
    row("LINK", "expected array of objects");
    row("[LINK]", "found something else in it");
    row(R"([{"URL": "chat.example/hidden"}])", "entry 1: \"URL\" must be");
    row(R"([{"URL": LINK}, {"URL": LINK, "Formt": "slack"}])", "entry 2: \"formt\" is not one of");
    row(R"([{"URL": LINK, "Format": "teams"}])", "must be one of alertmanager, baton");
    row(R"([{"URL": LINK, "Format": "pagerduty"}])", "needs the integration key");
    row(R"([{"URL": LINK, "Format": "slack", "Secret": "hidden"}])", "has no signature");
    row(R"([{"URL": LINK, "Secret": "whsec_hidden!"}])", "must be Base64");
    row(R"([{"URL": LINK, "Events": ["failover"]}])", "\"failover\" matches none");
    row(R"([{"URL": LINK, "Format": "alertmanager", "Events": ["switch.*"]}])", "\"switch.*\" matches none");
    row(R"([{"URL": LINK, "Clusters": "shop"}])", "must be an array");
    row(R"([{"URL": LINK, "Headers": {"X-Key": "hidden\r\nHost: x"}}])", "one line of ASCII");
    row(R"([{"URL": LINK, "Proxy": "socks5://u:hidden@proxy:1080"}])", "must look like http://HOST:PORT");
    row(R"([{"URL": LINK}, {"URL": LINK}])", "give each its own \"Name\"");
}

void TstWebhookFormats::mistakesAreNamedWithoutSecrets()
{
    QFETCH(QByteArray, entries);
    QFETCH(QString, text);
    const Result<Settings> settings = loaded("\"Webhooks\": " + entries);
    QVERIFY(!settings.ok());
    const QString message = settings.error().message;
    QVERIFY2(message.contains(text) && !message.contains(u"hidden"), qPrintable(message));
}

void TstWebhookFormats::aMissingVariableDisablesOnlyItsWebhook()
{
    const Result<Settings> settings =
        loaded(R"("webhooks": [{"url": "${UNSET}"}, {"url": "http://a/${TOKEN}", "#": "${x}", "Name": null}])");
    QVERIFY(settings.ok());
    QCOMPARE(settings->warnings.filter(u"entry 1: the environment has no UNSET"_s).size(), 1);
    QCOMPARE(webhookSettings(*settings).size(), 1);
    QCOMPARE(webhookSettings(*settings).first().url.path(), u"/hidden-token"_s);
    QCOMPARE(valueText(*findSetting(u"Webhooks"_s), *settings), u"\"***\""_s);
}

void TstWebhookFormats::filtersChooseEventsAndClusters()
{
    const WebhookSettings chosen = webhookWith(R"("Events": ["switch.*", "alert.quorum"], "Clusters": ["shop-*"])");
    QVERIFY(chosen.accepts(u"switch.ended"_s, u"shop-eu"_s) && chosen.accepts(u"alert.quorum"_s, {}));
    QVERIFY(!chosen.accepts(u"switch.ended"_s, u"old-shop-eu"_s));
    QVERIFY(!chosen.accepts(u"recovery.ended"_s, u"shop-eu"_s));
    QVERIFY(!webhookWith(R"("Format": "Slack")").accepts(u"downtime.begun"_s, u"shop"_s));
    QVERIFY(!webhookWith(R"("Format": "alertmanager", "Events": ["*"])").accepts(u"switch.ended"_s, u"shop"_s));
}

void TstWebhookFormats::linksLeadToThisNodeUnlessAnotherUrlIsSet()
{
    const auto urlWith = [](const QByteArray &keys) { return webPageUrl(loaded(keys).valueOr({}), u"b1"_s); };
    QCOMPARE(urlWith(R"("ListenAddress": ":3001", "URLPrefix": "ha/")"), u"http://b1:3001/ha"_s);
    QCOMPARE(urlWith(R"("HTTPAdvertise": "https://b.example:8443")"), u"https://b.example:8443"_s);
    QCOMPARE(urlWith(R"("WebPageURL": "https://ha.example/db/", "URLPrefix": "db")"), u"https://ha.example/db"_s);
    QVERIFY(!loaded(R"("WebPageURL": "ha.example")").ok());
    QCOMPARE(eventPath({{u"server"_s, u"[::1]:3306"_s}}), u"/web/cluster/instance/%3A%3A1/3306"_s);
}

void TstWebhookFormats::aFailoverStatesItsLossOnlyAsFarAsItIsProven()
{
    const auto textWith = [](const QByteArray &more) {
        return eventText(u"recovery.ended"_s,
                         objectOf(R"("server": "a:1", "successor": "b:1", "code": "DeadMaster", )" + more));
    };
    QCOMPARE(textWith(R"("successful": true, "lostTransactions": 0, "unknownLoss": "", "lostReplicas": ["c:1"])"),
             u"Failover from a:1 to b:1 (DeadMaster). No transaction was lost. Lost replicas: c:1. Repair the old "
             "master, and mark the recovery as handled. Run: baton explain a:1"_s);
    QVERIFY(textWith(R"("successful": true, "lostTransactions": 0, "unknownLoss": "no semi-sync")")
                .contains(u"Transactions lost: unknown (no semi-sync)."));
    QVERIFY(textWith(R"("successful": true, "lostTransactions": 2, "unknownLoss": "x")").contains(u"at least 2"));
    QVERIFY(!textWith(R"("successful": true)").contains(u"ransaction"));
    QVERIFY(textWith(R"("successful": false, "errors": [")" + QByteArray(5000, 'x') + R"("])")
                .endsWith(u"x…. Check the cluster now. Run: baton explain a:1"));
}

void TstWebhookFormats::usersTextMentionsNobodyAndFitsTheLimits()
{
    const QStringList pieces{u"@all"_s, u"<!channel>"_s, u"<at user_id=\"all\">"_s,
                             u"[x]("_s, u"]\u200b("_s,   u"_"_s,
                             u"*"_s,    u"`"_s,          u"\n# "_s,
                             u"&lt;"_s, u"主库😀"_s,      u" "_s};
    const QRegularExpression markup(uR"([@<>&`*~\n\x{fffd}]|\]\(| _|_ )"_s);
    QRandomGenerator random(1);
    for (int round = 0; round < 200; ++round) {
        QString cluster;
        for (int count = random.bounded(400); count > 0; --count)
            cluster += pieces.at(random.bounded(pieces.size()));
        const QString text =
            requestFor(R"("Format": "wecom")", alert(u"firing"_s, cluster)).body[u"text"][u"content"].toString();
        QVERIFY2(!text.contains(markup) && text.toUtf8().size() <= 2048, qPrintable(text));
        QVERIFY(text.endsWith(u" http://baton:3000/web/cluster/instance/db1/3306"));
    }
    QCOMPARE(withoutMarkup(u"read_only on [::1]:3306"_s), u"read_only on [::1]:3306"_s);
}

void TstWebhookFormats::anAlertEndsWithItsRunbookAndCommandHoweverLongItIs()
{
    for (const auto &[code, page] : {std::pair(u"DeadMasterAndSomeReplicas"_s, u"master-down.md"_s),
                                     {u"DeadIntermediateMaster"_s, u"replica-down.md"_s},
                                     {u"AllMasterReplicasNotReplicating"_s, u"broken-replica.md"_s},
                                     {u"LockedSemiSyncMaster"_s, u"commits-hang.md"_s},
                                     {u"TwoWriteableMasters"_s, u"split-brain.md"_s}}) {
        QJsonObject event = alert(u"firing"_s), data = event.value(u"data").toObject();
        data.insert(u"summary", QString(QString(1000, u'x') + u" Run: baton explain shop"_s));
        data.insert(u"command", u"baton explain shop"_s);
        data.insert(u"runbook", runbookOf(u"alert.problem"_s, {{u"code"_s, code}}));
        event.insert(u"data", data);
        const QString text =
            requestFor(R"("Format": "pagerduty", "Secret": "k")", event).body[u"payload"][u"summary"].toString();
        QVERIFY2(text.size() <= 1024 && text.endsWith(u"/runbooks/%1) Run: baton explain shop"_s.arg(page)),
                 qPrintable(text));
        const QString chat = requestFor(R"("Format": "wecom")", event).body[u"text"][u"content"].toString();
        QVERIFY2(chat.endsWith(u"/db1/3306 Run: baton explain shop"), qPrintable(chat));
    }
}

void TstWebhookFormats::slackGetsOneLineWithALink()
{
    QCOMPARE(requestFor(R"("Format": "mattermost")", alert(u"resolved"_s)).body[u"text"].toString(),
             u"Baton, cluster shop: Resolved: DeadMaster on db1:3306. "
             "<http://baton:3000/web/cluster/instance/db1/3306|Details>"_s);
}

void TstWebhookFormats::pagerDutyResolvesWhatItTriggered()
{
    const QByteArray members = R"("Format": "pagerduty", "Secret": "key")";
    const QJsonDocument firing = requestFor(members).body, resolved = requestFor(members, alert(u"resolved"_s)).body;
    QCOMPARE(firing[u"event_action"].toString(), u"trigger"_s);
    QCOMPARE(firing[u"payload"].toObject(),
             objectOf(R"("summary": "Baton, cluster shop: It is dead.", "source": "db1:3306", "severity": "critical",
                         "timestamp": "2026-03-01T11:00:00Z", "class": "alert.problem", "group": "shop")"));
    QCOMPARE(
        resolved.object(),
        objectOf(R"("routing_key": "key", "event_action": "resolve", "dedup_key": "baton/alert.problem/db1:3306")"));
    QCOMPARE(firing[u"dedup_key"], resolved[u"dedup_key"]);
}

/// The expected values are those of Python's hmac.
void TstWebhookFormats::dingTalkAndFeishuAreSigned()
{
    QCOMPARE(
        requestFor(R"("Format": "dingtalk", "Secret": "SECsesame")").url.toEncoded(),
        "https://chat.example/hook?key=hidden-token&timestamp=1772366400000&sign=ZVX%2B%2FR0EDgqz3R%2FsguHmtxDxrV4yKho7eeDw7%2BD9LnA%3D");
    const QJsonDocument feishu = requestFor(R"("Format": "feishu", "Secret": "sesame")").body;
    QCOMPARE(feishu[u"timestamp"].toString(), u"1772366400"_s);
    QCOMPARE(feishu[u"sign"].toString(), u"lCbjX1tg9dq4PgDx7s9j3N3xpUyYTWplbPFL//ZsTXY="_s);
}

void TstWebhookFormats::eachFormatReportsErrorsInItsOwnWay_data()
{
    QTest::addColumn<QByteArray>("format");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QString>("meaning");
    const auto row = [](const char *format, int status, const char *body, const char *meaning) {
        QTest::addRow("%s %d %s", format, status, body)
            << QByteArray(format) << status << QByteArray(body) << QString::fromLatin1(meaning);
    };
    row("baton", 400, "", "retry 0");
    row("slack", 200, "ok", "accepted");
    row("slack", 400, "invalid_payload", "dropped");
    row("slack", 404, "no hook hidden-tok", "retry 0");
    row("alertmanager", 503, "", "retry 0");
    row("dingtalk", 200, R"({"errcode":0})", "accepted");
    row("dingtalk", 200, R"({"errcode":310000,"errmsg":"hidden-token"})", "dropped");
    row("dingtalk", 200, R"({"errcode":130101})", "retry 600");
    row("dingtalk", 200, R"({"errcode":660026})", "retry 600");
    row("feishu", 400, R"({"code":9499,"msg":"too many request"})", "retry 60");
    row("feishu", 400, R"({"code":9499,"msg":"Bad Request"})", "dropped");
    row("mattermost", 400, R"({"status_code":400})", "retry 0");
    row("wecom", 200, R"({"errcode":45009})", "retry 60");
    row("wecom", 200, R"({"errcode":-1})", "retry 0");
    row("wecom", 200, "<html>", "retry 0");
    row("feishu", 200, R"({"code":0})", "accepted");
    row("feishu", 200, R"({"code":19021})", "dropped");
    row("feishu", 400, R"({"code":11232})", "retry 60");
}

void TstWebhookFormats::eachFormatReportsErrorsInItsOwnWay()
{
    QFETCH(QByteArray, format);
    QFETCH(int, status);
    QFETCH(QByteArray, body);
    const WebhookResponse response =
        webhookResponse(webhookWith(R"("Format": ")" + format + '"'),
                        {status, QJsonDocument::fromJson(body), QString::fromUtf8(body)}, kNow);
    const QString failed =
        response.isRejected && !response.mayPass ? u"dropped"_s : u"retry %1"_s.arg(response.retryAfter / 1s);
    QTEST(response.isAccepted() ? u"accepted"_s : failed, "meaning");
    QVERIFY(!failureText(response).contains(u"hidden"));
}

#endif

BATON_TEST(TstWebhookFormats)
#include "tst_webhookformats.moc"
