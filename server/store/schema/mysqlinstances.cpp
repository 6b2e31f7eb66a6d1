// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/schema/schematables.h"

namespace baton {

const QList<UpstreamTable> &mysqlInstancesTables()
{
    static const QList<UpstreamTable> tables = {
        {"database_instance",
         "hostname, port",
         "hostname varchar(128) not null, port smallint unsigned not null, last_checked timestamp not null default "
         "current_timestamp, last_attempted_check timestamp not null default '1971-01-01 00:00:00', "
         "last_check_partial_success tinyint unsigned not null, last_seen timestamp null default null, uptime int "
         "unsigned not null, server_id int unsigned not null, server_uuid varchar(64) not null, version "
         "varchar(128) not null, binlog_server tinyint unsigned not null, read_only tinyint unsigned not null, "
         "binlog_format varchar(16) not null, log_bin tinyint unsigned not null, log_slave_updates tinyint "
         "unsigned not null, binary_log_file varchar(128) not null, binary_log_pos bigint unsigned not null, "
         "master_host varchar(128) not null, master_port smallint unsigned not null, slave_sql_running tinyint "
         "unsigned not null, slave_io_running tinyint unsigned not null, replication_sql_thread_state tinyint not "
         "null default 0, replication_io_thread_state tinyint not null default 0, has_replication_filters tinyint "
         "unsigned not null, oracle_gtid tinyint unsigned not null, master_uuid varchar(64) not null, "
         "ancestry_uuid text not null, executed_gtid_set text not null, gtid_purged text not null, gtid_errant "
         "text not null, supports_oracle_gtid tinyint unsigned not null, mariadb_gtid tinyint unsigned not null, "
         "pseudo_gtid tinyint unsigned not null, master_log_file varchar(128) not null, read_master_log_pos bigint "
         "unsigned not null, relay_master_log_file varchar(128) not null, exec_master_log_pos bigint unsigned not "
         "null, relay_log_file varchar(128) not null, relay_log_pos bigint unsigned not null, last_sql_error text "
         "not null, last_io_error text not null, seconds_behind_master bigint unsigned null default null, "
         "slave_lag_seconds bigint unsigned null default null, sql_delay int unsigned not null, allow_tls tinyint "
         "unsigned not null, num_slave_hosts int unsigned not null, slave_hosts text not null, cluster_name "
         "varchar(128) not null, suggested_cluster_alias varchar(128) not null, data_center varchar(32) not null, "
         "region varchar(32) not null, physical_environment varchar(32) not null, instance_alias varchar(128) not "
         "null, semi_sync_enforced tinyint unsigned not null, semi_sync_available tinyint unsigned not null "
         "default 0, replication_depth tinyint unsigned not null, is_co_master tinyint unsigned not null, "
         "replication_credentials_available tinyint unsigned not null, has_replication_credentials tinyint "
         "unsigned not null, version_comment varchar(128) not null default '', major_version varchar(16) not null, "
         "binlog_row_image varchar(16) not null, last_discovery_latency bigint not null, semi_sync_master_enabled "
         "tinyint unsigned not null, semi_sync_master_timeout bigint unsigned not null default 0, "
         "semi_sync_master_wait_for_slave_count int unsigned not null default 0, semi_sync_master_status tinyint "
         "unsigned not null default 0, semi_sync_master_clients int unsigned not null default 0, "
         "semi_sync_replica_status tinyint unsigned not null default 0, semi_sync_replica_enabled tinyint unsigned "
         "not null, gtid_mode varchar(32) not null, replication_group_name varchar(64) not null default '', "
         "replication_group_is_single_primary_mode tinyint unsigned not null default 1, "
         "replication_group_member_state varchar(16) not null default '', replication_group_member_role "
         "varchar(16) not null default '', replication_group_members text not null, replication_group_primary_host "
         "varchar(128) not null default '', replication_group_primary_port smallint unsigned not null default 0",
         {{"cluster_name_idx_database_instance", "cluster_name"},
          {"last_checked_idx_database_instance", "last_checked"},
          {"last_seen_idx_database_instance", "last_seen"},
          {"master_host_port_idx_database_instance", "master_host, master_port"},
          {"suggested_cluster_alias_idx_database_instance", "suggested_cluster_alias"}}},
        {"database_instance_tls",
         "hostname, port",
         "hostname varchar(128) not null, port smallint unsigned not null, required tinyint unsigned not null "
         "default 0",
         {}},
        {"database_instance_last_analysis",
         "hostname, port",
         "hostname varchar(128) not null, port smallint unsigned not null, analysis_timestamp timestamp not null "
         "default current_timestamp, analysis varchar(128) not null",
         {{"analysis_timestamp_idx_database_instance_last_analysis", "analysis_timestamp"}}},
        {"database_instance_analysis_changelog",
         "changelog_id",
         "changelog_id bigint unsigned not null auto_increment, hostname varchar(128) not null, port smallint "
         "unsigned not null, analysis_timestamp timestamp not null default current_timestamp, analysis "
         "varchar(128) not null",
         {{"analysis_timestamp_idx_database_instance_analysis_changelog", "analysis_timestamp"},
          {"instance_timestamp_idx", "hostname, port, analysis_timestamp"}}},
        {"database_instance_coordinates_history",
         "history_id",
         "history_id bigint unsigned not null auto_increment, hostname varchar(128) not null, port smallint "
         "unsigned not null, recorded_timestamp timestamp not null default current_timestamp, last_seen timestamp "
         "not null default '1971-01-01 00:00:00', binary_log_file varchar(128) not null, binary_log_pos bigint "
         "unsigned not null, relay_log_file varchar(128) not null, relay_log_pos bigint unsigned not null",
         {{"hostname_port_recorded_idx_database_instance_coordinates_history", "hostname, port, recorded_timestamp"},
          {"recorded_timestmp_idx_database_instance_coordinates_history", "recorded_timestamp"}}},
        {"database_instance_stale_binlog_coordinates",
         "hostname, port",
         "hostname varchar(128) not null, port smallint unsigned not null, binary_log_file varchar(128) not null, "
         "binary_log_pos bigint unsigned not null, first_seen timestamp not null default current_timestamp",
         {{"first_seen_idx_database_instance_stale_binlog_coordinates", "first_seen"}}},
        {"database_instance_topology_history",
         "snapshot_unix_timestamp, hostname, port",
         "snapshot_unix_timestamp int unsigned not null, hostname varchar(128) not null, port smallint unsigned "
         "not null, master_host varchar(128) not null, master_port smallint unsigned not null, cluster_name "
         "tinytext not null, version varchar(128) not null",
         {{"cluster_name_idx_database_instance_topology_history", "snapshot_unix_timestamp, cluster_name(128)"}}},
        {"database_instance_long_running_queries",
         "hostname, port, process_id",
         "hostname varchar(128) not null, port smallint unsigned not null, process_id bigint not null, "
         "process_started_at timestamp not null default current_timestamp, process_user varchar(16) character set "
         "utf8 not null, process_host varchar(128) character set utf8 not null, process_db varchar(128) character "
         "set utf8 not null, process_command varchar(16) character set utf8 not null, process_time_seconds int not "
         "null, process_state varchar(128) character set utf8 not null, process_info varchar(1024) character set "
         "utf8 not null",
         {{"process_started_at_idx_database_instance_long_running_queries", "process_started_at"}}},
        {"database_instance_binlog_files_history",
         "history_id",
         "history_id bigint unsigned not null auto_increment, hostname varchar(128) not null, port smallint "
         "unsigned not null, binary_log_file varchar(128) not null, binary_log_pos bigint unsigned not null, "
         "first_seen timestamp not null default current_timestamp, last_seen timestamp not null default "
         "'1971-01-01 00:00:00'",
         {{"hostname_port_file_idx_database_instance_binlog_files_history", "hostname, port, binary_log_file", true},
          {"last_seen_idx_database_instance_binlog_files_history", "last_seen"}}},
        {"database_instance_recent_relaylog_history",
         "hostname, port",
         "hostname varchar(128) not null, port smallint unsigned not null, current_relay_log_file varchar(128) not "
         "null, current_relay_log_pos bigint unsigned not null, current_seen timestamp not null default "
         "'1971-01-01 00:00:00', prev_relay_log_file varchar(128) not null, prev_relay_log_pos bigint unsigned not "
         "null, prev_seen timestamp not null default '1971-01-01 00:00:00'",
         {{"current_seen_idx_database_instance_recent_relaylog_history", "current_seen"}}},
        {"database_instance_peer_analysis",
         "peer, hostname, port",
         "peer varchar(128) not null, hostname varchar(128) not null, port smallint unsigned not null, "
         "analysis_timestamp timestamp not null default current_timestamp, analysis varchar(128) not null",
         {}},
    };
    return tables;
}

} // namespace baton
