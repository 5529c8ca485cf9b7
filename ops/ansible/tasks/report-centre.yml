---
# Waits until the upgraded centre works, and reports its downtime and its remaining work.
- name: Wait for a leader
  ansible.builtin.command: esep cluster status --json --data {{ node_data }}
  register: status
  until: >-
    status.rc == 0 and 'current' in (status.stdout | from_json).members
    | selectattr('name', 'eq', (status.stdout | from_json).get('leader')) | map(attribute='upgrade', default='current')
  retries: "{{ node_patience }}"
  delay: 1
  changed_when: false
  ignore_errors: true

- name: Require a leader
  ansible.builtin.assert:
    that: status is succeeded
    fail_msg: >-
      All members have the package, but the centre has no leader, and IS DOWN. `esep node status` at each member says
      what it waits for. See ops/docs/operating/upgrading.md, then run the playbook again.
    quiet: true

- name: Measure the downtime
  ansible.builtin.shell: >-
    [ ! -s {{ node_stopped_at }} ] || echo $(($(date +%s) - $(cat {{ node_stopped_at }})))
  register: downtime
  changed_when: false

- name: Report the downtime
  ansible.builtin.debug:
    msg: The centre was down for at most {{ downtime.stdout }} s.
  when: downtime.stdout != ''

- name: Name the members that are behind
  vars:
    behind: >-
      {{ (status.stdout | from_json).members | selectattr('upgrade', 'defined') | rejectattr('upgrade', 'eq', 'current')
         | map(attribute='name') | list }}
  ansible.builtin.debug:
    msg: >-
      {{ behind | join(', ') }} cannot lead yet, and may need a Raft snapshot. Restart no other member until
      `esep cluster check` allows it.
  when: behind | length > 0

- name: Name the derivation
  ansible.builtin.debug:
    msg: >-
      The centre derives its cards again. When `esep node status` shows the end, read `esep account list --changed`.
  when: (status.stdout | from_json).get('derived_percent') is not none
