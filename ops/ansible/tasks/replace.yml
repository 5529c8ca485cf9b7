---
# Replaces the program of one node. The hold is written before the new program can start.
- name: Replace the program
  when: installed != package_version.stdout
  vars:
    in_force: "{{ hostvars[groups.centre[0]].level | int }}"
    # A territory that is behind the centre's level has no way back to keep, and its program would refuse the option.
    is_behind: "{{ installed != '' and installed.split('.')[0] | int < in_force | int }}"
    wanted_options: >-
      {{ options | regex_replace('--highest-level[ =][0-9]+', '') }}
      {{ '' if is_behind else '--highest-level ' ~ in_force }}
  block:
    - name: Hold the level
      ansible.builtin.import_tasks: options.yml

    - name: Stop
      ansible.builtin.import_tasks: stop.yml

    - name: Install
      ansible.builtin.import_tasks: install.yml
  rescue:
    - name: Start the node with the program that it has
      ansible.builtin.systemd_service:
        name: "{{ node_unit }}"
        state: started

    - name: Stop the upgrade
      ansible.builtin.fail:
        msg: "{{ inventory_hostname }} was not upgraded, and runs. Mend the fault above, then run the playbook again."

- name: Start
  ansible.builtin.import_tasks: start.yml
