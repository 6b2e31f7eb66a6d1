# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Try the rebuild hook with baton doctor
  ansible.builtin.command: baton doctor
  when: baton_ssh_user | length > 0
  register: baton_doctor
  changed_when: false
  failed_when: "'WARNING rebuild-hook' in baton_doctor.stdout"

- name: Run baton status
  ansible.builtin.command: baton status
  when: inventory_hostname == baton_up[0]
  register: baton_status
  changed_when: false
  failed_when: baton_status.rc not in [0, 1]

- name: Show the clusters
  ansible.builtin.debug:
    var: baton_status.stdout_lines
  when: inventory_hostname == baton_up[0]

- name: Name the hosts that were left out
  ansible.builtin.debug:
    msg: The run has not updated {{ baton_down | join(', ') }}. Run the playbook again as soon as that host is back.
  when: inventory_hostname == baton_up[0] and baton_down | length > 0
