// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/dialect.h"

namespace baton {

using namespace Qt::StringLiterals;

const Dialect &dialectFor(const ServerVersion &version)
{
    if (version.flavor() == Flavor::Unknown)
        return dialects().front();
    const Flavor family = version.isMariaDb() ? Flavor::MariaDB : Flavor::MySQL;
    const Dialect *oldest = nullptr;
    for (const Dialect &row : dialects()) {
        if (row.family != family && row.family != version.flavor())
            continue;
        oldest = &row;
        if (version.isAtLeast(row.least.major, row.least.minor, row.least.patch))
            return row;
    }
    return *oldest;
}

static QString withLimit(const char *words, double seconds)
{
    return QString::fromLatin1(words)
        .replace(u"%1"_s, QString::number(seconds))
        .replace(u"%2"_s, QString::number(qint64(seconds * 1000)));
}

QString statementLimit(const Dialect &dialect, double seconds)
{
    const QString text = withLimit(dialect.limit.ofSession, seconds);
    return text.isEmpty() ? QStringLiteral("DO 0") : text;
}

QString limitedSelect(const Dialect &dialect, double seconds)
{
    return withLimit(dialect.limit.ofSelect, seconds);
}

const SemiSyncWords &semiSyncWords(bool source)
{
    // MySQL manual, "Configuring Semisynchronous Replication": which plugin is installed decides, not the version. MariaDB
    // has it built in, by the older names, and waits for one replica.
    static constexpr SemiSyncWords kSource{
        "rpl_semi_sync_source_enabled",        "rpl_semi_sync_replica_enabled",
        "rpl_semi_sync_source_timeout",        "rpl_semi_sync_source_wait_for_replica_count",
        "rpl_semi_sync_source_status",         "rpl_semi_sync_source_clients",
        "rpl_semi_sync_replica_status",        "rpl_semi_sync_source_wait_point",
        "rpl_semi_sync_source_wait_no_replica"};
    static constexpr SemiSyncWords kMaster{
        "rpl_semi_sync_master_enabled",      "rpl_semi_sync_slave_enabled",
        "rpl_semi_sync_master_timeout",      "rpl_semi_sync_master_wait_for_slave_count",
        "rpl_semi_sync_master_status",       "rpl_semi_sync_master_clients",
        "rpl_semi_sync_slave_status",        "rpl_semi_sync_master_wait_point",
        "rpl_semi_sync_master_wait_no_slave"};
    return source ? kSource : kMaster;
}

static QString words(std::initializer_list<const char *> parts)
{
    QString text;
    for (const char *part : parts) {
        if (!text.isEmpty())
            text += u' ';
        text += QString::fromLatin1(part);
    }
    return text;
}

/// On MariaDB a session variable names the connection for all statements that follow.
static QString selectConnection(const QString &name)
{
    return QStringLiteral("SET SESSION default_master_connection = %1").arg(sqlQuoted(name));
}

LinkName ReplicationWords::name() const
{
    if (!m_isNamed)
        return {};
    return m_dialect.family == Flavor::MariaDB
        ? LinkName{selectConnection(m_channel) + u"; "_s, {}}
        : LinkName{{}, QStringLiteral(" FOR CHANNEL %1").arg(sqlQuoted(m_channel))};
}

QString ReplicationWords::named(const QString &statement) const
{
    const LinkName link = name();
    return link.before + statement + link.after;
}

QString ReplicationWords::stopReceiver() const
{
    return named(words({"STOP", m_dialect.replica, "IO_THREAD"}));
}

QString ReplicationWords::stopReceiverSoon() const
{
    return m_dialect.hung.stopReceiver ? named(QString::fromLatin1(m_dialect.hung.stopReceiver)) : stopReceiver();
}

QString ReplicationWords::stopReplicationSoon() const
{
    return m_dialect.hung.stopReplication ? named(QString::fromLatin1(m_dialect.hung.stopReplication))
                                          : stopReplication();
}

QString ReplicationWords::startReceiverBriefly() const
{
    return m_dialect.hung.startReceiver ? named(QString::fromLatin1(m_dialect.hung.startReceiver)) : startReceiver();
}

QString ReplicationWords::startReceiver() const
{
    return named(words({"START", m_dialect.replica, "IO_THREAD"}));
}

QString ReplicationWords::stopReplication() const
{
    return named(words({"STOP", m_dialect.replica}));
}

QString ReplicationWords::startReplication() const
{
    return named(words({"START", m_dialect.replica}));
}

QStringList ReplicationWords::start(Threads threads) const
{
    switch (threads) {
    case Threads::Both: return {startReplication()};
    case Threads::Receiver: return {startReceiver()};
    case Threads::Applier: return {startApplier()};
    case Threads::None: break;
    }
    return {};
}

QString ReplicationWords::stopApplier() const
{
    return named(words({"STOP", m_dialect.replica, "SQL_THREAD"}));
}

QString ReplicationWords::startApplier() const
{
    return named(words({"START", m_dialect.replica, "SQL_THREAD"}));
}

QString ReplicationWords::resetReplication() const
{
    return named(words({"RESET", m_dialect.replica, "ALL"}));
}

QString ReplicationWords::resetRelayLog() const
{
    return named(words({"RESET", m_dialect.replica}));
}

QString ReplicationWords::option(const char *name, const QString &value) const
{
    return QStringLiteral("%1_%2=%3").arg(QString::fromLatin1(m_dialect.change.side), QString::fromLatin1(name), value);
}

QStringList ReplicationWords::heartbeatStatements() const
{
    const QString question = QString::fromLatin1(m_dialect.heartbeats.period).replace(u"%1"_s, sqlQuoted(m_channel));
    if (m_dialect.family == Flavor::MariaDB && m_isNamed)
        return {selectConnection(m_channel), question};
    return {question};
}

QString ReplicationWords::change(const QStringList &options) const
{
    QStringList all = options;
    if (!m_heartbeat.isEmpty())
        all << option("HEARTBEAT_PERIOD", m_heartbeat);
    return named(QString::fromLatin1(m_dialect.change.statement) + u' ' + all.join(QStringLiteral(", ")));
}

QString ReplicationWords::gtidClause(const QString &usingGtid) const
{
    const bool replicaDomains = usingGtid.compare(u"replica_pos", Qt::CaseInsensitive) == 0;
    return QString::fromLatin1(m_dialect.change.autoPosition)
        .replace(u"%1"_s, replicaDomains ? u"replica_pos"_s : u"slave_pos"_s);
}

QString ReplicationWords::pointTo(const InstanceKey &master, const QString &usingGtid, const QString &delay) const
{
    QStringList options{option("HOST", sqlQuoted(master.host)), option("PORT", QString::number(master.port)),
                        gtidClause(usingGtid)};
    if (!delay.isEmpty())
        options << option("DELAY", delay);
    return change(options);
}

QString ReplicationWords::changeMaster(const InstanceKey &master) const
{
    return change({option("HOST", sqlQuoted(master.host)), option("PORT", QString::number(master.port))});
}

QString ReplicationWords::pointAt(const InstanceKey &master, const Coordinates &place) const
{
    return change({option("HOST", sqlQuoted(master.host)), option("PORT", QString::number(master.port)),
                   option("LOG_FILE", sqlQuoted(place.file)), option("LOG_POS", QString::number(place.position))});
}

QString ReplicationWords::attach(const InstanceKey &master, const Coordinates &place, const LinkSettings &settings,
                                 qint64 delay) const
{
    QStringList options{option("HOST", sqlQuoted(master.host)), option("PORT", QString::number(master.port))};
    if (place.isEmpty())
        options << gtidClause({});
    else
        options << QString::fromLatin1(m_dialect.change.byCoordinates) << option("LOG_FILE", sqlQuoted(place.file))
                << option("LOG_POS", QString::number(place.position));
    options << option("DELAY", QString::number(delay));
    return change(options + optionsOf(settings));
}

QString ReplicationWords::changeSettings(const LinkSettings &settings) const
{
    return change(optionsOf(settings));
}

QStringList ReplicationWords::optionsOf(const LinkSettings &settings) const
{
    QStringList options;
    for (const LinkSetting &setting : settings) {
        if (!setting.ofMySql || m_dialect.family != Flavor::MariaDB)
            options << QString(setting.option).replace("%1"_L1, QLatin1StringView(m_dialect.change.side)) + u'='
                    + setting.value;
    }
    return options;
}

QString ReplicationWords::startUntil(const Coordinates &place) const
{
    return named(QStringLiteral("%1 UNTIL %2, %3")
                     .arg(words({"START", m_dialect.replica}), option("LOG_FILE", sqlQuoted(place.file)),
                          option("LOG_POS", QString::number(place.position))));
}

QString ReplicationWords::changeHost(const QString &host, const Coordinates &position) const
{
    QStringList options{option("HOST", sqlQuoted(host))};
    if (!position.isEmpty())
        options << option("LOG_FILE", sqlQuoted(position.file))
                << option("LOG_POS", QString::number(position.position));
    return change(options);
}

QString ReplicationWords::changeHostKeepingRelayLog(const QString &host, const Replication &link) const
{
    return change({option("HOST", sqlQuoted(host)), u"RELAY_LOG_FILE=%1"_s.arg(sqlQuoted(link.relayLog.file)),
                   u"RELAY_LOG_POS=%1"_s.arg(link.relayLog.position), gtidClause(link.usingGtid)});
}

QString ReplicationWords::keepRelayLog(const Coordinates &at, qint64 delay, bool gtidOnly) const
{
    QStringList options{QString::fromLatin1(m_dialect.change.byCoordinates), option("DELAY", QString::number(delay)),
                        QStringLiteral("RELAY_LOG_FILE=%1").arg(sqlQuoted(at.file)),
                        QStringLiteral("RELAY_LOG_POS=%1").arg(at.position)};
    if (gtidOnly)
        options << QStringLiteral("GTID_ONLY=0");
    return change(options);
}

QString ReplicationWords::restoreLink(const Replication &link, bool gtidOnly) const
{
    QStringList options{option("DELAY", QString::number(link.sqlDelay))};
    if (link.gtidUse != GtidUse::None)
        options << gtidClause(link.usingGtid);
    else
        options << option("LOG_FILE", sqlQuoted(link.executed.file))
                << option("LOG_POS", QString::number(link.executed.position));
    if (gtidOnly)
        options << QStringLiteral("GTID_ONLY=1");
    return change(options);
}

QString ReplicationWords::useGtid(const QString &usingGtid) const
{
    return change({gtidClause(usingGtid)});
}

QString ReplicationWords::useCoordinates(const Coordinates &place) const
{
    return change({QString::fromLatin1(m_dialect.change.byCoordinates), option("LOG_FILE", sqlQuoted(place.file)),
                   option("LOG_POS", QString::number(place.position))});
}

QString ReplicationWords::fetchKey() const
{
    return change({QStringLiteral("GET_%1_PUBLIC_KEY=1").arg(QLatin1StringView(m_dialect.change.side))});
}

QString ReplicationWords::setAutoFailover(bool on) const
{
    return change({QStringLiteral("SOURCE_CONNECTION_AUTO_FAILOVER=%1").arg(int(on))});
}

QString ReplicationWords::setDelay(qint64 seconds) const
{
    return change({option("DELAY", QString::number(seconds))});
}

QString ReplicationWords::relayLogEvents(const Coordinates &from, int most) const
{
    return named(QStringLiteral("SHOW RELAYLOG EVENTS IN %1 FROM %2 LIMIT %3")
                     .arg(sqlQuoted(from.file), QString::number(from.position), QString::number(most)));
}

QString ReplicationWords::skipOne() const
{
    // MySQL has one counter, for the next applier that starts; MariaDB has one for each link.
    return name().before + QStringLiteral("SET GLOBAL %1 = 1").arg(QString::fromLatin1(m_dialect.words.skipCounter));
}

QString ReplicationWords::setReadOnly(bool withSuper) const
{
    // super_read_only sets read_only only when it changes. It is on alone after an init_file has switched read_only off.
    const QString plain = QStringLiteral("SET GLOBAL read_only = ON");
    return withSuper && m_dialect.superReadOnly ? QStringLiteral("SET GLOBAL super_read_only = ON; ") + plain : plain;
}

QString ReplicationWords::setWriteable() const
{
    // read_only off takes super_read_only off with it (MySQL manual, "super_read_only").
    return QStringLiteral("SET GLOBAL read_only = OFF");
}

QString ReplicationWords::setSemiSyncMaster(bool sourceWords, bool on)
{
    return QStringLiteral("SET GLOBAL %1 = %2")
        .arg(QString::fromLatin1(semiSyncWords(sourceWords).masterEnabled), on ? u"ON" : u"OFF");
}

QString ReplicationWords::setSemiSyncCount(bool sourceWords, int count)
{
    return QStringLiteral("SET GLOBAL %1 = %2")
        .arg(QString::fromLatin1(semiSyncWords(sourceWords).waitForCount))
        .arg(count);
}

QString ReplicationWords::setSemiSyncReplica(bool sourceWords, bool on)
{
    return QStringLiteral("SET GLOBAL %1 = %2")
        .arg(QString::fromLatin1(semiSyncWords(sourceWords).replicaEnabled), on ? u"ON" : u"OFF");
}

QString ReplicationWords::waitFor(const Coordinates &position) const
{
    return QStringLiteral("SELECT %1(%2, %3, 1%4) AS waited")
        .arg(QString::fromLatin1(m_dialect.words.positionWait), sqlQuoted(position.file),
             QString::number(position.position), m_isNamed ? QStringLiteral(", ") + sqlQuoted(m_channel) : QString());
}

QString sqlQuoted(const QString &text)
{
    QString quoted = text;
    quoted.replace(u'\\', QStringLiteral("\\\\")).replace(u'\'', QStringLiteral("''"));
    return u'\'' + quoted + u'\'';
}

} // namespace baton
