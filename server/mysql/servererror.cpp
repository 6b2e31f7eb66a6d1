// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/servererror.h"

#include "model/base/clienttrouble.h"
#include "server/core/serverconnection.h"

namespace baton {

/// An error that a server sent before it ended a connection: for idling (MySQL 8.0.24 and later), or because it was killed. It does not
/// prove that the server lives, since it may have waited to be read for as long as the connection was idle.
static bool isFarewell(int number)
{
    constexpr int kKilledOnMariaDb = 1927;
    constexpr int kIdleForTooLong = 4031;
    return number == kKilledOnMariaDb || number == kIdleForTooLong;
}

// Numbers: MySQL 9.7 and MariaDB 10.11 error references; client errors are 2000-2999.
bool isConnectionError(int number)
{
    if (isFarewell(number))
        return true;
    switch (number) {
    case 2001:
    case 2002:
    case 2003:
    case 2005:
    case 2006:
    case 2012:
    case 2013:
    case 2026:
    case 2027:
    case 2055:
    case kHostSilent:
    case kHostGone:
    case 5013:
    case 5014: return true;
    default: return false;
    }
}

/// The client library's numbers: those of MySQL, and those that MariaDB's has of its own. A server that asks for a plugin has responded.
static bool isClientError(int number)
{
    return (number >= 2000 && number < 3000) || (number >= 5000 && number <= 5026 && number != kPluginNotAllowed);
}

bool isProofOfLife(int number)
{
    constexpr int kServerShutdown = 1053;
    return number >= 1000 && number != kServerShutdown && !isClientError(number) && !isFarewell(number);
}

bool isRefusal(int number)
{
    switch (number) {
    case 1044:
    case 1064:
    case 1109:
    case 1142:
    case 1143:
    case 1146:
    case 1193:
    case 1227:
    case 1235:
    case 1286:
    case 1370:
    case 3530: return true;
    default: return false;
    }
}

ErrorCode errorCodeOf(int number)
{
    if (number == 2013)
        return ErrorCode::Timeout;
    if (isClientError(number) || isFarewell(number))
        return ErrorCode::Unreachable;
    return number == 0 ? ErrorCode::Unreachable : ErrorCode::Refused;
}

Contact contactOf(const Error &error)
{
    constexpr int kNoTls = 2026;
    // A server whose certificate is not trusted has answered: like one that denies access, it is alive.
    if (isProofOfLife(error.native) || (error.native == kNoTls && error.code == ErrorCode::Refused))
        return Contact::Alive;
    return error.code == ErrorCode::Timeout ? Contact::Hanging : Contact::Unreachable;
}

} // namespace baton
