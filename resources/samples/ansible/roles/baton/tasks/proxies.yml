# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait for the raft group
  ansible.builtin.import_tasks: healthy.yml

- name: Create the directory in which HAProxy keeps the masters
  ansible.builtin.file:
    path: /var/lib/haproxy/baton
    state: directory
    owner: haproxy
    mode: "0755"

- name: Install baton.lua
  ansible.builtin.copy:
    src: /usr/share/baton/samples/haproxy/baton.lua
    remote_src: true
    dest: /etc/haproxy/baton.lua
    mode: "0644"

- name: Give Baton the master socket
  ansible.builtin.lineinfile:
    path: /etc/default/haproxy
    regexp: ^EXTRAOPTS=
    line: EXTRAOPTS="-S {{ baton_socket_path }},mode,660,group,baton"

- name: Print HAProxy's sections, once Baton has discovered the clusters
  ansible.builtin.command: baton proxy haproxy
  register: baton_sections
  until: >- # a seed may be down for good
    baton_sections.rc == 0
    and (baton_servers.DiscoverySeeds is subset(baton_sections.stdout.split()) or baton_sections.attempts > 10)
  retries: 60
  delay: 1
  changed_when: false

- name: Read HAProxy's configuration
  ansible.builtin.slurp:
    src: /etc/haproxy/haproxy.cfg
  register: baton_haproxy_file
  no_log: true

- name: Replace the sections in HAProxy's configuration
  vars:
    baton_all_files: "{{ baton_nodes | map('extract', hostvars, ['baton_haproxy_file', 'content']) | map('b64decode') | list }}"
    baton_text: "{{ baton_haproxy_file.content | b64decode | baton_haproxy_config(baton_sections.stdout, baton_all_files) }}"
    baton_shared: "{{ baton_text | baton_shared_ports(baton_clusters) }}"
  block:
    - name: Check that no other section has a cluster's port
      ansible.builtin.assert:
        that: baton_shared == []
        fail_msg: Another section of /etc/haproxy/haproxy.cfg listens on port {{ baton_shared | join(', ') }}.
        quiet: true

    - name: Write HAProxy's configuration # noqa: risky-file-permissions
      ansible.builtin.copy:
        content: "{{ baton_text }}"
        dest: /etc/haproxy/haproxy.cfg
        backup: true
        validate: /usr/sbin/haproxy -c -f %s

- name: Find out whether HAProxy has loaded these files
  ansible.builtin.shell: >-
    if ! systemctl -q is-active haproxy || [ "$(stat -c %G {{ baton_socket_path }})" != baton ]; then echo restarted;
    elif sha256sum --status --check {{ baton_state_path }}/haproxy.sha256; then echo started; else echo reloaded; fi
  register: baton_haproxy_state
  changed_when: false

- name: Reload HAProxy, or restart it for the master socket
  ansible.builtin.systemd:
    name: haproxy
    state: "{{ baton_haproxy_state.stdout }}"
    enabled: true
  throttle: 1

- name: Wait until every proxy leads to the masters
  ansible.builtin.uri:
    url: https://{{ inventory_hostname }}:3000/api/v2/masters
    url_username: "{{ baton_api_user }}"
    url_password: "{{ baton_api_password | string }}"
  register: baton_routes
  until: baton_routes.json | default({}) | baton_unrouted(baton_clusters) == []
  retries: 60
  delay: 1

- name: Record the files that HAProxy has loaded
  ansible.builtin.shell: sha256sum /etc/haproxy/haproxy.cfg /etc/haproxy/baton.lua > {{ baton_state_path }}/haproxy.sha256
  when: baton_haproxy_state.stdout != 'started'
  changed_when: true

- name: Run baton status
  ansible.builtin.command: baton status
  when: inventory_hostname == baton_nodes[0]
  register: baton_status
  changed_when: false
  failed_when: baton_status.rc not in [0, 1]

- name: Show the clusters
  ansible.builtin.debug:
    var: baton_status.stdout_lines
  when: inventory_hostname == baton_nodes[0]
