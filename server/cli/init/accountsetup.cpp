// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/init/accountsetup.h"

#include "server/cli/init/configtext.h"
#include "server/cli/init/missinggrants.h"
#include "server/core/randomtoken.h"
#include "server/mysql/dialect.h"
#include "server/mysql/heldrights.h"
#include "server/mysql/remedies.h"

#include <QFile>

namespace baton::init {

using namespace Qt::StringLiterals;

static QString statementLines(const QStringList &statements)
{
    return u"  %1;"_s.arg(statements.join(u";\n  "_s));
}

/// It has each class of characters that validate_password asks for, and the 32 that MASTER_PASSWORD takes at most.
static QString randomPassword()
{
    return u"Ba-1"_s + randomToken().first(28);
}

static Error explainStatementFailure(const Error &error)
{
    constexpr int kWeakPassword = 1819;
    if (error.native == kWeakPassword)
        return withRemedy(error, u"Give a password that meets the server's policy with -password-file."_s);
    if (isMissingPrivilege(error.native) || isLoginDenied(error))
        return withRemedy(
            error,
            u"The administrator needs CREATE USER, SELECT on mysql.user, and the privileges of `baton grants` WITH GRANT OPTION. Use such an account."_s);
    return withRemedy(error, u"Check that the master accepts writes, and run baton init again to continue."_s);
}

static QStringList firstColumn(const ResultSet &rows)
{
    QStringList values;
    for (qsizetype row = 0; row < rows.size(); ++row)
        values << rows.at(row, 0).value_or(QString());
    return values;
}

AccountSetup::AccountSetup(const Arguments &arguments, ConfigFile &config, const Dialog &dialog, const CliPorts &ports)
    : m_arguments(arguments)
    , m_config(config)
    , m_dialog(dialog)
    , m_ports(ports)
    , m_server(arguments.instance)
{
}

Result<ClusterAccess> AccountSetup::run()
{
    BATON_CHECK(readKnownLogin());
    for (;;) {
        const Result<QList<InstanceKey>> servers = attempt();
        if (servers) {
            BATON_CHECK(storeLogin());
            return ClusterAccess{m_login, *servers};
        }
        Error error = servers.error();
        if (offerUnverifiedTls(error))
            continue;
        // Other answers cannot resolve a conflict, such as a refused confirmation.
        if (!m_dialog.isInteractive() || !m_arguments.instance.isEmpty() || error.code == ErrorCode::Conflict)
            return error;
        m_dialog.say(error.message + u'\n');
        BATON_CHECK(readKnownLogin());
    }
}

/// The certificates that MySQL makes itself name no host, and each server has a CA of its own. Without a terminal, the error gets the choice.
bool AccountSetup::offerUnverifiedTls(Error &error)
{
    constexpr int kTlsError = 2026;
    if (error.native != kTlsError || error.code != ErrorCode::Refused || m_config.settings.mySqlTopologySslSkipVerify)
        return false;
    const QString price =
        u"Without verification, traffic is still encrypted, but whoever can intercept it can pose as a server and get the passwords."_s;
    if (!m_dialog.isInteractive()) {
        error.message = error.message
            + u"\nThe certificates that MySQL makes itself cannot be verified. Give the servers certificates of your CA and "
              "set MySQLTopologySSLCAFile, or set \"MySQLTopologySSLSkipVerify\": true in %1. %2"_s.arg(m_config.path,
                                                                                                        price);
        return false;
    }
    m_dialog.say(error.message + u'\n' + price);
    m_config.settings.mySqlTopologySslSkipVerify =
        m_dialog.askYesNo(u"Use TLS without verifying certificates?"_s, false).valueOr(false);
    return m_config.settings.mySqlTopologySslSkipVerify;
}

Status AccountSetup::readKnownLogin()
{
    m_login = {m_arguments.user, {}, {}};
    if (m_arguments.given.contains(u"password-file")) {
        BATON_TRY(password, readPassword(m_arguments.passwordFile, u"-password-file"_s));
        m_login.password = password;
        BATON_CHECK(credentialsText(m_login));
    }
    const Settings &settings = m_config.settings;
    Credentials stored{settings.mySqlTopologyUser, settings.mySqlTopologyPassword, {}};
    if (m_config.hasLogin()) {
        m_storedIn = settings.mySqlTopologyCredentialsConfigFile.isEmpty()
            ? m_config.path
            : settings.mySqlTopologyCredentialsConfigFile;
    } else if (QFile::exists(m_config.credentialsPath())) {
        m_storedIn = m_config.credentialsPath();
        BATON_TRY(earlier, readCredentials(m_storedIn));
        stored = earlier;
    } else {
        return Done{};
    }
    if (stored.user.isEmpty() || stored.password.isEmpty())
        return Error{
            ErrorCode::Conflict,
            u"The login in %1 is incomplete. Set user and password there, or export the variable that it names."_s.arg(
                m_storedIn)};
    if ((m_arguments.given.contains(u"user") && stored.user != m_login.user)
        || (!m_login.password.isEmpty() && stored.password != m_login.password))
        return Error{ErrorCode::Conflict,
                     u"%1 has another login. Edit that file, or leave out -user and -password-file."_s.arg(m_storedIn)};
    m_login = stored;
    return Done{};
}

Result<QList<InstanceKey>> AccountSetup::attempt()
{
    while (m_arguments.instance.isEmpty()) {
        BATON_TRY(typed, m_dialog.ask(u"Any server of the cluster (host:port or socket path)"_s, m_server));
        m_server = typed;
        if (!typed.isEmpty())
            break;
    }
    BATON_TRY(server, parseServer(m_server, int(m_config.settings.defaultInstancePort)));
    if (!m_login.password.isEmpty() && !isSocket(server)) {
        const Result<Privileges> held = logIn(server);
        const auto session = m_ports.connect(withLogin(m_config.settings, m_login), server);
        const bool hasAdmin = m_dialog.isInteractive() || !m_arguments.adminUser.isEmpty();
        if (held && held->missing.isEmpty()
            && (!hasAdmin || replicationStatements(*session, false).valueOr({}).isEmpty()))
            return QList{server};
    }
    QString admin = m_arguments.adminUser;
    if (admin.isEmpty() && m_dialog.isInteractive()) {
        BATON_TRY(typed, m_dialog.ask(u"Administrator (- if Baton's account exists)"_s, u"root"_s));
        admin = typed;
    }
    if (!admin.isEmpty() && admin != u"-")
        return withAdmin(server, admin);
    BATON_CHECK(withoutAdmin(server));
    return QList{server};
}

Result<QList<InstanceKey>> AccountSetup::withAdmin(const InstanceKey &server, const QString &user)
{
    BATON_TRY(password,
              m_arguments.adminPasswordFile.isEmpty()
                  ? m_dialog.askPassword(u"Password of %1"_s.arg(user))
                  : readPassword(m_arguments.adminPasswordFile, u"-admin-password-file"_s));
    BATON_TRY(admin, loginToMaster(server, withAdminLogin(m_config.settings, {user, password, {}}), m_ports));
    BATON_TRY(exists, accountExists(admin));
    if (exists)
        m_dialog.say(u"The account %1 exists, and keeps its password."_s.arg(m_login.user));
    else
        BATON_CHECK(create(admin));
    BATON_TRY(held, logIn(admin.master.key));
    BATON_TRY(replication, replicationStatements(*admin.session, false));
    if (!held.missing.isEmpty() || (exists && !replication.isEmpty()))
        BATON_CHECK(confirm(admin, held.missing + replication));
    if (!held.missing.isEmpty())
        BATON_CHECK(execute(admin, held.missing));
    BATON_CHECK(createReplicationAccount(admin));
    return QList{admin.master.key, admin.entry};
}

Status AccountSetup::withoutAdmin(const InstanceKey &server)
{
    if (isSocket(server))
        return Error{ErrorCode::InvalidArgument,
                     u"A socket needs an administrator (-admin-user). Without one, give host:port."_s};
    if (m_login.password.isEmpty() && !m_dialog.isInteractive())
        return Error{ErrorCode::InvalidArgument,
                     u"Give -admin-user to create Baton's account, or -password-file if it exists."_s};
    BATON_TRY(held, logIn(server));
    const QString text = u"Baton's account lacks privileges. Give an administrator, or run this on the master:\n"_s
        + statementLines(held.missing);
    if (!held.allowFailover)
        return Error{ErrorCode::Forbidden, text};
    if (!held.missing.isEmpty())
        m_dialog.say(u"Warning: "_s + text);
    return Done{};
}

Result<AccountSetup::Privileges> AccountSetup::logIn(const InstanceKey &server)
{
    if (m_login.password.isEmpty()) {
        BATON_TRY(typed, m_dialog.askPassword(u"Password of %1"_s.arg(m_login.user)));
        if (typed.isEmpty())
            return Error{
                ErrorCode::InvalidArgument,
                u"The password of %1 is needed. Give it with -password-file, or create another account with -user."_s
                    .arg(m_login.user)};
        m_login.password = typed;
        BATON_CHECK(credentialsText(m_login));
    }
    const Answer answer = m_ports.connect(withLogin(m_config.settings, m_login), server)
                              ->ask(u"SELECT CURRENT_USER() AS who, @@version AS version; SHOW GRANTS"_s);
    if (answer.error && isLoginDenied(*answer.error))
        return withRemedy(
            *answer.error,
            u"Check the password of %1%2, that the account exists for this host (-host), and that no anonymous account hides it."_s
                .arg(m_login.user, m_storedIn.isEmpty() ? QString() : u" in %1"_s.arg(m_storedIn)));
    if (answer.error)
        return *answer.error;
    const ResultSet self = answer.sets.value(0), grants = answer.sets.value(1);
    const ServerVersion version = ServerVersion::parse(self.text(u"version"));
    const QStringList shown = firstColumn(grants);
    return Privileges{missingGrants(shown, version, self.text(u"who")),
                      rightsMissingForFailover(shown, version, self.text(u"who")).isEmpty()};
}

Result<bool> AccountSetup::accountExists(const AdminSession &admin) const
{
    // Without -host any host counts: an account that is limited to a subnet must not get a twin for '%'.
    QString query = u"SELECT 1 FROM mysql.user WHERE User = "_s + sqlQuoted(m_login.user);
    if (m_arguments.given.contains(u"host"))
        query += u" AND Host = "_s + sqlQuoted(m_arguments.host.toLower());
    const Answer answer = admin.session->ask(query);
    if (answer.error)
        return explainStatementFailure(*answer.error);
    return !answer.sets.value(0).isEmpty();
}

Status AccountSetup::create(const AdminSession &admin)
{
    const QString account = sqlQuoted(m_login.user) + u'@' + sqlQuoted(m_arguments.host);
    const QString creation = u"CREATE USER %1 IDENTIFIED BY "_s.arg(account);
    const QStringList grants = missingGrants({}, admin.master.version, m_login.user + u'@' + m_arguments.host);
    BATON_TRY(replication, replicationStatements(*admin.session, false));
    BATON_CHECK(confirm(admin, QStringList{creation + u"<password>"_s} + grants + replication));
    if (m_login.password.isEmpty())
        m_login.password = randomPassword();
    // Stored first, so that a crash leaves no account with an unknown password.
    const bool wasStored = !m_storedIn.isEmpty();
    BATON_CHECK(storeLogin());
    const Status created = admin.session->execute(creation + sqlQuoted(m_login.password));
    if (created) {
        Status granted = execute(admin, grants);
        if (!granted && granted.error().code != ErrorCode::Timeout && admin.session->execute(u"DROP USER "_s + account))
            m_dialog.say(u"The new account is dropped again, because it has not got all its privileges."_s);
        return granted;
    }
    if (!wasStored && !accountExists(admin).valueOr(true) && created.error().code == ErrorCode::Refused)
        QFile::remove(std::exchange(m_storedIn, {}));
    return explainStatementFailure(created.error().within(u"CREATE USER failed"_s));
}

Result<QStringList> AccountSetup::replicationStatements(Session &session, bool showsPassword)
{
    if (!m_config.settings.replicationCredentialsQuery.isEmpty())
        return QStringList();
    const QString path = m_config.replicationPath();
    const bool isStored = QFile::exists(path);
    BATON_TRY(login, isStored ? readCredentials(path) : Result(Credentials{u"baton_repl"_s, randomPassword(), {}}));
    const Answer answer = session.ask(u"SELECT User FROM mysql.user WHERE User = "_s + sqlQuoted(login.user));
    if (answer.error)
        return explainStatementFailure(*answer.error);
    const QString account = sqlQuoted(login.user) + u"@'%'"_s;
    if (!answer.sets.value(0).isEmpty()) // it keeps its password, which another Baton may have
        return QStringList();
    if (showsPassword && !isStored) { // first, so that a crash leaves no account with an unknown password
        BATON_TRY(text, credentialsText(login));
        BATON_CHECK(saveCredentials(m_config, path, text));
    }
    return QStringList{
        u"CREATE USER %1 IDENTIFIED BY %2"_s.arg(account, showsPassword ? sqlQuoted(login.password) : u"<password>"_s),
        u"GRANT REPLICATION SLAVE ON *.* TO "_s + account};
}

Status AccountSetup::createReplicationAccount(const AdminSession &admin)
{
    BATON_TRY(statements, replicationStatements(*admin.session, true));
    if (statements.isEmpty())
        return Done{};
    // In one request, so that an interruption leaves no account without its privilege.
    if (const Answer answer = admin.session->ask(statements.join(u"; ")); answer.error)
        return explainStatementFailure(answer.error->within(u"The replication account cannot be created"_s));
    m_dialog.say(u"Created the account with which an old master replicates. Its password is in %1."_s.arg(
        m_config.replicationPath()));
    return Done{};
}

Status AccountSetup::confirm(const AdminSession &admin, const QStringList &statements) const
{
    m_dialog.say(u"\nThe master is %1. Baton needs these statements (`baton grants %2` explains them):\n%3"_s.arg(
        admin.master.key.toString(), grantFlavorOf(admin.master.version), statementLines(statements)));
    // No refusal, because SHOW GRANTS does not show every way in which an account can grant a privilege.
    QStringList lacking = missingGrants(firstColumn(admin.session->ask(u"SHOW GRANTS"_s).sets.value(0)),
                                        admin.master.version, m_login.user + u'@' + m_arguments.host);
    lacking.removeIf([&statements](const QString &one) { return !statements.contains(one); });
    if (!lacking.isEmpty())
        m_dialog.say(
            u"Warning: The administrator lacks these privileges, as on a managed service, so the server may refuse:\n"_s
            + statementLines(lacking));
    BATON_CHECK(m_dialog.confirm(u"Run them on the master?"_s));
    // The question may have been open during a switchover, and read_only does not stop an administrator.
    admin.session->leaseAfterPause();
    const Answer answer = admin.session->ask(u"SELECT @@global.read_only AS is_read_only"_s);
    if (answer.error)
        return *answer.error;
    if (answer.sets.value(0).flag(u"is_read_only"))
        return Error{ErrorCode::Conflict,
                     u"%1 has become read-only. Run baton init again."_s.arg(admin.master.key.toString())};
    return Done{};
}

Status AccountSetup::execute(const AdminSession &admin, const QStringList &statements) const
{
    for (const QString &statement : statements) {
        if (const Status done = admin.session->execute(statement); !done)
            return explainStatementFailure(done.error().within(statement + u" failed"_s));
    }
    m_dialog.say(u"Privileges granted."_s);
    return Done{};
}

Status AccountSetup::storeLogin()
{
    if (!m_storedIn.isEmpty())
        return Done{};
    BATON_TRY(text, credentialsText(m_login));
    BATON_CHECK(saveCredentials(m_config, m_config.credentialsPath(), text));
    m_storedIn = m_config.credentialsPath();
    m_dialog.say(u"Saved the password in %1."_s.arg(m_storedIn));
    return Done{};
}

} // namespace baton::init
