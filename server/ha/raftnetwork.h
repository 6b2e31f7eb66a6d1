// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/core/wakeup.h"
#include "server/core/workerpool.h"
#include "server/ha/raftgreeting.h"

#include <QHostAddress>
#include <QSslConfiguration>

class QSslSocket;
class QTcpServer;

namespace baton {

/// The connections between raft nodes: names, TLS and greetings. A connection that goes on with raft's messages is handed over as one end
/// of a socket pair, because the library speaks neither TLS nor IPv6. Lives in one thread with an event loop.
class RaftNetwork
{
public:
    /// A node that has connected and greeted.
    struct Caller {
        Greeting greeting;
        /// Whether it has shown a certificate for the name that it gives; nothing where certificates are not checked.
        std::optional<bool> isCertified;
        QHostAddress address; ///< where it listens, or else where it has called from
    };
    /// Makes the answer. Unless that has a refusal, a stream that the caller wants is passed to `accepted`, which takes over the socket.
    using Answering = std::function<Greeting(const Caller &)>;
    using Accepted = std::function<void(const Greeting &caller, int socket)>;
    /// `socket` is -1 but for a stream that the other node has taken.
    using Answered = std::function<void(const Result<Greeting> &answer, int socket)>;

    RaftNetwork(std::optional<QSslConfiguration> tls, Answering answering, Accepted accepted);
    ~RaftNetwork();

    /// Looks the host up, which may take a moment.
    Status listen(const InstanceKey &address);
    /// For connections to come.
    void setTls(const QSslConfiguration &tls) { m_tls = tls; }
    /// Looks the name up anew, connects and greets. `answered` is called once, later. `closed` is called when a stream has ended.
    void call(const QString &name, const Greeting &greeting, Answered answered, std::function<void()> closed = {});
    /// Calls to the caller's name try its own address last, until the name leads to it or that address no longer does. The name of a
    /// Kubernetes service leads to a pod only when that is ready, and the next pod is deleted at that moment.
    void rememberAddress(const Caller &caller);
    using Relay = std::function<QJsonObject(const QJsonObject &)>;
    /// A connection may send lines of JSON with the member `relay` instead of a greeting. `relay` responds to each, on another thread.
    /// Where certificates are checked, the caller needs one for the name of one of the `members`.
    void serveRelay(Relay relay, std::function<QStringList()> members);

private:
    struct Call;
    struct DirectAddress {
        QHostAddress address;
        quint64 id = 0;
    };
    void conclude(const Call &call, const QHostAddress &address, Result<Greeting> &answer);
    void connectTo(const std::shared_ptr<Call> &call, QList<QHostAddress> addresses);
    void welcome(qintptr descriptor);
    void answer(QSslSocket *socket, const QByteArray &line);
    void passOn(QSslSocket *socket, const QByteArray &line);

    std::optional<QSslConfiguration> m_tls;
    const Answering m_answering;
    const Accepted m_accepted;
    Relay m_relay;
    std::function<QStringList()> m_members;
    QHash<QString, DirectAddress> m_direct; ///< by name
    LoopQueue m_resolved{[](const std::function<void()> &work) { work(); }};
    WorkerPool m_lookups{8, "raft-names"};
    WorkerPool m_relaying{8, "raft-relay"};
    std::unique_ptr<QTcpServer> m_server; ///< the parent of all sockets
};

/// Whether two names, as `host:port`, have the same port and addresses. Blocks.
bool haveSameAddress(const QString &one, const QString &other);

/// The addresses of a host, without Qt's cache, which keeps them for a minute. Blocks.
Result<QList<QHostAddress>> addressesOf(const QString &host);

} // namespace baton
