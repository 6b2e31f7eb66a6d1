# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Drains, reboots and undrains each host of the group `databases` in turn.
- name: Check every host before the first one is patched
  hosts: databases
  any_errors_fatal: true
  become: true
  gather_facts: false
  vars: &variables
    # A host's variable baton_drain may name a server instead, if Baton does not know the host by its name in the inventory.
    selection: "{{ baton_drain | default('--host ' ~ inventory_hostname) }}"
    flags: "{{ baton_drain_flags | default('') }} {{ '--allow-unprotected' if baton_allow_unprotected | default(false) | bool else '' }}"
  tasks:
    - name: Preview the drain
      ansible.builtin.command: baton drain {{ selection }} {{ flags }} --dry-run --json
      delegate_to: "{{ groups['baton'] | first }}"
      register: preview
      check_mode: false
      changed_when: false

    - name: Check that no cluster loses its protection without consent
      vars:
        unprotected: "{{ (preview.stdout | from_json).plan.unprotected | default([]) }}"
      ansible.builtin.assert:
        that: unprotected == [] or '--allow-unprotected' in flags
        fail_msg: >-
          While {{ inventory_hostname }} is off, no replica could take over in {{ unprotected | join(', ') }}.
          Add a replica, or accept that by setting baton_allow_unprotected=true for this host.
        quiet: true

# A blocked drain ends the run, and stays in force.
- name: Patch the database hosts, one at a time
  hosts: databases
  serial: 1
  any_errors_fatal: true
  become: true
  gather_facts: false
  vars: *variables
  tasks:
    - name: Wait until it is safe to switch the host off
      ansible.builtin.command: baton drain {{ selection }} --reason patching --expect 1h --yes {{ flags }}
      delegate_to: "{{ groups['baton'] | first }}"
      changed_when: true

    - name: Do the work
      ansible.builtin.include_tasks: "{{ baton_patch_tasks | default('tasks/reboot.yml') }}"

    - name: Wait until its servers have caught up and serve again
      ansible.builtin.command: baton undrain {{ selection }} --yes
      delegate_to: "{{ groups['baton'] | first }}"
      changed_when: true
