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
# Holds the time at which upgrade.yml stopped the centre, so that a continued run reports the whole downtime.
node_stopped_at: /var/cache/esep.stopped
# Seconds for which a task waits for the other voters.
node_patience: "{{ esep_patience | default(600) | int }}"

voter_names: >-
  {{ groups.centre | reject('in', groups.learners | default([])) | list }}

join_command: >-
  esep node join --token - --name {{ inventory_hostname }} --http {{ node_http | quote }} --data {{ node_data }}
  --secret-file {{ node_files }}.secret {{ '--listen ' ~ node_listen | quote if 'centre' in group_names else '' }}

# The CA that clients trust follows from the HTTPS names. So a running centre keeps its names, unless the inventory
# gives all members a name that this CA does not permit. A member can add subdomains.
member_names: "{{ groups.centre | map('extract', hostvars) | map(attribute='esep_names', default=[]) | list }}"
inventory_names: >-
  {{ (member_names | flatten + groups.centre | map('extract', hostvars, 'esep_address') | list) | unique }}
running_names: "{{ hostvars[first_voter].node.httpNames | default([]) }}"
permitted_name: "(?i)(^|[.])({{ running_names | map('regex_escape') | join('|') }})$"
new_common_names: >-
  {% for name in member_names | first | reject('search', permitted_name)
     if member_names | reject('contains', name) | list | length == 0 %}{{ name }} {% endfor %}
keeps_names: "{{ running_names | length > 0 and not new_common_names }}"
centre_names: >-
  {{ (running_names + esep_names | default([]) | select('search', permitted_name) | list) | unique
     if keeps_names | bool else inventory_names }}
site_options: >-
  {{ '--http-name ' ~ centre_names | join(' --http-name ') if 'centre' in group_names
     else '--http-cert ' ~ node_files ~ '.pem --http-key ' ~ node_files ~ '.pem' }}
  {{ esep_options | default('') }}
