---
# Installs esep_package at the centre, then at the territories that can be reached. `--limit centre` leaves them out.
# Another major version stops the whole centre, and a patch release rolls member by member. The run stops at the first
# fault, and the next run continues it. See ops/docs/operating/upgrading.md.
- name: Inspect the centre
  hosts: centre
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Require all voters
      ansible.builtin.assert:
        that: voter_names | difference(ansible_play_hosts) | length == 0
        fail_msg: --limit must include all voters. Nothing was changed.
        quiet: true

    - name: Inspect
      ansible.builtin.import_tasks: tasks/inspect.yml

    - name: Prepare
      ansible.builtin.import_tasks: tasks/prepare-upgrade.yml

    - name: Compare the releases
      vars:
        major: "{{ installed.split('.')[0] }}"
      ansible.builtin.set_fact:
        is_old: "{{ major not in ['', package_version.stdout.split('.')[0]] }}"
        has_drain: "{{ major | int >= 8 }}"

    - name: Choose the method
      vars:
        members: "{{ ansible_play_hosts | map('extract', hostvars) | list }}"
        old: "{{ members | selectattr('is_old') | map(attribute='inventory_hostname') | list }}"
        # A run that was cut during the installation can have left no old program.
        was_cut: "{{ '' in members | map(attribute='installed') and members | selectattr('is_running') | list == [] }}"
      ansible.builtin.set_fact:
        old_voters: "{{ old | select('in', voter_names) | list }}"
        stops_centre: "{{ old | length > 0 or was_cut }}"

    - name: Group the members by the method
      ansible.builtin.group_by:
        key: "{{ 'stopping' if stops_centre else 'rolling' }}"
      changed_when: false

- name: Upgrade the whole centre at once
  hosts: stopping
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # Without a quorum of old voters, the old centre has stopped for good.
    - name: Back up and drain
      ansible.builtin.import_tasks: tasks/drain.yml
      when: old_voters | length * 2 > voter_names | length

    - name: Replace
      ansible.builtin.import_tasks: tasks/replace-centre.yml

- name: Order the members for a patch release
  hosts: rolling
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Forget the downtime of an abandoned upgrade
      ansible.builtin.file:
        path: "{{ node_stopped_at }}"
        state: absent
      when: installed != package_version.stdout

    - name: Clean the options
      ansible.builtin.import_tasks: tasks/clean-options.yml

    # A run that was cut can have left members stopped.
    - name: Start the nodes that have a whole program
      ansible.builtin.systemd_service:
        name: "{{ node_unit }}"
        state: started
      when: not is_running and installed != ''

    - name: Note that they run
      ansible.builtin.set_fact:
        is_running: "{{ is_running or installed != '' }}"

    - name: Read the leader
      ansible.builtin.command: esep cluster status --json --data {{ node_data }}
      when: is_running
      register: status
      changed_when: false

    - name: Order the voters
      ansible.builtin.group_by:
        key: >-
          {{ 'stopped' if not is_running
             else 'leading' if (status.stdout | from_json).get('leader') == inventory_hostname else 'following' }}
      when: installed != package_version.stdout
      changed_when: false

- name: Upgrade the voters, the leader last
  hosts: stopped:following:leading
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Upgrade
      ansible.builtin.import_tasks: tasks/replace.yml

- name: Wait for the centre
  hosts: centre
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Report
      ansible.builtin.import_tasks: tasks/report-centre.yml
      when: inventory_hostname == voter_names[0]

    - name: Forget the downtime
      ansible.builtin.file:
        path: "{{ node_stopped_at }}"
        state: absent

    - name: Note that the territories can follow
      ansible.builtin.set_fact:
        is_upgraded: true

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
    # A territory sends nothing to a centre of an older release.
    - name: Require an upgraded centre
      ansible.builtin.assert:
        that: hostvars[voter_names[0]].is_upgraded | default(false)
        fail_msg: The centre comes first, so --limit must include it. Nothing was changed.
        quiet: true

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
    - name: Name the territories that keep their program
      ansible.builtin.debug:
        msg: "Not reached, and not upgraded: {{ groups.away | join(', ') }}. Run the playbook again later."
      when: groups.away is defined
