// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftnetwork.h"

#include "server/core/tlsprobe.h"

#include <QJsonDocument>
#include <QLocalSocket>
#include <QNetworkProxy>
#include <QSslSocket>
#include <QTcpServer>
#include <QTimer>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

constexpr auto kGreetingTime = 2s;
constexpr qint64 kLongestGreeting = 16 * 1024;
constexpr qint64 kStreamBuffer = 256 * 1024;
/// Sockets of callers and of calls together. A group needs about five for each other node.
constexpr qsizetype kMostSockets = 128;

class Listener final : public QTcpServer
{
public:
    explicit Listener(std::function<void(qintptr)> welcome) : m_welcome(std::move(welcome)) {}

private:
    void incomingConnection(qintptr descriptor) override { m_welcome(descriptor); }
    const std::function<void(qintptr)> m_welcome;
};

void dismiss(QSslSocket *socket)
{
    socket->disconnect(socket);
    socket->abort();
    socket->deleteLater();
}

/// Ends a connection to a node that has vanished within seconds: the node may be back under another address.
void noticeSilence(QSslSocket &socket)
{
    const auto set = [&socket](int level, int option, int value) {
        (void)::setsockopt(int(socket.socketDescriptor()), level, option, &value, sizeof value);
    };
    set(IPPROTO_TCP, TCP_NODELAY, 1);
    set(SOL_SOCKET, SO_KEEPALIVE, 1);
    set(IPPROTO_TCP, TCP_KEEPIDLE, 2);
    set(IPPROTO_TCP, TCP_KEEPINTVL, 1);
    set(IPPROTO_TCP, TCP_USER_TIMEOUT, 3000);
}

/// Calls `done` once: with the first line, or with why none came. The socket has no handlers of its own then.
void awaitLine(QSslSocket *socket, const std::function<void(const Result<QByteArray> &)> &done,
               std::chrono::seconds patience = kGreetingTime)
{
    auto *limit = new QTimer(socket);
    const auto end = [socket, limit, done](const Result<QByteArray> &line) {
        limit->stop();
        limit->deleteLater();
        socket->disconnect(limit);
        done(line);
    };
    socket->setReadBufferSize(kStreamBuffer);
    QObject::connect(socket, &QIODevice::readyRead, limit, [socket, end] {
        if (socket->canReadLine() || socket->bytesAvailable() >= kLongestGreeting)
            end(socket->readLine(kLongestGreeting));
    });
    QObject::connect(socket, &QAbstractSocket::errorOccurred, limit, [socket, end](QAbstractSocket::SocketError error) {
        const bool isClosed = error == QAbstractSocket::RemoteHostClosedError;
        end(Error{ErrorCode::Unreachable,
                  isClosed ? u"it closed the connection: is it a Baton, with the same UseSSL and SSLCAFile?"_s
                           : socket->errorString()});
    });
    QObject::connect(limit, &QTimer::timeout, limit, [end, patience] {
        end(Error{ErrorCode::Timeout, u"no response within "_s + toHumanText(patience)});
    });
    limit->setSingleShot(true);
    limit->start(patience);
}

void pump(QIODevice *from, QIODevice *to)
{
    const auto move = [from, to] {
        while (from->bytesAvailable() > 0 && to->isWritable() && to->bytesToWrite() < kStreamBuffer)
            to->write(from->read(kStreamBuffer));
    };
    QObject::connect(from, &QIODevice::readyRead, to, move);
    QObject::connect(to, &QIODevice::bytesWritten, from, move);
    move();
}

/// Returns one end of a socket pair whose other end is joined to `socket`, or -1. When either closes, both do.
int bridge(QSslSocket *socket, const std::function<void()> &closed)
{
    int ends[2];
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends) != 0) {
        dismiss(socket);
        return -1;
    }
    noticeSilence(*socket);
    auto *local = new QLocalSocket(socket);
    local->setSocketDescriptor(ends[0]);
    local->setReadBufferSize(kStreamBuffer);
    const auto end = [socket, local, closed] {
        local->disconnect(socket);
        dismiss(socket);
        local->abort();
        if (closed)
            closed();
    };
    QObject::connect(socket, &QAbstractSocket::disconnected, socket, end);
    QObject::connect(local, &QLocalSocket::disconnected, socket, end);
    pump(socket, local);
    pump(local, socket);
    return ends[1];
}

/// The handshake has checked the chain. Qt's own check of a name reads all of the system's authorities each time, which would hold up raft.
bool isFor(const QSslCertificate &certificate, const QString &name)
{
    const Result<InstanceKey> address = InstanceKey::parse(name);
    auto *const shown = static_cast<x509_st *>(certificate.handle());
    return shown && address.ok() && isCertificateFor(shown, address->host);
}

} // namespace

Result<QList<QHostAddress>> addressesOf(const QString &host)
{
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_STREAM;
    addrinfo *found = nullptr;
    if (const int error = ::getaddrinfo(host.toUtf8().constData(), nullptr, &wanted, &found); error != 0)
        return Error{ErrorCode::Unreachable, QString::fromLocal8Bit(::gai_strerror(error))};
    QList<QHostAddress> addresses;
    for (const addrinfo *one = found; one; one = one->ai_next)
        addresses << QHostAddress(one->ai_addr);
    ::freeaddrinfo(found);
    // IPv4 first, as orchestrator's nodes listen.
    std::stable_partition(addresses.begin(), addresses.end(),
                          [](const QHostAddress &one) { return one.protocol() == QAbstractSocket::IPv4Protocol; });
    return addresses;
}

bool haveSameAddress(const QString &one, const QString &other)
{
    const InstanceKey first = InstanceKey::parse(one).valueOr({}), second = InstanceKey::parse(other).valueOr({});
    if (first.port != second.port)
        return false;
    const QList<QHostAddress> addresses = addressesOf(first.host).valueOr({});
    return !addresses.isEmpty() && addresses == addressesOf(second.host).valueOr({});
}

struct RaftNetwork::Call {
    InstanceKey address;
    Greeting greeting;
    Answered answered;
    std::function<void()> closed;
    DirectAddress direct{}; ///< null unless it is tried, after the name's addresses
};

RaftNetwork::RaftNetwork(std::optional<QSslConfiguration> tls, Answering answering, Accepted accepted)
    : m_tls(std::move(tls))
    , m_answering(std::move(answering))
    , m_accepted(std::move(accepted))
    , m_server(std::make_unique<Listener>([this](qintptr descriptor) { welcome(descriptor); }))
{
}

RaftNetwork::~RaftNetwork()
{
    for (QObject *socket : m_server->findChildren<QObject *>())
        socket->blockSignals(true);
}

Status RaftNetwork::listen(const InstanceKey &address)
{
    const Result<QList<QHostAddress>> found = addressesOf(address.host);
    if (!found.ok())
        return found.error().within(u"RaftBind: "_s + address.host);
    if (m_server->listen(found->first(), quint16(address.port)))
        return Done{};
    return Error{ErrorCode::InvalidArgument,
                 u"RaftBind: cannot listen on %1: %2; name an address of this machine, and a free port"_s.arg(
                     address.toString(), m_server->errorString())};
}

void RaftNetwork::call(const QString &name, const Greeting &greeting, Answered answered, std::function<void()> closed)
{
    const InstanceKey address = InstanceKey::parse(name).valueOr({});
    auto call = std::make_shared<Call>(Call{address, greeting, std::move(answered), std::move(closed)});
    call->greeting.called = name;
    if (const QHostAddress bound = m_server->serverAddress();
        !bound.isNull() && !bound.isEqual(QHostAddress::AnyIPv4, QHostAddress::TolerantConversion))
        call->greeting.boundAddress = bound.toString();
    m_lookups.post([this, call = std::move(call), host = address.host]() mutable {
        m_resolved.post([this, call = std::move(call), found = addressesOf(host)] {
            QList<QHostAddress> addresses = found.valueOr({});
            if (const DirectAddress direct = m_direct.value(call->greeting.called);
                direct.id != 0 && !addresses.contains(direct.address)) {
                call->direct = direct;
                addresses << direct.address;
            }
            addresses.isEmpty() ? call->answered(found.error(), -1) : connectTo(call, addresses);
        });
    });
}

void RaftNetwork::rememberAddress(const Caller &caller)
{
    m_direct.insert(caller.greeting.name, {caller.address, caller.greeting.id});
}

/// Accepts a response at a remembered address only from the node that gave it, and forgets the address when it is of no more use.
void RaftNetwork::conclude(const Call &call, const QHostAddress &address, Result<Greeting> &answer)
{
    const bool isDirect = address == call.direct.address;
    const DirectAddress known = m_direct.value(call.greeting.called);
    if (isDirect && answer.ok() && answer->id != call.direct.id)
        answer = Error{ErrorCode::Unreachable, u"another node responds at its last IP address"_s};
    if (isDirect ? !answer.ok() && known.id == call.direct.id : answer.ok() && answer->id == known.id)
        m_direct.remove(call.greeting.called);
}

void RaftNetwork::connectTo(const std::shared_ptr<Call> &call, QList<QHostAddress> addresses)
{
    const QHostAddress tried = addresses.takeFirst();
    const QString address = tried.toString();
    auto *socket = new QSslSocket(m_server.get());
    socket->setProxy(QNetworkProxy::NoProxy);
    awaitLine(socket, [this, call, socket, tried, addresses](const Result<QByteArray> &line) {
        Result<Greeting> answer = line.ok() ? greetingFrom(*line) : line.error();
        conclude(*call, tried, answer);
        if (answer.ok() && !answer->refusal.isEmpty())
            answer = Error{ErrorCode::Refused, answer->refusal};
        if (answer.ok() && call->greeting.streamTo != 0)
            return call->answered(answer, bridge(socket, call->closed));
        dismiss(socket);
        line.ok() || addresses.isEmpty() ? call->answered(answer, -1) : connectTo(call, addresses);
    });
    const auto greet = [socket, call] { socket->write(lineOf(call->greeting)); };
    QObject::connect(socket, &QSslSocket::encrypted, socket, greet);
    if (m_tls) {
        socket->setSslConfiguration(*m_tls);
        return socket->connectToHostEncrypted(address, quint16(call->address.port), call->address.host);
    }
    QObject::connect(socket, &QAbstractSocket::connected, socket, greet);
    socket->connectToHost(address, quint16(call->address.port));
}

void RaftNetwork::welcome(qintptr descriptor)
{
    if (m_server->children().size() >= kMostSockets)
        return void(::close(int(descriptor)));
    auto *socket = new QSslSocket(m_server.get());
    socket->setSocketDescriptor(descriptor);
    awaitLine(socket,
              [this, socket](const Result<QByteArray> &line) { line.ok() ? answer(socket, *line) : dismiss(socket); });
    if (!m_tls)
        return;
    socket->setSslConfiguration(*m_tls);
    socket->startServerEncryption();
}

void RaftNetwork::answer(QSslSocket *socket, const QByteArray &line)
{
    const Result<Greeting> greeting = greetingFrom(line);
    if (!greeting.ok())
        return passOn(socket, line);
    const QHostAddress bound(greeting->boundAddress);
    Caller caller{*greeting, std::nullopt, bound.isNull() ? socket->peerAddress() : bound};
    if (m_tls && m_tls->peerVerifyMode() == QSslSocket::VerifyPeer)
        caller.isCertified = isFor(socket->peerCertificate(), greeting->name);
    const Greeting own = m_answering(caller);
    socket->write(lineOf(own));
    if (greeting->streamTo != 0 && own.refusal.isEmpty()) {
        if (const int stream = bridge(socket, {}); stream >= 0)
            m_accepted(*greeting, stream);
        return;
    }
    // The caller closes when it has read the answer.
    awaitLine(socket, [socket](const Result<QByteArray> &) { dismiss(socket); });
}

void RaftNetwork::serveRelay(Relay relay, std::function<QStringList()> members)
{
    m_relay = std::move(relay);
    m_members = std::move(members);
}

void RaftNetwork::passOn(QSslSocket *socket, const QByteArray &line)
{
    const QJsonObject request = QJsonDocument::fromJson(line).object();
    const auto isCaller = [socket](const QString &name) { return isFor(socket->peerCertificate(), name); };
    if (!m_relay || !request.contains(u"relay")
        || (m_tls && m_tls->peerVerifyMode() == QSslSocket::VerifyPeer && std::ranges::none_of(m_members(), isCaller)))
        return dismiss(socket);
    socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    // The socket has no handlers meanwhile, so nothing deletes it.
    m_relaying.post([this, socket, request] {
        m_resolved.post([this, socket, response = QJsonDocument(m_relay(request)).toJson(QJsonDocument::Compact)] {
            if (socket->state() != QAbstractSocket::ConnectedState)
                return dismiss(socket);
            socket->write(response + '\n');
            awaitLine(
                socket,
                [this, socket](const Result<QByteArray> &next) { next.ok() ? passOn(socket, *next) : dismiss(socket); },
                10s);
        });
    });
}

} // namespace baton
