// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/tlsexplainer.h"

#include <errmsg.h>
#include <openssl/x509_vfy.h>

namespace baton {

namespace {

QString ofServer(const TlsProbe &look)
{
    return look.subject.isEmpty() ? QStringLiteral("the server's certificate")
                                  : QStringLiteral("the server's certificate (%1)").arg(look.subject);
}

QString chainWords(const TlsProbe &look, const ServerTls &tls, const QDateTime &now)
{
    if (now > look.until)
        return QStringLiteral("%1 expired on %2; renew it").arg(ofServer(look), utcText(look.until));
    if (now < look.from)
        return QStringLiteral("%1 is valid only from %2; correct the clock, or the certificate")
            .arg(ofServer(look), utcText(look.from));
    switch (look.chainFaultCode) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
    case X509_V_ERR_CERT_NOT_YET_VALID:
        return QStringLiteral("a certificate between the server's and its CA has expired or is not valid yet; "
                              "renew it");
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
        return QStringLiteral("the CA that signed the server's certificate is not trusted (\"%1\"); name its "
                              "file in %2SSLCAFile")
            .arg(look.issuer, tls.keys);
    default: return QStringLiteral("%1 is not trusted: %2; renew it").arg(ofServer(look), look.chainFault);
    }
}

struct SaidRow {
    QLatin1String said;
    const char16_t *words; ///< %1 is how the keys begin
};

/// Messages of the connector and of OpenSSL, recognised by a part that all versions have. For causes that a TlsProbe does not show.
constexpr SaidRow kSaid[] = {
    {QLatin1String("alert"),
     u"the server refuses our certificate; name one that its CA has signed, and that has not expired, in "
     "%1SSLCertFile"},
    {QLatin1String("key values mismatch"),
     u"%1SSLPrivateKeyFile does not belong to the certificate in %1SSLCertFile; name the key that does"},
    {QLatin1String("certificate or crl"), u"%1SSLCAFile holds no certificate; name a file in PEM form"},
    {QLatin1String("no start line"), u"%1SSLCertFile or %1SSLPrivateKeyFile is not in PEM form; name files that are"},
    {QLatin1String("bad decrypt"),
     u"%1SSLPrivateKeyFile cannot be decrypted with the passphrase in BATON_SSL_PASSPHRASE; correct it"},
};

QString saidWords(const QString &said, const ServerTls &tls)
{
    for (const SaidRow &row : kSaid) {
        if (said.contains(row.said))
            return QString::fromUtf16(row.words).replace(QStringLiteral("%1"), tls.keys);
    }
    return {};
}

QString nameWords(const TlsProbe &look, const QString &host, const ServerTls &tls)
{
    return QStringLiteral("the server's certificate is not for %1, but for %2; let it name the host as Baton does, or "
                          "name the host as it does%3")
        .arg(host, look.names.isEmpty() ? QStringLiteral("no host at all") : look.names.join(QStringLiteral(", ")),
             tls.keys == u"MySQLOrchestrator" ? QStringLiteral(" in MySQLOrchestratorHost") : QString());
}

} // namespace

QString explainTls(const QString &said, const TlsProbe &look, const QString &host, const ServerTls &tls,
                   const QDateTime &now)
{
    if (look.end == TlsProbe::End::NoTls || said.contains(QLatin1String("does not support it")))
        return QStringLiteral("the server offers no TLS; switch it on there, or unset %1UseMutualTLS").arg(tls.keys);
    if (look.isOld)
        return QStringLiteral("the server speaks %1 at most, and Baton TLS 1.2 and later; update the server, or do "
                              "without TLS there: unset %2UseMutualTLS")
            .arg(look.protocol, tls.keys);
    if (const QString ours = saidWords(said, tls); !ours.isEmpty())
        return ours;
    if (tls.verify && look.end == TlsProbe::End::Shown && !look.chainFault.isEmpty())
        return chainWords(look, tls, now);
    if (tls.verify && look.end == TlsProbe::End::Shown && !look.isForHost)
        return nameWords(look, host, tls);
    return QStringLiteral(
               "the TLS handshake failed; check %1SSLCAFile, %1SSLCertFile and %1SSLPrivateKeyFile against the "
               "server's certificate")
        .arg(tls.keys);
}

QString tlsHint(int number, const QString &said, const QString &keys, const ServerTls *tls)
{
    constexpr int kAccessDenied = 1045;
    if (number == kAccessDenied && !tls)
        return QStringLiteral("; a user who must use TLS needs %1UseMutualTLS").arg(keys);
    if (number == kAccessDenied && tls->certificate.isEmpty())
        return QStringLiteral("; a user who must show a certificate needs %1SSLCertFile").arg(keys);
    // With TLS 1.3 a server refuses a client's certificate after the handshake, by hanging up.
    if (number == CR_SERVER_LOST && tls && !tls->certificate.isEmpty()
        && said.contains(QLatin1String("authentication information")))
        return QStringLiteral("; or whether it refuses our certificate (%1SSLCertFile)").arg(keys);
    return {};
}

TlsExplainer::Explained TlsExplainer::explain(const QString &said, const QString &host, int port, const ServerTls &tls,
                                              Duration limit)
{
    const auto now = std::chrono::steady_clock::now();
    if (m_explained.lives && said == m_said && now - m_looked < 1min)
        return m_explained;
    const TlsProbe look = probeTls(host, port, tls, limit);
    m_said = said;
    m_looked = now;
    m_sawNone = look.end == TlsProbe::End::NoTls;
    m_explained = {explainTls(said, look, host, tls, QDateTime::currentDateTimeUtc()),
                   look.end == TlsProbe::End::Shown || look.end == TlsProbe::End::NoTls};
    return m_explained;
}

} // namespace baton
