// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/clienttrouble.h"

#include <cerrno>

namespace baton {

int systemErrorIn(QStringView said)
{
    const QStringView words = said.mid(said.lastIndexOf(u'(') + 1);
    qsizetype end = words.startsWith(u'-') ? 1 : 0;
    while (end < words.size() && words[end] >= u'0' && words[end] <= u'9')
        ++end;
    return said.contains(u'(') ? words.first(end).toInt() : 0;
}

// Error numbers: "errmsg.h" of MariaDB Connector/C 3.3 and of MySQL 9.7; for name resolution "netdb.h".
ClientTrouble clientTroubleOf(int number, QStringView said)
{
    constexpr int kUnixSocket = 2001, kSocket = 2004, kUnknownHost = 2005;
    constexpr int kNoSuchName = -2, kNoAddress = -5;
    if (number == kUnknownHost) {
        const int why = systemErrorIn(said);
        return why == 0 || why == kNoSuchName || why == kNoAddress ? ClientTrouble::None : ClientTrouble::Resolver;
    }
    // 5010 and 5013 to 5018 concern a server's answer, or its absence.
    if ((number >= 5000 && number <= 5012 && number != 5010) || (number >= 5019 && number <= 5026))
        return ClientTrouble::Connector;
    const bool tried = number == 2002 || number == 2003;
    if (!tried && number != kUnixSocket && number != kSocket)
        return ClientTrouble::None;
    switch (systemErrorIn(said)) {
    case EMFILE:
    case ENFILE: return ClientTrouble::Files;
    case EADDRNOTAVAIL: return ClientTrouble::Ports;
    case ENOBUFS:
    case ENOMEM: return ClientTrouble::Memory;
    case ENETDOWN:
    case ENETUNREACH: return ClientTrouble::Route;
    default: return tried ? ClientTrouble::None : ClientTrouble::Connector;
    }
}

} // namespace baton
