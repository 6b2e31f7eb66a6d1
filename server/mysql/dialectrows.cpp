// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/dialect.h"

#include <algorithm>
#include <array>

namespace baton {

namespace {

constexpr auto kMySqlVital = ", @@global.super_read_only AS super_read_only, @@global.server_uuid AS server_uuid,"
                             " @@global.gtid_mode AS gtid_mode, @@global.gtid_executed AS gtid_executed,"
                             " @@global.gtid_purged AS gtid_purged";
constexpr auto kMySql56Vital = ", @@global.server_uuid AS server_uuid, @@global.gtid_mode AS gtid_mode,"
                               " @@global.gtid_executed AS gtid_executed, @@global.gtid_purged AS gtid_purged";
constexpr auto kMariaDbVital =
    ", @@global.gtid_current_pos AS gtid_current_pos, @@global.gtid_binlog_pos AS"
    " gtid_binlog_pos, @@global.gtid_binlog_state AS gtid_binlog_state,"
    " @@global.gtid_slave_pos AS gtid_slave_pos, @@global.gtid_strict_mode AS gtid_strict_mode";
// MySQL 8.0 and later: the table without the thread manager's lock (manual, "The threads Table").
constexpr auto kDumpersOfThreads = "SELECT PROCESSLIST_HOST AS host FROM performance_schema.threads WHERE"
                                   " PROCESSLIST_COMMAND LIKE 'Binlog Dump%'";
constexpr auto kCredentials = "SELECT COUNT(*) AS credentials FROM mysql.slave_master_info WHERE User_name <> ''";
constexpr auto kHeartbeats = "SELECT channel_name, count_received_heartbeats FROM"
                             " performance_schema.replication_connection_status";
// Only parallel appliers have a coordinator.
constexpr auto kHeartbeatsAndRest =
    "SELECT channel_name, count_received_heartbeats, IF(service_state <> 'ON' AND queueing_transaction <> '',"
    " (SELECT COUNT(*) FROM performance_schema.replication_applier_status_by_coordinator AS applier"
    " WHERE applier.channel_name = receiver.channel_name), 0) AS lacks_rest FROM"
    " performance_schema.replication_connection_status AS receiver";

constexpr auto kPeriodOfChannel =
    "SELECT HEARTBEAT_INTERVAL AS Value FROM performance_schema.replication_connection_configuration"
    " WHERE CHANNEL_NAME = %1";
constexpr auto kPeriodStatus = "SHOW STATUS LIKE 'Slave_heartbeat_period'";
constexpr HeartbeatWords kHeartbeatsOf57{kHeartbeats, kPeriodOfChannel};
constexpr HeartbeatWords kHeartbeatsOfChannels{kHeartbeatsAndRest, kPeriodOfChannel};
constexpr HeartbeatWords kHeartbeatsInStatus{"", kPeriodStatus};

// Manuals: MariaDB "SET STATEMENT", MySQL "Statement Execution Time Optimizer Hints".
constexpr LimitWords kMariaDbLimit{"SET SESSION max_statement_time=%1",
                                   "SET STATEMENT max_statement_time=%1 FOR SELECT"};
constexpr LimitWords kMySqlLimit{"SET SESSION max_execution_time=%2", "SELECT /*+ MAX_EXECUTION_TIME(%2) */"};
constexpr LimitWords kNoLimit{"", ""};
// Lowers a global variable that limits how long a receiver waits for a master that hangs, runs a statement, and restores the variable. All
// in one compound statement, so that it is restored even if the client has gone meanwhile. In sql_mode ORACLE that would need another
// syntax, so the mode is cleared first.
#define BATON_WITH_LOWERED(variable, seconds, statement, after) \
    "SET SESSION sql_mode = ''; BEGIN NOT ATOMIC DECLARE usual INT UNSIGNED DEFAULT @@GLOBAL." variable \
    "; DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN SET GLOBAL " variable \
    " = usual; RESIGNAL; END; SET GLOBAL " variable " = LEAST(usual, " seconds "); " statement "; " after \
    "SET GLOBAL " variable " = usual; END"
// A semi-synchronous receiver that stops connects to its master once more to say so, and waits 5 s for it at most.
constexpr auto kStopReceiverSoon =
    BATON_WITH_LOWERED("rpl_semi_sync_slave_kill_conn_timeout", "1", "STOP SLAVE IO_THREAD", "");
constexpr auto kStopReplicationSoon =
    BATON_WITH_LOWERED("rpl_semi_sync_slave_kill_conn_timeout", "1", "STOP SLAVE", "");
// The receiver reads the variable when it begins to connect, a moment after START has returned.
constexpr auto kStartReceiverBriefly = BATON_WITH_LOWERED(
    "slave_net_timeout", "2", "START SLAVE IO_THREAD",
    "BEGIN DECLARE looks INT DEFAULT 0; DECLARE begins INT DEFAULT 0; REPEAT"
    " SELECT COUNT(*) > 0 AND SUM(IFNULL(state, '') IN ('', 'Waiting for master update')) = 0 INTO begins"
    " FROM information_schema.processlist WHERE user = 'system user' AND command IN ('Connect', 'Slave_IO');"
    " SET looks = looks + 1; DO SLEEP(0.005); UNTIL begins OR looks = 20 END REPEAT; END; ");
#undef BATON_WITH_LOWERED
// Up to MariaDB 10.11 the second signal to the receiver ends that wait, but STOP sends its second one only after 2 s. So KILL sends the
// first, and STOP the second at once.
#define BATON_AFTER_KILL(statement) \
    "SET SESSION sql_mode = ''; BEGIN NOT ATOMIC IF @@GLOBAL.rpl_semi_sync_slave_enabled THEN BEGIN" \
    " DECLARE receiver BIGINT DEFAULT (SELECT IF(COUNT(*) = 1, MAX(id), 0)" \
    " FROM information_schema.processlist WHERE command = 'Slave_IO' AND state LIKE 'Waiting for master to send%');" \
    " DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END;" \
    " IF receiver > 0 THEN KILL receiver; DO SLEEP(0.02); END IF; END; END IF; " statement "; END"
constexpr auto kStopKilledReceiver = BATON_AFTER_KILL("STOP SLAVE IO_THREAD");
constexpr auto kStopKilledReplication = BATON_AFTER_KILL("STOP SLAVE");
#undef BATON_AFTER_KILL

constexpr ChangeWords kChangeMaster{"CHANGE MASTER TO", "MASTER", "MASTER_AUTO_POSITION=1", "MASTER_AUTO_POSITION=0"};
constexpr ChangeWords kChangeSource{"CHANGE REPLICATION SOURCE TO", "SOURCE", "SOURCE_AUTO_POSITION=1",
                                    "SOURCE_AUTO_POSITION=0"};
constexpr ChangeWords kChangeMariaDb{"CHANGE MASTER TO", "MASTER", "MASTER_USE_GTID=%1", "MASTER_USE_GTID=no"};

constexpr ChangedWords kOldWords{"MASTER_POS_WAIT", "sql_slave_skip_counter", "RESET MASTER"};
constexpr ChangedWords kWords8026{"SOURCE_POS_WAIT", "sql_replica_skip_counter", "RESET MASTER"};
constexpr ChangedWords kWords82{"SOURCE_POS_WAIT", "sql_replica_skip_counter", "RESET BINARY LOGS AND GTIDS"};

constexpr HungMasterWords kPlain{};
constexpr HungMasterWords kHungMariaDb10{kStopKilledReceiver, kStopKilledReplication, nullptr};
constexpr HungMasterWords kHungMariaDb{kStopReceiverSoon, kStopReplicationSoon, kStartReceiverBriefly};

// dialectFor() takes the first row of the server's family that is not newer than the server; Percona Server has MySQL's rows and its own.
// Manuals: MySQL 5.6, 5.7, 8.0, 8.4 and 9.7 "Replication Statements", "Server System Variables" and the release notes of 5.7.8, 8.0.22,
// 8.0.23, 8.0.26 and 8.2.0 (the SLAVE and MASTER words went in 8.4); Percona Server 5.6 "super-read-only"; MariaDB "Replication Commands"
// (REPLICA is an alias there; SLAVE works everywhere).
constexpr std::array kDialects{
    Dialect{"mysql-8.2", Flavor::MySQL, LeastVersion{8, 2, 0}, "SHOW REPLICA STATUS", "SHOW BINARY LOG STATUS",
            "SHOW REPLICAS", "REPLICA", kChangeSource, kWords82, "gtid_executed", kMySqlVital, kHeartbeatsOfChannels,
            kDumpersOfThreads, kCredentials, kMySqlLimit, RightsFamily::MySql8, true, true, kPlain},
    Dialect{"mysql-8.0.26", Flavor::MySQL, LeastVersion{8, 0, 26}, "SHOW REPLICA STATUS", "SHOW MASTER STATUS",
            "SHOW REPLICAS", "REPLICA", kChangeSource, kWords8026, "gtid_executed", kMySqlVital, kHeartbeatsOfChannels,
            kDumpersOfThreads, kCredentials, kMySqlLimit, RightsFamily::MySql8, true, true, kPlain},
    Dialect{"mysql-8.0.23", Flavor::MySQL, LeastVersion{8, 0, 23}, "SHOW REPLICA STATUS", "SHOW MASTER STATUS",
            "SHOW REPLICAS", "REPLICA", kChangeSource, kOldWords, "gtid_executed", kMySqlVital, kHeartbeatsOfChannels,
            kDumpersOfThreads, kCredentials, kMySqlLimit, RightsFamily::MySql8, true, true, kPlain},
    Dialect{"mysql-8.0.22", Flavor::MySQL, LeastVersion{8, 0, 22}, "SHOW REPLICA STATUS", "SHOW MASTER STATUS",
            "SHOW REPLICAS", "REPLICA", kChangeMaster, kOldWords, "gtid_executed", kMySqlVital, kHeartbeatsOfChannels,
            kDumpersOfThreads, kCredentials, kMySqlLimit, RightsFamily::MySql8, true, true, kPlain},
    Dialect{"mysql-8.0", Flavor::MySQL, LeastVersion{8, 0, 0}, "SHOW SLAVE STATUS", "SHOW MASTER STATUS",
            "SHOW SLAVE HOSTS", "SLAVE", kChangeMaster, kOldWords, "gtid_executed", kMySqlVital, kHeartbeatsOfChannels,
            kDumpersOfThreads, kCredentials, kMySqlLimit, RightsFamily::MySql8, true, true, kPlain},
    Dialect{"mysql-5.7", Flavor::MySQL, LeastVersion{5, 7, 8}, "SHOW SLAVE STATUS", "SHOW MASTER STATUS",
            "SHOW SLAVE HOSTS", "SLAVE", kChangeMaster, kOldWords, "gtid_executed", kMySqlVital, kHeartbeatsOf57,
            kDumpersOfProcessList, kCredentials, kMySqlLimit, RightsFamily::MySql5, true, true, kPlain},
    Dialect{"percona-5.6", Flavor::Percona, LeastVersion{5, 6, 21}, "SHOW SLAVE STATUS", "SHOW MASTER STATUS",
            "SHOW SLAVE HOSTS", "SLAVE", kChangeMaster, kOldWords, "gtid_executed", kMySqlVital, kHeartbeatsInStatus,
            kDumpersOfProcessList, kCredentials, kNoLimit, RightsFamily::MySql5, true, true, kPlain},
    Dialect{"mysql-5.6", Flavor::MySQL, LeastVersion{5, 6, 0}, "SHOW SLAVE STATUS", "SHOW MASTER STATUS",
            "SHOW SLAVE HOSTS", "SLAVE", kChangeMaster, kOldWords, "gtid_executed", kMySql56Vital, kHeartbeatsInStatus,
            kDumpersOfProcessList, kCredentials, kNoLimit, RightsFamily::MySql5, false, true, kPlain},
    Dialect{"mariadb-11", Flavor::MariaDB, LeastVersion{11, 0, 0}, "SHOW ALL SLAVES STATUS", "", "SHOW SLAVE HOSTS",
            "SLAVE", kChangeMariaDb, kOldWords, "gtid_current_pos", kMariaDbVital, kHeartbeatsInStatus,
            kDumpersOfProcessList, "", kMariaDbLimit, RightsFamily::MariaDb, false, false, kHungMariaDb},
    Dialect{"mariadb", Flavor::MariaDB, LeastVersion{10, 5, 0}, "SHOW ALL SLAVES STATUS", "", "SHOW SLAVE HOSTS",
            "SLAVE", kChangeMariaDb, kOldWords, "gtid_current_pos", kMariaDbVital, kHeartbeatsInStatus,
            kDumpersOfProcessList, "", kMariaDbLimit, RightsFamily::MariaDb, false, false, kHungMariaDb10},
};

struct Series {
    Flavor flavor;
    int major, minor;
};
constexpr std::array kTried{Series{Flavor::MySQL, 9, 7},     Series{Flavor::MySQL, 8, 4},
                            Series{Flavor::MySQL, 8, 0},     Series{Flavor::MySQL, 5, 7},
                            Series{Flavor::MySQL, 5, 6},     Series{Flavor::MariaDB, 11, 8},
                            Series{Flavor::MariaDB, 10, 11}, Series{Flavor::MariaDB, 10, 5}};

} // namespace

std::span<const Dialect> dialects()
{
    return kDialects;
}

bool isTried(const ServerVersion &version)
{
    return std::any_of(kTried.cbegin(), kTried.cend(), [&version](const Series &one) {
        return one.flavor == version.flavor() && one.major == version.major() && one.minor == version.minor();
    });
}

} // namespace baton
