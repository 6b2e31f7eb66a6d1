// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/schema/schematables.h"

namespace baton {

const QList<UpstreamTable> &instancesTables()
{
    static const QList<UpstreamTable> tables = {
        {"database_instance",
         "hostname, port",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, last_checked timestamp NOT NULL DEFAULT '', "
         "last_seen timestamp DEFAULT NULL, server_id INT NOT NULL, version varchar(128) NOT NULL, "
         "binlog_format varchar(16) NOT NULL, log_bin tinyint NOT NULL, log_slave_updates tinyint NOT NULL, "
         "binary_log_file varchar(128) NOT NULL, binary_log_pos bigint NOT NULL, master_host varchar(128) NOT NULL, "
         "master_port smallint NOT NULL, slave_sql_running tinyint NOT NULL, slave_io_running tinyint NOT NULL, "
         "master_log_file varchar(128) NOT NULL, read_master_log_pos bigint NOT NULL, "
         "relay_master_log_file varchar(128) NOT NULL, exec_master_log_pos bigint NOT NULL, "
         "seconds_behind_master bigint DEFAULT NULL, slave_lag_seconds bigint DEFAULT NULL, "
         "num_slave_hosts INT NOT NULL, slave_hosts TEXT NOT NULL, cluster_name varchar(128) NOT NULL, "
         "read_only TINYint NOT NULL DEFAULT 0, last_sql_error TEXT NOT NULL DEFAULT '', "
         "last_io_error TEXT NOT NULL DEFAULT '', oracle_gtid TINYint NOT NULL DEFAULT 0, "
         "mariadb_gtid TINYint NOT NULL DEFAULT 0, relay_log_file varchar(128) NOT NULL DEFAULT '', "
         "relay_log_pos bigint NOT NULL DEFAULT 0, pseudo_gtid TINYint NOT NULL DEFAULT 0, "
         "replication_depth TINYint NOT NULL DEFAULT 0, has_replication_filters TINYint NOT NULL DEFAULT 0, "
         "data_center varchar(32) NOT NULL DEFAULT '', physical_environment varchar(32) NOT NULL DEFAULT '', "
         "uptime INT NOT NULL DEFAULT 0, is_co_master TINYint NOT NULL DEFAULT 0, sql_delay INT NOT NULL DEFAULT 0, "
         "binlog_server TINYint NOT NULL DEFAULT 0, supports_oracle_gtid TINYint NOT NULL DEFAULT 0, "
         "executed_gtid_set TEXT NOT NULL DEFAULT '', server_uuid varchar(64) NOT NULL DEFAULT '', "
         "suggested_cluster_alias varchar(128) NOT NULL DEFAULT '', "
         "last_attempted_check TIMESTAMP NOT NULL DEFAULT '1971-01-01 00:00:00', "
         "gtid_purged TEXT NOT NULL DEFAULT '', replication_credentials_available TINYint NOT NULL DEFAULT 0, "
         "has_replication_credentials TINYint NOT NULL DEFAULT 0, allow_tls TINYint NOT NULL DEFAULT 0, "
         "semi_sync_enforced TINYint NOT NULL DEFAULT 0, instance_alias varchar(128) NOT NULL DEFAULT '', "
         "version_comment varchar(128) NOT NULL DEFAULT '', major_version varchar(16) NOT NULL DEFAULT '', "
         "binlog_row_image varchar(16) NOT NULL DEFAULT '', last_discovery_latency bigint NOT NULL DEFAULT 0, "
         "semi_sync_master_enabled TINYint NOT NULL DEFAULT 0, "
         "semi_sync_replica_enabled TINYint NOT NULL DEFAULT 0, gtid_mode varchar(32) NOT NULL DEFAULT '', "
         "last_check_partial_success tinyint NOT NULL DEFAULT 0, master_uuid varchar(64) NOT NULL DEFAULT '', "
         "gtid_errant TEXT NOT NULL DEFAULT '', ancestry_uuid TEXT NOT NULL DEFAULT '', "
         "replication_sql_thread_state tinyint signed NOT NULL DEFAULT 0, "
         "replication_io_thread_state tinyint signed NOT NULL DEFAULT 0, region varchar(32) NOT NULL DEFAULT '', "
         "semi_sync_master_timeout INT NOT NULL DEFAULT 0, "
         "semi_sync_master_wait_for_slave_count INT NOT NULL DEFAULT 0, "
         "semi_sync_master_status TINYint NOT NULL DEFAULT 0, semi_sync_replica_status TINYint NOT NULL DEFAULT 0, "
         "semi_sync_master_clients INT NOT NULL DEFAULT 0, semi_sync_available TINYint NOT NULL DEFAULT 0, "
         "replication_group_name VARCHAR(64) NOT NULL DEFAULT '', "
         "replication_group_is_single_primary_mode TINYint NOT NULL DEFAULT 1, "
         "replication_group_member_state VARCHAR(16) NOT NULL DEFAULT '', "
         "replication_group_member_role VARCHAR(16) NOT NULL DEFAULT '', "
         "replication_group_members TEXT NOT NULL DEFAULT '', "
         "replication_group_primary_host varchar(128) NOT NULL DEFAULT '', "
         "replication_group_primary_port smallint NOT NULL DEFAULT 0",
         {{"cluster_name_idx_database_instance", "cluster_name"},
          {"last_checked_idx_database_instance", "last_checked"},
          {"last_seen_idx_database_instance", "last_seen"},
          {"master_host_port_idx_database_instance_database_instance", "master_host, master_port"},
          {"suggested_cluster_alias_idx_database_instance", "suggested_cluster_alias"}}},
        {"database_instance_tls",
         "hostname, port",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, required tinyint NOT NULL DEFAULT 0",
         {}},
        {"database_instance_last_analysis",
         "hostname, port",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, analysis_timestamp timestamp NOT NULL DEFAULT '', "
         "analysis varchar(128) NOT NULL",
         {{"analysis_timestamp_idx_database_instance_last_analysis", "analysis_timestamp"}}},
        {"database_instance_analysis_changelog",
         "",
         "changelog_id INTEGER PRIMARY KEY, hostname varchar(128) NOT NULL, port smallint NOT NULL, "
         "analysis_timestamp timestamp NOT NULL DEFAULT '', analysis varchar(128) NOT NULL",
         {{"analysis_timestamp_idx_database_instance_analysis_changelog", "analysis_timestamp"},
          {"instance_timestamp_idx_database_instance_analysis_changelog", "hostname, port, analysis_timestamp"}}},
        {"database_instance_coordinates_history",
         "",
         "history_id INTEGER PRIMARY KEY, hostname varchar(128) NOT NULL, port smallint NOT NULL, "
         "recorded_timestamp timestamp NOT NULL DEFAULT '', binary_log_file varchar(128) NOT NULL, "
         "binary_log_pos bigint NOT NULL, relay_log_file varchar(128) NOT NULL, relay_log_pos bigint NOT NULL, "
         "last_seen timestamp NOT NULL DEFAULT '1971-01-01 00:00:00'",
         {{"hostname_port_recorded_idx_database_instance_coordinates_history", "hostname, port, recorded_timestamp"},
          {"recorded_timestmp_idx_database_instance_coordinates_history", "recorded_timestamp"}}},
        {"database_instance_stale_binlog_coordinates",
         "hostname, port",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, binary_log_file varchar(128) NOT NULL, "
         "binary_log_pos bigint NOT NULL, first_seen timestamp NOT NULL DEFAULT ''",
         {{"first_seen_idx_database_instance_stale_binlog_coordinates", "first_seen"}}},
        {"database_instance_topology_history",
         "snapshot_unix_timestamp, hostname, port",
         "snapshot_unix_timestamp INT NOT NULL, hostname varchar(128) NOT NULL, port smallint NOT NULL, "
         "master_host varchar(128) NOT NULL, master_port smallint NOT NULL, cluster_name tinytext NOT NULL, "
         "version varchar(128) NOT NULL DEFAULT ''",
         {{"cluster_name_idx_database_instance_topology_history", "snapshot_unix_timestamp, cluster_name"}}},
        {"database_instance_long_running_queries",
         "hostname, port, process_id",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, process_id bigint(20) NOT NULL, "
         "process_started_at timestamp NOT NULL DEFAULT '', process_user varchar(16) NOT NULL, "
         "process_host varchar(128) NOT NULL, process_db varchar(128) NOT NULL, "
         "process_command varchar(16) NOT NULL, process_time_seconds int(11) NOT NULL, "
         "process_state varchar(128) NOT NULL, process_info varchar(1024) NOT NULL",
         {{"process_started_at_idx_database_instance_long_running_queries", "process_started_at"}}},
        {"database_instance_binlog_files_history",
         "",
         "history_id INTEGER PRIMARY KEY, hostname varchar(128) NOT NULL, port smallint NOT NULL, "
         "binary_log_file varchar(128) NOT NULL, binary_log_pos bigint NOT NULL, "
         "first_seen timestamp NOT NULL DEFAULT '', last_seen timestamp NOT NULL DEFAULT '1971-01-01 00:00:00'",
         {{"hostname_port_file_idx_database_instance_binlog_files_history", "hostname, port, binary_log_file", true},
          {"last_seen_idx_database_instance_binlog_files_history", "last_seen"}}},
        {"database_instance_recent_relaylog_history",
         "hostname, port",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, current_relay_log_file varchar(128) NOT NULL, "
         "current_relay_log_pos bigint NOT NULL, current_seen timestamp NOT NULL DEFAULT '1971-01-01 00:00:00', "
         "prev_relay_log_file varchar(128) NOT NULL, prev_relay_log_pos bigint NOT NULL, "
         "prev_seen timestamp NOT NULL DEFAULT '1971-01-01 00:00:00'",
         {{"current_seen_idx_database_instance_recent_relaylog_history", "current_seen"}}},
        {"database_instance_peer_analysis",
         "peer, hostname, port",
         "peer varchar(128) NOT NULL, hostname varchar(128) NOT NULL, port smallint NOT NULL, "
         "analysis_timestamp timestamp NOT NULL DEFAULT '', analysis varchar(128) NOT NULL",
         {}},
    };
    return tables;
}

} // namespace baton
