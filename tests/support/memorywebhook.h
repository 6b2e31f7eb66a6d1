// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/webhook.h"

#include <atomic>

namespace baton::test {

/// A webhook in memory. Any thread; it outlives its senders.
class MemoryWebhook
{
public:
    WebhookSpec spec(const QString &name = QStringLiteral("webhook 1"))
    {
        return {name, name, [this](const auto &) { return [this](const QJsonObject &event) { return take(event); }; }};
    }
    QList<QJsonObject> events() const
    {
        const std::lock_guard lock(m_mutex);
        return m_events;
    }
    /// `3 replica.lost` for each, with 0 for no number.
    QStringList lines() const
    {
        QStringList all;
        for (const QJsonObject &one : events())
            all << QString::number(one[u"sequence"].toInteger()) + u' ' + one[u"type"].toString();
        return all;
    }

    std::atomic<bool> isAway = false;
    std::atomic<int> refused = 0;

private:
    Result<WebhookResponse> take(const QJsonObject &event)
    {
        if (isAway) {
            ++refused;
            return Error{ErrorCode::Unreachable, QStringLiteral("connection refused")};
        }
        const std::lock_guard lock(m_mutex);
        m_events << event;
        return WebhookResponse{204};
    }

    mutable std::mutex m_mutex;
    QList<QJsonObject> m_events;
};

} // namespace baton::test
