// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"
#include "server/mysql/resultset.h"

#include <QList>
#include <chrono>
#include <functional>
#include <optional>

namespace baton {

/// What a multi-statement question brought: the result sets up to an error, and the error. Statements after the failing
/// one were not run.
struct Answer {
    QList<ResultSet> sets;
    std::optional<Error> error;
};

/// A conversation with one server. Not thread-safe; used by one thread at a time.
class Session
{
public:
    virtual ~Session() = default;
    /// Runs several statements, separated by `;`, in one round trip. Statements without a result set give an empty one.
    virtual Answer ask(const QString &statements) = 0;
    /// Runs one statement.
    virtual Status execute(const QString &statement) = 0;
    /// When the connection that is open was made, which tells it from any other; nothing while there is none.
    virtual std::optional<std::chrono::steady_clock::time_point> opened() const = 0;
    /// Connects unless connected. ask() and execute() do so by themselves.
    virtual Status open() { return Done{}; }
    /// To be called before the session is used again after a while: closes a connection that is too old, or that the server has ended.
    virtual void leaseAfterPause() {}
    /// Closes the connection; the next question opens anew.
    virtual void close() {}
    /// Whether its server accepts connections, now or within that time. Does not open the session.
    virtual bool isReachable(Duration /*patience*/) { return true; }
    /// How long a request to its server takes on the network; zero if that is not known. Any thread.
    virtual Duration roundTrip() const { return {}; }
    /// A function that breaks off whatever the session waits for. Any thread may call it, even after the session's end.
    virtual std::function<void()> canceller() const
    {
        return [] {};
    }
};

} // namespace baton
