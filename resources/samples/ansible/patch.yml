# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Drains, reboots and undrains each host of the group `databases` in turn. A blocked drain ends the run, and stays in force.
- name: Patch the database hosts, one at a time
  hosts: databases
  serial: 1
  any_errors_fatal: true
  become: true
  gather_facts: false
  vars:
    # A host's variable baton_drain may name a server instead, if Baton does not know the host by its name in the inventory.
    selection: "{{ baton_drain | default('--host ' ~ inventory_hostname) }}"
  tasks:
    - name: Wait until it is safe to switch the host off
      ansible.builtin.command: baton drain {{ selection }} --reason patching --expect 1h --yes {{ baton_drain_flags | default('') }}
      delegate_to: "{{ groups['baton'] | first }}"
      changed_when: true

    - name: Do the work
      ansible.builtin.include_tasks: "{{ baton_patch_tasks | default('tasks/reboot.yml') }}"

    - name: Wait until its servers have caught up and serve again
      ansible.builtin.command: baton undrain {{ selection }} --yes
      delegate_to: "{{ groups['baton'] | first }}"
      changed_when: true
