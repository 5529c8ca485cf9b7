---
# Stops a node. A voter first waits until the others can continue without it. Fewer than three voters never can.
- name: Prepare the stop of a voter
  when: is_running and 'centre' in group_names and voter_names | length > 2
  block:
    - name: Wait until the centre can do without the node
      ansible.builtin.command: >-
        esep cluster check --node {{ inventory_hostname }} --wait {{ node_patience }}s --json --data {{ node_data }}
      register: check
      changed_when: false

    - name: Transfer the lead
      ansible.builtin.command: esep centre member transfer --data {{ node_data }}
      when: (check.stdout | from_json).leader == inventory_hostname
      register: transfer
      until: transfer.rc == 0
      retries: "{{ node_patience | int // 2 }}"
      delay: 2
      changed_when: true

- name: Stop the node
  ansible.builtin.systemd_service:
    name: "{{ node_unit }}"
    state: stopped
