// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/shownvalue.h"
#include "server/config/reading/draft.h"
#include "server/config/reading/literals.h"

#include <QFileInfo>
#include <QHostAddress>

namespace baton {
namespace {

/// A file that is used if it is named.
struct NeededFile {
    bool used;
    const char *reason; ///< the key that uses it
    const char *key;
    QString file;
    bool ignored = false; ///< named, but nothing is checked against it
};

QList<NeededFile> neededFiles(const Settings &s)
{
    const bool topology = s.mySqlTopologyUseMutualTls;
    const bool backend = s.mySqlOrchestratorUseMutualTls && !s.usesSqlite();
    return {
        {topology, "MySQLTopologyUseMutualTLS", "MySQLTopologySSLCertFile", s.mySqlTopologySslCertFile},
        {topology, "MySQLTopologyUseMutualTLS", "MySQLTopologySSLPrivateKeyFile", s.mySqlTopologySslPrivateKeyFile},
        {topology, "MySQLTopologyUseMutualTLS", "MySQLTopologySSLCAFile", s.mySqlTopologySslCaFile,
         s.mySqlTopologySslSkipVerify},
        {backend, "MySQLOrchestratorUseMutualTLS", "MySQLOrchestratorSSLCertFile", s.mySqlOrchestratorSslCertFile},
        {backend, "MySQLOrchestratorUseMutualTLS", "MySQLOrchestratorSSLPrivateKeyFile",
         s.mySqlOrchestratorSslPrivateKeyFile},
        {backend, "MySQLOrchestratorUseMutualTLS", "MySQLOrchestratorSSLCAFile", s.mySqlOrchestratorSslCaFile,
         s.mySqlOrchestratorSslSkipVerify},
    };
}

void checkFile(Draft &draft, const NeededFile &needed)
{
    const QString key = QString::fromLatin1(needed.key);
    const QString reason = QString::fromLatin1(needed.reason);
    if (needed.file.isEmpty())
        return;
    const QFileInfo info(needed.file);
    if (needed.ignored && (!info.isFile() || !info.isReadable()))
        draft.warn(key,
                   QStringLiteral("\"%1\" cannot be read; it is not used, as nothing is verified").arg(needed.file));
    else if (!info.isFile())
        draft.problem(
            key,
            QStringLiteral("\"%1\" is not a file; %2 needs it%3").arg(needed.file, reason, literalNote(needed.file)));
    else if (!info.isReadable())
        draft.problem(key, QStringLiteral("\"%1\" cannot be read by this user; %2 needs it").arg(needed.file, reason));
}

void checkAuthentication(Draft &draft)
{
    const Settings &s = draft.settings;
    const QString method = s.authenticationMethod.trimmed().toLower();
    const bool byPassword = method == u"basic" || method == u"multi";
    // Other methods let somebody in without a password, which whoever names this file does not expect.
    if (!s.httpAuthFile.isEmpty() && method != u"basic")
        draft.problem(QStringLiteral("HTTPAuthFile"), QStringLiteral("needs \"AuthenticationMethod\": \"basic\""));
    if (byPassword && s.httpAuthUser.isEmpty() && s.httpAuthFile.isEmpty())
        draft.problem(QStringLiteral("HTTPAuthUser"),
                      QStringLiteral("must be set when AuthenticationMethod is %1").arg(method));
    if (byPassword && s.httpAuthPassword.isEmpty() && !s.httpAuthUser.isEmpty())
        draft.warn(QStringLiteral("HTTPAuthPassword"),
                   QStringLiteral("is empty: whoever knows the name %1 may change everything").arg(s.httpAuthUser));
    if (method == u"proxy" && s.authUserHeader.isEmpty())
        draft.problem(QStringLiteral("AuthUserHeader"),
                      QStringLiteral("must name a header when AuthenticationMethod is proxy"));
}

void checkAllowedAddresses(Draft &draft)
{
    for (const QString &text : std::as_const(draft.settings.httpAllowedAddresses)) {
        // Qt would take "10.1" for a whole network.
        const QString address = text.section(u'/', 0, 0);
        const bool isComplete = address.contains(u':') || address.split(u'.', Qt::SkipEmptyParts).size() == 4;
        if (!isComplete || QHostAddress::parseSubnet(text).first.isNull())
            draft.problem(QStringLiteral("HTTPAllowedAddresses"),
                          QStringLiteral("expected an IP address, or a network such as 10.0.0.0/24, found \"%1\"")
                              .arg(shownValue(text)));
    }
}

/// Refuses settings that need a feature which this build does not have.
void checkBuildOptions([[maybe_unused]] Draft &draft)
{
#ifdef BATON_NO_RAFT
    if (draft.settings.raftEnabled)
        draft.problem(QStringLiteral("RaftEnabled"),
                      QStringLiteral("this Baton was built without raft; rebuild it with -DBATON_RAFT=ON"));
#endif
#ifdef BATON_NO_ZOOKEEPER
    if (!draft.settings.zkAddress.trimmed().isEmpty())
        draft.problem(QStringLiteral("ZkAddress"),
                      QStringLiteral("this Baton was built without ZooKeeper; rebuild it with -DBATON_ZOOKEEPER=ON"));
#endif
}

} // namespace

void checkCompany(Draft &draft)
{
    const Settings &s = draft.settings;
    for (const NeededFile &needed : neededFiles(s)) {
        if (needed.used)
            checkFile(draft, needed);
    }
    checkAuthentication(draft);
    checkAllowedAddresses(draft);
    checkBuildOptions(draft);
    warnOfLiterals(draft);
    if (s.instancePollSeconds == 0)
        draft.warn(QStringLiteral("InstancePollSeconds"), QStringLiteral("0 is taken as 1"));
}

} // namespace baton
