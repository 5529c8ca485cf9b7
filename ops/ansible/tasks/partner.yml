---
# Gives two partners their addresses. A node reads them at its start, so it stops first: a cut run then leaves no node
# that runs with other addresses than it has stored.
- name: Set the addresses of partners
  vars:
    named_by: >-
      {{ groups.territories | map('extract', hostvars) | selectattr('esep_partner', 'defined')
         | selectattr('esep_partner', 'eq', inventory_hostname) | list }}
    other: "{{ hostvars[esep_partner | default(inventory_hostname)] }}"
    other_host: "{{ '[' ~ other.esep_address ~ ']' if ':' in other.esep_address else other.esep_address }}"
    dialled: "{{ other_host ~ ':' ~ (other.esep_port | default(7510)) if esep_partner is defined else '' }}"
  when:
    - esep_partner is defined or named_by | length > 0 or node.partner is defined
    - node.listen | default('') != node_listen or node.partner | default('') != dialled
  block:
    - name: Stop the node
      ansible.builtin.systemd_service:
        name: "{{ node_unit }}"
        state: stopped

    - name: Store the addresses
      ansible.builtin.command: >-
        esep node address {{ node_listen | quote }} --partner {{ dialled | quote }} --data {{ node_data }}
      changed_when: true
