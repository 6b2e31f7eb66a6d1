// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"
#include "server/cli/frontdoor.h"
#include "server/core/serverconnection.h"

#include <QSet>
#include <mutex>
#include <thread>

namespace baton::verbs {

/// The application of a drill. It writes rows through one address, and remembers those that were acknowledged.
class DrillClient
{
public:
    /// `tls` is used if the login fails without it.
    DrillClient(const CliPorts &ports, ServerLogin login, ServerTls tls);

    /// Fails unless the address leads to the server of that session. Writes nothing.
    Status checkLeadsTo(Session &server) const;
    /// Fails if the account could write on a read-only server.
    Status checkIsOrdinary() const;
    /// Creates or empties its table, and writes from then on.
    Status start();

    qint64 acknowledged() const;
    QString lastError() const;
    /// The longest time between two acknowledgements since the last call.
    Duration takeOutage();
    /// How many acknowledged rows the server behind the address lacks.
    Result<qint64> countLost() const;

private:
    /// Connects, runs the statements, and returns the first column of their rows.
    Result<QStringList> ask(ServerConnection &connection, const QStringList &statements) const;
    void write(const std::stop_token &stop);

    const CliPorts &m_ports;
    ServerLogin m_login;
    ServerTls m_tls;
    mutable std::mutex m_mutex; ///< guards the next four
    QSet<qint64> m_rows;
    QString m_error;
    Mono m_lastAcknowledged;
    Duration m_outage{};
    std::jthread m_writer;
};

} // namespace baton::verbs
