---
- name: Write the node's options
  ansible.builtin.lineinfile:
    path: "{{ node_files }}.conf"
    regexp: ^ESEP_OPTIONS=
    line: ESEP_OPTIONS="{{ wanted_options.split() | join(' ') }}"
    create: true
    mode: "0644"
