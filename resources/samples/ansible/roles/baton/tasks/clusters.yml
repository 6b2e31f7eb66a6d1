# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Add the new clusters with baton init, on one node
  ansible.builtin.include_tasks:
    file: cluster.yml
    apply:
      when: inventory_hostname == baton_up[0]
      any_errors_fatal: true
  loop: "{{ baton_clusters | map(attribute='name') | map('string') | reject('in', baton_servers.ClusterNameToAlias.values()) }}"
  loop_control:
    loop_var: baton_name
  when: not ansible_check_mode

- name: Give every node the new servers
  ansible.builtin.set_fact:
    baton_servers: "{{ hostvars[baton_up[0]].baton_servers }}"
