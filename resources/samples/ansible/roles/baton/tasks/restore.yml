# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the directory for Baton's data
  ansible.builtin.file:
    path: /var/lib/baton
    state: directory
    owner: baton
    group: baton
    mode: "0750"

# A new group begins with the backend that has the most rows.
- name: Restore the backup on one node
  when: inventory_hostname == baton_up[0]
  block:
    - name: Copy the backup
      ansible.builtin.copy:
        src: "{{ baton_backup }}"
        dest: /var/lib/baton/restored.backup
        owner: baton
        mode: "0600"
      diff: false

    - name: Install the files
      ansible.builtin.import_tasks: files.yml

    - name: Run baton restore
      ansible.builtin.command:
        cmd: runuser -u baton -- baton restore restored.backup
        chdir: /var/lib/baton
      register: baton_restored
      changed_when: true

    - name: Show what was restored
      ansible.builtin.debug:
        var: baton_restored.stdout_lines
