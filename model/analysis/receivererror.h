// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/clienttrouble.h"
#include "model/topology/instance.h"

#include <algorithm>
#include <array>

namespace baton {

/// Connect errors of the client library: the master's address refuses connections, or its name does not resolve.
/// (MySQL 9.7 error reference: CR_CONNECTION_ERROR 2002, CR_CONN_HOST_ERROR 2003, CR_UNKNOWN_HOST 2005.)
constexpr bool isConnectError(int number)
{
    return number == 2002 || number == 2003 || number == 2005;
}

/// Whether a receiver failed to connect because the master did not accept connections. An unknown host name, or a replica that lacks
/// ports, files or a route, says nothing about the master.
inline bool foundNobody(const Replication &link)
{
    constexpr int kUnknownHost = 2005;
    return isConnectError(link.lastIoErrno) && link.lastIoErrno != kUnknownHost
        && clientTroubleOf(link.lastIoErrno, link.lastIoError) == ClientTrouble::None;
}

/// A connection that broke, or was not completed: 2006, 2013. The master may live.
constexpr bool isLostConnection(int number)
{
    return number == 2006 || number == 2013;
}

/// Errors with which an IO thread stops for good if its connection breaks after the login, before it has begun to read the binary log.
constexpr bool isHandshakeError(int number)
{
    constexpr std::array kNumbers{1158, 1159, 1160, 1161, 1593, 1597, 13117, 13120};
    return std::find(kNumbers.begin(), kNumbers.end(), number) != kNumbers.end();
}

/// Errors of a relay log that cannot be opened or read, or whose parallel workers have left gaps. Only RESET REPLICA ends them.
constexpr bool isRelayLogError(int number)
{
    constexpr std::array kNumbers{1201, 1380, 1594, 1802, 1872, 13121, 13124};
    return std::find(kNumbers.begin(), kNumbers.end(), number) != kNumbers.end();
}

constexpr int kTooManyConnections = 1040;

/// The plugin that logs a receiver in has failed, after the master had asked for its account (CR_AUTH_PLUGIN_ERR).
constexpr int kAuthenticationFailed = 2061;

/// Errors that a receiver only gets from a living master: too many connections, access denied and the like, host blocked, no such binary
/// log.
constexpr bool isWordOfMaster(int number)
{
    constexpr std::array kNumbers{
        1040, 1044, 1045, 1129, 1130, 1142, 1203, 1226, 1227, 1236, 1862, kAuthenticationFailed, 3118, 3159, 13114};
    return std::find(kNumbers.begin(), kNumbers.end(), number) != kNumbers.end();
}

/// Whether the master refuses the receiver because its link has neither TLS nor the master's public key. An account of caching_sha2_password
/// logs in without them only where it has logged in before, since that master started or its privileges were flushed. (Seen on MySQL 8.0,
/// 8.4 and 9.7.)
inline bool lacksKeyOfMaster(const Replication &link)
{
    return link.ioThread != ThreadState::Running && link.lastIoErrno == kAuthenticationFailed
        && link.lastIoError.contains(u"requires secure connection");
}

/// Whether the receiver's last error is a failure to connect, by its number or by its text, which differs between versions ("error
/// connecting to master/source …").
inline bool saysFailedToConnect(const Replication &link)
{
    if (isConnectError(link.lastIoErrno))
        return true;
    return link.lastIoError.contains(u"connecting to master", Qt::CaseInsensitive)
        || link.lastIoError.contains(u"connecting to source", Qt::CaseInsensitive);
}

} // namespace baton
