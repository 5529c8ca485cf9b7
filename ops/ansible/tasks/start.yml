---
- name: Start the node
  ansible.builtin.systemd_service:
    name: "{{ node_unit }}"
    state: started

- name: Wait until each voter can be spared again
  ansible.builtin.command: esep cluster check --wait {{ node_patience }}s --data {{ node_data }}
  when: "'centre' in group_names and voter_names | length > 2"
  changed_when: false
