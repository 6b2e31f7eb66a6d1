// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"

#include <QDeadlineTimer>

namespace baton {

/// Sends a request on a QTcpSocket or QLocalSocket that is connecting, and reads until the other side closes the connection.
template<typename Socket>
Result<QByteArray> exchangeOnce(Socket &socket, const QByteArray &request, Duration timeout)
{
    const QDeadlineTimer limit(timeout);
    if (!socket.waitForConnected(int(limit.remainingTime())))
        return Error{ErrorCode::Unreachable, socket.errorString()};
    socket.write(request);
    QByteArray response;
    while (!limit.hasExpired() && socket.waitForReadyRead(int(limit.remainingTime())))
        response += socket.readAll();
    if (socket.state() == Socket::ConnectedState)
        return Error{ErrorCode::Timeout, QStringLiteral("no response within ") + toHumanText(timeout)};
    return response;
}

} // namespace baton
