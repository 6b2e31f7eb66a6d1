// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/serverconnection.h"

#include "server/core/packetrows.h"
#include "server/core/socketreset.h"

#include <QDir>
#include <QLibraryInfo>
#include <QSqlDriver>
#include <QSqlError>
#include <QSqlQuery>
#include <QSqlResult>
#include <QStringEncoder>
#include <QVarLengthArray>
#include <cstdlib>
#include <memory>
#include <mysql.h>
// Needs mysql.h before it.
#include <errmsg.h>
#include <ma_pvio.h>
#include <poll.h>

namespace baton {

namespace {

const QString kDriver = QStringLiteral("QMYSQL");
constexpr auto kPluginName = "baton";
/// All but mysql_clear_password and dialog, and mysql_old_password, which the connector excludes by default.
constexpr auto kPluginsWithoutClearText =
    "mysql_native_password,caching_sha2_password,sha256_password,client_ed25519,parsec,auth_gssapi_client";
static_assert(kPluginNotAllowed == CR_PLUGIN_NOT_ALLOWED);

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
    if (login.forbidsClearText && !bySocket && !(login.tls && login.tls->verify))
        mysql_options(mysql, MARIADB_OPT_RESTRICTED_AUTH, kPluginsWithoutClearText);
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

/// Gives a connection its read-ahead buffer only while results are read. The connector would keep these 16 KB for as long as the
/// connection is open, and works without them.
class ReadBuffer
{
public:
    explicit ReadBuffer(MYSQL *const &mysql) : m_mysql(mysql)
    {
        if (MARIADB_PVIO *io = m_mysql ? m_mysql->net.pvio : nullptr; io && !io->cache)
            replace(*io, std::malloc(PVIO_READ_AHEAD_CACHE_SIZE));
    }
    ~ReadBuffer()
    {
        if (MARIADB_PVIO *io = m_mysql ? m_mysql->net.pvio : nullptr; io && !hasUnread(*io))
            replace(*io, nullptr);
    }
    Q_DISABLE_COPY_MOVE(ReadBuffer)

    static bool hasUnread(const MARIADB_PVIO &io) { return io.cache && io.cache + io.cache_size > io.cache_pos; }

private:
    static void replace(MARIADB_PVIO &io, void *buffer)
    {
        std::free(io.cache);
        io.cache = io.cache_pos = static_cast<uchar *>(buffer);
        io.cache_size = 0;
    }

    MYSQL *const &m_mysql; ///< null once the connection is closed
};

/// A result set that the connector holds.
class StoredRows final : public ServerRows
{
public:
    /// `result` is null for a statement that has no rows.
    StoredRows(MYSQL *mysql, MYSQL_RES *result) : m_mysql(mysql), m_result(result)
    {
        for (unsigned column = 0; result && column < mysql_num_fields(result); ++column) {
            const MYSQL_FIELD &field = mysql_fetch_fields(result)[column];
            addColumn({field.name, qsizetype(field.name_length)});
        }
    }
    bool next() override
    {
        m_cells = m_result ? mysql_fetch_row(m_result) : nullptr;
        m_lengths = m_cells ? mysql_fetch_lengths(m_result) : nullptr;
        return m_cells != nullptr;
    }
    QByteArrayView cell(int column) const override
    {
        return m_cells[column] ? QByteArrayView(m_cells[column], qsizetype(m_lengths[column])) : QByteArrayView();
    }
    bool areWhole() const override { return mysql_errno(m_mysql) == 0; }

private:
    MYSQL *m_mysql;
    MYSQL_RES *m_result;
    char **m_cells = nullptr;
    const unsigned long *m_lengths = nullptr;
};

} // namespace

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
    if (!opened) {
        ServerFault fault = faultOf(database->lastError());
        // The connector's text names a wrong plugin.
        if (fault.number == kPluginNotAllowed && login.forbidsClearText)
            fault.said = QStringLiteral(
                "the server asks for the password in clear text, which Baton sends only over verified TLS");
        return fault;
    }
    m_mysql = handleIn<MYSQL>(database->driver()->handle());
    resetAtClose(socket());
    return std::nullopt;
}

void ServerConnection::close()
{
    // The connector has closed the socket if a request got no response. Otherwise COM_QUIT must arrive, or the server logs a warning.
    if (socket() >= 0)
        resetAtClose(socket(), false);
    m_mysql = nullptr;
    if (m_database)
        (*m_database)->close();
}

std::optional<ServerFault> ServerConnection::ask(const QString &statements, const RowsReader &read)
{
    const ReadBuffer buffer(m_mysql);
    QSqlQuery query(**m_database);
    query.setForwardOnly(true);
    for (bool more = query.exec(statements); more; more = isOpen() && query.nextResult()) {
        // Not with QSqlQuery::value(): it takes the server's times for local ones, and some of those do not exist.
        StoredRows rows(m_mysql, handleIn<MYSQL_RES>(query.result()->handle()));
        if (read)
            read(rows);
    }
    return query.lastError().isValid() ? std::optional(faultOf(query.lastError())) : std::nullopt;
}

bool ServerConnection::send(const QString &statements)
{
    QStringEncoder encoder(QStringEncoder::Utf8);
    QVarLengthArray<char, 8192> text(encoder.requiredSpace(statements.size()));
    text.resize(encoder.appendToBuffer(text.data(), statements) - text.data());
    // The connector also reports success when the write failed and it has closed the socket.
    return mysql_send_query(m_mysql, text.constData(), static_cast<unsigned long>(text.size())) == 0 && socket() >= 0;
}

/// Qt Sql cannot send a question without reading its answer, so this takes the packets from the connector.
std::optional<ServerFault> ServerConnection::readSent(const RowsReader &read, qsizetype most)
{
    const ReadBuffer buffer(m_mysql);
    PacketRows rows([this]() -> std::optional<QByteArrayView> {
        const unsigned long size = mysql_net_read_packet(m_mysql);
        if (size == packet_error)
            return std::nullopt;
        return QByteArrayView(m_mysql->net.read_pos, qsizetype(size));
    });
    for (bool more = true; more && rows.begin(); more = --most > 0 && (rows.status() & SERVER_MORE_RESULTS_EXIST)) {
        read(rows);
        while (rows.next()) { // those that were not wanted
        }
    }
    m_mysql->server_status = rows.status(); // the connector refuses a statement while results are left
    if (rows.isMalformed())
        return ServerFault{CR_SERVER_LOST, QStringLiteral("Malformed packet")};
    return rows.areWhole() ? std::nullopt : std::optional(faultOf(m_mysql));
}

bool ServerConnection::hasRest() const
{
    return m_mysql && mysql_more_results(m_mysql);
}

bool ServerConnection::isRestHere(int patience) const
{
    // The connector reads ahead: what has arrived may be in its buffer and no longer in the socket.
    if (ReadBuffer::hasUnread(*m_mysql->net.pvio))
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
