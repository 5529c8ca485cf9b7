---
# Values that follow from the inventory. Defaults are in `default` filters, because this file outranks the inventory.
ansible_host: "{{ esep_ssh | default(esep_address) }}"
ansible_become: "{{ ansible_user | default('') != 'root' }}"

node_data: /var/lib/esep/{{ inventory_hostname }}
node_files: /etc/esep/{{ inventory_hostname }}
node_unit: esep@{{ inventory_hostname }}
node_saved: "{{ esep_saved }}/{{ inventory_hostname }}"
node_host: "{{ '[' ~ esep_address ~ ']' if ':' in esep_address else esep_address }}"
node_listen: "{{ node_host }}:{{ esep_port | default(7510) }}"
node_http: "{{ node_host }}:{{ esep_https_port | default(443) }}"
node_package: /var/cache/esep.deb
# Seconds for which a task waits for the other voters.
node_patience: "{{ esep_patience | default(600) | int }}"

voter_names: >-
  {{ groups.centre | reject('in', groups.learners | default([])) | list }}

join_command: >-
  esep node join --token - --name {{ inventory_hostname }} --http {{ node_http | quote }} --data {{ node_data }}
  --secret-file {{ node_files }}.secret {{ '--listen ' ~ node_listen | quote if 'centre' in group_names else '' }}

# All voters have the same names, so that clients trust one authority.
centre_names: >-
  {{ (groups.centre | map('extract', hostvars) | map(attribute='esep_names', default=[]) | flatten
     + groups.centre | map('extract', hostvars, 'esep_address') | list) | unique }}
# The hold of an upgrade stays until the next upgrade moves it.
site_options: >-
  {{ '--http-name ' ~ centre_names | join(' --http-name ') if 'centre' in group_names
     else '--http-cert ' ~ node_files ~ '.pem --http-key ' ~ node_files ~ '.pem' }}
  {{ esep_options | default('') }}
  {{ options | regex_findall('--highest-level[ =][0-9]+') | reject('in', esep_options | default('')) | join(' ') }}
