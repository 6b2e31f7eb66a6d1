// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxyrelay.h"

#include "server/config/checks/listenercheck.h"
#include "server/core/socketreset.h"

#include <QDeadlineTimer>
#include <QJsonDocument>
#include <QNetworkProxy>
#include <QRegularExpression>
#include <QSslSocket>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Stays open, so that a command costs one round trip.
class RelayConnection
{
public:
    RelayConnection(InstanceKey node, std::shared_ptr<const Settings> settings)
        : m_node(std::move(node))
        , m_settings(std::move(settings))
    {
    }

    Result<QString> ask(const QString &socket, const QString &line, quint64 term)
    {
        const QJsonObject members{{u"relay"_s, socket}, {u"command"_s, line}, {u"term"_s, qint64(term)}};
        const QByteArray request = QJsonDocument(members).toJson(QJsonDocument::Compact) + '\n';
        const bool wasOpen = m_socket != nullptr;
        Result<QByteArray> response = exchange(request);
        if (wasOpen && !response
            && response.error().code == ErrorCode::Unreachable) { // the node closes idle connections
            m_socket.reset();
            response = exchange(request);
        }
        if (!response) {
            m_socket.reset();
            return response.error().within(u"the Baton node on that host"_s);
        }
        const QJsonObject json = QJsonDocument::fromJson(*response).object();
        if (json.contains(u"output"))
            return json[u"output"].toString();
        return Error{json[u"away"].toBool() ? ErrorCode::Unreachable : ErrorCode::Refused,
                     json[u"error"].toString(u"that is no raft port of Baton"_s)};
    }

private:
    Status open(const QDeadlineTimer &limit)
    {
        m_socket = std::make_unique<QSslSocket>();
        m_socket->setProxy(QNetworkProxy::NoProxy);
        m_socket->connectToHost(m_node.host, quint16(m_node.port));
        if (!m_socket->waitForConnected(int(limit.remainingTime())))
            return Error{ErrorCode::Unreachable, m_socket->errorString()};
        m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
        resetAtClose(int(m_socket->socketDescriptor()));
        if (!m_settings->useSsl)
            return Done{};
        BATON_TRY(tls, raftTls(*m_settings)); // read again, so that a renewed certificate counts
        m_socket->setSslConfiguration(tls);
        m_socket->setPeerVerifyName(m_node.host);
        m_socket->startClientEncryption();
        if (!m_socket->waitForEncrypted(int(limit.remainingTime())))
            return Error{ErrorCode::Unreachable, m_socket->errorString()};
        return Done{};
    }

    Result<QByteArray> exchange(const QByteArray &request)
    {
        constexpr Duration kLimit = kDestinationTimeout + 1s; // the node reports a proxy that hangs
        const QDeadlineTimer limit(kLimit);
        if (!m_socket)
            BATON_CHECK(open(limit));
        m_socket->write(request);
        QByteArray response;
        while (!response.endsWith('\n') && !limit.hasExpired()
               && m_socket->waitForReadyRead(int(limit.remainingTime())))
            response += m_socket->readAll();
        if (response.endsWith('\n'))
            return response;
        if (m_socket->state() == QAbstractSocket::ConnectedState)
            return Error{ErrorCode::Timeout, u"no response within "_s + toHumanText(kLimit)};
        return Error{ErrorCode::Unreachable,
                     u"it closed the connection; it must be newer than 0.10.0, and accept this node's certificate"_s};
    }

    const InstanceKey m_node;
    const std::shared_ptr<const Settings> m_settings;
    std::unique_ptr<QSslSocket> m_socket;
};

} // namespace

QList<HaProxyAddress> haProxiesAt(const QString &socket, const Settings &settings)
{
    QList<HaProxyAddress> proxies{{socket}};
    if (!settings.raftEnabled || !socket.startsWith(u'/'))
        return proxies;
    const auto nodeOf = [&settings](const QString &name) {
        return InstanceKey::parse(name, int(settings.defaultRaftPort)).valueOr({});
    };
    const auto shared = std::make_shared<const Settings>(settings);
    QStringList hosts{nodeOf(settings.raftAdvertise).host, nodeOf(settings.raftBind).host};
    for (const QString &name : settings.raftNodes) {
        const InstanceKey node = nodeOf(name);
        if (hosts.contains(node.host, Qt::CaseInsensitive))
            continue;
        hosts << node.host;
        const auto open = [node, shared, socket]() -> HaProxyAddress::Ask {
            return std::bind_front(&RelayConnection::ask, std::make_shared<RelayConnection>(node, shared), socket);
        };
        proxies << HaProxyAddress{socket, node.host, open};
        proxies.first().node = hosts.first().isEmpty() ? hosts.at(1) : hosts.first();
    }
    return proxies;
}

QList<ProxyFacts> unlistedProxies(const QString &alias, const Settings &settings, const QStringList &members)
{
    QList<ProxyFacts> unlisted;
    if (members.isEmpty() || !settings.haProxyWriterServers.contains(alias)
        || std::ranges::none_of(haProxySocketsOf(settings, alias),
                                [](const QString &socket) { return socket.startsWith(u'/'); }))
        return unlisted;
    const auto hostOf = [](const QString &name) { return InstanceKey::parse(name).valueOr({}).host; };
    const QStringList listed = settings.raftNodes + QStringList{settings.raftAdvertise};
    for (const QString &member : members) {
        if (std::ranges::count(listed, hostOf(member), hostOf) == 0)
            unlisted << ProxyFacts{u"HAProxy on "_s + hostOf(member),
                                   u"RaftNodes lacks that node; add it on every node, and restart them"_s};
    }
    return unlisted;
}

bool isRelayedCommand(const QString &line, const QStringList &backends)
{
    static const QRegularExpression allowed(QRegularExpression::anchoredPattern(
        uR"((?:@!?\d+ )?(?|show (?:proc|info|fd|cli level|sess|sess all|stat [\w.:-]+ -?\d -1|servers state [\w.:-]+))"
        R"(|set server ([\w.:-]+)/[\w.:-]+ (?:addr [\w.:]+ port \d+|state ready|state drain))"
        R"(|shutdown sessions server ([\w.:-]+)/[\w.:-]+|shutdown session 0x[0-9a-f]+|baton-save ([\w.:-]*)(?:/[\w.:-]+)?))"_s));
    return std::ranges::all_of(line.split(u"; "_s), [&backends](const QString &command) {
        const QRegularExpressionMatch match = allowed.match(command);
        return match.hasMatch() && (match.captured(1).isEmpty() || backends.contains(match.captured(1)));
    });
}

std::function<QJsonObject(const QJsonObject &, quint64 leaderTerm)> haProxyRelay(const Settings &settings)
{
    QHash<QString, QStringList> backends; // by socket
    for (const auto &[alias, server] : settings.haProxyWriterServers.asKeyValueRange()) {
        for (const QString &socket : haProxySocketsOf(settings, alias))
            backends[socket] << server.section(u'/', 0, 0) << settings.haProxyReaderBackends.value(alias);
    }
    return [backends](const QJsonObject &request, quint64 leaderTerm) -> QJsonObject {
        const QString socket = request[u"relay"].toString(), line = request[u"command"].toString();
        if (!socket.startsWith(u'/') || !backends.contains(socket) || !isRelayedCommand(line, backends[socket]))
            return {
                {u"error"_s,
                 u"the Baton node on that host refuses the command; give it the same HAProxy keys, and restart it"_s}};
        if (const auto term = quint64(request[u"term"].toInteger()); term != 0 && term < leaderTerm)
            return {{u"error"_s, u"the Baton node on that host knows of a newer raft leader"_s}};
        const Result<QString> output = HaProxySocket(HaProxyAddress{socket}).ask(line);
        if (!output)
            return {{u"error"_s, output.error().message}, {u"away"_s, isAway(output.error())}};
        return {{u"output"_s, *output}};
    };
}

} // namespace baton
