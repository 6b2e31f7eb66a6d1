# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
baton_nodes: "{{ groups['baton'] }}"
baton_removed_clusters: []
baton_removed_servers: []
baton_binlog_packages: []
baton_tls_directory: "{{ inventory_dir }}/tls"
baton_ssh_user: ""
baton_ssh_directory: "{{ inventory_dir }}/ssh"
baton_backup: ""
baton_logins: {}
baton_api_user: dba
baton_admin_user: admin
baton_admin_password: ""
baton_mysql_user: baton
baton_mysql_previous_password: ""
baton_replication_user: baton_repl
baton_settings: {}
