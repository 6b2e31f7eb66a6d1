// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/servertlscheck.h"

namespace baton {

using namespace Qt::StringLiterals;

ServerTls topologyTls(const Settings &s)
{
    return {u"MySQLTopology"_s,         s.mySqlTopologySslSkipVerify ? QString() : s.mySqlTopologySslCaFile,
            s.mySqlTopologySslCertFile, s.mySqlTopologySslPrivateKeyFile,
            s.sslKeyPassphrase,         !s.mySqlTopologySslSkipVerify};
}

ServerTls backendTls(const Settings &s)
{
    return {u"MySQLOrchestrator"_s,
            s.mySqlOrchestratorSslSkipVerify ? QString() : s.mySqlOrchestratorSslCaFile,
            s.mySqlOrchestratorSslCertFile,
            s.mySqlOrchestratorSslPrivateKeyFile,
            s.sslKeyPassphrase,
            !s.mySqlOrchestratorSslSkipVerify};
}

static void check(const Settings &settings, const ServerTls &tls, const QDateTime &now, QStringList &problems,
                  QStringList &warnings)
{
    if (const Status files = checkFiles(tls); !files.ok()) {
        const QString &text = files.error().message; // KEY: what is wrong
        problems.append(settings.sentence(text.section(u": "_s, 0, 0), text.section(u": "_s, 1)));
        return;
    }
    const TlsReading reading =
        readTlsFiles({tls.certificate, tls.key, tls.verify ? tls.authorities : QString(), tls.passphrase}, now);
    for (const TlsProblem &each : reading.problems) {
        // Without a certificate none is shown to servers, so only problems with the authorities count.
        if (!tls.certificate.isEmpty() || each.file == &TlsFiles::authorities)
            problems.append(settings.sentence(tls.keys + keyOf(each.file), each.text));
    }
    for (const QString &text : reading.warnings)
        warnings.append(settings.sentence(tls.keys + u"SSLCertFile"_s, text));
}

ListenerCheck checkServerTls(const Settings &settings, const QDateTime &now)
{
    ListenerCheck result;
    if (settings.mySqlTopologyUseMutualTls)
        check(settings, topologyTls(settings), now, result.problems, result.warnings);
    else if (settings.mySqlTopologyUseMixedTls)
        check(settings, topologyTls(settings), now, result.warnings, result.warnings);
    if (settings.mySqlOrchestratorUseMutualTls && !settings.usesSqlite())
        check(settings, backendTls(settings), now, result.problems, result.warnings);
    return result;
}

ListenerCheck checkCertificates(const Settings &settings, bool listens, const QDateTime &now)
{
    ListenerCheck result = listens ? checkListener(settings, now) : ListenerCheck{};
    const ListenerCheck servers = checkServerTls(settings, now);
    result.problems += servers.problems;
    result.warnings += servers.warnings;
    return result;
}

} // namespace baton
