// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/schema/schematables.h"

namespace baton {

const QList<UpstreamTable> &serviceTables()
{
    static const QList<UpstreamTable> tables = {
        {"access_token",
         "",
         "access_token_id INTEGER PRIMARY KEY, public_token varchar(128) NOT NULL, "
         "secret_token varchar(128) NOT NULL, generated_at timestamp NOT NULL DEFAULT '', "
         "generated_by varchar(128) NOT NULL, is_acquired tinyint NOT NULL DEFAULT '0', "
         "is_reentrant TINYint NOT NULL DEFAULT 0, acquired_at timestamp NOT NULL DEFAULT '1971-01-01 00:00:00'",
         {{"generated_at_idx_access_token", "generated_at"}, {"public_token_uidx_access_token", "public_token", true}}},
        {"active_node",
         "anchor",
         "anchor tinyint NOT NULL, hostname varchar(128) NOT NULL, token varchar(128) NOT NULL, "
         "last_seen_active timestamp NOT NULL DEFAULT '', "
         "first_seen_active timestamp NOT NULL DEFAULT '1971-01-01 00:00:00'",
         {}},
        {"agent_seed",
         "",
         "agent_seed_id INTEGER PRIMARY KEY, target_hostname varchar(128) NOT NULL, "
         "source_hostname varchar(128) NOT NULL, start_timestamp timestamp NOT NULL DEFAULT '', "
         "end_timestamp timestamp NOT NULL DEFAULT '1971-01-01 00:00:00', is_complete tinyint NOT NULL DEFAULT '0', "
         "is_successful tinyint NOT NULL DEFAULT '0'",
         {{"is_complete_idx_agent_seed", "is_complete, start_timestamp"},
          {"is_successful_idx_agent_seed", "is_successful, start_timestamp"},
          {"source_hostname_idx_agent_seed", "source_hostname, is_complete"},
          {"start_timestamp_idx_agent_seed", "start_timestamp"},
          {"target_hostname_idx_agent_seed", "target_hostname, is_complete"}}},
        {"agent_seed_state",
         "",
         "agent_seed_state_id INTEGER PRIMARY KEY, agent_seed_id INT NOT NULL, "
         "state_timestamp timestamp NOT NULL DEFAULT '', state_action varchar(127) NOT NULL, "
         "error_message varchar(255) NOT NULL",
         {{"agent_seed_idx_agent_seed_state", "agent_seed_id, state_timestamp"}}},
        {"async_request",
         "",
         "request_id INTEGER PRIMARY KEY, command varchar(128) NOT NULL, hostname varchar(128) NOT NULL, "
         "port smallint NOT NULL, destination_hostname varchar(128) NOT NULL, destination_port smallint NOT NULL, "
         "pattern TEXT NOT NULL, gtid_hint varchar(32) NOT NULL, begin_timestamp timestamp DEFAULT NULL, "
         "end_timestamp timestamp DEFAULT NULL, story TEXT NOT NULL",
         {{"begin_timestamp_idx_async_request", "begin_timestamp"},
          {"end_timestamp_idx_async_request", "end_timestamp"}}},
        {"audit",
         "",
         "audit_id INTEGER PRIMARY KEY, audit_timestamp timestamp NOT NULL DEFAULT '', "
         "audit_type varchar(128) NOT NULL, hostname varchar(128) NOT NULL DEFAULT '', port smallint NOT NULL, "
         "message TEXT NOT NULL, cluster_name varchar(128) NOT NULL DEFAULT ''",
         {{"audit_timestamp_idx_audit", "audit_timestamp"},
          {"host_port_idx_audit", "hostname, port, audit_timestamp"}}},
        {"hostname_ips",
         "hostname",
         "hostname varchar(128) NOT NULL, ipv4 varchar(128) NOT NULL, ipv6 varchar(128) NOT NULL, "
         "last_updated timestamp NOT NULL DEFAULT ''",
         {}},
        {"hostname_resolve",
         "hostname",
         "hostname varchar(128) NOT NULL, resolved_hostname varchar(128) NOT NULL, "
         "resolved_timestamp timestamp NOT NULL DEFAULT ''",
         {{"resolved_timestamp_idx_hostname_resolve", "resolved_timestamp"}}},
        {"hostname_resolve_history",
         "resolved_hostname",
         "resolved_hostname varchar(128) NOT NULL, hostname varchar(128) NOT NULL, "
         "resolved_timestamp timestamp NOT NULL DEFAULT ''",
         {{"hostname_idx_hostname_resolve_history", "hostname"},
          {"resolved_timestamp_idx_hostname_resolve_history", "resolved_timestamp"}}},
        {"hostname_unresolve",
         "hostname",
         "hostname varchar(128) NOT NULL, unresolved_hostname varchar(128) NOT NULL, "
         "last_registered timestamp NOT NULL DEFAULT ''",
         {{"last_registered_idx_hostname_unresolve", "last_registered"},
          {"unresolved_hostname_idx_hostname_unresolve", "unresolved_hostname"}}},
        {"hostname_unresolve_history",
         "unresolved_hostname",
         "unresolved_hostname varchar(128) NOT NULL, hostname varchar(128) NOT NULL, "
         "last_registered timestamp NOT NULL DEFAULT ''",
         {{"hostname_idx_hostname_unresolve_history", "hostname"},
          {"last_registered_idx_hostname_unresolve_history", "last_registered"}}},
        {"host_agent",
         "hostname",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, token varchar(128) NOT NULL, "
         "last_submitted timestamp NOT NULL DEFAULT '', last_checked timestamp DEFAULT NULL, "
         "last_seen timestamp DEFAULT NULL, mysql_port smallint DEFAULT NULL, "
         "count_mysql_snapshots smallint NOT NULL",
         {{"last_checked_idx_host_agent", "last_checked"},
          {"last_seen_idx_host_agent", "last_seen"},
          {"last_submitted_idx_host_agent", "last_submitted"},
          {"token_idx_host_agent", "token"}}},
        {"host_attributes",
         "hostname, attribute_name",
         "hostname varchar(128) NOT NULL, attribute_name varchar(128) NOT NULL, "
         "attribute_value varchar(128) NOT NULL, submit_timestamp timestamp NOT NULL DEFAULT '', "
         "expire_timestamp timestamp DEFAULT NULL",
         {{"attribute_name_idx_host_attributes", "attribute_name"},
          {"attribute_value_idx_host_attributes", "attribute_value"},
          {"expire_timestamp_idx_host_attributes", "expire_timestamp"},
          {"submit_timestamp_idx_host_attributes", "submit_timestamp"}}},
        {"kv_store",
         "store_key",
         "store_key varchar(255) NOT NULL, store_value TEXT NOT NULL, last_updated timestamp NOT NULL DEFAULT ''",
         {}},
        {"node_health",
         "hostname, token",
         "hostname varchar(128) NOT NULL, token varchar(128) NOT NULL, "
         "last_seen_active timestamp NOT NULL DEFAULT '', extra_info varchar(128) NOT NULL DEFAULT '', "
         "command varchar(128) NOT NULL DEFAULT '', app_version varchar(64) NOT NULL DEFAULT \"\", "
         "first_seen_active timestamp NOT NULL DEFAULT '1971-01-01 00:00:00', "
         "db_backend varchar(255) NOT NULL DEFAULT \"\", incrementing_indicator bigint NOT NULL DEFAULT 0",
         {{"last_seen_active_idx_node_health", "last_seen_active"}}},
        {"node_health_history",
         "",
         "history_id INTEGER PRIMARY KEY, hostname varchar(128) NOT NULL, token varchar(128) NOT NULL, "
         "first_seen_active timestamp NOT NULL, extra_info varchar(128) NOT NULL, "
         "command varchar(128) NOT NULL DEFAULT '', app_version varchar(64) NOT NULL DEFAULT \"\"",
         {{"first_seen_active_idx_node_health_history", "first_seen_active"},
          {"hostname_token_idx_node_health_history", "hostname, token", true}}},
        {"orchestrator_db_deployments",
         "deployed_version",
         "deployed_version varchar(128) NOT NULL, deployed_timestamp timestamp NOT NULL",
         {}},
        {"orchestrator_metadata",
         "anchor",
         "anchor tinyint NOT NULL, last_deployed_version varchar(128) NOT NULL, "
         "last_deployed_timestamp timestamp NOT NULL",
         {}},
        {"raft_log",
         "",
         "log_index INTEGER PRIMARY KEY, term bigint NOT NULL, log_type INT NOT NULL, data BLOB NOT NULL",
         {}},
        {"raft_snapshot",
         "",
         "snapshot_id INTEGER PRIMARY KEY, snapshot_name varchar(128) NOT NULL, "
         "snapshot_meta varchar(4096) NOT NULL, created_at timestamp NOT NULL DEFAULT ''",
         {{"snapshot_name_uidx_raft_snapshot", "snapshot_name", true}}},
        {"raft_store",
         "",
         "store_id INTEGER PRIMARY KEY, store_key varbinary(512) NOT NULL, store_value BLOB NOT NULL",
         {{"store_key_idx_raft_store", "store_key"}}},
    };
    return tables;
}

} // namespace baton
