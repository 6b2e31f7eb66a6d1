# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait for the raft group
  ansible.builtin.import_tasks: healthy.yml

- name: Print HAProxy's sections, once Baton has discovered the clusters
  ansible.builtin.command: baton proxy haproxy
  register: baton_sections
  until: >- # a seed may be down for good
    baton_sections.rc == 0
    and (baton_servers.DiscoverySeeds is subset(baton_sections.stdout.split()) or baton_sections.attempts > 10)
  retries: 60
  delay: 1
  changed_when: false

- name: Configure HAProxy
  ansible.builtin.import_tasks: haproxy.yml

- name: Wait until every proxy leads to the masters
  ansible.builtin.uri:
    url: https://{{ inventory_hostname }}:3000/api/v2/masters
    url_username: "{{ baton_api_user }}"
    url_password: "{{ baton_api_password | string }}"
  register: baton_routes
  until: baton_routes.json | default({}) | baton_unrouted(baton_clusters, baton_down) == []
  retries: 60
  delay: 1

- name: Record the files that HAProxy has loaded
  ansible.builtin.shell: sha256sum /etc/haproxy/haproxy.cfg /etc/haproxy/baton.lua > {{ baton_state_path }}/haproxy.sha256
  when: baton_haproxy_state.stdout != 'started'
  changed_when: true
