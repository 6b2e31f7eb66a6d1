# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the files
  ansible.builtin.import_tasks: files.yml

- name: Reload Baton
  ansible.builtin.systemd:
    name: baton
    state: reloaded
    enabled: true

- name: Record the files that Baton has loaded
  ansible.builtin.shell: "{{ baton_record_files }}" # noqa: command-instead-of-shell
  changed_when: true
