// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/webhookformats.h"

#include "model/assessment/alertrules.h"
#include "server/publishing/eventtext.h"

#include <QDateTime>
#include <QJsonArray>
#include <QMessageAuthenticationCode>
#include <QRegularExpression>
#include <QUrlQuery>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Below PagerDuty's 1,024 characters for a summary, and half of WeCom's 2,048 bytes for a message with its link.
constexpr qsizetype kMostLineBytes = 1000;
/// An alert that is not sent again expires in Alertmanager after this time.
constexpr Duration kAlertLifetime = 5min;

/// An event as a person reads it.
struct Message {
    QJsonObject event, data;
    QString text, link;
    QString ending; ///< an alert's command, which comes last so that it can be copied

    bool isFiring() const { return data[u"status"] == u"firing"_s; }
    QString line() const { return text + ending; }
    QString chatText() const { return (text + u' ' + link).trimmed() + ending; }
    /// The server or cluster, or for an alert about Baton its node. Those about the fleet belong to no node: the next leader may resolve them.
    QString source() const
    {
        const AlertKind *kind = alertKindOf(event[u"type"].toString());
        if (kind && kind->scope == AlertKind::Scope::Fleet)
            return u"fleet"_s;
        return data[u"server"].toString(data[u"cluster"].toString(event[u"node"].toString()));
    }
};

QString cutToBytes(const QString &text, qsizetype most)
{
    const QByteArray bytes = text.toUtf8();
    if (bytes.size() <= most)
        return text;
    qsizetype end = most - 3;
    while ((bytes[end] & 0xc0) == 0x80) // inside a character
        --end;
    return QString::fromUtf8(bytes.first(end)) + u'…';
}

Message messageOf(const QJsonObject &event, const QString &pageUrl)
{
    const QJsonObject data = event[u"data"].toObject();
    const QString subject = data.contains(u"cluster") ? u"cluster "_s + data[u"cluster"].toString()
                                                      : u"node "_s + event[u"node"].toString();
    QString line = u"Baton, %1: %2"_s.arg(subject, eventText(event[u"type"].toString(), data));
    QString ending = u" Run: "_s + data[u"command"].toString();
    if (!line.endsWith(ending) || ending.toUtf8().size() > kMostLineBytes / 4)
        ending.clear();
    line.chop(ending.size());
    ending = ending.isEmpty() ? ending : u' ' + withoutMarkup(ending);
    const QString link = pageUrl + eventPath(data);
    const QString runbook = data.contains(u"runbook") && data[u"status"] == u"firing"_s
        ? u" (runbook: %1)"_s.arg(data[u"runbook"].toString())
        : QString();
    return {event, data, cutToBytes(withoutMarkup(line), kMostLineBytes - (runbook + ending).toUtf8().size()) + runbook,
            pageUrl.isEmpty() || link.size() > kMostLineBytes ? QString() : link, ending};
}

template<typename Unit>
QString unixTime(Wall time)
{
    return QString::number(std::chrono::floor<Unit>(time.time_since_epoch()).count());
}

QByteArray hmacBase64(const QByteArray &message, const QByteArray &key)
{
    return QMessageAuthenticationCode::hash(message, key, QCryptographicHash::Sha256).toBase64();
}

WebhookRequest batonRequest(const WebhookSettings &webhook, const QJsonObject &event, Wall now)
{
    const QString id = event[u"id"].toString(), seconds = unixTime<std::chrono::seconds>(now);
    WebhookRequest request{webhook.url, {{"webhook-id", id}, {"webhook-timestamp", seconds}}, QJsonDocument(event)};
    if (!webhook.secret.isEmpty())
        request.headers.emplaceBack("webhook-signature",
                                    QString::fromLatin1(webhookSignature(webhook.secret, id, seconds.toLongLong(),
                                                                         request.body.toJson(QJsonDocument::Compact))));
    return request;
}

QJsonObject slackBody(const Message &message)
{
    const QString link = message.link.isEmpty() ? QString() : u" <%1|Details>"_s.arg(message.link);
    return {{u"text"_s, QString(message.text + link + message.ending)},
            {u"unfurl_links"_s, false},
            {u"unfurl_media"_s, false}};
}

QJsonObject pagerDutyBody(const Message &message, const QString &integrationKey)
{
    const QString type = message.event[u"type"].toString();
    QJsonObject body{{u"routing_key"_s, integrationKey},
                     {u"dedup_key"_s, u"baton/%1/%2"_s.arg(type, message.source()).left(255)},
                     {u"event_action"_s, message.isFiring() ? u"trigger"_s : u"resolve"_s}};
    if (!message.isFiring())
        return body;
    QJsonObject payload{{u"summary"_s, message.line()},
                        {u"source"_s, message.source()},
                        {u"severity"_s, message.data[u"severity"]},
                        {u"timestamp"_s, message.event[u"timestamp"]},
                        {u"class"_s, type}};
    payload.insert(u"group", message.data[u"cluster"]); // an undefined value inserts nothing
    body.insert(u"payload", payload);
    body.insert(u"client", u"Baton"_s);
    if (!message.link.isEmpty())
        body.insert(u"links", QJsonArray{QJsonObject{{u"href"_s, message.link}, {u"text"_s, u"Details"_s}}});
    return body;
}

WebhookRequest alertmanagerRequest(QUrl url, const Message &message, Wall now)
{
    const QString kind = message.event[u"type"].toString().section(u'.', 1);
    QJsonObject labels{{u"alertname"_s, QString(u"Baton"_s + kind.left(1).toUpper() + kind.mid(1))},
                       {u"instance"_s, message.source()},
                       {u"severity"_s, message.data[u"severity"]}};
    labels.insert(u"cluster", message.data[u"cluster"]);
    // Alertmanager refuses an end before the start, and another node's clock may have set the start.
    const QDateTime since = QDateTime::fromString(message.data[u"since"].toString(), Qt::ISODateWithMs);
    const Wall start = std::min(now, Wall(std::chrono::milliseconds(since.toMSecsSinceEpoch())));
    QJsonObject alert{{u"labels"_s, labels},
                      {u"annotations"_s, QJsonObject{{u"summary"_s, message.line()}}},
                      {u"startsAt"_s, toIsoText(start)},
                      {u"endsAt"_s, toIsoText(message.isFiring() ? now + kAlertLifetime : now)}};
    if (!message.link.isEmpty())
        alert.insert(u"generatorURL", message.link);
    url = url.adjusted(QUrl::StripTrailingSlash);
    if (!url.path().endsWith(u"/alerts"))
        url.setPath((url.path() == u"/" ? QString() : url.path()) + u"/api/v2/alerts"_s);
    return {url, {}, QJsonDocument(QJsonArray{alert})};
}

/// For DingTalk and WeCom.
QJsonObject textBody(const Message &message)
{
    return {{u"msgtype"_s, u"text"_s}, {u"text"_s, QJsonObject{{u"content"_s, message.chatText()}}}};
}

QUrl dingTalkUrl(const WebhookSettings &webhook, Wall now)
{
    if (webhook.secret.isEmpty())
        return webhook.url;
    const QByteArray time = unixTime<std::chrono::milliseconds>(now).toLatin1(), secret = webhook.secret.toUtf8();
    const QByteArray signature = hmacBase64(time + '\n' + secret, secret).toPercentEncoding();
    return QUrl::fromEncoded(webhook.url.toEncoded(QUrl::RemoveFragment) + (webhook.url.hasQuery() ? '&' : '?')
                             + "timestamp=" + time + "&sign=" + signature);
}

QJsonObject feishuBody(const Message &message, const QString &secret, Wall now)
{
    QJsonObject body{{u"msg_type"_s, u"text"_s}, {u"content"_s, QJsonObject{{u"text"_s, message.chatText()}}}};
    if (!secret.isEmpty()) {
        const QString time = unixTime<std::chrono::seconds>(now);
        body.insert(u"timestamp", time);
        // Unlike at DingTalk, this string is the key, and the signed message is empty.
        body.insert(u"sign", QString::fromLatin1(hmacBase64({}, QString(time + u'\n' + secret).toUtf8())));
    }
    return body;
}

WebhookRequest formattedRequest(const WebhookSettings &webhook, const Message &message, Wall now)
{
    const auto toUrl = [&webhook](const QJsonObject &body) {
        return WebhookRequest{webhook.url, {}, QJsonDocument(body)};
    };
    switch (webhook.format) {
    case WebhookFormat::Baton: break;
    case WebhookFormat::Slack: return toUrl(slackBody(message));
    case WebhookFormat::PagerDuty: return toUrl(pagerDutyBody(message, webhook.secret));
    case WebhookFormat::Alertmanager: return alertmanagerRequest(webhook.url, message, now);
    case WebhookFormat::DingTalk: return {dingTalkUrl(webhook, now), {}, QJsonDocument(textBody(message))};
    case WebhookFormat::WeCom: return toUrl(textBody(message));
    case WebhookFormat::Feishu: return toUrl(feishuBody(message, webhook.secret, now));
    }
    return batonRequest(webhook, message.event, now);
}

/// How a chat service limits its senders, and reports errors.
struct ChatRules {
    Duration interval{};    ///< between two messages
    QString codeMember{};   ///< of a reply with status 200, where 0 is success; empty if only the status counts
    QList<int> throttled{}; ///< codes for too many messages
    Duration throttledFor{};
};

ChatRules chatRulesOf(WebhookFormat format)
{
    switch (format) {
    case WebhookFormat::Slack: return {1s};
    case WebhookFormat::DingTalk: return {3100ms, u"errcode"_s, {130101, 410100, 660026}, 10min};
    case WebhookFormat::WeCom: return {3100ms, u"errcode"_s, {45009, 45033}, 1min};
    case WebhookFormat::Feishu: return {650ms, u"code"_s, {11232}, 1min};
    case WebhookFormat::Baton:
    case WebhookFormat::PagerDuty:
    case WebhookFormat::Alertmanager: break;
    }
    return {};
}

/// A receiver may quote the request in its error.
QString withoutWebhookSecrets(QString text, const WebhookSettings &webhook)
{
    constexpr qsizetype kShortestSecret = 8;
    QStringList secrets = webhook.url.path().split(u'/') + webhook.headers.values();
    secrets << webhook.secret << webhook.url.password();
    for (const auto &[name, value] : QUrlQuery(webhook.url).queryItems())
        secrets << value;
    for (const QString &secret : std::as_const(secrets)) {
        // By its beginning, because the reply's text may end in the middle of it.
        if (secret.size() >= kShortestSecret)
            text.replace(
                QRegularExpression(QRegularExpression::escape(secret.first(kShortestSecret)) + uR"([^\s"]*)"_s),
                u"***"_s);
    }
    return text;
}

} // namespace

QByteArray webhookSignature(const QString &secret, const QString &id, qint64 seconds, const QByteArray &body)
{
    const QByteArray key =
        secret.startsWith(u"whsec_") ? QByteArray::fromBase64(secret.mid(6).toLatin1()) : secret.toUtf8();
    return "v1," + hmacBase64(id.toUtf8() + '.' + QByteArray::number(seconds) + '.' + body, key);
}

QString withoutMarkup(const QString &text)
{
    // Mattermost ignores Slack's switches for markup and mentions, and the two escape differently.
    static const QRegularExpression kInvisible(uR"([\p{Cc}\p{Cf}])"_s);
    static const QRegularExpression kEmphasis(uR"((?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}]))"_s);
    constexpr QStringView kMarkup = u"@<>&`*~", kSimilar = u"＠‹›＆'∗∼";
    QString line = text.simplified().remove(kInvisible).replace(kEmphasis, u"＿"_s).replace(u"]("_s, u"] ("_s);
    for (qsizetype at = 0; at < kMarkup.size(); ++at)
        line.replace(kMarkup[at], kSimilar[at]);
    return line;
}

WebhookRequest webhookRequest(const WebhookSettings &webhook, const QJsonObject &event, const QString &pageUrl,
                              Wall now)
{
    WebhookRequest request = formattedRequest(webhook, messageOf(event, pageUrl), now);
    if (const QString user = webhook.url.userInfo(QUrl::FullyEncoded); !user.isEmpty())
        request.headers.emplaceBack(
            "Authorization",
            u"Basic "_s + QString::fromLatin1(QByteArray::fromPercentEncoding(user.toLatin1()).toBase64()));
    for (const auto &[name, value] : webhook.headers.asKeyValueRange())
        request.headers.emplaceBack(name.toLatin1(), value);
    return request;
}

WebhookResponse webhookResponse(const WebhookSettings &webhook, const JsonEndpoint::Reply &reply, Wall now)
{
    constexpr int kServiceBusy = -1;
    WebhookResponse response{reply.status, retryAfter(reply.retryAfter, now)};
    if (webhook.format == WebhookFormat::Baton)
        return response;
    const ChatRules rules = chatRulesOf(webhook.format);
    response.interval = rules.interval;
    response.detail = withoutWebhookSecrets(reply.text, webhook);
    response.isRejected = reply.status == 400 || reply.status == 413 || reply.status == 422;
    // Mattermost responds so both to a wrong request and while its database is down.
    response.mayPass = reply.status == 400 && reply.json[u"status_code"].isDouble();
    if (rules.codeMember.isEmpty())
        return response;
    const QJsonValue code = reply.json[rules.codeMember];
    // Feishu has only its general code for a bad request.
    if (rules.throttled.contains(code.toInt()) || reply.json[u"msg"].toString().contains(u"too many request")) {
        response.retryAfter = rules.throttledFor;
        response.isRejected = false;
        response.isDeferred = true;
    } else if (reply.status / 100 == 2) {
        response.isDeferred = code.toInt(kServiceBusy) == kServiceBusy; // without a code, a proxy may have replied
        response.isRejected = !response.isDeferred && code.toInt() != 0;
    }
    return response;
}

} // namespace baton
