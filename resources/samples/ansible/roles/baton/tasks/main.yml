# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Reach the node
  ansible.builtin.ping:
  register: baton_reached
  ignore_unreachable: true
  any_errors_fatal: false

- name: Go on without a host that is down
  ansible.builtin.meta: end_host
  when: inventory_hostname in baton_down and baton_down | length < baton_nodes | length

# With `always` or `rescue`, the other nodes would go on after an error.
- name: Build the site, and stop at the first error on any node
  any_errors_fatal: true
  module_defaults:
    ansible.builtin.uri:
      ca_path: /etc/baton/ca.pem
      force_basic_auth: true
      use_proxy: false
  block:
    - name: Read the nodes' state
      ansible.builtin.import_tasks: read.yml
    - name: Install what is missing
      ansible.builtin.import_tasks: install.yml
    - name: Add clusters
      ansible.builtin.import_tasks: clusters.yml
    - name: Check the new configuration
      ansible.builtin.import_tasks: check.yml
    - name: Let the hooks log in to the database hosts
      ansible.builtin.import_tasks: ssh.yml
    - name: Restore a backup
      ansible.builtin.import_tasks: restore.yml
      when: baton_backup | length > 0 and not ansible_check_mode
    - name: Add HAProxy's sections before Baton needs them
      ansible.builtin.import_tasks: sections.yml
      when: baton_bound.HAProxyWriterPorts | length < baton_clusters | length and not ansible_check_mode
    - name: Reload Baton where that is enough
      ansible.builtin.import_tasks: reload.yml
      when: baton_action == 'reload' and not ansible_check_mode
    - name: Restart Baton, one node at a time, or a new group at once
      vars:
        baton_restarting: "{{ baton_order | zip(baton_order | map('extract', hostvars, 'baton_action')) | selectattr(1, 'eq', 'restart') | map('first') }}"
      ansible.builtin.include_tasks:
        file: node.yml
        apply: # on the include itself, this condition would sort the turns by the inventory
          when: inventory_hostname in baton_turn and ansible_play_hosts | length == baton_up | length
          any_errors_fatal: true
      # A node that waits five seconds for the others reports that it has no quorum.
      loop: "{{ baton_restarting | batch(1 if baton_group else baton_nodes | length) }}"
      loop_control:
        loop_var: baton_turn
      when: not ansible_check_mode
    - name: Update the proxies
      ansible.builtin.import_tasks: proxies.yml
      when: not ansible_check_mode
    - name: Check the result
      ansible.builtin.import_tasks: result.yml
      when: not ansible_check_mode
