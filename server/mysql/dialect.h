// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/coordinates.h"
#include "model/planning/plan/plan.h"
#include "model/topology/instance.h"
#include "model/topology/instancekey.h"
#include "model/topology/serverversion.h"
#include "server/mysql/linksettings.h"

#include <QString>
#include <span>

namespace baton {

struct LeastVersion {
    int major, minor, patch;
};

/// CHANGE … TO and its words.
struct ChangeWords {
    const char *statement;
    const char *side;          ///< MASTER or SOURCE: the first part of its options' names
    const char *autoPosition;  ///< the GTID clause; `%1` is MariaDB's Using_Gtid value
    const char *byCoordinates; ///< what stands there instead for a link without GTID
};

/// Statements for a receiver whose master hangs, where the plain ones would wait for that master: MariaDB 11 does not interrupt a receiver
/// that is connecting (STOP took 59 s on 11.8, at once on 10.11), and a semi-synchronous receiver takes 5 s. Null where the plain ones do
/// not wait.
struct HungMasterWords {
    const char *stopReceiver = nullptr;
    const char *stopReplication = nullptr;
    const char *startReceiver = nullptr; ///< gives up connecting after 2 s, so that STOP waits no longer
};

/// How the server is told to end statements that take longer than `%1` seconds, or `%2` milliseconds; empty where it cannot.
struct LimitWords {
    const char *ofSession; ///< for all that the session asks from then on
    const char *ofSelect;  ///< for one query: replaces its SELECT
};

/// How a link's heartbeats are asked for.
struct HeartbeatWords {
    const char *received; ///< how many, per channel; empty when Dialect::replicaStatus has them
    const char *period;   ///< the period of channel `%1`, as `Value`, in seconds: CHANGE resets it unless repeated
};

/// Words that MySQL has replaced one after the other.
struct ChangedWords {
    const char *positionWait; ///< the function that waits for the applier to reach a position
    const char *skipCounter;  ///< the variable that makes the applier skip an event group
    const char *resetLogs;    ///< deletes the binary logs, and forgets the GTIDs in them
};

/// Which rights Baton's account needs on a server; `baton grants` prints them.
enum class RightsFamily { MariaDb, MySql5, MySql8 };

/// Used in place of Dialect::dumpers where performance_schema is off or may not be read.
inline constexpr auto kDumpersOfProcessList =
    "SELECT HOST AS host_and_port FROM information_schema.PROCESSLIST WHERE COMMAND LIKE 'Binlog Dump%'";

/// The words of one family of servers, as rows of a table: flavour and least version choose the row.
struct Dialect {
    const char *name; ///< for logs and tests
    Flavor family;    ///< MariaDB; MySQL for Percona Server too; Percona for what only that has
    LeastVersion least;
    const char *replicaStatus; ///< SHOW … STATUS of the replica side
    /// Own binary log position. Empty when the status variables tell it: on MariaDB the statement waits for LOCK_log, which is held by
    /// commits that wait for an acknowledgement.
    const char *binlogStatus;
    const char *replicaHosts; ///< connected replicas by their report_host
    const char *replica;      ///< REPLICA or SLAVE in START, STOP and RESET
    ChangeWords change;
    ChangedWords words;
    const char *gtidExecuted; ///< the vital question's column with all GTIDs that the server has
    const char *vital;        ///< columns that only this family has in the vital question
    HeartbeatWords heartbeats;
    const char *dumpers;     ///< finds the readers of its binary log: `host`, or `host_and_port` of their sockets
    const char *credentials; ///< whether the replication user can be read from it; empty where it cannot be asked
    LimitWords limit;
    RightsFamily rights;
    bool superReadOnly;         ///< super_read_only exists
    bool semiSyncHoldsReadOnly; ///< read_only waits for commits that wait for an acknowledgement
    HungMasterWords hung;
};

/// `replica` or `slave`, in the names of system variables.
inline QLatin1StringView variableWord(const Dialect &dialect)
{
    return QLatin1StringView(QByteArrayView(dialect.words.skipCounter).contains("replica") ? "replica" : "slave");
}

/// Names of semi-sync's system variables and status variables, in lower case.
struct SemiSyncWords {
    const char *masterEnabled, *replicaEnabled, *masterTimeout, *waitForCount;
    const char *masterStatus, *masterClients, *replicaStatus;
    const char *waitPoint, *waitsWithoutReplicas;
};

/// The names that the source/replica plugins have, or those of the master/slave plugins (and of MariaDB).
const SemiSyncWords &semiSyncWords(bool source);

/// The row for a server. A version below every row of its family gets the family's oldest row; an unknown flavour MySQL's
/// newest.
const Dialect &dialectFor(const ServerVersion &version);

/// Every row.
std::span<const Dialect> dialects();
/// Whether Baton was ever run with a server of this series (10.11, 9.7). What it does with others follows their manuals
/// (resources/docs/reference/server-versions.md).
bool isTried(const ServerVersion &version);

/// The statement after which the server itself ends what takes too long in this session; one without effect where it cannot.
QString statementLimit(const Dialect &dialect, double seconds);
/// Replaces the SELECT of a query, so that the server itself ends it when it takes too long; empty where the server cannot.
QString limitedSelect(const Dialect &dialect, double seconds);

/// What to write before and after a statement to name the link that it is for; empty where a server has only one.
struct LinkName {
    QString before, after;
};

/// The statements that change replication, in the words of one dialect and for one channel (a connection on MariaDB; empty: the default
/// one). `amongSeveral`: the default channel is named, too, because without a name a server with several would take all of them. Text only;
/// nothing is run.
class ReplicationWords
{
public:
    explicit ReplicationWords(const ServerVersion &version, QString channel = {}, bool amongSeveral = false)
        : m_dialect(dialectFor(version))
        , m_channel(std::move(channel))
        , m_isNamed(amongSeveral || !m_channel.isEmpty())
    {
    }

    /// For the link that `replica.replication` is.
    explicit ReplicationWords(const Instance &replica)
        : ReplicationWords(replica.version, replica.replication.channel, replica.isMultiSource())
    {
    }

    LinkName name() const;
    /// Every change of a link keeps this MASTER_HEARTBEAT_PERIOD, in seconds; empty for the server's default.
    void keepHeartbeat(const QString &period) { m_heartbeat = period; }
    /// The last of these statements returns the period.
    QStringList heartbeatStatements() const;
    QString askHeartbeat() const { return heartbeatStatements().join(u"; "); }

    QString stopReceiver() const;
    QString startReceiver() const;
    /// The same without waiting for a master that may hang, see HungMasterWords. They may need rights that the plain ones do not.
    QString stopReceiverSoon() const;
    QString stopReplicationSoon() const;
    QString startReceiverBriefly() const;
    QString stopReplication() const;
    QString startReplication() const;
    /// The statements that start these threads; none for Threads::None.
    QStringList start(Threads threads) const;
    QString stopApplier() const;
    QString startApplier() const;
    /// Forgets the master and everything received (RESET … ALL).
    QString resetReplication() const;
    /// Deletes the relay log and the delay, and keeps the source and its account (RESET REPLICA).
    QString resetRelayLog() const;
    /// Points a GTID replica to a master. `usingGtid` is MariaDB's current Using_Gtid: `replica_pos` stays, anything else becomes
    /// `slave_pos`, because a replica that once was a master must not use `current_pos` (MariaDB manual, "Global Transaction ID"). `delay`:
    /// MASTER_DELAY in seconds; empty: as it is.
    QString pointTo(const InstanceKey &master, const QString &usingGtid, const QString &delay = {}) const;
    /// Changes only where the master is. On MySQL the applier may go on meanwhile.
    QString changeMaster(const InstanceKey &master) const;
    /// Points a replica to a place in the binary log of `master`, and leaves everything else of its link as it is.
    QString pointAt(const InstanceKey &master, const Coordinates &place) const;
    /// Makes a server that has no master a replica, without a delay: from `place` in the master's binary log, or by GTID if that is empty.
    /// One statement, so that no link is ever left without its account.
    QString attach(const InstanceKey &master, const Coordinates &place, const LinkSettings &settings,
                   qint64 delay = 0) const;
    /// Starts both threads; the applier stops by itself at `place` in the master's log.
    QString startUntil(const Coordinates &place) const;
    /// Changes only the host name, and so keeps credentials and TLS. Without GTID the replica would then begin at the new host's first log,
    /// so `position` says how far it has applied its master's log; empty with GTID.
    QString changeHost(const QString &host, const Coordinates &position = {}) const;
    /// The same for a MariaDB that replicates by GTID, without deleting the relay log.
    QString changeHostKeepingRelayLog(const QString &host, const Replication &link) const;
    /// With both threads stopped: keeps what is received and not yet applied. The applier will continue at `at` in the relay log, `delay`
    /// seconds late, and the link uses coordinates from then on. Servers first report that everything is executed, and then correct
    /// themselves. (Tried on MySQL 5.6 and 9.7, MariaDB 10.11 and 11.8.) `gtidOnly`: the link keeps no coordinates (GTID_ONLY), which is
    /// switched off.
    QString keepRelayLog(const Coordinates &at, qint64 delay, bool gtidOnly = false) const;
    /// Undoes keepRelayLog() once everything is applied: delay and use of GTID become what they are in `link`.
    QString restoreLink(const Replication &link, bool gtidOnly = false) const;
    /// Replicates by GTID from now on; `usingGtid` as for pointTo().
    QString useGtid(const QString &usingGtid) const;
    /// Replicates from that place in the master's binary log on.
    QString useCoordinates(const Coordinates &place) const;
    QString setAutoFailover(bool on) const;
    QString setDelay(qint64 seconds) const;
    /// The receiver asks its master for the public key, and encrypts the password with it. MySQL 8.0 and later.
    QString fetchKey() const;
    /// Changes only these options of the link.
    QString changeSettings(const LinkSettings &settings) const;
    /// Shows the events in this link's relay log from that place on.
    QString relayLogEvents(const Coordinates &from, int most) const;
    /// Skips one transaction, or another event group, when the applier starts next.
    QString skipOne() const;
    QString resetLogs() const { return QString::fromLatin1(m_dialect.words.resetLogs); }
    QString setReadOnly(bool withSuper) const;
    QString setWriteable() const;
    /// Waits up to a second for the applier to reach `position`; the row's `waited` is NULL when none runs.
    QString waitFor(const Coordinates &position) const;
    /// Semi-sync on the master's side; `sourceWords` as in SemiSync.
    static QString setSemiSyncMaster(bool sourceWords, bool on);
    /// For how many acknowledgements each commit waits.
    static QString setSemiSyncCount(bool sourceWords, int count);
    /// The same on the replica's side; a running receiver keeps its mode until it is restarted.
    static QString setSemiSyncReplica(bool sourceWords, bool on);

private:
    QString named(const QString &statement) const;
    QString change(const QStringList &options) const;
    QStringList optionsOf(const LinkSettings &settings) const;
    /// `MASTER_HOST` or `SOURCE_HOST` for `HOST`.
    QString option(const char *name, const QString &value) const;
    QString gtidClause(const QString &usingGtid) const;

    const Dialect &m_dialect;
    const QString m_channel;
    const bool m_isNamed;
    QString m_heartbeat;
};

/// A text as a quoted SQL string.
QString sqlQuoted(const QString &text);

} // namespace baton
