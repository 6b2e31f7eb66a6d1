# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the other nodes are healthy
  when: baton_is_healthy
  ansible.builtin.uri:
    url: https://{{ item }}:3000/api/raft-health
    url_username: "{{ hostvars[item].baton_installed.HTTPAuthUser | default('') }}"
    url_password: "{{ hostvars[item].baton_installed.HTTPAuthPassword | default('') }}"
  loop: "{{ baton_nodes | difference([inventory_hostname]) }}"
  register: baton_others
  until: baton_others.status == 200
  retries: 10
  delay: 1

- name: Install or upgrade Baton
  ansible.builtin.apt:
    deb: "{{ baton_package_path }}"
    policy_rc_d: 101
    install_recommends: false

- name: Install the files
  ansible.builtin.import_tasks: files.yml

- name: Change the group before a new node starts, so that it has a quorum at once
  when: baton_group | length > 0
  vars:
    baton_leader: "{{ baton_order | last }}"
  module_defaults:
    ansible.builtin.uri:
      ca_path: /etc/baton/ca.pem
      force_basic_auth: true
      use_proxy: false
      method: POST
      url_username: "{{ hostvars[baton_leader].baton_installed.HTTPAuthUser }}"
      url_password: "{{ hostvars[baton_leader].baton_installed.HTTPAuthPassword }}"
  block:
    - name: Remove the members that the inventory lacks
      ansible.builtin.uri:
        url: https://{{ baton_leader }}:3000/api/raft-remove-peer/{{ item }}
      loop: "{{ baton_group | difference(baton_nodes) if inventory_hostname == baton_order | first else [] }}"
      register: baton_removal
      until: baton_removal.status == 200
      retries: 5
      changed_when: true

    - name: Add this node
      ansible.builtin.uri:
        url: https://{{ baton_leader }}:3000/api/raft-add-peer/{{ inventory_hostname }}
        return_content: true
      when: inventory_hostname not in baton_group
      register: baton_addition
      failed_when: baton_addition.status != 200 and 'has not joined' not in baton_addition.content # the leader keeps trying
      changed_when: true

- name: Restart Baton
  ansible.builtin.systemd:
    name: baton
    state: restarted
    enabled: true

- name: Note the node's new login
  ansible.builtin.set_fact:
    baton_installed: "{{ baton_config }}"
  no_log: true

- name: Wait for this node before the next one
  ansible.builtin.import_tasks: healthy.yml
  when: baton_group | length > 0 # a new group forms only when all nodes run

- name: Record the files with which Baton has started
  ansible.builtin.shell: # noqa: command-instead-of-shell
    cmd: "{{ baton_record_files }} && cat > {{ baton_state_path }}/started.json"
    stdin: "{{ baton_wanted_start | to_json }}"
  changed_when: true
  no_log: true

# The old leader would report the proxies of the restarted nodes, which refuse a removed cluster, and those of changed members.
# A new member leads only until an old one can, because monitoring may not know it yet.
- name: Let a node with the new configuration lead
  ansible.builtin.uri:
    url: https://{{ item }}:3000/api/raft-yield/{{ inventory_hostname }}
    method: POST
    url_username: "{{ hostvars[item].baton_installed.HTTPAuthUser | default('') }}"
    url_password: "{{ hostvars[item].baton_installed.HTTPAuthPassword | default('') }}"
  loop: "{{ baton_up | difference([inventory_hostname]) }}"
  when:
    - baton_group | length > 0
    - baton_order[:baton_order.index(inventory_hostname)] | intersect(baton_group) == []
    - hostvars[baton_order | last].baton_installed | baton_has_other_routes(baton_config)
  failed_when: false # only the leader can, and not during a failover
