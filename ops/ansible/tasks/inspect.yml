---
# Reads the state of a machine, and stops if the inventory does not fit it. Changes nothing. Each run begins here and
# keeps no state of its own, so it continues a run that was cut anywhere.
- name: Read the addresses of the machine
  ansible.builtin.command: hostname --all-ip-addresses
  register: addresses
  changed_when: false

- name: Read the node's configuration, options and state
  ansible.builtin.shell: |
    cat {{ node_data }}/node.json 2>/dev/null || echo '{}'
    echo; echo '--'; find /var/lib/esep -mindepth 2 -maxdepth 2 -name node.json -printf '%h\n' 2>/dev/null
    echo '--'; (ESEP_OPTIONS=; [ ! -e {{ node_files }}.conf ] || . {{ node_files }}.conf; echo "$ESEP_OPTIONS")
    echo '--'; dpkg-query --show --showformat '${db:Status-Status} ${Version}\n' esep 2>/dev/null
    echo '--'; systemctl show {{ node_unit }} --property ActiveState --value
  register: state
  changed_when: false

- name: Note the state
  vars:
    parts: "{{ state.stdout | regex_replace('(?m)^--$', '\u001e') | split('\u001e') | map('trim') | list }}"
  ansible.builtin.set_fact:
    node: "{{ parts[0] | from_json }}"
    other_nodes: "{{ parts[1].splitlines() | reject('eq', node_data) | list }}"
    options: "{{ parts[2] }}"
    installed: "{{ parts[3] | regex_replace('^installed ', '') if parts[3].startswith('installed ') else '' }}"
    is_running: "{{ parts[4] == 'active' }}"

- name: Compare the inventory with the machine
  vars:
    twins: >-
      {{ groups.all | map('extract', hostvars) | selectattr('esep_address', 'eq', esep_address)
         | map(attribute='inventory_hostname') | list }}
    place: "{{ esep_territory | default('') }}"
    partner: "{{ hostvars[esep_partner] if esep_partner | default('') in groups.territories | default([]) else {} }}"
    checks:
      - holds: "{{ twins | length == 1 }}"
        fault: "{{ twins | join(' and ') }} have the same address, {{ esep_address }}."
      - holds: "{{ esep_address in addresses.stdout.split() }}"
        fault: "{{ esep_address }} is no address of the machine, which has {{ addresses.stdout | trim }}."
      - holds: "{{ other_nodes | length == 0 or node | length > 0 }}"
        fault: "the machine at {{ esep_address }} has another node: {{ other_nodes | join(', ') }}."
      - holds: "{{ node | length == 0 or (node.role == 'centre') == ('centre' in group_names) }}"
        fault: "its role is {{ node.role | default('') }}."
      - holds: "{{ 'centre' in group_names or (place != '' and node.place | default(place) == place) }}"
        fault: "esep_territory is '{{ place }}', and the node's territory is '{{ node.place | default('') }}'."
      - holds: >-
          {{ esep_partner is not defined or (esep_partner != inventory_hostname
             and partner.esep_territory | default(none) == place and partner.esep_partner is not defined) }}
        fault: "esep_partner must name another node of its territory, which has no esep_partner itself."
    faults: "{{ checks | rejectattr('holds') | map(attribute='fault') | list }}"
  ansible.builtin.assert:
    that: faults | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ faults | join(' ') }} Nothing was changed there. Correct the inventory."
    quiet: true
