// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/init/adminlogin.h"

#include "server/cli/init/clustersearch.h"
#include "server/config/settings.h"
#include "server/mysql/probe/probescript.h"
#include "server/mysql/remedies.h"
#include "server/mysql/servererror.h"

namespace baton::init {

using namespace Qt::StringLiterals;

Result<InstanceKey> parseServer(const QString &text, int defaultPort)
{
    if (text.startsWith(u'/'))
        return InstanceKey{text, 0};
    return InstanceKey::parse(text, defaultPort);
}

Settings withLogin(Settings settings, const Credentials &login)
{
    settings.mySqlTopologyUser = login.user;
    settings.mySqlTopologyPassword = login.password;
    settings.serverAccounts.removeIf([](const ServerAccount &account) { return account.host.isEmpty(); });
    return settings;
}

Settings withAdminLogin(Settings settings, const Credentials &login)
{
    settings.mySqlTopologyForbidClearTextPassword = true;
    return withLogin(std::move(settings), login);
}

bool isLoginDenied(const Error &error)
{
    constexpr int kHostNotAllowed = 1130, kSocketOnly = 1698;
    return error.native == kAccessDenied || error.native == kHostNotAllowed || error.native == kSocketOnly;
}

Error withRemedy(Error error, const QString &remedy)
{
    if (const QString usual = remedyFor(error.native); !usual.isEmpty())
        error.message = QString(error.message).remove(u"; "_s + usual);
    error.message =
        QString(error.message).replace(u"; with TLS: "_s, u"\nIn case the account requires TLS, that failed too: "_s);
    error.message = error.message + u'\n' + remedy;
    return error;
}

/// The address at which the service can reach the server behind a socket.
static Result<InstanceKey> tcpAddressOf(Session &session)
{
    const Answer answer = session.ask(
        u"SHOW GLOBAL VARIABLES WHERE Variable_name IN ('bind_address', 'port', 'report_host', 'skip_networking')"_s);
    if (answer.error)
        return *answer.error;
    const ResultSet variables = answer.sets.value(0);
    const auto value = [&variables](const char *name) { return QString::fromUtf8(variables.named(name).value_or("")); };
    if (value("skip_networking") == u"ON")
        return Error{ErrorCode::Conflict,
                     u"The server accepts no TCP connections. Remove skip_networking from its my.cnf."_s};
    QString host = value("bind_address").section(u',', 0, 0);
    if (host.isEmpty() || host == u"*" || host == u"0.0.0.0" || host == u"::")
        host = value("report_host");
    return InstanceKey{host.isEmpty() ? u"127.0.0.1"_s : host, value("port").toInt()};
}

static Result<Instance> readAsAdmin(Session &session, const InstanceKey &key)
{
    Instance blank;
    blank.key = key;
    if (isSocket(key)) {
        BATON_TRY(address, tcpAddressOf(session));
        blank.key = address;
    }
    ProbeMemory memory;
    const ProbeResult result = probe(session, memory, blank);
    if (result.error && !result.complete)
        return *result.error;
    return result.instance;
}

static Error explainAdminFailure(Error error, const InstanceKey &key)
{
    if (isMissingPrivilege(error.native))
        return withRemedy(error, u"Use an administrator who has the privileges of `baton grants` WITH GRANT OPTION."_s);
    if (isSocket(key)) {
        error.message = QString(error.message).replace(key.toString(), key.host);
        return withRemedy(
            error,
            u"Check the socket's path (SELECT @@socket), the user and the password. Socket authentication needs sudo."_s);
    }
    if (!isLoginDenied(error))
        return error;
    return withRemedy(
        error,
        u"Check the administrator's user and password. If that account works only through the master's socket:\n"
        "- with Baton on the master's host, give the socket's path as the server;\n"
        "- otherwise run the SQL of `baton grants` on the master, then baton init without an administrator."_s);
}

Result<AdminSession> loginToMaster(const InstanceKey &server, const Settings &settings, const CliPorts &ports)
{
    QHash<InstanceKey, std::shared_ptr<Session>> sessions;
    const ReadServer read = [&](const InstanceKey &key) -> Result<Instance> {
        Settings own = settings;
        if (isSocket(key))
            own.mySqlTopologyUseMixedTls = own.mySqlTopologyUseMutualTls = false;
        const std::shared_ptr<Session> session = ports.connect(own, key);
        Result<Instance> instance = readAsAdmin(*session, key);
        if (!instance)
            return explainAdminFailure(instance.error(), key);
        sessions.insert(instance->key, session);
        return instance;
    };
    BATON_TRY(entry, read(server));
    BATON_TRY(master, findWritableMaster(entry, read));
    return AdminSession{sessions.value(master.key), master, entry.key};
}

} // namespace baton::init
