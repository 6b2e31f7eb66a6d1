// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/webhooksettings.h"

#include "server/config/checks/shownvalue.h"
#include "server/core/listenaddress.h"

#include <QJsonObject>
#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

const QMap<QString, WebhookFormat> &webhookFormats()
{
    static const QMap<QString, WebhookFormat> formats{
        {u"baton"_s, WebhookFormat::Baton},       {u"slack"_s, WebhookFormat::Slack},
        {u"mattermost"_s, WebhookFormat::Slack},  {u"pagerduty"_s, WebhookFormat::PagerDuty},
        {u"dingtalk"_s, WebhookFormat::DingTalk}, {u"alertmanager"_s, WebhookFormat::Alertmanager},
        {u"wecom"_s, WebhookFormat::WeCom},       {u"feishu"_s, WebhookFormat::Feishu}};
    return formats;
}

QStringList eventTypesOf(WebhookFormat format)
{
    QStringList types{u"alert.problem"_s, u"alert.recovery"_s,  u"alert.replica"_s,    u"alert.quorum"_s,
                      u"alert.brake"_s,   u"alert.backend"_s,   u"alert.durability"_s, u"alert.route"_s,
                      u"alert.drain"_s,   u"alert.operation"_s, u"alert.node"_s};
    if (!isPager(format))
        types +=
            {u"failure.detected"_s, u"recovery.begun"_s, u"recovery.ended"_s, u"switch.begun"_s,      u"switch.ended"_s,
             u"downtime.begun"_s,   u"downtime.ended"_s, u"replica.lost"_s,   u"replica.returned"_s,  u"quorum.lost"_s,
             u"quorum.regained"_s,  u"job.paused"_s,     u"job.ended"_s,      u"transactions.saved"_s};
    return types;
}

QStringList defaultEventsOf(WebhookFormat format)
{
    if (format == WebhookFormat::Baton)
        return {u"*"_s};
    if (isPager(format))
        return {u"alert.*"_s};
    // alert.recovery would repeat the text of recovery.ended.
    return {u"recovery.ended"_s,     u"switch.ended"_s,     u"alert.problem"_s, u"alert.replica"_s,
            u"alert.quorum"_s,       u"alert.brake"_s,      u"alert.backend"_s, u"job.*"_s,
            u"transactions.saved"_s, u"alert.durability"_s, u"alert.route"_s,   u"alert.drain"_s,
            u"alert.operation"_s,    u"alert.node"_s};
}

bool matchesWildcards(const QStringList &patterns, const QString &text)
{
    return std::any_of(patterns.cbegin(), patterns.cend(), [&text](const QString &pattern) {
        const QString expression = QRegularExpression::escape(pattern).replace(u"\\*"_s, u".*"_s);
        return QRegularExpression(QRegularExpression::anchoredPattern(expression)).match(text).hasMatch();
    });
}

bool isHttpUrl(const QUrl &url)
{
    return !url.host().isEmpty() && (url.scheme() == u"http" || url.scheme() == u"https");
}

Error wrongWebhook(const QString &text)
{
    return {ErrorCode::InvalidArgument, text};
}

/// Checks the names and types of an entry's members, which readFile() has put in lower case. No error shows a value.
Status checkWebhookMembers(const QJsonObject &entry)
{
    const QStringList texts{u"Name"_s, u"URL"_s, u"Format"_s, u"Secret"_s, u"Proxy"_s};
    const QStringList lists{u"Events"_s, u"Clusters"_s};
    const auto isText = [](const QJsonValue &value) { return value.isString(); };
    for (const QString &name : entry.keys()) {
        const QJsonValue value = entry[name];
        const QJsonArray items = value.toArray();
        const QJsonObject members = value.toObject();
        if (texts.contains(name, Qt::CaseInsensitive)) {
            if (!value.isString())
                return wrongWebhook(u"\"%1\" must be a string"_s.arg(name));
        } else if (lists.contains(name, Qt::CaseInsensitive)) {
            if (items.isEmpty() || !std::all_of(items.cbegin(), items.cend(), isText))
                return wrongWebhook(u"\"%1\" must be an array of one or more strings"_s.arg(name));
        } else if (name == u"headers") {
            if (!value.isObject() || !std::all_of(members.constBegin(), members.constEnd(), isText))
                return wrongWebhook(u"\"headers\" must be an object of strings"_s);
        } else if (!name.startsWith(u'#')) {
            const bool isWord = QRegularExpression(u"^[a-z]{1,16}$"_s).match(name).hasMatch();
            return wrongWebhook(u"%1 is not one of %2 or Headers"_s.arg(isWord ? u'"' + name + u'"' : u"a member"_s,
                                                                        (texts + lists).join(u", ")));
        }
    }
    return Done{};
}

Status checkWebhookSecret(const WebhookSettings &webhook)
{
    const WebhookFormat format = webhook.format;
    if (format == WebhookFormat::PagerDuty && webhook.secret.isEmpty())
        return wrongWebhook(u"PagerDuty needs the integration key as \"Secret\""_s);
    const bool isUnsigned =
        format == WebhookFormat::Slack || format == WebhookFormat::WeCom || format == WebhookFormat::Alertmanager;
    if (isUnsigned && !webhook.secret.isEmpty())
        return wrongWebhook(u"this format has no signature; remove \"Secret\", or send a token in \"Headers\""_s);
    const QByteArray encoded = webhook.secret.mid(6).toLatin1();
    if (format == WebhookFormat::Baton && webhook.secret.startsWith(u"whsec_")
        && (encoded.isEmpty() || !QByteArray::fromBase64Encoding(encoded, QByteArray::AbortOnBase64DecodingErrors)))
        return wrongWebhook(u"what follows whsec_ must be Base64"_s);
    return Done{};
}

Status checkWebhookValues(const WebhookSettings &webhook)
{
    if (!isHttpUrl(webhook.url))
        return wrongWebhook(u"\"URL\" must be a URL with http or https"_s);
    if (!webhook.proxy.isEmpty() && (webhook.proxy.scheme() != u"http" || webhook.proxy.port() <= 0))
        return wrongWebhook(u"\"Proxy\" must look like http://HOST:PORT"_s);
    const QStringList types = eventTypesOf(webhook.format);
    for (const QString &pattern : webhook.events) {
        const auto isMatched = [&pattern](const QString &type) { return matchesWildcards({pattern}, type); };
        if (std::none_of(types.cbegin(), types.cend(), isMatched))
            return wrongWebhook(
                u"\"%1\" matches none of this format's events: %2"_s.arg(shownValue(pattern), types.join(u", ")));
    }
    const QRegularExpression header(QRegularExpression::anchoredPattern(uR"([\w-]+\n[\t\x20-\x7e]*)"_s));
    for (const auto &[name, value] : webhook.headers.asKeyValueRange()) {
        if (!header.match(name + u'\n' + value).hasMatch())
            return wrongWebhook(u"a header needs a name of letters, digits and hyphens, and one line of ASCII"_s);
    }
    return checkWebhookSecret(webhook);
}

Result<WebhookSettings> parseWebhook(const QJsonObject &entry)
{
    BATON_CHECK(checkWebhookMembers(entry));
    const QString format = entry[u"format"].toString(u"baton"_s).toLower();
    if (!webhookFormats().contains(format))
        return wrongWebhook(u"\"Format\" must be one of "_s + webhookFormats().keys().join(u", "));
    WebhookSettings webhook;
    webhook.name = entry[u"name"].toString().simplified();
    webhook.url = QUrl(entry[u"url"].toString().trimmed());
    webhook.format = webhookFormats().value(format);
    webhook.secret = entry[u"secret"].toString();
    webhook.events =
        entry.contains(u"events") ? entry[u"events"].toVariant().toStringList() : defaultEventsOf(webhook.format);
    webhook.clusters = entry[u"clusters"].toVariant().toStringList();
    const QJsonObject headers = entry[u"headers"].toObject();
    for (const QString &name : headers.keys())
        webhook.headers.insert(name, headers[name].toString());
    const QString proxy = entry[u"proxy"].toString().trimmed();
    webhook.proxy = QUrl(proxy.isEmpty() || proxy.contains(u"://") ? proxy : u"http://"_s + proxy);
    if (!proxy.isEmpty() && webhook.proxy.host().isEmpty())
        return wrongWebhook(u"\"Proxy\" must look like http://HOST:PORT"_s);
    BATON_CHECK(checkWebhookValues(webhook));
    return webhook;
}

/// Adds the variables that the environment lacks to `missing`.
QJsonObject withVariables(QJsonObject object, const QProcessEnvironment &environment, QStringList &missing)
{
    static const QRegularExpression kVariable(uR"(\$\{(\w+)\})"_s);
    for (auto it = object.begin(); it != object.end(); ++it) {
        if (it->isObject())
            *it = withVariables(it->toObject(), environment, missing);
        if (!it->isString() || it.key().startsWith(u'#'))
            continue;
        const QString text = it->toString();
        QString expanded;
        qsizetype done = 0;
        for (const QRegularExpressionMatch &match : kVariable.globalMatch(text)) {
            if (!environment.contains(match.captured(1)))
                missing << match.captured(1);
            expanded += text.mid(done, match.capturedStart() - done) + environment.value(match.captured(1));
            done = match.capturedEnd();
        }
        *it = QString(expanded + text.mid(done));
    }
    return object;
}

} // namespace

bool isPager(WebhookFormat format)
{
    return format == WebhookFormat::PagerDuty || format == WebhookFormat::Alertmanager;
}

bool WebhookSettings::accepts(const QString &type, const QString &cluster) const
{
    return (!isPager(format) || type.startsWith(u"alert.")) && matchesWildcards(events, type)
        && (clusters.isEmpty() || cluster.isEmpty() || matchesWildcards(clusters, cluster));
}

QList<WebhookSettings> webhookSettings(const Settings &settings)
{
    QList<WebhookSettings> all;
    for (const QString &url : settings.webhookUrls)
        all << WebhookSettings{{}, QUrl(url), WebhookFormat::Baton, {}, {u"*"_s}, {}, {}, {}};
    for (const auto &entry : settings.webhooks) {
        if (const Result<WebhookSettings> webhook = parseWebhook(entry.toObject()))
            all << *webhook;
    }
    for (WebhookSettings &webhook : all) {
        if (webhook.format == WebhookFormat::Baton && webhook.secret.isEmpty())
            webhook.secret = settings.webhookSecret;
    }
    return all;
}

void checkWebhooks(Draft &draft, const QProcessEnvironment &environment)
{
    const QString key = u"Webhooks"_s;
    Settings &settings = draft.settings;
    QJsonArray usable;
    int number = 0;
    for (const auto &given : std::as_const(settings.webhooks)) {
        const QString place = u"entry %1: "_s.arg(++number);
        QStringList missing;
        const QJsonObject entry = withVariables(given.toObject(), environment, missing);
        // Only a warning: commands read the same file, and often lack the service's environment.
        if (!missing.isEmpty()) {
            draft.warn(key, place + u"the environment has no %1; this webhook is not used"_s.arg(missing.join(u", ")));
            draft.settings.unusedWebhooks << draft.settings.warnings.last();
        } else if (const Result<WebhookSettings> webhook = parseWebhook(entry); !webhook)
            draft.problem(key, place + webhook.error().message);
        else
            usable << entry;
    }
    settings.webhooks = usable;
    QSet<std::pair<QString, QUrl>> seen;
    const QList<WebhookSettings> all = webhookSettings(settings);
    for (qsizetype at = 0; at < all.size(); ++at) {
        const std::pair identity(all[at].name, all[at].url.adjusted(QUrl::RemoveUserInfo));
        if (seen.contains(identity) && at >= settings.webhookUrls.size())
            draft.problem(key, u"two webhooks have the same URL; give each its own \"Name\""_s);
        seen << identity;
    }
    const QUrl page(settings.webPageUrl);
    if (!settings.webPageUrl.isEmpty() && (!isHttpUrl(page) || !page.userInfo().isEmpty() || page.hasQuery()))
        draft.problem(u"WebPageURL"_s, u"expected a URL with http or https, without a login or a query"_s);
}

QString webPageUrl(const Settings &settings, const QString &hostName)
{
    const auto textOf = [](const QUrl &url) {
        QString text = url.toString(QUrl::RemoveUserInfo | QUrl::FullyEncoded);
        return text.remove(QRegularExpression(u"/+$"_s));
    };
    if (!settings.webPageUrl.isEmpty())
        return textOf(QUrl(settings.webPageUrl));
    if (!settings.httpAdvertise.isEmpty())
        return textOf(QUrl(settings.httpAdvertise)) + settings.urlPrefix;
    const Result<ListenAddress> listener = ListenAddress::parse(settings.listenAddress);
    if (!listener || !settings.listenSocket.isEmpty())
        return {};
    const bool isEveryAddress = QStringList{QString(), u"*"_s, u"0.0.0.0"_s, u"::"_s}.contains(listener->host);
    QUrl url;
    url.setScheme(settings.useSsl ? u"https"_s : u"http"_s);
    url.setHost(isEveryAddress ? hostName : listener->host);
    url.setPort(listener->port);
    return textOf(url) + settings.urlPrefix;
}

} // namespace baton
