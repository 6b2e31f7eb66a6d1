// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/listenercheck.h"

#include "server/core/listenaddress.h"

#include <QSslKey>

namespace baton {

using namespace Qt::StringLiterals;

std::optional<TlsFiles> listenerFiles(const Settings &settings)
{
    if (!settings.useSsl || !settings.listenSocket.isEmpty())
        return std::nullopt;
    return TlsFiles{settings.sslCertFile, settings.sslPrivateKeyFile,
                    settings.useMutualTls ? settings.sslCaFile : QString(), settings.sslKeyPassphrase};
}

std::optional<TlsFiles> agentListenerFiles(const Settings &settings)
{
    if (!settings.agentsUseSsl)
        return std::nullopt;
    return TlsFiles{settings.agentSslCertFile, settings.agentSslPrivateKeyFile,
                    settings.agentsUseMutualTls ? settings.agentSslCaFile : QString(), settings.sslKeyPassphrase};
}

QString keyOf(QString TlsFiles::*file)
{
    if (file == &TlsFiles::certificate)
        return u"SSLCertFile"_s;
    return file == &TlsFiles::key ? u"SSLPrivateKeyFile"_s : u"SSLCAFile"_s;
}

static void checkTogether(const Settings &settings, ListenerCheck &check)
{
    const auto problem = [&](const QString &key, const QString &text) {
        check.problems.append(settings.sentence(key, text));
    };
    const auto warning = [&](const QString &key, const QString &text) {
        check.warnings.append(settings.sentence(key, text));
    };
    if (settings.useMutualTls && !settings.listenSocket.isEmpty())
        problem(u"UseMutualTLS"_s, u"no client shows a certificate at a ListenSocket; use ListenAddress"_s);
    else if (settings.useMutualTls && !settings.useSsl)
        problem(u"UseMutualTLS"_s, u"needs UseSSL, without which no client shows a certificate"_s);
    else if (settings.useSsl && !settings.listenSocket.isEmpty())
        warning(u"UseSSL"_s, u"has no effect at a ListenSocket, which no network reaches"_s);
    if (settings.useMutualTls && settings.sslValidOus.isEmpty())
        problem(u"SSLValidOUs"_s, u"must name the organizational units that may enter when UseMutualTLS is true"_s);
    if (settings.useMutualTls && settings.sslSkipVerify)
        warning(u"SSLSkipVerify"_s, u"does not hold for clients' certificates: unless verified, they prove nothing"_s);
}

/// How the keys of a listener begin.
struct ListenerKeys {
    QString switches; ///< before UseSSL and UseMutualTLS
    QString files;    ///< before SSLCertFile and the other files
};

/// Reads the files only if all that the settings need are named, since further problems would add nothing.
static void checkListenerFiles(const Settings &settings, const TlsFiles &files, bool isMutual, const ListenerKeys &keys,
                               const QDateTime &now, ListenerCheck &check)
{
    const auto need = [&](QString TlsFiles::*file, const QString &reason) {
        if ((files.*file).isEmpty())
            check.problems.append(settings.sentence(keys.files + keyOf(file),
                                                    u"must name a file when %1 is true"_s.arg(keys.switches + reason)));
    };
    const qsizetype before = check.problems.size();
    need(&TlsFiles::certificate, u"UseSSL"_s);
    need(&TlsFiles::key, u"UseSSL"_s);
    if (isMutual)
        need(&TlsFiles::authorities, u"UseMutualTLS"_s);
    if (check.problems.size() > before)
        return;
    const TlsReading reading = readTlsFiles(files, now);
    for (const TlsProblem &each : reading.problems)
        check.problems.append(settings.sentence(keys.files + keyOf(each.file), each.text));
    for (const QString &text : reading.warnings)
        check.warnings.append(settings.sentence(keys.files + u"SSLCertFile"_s, text));
}

static void checkAgentListener(const Settings &settings, const QDateTime &now, ListenerCheck &check)
{
    if (settings.agentsUseMutualTls && !settings.agentsUseSsl)
        check.problems.append(settings.sentence(u"AgentsUseMutualTLS"_s,
                                                u"needs AgentsUseSSL, without which no agent shows a certificate"_s));
    if (settings.agentsUseMutualTls && settings.agentSslValidOus.isEmpty())
        check.problems.append(settings.sentence(
            u"AgentSSLValidOUs"_s, u"must name the agents' organizational units when AgentsUseMutualTLS is true"_s));
    if (const auto files = agentListenerFiles(settings))
        checkListenerFiles(settings, *files, settings.agentsUseMutualTls, {u"Agents"_s, u"Agent"_s}, now, check);
}

ListenerCheck checkListener(const Settings &settings, const QDateTime &now)
{
    ListenerCheck check;
    checkTogether(settings, check);
    const Result<ListenAddress> place = ListenAddress::parse(settings.listenAddress);
    if (settings.listenSocket.isEmpty() && place.ok()) {
        if (const Result<QHostAddress> address = place->address(); !address.ok())
            check.problems.append(settings.sentence(u"ListenAddress"_s, address.error().message));
    }
    if (const auto files = listenerFiles(settings))
        checkListenerFiles(settings, *files, settings.useMutualTls, {}, now, check);
    if (settings.serveAgentsHttp)
        checkAgentListener(settings, now, check);
    return check;
}

Result<QSslConfiguration> raftTls(const Settings &settings)
{
    const TlsFiles files{settings.sslCertFile, settings.sslPrivateKeyFile, settings.sslCaFile,
                         settings.sslKeyPassphrase};
    const TlsReading reading = readTlsFiles(files, QDateTime::currentDateTimeUtc());
    if (!reading.good())
        return Error{ErrorCode::InvalidArgument,
                     settings.sentence(keyOf(reading.problems.first().file), reading.problems.first().text)};
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    tls.setProtocol(QSsl::TlsV1_2OrLater);
    tls.setLocalCertificateChain(reading.configuration.localCertificateChain());
    tls.setPrivateKey(reading.configuration.privateKey());
    tls.setCaCertificates(files.authorities.isEmpty() ? QSslConfiguration::systemCaCertificates()
                                                      : reading.configuration.caCertificates());
    tls.setPeerVerifyMode(settings.sslSkipVerify ? QSslSocket::VerifyNone : QSslSocket::VerifyPeer);
    return tls;
}

} // namespace baton
