# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the SSH key and the known hosts
  ansible.builtin.copy:
    src: "{{ baton_ssh_directory }}/{{ item }}"
    dest: /etc/baton/ssh-{{ item }}
    owner: root
    group: baton
    mode: "0640"
  loop: [key, known_hosts]
  diff: false
  when: baton_ssh_user | length > 0

- name: Make the user baton use them
  ansible.builtin.copy:
    content: |
      # Written by the Ansible role baton.
      Match localuser baton
        User {{ baton_ssh_user }}
        IdentityFile /etc/baton/ssh-key
        GlobalKnownHostsFile /etc/baton/ssh-known_hosts /etc/ssh/ssh_known_hosts
    dest: /etc/ssh/ssh_config.d/baton-ansible.conf
    mode: "0644"
  when: baton_ssh_user | length > 0

- name: Remove a key that the inventory no longer has # noqa: deprecated-command-syntax
  ansible.builtin.command:
    cmd: rm -f /etc/baton/ssh-key /etc/baton/ssh-known_hosts /etc/ssh/ssh_config.d/baton-ansible.conf
    removes: /etc/ssh/ssh_config.d/baton-ansible.conf
  when: baton_ssh_user | length == 0
