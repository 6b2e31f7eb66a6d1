// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "server/core/servertls.h"

#include <QDateTime>
#include <QStringList>

struct x509_st;

namespace baton {

/// What a server's TLS looks like from outside, to explain why a connection failed.
struct TlsProbe {
    enum class End {
        Silent, ///< no answer, or no greeting of a database server
        NoTls,  ///< it greets and offers none
        Broken, ///< it offers TLS, and the handshake failed
        Shown,  ///< it has shown a certificate
    };
    End end = End::Silent;
    bool isOld = false; ///< no TLS 1.2: `protocol` is the newest that it speaks
    QString protocol;   ///< `TLSv1.3`
    QString subject;    ///< of the certificate: its common name
    QString issuer;     ///< the common name of the CA that signed it
    QStringList names;  ///< hosts and addresses that it is for
    QDateTime from, until;
    bool isForHost = false;
    QString chainFault; ///< why the chain is not trusted, in OpenSSL's words; empty if it is
    int chainFaultCode = 0;
};

/// Connects, reads the greeting and begins encryption. Sends only what every connection begins with: no user name, no password. Blocks, for
/// about `limit` at most for each answer. Any thread.
TlsProbe probeTls(const QString &host, int port, const ServerTls &tls, Duration limit);

/// Whether a certificate is for a host or an address, by the rules of OpenSSL, which the connector asks too: names of hosts are
/// looked for among the alternative names, and in the common name only where there are none; `*` stands for one label, the
/// first; addresses are looked for among the alternative names.
bool isCertificateFor(x509_st *certificate, const QString &host);
/// The hosts and addresses that a certificate is for, as those rules have it.
QStringList namesIn(x509_st *certificate);
/// A moment as texts about certificates name it.
QString utcText(const QDateTime &time);

} // namespace baton
