// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/subject.h"

#include <algorithm>

namespace baton::doctor {

using namespace Qt::StringLiterals;

namespace {

QString zoneOf(const ServerConfig &config)
{
    QString zone = config.value(u"time_zone"_s);
    if (zone == u"SYSTEM")
        zone = config.value(u"system_time_zone"_s);
    return zone == u"UTC" || zone == u"Etc/UTC" ? u"+00:00"_s : zone;
}

/// `consequence` takes the candidate's setting and the master's value.
Verdict lowerLimit(const Subject &s, const QString &name, const Phrase &consequence)
{
    if (s.config.number(name) >= s.all.masterConfig.number(name))
        return {};
    const QString wanted = s.all.masterConfig.value(name);
    return Advice{consequence.arg(s.setting(name), wanted), s.set(name, wanted)};
}

/// The users that the other replicas would log in with, and that this candidate lacks.
QStringList missingReplicationUsers(const Subject &s)
{
    QStringList missing;
    for (const ServerPtr &replica : s.all.replicas) {
        const QString &user = replica->instance.replication.user;
        if (replica->key() != s.instance.key && !user.isEmpty() && !missing.contains(user)
            && !std::binary_search(s.config.users.cbegin(), s.config.users.cend(), user))
            missing << user;
    }
    return missing;
}

QString copyAccounts()
{
    return QStringLiteral(
        "Run the master's SHOW CREATE USER and SHOW GRANTS output for them here, after SET sql_log_bin=0.");
}

} // namespace

Verdict version(const Subject &s)
{
    const ServerVersion &own = s.instance.version;
    const ServerVersion &master = s.all.master.version;
    const bool isSameSeries =
        own.isMariaDb() == master.isMariaDb() && std::is_eq(ServerVersion::compareMajor(own, master));
    if (isSameSeries && own.patch() == master.patch())
        return {};
    return Advice{
        Phrase(u"It runs %1 and the master %2, so a failover changes the version for applications and replicas.")
            .arg(own.text(), master.text()),
        QStringLiteral("Upgrade all servers to the same version, replicas first."),
        isSameSeries ? CheckSeverity::Info : CheckSeverity::Warning};
}

Verdict untestedVersion(const Subject &s)
{
    const ServerVersion &own = s.instance.version;
    if (!own.isAtLeast(own.isMariaDb() ? 12 : 10))
        return {};
    return Advice{
        Phrase(u"Baton supports %1 only by its documentation, and has never been run with it.").arg(own.text()),
        QStringLiteral("Try a switchover and a failover on a test cluster of that version."), CheckSeverity::Info};
}

Verdict sqlMode(const Subject &s)
{
    const QString name = u"sql_mode"_s;
    const auto modesOf = [&](const ServerConfig &config) {
        QStringList modes = config.value(name).split(u',', Qt::SkipEmptyParts);
        if (s.isMySql8()) // MySQL 8 always behaves so, and rejects the name
            modes.removeAll(u"NO_AUTO_CREATE_USER"_s);
        modes.sort();
        return modes.join(u',');
    };
    const QString wanted = modesOf(s.all.masterConfig);
    if (modesOf(s.config) == wanted)
        return {};
    return Advice{
        QStringLiteral(
            "Its sql_mode differs from the master's, so queries can fail or store other values after a failover."),
        s.set(name, wanted)};
}

Verdict timeZone(const Subject &s)
{
    const QString name = u"time_zone"_s;
    const QString wanted = zoneOf(s.all.masterConfig);
    // A server keeps the abbreviation that its zone had at its start, such as CET or CEST.
    const QString &offsets = s.config.utcOffsets;
    if (offsets.isEmpty() || s.all.masterConfig.utcOffsets.isEmpty() ? zoneOf(s.config) == wanted
                                                                     : offsets == s.all.masterConfig.utcOffsets)
        return {};
    // The system's zone is an abbreviation such as CST, which is no value for time_zone.
    const bool isAbbreviation = s.all.masterConfig.value(name) == u"SYSTEM" && wanted != u"+00:00";
    return Advice{
        Phrase(
            u"Its time zone (%1) is not the master's (%2), so NOW() and TIMESTAMP values can shift after a failover.")
            .arg(zoneOf(s.config), wanted),
        isAbbreviation
            ? QStringLiteral("Give its host the master's time zone, and restart it with default_time_zone=SYSTEM.")
            : s.set(name, wanted)};
}

Verdict characterSet(const Subject &s)
{
    const QString charset = u"character_set_server"_s;
    const QString collation = u"collation_server"_s;
    const ServerConfig &master = s.all.masterConfig;
    // A collation implies its character set.
    const auto collationOf = [&](const ServerConfig &config) {
        return config.value(collation).replace(u"utf8mb3"_s, u"utf8"_s);
    };
    if (collationOf(s.config) == collationOf(master))
        return {};
    return Advice{Phrase(u"With %1 (master: %2), new databases store or compare text differently after a failover.")
                      .arg(s.setting(collation), master.value(collation)),
                  s.set({{charset, master.value(charset)}, {collation, master.value(collation)}})};
}

Verdict maxConnections(const Subject &s)
{
    return lowerLimit(s, u"max_connections"_s,
                      Phrase(u"With %1 (master: %2), it can refuse clients after a failover."));
}

Verdict packetSize(const Subject &s)
{
    return lowerLimit(s, u"max_allowed_packet"_s,
                      Phrase(u"With %1 (master: %2), large statements fail after a failover."));
}

Verdict bufferPool(const Subject &s)
{
    const QString name = u"innodb_buffer_pool_size"_s;
    // Sizes that are derived from the host's memory differ a little.
    if (s.config.number(name) >= s.all.masterConfig.number(name) / 10 * 9)
        return {};
    // Not SET GLOBAL: the host may lack the memory.
    const QString wanted = QString::number(s.all.masterConfig.number(name));
    return Advice{
        Phrase(u"With %1 (master: %2), it may be too slow for the master's load.").arg(s.setting(name), wanted),
        u"my.cnf: %1=%2"_s.arg(name, wanted)};
}

Verdict eventScheduler(const Subject &s)
{
    const QString name = u"event_scheduler"_s;
    const QString own = s.config.value(name);
    if (s.all.masterConfig.value(name) != u"ON" || own == u"ON")
        return {};
    return Advice{Phrase(u"With %1, the master's scheduled events do not run after a failover.").arg(s.setting(name)),
                  own == u"DISABLED" ? s.setAtStart(name, u"ON"_s) : s.set(name, u"ON"_s)};
}

Verdict filters(const Subject &s)
{
    QStringList found{s.isMaster ? QString() : s.instance.replication.filters,
                      s.config.binlogFilters.value_or(QString())};
    found.removeAll(QString());
    if (found.isEmpty())
        return {};
    if (s.isMaster)
        return Advice{
            Phrase(u"Its filters (%1) keep writes out of the binlog, so a failover loses them.").arg(found.first()),
            QStringLiteral("Remove the filters from my.cnf, restart it, and rebuild its replicas.")};
    return Advice{Phrase(u"Its filters (%1) leave out data, so it cannot replace the master.").arg(found.join(u"; ")),
                  QStringLiteral("Remove the filters and rebuild it, or list it in PromotionIgnoreHostnameFilters.")};
}

Verdict accounts(const Subject &s)
{
    const ServerConfig &master = s.all.masterConfig;
    const bool hasHosts = !master.accounts.isEmpty() && !s.config.accounts.isEmpty();
    const QStringList &wanted = hasHosts ? master.accounts : master.users;
    const QStringList &own = hasHosts ? s.config.accounts : s.config.users;
    QStringList missing;
    std::set_difference(wanted.cbegin(), wanted.cend(), own.cbegin(), own.cend(), std::back_inserter(missing));
    const QStringList reported = missingReplicationUsers(s);
    missing.removeIf(
        [&](const QString &account) { return reported.contains(hasHosts ? account.section(u'@', 0, -2) : account); });
    if (missing.isEmpty() || s.isBehind())
        return {};
    return Advice{
        Phrase(u"It lacks accounts of the master (%1), which cannot log in after a failover.").arg(abridged(missing)),
        copyAccounts()};
}

Verdict replicationAccount(const Subject &s)
{
    const QStringList missing = missingReplicationUsers(s);
    if (missing.isEmpty() || s.isBehind())
        return {};
    return Advice{Phrase(u"It lacks replication accounts (%1), so the other replicas cannot connect after a failover.")
                      .arg(abridged(missing)),
                  copyAccounts(), CheckSeverity::Critical};
}

} // namespace baton::doctor
