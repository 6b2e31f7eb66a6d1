// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/checks/goexpressions.h"
#include "server/config/checks/shownvalue.h"
#include "server/config/credentials.h"
#include "server/config/keys/settingsrows.h"
#include "server/config/proxysettings.h"
#include "server/config/reading/draft.h"
#include "server/config/reading/literals.h"
#include "server/config/reading/sqlitefile.h"
#include "server/config/webhooksettings.h"
#include "server/core/listenaddress.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QUrl>
#include <algorithm>

namespace baton {
namespace {

#define KEY(name) QStringLiteral(name)

/// `${NAME}` in a password is the environment's value.
void expandPassword(Draft &draft, const QString &passwordKey, QString &password, const QProcessEnvironment &environment)
{
    const qsizetype open = password.indexOf(u"${");
    const qsizetype close = password.lastIndexOf(u'}');
    if (open < 0 || close <= open + 2 || draft.verbatim.contains(passwordKey))
        return;
    const QString name = password.mid(open + 2, close - open - 2);
    if (!environment.contains(name))
        draft.warn(passwordKey, QStringLiteral("the environment has no %1; the password is empty").arg(name));
    password = environment.value(name);
}

/// A credentials file sets user and password.
void takeCredentials(Draft &draft, const char *prefix, const QString &file, QString &user, QString &password,
                     const QProcessEnvironment &environment)
{
    const QString area = QString::fromLatin1(prefix);
    QString passwordKey = area + KEY("Password");
    if (!file.isEmpty()) {
        passwordKey = area + KEY("CredentialsConfigFile");
        const auto read = readCredentials(file);
        if (!read.ok())
            return draft.problem(passwordKey, read.error().message + literalNote(file));
        for (const QString &warning : read->warnings)
            draft.warn(passwordKey, QStringLiteral("%1:%2").arg(file, warning));
        if (!read->user.isEmpty()) // else the configuration's user holds
            user = read->user;
        password = read->password;
    }
    expandPassword(draft, passwordKey, password, environment);
}

/// What happens when the two names of a setting have different values.
enum class Conflict {
    Refused,    ///< orchestrator does not start either
    EitherTrue, ///< settled as orchestrator does: true wins
    NewName,    ///< settled as orchestrator does
};

/// Reports two names of one setting that have different values; `said` tells whether a value counts as set.
template<typename T, typename Said>
void compareNames(Draft &draft, const QString &oldKey, T Settings::*oldMember, const QString &newKey,
                  T Settings::*newMember, Conflict conflict, Said said)
{
    const Settings &s = draft.settings;
    const bool both = s.isGiven(oldKey) && s.isGiven(newKey) && said(s.*oldMember) && said(s.*newMember)
        && s.*oldMember != s.*newMember;
    if (!both)
        return;
    const QString text = QStringLiteral("is %1, but its new name %2 is %3 (%4); they are one setting, keep %2")
                             .arg(valueText(*findSetting(oldKey), s), newKey, valueText(*findSetting(newKey), s),
                                  draft.origin.value(newKey).place);
    if (conflict == Conflict::Refused)
        return draft.problem(oldKey, text);
    draft.warn(oldKey,
               text
                   + (conflict == Conflict::EitherTrue ? QStringLiteral(". Taken as true")
                                                       : QStringLiteral(". %1 is used").arg(newKey)));
}

void compareNames(Draft &draft)
{
    const auto always = [](bool) { return true; };
    const auto filled = [](const QString &text) { return !text.isEmpty(); };
    const auto positive = [](qint64 number) { return number > 0; };
    compareNames(draft, KEY("SlaveLagQuery"), &Settings::slaveLagQuery, KEY("ReplicationLagQuery"),
                 &Settings::replicationLagQuery, Conflict::Refused, filled);
    compareNames(draft, KEY("PostponeSlaveRecoveryOnLagMinutes"), &Settings::postponeSlaveRecoveryOnLagMinutes,
                 KEY("PostponeReplicaRecoveryOnLagMinutes"), &Settings::postponeReplicaRecoveryOnLagMinutes,
                 Conflict::NewName, positive);
    compareNames(draft, KEY("DetachLostSlavesAfterMasterFailover"), &Settings::detachLostSlavesAfterMasterFailover,
                 KEY("DetachLostReplicasAfterMasterFailover"), &Settings::detachLostReplicasAfterMasterFailover,
                 Conflict::EitherTrue, always);
    compareNames(draft, KEY("MasterFailoverDetachSlaveMasterHost"), &Settings::masterFailoverDetachSlaveMasterHost,
                 KEY("MasterFailoverDetachReplicaMasterHost"), &Settings::masterFailoverDetachReplicaMasterHost,
                 Conflict::EitherTrue, always);
    const Settings &s = draft.settings;
    const bool blocks = s.isGiven(KEY("RecoveryPeriodBlockMinutes")) && s.isGiven(KEY("RecoveryPeriodBlockSeconds"));
    if (blocks && s.recoveryPeriodBlockMinutes > 0 && s.recoveryPeriodBlockSeconds > 0
        && s.recoveryPeriodBlockMinutes * 60 != s.recoveryPeriodBlockSeconds)
        draft.warn(KEY("RecoveryPeriodBlockMinutes"),
                   QStringLiteral("is %1, but RecoveryPeriodBlockSeconds is %2 (%3), which is used")
                       .arg(s.recoveryPeriodBlockMinutes)
                       .arg(s.recoveryPeriodBlockSeconds)
                       .arg(draft.origin.value(KEY("RecoveryPeriodBlockSeconds")).place));
}

void mergeNames(Draft &draft)
{
    Settings &s = draft.settings;
    // Upstream's default of the seconds hides the minutes; here minutes count when only they are set.
    const bool secondsGiven = s.isGiven(KEY("RecoveryPeriodBlockSeconds")) && s.recoveryPeriodBlockSeconds != 0;
    if (!secondsGiven && s.isGiven(KEY("RecoveryPeriodBlockMinutes")) && s.recoveryPeriodBlockMinutes > 0)
        s.recoveryPeriodBlockSeconds = s.recoveryPeriodBlockMinutes * 60;
    if (s.recoveryPeriodBlockSeconds == 0) {
        s.recoveryPeriodBlockSeconds = Settings().recoveryPeriodBlockSeconds;
        draft.warn(KEY("RecoveryPeriodBlockSeconds"),
                   QStringLiteral("0 is taken as %1, as by orchestrator; for the shortest pause write 1")
                       .arg(s.recoveryPeriodBlockSeconds));
    }
    if (s.replicationLagQuery.isEmpty())
        s.replicationLagQuery = s.slaveLagQuery;
    s.slaveLagQuery.clear();
    if (s.postponeReplicaRecoveryOnLagMinutes == 0)
        s.postponeReplicaRecoveryOnLagMinutes = s.postponeSlaveRecoveryOnLagMinutes;
    // On unless the configuration turns it off. Upstream's default of the old name is true, which would hide a `false` of the new
    // one.
    const bool newGiven = s.isGiven(KEY("DetachLostReplicasAfterMasterFailover"));
    const bool oldGiven = s.isGiven(KEY("DetachLostSlavesAfterMasterFailover"));
    s.detachLostReplicasAfterMasterFailover = (!newGiven && !oldGiven)
        || (newGiven && s.detachLostReplicasAfterMasterFailover) || (oldGiven && s.detachLostSlavesAfterMasterFailover);
    s.detachLostSlavesAfterMasterFailover = s.detachLostReplicasAfterMasterFailover;
    s.masterFailoverDetachReplicaMasterHost |= s.masterFailoverDetachSlaveMasterHost;
    if (s.mySqlConnectionLifetimeSeconds < 0) {
        s.mySqlConnectionLifetimeSeconds = 0;
        draft.warn(KEY("MySQLConnectionLifetimeSeconds"), QStringLiteral("a negative number is taken as 0"));
    }
}

void checkPromotion(Draft &draft)
{
    const Settings &s = draft.settings;
    if (s.failMasterPromotionIfSqlThreadNotUpToDate && s.delayMasterPromotionIfSqlThreadNotUpToDate)
        draft.problem(
            KEY("FailMasterPromotionIfSQLThreadNotUpToDate"),
            QStringLiteral("cannot be on together with DelayMasterPromotionIfSQLThreadNotUpToDate; keep one"));
    if (s.failMasterPromotionOnLagMinutes > 0 && s.replicationLagQuery.isEmpty())
        draft.problem(KEY("FailMasterPromotionOnLagMinutes"),
                      QStringLiteral("needs a ReplicationLagQuery, and none is set; set one or remove this key"));
}

/// Refuses here what cannot be a host: connecting would only report an unknown host.
void takeBackendHost(Draft &draft)
{
    QString &host = draft.settings.mySqlOrchestratorHost;
    host = host.trimmed();
    if (host.isEmpty())
        host = KEY("127.0.0.1"); // as upstream's connector takes an empty host
    if (host.startsWith(u'[') && host.indexOf(u']') == host.size() - 1)
        host = host.sliced(1, host.size() - 2); // as upstream needs an IPv6 address
    static const QRegularExpression withPort(QStringLiteral("^([^\\s:/@()]+|\\[[^\\]]*\\]):\\d*$"));
    static const QRegularExpression noHost(QStringLiteral("[\\s/@()]"));
    if (withPort.match(host).hasMatch())
        draft.problem(
            KEY("MySQLOrchestratorHost"),
            QStringLiteral("expected a host without its port, found \"%1\"; the port is MySQLOrchestratorPort")
                .arg(host));
    else if (host.contains(noHost) || host.count(u':') == 1)
        draft.problem(KEY("MySQLOrchestratorHost"),
                      QStringLiteral("expected the name or the address of a host alone, found \"%1\"; port, user, "
                                     "password and database have keys of their own")
                          .arg(shownValue(host)));
}

/// Without any key about the backend, upstream would look for a MySQL server without a name; an SQLite file always works.
void chooseBackend(Draft &draft, const QProcessEnvironment &environment)
{
    Settings &s = draft.settings;
    const QStringList mysqlKeys = mySqlBackendKeys();
    const bool speaksOfMySql =
        std::any_of(mysqlKeys.cbegin(), mysqlKeys.cend(), [&](const QString &key) { return s.isGiven(key); });
    if (!s.isGiven(KEY("BackendDB")) && !speaksOfMySql) {
        s.backendDb = KEY("sqlite");
        if (s.sqlite3DataFile.isEmpty())
            s.sqlite3DataFile = defaultSqliteFile(environment);
    }
    if (!s.usesSqlite())
        takeBackendHost(draft);
}

/// Done once, so that the whole program uses the same path.
void takeSqliteFile(Draft &draft)
{
    QString &name = draft.settings.sqlite3DataFile;
    const Result<SqliteFile> file = sqliteFile(name);
    if (!file.ok())
        return draft.problem(KEY("SQLite3DataFile"), file.error().message);
    name = file->path;
    if (!file->parameters.isEmpty())
        draft.warn(
            KEY("SQLite3DataFile"),
            QStringLiteral("%1 is left out; \"%2\" is used").arg(file->parameters.join(QStringLiteral(", ")), name));
}

void checkBackend(Draft &draft)
{
    Settings &s = draft.settings;
    if (s.usesSqlite())
        takeSqliteFile(draft);
    if (s.usesSqlite() && s.sqlite3DataFile.isEmpty())
        draft.problem(KEY("SQLite3DataFile"), QStringLiteral("must name a file when BackendDB is sqlite"));
    if (!s.usesSqlite() && s.mySqlOrchestratorDatabase.isEmpty())
        draft.problem(KEY("MySQLOrchestratorDatabase"),
                      QStringLiteral("the backend's database is not named; set it (usually \"orchestrator\"), or set "
                                     "\"BackendDB\": \"sqlite\" and SQLite3DataFile"));
    if (s.raftEnabled && s.raftDataDir.isEmpty())
        draft.problem(KEY("RaftDataDir"), QStringLiteral("must name a directory when RaftEnabled is true"));
    if (s.raftEnabled && s.raftBind.isEmpty())
        draft.problem(KEY("RaftBind"), QStringLiteral("must be an address when RaftEnabled is true"));
    if (s.raftAdvertise.isEmpty())
        s.raftAdvertise = s.raftBind;
}

QString withoutSlashes(QString text)
{
    while (text.startsWith(u'/'))
        text.remove(0, 1);
    while (text.endsWith(u'/'))
        text.chop(1);
    return text;
}

void adjustInterfaces(Draft &draft)
{
    Settings &s = draft.settings;
    if (!s.urlPrefix.isEmpty())
        s.urlPrefix = u'/' + withoutSlashes(s.urlPrefix);
    if (s.kvClusterMasterPrefix != u"/") {
        while (s.kvClusterMasterPrefix.endsWith(u'/'))
            s.kvClusterMasterPrefix.chop(1);
        s.kvClusterMasterPrefix += u'/';
    }
    if (!s.httpAdvertise.isEmpty()) {
        const QUrl url(s.httpAdvertise, QUrl::StrictMode);
        if (!url.isValid() || url.scheme().isEmpty() || url.host().isEmpty() || url.port() < 0 || !url.path().isEmpty())
            draft.problem(
                KEY("HTTPAdvertise"),
                QStringLiteral("expected scheme, host and port without a path, such as http://host:3000, found \"%1\"")
                    .arg(shownValue(s.httpAdvertise)));
    }
    if (!s.graphiteAddr.isEmpty() && s.graphitePath.isEmpty())
        draft.warn(KEY("GraphiteAddr"), QStringLiteral("without a GraphitePath nothing is written to Graphite"));
    if (s.instanceWriteBufferSize <= 0)
        s.bufferInstanceWrites = false;
    s.consulMaxKvsPerTransaction = std::clamp<qint64>(s.consulMaxKvsPerTransaction, 5, 64);
}

void adjustPublishing(Draft &draft, const QProcessEnvironment &environment)
{
    Settings &s = draft.settings;
    expandPassword(draft, KEY("EtcdPassword"), s.etcdPassword, environment);
    expandPassword(draft, KEY("ApplicationPassword"), s.applicationPassword, environment);
    expandPassword(draft, KEY("ProxySQLAdminPassword"), s.proxySqlAdminPassword, environment);
    if (s.consulAclToken.isEmpty() && !s.consulAddress.isEmpty()) // as with every client of Consul
        s.consulAclToken = environment.value(KEY("CONSUL_HTTP_TOKEN"));
    checkProxies(draft);
    if (s.failRecoveryOnFailedPostFailoverProcesses)
        draft.warn(KEY("FailRecoveryOnFailedPostFailoverProcesses"),
                   QStringLiteral("has no effect: a recovery that has promoted a master stays successful"));
    if (!s.haProxyAgentAddress.isEmpty() && !ListenAddress::parse(s.haProxyAgentAddress).ok())
        draft.problem(
            KEY("HAProxyAgentAddress"),
            QStringLiteral("expected host:port or :port, found \"%1\"").arg(shownValue(s.haProxyAgentAddress)));
}

/// Only a warning, because they are read anew for each request.
void checkClientTlsFiles(Draft &draft)
{
    const Settings &s = draft.settings;
    for (const auto &[key, file] : {std::pair{KEY("WebhookSSLCAFile"), s.webhookSslCaFile},
                                    {KEY("KVSSLCAFile"), s.kvSslCaFile},
                                    {KEY("ProxySQLAdminSSLCAFile"), s.proxySqlAdminSslCaFile},
                                    {KEY("KVSSLCertFile"), s.kvSslCertFile},
                                    {KEY("KVSSLPrivateKeyFile"), s.kvSslPrivateKeyFile}}) {
        if (!file.isEmpty() && !QFileInfo(file).isReadable())
            draft.warn(key, QStringLiteral("\"%1\" cannot be read by this user").arg(shownValue(file)));
    }
}

void adjustWebhooks(Draft &draft, const QProcessEnvironment &environment)
{
    Settings &s = draft.settings;
    const bool isToBeSigned = !s.webhookSecret.isEmpty();
    expandPassword(draft, KEY("WebhookSecret"), s.webhookSecret, environment);
    const QByteArray encoded = s.webhookSecret.mid(6).toLatin1();
    if (s.webhookSecret.startsWith(u"whsec_")
        && (encoded.isEmpty() || !QByteArray::fromBase64Encoding(encoded, QByteArray::AbortOnBase64DecodingErrors)))
        draft.problem(KEY("WebhookSecret"), QStringLiteral("what follows whsec_ must be Base64"));
    if (isToBeSigned && s.webhookSecret.isEmpty())
        draft.warn(KEY("WebhookSecret"), QStringLiteral("events are sent without a signature"));
    s.webhookUrls.removeDuplicates();
    for (qsizetype at = 0; at < s.webhookUrls.size(); ++at) {
        const QUrl url(s.webhookUrls.at(at));
        if (url.host().isEmpty()
            || (url.scheme() != u"http" && url.scheme() != u"https")) // not shown: it may be a secret
            draft.problem(KEY("WebhookURLs"), QStringLiteral("number %1 is no URL with http or https").arg(at + 1));
    }
}

void adjustPseudoGtid(Draft &draft)
{
    Settings &s = draft.settings;
    if (!s.autoPseudoGtid) {
        const QString note = s.pseudoGtidPatternIsFixedSubstring ? QString() : newMatchNote(s.pseudoGtidPattern);
        if (!note.isEmpty())
            draft.warn(KEY("PseudoGTIDPattern"), note);
        return;
    }
    s.pseudoGtidPattern = QStringLiteral("drop view if exists `_pseudo_gtid_`");
    s.pseudoGtidPatternIsFixedSubstring = true;
    s.pseudoGtidMonotonicHint = QStringLiteral("asc:");
    s.detectPseudoGtidQuery = QStringLiteral("select 1");
}

} // namespace

QStringList mySqlBackendKeys()
{
    return {KEY("MySQLOrchestratorHost"), KEY("MySQLOrchestratorPort"), KEY("MySQLOrchestratorDatabase"),
            KEY("MySQLOrchestratorUser"), KEY("MySQLOrchestratorCredentialsConfigFile")};
}

void adjust(Draft &draft, const QProcessEnvironment &environment)
{
    Settings &s = draft.settings;
    takeCredentials(draft, "MySQLOrchestrator", s.mySqlOrchestratorCredentialsConfigFile, s.mySqlOrchestratorUser,
                    s.mySqlOrchestratorPassword, environment);
    takeCredentials(draft, "MySQLTopology", s.mySqlTopologyCredentialsConfigFile, s.mySqlTopologyUser,
                    s.mySqlTopologyPassword, environment);
    takeCredentials(draft, "Replication", s.replicationCredentialsConfigFile, s.replicationUser, s.replicationPassword,
                    environment);
    for (ServerAccount &account : s.serverAccounts)
        account.hiddenVariables = s.hookHiddenVariables;
    compareNames(draft);
    mergeNames(draft);
    checkPromotion(draft);
    adjustInterfaces(draft);
    adjustPublishing(draft, environment);
    adjustWebhooks(draft, environment);
    checkWebhooks(draft, environment);
    checkClientTlsFiles(draft);
    chooseBackend(draft, environment);
    checkBackend(draft);
    adjustPseudoGtid(draft);
    if (s.reasonableLockedSemiSyncMasterSeconds == 0)
        s.reasonableLockedSemiSyncMasterSeconds = s.reasonableReplicationLagSeconds;
    if (s.savedTransactionsDirectory.isEmpty()) {
        const bool hasFile = s.usesSqlite() && QDir::isAbsolutePath(s.sqlite3DataFile);
        s.savedTransactionsDirectory = QFileInfo(hasFile ? s.sqlite3DataFile : defaultSqliteFile(environment)).path()
            + QStringLiteral("/saved-transactions");
    }
}

#undef KEY

} // namespace baton
