# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the configuration, certificates and passwords
  ansible.builtin.copy:
    content: "{{ baton_files[item] | string }}"
    dest: "{{ '/etc/baton/' ~ item if item in baton_contents else baton_config_path }}"
    follow: true
    backup: "{{ baton_installed.get('#') != baton_node_keys['#'] }}"
    owner: root
    group: baton
    mode: "0640"
  loop: "{{ baton_files | list }}"
  diff: false
  no_log: true
