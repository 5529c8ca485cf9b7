---
# Replaces the program of all members at once. No new program starts before every member has it, because its first start
# migrates the store.
- name: Stop the followers
  ansible.builtin.systemd_service:
    name: "{{ node_unit }}"
    state: stopped
  when: installed != package_version.stdout and inventory_hostname != leader | default('')

# The leader has then applied all that it has committed, and has the newest log.
- name: Stop the leader
  ansible.builtin.systemd_service:
    name: "{{ node_unit }}"
    state: stopped
  when: inventory_hostname == leader | default('')

- name: Replace the programs
  when: installed != package_version.stdout
  block:
    - name: Install
      ansible.builtin.import_tasks: install.yml
  rescue:
    - name: Note the fault
      ansible.builtin.set_fact:
        has_fault: true

- name: Give up after a fault
  when: ansible_play_hosts | map('extract', hostvars) | selectattr('has_fault', 'defined') | list | length > 0
  block:
    - name: Inspect
      ansible.builtin.import_tasks: inspect.yml

    - name: Start the members that still have the old program
      ansible.builtin.systemd_service:
        name: "{{ node_unit }}"
        state: started
      when: installed not in ['', package_version.stdout]

    - name: Stop the upgrade
      vars:
        running: >-
          {{ ansible_play_hosts | map('extract', hostvars) | rejectattr('installed', 'in', ['', package_version.stdout])
             | map(attribute='inventory_hostname') | list }}
      ansible.builtin.fail:
        msg: >-
          The centre was not upgraded, and
          {{ 'runs' if running | intersect(voter_names) | length * 2 > voter_names | length else 'IS DOWN' }}.
          Members with the old program: {{ running | join(', ') or 'none' }}. Fix the fault above, then run the
          playbook again.

- name: Clean the options
  ansible.builtin.import_tasks: clean-options.yml

- name: Start all members
  ansible.builtin.systemd_service:
    name: "{{ node_unit }}"
    state: started
