// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/subject.h"
#include "model/planning/switchover/heldtraffic.h"
#include "model/text/quotedtext.h"

namespace baton::doctor {

using namespace Qt::StringLiterals;

/// Empty unless the subject is the master.
static QString proxiesWith(const Subject &s, bool ProxyFacts::*fact)
{
    QStringList names;
    for (const ProxyFacts &proxy : s.all.proxies) {
        if (s.isMaster && proxy.*fact)
            names << proxy.name;
    }
    return names.join(u", ");
}

Advice wrongRoute(const ProxyFacts &proxy)
{
    return {Phrase(u"Applications may not reach the right server through %1: %2.").arg(proxy.name, proxy.error),
            Phrase(u"Fix that cause, and check that the Baton service runs. It then updates %1 by itself.")
                .arg(proxy.name)};
}

Verdict proxyRestart(const Subject &s)
{
    const QString proxies = proxiesWith(s, &ProxyFacts::forgetsAddress);
    if (proxies.isEmpty())
        return {};
    return Advice{Phrase(u"If %1 is reloaded or restarted while Baton is down, it forgets the master, and writes stop.")
                      .arg(proxies),
                  Phrase(u"Load baton.lua in HAProxy, as this command shows: %1")
                      .arg(u"baton proxy haproxy "_s + shellWord(s.all.cluster.alias))};
}

Verdict proxySocket(const Subject &s)
{
    const QString proxies = proxiesWith(s, &ProxyFacts::hidesOldWorkers);
    if (proxies.isEmpty())
        return {};
    return Advice{Phrase(u"After a reload of %1, a failover cannot end the sessions of its old process.").arg(proxies),
                  QStringLiteral("Give Baton the master socket of HAProxy instead of a stats socket.")};
}

Verdict proxyRetries(const Subject &s)
{
    const QString proxies = proxiesWith(s, &ProxyFacts::repeatsStatements);
    if (proxies.isEmpty())
        return {};
    return Advice{
        Phrase(u"%1 repeats an autocommit statement whose connection it loses, so a failover can write a row twice.")
            .arg(proxies),
        QStringLiteral("Set mysql-query_retries_on_failure=0 in ProxySQL, unless all writes are safe to repeat."),
        CheckSeverity::Info};
}

/// On MariaDB, one session waits for the acknowledgement of its whole commit group. When it is killed, the others succeed.
Verdict proxyKills(const Subject &s)
{
    const QString proxies = proxiesWith(s, &ProxyFacts::killsSessions);
    if (proxies.isEmpty() || !s.instance.version.isMariaDb() || !(s.all.isManaged || s.instance.semiSync.masterEnabled))
        return {};
    return Advice{
        Phrase(
            u"%1 kills the session of a client that disconnects. MariaDB then reports other waiting commits as successful, so a failover can lose them.")
            .arg(proxies),
        QStringLiteral("Set mysql-kill_backend_connection_when_disconnect=false in ProxySQL.")};
}

Verdict proxyCluster(const Subject &s)
{
    const QString proxies = proxiesWith(s, &ProxyFacts::copiesServers);
    if (proxies.isEmpty() || proxiesWith(s, &ProxyFacts::followsReadOnly).isEmpty())
        return {};
    return Advice{
        Phrase(
            u"%1 copies its servers from other ProxySQL nodes. One that has missed a failover can make the old master a writer on all of them.")
            .arg(proxies),
        QStringLiteral(
            "Set admin-cluster_mysql_servers_diffs_before_sync=0 in each ProxySQL, and let Baton update them all."),
        s.all.isManaged ? CheckSeverity::Info : CheckSeverity::Warning};
}

Verdict heldTraffic(const Subject &s)
{
    const Cluster &cluster = s.all.cluster;
    const QStringList missing = missingForHold(cluster.alias.isEmpty() ? cluster.name : cluster.alias, s.all.policy);
    if (!s.isMaster || missing.isEmpty())
        return {};
    return Advice{QStringLiteral("A proxy does not hold traffic, so its clients get errors during a switchover."),
                  Phrase(u"Prepare the proxy as switchover.md says, and set %1.").arg(missing.join(u", ")),
                  CheckSeverity::Info};
}

Verdict proxyDrain(const Subject &s)
{
    Phrases warnings;
    bool isSetting = false;
    for (const ProxyFacts &proxy : s.isMaster ? s.all.proxies : QList<ProxyFacts>()) {
        if (!proxy.error.isEmpty())
            continue;
        warnings << drainWarnings(proxy);
        isSetting = isSetting || proxy.neverMultiplexes;
    }
    if (warnings.isEmpty())
        return {};
    return Advice{Phrase(u"Clients can get errors during a switchover: %1.").arg(warnings.join(u"; ")),
                  QStringLiteral("See \"Holding traffic\" in switchover.md."),
                  isSetting ? CheckSeverity::Warning : CheckSeverity::Info};
}

} // namespace baton::doctor
