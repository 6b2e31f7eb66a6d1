# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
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

- name: Read HAProxy's configuration
  ansible.builtin.slurp:
    src: /etc/haproxy/haproxy.cfg
  register: baton_haproxy_file
  no_log: true

- name: Replace the sections in HAProxy's configuration
  vars:
    baton_all_files: "{{ baton_up | map('extract', hostvars, 'baton_earlier_haproxy') | list + [baton_haproxy_file.content | b64decode] }}"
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
