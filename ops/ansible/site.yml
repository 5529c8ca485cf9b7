---
# Installs a cluster, or completes one: voters, territories, HTTPS, backups and saved secrets. It deletes no data and
# replaces no program. See ops/docs/operating/install.md.
- name: Inspect the centre
  hosts: centre
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the files of this machine
      ansible.builtin.assert:
        that: [esep_package is file, esep_backup_key is file, esep_saved is directory]
        fail_msg: >-
          Nothing was changed. This machine needs the files {{ esep_package }} and {{ esep_backup_key }}, and the folder
          {{ esep_saved }}.
        quiet: true

    - name: Inspect
      ansible.builtin.import_tasks: tasks/inspect.yml

- name: Inspect the territories
  hosts: territories
  gather_facts: false
  tasks:
    - name: Inspect
      ansible.builtin.import_tasks: tasks/inspect.yml

- name: Install the package
  hosts: centre:territories
  gather_facts: false
  vars:
    machines: "{{ groups.all | map('extract', hostvars) | selectattr('node', 'defined') | list }}"
    existing: "{{ machines | selectattr('node.cluster', 'defined') | list }}"
    voters: "{{ existing | selectattr('node.role', 'eq', 'centre') | list }}"
    # The node that founded the group, or one that has its keys.
    members: "{{ voters | rejectattr('node.awaitsKeys', 'defined') | map(attribute='inventory_hostname') | list }}"
  tasks:
    - name: Refuse a second cluster
      ansible.builtin.assert:
        that:
          - existing | map(attribute='node.cluster') | unique | length < 2
          - members | length > 0 or (existing | length == 0 and first_secret is not exists)
          - groups.centre | difference(machines | map(attribute='inventory_hostname')) | length == 0
        fail_msg: >-
          Nothing was changed. The machines belong to several clusters, the centre has lost its nodes, or --limit leaves
          out a voter. Nodes found: {{ existing | map(attribute='inventory_hostname') | zip(existing
          | map(attribute='node.cluster')) | map('join', ' of cluster ') | join(', ') or 'none' }}.
        quiet: true
      vars:
        first_secret: "{{ esep_saved }}/{{ voter_names[0] }}/secret"

    - name: Choose the voter that admits the others
      ansible.builtin.set_fact:
        first_voter: "{{ (members + voter_names) | first }}"

    - name: Install
      when: installed == ''
      block:
        - name: Copy
          ansible.builtin.import_tasks: tasks/copy-package.yml

        - name: Install
          ansible.builtin.import_tasks: tasks/install.yml

- name: Make the voters
  hosts: centre
  gather_facts: false
  any_errors_fatal: true
  vars:
    wanted_options: "{{ site_options }}"
  tasks:
    - name: Found the cluster
      ansible.builtin.command:
        cmd: >-
          esep node init --role centre --name {{ inventory_hostname }} --listen {{ node_listen | quote }}
          --http {{ node_http | quote }} --data {{ node_data }} --secret-file {{ node_files }}.secret
        creates: "{{ node_data }}/node.json"
      when: inventory_hostname == first_voter

    - name: Write the options
      ansible.builtin.import_tasks: tasks/options.yml

    - name: Name what the clients' CA does not permit
      vars:
        omitted: "{{ (esep_names | default([]) + [esep_address]) | difference(centre_names) }}"
      ansible.builtin.debug:
        msg: >-
          The certificate of {{ inventory_hostname }} omits {{ omitted | join(', ') }}, so that clients keep their CA.
          See "Client trust" in ops/docs/operating/security.md.
      when: omitted | length > 0
      changed_when: node | length == 0

    - name: Start the existing nodes
      ansible.builtin.include_tasks: tasks/serve.yml
      when: inventory_hostname == first_voter or node | length > 0

    - name: Join the others
      when: inventory_hostname != first_voter and node | length == 0
      block:
        - name: Join
          ansible.builtin.import_tasks: tasks/join.yml

        - name: Start
          ansible.builtin.import_tasks: tasks/serve.yml

    - name: Read the members
      ansible.builtin.command: esep cluster status --json --data {{ node_data }}
      when: inventory_hostname == first_voter
      register: group
      until: group.rc == 0
      retries: 10
      delay: 3
      changed_when: false

    # `add` also admits the spare learners, which get no vote.
    - name: Add the nodes and give them a vote
      vars:
        done: >-
          {{ (group.stdout | from_json).members | selectattr('role', 'in', item.roles) | map(attribute='name') | list }}
        missing: "{{ item.nodes | reject('in', done) | list }}"
      ansible.builtin.command: esep centre member {{ item.act }} {{ missing | join(' ') }} --data {{ node_data }}
      loop:
        - {act: add, nodes: "{{ groups.centre }}", roles: [learner, voter]}
        - {act: promote, nodes: "{{ voter_names }}", roles: [voter]}
      when: [inventory_hostname == first_voter, missing | length > 0]
      register: change
      until: change.rc == 0
      retries: 10
      delay: 3
      changed_when: true

    - name: Wait for the authority of the web pages
      ansible.builtin.wait_for:
        path: "{{ node_data }}/tls/web-authority.pem"
        timeout: "{{ node_patience }}"

- name: Make the territories
  hosts: territories
  gather_facts: false
  vars:
    wanted_options: "{{ site_options }}"
  tasks:
    - name: Join
      ansible.builtin.import_tasks: tasks/join.yml
      when: node | length == 0 and esep_partner is not defined

    # A join ends the other tokens of its territory, so a partner gets its token afterwards.
    - name: Join the partners
      ansible.builtin.import_tasks: tasks/join.yml
      when: node | length == 0 and esep_partner is defined

    - name: Save the secret
      ansible.builtin.import_tasks: tasks/save.yml

    - name: Get a certificate
      ansible.builtin.import_tasks: tasks/certificate.yml

    - name: Write the options
      ansible.builtin.import_tasks: tasks/options.yml

    - name: Connect the partners
      ansible.builtin.import_tasks: tasks/partner.yml

    - name: Start the node
      ansible.builtin.systemd_service:
        name: "{{ node_unit }}"
        state: started

    - name: Wait for the line to the centre
      ansible.builtin.command: esep cluster status --json --data {{ node_data }}
      register: line
      until: line.rc == 0 and (line.stdout | from_json).centre.connected
      retries: 30
      delay: 2
      changed_when: false

    - name: Wait for the second copy
      ansible.builtin.command: esep node status --json --data {{ node_data }}
      register: pairing
      until: pairing.rc == 0 and (pairing.stdout | from_json).get('copies') == 2
      retries: "{{ node_patience | int // 2 }}"
      delay: 2
      changed_when: false
      when: esep_partner is defined

- name: Find nodes that run with other options
  hosts: centre:territories
  gather_facts: false
  tasks:
    - name: Read the command of the node
      ansible.builtin.shell: tr '\0' ' ' <"/proc/$(systemctl show {{ node_unit }} --property MainPID --value)/cmdline"
      register: process
      changed_when: false

    - name: Note the nodes to restart
      ansible.builtin.group_by:
        key: outdated
      when: process.stdout.split('/secret ')[-1].split() != site_options.split()
      changed_when: false

- name: Restart them one at a time
  hosts: outdated
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Note that the node runs
      ansible.builtin.set_fact:
        is_running: true

    - name: Stop
      ansible.builtin.import_tasks: tasks/stop.yml

    - name: Start
      ansible.builtin.import_tasks: tasks/start.yml

- name: Set up the backups
  hosts: centre:territories
  gather_facts: false
  tasks:
    - name: Save the authority for the clients of the centre
      ansible.builtin.fetch:
        src: "{{ node_data }}/tls/web-authority.pem"
        dest: "{{ node_saved }}/authority.pem"
        flat: true
      when: "'centre' in group_names"

    - name: Copy the public key
      ansible.builtin.copy:
        src: "{{ esep_backup_key }}"
        dest: /etc/esep/backup.pub
        mode: "0644"

    - name: Name the folders
      ansible.builtin.lineinfile:
        path: /etc/esep/backup.conf
        regexp: ^{{ item.key }}=
        line: "{{ item.key }}={{ item.value }}"
      loop: "{{ settings | dict2items }}"
      vars:
        settings:
          BACKUP_TO: "{{ esep_backup_to }}"
          BACKUP_KEYS_TO: "{{ esep_backup_keys_to }}"

    - name: Start the timer
      ansible.builtin.systemd_service:
        name: esep-backup@{{ inventory_hostname }}.timer
        state: started
        enabled: true

    - name: Look for a verified backup
      ansible.builtin.command: esep node status --json --data {{ node_data }}
      register: status
      changed_when: false

    - name: Make the first backup
      ansible.builtin.systemd_service:
        name: esep-backup@{{ inventory_hostname }}.service
        state: started
      when: not (status.stdout | from_json).get('backup')
