// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/schema/schematables.h"

namespace baton {

const QList<UpstreamTable> &mysqlServiceTables()
{
    static const QList<UpstreamTable> tables = {
        {"access_token",
         "access_token_id",
         "access_token_id bigint unsigned not null auto_increment, public_token varchar(128) not null, "
         "secret_token varchar(128) not null, generated_at timestamp not null default current_timestamp, "
         "generated_by varchar(128) character set utf8 not null, is_acquired tinyint unsigned not null default 0, "
         "is_reentrant tinyint unsigned not null default 0, acquired_at timestamp not null default '1971-01-01 "
         "00:00:00'",
         {{"generated_at_idx_access_token", "generated_at"}, {"public_token_uidx_access_token", "public_token", true}}},
        {"active_node",
         "anchor",
         "anchor tinyint unsigned not null, hostname varchar(128) not null, token varchar(128) not null, "
         "last_seen_active timestamp not null default current_timestamp, first_seen_active timestamp not null "
         "default '1971-01-01 00:00:00'",
         {}},
        {"agent_seed",
         "agent_seed_id",
         "agent_seed_id int unsigned not null auto_increment, target_hostname varchar(128) not null, "
         "source_hostname varchar(128) not null, start_timestamp timestamp not null default current_timestamp, "
         "end_timestamp timestamp not null default '1971-01-01 00:00:00', is_complete tinyint unsigned not null "
         "default 0, is_successful tinyint unsigned not null default 0",
         {{"is_complete_idx_agent_seed", "is_complete, start_timestamp"},
          {"is_successful_idx_agent_seed", "is_successful, start_timestamp"},
          {"source_hostname_idx_agent_seed", "source_hostname, is_complete"},
          {"start_timestamp_idx_agent_seed", "start_timestamp"},
          {"target_hostname_idx_agent_seed", "target_hostname, is_complete"}}},
        {"agent_seed_state",
         "agent_seed_state_id",
         "agent_seed_state_id int unsigned not null auto_increment, agent_seed_id int unsigned not null, "
         "state_timestamp timestamp not null default current_timestamp, state_action varchar(127) not null, "
         "error_message varchar(255) not null",
         {{"agent_seed_idx_agent_seed_state", "agent_seed_id, state_timestamp"}}},
        {"async_request",
         "request_id",
         "request_id bigint unsigned not null auto_increment, command varchar(128) not null, hostname varchar(128) "
         "not null, port smallint unsigned not null, destination_hostname varchar(128) not null, destination_port "
         "smallint unsigned not null, pattern text character set utf8 not null, gtid_hint varchar(32) not null, "
         "begin_timestamp timestamp null default null, end_timestamp timestamp null default null, story text "
         "character set utf8 not null",
         {{"begin_timestamp_idx_async_request", "begin_timestamp"},
          {"end_timestamp_idx_async_request", "end_timestamp"}}},
        {"audit",
         "audit_id",
         "audit_id bigint unsigned not null auto_increment, audit_timestamp timestamp not null default "
         "current_timestamp, audit_type varchar(128) not null, hostname varchar(128) not null default '', port "
         "smallint unsigned not null, cluster_name varchar(128) not null default '', message text character set "
         "utf8 not null",
         {{"audit_timestamp_idx_audit", "audit_timestamp"},
          {"host_port_idx_audit", "hostname, port, audit_timestamp"}}},
        {"hostname_ips",
         "hostname",
         "hostname varchar(128) not null, ipv4 varchar(128) not null, ipv6 varchar(128) not null, last_updated "
         "timestamp not null default current_timestamp",
         {}},
        {"hostname_resolve",
         "hostname",
         "hostname varchar(128) not null, resolved_hostname varchar(128) not null, resolved_timestamp timestamp "
         "not null default current_timestamp",
         {{"resolved_timestamp_idx_hostname_resolve", "resolved_timestamp"}}},
        {"hostname_resolve_history",
         "resolved_hostname",
         "resolved_hostname varchar(128) not null, hostname varchar(128) not null, resolved_timestamp timestamp "
         "not null default current_timestamp",
         {{"hostname_idx_hostname_resolve_history", "hostname"},
          {"resolved_timestamp_idx_hostname_resolve_history", "resolved_timestamp"}}},
        {"hostname_unresolve",
         "hostname",
         "hostname varchar(128) not null, unresolved_hostname varchar(128) not null, last_registered timestamp not "
         "null default current_timestamp",
         {{"last_registered_idx", "last_registered"},
          {"unresolved_hostname_idx_hostname_unresolve", "unresolved_hostname"}}},
        {"hostname_unresolve_history",
         "unresolved_hostname",
         "unresolved_hostname varchar(128) not null, hostname varchar(128) not null, last_registered timestamp not "
         "null default current_timestamp",
         {{"hostname_idx_hostname_unresolve_history", "hostname"},
          {"last_registered_idx_hostname_unresolve_history", "last_registered"}}},
        {"host_agent",
         "hostname",
         "hostname varchar(128) not null, port smallint unsigned not null, token varchar(128) not null, "
         "last_submitted timestamp not null default current_timestamp, last_checked timestamp null default null, "
         "last_seen timestamp null default null, mysql_port smallint unsigned null default null, "
         "count_mysql_snapshots smallint unsigned not null",
         {{"last_checked_idx_host_agent", "last_checked"},
          {"last_seen_idx_host_agent", "last_seen"},
          {"last_submitted_idx_host_agent", "last_submitted"},
          {"token_idx_host_agent", "token"}}},
        {"host_attributes",
         "hostname, attribute_name",
         "hostname varchar(128) not null, attribute_name varchar(128) not null, attribute_value varchar(128) not "
         "null, submit_timestamp timestamp not null default current_timestamp, expire_timestamp timestamp null "
         "default null",
         {{"attribute_name_idx_host_attributes", "attribute_name"},
          {"attribute_value_idx_host_attributes", "attribute_value"},
          {"expire_timestamp_idx_host_attributes", "expire_timestamp"},
          {"submit_timestamp_idx_host_attributes", "submit_timestamp"}}},
        {"kv_store",
         "store_key",
         "store_key varchar(255) not null, store_value text character set utf8 not null, last_updated timestamp "
         "not null default current_timestamp",
         {}},
        {"node_health",
         "hostname, token",
         "hostname varchar(128) not null, token varchar(128) not null, last_seen_active timestamp not null default "
         "current_timestamp, extra_info varchar(128) character set utf8 not null, command varchar(128) character "
         "set utf8 not null, app_version varchar(64) not null default '', first_seen_active timestamp not null "
         "default '1971-01-01 00:00:00', db_backend varchar(255) not null default '', incrementing_indicator "
         "bigint not null default 0",
         {{"last_seen_active_idx", "last_seen_active"}}},
        {"node_health_history",
         "history_id",
         "history_id bigint unsigned not null auto_increment, hostname varchar(128) not null, token varchar(128) "
         "not null, first_seen_active timestamp not null, extra_info varchar(128) character set utf8 not null, "
         "command varchar(128) character set utf8 not null, app_version varchar(64) not null default ''",
         {{"first_seen_active_idx_node_health_history", "first_seen_active"},
          {"hostname_token_idx_node_health_history", "hostname, token", true}}},
        {"orchestrator_db_deployments",
         "deployed_version",
         "deployed_version varchar(128) not null, deployed_timestamp timestamp not null",
         {}},
        {"orchestrator_metadata",
         "anchor",
         "anchor tinyint unsigned not null, last_deployed_version varchar(128) not null, last_deployed_timestamp "
         "timestamp not null",
         {}},
        {"raft_log",
         "log_index",
         "log_index bigint unsigned not null auto_increment, term bigint not null, log_type int not null, data "
         "blob not null",
         {}},
        {"raft_snapshot",
         "snapshot_id",
         "snapshot_id bigint unsigned not null auto_increment, snapshot_name varchar(128) character set utf8 not "
         "null, snapshot_meta varchar(4096) character set utf8 not null, created_at timestamp not null default "
         "current_timestamp",
         {{"snapshot_name_uidx_raft_snapshot", "snapshot_name", true}}},
        {"raft_store",
         "store_id",
         "store_id bigint unsigned not null auto_increment, store_key varbinary(512) not null, store_value blob "
         "not null",
         {{"store_key_idx_raft_store", "store_key"}}},
    };
    return tables;
}

} // namespace baton
