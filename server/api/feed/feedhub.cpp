// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/feed/feedhub.h"

#include "server/api/feed/feedsession.h"

#include <QWebSocket>
#include <algorithm>

namespace baton {

FeedHub::FeedHub(qint64 epoch, const FeedSource &source, FeedLimits limits)
    : m_epoch(epoch)
    , m_source(source)
    , m_limits(limits)
    , m_inbox([this](Event event) { take(std::move(event)); })
{
    QObject::connect(&m_heartbeat, &QTimer::timeout, &m_heartbeat, [this] { heartbeat(); });
    m_heartbeat.start(m_limits.pingEvery);
}

FeedHub::~FeedHub() = default;

void FeedHub::publish(Event event)
{
    m_inbox.post(std::move(event));
}

QString FeedHub::sequence(quint64 number) const
{
    return QStringLiteral("%1:%2").arg(m_epoch).arg(number);
}

const QString &FeedHub::textOf(Entry &entry)
{
    if (entry.text.isEmpty()) {
        entry.text = QStringLiteral(R"({"type":"change","seq":"%1",)").arg(sequence(entry.number))
            + QString::fromUtf8(m_source.change(*entry.event)) + u'}';
    }
    return entry.text;
}

void FeedHub::take(Event event)
{
    if (m_follow && !m_follow(event))
        return;
    m_ring.push_back({++m_last, std::make_shared<const Event>(std::move(event)), {}});
    if (m_ring.size() > m_limits.ringEvents)
        m_ring.pop_front();
    dropGone();
    if (m_sessions.empty())
        return;
    const QString &text = textOf(m_ring.back());
    for (const auto &session : m_sessions)
        session->send(text);
}

void FeedHub::attach(std::unique_ptr<QWebSocket> socket)
{
    m_inbox.drain(); // events published before belong into the snapshot, not after it
    dropGone();
    auto session = std::make_unique<FeedSession>(std::move(socket), m_limits);
    FeedSession &added = *session;
    m_sessions.push_back(std::move(session));
    if (int(m_sessions.size()) > m_limits.maxSessions)
        return added.close(1013, QStringLiteral("too many readers; try again later"));
    added.send(
        QStringLiteral(R"({"type":"hello","protocol":1,"epoch":%1,"seq":"%2"})").arg(m_epoch).arg(sequence(m_last)));
    const QString since = added.query(QStringLiteral("since"));
    if (since.isEmpty() || !resume(added, since))
        sendSnapshot(added);
}

bool FeedHub::resume(FeedSession &session, const QString &since)
{
    const qsizetype colon = since.indexOf(u':');
    bool epochOk = false;
    bool numberOk = false;
    const qint64 epoch = since.left(colon).toLongLong(&epochOk);
    const quint64 number = since.mid(colon + 1).toULongLong(&numberOk);
    if (colon < 0 || !epochOk || !numberOk || epoch != m_epoch || number > m_last)
        return false;
    if (!keeps(number))
        return false; // changes in between are no longer in the ring
    session.send(
        QStringLiteral(R"({"type":"resumed","since":"%1","seq":"%2"})").arg(sequence(number), sequence(m_last)));
    sendAfter(session, number);
    return true;
}

/// Whether every change after this one is still in the ring.
bool FeedHub::keeps(quint64 after) const
{
    return after == m_last || (!m_ring.empty() && m_ring.front().number <= after + 1);
}

void FeedHub::sendAfter(FeedSession &session, quint64 number)
{
    for (Entry &entry : m_ring) {
        if (entry.number > number)
            session.sendSnapshot(textOf(entry));
    }
}

void FeedHub::sendSnapshot(FeedSession &session)
{
    const auto now = std::chrono::steady_clock::now();
    const bool isSummary = session.query(QStringLiteral("summary")) == u"1";
    Snapshot &latest = m_snapshots.at(isSummary);
    if (latest.text.isEmpty() || now - latest.made >= m_limits.snapshotFor || !keeps(latest.number))
        latest = {QStringLiteral(R"({"type":"snapshot","seq":"%1",)").arg(sequence(m_last))
                      + QString::fromUtf8(m_source.snapshot(isSummary)) + u'}',
                  m_last, now};
    session.sendSnapshot(latest.text);
    sendAfter(session, latest.number);
}

void FeedHub::heartbeat()
{
    for (const auto &session : m_sessions)
        session->heartbeat();
    dropGone();
    for (Snapshot &snapshot : m_snapshots) {
        if (std::chrono::steady_clock::now() - snapshot.made >= m_limits.snapshotFor)
            snapshot.text.clear(); // megabytes that no reader will get any more
    }
}

void FeedHub::dropGone()
{
    std::erase_if(m_sessions, [](const auto &session) { return session->gone(); });
}

void FeedHub::closeAll()
{
    for (const auto &session : m_sessions)
        session->close(1001, QStringLiteral("the service stops"));
}

} // namespace baton
