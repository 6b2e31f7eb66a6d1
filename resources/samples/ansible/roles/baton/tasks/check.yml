# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A handler would forget the restart if the run is interrupted.
- name: Compare the node with the new files, and with those that it has loaded
  baton_shell:
    cmd: >-
      systemctl -q is-active baton || exit 2;
      cmp -s orchestrator.conf.json {{ baton_config_path }}
      {% for name in baton_contents %} && cmp -s {{ name }} /etc/baton/{{ name }} {% endfor %}
      && sha256sum --status --check {{ baton_state_path }}/baton.sha256 && systemctl -q is-enabled baton || exit 1
    files: "{{ baton_files | to_json }}"
  register: baton_comparison
  check_mode: false
  failed_when: baton_comparison.stdout is undefined

- name: Decide between a restart and a reload
  ansible.builtin.set_fact:
    baton_action: "{{ 'restart' if baton_restart_reasons or baton_comparison.rc == 2 else 'reload' if baton_comparison.rc else 'nothing' }}"
  changed_when: baton_restart_reasons | length > 0 or baton_comparison.rc != 0

- name: Check the files before any node gets them
  when: baton_action != 'nothing'
  check_mode: false
  vars:
    baton_configs:
      mysql: "{{ baton_work_account | combine(baton_work_config) }}"
      replication: "{{ baton_work_config | combine({'MySQLTopologyCredentialsConfigFile': baton_work_path ~ '/baton-replication.cnf'}) }}"
      node: "{{ baton_config }}"
  block:
    - name: Run baton config --check
      baton_shell:
        cmd: baton config --check node.json
        files: "{{ baton_contents | baton_work_files(baton_configs, baton_work_path) | to_json }}"

    - name: Check that the servers accept new passwords
      vars:
        baton_script: {check-logins: "{{ lookup('ansible.builtin.file', 'check-logins') }}"}
      baton_shell:
        cmd: bash check-logins {{ baton_servers.DiscoverySeeds | map('quote') | join(' ') }}
        files: "{{ baton_contents | combine(baton_script) | baton_work_files(baton_configs, baton_work_path) | to_json }}"
