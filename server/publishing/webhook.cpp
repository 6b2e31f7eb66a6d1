// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/webhook.h"

#include "server/core/log.h"
#include "server/core/process.h"
#include "server/publishing/webhookformats.h"

#include <QCryptographicHash>
#include <QDateTime>

namespace baton {

using namespace Qt::StringLiterals;

/// As a multiple of the first pause.
constexpr int kLongestPause = 300;

Duration retryAfter(const QByteArray &header, Wall now)
{
    constexpr qint64 kMostSeconds = 3600;
    const QDateTime date =
        QDateTime::fromString(QString::fromLatin1(header).replace(u"GMT"_s, u"+0000"_s), Qt::RFC2822Date);
    const qint64 seconds = date.isValid()
        ? date.toSecsSinceEpoch() - std::chrono::floor<std::chrono::seconds>(now.time_since_epoch()).count()
        : header.toLongLong();
    return std::chrono::seconds(std::clamp<qint64>(seconds, 0, kMostSeconds));
}

QString failureText(const Result<WebhookResponse> &response)
{
    if (!response.ok())
        return response.error().message;
    const QString status = u"it responds with status %1"_s.arg(response->status);
    return response->detail.isEmpty() ? status : status + u": "_s + response->detail;
}

static Result<WebhookResponse> postEvent(JsonEndpoint &endpoint, const WebhookSettings &webhook,
                                         const QJsonObject &event, const QString &pageUrl, Wall now)
{
    const QString type = event[u"type"].toString();
    if (type != u"alert.test" && !webhook.accepts(type, event[u"data"][u"cluster"].toString()))
        return WebhookResponse{204};
    const WebhookRequest request = webhookRequest(webhook, event, pageUrl, now);
    BATON_TRY(reply, endpoint.ask("POST", request.url, request.headers, request.body));
    return webhookResponse(webhook, reply, now);
}

WebhookSpec httpWebhook(int number, const WebhookSettings &webhook, const QString &authorities, const QString &pageUrl,
                        const Clock &clock)
{
    const auto open = [=, &clock](const std::function<bool()> &isEnding) -> WebhookCall {
        const auto endpoint = std::make_shared<JsonEndpoint>(u"Webhook"_s, TlsFiles{{}, {}, authorities, {}}, 30s);
        endpoint->abortWhen(isEnding);
        if (!webhook.proxy.isEmpty())
            endpoint->useProxy(webhook.proxy);
        return [=, &clock](const QJsonObject &event) {
            return postEvent(*endpoint, webhook, event, pageUrl, clock.wall());
        };
    };
    const QByteArray identity = webhook.url.adjusted(QUrl::RemoveUserInfo).toEncoded()
        + (webhook.name.isEmpty() ? QByteArray() : ' ' + webhook.name.toUtf8());
    return {
        u"webhook %1 at %2"_s.arg(webhook.name.isEmpty() ? QString::number(number) : webhook.name, webhook.url.host()),
        QString::fromLatin1(QCryptographicHash::hash(identity, QCryptographicHash::Sha256).toHex()), open,
        isPager(webhook.format), webhook.format == WebhookFormat::Alertmanager};
}

WebhookSender::WebhookSender(WebhookSpec spec, std::function<bool()> leads, Duration firstPause)
    : m_spec(std::move(spec))
    , m_leads(std::move(leads))
    , m_firstPause(firstPause)
    , m_thread([this] { run(); })
{
}

WebhookSender::~WebhookSender()
{
    m_wake.close();
    m_thread.join();
}

void WebhookSender::restartAfter(qint64 accepted)
{
    const std::lock_guard lock(m_mutex);
    m_numbered.clear();
    m_accepted = accepted;
}

void WebhookSender::add(const QJsonObject &event)
{
    const std::lock_guard lock(m_mutex);
    const qint64 sequence = event[u"sequence"].toInteger();
    if (sequence > m_accepted)
        m_numbered.emplace(sequence, event);
    else if (sequence == 0 && qint64(m_own.size()) < kMostKept)
        m_own.push_back(event);
    if (qint64(m_numbered.size()) > kMostKept) {
        m_accepted = m_numbered.begin()->first;
        m_numbered.erase(m_numbered.begin());
        if (!std::exchange(m_isDropping, true))
            logError(
                u"More than %1 events wait for %2; the oldest ones are dropped."_s.arg(kMostKept).arg(m_spec.name));
    }
    m_wake.post({});
}

qint64 WebhookSender::accepted() const
{
    const std::lock_guard lock(m_mutex);
    return m_accepted;
}

qsizetype WebhookSender::pending() const
{
    const std::lock_guard lock(m_mutex);
    return qsizetype(m_numbered.size() + m_own.size());
}

std::optional<QJsonObject> WebhookSender::next() const
{
    const bool leads = m_leads();
    const std::lock_guard lock(m_mutex);
    if (!m_own.empty())
        return m_own.front();
    return leads && !m_numbered.empty() ? std::optional(m_numbered.begin()->second) : std::nullopt;
}

void WebhookSender::noteAccepted(const QJsonObject &event)
{
    const std::lock_guard lock(m_mutex);
    const qint64 sequence = event[u"sequence"].toInteger();
    m_isDropping = false;
    if (sequence == 0)
        m_own.pop_front();
    else if (m_numbered.erase(sequence) > 0)
        m_accepted = sequence;
}

/// Logs the first failure of a series.
Duration WebhookSender::pauseAfter(const Result<WebhookResponse> &failure, Duration before) const
{
    const WebhookResponse response = failure.valueOr({});
    if (before == Duration::zero() && !m_wake.closed())
        logError(u"The %1 does not accept events; Baton keeps them and tries again: %2."_s.arg(m_spec.name,
                                                                                               failureText(failure)));
    const bool isOverloaded = response.status == 429 || response.status == 502 || response.status == 504;
    return std::max(response.retryAfter,
                    std::clamp(2 * before, (isOverloaded ? 5 : 1) * m_firstPause, kLongestPause * m_firstPause));
}

void WebhookSender::run()
{
    using Steady = std::chrono::steady_clock;
    nameThread("webhook");
    const WebhookCall call = m_spec.open([this] { return m_wake.closed(); });
    Duration pause = Duration::zero();
    Steady::time_point notBefore;
    while (!m_wake.closed()) {
        const Steady::time_point now = Steady::now();
        const std::optional<QJsonObject> event = now >= notBefore ? next() : std::nullopt;
        if (!event) {
            m_wake.take(now >= notBefore ? now + m_firstPause : notBefore);
            continue;
        }
        const Result<WebhookResponse> response = call(*event);
        if (response.ok() && response->status == 410) {
            logError(
                u"The %1 responds with 410 Gone, and is disabled. Remove it from the configuration, or repair it; then restart Baton."_s
                    .arg(m_spec.name));
            m_wake.close();
            return;
        }
        const bool isAccepted = response.ok() && response->isAccepted();
        const bool isRejected =
            response.ok() && response->isRejected && (!response->mayPass || pause >= kLongestPause * m_firstPause);
        if (isRejected)
            logError(u"The %1 has rejected an event %2, which is dropped: %3. Check it with test-webhooks."_s.arg(
                m_spec.name, event->value(u"type").toString(), failureText(response)));
        if (isAccepted || isRejected)
            noteAccepted(*event);
        if (isAccepted && pause > Duration::zero())
            logWarning(u"The %1 accepts events again."_s.arg(m_spec.name));
        pause = isAccepted || isRejected ? Duration::zero() : pauseAfter(response, pause);
        notBefore = Steady::now() + std::max(pause, response.valueOr({}).interval);
    }
}

} // namespace baton
