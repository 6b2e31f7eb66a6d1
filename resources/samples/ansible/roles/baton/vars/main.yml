# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
baton_config_path: /etc/orchestrator.conf.json
baton_state_path: /var/lib/baton-ansible
baton_work_path: /run/baton-ansible
baton_package_path: "{{ baton_state_path }}/baton.deb"
baton_socket_path: /run/haproxy-master.sock

baton_down: "{{ baton_nodes | zip(baton_nodes | map('extract', hostvars)) | selectattr('1.baton_reached.unreachable', 'defined') | map('first') }}"
baton_up: "{{ baton_nodes | reject('in', baton_down) }}"
baton_bound: "{{ baton_earlier_haproxy | baton_bound_ports(baton_clusters) }}"

baton_server_keys:
  BackendDB: sqlite
  MySQLHostnameResolveMethod: none
  DiscoverByShowSlaveHosts: true
  MySQLTopologyForbidClearTextPassword: true

baton_node_keys:
  "#": Written by the Ansible role baton. Change the inventory, not this file.
  SQLite3DataFile: /var/lib/baton/baton.sqlite3
  ListenAddress: ":3000"
  HTTPAdvertise: https://{{ inventory_hostname }}:3000
  AuthenticationMethod: basic
  HTTPAuthUser: "{{ baton_api_user | string }}"
  HTTPAuthPassword: "{{ baton_api_password | string }}"
  UseSSL: true
  SSLCAFile: /etc/baton/ca.pem
  SSLCertFile: /etc/baton/node.pem
  SSLPrivateKeyFile: /etc/baton/node.key
  RaftEnabled: true
  RaftDataDir: /var/lib/baton
  RaftBind: 0.0.0.0
  RaftAdvertise: "{{ inventory_hostname }}"
  RaftNodes: "{{ baton_nodes | sort }}"
  AuditLogFile: /var/log/baton/audit.log
  Webhooks: "{{ baton_webhooks }}"
  mysqlTopologyCredentials:
    - user: "{{ baton_mysql_user }}"
      passwordFile: /etc/baton/mysql-password
  ReplicationCredentialsConfigFile: /etc/baton/baton-replication.cnf
  RejoinOldMaster: true
  RequireSavedTransactions: true
  HAProxyRuntimeSockets: ["{{ baton_socket_path }}"]
  HAProxyAgentAddress: ":9200"
  HAProxyHoldTraffic: true
  PublishReaders: true

baton_login_keys: "{{ {'HTTPAuthFile': '/etc/baton/logins'} if baton_logins else {} }}"
baton_config: "{{ baton_server_keys | combine(baton_node_keys, baton_login_keys, baton_clusters | baton_cluster_keys, baton_servers, baton_settings) }}"

baton_read_at_start: {the package: "{{ baton_package_copy.checksum | default('') }}", ca.pem: "{{ baton_contents['ca.pem'] }}"}
baton_wanted_start: "{{ baton_config | combine(baton_read_at_start) | baton_digests }}"
baton_restart_reasons: "{{ baton_wanted_start | baton_changes_at_start(baton_started, baton_installed, baton_manual.stdout | default('')) }}"
baton_record_files: >-
  sha256sum {{ baton_config_path }} /etc/baton/{{ baton_contents | join(' /etc/baton/') }} > {{ baton_state_path }}/baton.sha256

# For commands that must not touch a node's own files.
baton_work_keys:
  BackendDB: sqlite
  SQLite3DataFile: ":memory:"
  ReplicationCredentialsConfigFile: "{{ baton_work_path }}/baton-replication.cnf"
baton_work_account: {mysqlTopologyCredentials: [{user: "{{ baton_mysql_user }}", passwordFile: "{{ baton_work_path }}/mysql-password"}]}
baton_work_config: "{{ baton_server_keys | combine(baton_settings | baton_connection_keys, baton_work_keys) }}"

# The other files in /etc/baton.
baton_contents: "{{ baton_required_contents | combine({'logins': baton_logins | baton_htpasswd} if baton_logins else {}) }}"
baton_files: "{{ baton_contents | combine({'orchestrator.conf.json': baton_config | to_nice_json(indent=2) ~ '\n'}) }}"
baton_required_contents:
  ca.pem: "{{ lookup('ansible.builtin.file', baton_tls_directory ~ '/ca.pem') }}\n"
  node.pem: "{{ lookup('ansible.builtin.file', baton_tls_directory ~ '/' ~ inventory_hostname ~ '.pem') }}\n"
  node.key: "{{ lookup('ansible.builtin.file', baton_tls_directory ~ '/' ~ inventory_hostname ~ '.key') }}\n"
  mysql-password: "{{ [baton_mysql_password, baton_mysql_previous_password] | map('string') | select | join('\n') }}\n"
  baton-replication.cnf: "{{ baton_replication_user | baton_option_file(baton_replication_password) }}"
