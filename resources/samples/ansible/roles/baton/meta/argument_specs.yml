# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Builds the layout of the manual's page production.md
    options:
      baton_package:
        type: path
        required: true
        description: The file baton_VERSION_ARCHITECTURE.deb on the control machine.
      baton_nodes:
        type: list
        elements: str
        description: The nodes' inventory names, which are also their names in DNS and in their certificates.
      baton_clusters:
        type: list
        elements: dict
        required: true
        description: The clusters that Baton fails over and HAProxy routes.
        options:
          name: {type: str, required: true, description: The cluster's alias.}
          server: {type: str, required: true, description: "Any of its servers, as host:port. Used only to add the cluster."}
          writer_port: {type: int, required: true, description: HAProxy's port for the master.}
          reader_port: {type: int, required: true, description: HAProxy's port for the replicas.}
          durability: {type: str, choices: [lossless, strict, unmanaged], description: The policy. The default is lossless.}
          failure_domain: {type: str, choices: [server, host, environment], description: DurabilityFailureDomain. The default is host.}
          prepare: {type: bool, description: Runs baton prepare when the cluster is added. The default is false.}
          observe: {type: str, description: How long baton prepare watches for statements that GTID forbids. The default is 1m.}
          admin_user: {type: str, description: Replaces baton_admin_user.}
          admin_password: {type: str, description: Replaces baton_admin_password.}
      baton_removed_clusters:
        type: list
        elements: str
        description: The names of clusters whose routes and failover are to be removed.
      baton_removed_servers:
        type: list
        elements: str
        description: Servers, as host:port, that have left the cluster in which the role found them.
      baton_tls_directory:
        type: path
        description: Has ca.pem, and NODE.pem and NODE.key for each node. Files may be encrypted with ansible-vault.
      baton_binlog_packages: {type: list, elements: str, description: The packages that have mariadb-binlog or mysqlbinlog.}
      baton_ssh_user: {type: str, description: The account with which hooks log in to the database hosts. Without it the role installs no SSH key.}
      baton_ssh_directory:
        type: path
        description: Has that account's private key as `key`, and the database hosts' keys as `known_hosts`.
      baton_backup: {type: path, description: A backup on the control machine from which to restore empty nodes. Give it with -e for one run.}
      baton_logins: {type: dict, description: Each person's name and password hash. The login readonly can only read.}
      baton_api_user: {type: str, description: The login of the role and of `sudo baton`.}
      baton_api_password: {type: str, required: true, description: Its password.}
      baton_admin_user: {type: str, description: The MySQL administrator who creates Baton's accounts in a new cluster.}
      baton_admin_password: {type: str, description: That password. It stays on no node. If it is empty the accounts must exist.}
      baton_mysql_user: {type: str, description: Baton's account on the servers.}
      baton_mysql_password: {type: str, required: true, description: Its password.}
      baton_mysql_previous_password: {type: str, description: The password that servers still have while you change it.}
      baton_replication_user: {type: str, description: The account with which an old master replicates.}
      baton_replication_password: {type: str, required: true, description: Its password of at most 32 characters.}
      baton_webhooks: {type: list, elements: dict, required: true, description: The entries of the key Webhooks.}
      baton_settings: {type: dict, description: More keys of Baton's configuration. They replace those of the role.}
