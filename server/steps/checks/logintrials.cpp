// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/checks/logintrials.h"

#include "model/topology/readonlyrights.h"
#include "server/mysql/dialect.h"
#include "server/mysql/servererror.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// For a MySQL that does not let Baton read the hosts of its accounts: init has created this one for any host, or the server itself
/// replicates with another password for it.
bool seemsOutdated(Session &own, const QString &user, const QString &password)
{
    if (user == u"baton_repl")
        return own.ask(u"SELECT User FROM mysql.user WHERE User = "_s + sqlQuoted(user)).sets.value(0).size() == 1;
    const ResultSet stored =
        own.ask(u"SELECT User_password FROM mysql.slave_master_info WHERE User_name = "_s + sqlQuoted(user))
            .sets.value(0);
    return !stored.isEmpty() && stored.first() != password;
}

/// Whether a denial to Baton's host would be one to another server too.
bool concernsServers(Session &own, const QString &user, const QString &password)
{
    const Answer answer =
        own.ask(u"SELECT Host AS host, SUBSTRING_INDEX(USER(), '@', -1) AS client FROM mysql.user WHERE User = "_s
                + sqlQuoted(user));
    if (answer.error)
        return seemsOutdated(own, user, password);
    const ResultSet rows = answer.sets.value(0);
    QList<AccountRights> accounts;
    for (qsizetype row = 0; row < rows.size(); ++row)
        accounts << AccountRights{user, rows.text(u"host", row)};
    const AccountRights *used = accounts.isEmpty() ? nullptr : accountOf({user, rows.text(u"client")}, accounts);
    return used && std::ranges::all_of(accounts, [used](const AccountRights &one) {
               return &one == used || one.host == u"localhost";
           });
}

/// False in doubt: the account may be for other hosts than Baton's, or need a plugin that sends the password in clear text.
bool deniesPassword(Session &own, ServerJobs::Line server, const QString &user, const QString &password)
{
    LinkOptions &options = server.options;
    options.user = user;
    options.password = password;
    options.accountResolver = nullptr;
    options.forbidsClearText = true;
    options.readTimeoutSeconds = options.connectTimeoutSeconds;
    if (options.tlsUse != TlsUse::Always) { // an account with REQUIRE SSL is denied with the same error
        options.tlsUse = TlsUse::WhereRequired;
        options.tlsRequirements = nullptr;
        options.tls = {.keys = options.tls.keys,
                       .authorities = {},
                       .certificate = {},
                       .key = {},
                       .passphrase = {},
                       .verify = false};
    }
    const Status login = server.connect()->open();
    return !login.ok() && login.error().native == kAccessDenied && concernsServers(own, user, password);
}

/// Baton does not have the certificate with which a replica logs in.
bool hasCertificate(const LinkSettings &settings)
{
    return std::ranges::any_of(
        settings, [](const LinkSetting &one) { return one.option == u"%1_SSL_CERT" && one.value != u"''"; });
}

} // namespace

bool sendsClearText(ServerJobs::Line server)
{
    LinkOptions &options = server.options;
    if (std::exchange(options.forbidsClearText, true))
        return false;
    const auto errorWith = [&](TlsUse use) {
        options.tlsUse = use;
        const Status login = server.connect()->open();
        return login.ok() ? 0 : login.error().native;
    };
    // Mixed mode would go on with TLS after a refused plugin, which the real login has no reason to do.
    const TlsUse configured = options.tlsUse;
    const int first = errorWith(configured == TlsUse::Always ? configured : TlsUse::Never);
    const bool goesOnWithTls = first != 0 && first != kPluginNotAllowed && configured == TlsUse::WhereRequired;
    return (goesOnWithTls ? errorWith(TlsUse::Always) : first) == kPluginNotAllowed;
}

QString deniedConfiguredUser(Session &own, const ServerJobs::Line &server, const Policy &policy)
{
    QString user = policy.replicationUser, password = policy.replicationPassword;
    if (!policy.credentialsQuery.isEmpty()) {
        constexpr qsizetype kCertificate = 3;
        const ResultSet row = own.ask(policy.credentialsQuery).sets.value(0);
        if (row.isEmpty() || !row.at(0, kCertificate).value_or(QString()).isEmpty())
            return {};
        user = row.at(0, 0).value_or(QString());
        password = row.at(0, 1).value_or(QString());
    }
    return !user.isEmpty() && deniesPassword(own, server, user, password) ? user : QString();
}

Status checkAccount(ServerJobs &jobs, const Entrance &entrance)
{
    BATON_CHECK(entrance.told);
    if (hasCertificate(entrance.settings + entrance.account))
        return Done{};
    constexpr Duration kBudget = 5s;
    const auto isDenied = jobs.with<bool>(
        entrance.master, kBudget, [entrance, line = jobs.lineTo(entrance.master)](ServerJob &job) -> Result<bool> {
            return deniesPassword(job.link, line, entrance.user, entrance.secret);
        });
    if (!isDenied.valueOr(false))
        return Done{};
    return Error{
        ErrorCode::Conflict,
        Phrase(u"%1 denies the password that Baton has for the replication user %2. Correct it in the file "
               "of ReplicationCredentialsConfigFile and reload, or in the result of ReplicationCredentialsQuery")
            .arg(entrance.master.toString(), entrance.user)};
}

} // namespace baton
