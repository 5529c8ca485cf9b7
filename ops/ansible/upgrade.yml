---
# Installs esep_package voter by voter, then at the territories that can be reached. It stops at the first fault. The
# nodes stay at their level, unless esep_level names a higher one. See ops/docs/operating/upgrading.md.
- name: Inspect the centre
  hosts: centre
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Inspect
      ansible.builtin.import_tasks: tasks/inspect.yml

    - name: Prepare
      ansible.builtin.import_tasks: tasks/prepare-upgrade.yml

    # A run that was cut can have left a voter stopped. A sole voter has no other to ask.
    - name: Start the nodes that have a whole program
      ansible.builtin.systemd_service:
        name: "{{ node_unit }}"
        state: started
      when: not is_running and installed != ''

    - name: Note that they run
      ansible.builtin.set_fact:
        is_running: "{{ is_running or installed != '' }}"

    - name: Read level and leader
      ansible.builtin.command: esep cluster status --json --data {{ node_data }}
      when: is_running
      register: status
      changed_when: false

    - name: Note the level in force
      vars:
        answers: >-
          {{ ansible_play_hosts | map('extract', hostvars, 'status') | selectattr('stdout', 'defined')
             | map(attribute='stdout') | map('from_json') | list }}
        held: "{{ options | regex_findall('--highest-level[ =]([0-9]+)') | map('int') | list }}"
      ansible.builtin.set_fact:
        level: "{{ (answers | map(attribute='level') | list or held) | max }}"

    - name: Order the voters
      ansible.builtin.group_by:
        key: >-
          {{ 'stopped' if not is_running
             else 'leading' if (status.stdout | from_json).get('leader') == inventory_hostname else 'following' }}
      changed_when: false

- name: Upgrade the voters, the leader last
  hosts: stopped:following:leading
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Upgrade
      ansible.builtin.import_tasks: tasks/replace.yml

- name: Find the territories that can be reached
  hosts: territories
  gather_facts: false
  tasks:
    - name: Call the machine
      ansible.builtin.ping:
      ignore_unreachable: true
      register: call

    - name: Note the answer
      ansible.builtin.group_by:
        key: "{{ 'away' if call is unreachable else 'reached' }}"
      changed_when: false

- name: Upgrade the territories, first one and then five at a time
  hosts: reached
  gather_facts: false
  serial: [1, 5]
  any_errors_fatal: true
  tasks:
    - name: Inspect
      ansible.builtin.import_tasks: tasks/inspect.yml

    - name: Prepare
      ansible.builtin.import_tasks: tasks/prepare-upgrade.yml

    - name: Upgrade
      ansible.builtin.import_tasks: tasks/replace.yml

- name: Finish
  hosts: centre[0]
  gather_facts: false
  tasks:
    - name: Raise the level
      ansible.builtin.command: esep cluster config --level {{ esep_level | int }} --json --data {{ node_data }}
      when: esep_level is defined
      register: raised
      # A member that has just restarted may have no line to the leader yet.
      until: raised.rc == 0
      retries: 5
      delay: 2
      changed_when: raised.rc == 0 and (raised.stdout | from_json).changed

    - name: Name the territories that keep their program
      ansible.builtin.debug:
        msg: "Not reached, and not upgraded: {{ groups.away | join(', ') }}. Run the playbook again later."
      when: groups.away is defined
