# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the role's directory
  ansible.builtin.file:
    path: "{{ baton_state_path }}"
    state: directory
    mode: "0700"
  check_mode: false
  changed_when: false

- name: Copy Baton's package
  ansible.builtin.copy:
    src: "{{ baton_package }}"
    dest: "{{ baton_package_path }}"
    mode: "0644"
  register: baton_package_copy
  diff: false

- name: Ask Baton which keys a reload applies
  ansible.builtin.command: baton config --print-manual
  register: baton_manual
  check_mode: false
  changed_when: false
  failed_when: false # a new host has no Baton
  no_log: true # it is long

- name: Refuse a restart while a host is down
  ansible.builtin.assert:
    that: baton_restart_reasons == []
    fail_msg: >-
      Baton would have to be restarted for {{ baton_restart_reasons | join(', ') }}, which is not safe while
      {{ baton_down | join(', ') }} cannot be reached. Bring that host back or replace it, or leave this change for later.
    quiet: true
  when: baton_down | length > 0

- name: Install HAProxy and the other packages
  ansible.builtin.apt:
    name: "{{ ['haproxy', 'logrotate', 'openssl'] + (['openssh-client'] if baton_ssh_user else []) + baton_binlog_packages }}"
    cache_valid_time: 86400
    fail_on_autoremove: true
    install_recommends: false

- name: Look for Baton
  ansible.builtin.stat:
    path: /usr/bin/baton
    get_checksum: false
  register: baton_program

- name: End a dry run on a new host
  ansible.builtin.meta: end_host
  when: ansible_check_mode and not baton_program.stat.exists

- name: Install Baton on a new host, without starting it
  ansible.builtin.apt:
    deb: "{{ baton_package_path }}"
    policy_rc_d: 101
    install_recommends: false
  when: not baton_program.stat.exists

- name: Check that the certificate is for this node, as a server and as a client
  baton_shell:
    cmd: >-
      for purpose in sslserver sslclient;
      do openssl verify -CAfile ca.pem -untrusted node.pem -verify_hostname {{ inventory_hostname }} -purpose $purpose node.pem; done
    files: "{{ baton_contents | to_json }}"
  check_mode: false
