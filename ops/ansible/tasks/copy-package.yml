---
- name: Copy the package
  ansible.builtin.copy:
    src: "{{ esep_package }}"
    dest: "{{ node_package }}"
    mode: "0644"

- name: Read the version of the package
  ansible.builtin.command: dpkg-deb --field {{ node_package }} Version
  register: package_version
  changed_when: false
