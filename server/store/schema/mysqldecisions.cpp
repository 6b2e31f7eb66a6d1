// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/schema/schematables.h"

namespace baton {

const QList<UpstreamTable> &mysqlDecisionsTables()
{
    static const QList<UpstreamTable> tables = {
        {"database_instance_maintenance",
         "database_instance_maintenance_id",
         "database_instance_maintenance_id int unsigned not null auto_increment, hostname varchar(128) not null, "
         "port smallint unsigned not null, maintenance_active tinyint null default null, begin_timestamp timestamp "
         "null default null, end_timestamp timestamp null default null, owner varchar(128) character set utf8 not "
         "null, reason text character set utf8 not null, processing_node_hostname varchar(128) not null, "
         "processing_node_token varchar(128) not null, explicitly_bounded tinyint unsigned not null",
         {{"active_end_timestamp_idx", "maintenance_active, end_timestamp"},
          {"active_timestamp_idx", "maintenance_active, begin_timestamp"},
          {"maintenance_uidx_database_instance_maintenance", "maintenance_active, hostname, port", true}}},
        {"database_instance_downtime",
         "hostname, port",
         "hostname varchar(128) not null, port smallint unsigned not null, downtime_active tinyint null default "
         "null, begin_timestamp timestamp default current_timestamp, end_timestamp timestamp null default "
         "null, owner varchar(128) character set utf8 not null, reason text character set utf8 not null",
         {{"end_timestamp_idx_database_instance_downtime", "end_timestamp"}}},
        {"candidate_database_instance",
         "hostname, port",
         "hostname varchar(128) not null, port smallint unsigned not null, last_suggested timestamp not null "
         "default current_timestamp, priority tinyint not null default 1, promotion_rule "
         "enum('must','prefer','neutral','prefer_not','must_not') not null default 'neutral'",
         {{"last_suggested_idx_candidate_database_instance", "last_suggested"}}},
        {"database_instance_pool",
         "hostname, port, pool",
         "hostname varchar(128) not null, port smallint unsigned not null, pool varchar(128) not null, "
         "registered_at timestamp not null default '1971-01-01 00:00:00'",
         {{"pool_idx_database_instance_pool", "pool"}}},
        {"database_instance_tags",
         "hostname, port, tag_name",
         "hostname varchar(128) not null, port smallint unsigned not null, tag_name varchar(128) character set "
         "utf8 not null, tag_value varchar(128) character set utf8 not null, last_updated timestamp not null "
         "default current_timestamp",
         {{"tag_name_idx_database_instance_tags", "tag_name"}}},
        {"cluster_alias",
         "cluster_name",
         "cluster_name varchar(128) not null, alias varchar(128) not null, last_registered timestamp not null "
         "default current_timestamp",
         {{"alias_uidx", "alias", true}, {"last_registered_idx", "last_registered"}}},
        {"cluster_alias_override",
         "cluster_name",
         "cluster_name varchar(128) not null, alias varchar(128) not null",
         {}},
        {"cluster_domain_name",
         "cluster_name",
         "cluster_name varchar(128) not null, domain_name varchar(128) not null, last_registered timestamp not "
         "null default current_timestamp",
         {{"domain_name_idx_cluster_domain_name", "domain_name(32)"}, {"last_registered_idx", "last_registered"}}},
        {"cluster_injected_pseudo_gtid",
         "cluster_name",
         "cluster_name varchar(128) not null, time_injected timestamp not null default current_timestamp",
         {}},
        {"master_position_equivalence",
         "equivalence_id",
         "equivalence_id bigint unsigned not null auto_increment, master1_hostname varchar(128) not null, "
         "master1_port smallint unsigned not null, master1_binary_log_file varchar(128) not null, "
         "master1_binary_log_pos bigint unsigned not null, master2_hostname varchar(128) not null, master2_port "
         "smallint unsigned not null, master2_binary_log_file varchar(128) not null, master2_binary_log_pos bigint "
         "unsigned not null, last_suggested timestamp not null default current_timestamp",
         {{"equivalence_uidx_master_position_equivalence",
           "master1_hostname, master1_port, master1_binary_log_file, master1_binary_log_pos, master2_hostname, master2_port",
           true},
          {"last_suggested_idx_master_position_equivalence", "last_suggested"},
          {"master2_idx_master_position_equivalence",
           "master2_hostname, master2_port, master2_binary_log_file, master2_binary_log_pos"}}},
        {"topology_failure_detection",
         "detection_id",
         "detection_id bigint unsigned not null auto_increment, hostname varchar(128) not null, port smallint "
         "unsigned not null, in_active_period tinyint unsigned not null default 0, start_active_period timestamp "
         "not null default current_timestamp, end_active_period_unixtime int unsigned not null, "
         "processing_node_hostname varchar(128) not null, processcing_node_token varchar(128) not null, analysis "
         "varchar(128) not null, cluster_name varchar(128) not null, cluster_alias varchar(128) not null, "
         "count_affected_slaves int unsigned not null, slave_hosts text not null, is_actionable tinyint not null "
         "default 0",
         {{"host_port_active_recoverable_uidx_topology_failure_detection",
           "hostname, port, in_active_period, end_active_period_unixtime, is_actionable", true},
          {"in_active_start_period_idx_topology_failure_detection", "in_active_period, start_active_period"}}},
        {"topology_recovery",
         "recovery_id",
         "recovery_id bigint unsigned not null auto_increment, hostname varchar(128) not null, port smallint "
         "unsigned not null, in_active_period tinyint unsigned not null default 0, start_active_period timestamp "
         "not null default current_timestamp, end_active_period_unixtime int unsigned null default null, "
         "end_recovery timestamp null default null, processing_node_hostname varchar(128) not null, "
         "processcing_node_token varchar(128) not null, is_successful tinyint unsigned not null default 0, "
         "successor_hostname varchar(128) null default null, successor_port smallint unsigned null default null, "
         "analysis varchar(128) not null, cluster_name varchar(128) not null, cluster_alias varchar(128) not null, "
         "count_affected_slaves int unsigned not null, slave_hosts text not null, participating_instances text not "
         "null, lost_slaves text not null, all_errors text not null, acknowledged tinyint unsigned not null "
         "default 0, acknowledged_at timestamp null default null, acknowledged_by varchar(128) character set utf8 "
         "not null, acknowledge_comment text character set utf8 not null, last_detection_id bigint unsigned not "
         "null, successor_alias varchar(128) null default null, uid varchar(128) not null",
         {{"acknowledged_idx", "acknowledged, acknowledged_at"},
          {"cluster_name_in_active_idx", "cluster_name, in_active_period"},
          {"end_recovery_idx", "end_recovery"},
          {"hostname_port_active_period_uidx_topology_recovery",
           "hostname, port, in_active_period, end_active_period_unixtime", true},
          {"in_active_start_period_idx_topology_recovery", "in_active_period, start_active_period"},
          {"last_detection_idx", "last_detection_id"},
          {"start_active_period_idx_topology_recovery", "start_active_period"},
          {"uid_idx_topology_recovery", "uid"}}},
        {"topology_recovery_steps",
         "recovery_step_id",
         "recovery_step_id bigint unsigned not null auto_increment, recovery_uid varchar(128) not null, audit_at "
         "timestamp not null default current_timestamp, message text character set utf8 not null",
         {{"recovery_uid_idx_topology_recovery_steps", "recovery_uid"}}},
        {"blocked_topology_recovery",
         "hostname, port",
         "hostname varchar(128) not null, port smallint unsigned not null, cluster_name varchar(128) not null, "
         "analysis varchar(128) not null, last_blocked_timestamp timestamp not null default current_timestamp, "
         "blocking_recovery_id bigint unsigned null default null",
         {{"cluster_blocked_idx_blocked_topology_recovery", "cluster_name, last_blocked_timestamp"},
          {"last_blocked_idx", "last_blocked_timestamp"}}},
        {"global_recovery_disable", "disable_recovery", "disable_recovery tinyint unsigned not null", {}},
    };
    return tables;
}

} // namespace baton
