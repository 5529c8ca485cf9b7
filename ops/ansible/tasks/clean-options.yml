---
# The package's program refuses to start with --highest-level. The old program keeps the option as long as it can start.
- name: Remove --highest-level
  ansible.builtin.import_tasks: options.yml
  when: "'--highest-level' in options"
  vars:
    wanted_options: "{{ options | regex_replace('--highest-level[ =]+[0-9]+', '') }}"
