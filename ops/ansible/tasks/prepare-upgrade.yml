---
# Finds what would fail after the stop of the node, while the node still runs.
- name: Require a node
  ansible.builtin.assert:
    that: node | length > 0
    fail_msg: "{{ inventory_hostname }}: the machine at {{ esep_address }} has no node. Run site.yml first."
    quiet: true

- name: Refuse an option that would stop the new program
  ansible.builtin.assert:
    that: "'--highest-level' not in esep_options | default('')"
    fail_msg: "{{ inventory_hostname }} was not changed. Remove --highest-level from esep_options in the inventory."
    quiet: true

- name: Copy
  ansible.builtin.import_tasks: copy-package.yml

- name: Try the installation
  ansible.builtin.shell: |
    set -e
    if dpkg --compare-versions {{ installed | quote }} gt {{ package_version.stdout | quote }}; then
      echo "{{ installed }} is installed, and the package is older. Nothing was changed." >&2
      exit 1
    fi
    dpkg-deb --fsys-tarfile {{ node_package }} >/dev/null
    apt-get install --simulate --quiet --no-install-recommends {{ node_package }}
  when: installed not in ['', package_version.stdout]
  changed_when: false
