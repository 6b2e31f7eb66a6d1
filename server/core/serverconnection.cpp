// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/serverconnection.h"

#include <QDir>
#include <QLibraryInfo>
#include <QSqlDriver>
#include <QSqlError>
#include <QSqlQuery>
#include <QSqlResult>
#include <memory>
#include <mysql.h>
// Needs mysql.h before it.
#include <ma_pvio.h>
#include <poll.h>

namespace baton {

namespace {

const QString kDriver = QStringLiteral("QMYSQL");
constexpr auto kPluginName = "baton";

struct ResultFree {
    void operator()(MYSQL_RES *result) const { mysql_free_result(result); }
};

/// A connection plugin as the connector (3.x) calls it. The connector's own header for this includes one that is not installed with it.
struct ConnectionPlugin {
    MYSQL_CLIENT_PLUGIN_HEADER
    MYSQL *(*connect)(MYSQL *, const char *, const char *, const char *, const char *, unsigned, const char *,
                      unsigned long);
    void (*close)(MYSQL *);
    int (*setOption)(MYSQL *, unsigned, ...);
    int (*beforeCommand)(MYSQL *, enum_server_command, const char *, size_t, my_bool, void *);
    my_bool (*reconnect)(MYSQL *);
    int (*reset)(MYSQL *);
};
constexpr int kConnectionPlugin = 103;
constexpr unsigned kPluginInterface = 0x0100;

thread_local const ServerLogin *t_login = nullptr; ///< of the connection that this thread is making
thread_local bool t_hasLoggedIn = false;           ///< it has logged in, and the driver is still opening it

/// The self-contained archive has the connector's authentication plugins among Qt's. Empty in other installations.
QByteArray bundledPluginFolder()
{
    const QDir folder(QLibraryInfo::path(QLibraryInfo::PluginsPath) + QStringLiteral("/mariadb"));
    return folder.exists() ? QFile::encodeName(folder.absolutePath()) : QByteArray();
}

void setOptions(MYSQL *mysql, const ServerLogin &login)
{
    const auto connectTimeout = unsigned(login.connectTimeoutSeconds);
    const auto timeout = unsigned(login.timeoutSeconds);
    mysql_options(mysql, MYSQL_OPT_CONNECT_TIMEOUT, &connectTimeout);
    mysql_options(mysql, MYSQL_OPT_READ_TIMEOUT, &timeout);
    mysql_options(mysql, MYSQL_OPT_WRITE_TIMEOUT, &timeout);
    mysql_options(mysql, MYSQL_SET_CHARSET_NAME, "utf8mb4");
    static const QByteArray plugins = bundledPluginFolder();
    if (!plugins.isEmpty())
        mysql_options(mysql, MYSQL_PLUGIN_DIR, plugins.constData());
    setSecurity(mysql, login.tls);
}

/// Sets the options of a connection. Qt's driver gives out its handle only after it has connected and sent the user's name and password.
/// For a host that begins with `baton://` the connector calls this plugin instead, with the handle, before anything is sent.
MYSQL *connectAs(MYSQL *mysql, const char *, const char *user, const char *password, const char *, unsigned,
                 const char *, unsigned long)
{
    const ServerLogin &login = *t_login;
    setOptions(mysql, login);
    if (login.beforehand)
        login.beforehand(mysql);
    const unsigned long flags =
        (login.severalStatements ? CLIENT_MULTI_STATEMENTS : 0UL) | (login.countsMatched ? CLIENT_FOUND_ROWS : 0UL);
    const QByteArray database = login.database.toUtf8();
    const QByteArray host = login.host.toUtf8();
    // A path with port 0 is a socket. No parsed address has that port, so only `baton init` gets here.
    const bool bySocket = login.port == 0 && host.startsWith('/');
    if (bySocket) {
        const unsigned protocol = MYSQL_PROTOCOL_SOCKET;
        mysql_options(mysql, MYSQL_OPT_PROTOCOL, &protocol);
    }
    MYSQL *connected = mysql_real_connect(mysql, bySocket ? "localhost" : host.constData(), user, password,
                                          database.isEmpty() ? nullptr : database.constData(), unsigned(login.port),
                                          bySocket ? host.constData() : nullptr, flags);
    t_hasLoggedIn = connected != nullptr;
    mysql_options(mysql, MYSQL_OPT_CONNECT_ATTR_RESET, nullptr); // they are sent only at the login, and take 8 KB
    return connected;
}

/// Suppresses what Qt's driver sends after the login: the character set (the login has set it), a test for prepared statements (none are
/// used) and, in newer versions, the time zone UTC. That would cost two round trips or more.
int checkCommand(MYSQL *, enum_server_command, const char *, size_t, my_bool, void *)
{
    return t_hasLoggedIn ? -1 : 0;
}

/// True once the connector knows connectAs().
bool knowsUs()
{
    // Never used, and never destroyed: with the last driver the connector's library would end and forget its plugins.
    static const auto *kept = new OwnDatabase(kDriver);
    static ConnectionPlugin plugin{.type = kConnectionPlugin,
                                   .interface_version = kPluginInterface,
                                   .name = kPluginName,
                                   .author = "The Baton authors",
                                   .desc = "Sets what Qt's driver cannot",
                                   .version = {1, 0, 0},
                                   .license = "GPL",
                                   .mysql_api = nullptr,
                                   .init = nullptr,
                                   .deinit = nullptr,
                                   .options = nullptr,
                                   .connect = connectAs,
                                   .close = nullptr,
                                   .setOption = nullptr,
                                   .beforeCommand = checkCommand,
                                   .reconnect = nullptr,
                                   .reset = nullptr};
    static const bool known = [] {
        MYSQL *mysql = mysql_init(nullptr);
        const auto *added = mysql_client_register_plugin(mysql, reinterpret_cast<st_mysql_client_plugin *>(&plugin));
        mysql_close(mysql);
        return added != nullptr;
    }();
    return kept && known;
}

ServerFault faultOf(MYSQL *mysql)
{
    return {int(mysql_errno(mysql)), QString::fromUtf8(mysql_error(mysql)).trimmed()};
}

ServerFault faultOf(const QSqlError &error)
{
    return {error.nativeErrorCode().toInt(), error.databaseText().trimmed()};
}

/// The native handle of a driver or a result, which Qt returns as a pointer within a variant.
template<typename Handle>
Handle *handleIn(const QVariant &variant)
{
    return variant.isValid() ? *static_cast<Handle *const *>(variant.constData()) : nullptr;
}

} // namespace

ServerRows::ServerRows(MYSQL *mysql, MYSQL_RES *result)
    : m_mysql(mysql)
    , m_result(result)
    , m_width(result ? int(mysql_num_fields(result)) : 0)
{
}

QByteArrayView ServerRows::name(int column) const
{
    const MYSQL_FIELD &field = mysql_fetch_fields(m_result)[column];
    return {field.name, qsizetype(field.name_length)};
}

bool ServerRows::next()
{
    m_cells = m_result ? mysql_fetch_row(m_result) : nullptr;
    m_lengths = m_cells ? mysql_fetch_lengths(m_result) : nullptr;
    return m_cells != nullptr;
}

bool ServerRows::areWhole() const
{
    return mysql_errno(m_mysql) == 0;
}

std::optional<ServerFault> ServerConnection::open(const ServerLogin &login)
{
    close();
    if (!m_database)
        m_database.emplace(kDriver);
    OwnDatabase &database = *m_database;
    if (!database->isValid() || !knowsUs())
        return ServerFault{
            kNoServerDriver,
            QStringLiteral("Qt's driver for MySQL is missing or does not fit: install libqt6sql6-mysql")};
    database->setHostName(QLatin1String(kPluginName) + QStringLiteral("://"));
    database->setUserName(login.user);
    database->setPassword(login.password);
    t_login = &login;
    const bool opened = database->open();
    t_login = nullptr;
    t_hasLoggedIn = false;
    if (!opened)
        return faultOf(database->lastError());
    m_mysql = handleIn<MYSQL>(database->driver()->handle());
    return std::nullopt;
}

void ServerConnection::close()
{
    m_mysql = nullptr;
    if (m_database)
        (*m_database)->close();
}

std::optional<ServerFault> ServerConnection::ask(const QString &statements, const RowsReader &read)
{
    QSqlQuery query(**m_database);
    query.setForwardOnly(true);
    for (bool more = query.exec(statements); more; more = isOpen() && query.nextResult()) {
        // Not with QSqlQuery::value(): it takes the server's times for local ones, and some of those do not exist.
        ServerRows rows(m_mysql, handleIn<MYSQL_RES>(query.result()->handle()));
        if (read)
            read(rows);
    }
    return query.lastError().isValid() ? std::optional(faultOf(query.lastError())) : std::nullopt;
}

bool ServerConnection::send(const QString &statements)
{
    const QByteArray text = statements.toUtf8();
    // The connector also reports success when the write failed and it has closed the socket.
    return mysql_send_query(m_mysql, text.constData(), static_cast<unsigned long>(text.size())) == 0 && socket() >= 0;
}

/// Qt Sql cannot send a question without reading its answer, so this uses the driver's handle. It reads row by row, where QSqlQuery would
/// first have the connector buffer all rows.
std::optional<ServerFault> ServerConnection::readSent(const RowsReader &read, qsizetype most)
{
    return readAnswers(mysql_read_query_result(m_mysql) == 0, read, most);
}

std::optional<ServerFault> ServerConnection::readRest(const RowsReader &read)
{
    return readAnswers(mysql_next_result(m_mysql) == 0, read, std::numeric_limits<qsizetype>::max());
}

std::optional<ServerFault> ServerConnection::readAnswers(bool more, const RowsReader &read, qsizetype most)
{
    while (more) {
        std::unique_ptr<MYSQL_RES, ResultFree> result(mysql_use_result(m_mysql));
        ServerRows rows(m_mysql, result.get());
        read(rows);
        more = rows.areWhole() && --most > 0;
        result.reset(); // reads what is left of it
        more = more && mysql_next_result(m_mysql) == 0;
    }
    return mysql_errno(m_mysql) != 0 ? std::optional(faultOf(m_mysql)) : std::nullopt;
}

bool ServerConnection::hasRest() const
{
    return m_mysql && mysql_more_results(m_mysql);
}

bool ServerConnection::isRestHere(int patience) const
{
    // The connector reads ahead: what has arrived may be in its buffer and no longer in the socket.
    const MARIADB_PVIO &io = *m_mysql->net.pvio;
    if (io.cache && io.cache + io.cache_size > io.cache_pos)
        return true;
    pollfd one{socket(), POLLIN, 0};
    return ::poll(&one, 1, patience) > 0;
}

qint64 ServerConnection::changed() const
{
    return qint64(mysql_affected_rows(m_mysql));
}

qint64 ServerConnection::lastId() const
{
    return qint64(mysql_insert_id(m_mysql));
}

int ServerConnection::socket() const
{
    return m_mysql ? int(mysql_get_socket(m_mysql)) : -1;
}

quint64 ServerConnection::number() const
{
    return m_mysql ? mysql_thread_id(m_mysql) : 0;
}

unsigned long ServerConnection::version() const
{
    return mysql_get_server_version(m_mysql);
}

QString ServerConnection::versionText() const
{
    return QString::fromUtf8(mysql_get_server_info(m_mysql));
}

} // namespace baton
