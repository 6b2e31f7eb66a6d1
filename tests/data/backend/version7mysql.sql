CREATE TABLE `access_token` (
  `access_token_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `public_token` varchar(128) NOT NULL,
  `secret_token` varchar(128) NOT NULL,
  `generated_at` timestamp NOT NULL DEFAULT current_timestamp(),
  `generated_by` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `is_acquired` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `is_reentrant` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `acquired_at` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  PRIMARY KEY (`access_token_id`),
  UNIQUE KEY `public_token_uidx_access_token` (`public_token`),
  KEY `generated_at_idx_access_token` (`generated_at`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `active_node` (
  `anchor` tinyint(3) unsigned NOT NULL,
  `hostname` varchar(128) NOT NULL,
  `token` varchar(128) NOT NULL,
  `last_seen_active` timestamp NOT NULL DEFAULT current_timestamp(),
  `first_seen_active` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  PRIMARY KEY (`anchor`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
INSERT INTO `active_node` VALUES (1,'','','1971-01-01 00:00:00','1971-01-01 00:00:00');
CREATE TABLE `agent_seed` (
  `agent_seed_id` int(10) unsigned NOT NULL AUTO_INCREMENT,
  `target_hostname` varchar(128) NOT NULL,
  `source_hostname` varchar(128) NOT NULL,
  `start_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  `end_timestamp` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  `is_complete` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `is_successful` tinyint(3) unsigned NOT NULL DEFAULT 0,
  PRIMARY KEY (`agent_seed_id`),
  KEY `is_complete_idx_agent_seed` (`is_complete`,`start_timestamp`),
  KEY `is_successful_idx_agent_seed` (`is_successful`,`start_timestamp`),
  KEY `source_hostname_idx_agent_seed` (`source_hostname`,`is_complete`),
  KEY `start_timestamp_idx_agent_seed` (`start_timestamp`),
  KEY `target_hostname_idx_agent_seed` (`target_hostname`,`is_complete`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `agent_seed_state` (
  `agent_seed_state_id` int(10) unsigned NOT NULL AUTO_INCREMENT,
  `agent_seed_id` int(10) unsigned NOT NULL,
  `state_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  `state_action` varchar(127) NOT NULL,
  `error_message` varchar(255) NOT NULL,
  PRIMARY KEY (`agent_seed_state_id`),
  KEY `agent_seed_idx_agent_seed_state` (`agent_seed_id`,`state_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `async_request` (
  `request_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `command` varchar(128) NOT NULL,
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `destination_hostname` varchar(128) NOT NULL,
  `destination_port` smallint(5) unsigned NOT NULL,
  `pattern` text CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `gtid_hint` varchar(32) NOT NULL,
  `begin_timestamp` timestamp NULL DEFAULT NULL,
  `end_timestamp` timestamp NULL DEFAULT NULL,
  `story` text CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  PRIMARY KEY (`request_id`),
  KEY `begin_timestamp_idx_async_request` (`begin_timestamp`),
  KEY `end_timestamp_idx_async_request` (`end_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `audit` (
  `audit_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `audit_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  `audit_type` varchar(128) NOT NULL,
  `hostname` varchar(128) NOT NULL DEFAULT '',
  `port` smallint(5) unsigned NOT NULL,
  `cluster_name` varchar(128) NOT NULL DEFAULT '',
  `message` text CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  PRIMARY KEY (`audit_id`),
  KEY `audit_timestamp_idx_audit` (`audit_timestamp`),
  KEY `host_port_idx_audit` (`hostname`,`port`,`audit_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
CREATE TABLE `baton_command` (
  `uuid` varchar(128) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `kind` varchar(64) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `originator` varchar(255) NOT NULL,
  `at` bigint(20) NOT NULL,
  `state` varchar(32) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `message` longtext NOT NULL,
  `result` longtext NOT NULL,
  PRIMARY KEY (`uuid`),
  KEY `baton_command_at` (`at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO `baton_command` VALUES ('4cfad2ee-c6db-4786-8eba-0fe594377809','begin-maintenance','ops',1797780880222262,'applied','','{\"id\":1}');
INSERT INTO `baton_command` VALUES ('ced1ba0d-b214-4318-b72a-81d080897440','begin-downtime','ops',1797780879744096,'applied','','{}');
INSERT INTO `baton_command` VALUES ('f951c41b-fc64-4dbe-8853-4dd0ab3ee343','put-instance-tag','ops',1797780880794472,'applied','','{}');
CREATE TABLE `baton_order` (
  `anchor` int(11) NOT NULL,
  `turn` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`anchor`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO `baton_order` VALUES (1,8);
CREATE TABLE `baton_plan` (
  `recovery_uid` varchar(128) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `revision` int(11) NOT NULL,
  `version` int(11) NOT NULL,
  `kind` varchar(64) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `hash` varchar(128) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `json` longtext NOT NULL,
  `state` varchar(32) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `closed_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`recovery_uid`,`revision`),
  KEY `baton_plan_state` (`state`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO `baton_plan` VALUES ('1795177000000000000:00',1,1,'dead-master','dd5914f479ae262895c729e1e48e575d7f930f3d54418acfe7b9c71aefadc594','{\"clusterName\":\"127.0.0.1:22001\",\"failed\":{\"host\":\"127.0.0.1\",\"port\":22001},\"hash\":\"dd5914f479ae262895c729e1e48e575d7f930f3d54418acfe7b9c71aefadc594\",\"kind\":\"dead-master\",\"knownLoss\":0,\"replicas\":[{\"fate\":\"promoted\",\"key\":{\"host\":\"127.0.0.1\",\"port\":22002},\"missing\":0,\"rank\":1,\"why\":\"has received everything that any replica has, rule neutral\"},{\"fate\":\"reattached\",\"key\":{\"host\":\"127.0.0.1\",\"port\":22003},\"missing\":0,\"rank\":2,\"why\":\"has received everything that any replica has, rule neutral\"}],\"stages\":[{\"forecast\":false,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":3000000,\"hooks\":\"\",\"id\":2,\"kind\":\"stop-receiver\",\"onFailure\":\"lose-target\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"What it has received must not change any more.\"},{\"budgetMicroseconds\":3000000,\"hooks\":\"\",\"id\":3,\"kind\":\"stop-receiver\",\"onFailure\":\"lose-target\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22003},\"text\":\"\",\"why\":\"What it has received must not change any more.\"},{\"budgetMicroseconds\":300000,\"hooks\":\"\",\"id\":4,\"kind\":\"fence\",\"onFailure\":\"continue\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22001},\"text\":\"\",\"why\":\"Should it live after all, it must not take writes.\"}],\"title\":\"Stop receivers and fence\"},{\"forecast\":false,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":3000000,\"hooks\":\"\",\"id\":5,\"kind\":\"checkpoint\",\"onFailure\":\"abort\",\"other\":null,\"target\":null,\"text\":\"\",\"why\":\"Who has received most is only certain now.\"}],\"title\":\"Look again\"},{\"forecast\":true,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":10000000,\"hooks\":\"\",\"id\":6,\"kind\":\"drain\",\"onFailure\":\"abort\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"Everything received must be applied before it takes writes.\"}],\"title\":\"Drain\"},{\"forecast\":true,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":7,\"kind\":\"stop-replication\",\"onFailure\":\"abort\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"A master replicates from nobody.\"}],\"title\":\"Stop the successor\'s replication\"},{\"forecast\":true,\"pointOfNoReturn\":true,\"steps\":[{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":8,\"kind\":\"set-writeable\",\"onFailure\":\"abort\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"It is the master from here on.\"}],\"title\":\"Promote\"},{\"forecast\":true,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":9,\"kind\":\"reset-replication\",\"onFailure\":\"continue\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"It forgets the dead master.\"},{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":10,\"kind\":\"point-to\",\"onFailure\":\"lose-target\",\"other\":{\"host\":\"127.0.0.1\",\"port\":22002},\"target\":{\"host\":\"127.0.0.1\",\"port\":22003},\"text\":\"\",\"why\":\"It follows the new master.\"}],\"title\":\"Re-attach\"},{\"forecast\":true,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":11,\"kind\":\"begin-downtime\",\"onFailure\":\"continue\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22001},\"text\":\"lost-in-recovery\",\"why\":\"It was replaced.\"},{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":12,\"kind\":\"end-downtime\",\"onFailure\":\"continue\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"A master is watched.\"},{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":13,\"kind\":\"rename-cluster\",\"onFailure\":\"continue\",\"other\":{\"host\":\"127.0.0.1\",\"port\":22002},\"target\":{\"host\":\"127.0.0.1\",\"port\":22001},\"text\":\"\",\"why\":\"Alias and domain follow the new master.\"}],\"title\":\"Account\"}],\"successor\":{\"host\":\"127.0.0.1\",\"port\":22002},\"summary\":\"Promote 127.0.0.1:22002 in place of 127.0.0.1:22001; replicas that follow it: 1, lost: 0.\",\"version\":1,\"warnings\":[]}','done',1797780828000000,1797780829000000);
INSERT INTO `baton_plan` VALUES ('1795177162495598000:ebac291f5bd123c2a17f0ac725b7c0bed34d7f092bbe3d0b22d3aec3fba169b1',1,1,'dead-master','dd5914f479ae262895c729e1e48e575d7f930f3d54418acfe7b9c71aefadc594','{\"clusterName\":\"127.0.0.1:22001\",\"failed\":{\"host\":\"127.0.0.1\",\"port\":22001},\"hash\":\"dd5914f479ae262895c729e1e48e575d7f930f3d54418acfe7b9c71aefadc594\",\"kind\":\"dead-master\",\"knownLoss\":0,\"replicas\":[{\"fate\":\"promoted\",\"key\":{\"host\":\"127.0.0.1\",\"port\":22002},\"missing\":0,\"rank\":1,\"why\":\"has received everything that any replica has, rule neutral\"},{\"fate\":\"reattached\",\"key\":{\"host\":\"127.0.0.1\",\"port\":22003},\"missing\":0,\"rank\":2,\"why\":\"has received everything that any replica has, rule neutral\"}],\"stages\":[{\"forecast\":false,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":3000000,\"hooks\":\"\",\"id\":2,\"kind\":\"stop-receiver\",\"onFailure\":\"lose-target\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"What it has received must not change any more.\"},{\"budgetMicroseconds\":3000000,\"hooks\":\"\",\"id\":3,\"kind\":\"stop-receiver\",\"onFailure\":\"lose-target\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22003},\"text\":\"\",\"why\":\"What it has received must not change any more.\"},{\"budgetMicroseconds\":300000,\"hooks\":\"\",\"id\":4,\"kind\":\"fence\",\"onFailure\":\"continue\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22001},\"text\":\"\",\"why\":\"Should it live after all, it must not take writes.\"}],\"title\":\"Stop receivers and fence\"},{\"forecast\":false,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":3000000,\"hooks\":\"\",\"id\":5,\"kind\":\"checkpoint\",\"onFailure\":\"abort\",\"other\":null,\"target\":null,\"text\":\"\",\"why\":\"Who has received most is only certain now.\"}],\"title\":\"Look again\"},{\"forecast\":true,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":10000000,\"hooks\":\"\",\"id\":6,\"kind\":\"drain\",\"onFailure\":\"abort\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"Everything received must be applied before it takes writes.\"}],\"title\":\"Drain\"},{\"forecast\":true,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":7,\"kind\":\"stop-replication\",\"onFailure\":\"abort\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"A master replicates from nobody.\"}],\"title\":\"Stop the successor\'s replication\"},{\"forecast\":true,\"pointOfNoReturn\":true,\"steps\":[{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":8,\"kind\":\"set-writeable\",\"onFailure\":\"abort\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"It is the master from here on.\"}],\"title\":\"Promote\"},{\"forecast\":true,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":9,\"kind\":\"reset-replication\",\"onFailure\":\"continue\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"It forgets the dead master.\"},{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":10,\"kind\":\"point-to\",\"onFailure\":\"lose-target\",\"other\":{\"host\":\"127.0.0.1\",\"port\":22002},\"target\":{\"host\":\"127.0.0.1\",\"port\":22003},\"text\":\"\",\"why\":\"It follows the new master.\"}],\"title\":\"Re-attach\"},{\"forecast\":true,\"pointOfNoReturn\":false,\"steps\":[{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":11,\"kind\":\"begin-downtime\",\"onFailure\":\"continue\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22001},\"text\":\"lost-in-recovery\",\"why\":\"It was replaced.\"},{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":12,\"kind\":\"end-downtime\",\"onFailure\":\"continue\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"A master is watched.\"},{\"budgetMicroseconds\":5000000,\"hooks\":\"\",\"id\":13,\"kind\":\"rename-cluster\",\"onFailure\":\"continue\",\"other\":{\"host\":\"127.0.0.1\",\"port\":22002},\"target\":{\"host\":\"127.0.0.1\",\"port\":22001},\"text\":\"\",\"why\":\"Alias and domain follow the new master.\"}],\"title\":\"Account\"}],\"successor\":{\"host\":\"127.0.0.1\",\"port\":22002},\"summary\":\"Promote 127.0.0.1:22002 in place of 127.0.0.1:22001; replicas that follow it: 1, lost: 0.\",\"version\":1,\"warnings\":[]}','open',1797780837000000,NULL);
CREATE TABLE `baton_plan_owner` (
  `recovery_uid` varchar(128) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `hostname` varchar(128) NOT NULL,
  `token` varchar(128) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `is_service` tinyint(4) NOT NULL,
  `heartbeat` bigint(20) NOT NULL,
  PRIMARY KEY (`recovery_uid`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
CREATE TABLE `baton_plan_server` (
  `maintenance_id` int(10) unsigned NOT NULL,
  `recovery_uid` varchar(128) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  PRIMARY KEY (`maintenance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
CREATE TABLE `baton_schema` (
  `version` int(11) NOT NULL,
  `what` varchar(255) NOT NULL,
  `applied_at` bigint(20) NOT NULL,
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO `baton_schema` VALUES (1,'the tables of orchestrator 3.2.6',1797780879370031);
INSERT INTO `baton_schema` VALUES (2,'plans, steps, events and commands',1797780879612014);
INSERT INTO `baton_schema` VALUES (3,'the order of writers',1797780879671937);
INSERT INTO `baton_schema` VALUES (4,'no events, which nothing wrote',1797780879735864);
INSERT INTO `baton_schema` VALUES (5,'who runs a plan, and which servers it holds',1798272049702304);
INSERT INTO `baton_schema` VALUES (6,'secrets of access tokens as hashes',1798272049708401);
INSERT INTO `baton_schema` VALUES (7,'texts in every script',1798272050954537);
CREATE TABLE `baton_step` (
  `seq` bigint(20) NOT NULL AUTO_INCREMENT,
  `recovery_uid` varchar(128) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `revision` int(11) NOT NULL,
  `step_id` int(11) NOT NULL,
  `stage` int(11) NOT NULL,
  `kind` varchar(64) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `target` varchar(160) NOT NULL,
  `state` varchar(32) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `started_at` bigint(20) NOT NULL,
  `ended_at` bigint(20) DEFAULT NULL,
  `took_us` bigint(20) NOT NULL DEFAULT 0,
  `outcome` longtext NOT NULL,
  `prior` longtext NOT NULL,
  `step` longtext NOT NULL,
  PRIMARY KEY (`seq`),
  UNIQUE KEY `baton_step_identity` (`recovery_uid`,`revision`,`step_id`,`kind`,`target`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
INSERT INTO `baton_step` VALUES (1,'1795177162495598000:ebac291f5bd123c2a17f0ac725b7c0bed34d7f092bbe3d0b22d3aec3fba169b1',1,2,0,'stop-receiver','127.0.0.1:22002','done',1797780837000000,1797780837001500,1500,'stopped','{\"ioThread\":\"Yes\"}','{\"clusterName\":\"127.0.0.1:22001\",\"failed\":{\"host\":\"127.0.0.1\",\"port\":22001},\"hash\":\"dd5914f479ae262895c729e1e48e575d7f930f3d54418acfe7b9c71aefadc594\",\"kind\":\"dead-master\",\"knownLoss\":0,\"replicas\":[{\"fate\":\"promoted\",\"key\":{\"host\":\"127.0.0.1\",\"port\":22002},\"missing\":0,\"rank\":1,\"why\":\"has received everything that any replica has, rule neutral\"},{\"fate\":\"reattached\",\"key\":{\"host\":\"127.0.0.1\",\"port\":22003},\"missing\":0,\"rank\":2,\"why\":\"has received everything that any replica has, rule neutral\"}],\"stages\":[{\"title\":\"\",\"pointOfNoReturn\":false,\"forecast\":false,\"steps\":[{\"budgetMicroseconds\":3000000,\"hooks\":\"\",\"id\":2,\"kind\":\"stop-receiver\",\"onFailure\":\"lose-target\",\"other\":null,\"target\":{\"host\":\"127.0.0.1\",\"port\":22002},\"text\":\"\",\"why\":\"What it has received must not change any more.\"}]}],\"successor\":{\"host\":\"127.0.0.1\",\"port\":22002},\"summary\":\"Promote 127.0.0.1:22002 in place of 127.0.0.1:22001; replicas that follow it: 1, lost: 0.\",\"version\":1,\"warnings\":[]}');
CREATE TABLE `blocked_topology_recovery` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `cluster_name` varchar(128) NOT NULL,
  `analysis` varchar(128) NOT NULL,
  `last_blocked_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  `blocking_recovery_id` bigint(20) unsigned DEFAULT NULL,
  PRIMARY KEY (`hostname`,`port`),
  KEY `cluster_blocked_idx_blocked_topology_recovery` (`cluster_name`,`last_blocked_timestamp`),
  KEY `last_blocked_idx` (`last_blocked_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `candidate_database_instance` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `last_suggested` timestamp NOT NULL DEFAULT current_timestamp(),
  `priority` tinyint(4) NOT NULL DEFAULT 1,
  `promotion_rule` enum('must','prefer','neutral','prefer_not','must_not') NOT NULL DEFAULT 'neutral',
  PRIMARY KEY (`hostname`,`port`),
  KEY `last_suggested_idx_candidate_database_instance` (`last_suggested`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `cluster_alias` (
  `cluster_name` varchar(128) NOT NULL,
  `alias` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `last_registered` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`cluster_name`),
  UNIQUE KEY `alias_uidx` (`alias`),
  KEY `last_registered_idx` (`last_registered`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `cluster_alias_override` (
  `cluster_name` varchar(128) NOT NULL,
  `alias` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  PRIMARY KEY (`cluster_name`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `cluster_domain_name` (
  `cluster_name` varchar(128) NOT NULL,
  `domain_name` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `last_registered` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`cluster_name`),
  KEY `domain_name_idx_cluster_domain_name` (`domain_name`(32)),
  KEY `last_registered_idx` (`last_registered`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `cluster_injected_pseudo_gtid` (
  `cluster_name` varchar(128) NOT NULL,
  `time_injected` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`cluster_name`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `last_checked` timestamp NOT NULL DEFAULT current_timestamp(),
  `last_attempted_check` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  `last_check_partial_success` tinyint(3) unsigned NOT NULL,
  `last_seen` timestamp NULL DEFAULT NULL,
  `uptime` int(10) unsigned NOT NULL,
  `server_id` int(10) unsigned NOT NULL,
  `server_uuid` varchar(64) NOT NULL,
  `version` varchar(128) NOT NULL,
  `binlog_server` tinyint(3) unsigned NOT NULL,
  `read_only` tinyint(3) unsigned NOT NULL,
  `binlog_format` varchar(16) NOT NULL,
  `log_bin` tinyint(3) unsigned NOT NULL,
  `log_slave_updates` tinyint(3) unsigned NOT NULL,
  `binary_log_file` varchar(128) NOT NULL,
  `binary_log_pos` bigint(20) unsigned NOT NULL,
  `master_host` varchar(128) NOT NULL,
  `master_port` smallint(5) unsigned NOT NULL,
  `slave_sql_running` tinyint(3) unsigned NOT NULL,
  `slave_io_running` tinyint(3) unsigned NOT NULL,
  `replication_sql_thread_state` tinyint(4) NOT NULL DEFAULT 0,
  `replication_io_thread_state` tinyint(4) NOT NULL DEFAULT 0,
  `has_replication_filters` tinyint(3) unsigned NOT NULL,
  `oracle_gtid` tinyint(3) unsigned NOT NULL,
  `master_uuid` varchar(64) NOT NULL,
  `ancestry_uuid` text NOT NULL,
  `executed_gtid_set` text NOT NULL,
  `gtid_purged` text NOT NULL,
  `gtid_errant` text NOT NULL,
  `supports_oracle_gtid` tinyint(3) unsigned NOT NULL,
  `mariadb_gtid` tinyint(3) unsigned NOT NULL,
  `pseudo_gtid` tinyint(3) unsigned NOT NULL,
  `master_log_file` varchar(128) NOT NULL,
  `read_master_log_pos` bigint(20) unsigned NOT NULL,
  `relay_master_log_file` varchar(128) NOT NULL,
  `exec_master_log_pos` bigint(20) unsigned NOT NULL,
  `relay_log_file` varchar(128) NOT NULL,
  `relay_log_pos` bigint(20) unsigned NOT NULL,
  `last_sql_error` text NOT NULL,
  `last_io_error` text NOT NULL,
  `seconds_behind_master` bigint(20) unsigned DEFAULT NULL,
  `slave_lag_seconds` bigint(20) unsigned DEFAULT NULL,
  `sql_delay` int(10) unsigned NOT NULL,
  `allow_tls` tinyint(3) unsigned NOT NULL,
  `num_slave_hosts` int(10) unsigned NOT NULL,
  `slave_hosts` text NOT NULL,
  `cluster_name` varchar(128) NOT NULL,
  `suggested_cluster_alias` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `data_center` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `region` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `physical_environment` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `instance_alias` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `semi_sync_enforced` tinyint(3) unsigned NOT NULL,
  `semi_sync_available` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `replication_depth` tinyint(3) unsigned NOT NULL,
  `is_co_master` tinyint(3) unsigned NOT NULL,
  `replication_credentials_available` tinyint(3) unsigned NOT NULL,
  `has_replication_credentials` tinyint(3) unsigned NOT NULL,
  `version_comment` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL DEFAULT '',
  `major_version` varchar(16) NOT NULL,
  `binlog_row_image` varchar(16) NOT NULL,
  `last_discovery_latency` bigint(20) NOT NULL,
  `semi_sync_master_enabled` tinyint(3) unsigned NOT NULL,
  `semi_sync_master_timeout` bigint(20) unsigned NOT NULL DEFAULT 0,
  `semi_sync_master_wait_for_slave_count` int(10) unsigned NOT NULL DEFAULT 0,
  `semi_sync_master_status` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `semi_sync_master_clients` int(10) unsigned NOT NULL DEFAULT 0,
  `semi_sync_replica_status` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `semi_sync_replica_enabled` tinyint(3) unsigned NOT NULL,
  `gtid_mode` varchar(32) NOT NULL,
  `replication_group_name` varchar(64) NOT NULL DEFAULT '',
  `replication_group_is_single_primary_mode` tinyint(3) unsigned NOT NULL DEFAULT 1,
  `replication_group_member_state` varchar(16) NOT NULL DEFAULT '',
  `replication_group_member_role` varchar(16) NOT NULL DEFAULT '',
  `replication_group_members` text NOT NULL,
  `replication_group_primary_host` varchar(128) NOT NULL DEFAULT '',
  `replication_group_primary_port` smallint(5) unsigned NOT NULL DEFAULT 0,
  PRIMARY KEY (`hostname`,`port`),
  KEY `cluster_name_idx_database_instance` (`cluster_name`),
  KEY `last_checked_idx_database_instance` (`last_checked`),
  KEY `last_seen_idx_database_instance` (`last_seen`),
  KEY `master_host_port_idx_database_instance` (`master_host`,`master_port`),
  KEY `suggested_cluster_alias_idx_database_instance` (`suggested_cluster_alias`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_analysis_changelog` (
  `changelog_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `analysis_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  `analysis` varchar(128) NOT NULL,
  PRIMARY KEY (`changelog_id`),
  KEY `analysis_timestamp_idx_database_instance_analysis_changelog` (`analysis_timestamp`),
  KEY `instance_timestamp_idx` (`hostname`,`port`,`analysis_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_binlog_files_history` (
  `history_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `binary_log_file` varchar(128) NOT NULL,
  `binary_log_pos` bigint(20) unsigned NOT NULL,
  `first_seen` timestamp NOT NULL DEFAULT current_timestamp(),
  `last_seen` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  PRIMARY KEY (`history_id`),
  UNIQUE KEY `hostname_port_file_idx_database_instance_binlog_files_history` (`hostname`,`port`,`binary_log_file`),
  KEY `last_seen_idx_database_instance_binlog_files_history` (`last_seen`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_coordinates_history` (
  `history_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `recorded_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  `last_seen` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  `binary_log_file` varchar(128) NOT NULL,
  `binary_log_pos` bigint(20) unsigned NOT NULL,
  `relay_log_file` varchar(128) NOT NULL,
  `relay_log_pos` bigint(20) unsigned NOT NULL,
  PRIMARY KEY (`history_id`),
  KEY `hostname_port_recorded_idx_database_instance_coordinates_history` (`hostname`,`port`,`recorded_timestamp`),
  KEY `recorded_timestmp_idx_database_instance_coordinates_history` (`recorded_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_downtime` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `downtime_active` tinyint(4) DEFAULT NULL,
  `begin_timestamp` timestamp NULL DEFAULT current_timestamp(),
  `end_timestamp` timestamp NULL DEFAULT NULL,
  `owner` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `reason` text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  PRIMARY KEY (`hostname`,`port`),
  KEY `end_timestamp_idx_database_instance_downtime` (`end_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
INSERT INTO `database_instance_downtime` VALUES ('db3.example',3306,1,'2026-12-20 15:34:39','2037-03-27 15:34:39','ops','disk');
CREATE TABLE `database_instance_last_analysis` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `analysis_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  `analysis` varchar(128) NOT NULL,
  PRIMARY KEY (`hostname`,`port`),
  KEY `analysis_timestamp_idx_database_instance_last_analysis` (`analysis_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_long_running_queries` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `process_id` bigint(20) NOT NULL,
  `process_started_at` timestamp NOT NULL DEFAULT current_timestamp(),
  `process_user` varchar(16) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `process_host` varchar(128) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `process_db` varchar(128) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `process_command` varchar(16) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `process_time_seconds` int(11) NOT NULL,
  `process_state` varchar(128) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `process_info` varchar(1024) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  PRIMARY KEY (`hostname`,`port`,`process_id`),
  KEY `process_started_at_idx_database_instance_long_running_queries` (`process_started_at`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_maintenance` (
  `database_instance_maintenance_id` int(10) unsigned NOT NULL AUTO_INCREMENT,
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `maintenance_active` tinyint(4) DEFAULT NULL,
  `begin_timestamp` timestamp NULL DEFAULT NULL,
  `end_timestamp` timestamp NULL DEFAULT NULL,
  `owner` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `reason` text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `processing_node_hostname` varchar(128) NOT NULL,
  `processing_node_token` varchar(128) NOT NULL,
  `explicitly_bounded` tinyint(3) unsigned NOT NULL,
  PRIMARY KEY (`database_instance_maintenance_id`),
  UNIQUE KEY `maintenance_uidx_database_instance_maintenance` (`maintenance_active`,`hostname`,`port`),
  KEY `active_end_timestamp_idx` (`maintenance_active`,`end_timestamp`),
  KEY `active_timestamp_idx` (`maintenance_active`,`begin_timestamp`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
INSERT INTO `database_instance_maintenance` VALUES (1,'db2.example',3306,1,'2026-12-20 15:34:40','2037-03-27 15:34:40','ops','upgrade','','',1);
CREATE TABLE `database_instance_peer_analysis` (
  `peer` varchar(128) NOT NULL,
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `analysis_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  `analysis` varchar(128) NOT NULL,
  PRIMARY KEY (`peer`,`hostname`,`port`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_pool` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `pool` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `registered_at` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  PRIMARY KEY (`hostname`,`port`,`pool`),
  KEY `pool_idx_database_instance_pool` (`pool`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_recent_relaylog_history` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `current_relay_log_file` varchar(128) NOT NULL,
  `current_relay_log_pos` bigint(20) unsigned NOT NULL,
  `current_seen` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  `prev_relay_log_file` varchar(128) NOT NULL,
  `prev_relay_log_pos` bigint(20) unsigned NOT NULL,
  `prev_seen` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  PRIMARY KEY (`hostname`,`port`),
  KEY `current_seen_idx_database_instance_recent_relaylog_history` (`current_seen`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_stale_binlog_coordinates` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `binary_log_file` varchar(128) NOT NULL,
  `binary_log_pos` bigint(20) unsigned NOT NULL,
  `first_seen` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`hostname`,`port`),
  KEY `first_seen_idx_database_instance_stale_binlog_coordinates` (`first_seen`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_tags` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `tag_name` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `tag_value` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `last_updated` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`hostname`,`port`,`tag_name`),
  KEY `tag_name_idx_database_instance_tags` (`tag_name`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
INSERT INTO `database_instance_tags` VALUES ('db2.example',3306,'rack','7','2026-12-20 15:34:40');
CREATE TABLE `database_instance_tls` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `required` tinyint(3) unsigned NOT NULL DEFAULT 0,
  PRIMARY KEY (`hostname`,`port`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `database_instance_topology_history` (
  `snapshot_unix_timestamp` int(10) unsigned NOT NULL,
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `master_host` varchar(128) NOT NULL,
  `master_port` smallint(5) unsigned NOT NULL,
  `cluster_name` tinytext NOT NULL,
  `version` varchar(128) NOT NULL,
  PRIMARY KEY (`snapshot_unix_timestamp`,`hostname`,`port`),
  KEY `cluster_name_idx_database_instance_topology_history` (`snapshot_unix_timestamp`,`cluster_name`(128))
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `global_recovery_disable` (
  `disable_recovery` tinyint(3) unsigned NOT NULL,
  PRIMARY KEY (`disable_recovery`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `host_agent` (
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `token` varchar(128) NOT NULL,
  `last_submitted` timestamp NOT NULL DEFAULT current_timestamp(),
  `last_checked` timestamp NULL DEFAULT NULL,
  `last_seen` timestamp NULL DEFAULT NULL,
  `mysql_port` smallint(5) unsigned DEFAULT NULL,
  `count_mysql_snapshots` smallint(5) unsigned NOT NULL,
  PRIMARY KEY (`hostname`),
  KEY `last_checked_idx_host_agent` (`last_checked`),
  KEY `last_seen_idx_host_agent` (`last_seen`),
  KEY `last_submitted_idx_host_agent` (`last_submitted`),
  KEY `token_idx_host_agent` (`token`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `host_attributes` (
  `hostname` varchar(128) NOT NULL,
  `attribute_name` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `attribute_value` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `submit_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  `expire_timestamp` timestamp NULL DEFAULT NULL,
  PRIMARY KEY (`hostname`,`attribute_name`),
  KEY `attribute_name_idx_host_attributes` (`attribute_name`),
  KEY `attribute_value_idx_host_attributes` (`attribute_value`),
  KEY `expire_timestamp_idx_host_attributes` (`expire_timestamp`),
  KEY `submit_timestamp_idx_host_attributes` (`submit_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `hostname_ips` (
  `hostname` varchar(128) NOT NULL,
  `ipv4` varchar(128) NOT NULL,
  `ipv6` varchar(128) NOT NULL,
  `last_updated` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`hostname`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `hostname_resolve` (
  `hostname` varchar(128) NOT NULL,
  `resolved_hostname` varchar(128) NOT NULL,
  `resolved_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`hostname`),
  KEY `resolved_timestamp_idx_hostname_resolve` (`resolved_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `hostname_resolve_history` (
  `resolved_hostname` varchar(128) NOT NULL,
  `hostname` varchar(128) NOT NULL,
  `resolved_timestamp` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`resolved_hostname`),
  KEY `hostname_idx_hostname_resolve_history` (`hostname`),
  KEY `resolved_timestamp_idx_hostname_resolve_history` (`resolved_timestamp`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `hostname_unresolve` (
  `hostname` varchar(128) NOT NULL,
  `unresolved_hostname` varchar(128) NOT NULL,
  `last_registered` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`hostname`),
  KEY `last_registered_idx` (`last_registered`),
  KEY `unresolved_hostname_idx_hostname_unresolve` (`unresolved_hostname`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `hostname_unresolve_history` (
  `unresolved_hostname` varchar(128) NOT NULL,
  `hostname` varchar(128) NOT NULL,
  `last_registered` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`unresolved_hostname`),
  KEY `hostname_idx_hostname_unresolve_history` (`hostname`),
  KEY `last_registered_idx_hostname_unresolve_history` (`last_registered`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `kv_store` (
  `store_key` varchar(255) NOT NULL,
  `store_value` text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `last_updated` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`store_key`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `master_position_equivalence` (
  `equivalence_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `master1_hostname` varchar(128) NOT NULL,
  `master1_port` smallint(5) unsigned NOT NULL,
  `master1_binary_log_file` varchar(128) NOT NULL,
  `master1_binary_log_pos` bigint(20) unsigned NOT NULL,
  `master2_hostname` varchar(128) NOT NULL,
  `master2_port` smallint(5) unsigned NOT NULL,
  `master2_binary_log_file` varchar(128) NOT NULL,
  `master2_binary_log_pos` bigint(20) unsigned NOT NULL,
  `last_suggested` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`equivalence_id`),
  UNIQUE KEY `equivalence_uidx_master_position_equivalence` (`master1_hostname`,`master1_port`,`master1_binary_log_file`,`master1_binary_log_pos`,`master2_hostname`,`master2_port`),
  KEY `last_suggested_idx_master_position_equivalence` (`last_suggested`),
  KEY `master2_idx_master_position_equivalence` (`master2_hostname`,`master2_port`,`master2_binary_log_file`,`master2_binary_log_pos`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `node_health` (
  `hostname` varchar(128) NOT NULL,
  `token` varchar(128) NOT NULL,
  `last_seen_active` timestamp NOT NULL DEFAULT current_timestamp(),
  `extra_info` varchar(128) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `command` varchar(128) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `app_version` varchar(64) NOT NULL DEFAULT '',
  `first_seen_active` timestamp NOT NULL DEFAULT '1971-01-01 00:00:00',
  `db_backend` varchar(255) NOT NULL DEFAULT '',
  `incrementing_indicator` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`hostname`,`token`),
  KEY `last_seen_active_idx` (`last_seen_active`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `node_health_history` (
  `history_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `hostname` varchar(128) NOT NULL,
  `token` varchar(128) NOT NULL,
  `first_seen_active` timestamp NOT NULL,
  `extra_info` varchar(128) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `command` varchar(128) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `app_version` varchar(64) NOT NULL DEFAULT '',
  PRIMARY KEY (`history_id`),
  UNIQUE KEY `hostname_token_idx_node_health_history` (`hostname`,`token`),
  KEY `first_seen_active_idx_node_health_history` (`first_seen_active`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `orchestrator_db_deployments` (
  `deployed_version` varchar(128) NOT NULL,
  `deployed_timestamp` timestamp NOT NULL,
  PRIMARY KEY (`deployed_version`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `orchestrator_metadata` (
  `anchor` tinyint(3) unsigned NOT NULL,
  `last_deployed_version` varchar(128) NOT NULL,
  `last_deployed_timestamp` timestamp NOT NULL,
  PRIMARY KEY (`anchor`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `raft_log` (
  `log_index` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `term` bigint(20) NOT NULL,
  `log_type` int(11) NOT NULL,
  `data` blob NOT NULL,
  PRIMARY KEY (`log_index`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `raft_snapshot` (
  `snapshot_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `snapshot_name` varchar(128) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `snapshot_meta` varchar(4096) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  `created_at` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`snapshot_id`),
  UNIQUE KEY `snapshot_name_uidx_raft_snapshot` (`snapshot_name`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `raft_store` (
  `store_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `store_key` varbinary(512) NOT NULL,
  `store_value` blob NOT NULL,
  PRIMARY KEY (`store_id`),
  KEY `store_key_idx_raft_store` (`store_key`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `topology_failure_detection` (
  `detection_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `in_active_period` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `start_active_period` timestamp NOT NULL DEFAULT current_timestamp(),
  `end_active_period_unixtime` int(10) unsigned NOT NULL,
  `processing_node_hostname` varchar(128) NOT NULL,
  `processcing_node_token` varchar(128) NOT NULL,
  `analysis` varchar(128) NOT NULL,
  `cluster_name` varchar(128) NOT NULL,
  `cluster_alias` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `count_affected_slaves` int(10) unsigned NOT NULL,
  `slave_hosts` text NOT NULL,
  `is_actionable` tinyint(4) NOT NULL DEFAULT 0,
  PRIMARY KEY (`detection_id`),
  UNIQUE KEY `host_port_active_recoverable_uidx_topology_failure_detection` (`hostname`,`port`,`in_active_period`,`end_active_period_unixtime`,`is_actionable`),
  KEY `in_active_start_period_idx_topology_failure_detection` (`in_active_period`,`start_active_period`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `topology_recovery` (
  `recovery_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `hostname` varchar(128) NOT NULL,
  `port` smallint(5) unsigned NOT NULL,
  `in_active_period` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `start_active_period` timestamp NOT NULL DEFAULT current_timestamp(),
  `end_active_period_unixtime` int(10) unsigned DEFAULT NULL,
  `end_recovery` timestamp NULL DEFAULT NULL,
  `processing_node_hostname` varchar(128) NOT NULL,
  `processcing_node_token` varchar(128) NOT NULL,
  `is_successful` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `successor_hostname` varchar(128) DEFAULT NULL,
  `successor_port` smallint(5) unsigned DEFAULT NULL,
  `analysis` varchar(128) NOT NULL,
  `cluster_name` varchar(128) NOT NULL,
  `cluster_alias` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `count_affected_slaves` int(10) unsigned NOT NULL,
  `slave_hosts` text NOT NULL,
  `participating_instances` text NOT NULL,
  `lost_slaves` text NOT NULL,
  `all_errors` text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `acknowledged` tinyint(3) unsigned NOT NULL DEFAULT 0,
  `acknowledged_at` timestamp NULL DEFAULT NULL,
  `acknowledged_by` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `acknowledge_comment` text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `last_detection_id` bigint(20) unsigned NOT NULL,
  `successor_alias` varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,
  `uid` varchar(128) NOT NULL,
  PRIMARY KEY (`recovery_id`),
  UNIQUE KEY `hostname_port_active_period_uidx_topology_recovery` (`hostname`,`port`,`in_active_period`,`end_active_period_unixtime`),
  KEY `acknowledged_idx` (`acknowledged`,`acknowledged_at`),
  KEY `cluster_name_in_active_idx` (`cluster_name`,`in_active_period`),
  KEY `end_recovery_idx` (`end_recovery`),
  KEY `in_active_start_period_idx_topology_recovery` (`in_active_period`,`start_active_period`),
  KEY `last_detection_idx` (`last_detection_id`),
  KEY `start_active_period_idx_topology_recovery` (`start_active_period`),
  KEY `uid_idx_topology_recovery` (`uid`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
CREATE TABLE `topology_recovery_steps` (
  `recovery_step_id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `recovery_uid` varchar(128) NOT NULL,
  `audit_at` timestamp NOT NULL DEFAULT current_timestamp(),
  `message` text CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci NOT NULL,
  PRIMARY KEY (`recovery_step_id`),
  KEY `recovery_uid_idx_topology_recovery_steps` (`recovery_uid`)
) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_general_ci;
