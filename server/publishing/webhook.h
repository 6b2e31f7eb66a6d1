// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"
#include "server/core/mailbox.h"

#include <QJsonObject>
#include <QUrl>
#include <map>
#include <thread>

namespace baton {

struct WebhookSettings;

/// The pause that a `Retry-After` header asks for, in seconds or as a date: zero if it is malformed, and an hour at most.
Duration retryAfter(const QByteArray &header, Wall now);

struct WebhookResponse {
    int status = 0; ///< of HTTP
    Duration retryAfter{};
    bool isDeferred = false; ///< to be sent again, whatever the status
    bool isRejected = false; ///< sending it again would not help
    QString detail{};        ///< the receiver's own words
    Duration interval{};     ///< the least time until the next event
    bool mayPass = false;    ///< the rejection counts only when it has lasted for some minutes

    bool isAccepted() const { return status / 100 == 2 && !isDeferred && !isRejected; }
};

/// Why an event was not accepted, as part of a sentence.
QString failureText(const Result<WebhookResponse> &response);

/// Sends one event and waits for the answer. Made, used and destroyed on one thread.
using WebhookCall = std::function<Result<WebhookResponse>(const QJsonObject &event)>;

struct WebhookSpec {
    QString name;     ///< for people; the URL may be a secret
    QString identity; ///< the same for the same URL, in every process
    /// A call gives up when `isEnding` returns true.
    std::function<WebhookCall(const std::function<bool()> &isEnding)> open;
    bool isPager = false;        ///< it keeps an alert open until that is resolved
    bool needsReminders = false; ///< it forgets an alert that is not sent again
};

/// `number`: its place among the webhooks, from 1. `clock` outlives what it opens. An event that the webhook's filters exclude counts as
/// accepted without being sent.
WebhookSpec httpWebhook(int number, const WebhookSettings &webhook, const QString &authorities, const QString &pageUrl,
                        const Clock &clock);

/// Sends events to one webhook in their order, each until it is accepted or rejected, on a thread of its own. Any thread; only the destructor waits,
/// until a running call has given up. After 410 Gone it sends nothing more.
class WebhookSender
{
public:
    /// So many events are kept for a webhook that is away; then the oldest ones are dropped.
    static constexpr qint64 kMostKept = 5000;

    /// `leads` is asked before each numbered event. Pauses after failures double, from `firstPause` to 300 times that.
    WebhookSender(WebhookSpec spec, std::function<bool()> leads, Duration firstPause = 1s);
    ~WebhookSender();
    Q_DISABLE_COPY_MOVE(WebhookSender)

    const WebhookSpec &spec() const { return m_spec; }
    /// Drops all numbered events; those up to `accepted` count as sent.
    void restartAfter(qint64 accepted);
    /// An event with a `sequence` above all before; or one without, which is sent before those, whether this node leads or not.
    void add(const QJsonObject &event);
    /// The number of the newest event that needs no more sending.
    qint64 accepted() const;
    qsizetype pending() const;

private:
    void run();
    Duration pauseAfter(const Result<WebhookResponse> &failure, Duration before) const;
    std::optional<QJsonObject> next() const;
    void noteAccepted(const QJsonObject &event);

    const WebhookSpec m_spec;
    const std::function<bool()> m_leads;
    const Duration m_firstPause;
    mutable std::mutex m_mutex; ///< guards the next four
    std::map<qint64, QJsonObject> m_numbered;
    std::deque<QJsonObject> m_own;
    qint64 m_accepted = 0;
    bool m_isDropping = false;
    Mailbox<Done> m_wake;
    std::thread m_thread;
};

} // namespace baton
