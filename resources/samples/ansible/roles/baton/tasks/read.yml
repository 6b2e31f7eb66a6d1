# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The next task would hide why the hosts are unreachable.
- name: Stop if no host can be reached
  ansible.builtin.ping:
  when: baton_up == []

- name: Read the configurations
  ansible.builtin.slurp:
    src: "{{ item }}"
  loop: ["{{ baton_config_path }}", /etc/haproxy/haproxy.cfg, "{{ baton_state_path }}/started.json"]
  register: baton_read_files
  failed_when: baton_read_files.content is undefined and 'not found' not in baton_read_files.msg
  no_log: true

- name: Parse the configurations
  ansible.builtin.set_fact:
    baton_installed: "{{ baton_read_files.results[0].content | default('') | b64decode | baton_read }}"
    baton_earlier_haproxy: "{{ baton_read_files.results[1].content | default('') | b64decode }}"
    baton_started: "{{ baton_read_files.results[2].content | default('') | b64decode | baton_read }}"
  no_log: true

- name: Check the inventory
  vars:
    baton_options: "{{ (lookup('ansible.builtin.file', role_path ~ '/meta/argument_specs.yml') | from_yaml).argument_specs.main.options | list }}"
    baton_problems: >-
      {{ baton_clusters | baton_inventory_problems(baton_bound | combine(baton_installed, recursive=true), baton_removed_clusters)
      + query('ansible.builtin.varnames', '^baton') | baton_misspellings(baton_options)
      + baton_api_password | baton_password_problems(baton_mysql_password, baton_replication_password)
      + baton_logins | baton_login_problems(baton_api_user)
      + ([] if baton_nodes | length >= 3 else ['The role needs three nodes or more.'])
      + ([] if baton_down | length * 2 < baton_nodes | length else ['The run needs most nodes, but cannot reach ' ~ baton_down | join(', ') ~ '.'])
      + ([] if ansible_play_batch | sort == baton_up | sort else ['The run must reach all nodes, without --limit or serial.']) }}
  ansible.builtin.assert:
    that: baton_problems == []
    fail_msg: "{{ baton_problems | join(' ') }}"
    quiet: true

- name: Ask the node for its state
  ansible.builtin.uri:
    url: https://{{ inventory_hostname }}:3000/api/{{ item }}
    url_username: "{{ baton_installed.HTTPAuthUser | default('') }}"
    url_password: "{{ baton_installed.HTTPAuthPassword | default('') }}"
  loop: [raft-health, raft-state, raft-peers]
  when: baton_installed.RaftEnabled | default(false)
  register: baton_state
  check_mode: false
  failed_when: false
  no_log: true

- name: Note the node's state
  vars:
    baton_responds: "{{ baton_state.results[0].status | default(0) == 200 }}"
  ansible.builtin.set_fact:
    baton_is_healthy: "{{ baton_responds }}"
    baton_members: "{{ baton_state.results[2].json if baton_responds else [] }}"
    baton_rank: ["{{ baton_responds }}", "{{ 'DiscoverySeeds' in baton_installed }}", "{{ baton_state.results[1].json | default('') == 'Leader' }}"]

- name: Put new and unhealthy nodes first, and the leader last
  ansible.builtin.set_fact:
    baton_order: "{{ baton_up | zip(baton_up | map('extract', hostvars, 'baton_rank')) | sort(attribute=1) | map('first') }}"
    baton_group: "{{ baton_up | map('extract', hostvars, 'baton_members') | flatten | map('regex_replace', ':10008$') | unique }}"
    baton_servers: "{{ baton_up | map('extract', hostvars, 'baton_installed') | baton_known_servers(baton_removed_clusters, baton_removed_servers) }}"

- name: Check that no setting made by hand is lost
  vars:
    baton_lost: "{{ baton_installed | baton_lost_keys(baton_config, baton_settings) }}"
  ansible.builtin.assert:
    that: baton_lost == []
    fail_msg: >-
      The role would drop or change these keys of {{ baton_config_path }}: {{ baton_lost | join(', ') }}.
      Give their values in baton_clusters, baton_webhooks or baton_settings, or remove them from that file.
    quiet: true

- name: Check that the certificates exist
  ansible.builtin.assert:
    that: (baton_tls_directory ~ '/' ~ item) is file
    fail_msg: "{{ baton_tls_directory }} lacks {{ item }}."
    quiet: true
  loop: [ca.pem, "{{ inventory_hostname }}.pem", "{{ inventory_hostname }}.key"]

- name: Check that the SSH key and the known hosts exist
  ansible.builtin.assert:
    that: (baton_ssh_directory ~ '/' ~ item) is file
    fail_msg: "{{ baton_ssh_directory }} lacks {{ item }}."
    quiet: true
  loop: [key, known_hosts]
  when: baton_ssh_user | length > 0

- name: Check that a restore would replace no data
  when: baton_backup | length > 0
  block:
    - name: Look for Baton's data
      ansible.builtin.find:
        paths: /var/lib/baton
        patterns: [baton-raft, baton.sqlite3]
        file_type: any
      register: baton_data

    - name: Refuse the restore on a node that has data
      ansible.builtin.assert:
        that: baton_data.matched == 0
        fail_msg: >-
          {{ inventory_hostname }} has data in /var/lib/baton. To keep it, run the playbook without baton_backup.
          To restore the backup, stop Baton on every node, and move that directory away.
        quiet: true
