// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/events.h"
#include "server/core/wakeup.h"

#include <QObject>
#include <QTimer>
#include <array>
#include <deque>
#include <functional>
#include <memory>
#include <vector>

class QWebSocket;

namespace baton {

class FeedSession;

struct FeedLimits {
    size_t ringEvents = 2048; ///< changes kept for `?since=`
    int maxSessions = 200;
    qint64 maxUnsentBytes = 8 << 20; ///< beyond the snapshot; a reader further behind is dropped (close code 1013)
    std::chrono::milliseconds snapshotFor = std::chrono::seconds(1); ///< a snapshot serves others for this long
    std::chrono::milliseconds pingEvery = std::chrono::seconds(20);
    std::chrono::milliseconds pongWithin = std::chrono::seconds(60);
};

/// Turns what the hub sends into JSON. Main thread.
class FeedSource
{
public:
    virtual ~FeedSource() = default;
    /// The members of a snapshot (`"instances":[…],…`), without braces. It shows at least every event published before.
    virtual QByteArray snapshot(bool isSummary) const = 0;
    /// The members of a change: `"kind":…` and what belongs to it.
    virtual QByteArray change(const Event &event) const = 0;
};

/// The feed (resources/docs/reference/feed.md): a snapshot, then changes numbered `epoch:n`. Lives in the main thread;
/// only publish() may be called from others.
class FeedHub final : public EventSink
{
public:
    /// `epoch` names this process's numbering: any value that no earlier process used. `source` outlives the hub.
    FeedHub(qint64 epoch, const FeedSource &source, FeedLimits limits = {});
    ~FeedHub() override;

    void publish(Event event) override;

    /// Takes a WebSocket whose upgrade was authorised. Honours `since` and `summary` of its request.
    void attach(std::unique_ptr<QWebSocket> socket);
    /// `follow` is called in the main thread with each event before it is sent; when it returns false, the event is not sent.
    void onEvent(std::function<bool(const Event &)> follow) { m_follow = std::move(follow); }
    /// Closes the connections of all readers (close code 1001).
    void closeAll();

    int sessions() const { return int(m_sessions.size()); }

private:
    struct Entry {
        quint64 number;
        std::shared_ptr<const Event> event; // shared: an event may be large, and the ring moves
        QString text;                       ///< encoded when it is first sent
    };
    /// Shared by readers that connect at about the same time.
    struct Snapshot {
        QString text;
        quint64 number = 0;
        std::chrono::steady_clock::time_point made{};
    };
    void take(Event event);
    const QString &textOf(Entry &entry);
    bool resume(FeedSession &session, const QString &since);
    void sendSnapshot(FeedSession &session);
    bool keeps(quint64 after) const;
    void sendAfter(FeedSession &session, quint64 number);
    void heartbeat();
    void dropGone();
    QString sequence(quint64 number) const;

    const qint64 m_epoch;
    const FeedSource &m_source;
    const FeedLimits m_limits;
    std::function<bool(const Event &)> m_follow;
    quint64 m_last = 0;
    std::deque<Entry> m_ring;
    std::vector<std::unique_ptr<FeedSession>> m_sessions;
    std::array<Snapshot, 2> m_snapshots; ///< the latest whole one, and the latest summary
    QTimer m_heartbeat;
    LoopMailbox<Event> m_inbox;
};

} // namespace baton
