# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create Baton's accounts, and find the servers of {{ baton_name }}
  vars:
    baton_cluster: "{{ dict(baton_clusters | map(attribute='name') | map('string') | zip(baton_clusters))[baton_name] }}"
    baton_password: "{{ baton_cluster.admin_password | default(baton_admin_password) | string }}"
    baton_admin: -admin-user {{ baton_cluster.admin_user | default(baton_admin_user) | quote }} -admin-password-file admin
    baton_login: {MySQLTopologyUser: "{{ baton_mysql_user }}", MySQLTopologyPassword: "{{ baton_mysql_password | string }}"}
    baton_configs:
      init: "{{ baton_work_config | combine(baton_servers, baton_login) }}"
  baton_shell:
    cmd: >-
      baton init -config init.json -yes -alias {{ baton_name }} -i {{ baton_cluster.server | quote }}
      -durability {{ baton_cluster.durability | default('lossless') }} {{ baton_admin if baton_password else '' }} >&2;
      cp init.json found.json;
      {% if baton_cluster.prepare | default(false) | bool and not baton_backup %}
      baton prepare {{ baton_name }} -config init.json -yes {{ baton_admin }}
      -observe {{ baton_cluster.observe | default('1m') | quote }} >&2 || [ $? = 5 ];
      {% endif %}
      cat found.json
    files: "{{ baton_contents | combine({'admin': baton_password | string}) | baton_work_files(baton_configs, baton_work_path) | to_json }}"
  register: baton_found
  changed_when: true
  failed_when: false
  no_log: true # the configuration has a password

- name: Show what Baton has done to {{ baton_name }}
  ansible.builtin.debug:
    msg: "{{ baton_found.stderr_lines | default([baton_found.msg | default('')]) }}"
  failed_when: baton_found.rc != 0

- name: Note the servers of {{ baton_name }}
  ansible.builtin.set_fact:
    baton_servers: "{{ [baton_found.stdout | baton_read] | baton_known_servers([], []) }}"
