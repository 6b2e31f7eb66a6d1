// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QString>

struct st_mysql;

namespace baton {

/// How TLS is spoken to a database server: 1.2 and later, the chain and the host name verified. All files are PEM.
struct ServerTls {
    QString keys;        ///< how its configuration keys begin, for messages: `MySQLTopology`, `MySQLOrchestrator`
    QString authorities; ///< the CAs that sign servers' certificates; empty: those of the system
    QString certificate; ///< the client's, for servers that ask for one; empty: none
    QString key;         ///< of that certificate
    QString passphrase;  ///< of the key, when that is encrypted
    bool verify = true;

    friend bool operator==(const ServerTls &, const ServerTls &) = default;
};

/// Says which of the files is missing or unusable. The connector would say less, or ask for a passphrase at the terminal.
Status checkFiles(const ServerTls &tls);

/// An error with the date when our own certificate has expired.
Status checkValidity(const ServerTls &tls);

/// The CA file to verify against: the configured one, or else the host's bundle if OpenSSL would not find it, as in the self-contained
/// archive on another distribution. Empty for OpenSSL's defaults.
QString authoritiesFile(const ServerTls &tls);

/// Sets options before a connection is made: TCP, TLS as in `tls` (none if null), and no LOAD DATA LOCAL, with which a server could read
/// our files. The connector verifies certificate and name before it sends the user's name and password.
void setSecurity(st_mysql *mysql, const ServerTls *tls);

} // namespace baton
