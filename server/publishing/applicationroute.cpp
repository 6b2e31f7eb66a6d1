// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/applicationroute.h"

#include "model/text/printable.h"

#include <QDeadlineTimer>
#include <algorithm>
#include <array>
#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration kRouteCheckInterval = 5s;

struct Login {
    std::optional<ServerFault> fault;
    bool isAborted = false; ///< it has failed, and this side has broken off a handshake that a server had begun
};

bool isAbort(const std::optional<ServerFault> &fault)
{
    constexpr int kFirstClientError = 2000, kLastClientError = 2999;
    constexpr std::array kNotConnected{2002, 2003, 2005};
    if (!fault || std::ranges::contains(kNotConnected, fault->number) || fault->said.contains(u"initial communication"))
        return false;
    return fault->number == kPluginNotAllowed
        || (fault->number >= kFirstClientError && fault->number <= kLastClientError);
}

/// Behind a proxy, the certificate is for another name than the address. Verifying it would protect nothing, since the first attempt is
/// made without TLS. Only a password in clear text needs verified TLS.
Login logIn(ServerConnection &connection, const ServerLogin &login, ServerTls tls)
{
    constexpr int kDenied = 1045, kNeedsTls = 3159;
    const std::optional<ServerFault> plain = connection.open(login);
    if (!plain || (plain->number != kDenied && plain->number != kNeedsTls && plain->number != kPluginNotAllowed))
        return {plain, isAbort(plain)};
    tls.verify = tls.verify && plain->number == kPluginNotAllowed;
    ServerLogin secure = login;
    secure.tls = &tls;
    const std::optional<ServerFault> second = connection.open(secure);
    if (!second)
        return {};
    return {plain->number == kNeedsTls ? second : plain, isAbort(plain) || isAbort(second)};
}

QString textOf(const ServerFault &fault, const ServerLogin &login)
{
    return u"%1:%2: %3"_s.arg(login.host, QString::number(login.port), fault.said);
}

Result<QStringList> firstColumnOf(ServerConnection &connection, const ServerLogin &login, const QStringList &statements)
{
    QStringList values;
    const auto read = [&values](ServerRows &rows) {
        while (rows.next())
            values << QString::fromUtf8(rows.cell(0));
    };
    for (const QString &statement : statements) {
        if (const std::optional<ServerFault> fault = connection.ask(statement, read))
            return Error{ErrorCode::Refused, textOf(*fault, login)};
    }
    return values;
}

class ApplicationRoute final : public Destination
{
public:
    ApplicationRoute(QString cluster, ServerLogin login, ServerTls tls)
        : m_cluster(std::move(cluster))
        , m_login(std::move(login))
        , m_tls(std::move(tls))
    {
    }

    Status deliver(const QString & /*prefix*/, const PublishedMaster & /*entry*/) override { return Done{}; }

    Status checkTraffic(const PublishedMaster &entry) override
    {
        if (entry.name != m_cluster || entry.masterIdentity.isEmpty())
            return Done{};
        // A master that hangs would count each attempt as an aborted handshake when it goes on.
        if (entry.isMasterUnavailable)
            return entry.masterIdentity == m_master ? m_result : Done{};
        const QString before = std::exchange(m_master, entry.masterIdentity);
        if (before == m_master && !m_nextCheck.hasExpired())
            return m_result;
        if (before != m_master)
            m_pauseAfterAbort = kRouteCheckInterval;
        m_result = checkResponder(entry);
        if (!m_result.ok() && before != m_master) { // proxies and hooks get the new master at the same moment
            std::this_thread::sleep_for(1s);
            m_result = checkResponder(entry);
        }
        return m_result;
    }

private:
    Status checkResponder(const PublishedMaster &entry)
    {
        ServerConnection connection;
        m_nextCheck = QDeadlineTimer(kRouteCheckInterval - 1s);
        const QString failure = u"Baton's test connection as %1 fails"_s.arg(m_login.user);
        const Login login = logIn(connection, m_login, m_tls);
        if (login.isAborted) {
            // The server counts these until a login from that host succeeds, and blocks the host at max_connect_errors.
            // With this growth, the tenth comes after 20 days, and the fifteenth never.
            constexpr int kGrowth = 4;
            m_nextCheck = QDeadlineTimer(m_pauseAfterAbort *= kGrowth);
            return Error{ErrorCode::Refused,
                         u"%1: %2; it waits %3, so that the server does not block the proxy's host"_s.arg(
                             failure, textOf(*login.fault, m_login), toHumanText(m_pauseAfterAbort))};
        }
        if (login.fault)
            return Error{ErrorCode::Refused, u"%1: %2"_s.arg(failure, textOf(*login.fault, m_login))};
        m_pauseAfterAbort = kRouteCheckInterval;
        // The transaction and the parentheses keep a proxy from sending the query to a reader, and the time from caching it.
        const Result<QStringList> found =
            firstColumnOf(connection, m_login,
                          {u"START TRANSACTION"_s,
                           u"(SELECT CONCAT(@@hostname, ':', @@port, ' (server_id ', @@server_id, ')'), %1)"_s.arg(
                               QDeadlineTimer::current().deadlineNSecs()),
                           u"ROLLBACK"_s});
        if (!found)
            return found.error().within(failure);
        return found->value(0) == entry.masterIdentity ? Status(Done{})
                                                       : leadsElsewhere(printable(found->value(0)), entry);
    }

    const QString m_cluster;
    const ServerLogin m_login;
    const ServerTls m_tls;
    QString m_master; ///< the identity that m_result is for
    Status m_result = Done{};
    QDeadlineTimer m_nextCheck; ///< also after an error, which would otherwise be retried every second
    Duration m_pauseAfterAbort = kRouteCheckInterval;
};

} // namespace

ServerTls applicationTls(const Settings &settings)
{
    return {u"MySQLTopology"_s, settings.mySqlTopologySslCaFile, {}, {}, {}, !settings.mySqlTopologySslSkipVerify};
}

Result<QStringList> askAsApplication(ServerConnection &connection, const ServerLogin &login, const ServerTls &tls,
                                     const QStringList &statements)
{
    if (const std::optional<ServerFault> fault = logIn(connection, login, tls).fault)
        return Error{ErrorCode::Refused, textOf(*fault, login)};
    return firstColumnOf(connection, login, statements);
}

DestinationSpec applicationRoute(const ApplicationAddress &address, const Settings &settings)
{
    ServerLogin login;
    login.host = address.address.host;
    login.port = address.address.port;
    login.user = address.user;
    login.password = settings.applicationPassword;
    login.connectTimeoutSeconds = login.timeoutSeconds = int(kDestinationTimeout.count());
    login.forbidsClearText = settings.mySqlTopologyForbidClearTextPassword;
    const QString &cluster = address.cluster;
    DestinationSpec spec{address.name, kRouteCheckInterval, [cluster, login, tls = applicationTls(settings)] {
                             return std::make_unique<ApplicationRoute>(cluster, login, tls);
                         }};
    spec.usesNames = true;
    // A drain of its host excuses it only if the applications have another one.
    if (std::ranges::any_of(applicationAddresses(settings), [&address](const ApplicationAddress &other) {
            return other.cluster == address.cluster && other.address.host != address.address.host;
        }))
        spec.host = address.address.host;
    spec.readerNames = QStringList();
    spec.serves = [cluster](const QString &name) { return name == cluster; };
    return spec;
}

} // namespace baton
