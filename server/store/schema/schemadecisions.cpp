// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/schema/schematables.h"

namespace baton {

const QList<UpstreamTable> &decisionsTables()
{
    static const QList<UpstreamTable> tables = {
        {"database_instance_maintenance",
         "",
         "database_instance_maintenance_id INTEGER PRIMARY KEY, hostname varchar(128) NOT NULL, "
         "port smallint NOT NULL, maintenance_active tinyint(4) DEFAULT NULL, "
         "begin_timestamp timestamp DEFAULT NULL, end_timestamp timestamp DEFAULT NULL, "
         "owner varchar(128) NOT NULL, reason TEXT NOT NULL, "
         "processing_node_hostname varchar(128) NOT NULL DEFAULT '', "
         "processing_node_token varchar(128) NOT NULL DEFAULT '', explicitly_bounded TINYint NOT NULL DEFAULT 0",
         {{"active_end_timestamp_idx_database_instance_maintenance", "maintenance_active, end_timestamp"},
          {"active_timestamp_idx_database_instance_maintenance", "maintenance_active, begin_timestamp"},
          {"maintenance_uidx_database_instance_maintenance", "maintenance_active, hostname, port", true}}},
        {"database_instance_downtime",
         "hostname, port",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, downtime_active tinyint(4) DEFAULT NULL, "
         "begin_timestamp timestamp DEFAULT '', end_timestamp timestamp DEFAULT NULL, owner varchar(128) NOT NULL, "
         "reason TEXT NOT NULL",
         {{"end_timestamp_idx_database_instance_downtime", "end_timestamp"}}},
        {"candidate_database_instance",
         "hostname, port",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, last_suggested timestamp NOT NULL DEFAULT '', "
         "priority TINYINT SIGNED NOT NULL DEFAULT 1, "
         "promotion_rule TEXT CHECK (promotion_rule IN ('must', 'prefer', 'neutral', 'prefer_not', "
         "'must_not')) NOT NULL DEFAULT 'neutral'",
         {{"last_suggested_idx_candidate_database_instance", "last_suggested"}}},
        {"database_instance_pool",
         "hostname, port, pool",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, pool varchar(128) NOT NULL, "
         "registered_at timestamp NOT NULL DEFAULT '1971-01-01 00:00:00'",
         {{"pool_idx_database_instance_pool", "pool"}}},
        {"database_instance_tags",
         "hostname, port, tag_name",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, tag_name varchar(128) NOT NULL, "
         "tag_value varchar(128) NOT NULL, last_updated timestamp NOT NULL DEFAULT ''",
         {{"tag_name_idx_database_instance_tags", "tag_name"}}},
        {"cluster_alias",
         "cluster_name",
         "cluster_name varchar(128) NOT NULL, alias varchar(128) NOT NULL, "
         "last_registered timestamp NOT NULL DEFAULT ''",
         {{"alias_uidx_cluster_alias", "alias", true}, {"last_registered_idx_cluster_alias", "last_registered"}}},
        {"cluster_alias_override",
         "cluster_name",
         "cluster_name varchar(128) NOT NULL, alias varchar(128) NOT NULL",
         {}},
        {"cluster_domain_name",
         "cluster_name",
         "cluster_name varchar(128) NOT NULL, domain_name varchar(128) NOT NULL, "
         "last_registered timestamp NOT NULL DEFAULT ''",
         {{"domain_name_idx_cluster_domain_name", "domain_name"},
          {"last_registered_idx_cluster_domain_name", "last_registered"}}},
        {"cluster_injected_pseudo_gtid",
         "cluster_name",
         "cluster_name varchar(128) NOT NULL, time_injected timestamp NOT NULL DEFAULT ''",
         {}},
        {"master_position_equivalence",
         "",
         "equivalence_id INTEGER PRIMARY KEY, master1_hostname varchar(128) NOT NULL, "
         "master1_port smallint NOT NULL, master1_binary_log_file varchar(128) NOT NULL, "
         "master1_binary_log_pos bigint NOT NULL, master2_hostname varchar(128) NOT NULL, "
         "master2_port smallint NOT NULL, master2_binary_log_file varchar(128) NOT NULL, "
         "master2_binary_log_pos bigint NOT NULL, last_suggested timestamp NOT NULL DEFAULT ''",
         {{"equivalence_uidx_master_position_equivalence",
           "master1_hostname, master1_port, "
           "master1_binary_log_file, master1_binary_log_pos, master2_hostname, master2_port",
           true},
          {"last_suggested_idx_master_position_equivalence", "last_suggested"},
          {"master2_idx_master_position_equivalence",
           "master2_hostname, master2_port, master2_binary_log_file, "
           "master2_binary_log_pos"}}},
        {"topology_failure_detection",
         "",
         "detection_id INTEGER PRIMARY KEY, hostname varchar(128) NOT NULL, port smallint NOT NULL, "
         "in_active_period tinyint NOT NULL DEFAULT '0', start_active_period timestamp NOT NULL DEFAULT '', "
         "end_active_period_unixtime INT NOT NULL, processing_node_hostname varchar(128) NOT NULL, "
         "processcing_node_token varchar(128) NOT NULL, analysis varchar(128) NOT NULL, "
         "cluster_name varchar(128) NOT NULL, cluster_alias varchar(128) NOT NULL, "
         "count_affected_slaves INT NOT NULL, slave_hosts TEXT NOT NULL, is_actionable tinyint NOT NULL DEFAULT 0",
         {{"host_port_active_recoverable_uidx_topology_failure_detection",
           "hostname, port, in_active_period, "
           "end_active_period_unixtime, is_actionable",
           true},
          {"in_active_start_period_idx_topology_failure_detection", "in_active_period, start_active_period"}}},
        {"topology_recovery",
         "",
         "recovery_id INTEGER PRIMARY KEY, hostname varchar(128) NOT NULL, port smallint NOT NULL, "
         "in_active_period tinyint NOT NULL DEFAULT 0, start_active_period timestamp NOT NULL DEFAULT '', "
         "end_active_period_unixtime INT, end_recovery timestamp DEFAULT NULL, "
         "processing_node_hostname varchar(128) NOT NULL, processcing_node_token varchar(128) NOT NULL, "
         "successor_hostname varchar(128) DEFAULT NULL, successor_port smallint DEFAULT NULL, "
         "analysis varchar(128) NOT NULL DEFAULT '', cluster_name varchar(128) NOT NULL DEFAULT '', "
         "cluster_alias varchar(128) NOT NULL DEFAULT '', count_affected_slaves INT NOT NULL DEFAULT 0, "
         "slave_hosts TEXT NOT NULL DEFAULT '', is_successful TINYint NOT NULL DEFAULT 0, "
         "acknowledged TINYint NOT NULL DEFAULT 0, acknowledged_by varchar(128) NOT NULL DEFAULT '', "
         "acknowledge_comment TEXT NOT NULL DEFAULT '', participating_instances TEXT NOT NULL DEFAULT '', "
         "lost_slaves TEXT NOT NULL DEFAULT '', all_errors TEXT NOT NULL DEFAULT '', acknowledged_at TIMESTAMP, "
         "last_detection_id bigint NOT NULL DEFAULT 0, successor_alias varchar(128) DEFAULT NULL, "
         "uid varchar(128) NOT NULL DEFAULT ''",
         {{"acknowledged_idx_topology_recovery", "acknowledged, acknowledged_at"},
          {"cluster_name_in_active_idx_topology_recovery", "cluster_name, in_active_period"},
          {"end_recovery_idx_topology_recovery", "end_recovery"},
          {"hostname_port_active_period_uidx_topology_recovery",
           "hostname, port, in_active_period, "
           "end_active_period_unixtime",
           true},
          {"in_active_start_period_idx_topology_recovery", "in_active_period, start_active_period"},
          {"last_detection_idx_topology_recovery", "last_detection_id"},
          {"start_active_period_idx_topology_recovery", "start_active_period"},
          {"uid_idx_topology_recovery", "uid"}}},
        {"topology_recovery_steps",
         "",
         "recovery_step_id INTEGER PRIMARY KEY, recovery_uid varchar(128) NOT NULL, "
         "audit_at timestamp NOT NULL DEFAULT '', message TEXT NOT NULL",
         {{"recovery_uid_idx_topology_recovery_steps", "recovery_uid"}}},
        {"blocked_topology_recovery",
         "hostname, port",
         "hostname varchar(128) NOT NULL, port smallint NOT NULL, cluster_name varchar(128) NOT NULL, "
         "analysis varchar(128) NOT NULL, last_blocked_timestamp timestamp NOT NULL DEFAULT '', "
         "blocking_recovery_id bigint",
         {{"cluster_blocked_idx_blocked_topology_recovery", "cluster_name, last_blocked_timestamp"},
          {"last_blocked_idx_blocked_topology_recovery", "last_blocked_timestamp"}}},
        {"global_recovery_disable", "disable_recovery", "disable_recovery tinyint NOT NULL", {}},
    };
    return tables;
}

} // namespace baton
