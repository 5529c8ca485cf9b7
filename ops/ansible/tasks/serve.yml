---
- name: Save the secret
  ansible.builtin.import_tasks: save.yml

- name: Start the node
  ansible.builtin.systemd_service:
    name: "{{ node_unit }}"
    state: started
