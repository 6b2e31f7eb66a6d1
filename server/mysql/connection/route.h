// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/connection/addressbook.h"
#include "server/mysql/connection/lastaddress.h"

namespace baton {

struct LinkOptions;

/// Opens the connections that openRoute() asks for.
class Dialer
{
public:
    virtual ~Dialer() = default;
    /// Logs in at a name or an IP address. Returns the server's identity if it is wanted and the server tells it; otherwise an unknown one.
    virtual Result<ServerIdentity> dial(const QString &host, bool readsIdentity) = 0;
    virtual void hangUp() = 0;
    /// False if the server's certificate must have the host that is dialled.
    virtual bool mayDialAddress() const = 0;
    /// The IP address at which the server was last reached, and what becomes of a TCP connection there.
    virtual QString lastAddress() const = 0;
    virtual LastAddress::Reply tryLastAddress() = 0;
};

/// Connects to the server `key` at its name or at its last address, and checks that it is the server which `known` describes.
Status openRoute(Dialer &dialer, const InstanceKey &key, const AddressBook::Entry &known, const LinkOptions &options);

} // namespace baton
