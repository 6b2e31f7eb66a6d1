// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"

#include <QNetworkAccessManager>
#include <QSslConfiguration>
#include <QUrl>

namespace baton {

/// What came back. `status` is 0 when nothing did; `trouble` then says why.
struct HttpAnswer {
    int status = 0;
    QByteArray body;
    QString warning; ///< of a request that was carried out, but may not be what was meant
    QString trouble;
    bool untrusted = false; ///< the service's certificate does not hold; asking again will not help
    bool unsent = false;    ///< there was no connection: the service never got the request
};

/// How the client authenticates.
struct HttpIdentity {
    QString user, password; ///< basic authentication unless both are empty
    QString header;         ///< `Name:value`
    QSslConfiguration tls;  ///< authorities to trust, and the certificate to show
    QString sudoUser{};     ///< for the service's audit
};

/// Asks one URL and waits. Certificates are verified; redirects are followed unless they lead from https to http.
class HttpCaller
{
public:
    explicit HttpCaller(HttpIdentity identity) : m_identity(std::move(identity)) {}
    enum class Repeats {
        Harmless, ///< a lost answer may be asked for again at once
        Never,
    };
    /// `verb` is GET or POST, without a body. Credentials inside the URL are used and taken out of it.
    HttpAnswer ask(QUrl url, const QByteArray &verb, Duration timeout, Repeats repeats = Repeats::Harmless);

private:
    const HttpIdentity m_identity;
    QNetworkAccessManager m_network;
};

/// The URL for messages: without its password, and cut where it is very long.
QString withoutPassword(const QUrl &url);

} // namespace baton
