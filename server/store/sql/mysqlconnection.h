// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/serverconnection.h"
#include "server/core/tlsexplainer.h"
#include "server/store/sql/backendaddress.h"
#include "server/store/sql/connection.h"

#include <atomic>
#include <chrono>

namespace baton {

/// A MySQL or MariaDB backend: text protocol, one round trip per statement, times in UTC, names and texts in utf8mb4, strict.
/// Connects again by itself after a loss; while the server is away it tries that at most twice a second, and returns the last error
/// in between. `native` of errors is the server's or the connector's number.
class MySqlConnection final : public Connection
{
public:
    explicit MySqlConnection(BackendAddress address) : m_address(std::move(address)) {}

    /// Creates the database when `mayCreate` and it is missing.
    void allowCreating(bool mayCreate) { m_mayCreate = mayCreate; }
    /// Reconnects whenever `writer` has: behind a proxy or a name, that may have led to another server. `writer` outlives this.
    void reconnectWith(const MySqlConnection &writer) { m_writer = &writer; }
    Status open() override;
    Result<int> read(const QString &sql, const Binds &binds, const RowReader &row) override;
    Result<Written> write(const QString &sql, const Binds &binds) override;
    Status begin(Begin how) override;
    Status end(bool commit) override;
    bool isConflict(const Error &error) const override;
    bool isLost(const Error &error) const override;

private:
    Status connect(const QString &database);
    Error connectFailure(const ServerFault &fault);
    Status connectAndCreate();
    Status prepare();
    bool wasClosedByServer() const;
    bool isTooOld() const;
    /// Sends one statement; `read` gets its rows. The text of an error is without the binds.
    Status ask(const QString &sql, const Binds &binds = {}, const ServerConnection::RowsReader &read = {});
    Status orderWriters();

    const BackendAddress m_address;
    bool m_mayCreate = false;
    ServerConnection m_server;
    TlsExplainer m_explainer;
    std::atomic<quint64> m_connects{0};
    const MySqlConnection *m_writer = nullptr;
    quint64 m_writerConnects = 0; ///< when this connection was opened
    bool m_inTransaction = false;
    std::chrono::steady_clock::time_point m_opened;
    std::chrono::steady_clock::time_point m_lastFailure;
    std::optional<Error> m_failure; ///< of the newest attempt to connect
};

} // namespace baton
