---
# The token stays on the machine until the node exists. A join that was cut repeats with it, and takes no second seat.
- name: Refuse to replace a lost node
  ansible.builtin.assert:
    that: (node_saved ~ '/secret') is not exists
    fail_msg: >-
      {{ inventory_hostname }} had a node, and {{ node_data }} at {{ esep_address }} has none. Nothing was changed.
      Mount its disk, or restore or replace the node as ops/docs/operating/recovery.md says.
    quiet: true

- name: Join with a token that lies on the machine
  ansible.builtin.shell: "[ -s {{ node_files }}.token ] && {{ join_command }} <{{ node_files }}.token"
  register: repeated
  changed_when: repeated.rc == 0
  failed_when: false

- name: Join with a new token
  when: repeated.rc != 0
  block:
    - name: Issue a token
      ansible.builtin.command: >-
        esep cluster token --data /var/lib/esep/{{ first_voter }}
        {{ '--role centre' if 'centre' in group_names else '--territory ' ~ esep_territory | quote }}
      delegate_to: "{{ first_voter }}"
      register: token
      changed_when: token.rc == 0
      failed_when: false
      no_log: true

    - name: Name the refusal of a token
      ansible.builtin.fail:
        msg: "{{ first_voter }} issued no token for {{ inventory_hostname }}: {{ token.stderr }} {{ repeated.stderr }}"
      when: token.rc != 0

    - name: Store the token
      ansible.builtin.copy:
        content: "{{ token.stdout }}"
        dest: "{{ node_files }}.token"
        mode: "0600"
      no_log: true

    - name: Join
      ansible.builtin.shell: "{{ join_command }} <{{ node_files }}.token"
      throttle: 1
      register: joined
      until: joined.rc == 0
      retries: 3
      delay: 5
      changed_when: true
