---
# Brings a working centre of the old release to rest, with a backup. Members that stop at the same entry need no Raft
# snapshot afterwards. No data depends on that, so the upgrade also goes on without it.
- name: Start the members that an interrupted run has stopped
  ansible.builtin.systemd_service:
    name: "{{ node_unit }}"
    state: started
  when: is_old and not is_running

- name: Check the centre
  ansible.builtin.import_tasks: check-centre.yml

- name: Back up
  when: not esep_has_backup | default(false) | bool
  block:
    - name: Back up the leader
      ansible.builtin.systemd_service:
        name: esep-backup@{{ inventory_hostname }}.service
        state: restarted
      when: inventory_hostname == leader
      register: backup
      ignore_errors: true

    - name: Require the backup
      ansible.builtin.assert:
        that: backup is succeeded
        fail_msg: >-
          The backup of {{ leader }} has failed. No node was stopped or upgraded. `journalctl --unit
          esep-backup@{{ leader }}` gives the reason. If you have made a backup yourself, pass -e esep_has_backup=true.
        quiet: true
      when: inventory_hostname == leader

    # A backup can take hours.
    - name: Check the centre again
      ansible.builtin.import_tasks: check-centre.yml

- name: Wait until all members have applied the same entry, if the release has no drain
  ansible.builtin.command: esep cluster status --json --data {{ node_data }}
  when: inventory_hostname == leader and not has_drain
  register: rest
  until: >-
    rest.rc == 0 and (rest.stdout | from_json).members | rejectattr('state', 'eq', 'unreachable')
    | map(attribute='applied') | unique | length == 1
  retries: 40
  delay: 1
  changed_when: false
  ignore_errors: true

- name: Note the start of the downtime
  ansible.builtin.shell: date +%s >{{ node_stopped_at }}
  changed_when: true

- name: Drain
  ansible.builtin.command: esep centre drain --data {{ node_data }}
  when: inventory_hostname == leader and has_drain
  register: drain
  changed_when: true
  ignore_errors: true

- name: Warn of snapshots
  ansible.builtin.debug:
    msg: The members have not applied the same entry. The upgrade goes on, and some will fetch a Raft snapshot.
  when: rest is failed or drain is failed
