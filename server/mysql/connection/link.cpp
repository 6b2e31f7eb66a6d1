// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/link.h"

#include "server/config/accountresolver.h"
#include "server/mysql/connection/localfault.h"
#include "server/mysql/connection/portprobe.h"
#include "server/mysql/connection/waitingconnect.h"
#include "server/mysql/remedies.h"
#include "server/mysql/servererror.h"

#include <errmsg.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace baton {

namespace {

constexpr int kTlsRequired = 3159;
/// After a server has denied access both with and without TLS, it is tried only without for this long.
constexpr auto kBetweenTrials = 1min;
/// How long a connection that lacks rights is kept: rights granted meanwhile hold only for a new one.
constexpr auto kUntilNewRights = 1min;

/// Servers may have other defaults. Without autocommit any question to a table leaves a transaction open, in which read_only cannot be
/// changed (error 1192) and other sessions' writes are not seen. With NO_BACKSLASH_ESCAPES the strings of sqlQuoted() would mean something
/// else. It is replaced by a comma, since sql_mode may have empty items. So they would in a character set such as gbk, which init_connect
/// can set after the login.
constexpr auto kUsualSession =
    "SET SESSION autocommit = 1, sql_mode = REPLACE(@@SESSION.sql_mode, 'NO_BACKSLASH_ESCAPES', ','),"
    " character_set_client = utf8mb4, character_set_results = utf8mb4, collation_connection = utf8mb4_general_ci";

/// MariaDB, which has no server_uuid, ignores comments for MySQL 5.7 and later.
constexpr auto kIdentityQuery =
    "; SELECT @@global.hostname AS hostname, @@global.report_host AS report_host, @@global.datadir AS data_directory,"
    " @@global.port AS port, @@global.server_id AS server_id /*!50700 , @@global.server_uuid AS uuid */";

ServerIdentity identityIn(const ResultSet &row)
{
    return {row.text(u"hostname"), row.text(u"report_host"), row.text(u"data_directory"),
            row.text(u"uuid"),     int(row.number(u"port")), quint32(row.number(u"server_id"))};
}

/// Whether other credentials may be accepted: the password is wrong, missing or expired, or the account is locked.
bool refusesAccount(int error)
{
    constexpr int kNoPassword = 1698, kExpired = 1862, kLockedOnMySql = 3118, kLockedOnMariaDb = 4151;
    return error == kAccessDenied || error == kNoPassword || error == kExpired || error == kLockedOnMySql
        || error == kLockedOnMariaDb;
}

/// One index of columns serves all answers to the same question (ResultSet::columnsOf).
ResultSet readSet(ServerRows &rows, qsizetype most = std::numeric_limits<qsizetype>::max())
{
    const int width = rows.width();
    ResultSet::Cells all;
    all.reserve(size_t(width));
    for (; most > 0 && rows.next(); --most) {
        for (int i = 0; i < width; ++i) {
            const QByteArrayView cell = rows.cell(i);
            if (cell.isNull())
                all.addNull();
            else
                all.add(cell);
        }
    }
    return ResultSet(ResultSet::columnsOf(rows.names()), width, std::move(all));
}

} // namespace

void LinkBreaker::breakNow()
{
    const std::lock_guard lock(m_mutex);
    if (m_socket >= 0)
        ::shutdown(m_socket, SHUT_RDWR);
}

LinkBreaker::~LinkBreaker()
{
    set(-1);
}

void LinkBreaker::set(int socket)
{
    replace(socket < 0 ? -1 : ::fcntl(socket, F_DUPFD_CLOEXEC, 0), true);
}

void LinkBreaker::borrow(int socket)
{
    replace(socket, false);
}

void LinkBreaker::replace(int socket, bool isCopy)
{
    const std::lock_guard lock(m_mutex);
    if (m_isCopy && m_socket >= 0)
        ::close(m_socket);
    m_socket = socket;
    m_isCopy = isCopy;
}

/// The connector closes its descriptor on errors, and the number may belong to another file a moment later. So the breaker has a copy
/// during the call, but only then: an idle connection takes one descriptor.
template<typename Call>
auto Link::breakable(const Call &call)
{
    m_breaker->set(socket());
    auto result = call();
    m_breaker->borrow(socket());
    return result;
}

Link::Link(InstanceKey key, LinkOptions options) : m_key(std::move(key)), m_options(std::move(options)) {}

Link::~Link()
{
    m_breaker->set(-1);
}

bool Link::isReachable(Duration patience)
{
    // Probes follow the name, and note a new address as soon as the server responds there.
    const QString address = m_options.addressBook ? m_options.addressBook->find(m_key).address : QString();
    const QString host = address.isEmpty() ? m_key.host : address;
    if (std::exchange(m_portHost, host) != host || !m_port)
        m_port = std::make_unique<PortProbe>(InstanceKey{host, m_key.port});
    return m_port->tryConnect(patience);
}

Duration Link::roundTrip() const
{
    const Duration probed = m_options.addressBook ? m_options.addressBook->find(m_key).roundTrip : Duration();
    return probed != Duration::zero() ? probed : m_setupTime.load();
}

bool Link::lease()
{
    const auto lifetime = std::chrono::seconds(m_options.lifetimeSeconds);
    const auto age = std::chrono::steady_clock::now() - m_opened;
    const bool mayHaveRights = isOpen() && m_lacksRights && age >= kUntilNewRights;
    if (mayHaveRights || (isOpen() && lifetime > 0s && age >= lifetime))
        close();
    return mayHaveRights;
}

void Link::leaseAfterPause()
{
    lease();
    // Nothing was asked, so anything that has arrived is the end of the connection, or MySQL's notice of it (4031).
    if (isOpen() && m_ahead.isEmpty() && !m_awaitsAlong && m_server.isRestHere(0))
        close();
}

Status Link::connect(const ServerTls *tls)
{
    if (tls) {
        if (const Status files = checkFiles(*tls); !files.ok())
            return files.error().within(m_key.toString());
    }
    const ServerCredentials general{m_options.user, m_options.password};
    std::optional<ServerFault> fault;
    bool wasTried = false, isOfEntry = false;
    const auto attempt = [&](const ServerCredentials &credentials) {
        using Login = AccountResolver::Login;
        wasTried = true;
        isOfEntry = credentials.user != general.user || credentials.password != general.password;
        fault = logIn(credentials, tls);
        return !fault ? Login::Accepted : refusesAccount(fault->number) ? Login::Denied : Login::Failed;
    };
    QStringList errors;
    if (m_options.accountResolver)
        errors = m_options.accountResolver->logIn(m_key, m_options.accounts, general, attempt);
    else
        attempt(general);
    if (!wasTried)
        return Error{ErrorCode::LocalFault,
                     QStringLiteral("Baton has no password to log in with: ") + errors.join(QStringLiteral("; "))};
    if (!fault)
        return Done{};
    Error error = connectFailure(*fault, tls);
    if (isOfEntry)
        error.message =
            QString(error.message)
                .replace(
                    remedyFor(kAccessDenied),
                    QStringLiteral(
                        "check its entry in mysqlTopologyCredentials, and that this account may connect from here"));
    error.message = (QStringList{error.message} + errors).join(QStringLiteral("; "));
    return error;
}

std::optional<ServerFault> Link::logIn(const ServerCredentials &credentials, const ServerTls *tls)
{
    ServerLogin login;
    login.host = m_host;
    login.port = m_key.port;
    login.user = credentials.user;
    login.password = credentials.password;
    login.connectTimeoutSeconds = m_options.connectTimeoutSeconds;
    login.timeoutSeconds = m_options.readTimeoutSeconds;
    login.tls = tls;
    login.severalStatements = true;
    login.forbidsClearText = m_options.forbidsClearText;
    std::optional<WaitingConnect> patient;
    if (m_options.patient)
        login.beforehand = [&](st_mysql *mysql) { patient.emplace(mysql, *m_breaker); };
    return m_server.open(login);
}

Status Link::connectAsNeeded()
{
    if (m_options.tlsUse != TlsUse::WhereRequired)
        return connect(m_options.tlsUse == TlsUse::Always ? &m_options.tls : nullptr);
    const bool required = m_options.tlsRequirements ? m_options.tlsRequirements->isRequired(m_key) : m_needsTls;
    if (!required) {
        const Status plain = connect(nullptr);
        return plain.ok() ? plain : connectAfter(plain.error());
    }
    const Status encrypted = connect(&m_options.tls);
    if (encrypted.ok() || encrypted.error().native != CR_SSL_CONNECTION_ERROR || !m_explainer.sawNone())
        return encrypted;
    learn(false); // the server no longer offers TLS
    return connect(nullptr);
}

Status Link::connectAfter(Error refusal)
{
    const auto now = std::chrono::steady_clock::now();
    const bool denied = refusal.native == kAccessDenied || refusal.native == kPluginNotAllowed;
    if (refusal.native != kTlsRequired && !denied)
        return refusal;
    if (denied && m_triedTls && now - *m_triedTls < kBetweenTrials)
        return Error{refusal.code, refusal.message + m_trial, refusal.native};
    const Status encrypted = connect(&m_options.tls);
    if (encrypted.ok())
        learn(true);
    if (encrypted.ok() || !denied)
        return encrypted;
    const bool offered = encrypted.error().native != refusal.native && !m_explainer.sawNone();
    m_trial = offered ? QStringLiteral("; with TLS: ") + encrypted.error().message : QString();
    m_triedTls = now;
    refusal.message = refusal.message + m_trial;
    return refusal;
}

void Link::learn(bool required)
{
    m_needsTls = required;
    if (m_options.tlsRequirements)
        m_options.tlsRequirements->learn(m_key, required);
}

Status Link::open()
{
    if (isOpen())
        return Done{};
    const AddressBook::Entry known = m_options.addressBook ? m_options.addressBook->find(m_key) : AddressBook::Entry();
    m_lastAddress.remember(known.address, m_key.port);
    BATON_CHECK(openRoute(*this, m_key, known, m_options));
    m_lastAddress.remember(socket());
    return Done{};
}

bool Link::mayDialAddress() const
{
    const bool isRequired = m_options.tlsRequirements ? m_options.tlsRequirements->isRequired(m_key) : m_needsTls;
    const bool usesTls =
        m_options.tlsUse == TlsUse::Always || (m_options.tlsUse == TlsUse::WhereRequired && isRequired);
    return !usesTls || !m_options.tls.verify;
}

Result<ServerIdentity> Link::dial(const QString &host, bool readsIdentity)
{
    m_host = host;
    BATON_CHECK(connectAsNeeded());
    m_opened = std::chrono::steady_clock::now();
    m_lacksRights = false;
    const QString statements =
        QString::fromLatin1(kUsualSession) + QLatin1StringView(readsIdentity ? kIdentityQuery : "");
    ResultSet last;
    // A binlog server may refuse this, which does no harm: it has no transactions.
    const auto fault = breakable([&]() -> std::optional<ServerFault> {
        const auto read = [&last](ServerRows &rows) { last = readSet(rows); };
        if (!m_options.limitsSetup)
            return m_server.ask(statements, read);
        if (!m_server.send(statements) || !m_server.isRestHere(1000 * m_options.connectTimeoutSeconds))
            return ServerFault{CR_SERVER_LOST, QStringLiteral("No response after the login")};
        return m_server.readSent(read, std::numeric_limits<qsizetype>::max());
    });
    if (fault && (isConnectionError(fault->number) || host != m_key.host)) {
        close();
        return failure(*fault, QStringLiteral("connecting"));
    }
    m_setupTime = std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now() - m_opened);
    return readsIdentity && !fault ? identityIn(last) : ServerIdentity();
}

void Link::close()
{
    m_breaker->set(-1);
    m_server.close();
    m_ahead.clear();
    m_awaitsAlong = false;
}

void Link::takeAlong(const QString &query, qsizetype own)
{
    m_along = query;
    m_own = own;
}

bool Link::endAlong()
{
    if (m_awaitsAlong && !along())
        close();
    return isOpen();
}

std::optional<Answer> Link::along(int patience)
{
    if (!m_awaitsAlong || !m_server.isRestHere(patience))
        return std::nullopt;
    m_awaitsAlong = false;
    constexpr int kMostRows = 1000;
    int rowsLeft = kMostRows;
    Answer answer;
    const auto take = [&](ServerRows &rows) {
        answer.sets.append(readSet(rows, 1));
        while (rowsLeft > 0 && rows.next())
            --rowsLeft;
        if (rowsLeft == 0) // it may go on for ever
            m_breaker->breakNow();
    };
    auto fault = breakable([&] { return m_server.readSent(take); });
    if (rowsLeft == 0)
        fault = ServerFault{CR_SERVER_LOST, QStringLiteral("more than %1 rows").arg(kMostRows)};
    if (fault) {
        answer.error = failure(*fault, QStringLiteral("a query failed"));
        if (isConnectionError(fault->number))
            close();
    }
    return answer;
}

bool Link::askAhead(const QString &statements)
{
    const QString along = std::exchange(m_along, {});
    if (!endAlong())
        return false;
    const QString all = along.isEmpty() ? statements : statements + QStringLiteral("; ") + along;
    if (!breakable([&] { return m_server.send(all); })) {
        close();
        return false;
    }
    m_ahead = statements;
    m_awaitsAlong = !along.isEmpty();
    return true;
}

bool Link::answersWithin(const QString &question, std::chrono::milliseconds patience)
{
    if (!askAhead(question))
        return false;
    pollfd answer{socket(), POLLIN, 0};
    if (::poll(&answer, 1, int(patience.count())) > 0 && !ask(question).error)
        return true;
    close();
    return false;
}

Answer Link::ask(const QString &statements)
{
    if (const QString ahead = std::exchange(m_ahead, {}); !ahead.isEmpty()) {
        const qsizetype own = m_awaitsAlong ? m_own : std::numeric_limits<qsizetype>::max();
        Answer answer = answerTo([&](const auto &take) { return m_server.readSent(take, own); });
        m_awaitsAlong = m_awaitsAlong && !answer.error && m_server.hasRest();
        if (ahead.isSharedWith(statements) || ahead == statements || !isOpen())
            return answer;
    }
    m_interrupted = 0;
    if (!m_along.isEmpty() && askAhead(statements))
        return ask(statements);
    endAlong();
    if (const Status opened = open(); !opened.ok())
        return {{}, opened.error()};
    return answerTo([&](const auto &take) { return m_server.ask(statements, take); });
}

template<typename Ask>
Answer Link::answerTo(const Ask &ask)
{
    Answer answer;
    const auto take = [&answer](ServerRows &rows) {
        ResultSet set = readSet(rows);
        if (rows.areWhole())
            answer.sets.append(std::move(set));
    };
    const auto fault = breakable([&] { return ask(take); });
    if (!fault)
        return answer;
    answer.error = failure(*fault, QStringLiteral("a query failed"));
    m_lacksRights = m_lacksRights || isMissingPrivilege(fault->number);
    if (isConnectionError(fault->number)) {
        m_interrupted = m_server.number();
        close();
    }
    return answer;
}

Status Link::execute(const QString &statement)
{
    Answer answer = ask(statement);
    if (answer.error)
        return *answer.error;
    return Done{};
}

Error Link::failure(const ServerFault &fault, const QString &doing) const
{
    QString text = QStringLiteral("%1: %2: %3 (%4)").arg(m_key.toString(), doing, fault.said).arg(fault.number);
    if (const QString remedy = remedyFor(fault.number); !remedy.isEmpty())
        text += QStringLiteral("; ") + remedy;
    return {errorCodeOf(fault.number), text, fault.number};
}

Error Link::connectFailure(const ServerFault &fault, const ServerTls *tls)
{
    const auto &[number, said] = fault;
    if (number == kNoServerDriver)
        return {ErrorCode::LocalFault, said, number};
    if (const ClientTrouble own = localFaultOf(number, said, m_key); own != ClientTrouble::None)
        return localFaultError(own, number, said);
    // A server that refuses our certificate may just hang up.
    if (tls && (number == CR_SSL_CONNECTION_ERROR || said.contains(QLatin1String("authentication information")))) {
        if (const Status valid = checkValidity(*tls); !valid.ok())
            return valid.error();
    }
    Error error = failure(fault, QStringLiteral("connecting"));
    if (!tls || error.native != CR_SSL_CONNECTION_ERROR) {
        if (m_options.tlsUse != TlsUse::WhereRequired || tls)
            error.message = error.message + tlsHint(error.native, said, QStringLiteral("MySQLTopology"), tls);
        return error;
    }
    const auto limit = std::chrono::seconds(m_options.connectTimeoutSeconds);
    const auto why = m_explainer.explain(said, m_key.host, m_key.port, *tls, limit);
    error.message = QStringLiteral("%1: %2 (%3: %4)").arg(m_key.toString(), why.words).arg(error.native).arg(said);
    if (why.lives)
        error.code = ErrorCode::Refused;
    return error;
}

} // namespace baton
