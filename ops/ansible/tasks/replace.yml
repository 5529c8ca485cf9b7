---
# Replaces the program of one node, while the other nodes run.
- name: Replace the program
  when: installed != package_version.stdout
  block:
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
        msg: "{{ inventory_hostname }} was not upgraded, and runs. Fix the fault above, then run the playbook again."

- name: Clean the options
  ansible.builtin.import_tasks: clean-options.yml

- name: Start
  ansible.builtin.import_tasks: start.yml
