// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/webhook.h"

#include "server/core/log.h"
#include "server/core/process.h"
#include "server/publishing/jsonendpoint.h"

#include <QDateTime>
#include <QMessageAuthenticationCode>

namespace baton {

using namespace Qt::StringLiterals;

QByteArray webhookSignature(const QString &secret, const QString &id, qint64 seconds, const QByteArray &body)
{
    const QByteArray key =
        secret.startsWith(u"whsec_") ? QByteArray::fromBase64(secret.mid(6).toLatin1()) : secret.toUtf8();
    const QByteArray message = id.toUtf8() + '.' + QByteArray::number(seconds) + '.' + body;
    return "v1," + QMessageAuthenticationCode::hash(message, key, QCryptographicHash::Sha256).toBase64();
}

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

static Result<WebhookResponse> postEvent(JsonEndpoint &endpoint, const QUrl &url, const QString &secret,
                                         const QJsonObject &event, Wall now)
{
    const QString id = event[u"id"].toString();
    const qint64 seconds = std::chrono::floor<std::chrono::seconds>(now.time_since_epoch()).count();
    const QJsonDocument body(event);
    JsonEndpoint::Headers headers{{"webhook-id", id}, {"webhook-timestamp", QString::number(seconds)}};
    if (!secret.isEmpty())
        headers.emplaceBack(
            "webhook-signature",
            QString::fromLatin1(webhookSignature(secret, id, seconds, body.toJson(QJsonDocument::Compact))));
    if (const QString user = url.userInfo(QUrl::FullyEncoded); !user.isEmpty())
        headers.emplaceBack("Authorization",
                            u"Basic "_s
                                + QString::fromLatin1(QByteArray::fromPercentEncoding(user.toLatin1()).toBase64()));
    BATON_TRY(reply, endpoint.ask("POST", url, headers, body));
    return WebhookResponse{reply.status, retryAfter(reply.retryAfter, now)}; // not the body: it may quote the URL
}

WebhookSpec httpWebhook(int number, const QUrl &url, const QString &secret, const QString &authorities,
                        const Clock &clock)
{
    const auto open = [url, secret, authorities, &clock](const std::function<bool()> &isEnding) -> WebhookCall {
        const auto endpoint = std::make_shared<JsonEndpoint>(u"Webhook"_s, TlsFiles{{}, {}, authorities, {}}, 30s);
        endpoint->abortWhen(isEnding);
        return [=, &clock](const QJsonObject &event) { return postEvent(*endpoint, url, secret, event, clock.wall()); };
    };
    return {u"webhook %1 at %2"_s.arg(QString::number(number), url.host()),
            QString::fromLatin1(
                QCryptographicHash::hash(url.adjusted(QUrl::RemoveUserInfo).toEncoded(), QCryptographicHash::Sha256)
                    .toHex()),
            open};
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
        logError(u"The %1 does not accept events; Baton keeps them and tries again: %2."_s.arg(
            m_spec.name,
            failure.ok() ? u"it responds with status %1"_s.arg(response.status) : failure.error().message));
    const bool isOverloaded = response.status == 429 || response.status == 502 || response.status == 504;
    return std::max(response.retryAfter,
                    std::clamp(2 * before, (isOverloaded ? 5 : 1) * m_firstPause, 300 * m_firstPause));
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
                u"The %1 responds with 410 Gone, and is disabled. Remove it from WebhookURLs, or repair it; then restart Baton."_s
                    .arg(m_spec.name));
            m_wake.close();
            return;
        }
        const bool isAccepted = response.ok() && response->status / 100 == 2;
        if (isAccepted)
            noteAccepted(*event);
        if (isAccepted && pause > Duration::zero())
            logWarning(u"The %1 accepts events again."_s.arg(m_spec.name));
        pause = isAccepted ? Duration::zero() : pauseAfter(response, pause);
        notBefore = Steady::now() + pause;
    }
}

} // namespace baton
