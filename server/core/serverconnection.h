// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/owndatabase.h"
#include "server/core/serverrows.h"
#include "server/core/servertls.h"

#include <functional>
#include <limits>
#include <optional>

struct st_mysql;

namespace baton {

/// An error, with the number and the text of the server or of the connector.
struct ServerFault {
    int number = 0;
    QString said;
};

/// The number of a fault that comes from neither: Qt's driver is not installed.
constexpr int kNoServerDriver = 5000;
/// The connector's error for a server that asks for a plugin which ServerLogin::forbidsClearText excludes.
constexpr int kPluginNotAllowed = 5010;

/// Where a database server is, and how it is logged in to. Timeouts are whole seconds, as the connector takes them.
struct ServerLogin {
    QString host;
    int port = 3306;
    QString user;
    QString password;
    QString database; ///< the default one; empty: none
    int connectTimeoutSeconds = 2;
    int timeoutSeconds = 10;        ///< for each read and each write
    const ServerTls *tls = nullptr; ///< null: without encryption
    bool severalStatements = false; ///< several statements may be sent at once
    bool countsMatched = false;     ///< an update counts the rows that it found, not only those that it changed
    /// Plugins that send the password as it is are used only over verified TLS or a socket.
    bool forbidsClearText = false;
    /// Sets further options before the connection is made; may be empty.
    std::function<void(st_mysql *)> beforehand;
};

/// A connection to a MySQL or MariaDB server, watched or backend, through Qt Sql's driver QMYSQL. In utf8mb4, by TCP;
/// a path with port 0 is a socket. One thread at
/// a time, any thread.
///
/// A connection that times out, is broken, or ends with the process is reset, so that the kernel does not send its request again.
class ServerConnection
{
public:
    using RowsReader = std::function<void(ServerRows &)>;

    /// Connects, after closing what is open. The server's certificate and name are verified before the user's name is sent.
    std::optional<ServerFault> open(const ServerLogin &login);
    void close();
    bool isOpen() const { return m_mysql != nullptr; }

    /// Sends statements and reads the answers: `read` is called for each of them, until one fails, and may itself call ask().
    std::optional<ServerFault> ask(const QString &statements, const RowsReader &read = {});
    /// Sends statements and does not wait: readSent() is due next. False when the connection has turned out to be broken.
    bool send(const QString &statements);
    /// Reads the answers to `most` statements at most, and leaves the others to the next call.
    std::optional<ServerFault> readSent(const RowsReader &read, qsizetype most = std::numeric_limits<qsizetype>::max());
    /// Whether readSent() has left answers.
    bool hasRest() const;
    /// Whether the next of these begins to arrive within `patience` milliseconds, so that reading it need not wait for the server.
    bool isRestHere(int patience) const;

    /// Of the newest statement, while `read` runs: the number of rows that it changed, and the last AUTO_INCREMENT value that it made.
    qint64 changed() const;
    qint64 lastId() const;

    /// The socket while open, -1 otherwise.
    int socket() const;
    /// The server's id of this connection, even if it has just broken; 0 after close().
    quint64 number() const;
    /// The server's version as a number (`80406` is 8.4.6), and as the server writes it.
    unsigned long version() const;
    QString versionText() const;

private:
    std::optional<OwnDatabase> m_database; ///< since the first open()
    st_mysql *m_mysql = nullptr;           ///< the driver's handle, while it is open
};

} // namespace baton
