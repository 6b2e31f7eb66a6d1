# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Baton would report a proxy that lacks a cluster. No node may know that cluster yet, so its servers go into a temporary backend.
- name: Print HAProxy's sections for the servers that the role knows
  vars:
    baton_backend: {BackendDB: sqlite, SQLite3DataFile: "{{ baton_work_path }}/baton.sqlite3"}
    baton_listener:
      ListenAddress: 127.0.0.1:10009
      AuthenticationMethod: basic
      HTTPAuthUser: "{{ baton_api_user | string }}"
      HTTPAuthPassword: "{{ baton_api_password | string }}"
    baton_script: {print-sections: "{{ lookup('ansible.builtin.file', 'print-sections') }}"}
    baton_configs:
      discover: "{{ baton_work_account | combine(baton_work_config, baton_servers, baton_backend, baton_listener) }}"
      node: "{{ baton_config | combine(baton_backend) }}"
  baton_shell:
    cmd: bash print-sections {{ baton_servers.DiscoverySeeds | map('quote') | join(' ') }}
    files: "{{ baton_contents | combine(baton_script) | baton_work_files(baton_configs, baton_work_path) | to_json }}"
  register: baton_sections
  failed_when: false # a cluster may be down; its sections then come from the running nodes

- name: Configure HAProxy
  ansible.builtin.import_tasks: haproxy.yml
  when: baton_sections.rc == 0
