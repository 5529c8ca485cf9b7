---
# Saves the secret before the first start. Without it, the loss of a disk would be the loss of the node's keys.
- name: Delete the spent token
  ansible.builtin.file:
    path: "{{ node_files }}.token"
    state: absent

- name: Read the secret
  ansible.builtin.command: base64 --wrap 0 {{ node_files }}.secret
  register: secret
  changed_when: false
  failed_when: false
  no_log: true

# An operator who has encrypted the secret has taken the file off the machine.
- name: Require a secret at one of both places
  ansible.builtin.assert:
    that: secret.rc == 0 or (node_saved ~ '/secret') is exists
    fail_msg: "{{ inventory_hostname }} has no {{ node_files }}.secret. Put its secret into {{ node_saved }}/secret."
    quiet: true

- name: Save the secret, and keep one that differs
  when: secret.rc == 0
  delegate_to: localhost
  vars:
    ansible_become: false
  ansible.builtin.shell:
    cmd: |
      set -e; umask 077; mkdir -p {{ node_saved | quote }}; cd {{ node_saved | quote }}
      base64 --decode >secret.new
      if cmp --silent secret.new secret; then rm secret.new; exit; fi
      [ ! -e secret ] || cp --backup=numbered secret secret.former
      sync secret.new; mv secret.new secret; sync .; echo saved
    stdin: "{{ secret.stdout }}"
  register: saving
  changed_when: saving.stdout == 'saved'
  no_log: true

- name: Enable the node
  ansible.builtin.systemd_service:
    name: "{{ node_unit }}"
    enabled: true
