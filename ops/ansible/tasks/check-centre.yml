---
# Finds the leader of the old release, and aborts unless the centre can be stopped as a whole. Sets `leader`.
- name: Ask for the leader
  ansible.builtin.command: esep cluster status --json --data {{ node_data }}
  when: inventory_hostname == old_voters[0]
  register: group
  # Members that this run has started need some seconds to connect.
  until: group.rc == 0 and (group.stdout | from_json).get('leader') in old_voters
  retries: 15
  delay: 2
  changed_when: false
  ignore_errors: true

- name: Note the leader
  vars:
    answer: "{{ hostvars[old_voters[0]].group }}"
  ansible.builtin.set_fact:
    leader: "{{ (answer.stdout | from_json).get('leader') if answer.rc == 0 else none }}"

- name: Require a leader
  ansible.builtin.assert:
    that: leader in old_voters
    fail_msg: >-
      The centre has no leader among {{ old_voters | join(', ') }}. No node was stopped or upgraded. Read
      `esep cluster status` there, and compare its members with the inventory.
    quiet: true

- name: Read the leader's view of the voters
  ansible.builtin.command: esep cluster status --json --data {{ node_data }}
  when: inventory_hostname == leader
  register: view
  until: >-
    view.rc == 0 and (view.stdout | from_json).members | selectattr('name', 'in', old_voters)
    | selectattr('state', 'eq', 'unreachable') | list | length == 0
  retries: 10
  delay: 2
  changed_when: false
  ignore_errors: true

- name: Require all voters, and no derivation
  when: inventory_hostname == leader
  vars:
    centre: "{{ view.stdout | from_json }}"
    voters: "{{ centre.members | selectattr('role', 'eq', 'voter') | list }}"
    unlisted: "{{ voters | map(attribute='name') | reject('in', ansible_play_hosts) | list }}"
    # A voter that has the new release already cannot connect to this leader.
    absent: >-
      {{ voters | selectattr('state', 'eq', 'unreachable') | map(attribute='name') | select('in', old_voters) | list }}
    checks:
      - holds: "{{ unlisted | length == 0 }}"
        fault: "This run lacks the voters {{ unlisted | join(', ') }}: add them to the inventory."
      - holds: "{{ absent | length == 0 }}"
        fault: "The leader cannot reach {{ absent | join(', ') }}: `esep cluster status` gives the reason."
      - holds: "{{ centre.get('derived_percent') is none }}"
        fault: "A derivation runs, and is at {{ centre.get('derived_percent') }} %: wait for its end."
    faults: "{{ checks | rejectattr('holds') | map(attribute='fault') | list }}"
  ansible.builtin.assert:
    that: faults | length == 0
    fail_msg: "No node was stopped or upgraded. {{ faults | join(' ') }} Then run the playbook again."
    quiet: true
