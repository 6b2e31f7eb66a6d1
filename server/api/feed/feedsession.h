// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/feed/feedhub.h"

#include <QObject>
#include <QPointer>
#include <chrono>
#include <memory>

class QSslSocket;
class QWebSocket;

namespace baton {

/// One reader of the feed.
class FeedSession final : public QObject
{
    Q_OBJECT

public:
    FeedSession(std::unique_ptr<QWebSocket> socket, const FeedLimits &limits);
    ~FeedSession() override;

    /// Sends, or drops the reader (close code 1013) when more is unsent already than its allowance.
    void send(const QString &text);
    /// Sends what may be large without counting it against the reader's allowance.
    void sendSnapshot(const QString &text);
    /// Pings; drops readers that do not answer, and those that were told to go and are still there.
    void heartbeat();
    void close(int code, const QString &reason);
    /// Nothing more will be sent: closed by either side.
    bool gone() const { return m_gone; }
    /// A parameter of its request; empty without it.
    QString query(const QString &name) const;

private:
    void written();
    qint64 unsent() const;

    std::unique_ptr<QWebSocket> m_socket;
    QPointer<QSslSocket> m_tls; ///< what it writes to, when that is encrypted
    const FeedLimits &m_limits;
    qint64 m_allowance; ///< unsent bytes that are allowed: the limit and what is left of a snapshot
    std::chrono::steady_clock::time_point m_heard;
    std::chrono::steady_clock::time_point m_closing{};
    bool m_gone = false;
};

} // namespace baton
