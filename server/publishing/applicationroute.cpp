// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/applicationroute.h"

#include "model/text/printable.h"

#include <QDeadlineTimer>
#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration kRouteCheckInterval = 5s;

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
        const QString before = std::exchange(m_master, entry.masterIdentity);
        if (before == m_master && !m_nextCheck.hasExpired())
            return m_result;
        m_nextCheck = QDeadlineTimer(kRouteCheckInterval - 1s);
        m_result = checkResponder(entry);
        if (!m_result.ok() && before != m_master) { // proxies and hooks get the new master at the same moment
            std::this_thread::sleep_for(1s);
            m_result = checkResponder(entry);
        }
        return m_result;
    }

private:
    Status checkResponder(const PublishedMaster &entry) const
    {
        ServerConnection connection;
        // A transaction keeps a proxy from sending the query to a reader.
        const Result<QStringList> found = askAsApplication(
            connection, m_login, m_tls,
            {u"BEGIN"_s, u"SELECT CONCAT(@@hostname, ':', @@port, ' (server_id ', @@server_id, ')')"_s, u"ROLLBACK"_s});
        if (!found)
            return found.error().within(u"Baton's test connection as %1 fails"_s.arg(m_login.user));
        return found->value(0) == entry.masterIdentity ? Status(Done{})
                                                       : leadsElsewhere(printable(found->value(0)), entry);
    }

    const QString m_cluster;
    const ServerLogin m_login;
    const ServerTls m_tls;
    QString m_master; ///< the identity that m_result is for
    Status m_result = Done{};
    QDeadlineTimer m_nextCheck; ///< also after an error, which would otherwise be retried every second
};

} // namespace

ServerTls applicationTls(const Settings &settings)
{
    return {u"MySQLTopology"_s, settings.mySqlTopologySslCaFile, {}, {}, {}, !settings.mySqlTopologySslSkipVerify};
}

Result<QStringList> askAsApplication(ServerConnection &connection, const ServerLogin &login, const ServerTls &tls,
                                     const QStringList &statements)
{
    constexpr int kDenied = 1045, kNeedsTls = 3159;
    std::optional<ServerFault> fault = connection.open(login);
    if (fault && (fault->number == kDenied || fault->number == kNeedsTls || fault->number == kPluginNotAllowed)) {
        ServerLogin secure = login;
        secure.tls = &tls;
        if (const auto second = connection.open(secure); !second || fault->number == kNeedsTls)
            fault = second;
    }
    QStringList values;
    for (qsizetype next = 0; !fault && next < statements.size(); ++next)
        fault = connection.ask(statements[next], [&values](ServerRows &rows) {
            while (rows.next())
                values << QString::fromUtf8(rows.cell(0));
        });
    if (fault)
        return Error{ErrorCode::Refused, u"%1:%2: %3"_s.arg(login.host, QString::number(login.port), fault->said)};
    return values;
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
    spec.readerNames = QStringList();
    spec.serves = [cluster](const QString &name) { return name == cluster; };
    return spec;
}

} // namespace baton
