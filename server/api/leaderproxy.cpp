// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/leaderproxy.h"

#include "server/api/edge/forwarding.h"
#include "server/api/reply.h"
#include "server/ha/raftleadership.h"

#include <QNetworkProxy>
#include <QSslSocket>
#include <QTimer>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

/// An election takes up to two seconds.
constexpr Duration kLeaderAwaited = 3s;
/// A leader that has handed over still answers what it had begun. One that hangs or is cut off is given up this long after it was replaced.
constexpr Duration kFormerLeaderAwaited = 4s;

} // namespace

struct LeaderProxy::Routed {
    HttpRequest request;
    bool writes;
    Responder responder;
    std::function<void()> here;
    Mono until;
};

void LeaderProxy::route(const HttpRequest &request, bool writes, const Responder &responder, std::function<void()> here)
{
    if (m_node.node().isLeader)
        return here();
    if (request.head.field(kForwardedField).isNull())
        return attempt(std::make_shared<Routed>(
            Routed{request, writes, responder, std::move(here), m_clock.now() + kLeaderAwaited}));
    HttpReply reply = errorReply(m_raft.whyNotLeading(), 503);
    reply.fields = {{kForwardedField, "1"}};
    responder.answer(std::move(reply));
}

void LeaderProxy::attempt(const std::shared_ptr<Routed> &routed)
{
    if (m_node.node().isLeader)
        return routed->here();
    const auto status = m_raft.status();
    if (!status->noQuorum.isEmpty() && !routed->writes)
        return routed->here();
    if (!status->noQuorum.isEmpty() || status->isLeader())
        return tryAgain(routed, m_raft.whyNotLeading());
    if (status->leaderUrl.isEmpty())
        return tryAgain(
            routed, u"the raft leader %1 has reported no HTTP address; set HTTPAdvertise there"_s.arg(status->leader));
    forward(routed, status->leader, QUrl(status->leaderUrl));
}

void LeaderProxy::tryAgain(const std::shared_ptr<Routed> &routed, const QString &why)
{
    if (m_clock.now() < routed->until)
        return QTimer::singleShot(10ms, &m_connections, [this, routed] { attempt(routed); });
    if (!routed->writes)
        return routed->here();
    const QString refusal = u"Nothing was changed: %1"_s.arg(why);
    // Percona's operator calls discover while the group begins, and waits only after this exact message.
    const bool isDiscover = routed->request.head.path.contains("/api/discover/");
    routed->responder.answer(isDiscover ? warned(errorReply(u"Unauthorized"_s), refusal) : errorReply(refusal));
}

void LeaderProxy::forward(const std::shared_ptr<Routed> &routed, const QString &leader, const QUrl &url)
{
    auto *socket = new QSslSocket(&m_connections);
    auto *watch = new QTimer(socket);
    const auto wasSent = std::make_shared<bool>(false);
    const auto end = [this, routed, leader, url, socket, watch, wasSent](const QString &why) {
        watch->stop();
        socket->disconnect(watch);
        socket->deleteLater();
        const Result<HttpReply> reply = forwardedReply(socket->isReadable() ? socket->readAll() : QByteArray());
        socket->abort();
        conclude(routed, u"%1 (%2)"_s.arg(leader, url.toString()), *wasSent,
                 reply.ok() ? reply : Error{ErrorCode::Unreachable, why});
    };
    const auto send = [routed, url, socket, wasSent] {
        *wasSent = true;
        socket->write(forwardedRequest(routed->request, url.authority().toUtf8()));
    };
    QObject::connect(socket, &QAbstractSocket::errorOccurred, watch, [socket, end] { end(socket->errorString()); });
    QObject::connect(watch, &QTimer::timeout, watch,
                     [this, routed, leader, wasSent, end, ledAt = m_clock.now()]() mutable {
                         const bool leads = m_raft.status()->leader == leader;
                         ledAt = leads ? m_clock.now() : ledAt;
                         const Duration patience = *wasSent && routed->writes ? kFormerLeaderAwaited : Duration::zero();
                         if (!leads && m_clock.now() - ledAt >= patience)
                             end(u"it has ceased to lead"_s);
                         else if (!*wasSent && m_clock.now() >= routed->until)
                             end(u"no connection in time"_s);
                     });
    watch->start(50ms);
    socket->setProxy(QNetworkProxy::NoProxy);
    if (url.scheme() != u"https") {
        QObject::connect(socket, &QAbstractSocket::connected, watch, send);
        return socket->connectToHost(url.host(), quint16(url.port(80)));
    }
    if (const auto tls = m_raft.tls(); *tls)
        socket->setSslConfiguration(**tls);
    QObject::connect(socket, &QSslSocket::encrypted, watch, send);
    socket->connectToHostEncrypted(url.host(), quint16(url.port(443)));
}

void LeaderProxy::conclude(const std::shared_ptr<Routed> &routed, const QString &leader, bool wasSent,
                           const Result<HttpReply> &reply)
{
    if (!reply.ok() && wasSent && routed->writes)
        return routed->responder.answer(
            errorReply(u"The raft leader %1 did not say whether this was done, ask again: %2"_s.arg(
                leader, reply.error().message)));
    if (!reply.ok())
        return tryAgain(routed,
                        u"the raft leader %1 is not reached: %2; check HTTPAdvertise and ListenAddress there"_s.arg(
                            leader, reply.error().message));
    if (reply->fields.contains(std::pair(kForwardedField, "1"_ba)))
        return tryAgain(routed, u"the node at the address of the raft leader %1 does not lead"_s.arg(leader));
    routed->responder.answer(*reply);
}

} // namespace baton
