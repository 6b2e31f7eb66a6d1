// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The connection to ProxySQL's admin port.
#include "server/core/serverconnection.h"
#include "server/publishing/proxysql.h"

#include <mutex>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Status logInToAdmin(ServerConnection &connection, const ProxySqlOptions &options)
{
    constexpr int kAccessDenied = 1045, kTlsError = 2026;
    ServerLogin login;
    login.host = options.admin.host;
    login.port = options.admin.port;
    login.user = options.user;
    login.password = options.password;
    login.tls = options.tls ? &*options.tls : nullptr;
    login.connectTimeoutSeconds = login.timeoutSeconds = int(kDestinationTimeout.count());
    auto fault = connection.open(login);
    if (!fault)
        return Done{};
    if (fault->number == kAccessDenied)
        fault->said += u"; check ProxySQLAdminUser and its password"_s;
    if (fault->number == kTlsError)
        fault->said += u"; check ProxySQLAdminUseTLS, ProxySQLAdminSSLCAFile and ProxySQLAdminSSLSkipVerify"_s;
    return Error{ErrorCode::Unreachable, fault->said};
}

Result<proxysql::Table> askAdmin(ServerConnection &connection, const ProxySqlOptions &options, const QString &statement)
{
    constexpr int kFirstClientError = 2000, kLastClientError = 2999;
    if (!connection.isOpen())
        BATON_CHECK(logInToAdmin(connection, options));
    proxysql::Table table;
    const auto fault = connection.ask(statement, [&table](ServerRows &rows) {
        while (rows.next()) {
            proxysql::Row &row = table.emplaceBack();
            for (int column = 0; column < rows.width(); ++column)
                row.insert(QString::fromUtf8(rows.name(column)), QString::fromUtf8(rows.cell(column)));
        }
    });
    if (!fault)
        return table;
    connection.close();
    const bool isLost = fault->number >= kFirstClientError && fault->number <= kLastClientError;
    return Error{isLost ? ErrorCode::Unreachable : ErrorCode::Refused, u"%1: %2"_s.arg(statement, fault->said)};
}

} // namespace

DestinationSpec proxySqlDestination(ProxySqlOptions options)
{
    // With ProxySQLWriterHostgroup, only ProxySQL's tables tell which cluster it serves.
    struct Served {
        std::mutex mutex;
        QHash<QString, bool> byName;
    };
    const auto served = std::make_shared<Served>();
    options.noteServed = [served](const QString &name, bool isServed) {
        const std::lock_guard lock(served->mutex);
        served->byName.insert(name, isServed);
    };
    const auto open = [options] {
        return openProxySql(options,
                            [options, connection = std::make_shared<ServerConnection>()](const QString &statement) {
                                return askAdmin(*connection, options, statement);
                            });
    };
    DestinationSpec spec{u"ProxySQL at "_s + options.admin.toString(), 4s, open, true};
    spec.readerNames = options.readerHostgroups.keys();
    spec.serves = [served, options](const QString &name) {
        const std::lock_guard lock(served->mutex);
        return options.writerHostgroup == 0 ? options.writerHostgroups.contains(name)
                                            : served->byName.value(name, true);
    };
    if (options.holdsTraffic)
        spec.holds = [served, hostgroups = options.writerHostgroups](const QString &name) {
            const std::lock_guard lock(served->mutex);
            return hostgroups.contains(name) || served->byName.value(name);
        };
    return spec;
}

} // namespace baton
